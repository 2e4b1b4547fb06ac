//! Classifies a lock's result: correct, fenced, inconsistent, lost updates or oversold.

use serde::Serialize;

use locklab_shop::{stock::ledger::Tally, strategy::StrategyId};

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
    /// Classifies a product's totals. `None` if nothing was sold.
    #[must_use]
    pub fn of(tally: &Tally, ok: bool, has_refused: bool) -> Option<Self> {
        Some(match (tally.oversold(), tally.lost_updates()) {
            (1.., _) => Self::Oversold,
            (_, 1..) => Self::LostUpdates,
            _ if !ok => Self::Inconsistent,
            _ if tally.sold == 0 => return None,
            _ if has_refused => Self::StaleWriteRejected,
            _ => Self::NoOversell,
        })
    }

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

/// Whether a name, such as `naive, retry=fixed`, is that of a strategy that can oversell by design.
pub(crate) fn is_unsafe(name: &str) -> bool {
    let strategy = name.split(',').next().and_then(|it| it.parse::<StrategyId>().ok());
    strategy.is_some_and(|it| !it.definition().is_safe_on_many())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_worst_that_the_numbers_show_counts() {
        let of = |stock, sold, ok, has_refused| {
            LockOutcome::of(&Tally { initial: 2, stock, sold }, ok, has_refused)
        };
        assert_eq!(of(2, 0, true, false), None);
        assert_eq!(of(1, 1, true, false), Some(LockOutcome::NoOversell));
        assert_eq!(of(1, 1, true, true), Some(LockOutcome::StaleWriteRejected));
        assert_eq!(of(1, 1, false, true), Some(LockOutcome::Inconsistent));
        assert_eq!(of(1, 2, false, true), Some(LockOutcome::LostUpdates));
        assert_eq!(of(0, 3, false, true), Some(LockOutcome::Oversold));
    }
}
