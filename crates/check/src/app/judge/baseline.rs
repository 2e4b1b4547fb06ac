//! The serial runs of a pair, which define its correct outcomes, and what they say about a schedule.

use std::{collections::BTreeSet, mem};

use crate::app::{
    judge::{
        comparison::difference::Difference,
        evidence::{Entry, Evidence, Examination},
        excuse::{self, Excuse},
        observation::Observer,
        outcome::{Outcome, Run},
        repeatability, success,
        verdict_rules::{Harm, Judge},
        worker_names::WorkerNames,
    },
    model::{
        ids::{Role, Slot},
        plan::{FaultKind, Plan},
        step::Step,
        verdict::Verdict,
    },
    project::{cast::Cast, ignored_data::Ignored},
};

pub(crate) struct Baseline<'a> {
    pub cast: Cast<'a>,
    pub observer: Observer,
    /// The first run of each order so far: A first, B first, and any others.
    pub serial: Vec<Run>,
    pub judge: Judge,
    /// Whether the schedules in which B starts mirror those in which A does.
    pub is_symmetric: bool,
    /// Whether one schedule can pass in one run and fail in the next.
    pub order_varies: bool,
    /// Whether two runs have shown that no statement carries a clock reading.
    pub sends_no_time: bool,
    /// The orders that were repeated at other paces, to see what a clock or chance can do.
    pub varied: BTreeSet<Plan>,
    /// Whether the orders of whole requests are among the references.
    pub has_request_orders: bool,
    /// Kept only for `--save-runs`.
    pub evidence: Option<Evidence>,
}

/// The findings of a pair so far.
pub(crate) trait Known {
    /// Whether a harm of a run adds nothing to them.
    fn includes(&self, harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> bool;
}

pub(crate) enum Confirmation {
    /// It shows nothing that an earlier finding does not.
    Known,
    Cleared(Option<Excuse>),
    Confirmed(Vec<Harm>),
    /// The replays did not show this harm again.
    Unrepeated(Harm),
}

impl<'a> Baseline<'a> {
    /// `serial` may end with a repeat of its first run.
    pub(crate) fn new(
        cast: Cast<'a>,
        ignored: &Ignored,
        mut serial: Vec<Run>,
        order_varies: bool,
    ) -> Self {
        let evidence =
            cast.project.runs_file.as_ref().map(|_| Evidence::new(serial.clone(), order_varies));
        let mut judge = Judge::default();
        let observer = Observer::new(&cast, ignored, &serial);
        for run in &mut serial {
            observer.update(run);
            judge.add(&run.plan, &run.outcome);
        }
        let first_plan = serial[0].plan.clone();
        let repeat = serial.pop_if(|last| last.plan == first_plan);
        let sends_no_time =
            repeat.as_ref().is_some_and(|repeat| repeatability::sends_no_time(&serial[0], repeat));
        let is_mirrored = repeatability::is_symmetric(
            &serial[0],
            repeat.as_ref().unwrap_or(&serial[0]),
            &serial[1],
        );
        let is_symmetric = cast.has_one_operation() && (is_mirrored || cast.is_identical());
        Self {
            cast,
            observer,
            serial,
            judge,
            is_symmetric,
            order_varies,
            sends_no_time,
            varied: BTreeSet::new(),
            has_request_orders: false,
            evidence,
        }
    }

    /// The serial run of both operations in which this one comes first.
    pub(crate) fn starting_with(&self, role: Role) -> &Run {
        &self.serial[usize::from(role == Role::B)]
    }

    /// The run of an operation alone, if there has been one. Otherwise, the run in which it comes first.
    pub(crate) fn alone(&self, role: Role) -> &Run {
        let plan = self.cast.alone(role);
        self.serial.iter().find(|run| run.plan == plan).unwrap_or(self.starting_with(role))
    }

    /// Whether the operations store no time, so that their pace cannot change an outcome.
    pub(crate) fn is_clock_free(&self) -> bool {
        self.sends_no_time && !self.stores_time()
    }

    /// Whether a serial order has run again after this run.
    pub(crate) fn has_run_since(&self, plan: &Plan, run: &Run) -> bool {
        let references = self.judge.references.iter().filter(|reference| reference.plan == *plan);
        references
            .flat_map(|reference| &reference.samples)
            .any(|sample| sample.clock.start > run.outcome.clock.start)
    }

    fn stores_time(&self) -> bool {
        self.judge.references.iter().any(|reference| reference.pattern.has_time())
    }

    /// The serial orders that could match a run if their generated values were known.
    pub(crate) fn unlearned_orders(&self, run: &Run) -> Vec<Plan> {
        let mut plans = self.judge.unlearned(&run.outcome);
        // The operation that was paused mostly ends last.
        plans.sort_by_key(|plan| plan.order.first() == run.plan.order.first());
        // A retry is compared with one run, whichever of its two attempts succeed.
        if self.cast.is_retry && run.plan.pauses.is_empty() {
            let compared = self.harms(run).into_iter().map(|harm| harm.nearest);
            plans.splice(..0, compared.filter(|plan| self.judge.has_single_sample(plan)));
        }
        plans
    }

    /// The serial orders that have not run yet, and that could end as this run did.
    pub(crate) fn missing_orders(&self, run: &Run) -> Vec<Plan> {
        let Self { cast, .. } = self;
        let Outcome { succeeded, skipped, .. } = &run.outcome;
        let active = succeeded - skipped;
        let mut plans = Vec::new();
        if run
            .steps
            .iter()
            .any(|step| step.slot == Slot::Worker2 && !step.is_poll && step.has_effect())
        {
            plans.push(Plan { swaps_workers: true, ..cast.starting_with(Role::A) });
        }
        if active.len() < 2 {
            let candidates = Role::OPERATIONS
                .into_iter()
                .filter(|role| active.is_empty() || active.contains(role));
            plans.extend(candidates.map(|role| cast.alone(role)));
        }
        if cast.has_workers {
            plans.extend(Role::OPERATIONS.map(|first| cast.order(&[first, first.other()], 2)));
        }
        if active.is_empty() && cast.has_prepare() {
            plans.push(Plan::serial(&[]));
        }
        plans.retain(|plan| self.serial.iter().all(|run| run.plan != *plan));
        plans
    }

    /// Accepts the outcome of another run without concurrency as correct.
    pub(crate) fn add_reference(&mut self, mut run: Run) {
        if let Some(evidence) = &mut self.evidence {
            evidence.entries.push(Entry::Reference(run.clone()));
        }
        let mut plan = run.plan.clone();
        if mem::take(&mut plan.swaps_workers) {
            self.observer.worker_names = WorkerNames::learn(&self.serial, &run);
            self.observer.update(&mut run);
        }
        self.judge.add(&plan, &run.outcome);
        match self.serial.iter().find(|first| first.plan == run.plan) {
            Some(first) => {
                self.sends_no_time |=
                    run.endings.len() == 2 && repeatability::sends_no_time(first, &run);
            }
            None if plan.pauses.is_empty() => self.serial.push(run),
            None => {}
        }
    }

    /// Notes whether a run shows that an operation sends its writes in varying order. Returns whether
    /// that is new.
    pub(crate) fn learn_order(&mut self, run: &Run) -> bool {
        let is_new = !self.order_varies && repeatability::order_varies(&[&self.serial[0], run]);
        self.order_varies |= is_new;
        if let Some(evidence) = &mut self.evidence {
            evidence.order_varies = self.order_varies;
        }
        is_new
    }

    /// What is wrong with a run, as far as the serial runs so far can tell.
    pub(crate) fn harms(&self, run: &Run) -> Vec<Harm> {
        let is_invariant = |harm: &Harm| harm.verdict == Verdict::Invariant;
        let mut harms = self.judge.judge(&run.outcome);
        if run.fault.is_some_and(|fault| fault.kind == FaultKind::WriteError) {
            let has_left_work = !self.work(run).is_disjoint(&self.work(self.alone(Role::A)));
            return Vec::from_iter(self.judge.judge_failed_write(&run.outcome, has_left_work));
        }
        if self.cast.is_retry && run.plan.pauses.is_empty() {
            let retry = self.judge.judge_retry(&run.outcome, run.fault.is_some());
            return Vec::from_iter(retry.or_else(|| harms.into_iter().find(is_invariant)));
        }
        harms.retain(|harm| !self.is_session_write(harm, run));
        // An invariant that is allowed must not hide a verdict that is not.
        if harms.iter().any(is_invariant) && self.cast.project.allowed.contains(&Verdict::Invariant)
        {
            harms
                .splice(..0, self.judge.judge(&Outcome { violation: None, ..run.outcome.clone() }));
        }
        harms
    }

    fn is_session_write(&self, harm: &Harm, run: &Run) -> bool {
        let is_session =
            |difference: &Difference| excuse::is_session_write(difference, run, &self.serial);
        harm.verdict == Verdict::Leftover
            && !harm.differences.is_empty()
            && harm.differences.iter().all(is_session)
    }

    /// The tables that a run has changed, and the outside calls that it has made.
    fn work<'r>(&self, run: &'r Run) -> BTreeSet<&'r str> {
        let steps = run.steps.iter().filter(|step| {
            !step.is_poll && success::is_lasting_work(run, step, &self.observer.ignored)
        });
        steps
            .map(|Step { statement, .. }| {
                statement.target.as_deref().or(statement.call_name()).unwrap_or_default()
            })
            .collect()
    }

    /// Whether an error is only a timeout, which the pause has caused without the other operation.
    pub(crate) fn is_pause_timeout(&self, harm: &Harm, run: &Run, controls: &[Run]) -> bool {
        harm.verdict == Verdict::Error
            && excuse::recur_alone(&self.judge.new_errors(&run.outcome), controls)
    }

    /// The harms of a run that are not known yet.
    pub(crate) fn new_harms(&self, run: &Run, known: &dyn Known) -> Vec<Harm> {
        let mut harms = self.harms(run);
        harms.retain(|harm| !known.includes(harm, run, self));
        harms
    }

    pub(crate) fn shows_again(&self, harm: &Harm, replay: &Run) -> bool {
        replay.is_complete() && self.harms(replay).iter().any(|other| harm.recurs_in(other))
    }

    /// Whether enough replays show a harm. An outcome that chance gives rarely may be missing from
    /// the serial runs, so one replay is then too few.
    pub(crate) fn is_reproduced(&self, harm: &Harm, replays: &[Run]) -> bool {
        let needed = if self.judge.depends_on_chance() { 2 } else { 1 };
        replays.iter().filter(|replay| self.shows_again(harm, replay)).count() >= needed
    }

    pub(crate) fn confirm(&self, examination: &Examination, known: &dyn Known) -> Confirmation {
        let Examination { run, replays, controls, has_late_job, .. } = examination;
        let mut harms = self.harms(run);
        if harms.is_empty() {
            return Confirmation::Cleared(match run.fault {
                _ if self
                    .judge
                    .judge(&run.outcome)
                    .iter()
                    .any(|harm| self.is_session_write(harm, run)) =>
                {
                    Some(Excuse::SessionWrite)
                }
                _ if !run.plan.pauses.is_empty() => Excuse::of(&self.judge, run),
                Some(fault) if fault.kind != FaultKind::WriteError => {
                    Excuse::of_retry(self.alone(Role::A), run)
                }
                _ => None,
            });
        }
        harms.retain(|harm| !known.includes(harm, run, self));
        let Some(worst) = harms.first() else { return Confirmation::Known };
        if self.is_pause_timeout(worst, run, controls) {
            Confirmation::Cleared(Some(Excuse::PauseTimeout))
        } else if self.is_reproduced(worst, replays) {
            Confirmation::Confirmed(harms)
        } else if *has_late_job {
            Confirmation::Cleared(Some(Excuse::LateJob))
        } else if self.judge.is_in_uncompared_cells(worst) {
            Confirmation::Cleared(Some(Excuse::RandomValue))
        } else {
            Confirmation::Unrepeated(worst.clone())
        }
    }

    /// Whether a race could leave a trace.
    pub(crate) fn has_effects(&self) -> bool {
        // Two operations may cancel each other out, so the runs of one count too.
        let mut outcomes =
            self.serial.iter().filter(|run| !run.plan.order.is_empty()).map(|run| &run.outcome);
        outcomes.any(|it| it.effects().next().is_some() || !it.keys.is_empty())
    }
}
