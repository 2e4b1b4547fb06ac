//! The backends that strategies use: their clients and health status.

pub mod redis_acl;
pub mod version;

use std::sync::Arc;

use serde::{Serialize, Serializer};
use strum::VariantArray;
use tokio::time::Duration;
use utoipa::ToSchema;

use crate::{
    product::Item,
    strategy::{
        Exclusion, Expected, StrategyId,
        server::{Backend, Store},
    },
};
use locklab_locks::{
    clients::{
        circuit, etcd::EtcdClient, health::Health, redis::RedisClient, redlock::RedlockClient,
        sql::SqlClient, status::ServerStatus, zookeeper::ZooKeeperClient,
    },
    name::Name,
};

/// The two connection pools of one database. Sessions that hold locks have a pool of their own, so
/// that they do not keep purchases from getting a connection.
#[derive(Clone)]
pub struct Database {
    /// Connections that read and write stock and ledger.
    pub stock: Arc<SqlClient>,
    /// Sessions that hold locks, or wait for them.
    pub locks: Arc<SqlClient>,
}

/// The clients of all configured servers.
#[derive(Clone)]
pub struct Backends {
    /// The Redis that holds the stock, and the locks that need only one Redis.
    pub redis: Arc<RedisClient>,
    /// The nodes of Redlock, or why there are none and what to do.
    pub redlock: Result<Arc<RedlockClient>, String>,
    /// The etcd cluster, or why there is none and what to do.
    pub etcd: Result<Arc<EtcdClient>, String>,
    /// The ZooKeeper ensemble, or why there is none and what to do.
    pub zookeeper: Result<Arc<ZooKeeperClient>, String>,
    /// Postgres, or why there is none and what to do.
    pub postgres: Result<Database, String>,
    /// MySQL, or why there is none and what to do.
    pub mysql: Result<Database, String>,
    /// The kinds of servers that this process has started itself.
    pub private: Vec<Backend>,
    /// What the names of locks begin with in etcd, ZooKeeper and MySQL, if that was asked for.
    pub lock_prefix: Option<Name>,
}

/// The health of a backend.
// This is what `/readyz` replies. It is known from the last probe, so it costs no request.
#[derive(Debug, Clone, PartialEq, Serialize, ToSchema)]
#[schema(as = BackendReply)]
pub struct BackendStatus {
    /// The kind of backend.
    #[serde(skip)]
    pub backend: Backend,
    /// The name of the backend, as in metrics and alerts.
    pub name: &'static str,
    /// Whether the backend passed its last health check.
    pub up: bool,
    /// The state of the backend's circuit breaker.
    pub circuit: circuit::State,
    /// Why the backend is unavailable, and how to fix it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    pub reason: Option<String>,
    /// The fraction of the backend's memory limit or storage quota that is in use. It is absent if
    /// no limit is known.
    #[serde(skip_serializing_if = "Option::is_none", serialize_with = "hundredths")]
    #[schema(nullable = false)]
    pub fullness: Option<f64>,
}

fn hundredths<S: Serializer>(ratio: &Option<f64>, serializer: S) -> Result<S::Ok, S::Error> {
    ratio.map(|ratio| (ratio * 100.0).round() / 100.0).serialize(serializer)
}

fn with_hint(fix: &str, hint: Option<Arc<str>>) -> String {
    hint.map_or_else(|| fix.to_owned(), |hint| format!("{hint}. {fix}"))
}

impl BackendStatus {
    /// The state of a server, which this process may have started itself.
    fn of(backend: Backend, health: &Health, is_private: bool) -> Self {
        let status = health.status();
        let circuit = health.circuit();
        let fix = match backend {
            _ if is_private => "Restart locklab if this embedded server has exited or is stuck",
            Backend::Redis => "Start that server, or change --redis-url",
            Backend::Redlock => "Start that server, or change --redlock-urls",
            Backend::Etcd => "Start the etcd members, or change --etcd-endpoints",
            Backend::ZooKeeper => "Start the ZooKeeper servers, or change --zookeeper-hosts",
            Backend::Postgres => "Start that server, or change --postgres-url",
            Backend::MySql => "Start that server, or change --mysql-url",
        };
        let fix = with_hint(fix, health.timeout_hint());
        let name = health.name();
        let reason = match &status {
            // Whether a half-open circuit closes is known only after a reply.
            ServerStatus::Fit if circuit != circuit::State::Closed => {
                Some(format!("{name} is not responding. {fix}"))
            }
            ServerStatus::Fit => None,
            ServerStatus::Away(why) => Some(format!("{name} is not responding ({why}). {fix}")),
            // The reason itself says what to do.
            ServerStatus::Unfit(why) | ServerStatus::Refusing(why) => {
                Some(format!("{name}: {why}"))
            }
        };
        let up = status.is_healthy();
        let fullness = health.fullness();
        Self { backend, name, up, circuit, reason, fullness }
    }
}

impl Backends {
    /// The state of every configured kind of server.
    #[must_use]
    pub fn found(&self) -> Vec<BackendStatus> {
        let all = Backend::VARIANTS.iter();
        all.filter_map(|backend| self.status_of(*backend).ok()).collect()
    }

    /// The state of the parts of these servers that have metrics, and so alerts, of their own: the
    /// nodes of Redlock, and the sessions that hold locks of a database.
    #[must_use]
    pub fn parts(&self) -> Vec<BackendStatus> {
        let nodes = self.redlock.iter().flat_map(|nodes| nodes.clients());
        let nodes = nodes.map(|node| self.status_from(Backend::Redlock, node.health()));
        let databases = [(Backend::Postgres, &self.postgres), (Backend::MySql, &self.mysql)];
        let sessions = databases.into_iter().filter_map(|(backend, database)| {
            Some(self.status_from(backend, database.as_ref().ok()?.locks.health()))
        });
        nodes.chain(sessions).collect()
    }

    fn status_from(&self, backend: Backend, health: &Health) -> BackendStatus {
        BackendStatus::of(backend, health, self.private.contains(&backend))
    }

    /// The state of one kind of server, or why it is not configured.
    fn status_of(&self, backend: Backend) -> Result<BackendStatus, &String> {
        let found = |health| self.status_from(backend, health);
        Ok(match backend {
            Backend::Redis => found(self.redis.health()),
            Backend::Redlock => {
                let nodes = self.redlock.as_ref()?;
                let fix = match self.private.contains(&backend) {
                    true => "Restart locklab if its embedded nodes have exited or are stuck",
                    false => "Start any nodes that are down, or change --redlock-urls",
                };
                let fix = with_hint(fix, nodes.timeout_hint());
                let quorum = nodes.quorum();
                let summary = nodes.describe();
                let reason = format!("Redlock needs {quorum} votes, but only {summary}. {fix}");
                let reason = (!nodes.is_up()).then_some(reason);
                let name = backend.into();
                let circuit = circuit::State::Closed;
                BackendStatus { backend, name, up: nodes.is_up(), circuit, reason, fullness: None }
            }
            Backend::Etcd => found(self.etcd.as_ref()?.health()),
            Backend::ZooKeeper => found(self.zookeeper.as_ref()?.health()),
            Backend::Postgres => found(self.postgres.as_ref()?.stock.health()),
            Backend::MySql => found(self.mysql.as_ref()?.stock.health()),
        })
    }

    /// The health of a store, if it is configured.
    fn health(&self, store: Store) -> Option<&Health> {
        match store {
            Store::Redis => Some(self.redis.health()),
            Store::Postgres => self.postgres.as_ref().ok().map(|it| it.stock.health()),
            Store::MySql => self.mysql.as_ref().ok().map(|it| it.stock.health()),
        }
    }

    /// Whether a store was healthy when it was last checked.
    #[must_use]
    pub fn is_up(&self, store: Store) -> bool {
        self.health(store).is_some_and(Health::is_up)
    }

    /// Waits until a store is healthy, or, if `up` is false, until it is not. Waits forever for a
    /// store that is not configured.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn until(&self, store: Store, up: bool) {
        match self.health(store) {
            Some(health) => health.until(up).await,
            None => std::future::pending().await,
        }
    }

    /// The longest TTL that the nodes of Redlock accept. `None`: there is no limit, or the strategy
    /// does not use Redlock.
    #[must_use]
    pub fn ttl_max(&self, strategy: StrategyId) -> Option<Duration> {
        let nodes = self
            .redlock
            .as_ref()
            .ok()
            .filter(|_| strategy.definition().backend == Backend::Redlock)?;
        nodes.ttl_max()
    }

    /// Whether the store of a strategy can sell these items in one step. A Redis Cluster can do so
    /// only if it has all of them in one slot.
    #[must_use]
    pub fn can_join(&self, strategy: StrategyId, items: &[Item]) -> bool {
        let names = items.iter().map(|item| item.product.as_str());
        strategy.definition().store != Store::Redis || self.redis.can_join(names)
    }

    /// The sessions that hold the locks of a strategy, if sessions of a database do.
    pub(crate) fn sessions(&self, strategy: StrategyId) -> Option<&SqlClient> {
        let definition = strategy.definition();
        let database = self.database(definition.backend)?;
        definition.has_lock().then_some(&database.locks)
    }

    /// The pools of a backend, if it is a configured database.
    pub(crate) fn database(&self, backend: Backend) -> Option<&Database> {
        match backend {
            Backend::Postgres => self.postgres.as_ref().ok(),
            Backend::MySql => self.mysql.as_ref().ok(),
            _ => None,
        }
    }

    /// Whether all servers that a strategy needs are configured, in whatever state they are.
    #[must_use]
    pub fn has(&self, strategy: StrategyId) -> bool {
        self.require(strategy).is_ok()
    }

    /// Like [`Self::has`], with the reason if a server is missing.
    pub(crate) fn require(&self, strategy: StrategyId) -> Result<(), &String> {
        let definition = strategy.definition();
        self.status_of(definition.store.into()).and(self.status_of(definition.backend)).map(drop)
    }

    /// Why a strategy cannot be used now, and what to do; `None` if it can.
    #[must_use]
    pub fn unavailable_reason(&self, strategy: StrategyId) -> Option<String> {
        let reason_for = |backend| match self.status_of(backend) {
            Ok(found) => found.reason,
            Err(reason) => Some(reason.clone()),
        };
        let definition = strategy.definition();
        let store = definition.store.into();
        let lock_backend = definition.backend;
        if let Some(reason) = reason_for(store) {
            return Some(reason);
        }
        if definition.locks_units()
            && let Some(why) = self.database(store).and_then(|it| it.stock.refused_migration())
        {
            return Some(format!("{}: {}", definition.store.name(), lacks_unit_table(&why)));
        }
        let uses_watch = definition.exclusion == Exclusion::Version && store == Backend::Redis;
        if uses_watch && let Some(why) = self.redis.reason_against_transactions() {
            return Some(format!(
                "this strategy needs a dedicated Redis connection for its transactions, but could \
                 not open one: {why}"
            ));
        }
        if let Some(command) = definition.needed_command
            && let Some(why) = self.redis.reason_against_sending(command)
        {
            return Some(format!("redis: {why}"));
        }
        if lock_backend != store {
            // `layered` can be used without the Redis that grants its lock, because the database
            // also guards the stock.
            return (definition.expected != Expected::ExactInLayers)
                .then(|| reason_for(lock_backend))
                .flatten();
        }
        // Locks of a database are held by sessions of another pool, which may be in another state.
        self.status_from(lock_backend, self.sessions(strategy)?.health()).reason
    }
}

/// Why SKIP LOCKED is unavailable on a database that has refused its migration.
pub(crate) fn lacks_unit_table(refusal: &str) -> String {
    format!("this strategy needs the table locklab_units: {refusal}")
}
