//! What is wrong with a run.

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        ambiguity::Ambiguity,
        comparison::{record::Source, record_diff::RecordDiff},
        references::Reference,
    },
    model::{ids::Role, plan::Plan, verdict::Verdict},
};

/// The differences of a run that have one verdict.
#[derive(Debug, Clone)]
pub(crate) struct Harm {
    pub verdict: Verdict,
    pub differences: Vec<RecordDiff>,
    /// The serial order that the differences are relative to, and which operations succeed in it.
    pub nearest: Plan,
    pub serial_successes: BTreeSet<Role>,
    /// Present if only the user can tell whether it is a race.
    pub ambiguity: Option<Ambiguity>,
}

impl Harm {
    pub(super) fn new(verdict: Verdict, differences: Vec<RecordDiff>, nearest: &Reference) -> Self {
        let serial_successes = nearest.succeeded().clone();
        Self {
            verdict,
            differences,
            nearest: nearest.plan.clone(),
            serial_successes,
            ambiguity: None,
        }
    }

    /// Whether only a word in a successful response suggests it, which is too little for `--strict`.
    /// Case: `possible-batch`.
    pub(crate) fn is_guess(&self) -> bool {
        self.ambiguity == Some(Ambiguity::SplitWork { has_error_status: false })
    }

    pub(crate) fn needs_answer(&self) -> bool {
        self.ambiguity.as_ref().is_some_and(Ambiguity::needs_answer)
    }

    /// What differs, as values of `--ignore`.
    pub(crate) fn subjects(&self) -> BTreeSet<String> {
        let named = self.differences.iter().filter(|it| it.source != Source::Reply);
        named.flat_map(RecordDiff::subjects).collect()
    }

    /// Whether the harm of another run has the same verdict, and shares a subject with this one.
    pub(crate) fn recurs_in(&self, other: &Self) -> bool {
        let subjects = self.subjects();
        other.verdict == self.verdict
            && (subjects.is_empty() || !other.subjects().is_disjoint(&subjects))
    }

    /// Whether these earlier harms include all of this one.
    pub(crate) fn is_covered_by<'a>(&self, earlier: impl Iterator<Item = &'a Self>) -> bool {
        // A plain warning must not hide a possible race, nor a guess what does not pass.
        let is_same = |it: &&Self| {
            it.verdict == self.verdict
                && (self.ambiguity.is_none() || it.ambiguity.is_some())
                && (self.is_guess() || !it.is_guess())
                && (!self.needs_answer() || it.needs_answer())
        };
        let same: Vec<&Self> = earlier.filter(is_same).collect();
        let known: BTreeSet<String> = same.iter().flat_map(|it| it.subjects()).collect();
        let is_known = |it: &String| {
            known.contains(it)
                || it.rsplit_once('.').is_some_and(|(table, _)| known.contains(table))
        };
        !same.is_empty() && self.subjects().iter().all(is_known)
    }
}
