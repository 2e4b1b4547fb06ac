//! Makes the runs of the `fail-open` experiment for SQL locks.

use std::{collections::BTreeSet, mem};

use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            evidence::SqlTrialRuns,
            sql_locks::{self, Reaction, SqlTrial},
        },
        model::lock_watch::LockConditions,
        run::{actors::Conditions, runner::Runner},
        search::{
            lock_trials::{Repairs, add_references, repair},
            pairs::{Check, Placement},
            runs,
        },
    },
    engine::inconclusive::{Fallible, unless_stopped},
};

impl Check<'_> {
    /// Each trial may wait for seconds, so an operation's acquire is tried in further schedules only
    /// while the operation goes on without the lock. A trial that has begun also gets its replay.
    pub(super) async fn deny_sql_locks(
        &mut self,
        repairs: &mut [Repairs],
        stop: &CancellationToken,
    ) {
        let deadline = Instant::now() + self.context.project.lock_time();
        let mut pairs = Vec::from_iter(self.result.pairs.iter_mut().zip(&self.placements));
        pairs.retain(|(pair, _)| pair.failures().next().is_none());
        pairs.sort_by_key(|(pair, _)| !pair.baseline.operations.has_one_operation());
        let mut decided = BTreeSet::new();
        let mut faulty = BTreeSet::new();
        for (pair, Placement { job, calibration }) in pairs {
            let runner = &mut self.runners[*job];
            let repairs = &mut repairs[*job];
            for trial in mem::take(&mut pair.sql_trials) {
                let operation = pair.baseline.operations.get(trial.rival).name.clone();
                let lock = (operation, trial.denial.acquire);
                let experiment = (lock.clone(), trial.denial.failure);
                if faulty.contains(&lock) || decided.contains(&experiment) {
                    continue;
                }
                let mut runs =
                    SqlTrialRuns { statement: trial.statement.clone(), run: None, replay: None };
                if Instant::now() < deadline {
                    runner.calibration.clone_from(calibration);
                    let made = make_runs(runner, repairs, &mut pair.baseline, &trial, &mut runs);
                    if let Err(error) = unless_stopped(stop, Box::pin(made)).await {
                        let operations = &pair.baseline.operations;
                        operations
                            .log(format_args!("an SQL lock's trial failed: {}", error.reason));
                        repairs.needs_recovery = true;
                        // If this fails too, the next run says so.
                        unless_stopped(stop, Box::pin(repair(runner, repairs, operations)))
                            .await
                            .ok();
                    }
                }
                match pair.add_sql_trial(&runs) {
                    Some(Reaction::WentOn) => {}
                    Some(Reaction::Fault(_)) => drop(faulty.insert(lock)),
                    _ => drop(decided.insert(experiment)),
                }
            }
        }
    }
}

async fn make_runs(
    runner: &mut Runner<'_>,
    repairs: &mut Repairs,
    baseline: &mut Baseline<'_>,
    SqlTrial { plan, denial, .. }: &SqlTrial,
    runs: &mut SqlTrialRuns,
) -> Fallible<()> {
    let name = baseline.operations.name();
    runner.testbed.context.progress(format!("Checking the SQL locks of {name}"));
    repair(runner, repairs, &baseline.operations).await?;
    let locks = LockConditions { sql_denial: Some(*denial), ..LockConditions::default() };
    let conditions = Conditions { locks, ..Conditions::default() };
    let is_fault = |run: &_, baseline: &Baseline<'_>| {
        matches!(sql_locks::reaction(run, baseline), Some(Reaction::Fault(_)))
    };
    let run = runs.run.insert(runs::run_under(runner, baseline, plan, &conditions).await?);
    if is_fault(run, baseline) {
        add_references(runner, baseline, run).await?;
    }
    if is_fault(run, baseline) {
        runs.replay = Some(runs::run_under(runner, baseline, plan, &conditions).await?);
    }
    Ok(())
}
