//! The background task that writes history records to a store in batches, and tracks the store's
//! clock offset.

use std::{collections::HashSet, sync::Arc};

use futures_util::future::BoxFuture;
use metrics::Counter;
use parking_lot::Mutex;
use tokio::{
    sync::{mpsc, oneshot, watch},
    time::{self, Duration, Instant},
};

use crate::{
    backends::Backends,
    history::{
        Event, Record,
        clock_offset::{self, Offset},
    },
    measure::clock,
    order::log::LogRateLimit,
    product::Product,
    stock::{PendingRecord, Stock, stores::Stocks},
    strategy::server::Store,
};

/// How many records are taken from the queue at once.
const BATCH_MAX: usize = 256;
/// How long records are gathered before they are sent.
const BATCH_DELAY: Duration = Duration::from_millis(5);
/// The longest that records are gathered for a database: see [`RecorderTask::batch_delay`].
const BATCH_DELAY_MAX: Duration = Duration::from_millis(250);
/// Pause before a store that failed is tried again.
const RETRY_DELAY: Duration = Duration::from_millis(250);
/// How many records are sent at once, at least, after a store has failed. Together, even long ones
/// have less than 2 MB.
const CHUNK_MIN: usize = 16;
/// How many records may wait until the store takes them. Then further ones stay in the queue.
const BACKLOG_MAX: usize = 16_384;

#[expect(clippy::large_enum_variant, reason = "nearly every message is a note")]
pub(super) enum Message {
    Append(PendingRecord),
    /// Requests an acknowledgement once everything before it has been sent.
    Flush(oneshot::Sender<()>),
}

/// What the store has failed to take.
struct RetryState {
    /// The products whose records were not taken. At a cluster, those of others are.
    products: HashSet<Product>,
    /// When to retry the store.
    retry_at: Instant,
    /// How many records it gets at once. With each failure, it is half as many: the store may be
    /// well, and yet never take so many in time.
    chunk_size: usize,
}

impl Default for RetryState {
    fn default() -> Self {
        Self { products: HashSet::new(), retry_at: Instant::now(), chunk_size: 2 * BATCH_MAX }
    }
}

/// The task that sends records to one store.
pub struct RecorderTask {
    pub(super) store: Store,
    pub(super) receiver: mpsc::Receiver<Message>,
    pub(super) failing: watch::Sender<bool>,
    pub(super) dropped: Counter,
    /// Rate-limits the log lines about records that the store rejects.
    pub(super) error_log_limit: LogRateLimit,
}

impl RecorderTask {
    /// Sends records until the last recorder is dropped.
    ///
    /// # Cancellation
    /// Dropping the future loses the records that the store does not have yet.
    pub fn run(self, stocks: Arc<Stocks>, backends: Arc<Backends>) -> BoxFuture<'static, ()> {
        // Boxed, so that this package compiles the loop: its caller may not be optimized.
        Box::pin(async move {
            // Without this store, no order is executed there, and there is nothing to record.
            let Ok(stock) = stocks.of(self.store) else { return };
            let store = self.store;
            let offset = Mutex::default();
            tokio::select! {
                // The clock is read first, so that the first records have something to go by.
                biased;
                () = clock_offset::watch(stock, (&backends, store), &offset) => {}
                () = self.send(stock, &offset) => {}
            }
        })
    }

    async fn send(mut self, stock: &dyn Stock, offset: &Mutex<Offset>) {
        let mut messages = Vec::with_capacity(BATCH_MAX);
        // What the store does not have yet, and who waits until it has everything.
        let mut pending = Vec::<PendingRecord>::new();
        let mut flush_waiters = Vec::<oneshot::Sender<()>>::new();
        let mut retry_state = RetryState::default();
        let mut is_open = true;
        while is_open || !pending.is_empty() {
            tokio::select! {
                count = self.receiver.recv_many(&mut messages, BATCH_MAX),
                    if is_open && pending.len() < BACKLOG_MAX => is_open = count > 0,
                () = time::sleep_until(retry_state.retry_at), if !pending.is_empty() => {}
            }
            self.fill_batch(&mut messages).await;
            let old_len = pending.len();
            for message in messages.drain(..) {
                match message {
                    Message::Append(entry) => pending.push(entry),
                    Message::Flush(done) => flush_waiters.push(done),
                }
            }
            attach_clock_offsets(&mut pending[old_len..], &offset.lock());
            self.write_pending(&mut pending, &mut retry_state, stock).await;
            if pending.is_empty() {
                for done in flush_waiters.drain(..) {
                    // Fails only if the caller of `flush` has gone.
                    done.send(()).ok();
                }
            }
            // While the store fails, callers leave at once, and must not pile up here.
            flush_waiters.retain(|done| !done.is_closed());
        }
    }

    /// Adds the messages that arrive shortly after these, until the batch is full or awaited.
    async fn fill_batch(&mut self, messages: &mut Vec<Message>) {
        let began = Instant::now();
        let is_flush = |message: &Message| matches!(message, Message::Flush(_));
        let full = if self.store == Store::Redis { BATCH_MAX } else { 4 * BATCH_MAX };
        while (1..full).contains(&messages.len())
            && !messages.iter().any(is_flush)
            && began.elapsed() < self.batch_delay(messages)
        {
            time::sleep(BATCH_DELAY).await;
            let more = std::iter::from_fn(|| self.receiver.try_recv().ok());
            messages.extend(more.take(BATCH_MAX));
        }
        if self.store != Store::Redis && !messages.is_empty() {
            // A database spends its time per product, not per record. So a writer that has fallen
            // behind catches up with one large batch.
            let backlog = std::iter::from_fn(|| self.receiver.try_recv().ok());
            messages.extend(backlog.take(BACKLOG_MAX));
        }
    }

    /// How long to gather a batch that begins with these messages. In a database, each product of a
    /// batch costs about as much as a sale, so batches with many products are written less often.
    fn batch_delay(&self, messages: &[Message]) -> Duration {
        if self.store == Store::Redis {
            return BATCH_DELAY;
        }
        let products = messages.iter().filter_map(|message| match message {
            Message::Append(entry) => Some(&entry.product),
            Message::Flush(_) => None,
        });
        let others = products.collect::<HashSet<_>>().len().saturating_sub(1);
        (BATCH_DELAY + 2 * BATCH_DELAY * others as u32).min(BATCH_DELAY_MAX)
    }

    /// Sends records, and keeps those that have to be sent again. What the store has taken is not
    /// sent again: copies would take the place of older records.
    async fn write_pending(
        &self,
        pending: &mut Vec<PendingRecord>,
        retry_state: &mut RetryState,
        stock: &dyn Stock,
    ) {
        let fails_as_one = !stock.fails_in_parts();
        let is_due = Instant::now() >= retry_state.retry_at;
        if is_due {
            retry_state.products.clear();
        } else if fails_as_one {
            return;
        }
        // Groups the records by product. The sort is stable: those of each product stay in order.
        pending.sort_by(|one, next| one.product.cmp(&next.product));
        let mut is_unsent = Vec::with_capacity(pending.len());
        for group in pending.chunk_by(|one, next| fails_as_one || one.product == next.product) {
            let product = &group[0].product;
            let rest = match retry_state.products.contains(product) {
                true => group,
                false => self.write_chunks(group, retry_state.chunk_size, stock).await,
            };
            if !rest.is_empty() {
                retry_state.products.insert(product.clone());
            }
            is_unsent.extend((0..group.len()).map(|number| number >= group.len() - rest.len()));
        }
        let mut is_unsent = is_unsent.into_iter();
        pending.retain(|_| is_unsent.next() == Some(true));
        if pending.is_empty() {
            *retry_state = RetryState::default();
            self.failing.send_replace(false);
        } else if is_due {
            retry_state.retry_at = Instant::now() + RETRY_DELAY;
            retry_state.chunk_size = (retry_state.chunk_size / 2).max(CHUNK_MIN);
        }
    }

    /// Sends records, so many `chunk_size`, until the store fails. Gives those that have to be sent
    /// again.
    async fn write_chunks<'a>(
        &self,
        mut pending: &'a [PendingRecord],
        chunk_size: usize,
        stock: &dyn Stock,
    ) -> &'a [PendingRecord] {
        while !pending.is_empty() {
            let (chunk, rest) = pending.split_at(chunk_size.min(pending.len()));
            if self.write_needs_retry(chunk, stock).await {
                break;
            }
            pending = rest;
        }
        pending
    }

    /// Sends records once. Says whether they have to be sent again.
    async fn write_needs_retry(&self, pending: &[PendingRecord], stock: &dyn Stock) -> bool {
        let Err(error) = stock.record(pending).await else { return false };
        if error.is_transient() {
            tracing::debug!(%error, "could not write the history");
            self.failing.send_replace(true);
            return true;
        }
        self.dropped.increment(pending.len() as u64);
        if let Some(unlogged) = self.error_log_limit.admit() {
            // They are sorted by product. In a batch of several, it is unknown which one the store
            // rejected.
            let ends = pending.first().zip(pending.last());
            let single_product = ends.filter(|(first, last)| first.product == last.product);
            tracing::warn!(
                product = single_product.map(|(entry, _)| tracing::field::display(&entry.product)),
                %error,
                records = pending.len(),
                unlogged = (unlogged > 0).then_some(unlogged),
                "the data store rejected history records; the history is incomplete until the next \
                 reset"
            );
        }
        false
    }
}

/// Notes in each record how its clock compared to that of the store.
fn attach_clock_offsets(pending: &mut [PendingRecord], offset: &Offset) {
    let now_ns = clock::now_ns();
    for Record { events, store_clock, .. } in pending.iter_mut().map(|entry| &mut entry.record) {
        let began_ns = events.first().map(Event::began_ns);
        *store_clock = began_ns.and_then(|at_ns| offset.since(at_ns, now_ns));
    }
}
