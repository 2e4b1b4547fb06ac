//! A confirmed harm, with its run and its diagnosis.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::{
        analysis::{self, Diagnosis},
        explanation::{Candidate, FixResult},
        fingerprint,
        source_files::SourceLine,
        source_lines::SourceLines,
    },
    judge::{
        baseline::Baseline,
        harm::Harm,
        impact::{Impact, Tier},
        outcome::Run,
        suspects::Known,
    },
    model::{
        statement::parsed::Label,
        verdict::{Severity, Verdict},
    },
    project::accepted::Fingerprint,
};

#[derive(Clone)]
pub(crate) struct Finding {
    pub harm: Harm,
    pub severity: Severity,
    pub run: Run,
    /// How many schedules had run when it was found.
    pub schedule_number: usize,
    pub diagnosis: Diagnosis,
    pub fingerprint: Fingerprint,
    pub follow_up: FollowUp,
}

impl Finding {
    /// The fixes that can be tried, without those that an earlier trial has passed over.
    pub(crate) fn remaining_candidates(&self) -> impl Iterator<Item = &Candidate> {
        let all = self.diagnosis.explanation.iter().flat_map(|explanation| &explanation.candidates);
        all.skip_while(|candidate| matches!(&self.follow_up.fix, FixResult::Tried(best, _) if best != *candidate))
    }

    /// Lower values come first in a report.
    pub(super) fn rank(&self) -> (Severity, Tier, Impact, Verdict) {
        let impact = Impact::of_harm(&self.harm, &self.run.outcome.succeeded);
        (self.severity, Tier::of(&self.harm), impact, self.harm.verdict)
    }

    /// Whether the same statements conflict in both. Equal statements on other lines are two causes.
    pub(super) fn has_cause_of(&self, other: &Self) -> bool {
        let [own, rival] = [self, other].map(|finding| {
            let steps = finding.diagnosis.conflicting_steps().into_iter();
            let line = |step| finding.follow_up.sources.of(&finding.run, step).into_iter().next();
            steps
                .map(|step| (finding.run.steps[step].statement.label(), line(step)))
                .collect::<Vec<_>>()
        });
        let labels = |steps: &[(Label, Option<SourceLine>)]| {
            steps.iter().map(|(label, _)| *label).collect::<BTreeSet<_>>()
        };
        let is_elsewhere = |(label, line): &(Label, Option<SourceLine>)| {
            let mut lines =
                rival.iter().filter(|(other, line)| other == label && line.is_some()).peekable();
            line.is_some() && lines.peek().is_some() && lines.all(|(_, other)| other != line)
        };
        let is_explained =
            self.diagnosis.explanation.is_some() && other.diagnosis.explanation.is_some();
        // Without source lines, a common helper's statements say little about the cause.
        let has_lines = own.iter().chain(&rival).any(|(_, line)| line.is_some());
        let is_one_pair = self.fingerprint.operations == other.fingerprint.operations;
        let [own_harm, rival_harm] = [self, other].map(|finding| {
            BTreeSet::from_iter(finding.harm.differences.iter().map(|difference| &difference.name))
        });
        is_explained
            && (has_lines || is_one_pair || own_harm == rival_harm)
            && self.harm.verdict == other.harm.verdict
            && labels(&own) == labels(&rival)
            && !own.iter().any(is_elsewhere)
    }
}

/// An accepted finding includes only what its entry would, so that it hides no other race in the
/// same columns.
impl Known for Vec<Finding> {
    fn includes(&self, harm: &Harm, run: &Run, baseline: &Baseline<'_>) -> bool {
        let (accepted, others): (Vec<&Finding>, Vec<&Finding>) =
            self.iter().partition(|finding| finding.severity == Severity::Accepted);
        if harm.is_covered_by(others.into_iter().map(|finding| &finding.harm)) {
            return true;
        }
        !accepted.is_empty() && {
            let fingerprint = fingerprint::of(
                harm,
                run,
                &analysis::diagnose(harm, run, baseline),
                &baseline.operations,
            );
            let has_entry =
                |it: &Fingerprint| baseline.operations.project.accepted_entry(it).is_some();
            let mut known = accepted.iter().map(|finding| &finding.fingerprint);
            known
                .any(|own| own.covers(&fingerprint) && (has_entry(&fingerprint) || !has_entry(own)))
        }
    }
}

/// What further runs have shown about a finding.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FollowUp {
    /// The statement after the latest pause that does the same harm.
    pub window_end: Option<String>,
    pub sources: SourceLines,
    pub fix: FixResult,
    /// Whether a further trial may change `fix`.
    #[serde(skip)]
    pub is_fix_pending: bool,
}
