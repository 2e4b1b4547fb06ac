//! Names the anomaly of a finding from its steps. If none fits, there is no advice.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        deadlock,
        explanation::{Anomaly, Explanation},
        locks, stale_read,
        timeline::Timeline,
    },
    judge::{
        baseline::Baseline,
        comparison::{difference::DifferenceKind, record::Source},
        verdict::Verdict,
        verdict_rules::Harm,
    },
    run::{
        history::{Event, Run},
        ids::{Role, Slot},
        step::{Step, StepIndex, Tampering},
    },
    statement::sql_facts::{Aggregate, Kind},
    testbed::database::table,
};

/// Without an anomaly, the most steps of each actor that are shown.
const SHOWN_MAX: usize = 3;

pub(crate) struct Diagnosis {
    pub explanation: Option<Explanation>,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// All steps of the conflict.
    pub steps: BTreeSet<StepIndex>,
}

pub(crate) fn diagnose(harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> Diagnosis {
    let timeline = Timeline::new(run);
    let is_ignored = |step: &Step| {
        let tables = &step.statement.tables;
        !tables.is_empty() && tables.iter().all(|it| baseline.ignored.has_word(it))
    };
    let named =
        harm.differences.iter().filter(|it| !matches!(it.source, Source::Reply | Source::Redis));
    let mut harmed: BTreeSet<String> = named.map(|it| table::word(&it.name)).collect();
    let failed = timeline.all().filter(|it| timeline[*it].reply.conflict().is_some());
    harmed.extend(failed.filter_map(|it| timeline[it].statement.target.clone()));
    let stale_read = || {
        let stale = stale_read::find(&timeline, &harmed, baseline, &is_ignored)?;
        locks::explain(&timeline, stale).or_else(|| {
            Some(locks::note_different_keys(
                &timeline,
                stale,
                stale_read::explain(&timeline, stale)?,
            ))
        })
    };
    let has_extra_rows =
        harm.differences.iter().any(|it| matches!(it.kind, DifferenceKind::Extra { .. }));
    let explanation = match harm.verdict {
        Verdict::Retry | Verdict::Repeat => retry(&timeline, harm),
        Verdict::LostEvent | Verdict::PartialLoss => swallowed_error(&timeline),
        _ if run.plan.pauses.is_empty() => None,
        Verdict::Deadlock => deadlock::explain(&timeline),
        Verdict::LeaseExpired => expired_lock(&timeline, stale_read()),
        Verdict::Cache => stale_cache(&timeline).or_else(stale_read),
        Verdict::Leftover => {
            job_before_commit(&timeline).or_else(|| partial_commit(&timeline, &harmed))
        }
        _ => job_before_commit(&timeline)
            .or_else(|| {
                deadlock::missing_retry(&timeline).filter(|_| harm.verdict == Verdict::Error)
            })
            .or_else(|| locks::ignored_refusal(&timeline))
            .or_else(|| locks::ignored_empty_lock(&timeline, baseline))
            .or_else(|| ignored_row_count(&timeline, baseline, &is_ignored))
            .or_else(|| read_back(&timeline, harm, baseline))
            .or_else(stale_read)
            .or_else(|| locks::merged_replacements(&timeline).filter(|_| has_extra_rows)),
    };
    let (culprits, mut steps) = match &explanation {
        Some(it) => (it.culprits.clone(), it.culprits.iter().chain(&it.context).copied().collect()),
        None => unexplained(&timeline, &harmed, &is_ignored),
    };
    let is_notable = |it: &StepIndex| {
        timeline[*it].reply.conflict().is_some() || timeline[*it].tampering.is_some()
    };
    steps.extend(timeline.all().filter(is_notable).take(SHOWN_MAX));
    let ends: Vec<StepIndex> = steps.iter().filter_map(|it| timeline.end_of(*it)).collect();
    let triggers = ends.iter().filter_map(|end| timeline.before(*end).next_back());
    steps.extend(triggers.filter(|it| timeline[*it].statement.is_deferred_triggers()));
    steps.extend(ends);
    Diagnosis { explanation, culprits, steps }
}

/// The steps around the pause, and those that use the tables that differ.
fn unexplained(
    timeline: &Timeline<'_>,
    harmed: &BTreeSet<String>,
    is_ignored: &dyn Fn(&Step) -> bool,
) -> (Vec<StepIndex>, BTreeSet<StepIndex>) {
    let paused = timeline.paused();
    let opener = paused.and_then(|it| timeline.before(it).rfind(|it| !is_ignored(&timeline[*it])));
    let mut steps: BTreeSet<StepIndex> = opener.into_iter().chain(paused).collect();
    let is_harmed = |it: &StepIndex| {
        let statement = &timeline[*it].statement;
        let has_waited = timeline.run.events.contains(&Event::Waited(*it));
        let is_related = harmed.is_empty()
            || !statement.tables.is_disjoint(harmed)
            || statement.kind == Kind::Call;
        has_waited || statement.may_change() && is_related && !is_ignored(&timeline[*it])
    };
    let slots: BTreeSet<Slot> = timeline.all().map(|it| timeline[it].slot).collect();
    steps.extend(
        slots.into_iter().flat_map(|slot| timeline.of(slot).filter(is_harmed).take(SHOWN_MAX)),
    );
    let failed = timeline.all().find(|it| timeline[*it].reply.conflict().is_some());
    let culprits = opener
        .into_iter()
        .chain(failed.or(paused))
        .filter(|it| timeline[*it].statement.kind != Kind::End);
    (culprits.collect(), steps)
}

fn job_before_commit(timeline: &Timeline<'_>) -> Option<Explanation> {
    let is_job = |it: &StepIndex| timeline[*it].slot.is_worker() && !timeline[*it].is_poll;
    timeline.all().filter(is_job).filter(|it| timeline[*it].statement.kind < Kind::Redis).find_map(|job| {
        let is_uncommitted = |it: &StepIndex| {
            let step = &timeline[*it];
            step.slot.is_operation()
                && step.has_effect()
                && step.statement.target.as_ref().is_some_and(|it| timeline[job].statement.tables.contains(it))
                && timeline.time(*it) < timeline.time(job)
                && timeline.visible_at(*it).is_some_and(|at| at > timeline.time(job))
        };
        let write = timeline.all().find(is_uncommitted)?;
        let is_enqueue = |it: &StepIndex| timeline[*it].statement.kind == Kind::Redis && timeline[*it].statement.may_change();
        let enqueue = timeline.of(timeline[write].slot).filter(is_enqueue).rfind(|it| timeline.time(*it) < timeline.time(job))?;
        // The job must be this operation's: the first that a worker began after the enqueue.
        let is_own = timeline.before(job).filter(is_job).all(|it| timeline.time(it) > timeline.time(enqueue));
        let cause = format!("{} enqueued the job before its commit, so the worker could not see its write.", timeline.actor(write));
        let advice = "Enqueue the job after the commit, as with Django's `on_commit`, Rails' `after_commit` or Laravel's `afterCommit`.";
        is_own.then(|| Explanation::new(Anomaly::JobBeforeCommit, cause, advice).at(&[enqueue, job]).beside([write]))
    })
}

/// A guarded write that matched no row, after which the operation reported success.
fn ignored_row_count(
    timeline: &Timeline<'_>,
    baseline: &Baseline<'_>,
    is_ignored: &dyn Fn(&Step) -> bool,
) -> Option<Explanation> {
    let is_void = |it: &StepIndex| {
        let step = &timeline[*it];
        let is_same = |other: &Step| other.statement.label() == step.statement.label();
        let own = baseline.starting_with(step.role()).steps_of(step.role());
        let mut same = own.filter(|other| is_same(other)).peekable();
        let usually_writes = same.peek().is_some() && same.all(Step::has_effect);
        // If it is also void when the operation runs second, the code expects that.
        let is_expected = baseline
            .serial
            .iter()
            .flat_map(|run| &run.steps)
            .any(|it| is_same(it) && it.is_void_write());
        step.is_void_write()
            && !is_ignored(step)
            && usually_writes
            && !is_expected
            && timeline.run.outcome.succeeded.contains(&step.role())
            && !timeline.after(*it).any(|later| {
                timeline[later].statement.target == step.statement.target
                    && timeline[later].has_effect()
            })
    };
    let void = timeline.all().find(is_void)?;
    let next = timeline.after(void).find(|it| timeline.is_lasting_work(*it));
    Some(
        Explanation::new(
            Anomaly::UncheckedResult,
            format!("{}'s write changed no row, because the other one came first, but it went on and succeeded.", timeline.actor(void)),
            "Check the number of rows that the write changed, and stop or retry if it is 0.",
        )
        .at(&[void, next.unwrap_or(void)])
        .beside(timeline.twin(void)),
    )
}

/// An operation reads its own write back, and gets the other one's.
fn read_back(timeline: &Timeline<'_>, harm: &Harm, baseline: &Baseline<'_>) -> Option<Explanation> {
    let paused = timeline.paused()?;
    let is_read = |it: &StepIndex| {
        timeline[*it].statement.kind == Kind::Read && timeline.time(*it) >= timeline.time(paused)
    };
    let read = timeline.of(timeline[paused].slot).find(is_read).filter(|it| *it == paused)?;
    let reader = &timeline[read].statement;
    let writes_it = |it: &StepIndex| {
        timeline[*it].has_effect()
            && timeline[*it].statement.target.as_ref().is_some_and(|it| reader.tables.contains(it))
    };
    let write = timeline.before(read).rfind(writes_it)?;
    let rival = timeline.twin(write).filter(|it| {
        timeline.time(write) < timeline.time(*it) && timeline.time(*it) < timeline.time(read)
    })?;
    let twin = timeline.twin(read).filter(|it| timeline[*it].reply == timeline[read].reply)?;
    let is_total =
        reader.facts.aggregates.iter().any(|it| matches!(it, Aggregate::Count | Aggregate::Sum));
    let is_changed =
        harm.differences.iter().any(|it| matches!(it.kind, DifferenceKind::Changed { .. }));
    let usual: BTreeSet<String> = baseline
        .starting_with(Role::A)
        .steps
        .iter()
        .filter(|it| it.statement.label() == reader.label())
        .map(|it| it.reply.summary(|_| false))
        .collect();
    (!is_total && is_changed && usual.len() > 1).then(|| {
        Explanation::new(
            Anomaly::ReadBack,
            format!("{} read the result of its write with a second statement, and got {}'s.", timeline.actor(read), timeline.actor(rival)),
            "Take the value from the write itself: with `RETURNING`, or in MySQL with `LAST_INSERT_ID()`.",
        )
        .at(&[write, read])
        .beside([rival, twin])
    })
}

fn expired_lock(timeline: &Timeline<'_>, race: Option<Explanation>) -> Option<Explanation> {
    let mut grants = timeline
        .all()
        .filter(|it| timeline[*it].statement.is_redis_claim() && timeline[*it].has_effect());
    let first = grants.next()?;
    let race = race.map(|it| [it.culprits, it.context].concat()).unwrap_or_default();
    Some(
        Explanation::new(
            Anomaly::ExpiredLock,
            format!("{}'s lock expired while it was paused, and the other one acquired it.", timeline.actor(first)),
            "A longer TTL only makes this rarer. Let the database decide: lock the row with `FOR UPDATE`, in one transaction with the write.",
        )
        .at(&[first])
        .beside(grants.next())
        .beside(race),
    )
}

/// An actor caches what it read or wrote, after another one has changed it.
fn stale_cache(timeline: &Timeline<'_>) -> Option<Explanation> {
    let is_set =
        |it: &StepIndex| timeline[*it].statement.kind == Kind::Redis && timeline[*it].has_effect();
    timeline.all().filter(is_set).rev().find_map(|set| {
        let source = timeline.before(set).rfind(|it| !timeline[*it].statement.tables.is_empty())?;
        let is_newer = |it: &StepIndex| {
            timeline[*it].has_effect()
                && timeline[*it].statement.target.as_ref().is_some_and(|it| timeline[source].statement.tables.contains(it))
                && timeline.visible_at(*it).is_some_and(|at| at > timeline.time(source))
        };
        let change = timeline.of_others(set).find(is_newer)?;
        let shares_key = |it: &StepIndex| timeline[*it].written_keys().any(|key| timeline[set].written_keys().any(|it| it == key));
        let invalidation = timeline.of(timeline[change].slot).rfind(shares_key).filter(|it| timeline.time(*it) < timeline.time(set))?;
        let is_early = timeline.visible_at(change).is_some_and(|at| at > timeline.time(invalidation));
        let (cause, advice) = match is_early {
            true => (
                format!("{} invalidated the key before its commit, and {} cached the old value again.", timeline.actor(change), timeline.actor(set)),
                "Put the row's version into the key. Invalidating after the commit only narrows the window, because a slow reader can still cache the old value.",
            ),
            false => (
                format!("{} cached its older value after {} had changed the row and the key.", timeline.actor(set), timeline.actor(change)),
                "Hold the row's lock from the SQL statement until the key is set, or put the row's version into the key. Otherwise, only the TTL bounds how long it is stale.",
            ),
        };
        Some(Explanation::new(Anomaly::StaleCache, cause, advice).at(&[source, set]).beside([change, invalidation]))
    })
}

/// An operation commits a write, and is refused by a later statement.
fn partial_commit(timeline: &Timeline<'_>, harmed: &BTreeSet<String>) -> Option<Explanation> {
    let slot = Role::OPERATIONS
        .into_iter()
        .find(|it| !timeline.run.outcome.succeeded.contains(it))?
        .slot();
    let is_harmful = |it: &StepIndex| {
        let statement = &timeline[*it].statement;
        timeline.is_lasting_work(*it)
            && (statement.kind == Kind::Call || !statement.tables.is_disjoint(harmed))
    };
    let write = timeline.of(slot).find(is_harmful)?;
    let committed = timeline.visible_at(write)?;
    let is_refusal =
        |it: &StepIndex| timeline[*it].is_void_write() || timeline[*it].reply.is_error();
    let refusal =
        timeline.after(write).find(|it| timeline.time(*it) > committed && is_refusal(it))?;
    let is_unseen_request =
        timeline.run.exchanges.is_empty() && timeline[write].session != timeline[refusal].session;
    let advice = if timeline[write].statement.kind == Kind::Call {
        "Make the call only after the write that can be refused, or undo it when that fails."
    } else if is_unseen_request {
        "If these are two requests, and the first may stay as a cart does, move it to --prepare. Otherwise, do both writes in one transaction."
    } else if timeline[write].request != timeline[refusal].request {
        return None;
    } else {
        "Do both writes in one transaction, and roll it back when the operation fails."
    };
    let cause = format!(
        "{} failed after an earlier step of it had already taken effect.",
        timeline.actor(write)
    );
    Some(
        Explanation::new(Anomaly::PartialCommit, cause, advice)
            .at(&[write, refusal])
            .beside(timeline.twin(refusal)),
    )
}

fn swallowed_error(timeline: &Timeline<'_>) -> Option<Explanation> {
    let write = timeline.all().find(|it| timeline[*it].tampering == Some(Tampering::Reject))?;
    let explanation = Explanation::new(
        Anomaly::SwallowedError,
        "The write failed, but the operation reported success, so its sender will not retry.",
        "If this write matters, report a failure after any database error except the duplicate key of an event that was already handled.",
    );
    Some(explanation.at(&[write]))
}

fn retry(timeline: &Timeline<'_>, harm: &Harm) -> Option<Explanation> {
    let first = harm.differences.first()?;
    let is_call = matches!(first.source, Source::Call | Source::Email);
    let is_harmed = |it: &StepIndex| {
        let statement = &timeline[*it].statement;
        let is_target = statement.target.as_deref() == Some(&table::word(&first.name));
        timeline.is_lasting(*it) && if is_call { statement.kind == Kind::Call } else { is_target }
    };
    let [own, repeated] = Slot::OPERATIONS.map(|slot| timeline.of(slot).find(is_harmed));
    let is_extra = matches!(first.kind, DifferenceKind::Extra { .. });
    let (anomaly, cause, advice) = match (timeline.run.fault, is_call) {
        (_, true) if is_extra && first.source == Source::Call => (
            Anomaly::UnrecognizedRepeat,
            "The retry made the call again, and the service could not tell that it was a repeat.",
            "Send an idempotency key that is the same in every attempt, such as the id of the order.",
        ),
        (_, true) => return None,
        (None, false) => (
            Anomaly::UnrecognizedRepeat,
            "The second run did the work again.",
            "Insert the id of the request or event under a unique constraint, in one transaction with the work, and stop if it exists.",
        ),
        (Some(_), false) => (
            Anomaly::PartialCommit,
            match own.and(repeated) {
                Some(_) => {
                    "The first run committed its work, but not the record of it, so the retry did it again."
                }
                None => {
                    "The first run committed only a part of its writes, and the retry did not complete them."
                }
            },
            "Commit the work and the record of it in one database transaction.",
        ),
    };
    let committed = timeline.of(Slot::A).filter(|it| timeline.is_lasting(*it));
    let culprits: Vec<StepIndex> = own.or(committed.clone().next_back()).into_iter().collect();
    let retried =
        timeline.of(Slot::B).filter(|it| timeline[*it].statement.kind != Kind::End).take(SHOWN_MAX);
    let has_workers = timeline.all().any(|it| timeline[it].slot.is_worker());
    (!has_workers).then(|| {
        Explanation::new(anomaly, cause, advice)
            .at(&culprits)
            .beside(committed.take(SHOWN_MAX))
            .beside(retried)
            .beside(repeated)
    })
}
