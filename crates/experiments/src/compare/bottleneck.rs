//! Names what limited the runs of one load, from what they measured.

use std::{collections::BTreeMap, thread};

use serde::Serialize;
use tokio::time::{Duration, Instant};

use locklab_api::scrape::Scrape;
use locklab_lab::Lab;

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

/// Measures a [`Usage`].
pub struct UsageMeter<'a> {
    lab: &'a Lab,
    pool_waits: [f64; POOL_FLAGS.len()],
    started: Instant,
}

impl<'a> UsageMeter<'a> {
    pub fn start(lab: &'a Lab) -> Self {
        Self { lab, pool_waits: pool_waits(lab), started: Instant::now() }
    }

    /// `cpu_times` is what was used since the start.
    pub fn stop(self, cpu_times: [Option<Duration>; 2]) -> Usage {
        let seconds = self.started.elapsed().as_secs_f64();
        let cores = thread::available_parallelism().map_or(f64::INFINITY, |it| it.get() as f64);
        let cpu_seconds: f64 = cpu_times.iter().flatten().map(|it| it.as_secs_f64()).sum();
        let waits = POOL_FLAGS.iter().zip(pool_waits(self.lab)).zip(self.pool_waits);
        let waiters = waits.map(|(((_, flag), now), before)| (*flag, (now - before) / seconds));
        Usage { cpu_share: cpu_seconds / seconds / cores, pool_waiters: waiters.collect() }
    }
}

/// How long requests have waited for each of [`POOL_FLAGS`] so far, in seconds.
fn pool_waits(lab: &Lab) -> [f64; POOL_FLAGS.len()] {
    let pools = Scrape::of(&lab.exporter().render_overview()).pool_waits;
    POOL_FLAGS.map(|(prefix, _)| {
        pools.iter().filter(|(name, _)| name.starts_with(prefix)).map(|(_, it)| it.sum()).sum()
    })
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Bottleneck {
    /// The strategy itself: its lock, its row or its queue.
    Lock,
    /// The retries of optimistic locking.
    Conflicts,
    Cpu,
    Generator,
    /// The pool with this flag.
    Pool(&'static str),
    /// A pool whose connections may all be waiting for a row, which an atomic update does not report.
    PoolOrRow,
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
    pub cpu_share: f64,
    /// The flag of the busiest pool, and its mean number of waiters.
    pub pool: (&'static str, f64),
    pub is_atomic_sql: bool,
    pub lag_mean_ms: f64,
    pub work_ms: f64,
    pub lag_p99_ms: f64,
    pub latency_p99_ms: f64,
    pub reached_max_in_flight: bool,
    /// Whether errors alone turned away too many clients for the strategy to cope.
    pub has_errors: bool,
}

impl Evidence {
    /// An overloaded lock also fills pools and the CPU with its waiters, so proof of it comes
    /// first. Mere contention comes last, because every other limit lengthens the holds.
    pub fn bottleneck(&self) -> Option<Bottleneck> {
        let is_contended = self.contention >= 0.5;
        let is_lock_saturated = self.lock_demand >= 1.0 && self.lock_utilisation >= 0.5;
        let is_late = self.lag_p99_ms >= LAG_MIN_MS.max(self.latency_p99_ms / 2.0);
        let is_starved = self.lag_mean_ms >= MEAN_LAG_MIN_MS.max(self.work_ms / 4.0 / WAKEUPS);
        let pool =
            if self.is_atomic_sql { Bottleneck::PoolOrRow } else { Bottleneck::Pool(self.pool.0) };
        let causes = [
            (is_lock_saturated, Bottleneck::Lock),
            (self.optimistic_attempts >= 2.0, Bottleneck::Conflicts),
            (self.cpu_share >= CPU_SHARE_MAX, Bottleneck::Cpu),
            (is_late || is_starved, Bottleneck::Generator),
            (self.pool.1 >= 1.0, pool),
            (is_contended, Bottleneck::Lock),
            (self.reached_max_in_flight, Bottleneck::MaxInFlight),
        ];
        let cause = causes.into_iter().find_map(|(is_seen, cause)| is_seen.then_some(cause))?;
        // A failing backend also adds waiters, and attempts that sell nothing.
        let is_indirect =
            !is_lock_saturated && matches!(cause, Bottleneck::Lock | Bottleneck::Conflicts);
        if is_indirect && self.has_errors { None } else { Some(cause) }
    }
}

impl Bottleneck {
    pub fn name(self) -> &'static str {
        match self {
            Self::Lock => "the lock",
            Self::Conflicts => "write conflicts",
            Self::Cpu => "this machine's CPU",
            Self::Generator => "the load generator",
            Self::Pool(_) => "a connection pool",
            Self::PoolOrRow => "a connection pool, or a hot row",
            Self::MaxInFlight => "the limit on pending purchases",
        }
    }

    /// What helps against a limit of Locklab's own. `None` if it may be one of the strategy.
    /// `load_flag` is the flag that sets the load.
    pub fn fix(self, load_flag: &str) -> Option<String> {
        match self {
            Self::Lock | Self::Conflicts | Self::PoolOrRow => None,
            Self::Cpu => Some(format!("Lower {load_flag}, or use more cores")),
            Self::Generator => Some(format!("Lower {load_flag}, or use an idle machine")),
            Self::Pool(flag) => Some(format!("Raise {flag}")),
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
        let crowded = || Evidence { contention: 0.9, pool: ("--pool", 30.0), ..none() };
        for (evidence, expected) in [
            (Evidence { latency_p99_ms: 4_000.0, ..none() }, None),
            (Evidence { contention: f64::NAN, lag_p99_ms: f64::NAN, ..none() }, None),
            (Evidence { contention: 0.9, reached_max_in_flight: true, ..none() }, Some(Lock)),
            (Evidence { reached_max_in_flight: true, ..none() }, Some(MaxInFlight)),
            (
                Evidence { lock_demand: 2.0, lock_utilisation: 0.2, ..crowded() },
                Some(Pool("--pool")),
            ),
            (Evidence { lock_demand: 2.0, lock_utilisation: 0.9, ..crowded() }, Some(Lock)),
            (Evidence { is_atomic_sql: true, ..crowded() }, Some(PoolOrRow)),
            (Evidence { optimistic_attempts: 9.0, cpu_share: 1.0, ..crowded() }, Some(Conflicts)),
            (Evidence { lag_mean_ms: 3.0, work_ms: 30.0, ..crowded() }, Some(Generator)),
            (Evidence { lag_mean_ms: 3.0, work_ms: 500.0, ..none() }, None),
            (Evidence { contention: 0.9, has_errors: true, ..none() }, None),
            (Evidence { optimistic_attempts: 9.0, has_errors: true, ..none() }, None),
            (Evidence { cpu_share: 0.95, ..crowded() }, Some(Cpu)),
            (Evidence { lag_p99_ms: 30.0, latency_p99_ms: 40.0, ..none() }, Some(Generator)),
            (Evidence { lag_p99_ms: 30.0, latency_p99_ms: 400.0, ..none() }, None),
            (Evidence { lag_p99_ms: 0.3, latency_p99_ms: 0.4, ..none() }, None),
        ] {
            assert_eq!(evidence.bottleneck(), expected, "{evidence:?}");
        }
    }
}
