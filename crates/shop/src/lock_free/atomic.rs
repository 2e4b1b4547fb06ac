//! `atomic`: one atomic script checks and decrements the stock. Where that is enough, use no lock.
//!
//! - Algorithm: one script checks the stock, reduces it and counts the sale. The work follows the
//!   sale.
//! - Guarantees: never oversells, for as long as Redis keeps the sales that it has confirmed.
//! - Does not guarantee: anything across a failover to a replica that has not replicated a sale;
//!   that a sale whose reply was lost did not happen; fairness.
//! - Clock: none.
//! - Cancellation: nothing is held. A sale that has been sent is not recalled.
//! - Commands sent: EVALSHA (after NOSCRIPT: SCRIPT LOAD, then EVALSHA).

use async_trait::async_trait;
use parking_lot::Mutex;
use tokio::time::Instant;
use tracing::Instrument;

use crate::{
    history::recorder::OrderRecorder,
    lock_free::{LockFreeStrategy, note_sales},
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
        span,
    },
    outcome::Outcome,
    stock::Stock,
};
use locklab_locks::{error::BackendError, lock::WaitLimit, step::Step, wait};

/// Takes the units of an order from any store, in one step.
pub struct Atomic;

#[async_trait]
impl LockFreeStrategy for Atomic {
    async fn sell(
        &self,
        order: &Order,
        stock: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    ) {
        if let Err(failure) = sell(order, stock, receipt, recorder).await {
            receipt.fail(failure);
        }
    }
}

async fn sell(
    order: &Order,
    stock: &dyn Stock,
    receipt: &mut Receipt,
    recorder: &mut OrderRecorder,
) -> Result<(), Failure> {
    let faults = &order.faults;
    faults.inject(Step::Take).await.map_err(failed_at(Step::Take))?;
    let since_ns = recorder.now();
    let patience = &order.patience;
    let limit = WaitLimit { until: patience.until(), gone: &patience.gone };
    let rollback = Mutex::new(None);
    let take = || async {
        match stock.take_within(limit, &order.id, &order.items, order.key.as_ref()).await {
            Err(error @ BackendError::Undone { .. }) => {
                *rollback.lock() = Some(error);
                Ok(None)
            }
            taken => taken.map(Some),
        }
    };
    let taken = wait::retry(patience, &mut patience.rng(), take).instrument(span::take()).await;
    receipt.retries = taken.retries;
    receipt.has_deadlocked |= rollback.lock().as_ref().is_some_and(BackendError::is_deadlock);
    let Some(taken) = faults.reply(Step::Take, taken.result).map_err(failed_at(Step::Take))? else {
        return Err(rollback.into_inner().map_or(Failure::Conflict, failed_at(Step::Take)));
    };
    receipt.settle(taken, order);
    note_sales(receipt, recorder, since_ns);
    faults.inject(Step::AfterTake).await.map_err(failed_at(Step::AfterTake))?;
    if receipt.outcome == Outcome::Sold {
        faults.inject(Step::Work).await.map_err(failed_at(Step::Work))?;
        let started = Instant::now();
        Receipt::work(order.delay).instrument(span::work()).await;
        receipt.work = started.elapsed();
    }
    Ok(())
}
