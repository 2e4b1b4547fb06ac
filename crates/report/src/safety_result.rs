//! A lock's result: correct, fenced, inconsistent, lost updates or oversold.

use serde::Serialize;

/// A lock's result, according to the recorded evidence. This is independent of the check result: if
/// a demonstration expects an oversell and gets one, its check passes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LockOutcome {
    /// Every unit was sold once, and every sale is accounted for.
    #[serde(rename = "sold_exactly")]
    NoOversell,
    /// A stale write was rejected, and every unit was sold once.
    #[serde(rename = "refused_late_write")]
    StaleWriteRejected,
    /// The audit found another inconsistency.
    #[serde(rename = "sold_wrongly")]
    Inconsistent,
    /// A write overwrote a sale, so that the stock still has a unit that was sold.
    LostUpdates,
    /// More units were sold than were on sale.
    #[serde(rename = "sold_twice")]
    Oversold,
}

impl LockOutcome {
    /// The label of this result.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::NoOversell => "no oversell",
            Self::StaleWriteRejected => "stale write rejected",
            Self::Inconsistent => "inconsistent",
            Self::LostUpdates => "lost updates",
            Self::Oversold => "oversold",
        }
    }

    /// Whether every unit was sold only once.
    #[must_use]
    pub fn is_right(self) -> bool {
        self <= Self::StaleWriteRejected
    }
}
