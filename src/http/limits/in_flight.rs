//! Admission control for purchases: a concurrency limit with a per-client share. At the limit, a
//! purchase whose client has disconnected is evicted, or else the new one is rejected.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::{IpAddr, Ipv6Addr},
    sync::Arc,
};

use enum_map::EnumMap;
use metrics::Counter;
use parking_lot::Mutex;
use tokio::{
    task::AbortHandle,
    time::{Duration, Instant},
};

use crate::http::middleware::metrics::Shed;

/// One client must leave `1 / OTHERS` of the capacity to other clients.
pub(in crate::http) const OTHERS: usize = 8;
/// The grace period after a client disconnects, before its purchase may be evicted.
const LEFT_ALONE: Duration = Duration::from_secs(1);

pub struct InFlightLimiter {
    max: usize,
    /// Load shedding counters, including evictions.
    shed: EnumMap<Shed, Counter>,
    taken: Mutex<Taken>,
}

#[derive(Default)]
struct Taken {
    next: u64,
    /// A tree, because a hash map would keep the memory of a spike.
    by_id: BTreeMap<u64, Holder>,
    /// There are usually few clients, so a tree is faster than a hash map.
    by_client: BTreeMap<Option<IpAddr>, usize>,
    /// Permits whose client has disconnected: the time of the disconnect, and the permit's id.
    left: BTreeSet<(Instant, u64)>,
}

struct Holder {
    client: Option<IpAddr>,
    left: Option<Instant>,
    /// The task of the purchase, once it has begun.
    purchase: Option<AbortHandle>,
}

impl InFlightLimiter {
    /// Creates a limiter with `max` permits. Aborted purchases are counted in `shed`.
    pub fn new(max: usize, shed: EnumMap<Shed, Counter>) -> Arc<Self> {
        Arc::new(Self { max, shed, taken: Mutex::default() })
    }

    /// Acquires a permit for this client. At the limit, aborts the purchase whose client
    /// disconnected first. A client at its quota can only evict its own purchases. `None` if there
    /// is nothing to evict.
    pub fn take(self: &Arc<Self>, address: Option<IpAddr>) -> Option<InFlightPermit> {
        let client = address.map(network);
        let mut taken = self.taken.lock();
        let own = taken.by_client.get(&client).copied().unwrap_or_default();
        let has_share = own >= self.max - self.max / OTHERS;
        if has_share || taken.by_id.len() >= self.max {
            let may_go = |(since, id): &&(Instant, u64)| {
                since.elapsed() >= LEFT_ALONE
                    && (!has_share || taken.by_id.get(id).is_some_and(|it| it.client == client))
            };
            let (_, id) = *taken.left.iter().find(may_go)?;
            if let Some(purchase) = taken.free(id).and_then(|holder| holder.purchase) {
                purchase.abort();
                self.shed[Shed::Forsaken].increment(1);
            }
        }
        let id = taken.next;
        taken.next += 1;
        *taken.by_client.entry(client).or_default() += 1;
        taken.by_id.insert(id, Holder { client, left: None, purchase: None });
        Some(InFlightPermit { id, limiter: Arc::clone(self) })
    }

    /// Aborts all purchases, and returns their number.
    pub fn abandon(&self) -> usize {
        let holders = mem::take(&mut self.taken.lock().by_id);
        let count = holders.len();
        self.shed[Shed::Draining].increment(count as u64);
        for purchase in holders.into_values().filter_map(|holder| holder.purchase) {
            purchase.abort();
        }
        count
    }
}

impl Taken {
    fn free(&mut self, id: u64) -> Option<Holder> {
        let holder = self.by_id.remove(&id)?;
        if let Some(since) = holder.left {
            self.left.remove(&(since, id));
        }
        if let Some(own) = self.by_client.get_mut(&holder.client) {
            *own -= 1;
            if *own == 0 {
                self.by_client.remove(&holder.client);
            }
        }
        Some(holder)
    }
}

/// The address by which a client is counted. With IPv6, one client usually has all addresses that
/// begin with the same 64 bits, so they count as one.
pub(in crate::http) fn network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
        address @ IpAddr::V4(_) => address,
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
    pub fn awaited(&self) -> Awaited {
        Awaited { id: self.id, limiter: Arc::clone(&self.limiter) }
    }
}

impl Drop for InFlightPermit {
    fn drop(&mut self) {
        self.limiter.taken.lock().free(self.id);
    }
}

/// A guard that exists while a handler awaits the purchase.
pub struct Awaited {
    id: u64,
    limiter: Arc<InFlightLimiter>,
}

impl Awaited {
    /// Registers the purchase's task, so that it can be aborted.
    pub fn note_task(&self, purchase: AbortHandle) {
        match self.limiter.taken.lock().by_id.get_mut(&self.id) {
            Some(holder) => holder.purchase = Some(purchase),
            // The purchase has already ended or been evicted.
            None => purchase.abort(),
        }
    }
}

impl Drop for Awaited {
    fn drop(&mut self) {
        let mut taken = self.limiter.taken.lock();
        if let Some(holder) = taken.by_id.get_mut(&self.id) {
            let now = Instant::now();
            holder.left = Some(now);
            taken.left.insert((now, self.id));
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
        assert_eq!(limiter.taken.lock().by_client.len(), 1, "who has none is forgotten");
    }

    #[tokio::test(start_paused = true)]
    async fn awaited_purchase_is_not_evicted() {
        let limiter = limiter(2);
        let taken = [1, 2].map(|client| limiter.take(at(client)).unwrap());
        let [stays, goes] = taken.each_ref().map(InFlightPermit::awaited);
        let purchases = [&stays, &goes].map(|awaited| {
            let purchase = tokio::spawn(pending::<()>());
            awaited.note_task(purchase.abort_handle());
            purchase
        });
        assert!(limiter.take(at(3)).is_none());
        drop(goes);
        assert!(limiter.take(at(3)).is_none(), "it may end by itself");
        time::advance(LEFT_ALONE).await;
        let _next = limiter.take(at(3)).unwrap();
        task::yield_now().await;
        assert_eq!(purchases.each_ref().map(JoinHandle::is_finished), [false, true]);
        assert!(limiter.take(at(3)).is_none(), "all are waited for");
    }

    /// Otherwise one client could evict others' purchases until it has all permits.
    #[tokio::test(start_paused = true)]
    async fn client_at_its_quota_evicts_only_its_own() {
        let limiter = limiter(8);
        let own: Vec<InFlightPermit> = std::iter::from_fn(|| limiter.take(at(1))).collect();
        let other = limiter.take(at(2)).unwrap();
        drop(other.awaited());
        time::advance(LEFT_ALONE).await;
        assert!(limiter.take(at(1)).is_none(), "only the client of another purchase has gone");
        drop(own[0].awaited());
        time::advance(LEFT_ALONE).await;
        assert!(limiter.take(at(1)).is_some());
        assert!(limiter.taken.lock().by_id.contains_key(&other.id), "it was left first, and stays");
    }

    #[test]
    fn neighbours_in_ipv6_are_one_client() {
        let of = |address: &str| network(address.parse().unwrap());
        assert_eq!(of("2001:db8::1"), of("2001:db8::ffff:1"));
        assert_ne!(of("2001:db8::1"), of("2001:db8:0:1::1"));
        assert_eq!(of("::ffff:10.0.0.1"), of("10.0.0.1"));
    }
}
