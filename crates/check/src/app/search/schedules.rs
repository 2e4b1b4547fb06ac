//! Runs the schedules that the explorer chooses for one pair of operations, and the faults of an
//! idempotent one.

use std::collections::BTreeSet;

use futures_util::future::try_join_all;
use tokio::time::{Duration, Instant};

use crate::{
    app::{
        judge::{
            evidence::Examination,
            verdict::{Severity, Verdict},
            verdict_rules::Harm,
        },
        run::{
            actors::{Conditions, Pace},
            history::Run,
            ids::Role,
            plan::{Fault, FaultKind, Pause, Plan, TracedStep},
            replay_flag::Replay,
            runner::Runner,
            step::Step,
        },
        search::{
            confirmation,
            explorer::{Depth, Explorer},
            findings::{FINDINGS_MAX, PairResult},
            serial_runs::sample,
        },
        statement::{parsed::Label, sql_facts::Kind},
    },
    engine::{flags::seconds, inconclusive::Measured},
};

/// How often a replayed schedule must pass: usually, and if the order of statements varies.
const REPLAY_PASSES: usize = 2;
const VARYING_REPLAY_PASSES: usize = 30;
/// How often each single pause runs if the order of statements varies.
const VARYING_ROUNDS: usize = 5;

pub(crate) struct Search<'s, 'a> {
    /// The first one also runs the serial orders and the replays.
    pub runners: &'s mut [Runner<'a>],
    pub result: &'s mut PairResult<'a>,
    pub deadline: Option<Instant>,
}

impl Search<'_, '_> {
    /// `explores_pauses` is false if an earlier search has covered them.
    pub(crate) async fn run(&mut self, explores_pauses: bool) -> Measured<()> {
        let serial = &self.result.baseline.serial;

        if let Some(run) = serial.iter().find(|it| it.outcome.violation.is_some()).cloned() {
            self.examine(run, &Conditions::default()).await?;
            if self.result.failures().next().is_some() {
                return Ok(());
            }
        }
        if let Some(replay) = &self.runners[0].project().replay
            && self.replay(replay).await?
        {
            return Ok(());
        }
        if self.result.baseline.cast.is_retry {
            self.inject_faults().await?;
        }
        if explores_pauses && self.result.failures().next().is_none() {
            self.explore().await?;
            self.find_window_end().await?;
        }
        self.compare_orders().await
    }

    fn is_out_of_time(&mut self) -> bool {
        let is_late =
            self.deadline.is_some_and(|it| Instant::now() >= it) && self.result.schedules() > 0;
        self.result.progress.is_out_of_time |= is_late;
        is_late
    }

    /// Returns false if the statements have changed, so that the schedule no longer applies.
    async fn replay(&mut self, replay: &Replay) -> Measured<bool> {
        let baseline = &self.result.baseline;
        let pauses = replay
            .pauses
            .iter()
            .map(|pause| present_id(*pause, baseline.starting_with(replay.first)))
            .collect();
        let plan = Plan { pauses, ..self.plan_with(replay.fault, replay.first) };
        let varies = baseline.order_varies || baseline.judge.depends_on_chance();
        let conditions =
            self.conditions(replay.fault.map(|fault| Fault {
                step: present_id(fault.step, baseline.alone(Role::A)),
                ..fault
            }));
        for pass in 0..if varies { VARYING_REPLAY_PASSES } else { REPLAY_PASSES } {
            self.runners[0].testbed.context.progress("Replaying the schedule");
            let run =
                self.runners[0].run_under(&self.result.baseline.cast, &plan, &conditions).await?;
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
            _ => baseline.cast.starting_with(first),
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

    /// Runs the operation twice: once undisturbed, and then with each fault in the first run.
    async fn inject_faults(&mut self) -> Measured<()> {
        let twice = self.result.baseline.starting_with(Role::A).clone();
        self.result.progress.faults += 1;
        self.examine(twice, &Conditions::default()).await?;
        let project = self.runners[0].project();
        let mut faults = faults(self.result.baseline.alone(Role::A));
        faults.retain(|fault| project.shard.owns(fault.step));
        let limit =
            if project.budget.covers_single_pauses { usize::MAX } else { project.budget.schedules };
        self.result.progress.faults_left_out = faults.len();
        for (number, fault) in faults.iter().enumerate() {
            if self.result.failures().next().is_some() || number >= limit || self.is_out_of_time() {
                break;
            }
            self.runners[0].testbed.context.progress(format!(
                "Interrupting the operation: {number} of {} faults",
                faults.len()
            ));
            let conditions = self.conditions(Some(*fault));
            let plan = self.plan_with(Some(*fault), Role::A);
            let run =
                self.runners[0].run_under(&self.result.baseline.cast, &plan, &conditions).await?;
            self.result.progress.faults_left_out -= 1;
            if run.is_complete() {
                self.result.progress.faults += 1;
                self.examine(run, &conditions).await?;
            } else {
                self.result.progress.faults_missed += 1;
            }
        }
        Ok(())
    }

    async fn explore(&mut self) -> Measured<()> {
        let project = self.runners[0].project();
        let baseline = &self.result.baseline;
        let mut explorer = Explorer::new(project.budget, project.shard);
        let steady = steady_labels(&baseline.serial);
        baseline.serial.iter().for_each(|run| explorer.observe(&run.traced()));
        for run in &baseline.serial[..if baseline.is_symmetric { 1 } else { 2 }] {
            explorer.branch_from(&run.plan, &pausable(run, &steady));
        }
        let mut spent = Duration::ZERO;
        let mut attempts = 0;
        loop {
            self.result.progress.coverage = explorer.coverage();
            let depth = self.depth();
            let remaining = explorer.remaining(depth);
            if remaining == 0 || self.result.findings.len() >= FINDINGS_MAX || self.is_out_of_time()
            {
                return Ok(());
            }
            self.show_progress(remaining, spent.checked_div(attempts));
            let plans: Vec<Plan> =
                std::iter::from_fn(|| explorer.next(depth)).take(self.runners.len()).collect();
            if plans.is_empty() {
                return Ok(());
            }
            attempts += plans.len() as u32;
            let calibration = self.runners[0].calibration.clone();
            let cast = &self.result.baseline.cast;
            let runs = self.runners.iter_mut().zip(&plans).map(|(runner, plan)| {
                runner.calibration.clone_from(&calibration);
                runner.run(cast, plan)
            });
            let started = Instant::now();
            let runs = try_join_all(runs).await?;
            spent += started.elapsed();
            for run in runs {
                explorer.record(&run.plan, &pausable(&run, &steady), run.reached);
                self.result.progress.coverage = explorer.coverage();
                if run.is_complete() {
                    let plan = run.plan.clone();
                    self.examine(run, &Conditions::default()).await?;
                    self.repeat_if_varying(&plan).await?;
                }
            }
        }
    }

    async fn repeat_if_varying(&mut self, plan: &Plan) -> Measured<()> {
        let rounds = if self.result.baseline.order_varies && plan.pauses.len() == 1 {
            VARYING_ROUNDS
        } else {
            1
        };
        for _ in 1..rounds {
            if self.result.failures().next().is_none() && !self.is_out_of_time() {
                let run = self.runners[0].run(&self.result.baseline.cast, plan).await?;
                self.examine(run, &Conditions::default()).await?;
            }
        }
        Ok(())
    }

    /// After a lesser finding, the search goes on further, because a worse one would outrank it.
    fn depth(&self) -> Depth {
        match self.result.failures().map(|it| it.harm.verdict).min() {
            Some(Verdict::Race | Verdict::Invariant) => Depth::Suspicious,
            Some(verdict) if verdict < Verdict::Error => Depth::SinglePauses,
            _ => Depth::All,
        }
    }

    fn show_progress(&self, remaining: usize, each: Option<Duration>) {
        let done = self.result.progress.coverage.run.iter().sum::<usize>();
        let names = self
            .result
            .baseline
            .cast
            .names()
            .map(|it| format!(" {}", it.join(" and ")))
            .unwrap_or_default();
        let mut text = format!("Searching{names}: {done} of {} schedules", done + remaining);
        if let Some(each) = each {
            let allowed = self
                .deadline
                .map_or(Duration::MAX, |it| it.saturating_duration_since(Instant::now()));
            let left = (each * remaining as u32).min(allowed).as_secs() + 1;
            let left = if left < 120 {
                seconds(Duration::from_secs(left))
            } else {
                format!("{} min", left.div_ceil(60))
            };
            text += &format!(", about {left} left");
        }
        match self.result.failures().count() {
            0 => {}
            count => text += &format!(", {count} found"),
        }
        self.runners[0].testbed.context.progress(text);
    }

    /// Judges a run, and records what is new and can be confirmed.
    async fn examine(&mut self, run: Run, conditions: &Conditions) -> Measured<()> {
        let mut examination = Examination::new(run, self.result.schedules());
        let PairResult { baseline, findings, .. } = &mut *self.result;
        let known: Vec<&Harm> = findings.iter().map(|it| &it.harm).collect();
        confirmation::investigate(
            &mut self.runners[0],
            baseline,
            &mut examination,
            conditions,
            &known,
        )
        .await?;
        for verdict in self.result.add_schedule(&examination) {
            self.announce(verdict);
        }
        Ok(())
    }

    fn announce(&self, verdict: Verdict) {
        let cast = &self.result.baseline.cast;
        if cast.project.severity(verdict) == Severity::Failure && !self.result.progress.is_replay {
            let names = cast.names().map(|names| format!(" in {}", names.join(" and ")));
            self.runners[0].testbed.context.notify(&format!(
                "Found `{verdict}`{}. The check goes on; Ctrl-C prints the report so far.",
                names.unwrap_or_default()
            ));
        }
    }

    async fn compare_orders(&mut self) -> Measured<()> {
        // A time or a token may look like a value that depends on the order, until it is repeated.
        for first in Role::OPERATIONS {
            let baseline = &mut self.result.baseline;
            if baseline.cast.is_retry || baseline.judge.order_dependence().is_none() {
                return Ok(());
            }
            let plan = baseline.cast.starting_with(first);
            sample(&mut self.runners[0], baseline, &plan, Pace::Usual).await?;
        }
        if self.result.compare_orders() {
            self.announce(Verdict::Order);
        }
        Ok(())
    }

    /// Bisects the later pauses of the same actor for the last one that does the worst harm.
    async fn find_window_end(&mut self) -> Measured<()> {
        let is_slow =
            self.runners[0].calibration.restart_reason.is_some() || self.deadline.is_some();
        let PairResult { baseline, findings, .. } = &mut *self.result;
        let Some(finding) =
            findings.first_mut().filter(|it| it.severity == Severity::Failure && !is_slow)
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
                self.runners[0].run(&baseline.cast, &serial.plan.with(later[middle].0.id)).await?;
            let is_same = |it: &Harm| {
                it.verdict == finding.harm.verdict && finding.harm.is_covered_by([it].into_iter())
            };
            if baseline.harms(&run).iter().any(is_same) {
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

/// The steps of a run. A worker's occasional Redis commands are its library's, and get no pause.
fn pausable(run: &Run, steady: &BTreeSet<Label>) -> Vec<TracedStep> {
    let step = |(traced, step): (&TracedStep, &Step)| {
        let is_occasional = traced.id.actor == Role::Worker
            && step.statement.kind == Kind::Redis
            && !steady.contains(&traced.id.label);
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
        traced.id.actor == Role::A
            && step.statement.kind == Kind::Write
            && step.has_effect()
            && !step.follows_response
    });
    faults.extend(writes.map(|(traced, _)| Fault { step: traced.id, kind: FaultKind::WriteError }));
    faults
}
