//! A run with a harm is a suspect. It becomes a finding once a replay has done the same harm.

use crate::app::judge::{
    baseline::Baseline,
    evidence::ScheduleRuns,
    harm::Harm,
    judgement::{self, Judgement},
    outcome::Run,
    tolerances::Reruns,
};

/// The findings of a pair so far.
pub(crate) trait Known {
    /// Whether a harm of a run adds nothing to them.
    fn includes(&self, harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> bool;
}

pub(crate) enum Confirmation {
    /// The judge sees no harm.
    Passed(Judgement),
    /// It shows nothing that an earlier finding does not.
    Known,
    Confirmed(Vec<Harm>),
    /// The replays did not show this harm again.
    Unrepeated(Harm),
}

/// What is wrong with a run, as far as the serial runs so far can tell.
pub(crate) fn harms(baseline: &Baseline<'_>, run: &Run) -> Vec<Harm> {
    judgement::judge(run, baseline.operations.experiment(run), baseline, Reruns::default()).harms
}

/// The worst harm of a run that is not known yet.
pub(crate) fn new_harm(
    baseline: &Baseline<'_>,
    run: &Run,
    controls: &[Run],
    known: &dyn Known,
) -> Option<Harm> {
    let reruns = Reruns { controls, ..Reruns::default() };
    let harms = judgement::judge(run, baseline.operations.experiment(run), baseline, reruns).harms;
    harms.into_iter().find(|harm| !known.includes(harm, run, baseline))
}

pub(crate) fn shows_again(baseline: &Baseline<'_>, harm: &Harm, replay: &Run) -> bool {
    replay.is_complete() && harms(baseline, replay).iter().any(|other| harm.recurs_in(other))
}

/// Whether enough replays show a harm. An outcome that chance gives rarely may be missing from
/// the serial runs, so one replay is then too few.
pub(crate) fn is_reproduced(baseline: &Baseline<'_>, harm: &Harm, replays: &[Run]) -> bool {
    let needed = if baseline.references.depends_on_chance() { 2 } else { 1 };
    replays.iter().filter(|replay| shows_again(baseline, harm, replay)).count() >= needed
}

pub(crate) fn confirm(
    baseline: &Baseline<'_>,
    schedule: &ScheduleRuns,
    known: &dyn Known,
) -> Confirmation {
    let ScheduleRuns { run, replays, controls, has_late_job, .. } = schedule;
    let judge = |is_unrepeated| {
        let reruns = Reruns { controls, is_unrepeated, has_late_job: *has_late_job };
        judgement::judge(run, baseline.operations.experiment(run), baseline, reruns)
    };
    let mut harms = match judge(false) {
        judgement if judgement.harms.is_empty() => return Confirmation::Passed(judgement),
        judgement => judgement.harms,
    };
    harms.retain(|harm| !known.includes(harm, run, baseline));
    let Some(worst) = harms.first() else { return Confirmation::Known };
    if is_reproduced(baseline, worst, replays) {
        return Confirmation::Confirmed(harms);
    }
    let judgement = judge(true);
    match judgement.harms.iter().find(|harm| !known.includes(harm, run, baseline)) {
        Some(harm) => Confirmation::Unrepeated(harm.clone()),
        None if judgement.harms.is_empty() => Confirmation::Passed(judgement),
        None => Confirmation::Known,
    }
}
