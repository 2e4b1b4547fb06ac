//! The background task that writes history records to a store in batches, and tracks the store's
//! clock offset.

use std::{collections::HashSet, sync::Arc};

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
const GATHER: Duration = Duration::from_millis(5);
/// The longest that records are gathered for a database: see [`RecorderTask::gather_time`].
const GATHER_MAX: Duration = Duration::from_millis(250);
/// Pause before a store that failed is tried again.
const PAUSE: Duration = Duration::from_millis(250);
/// How many records are sent at once, at least, after a store has failed. Together, even long ones
/// have less than 2 MB.
const PIECE_MIN: usize = 16;
/// How many records may wait until the store takes them. Then further ones stay in the queue.
const LATE_MAX: usize = 16_384;

#[expect(clippy::large_enum_variant, reason = "nearly every message is a note")]
pub(super) enum Message {
    Note(PendingRecord),
    /// Requests an acknowledgement once everything before it has been sent.
    Flush(oneshot::Sender<()>),
}

/// What the store has failed to take.
struct Failed {
    /// The products whose records were not taken. At a cluster, those of others are.
    products: HashSet<Product>,
    /// When to retry the store.
    again: Instant,
    /// How many records it gets at once. With each failure, it is half as many: the store may be
    /// well, and yet never take so many in time.
    at_once: usize,
}

impl Default for Failed {
    fn default() -> Self {
        Self { products: HashSet::new(), again: Instant::now(), at_once: 2 * BATCH_MAX }
    }
}

/// The task that sends records to one store.
pub struct RecorderTask {
    pub(super) store: Store,
    pub(super) receiver: mpsc::Receiver<Message>,
    pub(super) failing: watch::Sender<bool>,
    pub(super) dropped: Counter,
    /// Rate-limits the log lines about records that the store rejects.
    pub(super) refusals: LogRateLimit,
}

impl RecorderTask {
    /// Sends records until the last recorder is dropped.
    ///
    /// # Cancellation
    /// Dropping the future loses the records that the store does not have yet.
    pub async fn run(self, stocks: Arc<Stocks>, backends: Arc<Backends>) {
        // Without this store, no order is executed there, and there is nothing to record.
        let Ok(stock) = stocks.of(self.store) else { return };
        let (store, offset) = (self.store, Mutex::default());
        tokio::select! {
            // The clock is read first, so that the first records have something to go by.
            biased;
            () = clock_offset::watch(stock, (&backends, store), &offset) => {}
            () = self.send(stock, &offset) => {}
        }
    }

    async fn send(mut self, stock: &dyn Stock, offset: &Mutex<Offset>) {
        let mut messages = Vec::with_capacity(BATCH_MAX);
        // What the store does not have yet, and who waits until it has everything.
        let (mut notes, mut waiting) =
            (Vec::<PendingRecord>::new(), Vec::<oneshot::Sender<()>>::new());
        let (mut failed, mut is_open) = (Failed::default(), true);
        while is_open || !notes.is_empty() {
            tokio::select! {
                count = self.receiver.recv_many(&mut messages, BATCH_MAX),
                    if is_open && notes.len() < LATE_MAX => is_open = count > 0,
                () = time::sleep_until(failed.again), if !notes.is_empty() => {}
            }
            self.gather(&mut messages).await;
            let known = notes.len();
            for message in messages.drain(..) {
                match message {
                    Message::Note(note) => notes.push(note),
                    Message::Flush(done) => waiting.push(done),
                }
            }
            compare_clocks(&mut notes[known..], &offset.lock());
            self.deliver(&mut notes, &mut failed, stock).await;
            if notes.is_empty() {
                for done in waiting.drain(..) {
                    // Fails only if the caller of `flush` has gone.
                    done.send(()).ok();
                }
            }
            // While the store fails, callers leave at once, and must not pile up here.
            waiting.retain(|done| !done.is_closed());
        }
    }

    /// Adds the messages that arrive shortly after these, until the batch is full or awaited.
    async fn gather(&mut self, messages: &mut Vec<Message>) {
        let began = Instant::now();
        let is_awaited = |message: &Message| matches!(message, Message::Flush(_));
        let full = if self.store == Store::Redis { BATCH_MAX } else { 4 * BATCH_MAX };
        while (1..full).contains(&messages.len())
            && !messages.iter().any(is_awaited)
            && began.elapsed() < self.gather_time(messages)
        {
            time::sleep(GATHER).await;
            let more = std::iter::from_fn(|| self.receiver.try_recv().ok());
            messages.extend(more.take(BATCH_MAX));
        }
    }

    /// How long to gather a batch that begins with these messages. In a database, each product of a
    /// batch costs about as much as a sale, so batches with many products are written less often.
    fn gather_time(&self, messages: &[Message]) -> Duration {
        if self.store == Store::Redis {
            return GATHER;
        }
        let products = messages.iter().filter_map(|message| match message {
            Message::Note(note) => Some(&note.product),
            Message::Flush(_) => None,
        });
        let others = products.collect::<HashSet<_>>().len().saturating_sub(1);
        (GATHER + 2 * GATHER * others as u32).min(GATHER_MAX)
    }

    /// Sends records, and keeps those that have to be sent again. What the store has taken is not
    /// sent again: copies would take the place of older records.
    async fn deliver(
        &self,
        notes: &mut Vec<PendingRecord>,
        failed: &mut Failed,
        stock: &dyn Stock,
    ) {
        let is_whole = !stock.fails_in_parts();
        let is_due = Instant::now() >= failed.again;
        if is_due {
            failed.products.clear();
        } else if is_whole {
            return;
        }
        // Groups the records by product. The sort is stable: those of each product stay in order.
        notes.sort_by(|one, next| one.product.cmp(&next.product));
        let mut is_left = Vec::with_capacity(notes.len());
        for some in notes.chunk_by(|one, next| is_whole || one.product == next.product) {
            let product = &some[0].product;
            let rest = match failed.products.contains(product) {
                true => some,
                false => self.deliver_once(some, failed.at_once, stock).await,
            };
            if !rest.is_empty() {
                failed.products.insert(product.clone());
            }
            is_left.extend((0..some.len()).map(|number| number >= some.len() - rest.len()));
        }
        let mut is_left = is_left.into_iter();
        notes.retain(|_| is_left.next() == Some(true));
        if notes.is_empty() {
            *failed = Failed::default();
            self.failing.send_replace(false);
        } else if is_due {
            failed.again = Instant::now() + PAUSE;
            failed.at_once = (failed.at_once / 2).max(PIECE_MIN);
        }
    }

    /// Sends records, so many `at_once`, until the store fails. Gives those that have to be sent
    /// again.
    async fn deliver_once<'a>(
        &self,
        mut notes: &'a [PendingRecord],
        at_once: usize,
        stock: &dyn Stock,
    ) -> &'a [PendingRecord] {
        while !notes.is_empty() {
            let (piece, rest) = notes.split_at(at_once.min(notes.len()));
            if self.is_put_off(piece, stock).await {
                break;
            }
            notes = rest;
        }
        notes
    }

    /// Sends records once. Says whether they have to be sent again.
    async fn is_put_off(&self, notes: &[PendingRecord], stock: &dyn Stock) -> bool {
        let Err(error) = stock.record(notes).await else { return false };
        if error.is_transient() {
            tracing::debug!(%error, "could not write the history");
            self.failing.send_replace(true);
            return true;
        }
        self.dropped.increment(notes.len() as u64);
        if let Some(unlogged) = self.refusals.admit() {
            // They are sorted by product. In a batch of several, it is unknown which one the store
            // rejected.
            let ends = notes.first().zip(notes.last());
            let of_one = ends.filter(|(first, last)| first.product == last.product);
            tracing::warn!(
                product = of_one.map(|(note, _)| tracing::field::display(&note.product)),
                %error,
                records = notes.len(),
                unlogged = (unlogged > 0).then_some(unlogged),
                "the data store rejected history records; the history is incomplete until the next \
                 reset"
            );
        }
        false
    }
}

/// Notes in each record how its clock compared to that of the store.
fn compare_clocks(notes: &mut [PendingRecord], offset: &Offset) {
    let now_ns = clock::now_ns();
    for Record { events, store_clock, .. } in notes.iter_mut().map(|note| &mut note.record) {
        let began_ns = events.first().map(Event::began_ns);
        *store_clock = began_ns.and_then(|at_ns| offset.since(at_ns, now_ns));
    }
}
