//! Stuck-lock detection: finds products whose purchases all end as `busy`, because one holder keeps
//! the lock.
//!
//! A lock service is queried only for products that have been blocked for [`BLOCKED_MIN`], so
//! ordinary contention causes no extra requests.

use std::collections::HashMap;

use enum_map::{Enum, EnumMap};
use futures_util::future::BoxFuture;
use metrics::Gauge;
use parking_lot::Mutex;
use strum::IntoStaticStr;
use tokio::time::{self, Duration, Instant};

use super::{
    Shop,
    lock_holders::{HeldLock, HolderKind},
};
use crate::{
    lock_free::Dependencies,
    metrics::definitions as def,
    mistake::Mistake,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::{Item, Product},
    strategy::{StrategyId, StrategyMap},
};
use locklab_locks::lock::holders::{Expiry, Holder, NAMES_MAX, Owner};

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

/// A product whose last purchase ended as `busy`.
struct Blocked {
    since: Instant,
    /// The holder at the previous lookup, and when it was first seen.
    holder: Option<(Owner, Instant)>,
    cause: Option<Cause>,
}

impl Blocked {
    fn new() -> Self {
        Self { since: Instant::now(), holder: None, cause: None }
    }

    /// Records the result of a lookup. Returns false if the lock has changed hands.
    fn observe(&mut self, holder: &Holder, kind: HolderKind) -> bool {
        let Some((owner, first_seen)) = &self.holder else {
            // One lookup proves nothing: `naive` sets the TTL with a second command.
            self.holder = Some((holder.owner.clone(), Instant::now()));
            return true;
        };
        // A running purchase of this instance will release its lock.
        let is_running = matches!(kind, HolderKind::Order | HolderKind::Consumer);
        self.cause = match holder.ends {
            _ if is_running => None,
            Expiry::Never => Some(Cause::NoTtl),
            _ => (first_seen.elapsed() >= HOLD_MAX).then_some(Cause::LongHold),
        };
        *owner == holder.owner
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
        let due = blocked.iter().filter(|(_, it)| it.since.elapsed() >= BLOCKED_MIN);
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
            let is_same_holder = blocked.observe(&lock.holder, lock.kind);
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

/// A watchlist for each strategy that takes a lock.
pub(super) struct StuckLocks(StrategyMap<Option<Watchlist>>);

impl StuckLocks {
    pub(super) fn new(dependencies: &Dependencies<'_>) -> Self {
        Self(StrategyMap::from_fn(|id: StrategyId| {
            lock_of(id).definition().has_lock().then(|| Watchlist {
                blocked: Mutex::default(),
                gauges: EnumMap::from_fn(|cause: Cause| {
                    let labels = [("lock", id.name()), ("cause", cause.into())];
                    def::LOCKS_STUCK.gauge(dependencies.registry_for(id), &labels)
                }),
            })
        }))
    }

    /// Starts to watch the products of a `busy` purchase, and stops when a purchase gets the lock.
    pub(super) fn note(&self, order: &Order, receipt: &Receipt) {
        let Some(watchlist) = &self.0[order.strategy] else { return };
        // With a mistake, a purchase can end without the product's lock, which may still be stuck.
        let had_lock = receipt.lock_acquired && order.mistake != Some(Mistake::WrongKey);
        let mut blocked = watchlist.blocked.lock();
        for Item { product, .. } in &order.items {
            match receipt.outcome {
                Outcome::Busy if blocked.len() < NAMES_MAX && !blocked.contains_key(product) => {
                    blocked.insert(product.clone(), Blocked::new());
                }
                Outcome::Sold | Outcome::SoldOut if had_lock && !blocked.is_empty() => {
                    blocked.remove(product);
                }
                _ => {}
            }
        }
    }
}

/// The strategy whose lock this one takes.
fn lock_of(id: StrategyId) -> StrategyId {
    if id == StrategyId::Queue { StrategyId::Fenced } else { id }
}

impl Shop {
    /// Keeps `locklab_locks_stuck` up to date, and logs each stuck lock with its product.
    ///
    /// # Cancellation
    /// Runs until the future is dropped.
    pub fn detect_stuck_locks(&self) -> BoxFuture<'_, ()> {
        Box::pin(async move {
            loop {
                time::sleep(POLL_INTERVAL).await;
                for (id, watchlist) in self.stuck_locks.0.entries() {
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

    const TTL: Expiry = Expiry::After(Duration::from_secs(600));

    fn held(token: &str, ends: Expiry, kind: HolderKind) -> [HeldLock; 1] {
        [HeldLock {
            strategy: None,
            product: Product::default(),
            strategies: Vec::new(),
            name: String::new(),
            holder: Holder { owner: Owner::Token(token.to_owned()), ends, queue: None },
            kind,
            holding: None,
            waiting: 0,
        }]
    }

    fn watchlist() -> Watchlist {
        Watchlist {
            blocked: Mutex::new(HashMap::from([(Product::default(), Blocked::new())])),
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
            assert_eq!(cause(&watchlist), None);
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
