//! Checks every pair of operations on one set of testbeds.

use std::{mem, ptr};

use futures_util::future::try_join_all;
use locklab_report::provenance;

use crate::{
    app::{
        model::ids::{Role, Slot},
        project::{
            jobs, operation_pair::OperationPair, recorded_request::RecordedRequest,
            settings::Project,
        },
        recording::saved_requests::SavedRequest,
        results::{
            check_result::CheckResult,
            pair_result::{PairResult, Skip},
            testbed_facts::TestbedFacts,
        },
        run::{
            calibration::Calibration, enqueueing::may_enqueue, expiries::Expiry, runner::Runner,
        },
        search::{
            bottleneck,
            job::Job,
            measurement::End,
            schedules::Announce,
            status::Status,
            turns::{Turn, Turns},
            unraced::Candidates,
        },
        testbed::{context::Context, refusal_hints, servers::Testbed},
    },
    engine::{
        inconclusive::{Fallible, inconclusive},
        isolation,
    },
};

/// Why a pair has no verdict, if the time was up.
pub(super) const OUT_OF_TIME: &str =
    "--time was up before its first schedule. Raise --time, or select fewer operations with --only";

pub(crate) struct Check<'a> {
    pub context: &'a Context<'a>,
    pub runners: Vec<Runner<'a>>,
    pub result: CheckResult<'a>,
    /// That of each pair of the result.
    pub(super) placements: Vec<Placement>,
    /// Those of a recording, only for `--save-runs`.
    pub saved_requests: Vec<SavedRequest>,
    pub(super) turns: Turns<'a>,
    pub(super) unraced: Candidates,
}

/// Where and how the further runs of a pair are made.
pub(super) struct Placement {
    pub job: usize,
    pub calibration: Calibration,
}

impl<'a> Check<'a> {
    pub(crate) async fn start(context: &'a Context<'a>) -> Fallible<Self> {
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
            if runners[0].testbed.has_named_databases() {
                context.notify(
                    "Only one job runs, because the setup creates a database on --db-server.",
                );
                break;
            }
            let seed = runners[0].testbed.seed.clone();
            runners.push(Runner::new(Testbed::start(context, seed).await?));
        }

        Self::with(context, runners, timestamp).await
    }

    /// Forgets every run, because the undo log has turned out not to suffice.
    pub(crate) async fn start_over(self) -> Fallible<Self> {
        let runners = self.runners.into_iter().map(|runner| Runner::new(runner.testbed));
        Self::with(self.context, runners.collect(), self.result.timestamp).await
    }

    async fn with(
        context: &'a Context<'a>,
        mut runners: Vec<Runner<'a>>,
        timestamp: String,
    ) -> Fallible<Self> {
        for runner in &mut runners {
            if runner.testbed.needs_copies() {
                Box::pin(runner.testbed.switch_to_copies()).await?;
            }
        }
        let result = CheckResult {
            project: context.project,
            pairs: Vec::new(),
            unchecked: Vec::new(),
            independent: Vec::new(),
            locks: Vec::new(),
            recording: None,
            aborted: None,
            timestamp,
            testbed: TestbedFacts::default(),
        };
        let mut check = Self {
            context,
            runners,
            result,
            placements: Vec::new(),
            saved_requests: Vec::new(),
            turns: Turns::default(),
            unraced: Candidates::default(),
        };
        pairs(context.project)
            .into_iter()
            .for_each(|operations| check.turns.add(operations, 0, None));
        Ok(check)
    }

    /// Forgets every pair.
    pub(super) fn clear(&mut self) {
        self.result.pairs.clear();
        self.result.locks.clear();
        self.placements.clear();
        self.result.unchecked.clear();
        self.result.aborted = None;
        self.result.testbed.bottleneck = None;
        if let Some(recording) = &mut self.result.recording {
            recording.invalid_pairs = 0;
            recording.unreached_pairs = 0;
        }
    }

    /// The result so far.
    pub(crate) fn result(&mut self) -> &CheckResult<'a> {
        let testbed = &self.runners[0].testbed;
        let traffic = testbed.gate().borrow();
        let background = traffic
            .application_idle
            .0
            .iter()
            .filter(|(label, _)| traffic.background.contains(label));
        self.result.testbed = TestbedFacts {
            versions: testbed.versions.clone(),
            restart_reason: self
                .placements
                .iter()
                .find_map(|it| it.calibration.restart_reason.clone()),
            copy_reason: self.context.copy_reason(),
            is_seed_reused: testbed.seed.as_ref().is_some_and(|seed| seed.is_reused),
            background_statements: traffic.background.len(),
            background_tables: background
                .flat_map(|(_, idle)| idle.statement.tables.clone())
                .collect(),
            heartbeats: testbed.heartbeats.clone(),
            is_isolated: isolation::is_active(),
            refusals: refusal_hints::refusals(self.context.project),
            blocked_services: refusal_hints::blocked_services(),
            bottleneck: self.result.testbed.bottleneck.take(),
        };
        &self.result
    }

    /// Searches until every pair is done, or the time is up.
    pub(crate) async fn search(&mut self, announce: Announce<'_>) -> Fallible<()> {
        let context = self.context;
        context.start_clock();
        let ticks = locklab_proc::cpu_ticks();
        // A recording has many pairs, so each job takes its own. Otherwise, all jobs share each pair.
        let width = if self.result.recording.is_some() { 1 } else { self.runners.len() };
        let status = Status::new(context, self.runners.len() / width, &self.turns);
        let jobs = self.runners.chunks_mut(width).enumerate().map(|(number, runners)| {
            Job { number, runners, turns: &self.turns, status: &status, announce }.run()
        });
        context.within_time(Box::pin(try_join_all(jobs))).await.transpose()?;
        if !self.collect(true) {
            let project = context.project;
            let ticks = ticks.zip(locklab_proc::cpu_ticks()).filter(|_| project.files.is_empty());
            let idle = ticks.and_then(|(start, end)| {
                bottleneck::idle_cores(start, end, jobs::cores(), project.jobs)
            });
            self.result.testbed.bottleneck =
                self.runners.iter().find_map(bottleneck::slow_polls).or(idle);
        } else if self.result.recording.is_none() {
            self.require_evidence().await?;
        }
        Ok(())
    }

    /// Moves every pair into the result, in the order of the plan. Returns whether all have ended.
    fn collect(&mut self, is_time_up: bool) -> bool {
        let mut is_complete = true;
        for turn in mem::take(&mut self.turns).into_pairs() {
            let Turn { operations, mut result, end, job, calibration, .. } = turn;
            let calibration = calibration.unwrap_or_default();
            is_complete &= end.is_some();
            if let Some(pair) = &mut result {
                pair.progress.is_out_of_time |= is_time_up && end.is_none();
                pair.progress.has_expired = matches!(end, Some(End::Expired(_)));
            }
            log_end(&operations, end.as_ref(), result.as_ref());

            let begun = result.as_mut().filter(|pair| pair.schedules() > 0 || !is_time_up);
            match (end, begun) {
                (Some(end), _) => self.note_end(operations, end),
                (None, Some(pair)) => pair.progress.is_unfinished = !is_time_up,
                (None, None) if self.count_unreached(&operations) => {
                    result.iter_mut().for_each(|pair| pair.skip = Some(Skip::OutOfTime));
                }
                (None, None) => {
                    let reason =
                        if is_time_up { OUT_OF_TIME } else { "the check ended before this pair" };
                    self.result.unchecked.push((operations, reason.to_owned()));
                }
            }
            if let Some(recording) = &mut self.result.recording {
                recording
                    .background_tables
                    .extend(calibration.background.late_tables.iter().cloned());
            }
            if let Some((pair, job)) = result.zip(job) {
                self.result.pairs.push(pair);
                self.placements.push(Placement { job, calibration });
            }
        }
        is_complete
    }

    fn note_end(&mut self, operations: OperationPair<'a>, end: End) {
        match (end, &mut self.result.recording) {
            (End::Independent, _) => self.result.independent.push(operations),
            (End::Failed(reason), Some(recording)) if operations.may_be_reset() => {
                recording.leave_out(
                    operations.get(Role::A).name.as_deref().unwrap_or_default(),
                    &reason,
                );
            }
            (End::Failed(reason), _) => self.result.unchecked.push((operations, reason)),
            (End::Invalid, Some(recording)) => self.unraced.note_invalid(&operations, recording),
            (End::Expired(Expiry { request, reason }), Some(recording)) => {
                if recording.expired.insert(request.clone()) {
                    recording.leave_out(&request, &reason);
                }
            }
            (End::Searched, _) | (_, None) => {}
        }
    }

    /// Makes a pair without a schedule a gap of the recording. Returns false if a verdict needs it.
    fn count_unreached(&mut self, operations: &OperationPair<'_>) -> bool {
        let Some(recording) = &mut self.result.recording else { return false };
        let operation = operations.get(Role::A);
        if !operations.has_one_operation() {
            recording.unreached_pairs += 1;
        } else if operation.recorded().is_some_and(RecordedRequest::is_primary) {
            return false;
        } else if let Some(name) = &operation.name {
            recording.checked.retain(|checked| checked != name);
            recording.leave_out(
                name,
                "the check ended before its turn. Raise --time, or select it with --only",
            );
        }

        true
    }

    /// A pass needs evidence that each operation, and the worker, did something.
    async fn require_evidence(&mut self) -> Fallible<()> {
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
        for operation in self
            .context
            .project
            .operations()
            .iter()
            .filter(|_| self.context.project.replay.is_none())
        {
            let own = runs().flat_map(|(pair, run)| {
                let roles =
                    pair.baseline.operations.iter().filter(|(_, it)| ptr::eq(*it, operation));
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
        if self.context.project.operations().iter().any(|it| self.result.idleness(it).is_some()) {
            return Ok(());
        }

        if self.context.project.worker.is_some() && !runs().any(|(_, run)| run.has_job()) {
            let reason = "the worker ran no job within 4 s of an operation. Check that it listens to the queue \
                that the operation uses, that the job has no delay, and that the seed has no job of that kind";
            let polls = runner.testbed.gate().borrow().worker_idle.clone();
            if runs().flat_map(|(_, run)| &run.steps).any(|step| may_enqueue(step, &polls)) {
                return Err(runner.testbed.explain(reason, Slot::Worker1, None).await);
            }
            self.context.notify("No operation enqueued a job, so the worker was not checked.");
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
        self.collect(false);
        self.result.aborted = Some(reason);
    }
}

/// Each operation against itself comes first, because its failure is the easiest to explain.
fn pairs(project: &Project) -> Vec<OperationPair<'_>> {
    let operations = project.operations();
    if let Some(replay) = &project.replay {
        return vec![OperationPair::named(project, replay.operations.as_ref(), replay.is_retry)];
    }
    let mut pairs = Vec::new();
    for operation in operations {
        pairs.push(OperationPair::new(project, [operation; 2]));
        pairs.extend(operation.is_idempotent.then(|| OperationPair::retry(project, operation)));
    }
    for (index, one) in operations.iter().enumerate() {
        pairs.extend(
            operations[index + 1..].iter().map(|other| OperationPair::new(project, [one, other])),
        );
    }
    pairs
}

fn log_end(operations: &OperationPair<'_>, end: Option<&End>, result: Option<&PairResult<'_>>) {
    let skip = result.and_then(|pair| pair.skip).map(|skip| skip.to_string());
    let reason = match end {
        None => "the time was up, or the check was interrupted",
        Some(End::Searched) => skip.as_deref().unwrap_or("its search is complete"),
        Some(End::Independent) => "neither writes what the other one uses",
        Some(End::Invalid) => "B is refused in the state before A",
        Some(End::Expired(Expiry { reason, .. }) | End::Failed(reason)) => reason,
    };
    let schedules = result.map_or(0, PairResult::schedules);
    operations.log(format_args!("ended after {schedules} schedules: {reason}"));
}
