//! The rules that name a cause. `docs/bottlenecks.md` states them for users.

use strum::IntoStaticStr;

use super::{
    run::{Run, ratio},
    totals::Totals,
};
use crate::{
    reason::Reason,
    time::{Blocker, Part},
};

/// Above this share of the purchases, those that gave up decide the cause.
const GAVE_UP_SHARE: f64 = 0.1;
/// The same in a run that has missed its target without much queueing.
const GAVE_UP_SHARE_OFF_TARGET: f64 = 0.005;
/// The share of all cores from which the CPU is saturated.
const CPU_SHARE: f64 = 0.85;
/// Less lag per hold is ordinary scheduling, in seconds.
const LAG_MIN: f64 = 0.001;
/// A row that keeps connections waiting for this share of their time gains little from more of them.
const ROW_WAIT_SHARE: f64 = 0.4;

/// What limits a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Cause {
    /// Purchases wait for each other, at a lock, a row lock or a queue.
    Lock,
    /// Purchases sleep between their attempts while the lock is free.
    RetryDelay,
    /// Optimistic purchases start over or fail.
    Conflicts,
    /// Purchases wait for connections that are doing useful work.
    Pool,
    /// Atomic updates wait for each other in the database.
    HotRow,
    /// Round trips are slow.
    Backend,
    /// A backend fails purchases.
    BackendErrors,
    /// A crashed purchase has left its lock behind.
    DeadHolder,
    /// Locklab has more work than CPU.
    Cpu,
    /// The load generator has too few clients to send its rate.
    Generator,
}

impl Cause {
    /// Its value in JSON.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    /// Its name in "limited by …".
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Lock => "the lock",
            Self::RetryDelay => "the retry delay",
            Self::Conflicts => "version conflicts",
            Self::Pool => "a connection pool",
            Self::HotRow => "a hot row",
            Self::Backend => "the backend's latency",
            Self::BackendErrors => "backend errors",
            Self::DeadHolder => "a dead holder",
            Self::Cpu => "Locklab's CPU",
            Self::Generator => "the load generator",
        }
    }

    /// Whether a run with this cause measures its setup, and says little about the strategy.
    #[must_use]
    pub fn is_setup_limit(self) -> bool {
        matches!(self, Self::Pool | Self::BackendErrors | Self::Cpu | Self::Generator)
    }
}

/// Whether purchases spend this part because of each other.
fn is_queue(part: Part) -> bool {
    matches!(part, Part::Lock | Part::Retry | Part::Pool)
}

impl Run<'_> {
    /// Causes that no CPU would remove come first. A lack of CPU lengthens every other wait, so it
    /// comes before those.
    pub(super) fn cause(self) -> Option<Cause> {
        // Replies then queue inside Locklab, so holds and round trips say nothing.
        if self.load.cpu_demand.is_some_and(|demand| demand >= CPU_SHARE) {
            return Some(Cause::Cpu);
        }
        let Totals { time, .. } = self.totals;
        let wait = match self.obstacle() {
            Some(Reason::BackendError) => return Some(Cause::BackendErrors),
            Some(Reason::Conflict) if self.checks_versions() => return Some(Cause::Conflicts),
            Some(Reason::Pool) => Some(Part::Pool),
            Some(Reason::LockBusy | Reason::DeadHolder | Reason::Deadlock) => {
                Some(if time[Part::Retry] > time[Part::Lock] { Part::Retry } else { Part::Lock })
            }
            _ => self.largest_wait(),
        };
        let is_for_lock = matches!(wait, Some(Part::Lock | Part::Retry));
        Some(match wait {
            Some(Part::Retry) if self.checks_versions() => Cause::Conflicts,
            _ if is_for_lock && self.has_dead_holder() => Cause::DeadHolder,
            _ if is_for_lock && self.is_lock_overloaded() => Cause::Lock,
            None => return self.lacks_clients().then_some(Cause::Generator),
            Some(Part::Locklab) => Cause::Cpu,
            _ if self.lacks_clients() && !self.lacks_cpu() => Cause::Generator,
            Some(Part::Retry) if self.sleeps_while_free() => Cause::RetryDelay,
            _ if self.lacks_cpu() => Cause::Cpu,
            Some(Part::Backend) if self.row_wait_share() >= 0.5 => self.row(),
            Some(Part::Backend) => Cause::Backend,
            _ if is_for_lock && !self.queues_for_connections() => Cause::Lock,
            _ if self.row_wait_share() >= ROW_WAIT_SHARE => self.row(),
            _ => Cause::Pool,
        })
    }

    /// What most purchases gave up on, if many did. Without retries, they spend no time waiting.
    pub(super) fn obstacle(self) -> Option<Reason> {
        let Totals { gave_up, purchases, .. } = self.totals;
        let is_unexplained =
            self.load.met_target == Some(false) && !self.largest_wait().is_some_and(is_queue);
        let share_min = if is_unexplained { GAVE_UP_SHARE_OFF_TARGET } else { GAVE_UP_SHARE };
        let is_common = gave_up.total() > share_min * purchases;
        let most = gave_up.ranked().into_iter().next();
        most.filter(|_| is_common).map(|(obstacle, _)| obstacle)
    }

    /// The largest of the waits that matter. `None` for a healthy run.
    fn largest_wait(self) -> Option<Part> {
        let matters = |(part, time): &(Part, f64)| {
            // The least share of the latency, and the least mean in seconds.
            let (share_min, mean_min) = match self.load.met_target {
                _ if matches!(part, Part::Work | Part::Fault) => return false,
                Some(true) => return false,
                // A queue that delays few purchases can still spoil a percentile.
                Some(false) if is_queue(*part) => (0.05, 0.001),
                Some(false) => (0.25, 0.001),
                None if is_queue(*part) => (0.25, 0.002),
                None => (0.25, 0.01),
            };
            ratio(*time, self.totals.duration()) >= share_min
                && ratio(*time, self.totals.purchases) >= mean_min
        };
        let waits = self.waits().into_iter().filter(matters);
        waits.max_by(|one, other| one.1.total_cmp(&other.1)).map(|(part, _)| part)
    }

    /// Only the process of a crashed purchase knows of it, and serves its share of the others.
    fn has_dead_holder(self) -> bool {
        let Totals { time, blocked, gave_up, .. } = self.totals;
        let share = match self.obstacle() {
            Some(_) => ratio(gave_up[Reason::DeadHolder], self.totals.gave_up_on_lock()),
            None => ratio(blocked[Blocker::DeadHolder], time[Part::Lock] + time[Part::Retry]),
        };
        share * self.load.processes.unwrap_or(1.0) >= 0.5
    }

    /// Whether the lock could not serve the rate, even if it were never idle.
    fn is_lock_overloaded(self) -> bool {
        self.lock_demand().is_some_and(|demand| demand >= 1.0) && !self.queues_for_connections()
    }

    fn lacks_clients(self) -> bool {
        let clients = self.clients_needed().zip(self.load.clients_max);
        self.load.dropped > 0.0 && clients.is_some_and(|(needed, max)| needed >= 0.9 * max)
    }

    fn lacks_cpu(self) -> bool {
        self.service_lag() >= LAG_MIN.max(self.service_time() / 2.0)
            || self.load.cpu_share.is_some_and(|share| share >= CPU_SHARE)
    }

    /// Whether the purchases at the head of a product's queue mostly wait for a connection. An
    /// atomic update queues for nothing else.
    fn queues_for_connections(self) -> bool {
        let time = &self.totals.time;
        !self.strategy.has_waiters() || time[Part::Pool] > time[Part::Backend] + time[Part::Work]
    }

    fn sleeps_while_free(self) -> bool {
        let Totals { time, retries, purchases, .. } = self.totals;
        // Unless the rate shows that the lock has room, only much idle time does.
        let idle_min = if self.lock_demand().is_some() { 0.1 } else { 0.25 };
        let served = ratio(purchases - self.totals.gave_up_on_lock(), *purchases);
        let is_often_free = self.idle_share() >= idle_min && 1.0 - self.idle_share() < served;
        // A delay below the hold time leaves gaps that are mostly round trips.
        let is_long = ratio(time[Part::Retry], *retries) > self.service_time();
        is_often_free && is_long && !self.queues_for_connections()
    }

    fn row(self) -> Cause {
        if self.strategy.has_waiters() { Cause::Lock } else { Cause::HotRow }
    }
}
