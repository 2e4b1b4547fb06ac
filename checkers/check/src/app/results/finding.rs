//! A confirmed harm, with its run and its diagnosis.

use serde::{Deserialize, Serialize};

use crate::app::{
    diagnosis::{
        analysis::{self, Diagnosis},
        explanation::{Candidate, FixResult},
        fingerprint,
        lock_faults::LockDiagnosis,
        source_lines::SourceLines,
    },
    judge::{
        baseline::Baseline,
        harm::Harm,
        impact::{Impact, Tier},
        outcome::Run,
        suspects::Known,
    },
    model::verdict::{Severity, Verdict},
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
    /// The route or the name of the operation whose step opens the race window.
    pub victim: Option<String>,
    pub follow_up: FollowUp,
    /// Present if an experiment on a Redis lock has found it.
    pub lock: Option<LockDiagnosis>,
}

impl Finding {
    /// The fixes that can be tried, without those that an earlier trial has passed over.
    pub(crate) fn remaining_candidates(&self) -> impl Iterator<Item = &Candidate> {
        let all = self.diagnosis.explanation.iter().flat_map(|explanation| &explanation.candidates);
        all.skip_while(|candidate| matches!(&self.follow_up.fix, FixResult::Tried(best, _) if best != *candidate))
    }

    /// Identifies it within its pair.
    pub(crate) fn id(&self) -> (Verdict, usize) {
        (self.harm.verdict, self.schedule_number)
    }

    /// Lower values come first in a report.
    pub(super) fn rank(&self) -> impl Ord + use<> {
        let impact = Impact::of_harm(&self.harm, &self.run.outcome.succeeded);
        let is_plain_warning = self.severity == Severity::Warning && self.harm.ambiguity.is_none();
        (self.severity, is_plain_warning, Tier::of(&self.harm), impact, self.harm.verdict)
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
                &analysis::diagnose(harm, run, baseline, None),
                baseline,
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
    /// The verified fix of a finding with the same read, if this pair does not pass with it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub refuted_fix: Option<Candidate>,
    /// Whether a further trial may change `fix`.
    #[serde(skip)]
    pub is_fix_pending: bool,
}
