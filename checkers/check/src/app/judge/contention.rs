//! Reads from the steps of an operation whether it was refused a lock, or gave up waiting for one.

use crate::app::{
    judge::outcome::Run,
    model::{
        history::Event,
        ids::Role,
        statement::{
            reply::Conflict,
            sql_facts::{IfLocked, Kind},
        },
        step::{Step, StepIndex},
    },
};

/// Whether an operation was refused a lock, and then did nothing.
pub(super) fn has_skipped_turn(run: &Run, role: Role) -> bool {
    let mut own = run.answered().filter(|index| run.steps[*index].role() == role);
    own.any(|index| run.steps[index].is_refused_lock() || is_refused_claim(run, index))
        && !run.steps_of(role).any(Step::has_effect)
}

/// Whether a step failed to take a lock that is a row or a script. Such a lock is known by its
/// holder, which writes it both before and after the step, to take it and to release it.
///
/// ```text
/// A: INSERT locks,                               DELETE locks
/// B:               INSERT locks -> duplicate key
/// ```
pub(crate) fn is_refused_claim(run: &Run, index: StepIndex) -> bool {
    let claim = &run.steps[index];
    let has_returned_nil = claim.statement.is_script() && claim.reply.is_empty();
    let has_failed = has_returned_nil
        || claim.is_void_script()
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
            let is_empty_pop = step.statement.is_blocking() && step.reply.is_empty();
            let is_refused = step.is_refused_lock() || is_refused_claim(run, last) || is_empty_pop;
            let has_polled = run.events.contains(&Event::Polled(role.slot()));
            let has_waited_in_vain = (has_waited(last) || has_polled) && is_refused;
            let has_responded_first = has_waited(last) && step.follows_response;
            Some(has_waited_in_vain || has_responded_first)
        }
        _ => None,
    });
    run.steps_of(role).any(has_timed_out) || last_wait == Some(true)
}
