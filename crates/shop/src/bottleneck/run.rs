//! A run's measurements, and the figures that follow from them. Times are in seconds.

use enum_map::EnumMap;

use super::totals::Totals;
use crate::{
    reason::Reason,
    registry::Definition,
    strategy::Exclusion,
    time::{Blocker, Part},
};
use locklab_locks::wait::RetryPolicy;

/// A lock that this share of the purchases find held is saturated.
const SATURATED_SHARE: f64 = 0.9;
/// An optimistic purchase needs a backoff of up to this many attempts, to get clear of its rivals.
pub(super) const BACKOFF_ATTEMPTS: f64 = 4.0;

/// What only the load generator knows. It can add a finding about the generator, or about the machine
/// that the generator shares with the purchases.
#[derive(Debug, Clone, Default)]
pub struct Generator {
    /// The purchases per second that were offered, if clients arrived independently.
    pub rate: Option<f64>,
    /// How many purchases the generator could have in flight.
    pub clients_max: Option<f64>,
    /// The arrivals that it dropped at that limit.
    pub dropped: f64,
    /// The share of all cores that the rate would need without retries, from the measured CPU time.
    pub cpu_demand: Option<f64>,
}

#[derive(Clone, Copy)]
pub(super) struct Run<'a> {
    pub(super) strategy: &'a Definition,
    pub(super) totals: &'a Totals,
    pub(super) generator: &'a Generator,
}

/// A quotient that is 0 if nothing was counted.
pub(super) fn ratio(sum: f64, count: f64) -> f64 {
    if count > 0.0 { sum / count } else { 0.0 }
}

impl Run<'_> {
    pub(super) fn checks_versions(self) -> bool {
        self.strategy.exclusion == Exclusion::Version
    }

    pub(super) fn attempts(self) -> f64 {
        self.totals.purchases + self.totals.retries
    }

    pub(super) fn lag(self) -> f64 {
        ratio(self.totals.lag_time, self.totals.lag_samples)
    }

    /// How many holds there were. Without any, how many attempts reached the backend.
    fn services(self) -> f64 {
        let Totals { holds, failures, .. } = self.totals;
        match *holds > 0.0 {
            true => *holds,
            false => self.attempts() - failures[Reason::Pool],
        }
    }

    /// The mean time of a hold, or of an attempt that needs no lock.
    pub(super) fn service_time(self) -> f64 {
        let Totals { time, holds, hold_time, .. } = self.totals;
        let sum = if *holds > 0.0 { *hold_time } else { time[Part::Backend] + time[Part::Work] };
        ratio(sum, self.services())
    }

    /// Like [`Self::service_time`], but at least the work, which a failed purchase may not finish.
    pub(super) fn full_hold(self) -> f64 {
        self.service_time().max(self.totals.mean(self.totals.delay))
    }

    /// How much of [`Self::service_time`] was work.
    pub(super) fn service_work(self) -> f64 {
        ratio(self.totals.time[Part::Work], self.services()).min(self.service_time())
    }

    /// How much of [`Self::service_time`] was event loop lag, which delays the end of the work, and
    /// each reply. A hold does not include the request for the lock.
    pub(super) fn service_lag(self) -> f64 {
        let replies = self
            .strategy
            .round_trips_needed
            .saturating_sub((self.totals.holds > 0.0).into())
            .max(1);
        let work = self.service_work();
        self.lag().min(work) + (self.lag() * f64::from(replies)).min(self.service_time() - work)
    }

    /// The time of all purchases, by what they waited for. Three kinds of time move to their cause:
    /// lag within round trips, waits behind a slow backend, and attempts that were wasted.
    pub(super) fn waits(self) -> EnumMap<Part, f64> {
        let Totals { purchases, retries, blocked, mut time, .. } = *self.totals;
        let round_trips = f64::from(self.strategy.round_trips) * purchases;
        let lag = (self.lag() * round_trips).min(time[Part::Backend]);
        time[Part::Locklab] += lag - blocked[Blocker::AttemptLimit];
        time[Part::Backend] += blocked[Blocker::AttemptLimit] - lag;
        if self.checks_versions() {
            for part in [Part::Backend, Part::Work] {
                let wasted = time[part] * ratio(retries, self.attempts());
                time[part] -= wasted;
                time[Part::Retry] += wasted;
            }
        } else if self.strategy.has_lock() {
            // An attempt that finds the lock held is one round trip.
            let wasted = time[Part::Backend] * ratio(retries, retries + round_trips);
            time[Part::Backend] -= wasted;
            time[Part::Retry] += wasted;
        }
        time
    }

    /// The retry policy of most requests.
    pub(super) fn policy(self) -> RetryPolicy {
        let most = self.totals.policies.iter().max_by(|one, other| one.1.total_cmp(other.1));
        most.map(|(policy, _)| policy).unwrap_or_default()
    }

    pub(super) fn polls(self) -> bool {
        !matches!(self.policy(), RetryPolicy::None | RetryPolicy::Notify | RetryPolicy::Fifo)
    }

    pub(super) fn has_unsorted_carts(self) -> bool {
        self.totals.is_common(self.totals.unsorted_carts)
    }

    /// How many purchases failed because another one was ahead of them.
    pub(super) fn losers(self) -> f64 {
        let failures = &self.totals.failures;
        failures[Reason::LockBusy] + failures[Reason::QueueFull] + failures[Reason::Conflict]
    }

    pub(super) fn gives_up(self) -> bool {
        self.totals.is_common(self.losers())
    }

    /// Whether purchases give up although they have hardly waited for one hold.
    pub(super) fn gives_up_early(self) -> bool {
        let Totals { time, contended, .. } = self.totals;
        self.gives_up()
            && ratio(time[Part::Lock] + time[Part::Retry], *contended) < self.service_time()
    }

    /// A delay below the hold time leaves the lock idle only briefly.
    pub(super) fn sleeps_long(self) -> bool {
        let holds = if self.checks_versions() { BACKOFF_ATTEMPTS } else { 1.0 };
        ratio(self.totals.time[Part::Retry], self.totals.retries) > holds * self.service_time()
    }

    /// Random arrivals find a lock held as often as it is held, whatever their retry policy.
    pub(super) fn is_saturated(self) -> bool {
        ratio(self.totals.contended, self.totals.purchases) >= SATURATED_SHARE
    }

    /// Whether another way to wait and retry removes most of what contention costs.
    pub(super) fn is_retrying_enough(self) -> bool {
        // Purchases that no longer outlast their leases would queue for longer.
        let is_delay = self.sleeps_long() && !self.totals.is_common(self.totals.expired);
        self.gives_up_early() || !self.is_saturated() && (self.gives_up() || is_delay)
    }

    /// For what share of the time a wanted lock was free. A retry after a delay samples that.
    pub(super) fn idle_share(self) -> f64 {
        let granted = self.totals.contended - self.totals.failures[Reason::LockBusy];
        ratio(granted, self.totals.retries).min(1.0)
    }

    /// For what share of the time that a connection was in use, it waited for a lock in the database.
    pub(super) fn row_wait_share(self) -> f64 {
        let Totals { time, blocked, .. } = self.totals;
        let in_use = match self.strategy.has_waiters() {
            true => blocked[Blocker::Row] + time[Part::Backend] + time[Part::Work],
            // An atomic update does its work without a connection.
            false => time[Part::Backend],
        };
        // Lag also makes a statement slower than the fastest one.
        ratio((blocked[Blocker::Row] - self.lag() * self.services()).max(0.0), in_use)
    }

    /// How many clients the offered rate keeps busy if none has to queue, by Little's law.
    pub(super) fn clients_needed(self) -> Option<f64> {
        let waits = self.waits();
        let unqueued = waits[Part::Backend] + waits[Part::Work] + waits[Part::Fault];
        let row_wait =
            if self.strategy.has_waiters() { 0.0 } else { self.totals.blocked[Blocker::Row] };
        let mean =
            self.generator.rate? * ratio((unqueued - row_wait).max(0.0), self.totals.purchases);
        // Random arrivals come in bursts.
        Some((mean + 3.0 * mean.sqrt()).ceil())
    }
}
