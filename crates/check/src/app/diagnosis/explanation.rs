//! The anomalies that Locklab can name, and the fixes that it can try.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::app::model::{
    statement::{parsed::Label, reply::Conflict},
    step::StepIndex,
    verdict::Verdict,
};

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, strum::Display, strum::VariantArray)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Anomaly {
    #[strum(to_string = "Lost update")]
    LostUpdate,
    #[strum(to_string = "Check-then-act")]
    CheckThenAct,
    #[strum(to_string = "Write skew")]
    WriteSkew,
    #[strum(to_string = "Check of a missing row")]
    MissingRow,
    #[strum(to_string = "Read before the lock")]
    ReadBeforeLock,
    #[strum(to_string = "Lock released too early")]
    EarlyRelease,
    #[strum(to_string = "Expired lock")]
    ExpiredLock,
    #[strum(to_string = "Unchecked result")]
    UncheckedResult,
    #[strum(to_string = "Read-back")]
    ReadBack,
    #[strum(to_string = "Job before the commit")]
    JobBeforeCommit,
    #[strum(to_string = "Stale cache")]
    StaleCache,
    #[strum(to_string = "Lock order")]
    LockOrder,
    #[strum(to_string = "Gap lock")]
    GapLock,
    #[strum(to_string = "Lock upgrade")]
    LockUpgrade,
    #[strum(to_string = "Missing retry")]
    MissingRetry,
    #[strum(to_string = "Partial commit")]
    PartialCommit,
    #[strum(to_string = "Unrecognized repeat")]
    UnrecognizedRepeat,
    #[strum(to_string = "Swallowed error")]
    SwallowedError,
    #[strum(to_string = "Old snapshot")]
    OldSnapshot,
    #[strum(to_string = "Read skew")]
    ReadSkew,
    #[strum(to_string = "Interleaved writes")]
    InterleavedWrites,
    #[strum(to_string = "Handled conflict")]
    HandledConflict,
}

/// A fix that the proxies or the testbed can apply without changing the application.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Candidate {
    /// To the read with this label.
    ForUpdate(Label),
    UniqueIndex {
        table: String,
        columns: Vec<String>,
    },
    Serializable,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum FixResult {
    #[default]
    Untried,
    /// The trial has not ended yet.
    Pending,
    /// The check ended before the trial did.
    Abandoned,
    /// The last candidate that was tried.
    Tried(Candidate, Trial),
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Trial {
    /// No verdict remains. The operation that loses may now get these errors from the database.
    Verified {
        schedules: usize,
        errors: BTreeSet<Conflict>,
    },
    /// A schedule has another verdict, so it is unknown whether the finding is gone.
    Partial(Verdict),
    /// No schedule failed before the time or the budget ran out.
    Unfinished {
        schedules: usize,
    },
    StillFails,
    ChangesSerialRuns,
    /// The database rejected it.
    Inapplicable,
}

/// An anomaly, as it shows in one run.
#[derive(Debug, Clone)]
pub(crate) struct Explanation {
    pub anomaly: Anomaly,
    pub cause: String,
    pub advice: String,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// Further steps that a reader needs.
    pub context: Vec<StepIndex>,
    /// In the order in which they are tried.
    pub candidates: Vec<Candidate>,
}

impl Explanation {
    pub(super) fn new(
        anomaly: Anomaly,
        cause: impl Into<String>,
        advice: impl Into<String>,
    ) -> Self {
        let cause = cause.into();
        let advice = advice.into();
        Self {
            anomaly,
            cause,
            advice,
            culprits: Vec::new(),
            context: Vec::new(),
            candidates: Vec::new(),
        }
    }

    pub(super) fn at(mut self, culprits: &[StepIndex]) -> Self {
        self.culprits = culprits.to_vec();
        self.culprits.dedup();
        self
    }

    pub(super) fn beside(mut self, steps: impl IntoIterator<Item = StepIndex>) -> Self {
        self.context.extend(steps);
        self
    }

    pub(super) fn trying(mut self, candidates: impl IntoIterator<Item = Candidate>) -> Self {
        self.candidates.extend(candidates);
        self
    }
}
