//! What one purchase reports about its waits and holds, whether it takes a lock, locks a row or
//! waits in a queue.

use std::sync::atomic::{AtomicBool, Ordering};

use tokio::time::Duration;

use super::{
    contention::{Inside, Waiting},
    metrics::{Attempted, ShopMetrics},
    queue_timeout::{self, is_in_product_queue},
};
use crate::{
    backends::Backends,
    order::{Order, receipt::Failure},
};
use locklab_locks::{lease::manager::LockManager, wait::pacing::Priority};

pub struct WaitObserver<'a> {
    order: &'a Order,
    metrics: &'a ShopMetrics,
    backends: &'a Backends,
    /// The strategy's lock, if that has a backend of its own.
    own_lock: Option<&'a LockManager>,
    is_contended: AtomicBool,
    is_connected: AtomicBool,
}

impl<'a> WaitObserver<'a> {
    pub(super) fn new(
        order: &'a Order,
        metrics: &'a ShopMetrics,
        backends: &'a Backends,
        own_lock: Option<&'a LockManager>,
    ) -> Self {
        Self {
            order,
            metrics,
            backends,
            own_lock,
            is_contended: AtomicBool::new(false),
            is_connected: AtomicBool::new(false),
        }
    }

    /// Whether the purchase has found a lock held, or has waited behind another purchase.
    pub(crate) fn is_contended(&self) -> bool {
        self.is_contended.load(Ordering::Relaxed)
    }

    pub(crate) fn set_contended(&self) {
        self.is_contended.store(true, Ordering::Relaxed);
    }

    /// Records that the purchase has the database connection on which it waits for its locks. From
    /// now on, neither it nor the purchases behind it wait for the pool.
    pub(crate) fn set_connected(&self) {
        if !self.is_connected.swap(true, Ordering::Relaxed) {
            let contention = self.metrics.presence.of(self.order.strategy);
            self.order.items.iter().for_each(|item| contention.add_connected(&item.product));
        }
    }

    /// Counts the purchase as a waiter for each of its products, until the guards are dropped.
    pub(crate) fn wait(&self) -> Vec<Waiting<'a>> {
        let wait = |item: &'a _| self.metrics.presence.of(self.order.strategy).wait(item);
        self.order.items.iter().map(|item| wait(&item.product)).collect()
    }

    /// Notes contention if another purchase of this process had the lock during a wait in a queue.
    pub(crate) fn check_queue(&self, waiting: &Waiting<'_>) {
        if waiting.has_met_holder() {
            self.set_contended();
        }
    }

    /// If the purchase has timed out in one of Locklab's queues, replaces `failure` by its cause.
    pub(crate) async fn diagnose(&self, failure: &mut Failure) {
        if let Failure::Backend { error, .. } = failure
            && (error.is_no_capacity() || is_in_product_queue(error))
        {
            let Self { backends, own_lock, order, .. } = *self;
            let contention = self.metrics.presence.of(order.strategy);
            let has_reached_lock = self.is_contended()
                || order.items.iter().any(|item| contention.has_connected(&item.product));
            // Boxed, so that other purchases need no room for it.
            Box::pin(queue_timeout::diagnose(backends, own_lock, order, has_reached_lock, error))
                .await;
            if is_in_product_queue(error) {
                self.set_contended();
            }
        }
    }

    /// Records how a wait ended: with the lock (`Ok(true)`), without it, or with a failure. Returns
    /// its label, unless the purchase waited only for Locklab, which is not a wait for the lock.
    pub(crate) fn record_wait(
        &self,
        result: Result<bool, &Failure>,
        waited: Duration,
    ) -> Option<Attempted> {
        let outcome = match result {
            Ok(true) => Attempted::Acquired,
            Ok(false) => Attempted::Contended,
            Err(Failure::Backend { error, .. }) => Attempted::of_error(error),
            Err(_) => Attempted::Error,
        };
        let was_unsent = self.order.patience.gone.is_cancelled()
            || matches!(result, Err(Failure::Backend { error, .. }) if error.is_no_capacity());
        if outcome == Attempted::Contended && was_unsent && !self.is_contended() {
            self.metrics.waits[self.order.strategy].no_capacity.increment(1);
            return None;
        }
        let metrics = &self.metrics.of(self.order.strategy).lock;
        metrics.acquisitions[outcome].increment(1);
        metrics.wait[outcome].record(waited);
        Some(outcome)
    }

    /// Records the retries of a purchase that locks rows.
    pub(crate) fn record_retries(&self, retries: u32) {
        let by_policy = &self.metrics.of(self.order.strategy).lock.retries;
        by_policy[self.order.patience.policy].record(f64::from(retries));
    }

    /// Records a hold that has ended, and how much of it was Locklab's own delay.
    pub(crate) fn record_hold(&self, held: Duration, priority: &Priority) {
        self.metrics.of(self.order.strategy).lock.hold.record(held);
        if let Some(lag) = priority.lag() {
            self.metrics.waits[self.order.strategy].hold_lag.record(lag.min(held));
        }
    }

    /// Counts the purchase as inside the critical section of its rows.
    pub(crate) fn enter(&self) -> Inside<'a> {
        self.metrics.presence.of(self.order.strategy).enter(&self.order.items)
    }

    /// Records that the purchase leaves that section, and starts to release its rows.
    pub(crate) fn leave(&self, inside: Inside<'_>) {
        drop(inside);
        for item in &self.order.items {
            self.metrics.presence.of(self.order.strategy).free(&item.product);
        }
    }
}

impl Drop for WaitObserver<'_> {
    fn drop(&mut self) {
        if *self.is_connected.get_mut() {
            let contention = self.metrics.presence.of(self.order.strategy);
            self.order.items.iter().for_each(|item| contention.remove_connected(&item.product));
        }
    }
}
