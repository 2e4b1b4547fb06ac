//! The locks that `mistake=wrong-key` takes in place of a product's. This table links them to their
//! products, so that `/locks` lists them and a reset frees them.

use parking_lot::Mutex;

use crate::{order::Order, product::Product, strategy::StrategyId};
use locklab_locks::name::Name;

/// The number of buyers is bounded, because `fenced` keeps a counter for every lock name.
const BUYERS: usize = 1 << u8::BITS;

/// The buyers of one process.
pub(super) struct BuyerLocks {
    /// Part of every name, so that two processes never lock the same buyer.
    process: u32,
    table: Mutex<Table>,
}

struct Table {
    /// Buyers take turns, which gives a release in the background time to finish.
    next: u8,
    slots: Vec<Option<BuyerLock>>,
}

/// A buyer's lock that may be held.
#[derive(Clone)]
pub(super) struct BuyerLock {
    pub name: Name,
    pub strategy: StrategyId,
    /// What the purchase buys.
    pub products: Vec<Product>,
    /// Whether the purchase has ended without a confirmed release.
    pub is_left: bool,
}

impl Default for BuyerLocks {
    fn default() -> Self {
        let table = Table { next: 0, slots: vec![None; BUYERS] };
        Self { process: rand::random(), table: Mutex::new(table) }
    }
}

impl BuyerLocks {
    /// Assigns a free buyer to an order, or else one whose lock was left behind. If all are in use,
    /// the order shares a buyer.
    pub fn assign(&self, order: &Order) -> Buyer<'_> {
        let mut table = self.table.lock();
        let next = table.next;
        let find = |accepts: fn(&Option<BuyerLock>) -> bool| {
            let mut numbers = (0..=u8::MAX).map(|offset| next.wrapping_add(offset));
            numbers.find(|number| accepts(&table.slots[usize::from(*number)]))
        };
        let slot =
            find(Option::is_none).or_else(|| find(|it| it.as_ref().is_some_and(|it| it.is_left)));
        let number = slot.unwrap_or(next);
        table.next = number.wrapping_add(1);
        let name = Name::of_buyer(number).in_process(self.process);
        let slot = slot.map(usize::from);
        if let Some(slot) = slot {
            table.slots[slot] = Some(BuyerLock {
                name: name.clone(),
                strategy: order.strategy,
                products: order.items.iter().map(|item| item.product.clone()).collect(),
                is_left: false,
            });
        }
        Buyer { locks: self, name, slot }
    }

    /// All buyers' locks that may be held.
    pub fn all(&self) -> Vec<BuyerLock> {
        self.table.lock().slots.iter().flatten().cloned().collect()
    }

    /// Forgets a lock that was left behind, after a reset has freed it.
    pub fn forget(&self, name: &Name) {
        for slot in &mut self.table.lock().slots {
            slot.take_if(|lock| lock.is_left && lock.name == *name);
        }
    }
}

/// The buyer of a purchase in flight. Dropping it marks its lock as left behind.
pub(super) struct Buyer<'a> {
    locks: &'a BuyerLocks,
    pub name: Name,
    /// `None` if the buyer is shared.
    slot: Option<usize>,
}

impl Buyer<'_> {
    /// Frees the buyer, because its lock was released.
    pub fn released(mut self) {
        if let Some(slot) = self.slot.take() {
            self.locks.table.lock().slots[slot] = None;
        }
    }
}

impl Drop for Buyer<'_> {
    fn drop(&mut self) {
        let mut table = self.locks.table.lock();
        if let Some(lock) = self.slot.and_then(|slot| table.slots[slot].as_mut()) {
            lock.is_left = true;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::{order::Order, strategy::StrategyId};

    #[test]
    fn buyers_are_shared_neither_by_processes_nor_with_a_lock_left_behind() {
        let order = Order::of(StrategyId::Naive, Product::default());
        let locks = BuyerLocks::default();
        let left = locks.assign(&order).name.clone();
        let mut names = BTreeSet::new();
        for process in [&locks, &BuyerLocks::default()] {
            for _ in 0..2 * BUYERS {
                let buyer = process.assign(&order);
                names.insert(buyer.name.clone());
                buyer.released();
            }
        }
        assert_eq!((names.len(), names.contains(&left)), (2 * BUYERS - 1, false));
        assert!(matches!(&locks.all()[..], [lock] if lock.is_left && lock.name == left));
        locks.forget(&left);
        assert!(locks.all().is_empty());
    }
}
