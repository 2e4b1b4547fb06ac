//! The data of `/locks`: the current lock holders of recently requested products. The lock services
//! report the holders, and this server adds details of its own purchases.

use std::{collections::BTreeMap, sync::Arc};

use futures_util::future::{BoxFuture, join_all};
use serde::{Deserialize, Serialize};
use tokio::{
    sync::Mutex,
    time::{self, Duration, Instant},
};
use utoipa::ToSchema;

use super::{Shop, factory::StrategyImpl};
use crate::{order::lease_owners::LeaseOwner, product::Product, strategy::StrategyId};
use locklab_locks::{
    lease::manager::LockManager,
    lock::holders::{Holder, NAMES_MAX},
    token::OwnerToken,
};

/// How long a lock service may take to answer.
const QUERY_TIMEOUT: Duration = Duration::from_secs(1);

/// A lock that is currently held.
#[derive(Debug, Clone)]
pub struct HeldLock {
    /// The product that is locked. For a buyer's lock, the product that is being bought.
    pub product: Product,
    /// The strategies that use this lock.
    pub strategies: Vec<StrategyId>,
    /// The strategy of the holder, if this instance knows it.
    pub strategy: Option<StrategyId>,
    /// The name of the lock at its lock service.
    pub name: String,
    /// The holder, as reported by the lock service.
    pub holder: Holder,
    /// What kind of holder it is.
    pub kind: HolderKind,
    /// The lease of this server that holds the lock, if there is one.
    pub holding: Option<LeaseOwner>,
    /// How many requests on this instance wait for the lock.
    pub waiting: u32,
    /// A shell command that frees the lock from this holder only, if the holder is unattended.
    pub clear_command: Option<String>,
}

/// Who holds a lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum HolderKind {
    /// An order in progress on this instance.
    Order,
    /// This instance's consumer of the product's queue.
    Consumer,
    /// A lease that this instance is acquiring or releasing.
    Claim,
    /// A finished order on this instance that left its lock behind. Either the order crashed, or
    /// its release request got no reply.
    LeftBehind,
    /// An unknown client: another instance, or another program.
    Foreign,
}

impl HolderKind {
    /// Whether no running purchase of this server will release the lock.
    #[must_use]
    pub fn is_unattended(self) -> bool {
        matches!(self, Self::LeftBehind | Self::Foreign)
    }
}

/// Locks whose holders could not be read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[schema(as = UnseenReply)]
pub struct LookupFailure {
    /// The strategies that use these locks.
    #[schema(value_type = Vec<String>)]
    pub strategies: Vec<StrategyId>,
    /// Why the lock holders could not be read. If only some products are affected, the text names
    /// them.
    pub reason: String,
}

/// Who holds the locks of some products.
pub struct LockListing {
    /// When the lock services were queried.
    pub asked: Instant,
    /// The products that were queried.
    pub products: Vec<Product>,
    /// The held locks, in the order of the products.
    pub held: Vec<HeldLock>,
    /// The locks whose state is unknown.
    pub unseen: Vec<LookupFailure>,
}

impl LookupFailure {
    /// Whether it only adds the names of added strategies to an earlier failure of their backend.
    fn repeats(&self, earlier: &[Self]) -> bool {
        let has_failed = |backend| {
            earlier
                .iter()
                .flat_map(|it| &it.strategies)
                .any(|it| it.definition().backend_name() == backend)
        };
        self.strategies.iter().all(|it| it.is_added() && has_failed(it.definition().backend_name()))
    }
}

/// Strategies that share their locks, and so exclude each other.
struct LockGroup<'a> {
    strategies: Vec<StrategyId>,
    manager: &'a Arc<LockManager>,
    /// The lock service, and its name for the lock of the default product. Strategies share their
    /// locks if both are equal.
    place: (&'static str, String),
}

/// The products whose holders a lock service did not report, grouped by reason.
type QueryErrors = BTreeMap<String, Vec<Product>>;

/// The latest snapshot of all lock services. Concurrent callers share one query.
pub(super) type SnapshotCache = Mutex<Option<Arc<LockListing>>>;

impl Shop {
    /// The lock holders of the products recently requested at this server. The snapshot is never
    /// older than this call.
    ///
    /// # Cancellation
    /// Safe: the next waiting caller repeats the query.
    pub fn list_locks(&self) -> BoxFuture<'_, Arc<LockListing>> {
        Box::pin(async move {
            let asked = Instant::now();
            let mut last = self.last_snapshot.lock().await;
            if let Some(snapshot) = last.as_ref().filter(|snapshot| snapshot.asked >= asked) {
                return Arc::clone(snapshot);
            }
            // Products with a request in flight come first: one becomes recent only after its
            // request ends.
            let mut now = self.metrics.presence.products();
            now.extend(self.buyer_locks.all().into_iter().flat_map(|buyer| buyer.products));
            now.extend(self.list_stuck_locks().into_iter().map(|lock| lock.product));
            let recent = self.recent_products.list().into_iter().map(|it| it.product);
            let recent = recent.filter(|product| !now.contains(product));
            let snapshot =
                Arc::new(self.snapshot(now.iter().cloned().chain(recent).collect()).await);
            Arc::clone(last.insert(snapshot))
        })
    }

    /// Returns the holders of a product's locks.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub fn list_locks_of<'a>(&'a self, product: &'a Product) -> BoxFuture<'a, LockListing> {
        Box::pin(self.snapshot(vec![product.clone()]))
    }

    /// Returns the holders of one strategy's locks, and the lookups that failed. No other lock
    /// service is asked.
    pub(super) async fn holders_for_strategy(
        &self,
        strategy: StrategyId,
        products: &[Product],
    ) -> (Vec<HeldLock>, Vec<LookupFailure>) {
        match self.groups().into_iter().find(|group| group.strategies.contains(&strategy)) {
            Some(group) => group.snapshot(self, products).await,
            None => Default::default(),
        }
    }

    /// Asks every lock service who holds the locks of these products, at most [`NAMES_MAX`] of
    /// them.
    async fn snapshot(&self, mut products: Vec<Product>) -> LockListing {
        let asked = Instant::now();
        products.truncate(NAMES_MAX);
        let mut locks =
            LockListing { asked, products: products.clone(), held: Vec::new(), unseen: Vec::new() };
        if products.is_empty() {
            return locks;
        }
        let groups = self.groups();
        let snapshots = groups.iter().map(|group| async {
            let (mut held, unseen) = group.snapshot(self, &products).await;
            let commands = held.iter_mut().map(async |lock| {
                lock.clear_command = group.clear_command(&lock.product, lock).await;
            });
            join_all(commands).await;
            // A lock service that has just failed is not asked again.
            if unseen.is_empty() {
                held.extend(group.buyer_locks(self, &products).await);
            }
            (held, unseen)
        });
        let snapshots = join_all(snapshots).await;
        for (held, mut unseen) in snapshots {
            unseen.retain(|failure| !failure.repeats(&locks.unseen));
            locks.held.extend(held);
            locks.unseen.extend(unseen);
        }
        locks.unseen.extend(self.uninspectable());
        locks.held.sort_by(|one, other| one.product.cmp(&other.product));
        locks
    }

    /// The custom locks whose holders cannot be queried, if there are any.
    fn uninspectable(&self) -> Option<LookupFailure> {
        let opaque = self.strategies.entries().filter(|(id, strategy_impl)| {
            let StrategyImpl::Lock(manager) = strategy_impl else { return false };
            id.definition().is_custom && manager.lock().holders().is_none()
        });
        let strategies = Vec::from_iter(opaque.map(|(id, _)| id));
        let reason = "`Lock::holders` is not implemented".to_owned();
        (!strategies.is_empty()).then_some(LookupFailure { strategies, reason })
    }

    /// Groups the strategies by their locks. Leaves out locks whose holders cannot be queried.
    fn groups(&self) -> Vec<LockGroup<'_>> {
        let mut groups: Vec<LockGroup<'_>> = Vec::new();
        for (id, strategy_impl) in self.strategies.entries() {
            let StrategyImpl::Lock(manager) = strategy_impl else { continue };
            let Some(holders) = manager.lock().holders() else { continue };
            let place = (id.definition().backend_name(), holders.called(&Product::default()));
            match groups.iter_mut().find(|group| group.place == place) {
                Some(group) => group.strategies.push(id),
                None => groups.push(LockGroup { strategies: vec![id], manager, place }),
            }
        }
        groups
    }
}

impl LockGroup<'_> {
    /// The strategies to list for this lock. An added strategy is listed only if it holds the
    /// lock, or if no built-in strategy uses the lock.
    fn listed(&self, holder: Option<StrategyId>) -> Vec<StrategyId> {
        let has_built_in = self.strategies.iter().any(|it| !it.is_added());
        let is_listed = |it: &StrategyId| !has_built_in || !it.is_added() || Some(*it) == holder;
        self.strategies.iter().copied().filter(is_listed).collect()
    }

    /// Returns who holds the locks of these products, and of which of them that is not known.
    async fn snapshot(
        &self,
        shop: &Shop,
        products: &[Product],
    ) -> (Vec<HeldLock>, Vec<LookupFailure>) {
        let mut errors = QueryErrors::new();
        let found = self.query_holders(products, &mut errors).await;
        let owners = shop.recorder.lease_owners().list();
        let mut held: Vec<HeldLock> = found
            .into_iter()
            .map(|(product, holder)| self.held(shop, product, holder, &owners))
            .collect();
        let is_foreign = |lock: &HeldLock| lock.kind == HolderKind::Foreign;
        let foreign: Vec<Product> =
            held.iter().filter(|lock| is_foreign(lock)).map(|lock| lock.product.clone()).collect();
        if !foreign.is_empty() {
            // Most leases last for a millisecond, so a lease of this server may have ended before
            // it was looked up. It then looks foreign. A holder that still has the lock when asked
            // again had it all the time, and is foreign.
            let found = self.query_holders(&foreign, &mut errors).await;
            let is_unchanged = |lock: &HeldLock| {
                let now = found.iter().find(|(product, _)| **product == lock.product);
                now.is_some_and(|(_, holder)| holder.owner == lock.holder.owner)
            };
            held.retain(|lock| !is_foreign(lock) || is_unchanged(lock));
        }
        let unseen = errors.into_iter().map(|(mut reason, of)| {
            if of.len() < products.len() {
                let names: Vec<&str> = of.iter().map(Product::as_str).collect();
                reason = format!("{reason} (only for {})", names.join(", "));
            }
            LookupFailure { strategies: self.listed(None), reason }
        });
        (held, unseen.collect())
    }

    /// The buyers' locks that this server's purchases of these products took with `wrong-key`.
    async fn buyer_locks(&self, shop: &Shop, products: &[Product]) -> Vec<HeldLock> {
        let mut buyers = shop.buyer_locks.all();
        buyers.retain(|buyer| {
            self.strategies.contains(&buyer.strategy)
                && buyer.products.iter().any(|product| products.contains(product))
        });
        let names: Vec<_> = buyers.iter().map(|buyer| buyer.name.clone()).collect();
        let mut held = Vec::new();
        for names in names.chunks(NAMES_MAX) {
            for (name, holder) in self.query_holders(names, &mut QueryErrors::new()).await {
                let Some(buyer) = buyers.iter().find(|buyer| buyer.name == *name) else { continue };
                let mut listed = self.held(shop, name, holder, &[]);
                let Some(product) = buyer.products.iter().find(|it| products.contains(it)) else {
                    continue;
                };
                listed.product = product.clone();
                listed.kind =
                    if buyer.is_left { HolderKind::LeftBehind } else { HolderKind::Order };
                listed.strategies = self.listed(Some(buyer.strategy));
                listed.clear_command = self.clear_command(name, &listed).await;
                held.push(listed);
            }
        }
        held
    }

    /// A running order gets no command: its database session or its token may serve the next order.
    async fn clear_command(&self, name: &Product, lock: &HeldLock) -> Option<String> {
        let holders = self.manager.lock().holders().filter(|_| lock.kind.is_unattended())?;
        let command = holders.clear_command(name, &lock.holder.owner);
        time::timeout(QUERY_TIMEOUT, command).await.ok()?.ok()?
    }

    /// Asks the lock service who holds the locks of these products. Returns those that are held,
    /// and adds to `errors` those whose state the service does not report.
    async fn query_holders<'a>(
        &self,
        products: &'a [Product],
        errors: &mut QueryErrors,
    ) -> Vec<(&'a Product, Holder)> {
        let Some(holders) = self.manager.lock().holders() else { return Vec::new() };
        let batch_size = if holders.fails_in_parts() { 1 } else { products.len().max(1) };
        let batches = products.chunks(batch_size);
        let queries =
            batches.clone().map(|batch| time::timeout(QUERY_TIMEOUT, holders.held(batch)));
        let mut found = Vec::new();
        for (batch, reply) in batches.zip(join_all(queries).await) {
            let reason = match reply {
                Ok(Ok(held)) => {
                    let held = batch.iter().zip(held);
                    found.extend(held.filter_map(|(product, holder)| Some((product, holder?))));
                    continue;
                }
                Ok(Err(error)) => error.to_string(),
                Err(_) => format!("timed out after {} s", QUERY_TIMEOUT.as_secs()),
            };
            errors.entry(reason).or_default().extend_from_slice(batch);
        }
        found
    }

    /// Merges the lock service's report of a holder with what this instance knows.
    fn held(
        &self,
        shop: &Shop,
        product: &Product,
        holder: Holder,
        owners: &[LeaseOwner],
    ) -> HeldLock {
        let lock = self.manager.lock().holders();
        let owns = |token: &OwnerToken| {
            lock.and_then(|lock| lock.owner(token)).as_ref() == Some(&holder.owner)
        };
        let holding = owners.iter().find(|it| it.product == *product && owns(&it.token)).cloned();
        let strategy = holding.as_ref().map(|it| it.strategy);
        let kind = match &holding {
            Some(LeaseOwner { is_left: true, .. }) => HolderKind::LeftBehind,
            Some(LeaseOwner { order_id: None, .. }) => HolderKind::Consumer,
            Some(_) => HolderKind::Order,
            None if shop.claims.any(owns) => HolderKind::Claim,
            None if shop.claims.any_abandoned(owns) => HolderKind::LeftBehind,
            None => HolderKind::Foreign,
        };
        let waiting =
            self.strategies.iter().map(|id| shop.metrics.presence.of(*id).at(product).0).sum();
        HeldLock {
            product: product.clone(),
            strategies: self.listed(strategy),
            strategy,
            name: lock.map_or_else(String::new, |lock| lock.called(product)),
            kind,
            holding,
            holder,
            waiting,
            clear_command: None,
        }
    }
}
