//! Checks every pair of operations on one set of testbeds.

use std::{mem, ptr};

use locklab_report::{counted, provenance};
use tokio::time::{Duration, Instant};

use crate::{
    app::{
        model::{
            ids::{Role, Slot},
            verdict::Severity,
        },
        project::{
            operation_pair::OperationPair, recorded_request::RecordedRequest, settings::Project,
        },
        recording::saved_requests::SavedRequest,
        results::{check_result::CheckResult, pair_result::Skip, testbed_facts::TestbedFacts},
        run::{calibration::Calibration, enqueueing::may_enqueue, runner::Runner},
        search::{
            measurement,
            schedules::{Announce, Phase, Search},
            turns::{Turn, Turns},
        },
        testbed::{commands::refusals, context::Context, isolation, servers::Testbed},
        waits,
    },
    engine::inconclusive::{Fallible, Inconclusive, inconclusive},
};

/// Why a pair has no verdict, if the time was up.
pub(super) const OUT_OF_TIME: &str =
    "--time was up before its first schedule. Raise --time, or select fewer operations with --only";

/// How often a pair starts over, after a write came too late or the application kept state.
const RESTARTS_MAX: usize = 2;
/// The same in a recording, where each further start leaves out a table that was written too late.
const RECORDED_RESTARTS_MAX: usize = 4;
/// With `--time`, the part of it that is kept for the source lines and fixes of failures.
const FOLLOW_UP_SHARE: u32 = 5;
/// How many runs a pair is expected to take, before it has been measured.
const EXPECTED_RUNS: usize = 12;

pub(crate) struct Check<'a> {
    pub context: &'a Context<'a>,
    pub runners: Vec<Runner<'a>>,
    pub result: CheckResult<'a>,
    /// That of each pair of the result.
    pub calibrations: Vec<Calibration>,
    /// Those of a recording, only for `--save-runs`.
    pub saved_requests: Vec<SavedRequest>,
    turns: Turns<'a>,
    /// How many pairs there are.
    count: usize,
}

/// What became of a turn.
enum Turned {
    Paused { has_failure: bool },
    Ended,
    MustRestart,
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
            let seed = runners[0].testbed.seed.clone();
            runners.push(Runner::new(Testbed::start(context, seed).await?));
        }
        let result = CheckResult {
            project: context.project,
            pairs: Vec::new(),
            unchecked: Vec::new(),
            independent: Vec::new(),
            recording: None,
            aborted: None,
            timestamp,
            testbed: TestbedFacts::default(),
        };
        let mut check = Self {
            context,
            runners,
            result,
            calibrations: Vec::new(),
            saved_requests: Vec::new(),
            turns: Turns::default(),
            count: 0,
        };
        pairs(context.project).into_iter().for_each(|operations| check.add(operations, 0, None));
        Ok(check)
    }

    /// Adds a pair that gets its first turn in this round.
    pub(crate) fn add(
        &mut self,
        operations: OperationPair<'a>,
        round: usize,
        calibration: Option<Calibration>,
    ) {
        self.count += 1;
        self.turns.add(operations, round, calibration);
    }

    /// Forgets every pair.
    pub(super) fn clear(&mut self) {
        self.count = 0;
        self.result.pairs.clear();
        self.calibrations.clear();
        self.result.unchecked.clear();
        self.result.aborted = None;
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
            restart_reason: self.calibrations.iter().find_map(|it| it.restart_reason.clone()),
            copy_reason: self.context.copy_reason(),
            is_seed_reused: testbed.seed.as_ref().is_some_and(|seed| seed.is_reused),
            background_statements: traffic.background.len(),
            background_tables: background
                .flat_map(|(_, idle)| idle.statement.tables.clone())
                .collect(),
            heartbeats: testbed.heartbeats.clone(),
            is_isolated: isolation::is_active(),
            refusals: refusals(),
        };
        &self.result
    }

    /// Searches until every pair is done, or the time is up.
    pub(crate) async fn search(&mut self, announce: Announce<'_>) -> Fallible<()> {
        let context = self.context;
        context.start_clock();
        context.within_time(Box::pin(self.take_turns(announce))).await.transpose()?;
        if self.turns.iter().len() == 0 && self.result.recording.is_none() {
            return self.require_evidence().await;
        }
        while let Some(Turn { operations, pair, .. }) = self.turns.remove() {
            let reason = match pair.filter(|pair| self.result.pairs[*pair].schedules() > 0) {
                Some(pair) => {
                    let pair = &mut self.result.pairs[pair];
                    pair.progress.is_out_of_time = true;
                    pair.progress.is_unfinished = false;
                    None
                }
                None if self.count_unreached(&operations, pair) => None,
                None => Some(OUT_OF_TIME),
            };
            self.result.unchecked.extend(reason.map(|reason| (operations, reason.to_owned())));
        }
        Ok(())
    }

    /// Makes a pair without a schedule a gap of the recording. Returns false if a verdict needs it.
    fn count_unreached(&mut self, operations: &OperationPair<'_>, pair: Option<usize>) -> bool {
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
        if let Some(pair) = pair {
            self.result.pairs[pair].skip = Some(Skip::OutOfTime);
        }
        true
    }

    /// When the search must end, so that the failures can still be diagnosed.
    fn end(&self) -> Option<Instant> {
        let has_failure = self.result.pairs.iter().any(|pair| pair.failures().next().is_some());
        let kept =
            if has_failure { self.context.project.time? / FOLLOW_UP_SHARE } else { Duration::ZERO };
        Some(self.context.deadline()? - kept)
    }

    async fn take_turns(&mut self, announce: Announce<'_>) -> Fallible<()> {
        let restarts_max =
            if self.result.recording.is_some() { RECORDED_RESTARTS_MAX } else { RESTARTS_MAX };
        while self.turns.iter().len() > 0 && self.end().is_none_or(|end| Instant::now() < end) {
            self.show_status();
            let had_undo_log = self.context.copy_reason().is_none();
            let turned = self.take_turn(announce).await;
            let was_late = self
                .runners
                .iter_mut()
                .filter_map(|runner| {
                    mem::take(&mut runner.calibration.background.was_late).then_some(())
                })
                .count()
                > 0;
            let Some(turn) = self.turns.front() else { break };
            if let Some(pair) = turn.pair.filter(|_| turn.phase.is_some()) {
                self.calibrations[pair] = self.runners[0].calibration.clone();
            }
            let reason = match turned {
                Ok(Turned::Paused { has_failure }) => {
                    self.turns.requeue(has_failure);
                    continue;
                }
                Ok(Turned::Ended) => {
                    self.turns.remove();
                    continue;
                }
                Ok(Turned::MustRestart) => "its serial runs keep changing".to_owned(),
                Err(Inconclusive(reason)) if was_late => {
                    let Calibration { timing, background, .. } = &mut self.runners[0].calibration;
                    if background.late_tables.is_empty() {
                        timing.linger += waits::LATE_WRITE;
                    } else if let Some(recording) = &mut self.result.recording {
                        recording.background_tables.extend(background.late_tables.iter().cloned());
                    }
                    reason
                }
                Err(Inconclusive(reason)) => {
                    turn.restarts = restarts_max;
                    reason
                }
            };
            if let Some(pair) = turn.pair.filter(|_| was_late) {
                self.result.pairs[pair].findings.clear();
            }
            if turn.restarts < restarts_max {
                turn.restarts += 1;
                turn.phase = None;
                turn.calibration = Some(self.runners[0].calibration.clone());
                continue;
            }
            // What stops the very first turn is mostly wrong with the whole project.
            let is_first = self.result.pairs.len() == usize::from(turn.pair.is_some())
                && self.result.unchecked.is_empty();
            if is_first && self.result.recording.is_none()
                || had_undo_log != self.context.copy_reason().is_none()
            {
                return inconclusive(reason);
            }
            self.result.unchecked.extend(self.turns.remove().map(|turn| (turn.operations, reason)));
            for runner in &mut self.runners {
                runner.testbed.recover().await?;
            }
        }
        Ok(())
    }

    async fn take_turn(&mut self, announce: Announce<'_>) -> Fallible<Turned> {
        let end = self.end();
        let Self { turns, result, runners, calibrations, .. } = self;
        let Some(turn) = turns.next() else { return Ok(Turned::Ended) };
        let pair = match turn.pair.filter(|_| turn.phase.is_some()) {
            Some(pair) => {
                runners[0].calibration = calibrations[pair].clone();
                pair
            }
            None => {
                let Some(measured) = measurement::measure(
                    runners,
                    result,
                    calibrations,
                    &turn.operations,
                    turn.calibration.take(),
                )
                .await?
                else {
                    return Ok(Turned::Ended);
                };
                let pair = *turn.pair.get_or_insert(result.pairs.len());
                let place = pair..result.pairs.len().min(pair + 1);
                result.pairs.splice(place.clone(), [measured]);
                calibrations.splice(place, [runners[0].calibration.clone()]);
                pair
            }
        };
        // The retry of a request that is the same for both has the schedules of the pair before it.
        let is_covered = turn.operations.get(Role::A).is_same_for_both_buyers()
            && result.project.replay.is_none();
        let explores_pauses = !(turn.operations.is_retry && is_covered);
        let result = &mut result.pairs[pair];
        if result.skip.is_some() {
            return Ok(Turned::Ended);
        }
        result.progress.is_unfinished = true;
        if turn.phase.is_none() && explores_pauses {
            measurement::warm_up_others(runners, &mut result.baseline).await?;
        }
        let schedules = turn.schedules();
        let phase = turn.phase.get_or_insert_default();
        let mut search = Search { runners, result, phase, explores_pauses, announce, end };
        if !search.turn(schedules).await? {
            return Ok(Turned::MustRestart);
        }
        turn.remaining = search.remaining();
        result.progress.is_unfinished = !matches!(phase, Phase::Done);
        Ok(match phase {
            Phase::Done => Turned::Ended,
            _ => Turned::Paused { has_failure: result.failures().next().is_some() },
        })
    }

    fn show_status(&self) {
        let Runner { runs, busy, .. } = self.runners[0];
        let left: usize = self
            .turns
            .iter()
            .map(|turn| if turn.phase.is_some() { turn.remaining } else { EXPECTED_RUNS })
            .sum();
        let estimate =
            busy.checked_div(runs).map(|each| each * left as u32 / self.runners.len() as u32);
        let allowed = self
            .context
            .deadline()
            .map(|deadline| deadline.saturating_duration_since(Instant::now()));
        let mut parts = vec![format!(
            "{} of {} done",
            self.count - self.turns.iter().len(),
            counted(self.count as u64, "pair", "pairs")
        )];
        let failures = self
            .result
            .causes()
            .iter()
            .filter(|cause| cause[0].1.severity == Severity::Failure)
            .count();
        parts.push(counted(failures as u64, "finding", "findings"));
        parts.extend(estimate.into_iter().chain(allowed).min().map(|left| {
            match left.as_secs() + 1 {
                left @ ..120 => format!("about {left} s left"),
                left => format!("about {} min left", left.div_ceil(60)),
            }
        }));
        self.context.set_status(format!(" ({})", parts.join(", ")));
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
        while let Some(turn) = self.turns.remove() {
            if turn.pair.is_none() && !self.count_unreached(&turn.operations, None) {
                self.result
                    .unchecked
                    .push((turn.operations, "the check ended before this pair".to_owned()));
            }
        }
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
