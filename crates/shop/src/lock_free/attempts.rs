//! Retry bookkeeping for purchases that restart after a conflict: those of `optimistic` and of the
//! SQL row strategies.

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};
use tracing::Instrument;

use crate::{
    history::{EventKind, recorder::OrderRecorder},
    lock_free::note_sales,
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
        span,
    },
    stock::{
        WriteOutcome,
        ledger::{Generation, StockSnapshot},
    },
};
use locklab_locks::{error::BackendError, step::Step, wait::RetryOutcome};

/// The result of an attempt: the write's outcome, and when it was sent. `None` on a conflict.
pub type AttemptResult = Result<Option<(WriteOutcome, u64)>, Failure>;

/// What a purchase has read and done in all its attempts.
pub struct Attempts<'a> {
    pub receipt: &'a mut Receipt,
    pub recorder: &'a mut OrderRecorder,
    /// When the first attempt began.
    started: Instant,
    /// Time spent working, which excludes waiting for others and retry delays.
    pub spent: Duration,
    /// Why the database rolled back the last attempt, if it did.
    rollback: Option<Failure>,
}

impl<'a> Attempts<'a> {
    /// The attempts of a purchase that begins now.
    pub fn begin(receipt: &'a mut Receipt, recorder: &'a mut OrderRecorder) -> Mutex<Self> {
        let started = Instant::now();
        let spent = Duration::ZERO;
        Mutex::new(Self { receipt, recorder, started, spent, rollback: None })
    }

    /// Records what was read of an item.
    pub fn record_read(
        &mut self,
        item: usize,
        generation: &Generation,
        snapshot: StockSnapshot,
        since_ns: u64,
    ) {
        let StockSnapshot { stock, sold } = snapshot;
        self.recorder.learn(item, generation);
        self.recorder.note(item, EventKind::Read { since_ns, stock, sold });
        self.receipt.lines[item].stock_before = Some(stock);
    }

    /// Turns an attempt that the database has rolled back into a conflict, which is retried.
    pub fn retry_rollback(&mut self, result: AttemptResult) -> AttemptResult {
        self.rollback = None;
        match result {
            Err(rollback @ Failure::Backend { error: BackendError::Undone { .. }, .. }) => {
                self.receipt.has_deadlocked |= rollback.is_deadlock();
                self.rollback = Some(rollback);
                Ok(None)
            }
            result => result,
        }
    }

    /// Records the outcome on the receipt.
    pub async fn end(self, order: &Order, result: RetryOutcome<(WriteOutcome, u64), Failure>) {
        let Self { receipt, recorder, started, spent, rollback } = self;
        receipt.retries = result.retries;
        receipt.wait = started.elapsed().saturating_sub(spent);
        match result.result {
            Ok(Some((written, since_ns))) => {
                receipt.settle(written, order);
                note_sales(receipt, recorder, since_ns);
            }
            Ok(None) => receipt.fail(rollback.unwrap_or(Failure::Conflict)),
            Err(failure) => return receipt.fail(failure),
        }
        if let Err(crash) = order.faults.inject(Step::AfterWrite).await {
            receipt.fail(failed_at(Step::AfterWrite)(crash));
        }
    }
}

/// Does the work between read and write. Returns the time at which the write begins.
pub async fn work(order: &Order, attempts: &Mutex<Attempts<'_>>) -> Result<u64, Failure> {
    let faults = &order.faults;
    faults.inject(Step::Work).await.map_err(failed_at(Step::Work))?;
    let started = Instant::now();
    Receipt::work(order.delay).instrument(span::work()).await;
    attempts.lock().receipt.work += started.elapsed();
    faults.inject(Step::BeforeWrite).await.map_err(failed_at(Step::BeforeWrite))?;
    faults.inject(Step::Write).await.map_err(failed_at(Step::Write))?;
    Ok(attempts.lock().recorder.now())
}
