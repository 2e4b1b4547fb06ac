//! A lock on real servers without the HTTP server, to drop its futures at every await point.

use std::{future::Future, sync::Arc, task::Poll};

use futures_util::{StreamExt, stream::FuturesUnordered};

use locklab_locks::{
    clients::{
        metrics::BackendKind,
        redis::{Prefix, RedisClient, RedisMode, RedisOptions},
        redlock::{RedlockClient, RedlockOptions},
        tls::TlsFiles,
    },
    fault::{FaultMetrics, Faults},
    lease::{
        self, Acquired,
        manager::LockManager,
        release::{self, ReleaseQueue},
    },
    lock::{Claim, Lock, ReleaseOutcome},
    token::OwnerToken,
};
use locklab_shop::{
    backends::Backends as Clients,
    history::recorder,
    lock_free::Dependencies,
    metrics::exporter::Exporter,
    order::Order,
    product::Product,
    registry::Definition,
    shop::{Shop, factory::StrategyImpl},
    strategy::{
        Expected, Family, StrategyId,
        server::{Backend, Store},
    },
};
use tokio::{task::JoinHandle, time::Duration};
use tokio_util::sync::CancellationToken;

use crate::support::{
    backends::Backends,
    etcd_server::Etcd,
    polling::until,
    redis_server::{Redis, voters},
    sql_servers::{MySql, Postgres},
    timeouts::BACKEND_TIMEOUT,
    zookeeper_server::ZooKeeper,
};

pub const TTL: Duration = Duration::from_secs(600);
/// Both ways to send commands.
pub const MODES: [RedisMode; 2] = [RedisMode::Multiplexed, RedisMode::Pooled];
/// How many polls an uninterrupted run may take; far more than any does.
const POLLS_MAX: usize = 50;
/// How often all of them are gone through, if it takes several times to hit one.
pub const ROUNDS_MAX: usize = 20;

/// Builds something from the parts of a shop that records nothing.
pub fn with_dependencies<T>(
    clients: &Clients,
    exporter: &Exporter,
    releases: &ReleaseQueue,
    build: impl FnOnce(&Dependencies<'_>) -> T,
) -> T {
    let (recorder, _) = recorder::channel(false, exporter.registry());
    build(&Dependencies {
        backends: clients,
        releases,
        recorder: &recorder,
        faults: &Arc::new(FaultMetrics::new(exporter.registry())),
        registry: exporter.registry(),
        history: 0,
        queue_max: 1,
        keep: Duration::from_secs(60),
    })
}

pub fn claim(product: &Product) -> Claim {
    let name = product.clone();
    let faults = Faults::default();
    Claim { name, token: OwnerToken::random(), ttl: TTL, extensions: 0, faults }
}

/// The `LockManager` of a strategy's lock.
pub fn lock_manager(
    clients: &Clients,
    exporter: &Exporter,
    releases: &ReleaseQueue,
    strategy: StrategyId,
) -> Arc<LockManager> {
    match with_dependencies(clients, exporter, releases, |parts| parts.build(strategy)) {
        StrategyImpl::Lock(manager) => manager,
        StrategyImpl::LockFree(_) | StrategyImpl::Absent(_) => panic!("no lock"),
    }
}

/// A lock against a real Redis, with its release task.
pub struct LockHarness {
    pub backends: Backends,
    pub clients: Clients,
    pub exporter: Exporter,
    pub manager: Arc<LockManager>,
    pub lock: Arc<dyn Lock>,
    pub strategy: StrategyId,
    pub releases: ReleaseQueue,
    pub task: JoinHandle<()>,
    pub closing: CancellationToken,
}

impl LockHarness {
    pub async fn new(name: &str, mode: RedisMode) -> Self {
        let redis = Redis::start().await;
        let url = redis.url();
        Self::with_url(redis, url, name, mode).await
    }

    /// A harness that reaches this Redis through `url`.
    pub async fn with_url(redis: Redis, url: String, name: &str, mode: RedisMode) -> Self {
        let strategy: StrategyId = name.parse().unwrap();
        let definition = strategy.definition();
        let mut backends = match definition.backend {
            Backend::Redlock => Backends { nodes: voters().await, ..Backends::redis_only(redis) },
            Backend::Etcd => Backends { etcd: Etcd::pooled().await, ..Backends::redis_only(redis) },
            Backend::ZooKeeper => {
                Backends { zookeeper: ZooKeeper::shared(), ..Backends::redis_only(redis) }
            }
            Backend::Redis | Backend::Postgres | Backend::MySql => Backends::redis_only(redis),
        };
        match definition.store {
            Store::Redis => {}
            Store::Postgres => backends.postgres = Postgres::shared().await,
            Store::MySql => backends.mysql = MySql::shared().await,
        }
        Self::on(backends, url, strategy, mode).await
    }

    /// A harness on these backends, which reaches their Redis through `url`.
    pub async fn on(
        backends: Backends,
        url: String,
        strategy: StrategyId,
        mode: RedisMode,
    ) -> Self {
        let timeout = BACKEND_TIMEOUT;
        let options = RedisOptions { mode, pool_size: 4, timeout, ..RedisOptions::new(url) };
        let metrics = Exporter::default();
        let client = RedisClient::connect(&options, metrics.backend(BackendKind::Redis, "redis"))
            .await
            .unwrap();
        let options = RedlockOptions {
            urls: backends.nodes.iter().map(Redis::url).collect(),
            tls: TlsFiles::default(),
            timeout,
            restart_delay: Duration::ZERO,
            are_new: false,
            prefix: Prefix::default(),
        };
        let redlock = match options.urls.is_empty() {
            true => Err("no nodes".to_owned()),
            false => {
                let nodes = RedlockClient::connect(&options, &metrics.shared_registry()).await;
                Ok(Arc::new(nodes.unwrap()))
            }
        };
        let clients = Clients {
            redis: Arc::new(client),
            private: Vec::new(),
            redlock,
            etcd: match backends.etcd.endpoints().is_empty() {
                true => Err("no etcd".to_owned()),
                false => Ok(backends.etcd.client(&metrics).await),
            },
            zookeeper: backends.zookeeper.open(&metrics).await,
            postgres: backends.postgres.open(&metrics).await,
            mysql: backends.mysql.open(&metrics).await,
            lock_prefix: None,
        };
        let (releases, task) = release::channel();
        let manager = lock_manager(&clients, &metrics, &releases, strategy);
        let exporter = metrics;
        let lock = Arc::clone(manager.lock());
        let closing = CancellationToken::new();
        let task = tokio::spawn(task.run(closing.clone()));
        Self { backends, clients, exporter, manager, lock, strategy, releases, task, closing }
    }

    /// A shop that records nothing.
    pub fn shop(&self) -> Shop {
        with_dependencies(&self.clients, &self.exporter, &self.releases, Shop::new)
    }

    /// Whether the lock is `naive`, which has no owner token and so may leak.
    pub fn may_leak(&self) -> bool {
        self.strategy.definition().expected == Expected::OversellsOrSticks
    }

    pub fn order(&self, product: &Product) -> Order {
        let order = Order::of(self.strategy, product.clone());
        Order { delay: Duration::ZERO, ttl: TTL, ..order }
    }

    pub async fn acquire(&self, product: &Product) -> Option<lease::Lease> {
        let order = self.order(product);
        match self.manager.attempt(product, &order.lease_options(), None).await.unwrap() {
            Acquired::Lease(lease) => Some(*lease),
            Acquired::Busy | Acquired::Outvoted { .. } | Acquired::Late => None,
        }
    }

    pub fn claim(&self, product: &Product) -> Claim {
        claim(product)
    }

    /// How many claims were left to the release task for this reason.
    pub fn orphans(&self, cause: &str) -> usize {
        let name = self.strategy.name();
        let series = format!("locklab_lock_orphans_total{{lock=\"{name}\",cause=\"{cause}\"}} ");
        let metrics = self.exporter.render();
        metrics.lines().find_map(|line| line.strip_prefix(&series)).unwrap().parse().unwrap()
    }

    /// Runs an operation on successive products, each time with a higher poll count before the
    /// drop, until it completes. It has then been dropped at every await point.
    pub async fn at_every_await(
        &self,
        mut operation: impl AsyncFnMut(Product, usize) -> bool,
    ) -> Vec<Product> {
        let mut products = Vec::new();
        for polls in 0..POLLS_MAX {
            let product: Product = format!("p{polls}").parse().unwrap();
            products.push(product.clone());
            if operation(product, polls).await {
                assert!(polls > 0, "it was dropped before its first await, too");
                return products;
            }
        }
        panic!("{} is not done after {POLLS_MAX} polls", self.strategy.name());
    }

    /// Closes the queue and waits until every claim has been dealt with.
    pub async fn flush(&mut self) {
        self.closing.cancel();
        (&mut self.task).await.unwrap();
    }

    /// How many of the products are locked after that.
    pub async fn count_leaked(&mut self, products: Vec<Product>) -> usize {
        self.flush().await;
        // A database frees the locks of a closed session a moment later. They never expire.
        let is_session_lock =
            matches!(self.strategy.definition().backend, Backend::Postgres | Backend::MySql);
        let mut locked = 0;
        for product in products {
            if is_session_lock {
                let is_free = async || !self.backends.is_locked(product.as_str()).await;
                until("the closed session's lock is free", is_free).await;
            }
            match self.acquire(&product).await {
                Some(lease) => assert_eq!(lease.release().await, ReleaseOutcome::Released),
                None => locked += 1,
            }
        }
        locked
    }
}

/// A harness for every exclusive lock in the registry. Redis locks get one per connection mode,
/// which does not affect the others.
pub async fn all_harnesses() -> Vec<LockHarness> {
    let is_lock = |strategy: &&Definition| {
        strategy.family() == Family::Lock && strategy.expected != Expected::Oversells
    };
    let harnesses = Definition::all().filter(is_lock).flat_map(|strategy| {
        let modes = if strategy.backend == Backend::Redis { &MODES[..] } else { &MODES[..1] };
        modes.iter().map(move |mode| LockHarness::new(strategy.name, *mode))
    });
    futures_util::future::join_all(harnesses).await
}

/// Asserts the lock's cancel safety. `naive` is the negative control.
pub fn assert_cancel_safe(harness: &LockHarness, leaked: usize) {
    let name = harness.strategy.name();
    if harness.may_leak() {
        assert!(leaked > 0, "{name} was not caught leaking");
    } else {
        assert_eq!(leaked, 0, "{name} left locks behind");
    }
}

/// Polls a future that many times, then drops it. Says whether it was done by then.
pub async fn drop_after(polls: usize, future: impl Future) -> bool {
    let mut future = std::pin::pin!(future);
    let mut remaining = polls;
    let counted = std::future::poll_fn(|context| {
        if remaining == 0 {
            return Poll::Ready(false);
        }
        remaining -= 1;
        future.as_mut().poll(context).map(|_| true)
    });
    // `FuturesUnordered` polls it only on its own wake-ups, not those of the shared task.
    FuturesUnordered::from_iter([counted]).next().await.unwrap()
}
