//! The purchase of `postgres-skip-locked` and `mysql-skip-locked`: it locks the rows of free units,
//! works, and deletes them. Other purchases meanwhile do the same with other units.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::time::Instant;
use tracing::Instrument;

use crate::{
    backends::lacks_unit_table,
    history::recorder::OrderRecorder,
    lock_free::{
        LockFreeStrategy,
        attempts::{AttemptResult, Attempts, work},
    },
    order::{
        Order,
        receipt::{Receipt, failed_at},
        span,
    },
    product::Item,
    shop::{queue_timeout, wait_observer::WaitObserver},
    stock::{
        Stock, WriteOutcome,
        ledger::{ItemResult, Sold},
        sql::{ReadMode, Transaction, client_gone_error, units::Claim},
    },
    strategy::StrategyId,
};
use locklab_locks::{
    clients::sql::SqlClient,
    error::BackendError,
    step::Step,
    wait::{
        self,
        admission::{Admission, Permit},
        pacing,
    },
};

/// A strategy that sells from one row per unit.
pub struct SkipLocked {
    client: Arc<SqlClient>,
    /// Keeps those who wait for a refill from taking the whole pool.
    refills: Admission,
    /// Lets one purchase per product wait for the last units. The holders of those units have
    /// connections too, so more waiters could take the whole pool.
    last_units: Admission,
}

/// How an attempt to claim the units of all items has ended.
enum Claimed {
    /// The transaction holds the units of each item.
    All(Transaction, Vec<Claim>),
    /// The item with this index has enough unsold units, but too few of them are free.
    Short(usize, Claim),
    Rejected(WriteOutcome),
}

#[async_trait]
impl LockFreeStrategy for SkipLocked {
    async fn sell(
        &self,
        order: &Order,
        _: &dyn Stock,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
    ) {
        self.purchase(order, receipt, recorder, None).await;
    }

    fn sell_observed<'a>(
        &'a self,
        order: &'a Order,
        _: &'a dyn Stock,
        receipt: &'a mut Receipt,
        recorder: &'a mut OrderRecorder,
        observer: &'a WaitObserver<'a>,
    ) -> BoxFuture<'a, ()> {
        Box::pin(self.purchase(order, receipt, recorder, Some(observer)))
    }
}

impl SkipLocked {
    /// Sells from the unit rows of this database.
    #[must_use]
    pub fn new(client: Arc<SqlClient>) -> Self {
        let refills = Admission::new(client.pool_size());
        Self { refills, last_units: Admission::with_further(0), client }
    }

    async fn purchase(
        &self,
        order: &Order,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
        observer: Option<&WaitObserver<'_>>,
    ) {
        let until = order.patience.until();
        let attempts = Attempts::begin(receipt, recorder);
        let attempt = || async {
            let result = self.attempt(order, until, &attempts, observer).await;
            attempts.lock().retry_rollback(result)
        };
        let result = wait::retry(&order.patience, &mut order.patience.rng(), attempt).await;
        attempts.into_inner().end(order, result).await;
    }

    async fn attempt(
        &self,
        order: &Order,
        until: Instant,
        attempts: &Mutex<Attempts<'_>>,
        observer: Option<&WaitObserver<'_>>,
    ) -> AttemptResult {
        let faults = &order.faults;
        let paused = faults.paused();
        faults.inject(Step::LockRow).await.map_err(failed_at(Step::LockRow))?;
        let read_mode =
            if faults.skip(Step::LockRow) { ReadMode::Plain } else { ReadMode::ForUpdate };
        faults.inject(Step::Read).await.map_err(failed_at(Step::Read))?;
        let since_ns = attempts.lock().recorder.now();
        attempts.lock().spent += faults.paused() - paused;
        let claimed = self.claim_or_wait(order, until, read_mode, attempts, observer);
        let claimed =
            order.patience.gone.run_until_cancelled(claimed.instrument(span::read())).await;
        let claimed = claimed.ok_or_else(client_gone_error).flatten();
        let (_permit, mut transaction, claims) = match claimed.map_err(failed_at(Step::Read))? {
            Ok(claimed) => claimed,
            Err(rejection) => return Ok(Some((rejection, since_ns))),
        };
        for (item, claim) in claims.iter().enumerate() {
            attempts.lock().record_read(item, &claim.generation, claim.snapshot(), since_ns);
        }
        let _priority = pacing::prioritize();
        let started = Instant::now();
        let sold = async {
            let since_ns = work(order, attempts).await?;
            let strategy = attempts.lock().recorder.strategy;
            let written = async {
                let written = write(&mut transaction, strategy, order, &claims, read_mode).await;
                transaction.end(written).await
            };
            let written = faults.reply(Step::Write, written.instrument(span::write()).await);
            Ok(Some((written.map_err(failed_at(Step::Write))?, since_ns)))
        };
        let sold = sold.await;
        let mut attempts = attempts.lock();
        attempts.spent += started.elapsed();
        attempts.receipt.hold += started.elapsed();
        sold
    }

    /// Claims the units of all items. If too few are free, it gives back what it has, and refills
    /// the pool. If there is nothing to refill it with, it waits for the units of other purchases,
    /// which may still roll back. The inner error says why there is nothing to sell.
    async fn claim_or_wait(
        &self,
        order: &Order,
        until: Instant,
        read_mode: ReadMode,
        attempts: &Mutex<Attempts<'_>>,
        observer: Option<&WaitObserver<'_>>,
    ) -> Result<Result<(Option<Permit>, Transaction, Vec<Claim>), WriteOutcome>, BackendError> {
        if let Some(why) = self.client.refused_migration() {
            let cause = lacks_unit_table(&why).into();
            return Err(BackendError::Unavailable { backend: self.client.name(), cause });
        }
        let mut awaited = Vec::new();
        let mut permit = None;
        // Even without any time to wait, each item gets one refill and one look at its last units.
        let mut free_rounds = 2 * order.items.len();
        loop {
            let (item, claim) = match self
                .claim(order, until, read_mode, &awaited, attempts)
                .await?
            {
                Claimed::All(transaction, claims) => return Ok(Ok((permit, transaction, claims))),
                Claimed::Rejected(rejection) => return Ok(Err(rejection)),
                Claimed::Short(item, claim) => (item, claim),
            };
            if free_rounds == 0 && Instant::now() >= until {
                return Err(queue_timeout::in_product_queue(self.client.name()));
            }
            free_rounds = free_rounds.saturating_sub(1);
            let ordered = &order.items[item];
            if claim.reserve == 0 {
                observer.inspect(|observer| observer.set_contended());
                awaited.push(item);
            }
            if permit.is_none() {
                let admission = if claim.reserve > 0 { &self.refills } else { &self.last_units };
                permit = self.admit(admission, order, ordered, until).await?;
            }
            if claim.reserve > 0 {
                let transaction = Transaction::deferred_until(&self.client, until).await?;
                transaction.refill(&ordered.product, &claim).await?;
                permit = permit.filter(|_| !awaited.is_empty());
            }
        }
    }

    /// Waits for the right to a connection on which to wait for the rows of an item.
    async fn admit(
        &self,
        admission: &Admission,
        order: &Order,
        item: &Item,
        until: Instant,
    ) -> Result<Option<Permit>, BackendError> {
        if !self.client.has_waiter_limit() {
            return Ok(None);
        }
        let permit = admission.admit(vec![item.product.clone()], until, &order.patience.gone);
        permit.await.map(Some).ok_or_else(|| queue_timeout::in_product_queue(self.client.name()))
    }

    /// Claims the units of all items in one transaction, and waits for those of the `awaited` ones.
    async fn claim(
        &self,
        order: &Order,
        until: Instant,
        read_mode: ReadMode,
        awaited: &[usize],
        attempts: &Mutex<Attempts<'_>>,
    ) -> Result<Claimed, BackendError> {
        let mut transaction = Transaction::deferred_until(&self.client, until).await?;
        let mut claims = Vec::with_capacity(order.items.len());
        for (item, ordered) in order.items.iter().enumerate() {
            if item > 0 {
                // Drops the transaction without a rollback: a crash closes the connection.
                order.faults.inject(Step::LockRow).await?;
            }
            let claimed = async {
                if awaited.contains(&item) {
                    transaction.wait_for_units(ordered).await?;
                }
                transaction.claim(ordered, read_mode).await
            };
            let key = order.key.as_ref().filter(|key| key.item == item);
            let is_current = |claim: &Claim| {
                !claim.generation.is_closed()
                    && key.is_none_or(|it| it.generation == claim.generation)
            };
            let rejection = match claimed.await {
                Ok(Some(claim)) if is_current(&claim) && claim.covers(ordered) => {
                    claims.push(claim);
                    continue;
                }
                Ok(Some(claim)) if is_current(&claim) => {
                    let stock = transaction.give_up_and_count(&ordered.product).await?;
                    if stock >= i64::from(ordered.quantity) {
                        return Ok(Claimed::Short(item, claim));
                    }
                    attempts.lock().recorder.learn(item, &claim.generation);
                    return Ok(Claimed::Rejected(WriteOutcome::SoldOut { item, stock }));
                }
                Ok(Some(_)) => Ok(WriteOutcome::Reset),
                Ok(None) => Ok(WriteOutcome::Absent { item }),
                Err(error) => Err(error),
            };
            transaction.give_up().await;
            return rejection.map(Claimed::Rejected);
        }
        Ok(Claimed::All(transaction, claims))
    }
}

/// Sells the claimed units, and stores the result. The caller commits if they were sold.
async fn write(
    transaction: &mut Transaction,
    strategy: StrategyId,
    order: &Order,
    claims: &[Claim],
    read_mode: ReadMode,
) -> Result<WriteOutcome, BackendError> {
    let mut sales = Vec::with_capacity(claims.len());
    for (Item { product, .. }, claim) in order.items.iter().zip(claims) {
        let sale = match read_mode {
            ReadMode::ForUpdate => claim.sale(),
            ReadMode::Plain => transaction.sale_without_lock(product, claim).await?,
        };
        if !transaction.sell_units(&order.id, product, claim, &sale).await? {
            return Ok(WriteOutcome::Reset);
        }
        transaction.record_lost_update(strategy, product, &sale).await?;
        sales.push(sale);
    }
    let line = |sale: &Sold| ItemResult {
        stock_before: Some(sale.read),
        stock_after: Some(sale.stock),
        fencing_token: None,
    };
    let lines = sales.iter().map(line).collect();
    // The key's row is the only one that two purchases with the same key both lock.
    transaction.sold(order.key.as_ref(), sales, lines).await
}
