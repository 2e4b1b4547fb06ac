//! Connects the two sides: the runner records a history, and the judge derives its outcome.

use crate::{
    app::{
        judge::{baseline::Baseline, observation::Observer, outcome::Run},
        model::plan::Plan,
        project::operation_pair::OperationPair,
        run::{actors::Conditions, runner::Runner},
    },
    engine::inconclusive::Fallible,
};

pub(super) async fn run(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    plan: &Plan,
) -> Fallible<Run> {
    run_under(runner, baseline, plan, &Conditions::default()).await
}

pub(super) async fn run_under(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    plan: &Plan,
    conditions: &Conditions,
) -> Fallible<Run> {
    Ok(baseline.observer.observe(runner.run_under(&baseline.operations, plan, conditions).await?))
}

/// Runs a pair that has no baseline yet.
pub(super) async fn initial(
    runner: &mut Runner<'_>,
    operations: &OperationPair<'_>,
    plan: &Plan,
) -> Fallible<Run> {
    let history = runner.run(operations, plan).await?;
    Ok(Observer::new(operations, &runner.ignored, &[]).observe(history))
}
