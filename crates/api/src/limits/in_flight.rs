//! Admission control for purchases: a concurrency limit with a per-client share. At the limit, a
//! purchase whose client has disconnected is evicted, or else the new one is rejected.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::IpAddr,
    sync::Arc,
};

use enum_map::EnumMap;
use metrics::Counter;
use parking_lot::Mutex;
use tokio::{
    task::AbortHandle,
    time::{Duration, Instant},
};

use super::client_quota::{Budget, network};
use crate::middleware::metrics::Shed;

/// The grace period after a client disconnects, before its purchase may be evicted.
const EVICT_AFTER: Duration = Duration::from_secs(1);

pub struct InFlightLimiter {
    /// Load shedding counters, including evictions.
    shed: EnumMap<Shed, Counter>,
    permits: Mutex<Permits>,
}

struct Permits {
    next: u64,
    /// A tree, because a hash map would keep the memory of a spike.
    by_id: BTreeMap<u64, Entry>,
    budget: Budget,
    /// Permits whose client has disconnected: the time of the disconnect, and the permit's id.
    disconnected: BTreeSet<(Instant, u64)>,
}

struct Entry {
    client: Option<IpAddr>,
    disconnected: Option<Instant>,
    /// The task of the purchase, once it has begun.
    purchase: Option<AbortHandle>,
}

impl InFlightLimiter {
    /// Creates a limiter with `max` permits. Aborted purchases are counted in `shed`.
    pub fn new(max: usize, shed: EnumMap<Shed, Counter>) -> Arc<Self> {
        let (by_id, disconnected) = Default::default();
        let permits = Permits { next: 0, by_id, budget: Budget::new(max), disconnected };
        Arc::new(Self { shed, permits: Mutex::new(permits) })
    }

    /// Acquires a permit for this client. At the limit, aborts the purchase whose client
    /// disconnected first. A client at its quota can only evict its own purchases. `None` if there
    /// is nothing to evict.
    pub fn take(self: &Arc<Self>, address: Option<IpAddr>) -> Option<InFlightPermit> {
        let client = address.map(network);
        let mut permits = self.permits.lock();
        while !permits.budget.take(client, 1) {
            let is_at_quota = permits.budget.exceeds_quota(client, 1);
            let is_evictable = |(since, id): &&(Instant, u64)| {
                since.elapsed() >= EVICT_AFTER
                    && (!is_at_quota || permits.by_id.get(id).is_some_and(|it| it.client == client))
            };
            let (_, id) = *permits.disconnected.iter().find(is_evictable)?;
            if let Some(purchase) = permits.free(id).and_then(|entry| entry.purchase) {
                purchase.abort();
                self.shed[Shed::Abandoned].increment(1);
            }
        }
        let id = permits.next;
        permits.next += 1;
        permits.by_id.insert(id, Entry { client, disconnected: None, purchase: None });
        Some(InFlightPermit { id, limiter: Arc::clone(self) })
    }

    /// The limits, for a rejection.
    pub fn describe(&self) -> String {
        self.permits.lock().budget.describe()
    }

    /// Aborts all purchases, and returns their number.
    pub fn abandon(&self) -> usize {
        let entries = mem::take(&mut self.permits.lock().by_id);
        let count = entries.len();
        self.shed[Shed::Draining].increment(count as u64);
        for purchase in entries.into_values().filter_map(|entry| entry.purchase) {
            purchase.abort();
        }
        count
    }
}

impl Permits {
    fn free(&mut self, id: u64) -> Option<Entry> {
        let entry = self.by_id.remove(&id)?;
        if let Some(since) = entry.disconnected {
            self.disconnected.remove(&(since, id));
        }
        self.budget.free(entry.client, 1);
        Some(entry)
    }
}

/// The permit of a purchase in flight, released on drop.
pub struct InFlightPermit {
    id: u64,
    limiter: Arc<InFlightLimiter>,
}

impl InFlightPermit {
    /// Creates the handler's guard. Dropping it before the permit signals a client disconnect.
    #[must_use]
    pub fn awaited(&self) -> ClientGuard {
        ClientGuard { id: self.id, limiter: Arc::clone(&self.limiter) }
    }
}

impl Drop for InFlightPermit {
    fn drop(&mut self) {
        self.limiter.permits.lock().free(self.id);
    }
}

/// A guard that exists while a handler awaits the purchase.
pub struct ClientGuard {
    id: u64,
    limiter: Arc<InFlightLimiter>,
}

impl ClientGuard {
    /// Registers the purchase's task, so that it can be aborted.
    pub fn set_abort_handle(&self, purchase: AbortHandle) {
        match self.limiter.permits.lock().by_id.get_mut(&self.id) {
            Some(entry) => entry.purchase = Some(purchase),
            // The purchase has already ended or been evicted.
            None => purchase.abort(),
        }
    }
}

impl Drop for ClientGuard {
    fn drop(&mut self) {
        let mut permits = self.limiter.permits.lock();
        if let Some(entry) = permits.by_id.get_mut(&self.id) {
            let now = Instant::now();
            entry.disconnected = Some(now);
            permits.disconnected.insert((now, self.id));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use tokio::{
        task::{self, JoinHandle},
        time,
    };

    use super::*;

    fn limiter(max: usize) -> Arc<InFlightLimiter> {
        InFlightLimiter::new(max, EnumMap::from_fn(|_| Counter::noop()))
    }

    fn at(last: u8) -> Option<IpAddr> {
        Some([10, 0, 0, last].into())
    }

    #[test]
    fn one_address_cannot_take_all_permits() {
        let limiter = limiter(16);
        let first: Vec<InFlightPermit> = std::iter::from_fn(|| limiter.take(at(1))).collect();
        let second: Vec<InFlightPermit> = std::iter::from_fn(|| limiter.take(at(2))).collect();
        assert_eq!((first.len(), second.len()), (14, 2));
        drop(first);
        assert!(limiter.take(at(2)).is_some());
    }

    #[tokio::test(start_paused = true)]
    async fn awaited_purchase_is_not_evicted() {
        let limiter = limiter(2);
        let permits = [1, 2].map(|client| limiter.take(at(client)).unwrap());
        let [connected, disconnecting] = permits.each_ref().map(InFlightPermit::awaited);
        let purchases = [&connected, &disconnecting].map(|awaited| {
            let purchase = tokio::spawn(pending::<()>());
            awaited.set_abort_handle(purchase.abort_handle());
            purchase
        });
        assert!(limiter.take(at(3)).is_none());
        drop(disconnecting);
        assert!(limiter.take(at(3)).is_none(), "it may end by itself");
        time::advance(EVICT_AFTER).await;
        let _next = limiter.take(at(3)).unwrap();
        task::yield_now().await;
        assert_eq!(purchases.each_ref().map(JoinHandle::is_finished), [false, true]);
        assert!(limiter.take(at(3)).is_none(), "all are waited for");
    }

    /// Otherwise one client could evict others' purchases until it has all permits.
    #[tokio::test(start_paused = true)]
    async fn client_at_its_quota_evicts_only_its_own() {
        let limiter = limiter(8);
        let client_permits: Vec<InFlightPermit> =
            std::iter::from_fn(|| limiter.take(at(1))).collect();
        let other = limiter.take(at(2)).unwrap();
        drop(other.awaited());
        time::advance(EVICT_AFTER).await;
        assert!(limiter.take(at(1)).is_none(), "only the client of another purchase has gone");
        drop(client_permits[0].awaited());
        time::advance(EVICT_AFTER).await;
        assert!(limiter.take(at(1)).is_some());
        assert!(
            limiter.permits.lock().by_id.contains_key(&other.id),
            "it was left first, and stays"
        );
    }
}
