//! The pairs of a recording that should have raced and did not, and which of them are accepted.

use std::collections::BTreeSet;

use crate::app::{
    model::coverage::Shard, project::accepted::AcceptedGap, results::check_result::CheckResult,
};

pub(crate) struct UnracedGap<'a> {
    pub requests: &'a [String; 2],
    /// They identify its entry, because the names of requests depend on their order.
    pub routes: BTreeSet<String>,
    pub entry: Option<&'a AcceptedGap>,
    pub is_accepted: bool,
}

impl UnracedGap<'_> {
    pub(crate) fn title(&self) -> String {
        format!("{} never raced.", self.requests.join(" + "))
    }
}

impl CheckResult<'_> {
    pub(crate) fn unraced_gaps(&self) -> Vec<UnracedGap<'_>> {
        let project = self.project;
        let pairs = self.recording.iter().flat_map(|recording| &recording.unraced_pairs);
        let mut gaps = Vec::new();
        for requests in pairs.filter(|pair| pair.is_gap).map(|pair| &pair.requests) {
            let named = project.operations().iter().filter(|operation| {
                operation.name.as_ref().is_some_and(|name| requests.contains(name))
            });
            let routes = named.filter_map(|it| it.route()).map(str::to_owned).collect();
            let entry = project.accepted.gaps.iter().find(|entry| entry.operations == routes);
            let is_accepted = entry.is_some() || project.accepts_all;
            gaps.push(UnracedGap { requests, routes, entry, is_accepted });
        }
        gaps
    }

    /// The accepted gaps of recorded routes that a complete check does not have.
    pub(crate) fn outdated_gaps(&self) -> Vec<&AcceptedGap> {
        let project = self.project;
        let is_complete = self.aborted.is_none()
            && project.shard == Shard::WHOLE
            && self.recording.as_ref().is_some_and(|it| {
                it.failure.is_none() && it.unreached_pairs == 0 && it.filtered == 0
            });
        let gaps = self.unraced_gaps();
        let is_outdated = |entry: &&AcceptedGap| {
            self.pairs.iter().any(|pair| pair.baseline.operations.routes() == entry.operations)
                && gaps.iter().all(|gap| gap.routes != entry.operations)
        };
        project.accepted.gaps.iter().filter(|_| is_complete).filter(is_outdated).collect()
    }
}
