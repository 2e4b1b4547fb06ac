//! What a detector has found: the cause, its steps, and the fixes.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::app::model::{
    statement::{parsed::Label, reply::Conflict},
    step::StepIndex,
    verdict::Verdict,
};

/// The one change that the user should make. `report/advice_text.rs` has the words. Each variant
/// needs a case whose twin follows it.
#[derive(Debug, Clone, strum::IntoStaticStr, strum::VariantNames)]
pub(crate) enum Advice {
    AdvisoryLock,
    CallAfterWrite,
    CheckLockResult,
    CheckRowCount,
    CommitWithRecord,
    ComputeInUpsert,
    CounterRow,
    EnqueueAfterCommit,
    HandleBusyLock,
    HoldLockUntilCommit,
    IdempotencyKey,
    InsertAndRead,
    InsertBeforeCall { table: String },
    InsertOrRefuse,
    LockAcross { step: &'static str },
    LockCommonRow,
    LockFirst,
    LockInTransaction,
    LockRow { is_transaction: bool, joined_table: Option<String> },
    LockWhatChanges,
    OneSnapshot { is_one_commit: bool },
    OneTransaction,
    ReadCommitted,
    ReadUnderLock,
    RecordEventId,
    RedisScript,
    ReportFailure,
    RetryFromRead,
    RetryTransaction,
    RetryWatch,
    RowLockForLease,
    ScriptBeforeWork,
    ScriptForCheck,
    ScriptForLease,
    Serializable,
    SetIfAbsent,
    SortLocks,
    SortRows,
    StopAfterViolation,
    UniqueConstraint { table: String, columns: Vec<String> },
    UseReturning,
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
    /// No trial has come to its end.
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
        /// How many known schedules did not run.
        #[serde(default)]
        left: usize,
        #[serde(default)]
        errors: BTreeSet<Conflict>,
    },
    StillFails,
    ChangesSerialRuns,
    /// The database rejected it.
    Inapplicable,
}

impl FixResult {
    pub(crate) fn verified(&self) -> Option<&Candidate> {
        match self {
            Self::Tried(candidate, Trial::Verified { .. }) => Some(candidate),
            _ => None,
        }
    }
}

impl Trial {
    /// The errors of the operation that loses, unless a schedule has failed.
    pub(crate) fn errors_of_pass(&self) -> Option<&BTreeSet<Conflict>> {
        match self {
            Self::Verified { errors, .. } | Self::Unfinished { errors, .. } => Some(errors),
            _ => None,
        }
    }
}

/// An anomaly, as it shows in one run.
#[derive(Debug, Clone)]
pub(crate) struct Explanation {
    pub cause: String,
    /// `None` if no tested advice fits.
    pub advice: Option<Advice>,
    /// The steps whose source lines matter.
    pub culprits: Vec<StepIndex>,
    /// Further steps that a reader needs.
    pub context: Vec<StepIndex>,
    /// In the order in which they are tried.
    pub candidates: Vec<Candidate>,
    /// Whether the cause is an abort or a wait, which no cycle of reads and writes shows.
    pub(super) hides_cycle: bool,
}

impl Explanation {
    pub(super) fn new(cause: impl Into<String>, advice: impl Into<Option<Advice>>) -> Self {
        Self {
            cause: cause.into(),
            advice: advice.into(),
            culprits: Vec::new(),
            context: Vec::new(),
            candidates: Vec::new(),
            hides_cycle: false,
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
