//! Records the events of purchases and sends them to the store, where they are merged with those of
//! all servers that share it, and outlive the servers.
//!
//! Recording never blocks a purchase. Records go into a bounded queue, and a background task sends
//! them in batches. If the queue is full, records are dropped and counted.

use std::sync::Arc;

use futures_util::future::join_all;
use metrics::Counter;
use strum::VariantArray;
use tokio::{
    sync::{mpsc, oneshot, watch},
    time::Instant,
};

use crate::{
    history::{
        Event, EventKind, Record,
        collisions::GenerationHash,
        lease::{MISTAKE_SEPARATOR, UNKNOWN},
        writer::{Message, RecorderTask},
    },
    measure::{clock, proc},
    metrics::definitions::HISTORY_DROPPED,
    mistake::Mistake,
    order::{Order, lease_owners::LeaseOwners, log::LogRateLimit},
    product::Product,
    run_id::RunId,
    stock::{PendingRecord, ledger::Generation},
    strategy::{StrategyId, server::Store},
};
use locklab_locks::{
    lease::suspension::Suspension, metrics::Registry, step::Step, token::OwnerToken,
    wait::RetryPolicy,
};

/// How many records may wait to be sent to one store.
const QUEUE_MAX: usize = 16_384;
/// How many digits of an owner id are recorded: enough to know leases by, too few to release one.
const TOKEN_DIGITS: usize = 12;

/// Passes records to the tasks that send them. Cheap to clone.
#[derive(Clone)]
pub struct Recorder(Arc<RecorderInner>);

struct RecorderInner {
    /// One for each store; none if nothing is to be recorded.
    queues: Vec<StoreQueue>,
    identity: ProcessIdentity,
    owners: LeaseOwners,
    dropped: Counter,
}

/// The queue to the task of one store.
struct StoreQueue {
    store: Store,
    sender: mpsc::Sender<Message>,
    /// Whether the store has failed to take the last records.
    failing: watch::Receiver<bool>,
}

/// This process and its clock, as records name them. The names are never freed, because every
/// record has them, and a process has one recorder.
struct ProcessIdentity {
    server: &'static str,
    clock: &'static str,
    /// One instant by two clocks: tokio's, and the machine's monotonic clock.
    started: Instant,
    started_ns: u64,
    suspension: Suspension,
    /// For how long the machine had been suspended by then. Tokio's clock does not count that time.
    suspended_ns: u64,
}

impl ProcessIdentity {
    fn new() -> Self {
        // Records name the clock of their times. All processes of a machine have one clock until it
        // restarts, and Linux has an id for that. Without this id, times cannot be compared with
        // those of other processes, so the clock gets a random name.
        let boot = proc::boot_id().unwrap_or_default();
        let clock: String = match &boot[..] {
            "" => format!("{:08x}", rand::random::<u32>()),
            boot => boot.chars().take(8).collect(),
        };
        let suspension = Suspension::default();
        Self {
            server: format!("{}-{:04x}", std::process::id(), rand::random::<u16>()).leak(),
            clock: clock.leak(),
            started: Instant::now(),
            started_ns: clock::now_ns(),
            suspended_ns: suspension.total_ns(),
            suspension,
        }
    }
}

/// Makes a recorder, and a task for each store: if one store fails, the others still get their
/// records. With `recording` false, nothing is recorded.
#[must_use]
pub fn channel(recording: bool, registry: &Registry) -> (Recorder, Vec<RecorderTask>) {
    let dropped = HISTORY_DROPPED.counter(registry, &[]);
    let queue = |&store: &Store| {
        let (sender, receiver) = mpsc::channel(QUEUE_MAX);
        let (failing, is_failing) = watch::channel(false);
        let dropped = dropped.clone();
        let error_log_limit = LogRateLimit::per_minute();
        let task = RecorderTask { store, receiver, failing, dropped, error_log_limit };
        (StoreQueue { store, sender, failing: is_failing }, task)
    };
    let stores = if recording { Store::VARIANTS } else { &[] };
    let (queues, tasks) = stores.iter().map(queue).unzip();
    let identity = ProcessIdentity::new();
    let owners = LeaseOwners::default();
    (Recorder(Arc::new(RecorderInner { queues, identity, owners, dropped })), tasks)
}

impl Recorder {
    /// Begins the record of an order.
    #[must_use]
    pub fn start(&self, order: &Order) -> OrderRecorder {
        let products = order.items.iter().map(|item| &item.product);
        let mut recorder = self.attach(order.strategy, &order.id, order.run_id.clone(), products);
        recorder.progress = Progress::of(order.items.len());
        (recorder.store, recorder.releases_on_drop) = (order.store(), true);
        recorder.retry = Some(order.patience.policy).filter(|it| *it != RetryPolicy::None);
        recorder.mistake = order.mistake;
        recorder.skips_row_lock = order.faults.skips(Step::LockRow);
        for (index, item) in order.items.iter().enumerate() {
            recorder.note(index, EventKind::Invoke { quantity: item.quantity });
        }
        recorder
    }

    /// Begins a further record of an order that another process has begun, for these products.
    pub(crate) fn attach<'a>(
        &self,
        strategy: StrategyId,
        order_id: &OwnerToken,
        run_id: Option<RunId>,
        products: impl IntoIterator<Item = &'a Product>,
    ) -> OrderRecorder {
        let item_log = |product: &Product| ItemLog {
            product: product.clone(),
            generation: None,
            events: Vec::with_capacity(8),
            holds_lock: false,
            follows_collision: false,
        };
        // Nothing is recorded without a store.
        let item_logs = match self.0.queues.is_empty() {
            true => Vec::new(),
            false => products.into_iter().map(item_log).collect(),
        };
        OrderRecorder {
            recorder: self.clone(),
            order_id: order_id.clone(),
            strategy,
            run_id,
            retry: None,
            mistake: None,
            skips_row_lock: false,
            contended: None,
            store: strategy.definition().store,
            item_logs,
            releases_on_drop: false,
            progress: Progress::default(),
        }
    }

    /// The name of the clock of this machine, as records have it.
    #[must_use]
    pub fn clock(&self) -> &'static str {
        self.0.identity.clock
    }

    /// The orders that hold leases now.
    #[must_use]
    pub fn lease_owners(&self) -> &LeaseOwners {
        &self.0.owners
    }

    /// Converts an instant to the machine's monotonic clock, in nanoseconds.
    #[must_use]
    pub fn ns(&self, instant: Instant) -> u64 {
        let ProcessIdentity { started, started_ns, suspension, suspended_ns, .. } =
            &self.0.identity;
        let started_ns = started_ns + suspension.since(*suspended_ns).as_nanos() as u64;
        started_ns.saturating_add_signed(match instant.checked_duration_since(*started) {
            Some(later) => later.as_nanos() as i64,
            None => -(started.duration_since(instant).as_nanos() as i64),
        })
    }

    fn send(&self, note: PendingRecord) {
        let Some(queue) = self.queue(note.store) else { return };
        if queue.sender.try_send(Message::Append(note)).is_err() {
            self.0.dropped.increment(1);
        }
    }

    fn queue(&self, store: Store) -> Option<&StoreQueue> {
        self.0.queues.iter().find(|queue| queue.store == store)
    }

    /// Waits until the store has everything that was recorded before this call. Returns early if
    /// the store fails, and then says false.
    pub async fn flush(&self, store: Store) -> bool {
        let Some(StoreQueue { sender, failing, .. }) = self.queue(store) else { return true };
        let (done, flushed) = oneshot::channel();
        let flushed = async {
            if sender.send(Message::Flush(done)).await.is_ok() {
                flushed.await.ok();
            }
        };
        let mut failing = failing.clone();
        tokio::select! {
            biased;
            () = flushed => true,
            Ok(_) = failing.wait_for(|failing| *failing) => false,
        }
    }

    /// Waits until every store that does not fail has what was recorded before this call.
    pub async fn flush_all(&self) {
        join_all(self.0.queues.iter().map(|queue| self.flush(queue.store))).await;
    }
}

/// The record of one order, while the order is in flight.
///
/// Dropping it sends what was recorded. If the record has no end, the order's outcome is unknown.
pub struct OrderRecorder {
    recorder: Recorder,
    order_id: OwnerToken,
    pub(crate) strategy: StrategyId,
    run_id: Option<RunId>,
    retry: Option<RetryPolicy>,
    mistake: Option<Mistake>,
    skips_row_lock: bool,
    contended: Option<bool>,
    store: Store,
    /// One for each item; none if nothing is recorded.
    item_logs: Vec<ItemLog>,
    /// Whether a drop without an end means that its leases go to the release task.
    releases_on_drop: bool,
    pub(crate) progress: Progress,
}

/// What is known of an order even if nothing is recorded.
#[derive(Default)]
pub(crate) struct Progress {
    pub began_ns: u64,
    pub written_ns: Option<u64>,
    /// How often it has read its first item.
    pub reads: u32,
    first_generation: Option<GenerationHash>,
    /// Those of a cart's further items. An order of one item allocates nothing for them.
    further_generations: Box<[Option<GenerationHash>]>,
}

impl Progress {
    fn of(items: usize) -> Self {
        Self { further_generations: vec![None; items.saturating_sub(1)].into(), ..Self::default() }
    }

    /// The generation of an item's product, once the order has learned it.
    pub(crate) fn generation(&mut self, item: usize) -> Option<&mut Option<GenerationHash>> {
        match item.checked_sub(1) {
            None => Some(&mut self.first_generation),
            Some(further) => self.further_generations.get_mut(further),
        }
    }
}

struct ItemLog {
    product: Product,
    generation: Option<Generation>,
    events: Vec<Event>,
    /// Whether a lease was granted and has not been released yet.
    holds_lock: bool,
    follows_collision: bool,
}

impl OrderRecorder {
    /// Converts an instant to the machine's monotonic clock, in nanoseconds.
    #[must_use]
    pub fn ns(&self, instant: Instant) -> u64 {
        self.recorder.ns(instant)
    }

    /// The time now, by the machine's monotonic clock, in nanoseconds.
    #[must_use]
    pub fn now(&self) -> u64 {
        self.ns(Instant::now())
    }

    /// The first digits of an owner id, which are all that is recorded of it.
    #[must_use]
    pub fn token(token: &OwnerToken) -> String {
        token.as_str()[..TOKEN_DIGITS].to_owned()
    }

    /// Notes the generation of an item's product, once the order has learned it. What it did with
    /// the product before a reset is in no history.
    pub fn learn(&mut self, item: usize, generation: &Generation) {
        if let Some(known) = self.progress.generation(item)
            && known.replace(generation.into()).is_some_and(|old| Some(old) != *known)
        {
            self.progress.reads = 0;
        }
        if let Some(item_log) = self.item_logs.get_mut(item)
            && item_log.generation.as_ref() != Some(generation)
            && item_log.generation.replace(generation.clone()).is_some()
        {
            item_log.events.retain(|event| matches!(event.kind, EventKind::Invoke { .. }));
        }
    }

    /// Records that something has just happened to an item.
    pub fn note(&mut self, item: usize, kind: EventKind) {
        let at_ns = self.now();
        match kind {
            EventKind::Invoke { .. } => self.progress.began_ns = at_ns,
            EventKind::Read { .. } if item == 0 => self.progress.reads += 1,
            EventKind::Written { .. } => self.progress.written_ns = Some(at_ns),
            _ => {}
        }
        if let Some(item_log) = self.item_logs.get_mut(item) {
            match kind {
                EventKind::Granted { .. } => item_log.holds_lock = true,
                EventKind::Released { .. } => item_log.holds_lock = false,
                _ => {}
            }
            item_log.events.push(Event { at_ns, kind });
        }
    }

    /// Adds a mistake to the grant that was just recorded for each item.
    pub(crate) fn note_mistake(&mut self, mistake: Mistake) {
        for event in self.item_logs.iter_mut().filter_map(|log| log.events.last_mut()) {
            if let EventKind::Granted { token, fencing_token, exclusive, .. } = &mut event.kind {
                token.push(MISTAKE_SEPARATOR);
                token.push_str(mistake.name());
                if mistake == Mistake::WrongKey {
                    // A history is about a product, and a buyer's lock promises nothing for it.
                    *exclusive = false;
                    *fencing_token = None;
                }
            }
        }
    }

    /// Records whether the order has found a lock held, or has waited behind another.
    pub(crate) fn note_contention(&mut self, is_contended: bool) {
        self.contended = self.strategy.definition().has_waiters().then_some(is_contended);
    }

    /// Records that purchases of an item's product have collided while there was stock.
    pub(crate) fn note_collision(&mut self, item: usize) {
        if let Some(item_log) = self.item_logs.get_mut(item) {
            item_log.follows_collision = true;
        }
    }

    /// Records how the order ended, and sends the record.
    pub fn end(mut self, kind: &EventKind) {
        self.releases_on_drop = false;
        for item in 0..self.item_logs.len() {
            self.note(item, kind.clone());
        }
    }

    /// Sends what was recorded so far, in case the process dies during a long order.
    pub fn flush(&mut self) {
        let ProcessIdentity { server, clock, .. } = self.recorder.0.identity;
        for item_log in &mut self.item_logs {
            // During a reset, a product has no history that this could belong to.
            let is_closed = item_log.generation.as_ref().is_some_and(Generation::is_closed);
            if item_log.events.is_empty() || is_closed {
                continue;
            }
            let record = Record {
                order_id: self.order_id.as_str().to_owned(),
                server: server.into(),
                clock: clock.into(),
                // The task that sends it knows.
                store_clock: None,
                lock: self.strategy.name().into(),
                run_id: self.run_id.clone(),
                retry: self.retry,
                mistake: self.mistake,
                skips_row_lock: self.skips_row_lock,
                contended: self.contended,
                follows_collision: item_log.follows_collision,
                events: std::mem::take(&mut item_log.events),
            };
            let product = item_log.product.clone();
            let generation = item_log.generation.clone();
            self.recorder.send(PendingRecord { store: self.store, product, generation, record });
        }
    }
}

impl Drop for OrderRecorder {
    fn drop(&mut self) {
        for item in 0..self.item_logs.len() {
            if self.releases_on_drop && self.item_logs[item].holds_lock {
                // The release task will end the lease at some time from now on.
                let since_ns = self.now();
                let how = UNKNOWN.to_owned();
                self.note(item, EventKind::Released { since_ns, until_ns: None, how });
            }
        }
        self.flush();
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::Duration;

    use super::*;
    use crate::{metrics::exporter::Exporter, order::Order, strategy::StrategyId};

    /// The clocks of stores and of other processes go on meanwhile, and leases run out.
    #[test]
    fn timestamps_include_suspend_time() {
        let (mut recorder, _) = channel(true, Exporter::default().registry());
        let machine = Suspension::simulated();
        let identity = &mut Arc::get_mut(&mut recorder.0).unwrap().identity;
        (identity.suspension, identity.suspended_ns) = (machine.clone(), 0);
        let now = Instant::now();
        let hour = Duration::from_secs(3_600);
        let before_ns = recorder.ns(now);
        machine.suspend(hour);
        assert_eq!(recorder.ns(now) - before_ns, hour.as_nanos() as u64);
    }

    /// The locks of before a reset overlap with nothing that came after.
    #[test]
    fn events_before_a_reset_are_dropped() {
        let order = Order::of(StrategyId::Safe, Product::default());
        let (recorder, mut tasks) = channel(true, Exporter::default().registry());
        let mut order_recorder = recorder.start(&order);
        for generation in ["before", "after"] {
            order_recorder.learn(0, &Generation(generation.to_owned()));
            order_recorder.note(0, EventKind::Read { since_ns: 0, stock: 1, sold: 0 });
        }
        drop(order_recorder);
        let task = tasks.iter_mut().find(|task| task.store == order.store()).unwrap();
        let Ok(Message::Append(note)) = task.receiver.try_recv() else { panic!("no record") };
        let kinds = note.record.events.iter().map(|event| <&str>::from(&event.kind));
        assert_eq!(kinds.collect::<Vec<_>>(), ["invoke", "read"]);
    }

    /// An order that crashed has an end, but does not release its lease. If it was dropped, the
    /// release task does.
    #[test]
    fn only_a_dropped_order_records_a_release() {
        let order = Order::of(StrategyId::Safe, Product::default());
        let crashed = EventKind::Unknown { step: Step::Work };
        for (end, last) in [(Some(crashed), "unknown"), (None, "released")] {
            let (recorder, mut tasks) = channel(true, Exporter::default().registry());
            let mut order_recorder = recorder.start(&order);
            let token = OrderRecorder::token(&order.id);
            let fencing_token = None;
            let until_ns = None;
            let exclusive = true;
            order_recorder.note(
                0,
                EventKind::Granted { since_ns: 0, token, fencing_token, until_ns, exclusive },
            );
            match end {
                Some(end) => order_recorder.end(&end),
                None => drop(order_recorder),
            }
            let task = tasks.iter_mut().find(|task| task.store == order.store()).unwrap();
            let Ok(Message::Append(note)) = task.receiver.try_recv() else { panic!("no record") };
            let kinds = note.record.events.iter().map(|event| <&str>::from(&event.kind));
            assert_eq!(kinds.collect::<Vec<_>>(), ["invoke", "granted", last]);
        }
    }
}
