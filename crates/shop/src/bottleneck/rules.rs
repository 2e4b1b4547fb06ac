//! The rules that turn failures and waits into causes, and order them. `docs/bottlenecks.md` states
//! them for users.

use std::cmp::Ordering;

use enum_map::EnumMap;

use super::{
    cause::Cause,
    run::{Run, ratio},
};
use crate::{
    reason::Reason,
    time::{Blocker, Part},
};

/// A wait is large from this share of the latency on, if its mean is at least `WAIT_MIN` seconds.
const WAIT_SHARE: f64 = 0.25;
const WAIT_MIN: f64 = 0.002;
/// The same for round trips and scheduling, which every purchase has.
const OVERHEAD_MIN: f64 = 0.01;
/// The share of all cores from which the generator's machine is saturated.
const CPU_SHARE: f64 = 0.85;
/// A row that keeps connections waiting for this share of their time gains little from more of them.
const ROW_WAIT_SHARE: f64 = 0.4;

/// Where a finding stands in the list. Within a rank, the larger one comes first.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Rank {
    /// No other change shows an effect until this is repaired.
    Outage,
    /// A lack of CPU lengthens every hold, and so every other wait.
    Cpu,
    Parameter,
    /// The queue of a saturated lock also fills Locklab's limits, and the generator's.
    SaturatedLock,
    Other,
    /// A parameter that cannot remove the wait.
    Partial,
}

impl Run<'_> {
    /// The causes of the common failures and of the large waits, the cheapest change first.
    pub(super) fn causes(self) -> Vec<Cause> {
        let mut sizes = self.sizes();
        // Contention is listed under each parameter that adds to it, and as what remains.
        if let Some(size) = sizes[Cause::Lock] {
            if self.has_deadlocks() {
                sizes[Cause::Deadlocks] = Some(size + sizes[Cause::Deadlocks].unwrap_or_default());
            }
            if let Some(cause) = self.retry_cause() {
                sizes[cause] = Some(size);
            }
        }
        if self.lacks_cpu() && sizes.values().any(Option::is_some) || self.is_machine_too_small() {
            sizes[Cause::Cpu].get_or_insert_default();
        }
        if self.lacks_clients() {
            sizes[Cause::Generator] = Some(f64::INFINITY);
        }
        let key = |(cause, size): (Cause, Option<f64>)| Some(((self.rank(cause), -size?), cause));
        let mut causes = Vec::from_iter(sizes.into_iter().filter_map(key));
        causes.sort_by(|one, other| one.0.partial_cmp(&other.0).unwrap_or(Ordering::Equal));
        causes.into_iter().map(|(_, cause)| cause).collect()
    }

    /// The size of each cause that matters: its share of the latency, or its failures, of which any
    /// number is larger.
    fn sizes(self) -> EnumMap<Cause, Option<f64>> {
        let totals = self.totals;
        let mut waited = EnumMap::<Cause, f64>::default();
        let behind_dead_holder = totals.blocked[Blocker::DeadHolder];
        for (part, time) in self.waits() {
            if let Some(cause) = self.cause_of_wait(part) {
                waited[cause] += time;
            }
        }
        waited[self.cause_of_queueing()] -= behind_dead_holder;
        waited[Cause::DeadHolder] = behind_dead_holder;
        let mut sizes = waited.map(|cause, time| {
            let mean_min =
                if matches!(cause, Cause::Backend | Cause::Cpu) { OVERHEAD_MIN } else { WAIT_MIN };
            let share = ratio(time, totals.duration());
            (share >= WAIT_SHARE && ratio(time, totals.purchases) >= mean_min).then_some(share)
        });

        let mut failed = EnumMap::<Cause, f64>::default();
        for (reason, count) in totals.failures.ranked() {
            failed[self.cause_of_failure(reason)] += count;
        }
        // Several rare reasons can add up to an unhealthy run, which needs a finding too.
        let most = failed.values().copied().fold(0.0, f64::max);
        for (cause, count) in failed {
            if totals.is_common(count) || count == most && totals.is_failing() {
                sizes[cause] = Some(1.0 + count);
            }
        }
        sizes
    }

    pub(super) fn cause_of_failure(self, reason: Reason) -> Cause {
        match reason {
            Reason::LockBusy | Reason::QueueFull => self.row(),
            Reason::DeadHolder => Cause::DeadHolder,
            Reason::Conflict if self.checks_versions() => Cause::Conflicts,
            Reason::Deadlock => Cause::Deadlocks,
            Reason::LeaseExpired => Cause::ExpiredLeases,
            Reason::Pool => self.cause_of_full_pool(),
            Reason::Rejected => Cause::Rejections,
            Reason::BackendError => Cause::BackendErrors,
            Reason::Conflict
            | Reason::StaleToken
            | Reason::Reset
            | Reason::NotFound
            | Reason::NeedsReset
            | Reason::IdempotencyKey
            | Reason::Crashed
            | Reason::Internal
            | Reason::Disconnected => Cause::Failures,
        }
    }

    fn cause_of_wait(self, part: Part) -> Option<Cause> {
        Some(match part {
            Part::Retry if self.checks_versions() => Cause::Conflicts,
            Part::Lock | Part::Retry => self.cause_of_queueing(),
            Part::Pool => self.cause_of_full_pool(),
            Part::Locklab => Cause::Cpu,
            Part::Backend if self.row_wait_share() >= ROW_WAIT_SHARE => self.row(),
            Part::Backend => Cause::Backend,
            Part::Work | Part::Fault => return None,
        })
    }

    /// The purchases at the head of a product's queue may mostly wait for a connection. An atomic
    /// update queues for nothing else.
    fn cause_of_queueing(self) -> Cause {
        let time = &self.totals.time;
        let is_for_connection = !self.strategy.has_waiters()
            || time[Part::Pool] > time[Part::Backend] + time[Part::Work];
        if is_for_connection { self.cause_of_full_pool() } else { Cause::Lock }
    }

    fn cause_of_full_pool(self) -> Cause {
        if self.row_wait_share() >= ROW_WAIT_SHARE { self.row() } else { Cause::Pool }
    }

    fn row(self) -> Cause {
        if self.strategy.has_waiters() { Cause::Lock } else { Cause::HotRow }
    }

    /// Under a lease that is renewed, a deadlock shows only as purchases that time out.
    fn has_deadlocks(self) -> bool {
        let totals = self.totals;
        self.has_unsorted_carts()
            && (totals.is_common(totals.deadlocked) || self.gives_up() && !self.gives_up_early())
    }

    /// What the retry policy adds to contention for a lock.
    fn retry_cause(self) -> Option<Cause> {
        if self.polls() && self.strategy.has_lock() && self.totals.retries > 0.0 {
            Some(if self.sleeps_long() { Cause::RetryDelay } else { Cause::WastedAttempts })
        } else {
            (self.gives_up() && !self.patience().is_empty()).then_some(Cause::ShortWait)
        }
    }

    fn rank(self, cause: Cause) -> Rank {
        match cause {
            Cause::DeadHolder | Cause::BackendErrors => Rank::Outage,
            Cause::Cpu if self.is_machine_too_small() => Rank::Outage,
            Cause::Cpu if self.lacks_cpu() => Rank::Cpu,
            Cause::ExpiredLeases | Cause::Deadlocks => Rank::Parameter,
            Cause::ShortWait | Cause::RetryDelay | Cause::WastedAttempts | Cause::Conflicts
                if self.is_retrying_enough() =>
            {
                Rank::Parameter
            }
            Cause::ShortWait | Cause::RetryDelay | Cause::WastedAttempts => Rank::Partial,
            Cause::Lock | Cause::Conflicts if self.is_saturated() => Rank::SaturatedLock,
            _ => Rank::Other,
        }
    }

    fn lacks_clients(self) -> bool {
        let clients = self.clients_needed().zip(self.generator.clients_max);
        self.generator.dropped > 0.0 && clients.is_some_and(|(needed, max)| needed >= 0.9 * max)
    }

    fn lacks_cpu(self) -> bool {
        self.service_lag() >= WAIT_MIN.max(self.full_hold()) / 2.0
    }

    /// Replies then queue inside Locklab, so holds and round trips say nothing.
    fn is_machine_too_small(self) -> bool {
        self.generator.cpu_demand.is_some_and(|demand| demand >= CPU_SHARE)
    }
}
