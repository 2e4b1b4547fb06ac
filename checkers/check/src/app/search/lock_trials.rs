//! Makes the runs that judge the application's locks. They follow the pairs, and have a time
//! limit of their own, so that they change no other result.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use strum::VariantArray;
use tokio::time::{self, Instant};
use tokio_util::sync::CancellationToken;

use crate::{
    app::{
        diagnosis::lock_faults,
        judge::{
            baseline::Baseline,
            locks::{Observation, Obstacle, TrialRun, stale_holder::data_harm},
            outcome::Run,
        },
        model::{ids::Role, lock_name::lock_name, lock_watch::AcquireFailure, step::StepIndex},
        project::operation_pair::OperationPair,
        results::lock_result::{LockEvidence, LockResult},
        run::{actors::Conditions, runner::Runner},
        search::{
            confirmation, hook_trial,
            lock_plan::{LockPlanner, Phase, PlannedStudy},
            pairs::{Check, Placement},
            runs, serial_runs, source_probe,
        },
    },
    engine::inconclusive::{Fallible, Inconclusive, unless_stopped},
};

/// What a job's testbed needs before its next run.
#[derive(Clone, Copy, Default)]
pub(super) struct Repairs {
    /// Whether its last run was cut short.
    pub needs_recovery: bool,
    /// Whether its processes have restarted, and have yet to fill their caches.
    is_cold: bool,
}

impl<'a> Check<'a> {
    /// What cannot run is reported as not checked, so this never fails.
    pub(crate) async fn check_locks(&mut self, stop: &CancellationToken) {
        let context = self.context;
        if context.project.replay.is_some() {
            return;
        }
        context.set_status(String::new());
        let repairs = Repairs { needs_recovery: context.is_time_up(), is_cold: false };
        let mut repairs = vec![repairs; self.runners.len()];
        let has_studies = self.study_locks(&mut repairs, stop).await;
        self.deny_sql_locks(&mut repairs, stop).await;
        if has_studies {
            let located = unless_stopped(stop, Box::pin(self.locate_locks(&mut repairs))).await;
            if let Err(Inconclusive { reason, .. }) = located {
                context.notify(&format!(
                    "The search for the source lines of locks ended early: {reason}"
                ));
            }
        }
        self.result.summarize_locks();
    }

    /// Returns whether there was anything to study.
    async fn study_locks(&mut self, repairs: &mut [Repairs], stop: &CancellationToken) -> bool {
        let deadline = Instant::now() + self.context.project.lock_time();
        let mut pairs = Vec::from_iter(self.result.pairs.iter_mut().enumerate());
        pairs.sort_by_key(|(_, pair)| !pair.baseline.operations.has_one_operation());
        let mut planner = LockPlanner::default();
        for &phase in Phase::VARIANTS {
            for (number, pair) in &mut pairs {
                let Placement { job, calibration } = &self.placements[*number];
                let runner = &mut self.runners[*job];
                let repairs = &mut repairs[*job];
                let mut advance = async |result: &mut LockResult<'a>, operations| {
                    if deadline <= Instant::now() || result.evidence.failure.is_some() {
                        return;
                    }
                    runner.calibration.clone_from(calibration);
                    let trials = Box::pin(run_trials(runner, repairs, result, operations, phase));
                    let end = time::timeout_at(deadline, unless_stopped(stop, trials)).await;
                    repairs.needs_recovery |= !matches!(end, Ok(Ok(())));
                    result.evidence.failure = end.ok().and_then(Result::err).map(|it| it.reason);
                };
                for result in &mut pair.locks {
                    if phase == Phase::FailOpen {
                        planner.select_denied(result);
                    }
                    advance(result, None).await;
                    result.summarize(*number, &mut planner.locks);
                }
                for holder in Role::OPERATIONS {
                    for PlannedStudy { study, operations } in planner.studies(pair, holder, phase) {
                        let evidence =
                            LockEvidence { study, sources: BTreeMap::new(), failure: None };
                        let mut result = LockResult { baseline: pair.baseline.fork(), evidence };
                        advance(&mut result, operations).await;
                        result.summarize(*number, &mut planner.locks);
                        pair.locks.push(result);
                    }
                }
            }
        }
        pairs.iter().any(|(_, pair)| !pair.locks.is_empty())
    }

    async fn locate_locks(&mut self, repairs: &mut [Repairs]) -> Fallible<()> {
        // The runs that follow must send the statements of a process with warm caches.
        for (pair, Placement { job, calibration }) in self.result.pairs.iter().zip(&self.placements)
        {
            if !pair.locks.is_empty() || !pair.findings.is_empty() || repairs[*job].needs_recovery {
                let runner = &mut self.runners[*job];
                runner.calibration.clone_from(calibration);
                repair(runner, &mut repairs[*job], &pair.baseline.operations).await?;
            }
        }
        let deadline = Instant::now() + self.context.project.lock_time();
        let mut located = BTreeSet::new();
        let mut hooked_jobs = BTreeSet::new();
        for (pair, placement) in self.result.pairs.iter_mut().zip(&self.placements) {
            let runner = &mut self.runners[placement.job];
            for result in &mut pair.locks {
                for (number, steps) in blamed_steps(result, &mut located) {
                    let LockResult { baseline, evidence } = &mut *result;
                    let Ok(run) = &evidence.study.runs[number].run else { continue };
                    if deadline <= Instant::now() {
                        return Ok(());
                    }
                    runner.calibration.clone_from(&placement.calibration);
                    if hooked_jobs.insert(placement.job) {
                        hook_trial::load(runner, baseline).await?;
                    }
                    self.context.progress("Finding the source lines of the locks");
                    hook_trial::verify(runner, baseline).await?;
                    let lines =
                        source_probe::find(runner, &baseline.operations, run, &steps).await?;
                    evidence.sources.insert(number, lines);
                }
            }
        }
        Ok(())
    }
}

/// By the number of their run. `located` has the locks whose acquire needs no line any more.
fn blamed_steps(
    result: &LockResult<'_>,
    located: &mut BTreeSet<String>,
) -> BTreeMap<usize, Vec<StepIndex>> {
    let mut steps: BTreeMap<usize, Vec<StepIndex>> = BTreeMap::new();
    for lock in result.evidence.study.assess(&result.baseline) {
        if let Some(acquire) = lock.acquire.filter(|_| located.insert(lock_name(&lock.key))) {
            steps.entry(0).or_default().push(acquire);
        }
        for (fault, observation) in &lock.results {
            if let Ok(Observation::Fault(proof) | Observation::Leftover(proof)) = observation
                && let Ok(run) = &result.evidence.study.runs[proof.run].run
            {
                let (diagnosis, _) = lock_faults::diagnose(&lock.key, *fault, proof, run);
                steps.entry(proof.run).or_default().extend(diagnosis.culprits);
            }
        }
    }
    steps
}

/// Makes runs until the study asks for none in this phase. With `operations`, it first gets their
/// baseline.
async fn run_trials<'a>(
    runner: &mut Runner<'a>,
    repairs: &mut Repairs,
    LockResult { baseline, evidence }: &mut LockResult<'a>,
    operations: Option<OperationPair<'a>>,
    phase: Phase,
) -> Fallible<()> {
    let study = &mut evidence.study;
    let earlier_runs = runner.runs;
    runner
        .testbed
        .context
        .progress(format!("Checking the Redis locks of {}", baseline.operations.name()));
    if let Some(operations) = operations {
        repair(runner, repairs, &operations).await?;
        let mut serial = Vec::new();
        for first in Role::OPERATIONS {
            serial
                .push(runs::initial(runner, &operations, &operations.starting_with(first)).await?);
        }
        *baseline = serial_runs::baseline(runner, operations, serial, false).await?;
    }
    loop {
        let results = study.assess(baseline).into_iter().flat_map(|it| it.results);
        let next = results
            .filter_map(|(fault, result)| result.err().filter(|_| phase.includes(fault)))
            .find(Obstacle::needs_run);
        if next.is_some() && (repairs.needs_recovery || runner.runs == earlier_runs) {
            repair(runner, repairs, &baseline.operations).await?;
        }
        match next {
            Some(Obstacle::MissingRun(trial)) => {
                let locks = trial.conditions.clone();
                let conditions = Conditions { locks, ..Conditions::default() };
                let run = runs::run_under(runner, baseline, &trial.plan, &conditions).await;
                // Not every client reconnects.
                let has_disconnected = trial
                    .conditions
                    .denial
                    .is_some_and(|it| it.failure == AcquireFailure::Disconnect);
                repairs.needs_recovery = run.is_err() || has_disconnected;
                let run = run.map_err(|error| error.reason);
                study.runs.push(TrialRun { trial, run, has_references: false });
            }
            Some(Obstacle::MissingReferences(number, mut run)) => {
                let trial = &study.runs[number].trial;
                if !trial.is_replay || trial.conditions.is_real_time {
                    add_references(runner, baseline, &mut run).await?;
                }
                study.runs[number].has_references = true;
                let runs = study.runs.iter_mut().flat_map(|it| &mut it.run);
                runs.for_each(|run| baseline.observer.update(run));
            }
            _ => break,
        }
    }
    if runner.runs > earlier_runs {
        baseline
            .operations
            .log(format_args!("its Redis locks took {} runs", runner.runs - earlier_runs));
    }
    Ok(())
}

pub(super) async fn repair(
    runner: &mut Runner<'_>,
    repairs: &mut Repairs,
    operations: &OperationPair<'_>,
) -> Fallible<()> {
    if mem::take(&mut repairs.needs_recovery) {
        repairs.is_cold = true;
        runner.testbed.recover().await?;
    }
    if repairs.is_cold {
        let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
        runner.run_under(operations, &operations.starting_with(Role::A), &warm_up).await?;
        runner.testbed.gate().forget_idle_statements();
    }
    Ok(())
}

/// Makes the serial runs that could explain the data of a run.
pub(super) async fn add_references(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &mut Run,
) -> Fallible<()> {
    serial_runs::complete(runner, baseline, run).await?;
    let Some(harm) = data_harm(baseline, run) else { return Ok(()) };
    let is_suspect = |baseline: &Baseline<'_>| data_harm(baseline, run).is_some();
    confirmation::rule_out_clock_and_chance(runner, baseline, run, &harm.nearest, &is_suspect).await
}
