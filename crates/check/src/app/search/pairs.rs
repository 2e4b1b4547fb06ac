//! Checks every pair of operations on one set of testbeds, and diagnoses the findings.

use std::{collections::BTreeSet, ptr};

use futures_util::future::try_join_all;
use tokio::time::Instant;

use crate::{
    app::{
        diagnosis::{explanation::FixResult, source_lines::SourceLines},
        judge::{baseline::Baseline, verdict::Severity},
        project::settings::Project,
        run::{
            actors::Conditions,
            cast::Cast,
            ids::{Role, Slot},
            runner::Runner,
        },
        search::{
            findings::{CheckResult, Finding, FollowUp, PairResult, TestbedFacts},
            fix_trial,
            schedules::Search,
            serial_runs,
        },
        statement::parsed::Label,
        testbed::{commands::refusals, context::Context, isolation, servers::Testbed},
        waits,
    },
    engine::inconclusive::{Inconclusive, Measured, inconclusive},
};
use locklab_report::provenance;

/// The most findings that get source lines and a trial of their fix.
const DIAGNOSED_MAX: usize = 5;
/// How often a pair starts over with a longer wait, after a write came too late.
const LATE_WRITES_MAX: usize = 2;

pub(crate) struct Check<'a> {
    pub context: &'a Context<'a>,
    pub runners: Vec<Runner<'a>>,
    pub result: CheckResult<'a>,
    deadline: Option<Instant>,
}

impl<'a> Check<'a> {
    pub(crate) async fn start(context: &'a Context<'a>) -> Measured<Self> {
        let timestamp = provenance::now();
        let mut runners = vec![Runner::new(Testbed::start(context, None).await?)];
        if let Some(violation) = runners[0].violation().await? {
            return inconclusive(format!(
                "`{}` returns rows before any operation has run. A query of --invariant must select \
                 what is wrong, such as a negative stock",
                violation.query
            ));
        }
        // One after the other, because the applications may write the same files when they start.
        for _ in 1..context.project.jobs {
            let seed = runners[0].testbed.seed.clone();
            runners.push(Runner::new(Testbed::start(context, seed).await?));
        }
        let deadline = context.project.time.map(|time| Instant::now() + time);
        let result = CheckResult {
            project: context.project,
            pairs: Vec::new(),
            unchecked: Vec::new(),
            aborted: None,
            timestamp,
            testbed: TestbedFacts::default(),
        };
        Ok(Self { context, runners, result, deadline })
    }

    /// The result so far.
    pub(crate) fn result(&mut self) -> &CheckResult<'a> {
        let Runner { testbed, calibration, .. } = &self.runners[0];
        let traffic = testbed.gate().borrow();
        let background = traffic
            .application_idle
            .0
            .iter()
            .filter(|(label, _)| traffic.background.contains(label));
        self.result.testbed = TestbedFacts {
            versions: testbed.versions.clone(),
            restart_reason: calibration.restart_reason.clone(),
            copy_reason: self.context.copy_reason(),
            is_seed_reused: testbed.seed.as_ref().is_some_and(|seed| seed.is_reused),
            background_statements: traffic.background.len(),
            background_tables: background
                .flat_map(|(_, idle)| idle.statement.tables.clone())
                .collect(),
            heartbeats: testbed.heartbeats.clone(),
            is_isolated: isolation::is_active(),
            refusals: refusals(),
            login: testbed.commands.environment.login.clone(),
        };
        &self.result
    }

    pub(crate) async fn search(&mut self) -> Measured<()> {
        let casts = casts(self.context.project);
        let count = casts.len();
        for (number, cast) in casts.into_iter().enumerate() {
            // Each pair gets an equal share of the time that is left.
            let share = |end: Instant| {
                Instant::now()
                    + end.saturating_duration_since(Instant::now()) / (count - number) as u32
            };
            let had_undo_log = self.context.copy_reason().is_none();
            match self.search_with_retries(&cast, self.deadline.map(share)).await {
                Err(Inconclusive(reason))
                    if count > 1
                        && number > 0
                        && had_undo_log == self.context.copy_reason().is_none() =>
                {
                    self.result.unchecked.push((cast, reason));
                    for runner in &mut self.runners {
                        runner.testbed.recover().await?;
                    }
                }
                searched => searched?,
            }
        }
        self.require_evidence().await
    }

    async fn search_with_retries(
        &mut self,
        cast: &Cast<'a>,
        deadline: Option<Instant>,
    ) -> Measured<()> {
        let searched = self.result.pairs.len();
        for _ in 0..LATE_WRITES_MAX {
            let result = self.search_pair(cast, deadline).await;
            let late = self
                .runners
                .iter_mut()
                .map(|it| std::mem::take(&mut it.calibration.background.was_late));
            if late.filter(|it| *it).count() == 0 {
                return result;
            }
            self.result.pairs.truncate(searched);
            let timing = &mut self.runners[0].calibration.timing;
            timing.linger =
                timing.linger.max(waits::LATE_WRITE) + timing.linger.min(waits::LATE_WRITE);
        }
        let result = self.search_pair(cast, deadline).await;
        if self.runners.iter().any(|it| it.calibration.background.was_late) {
            self.result.pairs.truncate(searched);
        }
        result
    }

    async fn search_pair(&mut self, cast: &Cast<'a>, deadline: Option<Instant>) -> Measured<()> {
        let names = cast.names().map_or_else(|| "the operation".to_owned(), |it| it.join(" and "));
        self.context.progress(format!("Running {names} without concurrency"));
        let runner = &mut self.runners[0];
        let tables: Vec<_> =
            runner.testbed.stores.iter().flat_map(|it| it.tables.clone()).collect();
        let baseline = serial_runs::measure(runner, cast.clone()).await;
        // With a copy, the operation may create the table that is to be ignored.
        if self.context.copy_reason().is_none() {
            runner.ignored.check(&tables)?;
        }
        let result = PairResult::new(baseline?);
        // A retry of symmetric actors has the same schedules as the pair before it.
        let is_covered = |it: &PairResult<'_>| {
            it.baseline.is_symmetric && it.baseline.cast.names() == cast.names()
        };
        let explores_pauses = !(cast.is_retry && self.result.pairs.iter().any(is_covered));
        let is_skipped = result.skip.is_some();
        self.result.pairs.push(result);
        let Some(result) = self.result.pairs.last_mut().filter(|_| !is_skipped) else {
            return Ok(());
        };
        result.progress.is_unfinished = true;
        if explores_pauses {
            warm_up_others(&mut self.runners, &mut result.baseline).await?;
        }
        Search { runners: &mut self.runners, result, deadline }.run(explores_pauses).await?;
        result.progress.is_unfinished = false;
        Ok(())
    }

    /// A pass needs evidence that each operation, and the worker, did something.
    async fn require_evidence(&mut self) -> Measured<()> {
        let runner = &self.runners[0];
        let Some(first) = self.result.pairs.first().filter(|_| self.result.unchecked.is_empty())
        else {
            return Ok(());
        };
        if self.result.pairs.iter().any(|it| it.failures().next().is_some()) {
            return Ok(());
        }
        let runs = || {
            self.result
                .pairs
                .iter()
                .flat_map(|pair| pair.baseline.serial.iter().map(move |run| (pair, run)))
        };
        for operation in
            self.context.project.operations.iter().filter(|_| self.context.project.replay.is_none())
        {
            let own = runs().flat_map(|(pair, run)| {
                let roles =
                    pair.baseline.cast.operations().filter(|(_, it)| ptr::eq(*it, operation));
                roles
                    .filter(|(role, _)| run.endings.contains_key(role))
                    .map(move |(role, _)| (run, role))
            });
            let own: Vec<_> = own.collect();
            if let Some((run, role)) = own
                .first()
                .filter(|_| !own.iter().any(|(run, role)| run.outcome.succeeded.contains(role)))
            {
                let name = operation.name.as_deref().unwrap_or_default();
                let reason = format!(
                    "the operation `{name}` never succeeds, neither on the seed data nor after another one"
                );
                return Err(runner.explain(&reason, run, *role).await);
            }
        }
        // The report explains a request that has succeeded without doing its work.
        if self.context.project.operations.iter().any(|it| self.result.idleness(it).is_some()) {
            return Ok(());
        }
        if self.context.project.worker.is_some() && !runs().any(|(_, run)| run.has_job()) {
            let reason = "the worker ran no job within 4 s of an operation. Check that it listens to the queue \
                that the operation uses, that the job has no delay, and that the seed has no job of that kind";
            return Err(runner.testbed.explain(reason, Slot::Worker1, None).await);
        }
        if self.result.pairs.iter().all(|it| it.skip.is_some()) {
            let reason = "the command always succeeds and changes no row that is compared, so a race would not \
                show. Check that it performs the operation, and that --ignore leaves its tables in. If it only \
                enqueues a job, pass --worker";
            return Err(runner
                .explain(reason, first.baseline.starting_with(Role::A), Role::A)
                .await);
        }
        Ok(())
    }

    /// Ends the search early. The pairs that it has not reached get a row in the report too.
    pub(crate) fn abort(&mut self, reason: String) {
        let CheckResult { project, pairs, unchecked, aborted, .. } = &mut self.result;
        let known = pairs
            .iter()
            .map(|pair| &pair.baseline.cast)
            .chain(unchecked.iter().map(|(cast, _)| cast));
        let known: Vec<_> = known.map(|cast| (cast.names(), cast.is_retry)).collect();
        let unreached = casts(project)
            .into_iter()
            .filter(|cast| !known.contains(&(cast.names(), cast.is_retry)));
        unchecked
            .extend(unreached.map(|cast| (cast, "the check ended before this pair".to_owned())));
        *aborted = Some(reason);
    }

    /// Finds source lines, and then tries fixes. `preview` is called before each trial.
    pub(crate) async fn diagnose(&mut self, preview: &dyn Fn(&CheckResult<'_>)) -> Measured<()> {
        let findings =
            self.result.findings().into_iter().filter(|(_, it)| it.severity != Severity::Note);
        let places: Vec<(usize, usize)> =
            findings.map(|(place, _)| place).take(DIAGNOSED_MAX).collect();
        let is_replay = self.context.project.replay.is_some();
        for &(pair, index) in &places {
            self.context.progress("Finding the source lines");
            let PairResult { baseline, findings, .. } = &mut self.result.pairs[pair];
            let Finding { run, diagnosis, follow_up: FollowUp { sources, fix, .. }, .. } =
                &mut findings[index];
            *sources =
                SourceLines::find(&mut self.runners[0], &baseline.cast, run, &diagnosis.culprits)
                    .await?;
            if diagnosis.explanation.as_ref().is_some_and(|it| !it.candidates.is_empty())
                && !is_replay
            {
                *fix = FixResult::Pending;
            }
        }
        for (pair, index) in places {
            let is_late = self.deadline.is_some_and(|it| Instant::now() >= it);
            if self.result.pairs[pair].findings[index].follow_up.fix != FixResult::Pending
                || is_late
            {
                continue;
            }
            preview(self.result());
            self.context.progress("Trying a fix");
            let PairResult { baseline, findings, .. } = &mut self.result.pairs[pair];
            let Finding { harm, diagnosis, follow_up: FollowUp { fix, .. }, .. } =
                &mut findings[index];
            let candidates = diagnosis.explanation.as_ref().map_or(&[][..], |it| &it.candidates);
            *fix = fix_trial::try_fixes(
                &mut self.runners[0],
                baseline,
                harm,
                candidates,
                self.deadline,
            )
            .await?;
        }
        Ok(())
    }

    pub(crate) fn abandon_fixes(&mut self) {
        let findings = self.result.pairs.iter_mut().flat_map(|it| &mut it.findings);
        findings
            .filter(|it| it.follow_up.fix == FixResult::Pending)
            .for_each(|it| it.follow_up.fix = FixResult::Untried);
    }
}

/// Each operation against itself comes first, because its failure is the easiest to explain.
fn casts(project: &Project) -> Vec<Cast<'_>> {
    let operations = &project.operations;
    if let Some(replay) = &project.replay {
        return vec![Cast::named(project, replay.operations.as_ref(), replay.is_retry)];
    }
    let mut casts = Vec::new();
    for operation in operations {
        casts.push(Cast::pair(project, [operation; 2]));
        casts.extend(operation.is_idempotent.then(|| Cast::retry(project, operation)));
    }
    for (index, one) in operations.iter().enumerate() {
        casts.extend(operations[index + 1..].iter().map(|other| Cast::pair(project, [one, other])));
    }
    casts
}

/// Gives each further testbed its first runs. Values that differ between testbeds, such as ports,
/// thereby count as generated.
async fn warm_up_others(runners: &mut [Runner<'_>], baseline: &mut Baseline<'_>) -> Measured<()> {
    let [first, others @ ..] = runners else { return Ok(()) };
    let background: BTreeSet<Label> = first.testbed.gate().borrow().background.clone();
    let cast = &baseline.cast;
    let runs = others.iter_mut().map(async |runner| {
        runner.calibration = first.calibration.clone();
        runner.testbed.gate().add_background(&background);
        let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
        runner.run_under(cast, &cast.starting_with(Role::A), &warm_up).await?;
        runner.testbed.gate().forget_idle_statements();
        Measured::Ok([
            runner.run(cast, &cast.starting_with(Role::A)).await?,
            runner.run(cast, &cast.starting_with(Role::B)).await?,
        ])
    });
    for (role, run) in try_join_all(runs)
        .await?
        .into_iter()
        .flat_map(|runs| Role::OPERATIONS.into_iter().zip(runs))
    {
        if run.outcome.succeeded != baseline.starting_with(role).outcome.succeeded {
            return inconclusive(
                "an operation ends differently on a second testbed, probably because the two share files or \
                 another server. Omit --jobs",
            );
        }
        baseline.add_reference(run);
    }
    Ok(())
}
