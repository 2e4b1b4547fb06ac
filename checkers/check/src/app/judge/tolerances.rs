//! The table of every reason for which a difference is forgiven.

use serde::Serialize;

use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::{
            record::{Record, Source},
            record_diff::{Cell, DiffKind, RecordDiff},
        },
        data_keys,
        differences::Difference,
        fencing_token,
        outcome::Run,
        references::Reference,
        refusal,
    },
    model::{
        behavior::Writes,
        ids::Role,
        plan::Experiment,
        statement::sql_facts::{Kind, Verb},
        step::Step,
        word_lists,
    },
};

/// The id under which a report counts the schedules that a tolerance has passed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::VariantArray)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Excuse {
    Abort,
    SkippedTurn,
    LockTimeout,
    PauseTimeout,
    ConflictReply,
    OtherRefusal,
    WholeRequests,
    CacheMiss,
    RandomValue,
    LateJob,
    SessionWrite,
    SharedWork,
    RpcError,
}

impl Excuse {
    pub(crate) fn reason(self) -> &'static str {
        TOLERANCES.iter().find(|row| row.excuse == Some(self)).map_or("", |row| row.reason)
    }
}

/// What further runs have shown about a run that looked wrong.
#[derive(Clone, Copy, Default)]
pub(crate) struct Reruns<'a> {
    /// Each operation that failed, alone and with the same delays.
    pub controls: &'a [Run],
    /// Whether the schedule was replayed, and did not do the same harm again.
    pub is_unrepeated: bool,
    /// Whether the replays had to wait for a job that the run had not waited for.
    pub has_late_job: bool,
}

/// A run beside one serial order.
pub(super) struct Comparison<'a> {
    pub run: &'a Run,
    pub experiment: Experiment,
    pub baseline: &'a Baseline<'a>,
    pub reruns: Reruns<'a>,
    pub reference: &'a Reference,
    pub differences: Vec<Difference>,
}

pub(crate) struct Tolerance {
    /// `None` if the difference is to be expected, so that the report does not count it.
    pub excuse: Option<Excuse>,
    pub reason: &'static str,
    pub(super) admits: fn(&Comparison<'_>, &Difference) -> bool,
}

/// The first row that admits a difference tolerates it. A schedule counts under its first excuse.
pub(crate) const TOLERANCES: &[Tolerance] = &[
    Tolerance {
        excuse: None,
        reason: "a retry got a different response, such as 'already paid', or changed a Redis key when Locklab had injected no fault",
        admits: is_response_of_retry,
    },
    Tolerance {
        excuse: None,
        reason: "after an injected database error, an operation either reported the failure or still did all of its work",
        admits: is_handled_write_error,
    },
    Tolerance {
        excuse: None,
        reason: "an operation ended with an error that also occurs in a serial run",
        admits: is_serial_error,
    },
    Tolerance {
        excuse: None,
        reason: "an operation violated a database constraint, and responded with 409 Conflict",
        admits: is_reported_conflict,
    },
    Tolerance {
        excuse: None,
        reason: "an extra or missing Redis key has a generated name, or belongs to a queue library",
        admits: is_generated_key,
    },
    Tolerance {
        excuse: None,
        reason: "notifications, increments, GETs to the stub or logged errors differed, but so did an operation's response, which Locklab judges instead",
        admits: is_output_of_other_ending,
    },
    Tolerance {
        excuse: None,
        reason: "a fencing token is higher, because a holder was rejected or acquired the lock again",
        admits: is_unused_token,
    },
    Tolerance {
        excuse: Some(Excuse::PauseTimeout),
        reason: "Locklab's pause made an operation fail, which also happens without a second operation",
        admits: is_pause_timeout,
    },
    Tolerance {
        excuse: Some(Excuse::LateJob),
        reason: "the run ended before its last job, and the difference was gone when Locklab waited for that job",
        admits: |Comparison { reruns, .. }, _| reruns.is_unrepeated && reruns.has_late_job,
    },
    Tolerance {
        excuse: Some(Excuse::RandomValue),
        reason: "a random value looked wrong once, but not when Locklab repeated the schedule",
        admits: is_random_value,
    },
    Tolerance {
        excuse: Some(Excuse::SessionWrite),
        reason: "a failed operation still saved its session, as a successful one does",
        admits: is_session_write,
    },
    Tolerance {
        excuse: Some(Excuse::LockTimeout),
        reason: "an operation timed out waiting for a lock that the paused operation held",
        admits: is_lock_timeout,
    },
    Tolerance {
        excuse: Some(Excuse::SkippedTurn),
        reason: "an operation was refused a lock, changed nothing, and reported success",
        admits: is_skipped_turn,
    },
    Tolerance {
        excuse: Some(Excuse::SharedWork),
        reason: "each operation did a part of a batch, and neither claimed to have done all of it",
        admits: is_shared_work,
    },
    Tolerance {
        excuse: Some(Excuse::WholeRequests),
        reason: "an operation's later request was refused, and the writes of its earlier request remained",
        admits: |_, difference| matches!(difference, Difference::RequestOrder),
    },
    Tolerance {
        excuse: Some(Excuse::RpcError),
        reason: "an operation returned a GraphQL or RPC error only under concurrency (check your log for a crash)",
        admits: |_, difference| matches!(difference, Difference::RpcError),
    },
    Tolerance {
        excuse: Some(Excuse::Abort),
        reason: "an operation failed and changed nothing, which is a valid way to handle a conflict",
        admits: is_abort,
    },
    Tolerance {
        excuse: Some(Excuse::ConflictReply),
        reason: "an operation detected a conflict, and returned a response that occurs in no serial run",
        admits: is_conflict_reply,
    },
    Tolerance {
        excuse: Some(Excuse::OtherRefusal),
        reason: "an operation that is also refused in a serial run returned a different status",
        admits: |_, difference| matches!(difference, Difference::Refusal),
    },
    Tolerance {
        excuse: Some(Excuse::CacheMiss),
        reason: "a Redis key was missing, which counts as a cache miss",
        admits: is_cache_miss,
    },
];

/// ```text
/// A: INSERT payments, 201
/// B:                      (the retry) SELECT payments, 200 "already paid"
/// ```
fn is_response_of_retry(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Experiment::Retry(fault) = comparison.experiment else { return false };
    match difference {
        Difference::Data(_) | Difference::Renaming | Difference::Invariant => false,
        Difference::KeyValue(..) | Difference::MissingKey(_) => fault.is_none(),
        _ => true,
    }
}

/// After a failure, the client retries, which the experiment `Retry` covers.
/// Case: `coverage-swallowed_error-fixed`.
fn is_handled_write_error(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let is_loss = match difference {
        // A record of the error is no loss.
        Difference::Data(diff) => !matches!(diff.kind, DiffKind::Extra { .. }),
        other => matches!(other, Difference::Renaming | Difference::Invariant),
    };
    comparison.experiment == Experiment::FailedWrite
        && !(is_loss && comparison.run.outcome.succeeded.contains(&Role::A))
}

/// If the second sign-up of one name ends with a 500 even in a serial run, no race has caused it.
fn is_serial_error(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Difference::Error(role) = difference else { return false };
    let Some(error) = comparison.run.outcome.errors.get(role) else { return false };
    comparison.baseline.has_error(*role, error)
}

/// ```text
/// A: SELECT tags -> no row,             INSERT tags -> duplicate key, 409
/// B:                        INSERT tags
/// ```
fn is_reported_conflict(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Difference::Constraint(role) = difference else { return false };
    comparison.run.exchanges_of(*role).any(|exchange| exchange.status == Some(409))
}

/// A key such as `job:7f3a…` has another name in each run, so it is extra here and missing there.
fn is_generated_key(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Comparison { run, baseline, .. } = comparison;
    match difference {
        Difference::ExtraKey(key) => !baseline.has_fixed_name(key),
        Difference::MissingKey(key) => {
            let mut written = run.steps.iter().flat_map(Step::written_keys);
            !baseline.has_fixed_name(key) && !written.any(|own| own == *key)
        }
        _ => false,
    }
}

/// The other ending is a difference of its own.
fn is_output_of_other_ending(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    use Difference::{Failure, Message, Refusal, Reply, RequestOrder, StackTrace, Success};
    let is_ending = |other: &Difference| {
        matches!(other, Success(_) | Failure(_) | Refusal | Reply(_) | RequestOrder)
    };
    matches!(difference, Message(_) | StackTrace(_)) && comparison.differences.iter().any(is_ending)
}

/// Cases: `lock-short-fenced`, `lock-short-fenced_after_order`.
fn is_unused_token(
    Comparison { run, baseline, .. }: &Comparison<'_>,
    difference: &Difference,
) -> bool {
    let (Difference::Data(diff) | Difference::KeyValue(_, diff)) = difference else { return false };
    fencing_token::explains(run, baseline, diff)
}

/// The application's own deadline has ended the paused operation. Case: `coverage-pause_timeout`.
fn is_pause_timeout(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Difference::Error(role) = difference else { return false };
    let Some(error) = comparison.run.outcome.errors.get(role) else { return false };
    comparison.reruns.controls.iter().any(|control| control.outcome.errors.get(role) == Some(error))
}

/// The serial values of such a cell may share a part by accident.
/// Case: `excuse-random_value`.
fn is_random_value(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Difference::Data(diff) = difference else { return false };
    let DiffKind::Changed { cells } = &diff.kind else { return false };
    let varies =
        |cell: &Cell| comparison.reference.pattern.uncompared().any(|it| it.is(diff, cell));
    comparison.reruns.is_unrepeated && cells.iter().all(varies)
}

/// The table has the last write of a failed operation, which is also its last after a success.
/// Case: `finding-error_and_session`.
fn is_session_write(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Comparison { run, baseline, experiment, .. } = comparison;
    let Difference::Data(diff) = difference else { return false };
    let last_write = |run: &Run, role: Role| {
        let mut writes = run.steps_of(role).filter(|step| step.statement.kind == Kind::Write);
        let last = &writes.rfind(|step| step.has_effect())?.statement;
        (last.writes_table(&diff.name) && last.facts.verb != Verb::Delete).then(|| last.label())
    };
    let saves_as_usual = |role: &Role| {
        let own = last_write(run, *role);
        let mut successes = baseline.serial.iter().filter(|it| it.outcome.succeeded.contains(role));
        own.is_some() && successes.any(|success| last_write(success, *role) == own)
    };
    *experiment == Experiment::Interleave
        && word_lists::SESSIONS.has_word_of(&diff.name)
        && run.outcome.refusals.keys().any(saves_as_usual)
}

/// ```text
/// A: SELECT FOR UPDATE, (paused),                                        UPDATE
/// B:                              SELECT FOR UPDATE -> lock timeout, 500
/// ```
fn is_lock_timeout(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    matches!(difference, Difference::Error(role) if comparison.run.outcome.timed_out.contains(role))
}

/// ```text
/// A: try lock -> true,                                UPDATE
/// B:                   try lock -> false, exit code 0
/// ```
fn is_skipped_turn(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let skipped = &comparison.run.outcome.skipped;
    match difference {
        Difference::Success(role) => skipped.contains(role),
        Difference::Reply(reply) => skipped.iter().any(|role| role.letter() == reply.name),
        _ => false,
    }
}

/// Each has left rows to the other, and those add up as in a serial run. Wrong data is a further
/// difference, which this does not admit. Cases: `everyday-batch_count`, `twin-batch`.
///
/// ```text
/// A: UPDATE -> 1 row,                                     UPDATE -> 0 rows, {"expired": 1}
/// B:                  UPDATE -> 1 row, …, {"expired": 1}
/// ```
fn is_shared_work(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Comparison { run, baseline, experiment, .. } = comparison;
    let is_serial_reply = |record: &Record| {
        let mut orders = baseline.references.all.iter();
        record.source == Source::Reply
            && orders.any(|order| order.pattern.knows_reply(record, run.outcome.clock))
    };
    *experiment == Experiment::Interleave
        && matches!(
            difference,
            Difference::Success(_) | Difference::Failure(_) | Difference::Reply(_)
        )
        && shares_work(run, baseline)
        && !run.outcome.records.iter().any(is_serial_reply)
}

/// Whether each operation has changed only some of the rows that the first of a serial run changes.
pub(super) fn shares_work(run: &Run, baseline: &Baseline<'_>) -> bool {
    let has_done_part = |role: Role| {
        let [[own, rival], [first, second]] = [run, baseline.starting_with(role)].map(|run| {
            [role, role.other()].map(|it| refusal::writes(run, it, &baseline.observer.ignored))
        });
        let is_shared = |name: &String| {
            let rows = |writes: &Writes| writes.get(name).map_or(0, |write| write.rows);
            rows(&own) < rows(&first) && rows(&own) + rows(&rival) == rows(&first) + rows(&second)
        };
        baseline.observer.success(role).is_met(run, role) && first.keys().any(is_shared)
    };
    Role::OPERATIONS.into_iter().all(has_done_part)
}

/// Admits A's failure if the run is compared with B alone. Any row that A has left behind is a
/// further difference, which this does not admit.
///
/// ```text
/// A: SELECT version,                UPDATE … WHERE version -> 0 rows, 409
/// B:                 UPDATE version
/// ```
fn is_abort(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    matches!(difference, Difference::Failure(role) if !comparison.reference.plan.order.contains(role))
}

/// Code that sees a conflict may say so, in words that no serial run needs.
/// Case: `excuse-conflict_reply`.
fn is_conflict_reply(comparison: &Comparison<'_>, difference: &Difference) -> bool {
    let Difference::Reply(diff) = difference else { return false };
    let outcome = &comparison.run.outcome;
    let reports_conflict = |reply: &Record| {
        let mut references = comparison.baseline.references.all.iter();
        (reply.source, &reply.name) == (Source::Reply, &diff.name)
            && outcome.contended.iter().any(|role| role.letter() == reply.name)
            && !references.any(|reference| reference.pattern.knows_reply(reply, outcome.clock))
    };
    outcome.records.iter().any(reports_conflict)
}

/// ```text
/// A: UPDATE price,                                           DEL cache
/// B:               GET cache -> nil, SELECT price, SET cache
/// ```
fn is_cache_miss(
    Comparison { run, baseline, .. }: &Comparison<'_>,
    difference: &Difference,
) -> bool {
    match difference {
        Difference::MissingKey(key) => !run.adds_to(key),
        // With only Redis, a cache is a key with a TTL that an operation has deleted.
        Difference::Data(
            diff @ RecordDiff {
                kind: DiffKind::Missing { count: 0, .. } | DiffKind::Deleted, ..
            },
        ) => {
            let Some(key) = diff.redis_key().map(str::as_bytes) else { return false };
            let uses = || run.steps.iter().filter(|step| step.statement.keys.contains(key));
            let is_invalidated = uses().any(|step| step.statement.may_delete_key());
            let is_added_to = uses().flat_map(Step::written_keys).any(|key| run.adds_to(&key));
            is_invalidated
                && !is_added_to
                && baseline.serial.iter().any(|it| data_keys::has_ttl(it, key))
        }
        _ => false,
    }
}
