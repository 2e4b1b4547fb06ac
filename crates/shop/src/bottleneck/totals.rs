//! The sums from which a bottleneck is named.

use enum_map::EnumMap;
use serde::{Deserialize, Serialize};
use tokio::time::Duration;

use crate::{
    order::receipt::Receipt,
    reason::{Failures, Reason},
    time::{Blocker, Part},
};

/// Sums over the purchases of one strategy. Times are in seconds.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Totals {
    pub purchases: f64,
    /// Purchases that found the lock held, or waited behind another purchase.
    pub contended: f64,
    pub retries: f64,
    pub time: EnumMap<Part, f64>,
    pub blocked: EnumMap<Blocker, f64>,
    pub gave_up: Failures,
    /// How often a lock was held, and for how long in all.
    pub holds: f64,
    pub hold_time: f64,
    /// How often the event loop lag was sampled, and the sum of the samples.
    pub lag_samples: f64,
    pub lag_time: f64,
}

impl Totals {
    /// Adds a purchase.
    pub fn record(&mut self, receipt: &Receipt) {
        self.purchases += 1.0;
        self.contended += f64::from(receipt.contended == Some(true));
        self.retries += f64::from(receipt.retries);
        for (part, time) in receipt.time.parts() {
            self.time[part] += time.as_secs_f64();
        }
        for (blocker, time) in receipt.blocked {
            self.blocked[blocker] += time.as_secs_f64();
        }
        if let Some(obstacle) = receipt.reason {
            self.gave_up[obstacle] += 1.0;
        }
        self.holds += f64::from(!receipt.hold.is_zero());
        self.hold_time += receipt.hold.as_secs_f64();
    }

    /// Adds a sample of how late a task ran that was ready.
    pub fn record_lag(&mut self, lag: Duration) {
        self.lag_samples += 1.0;
        self.lag_time += lag.as_secs_f64();
    }

    /// Adds other totals this many times. -1 subtracts them.
    pub fn add(&mut self, other: &Self, factor: f64) {
        for (sum, number) in self.numbers().zip(other.clone().numbers()) {
            *sum += factor * *number;
        }
    }

    /// Every sum, in a fixed order.
    pub fn numbers(&mut self) -> impl Iterator<Item = &mut f64> {
        let Self { purchases, contended, retries, time, blocked, gave_up, .. } = self;
        let Self { holds, hold_time, lag_samples, lag_time, .. } = self;
        [purchases, contended, retries, holds, hold_time, lag_samples, lag_time]
            .into_iter()
            .chain(time.values_mut())
            .chain(blocked.values_mut())
            .chain(gave_up.counts_mut())
    }

    /// The time of all purchases.
    #[must_use]
    pub fn duration(&self) -> f64 {
        self.time.values().sum()
    }

    /// The purchases that gave up on the lock, whether or not its holder was alive.
    pub(super) fn gave_up_on_lock(&self) -> f64 {
        self.gave_up[Reason::LockBusy] + self.gave_up[Reason::DeadHolder]
    }
}
