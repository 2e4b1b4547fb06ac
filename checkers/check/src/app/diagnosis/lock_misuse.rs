//! Explains a race in which a Redis lock did not keep the second actor out.

use crate::app::{
    diagnosis::{
        critical_section::CriticalSection,
        explanation::{Advice, Explanation},
        failed_run::FailedRun,
    },
    model::step::StepIndex,
};

/// The first of these steps that wrote what differs, or that wrote at all if no data differs.
fn racing_write(run: FailedRun<'_>, steps: impl Iterator<Item = StepIndex>) -> Option<StepIndex> {
    let mut writes = steps.filter(|step| run.timeline.is_lasting(*step));
    writes.find(|step| run.harm.differences.is_empty() || run.is_harmful(*step))
}

/// Two actors that made their racing writes under locks that they held at the same time.
struct Overlap<'a> {
    sections: [CriticalSection<'a>; 2],
    writes: [StepIndex; 2],
}

fn overlaps(run: FailedRun<'_>) -> Vec<Overlap<'_>> {
    let timeline = run.timeline;
    let sections = CriticalSection::all(timeline);
    let pairs = sections.iter().flat_map(|one| sections.iter().map(|other| [*one, *other]));
    pairs
        .filter(|[one, other]| {
            timeline.actor(one.acquire) != timeline.actor(other.acquire) && one.spans(other.acquire)
        })
        .filter_map(|sections| {
            let [one, other] = sections.map(|section| racing_write(run, section.steps()));
            Some(Overlap { sections, writes: [one?, other?] })
        })
        .collect()
}

/// ```text
/// A: GET lock -> nil,                            SET lock, UPDATE
/// B:                  GET lock -> nil, SET lock,                   UPDATE
/// ```
pub(super) fn get_then_set(run: FailedRun<'_>) -> Option<Explanation> {
    overlaps(run).into_iter().find_map(|Overlap { sections: [first, second], writes }| {
        // A later miss would mean that the first one's lock was gone.
        let check = second.check.filter(|check| first.key == second.key && !first.spans(*check))?;
        let cause = "The lock is checked with one command and set with another, so both found it free, and both took it.";
        let explanation = Explanation::new(cause, Advice::SetIfAbsent).at(&[check, second.acquire]);
        Some(explanation.beside(first.check).beside([first.acquire]).beside(writes))
    })
}

/// ```text
/// A: SET lock:ann NX, SELECT,                                  UPDATE
/// B:                          SET lock:bob NX, SELECT, UPDATE
/// ```
pub(super) fn wrong_key(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    let is_shared = |section: &CriticalSection<'_>| {
        timeline
            .of_others(section.acquire)
            .any(|it| timeline[it].statement.keys.contains(section.key))
    };
    if CriticalSection::all(timeline).iter().any(is_shared) {
        return None;
    }
    let Overlap { sections, writes } = overlaps(run).into_iter().next()?;
    let cause = "Both worked on the same data, but each locked a different key, so neither kept the other out.";
    let acquires = sections.map(|section| section.acquire);
    Some(Explanation::new(cause, Advice::LockWhatChanges).at(&acquires).beside(writes))
}

/// ```text
/// A: SET lock NX -> OK, SELECT,                                     UPDATE
/// B:                            SET lock NX -> nil, SELECT, UPDATE
/// ```
pub(super) fn fail_open(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    CriticalSection::all(timeline).into_iter().find_map(|held| {
        let protected = racing_write(run, held.steps())?;
        let is_like = |step: StepIndex, model: StepIndex| {
            let statement = &timeline[step].statement;
            statement.keys.contains(held.key)
                && statement.label() == timeline[model].statement.label()
        };
        let attempt = timeline
            .of_others(held.acquire)
            .find(|step| held.spans(*step) && is_like(*step, held.check.unwrap_or(held.acquire)))?;
        let rival = timeline.actor(attempt);
        if timeline.of(rival).any(|it| is_like(it, held.acquire) && timeline[it].has_effect()) {
            return None;
        }
        // A client that only logs its failure writes something else.
        let is_protected = |step: &StepIndex| {
            let [own, other] = [*step, protected].map(|it| &timeline[it].statement);
            own.label() == other.label()
                || own.target.is_some() && own.target == other.target
                || !own.keys.is_disjoint(&other.keys)
        };
        let write = racing_write(run, timeline.after(attempt).filter(is_protected))?;
        let cause = format!("{rival} did not get the lock, but went on without it.");
        let explanation = Explanation::new(cause, Advice::CheckLockResult).at(&[attempt, write]);
        Some(explanation.beside([held.acquire, protected]))
    })
}
