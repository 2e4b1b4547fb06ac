//! The strategy factory: builds each strategy from the configured backends.

use std::sync::Arc;

use super::{Shop, lock_scope};
use crate::{
    backends::{Backends, Database},
    lock_free::{
        Dependencies, LockFreeStrategy, atomic::Atomic, optimistic::Optimistic, queue::Queue,
        rows::Rows,
    },
    product::Product,
    registry::{self, Constructor},
    stock::sql::ReadMode,
    strategy::{Family, StrategyId, server::Store},
    strategy_key::StrategyKey,
};
use locklab_locks::{
    lease::{manager::LockManager, metrics::LeaseMetrics},
    lock::{
        Lock, constructors, mutex::ProcessMutex, none::NoLock, prefixed::Prefixed,
        redlock::RedlockLock, safe::lock_key,
    },
    metrics::{NOWHERE, Registry},
};

/// A strategy that is ready to use, or the reason why it is not.
#[derive(Clone)]
pub enum StrategyImpl {
    /// A lock. The shop wraps the critical section in it.
    Lock(Arc<LockManager>),
    /// A lock-free strategy, which runs the whole purchase itself.
    LockFree(Arc<dyn LockFreeStrategy>),
    /// The strategy is unavailable. Holds the cause and the fix.
    Absent(String),
}

impl Shop {
    /// Sells under another lock than the strategy's own, such as one that you are writing.
    #[must_use]
    pub fn under(mut self, strategy: StrategyId, manager: LockManager) -> Self {
        self.strategies[strategy] = StrategyImpl::Lock(Arc::new(lock_scope::tagged(manager)));
        self
    }

    /// Whether the strategy could be built. If not, only a restart can help. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn has(&self, strategy: StrategyKey) -> bool {
        !matches!(self.strategies[strategy], StrategyImpl::Absent(_))
    }

    /// Like [`Backends::unavailable_reason`], but also knows if the strategy could not be built.
    /// Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn unavailable_reason(&self, strategy: StrategyKey, backends: &Backends) -> Option<String> {
        backends.unavailable_reason(strategy.row()).or_else(|| match &self.strategies[strategy] {
            StrategyImpl::Absent(reason) => Some(reason.clone()),
            StrategyImpl::Lock(_) | StrategyImpl::LockFree(_) => None,
        })
    }
}

impl Dependencies<'_> {
    /// Like [`Self::connect`], for any strategy. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn build(&self, strategy: StrategyKey) -> StrategyImpl {
        match registry::constructor(strategy) {
            None => self.connect(strategy.stand_in()),
            Some(constructor) => {
                self.build_added(strategy, constructor).unwrap_or_else(StrategyImpl::Absent)
            }
        }
    }

    fn build_added(
        &self,
        strategy: StrategyKey,
        constructor: Constructor,
    ) -> Result<StrategyImpl, String> {
        let Self { backends, .. } = *self;
        let row = strategy.row();
        if !backends.has(row) {
            return Err(backends.unavailable_reason(row).unwrap_or_default());
        }
        let lock = match constructor {
            Constructor::Lock(build) => build(backends)?,
            Constructor::LockFree(build) => return build(backends).map(StrategyImpl::LockFree),
        };
        let product = Product::default();
        let key = lock.holders().map(|holders| holders.called(&product));
        if key.is_none() {
            strategy.set_lacks_holders();
        }
        if row.store != Store::Redis
            && strategy.own_backend().is_none()
            && key == Some(lock_key(&backends.redis, product.as_str()).to_string())
        {
            return Err(format!(
                "this lock has the key of a product in Redis, so a reset in one store would free \
                 the lock of the other. Return \"{}/{{name}}\" from `KeyLockVariant::called`",
                row.store.name()
            ));
        }
        Ok(StrategyImpl::Lock(self.lock_manager(lock, self.lease_metrics(strategy))))
    }

    /// Builds a strategy. If its server is not configured, the result says so.
    #[must_use]
    pub fn connect(&self, id: StrategyId) -> StrategyImpl {
        let Backends { redis, redlock, etcd, zookeeper, postgres, mysql, .. } = self.backends;
        let redis = || Arc::clone(redis);
        let shared = |lock| Prefixed::of(lock, self.backends.lock_prefix.as_ref());
        let metrics = (id.row().family == Family::Lock).then(|| self.lease_metrics(id.into()));
        let lock = |lock| match &metrics {
            Some(metrics) => StrategyImpl::Lock(self.lock_manager(lock, Arc::clone(metrics))),
            None => StrategyImpl::Absent(format!("{} is listed as lock-free", id.row().name)),
        };
        match id {
            StrategyId::None => lock(Arc::new(NoLock)),
            StrategyId::Mutex => lock(Arc::new(ProcessMutex::default())),
            StrategyId::Naive => lock(constructors::naive(redis())),
            StrategyId::Safe => lock(constructors::safe(redis())),
            StrategyId::Watchdog => lock(constructors::watchdog(redis())),
            StrategyId::Fenced => lock(constructors::fenced(redis(), false)),
            StrategyId::Redlock => {
                with_backend(redlock, |nodes| lock(Arc::new(RedlockLock::new(Arc::clone(nodes)))))
            }
            #[cfg(feature = "etcd")]
            StrategyId::Etcd => {
                use locklab_locks::lock::etcd::EtcdLock;
                with_backend(etcd, |client| lock(shared(Arc::new(EtcdLock::new(client)))))
            }
            #[cfg(not(feature = "etcd"))]
            StrategyId::Etcd => with_backend(etcd, |client| match client.0 {}),
            #[cfg(feature = "zookeeper")]
            StrategyId::Zookeeper => {
                use locklab_locks::lock::zookeeper::ZooKeeperLock;
                with_backend(zookeeper, |client| lock(shared(Arc::new(ZooKeeperLock::new(client)))))
            }
            #[cfg(not(feature = "zookeeper"))]
            StrategyId::Zookeeper => with_backend(zookeeper, |client| match client.0 {}),
            StrategyId::PostgresAdvisory => with_backend(postgres, |it| {
                lock(constructors::postgres_advisory(Arc::clone(&it.locks)))
            }),
            StrategyId::MysqlLock => with_backend(mysql, |it| {
                lock(shared(constructors::mysql_lock(Arc::clone(&it.locks))))
            }),
            StrategyId::Layered => with_backend(postgres, |_| lock(constructors::layered(redis()))),
            StrategyId::Optimistic => lock_free_impl(Optimistic::new(redis())),
            StrategyId::Atomic => lock_free_impl(Atomic),
            StrategyId::Queue => lock_free_impl(Queue::new(self)),
            StrategyId::PostgresRow => rows(postgres, ReadMode::ForUpdate),
            StrategyId::MysqlRow => rows(mysql, ReadMode::ForUpdate),
            StrategyId::PostgresOptimistic => rows(postgres, ReadMode::Plain),
            StrategyId::MysqlOptimistic => rows(mysql, ReadMode::Plain),
            StrategyId::PostgresAtomic => with_backend(postgres, |_| lock_free_impl(Atomic)),
            StrategyId::MysqlAtomic => with_backend(mysql, |_| lock_free_impl(Atomic)),
        }
    }

    /// Builds the lock of `fenced` with renewal, for leaders.
    #[must_use]
    pub fn renewed_fenced(&self) -> Arc<LockManager> {
        let lock = constructors::fenced(Arc::clone(&self.backends.redis), true);
        let strategy = StrategyId::Fenced.into();
        self.lock_manager(lock, self.lease_metrics(strategy))
    }

    /// The registry for the series of a strategy. A strategy without a server here gets one that
    /// discards everything.
    pub(crate) fn registry_for(&self, strategy: StrategyKey) -> &Registry {
        if self.backends.has(strategy.row()) { self.registry } else { &**NOWHERE }
    }

    fn lease_metrics(&self, strategy: StrategyKey) -> Arc<LeaseMetrics> {
        Arc::new(LeaseMetrics::new(self.registry_for(strategy), strategy.row().name))
    }

    fn lock_manager(&self, lock: Arc<dyn Lock>, metrics: Arc<LeaseMetrics>) -> Arc<LockManager> {
        Arc::new(lock_scope::tagged(LockManager::new(lock, self.releases.clone(), metrics)))
    }
}

fn lock_free_impl(strategy: impl LockFreeStrategy + 'static) -> StrategyImpl {
    StrategyImpl::LockFree(Arc::new(strategy))
}

/// Builds a strategy if its server is configured; otherwise keeps the reason why it is not.
fn with_backend<T>(
    server: &Result<T, String>,
    connect: impl FnOnce(&T) -> StrategyImpl,
) -> StrategyImpl {
    match server {
        Ok(server) => connect(server),
        Err(reason) => StrategyImpl::Absent(reason.clone()),
    }
}

fn rows(database: &Result<Database, String>, read_mode: ReadMode) -> StrategyImpl {
    with_backend(database, |it| lock_free_impl(Rows::new(Arc::clone(&it.stock), read_mode)))
}
