//! What `--log debug` says about a schedule, so that a user can report a wrong verdict.

use tracing::Level;

use crate::app::{
    judge::{baseline::Baseline, harm::Harm, outcome::Run, suspects::Confirmation},
    model::plan::Pause,
    project::operation_pair::PAIRS_LOG,
};

pub(crate) fn measured(baseline: &Baseline<'_>) {
    for run in &baseline.serial {
        baseline.operations.log(format_args!(
            "serial order {:?}: {} steps, succeeded {:?}",
            run.plan.order,
            run.steps.len(),
            run.outcome.succeeded
        ));
    }
}

pub(super) fn judged(baseline: &Baseline<'_>, run: &Run, confirmation: &Confirmation) {
    if !tracing::enabled!(target: PAIRS_LOG, Level::DEBUG) {
        return;
    }
    let describe = |harm: &Harm| {
        format!(
            "{} in {:?}, beside the order {:?}",
            harm.verdict,
            harm.subjects(),
            harm.nearest.order
        )
    };
    let verdict = match confirmation {
        Confirmation::Passed(it) => {
            format!("passed, with excuses {:?} and gaps {:?}", it.excuses, it.gaps)
        }
        Confirmation::Known => "has the harm of an earlier finding".to_owned(),
        Confirmation::Unrepeated(harm) => format!("not confirmed by a replay: {}", describe(harm)),
        Confirmation::Confirmed(harms) => {
            format!("confirmed: {}", Vec::from_iter(harms.iter().map(describe)).join("; "))
        }
    };

    let pauses = Vec::from_iter(run.plan.pauses.iter().map(|it| pause(run, *it)));
    baseline.operations.log(format_args!(
        "order {:?}, pauses [{}], fault {:?}, succeeded {:?}: {verdict}",
        run.plan.order,
        pauses.join("; "),
        run.fault.map(|fault| fault.kind),
        run.outcome.succeeded,
    ));
}

/// It has no value of the statement, because a shortened secret could not be masked.
pub(crate) fn pause(run: &Run, pause: Pause) -> String {
    let own = run.performed().filter(|(traced, _)| traced.id.actor == pause.actor);
    let Some((index, (_, step))) = own.enumerate().find(|(_, (traced, _))| traced.id == pause)
    else {
        return "not reached".to_owned();
    };
    let commands = step.statement.commands.iter().map(|(name, _)| name);
    let subjects = Vec::from_iter(step.statement.tables.iter().chain(commands));
    format!("{} before its step {}, {:?} {subjects:?}", step.slot, index + 1, step.statement.kind)
}
