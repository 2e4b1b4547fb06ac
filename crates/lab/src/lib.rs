//! Startup and shutdown: builds the backends, the shop and the background tasks from the
//! configuration.

pub mod error;
pub mod http_client;
pub mod latency;
mod servers;
mod strategy_availability;

use std::sync::Arc;

use futures_util::future::{LocalBoxFuture, join_all};
use strum::VariantArray;
use tokio::{
    task::{self, JoinHandle},
    time::{self, Duration},
};
use tokio_util::{
    sync::{CancellationToken, DropGuard},
    task::AbortOnDropHandle,
};

use crate::{
    error::LabError,
    latency::{AddedLatency, Publisher},
    servers::Servers,
    strategy_availability::Availability,
};
use locklab_cli::Config;
use locklab_embedded::Embedded;
use locklab_locks::{
    clients::status::ServerStatus,
    fault::FaultMetrics,
    lease::{manager::LockManager, metrics::LeaseMetrics, release},
    lock::Lock,
};
use locklab_shop::{
    backends::Backends,
    history::recorder,
    lock_free::Dependencies,
    measure::cpu,
    metrics::exporter::Exporter,
    product::Product,
    shop::Shop,
    stock::{redis::ForeignKey, stores::Stocks},
    strategy::{
        StrategyId,
        server::{Backend, Store},
    },
};

/// How often the exporter sorts recorded samples into the buckets of its histograms.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(1);
/// Upkeep waits until the process has used this much CPU time. An idle one records few samples, and
/// would spend most of its time on upkeep.
const UPKEEP_CPU: Duration = Duration::from_millis(50);
/// Backoff before the default product is put on sale again in a store that did not respond; doubled
/// each time that fails, up to [`RETRY_BACKOFF_MAX`].
const RETRY_BACKOFF: Duration = Duration::from_secs(1);
const RETRY_BACKOFF_MAX: Duration = Duration::from_secs(60);

type LockFactory = fn(&Backends) -> Arc<dyn Lock>;

/// A running lab: its servers, its shop, and the tasks in the background.
///
/// Dropping it stops the tasks and the embedded servers. Only [`Self::close`] waits for that, and
/// flushes records and releases first.
pub struct Lab {
    shop: Arc<Shop>,
    backends: Arc<Backends>,
    exporter: Arc<Exporter>,
    faults: Arc<FaultMetrics>,
    latency: Arc<AddedLatency>,
    /// The server addresses, for display. Passwords are omitted, except those of embedded servers,
    /// which users need to connect to them.
    pub servers: Vec<(Backend, String)>,
    /// Environment variables for a process that uses the same servers. They may hold passwords.
    pub child_env: Vec<(&'static str, String)>,
    /// The embedded servers that this lab has started, that of the stock first.
    embedded: Vec<(Backend, Arc<Embedded>)>,
    release_task: JoinHandle<()>,
    /// Dropping this tells the release task to end, after a last try for each claim.
    closing: DropGuard,
    /// Tasks that run until the lab is closed or dropped.
    background: Vec<AbortOnDropHandle<()>>,
    release_timeout: Duration,
    /// Whether this lab ends its run, and so drops the private tables. Child processes share them.
    owns_tables: bool,
}

impl Lab {
    /// Connects to the configured servers, and starts embedded ones where the configuration asks
    /// for them.
    ///
    /// # Errors
    /// The configuration is not valid, the embedded Redis did not start, or a key of the default
    /// product is not Locklab's. A configured Redis that does not respond is no error, because it may come up later.
    pub fn open<'a>(config: &'a Config) -> LocalBoxFuture<'a, Result<Self, LabError>> {
        Self::start(config, None)
    }

    /// Like [`Self::open`], but `strategy` uses a lock of your own. Metrics and histories still have
    /// the strategy's name. To give the lock its own, use [`locklab_shop::registry::register`].
    ///
    /// # Errors
    /// Those of [`Self::open`].
    pub fn open_with_lock(
        config: &Config,
        strategy: StrategyId,
        lock: LockFactory,
    ) -> LocalBoxFuture<'_, Result<Self, LabError>> {
        Self::start(config, Some((strategy, lock)))
    }

    fn start(
        config: &Config,
        own_lock: Option<(StrategyId, LockFactory)>,
    ) -> LocalBoxFuture<'_, Result<Self, LabError>> {
        Box::pin(async move {
            let exporter = Arc::new(Exporter::default());
            let faults = Arc::new(FaultMetrics::new(exporter.registry()));
            let latency = AddedLatency::start(config)?;
            let Servers { backends, display_addresses, child_env, embedded } =
                servers::open(config, &exporter, &latency).await?;
            let (releases, release_task) = release::channel();
            let (recorder, recording) = recorder::channel(config.history > 0, exporter.registry());
            let mut shop = Shop::new(&Dependencies {
                backends: &backends,
                releases: &releases,
                recorder: &recorder,
                faults: &faults,
                registry: exporter.registry(),
                history: config.history,
                queue_max: config.queue_max,
                keep: config.keep,
            });
            if let Some((strategy, lock)) = own_lock {
                let metrics = Arc::new(LeaseMetrics::new(exporter.registry(), strategy.name()));
                let manager = LockManager::new(lock(&backends), releases, metrics);
                shop = shop.under(strategy, manager);
            }
            let shop = Arc::new(shop);
            let mut background = vec![spawn(metrics_upkeep_loop(Arc::clone(&exporter)))];
            let stocks = Arc::new(Stocks::new(&backends, config.history, config.keep));
            let backends = Arc::new(backends);
            let publisher =
                Publisher::new(&latency, Arc::clone(&backends), exporter.registry(), config);
            background.extend([spawn(publisher.run()), spawn(Arc::clone(&latency).end_spikes())]);
            background.extend(
                recording
                    .into_iter()
                    .map(|task| spawn(task.run(Arc::clone(&stocks), Arc::clone(&backends)))),
            );
            if let ServerStatus::Away(_) = backends.redis.health().status() {
                tracing::warn!("Redis is not responding yet. Purchases fail until Redis is up");
            }
            let mut prepared = Vec::new();
            for store in Store::VARIANTS {
                if backends.is_up(*store) && prepare(&shop, *store, config.stock, false).await? {
                    prepared.push(*store);
                }
            }
            let expiry_shop = Arc::clone(&shop);
            background.push(spawn(async move { expiry_shop.refresh_expiry_loop().await }));
            for (_, server) in &embedded {
                background.push(spawn(watch(Arc::clone(server))));
            }
            let availability =
                Availability::new(Arc::clone(&shop), Arc::clone(&backends), exporter.registry());
            background.push(spawn(availability.refresh_loop()));
            for store in Store::VARIANTS.iter().filter(|store| shop.stock(**store).is_ok()) {
                let backends = Arc::clone(&backends);
                let shop = Arc::clone(&shop);
                let has_sold = prepared.contains(store);
                let prepare_task = prepare_loop(backends, shop, *store, config.stock, has_sold);
                background.push(spawn(prepare_task));
            }
            let closing = CancellationToken::new();
            Ok(Self {
                shop,
                backends,
                exporter,
                faults,
                latency,
                servers: display_addresses,
                child_env,
                embedded,
                release_task: tokio::spawn(release_task.run(closing.clone())),
                closing: closing.drop_guard(),
                background,
                release_timeout: release_timeout(config),
                owns_tables: !config.is_child(),
            })
        })
    }

    /// The shop, for purchases that do not come over HTTP.
    #[must_use]
    pub fn shop(&self) -> &Arc<Shop> {
        &self.shop
    }

    /// The servers that strategies use.
    #[must_use]
    pub fn backends(&self) -> &Arc<Backends> {
        &self.backends
    }

    /// The metrics of this lab.
    #[must_use]
    pub fn exporter(&self) -> &Arc<Exporter> {
        &self.exporter
    }

    /// Counts the faults of orders.
    #[must_use]
    pub fn faults(&self) -> &Arc<FaultMetrics> {
        &self.faults
    }

    /// The latency that is added to the backends.
    #[must_use]
    pub fn latency(&self) -> &Arc<AddedLatency> {
        &self.latency
    }

    /// The CPU time that the embedded servers of this kind have used so far. `None`: there are
    /// none, or their time could not be read.
    #[must_use]
    pub fn cpu(&self, backend: Backend) -> Option<Duration> {
        let servers = self.embedded.iter().filter(|(of, _)| *of == backend);
        let times: Vec<_> = servers.map(|(_, server)| server.cpu()).collect();
        if times.is_empty() { None } else { times.into_iter().sum() }
    }

    /// How long releases may take at the end of this lab.
    #[must_use]
    pub fn release_timeout(&self) -> Duration {
        self.release_timeout
    }

    /// Flushes the history, releases all leases, drops private tables, and stops the embedded servers.
    /// All purchases must have finished.
    pub async fn close(self) {
        let Self {
            shop,
            backends,
            latency,
            embedded,
            release_task,
            closing,
            background,
            release_timeout,
            owns_tables,
            ..
        } = self;
        // Records that do not reach the store in time are lost. The ledger still has every sale.
        time::timeout(release_timeout, shop.close()).await.ok();
        drop(closing);
        let released = time::timeout(release_timeout, release_task).await.is_ok();
        for task in background {
            task.abort();
            // The error only says that the task was aborted.
            task.await.ok();
        }
        let databases = [&backends.postgres, &backends.mysql].into_iter().flatten();
        for database in databases.filter(|_| owns_tables) {
            if let Err(error) = database.stock.drop_private_tables().await {
                // A scenario logs only this target.
                tracing::warn!(target: "locklab::configuration", "{error}");
            }
        }
        // This ends the health probes, which would report the stopped servers as down.
        drop((shop, backends, latency));
        let servers = embedded.into_iter().filter_map(|(_, server)| Arc::into_inner(server));
        let stop = servers.map(Embedded::stop);
        join_all(stop).await;
        if !released {
            tracing::warn!(
                "could not release all leases in time. The remaining leases expire after their TTL"
            );
        }
    }
}

/// Spawns a task that is aborted when its handle is dropped.
fn spawn(task: impl Future<Output = ()> + Send + 'static) -> AbortOnDropHandle<()> {
    AbortOnDropHandle::new(tokio::spawn(task))
}

/// How long releases may take at the end: enough for a command that times out, and another one.
fn release_timeout(config: &Config) -> Duration {
    let locks = config.command_timeout.max(config.etcd_timeout).max(config.zookeeper_timeout);
    locks.max(config.databases.sql_timeout) * 2
}

/// Puts the default product on sale in a store, which may have sold it before. False: the store did
/// not respond, so the caller must retry.
async fn prepare(shop: &Shop, store: Store, stock: u64, has_sold: bool) -> Result<bool, LabError> {
    let product = Product::default();
    let Ok(products) = shop.stock(store) else { return Ok(true) };
    let opened = match (stock, has_sold) {
        (0, _) => return Ok(true),
        (_, true) => products.open_again(&product, stock).await,
        (_, false) => products.open(&product, stock).await,
    };
    let Err(error) = opened else { return Ok(true) };
    if let Some(key) = ForeignKey::of(&error) {
        return Err(LabError::ForeignKey(key.clone()));
    }
    tracing::warn!(%error, %product, "could not put the product on sale");
    Ok(!error.is_transient())
}

/// Prepares a store whenever it comes back: it may have lost its data, or be another server. Also
/// does so when a request finds nothing there: Redis expires products by its wall clock, which
/// jumps when a machine resumes from suspend.
async fn prepare_loop(
    backends: Arc<Backends>,
    shop: Arc<Shop>,
    store: Store,
    stock: u64,
    mut has_sold: bool,
) {
    let mut is_prepared = has_sold;
    let mut backoff = RETRY_BACKOFF;
    loop {
        if is_prepared {
            tokio::select! {
                () = backends.until(store, false) => {}
                // Debounced, because many misses may follow.
                () = shop.until_missed() => time::sleep(RETRY_BACKOFF).await,
            }
        }
        backends.until(store, true).await;
        is_prepared = prepare(&shop, store, stock, has_sold).await.unwrap_or_else(|error| {
            tracing::error!("{error}");
            true
        });
        has_sold |= is_prepared;
        if is_prepared {
            backoff = RETRY_BACKOFF;
            continue;
        }
        // One failed command does not mean that the store is down, so no recovery may follow.
        tokio::select! {
            () = backends.until(store, false) => backoff = RETRY_BACKOFF,
            () = time::sleep(backoff) => backoff = (backoff * 2).min(RETRY_BACKOFF_MAX),
        }
    }
}

/// Logs an error if an embedded server exits unexpectedly, because nothing else can restart it.
async fn watch(embedded: Arc<Embedded>) {
    let log = embedded.ended().await;
    if embedded.is_wanted() {
        tracing::error!(log, "the embedded {} has exited; restart locklab", embedded.program());
    }
}

async fn metrics_upkeep_loop(exporter: Arc<Exporter>) {
    let mut interval = time::interval(UPKEEP_INTERVAL);
    let mut due = Duration::ZERO;
    loop {
        interval.tick().await;
        match cpu::here() {
            Some(used) if used < due => continue,
            used => due = used.unwrap_or_default() + UPKEEP_CPU,
        }
        let exporter = Arc::clone(&exporter);
        // There may be a hundred thousand samples, and no purchase should wait for that. An error
        // only says that the process ends.
        task::spawn_blocking(move || exporter.upkeep()).await.ok();
    }
}
