//! Publishes the added latency as a gauge, and in the errors of the timeouts that it can cause.

use std::sync::Arc;

use metrics::Gauge;
use tokio::{
    sync::watch,
    time::{self, Duration},
};

use super::BackendLatency;
use locklab_cli::Config;
use locklab_locks::{clients::health::Health, metrics::Registry};
use locklab_shop::{
    backends::Backends, metrics::definitions::ADDED_LATENCY, strategy::server::Backend,
};

/// A timeout also covers the handshake of a connection, which can take this many round trips.
const ROUND_TRIPS_MAX: u32 = 10;
/// How long errors still name a spike after its end, while the clients reconnect.
const RECOVERY: Duration = Duration::from_secs(5);

pub(crate) struct Publisher {
    values: watch::Receiver<Vec<BackendLatency>>,
    backends: Arc<Backends>,
    gauges: Vec<(Backend, Gauge)>,
    config: Config,
}

impl Publisher {
    /// Publishes the initial values. A backend without relays has a gauge of 0.
    pub(crate) fn new(
        values: watch::Receiver<Vec<BackendLatency>>,
        backends: Arc<Backends>,
        registry: &Registry,
        config: &Config,
    ) -> Self {
        let gauge = |it: Backend| (it, ADDED_LATENCY.gauge(registry, &[("backend", it.into())]));
        let gauges = backends.found().iter().map(|it| gauge(it.backend)).collect();
        let mut publisher = Self { values, backends, gauges, config: config.clone() };
        publisher.publish(false);
        publisher
    }

    /// Publishes every change, until the future is dropped.
    pub(crate) async fn run(mut self) {
        while self.values.changed().await.is_ok() {
            self.publish(true);
            while let Ok(Ok(())) = time::timeout(RECOVERY, self.values.changed()).await {
                self.publish(true);
            }
            self.publish(false);
        }
    }

    fn publish(&mut self, keeps_hints: bool) {
        let values = self.values.borrow_and_update().clone();
        for (backend, gauge) in &self.gauges {
            let Some(value) = values.iter().find(|it| it.backend == *backend) else { continue };
            gauge.set(value.current);
            let hint = self.timeout_hint(*backend, value.current);
            if hint.is_some() || !keeps_hints {
                self.clients(*backend).iter().for_each(|it| it.set_timeout_hint(hint.clone()));
            }
        }
    }

    /// `None` if this latency is too low to cause a timeout.
    fn timeout_hint(&self, backend: Backend, latency: Duration) -> Option<Arc<str>> {
        let config = &self.config;
        let (flag, timeout) = match backend {
            Backend::Redis => ("--command-timeout", config.command_timeout),
            Backend::Redlock => ("--redlock-timeout", config.redlock_timeout),
            Backend::Etcd => ("--etcd-timeout", config.etcd_timeout),
            Backend::ZooKeeper => (
                "--zookeeper-timeout and --zookeeper-session-timeout, of which it can be at most \
                 three fifths",
                config.zookeeper_timeout.min(config.zookeeper_session_timeout * 3 / 5),
            ),
            Backend::Postgres | Backend::MySql => ("--sql-timeout", config.databases.sql_timeout),
        };
        let hint = format!(
            "Locklab added {latency:?} of latency to each round trip, and the timeout is \
             {timeout:?}. If the server is running, lower the latency or raise {flag}"
        );
        (latency * ROUND_TRIPS_MAX >= timeout).then(|| hint.into())
    }

    fn clients(&self, backend: Backend) -> Vec<&Health> {
        let Backends { redis, redlock, etcd, zookeeper, postgres, mysql, .. } = &*self.backends;
        let database = match backend {
            Backend::Redis => return vec![redis.health()],
            Backend::Redlock => {
                return redlock.iter().flat_map(|it| it.clients()).map(|it| it.health()).collect();
            }
            Backend::Etcd => return etcd.iter().map(|it| it.health()).collect(),
            Backend::ZooKeeper => return zookeeper.iter().map(|it| it.health()).collect(),
            Backend::Postgres => postgres,
            Backend::MySql => mysql,
        };
        database.iter().flat_map(|it| [it.stock.health(), it.locks.health()]).collect()
    }
}
