//! Makes the runs that judge the application's Redis locks. They follow the pairs, and have a time
//! limit of their own, so that they change no other result.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use tokio::time::{self, Instant};
use tokio_util::sync::CancellationToken;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            locks::{
                LockStudy, Observation, Obstacle, TrialRun,
                detection::{self, Candidates},
                stale_holder::data_harm,
            },
            outcome::Run,
        },
        model::{ids::Role, lock_name::lock_name, step::StepIndex, verdict::LockFault},
        project::operation_pair::OperationPair,
        results::{
            lock_result::{LockEvidence, LockResult, LockSummary},
            pair_result::PairResult,
        },
        run::{actors::Conditions, runner::Runner},
        search::{
            confirmation, hook_trial,
            pairs::{Check, Placement},
            runs, serial_runs, source_probe,
        },
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, unless_stopped},
        redis_command::KeyId,
    },
};

/// What the studies so far have shown.
#[derive(Default)]
struct KnownKeys {
    locks: Vec<LockSummary>,
    /// The names of all watched keys.
    watched: BTreeSet<String>,
}

impl KnownKeys {
    fn lock(&self, key: &KeyId) -> Option<&LockSummary> {
        self.locks.iter().find(|it| it.is_confirmed && lock_name(&it.key) == lock_name(key))
    }

    /// Two different operations need a study only for a new key, or for a lock whose expiry has done
    /// no harm yet.
    fn study_of_two(&self, holder: Role, mut keys: Vec<KeyId>) -> LockStudy {
        let is_new = |key: &KeyId| !self.watched.contains(&lock_name(key));
        let is_open = |it: &LockSummary| !it.checks[LockFault::LeaseExpired][0].is_fault();
        keys.retain(|key| is_new(key) || self.lock(key).is_some());
        if !keys.iter().any(|key| self.lock(key).is_none_or(is_open)) {
            keys.clear();
        }
        LockStudy { holder, are_known: !keys.iter().any(is_new), keys, runs: Vec::new() }
    }

    /// The studies of a pair, each with whether it needs one buyer in both roles.
    fn studies(&self, pair: &PairResult<'_>, holder: Role) -> Vec<(LockStudy, bool)> {
        let operations = &pair.baseline.operations;
        let Candidates { shared, private } = detection::candidates(&pair.baseline, holder);
        let study = |keys| LockStudy { holder, keys, are_known: false, runs: Vec::new() };
        let has_one_order = operations.has_one_operation() || operations.follows_job;
        let mut studies = Vec::new();
        if operations.is_retry || has_one_order && holder == Role::B {
            return studies;
        }
        if operations.has_one_operation() {
            let all = [&shared[..], &private].concat();
            studies.push((study(shared), false));
            studies.extend((!private.is_empty()).then(|| (study(all), true)));
        } else {
            studies.push((self.study_of_two(holder, shared), false));
        }
        studies.retain(|(study, _)| !study.keys.is_empty());
        studies
    }
}

/// What a job's testbed needs before its next run.
#[derive(Clone, Copy, Default)]
struct Repairs {
    /// Whether its last run was cut short.
    needs_recovery: bool,
    /// Whether its processes have restarted, and have yet to fill their caches.
    is_cold: bool,
}

impl Check<'_> {
    /// What cannot run is reported as not checked, so this never fails.
    pub(crate) async fn check_locks(&mut self, stop: &CancellationToken) {
        let context = self.context;
        if context.project.replay.is_some() {
            return;
        }
        context.set_status(String::new());
        let is_cut_short = context.deadline().is_some_and(|end| end <= Instant::now());
        let repairs = Repairs { needs_recovery: is_cut_short, is_cold: false };
        let mut repairs = vec![repairs; self.runners.len()];
        if self.study_locks(&mut repairs, stop).await {
            let located = unless_stopped(stop, Box::pin(self.locate_locks(&repairs))).await;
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
        let mut known = KnownKeys::default();
        for (number, pair) in pairs {
            let Placement { job, calibration } = &self.placements[number];
            for holder in Role::OPERATIONS {
                for (study, has_one_buyer) in known.studies(pair, holder) {
                    known.watched.extend(study.keys.iter().map(lock_name));
                    let evidence = LockEvidence { study, sources: BTreeMap::new(), failure: None };
                    let mut result = LockResult { baseline: pair.baseline.fork(), evidence };
                    if Instant::now() < deadline {
                        let runner = &mut self.runners[*job];
                        runner.calibration.clone_from(calibration);
                        let repairs = &mut repairs[*job];
                        let trials = run_trials(runner, repairs, &mut result, has_one_buyer);
                        let trials = unless_stopped(stop, Box::pin(trials));
                        let end = time::timeout_at(deadline, trials).await;
                        repairs.needs_recovery |= !matches!(end, Ok(Ok(())));
                        result.evidence.failure =
                            end.ok().and_then(Result::err).map(|it| it.reason);
                    }
                    result.summarize(number, &mut known.locks);
                    pair.locks.push(result);
                }
            }
        }
        !known.watched.is_empty()
    }

    async fn locate_locks(&mut self, repairs: &[Repairs]) -> Fallible<()> {
        for (runner, _) in self.runners.iter_mut().zip(repairs).filter(|it| it.1.needs_recovery) {
            runner.testbed.recover().await?;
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
        for observation in lock.results.values().flatten() {
            if let Observation::Fault(proof) | Observation::Leftover(proof) = observation {
                steps.entry(proof.run).or_default().push(proof.culprit);
            }
        }
    }
    steps
}

/// Makes runs until the study asks for none.
async fn run_trials<'a>(
    runner: &mut Runner<'a>,
    repairs: &mut Repairs,
    LockResult { baseline, evidence }: &mut LockResult<'a>,
    has_one_buyer: bool,
) -> Fallible<()> {
    let study = &mut evidence.study;
    let earlier_runs = runner.runs;
    runner
        .testbed
        .context
        .progress(format!("Checking the Redis locks of {}", baseline.operations.name()));
    repair(runner, repairs, &baseline.operations).await?;
    if has_one_buyer {
        let operations = OperationPair::retry(runner.project(), baseline.operations.get(Role::A));
        let mut serial = Vec::new();
        for first in Role::OPERATIONS {
            serial
                .push(runs::initial(runner, &operations, &operations.starting_with(first)).await?);
        }
        *baseline = serial_runs::baseline(runner, operations, serial, false).await?;
    }
    loop {
        let results = study.assess(baseline).into_iter().flat_map(|it| it.results.into_values());
        let next = results
            .filter_map(Result::err)
            .find(|it| matches!(it, Obstacle::MissingRun(_) | Obstacle::MissingReferences(..)));
        if next.is_some() && repairs.needs_recovery {
            repair(runner, repairs, &baseline.operations).await?;
        }
        match next {
            Some(Obstacle::MissingRun(trial)) => {
                let locks = trial.conditions.clone();
                let conditions = Conditions { locks, ..Conditions::default() };
                let run = runs::run_under(runner, baseline, &trial.plan, &conditions).await;
                repairs.needs_recovery = run.is_err();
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
    baseline
        .operations
        .log(format_args!("its Redis locks took {} runs", runner.runs - earlier_runs));
    Ok(())
}

async fn repair(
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
async fn add_references(
    runner: &mut Runner<'_>,
    baseline: &mut Baseline<'_>,
    run: &mut Run,
) -> Fallible<()> {
    serial_runs::complete(runner, baseline, run).await?;
    let Some(harm) = data_harm(baseline, run) else { return Ok(()) };
    let is_suspect = |baseline: &Baseline<'_>| data_harm(baseline, run).is_some();
    confirmation::rule_out_clock_and_chance(runner, baseline, run, &harm.nearest, &is_suspect).await
}
