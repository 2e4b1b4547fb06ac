//! A shared budget with a per-client quota, such as memory for unread responses. One slow client
//! cannot exhaust it.

use std::{collections::BTreeMap, net::IpAddr, sync::Arc};

use parking_lot::Mutex;

use crate::limits::in_flight::{RESERVE_DIVISOR, network};

/// A budget of `max` units, shared by all clients.
#[derive(Debug)]
pub struct ClientQuota {
    max: usize,
    /// How much each client has taken, by its address.
    in_use: Mutex<BTreeMap<Option<IpAddr>, usize>>,
}

impl ClientQuota {
    /// Creates a budget of `max` units.
    pub fn new(max: usize) -> Arc<Self> {
        Arc::new(Self { max, in_use: Mutex::default() })
    }

    /// The most that one address may take.
    pub fn max_per_client(&self) -> usize {
        self.max - self.max / RESERVE_DIVISOR
    }

    /// Reserves `count` units for this client. `None` if the budget or the client's quota would be
    /// exceeded.
    pub fn take(self: &Arc<Self>, address: Option<IpAddr>, count: usize) -> Option<QuotaPermit> {
        let client = address.map(network);
        let mut in_use = self.in_use.lock();
        let total = in_use.values().sum::<usize>() + count;
        let client_total = in_use.get(&client).copied().unwrap_or_default() + count;
        if total > self.max || client_total > self.max_per_client() {
            return None;
        }
        in_use.insert(client, client_total);
        Some(QuotaPermit { client, count, quota: Arc::clone(self) })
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
        let mut in_use = self.quota.in_use.lock();
        if let Some(client_total) = in_use.get_mut(&self.client) {
            *client_total -= self.count;
            if *client_total == 0 {
                in_use.remove(&self.client);
            }
        }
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
        assert!(quota.in_use.lock().is_empty(), "who has none is forgotten");
    }
}
