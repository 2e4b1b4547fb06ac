//! Maps leases to the orders of this server that hold them. A lock service knows only owner tokens.

use std::{
    collections::{BTreeMap, VecDeque},
    sync::Arc,
};

use parking_lot::Mutex;
use tokio::time::Instant;

use crate::{product::Product, strategy::StrategyId};
use locklab_locks::token::OwnerToken;

/// How many leases that were left behind are remembered.
const ABANDONED_MAX: usize = 64;

/// A lease that an order of this server has, or has left behind.
#[derive(Debug, Clone)]
pub struct LeaseOwner {
    /// The token by which the lock service knows the lease.
    pub token: OwnerToken,
    /// The strategy under which the lease was granted.
    pub strategy: StrategyId,
    /// The product that is locked.
    pub product: Product,
    /// The order that has the lease. `None`: the lease serves many orders, and belongs to the
    /// consumer of a queue.
    pub order_id: Option<OwnerToken>,
    /// When the order got the lease.
    pub since: Instant,
    /// Whether the lease was revoked.
    pub is_forced: bool,
    /// Whether the order has ended, but perhaps not the lease: the order crashed, or the lock
    /// service did not answer its release.
    pub is_left: bool,
}

/// All leases of this server. Cheap to clone.
#[derive(Debug, Clone, Default)]
pub struct LeaseOwners(Arc<Mutex<Table>>);

#[derive(Debug, Default)]
struct Table {
    next_id: u64,
    /// The leases of in-flight orders. There are no more than purchases in flight.
    held: BTreeMap<u64, LeaseOwner>,
    abandoned: VecDeque<LeaseOwner>,
}

impl LeaseOwners {
    /// Remembers a lease until [`LeaseOwnerGuard::end`] is called. If the result is dropped
    /// instead, the lease counts as left behind.
    pub(crate) fn register(
        &self,
        strategy: StrategyId,
        product: &Product,
        token: &OwnerToken,
        order_id: Option<&OwnerToken>,
    ) -> LeaseOwnerGuard {
        let since = Instant::now();
        let owner = LeaseOwner {
            token: token.clone(),
            strategy,
            product: product.clone(),
            order_id: order_id.cloned(),
            since,
            is_forced: false,
            is_left: false,
        };
        let mut table = self.0.lock();
        let id = table.next_id;
        table.next_id += 1;
        table.held.insert(id, owner);
        drop(table);
        LeaseOwnerGuard { owners: self.clone(), id, since, has_ended: false }
    }

    /// Marks a lease as revoked. Its holder is not notified.
    pub fn force(&self, token: &OwnerToken) {
        for owner in self.0.lock().held.values_mut().filter(|it| it.token == *token) {
            owner.is_forced = true;
        }
    }

    /// The leases of in-flight orders, and then recently abandoned ones, newest first.
    pub(crate) fn list(&self) -> Vec<LeaseOwner> {
        let table = self.0.lock();
        table.held.values().rev().chain(table.abandoned.iter().rev()).cloned().collect()
    }
}

/// Keeps a lease among those of in-flight orders.
#[must_use = "dropping this unregisters the lease's owner"]
#[derive(Debug)]
pub struct LeaseOwnerGuard {
    owners: LeaseOwners,
    id: u64,
    /// When the order got the lease.
    pub since: Instant,
    has_ended: bool,
}

impl LeaseOwnerGuard {
    /// Whether the lease was revoked. If so, no other order may use it.
    #[must_use]
    pub fn was_forced(&self) -> bool {
        self.owners.0.lock().held.get(&self.id).is_some_and(|owner| owner.is_forced)
    }

    /// Unregisters a lease that is not on the product's lock, so that it cannot be revoked as one.
    pub(crate) fn unregister(&self) {
        self.owners.0.lock().held.remove(&self.id);
    }

    /// Unregisters the lease, because it has ended or was handed over.
    pub fn end(mut self) {
        self.has_ended = true;
    }
}

/// Marks the lease as left behind, unless [`LeaseOwnerGuard::end`] was called.
impl Drop for LeaseOwnerGuard {
    fn drop(&mut self) {
        let mut table = self.owners.0.lock();
        if let Some(owner) = table.held.remove(&self.id)
            && !self.has_ended
        {
            if table.abandoned.len() >= ABANDONED_MAX {
                table.abandoned.pop_front();
            }
            table.abandoned.push_back(LeaseOwner { is_left: true, ..owner });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dropped_guard_marks_its_lease_abandoned() {
        let owners = LeaseOwners::default();
        let product = Product::default();
        let enter = |token| owners.register(StrategyId::Safe, &product, token, None);
        let tokens: Vec<OwnerToken> =
            (0..ABANDONED_MAX + 2).map(|_| OwnerToken::random()).collect();
        let ended = enter(&tokens[0]);
        let active = enter(&tokens[1]);
        ended.end();
        assert_eq!(owners.list().len(), 1);
        tokens[1..].iter().for_each(|token| drop(enter(token)));
        let all = owners.list();
        assert_eq!((all.len(), all[0].is_left, all[1].is_left), (ABANDONED_MAX + 1, false, true));
        assert_eq!(all[1].token, tokens[ABANDONED_MAX + 1], "the oldest is forgotten");
        drop(active);
    }
}
