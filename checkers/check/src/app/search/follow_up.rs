//! Finds the source lines of the findings, and then tries their fixes.
//!
//! Under a time limit, each fix first gets a short trial of three schedules, so that one fix cannot
//! use up the time. The full trials, of every schedule with one pause, follow.

use std::collections::BTreeMap;

use futures_util::future::try_join_all;

use crate::{
    app::{
        diagnosis::explanation::{FixResult, Trial},
        judge::baseline::Baseline,
        model::verdict::Severity,
        results::{
            check_result::{CheckResult, Place},
            finding::Finding,
            pair_result::PairResult,
        },
        run::runner::Runner,
        search::{
            expiry,
            fix_trial::FixTrial,
            hook_trial,
            pairs::{Check, Placement},
            source_probe,
        },
    },
    engine::inconclusive::{Fallible, Inconclusive},
};

/// How many findings come first, because the text report prints them in full.
const LEADING: usize = 3;

/// How many schedules a short trial runs besides the finding's own.
const SHORT_TRIAL_SCHEDULES: usize = 2;

const MISSING_LINES: &str =
    "The time was up before every finding had its source lines. Raise --time to get them.";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Task {
    SourceLines,
    ShortTrial,
    FullTrial,
}

impl Check<'_> {
    /// `preview` is called before the full trials. What the time does not allow stays undone.
    pub(crate) async fn follow_up(&mut self, preview: &dyn Fn(&CheckResult<'_>)) -> Fallible<()> {
        let context = self.context;
        context.set_status(String::new());
        if self.first_of_each_cause().is_empty() {
            return Ok(());
        }
        self.queue_trials();
        // The deadline may have cut a run short, after which the application cannot restart.
        if !context.is_time_up() {
            context.off_the_clock(Box::pin(self.load_hooks())).await?;
        }
        match context.within_time(Box::pin(self.locate_findings())).await {
            Some(located) => located?,
            None => context.notify(MISSING_LINES),
        }
        context.within_time(Box::pin(self.try_fixes(preview))).await.unwrap_or(Ok(()))
    }

    /// One job after the other, because the applications may write the same files when they start.
    async fn load_hooks(&mut self) -> Fallible<()> {
        let is_reported = |finding: &Finding| finding.severity < Severity::Note;
        for (job, runner) in self.runners.iter_mut().enumerate() {
            let mut pairs = self.result.pairs.iter().zip(&self.placements);
            let own =
                pairs.find(|(pair, at)| at.job == job && pair.findings.iter().any(is_reported));
            if let Some((pair, _)) = own {
                hook_trial::load(runner, &pair.baseline).await?;
            }
        }
        Ok(())
    }

    pub(crate) fn abandon_fixes(&mut self) {
        for finding in self.result.pairs.iter_mut().flat_map(|pair| &mut pair.findings) {
            finding.follow_up.is_fix_pending = false;
        }
    }

    /// Without the notes, and in the order of the report.
    fn first_of_each_cause(&self) -> Vec<Place> {
        let firsts = self.result.causes().into_iter().map(|cause| cause[0]);
        firsts
            .filter(|(_, finding)| finding.severity != Severity::Note)
            .map(|(place, _)| place)
            .collect()
    }

    fn queue_trials(&mut self) {
        for finding in self.result.pairs.iter_mut().flat_map(|pair| &mut pair.findings) {
            let is_reported = matches!(finding.severity, Severity::Failure | Severity::Warning);
            if is_reported
                && self.context.project.replay.is_none()
                && finding.remaining_candidates().next().is_some()
            {
                finding.follow_up.fix = FixResult::Abandoned;
                finding.follow_up.is_fix_pending = true;
            }
        }
    }

    /// The leading findings also get a short trial, before the time goes to the others.
    async fn locate_findings(&mut self) -> Fallible<()> {
        let firsts = self.first_of_each_cause();
        let (leading, later) = firsts.split_at(LEADING.min(firsts.len()));
        let members = self.result.causes().into_iter().flat_map(|cause| cause.into_iter().skip(1));
        let members = members.filter(|(_, finding)| finding.severity != Severity::Note);
        let members = Vec::from_iter(members.map(|(place, _)| place));
        self.perform(&[
            (Task::SourceLines, leading),
            (Task::ShortTrial, leading),
            (Task::SourceLines, later),
            (Task::SourceLines, &members),
        ])
        .await
    }

    async fn try_fixes(&mut self, preview: &dyn Fn(&CheckResult<'_>)) -> Fallible<()> {
        // Source lines may have split or merged causes.
        let firsts = self.first_of_each_cause();
        if self.result.recording.is_some() && self.runners.len() > 1 {
            preview(self.result());
            self.perform(&[(Task::ShortTrial, &firsts), (Task::FullTrial, &firsts)]).await?;
        }
        self.perform(&[(Task::ShortTrial, &firsts)]).await?;
        for place in firsts {
            if self.result.pairs[place.pair].findings[place.index].follow_up.is_fix_pending {
                preview(self.result());
                self.perform(&[(Task::FullTrial, &[place])]).await?;
            }
        }
        self.try_on_members().await
    }

    /// Tries each verified fix on the other findings of its cause. A finding that does not pass
    /// with the fix is reported apart.
    async fn try_on_members(&mut self) -> Fallible<()> {
        let mut trials = Vec::new();
        for cause in self.result.causes() {
            let Some(fix) = cause[0].1.follow_up.fix.verified() else { continue };
            let others = cause.iter().filter(|(place, _)| place.pair != cause[0].0.pair);
            trials.extend(others.map(|(place, _)| (*place, fix.clone())));
        }

        for (place, fix) in trials {
            let Placement { job, calibration } = &self.placements[place.pair];
            let runner = &mut self.runners[*job];
            runner.calibration.clone_from(calibration);
            let PairResult { baseline, findings, .. } = &mut self.result.pairs[place.pair];
            let finding = &mut findings[place.index];
            let trial = FixTrial { runner, baseline, finding, schedules_max: 0 }
                .apply_and_search(&fix)
                .await?;
            if trial.errors_of_pass().is_none() {
                // Left untried, its own first candidate would be advised as a likely fix.
                let is_advised = finding.remaining_candidates().next() == Some(&fix);
                finding.follow_up.refuted_fix = Some(fix.clone());
                finding.follow_up.fix = if is_advised && trial != Trial::Inapplicable {
                    FixResult::Tried(fix, trial)
                } else {
                    FixResult::Untried
                };
            }
        }
        Ok(())
    }

    /// Each job does the tasks of its own pairs, in this order.
    async fn perform(&mut self, tasks: &[(Task, &[Place])]) -> Fallible<()> {
        let Self { runners, result, placements, .. } = self;
        let mut shares = Vec::from_iter(runners.iter().map(|_| BTreeMap::new()));
        for (number, (pair, placement)) in result.pairs.iter_mut().zip(&*placements).enumerate() {
            shares[placement.job].insert(number, (pair, &placement.calibration));
        }

        let jobs = runners.iter_mut().zip(shares).map(async |(runner, mut pairs)| {
            for &(task, places) in tasks {
                for (done, place) in places.iter().enumerate() {
                    if let Some((pair, calibration)) = pairs.get_mut(&place.pair) {
                        runner
                            .testbed
                            .context
                            .set_status(format!(" ({done} of {} done)", places.len()));
                        runner.calibration.clone_from(calibration);
                        Box::pin(task.perform(
                            runner,
                            &mut pair.baseline,
                            &mut pair.findings[place.index],
                        ))
                        .await?;
                    }
                }
            }
            Ok(())
        });
        try_join_all(jobs).await.map(drop)
    }
}

impl Task {
    async fn perform<'a>(
        self,
        runner: &mut Runner<'a>,
        baseline: &mut Baseline<'a>,
        finding: &mut Finding,
    ) -> Fallible<()> {
        let context = runner.testbed.context;
        let schedules_max = match self {
            Self::SourceLines if finding.lock.is_some() => return Ok(()),
            Self::SourceLines => {
                context.progress("Finding the source lines");
                hook_trial::verify(runner, baseline).await?;
                let Finding { run, diagnosis, follow_up, .. } = finding;
                follow_up.sources =
                    source_probe::find(runner, &baseline.operations, run, &diagnosis.culprits)
                        .await?;
                return Ok(());
            }
            _ if !finding.follow_up.is_fix_pending => return Ok(()),
            Self::FullTrial => usize::MAX,
            // Without a deadline, the full trial is certain to follow.
            Self::ShortTrial
                if context.deadline().is_none()
                    || finding.follow_up.fix != FixResult::Abandoned =>
            {
                return Ok(());
            }
            Self::ShortTrial => SHORT_TRIAL_SCHEDULES,
        };

        context.progress("Trying a fix");
        let mut trial = FixTrial { runner, baseline, finding, schedules_max };
        let mut fix = match trial.run().await {
            Ok(fix) => fix,
            Err(Inconclusive { reason, .. }) => {
                context.notify(&format!("A fix could not be tried: {reason}"));
                runner.testbed.recover().await?;
                FixResult::Untried
            }
        };
        // A request that has expired fails with any fix.
        if matches!(&fix, FixResult::Tried(_, trial) if trial.errors_of_pass().is_none()) {
            for (_, operation) in baseline.operations.iter() {
                if expiry::check(runner, operation).await?.is_some() {
                    fix = FixResult::Untried;
                }
            }
        }

        finding.follow_up.is_fix_pending = self == Self::ShortTrial
            && matches!(fix, FixResult::Tried(_, Trial::Unfinished { .. }));
        finding.follow_up.fix = fix;
        Ok(())
    }
}
