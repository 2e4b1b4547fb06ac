//! Connects the two sides: the runner records a history, and the judge derives its outcome.

use crate::{
    app::{
        judge::{baseline::Baseline, observation::Observer, outcome::Run},
        model::plan::Plan,
        project::cast::Cast,
        run::{actors::Conditions, runner::Runner},
    },
    engine::inconclusive::Measured,
};

pub(super) async fn run(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    plan: &Plan,
) -> Measured<Run> {
    run_under(runner, baseline, plan, &Conditions::default()).await
}

pub(super) async fn run_under(
    runner: &mut Runner<'_>,
    baseline: &Baseline<'_>,
    plan: &Plan,
    conditions: &Conditions,
) -> Measured<Run> {
    Ok(baseline.observer.observe(runner.run_under(&baseline.cast, plan, conditions).await?))
}

/// Runs a pair that has no baseline yet.
pub(super) async fn initial(
    runner: &mut Runner<'_>,
    cast: &Cast<'_>,
    plan: &Plan,
) -> Measured<Run> {
    let history = runner.run(cast, plan).await?;
    Ok(Observer::new(cast, &runner.ignored, &[]).observe(history))
}
