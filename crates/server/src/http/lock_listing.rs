//! The lock holders, as `/locks` reports them. Each process recognizes only its own orders, so a
//! supervisor merges the listings of its servers.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use tokio::time::Duration;
use utoipa::ToSchema;

use crate::http::multi_process::{Fleet, LOCAL_SERVER, forward::PROCESS_SCOPE};
use locklab_locks::lock::holders::Expiry;
use locklab_shop::{
    product::Product,
    shop::{
        Shop,
        lock_holders::{HeldLock, HolderKind, LockListing, LookupFailure},
    },
    strategy::StrategyId,
};

/// The timeout for one server's listing, which may wait for several lookups of a second each.
const LISTING_TIMEOUT: Duration = Duration::from_secs(5);

/// The locks that are currently held.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct LocksReply {
    /// The held locks, sorted by product.
    pub locks: Vec<LockReply>,
    /// The number of products checked. Without the `product` parameter, the server checks up to 100
    /// products that were recently requested or reset, for each of its processes.
    pub products: usize,
    /// The names of those products.
    pub checked: BTreeSet<String>,
    /// The locks whose state could not be determined.
    pub unseen: Vec<LookupFailure>,
}

/// A held lock.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct LockReply {
    /// The product that the lock protects. With `mistake=wrong-key`, the lock is a buyer's, and
    /// this is the product that is being bought.
    pub product_id: String,
    /// The lock's name in its backend.
    pub name: String,
    /// The strategies that use this same lock. Their purchases exclude each other. An added
    /// strategy is listed only while it holds the lock on this instance, or if no other uses it.
    #[schema(value_type = Vec<String>)]
    pub strategies: Vec<StrategyId>,
    /// The kind of holder.
    pub holder: HolderKind,
    /// With `--servers`, the number of the holder's process, or 0 for the supervisor. Otherwise,
    /// and for a `foreign` holder, it is null.
    pub server: Option<u16>,
    /// The strategy that acquired the lock; null if unknown to this instance.
    #[schema(value_type = Option<String>)]
    pub lock: Option<StrategyId>,
    /// The order that holds or abandoned the lock; null if unknown to this instance.
    pub order_id: Option<String>,
    /// The first characters of the lock holder's token, or the holder's database session ID.
    pub token: String,
    /// How long the lock has been held, in milliseconds; null if unknown.
    pub held_ms: Option<u64>,
    /// What frees the lock if the holder does not release it.
    pub ends: EndsKind,
    /// The remaining TTL, in milliseconds; null if the lock has no TTL.
    pub left_ms: Option<u64>,
    /// The number of requests on this instance that are waiting for the lock.
    pub waiting: u32,
    /// The number of waiters in the backend's queue, across all instances; null if unknown.
    pub queue: Option<u64>,
    /// A shell command that frees the lock only while this holder has it. It is null for a running
    /// order, which `POST /locks` revokes, and if the backend cannot tell this holder from the next.
    pub clear_command: Option<String>,
}

/// What frees a lock that is not released.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum EndsKind {
    /// The lock expires after its TTL.
    Ttl,
    /// The lock is freed when the holder's connection, session or process ends.
    Connection,
    /// The lock has no TTL, and never expires.
    Never,
}

impl From<&HeldLock> for LockReply {
    fn from(held: &HeldLock) -> Self {
        let HeldLock {
            product, name, holder, kind, holding, waiting, strategy, strategies, ..
        } = held;
        let (ends, left_ms) = match holder.ends {
            Expiry::After(remaining) => (EndsKind::Ttl, Some(remaining.as_millis() as u64)),
            Expiry::WithHolder => (EndsKind::Connection, None),
            Expiry::Never => (EndsKind::Never, None),
        };
        let holding = holding.as_ref();
        let order_id = holding.and_then(|it| it.order_id.as_ref());
        Self {
            product_id: product.to_string(),
            name: name.clone(),
            strategies: strategies.clone(),
            holder: *kind,
            server: None,
            lock: *strategy,
            order_id: order_id.map(|id| id.as_str().to_owned()),
            token: holder.owner.to_string(),
            held_ms: holding.map(|it| it.since.elapsed().as_millis() as u64),
            ends,
            left_ms,
            waiting: *waiting,
            queue: holder.queue,
            clear_command: held.clear_command.clone(),
        }
    }
}

impl LockReply {
    /// The lock as the process with this number has listed it.
    pub fn seen_by(self, server: Option<u16>) -> Self {
        Self { server: server.filter(|_| self.holder != HolderKind::Foreign), ..self }
    }

    /// How the backend knows the holder, such as "token 012345…" or "session 42".
    pub fn holder_id(&self) -> String {
        let kind = if self.token.ends_with('…') { "token " } else { "" };
        format!("{kind}{}", self.token)
    }

    /// What tells this lock from all others. Each process has its own in-process locks.
    fn identity(&self) -> (String, String, Option<&'static str>, Option<u16>) {
        let service = self.strategies.first().and_then(|it| it.definition().lock_service());
        let process = self.server.filter(|_| service.is_none());
        (self.product_id.clone(), self.name.clone(), service, process)
    }
}

/// Lists each lock once, sorted by product. A process that knows the holder has the say.
pub fn merged(locks: impl Iterator<Item = LockReply>) -> Vec<LockReply> {
    let mut merged: BTreeMap<_, LockReply> = BTreeMap::new();
    for mut lock in locks {
        if let Some(other) = merged.remove(&lock.identity()) {
            let waiting = lock.waiting + other.waiting;
            lock = LockReply {
                waiting,
                ..if lock.holder == HolderKind::Foreign { other } else { lock }
            };
        }
        merged.insert(lock.identity(), lock);
    }
    merged.into_values().collect()
}

impl From<&LockListing> for LocksReply {
    fn from(LockListing { products, held, unseen, .. }: &LockListing) -> Self {
        Self {
            locks: held.iter().map(LockReply::from).collect(),
            products: products.len(),
            checked: products.iter().map(Product::to_string).collect(),
            unseen: unseen.clone(),
        }
    }
}

impl LocksReply {
    /// The locks of a product, or of all recent products, as this process sees them.
    pub async fn of_process(shop: &Shop, product: Option<&Product>) -> Self {
        match product {
            Some(product) => Self::from(&shop.list_locks_of(product).await),
            None => Self::from(&*shop.list_locks().await),
        }
    }

    /// Like [`Self::of_process`], together with the servers that this process supervises.
    pub async fn of_fleet(shop: &Shop, fleet: &Fleet, product: Option<&Product>) -> Self {
        if fleet.supervisor().is_none() {
            return Self::of_process(shop, product).await;
        }
        let first = Self::gather(shop, fleet, product).await;
        if first.locks.iter().all(|lock| lock.holder != HolderKind::Foreign) {
            return first;
        }
        // A short lease looks foreign if one process saw it, but its own process looked before or
        // after. A holder that is still there at a second look is foreign.
        let mut second = Self::gather(shop, fleet, product).await;
        second.locks.retain(|lock| {
            let is_same =
                |it: &LockReply| it.identity() == lock.identity() && it.token == lock.token;
            lock.holder != HolderKind::Foreign || first.locks.iter().any(is_same)
        });
        second
    }

    async fn gather(shop: &Shop, fleet: &Fleet, product: Option<&Product>) -> Self {
        let filter = product.map(|it| format!("&product={it}")).unwrap_or_default();
        let path = format!("/locks?{PROCESS_SCOPE}{filter}");
        let (local, members) =
            tokio::join!(Self::of_process(shop, product), fleet.gather(&path, LISTING_TIMEOUT));
        let members = members.into_iter().map(|(member, listing)| (member.number, listing));
        let mut locks = Vec::new();
        let mut checked = BTreeSet::new();
        let mut unseen: Vec<LookupFailure> = Vec::new();
        for (number, listing) in members.chain([(LOCAL_SERVER, Some(local))]) {
            let Some(listing) = listing else {
                let reason = format!(
                    "process {number} is not responding. Its locks are missing, or appear as those \
                     of another instance"
                );
                unseen.push(LookupFailure { strategies: Vec::new(), reason });
                continue;
            };
            locks.extend(listing.locks.into_iter().map(|lock| lock.seen_by(Some(number))));
            checked.extend(listing.checked);
            for failure in listing.unseen {
                if unseen.iter().all(|it| it.strategies != failure.strategies) {
                    unseen.push(failure);
                }
            }
        }
        Self { locks: merged(locks.into_iter()), products: checked.len(), checked, unseen }
    }
}
