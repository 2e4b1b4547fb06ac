//! Monitors the availability of each strategy, exports it as a metric, and logs each change.

use std::{collections::BTreeMap, sync::Arc};

use metrics::Gauge;
use tokio::time::{self, Duration};

use locklab_locks::metrics::Registry;
use locklab_shop::{
    backends::Backends,
    metrics::definitions as def,
    shop::Shop,
    strategy::{StrategyId, StrategyMap},
};

/// How often strategies are checked. Servers are checked as often.
const INTERVAL: Duration = Duration::from_secs(1);

/// Why each strategy cannot be used; `None` for strategies that can.
type Reasons = StrategyMap<Option<String>>;

/// The names of strategies that have become available or unavailable, by the reason.
type Changed = BTreeMap<String, Vec<&'static str>>;

/// Publishes which strategies are available.
pub(super) struct Availability {
    shop: Arc<Shop>,
    backends: Arc<Backends>,
    gauges: StrategyMap<Gauge>,
    /// The reasons that were last published.
    reported: Reasons,
}

impl Availability {
    /// Publishes the initial status. Strategies whose backends are not configured are not logged as
    /// unavailable, because that is expected.
    pub(super) fn new(shop: Arc<Shop>, backends: Arc<Backends>, registry: &Registry) -> Self {
        let gauge =
            |id: StrategyId| def::STRATEGY_AVAILABLE.gauge(registry, &[("lock", id.name())]);
        let gauges = StrategyMap::from_fn(gauge);
        let now = reasons(&shop, &backends);
        let is_configured = |id: StrategyId| backends.has(id);
        let reported = StrategyMap::from_fn(|id| now[id].clone().filter(|_| !is_configured(id)));
        let mut availability = Self { shop, backends, gauges, reported };
        availability.update(now);
        availability
    }

    /// Checks again every [`INTERVAL`].
    ///
    /// # Cancellation
    /// Runs until the future is dropped.
    pub(super) async fn refresh_loop(mut self) {
        let mut interval = time::interval(INTERVAL);
        loop {
            interval.tick().await;
            self.update(reasons(&self.shop, &self.backends));
        }
    }

    /// Sets the gauges and logs what has changed: one line for each reason, because several
    /// strategies may need the same server.
    fn update(&mut self, now: Reasons) {
        let (mut lost, mut recovered): (Changed, Changed) = Default::default();
        for (id, gauge) in self.gauges.entries() {
            gauge.set(f64::from(u8::from(now[id].is_none())));
            let (changed, reason) = match (&self.reported[id], &now[id]) {
                (None, Some(reason)) => (&mut lost, reason),
                (Some(reason), None) => (&mut recovered, reason),
                _ => continue,
            };
            changed.entry(reason.clone()).or_default().push(id.name());
        }
        for (reason, strategies) in lost {
            tracing::warn!(strategies = strategies.join(" "), reason, "strategies unavailable");
        }
        for (reason, strategies) in recovered {
            tracing::info!(
                strategies = strategies.join(" "),
                was = reason,
                "strategies available again"
            );
        }
        self.reported = now;
    }
}

fn reasons(shop: &Shop, backends: &Backends) -> Reasons {
    StrategyMap::from_fn(|strategy| shop.unavailable_reason(strategy, backends))
}
