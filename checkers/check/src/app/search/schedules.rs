//! Runs the schedules that the explorer chooses for one pair of operations, and the faults of an
//! idempotent one.

use std::{
    collections::{BTreeSet, VecDeque},
    iter,
};

use futures_util::future::try_join_all;
use tokio::time::Instant;

use crate::{
    app::{
        judge::{evidence::ScheduleRuns, harm::Harm, outcome::Run, serial_orders, suspects},
        model::{
            coverage::Budget,
            ids::{Role, Slot},
            plan::{Fault, FaultKind, Pause, Plan, TracedStep},
            replay_flag::Replay,
            statement::{
                parsed::{Label, is_redis_update},
                sql_facts::Kind,
            },
            step::Step,
            verdict::{Severity, Verdict},
        },
        project::operation_pair::OperationPair,
        results::{
            finding::Finding,
            pair_result::{PairResult, Progress},
        },
        run::{
            actors::{Conditions, Pace},
            runner::Runner,
        },
        search::{
            bisection,
            confirmation::{self, Suspect},
            expiry,
            explorer::{Depth, Explorer},
            runs,
            serial_runs::{self, sample},
        },
    },
    engine::{
        inconclusive::Fallible,
        redis_command::{self, KeyId},
    },
};

/// How often a replayed schedule must pass: usually, and if the order of statements varies.
const REPLAY_PASSES: usize = 2;
const VARYING_REPLAY_PASSES: usize = 30;
/// How often each single pause runs if the order of statements varies. A harm that needs one of two
/// orders is then missed once in 4,096 checks.
const VARYING_ROUNDS: usize = 12;

/// Receives each failure as soon as it is confirmed.
pub(crate) type Announce<'a> = &'a dyn Fn(&Finding, &OperationPair<'_>);

/// What a pair's next turn goes on with.
#[derive(Default)]
pub(super) enum Phase {
    #[default]
    Start,
    Faults(VecDeque<Fault>),
    Pauses(Box<Explorer>),
    End,
    Done,
}

impl Phase {
    pub(super) fn is_past_single_pauses(&mut self) -> bool {
        match self {
            Self::Start | Self::Faults(_) => false,
            Self::Pauses(explorer) => !explorer.has_next(Depth::SinglePauses),
            Self::End | Self::Done => true,
        }
    }
}

/// One turn of a pair.
pub(super) struct Search<'s, 'a> {
    /// The first one also runs the serial orders and the replays.
    pub runners: &'s mut [Runner<'a>],
    pub result: &'s mut PairResult<'a>,
    pub phase: &'s mut Phase,
    /// False if an earlier pair has the same schedules.
    pub explores_pauses: bool,
    /// Deeper schedules are left to a later turn.
    pub depth_max: Depth,
    pub announce: Announce<'s>,
    /// No schedule starts after this.
    pub end: Option<Instant>,
}

impl Search<'_, '_> {
    /// Runs about this many schedules, or ends the search. Returns false if the serial runs have
    /// become invalid, so that the pair must start over.
    pub(super) async fn turn(&mut self, schedules: usize) -> Fallible<bool> {
        let limit = self.result.schedules() + schedules;
        loop {
            if expiry::known(&self.runners[0], &self.result.baseline.operations).is_some() {
                *self.phase = Phase::Done;
            }
            let is_deferred =
                self.depth_max == Depth::SinglePauses && self.phase.is_past_single_pauses();
            let may_go_on = !is_deferred
                && self.result.schedules() < limit
                && self.end.is_none_or(|end| Instant::now() < end);
            let is_exhausted = self.remaining() == 0;
            match self.phase {
                Phase::Start => *self.phase = self.start().await?,
                Phase::Faults(_) if may_go_on => self.inject_fault().await?,
                Phase::Pauses(_) if may_go_on || is_exhausted => self.explore().await?,
                Phase::End => return self.finish().await,
                _ => break,
            }
        }
        Ok(true)
    }

    async fn start(&mut self) -> Fallible<Phase> {
        if let Some(run) =
            self.result.baseline.serial.iter().find(|run| run.outcome.violation.is_some()).cloned()
        {
            self.examine(run, &Conditions::default()).await?;
            if self.result.failures().next().is_some() {
                return Ok(Phase::Done);
            }
        }

        if let Some(replay) = &self.runners[0].project().replay
            && self.replay(replay).await?
        {
            return Ok(Phase::Done);
        }

        if !self.result.baseline.operations.is_retry {
            return Ok(self.pauses());
        }

        let twice = self.result.baseline.starting_with(Role::A).clone();
        self.result.progress.faults += 1;
        self.examine(twice, &Conditions::default()).await?;
        let mut faults = faults(self.result.baseline.alone(Role::A));
        faults.retain(|fault| self.runners[0].project().shard.owns(fault.step));
        self.result.progress.faults_left_out = faults.len();
        Ok(Phase::Faults(faults.into()))
    }

    fn pauses(&mut self) -> Phase {
        if !self.explores_pauses
            || self.result.baseline.operations.is_retry && self.result.failures().next().is_some()
        {
            return Phase::End;
        }
        let project = self.runners[0].project();
        let baseline = &self.result.baseline;
        let mut explorer = Explorer::new(project.budget, project.shard);
        if baseline.operations.has_one_operation() {
            explorer.refund_mirrored();
        }
        baseline.serial.iter().for_each(|run| explorer.observe(&run.traced()));
        let has_one_order = baseline.operations.is_identical() || baseline.operations.follows_job;
        for run in &baseline.serial[..if has_one_order { 1 } else { 2 }] {
            explorer.branch_from(&run.plan, &pausable(run, &baseline.serial));
        }
        self.result.progress.coverage = explorer.coverage();
        Phase::Pauses(Box::new(explorer))
    }

    /// How many of the known schedules will still run.
    pub(super) fn remaining(&mut self) -> usize {
        let depth = self.depth();
        match self.phase {
            Phase::Faults(faults) => faults.len(),
            Phase::Pauses(explorer) if !self.result.is_saturated() => explorer.remaining(depth),
            _ => 0,
        }
    }

    async fn finish(&mut self) -> Fallible<bool> {
        let baseline = &mut self.result.baseline;
        let runner = &mut self.runners[0];
        // An application that has begun to refuse everything, as a rate limit does, looks like one that aborts.
        let is_served = runner.project().serve.is_some();
        for &role in self.result.refused.iter().filter(|_| is_served) {
            if !serial_runs::is_repeatable(runner, baseline, role).await? {
                return Ok(false);
            }
        }

        if baseline.operations.has_one_operation()
            && !runner.project().invariants.is_empty()
            && self.result.findings.is_empty()
        {
            let alone = runs::run(runner, baseline, &baseline.operations.alone(Role::A)).await?;
            if alone.outcome.violation.is_some() {
                baseline.add_reference(alone.clone());
                self.examine(alone, &Conditions::default()).await?;
            }
        }

        self.find_window_end().await?;
        self.compare_orders().await?;
        *self.phase = Phase::Done;
        Ok(true)
    }

    /// Returns false if the statements have changed, so that the schedule no longer applies.
    async fn replay(&mut self, replay: &Replay) -> Fallible<bool> {
        let baseline = &self.result.baseline;
        let pauses = replay
            .pauses
            .iter()
            .map(|pause| present_id(*pause, baseline.starting_with(replay.first)))
            .collect();
        let plan = Plan { pauses, ..self.plan_with(replay.fault, replay.first) };
        let varies = baseline.order_varies || baseline.references.depends_on_chance();
        let conditions =
            self.conditions(replay.fault.map(|fault| Fault {
                step: present_id(fault.step, baseline.alone(Role::A)),
                ..fault
            }));
        for pass in 0..if varies { VARYING_REPLAY_PASSES } else { REPLAY_PASSES } {
            self.runners[0].testbed.context.progress("Replaying the schedule");
            let run =
                runs::run_under(&mut self.runners[0], &self.result.baseline, &plan, &conditions)
                    .await?;
            if pass == 0 {
                if !run.is_complete() {
                    return Ok(false);
                }
                self.result.progress.is_replay = true;
                match plan.pauses.len() {
                    0 => self.result.progress.faults = 1,
                    pauses => self.result.progress.coverage.run[pauses - 1] = 1,
                }
            }
            self.examine(run, &conditions).await?;
            if !self.result.findings.is_empty() {
                break;
            }
        }
        Ok(true)
    }

    /// A write that fails is followed by no retry, because it may be reported as a success.
    fn plan_with(&self, fault: Option<Fault>, first: Role) -> Plan {
        let baseline = &self.result.baseline;
        match fault {
            Some(Fault { kind: FaultKind::WriteError, .. }) => baseline.alone(Role::A).plan.clone(),
            _ => baseline.operations.starting_with(first),
        }
    }

    fn conditions(&self, fault: Option<Fault>) -> Conditions {
        let alone = self.result.baseline.alone(Role::A);
        let mut lasting_keys = BTreeSet::new();
        for step in alone.steps_of(Role::A) {
            for key in step.written_keys() {
                // A script that comes back to a key most likely releases it.
                if !lasting_keys.insert(key.clone()) && step.statement.may_delete_key() {
                    lasting_keys.remove(&key);
                }
            }
        }
        Conditions { fault, lasting_keys, ..Conditions::default() }
    }

    /// Runs the operation twice, with the next fault in the first run.
    async fn inject_fault(&mut self) -> Fallible<()> {
        let Phase::Faults(faults) = self.phase else { return Ok(()) };
        let Budget { schedules, covers_single_pauses } = self.runners[0].project().budget;
        let Progress { faults: injected, faults_missed, .. } = self.result.progress;
        // The undisturbed run counts among the injected ones.
        let is_over = self.result.failures().next().is_some()
            || !covers_single_pauses && injected + faults_missed > schedules;
        let Some(fault) = faults.pop_front().filter(|_| !is_over) else {
            *self.phase = self.pauses();
            return Ok(());
        };

        self.runners[0]
            .testbed
            .context
            .progress(format!("Interrupting {}", self.result.baseline.operations.title(Slot::A)));
        let conditions = self.conditions(Some(fault));
        let plan = self.plan_with(Some(fault), Role::A);
        let run = runs::run_under(&mut self.runners[0], &self.result.baseline, &plan, &conditions)
            .await?;

        self.result.progress.faults_left_out -= 1;
        if !run.is_complete() {
            self.result.progress.faults_missed += 1;
            return Ok(());
        }
        self.result.progress.faults += 1;
        self.examine(run, &conditions).await
    }

    /// Runs the next schedule on each testbed.
    async fn explore(&mut self) -> Fallible<()> {
        let depth = self.depth().min(self.depth_max);
        let remaining = self.remaining();
        let Phase::Pauses(explorer) = self.phase else { return Ok(()) };
        let plans: Vec<Plan> = iter::from_fn(|| explorer.next(depth))
            .take(self.runners.len().min(remaining))
            .collect();
        if plans.is_empty() {
            *self.phase = Phase::End;
            return Ok(());
        }

        let operations = &self.result.baseline.operations;
        let done = self.result.schedules();
        self.runners[0].testbed.context.progress(format!(
            "Searching {}: {done} of {} schedules",
            operations.name(),
            done + remaining
        ));

        let calibration = self.runners[0].calibration.clone();
        let runs = self.runners.iter_mut().zip(&plans).map(|(runner, plan)| {
            runner.calibration.clone_from(&calibration);
            runs::run(runner, &self.result.baseline, plan)
        });
        for run in try_join_all(runs).await? {
            // The schedules so far have run only once, which is then too few.
            if self.result.baseline.learn_order(&run) && self.result.findings.is_empty() {
                *self.phase = self.pauses();
                return Ok(());
            }
            let Phase::Pauses(explorer) = self.phase else { break };
            explorer.record(&run.plan, &pausable(&run, &self.result.baseline.serial), run.reached);
            self.result.progress.coverage = explorer.coverage();
            if run.is_complete() {
                let plan = run.plan.clone();
                self.examine(run, &Conditions::default()).await?;
                self.repeat_if_varying(&plan).await?;
            }
        }
        Ok(())
    }

    async fn repeat_if_varying(&mut self, plan: &Plan) -> Fallible<()> {
        let rounds = if self.result.baseline.order_varies && plan.pauses.len() == 1 {
            VARYING_ROUNDS
        } else {
            1
        };
        for _ in 1..rounds {
            if self.result.failures().next().is_none() {
                let run = runs::run(&mut self.runners[0], &self.result.baseline, plan).await?;
                self.examine(run, &Conditions::default()).await?;
            }
        }
        Ok(())
    }

    /// After a finding, every schedule with one pause still runs, because it may show another cause.
    /// After a mere error, a worse finding may need two.
    fn depth(&self) -> Depth {
        if self.result.failures().any(|finding| finding.harm.verdict < Verdict::Error) {
            Depth::SinglePauses
        } else {
            Depth::All
        }
    }

    /// Judges a run, and records what is new and can be confirmed.
    async fn examine(&mut self, run: Run, conditions: &Conditions) -> Fallible<()> {
        if expiry::in_schedule(&mut self.runners[0], &self.result.baseline, &run).await?.is_some() {
            return Ok(());
        }

        let mut schedule = ScheduleRuns::new(run, self.result.schedules());
        let PairResult { baseline, findings, progress, suspect, .. } = &mut *self.result;
        progress.has_suspect = true;
        let runner = &mut self.runners[0];
        let earlier_runs = runner.runs;
        serial_runs::complete(runner, baseline, &mut schedule.run).await?;
        *suspect = suspects::new_harm(baseline, &schedule.run, &[], findings);
        if let Some(harm) = suspect {
            let suspect = Suspect { harm, conditions, serial_runs: runner.runs - earlier_runs };
            confirmation::investigate(runner, baseline, &mut schedule, suspect, findings).await?;
        }
        *suspect = None;
        progress.has_suspect = false;
        if let Some(replay) = schedule.replays.last()
            && expiry::in_schedule(runner, baseline, replay).await?.is_some()
        {
            return Ok(());
        }

        let known = self.result.findings.len();
        self.result.add_schedule(&schedule);
        for index in known..self.result.findings.len() {
            if let Some(window) =
                Box::pin(bisection::measure(&mut self.runners[0], self.result, index)).await?
            {
                self.result.add_window(self.result.findings[index].id(), &window);
            }
        }
        self.announce(known);
        Ok(())
    }

    /// Announces the findings after the `known` ones.
    fn announce(&self, known: usize) {
        let new = self.result.findings[known..].iter().filter(|finding| {
            finding.severity == Severity::Failure && !self.result.progress.is_replay
        });
        new.for_each(|finding| (self.announce)(finding, &self.result.baseline.operations));
    }

    async fn compare_orders(&mut self) -> Fallible<()> {
        // A time or a token may look like a value that depends on the order, until it is repeated.
        for first in Role::OPERATIONS {
            let baseline = &mut self.result.baseline;
            if baseline.operations.is_retry
                || serial_orders::order_dependence(&baseline.references).is_none()
            {
                return Ok(());
            }
            let plan = baseline.operations.starting_with(first);
            sample(&mut self.runners[0], baseline, &plan, Pace::Usual).await?;
        }
        let known = self.result.findings.len();
        self.result.compare_orders();
        self.announce(known);
        Ok(())
    }

    /// Bisects the later pauses of the same actor for the last one that does the worst harm.
    async fn find_window_end(&mut self) -> Fallible<()> {
        let is_slow = self.runners[0].calibration.restart_reason.is_some()
            || self.end.is_some()
            || self.runners[0].project().recording.is_some();
        let PairResult { baseline, findings, .. } = &mut *self.result;
        let Some(finding) =
            findings.iter_mut().find(|finding| finding.severity == Severity::Failure && !is_slow)
        else {
            return Ok(());
        };

        let ([pause], first) = (&finding.run.plan.pauses[..], finding.run.plan.order[0]) else {
            return Ok(());
        };
        let serial = baseline.starting_with(first);
        let own = serial.performed().filter(|(it, _)| it.id.actor == pause.actor);
        let later: Vec<(&TracedStep, &Step)> = own.skip_while(|(it, _)| it.id != *pause).collect();
        let mut failing = 0;
        let mut passing = later.len();
        while passing - failing > 1 {
            self.runners[0].testbed.context.progress("Finding where the window closes");
            let middle = failing.midpoint(passing);
            let run =
                runs::run(&mut self.runners[0], baseline, &serial.plan.with(later[middle].0.id))
                    .await?;
            let is_same = |it: &Harm| {
                it.verdict == finding.harm.verdict && finding.harm.is_covered_by([it].into_iter())
            };
            if suspects::harms(baseline, &run).iter().any(is_same) {
                failing = middle;
            } else {
                passing = middle;
            }
        }

        finding.follow_up.window_end =
            later.get(failing).map(|(_, step)| step.statement.text.clone());
        Ok(())
    }
}

/// The id of a step of `--replay`, which may have a former label.
fn present_id(step: Pause, serial: &Run) -> Pause {
    let own = serial.performed().filter(|(traced, _)| traced.id.actor == step.actor);
    let mut same = own.filter(|(_, other)| other.statement.former_label == step.label);
    same.nth(step.occurrence).map_or(step, |(traced, _)| traced.id)
}

/// The labels that the workers send in every serial run of both operations.
fn steady_labels(serial: &[Run]) -> BTreeSet<Label> {
    let labels = |run: &Run| {
        run.steps_of(Role::Worker).map(|it| it.statement.label()).collect::<BTreeSet<Label>>()
    };
    &labels(&serial[0]) & &labels(&serial[1])
}

/// The steps of a run. A worker's occasional Redis commands are its library's, and get no pause,
/// unless they set a key that an operation uses.
fn pausable(run: &Run, serial: &[Run]) -> Vec<TracedStep> {
    let steady = steady_labels(serial);
    let shared: BTreeSet<KeyId> = serial
        .iter()
        .flat_map(|run| &run.steps)
        .filter(|step| step.slot.is_operation())
        .flat_map(|step| {
            step.statement.commands.iter().map(|(_, key)| (step.database, key.clone()))
        })
        .collect();
    let sets_shared_key = |step: &Step| {
        step.statement.commands.iter().any(|(name, key)| {
            (is_redis_update(name) || redis_command::is_delete(name))
                && shared.contains(&(step.database, key.clone()))
        })
    };
    let step = |(traced, step): (&TracedStep, &Step)| {
        let is_occasional = traced.id.actor == Role::Worker
            && step.statement.kind == Kind::Redis
            && !steady.contains(&traced.id.label)
            && !sets_shared_key(step);
        TracedStep { is_uncontended: traced.is_uncontended || is_occasional, ..traced.clone() }
    };
    run.performed().map(step).collect()
}

/// A crash after each write, and a lost reply to each step that makes a write last. Any other crash
/// leaves what one of these does. Then a database error at each write before the response.
fn faults(alone: &Run) -> Vec<Fault> {
    let mut faults = Vec::new();
    let mut follows_write = false;
    for (traced, step) in alone.performed().filter(|(it, _)| it.id.actor == Role::A) {
        let is_end = step.statement.kind == Kind::End;
        let is_lasting = is_end || step.statement.may_change() && step.transaction.is_none();
        let kinds = [(follows_write, FaultKind::Crash), (is_lasting, FaultKind::LostReply)];
        faults.extend(
            kinds.into_iter().filter(|it| it.0).map(|(_, kind)| Fault { step: traced.id, kind }),
        );
        follows_write = is_end || step.statement.may_change();
    }
    let writes = alone.performed().filter(|(traced, step)| {
        let changes_row = step.statement.kind == Kind::Write && step.has_effect();
        traced.id.actor == Role::A && changes_row && !step.follows_response
    });
    faults.extend(writes.map(|(traced, _)| Fault { step: traced.id, kind: FaultKind::WriteError }));
    faults
}
