//! Per-strategy metrics, including client-side lock metrics.

use std::collections::HashMap;

use enum_map::{Enum, EnumMap};
use metrics::{Counter, Gauge, Histogram};
use strum::IntoStaticStr;
use tokio::time::Duration;

use super::contention::{ContentionTracker, LockRegistries};
use crate::{
    lock_free::metrics::SaleMetrics,
    metrics::definitions as def,
    mistake::Mistake,
    order::receipt::Receipt,
    outcome::{Outcome, Violation},
    reason::Reason,
    strategy::{StrategyId, StrategyMap},
    time::{Blocker, Part},
};
use locklab_locks::{
    error::BackendError, lock::ReleaseOutcome, metrics::Registry, wait::RetryPolicy,
};

/// How an attempt to get a lock ended; or an acquisition, which ends like its last attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[expect(missing_docs, reason = "the names say it")]
pub enum Attempted {
    Acquired,
    Contended,
    /// No buyer has a majority of the nodes, because several tried at the same time.
    Split,
    /// The lock was granted, but the lease had expired when the reply arrived.
    Late,
    Unknown,
    Error,
}

impl Attempted {
    /// The label of an attempt that failed with this error.
    #[must_use]
    pub fn of_error(error: &BackendError) -> Self {
        match error {
            BackendError::Unknown { .. } => Self::Unknown,
            BackendError::Contended { .. } => Self::Contended,
            _ => Self::Error,
        }
    }
}

/// Whether a wait ended with the lock. Coarser than [`Attempted`], to keep the series few.
#[derive(Clone, Copy, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
enum WaitOutcome {
    Acquired,
    Failed,
}

/// The metrics of one strategy.
pub struct StrategyMetrics {
    /// Purchases that have ended, by how they did.
    pub purchases: EnumMap<Outcome, Counter>,
    /// Requests that failed, by their reason.
    pub failures: EnumMap<Reason, Counter>,
    /// Units that were sold.
    pub sales: SaleMetrics,
    /// Attempts of buyers after their first.
    pub retries: Counter,
    /// The metrics of its lock.
    pub lock: LockMetrics,
    pub(super) time: TimeMetrics,
}

impl StrategyMetrics {
    fn new(registry: &Registry, id: StrategyId) -> Self {
        let definition = id.definition();
        let lock = [("lock", definition.name)];
        let labels = [
            ("lock", definition.name),
            ("family", definition.family().into()),
            ("store", definition.store.into()),
            ("expected", definition.expected.into()),
        ];
        def::STRATEGY_INFO.gauge(registry, &labels).set(1.0);
        Self {
            purchases: def::PURCHASES.counters(registry, &lock, "outcome"),
            failures: def::PURCHASE_FAILURES.counters(registry, &lock, "reason"),
            sales: SaleMetrics::new(registry, definition.name),
            retries: def::PURCHASE_RETRIES.counter(registry, &lock),
            lock: LockMetrics::new(LockRegistries::new(registry, id), definition.name),
            time: TimeMetrics {
                parts: def::PURCHASE_TIME.gauges(registry, &lock, "part"),
                blocked: def::PURCHASE_BLOCKED.gauges(registry, &lock, "blocker"),
            },
        }
    }
}

/// Where the time of a strategy's purchases went. The exporter shows these gauges as counters.
pub(super) struct TimeMetrics {
    parts: EnumMap<Part, Gauge>,
    blocked: EnumMap<Blocker, Gauge>,
}

impl TimeMetrics {
    pub(super) fn record(&self, receipt: &Receipt) {
        for (part, time) in receipt.time.parts() {
            self.parts[part].increment(time);
        }
        for (blocker, time) in receipt.blocked.iter().filter(|(_, time)| !time.is_zero()) {
            self.blocked[blocker].increment(*time);
        }
    }
}

/// The metrics of one lock, as buyers see it.
pub struct LockMetrics {
    /// Attempts to acquire, by how they ended.
    pub attempts: EnumMap<Attempted, Counter>,
    /// Acquisitions (all attempts of one buyer together), by how the last attempt ended.
    pub acquisitions: EnumMap<Attempted, Counter>,
    /// How long acquisitions took, by how they ended.
    pub wait: EnumMap<Attempted, Histogram>,
    /// Attempts after the first, for each acquisition, by retry policy.
    pub retries: EnumMap<RetryPolicy, Histogram>,
    /// How long buyers held their leases.
    pub hold: Histogram,
    /// The age of leases at their release, divided by their ttl; only without renewal.
    pub hold_ttl_ratio: Histogram,
    /// Leases that outlived their deadline, by the step at which this was first noticed.
    pub violations: EnumMap<Violation, Counter>,
    /// Leases that were released, by what the lock service answered.
    pub releases: EnumMap<ReleaseOutcome, Counter>,
    /// Leases that were handed over to the next waiter in the FIFO queue.
    pub hand_overs: Counter,
    /// Holders that the store refused, because it had seen a newer fencing token.
    pub fencing_rejections: Counter,
}

impl LockMetrics {
    fn new(registries: LockRegistries<'_>, name: &'static str) -> Self {
        let LockRegistries { leases: registry, holders, waiters } = registries;
        let lock = [("lock", name)];
        Self {
            attempts: def::LOCK_ATTEMPTS.counters(registry, &lock, "outcome"),
            acquisitions: def::LOCK_ACQUISITIONS.counters(waiters, &lock, "outcome"),
            wait: def::LOCK_WAIT.histograms(waiters, &lock, "outcome"),
            retries: def::LOCK_ACQUISITION_RETRIES.histograms(holders, &lock, "retry"),
            hold: def::LOCK_HOLD.histogram(waiters, &lock),
            hold_ttl_ratio: def::LOCK_HOLD_TTL_RATIO.histogram(registry, &lock),
            violations: def::LOCK_TTL_VIOLATIONS.counters(registry, &lock, "stage"),
            releases: def::LOCK_RELEASES.counters(registry, &lock, "outcome"),
            hand_overs: def::LOCK_HAND_OVERS.counter(registry, &lock),
            fencing_rejections: def::FENCING_REJECTIONS.counter(registry, &lock),
        }
    }
}

/// The metrics of a lock that [`LockMetrics`] has no field for.
pub(super) struct WaitMetrics {
    /// Completed purchases, by whether they were contended.
    pub purchases: EnumMap<bool, Counter>,
    /// Acquisitions that ended before they reached the lock.
    pub no_capacity: Counter,
    pub hold_lag: Histogram,
}

impl WaitMetrics {
    fn new(registry: &Registry, id: StrategyId) -> Self {
        let LockRegistries { holders, waiters, .. } = LockRegistries::new(registry, id);
        let lock = ("lock", id.name());
        let purchases = |is_contended| {
            let labels = [lock, ("contended", if is_contended { "true" } else { "false" })];
            match id.definition().has_waiters() {
                true => def::LOCK_PURCHASES.counter(registry, &labels),
                false => Counter::noop(),
            }
        };
        Self {
            purchases: EnumMap::from_fn(purchases),
            no_capacity: def::LOCK_ACQUISITIONS
                .counter(waiters, &[lock, ("outcome", "no_capacity")]),
            hold_lag: def::LOCK_HOLD_LAG.histogram(holders, &[lock]),
        }
    }
}

/// All metrics of the shop.
pub struct ShopMetrics {
    /// Who waits for locks, and who is in critical sections.
    pub presence: ContentionTracker,
    /// Orders that got the result of an earlier order with the same idempotency key.
    pub repeated: Counter,
    /// Leases that were revoked.
    pub ended_by_force: Counter,
    policy_waits: EnumMap<RetryPolicy, EnumMap<WaitOutcome, Histogram>>,
    strategies: StrategyMap<StrategyMetrics>,
    pub(super) waits: StrategyMap<WaitMetrics>,
    mistakes: StrategyMap<HashMap<Mistake, Counter>>,
    pub(super) runs: StrategyMap<EnumMap<RetryPolicy, Counter>>,
    resets: Counter,
    last_reset: Gauge,
}

impl ShopMetrics {
    /// Starts every series at 0. `of` names the registry for the series of each strategy.
    #[must_use]
    pub fn new<'a>(registry: &Registry, of: impl Fn(StrategyId) -> &'a Registry) -> Self {
        let metrics = |strategy| StrategyMetrics::new(of(strategy), strategy);
        Self {
            presence: ContentionTracker::with_registries(&of),
            repeated: def::PURCHASES_REPEATED.counter(registry, &[]),
            ended_by_force: def::LEASES_ENDED_BY_FORCE.counter(registry, &[]),
            policy_waits: EnumMap::from_fn(|policy: RetryPolicy| {
                def::RETRY_POLICY_WAIT.histograms(registry, &[("retry", policy.into())], "outcome")
            }),
            strategies: StrategyMap::from_fn(metrics),
            waits: StrategyMap::from_fn(|strategy| WaitMetrics::new(of(strategy), strategy)),
            mistakes: StrategyMap::from_fn(|id: StrategyId| {
                let counter = |mistake: Mistake| {
                    let labels = [("lock", id.name()), ("mistake", mistake.name())];
                    (mistake, def::MISTAKES.counter(of(id), &labels))
                };
                id.definition().mistakes().map(counter).collect()
            }),
            runs: StrategyMap::from_fn(|id: StrategyId| {
                EnumMap::from_fn(|policy: RetryPolicy| {
                    let policy = if id.definition().uses_retry_policy() {
                        policy
                    } else {
                        RetryPolicy::None
                    };
                    def::RUNS.counter(of(id), &[("lock", id.name()), ("retry", policy.name())])
                })
            }),
            resets: def::RESETS.counter(registry, &[]),
            last_reset: def::LAST_RESET_TIMESTAMP.gauge(registry, &[]),
        }
    }

    /// The metrics of one strategy.
    #[must_use]
    pub fn of(&self, strategy: StrategyId) -> &StrategyMetrics {
        &self.strategies[strategy]
    }

    /// Records a lock wait under its retry policy.
    pub(super) fn record_wait(&self, policy: RetryPolicy, result: Attempted, wait: Duration) {
        let outcome =
            if result == Attempted::Acquired { WaitOutcome::Acquired } else { WaitOutcome::Failed };
        self.policy_waits[policy][outcome].record(wait);
    }

    pub(super) fn count_mistake(&self, strategy: StrategyId, mistake: Mistake) {
        if let Some(counter) = self.mistakes[strategy].get(&mistake) {
            counter.increment(1);
        }
    }

    /// Counts a reset, and notes its time.
    pub fn reset(&self) {
        self.resets.increment(1);
        #[expect(clippy::disallowed_types, reason = "dashboards need the time of day")]
        let now = std::time::SystemTime::now();
        let unix_time = now.duration_since(std::time::UNIX_EPOCH).unwrap_or_default();
        self.last_reset.set(unix_time);
    }
}
