//! Stuck-lock detection: finds products whose purchases all end as `busy`, because one holder keeps
//! the lock.
//!
//! A lock service is queried only for products that have been blocked for [`BLOCKED_MIN`], so
//! ordinary contention causes no extra requests. A purchase that crashed before it set its lock's
//! TTL is looked into at once.

use std::collections::HashMap;

use enum_map::{Enum, EnumMap};
use futures_util::future::BoxFuture;
use metrics::Gauge;
use parking_lot::Mutex;
use strum::IntoStaticStr;
use tokio::{
    sync::Notify,
    time::{self, Duration, Instant},
};

use super::{
    Shop,
    lock_holders::{HeldLock, HolderKind},
};
use crate::{
    lock_free::Dependencies,
    metrics::definitions as def,
    mistake::Mistake,
    order::{
        Order,
        receipt::{Failure, Receipt},
    },
    outcome::Outcome,
    product::{Item, Product},
    strategy::{StrategyId, StrategyMap},
};
use locklab_locks::{
    error::BackendError,
    lock::holders::{Expiry, NAMES_MAX},
    step::Step,
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// How long after a `busy` purchase the holder is looked up, unless a purchase gets the lock first.
const BLOCKED_MIN: Duration = Duration::from_secs(5);
/// A lock that can expire is stuck after this time. It is the longest work of a purchase.
const HOLD_MAX: Duration = Duration::from_secs(60);

/// Why a lock counts as stuck.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
enum Cause {
    /// The lock never expires.
    NoTtl,
    /// One holder has kept the lock for [`HOLD_MAX`].
    LongHold,
}

/// A product whose last purchase ended as `busy`, or left its lock behind.
struct Blocked {
    /// From when on the holder is looked up.
    due: Instant,
    /// The lock at the previous lookup, and when its holder was first seen.
    seen: Option<(HeldLock, Instant)>,
    cause: Option<Cause>,
}

impl Blocked {
    fn due_in(delay: Duration) -> Self {
        Self { due: Instant::now() + delay, seen: None, cause: None }
    }

    /// Records the result of a lookup. Returns false if the lock has changed hands.
    fn observe(&mut self, lock: &HeldLock) -> bool {
        let before = self.seen.take();
        self.cause = match (lock.kind, lock.holder.ends, &before) {
            (HolderKind::LeftBehind, Expiry::Never, _) => Some(Cause::NoTtl),
            // A running purchase of this instance will release its lock. And one lookup proves
            // nothing, because `naive` sets the TTL with a second command.
            (HolderKind::Order | HolderKind::Consumer, ..) | (.., None) => None,
            (_, Expiry::Never, _) => Some(Cause::NoTtl),
            (.., Some((_, since))) => (since.elapsed() >= HOLD_MAX).then_some(Cause::LongHold),
        };
        let is_same = before.as_ref().is_none_or(|(it, _)| it.holder.owner == lock.holder.owner);
        self.seen = Some((lock.clone(), before.map_or_else(Instant::now, |(_, since)| since)));
        is_same
    }
}

/// The blocked products of one strategy.
struct Watchlist {
    /// At most [`NAMES_MAX`], the limit of one lookup.
    blocked: Mutex<HashMap<Product, Blocked>>,
    gauges: EnumMap<Cause, Gauge>,
}

impl Watchlist {
    /// The products whose holders are to be looked up.
    fn due(&self) -> Vec<Product> {
        let blocked = self.blocked.lock();
        let due = blocked.iter().filter(|(_, it)| it.due <= Instant::now());
        due.map(|(product, _)| product.clone()).collect()
    }

    /// Applies a lookup of `products`. If it is not `complete`, a lock that is not in `held` may
    /// still be held, and keeps its state.
    fn update(&self, products: &[Product], held: &[HeldLock], complete: bool) {
        self.blocked.lock().retain(|product, blocked| {
            let Some(lock) = held.iter().find(|lock| lock.product == *product) else {
                return !(complete && products.contains(product));
            };
            let was_stuck = blocked.cause.is_some();
            let is_same_holder = blocked.observe(lock);
            if let Some(cause) = blocked.cause.filter(|_| is_same_holder && !was_stuck) {
                let cause = <&str>::from(cause);
                tracing::warn!(%product, name = lock.name, cause, "a stuck lock blocks purchases");
            }
            is_same_holder
        });
    }

    fn publish(&self) {
        let blocked = self.blocked.lock();
        for (cause, gauge) in &self.gauges {
            gauge.set(blocked.values().filter(|it| it.cause == Some(cause)).count() as f64);
        }
    }
}

pub(super) struct StuckLocks {
    /// One for each strategy that takes a lock.
    watchlists: StrategyMap<Option<Watchlist>>,
    /// Starts the next lookup early.
    pub(super) changed: Notify,
}

impl StuckLocks {
    pub(super) fn new(dependencies: &Dependencies<'_>) -> Self {
        let watchlists = StrategyMap::from_fn(|id: StrategyId| {
            lock_of(id).definition().has_lock().then(|| Watchlist {
                blocked: Mutex::default(),
                gauges: EnumMap::from_fn(|cause: Cause| {
                    let labels = [("lock", id.name()), ("cause", cause.into())];
                    def::LOCKS_STUCK.gauge(dependencies.registry_for(id), &labels)
                }),
            })
        });
        Self { watchlists, changed: Notify::new() }
    }

    /// Starts to watch the products of a `busy` purchase, and stops when a purchase gets the lock.
    fn note(&self, order: &Order, receipt: &Receipt) {
        let Some(watchlist) = &self.watchlists[order.strategy] else { return };
        // With a mistake, a purchase can end without the product's lock, which may still be stuck.
        let had_lock = receipt.lock_acquired && order.mistake != Some(Mistake::WrongKey);
        let mut blocked = watchlist.blocked.lock();
        for Item { product, .. } in &order.items {
            match receipt.outcome {
                _ if lacks_ttl(receipt) && blocked.len() < NAMES_MAX => {
                    blocked.insert(product.clone(), Blocked::due_in(Duration::ZERO));
                    self.changed.notify_one();
                }
                Outcome::Busy if blocked.len() < NAMES_MAX && !blocked.contains_key(product) => {
                    blocked.insert(product.clone(), Blocked::due_in(BLOCKED_MIN));
                }
                Outcome::Sold | Outcome::SoldOut if had_lock && !blocked.is_empty() => {
                    blocked.remove(product);
                }
                _ => {}
            }
        }
    }
}

/// Whether a purchase crashed after it had created its lock, and before it set the TTL.
pub(super) fn lacks_ttl(receipt: &Receipt) -> bool {
    let Some(Failure::Backend { error, .. }) = &receipt.failure else { return false };
    matches!(error, BackendError::Crashed { step: Step::BetweenSetnxAndExpire })
}

/// The strategy whose lock this one takes.
fn lock_of(id: StrategyId) -> StrategyId {
    if id == StrategyId::Queue { StrategyId::Fenced } else { id }
}

impl Shop {
    /// Notes how a purchase has ended.
    pub(super) fn watch_for_stuck_locks(&self, order: &Order, receipt: &Receipt) {
        // The order was never granted a lease, so nothing else says whose lock this is. Listings
        // compare the token with the holder's, which makes a wrong one harmless.
        if lacks_ttl(receipt)
            && let Some(token) = self.claims.last_abandoned()
        {
            let owners = self.recorder.lease_owners();
            for Item { product, .. } in &order.items {
                drop(owners.register(order.strategy, product, &token, Some(&order.id)));
            }
        }
        self.stuck_locks.note(order, receipt);
    }

    /// The stuck locks, as of their latest lookups. A lock that blocks several strategies is
    /// listed for each.
    #[must_use]
    pub fn list_stuck_locks(&self) -> Vec<HeldLock> {
        let mut stuck = Vec::new();
        for watchlist in self.stuck_locks.watchlists.entries().filter_map(|(_, it)| it.as_ref()) {
            let blocked = watchlist.blocked.lock();
            let seen = blocked.values().filter_map(|it| it.cause.and(it.seen.as_ref()));
            stuck.extend(seen.map(|(lock, _)| lock.clone()));
        }
        stuck
    }

    /// Keeps `locklab_locks_stuck` up to date, and logs each stuck lock with its product.
    ///
    /// # Cancellation
    /// Runs until the future is dropped.
    pub fn detect_stuck_locks(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            loop {
                time::timeout(POLL_INTERVAL, self.stuck_locks.changed.notified()).await.ok();
                for (id, watchlist) in self.stuck_locks.watchlists.entries() {
                    let Some(watchlist) = watchlist else { continue };
                    let products = watchlist.due();
                    if !products.is_empty() {
                        let (held, unseen) =
                            self.holders_for_strategy(lock_of(id), &products).await;
                        watchlist.update(&products, &held, unseen.is_empty());
                    }
                    watchlist.publish();
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_locks::lock::holders::{Holder, Owner};

    const TTL: Expiry = Expiry::After(Duration::from_secs(600));

    fn held(token: &str, ends: Expiry, kind: HolderKind) -> [HeldLock; 1] {
        [HeldLock {
            strategy: None,
            product: Product::default(),
            strategies: Vec::new(),
            name: String::new(),
            holder: Holder { owner: Owner::Token(token.to_owned()), ends, queue: None },
            clear_command: None,
            kind,
            holding: None,
            waiting: 0,
        }]
    }

    fn watchlist() -> Watchlist {
        Watchlist {
            blocked: Mutex::new(HashMap::from([(
                Product::default(),
                Blocked::due_in(BLOCKED_MIN),
            )])),
            gauges: EnumMap::from_fn(|_| Gauge::noop()),
        }
    }

    fn cause(watchlist: &Watchlist) -> Option<Cause> {
        watchlist.blocked.lock().get(&Product::default())?.cause
    }

    #[tokio::test(start_paused = true)]
    async fn a_lock_is_stuck_if_one_holder_keeps_it() {
        use HolderKind::{Consumer, Foreign, LeftBehind, Order};
        let products = [Product::default()];
        // The second holder, its expiry and kind, and the seconds between the two lookups.
        for (token, ends, kind, seconds, expected) in [
            ("a", Expiry::Never, Foreign, 1, Some(Cause::NoTtl)),
            ("a", Expiry::Never, LeftBehind, 1, Some(Cause::NoTtl)),
            ("b", Expiry::Never, Foreign, 1, None),
            ("a", Expiry::Never, Order, 1, None),
            ("a", TTL, Foreign, 59, None),
            ("a", TTL, Foreign, 60, Some(Cause::LongHold)),
            ("a", TTL, LeftBehind, 60, Some(Cause::LongHold)),
            ("a", Expiry::WithHolder, Foreign, 60, Some(Cause::LongHold)),
            ("b", TTL, Foreign, 60, None),
            ("a", TTL, Consumer, 60, None),
        ] {
            let watchlist = watchlist();
            watchlist.update(&products, &held("a", ends, kind), true);
            let is_certain = (kind, ends) == (LeftBehind, Expiry::Never);
            assert_eq!(cause(&watchlist), expected.filter(|_| is_certain));
            time::advance(Duration::from_secs(seconds)).await;
            watchlist.update(&products, &held(token, ends, kind), true);
            assert_eq!(cause(&watchlist), expected, "{token} {ends:?} {kind:?} {seconds}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_lock_stays_stuck_until_it_is_seen_free() {
        let watchlist = watchlist();
        assert!(watchlist.due().is_empty(), "a brief wait causes no lookup");
        time::advance(BLOCKED_MIN).await;
        let products = watchlist.due();
        for _ in 0..2 {
            watchlist.update(&products, &held("a", Expiry::Never, HolderKind::Foreign), true);
        }
        watchlist.update(&products, &[], false);
        assert_eq!(cause(&watchlist), Some(Cause::NoTtl), "the lookup failed");
        watchlist.update(&products, &[], true);
        assert!(watchlist.due().is_empty());
    }
}
