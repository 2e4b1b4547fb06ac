//! A run's measurements, and the figures that follow from them. Times are in seconds.

use enum_map::EnumMap;

use super::totals::Totals;
use crate::{
    reason::Reason,
    registry::Definition,
    strategy::Exclusion,
    time::{Blocker, Part},
};

/// What only the load generator knows.
#[derive(Debug, Clone, Default)]
pub struct Load {
    /// Whether the run met its targets. `None` without any, and for clients that buy in a loop,
    /// because those always reach a limit.
    pub met_target: Option<bool>,
    /// The purchases per second that were offered, if clients arrived independently.
    pub rate: Option<f64>,
    /// How many products shared the load.
    pub products: Option<f64>,
    /// How many purchases the generator could have in flight.
    pub clients_max: Option<f64>,
    /// The arrivals that it dropped at that limit.
    pub dropped: f64,
    /// The share of all cores that was in use, if the generator shares the machine.
    pub cpu_share: Option<f64>,
    /// The share of all cores that the rate would need without retries, from the measured CPU time.
    pub cpu_demand: Option<f64>,
    /// How many processes served the purchases.
    pub processes: Option<f64>,
}

#[derive(Clone, Copy)]
pub(super) struct Run<'a> {
    pub(super) strategy: &'a Definition,
    pub(super) totals: &'a Totals,
    pub(super) load: &'a Load,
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
        let Totals { holds, gave_up, .. } = self.totals;
        match *holds > 0.0 {
            true => *holds,
            false => self.attempts() - gave_up[Reason::Pool] - gave_up[Reason::Rejected],
        }
    }

    /// The mean time of a hold, or of an attempt that needs no lock.
    pub(super) fn service_time(self) -> f64 {
        let Totals { time, holds, hold_time, .. } = self.totals;
        let sum = if *holds > 0.0 { *hold_time } else { time[Part::Backend] + time[Part::Work] };
        ratio(sum, self.services())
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
    /// lag within round trips, waits behind a slow backend, and attempts that a conflict has wasted.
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
        }
        time
    }

    /// For what share of the time a product's lock would have to be held, to serve every arrival.
    pub(super) fn lock_demand(self) -> Option<f64> {
        let rate_per_product = self.load.rate? / self.load.products?;
        let hold = self.service_time() - self.service_lag();
        (self.totals.holds > 0.0).then_some(rate_per_product * hold)
    }

    /// For what share of the time a wanted lock was free. A retry after a delay samples that.
    pub(super) fn idle_share(self) -> f64 {
        let granted = self.totals.contended - self.totals.gave_up_on_lock();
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
        let mean = self.load.rate? * ratio((unqueued - row_wait).max(0.0), self.totals.purchases);
        // Random arrivals come in bursts.
        Some((mean + 3.0 * mean.sqrt()).ceil())
    }
}
