//! Why a request failed. A request that has no reason bought, or found too little stock.

use std::{
    fmt,
    ops::{Index, IndexMut},
};

use enum_map::{Enum, EnumMap};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr};
use utoipa::ToSchema;

/// A run in which a larger share of the requests fail is not healthy.
pub const FAILED_SHARE_MAX: f64 = 0.01;

/// Why a request failed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
#[derive(Enum, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Reason {
    /// Another purchase had the lock or the row.
    LockBusy,
    /// A crashed purchase of this process had the lock.
    DeadHolder,
    /// A version conflict, or a serialization failure.
    Conflict,
    /// The database rolled the purchase back to end a deadlock.
    Deadlock,
    /// The lease expired, or was lost, before the write.
    LeaseExpired,
    /// The data store had seen a newer fencing token, although the lease had not expired.
    StaleToken,
    /// No connection was free.
    Pool,
    /// The product's queue was too long.
    QueueFull,
    /// Locklab was at one of its own limits, or was shutting down.
    Rejected,
    /// A backend was down, did not reply, or rejected a command.
    BackendError,
    /// The product was reset during the purchase.
    Reset,
    /// The data store does not have the product.
    NotFound,
    /// The product has been sold with SKIP LOCKED, and this strategy needs it reset.
    NeedsReset,
    /// The idempotency key belongs to a running purchase, or to a different one.
    IdempotencyKey,
    /// An injected fault simulated a crash.
    Crashed,
    /// A bug in Locklab or in a custom strategy.
    Internal,
    /// The client stopped waiting, as at the end of a load test. This does not count as a failure.
    Disconnected,
}

impl Reason {
    /// Its value in JSON and in metrics.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    /// Its name in a list of counts.
    #[must_use]
    pub fn words(self) -> &'static str {
        match self {
            Self::LockBusy => "lock busy",
            Self::DeadHolder => "behind a dead holder",
            Self::Conflict => "in conflict",
            Self::Deadlock => "deadlocked",
            Self::LeaseExpired => "lease expired",
            Self::StaleToken => "stale fencing token",
            Self::Pool => "pool timeout",
            Self::QueueFull => "queue full",
            Self::Rejected => "rejected by Locklab",
            Self::BackendError => "backend error",
            Self::Reset => "product reset",
            Self::NotFound => "product not found",
            Self::NeedsReset => "product needs a reset",
            Self::IdempotencyKey => "idempotency key in use",
            Self::Crashed => "injected crash",
            Self::Internal => "internal error",
            Self::Disconnected => "client disconnected",
        }
    }
}

/// How many requests ended for each reason. It is displayed as "5 lock busy, 2 lease expired".
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize)]
pub struct Failures(EnumMap<Reason, f64>);

impl Failures {
    fn failed(&self) -> impl Iterator<Item = (Reason, f64)> {
        let all = self.0.iter().map(|(reason, count)| (reason, *count));
        all.filter(|(reason, count)| *reason != Reason::Disconnected && *count > 0.0)
    }

    /// How many requests failed.
    #[must_use]
    pub fn total(&self) -> f64 {
        // An empty sum of floats is -0.
        self.failed().fold(0.0, |sum, (_, count)| sum + count)
    }

    /// The reasons for which any request failed, the most frequent first.
    #[must_use]
    pub fn ranked(&self) -> Vec<(Reason, f64)> {
        let mut ranked = Vec::from_iter(self.failed());
        ranked.sort_by(|one, other| other.1.total_cmp(&one.1));
        ranked
    }

    pub(crate) fn counts_mut(&mut self) -> impl Iterator<Item = &mut f64> {
        self.0.values_mut()
    }
}

impl FromIterator<Reason> for Failures {
    fn from_iter<I: IntoIterator<Item = Reason>>(reasons: I) -> Self {
        let mut failures = Self::default();
        reasons.into_iter().for_each(|reason| failures[reason] += 1.0);
        failures
    }
}

impl Index<Reason> for Failures {
    type Output = f64;

    fn index(&self, reason: Reason) -> &f64 {
        &self.0[reason]
    }
}

impl IndexMut<Reason> for Failures {
    fn index_mut(&mut self, reason: Reason) -> &mut f64 {
        &mut self.0[reason]
    }
}

impl fmt::Display for Failures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counts = self.ranked().into_iter().map(|(it, count)| format!("{count} {}", it.words()));
        f.write_str(&Vec::from_iter(counts).join(", "))
    }
}

#[cfg(test)]
mod tests {
    use super::{Reason::*, *};

    #[test]
    fn the_most_frequent_reason_is_first_and_a_disconnect_is_no_failure() {
        let failures = Failures::from_iter([LockBusy, Deadlock, Disconnected, Deadlock]);
        assert_eq!(failures.total(), 3.0);
        assert_eq!(failures.to_string(), "2 deadlocked, 1 lock busy");
    }
}
