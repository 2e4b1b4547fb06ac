//! Items that exist only so that programs written against earlier releases compile.
//!
//! They are deprecated only under Clippy, so Locklab cannot call them, and others get no warning.
#![cfg_attr(clippy, deprecated = "kept only for compatibility")]

pub use crate::{
    audit as verdict,
    backends::{
        BackendStatus as Found, redis_acl as rights,
        redis_acl::{OPTIMISTIC_COMMAND as TO_WATCH, OPTIONAL_COMMANDS as REDIS_WISHES},
    },
    history::{
        clock_offset as offset, recorder, recorder::OrderRecorder as Trail, writer as delivery,
    },
    lock_free as sell,
    lock_free::{Dependencies as Parts, LockFreeStrategy as Sell},
    measure::revision::set as tell,
    metrics::{definitions, exporter, runtime},
    order::{
        lease_owners as holding,
        lease_owners::{LeaseOwner as Holding, LeaseOwnerGuard as Holds, LeaseOwners as Holdings},
        log::LogRateLimit as Limit,
        receipt::failed_at as at,
    },
    run_id as run,
    shop::{
        LookupError as LookError, contention as presence,
        contention::ContentionTracker as Presence, factory as shelf,
        factory::StrategyImpl as Method, leader as term, leader::LeaderEvent as Career,
        lock_holders as locks, recent_products as lately,
        recent_products::RecentProducts as Latest,
    },
    stock::{
        AuditInput as Evidence, PendingRecord as Note, WriteOutcome as Written,
        idempotency as answer,
        idempotency::{
            IdempotencyRecord as Key, IdempotencyState as Begun, IdempotencyStore as Answers,
            StoredResult as Answer,
        },
        ledger::{ItemResult as Line, StockSnapshot as Seen},
        sql::ReadMode as Reading,
        stores as stocks,
    },
};

use std::sync::Arc;

use futures_util::future::BoxFuture;
use tokio::time::{Duration, Instant};
use tracing::Span;

use crate::{
    backends::Backends,
    history::recorder::{OrderRecorder, Recorder},
    lock_free::Dependencies,
    order::{
        ExtendedOrder, Order,
        lease_owners::{LeaseOwner, LeaseOwnerGuard, LeaseOwners},
        log::PurchaseLog,
        receipt::Receipt,
        span,
    },
    product::{Item, Product},
    run_id::RunId,
    shop::{
        Shop,
        contention::{ContentionTracker, Inside, Waiting},
        lock_holders::{HeldLock, LockListing, LookupFailure, Unseen, stand_ins},
        metrics::ShopMetrics,
        recent_products::{ListedProduct, RecentProducts},
        reset::{ResetError, ResetTurn},
    },
    stock::idempotency::IdempotencyKey,
    strategy::{Strategy, StrategyId},
    strategy_key::StrategyKey,
};
use locklab_locks::{LeaseOptions, LockManager, OwnerToken, metrics::Registry};

#[doc(hidden)]
impl Backends {
    pub fn reason_against(&self, strategy: &Strategy) -> Option<String> {
        self.unavailable_reason(strategy)
    }
}

#[doc(hidden)]
impl ContentionTracker {
    pub fn new<'a>(of: impl Fn(StrategyId) -> &'a Registry) -> Self {
        Self::with_registries(|strategy| of(strategy.stand_in()))
    }

    pub fn wait<'a>(&'a self, strategy: StrategyId, product: &'a Product) -> Waiting<'a> {
        self.of(strategy.into()).wait(product)
    }

    pub fn free(&self, strategy: StrategyId, product: &Product) {
        self.of(strategy.into()).free(product);
    }

    pub fn enter<'a>(&'a self, strategy: StrategyId, items: &'a [Item]) -> Inside<'a> {
        self.of(strategy.into()).enter(items)
    }

    pub fn at(&self, strategy: StrategyId, product: &Product) -> (u32, u32) {
        self.of(strategy.into()).at(product)
    }
}

#[doc(hidden)]
impl Dependencies<'_> {
    pub fn registry_of(&self, id: StrategyId) -> &Registry {
        self.registry_for(id.into())
    }
}

#[doc(hidden)]
impl LeaseOwners {
    pub fn enter(
        &self,
        strategy: StrategyId,
        product: &Product,
        token: &OwnerToken,
        order_id: Option<&OwnerToken>,
    ) -> LeaseOwnerGuard {
        self.register(strategy.into(), product, token, order_id)
    }

    pub fn all(&self) -> Vec<LeaseOwner> {
        self.list().into_iter().map(|(_, owner)| owner).collect()
    }
}

#[doc(hidden)]
impl Order {
    pub fn describe(&self) -> String {
        crate::order::ExtendedOrder::from(self).fingerprint()
    }

    pub fn wish(&self) -> LeaseOptions {
        self.lease_options()
    }
}

#[doc(hidden)]
impl PurchaseLog {
    pub fn note(&self, order: &Order, receipt: &Receipt) {
        self.record(&order.into(), receipt);
    }
}

#[doc(hidden)]
impl RecentProducts {
    pub fn note(&self, product: &Product, strategy: Option<StrategyId>) {
        self.touch(product, strategy.map(Into::into));
    }

    pub fn all(&self) -> Vec<RecentProduct> {
        self.list().into_iter().map(recent_product).collect()
    }
}

#[doc(hidden)]
impl Recorder {
    pub fn begin(&self, order: &Order) -> OrderRecorder {
        self.start(&order.into())
    }

    pub fn join<'a>(
        &self,
        order_id: &OwnerToken,
        run_id: Option<RunId>,
        strategy: StrategyId,
        products: impl IntoIterator<Item = &'a Product>,
    ) -> OrderRecorder {
        self.attach(strategy.into(), order_id, run_id, products)
    }

    pub fn holdings(&self) -> &LeaseOwners {
        self.lease_owners()
    }
}

#[doc(hidden)]
impl Shop {
    pub fn lock_manager(&self, strategy: StrategyId) -> Option<&Arc<LockManager>> {
        self.lock_manager_of(strategy.into())
    }

    pub fn keeper(&self, strategy: StrategyId) -> Option<&Arc<LockManager>> {
        self.lock_manager(strategy)
    }

    pub fn leading(&self, strategy: StrategyId) -> Option<Arc<LockManager>> {
        self.leader_lock(strategy)
    }

    pub fn purchase_idempotent<'a>(
        &'a self,
        order: &'a mut Order,
        name: IdempotencyKey,
    ) -> BoxFuture<'a, Receipt> {
        Box::pin(async move {
            let mut extended = ExtendedOrder::from(&*order);
            let (receipt, _) = self.execute_idempotent(&mut extended, name).await;
            order.key = extended.key.clone();
            receipt
        })
    }

    pub fn purchase_once<'a>(
        &'a self,
        order: &'a mut Order,
        name: IdempotencyKey,
    ) -> BoxFuture<'a, Receipt> {
        self.purchase_idempotent(order, name)
    }

    pub async fn reset_for(
        &self,
        turn: &ResetTurn,
        product: &Product,
        units: u64,
        strategy: Option<StrategyId>,
        keep: Option<Duration>,
    ) -> Result<(), ResetError> {
        self.reset_product(strategy.map(Into::into), turn, product, units, keep).await.map(drop)
    }

    pub async fn reset_in_turn(
        &self,
        turn: &ResetTurn,
        product: &Product,
        units: u64,
        strategy: Option<StrategyId>,
    ) -> Result<(), ResetError> {
        self.reset_for(turn, product, units, strategy, None).await
    }

    pub fn latest(&self) -> Vec<RecentProduct> {
        self.list_products().into_iter().map(recent_product).collect()
    }

    pub async fn keep_wanted(&self) {
        self.refresh_expiry_loop().await;
    }

    pub fn latest_locks<'a>(&'a self) -> BoxFuture<'a, Arc<LockSnapshot>> {
        Box::pin(async { Arc::new(snapshot(&*self.list_locks().await)) })
    }

    pub fn locks_of<'a>(&'a self, product: &'a Product) -> BoxFuture<'a, LockSnapshot> {
        Box::pin(async { snapshot(&self.list_locks_of(product).await) })
    }
}

#[doc(hidden)]
impl ShopMetrics {
    pub fn new<'a>(registry: &Registry, of: impl Fn(StrategyId) -> &'a Registry) -> Self {
        Self::with_registries(registry, |strategy| of(strategy.stand_in()))
    }
}

pub fn purchase(order: &Order, method: &str, parent: Option<opentelemetry::Context>) -> Span {
    span::request(&order.into(), method, parent)
}

#[derive(Debug, Clone)]
pub struct RecentProduct {
    pub product: Product,
    pub at: Instant,
    pub strategy: Option<StrategyId>,
}

fn recent_product(ListedProduct { product, at, strategy }: ListedProduct) -> RecentProduct {
    RecentProduct { product, at, strategy: strategy.map(StrategyKey::stand_in) }
}

#[derive(Debug, Clone)]
pub struct LockSnapshot {
    pub asked: Instant,
    pub products: usize,
    pub held: Vec<HeldLock>,
    pub unseen: Vec<Unseen>,
}

fn snapshot(listing: &LockListing) -> LockSnapshot {
    let unseen = |it: &LookupFailure| Unseen {
        strategies: stand_ins(&it.strategies),
        reason: it.reason.clone(),
    };
    LockSnapshot {
        asked: listing.asked,
        products: listing.products,
        held: listing.held.iter().map(|it| it.lock.clone()).collect(),
        unseen: listing.unseen.iter().map(unseen).collect(),
    }
}
