//! Finds the source lines of the findings, and then tries their fixes.

use std::collections::BTreeMap;

use futures_util::future::try_join_all;

use crate::{
    app::{
        diagnosis::explanation::FixResult,
        model::verdict::Severity,
        results::{
            check_result::{CheckResult, Place},
            finding::Finding,
            pair_result::PairResult,
        },
        search::{
            fix_trial::FixTrial,
            pairs::{Check, Placement},
            source_probe,
        },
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

    /// Each job probes the findings of its own pairs.
    async fn find_source_lines(&mut self, places: &[Place]) -> Fallible<()> {
        let Self { context, runners, result, placements, .. } = self;
        let mut shares = Vec::from_iter(runners.iter().map(|_| BTreeMap::new()));
        for (number, (pair, placement)) in result.pairs.iter_mut().zip(&*placements).enumerate() {
            shares[placement.job].insert(number, (pair, &placement.calibration));
        }
        let probes = runners.iter_mut().zip(shares).map(async |(runner, mut pairs)| {
            for place in places {
                let Some((PairResult { baseline, findings, .. }, calibration)) =
                    pairs.get_mut(&place.pair)
                else {
                    continue;
                };
                context.progress("Finding the source lines");
                let Finding { run, diagnosis, follow_up, .. } = &mut findings[place.index];
                runner.calibration.clone_from(calibration);
                follow_up.sources =
                    source_probe::find(runner, &baseline.operations, run, &diagnosis.culprits)
                        .await?;
            }
            Ok(())
        });
        try_join_all(probes).await.map(drop)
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
            let Placement { job, calibration } = &self.placements[pair];
            let runner = &mut self.runners[*job];
            runner.calibration.clone_from(calibration);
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
