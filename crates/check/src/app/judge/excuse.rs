//! Why a schedule passes although it did not end as a serial run does.
//!
//! Every excuse rests on what the servers or the scheduler recorded, and the report counts each.

use std::collections::BTreeMap;

use serde::Serialize;
use tokio::time::Duration;

use crate::{
    app::{
        judge::{
            comparison::{difference::Difference, record::Source},
            outcome::{Run, UnhandledError},
            verdict_rules::{Judge, Reference},
        },
        model::{
            history::Event,
            ids::Role,
            plan::Pause,
            statement::{
                reply::Conflict,
                sql_facts::{IfLocked, Kind, Verb},
            },
            step::{Step, StepIndex},
            table,
        },
    },
    engine::redis_command::KeyId,
};

#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::Display,
    strum::VariantArray,
)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Excuse {
    #[strum(to_string = "an operation failed and changed nothing, as it may in a conflict")]
    Abort,
    #[strum(to_string = "an operation was refused a lock, changed nothing, and reported success")]
    SkippedTurn,
    #[strum(to_string = "an operation gave up waiting for the lock of a paused one")]
    LockTimeout,
    #[strum(to_string = "an operation failed as it does alone after an equally long pause")]
    PauseTimeout,
    #[strum(to_string = "an operation was told of a conflict, and gave a reply of its own")]
    ConflictReply,
    #[strum(to_string = "an operation failed as in a serial run, but with another status")]
    OtherRefusal,
    #[strum(
        to_string = "an operation was refused between two of its requests, and left what the first did"
    )]
    WholeRequests,
    #[strum(to_string = "a Redis key was missing, which counts as a cache miss")]
    CacheMiss,
    #[strum(to_string = "a value that varies by chance differed, but not in a replay")]
    RandomValue,
    #[strum(to_string = "the run ended before its last job, which the replays waited for")]
    LateJob,
    #[strum(
        to_string = "an operation failed, and then saved its session as it does after a success"
    )]
    SessionWrite,
}

impl Excuse {
    /// What the judge has forgiven in a retry after a fault, which leaves the rows of one run.
    pub(crate) fn of_retry(once: &Run, retry: &Run) -> Option<Self> {
        // A key with a generated name has another one in the retry, but they are equally many.
        (retry.outcome.keys.len() < once.outcome.keys.len()).then_some(Self::CacheMiss)
    }

    /// What the judge has forgiven in an outcome in which it sees no harm.
    pub(crate) fn of(judge: &Judge, run: &Run) -> Option<Self> {
        let outcome = &run.outcome;
        let matching = judge.matching(outcome);
        let is_serial = |reference: &&&Reference| {
            reference.is_complete()
                && reference.plan.pauses.is_empty()
                && *reference.succeeded() == outcome.succeeded
        };
        let serial: Vec<&Reference> = matching.iter().filter(is_serial).copied().collect();
        // A key with a generated name is missing from every other run.
        let is_used = |key: &&KeyId| {
            run.steps.iter().any(|step| step.written_keys().any(|own| own == **key))
                && !run.adds_to(key)
        };
        let has_its_keys = |reference: &&Reference| {
            reference.samples[0]
                .keys
                .keys()
                .filter(is_used)
                .all(|key| outcome.keys.contains_key(key))
        };
        if !outcome.timed_out.is_empty() {
            Some(Self::LockTimeout)
        } else if serial.iter().any(|reference| reference.pattern.matches(outcome.sample(), true)) {
            let has_its_refusals =
                |reference: &&Reference| reference.samples[0].refusals == outcome.refusals;
            let other_refusal =
                (!serial.iter().any(has_its_refusals)).then_some(Self::OtherRefusal);
            other_refusal.or((!serial.iter().any(has_its_keys)).then_some(Self::CacheMiss))
        } else if !outcome.skipped.is_disjoint(&outcome.succeeded) {
            Some(Self::SkippedTurn)
        } else if !serial.is_empty() {
            Some(Self::ConflictReply)
        } else if !matching.is_empty()
            && matching.iter().all(|reference| !reference.plan.pauses.is_empty())
        {
            Some(Self::WholeRequests)
        } else {
            Some(Self::Abort)
        }
    }
}

/// Whether a difference is in a session that a failed operation saved last, with a statement that
/// it also sends after a success.
pub(super) fn is_session_write(difference: &Difference, run: &Run, serial: &[Run]) -> bool {
    let table = Some(table::word(&difference.name))
        .filter(|name| difference.source == Source::Table && name.contains("session"));
    let last_write = |run: &Run, role: Role| {
        let last = run
            .steps_of(role)
            .rfind(|step| step.statement.kind == Kind::Write && step.has_effect())?;
        (table.is_some()
            && last.statement.target == table
            && last.statement.facts.verb != Verb::Delete)
            .then(|| last.statement.label())
    };
    let mut failed = run.endings.keys().filter(|role| !run.outcome.succeeded.contains(role));
    failed.any(|role| {
        let mut successes = serial.iter().filter(|other| other.outcome.succeeded.contains(role));
        last_write(run, *role)
            .is_some_and(|label| successes.any(|other| last_write(other, *role) == Some(label)))
    })
}

/// Whether an operation was refused a lock, and then did nothing.
pub(super) fn has_skipped_turn(run: &Run, role: Role) -> bool {
    let mut own = run.answered().filter(|index| run.steps[*index].role() == role);
    own.any(|index| run.steps[index].is_refused_lock() || is_refused_claim(run, index))
        && !run.steps_of(role).any(Step::has_effect)
}

/// Whether a step failed to take a lock that is a row or a script. Such a lock is known by its
/// holder, which writes it both before and after the step, to take it and to release it.
fn is_refused_claim(run: &Run, index: StepIndex) -> bool {
    let claim = &run.steps[index];
    let has_failed = claim.statement.is_script() && claim.reply.is_empty()
        || claim.is_void_write()
        || claim.reply.conflict() == Some(Conflict::Constraint);
    let writes_it = |other: StepIndex| {
        let other = &run.steps[other];
        let is_same_table =
            claim.statement.target.is_some() && other.statement.target == claim.statement.target;
        let is_same_key =
            other.written_keys().any(|key| claim.written_keys().any(|own| own == key));
        other.slot != claim.slot && other.has_effect() && (is_same_table || is_same_key)
    };
    has_failed
        && run.answered().take_while(|other| *other != index).any(writes_it)
        && run.answered().skip_while(|other| *other != index).any(writes_it)
}

/// Whether an operation's last wait for a lock ended without the lock, and nothing followed.
pub(super) fn has_given_up_waiting(run: &Run, role: Role) -> bool {
    let is_own = |index: StepIndex| run.steps[index].role() == role;
    let is_work = |index: StepIndex| is_own(index) && run.steps[index].statement.kind != Kind::End;
    let has_timed_out = |step: &Step| {
        step.reply.conflict() == Some(Conflict::LockTimeout)
            && step.statement.facts.if_locked != IfLocked::Fail
    };
    let has_waited = |last: StepIndex| run.events.contains(&Event::Waited(last));
    let last_wait = run.events.iter().rev().find_map(|event| match *event {
        Event::Stalled(slot) if slot.role() == role => Some(true),
        Event::Answered(last) if is_work(last) => {
            let step = &run.steps[last];
            let is_refused = step.is_refused_lock()
                || is_refused_claim(run, last)
                || step.statement.is_blocking() && step.reply.is_empty();
            let has_polled = run.events.contains(&Event::Polled(role.slot()));
            Some(
                (has_waited(last) || has_polled) && is_refused
                    || has_waited(last) && step.follows_response,
            )
        }
        _ => None,
    });
    run.steps_of(role).any(has_timed_out) || last_wait == Some(true)
}

/// The steps of an operation that a pause has delayed, each with how long it took.
pub(crate) fn delays(run: &Run, role: Role) -> BTreeMap<Pause, Duration> {
    let is_delayed = |index: StepIndex| {
        run.events.iter().any(|event| [Event::Paused(index), Event::Waited(index)].contains(event))
    };
    let own =
        run.trace.iter().filter(|(traced, index)| traced.id.actor == role && is_delayed(*index));
    own.map(|(traced, index)| (traced.id, run.steps[*index].latency)).collect()
}

/// Whether each of the `errors` also occurs in a control run, which has the operation's
/// [`delays`] but not the other operation.
pub(super) fn recur_alone(errors: &BTreeMap<Role, UnhandledError>, controls: &[Run]) -> bool {
    let recurs = |(role, error)| {
        controls.iter().any(|control| control.outcome.errors.get(role) == Some(error))
    };
    !errors.is_empty() && errors.iter().all(recurs)
}
