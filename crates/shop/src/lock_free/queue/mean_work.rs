//! The mean work of the orders that this instance has in each queue. A new order waits for their
//! work, so its own says nothing about its wait.

use std::collections::{HashMap, hash_map::Entry};

use parking_lot::Mutex;
use tokio::time::Duration;

use crate::stock::ledger::Generation;

/// For each generation of a product, the number of orders in flight and the sum of their work. The
/// tickets from before a reset are skipped without any work.
#[derive(Default)]
pub(super) struct MeanWork(Mutex<HashMap<String, (u32, Duration)>>);

impl MeanWork {
    /// Counts an order until the guard is dropped.
    pub(super) fn join<'a>(&'a self, generation: &'a Generation, work: Duration) -> Counted<'a> {
        let mut generations = self.0.lock();
        let (orders, sum) = generations.entry(generation.0.clone()).or_default();
        let mean_ahead = sum.checked_div(*orders).unwrap_or_default();
        *orders += 1;
        *sum += work;
        Counted { all: self, generation, work, mean_ahead }
    }
}

pub(super) struct Counted<'a> {
    all: &'a MeanWork,
    generation: &'a Generation,
    work: Duration,
    /// The mean work of the orders that were there before this one. Zero if there were none.
    pub(super) mean_ahead: Duration,
}

impl Drop for Counted<'_> {
    fn drop(&mut self) {
        if let Entry::Occupied(mut entry) = self.all.0.lock().entry(self.generation.0.clone()) {
            let (orders, sum) = entry.get_mut();
            *orders -= 1;
            *sum -= self.work;
            if *orders == 0 {
                entry.remove();
            }
        }
    }
}
