//! The `fail-open` experiment for SQL locks: advisory locks, `NOWAIT`, and rows that serve as locks.
//!
//! An ordinary schedule resumes the holder as soon as its rival waits, so it never shows what the
//! rival does when that wait ends without the lock.
//!
//! ```text
//! A: try lock -> true, SELECT stock, (paused),                                     UPDATE
//! B:                                           try lock -> false, …, SELECT stock, UPDATE
//! ```

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        baseline::Baseline,
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        contention,
        harm::Harm,
        locks::{stale_holder::data_harm, stampede},
        outcome::Run,
        writes,
    },
    model::{
        history::Event,
        ids::Role,
        lock_watch::{AcquireFailure, SqlDenial},
        plan::Plan,
        statement::{
            parsed::Label,
            sql_facts::{IfLocked, Kind, Lock},
        },
        step::{Step, StepIndex},
        verdict::Verdict,
    },
};

/// A schedule in which the rival found a lock taken, and a way to make its acquire fail.
#[derive(Clone)]
pub(crate) struct SqlTrial {
    pub plan: Plan,
    pub rival: Role,
    pub denial: SqlDenial,
    /// The text of the acquire.
    pub statement: String,
}

/// What the rival did when it was denied the lock.
pub(crate) enum Reaction {
    Stopped,
    /// It waited in a statement that has no timeout of its own.
    Blocked,
    /// It still polled, or its statement's timeout was not over.
    StillWaiting,
    /// It entered the critical section, and did no harm in this schedule.
    WentOn,
    Fault(FailOpen),
}

pub(crate) struct FailOpen {
    pub harm: Harm,
    /// The rival's first refused acquire, and the work that it did after its last one.
    pub attempt: StepIndex,
    pub work: Vec<StepIndex>,
}

/// The trials that a harmless schedule with one pause calls for.
pub(crate) fn trials(run: &Run) -> Vec<SqlTrial> {
    let pause = during_pause(run);
    let attempt = pause.iter().rev().find_map(|event| match *event {
        Event::Answered(index) if is_denied(run, index) => Some(&run.steps[index]),
        Event::Waited(index) => {
            Some(&run.steps[index]).filter(|it| it.statement.is_advisory_lock())
        }
        _ => None,
    });
    let Some(Step { slot, statement, .. }) = attempt.filter(|it| it.slot.is_operation()) else {
        return Vec::new();
    };
    let failures = [
        (AcquireFailure::Timeout, !pause.contains(&Event::Ended(*slot))),
        (AcquireFailure::Error, statement.is_advisory_lock()),
    ];
    let trial = |(failure, _)| SqlTrial {
        plan: run.plan.clone(),
        rival: slot.role(),
        denial: SqlDenial { acquire: statement.label(), failure },
        statement: statement.text.clone(),
    };
    failures.into_iter().filter(|(_, is_due)| *is_due).map(trial).collect()
}

/// `None` if the run has missed its pause, or the rival never asked for the lock in it.
pub(crate) fn reaction(run: &Run, baseline: &Baseline<'_>) -> Option<Reaction> {
    let label = run.lock_watch.conditions.sql_denial?.acquire;
    let pause = during_pause(run);
    let is_acquire = |index: &StepIndex| run.steps[*index].statement.label() == label;
    let first = pause.iter().find_map(|event| match *event {
        Event::Answered(index) | Event::Waited(index) => Some(index).filter(is_acquire),
        _ => None,
    })?;
    let acquire = &run.steps[first];
    let own = Vec::from_iter(run.answered().filter(|it| run.steps[*it].slot == acquire.slot));
    let is_refusal = |index: &StepIndex| is_acquire(index) && is_denied(run, *index);
    let unlocked = own.iter().rposition(is_refusal).map_or_else(Vec::new, |last| {
        let later = own[last + 1..].iter().copied();
        later.take_while(|it| !takes_lock(&run.steps[*it], &run.steps[own[last]])).collect()
    });

    let (serial, section) = critical_section(baseline, acquire.role(), label);
    let protected =
        Vec::from_iter(section.iter().copied().filter(|it| is_work(serial, it, baseline)));
    let work = Vec::from_iter(
        unlocked.iter().copied().filter(|it| is_work(run, &run.steps[*it], baseline)),
    );
    let done = labels(work.iter().map(|it| &run.steps[*it]));
    // A client that only logs its failure, or defers its work, makes some writes but not all.
    if !protected.is_empty() && labels(protected.iter().copied()).is_subset(&done) {
        let run = &credited(run, acquire.role());
        let harm = data_harm(baseline, run).filter(|harm| {
            is_double_work(harm) && !stampede::is_stampede(serial, protected, run, harm)
        });
        let attempt = own.iter().copied().find(is_refusal)?;
        return Some(
            harm.map_or(Reaction::WentOn, |harm| Reaction::Fault(FailOpen { harm, attempt, work })),
        );
    }

    let statement = &acquire.statement;
    let is_waiting = own.iter().any(|it| is_acquire(it) && !pause.contains(&Event::Answered(*it)));
    let entered = labels(unlocked.iter().map(|it| &run.steps[*it]));
    Some(match is_waiting {
        true if statement.is_advisory_lock() && statement.facts.if_locked == IfLocked::Wait => {
            Reaction::Blocked
        }
        true => Reaction::StillWaiting,
        false if entered.is_disjoint(&labels(section.into_iter())) => Reaction::Stopped,
        false => Reaction::WentOn,
    })
}

/// A copy in which a rival that did its work has succeeded, even if its release then raised an error.
fn credited(run: &Run, rival: Role) -> Run {
    let mut run = run.clone();
    let outcome = &mut run.outcome;
    if outcome.errors.remove(&rival).is_some() || outcome.timed_out.remove(&rival) {
        outcome.succeeded.insert(rival);
        outcome.refusals.remove(&rival);
    }
    run
}

/// If the database has rejected one of the two, an extra row may be its audit row. An extra outside
/// call counts all the same.
fn is_double_work(harm: &Harm) -> bool {
    let is_extra_call = |diff: &RecordDiff| {
        matches!((diff.source, &diff.kind), (Source::Call | Source::Email, DiffKind::Extra { .. }))
    };
    matches!(harm.verdict, Verdict::Race | Verdict::Invariant)
        || harm.differences.iter().any(is_extra_call)
}

/// The events until the paused actor resumes.
fn during_pause(run: &Run) -> &[Event] {
    let paused = run.events.iter().enumerate().find_map(|(start, event)| match *event {
        Event::Paused(step) => Some((&run.events[start..], step)),
        _ => None,
    });
    let Some((events, step)) = paused else { return &[] };
    let resumes = |event: &Event| [Event::Answered(step), Event::Waited(step)].contains(event);
    events.split(resumes).next().unwrap_or_default()
}

/// Whether a step asked the database for a lock, and did not get it. `SKIP LOCKED` asks for any row.
fn is_denied(run: &Run, index: StepIndex) -> bool {
    let step @ Step { statement, reply, .. } = &run.steps[index];
    let has_false_column = statement.facts.if_locked == IfLocked::Refuse
        && statement.tables.is_empty()
        && reply.first_row().iter().any(|it| ["0", "'f'", "false"].contains(&it.as_str()));
    statement.kind == Kind::Write
        && statement.facts.if_locked != IfLocked::SkipRows
        && (step.is_refused_lock()
            || has_false_column
            || statement.is_advisory_lock() && reply.is_error()
            || contention::is_refused_claim(run, index))
}

/// Whether a later step got the lock after all. A row's lease may be taken over by any write.
fn takes_lock(step: &Step, refused: &Step) -> bool {
    let [own, acquire] = [step, refused].map(|it| &it.statement);
    match &acquire.target {
        Some(_) => own.target == acquire.target && step.has_effect(),
        None => own.label() == acquire.label() && own.clauses.values == acquire.clauses.values,
    }
}

/// The statements that an operation sends under the lock, in a serial run in which it works there.
fn critical_section<'a>(
    baseline: &'a Baseline<'_>,
    role: Role,
    label: Label,
) -> (&'a Run, Vec<&'a Step>) {
    let section = |first: Role| {
        let serial = baseline.starting_with(first);
        let mut steps = serial.steps_of(role).skip_while(|it| it.statement.label() != label);
        let Some(acquire) = steps.next() else { return (serial, Vec::new()) };
        let held = steps.take_while(|step| !releases(step, acquire));
        (serial, held.filter(|step| step.statement.kind != Kind::End).collect())
    };
    let own = section(role);
    let has_work = own.1.iter().any(|step| is_work(own.0, step, baseline));
    if has_work { own } else { section(role.other()) }
}

fn releases(step: &Step, acquire: &Step) -> bool {
    match acquire.statement.facts.lock {
        Some(Lock::SessionAdvisory) => step.statement.facts.lock == Some(Lock::Release),
        Some(_) => step.statement.ends_transaction() && step.transaction == acquire.transaction,
        None => step.statement.target == acquire.statement.target,
    }
}

fn is_work(run: &Run, step: &Step, baseline: &Baseline<'_>) -> bool {
    let ignored = &baseline.observer.ignored;
    match step.statement.kind {
        Kind::Redis => writes::is_lasting(run, step, ignored) && !step.statement.only_sets_ttl(),
        _ => writes::is_lasting_work(run, step, ignored),
    }
}

fn labels<'a>(steps: impl Iterator<Item = &'a Step>) -> BTreeSet<Label> {
    steps.map(|step| step.statement.label()).collect()
}
