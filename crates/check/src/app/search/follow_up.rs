//! Finds the source lines of the findings, and then tries their fixes.

use crate::{
    app::{
        diagnosis::explanation::FixResult,
        model::verdict::Severity,
        results::{
            check_result::{CheckResult, Place},
            finding::Finding,
            pair_result::PairResult,
        },
        search::{fix_trial::FixTrial, pairs::Check, source_probe},
    },
    engine::inconclusive::Fallible,
};

/// The most findings that get source lines, and a trial of their fix.
const LOCATED_MAX: usize = 30;
const TRIED_MAX: usize = 5;

impl Check<'_> {
    /// `preview` is called before each trial. What the time does not allow stays undone.
    pub(crate) async fn follow_up(&mut self, preview: &dyn Fn(&CheckResult<'_>)) -> Fallible<()> {
        let context = self.context;
        context.set_status(String::new());
        let places = self.places_to_locate();
        match context.within_time(Box::pin(self.find_source_lines(&places))).await {
            Some(located) => located?,
            None if places.is_empty() => {}
            None => context.notify(
                "The time was up before every finding had its source lines. Raise --time to get them.",
            ),
        }
        context.within_time(Box::pin(self.try_fixes(preview))).await.unwrap_or(Ok(()))
    }

    fn places_to_locate(&self) -> Vec<Place> {
        let causes = self.result.causes();
        // One finding of each cause comes first.
        let members = causes
            .iter()
            .flat_map(|cause| cause.iter().enumerate())
            .filter(|(_, (_, finding))| finding.severity != Severity::Note);
        let mut places: Vec<(usize, Place)> =
            members.map(|(rank, (place, _))| (rank, *place)).collect();
        places.sort_by_key(|(rank, _)| *rank);
        places.into_iter().take(LOCATED_MAX).map(|(_, place)| place).collect()
    }

    async fn find_source_lines(&mut self, places: &[Place]) -> Fallible<()> {
        for &Place { pair, index } in places {
            self.context.progress("Finding the source lines");
            let PairResult { baseline, findings, .. } = &mut self.result.pairs[pair];
            let Finding { run, diagnosis, follow_up, .. } = &mut findings[index];
            let runner = self.placements[pair].runner(&mut self.runners);
            follow_up.sources =
                source_probe::find(runner, &baseline.operations, run, &diagnosis.culprits).await?;
        }
        Ok(())
    }

    async fn try_fixes(&mut self, preview: &dyn Fn(&CheckResult<'_>)) -> Fallible<()> {
        let has_candidate = |finding: &Finding| {
            finding
                .diagnosis
                .explanation
                .as_ref()
                .is_some_and(|explanation| !explanation.candidates.is_empty())
        };
        let causes = self
            .result
            .causes()
            .into_iter()
            .map(|cause| cause[0])
            .filter(|_| self.context.project.replay.is_none());
        let places: Vec<Place> = causes
            .take(TRIED_MAX)
            .filter(|(_, finding)| has_candidate(finding))
            .map(|(place, _)| place)
            .collect();
        for &Place { pair, index } in &places {
            self.result.pairs[pair].findings[index].follow_up.fix = FixResult::Pending;
        }
        for Place { pair, index } in places {
            preview(self.result());
            self.context.progress("Trying a fix");
            let PairResult { baseline, findings, .. } = &mut self.result.pairs[pair];
            let runner = self.placements[pair].runner(&mut self.runners);
            let fix = FixTrial { runner, baseline, finding: &findings[index] }.run().await?;
            findings[index].follow_up.fix = fix;
        }
        Ok(())
    }

    pub(crate) fn abandon_fixes(&mut self) {
        let findings = self.result.pairs.iter_mut().flat_map(|pair| &mut pair.findings);
        findings
            .filter(|finding| finding.follow_up.fix == FixResult::Pending)
            .for_each(|finding| finding.follow_up.fix = FixResult::Abandoned);
    }
}
