//! Searches the schedules with one pause and then those with two, and replays what it finds.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    app::{
        baseline::{self, Baseline, Verdict},
        buyers::Event,
        plan::{Buyer, Pause, Plan},
        run::{Run, Runner},
        statement::Conflict,
    },
    engine::{
        inconclusive::{Inconclusive, Measured},
        scheduler::frontier::{Candidate, Frontier},
    },
};

const RANK_A_PAUSED: u8 = 0;
const RANK_B_PAUSED: u8 = 1;
const RANK_BOTH_PAUSED: u8 = 2;
/// How often a suspect is replayed before it counts as not reproducible.
const REPLAYS_MAX: usize = 2;

pub(crate) struct Finding {
    /// The replay.
    pub run: Run,
    /// The statement after the latest pause that has the same verdict.
    pub window_end: Option<String>,
}

#[derive(Default)]
pub(crate) struct Results {
    pub findings: BTreeMap<Verdict, Finding>,
    /// How many schedules ran with one pause, and with two.
    pub schedules: [usize; 2],
    /// How many known schedules did not fit into the budget.
    pub left_out: usize,
    /// In how many schedules a pause was not reached.
    pub missed: usize,
    /// In how many schedules a buyer waited for something that no server reports.
    pub stalled: usize,
    /// The verdicts that did not happen again, each with a schedule.
    pub unreplayed: BTreeMap<Verdict, Plan>,
    /// The errors that failed a buyer and left the rows correct.
    pub conflicts: BTreeSet<Conflict>,
    /// Whether the schedule of `--replay` applied, so that no other ran.
    pub is_replay: bool,
    /// Why the search did not come to its end.
    pub aborted: Option<Inconclusive>,
}

pub(crate) struct Search<'a> {
    pub runner: Runner<'a>,
    pub baseline: Baseline,
    pub results: Results,
    progress: &'a dyn Fn(String),
}

impl<'a> Search<'a> {
    pub(crate) fn new(
        runner: Runner<'a>,
        baseline: Baseline,
        progress: &'a dyn Fn(String),
    ) -> Self {
        Self { runner, baseline, results: Results::default(), progress }
    }

    pub(crate) async fn run(&mut self) -> Measured<()> {
        if let Some(serial) = self.baseline.serial.iter().find(|it| it.violation.is_some()) {
            return self.confirm(&serial.plan.clone(), Verdict::Invariant).await;
        }
        if let Some(plan) = &self.runner.args().replay {
            (self.progress)("Replaying the schedule".to_owned());
            let run = self.runner.run(plan).await?;
            if run.is_complete {
                self.results.is_replay = true;
                return self.record(&run).await;
            }
        }
        self.explore().await?;
        for verdict in self.results.findings.keys().copied().collect::<Vec<_>>() {
            self.find_window_end(verdict).await?;
        }
        Ok(())
    }

    async fn explore(&mut self) -> Measured<()> {
        let mut frontier = Frontier::new(self.runner.args().budget.into());
        for (rank, buyer) in [(RANK_A_PAUSED, Buyer::A), (RANK_B_PAUSED, Buyer::B)] {
            for plan in self.single_pauses(buyer) {
                frontier.add(Candidate { rank, group: 0, goal: plan.clone(), item: plan });
            }
        }
        let labels = |buyer: Buyer| {
            let steps = self.baseline.serial[buyer as usize].steps_of(buyer);
            steps.map(|step| step.statement.label()).collect::<Vec<_>>()
        };
        let is_symmetric = labels(Buyer::A) == labels(Buyer::B);
        let mut group = 0_u8;
        loop {
            // After a lesser finding, one pause may still show a race.
            let rank_max =
                if self.results.findings.is_empty() { RANK_BOTH_PAUSED } else { RANK_A_PAUSED };
            let batch = frontier.next_batch(rank_max);
            if batch.is_empty() {
                self.results.left_out = frontier.pending().count();
                return Ok(());
            }
            for (index, plan) in batch.iter().enumerate() {
                let done: usize = self.results.schedules.iter().sum();
                let known = done + batch.len() - index + frontier.pending().count();
                (self.progress)(format!(
                    "Searching: {done} of {known} schedules discovered so far"
                ));
                let run = self.runner.run(plan).await?;
                self.record(&run).await?;
                let worst = self.results.findings.keys().next();
                if worst.is_some_and(|it| *it <= Verdict::Invariant || plan.pauses.len() == 2) {
                    return Ok(());
                }
                if plan.pauses.len() == 1 && (plan.order[0] == Buyer::A || !is_symmetric) {
                    group = group.wrapping_add(1);
                    for pause in self.pauses(&run, plan.order[1], 1).into_iter().skip(1) {
                        let item = plan.with(pause);
                        frontier.add(Candidate {
                            rank: RANK_BOTH_PAUSED,
                            group,
                            goal: item.clone(),
                            item,
                        });
                    }
                }
            }
        }
    }

    /// Where a buyer can be paused, in the turn that it takes after `pauses_before` pauses. A pause
    /// before the first of them only changes which buyer starts.
    fn pauses(&self, run: &Run, buyer: Buyer, pauses_before: usize) -> Vec<Pause> {
        let after = run.performed().skip_while(|(it, _)| it.pauses_before < pauses_before);
        let turn = after.take_while(|(_, step)| step.buyer == buyer);
        turn.filter(|(_, step)| self.baseline.matters(step)).map(|(it, _)| it.pause).collect()
    }

    /// The schedules that pause only this buyer, earliest pause first.
    fn single_pauses(&self, buyer: Buyer) -> Vec<Plan> {
        let serial = &self.baseline.serial[buyer as usize];
        let pauses = self.pauses(serial, buyer, 0);
        // An operation of one statement still gets a schedule.
        let skipped = usize::from(pauses.len() > 1);
        pauses.into_iter().skip(skipped).map(|pause| serial.plan.with(pause)).collect()
    }

    fn judge(&self, run: &Run) -> Option<Verdict> {
        self.baseline.judge(run, &self.runner.comparison)
    }

    async fn record(&mut self, run: &Run) -> Measured<()> {
        let results = &mut self.results;
        results.schedules[run.plan.pauses.len() - 1] += 1;
        results.missed += usize::from(!run.is_complete);
        results.stalled += usize::from(run.events.iter().any(|it| matches!(it, Event::Stalled(_))));
        if self.judge(run).is_some_and(|it| !self.results.findings.contains_key(&it)) {
            (self.progress)("Replaying what was found".to_owned());
            // A clock may have reached the next minute since the serial run.
            let nearest = self.baseline.nearest(run, &self.runner.comparison);
            let earlier = &self.baseline.serial[nearest];
            let later = self.runner.run(&earlier.plan).await?;
            baseline::learn(&mut self.runner, earlier, &later).map_err(Inconclusive)?;
        }
        match self.judge(run) {
            Some(verdict) if self.results.findings.contains_key(&verdict) => {}
            Some(verdict) => self.confirm(&run.plan, verdict).await?,
            None => self.results.conflicts.extend(run.conflicts()),
        }
        Ok(())
    }

    async fn confirm(&mut self, plan: &Plan, verdict: Verdict) -> Measured<()> {
        for _ in 0..REPLAYS_MAX {
            let run = self.runner.run(plan).await?;
            if self.judge(&run) == Some(verdict) {
                self.results.findings.insert(verdict, Finding { run, window_end: None });
                return Ok(());
            }
        }
        self.results.unreplayed.entry(verdict).or_insert_with(|| plan.clone());
        Ok(())
    }

    /// Bisects the later pauses of the same buyer for the last one with this verdict.
    async fn find_window_end(&mut self, verdict: Verdict) -> Measured<()> {
        let plan = &self.results.findings[&verdict].run.plan;
        let first = plan.order[0];
        let plans = self.single_pauses(first);
        let Some(mut failing) = plans.iter().position(|it| it == plan) else { return Ok(()) };
        (self.progress)("Finding where the window closes".to_owned());
        let mut passing = plans.len();
        while passing - failing > 1 {
            let middle = failing.midpoint(passing);
            let run = self.runner.run(&plans[middle]).await?;
            if self.judge(&run) == Some(verdict) {
                failing = middle;
            } else {
                passing = middle;
            }
        }
        let last = self.baseline.serial[first as usize].step_at(plans[failing].pauses[0]);
        if let Some(finding) = self.results.findings.get_mut(&verdict) {
            finding.window_end = last.map(|step| step.statement.text.clone());
        }
        Ok(())
    }
}
