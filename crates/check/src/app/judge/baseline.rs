//! The serial runs of a pair, which define its correct outcomes, and what they say about a schedule.

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        evidence::{Entry, Evidence, Examination},
        excuse::{self, Excuse},
        observation,
        outcome::Outcome,
        repeatability, success,
        verdict::Verdict,
        verdict_rules::{Harm, Judge},
    },
    project::ignored_data::Ignored,
    run::{
        cast::Cast,
        history::Run,
        ids::Role,
        plan::{FaultKind, Plan},
        step::Step,
    },
};

pub(crate) struct Baseline<'a> {
    pub cast: Cast<'a>,
    pub ignored: Ignored,
    /// The first run of each order: A first, B first, A alone, B alone, and any others.
    pub serial: Vec<Run>,
    pub judge: Judge,
    /// Whether the schedules in which B starts mirror those in which A does.
    pub is_symmetric: bool,
    /// Whether one schedule can pass in one run and fail in the next.
    pub order_varies: bool,
    /// Whether the operations store no time, so that their pace cannot change an outcome.
    pub is_clock_free: bool,
    /// The orders that were repeated at other paces, to see what a clock or chance can do.
    pub varied: BTreeSet<Plan>,
    /// Whether the orders of whole requests are among the references.
    pub has_request_orders: bool,
    /// Kept only for `--save-runs`.
    pub evidence: Option<Evidence>,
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
    /// `serial` ends with a repeat of its first run.
    pub(crate) fn new(
        mut cast: Cast<'a>,
        ignored: Ignored,
        mut serial: Vec<Run>,
        order_varies: bool,
    ) -> Self {
        let evidence =
            cast.project.runs_file.as_ref().map(|_| Evidence::new(serial.clone(), order_varies));
        let mut judge = Judge::default();
        cast.learn_successes(&serial, &ignored);
        for run in &mut serial {
            observation::observe(run, &cast, &ignored);
            judge.add(&run.plan, &run.outcome);
        }
        let repeat = serial.pop();
        let is_clock_free = !judge.references.iter().any(|it| it.pattern.has_time())
            && repeat.as_ref().is_some_and(|it| repeatability::sends_no_time(&serial[0], it));
        let is_symmetric = cast.has_one_operation()
            && repeat.is_some_and(|it| repeatability::is_symmetric(&serial[0], &it, &serial[1]));
        Self {
            cast,
            ignored,
            serial,
            judge,
            is_symmetric,
            order_varies,
            is_clock_free,
            varied: BTreeSet::new(),
            has_request_orders: false,
            evidence,
        }
    }

    /// The serial run of both operations in which this one comes first.
    pub(crate) fn starting_with(&self, role: Role) -> &Run {
        &self.serial[usize::from(role == Role::B)]
    }

    pub(crate) fn alone(&self, role: Role) -> &Run {
        &self.serial[2 + usize::from(role == Role::B)]
    }

    /// Accepts the outcome of another run without concurrency as correct.
    pub(crate) fn add_reference(&mut self, run: Run) {
        self.judge.add(&run.plan, &run.outcome);
        if let Some(evidence) = &mut self.evidence {
            evidence.entries.push(Entry::Reference(run));
        }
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
        // An invariant that is allowed must not hide a verdict that is not.
        if harms.iter().any(is_invariant) && self.cast.project.allowed.contains(&Verdict::Invariant)
        {
            harms
                .splice(..0, self.judge.judge(&Outcome { violation: None, ..run.outcome.clone() }));
        }
        harms
    }

    /// The tables that a run has changed, and the outside calls that it has made.
    fn work<'r>(&self, run: &'r Run) -> BTreeSet<&'r str> {
        let steps = run
            .steps
            .iter()
            .filter(|step| !step.is_poll && success::is_lasting_work(run, step, &self.ignored));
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

    /// The harms of a run that the `known` ones do not include.
    pub(crate) fn new_harms(&self, run: &Run, known: &[&Harm]) -> Vec<Harm> {
        let mut harms = self.harms(run);
        harms.retain(|harm| !harm.is_covered_by(known.iter().copied()));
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

    pub(crate) fn confirm(&self, examination: &Examination, known: &[&Harm]) -> Confirmation {
        let Examination { run, replays, controls, has_late_job, .. } = examination;
        let mut harms = self.harms(run);
        if harms.is_empty() {
            return Confirmation::Cleared(match run.fault {
                _ if !run.plan.pauses.is_empty() => Excuse::of(&self.judge, run),
                Some(fault) if fault.kind != FaultKind::WriteError => {
                    Excuse::of_retry(self.alone(Role::A), run)
                }
                _ => None,
            });
        }
        harms.retain(|harm| !harm.is_covered_by(known.iter().copied()));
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
        let mut outcomes = self.serial.iter().take(4).map(|it| &it.outcome);
        outcomes.any(|it| it.effects().next().is_some() || !it.keys.is_empty())
    }
}
