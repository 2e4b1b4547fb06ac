//! Which recorded requests have stopped working, and when the others were last checked.

use std::collections::{BTreeMap, BTreeSet};

use tokio::time::Instant;

use crate::app::{model::statement::parsed::Label, project::recorded_request::CheckpointId};

#[derive(Debug, Clone)]
pub(crate) struct Expiry {
    pub request: String,
    pub reason: String,
}

/// The statements and the status of a request in one state.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct RequestPath {
    pub request: Option<String>,
    pub state: Option<CheckpointId>,
    pub status: Option<u16>,
    pub labels: BTreeSet<Label>,
}

#[derive(Default)]
pub(crate) struct Expiries {
    /// By the name of the request.
    pub expired: BTreeMap<String, Expiry>,
    /// When each unusual path last led to a check.
    pub checked: BTreeMap<RequestPath, Instant>,
}
