//! Names what limited the runs of one load, from what they measured.

use std::{collections::BTreeMap, thread};

use serde::Serialize;
use tokio::time::Duration;

use crate::harness::race::worker_process::PoolWaits;

/// The prefix of each pool's name, and the flag that sets its size.
const POOL_FLAGS: [(&str, &str); 3] = [
    ("postgres", "--postgres-pool-size"),
    ("mysql", "--mysql-pool-size"),
    ("redis", "--redis-pool-size"),
];
/// The share of all cores from which the CPU counts as saturated.
const CPU_SHARE_MAX: f64 = 0.85;
/// A shorter p99 of the generator's lag is ordinary scheduling, in ms.
const LAG_MIN_MS: f64 = 5.0;
/// The same for its mean. Only Linux has a precise timer.
const MEAN_LAG_MIN_MS: f64 = if cfg!(target_os = "linux") { 1.0 } else { 3.0 };
/// A lock is often free if it is for this share of the time in which purchases want it.
const IDLE_SHARE_MIN: f64 = 0.1;
/// About how often a purchase waits to be scheduled, each time for as long as the generator.
pub const WAKEUPS: f64 = 10.0;

/// How busy Locklab's own resources were during a run.
#[derive(Debug, Clone, Default, Serialize)]
pub struct Usage {
    /// The share of all cores that Locklab and its embedded servers used.
    pub cpu_share: f64,
    /// The mean number of requests that waited for a pooled connection, by the pool's flag.
    pub pool_waiters: BTreeMap<&'static str, f64>,
}

impl Usage {
    /// `cpu_times` is what was used in `elapsed`, and the pool waits were read before and after it.
    pub fn new(
        elapsed: Duration,
        cpu_times: [Option<Duration>; 2],
        before: &PoolWaits,
        after: &PoolWaits,
    ) -> Self {
        let seconds = elapsed.as_secs_f64();
        let cores = thread::available_parallelism().map_or(f64::INFINITY, |it| it.get() as f64);
        let cpu_seconds: f64 = cpu_times.iter().flatten().map(|it| it.as_secs_f64()).sum();
        let waiters = POOL_FLAGS.map(|(prefix, flag)| {
            let sum = |waits: &PoolWaits| -> f64 {
                waits.iter().filter(|(pool, _)| pool.starts_with(prefix)).map(|it| it.1).sum()
            };
            (flag, (sum(after) - sum(before)) / seconds)
        });
        Self { cpu_share: cpu_seconds / seconds / cores, pool_waiters: waiters.into() }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bottleneck {
    /// The strategy itself: its lock, its row or its queue.
    Lock,
    /// The retries of optimistic locking.
    Conflicts,
    /// Clients slept between attempts while the lock was free.
    RetryDelay,
    /// The same, if they may also have run out of retries. A shorter delay alone then fails more.
    RetryDelayOrLimit,
    /// A backend failed purchases.
    Errors,
    Cpu,
    Generator,
    /// The pool with this flag.
    Pool(&'static str),
    /// A pool whose connections may all be waiting for a row, which an atomic update does not report.
    PoolOrRow(&'static str),
    MaxInFlight,
}

/// What the runs of one load measured. NaN means that a value is not known.
#[derive(Debug, Default)]
pub struct Evidence {
    /// The share of purchases that were contended.
    pub contention: f64,
    /// The attempts per sale, under optimistic locking.
    pub optimistic_attempts: f64,
    /// For what share of the time a product's lock was held, and would have to be held to serve
    /// every arrival. Both assume fast holds, because a lack of CPU stretches the others.
    pub lock_utilisation: f64,
    pub lock_demand: f64,
    /// For what share of the time in which purchases wanted a lock it was free.
    pub lock_idle_share: f64,
    /// Whether clients retried a lock after a delay.
    pub is_polling: bool,
    pub has_retry_limit: bool,
    /// Whether clients purchased in a loop. Their demand is infinite.
    pub is_closed: bool,
    pub cpu_share: f64,
    /// The flag of the busiest pool, and its mean number of waiters.
    pub pool: (&'static str, f64),
    /// Whether clients wait for their lock on a pooled connection.
    pub waits_on_connection: bool,
    pub is_atomic_sql: bool,
    pub lag_mean_ms: f64,
    pub work_ms: f64,
    pub lag_p99_ms: f64,
    pub latency_p99_ms: f64,
    pub reached_max_in_flight: bool,
    /// Whether a purchase ended in an error.
    pub has_errors: bool,
}

impl Evidence {
    /// The flag of a pool that held purchases up. One that is full only of the waiters for a busy
    /// lock did not: with more connections, they would wait as long.
    pub fn full_pool(&self) -> Option<&'static str> {
        let (flag, waiters) = self.pool;
        let is_lock_busy = self.waits_on_connection && self.lock_idle_share < IDLE_SHARE_MIN;
        (waiters >= 1.0 && !is_lock_busy).then_some(flag)
    }

    /// An overloaded lock also fills pools and the CPU with its waiters, so proof of it comes
    /// first. Mere contention comes last, because every other limit lengthens the holds.
    pub fn bottleneck(&self) -> Option<Bottleneck> {
        let is_pool_full = self.full_pool().is_some();
        let is_lock_idle = self.lock_idle_share >= IDLE_SHARE_MIN;
        // Clients in a loop would buy more with a larger pool. Too high a rate stays too high.
        let is_lock_saturated = self.lock_demand >= 1.0
            && self.lock_utilisation >= 0.5
            && !(self.is_closed && is_pool_full && is_lock_idle);
        let is_late = self.lag_p99_ms >= LAG_MIN_MS.max(self.latency_p99_ms / 2.0);
        let is_starved = self.lag_mean_ms >= MEAN_LAG_MIN_MS.max(self.work_ms / 4.0 / WAKEUPS);
        let pool = if self.is_atomic_sql { Bottleneck::PoolOrRow } else { Bottleneck::Pool };
        let retries = if self.has_retry_limit {
            Bottleneck::RetryDelayOrLimit
        } else {
            Bottleneck::RetryDelay
        };
        let causes = [
            (is_lock_saturated, Bottleneck::Lock),
            // A failing backend also adds attempts that sell nothing, and waiters.
            (self.optimistic_attempts >= 2.0 && !self.has_errors, Bottleneck::Conflicts),
            (self.cpu_share >= CPU_SHARE_MAX, Bottleneck::Cpu),
            (is_late || is_starved, Bottleneck::Generator),
            (self.has_errors, Bottleneck::Errors),
            (is_pool_full, pool(self.pool.0)),
            (self.is_polling && is_lock_idle, retries),
            (self.contention >= 0.5, Bottleneck::Lock),
            (self.reached_max_in_flight, Bottleneck::MaxInFlight),
        ];
        causes.into_iter().find_map(|(is_seen, cause)| is_seen.then_some(cause))
    }
}

impl Bottleneck {
    pub fn name(self) -> &'static str {
        match self {
            Self::Lock => "the lock",
            Self::Conflicts => "write conflicts",
            Self::RetryDelay => "the retry delay",
            Self::RetryDelayOrLimit => "the retry delay, or the retry limit",
            Self::Errors => "backend errors",
            Self::Cpu => "this machine's CPU",
            Self::Generator => "the load generator",
            Self::Pool(_) => "a connection pool",
            Self::PoolOrRow(_) => "a connection pool, or a hot row",
            Self::MaxInFlight => "the limit on pending purchases",
        }
    }

    /// What helps against a possible limit of the setup. `None` for a limit of the strategy.
    /// `load_flag` is the flag that sets the load.
    pub fn fix(self, load_flag: &str) -> Option<String> {
        match self {
            Self::Lock | Self::Conflicts | Self::RetryDelay | Self::RetryDelayOrLimit => None,
            Self::Errors => Some("Check the backend, and run the command again".to_owned()),
            Self::Cpu => Some(format!("Lower {load_flag}, or use more cores")),
            Self::Generator => Some(format!("Lower {load_flag}, or use an idle machine")),
            Self::Pool(flag) | Self::PoolOrRow(flag) => Some(format!("Raise {flag}")),
            Self::MaxInFlight => Some("Raise --max-in-flight".to_owned()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{Bottleneck::*, *};

    #[test]
    fn each_cause_needs_its_own_evidence() {
        let none = Evidence::default;
        let idle = || Evidence { contention: 0.9, lock_idle_share: 0.3, ..none() };
        let crowded = || Evidence { pool: ("--pool", 30.0), ..idle() };
        let full = || Evidence { lock_demand: 2.0, lock_utilisation: 0.7, ..crowded() };
        for (evidence, expected) in [
            (Evidence { latency_p99_ms: 4_000.0, ..none() }, None),
            (Evidence { contention: f64::NAN, lag_p99_ms: f64::NAN, ..none() }, None),
            (Evidence { contention: 0.9, reached_max_in_flight: true, ..none() }, Some(Lock)),
            (Evidence { reached_max_in_flight: true, ..none() }, Some(MaxInFlight)),
            (
                Evidence { lock_demand: 2.0, lock_utilisation: 0.2, ..crowded() },
                Some(Pool("--pool")),
            ),
            (full(), Some(Lock)),
            (Evidence { is_polling: true, has_errors: true, ..full() }, Some(Lock)),
            (Evidence { is_closed: true, ..full() }, Some(Pool("--pool"))),
            (
                Evidence { lock_idle_share: 0.02, waits_on_connection: true, ..crowded() },
                Some(Lock),
            ),
            (Evidence { lock_idle_share: 0.02, ..crowded() }, Some(Pool("--pool"))),
            (idle(), Some(Lock)),
            (Evidence { is_polling: true, ..idle() }, Some(RetryDelay)),
            (
                Evidence { is_polling: true, has_retry_limit: true, ..idle() },
                Some(RetryDelayOrLimit),
            ),
            (Evidence { is_polling: true, lock_idle_share: 0.02, ..idle() }, Some(Lock)),
            (
                Evidence { is_atomic_sql: true, lock_idle_share: f64::NAN, ..crowded() },
                Some(PoolOrRow("--pool")),
            ),
            (Evidence { optimistic_attempts: 9.0, cpu_share: 1.0, ..crowded() }, Some(Conflicts)),
            (Evidence { lag_mean_ms: 3.0, work_ms: 30.0, ..crowded() }, Some(Generator)),
            (Evidence { lag_mean_ms: 3.0, work_ms: 500.0, ..none() }, None),
            (Evidence { has_errors: true, ..crowded() }, Some(Errors)),
            (Evidence { optimistic_attempts: 9.0, has_errors: true, ..none() }, Some(Errors)),
            (Evidence { cpu_share: 0.95, ..crowded() }, Some(Cpu)),
            (Evidence { lag_p99_ms: 30.0, latency_p99_ms: 40.0, ..none() }, Some(Generator)),
            (Evidence { lag_p99_ms: 30.0, latency_p99_ms: 400.0, ..none() }, None),
            (Evidence { lag_p99_ms: 0.3, latency_p99_ms: 0.4, ..none() }, None),
        ] {
            assert_eq!(evidence.bottleneck(), expected, "{evidence:?}");
        }
    }
}
