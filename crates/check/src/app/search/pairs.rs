//! Checks every pair of operations on one set of testbeds, and diagnoses the findings.

use std::{collections::BTreeSet, ptr};

use futures_util::future::try_join_all;
use tokio::time::{Duration, Instant};

use crate::{
    app::{
        diagnosis::source_lines::SourceLines,
        judge::verdict::Severity,
        project::settings::Project,
        run::{
            actors::Conditions,
            background_work::Background,
            cast::Cast,
            ids::{Role, Slot},
            runner::Runner,
        },
        search::{
            findings::{Finding, PairResult, Skip},
            fix_trial::{self, FixResult},
            schedules::Search,
            serial_runs::Baseline,
        },
        statement::parsed::Label,
        testbed::{context::Context, lifecycle::Testbed},
    },
    engine::inconclusive::{Inconclusive, Measured, inconclusive},
};
use locklab_report::provenance;

/// The most findings that get source lines and a trial of their fix.
const DIAGNOSED_MAX: usize = 5;
/// How often a pair starts over with a longer wait, after a write came too late.
const LATE_WRITES_MAX: usize = 2;
const LATE_WRITE_WAIT: Duration = Duration::from_millis(400);

pub(crate) struct Check<'a> {
    pub context: &'a Context<'a>,
    pub runners: Vec<Runner<'a>>,
    pub pairs: Vec<PairResult<'a>>,
    /// The pairs that have no verdict, each with the reason.
    pub unchecked: Vec<(Cast<'a>, String)>,
    /// Why the search did not come to its end.
    pub aborted: Option<Inconclusive>,
    /// When the check began, in the format of RFC 3339.
    pub timestamp: String,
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
        Ok(Self {
            context,
            runners,
            pairs: Vec::new(),
            unchecked: Vec::new(),
            aborted: None,
            timestamp,
            deadline,
        })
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
                    self.unchecked.push((cast, reason));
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
        let searched = self.pairs.len();
        for _ in 0..LATE_WRITES_MAX {
            let result = self.search_pair(cast, deadline).await;
            let late = self
                .runners
                .iter_mut()
                .map(|it| std::mem::take(&mut it.calibration.background.was_late));
            if late.filter(|it| *it).count() == 0 {
                return result;
            }
            self.pairs.truncate(searched);
            let timing = &mut self.runners[0].calibration.timing;
            timing.linger = timing.linger.max(LATE_WRITE_WAIT) + timing.linger.min(LATE_WRITE_WAIT);
        }
        let result = self.search_pair(cast, deadline).await;
        if self.runners.iter().any(|it| it.calibration.background.was_late) {
            self.pairs.truncate(searched);
        }
        result
    }

    async fn search_pair(&mut self, cast: &Cast<'a>, deadline: Option<Instant>) -> Measured<()> {
        let names = cast.names().map_or_else(|| "the operation".to_owned(), |it| it.join(" and "));
        self.context.progress(format!("Running {names} without concurrency"));
        let runner = &mut self.runners[0];
        let tables: Vec<_> =
            runner.testbed.stores.iter().flat_map(|it| it.tables.clone()).collect();
        let baseline = Baseline::measure(runner, *cast).await;
        // With a copy, the operation may create the table that is to be ignored.
        if self.context.copy_reason().is_none() {
            runner.ignored.check(&tables)?;
        }
        let mut result = PairResult::new(baseline?);
        let outcomes = Role::OPERATIONS.map(|first| &result.baseline.starting_with(first).outcome);
        let is_observable =
            result.baseline.has_effects() || !self.context.project.invariants.is_empty();
        if outcomes.iter().all(|it| it.succeeded.is_empty()) {
            result.skip = Some(Skip::Refused);
        } else if !is_observable && outcomes[0].succeeded.len() == 2 {
            result.skip = Some(Skip::ReadOnly);
        }
        // A retry of symmetric actors has the same schedules as the pair before it.
        let is_covered = |it: &PairResult<'_>| {
            it.baseline.is_symmetric && it.baseline.cast.names() == cast.names()
        };
        let explores_pauses = !(cast.is_retry && self.pairs.iter().any(is_covered));
        let is_skipped = result.skip.is_some();
        self.pairs.push(result);
        let Some(result) = self.pairs.last_mut().filter(|_| !is_skipped) else { return Ok(()) };
        if explores_pauses {
            warm_up_others(&mut self.runners, &mut result.baseline).await?;
        }
        Search { runners: &mut self.runners, result, deadline }.run(explores_pauses).await
    }

    /// A pass needs evidence that each operation, and the worker, did something.
    async fn require_evidence(&mut self) -> Measured<()> {
        let runner = &self.runners[0];
        let Some(first) = self.pairs.first().filter(|_| self.unchecked.is_empty()) else {
            return Ok(());
        };
        if self.pairs.iter().any(|it| it.failures().next().is_some()) {
            return Ok(());
        }
        let runs = || {
            self.pairs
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
        if self.context.project.worker.is_some() && !runs().any(|(_, run)| run.has_job()) {
            let reason = "the worker ran no job within 4 s of an operation. Check that it listens to the queue \
                that the operation uses, that the job has no delay, and that the seed has no job of that kind";
            return Err(runner.testbed.explain(reason, Slot::Worker1, None).await);
        }
        if self.pairs.iter().all(|it| it.skip.is_some()) {
            let reason = "the command always succeeds and changes no row that is compared, so a race would not \
                show. Check that it performs the operation, and that --ignore leaves its tables in. If it only \
                enqueues a job, pass --worker";
            return Err(runner
                .explain(reason, first.baseline.starting_with(Role::A), Role::A)
                .await);
        }
        Ok(())
    }

    /// Each finding with the index of its pair and its own, the worst first.
    pub(crate) fn findings(&self) -> Vec<((usize, usize), &Finding)> {
        let pairs = self.pairs.iter().enumerate();
        let all = pairs.flat_map(|(pair, it)| {
            it.findings.iter().enumerate().map(move |(index, it)| ((pair, index), it))
        });
        let mut all: Vec<_> = all.collect();
        all.sort_by_key(|(_, it)| (it.severity, it.harm.verdict));
        all
    }

    /// Finds source lines, and then tries fixes. `preview` is called before each trial.
    pub(crate) async fn diagnose(&mut self, preview: &dyn Fn(&Self)) -> Measured<()> {
        let findings = self.findings().into_iter().filter(|(_, it)| it.severity != Severity::Note);
        let places: Vec<(usize, usize)> =
            findings.map(|(place, _)| place).take(DIAGNOSED_MAX).collect();
        let is_replay = self.context.project.replay.is_some();
        for &(pair, index) in &places {
            self.context.progress("Finding the source lines");
            let PairResult { baseline, findings, .. } = &mut self.pairs[pair];
            let Finding { run, diagnosis, sources, fix, .. } = &mut findings[index];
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
            if self.pairs[pair].findings[index].fix != FixResult::Pending || is_late {
                continue;
            }
            preview(self);
            self.context.progress("Trying a fix");
            let PairResult { baseline, findings, .. } = &mut self.pairs[pair];
            let Finding { harm, diagnosis, fix, .. } = &mut findings[index];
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
        let findings = self.pairs.iter_mut().flat_map(|it| &mut it.findings);
        findings
            .filter(|it| it.fix == FixResult::Pending)
            .for_each(|it| it.fix = FixResult::Untried);
    }
}

/// Each operation against itself comes first, because its failure is the easiest to explain.
fn casts(project: &Project) -> Vec<Cast<'_>> {
    let operations = &project.operations;
    if let Some(replay) = &project.replay {
        let named = |index: usize| {
            let name = replay.operations.as_ref().map(|it| &it[index]);
            operations.iter().find(|it| it.name.as_ref() == name).unwrap_or(&operations[0])
        };
        let cast = if replay.is_retry {
            Cast::retry(project, named(0))
        } else {
            Cast::pair(project, [named(0), named(1)])
        };
        return vec![cast];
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
        runner.testbed.gate().send_modify(|it| it.background.extend(&background));
        let warm_up = Conditions { is_warm_up: true, ..Conditions::default() };
        runner.run_under(cast, &cast.starting_with(Role::A), &warm_up).await?;
        Background::forget(&runner.testbed);
        Measured::Ok([
            runner.run(cast, &cast.starting_with(Role::A)).await?,
            runner.run(cast, &cast.starting_with(Role::B)).await?,
        ])
    });
    for (role, run) in
        try_join_all(runs).await?.iter().flat_map(|runs| Role::OPERATIONS.into_iter().zip(runs))
    {
        if run.outcome.succeeded != baseline.starting_with(role).outcome.succeeded {
            return inconclusive(
                "an operation ends differently on a second testbed, probably because the two share files or \
                 another server. Omit --jobs",
            );
        }
        baseline.judge.add(&run.plan, &run.outcome);
    }
    Ok(())
}
