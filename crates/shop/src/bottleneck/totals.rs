//! The sums from which the findings of a run are made.

use enum_map::EnumMap;
use serde::{Deserialize, Serialize};
use tokio::time::Duration;

use crate::{
    order::{Order, receipt::Receipt},
    outcome::Violation,
    reason::{FAILED_SHARE_MAX, Failures, Reason},
    time::{Blocker, Part},
};
use locklab_locks::wait::RetryPolicy;

/// Sums over the requests of one strategy. Times are in seconds.
#[derive(Debug, Clone, Default, PartialEq, Serialize, Deserialize)]
pub struct Totals {
    /// The purchases, and the requests that were rejected.
    pub requests: f64,
    pub failures: Failures,
    /// The sums of the requests' parameters, from which a change starts.
    pub policies: EnumMap<RetryPolicy, f64>,
    pub wait: f64,
    pub max_retries: f64,
    pub ttl: f64,
    pub delay: f64,
    pub unsorted_carts: f64,
    /// Requests with a fault, a mistake or extensions.
    pub lock_specific: f64,

    pub purchases: f64,
    /// Purchases that found the lock held, waited behind another, or met a version conflict.
    pub contended: f64,
    pub retries: f64,
    pub time: EnumMap<Part, f64>,
    pub blocked: EnumMap<Blocker, f64>,
    /// Carts that a database rolled back, or whose lease expired, while they waited for a lock.
    pub deadlocked: f64,
    /// Purchases whose lease expired later than that.
    pub expired: f64,
    /// How often a lock was held, and for how long in all.
    pub holds: f64,
    pub hold_time: f64,
    /// How often the event loop lag was sampled, and the sum of the samples.
    pub lag_samples: f64,
    pub lag_time: f64,
}

impl Totals {
    /// Adds an order that has ended.
    pub fn record(&mut self, order: &Order, receipt: &Receipt) {
        self.record_request(order, receipt.reason);
        if receipt.is_new_purchase() {
            self.record_purchase(receipt);
        }
    }

    fn record_request(&mut self, order: &Order, reason: Option<Reason>) {
        self.requests += 1.0;
        if let Some(reason) = reason {
            self.failures[reason] += 1.0;
        }
        self.policies[order.patience.policy] += 1.0;
        self.wait += order.patience.wait.as_secs_f64();
        self.max_retries += f64::from(order.patience.max_retries);
        self.ttl += order.ttl.as_secs_f64();
        self.delay += order.delay.as_secs_f64();
        self.unsorted_carts += f64::from(!order.items.is_sorted_by_key(|item| &item.product));
        self.lock_specific += f64::from(order.needs_own_leases());
    }

    fn record_purchase(&mut self, receipt: &Receipt) {
        self.purchases += 1.0;
        let has_conflict = receipt.retries > 0 || receipt.reason == Some(Reason::Conflict);
        self.contended += f64::from(receipt.contended.unwrap_or(has_conflict));
        self.retries += f64::from(receipt.retries);
        for (part, time) in receipt.time.parts() {
            self.time[part] += time.as_secs_f64();
        }
        for (blocker, time) in receipt.blocked {
            self.blocked[blocker] += time.as_secs_f64();
        }
        let has_expired_waiting = receipt.violation == Some(Violation::Acquire);
        self.deadlocked += f64::from(receipt.has_deadlocked || has_expired_waiting);
        self.expired += f64::from(receipt.violation.is_some() && !has_expired_waiting);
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
        let Self {
            requests,
            failures,
            policies,
            wait,
            max_retries,
            ttl,
            delay,
            unsorted_carts,
            lock_specific,
            purchases,
            contended,
            retries,
            time,
            blocked,
            deadlocked,
            expired,
            holds,
            hold_time,
            lag_samples,
            lag_time,
        } = self;
        [requests, wait, max_retries, ttl, delay, unsorted_carts, lock_specific]
            .into_iter()
            .chain([purchases, contended, retries, deadlocked, expired, holds, hold_time])
            .chain([lag_samples, lag_time])
            .chain(failures.counts_mut())
            .chain(policies.values_mut())
            .chain(time.values_mut())
            .chain(blocked.values_mut())
    }

    /// The time of all purchases.
    #[must_use]
    pub fn duration(&self) -> f64 {
        self.time.values().sum()
    }

    /// Whether too many requests failed for a healthy run.
    #[must_use]
    pub fn is_failing(&self) -> bool {
        self.is_common(self.failures.total())
    }

    pub(super) fn is_common(&self, count: f64) -> bool {
        count > FAILED_SHARE_MAX * self.requests
    }

    /// A sum per request.
    pub(super) fn mean(&self, sum: f64) -> f64 {
        sum / self.requests.max(1.0)
    }
}
