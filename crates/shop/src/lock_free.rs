//! Strategies that need no lease: atomic updates, optimistic locking, row locks, SKIP LOCKED and
//! a queue.

pub mod atomic;
mod attempts;
pub mod metrics;
pub mod optimistic;
pub(crate) mod oversell_attribution;
pub mod queue;
pub mod rows;
pub mod skip_locked;

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use tokio::time::Duration;

use crate::{
    backends::Backends,
    history::{
        EventKind,
        lease::HANDED_OVER,
        recorder::{OrderRecorder, Recorder},
    },
    order::{Order, receipt::Receipt},
    shop::wait_observer::WaitObserver,
    stock::{Stock, ledger::Sold},
};
use locklab_locks::{
    fault::FaultMetrics,
    lease::{Lease, release::ReleaseQueue},
    metrics::Registry,
};

/// What strategies are built from.
#[derive(Clone, Copy)]
pub struct Dependencies<'a> {
    /// The configured servers.
    pub backends: &'a Backends,
    /// The queue of the task that releases leases which their holders did not release.
    pub releases: &'a ReleaseQueue,
    /// Records what purchases do.
    pub recorder: &'a Recorder,
    /// Counts the faults of orders that another server put into the queue.
    pub faults: &'a Arc<FaultMetrics>,
    /// Where measurements are registered.
    pub registry: &'a Registry,
    /// How many records are kept of each product; 0 records nothing.
    pub history: u32,
    /// How many tickets may wait in the queue of one product.
    pub queue_max: u32,
    /// The idle expiry of products, in stores that expire them.
    pub keep: Duration,
}

/// A strategy that sells without a lock.
#[async_trait]
pub trait LockFreeStrategy: Send + Sync {
    /// Executes an order and records its progress on the receipt.
    ///
    /// # Cancellation
    /// Dropping the future does not recall a sale that has been sent to the store.
    async fn sell(
        &self,
        order: &Order,
        stock: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    );

    /// Like [`Self::sell`], for a strategy that reports its waits to the contention metrics. The
    /// default returns the future of `sell`, which spares a second allocation.
    fn sell_observed<'a>(
        &'a self,
        order: &'a Order,
        stock: &'a dyn Stock,
        receipt: &'a mut Receipt,
        recorder: &'a mut OrderRecorder,
        _observer: &'a WaitObserver<'a>,
    ) -> BoxFuture<'a, ()> {
        self.sell(order, stock, receipt, recorder)
    }

    /// Waits for the strategy's in-flight work to finish. Called after the last order.
    async fn close(&self) {}
}

/// Records that the lease of an item was granted. `since_ns` is when the lease was requested.
pub fn note_grant(recorder: &mut OrderRecorder, item: usize, lease: &Lease, since_ns: u64) {
    let kind = EventKind::Granted {
        since_ns,
        token: OrderRecorder::token(lease.token()),
        fencing_token: lease.fencing_token(),
        until_ns: lease.deadline().map(|deadline| recorder.ns(deadline)),
        exclusive: !lease.excludes_nobody(),
    };
    recorder.note(item, kind);
}

/// Records that the lease of an item was not released, but kept for the next waiter.
pub fn note_hand_over(recorder: &mut OrderRecorder, item: usize, lease: &Lease) {
    let until_ns = lease.deadline().map(|deadline| recorder.ns(deadline));
    let how = HANDED_OVER.to_owned();
    recorder.note(item, EventKind::Released { since_ns: recorder.now(), until_ns, how });
}

/// Records the sale of an item. `since_ns` is when the write was sent.
pub fn note_sale(
    recorder: &mut OrderRecorder,
    (item, since_ns): (usize, u64),
    sold: &Sold,
    fencing_token: Option<u64>,
) {
    recorder.learn(item, &sold.generation);
    let Sold { quantity, stock, sold, .. } = *sold;
    recorder.note(item, EventKind::Written { since_ns, stock, quantity, sold, fencing_token });
}

/// Records all sales of a receipt. `since_ns` is when the write was sent.
pub fn note_sales(receipt: &Receipt, recorder: &mut OrderRecorder, since_ns: u64) {
    for (item, sold) in receipt.sales.iter().enumerate() {
        note_sale(recorder, (item, since_ns), sold, receipt.lines[item].fencing_token);
    }
}
