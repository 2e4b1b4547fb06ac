//! What a report says about a recording.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RecordingSummary {
    /// Without static files, event streams and WebSockets.
    pub requests: usize,
    /// Those that changed something.
    pub writing: usize,
    /// Those between the first and the last with the same route and statements.
    pub merged: usize,
    /// Those that `--only` has not selected.
    pub filtered: usize,
    /// The names of the operations that replay.
    pub checked: Vec<String>,
    pub left_out: Vec<LeftOut>,
    /// The names of the requests that stopped working during the check.
    pub expired: BTreeSet<String>,
    /// The pairs of different requests in which one is refused in the state of the other.
    pub invalid_pairs: usize,
    /// The pairs that may race, but are valid from no recorded state. They do not count as invalid.
    pub unraced_pairs: Vec<UnracedPair>,
    /// The pairs of different requests that got no schedule.
    pub unreached_pairs: usize,
    /// The tables that only work in the background writes. They are not compared.
    pub background_tables: BTreeSet<String>,
    /// Why the recording is incomplete.
    pub failure: Option<String>,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct LeftOut {
    pub request: String,
    pub reason: String,
    pub count: usize,
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct UnracedPair {
    pub requests: [String; 2],
    pub is_gap: bool,
}

impl UnracedPair {
    pub(crate) fn name(&self) -> String {
        self.requests.join(" + ")
    }
}

impl RecordingSummary {
    pub(crate) fn unraced_gaps(&self) -> BTreeSet<String> {
        self.unraced_pairs.iter().filter(|pair| pair.is_gap).map(UnracedPair::name).collect()
    }

    pub(crate) fn leave_out(&mut self, request: &str, reason: &str) {
        match self
            .left_out
            .iter_mut()
            .find(|other| other.request == request && other.reason == reason)
        {
            Some(same) => same.count += 1,
            None => self.left_out.push(LeftOut {
                request: request.to_owned(),
                reason: reason.to_owned(),
                count: 1,
            }),
        }
    }
}
