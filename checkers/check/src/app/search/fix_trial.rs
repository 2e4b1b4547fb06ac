//! Applies a fix in the testbed, and runs the finding's schedule and every one with one pause again.

use std::collections::BTreeSet;

use crate::{
    app::{
        diagnosis::explanation::{Candidate, FixResult, Trial},
        judge::{
            baseline::Baseline, impact::Tier, judgement, outcome::Run, suspects, tolerances::Reruns,
        },
        model::{
            coverage::Shard,
            ids::Role,
            plan::{Experiment, Plan},
            statement::{dialect::Dialect, parsed::Label, reply::Conflict},
            step::Step,
            verdict::Severity,
        },
        proxy::gate::Rewrite,
        results::finding::Finding,
        run::{actors::Pace, runner::Runner},
        search::{
            explorer::{Depth, Explorer},
            runs,
            serial_runs::{self, sample},
        },
    },
    engine::inconclusive::Fallible,
};

pub(crate) struct FixTrial<'t, 'a> {
    pub runner: &'t mut Runner<'a>,
    pub baseline: &'t mut Baseline<'a>,
    pub finding: &'t Finding,
    /// The most schedules to run besides the finding's own.
    pub schedules_max: usize,
}

impl FixTrial<'_, '_> {
    /// Tries the candidates in turn, until one passes without a deadlock. Otherwise, it returns the
    /// first one that passed, or the first result.
    pub(crate) async fn run(&mut self) -> Fallible<FixResult> {
        // Under a fix, these orders must end as before, so their varying values must be known.
        for first in Role::OPERATIONS {
            let plan = self.baseline.operations.starting_with(first);
            let mut references =
                self.baseline.references.all.iter().filter(|reference| reference.plan == plan);
            if !self.baseline.is_clock_free()
                || references.any(|reference| reference.samples.len() < 2)
            {
                sample(self.runner, self.baseline, &plan, Pace::Usual).await?;
            }
        }

        let mut results = Vec::new();
        for candidate in self.finding.remaining_candidates() {
            let trial = self.apply_and_search(candidate).await?;
            if trial.errors_of_pass().is_some_and(|errors| !errors.contains(&Conflict::Deadlock)) {
                return Ok(FixResult::Tried(candidate.clone(), trial));
            }
            results.extend((trial != Trial::Inapplicable).then(|| (candidate.clone(), trial)));
        }
        let best = results.into_iter().min_by_key(|(_, trial)| trial.errors_of_pass().is_none());
        Ok(best.map_or(FixResult::Untried, |(candidate, trial)| FixResult::Tried(candidate, trial)))
    }

    pub(super) async fn apply_and_search(&mut self, candidate: &Candidate) -> Fallible<Trial> {
        let gate = self.runner.testbed.gate().clone();
        match candidate {
            Candidate::ForUpdate(label) => {
                gate.set_rewrite(Some(Rewrite::ForUpdate(*label)));
                let trial = self.search(Some(*label)).await;
                gate.set_rewrite(None);
                if self.runner.project().db.dialect() == Dialect::Mysql {
                    self.forget_rewrite(*label).await?;
                }
                trial
            }
            Candidate::Serializable => {
                gate.set_rewrite(Some(Rewrite::Serializable));
                let trial = self.search(None).await;
                gate.set_rewrite(None);
                trial
            }
            Candidate::UniqueIndex { table, columns } => {
                self.runner.reset(&self.baseline.operations).await?;
                let statements = self.runner.testbed.stores[0].unique_index(table, columns);
                let Some([create, drop]) = statements.filter(|_| self.runner.testbed.has_undo_log)
                else {
                    return Ok(Trial::Inapplicable);
                };
                if self.runner.testbed.stores[0].alter_schema(&create).await.is_err() {
                    return Ok(Trial::Inapplicable);
                }
                let trial = self.search(None).await;
                if trial.is_err() {
                    // An open transaction would block the drop.
                    self.runner.testbed.recover().await?;
                }
                self.runner.testbed.stores[0].alter_schema(&drop).await?;
                trial
            }
        }
    }

    /// Restarts the applications if one of their connections has prepared the rewritten statement.
    async fn forget_rewrite(&mut self, label: Label) -> Fallible<()> {
        if self
            .runner
            .testbed
            .gate()
            .borrow()
            .clients
            .values()
            .all(|client| client.connections == 0)
        {
            return Ok(());
        }
        let count =
            |run: &Run| run.steps.iter().filter(|step| step.statement.label() == label).count();
        for first in Role::OPERATIONS {
            let before = self.baseline.starting_with(first);
            if count(&runs::run(self.runner, self.baseline, &before.plan).await?) < count(before) {
                return self.runner.testbed.stop_all().await;
            }
        }
        Ok(())
    }

    /// A run with the fix. If a MySQL connection had prepared the statement without it, the applications
    /// are restarted, and the run is repeated.
    async fn run_fixed(&mut self, plan: &Plan, label: Option<Label>) -> Fallible<Run> {
        let run = runs::run(self.runner, self.baseline, plan).await?;
        if !run.steps.iter().any(|step| Some(step.statement.label()) == label) {
            return Ok(run);
        }
        self.runner.testbed.stop_all().await?;
        runs::run(self.runner, self.baseline, plan).await
    }

    /// `label` is that of the statement which the fix rewrites.
    async fn search(&mut self, label: Option<Label>) -> Fallible<Trial> {
        let mut explorer = Explorer::new(self.runner.project().budget, Shard::WHOLE);
        let mut own_plan = self.finding.run.plan.clone();
        for first in Role::OPERATIONS {
            let plan = self.baseline.operations.starting_with(first);
            let mut run = self.run_fixed(&plan, label).await?;
            // The first run after a restart fills caches, and so has steps that no other has.
            if run.steps.len() != self.baseline.starting_with(first).steps.len() {
                run = self.run_fixed(&plan, label).await?;
            }
            let before = self.baseline.starting_with(first);
            if run.outcome.succeeded != before.outcome.succeeded
                || !judgement::judge(&run, Experiment::Interleave, self.baseline, Reruns::default())
                    .harms
                    .is_empty()
            {
                let is_rejected = run
                    .steps
                    .iter()
                    .any(|step| step.reply.is_error() && step.reply.conflict().is_none());
                return Ok(if is_rejected {
                    Trial::Inapplicable
                } else {
                    Trial::ChangesSerialRuns
                });
            }
            let is_new = |step: &&Step| {
                before.steps.iter().all(|old| old.statement.label() != step.statement.label())
            };
            if let Some(rewritten) =
                run.steps.iter().filter(|step| step.statement.is_locking()).find(is_new)
            {
                own_plan
                    .pauses
                    .iter_mut()
                    .filter(|pause| Some(pause.label) == label)
                    .for_each(|pause| pause.label = rewritten.statement.label());
            }
            if first == Role::A || !self.baseline.operations.is_identical() {
                explorer.branch_from(&run.plan, &run.traced());
            }
            explorer.observe(&run.traced());
        }

        let mut errors = BTreeSet::new();
        let mut plans = BTreeSet::from([own_plan.clone()]);
        let own_run = self.run_fixed(&own_plan, label).await?;
        if let Some(trial) = self.judge(own_run.clone(), &mut errors).await? {
            return Ok(trial);
        }

        // A finding that needs two pauses has passed every schedule with one, even without the fix.
        let depth = if own_plan.pauses.len() > 1 { Depth::All } else { Depth::SinglePauses };
        while plans.len() <= self.schedules_max
            && let Some(plan) = explorer.next(depth)
        {
            let run = if plan == own_plan {
                own_run.clone()
            } else {
                self.run_fixed(&plan, label).await?
            };
            explorer.record(&plan, &run.traced(), run.reached);
            plans.insert(plan);
            if let Some(trial) = self.judge(run, &mut errors).await? {
                return Ok(trial);
            }
        }

        let schedules = plans.len();
        let left = explorer.coverage().pending[0].max(explorer.remaining(depth));
        Ok(if left > 0 {
            Trial::Unfinished { schedules, left, errors }
        } else {
            Trial::Verified { schedules, errors }
        })
    }

    /// The result of the trial, if this run ends it. Otherwise, it adds the errors of the loser.
    async fn judge(
        &mut self,
        mut run: Run,
        errors: &mut BTreeSet<Conflict>,
    ) -> Fallible<Option<Trial>> {
        serial_runs::complete(self.runner, self.baseline, &mut run).await?;
        let conflicts = run.conflicts();
        for found in suspects::harms(self.baseline, &run) {
            let is_rejection = Tier::of(&found) == Tier::Error && !conflicts.is_empty();
            // A fix may turn the error into one that a retry resolves.
            let is_other_error =
                is_rejection && conflicts.is_disjoint(&self.finding.run.conflicts());
            if self.finding.harm.recurs_in(&found) && !is_other_error {
                return Ok(Some(Trial::StillFails));
            }
            if !is_rejection && self.runner.project().severity(found.verdict) == Severity::Failure {
                return Ok(Some(Trial::Partial(found.verdict)));
            }
        }
        errors.extend(conflicts);
        Ok(None)
    }
}
