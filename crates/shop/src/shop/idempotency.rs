//! Idempotent purchases: an order with an idempotency key takes effect once, however often it is
//! retried.

use std::pin::pin;

use futures_util::future::BoxFuture;
use tokio::time::{self, Duration, Instant};

use super::Shop;
use crate::{
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
    },
    outcome::Outcome,
    product::Item,
    stock::{
        Stock,
        idempotency::{
            ANSWER_TTL, IdempotencyKey, IdempotencyRecord, IdempotencyState, StoredResult,
        },
    },
    strategy::Family,
};
use locklab_locks::{
    error::BackendError,
    step::Step,
    token::OwnerToken,
    wait::{RetryOptions, RetryPolicy, pacing, stopwatch::Wait},
};

/// The initial backoff for polling whether another request has finished the same order. It doubles
/// each time, up to [`BACKOFF_MAX`].
const BACKOFF_MIN: Duration = Duration::from_millis(5);
/// The maximum delay.
const BACKOFF_MAX: Duration = Duration::from_millis(100);

impl Shop {
    /// Executes an order, or replays the stored result of an earlier order with the same key. If
    /// that order is still in flight, waits for its result, up to this order's wait timeout.
    ///
    /// An order that got no result because a backend failed may be retried. If the first order did
    /// sell, the second gets its result, and sells nothing.
    ///
    /// # Cancellation
    /// Dropping the future passes a lease that may be held to the release task, which releases it.
    /// A write that has been sent is not recalled. Requests with the same key see the order as in
    /// flight until its maximum duration has passed.
    pub fn purchase_idempotent<'a>(
        &'a self,
        order: &'a mut Order,
        name: IdempotencyKey,
    ) -> BoxFuture<'a, Receipt> {
        Box::pin(async move {
            let Ok(stock) = self.stock(order.store()) else { return self.purchase(order).await };
            let mut account = self.accounts.open(order);
            let (receipt, is_contended) =
                account.stopwatch.measure(pin!(self.sell_once(stock, order, name))).await;
            self.complete(order, receipt, &mut account, is_contended)
        })
    }

    /// Returns the receipt, and whether the purchase was contended.
    async fn sell_once(
        &self,
        stock: &dyn Stock,
        order: &mut Order,
        name: IdempotencyKey,
    ) -> (Receipt, bool) {
        let started = Instant::now();
        let ttl = ANSWER_TTL.min(self.keep);
        let mut is_contended = false;
        let mut receipt = match begin(stock, order, name, ttl).await {
            Ok((key, None)) => {
                order.key = Some(key);
                // One deadline covers the wait for the original, and that for the lock.
                let wait = order.patience.wait;
                order.patience.wait = wait.saturating_sub(started.elapsed());
                let observer = self.observer(order);
                let receipt = self.sell(order, &observer).await;
                is_contended = observer.is_contended();
                drop(observer);
                // The run of a purchase goes by the parameters that the client sent.
                order.patience.wait = wait;
                receipt
            }
            Ok((key, Some(result))) => {
                let mut receipt = Receipt::blank(order.items.len());
                receipt.repeat(result, Some(&key));
                receipt
            }
            Err(failure) => {
                let mut receipt = Receipt::blank(order.items.len());
                receipt.fail(failure);
                receipt
            }
        };
        let _priority = pacing::prioritize();
        if let Some(key) = &order.key
            && let Err(error) = end(stock, key, &mut receipt, &order.patience).await
        {
            tracing::debug!(%error, "could not store the idempotent response");
            receipt.fail(match error {
                // As in `begin`: an earlier request with this key may be selling right now.
                BackendError::Contended { .. } | BackendError::Undone { .. } => Failure::KeyInUse,
                error => failed_at(Step::Write)(error),
            });
        }
        (receipt, is_contended)
    }
}

/// Marks the order as in flight in the store. Returns its idempotency record, and the stored result
/// if there is one.
async fn begin(
    stock: &dyn Stock,
    order: &Order,
    name: IdempotencyKey,
    ttl: Duration,
) -> Result<(IdempotencyRecord, Option<StoredResult>), Failure> {
    let by_name = |(_, item): &(usize, &Item)| item.product.clone();
    let first = order.items.iter().enumerate().min_by_key(by_name);
    let Some((item, Item { product, .. })) = first else {
        return Err(Failure::Conflict);
    };
    let deadline = Instant::now() + order.patience.wait;
    let mut backoff = BACKOFF_MIN;
    let generation = loop {
        match stock.generation(product).await {
            // Others have all connections, and "busy" would say that nothing was sold: but an
            // earlier request may have sold the order.
            Err(BackendError::Contended { .. } | BackendError::Undone { .. }) => {
                back_off(order, deadline, &mut backoff).await?;
            }
            generation => break generation.map_err(failed_at(Step::Read))?,
        }
    };
    let generation = generation.ok_or_else(|| Failure::Absent(product.clone()))?;
    if generation.is_closed() {
        // Results are keyed by generation, and all products that are being reset have this one.
        return Err(Failure::Reset);
    }
    let key = IdempotencyRecord {
        name,
        item,
        product: product.clone(),
        generation,
        claim: OwnerToken::random(),
        order: order.fingerprint(),
        order_id: order.id.clone(),
        ttl,
    };
    loop {
        let state = stock.begin(&key, duration_max(order)).await;
        if state.is_err() {
            // The order may have been announced although the reply was lost. The announcement is
            // taken back, so that it does not keep others from trying; this fails if the store is
            // down.
            stock.abandon(&key).await.ok();
        }
        let state = match state {
            // Another transaction conflicted, so it is not known yet whether the order has a stored
            // result.
            Err(BackendError::Contended { .. } | BackendError::Undone { .. }) => {
                IdempotencyState::UnderWay
            }
            state => state.map_err(failed_at(Step::Read))?,
        };
        match state {
            IdempotencyState::First => return Ok((key, None)),
            IdempotencyState::Answered(result) if key.is_answered_by(&result) => {
                return Ok((key, Some(result)));
            }
            IdempotencyState::Answered(result) => return Err(Failure::KeyReused(result.order)),
            IdempotencyState::UnderWay => {}
        }
        back_off(order, deadline, &mut backoff).await?;
    }
}

/// Sleeps before polling the store again for a stored result. Fails when the caller stops waiting.
async fn back_off(order: &Order, deadline: Instant, backoff: &mut Duration) -> Result<(), Failure> {
    let remaining = deadline.saturating_duration_since(Instant::now());
    let sleep = Wait::Retry.label(time::sleep(remaining.min(*backoff)));
    let sleep = order.patience.gone.run_until_cancelled(sleep);
    if remaining.is_zero() || sleep.await.is_none() {
        return Err(Failure::KeyInUse);
    }
    *backoff = (*backoff * 2).min(BACKOFF_MAX);
    Ok(())
}

/// The longest time that the order may take, from its own limits.
fn duration_max(order: &Order) -> Duration {
    let retry_options = &order.patience;
    // Strategies without a lock may wait too: for a row, or in the queue.
    let waits = retry_options.policy != RetryPolicy::None
        || order.strategy.definition().family() == Family::LockFree;
    let wait = if waits { retry_options.wait } else { Duration::ZERO };
    wait + order.delay + order.ttl
}

/// Stores the result. If another was stored first, the receipt takes that one.
async fn end(
    stock: &dyn Stock,
    key: &IdempotencyRecord,
    receipt: &mut Receipt,
    retry_options: &RetryOptions,
) -> Result<(), BackendError> {
    let is_key_reused = matches!(receipt.failure, Some(Failure::KeyReused(_)));
    if receipt.has_crashed()
        || receipt.repeated
        || receipt.outcome == Outcome::Sold
        || is_key_reused
    {
        // A crashed order cannot store a result; a sale's result was stored with the sale; and
        // another order may have used the key meanwhile.
        return Ok(());
    }
    // Then the outcome only says that the wait ended, and the client will retry.
    let has_timed_out = matches!(receipt.outcome, Outcome::Busy | Outcome::Conflict);
    let is_client_gone = has_timed_out && retry_options.gone.is_cancelled();
    let is_full = matches!(receipt.failure, Some(Failure::QueueFull(_)));
    if !receipt.outcome.is_decided() || is_client_gone || is_full {
        // If the store is down, this fails too. Then the in-flight marker expires.
        stock.abandon(key).await.ok();
        return Ok(());
    }
    let result = StoredResult {
        order: key.order.clone(),
        outcome: receipt.outcome,
        reset: matches!(receipt.failure, Some(Failure::Reset)),
        order_id: None,
        lines: receipt.lines.clone(),
    };
    let stored = stock.conclude(key, result.clone()).await?;
    if stored != result {
        receipt.repeat(stored, Some(key));
    }
    Ok(())
}
