//! The bounds on a machine's clock offset from the store, which make timestamps from different
//! machines comparable.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// The offset of the store's clock from a record's clock. Positive if the store is ahead.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, ToSchema)]
pub struct StoreClock {
    /// When these bounds became valid, in Unix microseconds on the store's clock.
    pub since_us: i64,
    /// The lower bound of the offset, in microseconds.
    pub least_us: i64,
    /// The upper bound of the offset, in microseconds.
    pub most_us: i64,
}

impl StoreClock {
    /// What holds wherever one of the two holds, for as long as both have held.
    #[must_use]
    pub fn or(self, other: Self) -> Self {
        Self {
            since_us: self.since_us.max(other.since_us),
            least_us: self.least_us.min(other.least_us),
            most_us: self.most_us.max(other.most_us),
        }
    }

    /// How far the bounds are apart, in microseconds.
    #[must_use]
    pub fn width_us(self) -> i64 {
        self.most_us.saturating_sub(self.least_us)
    }

    /// Between which times of the store, in microseconds, a time of this machine lies.
    #[must_use]
    pub fn bounds(self, at_ns: u64) -> (i64, i64) {
        let us = |ns: u64| i64::try_from(ns).unwrap_or(i64::MAX);
        let earliest = us(at_ns / 1_000);
        let latest = us(at_ns.div_ceil(1_000));
        (earliest.saturating_add(self.least_us), latest.saturating_add(self.most_us))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn union_widens_bounds_and_takes_the_later_start() {
        let one = StoreClock { since_us: 5, least_us: -3, most_us: 8 };
        let other = StoreClock { since_us: 9, least_us: -1, most_us: 12 };
        let both = StoreClock { since_us: 9, least_us: -3, most_us: 12 };
        assert_eq!((one.or(other), other.or(one)), (both, both));
    }
}
