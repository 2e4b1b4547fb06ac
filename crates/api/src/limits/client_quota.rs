//! A shared budget with a per-client quota, such as memory for unread responses. One slow client
//! cannot exhaust it.

use std::{
    collections::BTreeMap,
    net::{IpAddr, Ipv6Addr},
    sync::Arc,
};

use parking_lot::Mutex;

/// A client must leave one in this many units to other clients.
const RESERVE_DIVISOR: usize = 8;

/// How much of a budget each client has taken. A client is the network of its address.
#[derive(Debug)]
pub(super) struct Budget {
    max: usize,
    total: usize,
    /// There are usually few clients, so a tree is faster than a hash map.
    by_client: BTreeMap<Option<IpAddr>, usize>,
}

impl Budget {
    pub(super) fn new(max: usize) -> Self {
        Self { max, total: 0, by_client: BTreeMap::new() }
    }

    fn max_per_client(&self) -> usize {
        self.max - self.max / RESERVE_DIVISOR
    }

    /// The limits, for a rejection.
    pub(super) fn describe(&self) -> String {
        format!("at most {}, and {} from one address", self.max, self.max_per_client())
    }

    /// Whether `count` more units would exceed the client's quota.
    pub(super) fn exceeds_quota(&self, client: Option<IpAddr>, count: usize) -> bool {
        self.by_client.get(&client).copied().unwrap_or_default() + count > self.max_per_client()
    }

    /// Takes `count` units, unless they would exceed the budget or the client's quota.
    pub(super) fn take(&mut self, client: Option<IpAddr>, count: usize) -> bool {
        let has_room = self.total + count <= self.max && !self.exceeds_quota(client, count);
        if has_room {
            self.total += count;
            *self.by_client.entry(client).or_default() += count;
        }
        has_room
    }

    pub(super) fn free(&mut self, client: Option<IpAddr>, count: usize) {
        self.total -= count;
        if let Some(client_total) = self.by_client.get_mut(&client) {
            *client_total -= count;
            if *client_total == 0 {
                self.by_client.remove(&client);
            }
        }
    }
}

/// The address by which a client is counted. With IPv6, one client usually has all addresses that
/// begin with the same 64 bits, so they count as one.
pub(super) fn network(address: IpAddr) -> IpAddr {
    match address.to_canonical() {
        IpAddr::V6(address) => Ipv6Addr::from_bits(address.to_bits() >> 64 << 64).into(),
        address @ IpAddr::V4(_) => address,
    }
}

/// A budget whose units are held by permits.
#[derive(Debug)]
pub struct ClientQuota(Mutex<Budget>);

impl ClientQuota {
    /// Creates a budget of `max` units.
    pub fn new(max: usize) -> Arc<Self> {
        Arc::new(Self(Mutex::new(Budget::new(max))))
    }

    /// The limits, for a rejection.
    pub fn describe(&self) -> String {
        self.0.lock().describe()
    }

    /// Reserves `count` units for this client. `None` if the budget or the client's quota would be
    /// exceeded.
    pub fn take(self: &Arc<Self>, address: Option<IpAddr>, count: usize) -> Option<QuotaPermit> {
        let client = address.map(network);
        let is_taken = self.0.lock().take(client, count);
        is_taken.then(|| QuotaPermit { client, count, quota: Arc::clone(self) })
    }
}

/// A client's reservation, released on drop.
#[must_use]
#[derive(Debug)]
pub struct QuotaPermit {
    client: Option<IpAddr>,
    count: usize,
    quota: Arc<ClientQuota>,
}

impl Drop for QuotaPermit {
    fn drop(&mut self) {
        self.quota.0.lock().free(self.client, self.count);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_client_cannot_exhaust_the_budget() {
        let quota = ClientQuota::new(16);
        let [one, other] = [1, 2].map(|last: u8| Some(IpAddr::from([10, 0, 0, last])));
        assert!(quota.take(one, 15).is_none(), "others would have less than an eighth");
        let first = quota.take(one, 14).unwrap();
        assert!(quota.take(one, 1).is_none());
        let second = quota.take(other, 2).unwrap();
        assert!(quota.take(other, 1).is_none(), "all is taken");
        drop(first);
        assert!(quota.take(other, 12).is_some());
        drop(second);
        assert!(quota.0.lock().by_client.is_empty(), "who has none is forgotten");
    }

    #[test]
    fn neighbours_in_ipv6_are_one_client() {
        let of = |address: &str| network(address.parse().unwrap());
        assert_eq!(of("2001:db8::1"), of("2001:db8::ffff:1"));
        assert_ne!(of("2001:db8::1"), of("2001:db8:0:1::1"));
        assert_eq!(of("::ffff:10.0.0.1"), of("10.0.0.1"));
    }
}
