//! The race window of a finding: the pauses of one actor that do its harm.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};

use crate::app::model::{plan::Pause, verdict::Verdict};

/// Where a window opens, as moving the pause has shown.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Window {
    /// The harm does not occur if the rival runs before this step.
    pub opener: Pause,
    /// The subjects of the harm that differ even then, and so have another cause.
    pub unaffected: BTreeSet<String>,
}

/// What went wrong in a schedule, without its values.
#[derive(Debug, Clone, Default)]
pub(crate) struct Symptoms {
    /// The subjects of each harm.
    pub harms: BTreeMap<Verdict, BTreeSet<String>>,
    /// The class of an unhandled error, and the constraint behind it.
    pub error: Option<String>,
}
