//! Executes purchases under any strategy, for both the HTTP API and the command line.
//!
//! If the strategy is a lock, the shop wraps the critical section in it: acquire, read, work,
//! write, release. Lock-free strategies implement the whole purchase themselves.

mod acquire;
mod attempt;
mod attempt_limit;
mod buyer_locks;
pub mod contention;
mod critical_section;
mod ending;
pub mod factory;
mod fifo;
mod idempotency;
pub mod leader;
pub mod lock_holders;
pub(crate) mod lock_scope;
mod locked_purchase;
pub mod metrics;
mod mistakes;
pub(crate) mod queue_timeout;
pub mod recent_products;
pub mod recent_runs;
mod release;
pub mod reset;
mod revoke;
mod stock_access;
mod stuck_locks;
mod time_accounting;
pub(crate) mod wait_observer;

use std::{pin::pin, sync::Arc};

use futures_util::future::BoxFuture;
use tokio::{
    sync::Notify,
    time::{self, Duration},
};

use self::{
    attempt_limit::AttemptLimit,
    buyer_locks::BuyerLocks,
    fifo::LockQueues,
    locked_purchase::LockedPurchase,
    reset::Resets,
    stuck_locks::StuckLocks,
    time_accounting::{Account, Accounts},
    wait_observer::WaitObserver,
};
use crate::{
    backends::Backends,
    history::{EventKind, recorder::Recorder},
    lock_free::{Dependencies, oversell_attribution::Oversells},
    mistake::Mistake,
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
    },
    outcome::Outcome,
    product::{Item, Product},
    shop::{
        factory::StrategyImpl, lock_holders::SnapshotCache, metrics::ShopMetrics,
        recent_products::RecentProducts, recent_runs::RecentRuns,
    },
    stock::{AuditInput, Stock, ledger::Tally, stores::Stocks},
    strategy::{
        Expected, StrategyId, StrategyMap,
        server::{Backend, Store},
    },
};
use locklab_locks::{
    error::BackendError,
    lease::{claims::Claims, manager::LockManager},
    step::Step,
    wait::pacing,
};

/// How long to wait after a lost reply: by then, there is a new connection to the store.
const RECONNECT_DELAY: Duration = Duration::from_millis(100);

/// Why a product lookup failed.
#[derive(Debug, thiserror::Error)]
pub enum LookupError {
    /// The product was sold from several stores, and the request named none of them.
    #[error(
        "the product has sales in several data stores: {}. Add the lock parameter to select a \
         data store. For example, lock=safe selects Redis",
        .0.iter().map(|store| store.name()).collect::<Vec<_>>().join(" and ")
    )]
    Ambiguous(Vec<Store>),
    /// A store could not be read.
    #[error(transparent)]
    Store(#[from] BackendError),
}

/// Sells products under any strategy.
pub struct Shop {
    strategies: StrategyMap<StrategyImpl>,
    stocks: Stocks,
    backends: Backends,
    fifo_queues: LockQueues,
    attempt_limits: StrategyMap<AttemptLimit>,
    resets: Resets,
    recent_products: RecentProducts,
    last_snapshot: SnapshotCache,
    stuck_locks: StuckLocks,
    accounts: Accounts,
    recent_runs: RecentRuns,
    buyer_locks: BuyerLocks,
    claims: Claims,
    /// How long a store keeps an idle product.
    keep: Duration,
    /// Notified when a request finds the default product missing from its store.
    default_missing: Notify,
    recorder: Recorder,
    /// The lock of `fenced` with renewal, for leaders: they hold the lock for longer than a
    /// purchase takes.
    leader_manager: Arc<LockManager>,
    metrics: ShopMetrics,
    oversells: Oversells,
}

impl Shop {
    /// Opens the shop with every strategy that can be built from these dependencies.
    #[must_use]
    pub fn new(dependencies: &Dependencies<'_>) -> Self {
        Self {
            strategies: StrategyMap::from_fn(|strategy| dependencies.build(strategy)),
            backends: dependencies.backends.clone(),
            stocks: Stocks::new(dependencies.backends, dependencies.history, dependencies.keep),
            fifo_queues: fifo::queues(),
            attempt_limits: StrategyMap::default(),
            resets: Resets::default(),
            recent_products: RecentProducts::default(),
            last_snapshot: SnapshotCache::default(),
            stuck_locks: StuckLocks::new(dependencies),
            accounts: Accounts::default(),
            recent_runs: RecentRuns::default(),
            buyer_locks: BuyerLocks::default(),
            claims: dependencies.releases.claims().clone(),
            keep: dependencies.keep,
            default_missing: Notify::new(),
            recorder: dependencies.recorder.clone(),
            leader_manager: dependencies.renewed_fenced(),
            metrics: ShopMetrics::new(dependencies.registry, |strategy| {
                dependencies.registry_for(strategy)
            }),
            oversells: Oversells::new(dependencies.backends, dependencies.registry),
        }
    }

    /// The metrics of the shop and of its strategies.
    #[must_use]
    pub fn metrics(&self) -> &ShopMetrics {
        &self.metrics
    }

    /// The name of the clock of this machine, as histories have it.
    #[must_use]
    pub fn clock(&self) -> &'static str {
        self.recorder.clock()
    }

    /// The products in one store.
    ///
    /// # Errors
    /// [`BackendError::Unavailable`]: this store is not configured.
    pub fn stock(&self, store: Store) -> Result<&dyn Stock, BackendError> {
        self.stocks.of(store)
    }

    /// The lock manager of a strategy's lock. `None`: it needs no lock, or has no server here.
    #[must_use]
    pub fn lock_manager_of(&self, strategy: StrategyId) -> Option<&Arc<LockManager>> {
        match &self.strategies[strategy] {
            StrategyImpl::Lock(manager) => Some(manager),
            StrategyImpl::Absent(_) | StrategyImpl::LockFree(_) => None,
        }
    }

    /// The lock manager through which a leader holds the lock of a strategy for as long as it
    /// likes. The leases of `fenced` are not renewed, so leaders get the same lock with renewal.
    #[must_use]
    pub fn leader_lock(&self, strategy: StrategyId) -> Option<Arc<LockManager>> {
        if strategy == StrategyId::Fenced {
            return Some(Arc::clone(&self.leader_manager));
        }
        self.lock_manager_of(strategy).cloned()
    }

    /// Executes an order. A failure is an outcome too: the receipt says how the order ended, and
    /// how far it got.
    ///
    /// # Cancellation
    /// Dropping the future passes a lease that may be held to the release task, which releases it.
    /// A write that has been sent is not recalled.
    pub fn purchase<'a>(&'a self, order: &'a Order) -> BoxFuture<'a, Receipt> {
        Box::pin(async move {
            let observer = self.observer(order);
            let mut account = self.accounts.open(order);
            let receipt = account.stopwatch.measure(pin!(self.sell(order, &observer))).await;
            self.complete(order, receipt, &mut account, observer.is_contended())
        })
    }

    fn observer<'a>(&'a self, order: &'a Order) -> WaitObserver<'a> {
        let own_lock = order
            .strategy
            .definition()
            .own_backend
            .and_then(|_| self.lock_manager_of(order.strategy));
        WaitObserver::new(order, &self.metrics, &self.backends, own_lock.map(|it| &**it))
    }

    async fn sell(&self, order: &Order, observer: &WaitObserver<'_>) -> Receipt {
        let strategy = order.strategy;
        let mut receipt = Receipt::blank(order.items.len());
        let store = order.store();
        let stock = match self.check_backends(order) {
            Ok(stock) => stock,
            Err(error) => {
                receipt.fail(failed_at(Step::Acquire)(error));
                return receipt;
            }
        };
        let mut recorder = self.recorder.start(order);
        match &self.strategies[strategy] {
            StrategyImpl::Lock(manager) => {
                let mut purchase = LockedPurchase {
                    order,
                    manager,
                    shop: self,
                    stock,
                    rows: self.stocks.in_sql(store),
                    metrics: &self.metrics.of(strategy).lock,
                    observer,
                    receipt: &mut receipt,
                    recorder: &mut recorder,
                };
                match order.mistake {
                    None => purchase.sell().await,
                    // Boxed, so that other purchases need no room for it.
                    Some(mistake) => Box::pin(purchase.sell_with(mistake)).await,
                }
            }
            StrategyImpl::Absent(reason) => {
                let backend = strategy.definition().backend_name();
                let cause = reason.clone().into();
                let error = BackendError::Unavailable { backend, cause };
                receipt.fail(failed_at(Step::Acquire)(error));
            }
            StrategyImpl::LockFree(lock_free) => {
                lock_free.sell_observed(order, stock, &mut receipt, &mut recorder, observer).await;
                receipt.lock_acquired = receipt.outcome != Outcome::Busy;
                receipt.paused = order.faults.paused();
            }
        }
        // A wait for a connection can also end a read or a write.
        if let Some(failure) = &mut receipt.failure
            && failure.outcome() == Outcome::Busy
        {
            observer.diagnose(failure).await;
            receipt.outcome = failure.outcome();
        }
        recorder.note_contention(observer.is_contended());
        if receipt.outcome.is_decided() && !matches!(receipt.failure, Some(Failure::Absent(_))) {
            self.note_products(order, &receipt, observer.is_contended(), &mut recorder);
        }
        recorder.end(&completion_event(&receipt));
        let _priority = pacing::prioritize();
        self.oversells.count(stock, strategy, &order.items, &receipt.sales).await;
        receipt
    }

    /// Returns the stock of an order, unless a backend is reachable but would break the guarantee.
    fn check_backends(&self, order: &Order) -> Result<&dyn Stock, BackendError> {
        let definition = order.strategy.definition();
        let stock = self.stock(order.store())?;
        stock.fit(&order.items)?;
        // An SQL store does not check the Redis of its lock, which may be about to evict keys.
        if definition.store != Store::Redis
            && definition.backend == Backend::Redis
            && order.strategy.definition().own_backend.is_none()
            && definition.expected != Expected::ExactInLayers
            && order.mistake != Some(Mistake::FailOpen)
        {
            for Item { product, .. } in &order.items {
                self.backends
                    .redis
                    .ensure_healthy(&format!("{}/{product}", definition.store.name()))?;
            }
        }
        Ok(stock)
    }

    /// Reports an order that has ended to all that track orders, and completes its receipt.
    fn complete(
        &self,
        order: &Order,
        mut receipt: Receipt,
        account: &mut Account<'_>,
        is_contended: bool,
    ) -> Receipt {
        self.close_account(account, order, &mut receipt, is_contended);
        self.notify_if_default_is_missing(&receipt);
        let is_known = order.strategy.definition().has_waiters() && !receipt.repeated;
        receipt.contended = is_known.then_some(is_contended);
        self.record_request(order, &receipt);
        if receipt.is_new_purchase() {
            self.record_purchase(order, &receipt, is_contended);
            self.watch_for_stuck_locks(order, &receipt);
        }
        receipt
    }

    /// Counts an order that the server has turned away before its purchase began.
    pub fn note_rejection(&self, order: &Order) {
        self.record_request(order, &Receipt::shed());
    }

    /// Wakes the callers of [`Self::until_missed`].
    fn notify_if_default_is_missing(&self, receipt: &Receipt) {
        if let Some(Failure::Absent(product)) = &receipt.failure
            && *product == Product::default()
        {
            self.default_missing.notify_waiters();
        }
    }

    /// Records what also counts replayed and rejected requests.
    fn record_request(&self, order: &Order, receipt: &Receipt) {
        let metrics = self.metrics.of(order.strategy);
        metrics.retries.increment(receipt.retries.into());
        if let Some(reason) = receipt.reason {
            metrics.failures[reason].increment(1);
        }
        if receipt.repeated {
            self.metrics.repeated.increment(1);
        } else if self.recent_runs.note(order, receipt) {
            self.metrics.runs[order.strategy][order.patience.policy].increment(1);
        }
    }

    fn record_purchase(&self, order: &Order, receipt: &Receipt, is_contended: bool) {
        let metrics = self.metrics.of(order.strategy);
        metrics.purchases[receipt.outcome].increment(1);
        self.metrics.waits[order.strategy].purchases[is_contended].increment(1);
        metrics.time.record(receipt);
        if receipt.outcome == Outcome::Fenced {
            metrics.lock.fencing_rejections.increment(1);
        }
        for sold in &receipt.sales {
            metrics.sales.written(sold);
        }
    }

    /// The stock and the ledger of a product, read at one instant. `None`: the product was never
    /// put on sale in this store.
    ///
    /// # Errors
    /// The store could not be read.
    pub async fn tally(
        &self,
        product: &Product,
        store: Store,
    ) -> Result<Option<Tally>, BackendError> {
        tally(self.stock(store)?, product).await
    }

    /// The stock, ledger and history of a product, read at one instant. What this server has
    /// recorded and not yet sent to the store is sent first.
    ///
    /// # Errors
    /// The store could not be read.
    pub fn evidence<'a>(
        &'a self,
        product: &'a Product,
        store: Store,
    ) -> BoxFuture<'a, Result<Option<AuditInput>, BackendError>> {
        Box::pin(async move {
            self.recorder.flush(store).await;
            let stock = self.stock(store)?;
            let evidence = match stock.evidence(product).await {
                Err(error) if error.is_unknown() => {
                    time::sleep(RECONNECT_DELAY).await;
                    stock.evidence(product).await.map_err(BackendError::into_not_executed)
                }
                result => result,
            };
            let Some(evidence) = evidence? else { return Ok(None) };
            let observed = self.observed(product, store, stock).await;
            Ok(Some(AuditInput { observed, ..evidence }))
        })
    }

    /// The store to read: that of `strategy`, or else the one from which the product was sold
    /// since its last reset. If nothing was sold, it is the first store in which the product is on
    /// sale.
    ///
    /// # Errors
    /// A store could not be read, or the product was sold from several stores.
    pub async fn where_sold(
        &self,
        product: &Product,
        strategy: Option<StrategyId>,
    ) -> Result<Store, LookupError> {
        if let Some(strategy) = strategy {
            return Ok(strategy.definition().store);
        }
        let stores: Vec<_> = self.stocks.all().collect();
        if let [(store, _)] = stores[..] {
            return Ok(store);
        }
        let mut sold = Vec::new();
        let mut on_sale = None;
        for (store, stock) in stores {
            let Some(tally) = tally(stock, product).await? else { continue };
            on_sale.get_or_insert(store);
            if tally.sold > 0 {
                sold.push(store);
            }
        }
        match sold[..] {
            [] => Ok(on_sale.unwrap_or(Store::Redis)),
            [store] => Ok(store),
            _ => Err(LookupError::Ambiguous(sold)),
        }
    }

    /// Waits until a request finds the default product missing from its store.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub async fn until_missed(&self) {
        self.default_missing.notified().await;
    }

    /// Stops the strategies' background tasks, and flushes the history. Call it after the last
    /// order.
    pub async fn close(&self) {
        for strategy_impl in self.strategies.values() {
            if let StrategyImpl::LockFree(lock_free) = strategy_impl {
                lock_free.close().await;
            }
        }
        self.flush().await;
    }

    /// Flushes the history to this store. Returns whether the store has it: one that has just
    /// failed over may not.
    pub async fn flush_to(&self, store: Store) -> bool {
        self.recorder.flush(store).await
    }

    /// Sends what was recorded until now to the stores, also of orders that are still in flight.
    pub async fn flush(&self) {
        self.recorder.flush_all().await;
    }
}

/// The last event of an order in the history.
fn completion_event(receipt: &Receipt) -> EventKind {
    match &receipt.failure {
        // After a crash, it is unknown whether an in-flight command took effect.
        Some(Failure::Backend { step, error }) if error.is_unknown() || error.is_crash() => {
            EventKind::Unknown { step: *step }
        }
        // The result is that of an earlier order with the same key. This order sold nothing.
        _ if receipt.repeated => EventKind::Fail { outcome: Outcome::Conflict },
        _ if receipt.outcome == Outcome::Sold => EventKind::Ok,
        _ => EventKind::Fail { outcome: receipt.outcome },
    }
}

/// Reads stock and ledger; once more if the reply was lost, because the connection may have broken.
async fn tally(stock: &dyn Stock, product: &Product) -> Result<Option<Tally>, BackendError> {
    match stock.tally(product).await {
        Err(error) if error.is_unknown() => {
            time::sleep(RECONNECT_DELAY).await;
            stock.tally(product).await.map_err(BackendError::into_not_executed)
        }
        result => result,
    }
}
