//! Detects the anomalies of an operation that failed midway or ran twice, and others without a cycle.

use crate::app::{
    diagnosis::{
        explanation::{Advice, Candidate, Explanation},
        failed_run::FailedRun,
    },
    judge::{
        comparison::{record::Source, record_diff::DiffKind},
        graph::DependencyKind,
    },
    model::{
        history::Event,
        ids::{Role, Slot},
        statement::sql_facts::{Kind, Verb},
        step::{Step, StepIndex, Tampering},
    },
};

/// The most steps of each attempt that are shown.
const SHOWN_MAX: usize = 3;

/// Both actors create one object of the schema, which has no rows that a dependency could be about.
///
/// ```text
/// A: SHOW TABLES,              CREATE TABLE -> error
/// B:              CREATE TABLE
/// ```
pub(super) fn duplicate_object(FailedRun { timeline, .. }: FailedRun<'_>) -> Option<Explanation> {
    let failed = timeline.all().find(|step| {
        timeline[*step].statement.facts.verb == Verb::Create && timeline[*step].reply.is_error()
    })?;
    let first = timeline.twin(failed).filter(|twin| !timeline[*twin].reply.is_error())?;
    let cause = format!(
        "Both tried to create the same object, and {} came second.",
        timeline.actor(failed)
    );
    let explanation = Explanation::new(cause, Advice::AdvisoryLock).at(&[failed]).beside([first]);
    Some(Explanation { hides_cycle: true, ..explanation })
}

/// An operation commits a write, and is refused by a later statement.
///
/// ```text
/// A: INSERT orders, COMMIT,                  UPDATE … WHERE stock > 0 -> 0 rows, 409
/// B:                        UPDATE stock = 0
/// ```
pub(super) fn partial_commit(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    let slot = Role::OPERATIONS
        .into_iter()
        .find(|it| !timeline.run.outcome.succeeded.contains(it))?
        .slot();
    let is_harmful = |step: &StepIndex| timeline.is_lasting_work(*step) && run.is_harmful(*step);
    let write = timeline.of(slot).find(is_harmful)?;
    // One transaction would leave the crash, and the operation makes this write in every order.
    let has_crashed = timeline.run.outcome.errors.contains_key(&slot.role());
    let crashes_after_read = has_crashed && run.opener.is_some_and(|step| timeline[step].is_read());
    if crashes_after_read && !run.is_skipped_serially(write) {
        return None;
    }

    let committed = timeline.visible_at(write)?;
    let is_refusal =
        |it: &StepIndex| timeline[*it].is_void_write() || timeline[*it].reply.is_error();
    let is_failed_check = |step: &StepIndex| {
        run.graph.edges.iter().any(|edge| {
            (edge.kind, edge.to) == (DependencyKind::WriteRead, *step)
                && run.graph.has_evidence(edge)
        })
    };
    let mut later = timeline.after(write).filter(|step| timeline.time(*step) > committed);
    let refusal = later.clone().find(is_refusal).or_else(|| later.find(is_failed_check))?;
    let is_unseen_request =
        timeline.run.exchanges.is_empty() && timeline[write].session != timeline[refusal].session;
    let advice = if timeline[write].statement.kind == Kind::Call {
        Some(Advice::CallAfterWrite)
    } else if is_unseen_request {
        // No transaction can span two requests.
        None
    } else if timeline[write].request != timeline[refusal].request {
        return None;
    } else {
        Some(Advice::OneTransaction)
    };
    let cause = format!(
        "{} failed after an earlier step of it had already taken effect.",
        timeline.actor(write)
    );
    Some(Explanation::new(cause, advice).at(&[write, refusal]).beside(timeline.twin(refusal)))
}

/// The database rejects a write, and the operation still succeeds.
/// Case: `coverage-swallowed_error`.
pub(super) fn swallowed_error(FailedRun { timeline, .. }: FailedRun<'_>) -> Option<Explanation> {
    let write = timeline.all().find(|it| timeline[*it].tampering == Some(Tampering::Reject))?;
    let explanation = Explanation::new(
        "The write failed, but the operation reported success, so its sender will not retry.",
        Advice::ReportFailure,
    );
    Some(explanation.at(&[write]))
}

/// ```text
/// A: INSERT payments, 200
/// B:                      (the same request) INSERT payments, 200
/// ```
pub(super) fn unrecognized_repeat(run: FailedRun<'_>) -> Option<Explanation> {
    let first = run.harm.differences.first()?;
    let explanation = match (first.source, &first.kind) {
        (Source::Call, DiffKind::Extra { .. }) => Explanation::new(
            "The retry made the call again, and the service could not tell that it was a repeat.",
            Advice::IdempotencyKey,
        ),
        (Source::Table, _) if run.timeline.run.fault.is_none() => {
            Explanation::new("The second run did the work again.", Advice::RecordEventId)
        }
        _ => return None,
    };
    with_both_attempts(run, explanation)
}

/// ```text
/// A: INSERT events, (crash)
/// B:                        (the retry) SELECT events -> seen, 200, and no payment
/// ```
pub(super) fn interrupted_attempt(run: FailedRun<'_>) -> Option<Explanation> {
    run.harm.differences.first().filter(|first| first.source == Source::Table)?;
    let cause = match work_of_attempts(run)? {
        [Some(_), Some(_)] => {
            "The first run committed its work, but not the record of it, so the retry did it again."
        }
        _ => {
            "The first run committed only a part of its writes, and the retry did not complete them."
        }
    };
    with_both_attempts(run, Explanation::new(cause, Advice::CommitWithRecord))
}

/// The first step of each attempt that wrote what differs.
fn work_of_attempts(
    FailedRun { timeline, harm, .. }: FailedRun<'_>,
) -> Option<[Option<StepIndex>; 2]> {
    let first = harm.differences.first()?;
    let writes_it = |step: &StepIndex| {
        let statement = &timeline[*step].statement;
        let is_call = first.source == Source::Call && statement.kind == Kind::Call;
        timeline.is_lasting(*step) && (is_call || statement.writes_table(&first.name))
    };
    Some(Slot::OPERATIONS.map(|slot| timeline.of(slot).find(writes_it)))
}

/// `None` if a worker ran, because the fault may then be in its job.
fn with_both_attempts(run: FailedRun<'_>, explanation: Explanation) -> Option<Explanation> {
    let timeline = run.timeline;
    let [own, repeated] = work_of_attempts(run)?;
    let committed = timeline.of(Slot::A).filter(|it| timeline.is_lasting(*it));
    let retried = timeline.of(Slot::B).filter(|it| timeline[*it].statement.kind != Kind::End);
    let explanation = explanation.at(own.or(committed.clone().next_back()).as_slice());
    let shown = committed.take(SHOWN_MAX).chain(retried.take(SHOWN_MAX)).chain(repeated);
    timeline.all().all(|it| timeline[it].slot.is_operation()).then(|| explanation.beside(shown))
}

/// Two calls of one routine overlap. If it returns nothing, no reply shows a dependency.
/// Case: `explain-one_routine`.
pub(super) fn overlapping_calls(FailedRun { timeline, .. }: FailedRun<'_>) -> Option<Explanation> {
    timeline.all().filter(|call| timeline[*call].has_hidden_check()).find_map(|call| {
        let name = timeline[call].statement.routine()?;
        let first = timeline.of_others(call).find(|other| {
            timeline[*other].statement.routine() == Some(name)
                && timeline.time(*other) < timeline.time(call)
                && timeline.visible_at(*other) > Some(timeline.time(call))
        })?;
        let [victim, rival] = [call, first].map(|step| timeline.actor(step));
        let cause = format!(
            "{victim} called {name} before {rival}'s call was committed, so its check missed \
             that write."
        );
        let explanation = Explanation::new(cause, Advice::Serializable).at(&[call]).beside([first]);
        Some(Explanation { hides_cycle: true, ..explanation.trying([Candidate::Serializable]) })
    })
}

/// The operation stopped waiting for a write, which then took effect.
///
/// ```text
/// A: GET stock, (its SET is held), 503,               SET stock
/// B:                                    …, SET stock
/// ```
pub(super) fn client_timeout(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    let is_awaited = |step: &Step| {
        let serial = run.serial.iter().flat_map(|serial| serial.steps_of(step.role()));
        serial
            .filter(|it| it.statement.label() == step.statement.label())
            .any(|it| !it.follows_response)
    };
    let write = timeline.all().find(|&step| {
        timeline.run.events.contains(&Event::Paused(step))
            && timeline[step].follows_response
            && timeline.has_failed(step)
            && timeline.is_lasting(step)
            && is_awaited(&timeline[step])
    })?;
    let cause = format!(
        "{} reported a failure while Locklab held its write, probably because its client timed out, but the write still took effect.",
        timeline.actor(write)
    );
    let explanation = Explanation::new(cause, None).at(&[write]).beside(timeline.twin(write));
    Some(Explanation { hides_cycle: true, ..explanation })
}
