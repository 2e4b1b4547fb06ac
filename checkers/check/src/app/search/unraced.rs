//! Finds the pairs of recorded requests that could race, but that no recorded state lets both run.
//!
//! ```text
//! fill basket 1, buy basket 1, fill basket 2, buy basket 2
//!               ^ no basket 2 yet            ^ basket 1 is bought
//! ```

use std::collections::BTreeMap;

use crate::app::{
    project::operation_pair::OperationPair,
    results::recording_summary::{RecordingSummary, UnracedPair},
};

/// What the report says if a pair is valid from no state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum IfUnraced {
    /// It only counts the pair: one request probably needs the other.
    Count,
    Name,
    /// `--lockstep` would race such requests, and they change a common row.
    Gap,
}

struct Candidate {
    pair: UnracedPair,
    /// From how many states it is planned, and in how many of them it was invalid.
    planned: usize,
    invalid: usize,
}

/// By the sorted names of their requests.
#[derive(Default)]
pub(super) struct Candidates(BTreeMap<[String; 2], Candidate>);

impl Candidates {
    pub(super) fn plan(&mut self, operations: &OperationPair<'_>, rule: IfUnraced) {
        let Some(requests) = sorted_names(operations).filter(|_| rule != IfUnraced::Count) else {
            return;
        };
        let pair = UnracedPair { requests: requests.clone(), is_gap: rule == IfUnraced::Gap };
        self.0.entry(requests).or_insert(Candidate { pair, planned: 0, invalid: 0 }).planned += 1;
    }

    /// Counts a pair whose second request is refused in the state of its first, or names it if no
    /// other state is left.
    pub(super) fn note_invalid(
        &mut self,
        operations: &OperationPair<'_>,
        summary: &mut RecordingSummary,
    ) {
        summary.invalid_pairs += 1;
        let Some(candidate) = sorted_names(operations).and_then(|names| self.0.get_mut(&names))
        else {
            return;
        };
        candidate.invalid += 1;
        if candidate.invalid == candidate.planned {
            summary.invalid_pairs = summary.invalid_pairs.saturating_sub(candidate.planned);
            summary.unraced_pairs.push(candidate.pair.clone());
        }
    }
}

fn sorted_names(operations: &OperationPair<'_>) -> Option<[String; 2]> {
    let mut names = operations.names()?;
    names.sort();
    Some(names)
}
