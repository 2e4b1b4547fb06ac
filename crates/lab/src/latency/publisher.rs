//! Publishes the added latency as a gauge. Errors get a hint with what only the relays know: that
//! latency, or why a server could not be reached.

use std::{collections::HashMap, sync::Arc};

use metrics::Gauge;
use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};

use super::{AddedLatency, BackendLatency, relay::Upstream};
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
    upstreams: watch::Receiver<Vec<Upstream>>,
    /// For each backend, the last latency that was high enough to cause a timeout.
    latency_hints: HashMap<&'static str, String>,
    backends: Arc<Backends>,
    gauges: Vec<(Backend, Gauge)>,
    config: Config,
}

impl Publisher {
    /// Publishes the initial values. A backend without relays has a gauge of 0.
    pub(crate) fn new(
        latency: &AddedLatency,
        backends: Arc<Backends>,
        registry: &Registry,
        config: &Config,
    ) -> Self {
        let gauge = |it: Backend| (it, ADDED_LATENCY.gauge(registry, &[("backend", it.into())]));
        let gauges = backends.found().iter().map(|it| gauge(it.backend)).collect();
        let mut publisher = Self {
            values: latency.subscribe(),
            upstreams: latency.upstreams(),
            latency_hints: HashMap::new(),
            backends,
            gauges,
            config: config.clone(),
        };
        publisher.publish(false);
        publisher
    }

    /// Publishes every change, until the future is dropped.
    pub(crate) async fn run(mut self) {
        let mut recovered_at = None;
        loop {
            let recovery = time::sleep_until(recovered_at.unwrap_or_else(Instant::now));
            tokio::select! {
                Ok(()) = self.values.changed() => recovered_at = Some(Instant::now() + RECOVERY),
                Ok(()) = self.upstreams.changed() => {}
                () = recovery, if recovered_at.is_some() => recovered_at = None,
                else => return,
            }
            self.publish(recovered_at.is_some());
        }
    }

    fn publish(&mut self, keeps_latency_hints: bool) {
        let values = self.values.borrow_and_update().clone();
        let upstreams = self.upstreams.borrow_and_update().clone();
        if !keeps_latency_hints {
            self.latency_hints.clear();
        }
        for &(backend, ref gauge) in &self.gauges {
            let Some(value) = values.iter().find(|it| it.backend == backend) else { continue };
            gauge.set(value.current);
            if let Some(hint) = self.timeout_hint(backend, value.current) {
                self.latency_hints.insert(backend.into(), hint);
            }
            let servers = upstreams.iter().filter(|it| it.backend == backend);
            let mut hints: Vec<&str> =
                servers.clone().filter_map(|it| it.error.as_deref()).collect();
            if hints.is_empty() || hints.len() < servers.count() {
                hints.extend(self.latency_hints.get(<&str>::from(backend)).map(String::as_str));
            }
            let hint = (!hints.is_empty()).then(|| Arc::from(hints.join(". ")));
            self.clients(backend).iter().for_each(|it| it.set_timeout_hint(hint.clone()));
        }
    }

    /// `None` if this latency is too low to cause a timeout.
    fn timeout_hint(&self, backend: Backend, latency: Duration) -> Option<String> {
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
        (latency * ROUND_TRIPS_MAX >= timeout).then_some(hint)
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
