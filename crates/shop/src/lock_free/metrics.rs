//! Sales and queue metrics.

use enum_map::EnumMap;
use metrics::{Counter, Gauge};

use crate::{metrics::definitions as def, stock::ledger::Sold};
use locklab_locks::{lock::ReleaseOutcome, metrics::Registry};

/// Metrics of the sales of one strategy.
pub struct SaleMetrics {
    units_sold: Counter,
    units_oversold: Counter,
    lost_updates: Counter,
}

impl SaleMetrics {
    /// Starts every series of this strategy at 0.
    #[must_use]
    pub fn new(registry: &Registry, strategy: &'static str) -> Self {
        let lock = [("lock", strategy)];
        Self {
            units_sold: def::UNITS_SOLD.counter(registry, &lock),
            units_oversold: def::UNITS_OVERSOLD.counter(registry, &lock),
            lost_updates: def::LOST_UPDATES.counter(registry, &lock),
        }
    }

    /// Counts a sale, with all its oversold units under this strategy.
    pub fn sold(&self, sold: &Sold) {
        self.written(sold);
        self.units_oversold.increment(sold.oversold());
    }

    /// Counts a sale without its oversold units, which another strategy may have caused.
    pub(crate) fn written(&self, sold: &Sold) {
        self.units_sold.increment(sold.quantity.into());
        self.lost_updates.increment(sold.lost_updates());
    }
}

/// Metrics of the queues, as this server sees them.
pub struct QueueMetrics {
    /// Requests on this instance that wait for a result.
    pub waiting: Gauge,
    /// How often this server was elected as a consumer.
    pub elections: Counter,
    /// Leases that consumers of this server released, by how each ended.
    pub leases: EnumMap<ReleaseOutcome, Counter>,
    /// What the consumers of this server sold.
    pub sales: SaleMetrics,
}

impl QueueMetrics {
    /// Starts every series at 0.
    #[must_use]
    pub fn new(registry: &Registry) -> Self {
        Self {
            waiting: def::QUEUE_WAITING.gauge(registry, &[]),
            elections: def::QUEUE_ELECTIONS.counter(registry, &[]),
            leases: def::QUEUE_LEASES.counters(registry, &[], "outcome"),
            sales: SaleMetrics::new(registry, "queue"),
        }
    }
}
