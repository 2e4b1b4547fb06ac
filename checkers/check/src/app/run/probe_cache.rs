//! What earlier searches for source lines have shown, so that later ones need fewer runs.

use std::collections::{BTreeMap, BTreeSet};

use crate::app::model::{stack::Stack, statement::parsed::Label};

/// Identifies a place in the code by the statements that lead to it.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct CodePath {
    pub operation: Option<String>,
    pub buyer: u8,
    pub labels: Vec<Label>,
}

#[derive(Default)]
pub(crate) struct ProbeCache {
    /// Whether a hook in the application has ever answered. `None` until one was asked.
    pub has_hook: Option<bool>,
    /// The names of the pairs that have run since the hooks were loaded.
    pub warm_pairs: BTreeSet<String>,
    /// What an injected error has printed.
    pub rejections: BTreeMap<CodePath, Option<Stack>>,
}
