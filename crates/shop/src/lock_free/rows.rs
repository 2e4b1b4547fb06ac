//! The shared SQL transaction logic of the strategies that read a product's row, work, and write
//! it. They differ in what guards the row in between: see [`Guard`].

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use parking_lot::Mutex;
use tokio::time::Instant;
use tracing::Instrument;

use crate::{
    history::recorder::OrderRecorder,
    lock_free::{
        LockFreeStrategy,
        attempts::{AttemptResult, Attempts, work},
    },
    order::{
        Order,
        receipt::{Failure, Receipt, failed_at},
        span,
    },
    shop::{contention::Waiting, queue_timeout, wait_observer::WaitObserver},
    stock::{
        Stock, WriteOutcome,
        ledger::{ItemResult, Sold, StockSnapshot},
        sql::{
            Change, ProductRow, ReadMode, Selling, Transaction, client_gone_error, look,
            sell_and_commit,
        },
    },
    strategy::StrategyId,
};
use locklab_locks::{
    clients::sql::{Isolation, SqlClient},
    error::BackendError,
    step::Step,
    wait::{
        self,
        admission::{Admission, Permit},
        pacing,
    },
};

/// What keeps a purchase from overwriting the sale of another.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guard {
    /// The rows stay locked from the read to the commit.
    RowLock,
    /// The write requires the version that was read.
    Version,
    /// The read and the write share a SERIALIZABLE transaction.
    Serializable,
}

/// A strategy that sells from database rows.
pub struct Rows {
    client: Arc<SqlClient>,
    guard: Guard,
    /// Keeps the waiters for one row from taking the whole pool.
    admission: Admission,
}

#[async_trait]
impl LockFreeStrategy for Rows {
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
        Box::pin(async move {
            let observer = order.strategy.definition().has_waiters().then_some(observer);
            self.purchase(order, receipt, recorder, observer).await;
            if let Some(observer) = observer {
                observer.record_retries(receipt.retries);
            }
        })
    }
}

impl Rows {
    /// Sells from the rows of this database.
    #[must_use]
    pub fn new(client: Arc<SqlClient>, guard: Guard) -> Self {
        Self { admission: Admission::new(client.pool_size()), client, guard }
    }

    async fn purchase(
        &self,
        order: &Order,
        receipt: &mut Receipt,
        recorder: &mut OrderRecorder,
        observer: Option<&WaitObserver<'_>>,
    ) {
        let until = Instant::now() + order.patience.wait;
        let attempts = Attempts::begin(receipt, recorder);
        let attempt = || async {
            let result = self.attempt(order, until, &attempts, observer).await;
            attempts.lock().retry_rollback(result)
        };
        let result = wait::retry(&order.patience, &mut order.patience.rng(), attempt).await;
        attempts.into_inner().end(order, result).await;
    }

    /// Makes one attempt. Returns the write's outcome and when it was sent, or `None` on a
    /// conflict.
    async fn attempt(
        &self,
        order: &Order,
        until: Instant,
        attempts: &Mutex<Attempts<'_>>,
        observer: Option<&WaitObserver<'_>>,
    ) -> AttemptResult {
        let faults = &order.faults;
        let paused = faults.paused();
        let mut read_mode = ReadMode::Plain;
        if self.guard == Guard::RowLock {
            faults.inject(Step::LockRow).await.map_err(failed_at(Step::LockRow))?;
            if !faults.skip(Step::LockRow) {
                read_mode = ReadMode::ForUpdate;
            }
        }
        faults.inject(Step::Read).await.map_err(failed_at(Step::Read))?;
        let since_ns = attempts.lock().recorder.now();
        let wait_started = Instant::now();
        let waiting = observer.map(WaitObserver::wait).unwrap_or_default();
        // Row by row, because a transaction that is rolled back has held its first rows too.
        let record = |item, row: &ProductRow| {
            let snapshot = StockSnapshot { stock: row.stock, sold: row.sold };
            attempts.lock().record_read(item, &row.generation, snapshot, since_ns);
        };
        let read = async {
            let permit = self.admit(order, until, read_mode).await?;
            Ok((permit, self.read(order, until, read_mode, observer, record).await?))
        };
        let read = read.instrument(span::read());
        let read = order.patience.gone.run_until_cancelled(read).await;
        // Apart from that, the buyer has waited for the rows.
        attempts.lock().spent += faults.paused() - paused;
        let read = read.ok_or_else(client_gone_error).and_then(|read| read);
        let mut read = read.map_err(failed_at(Step::Read));
        if let Some(observer) = observer {
            waiting.iter().for_each(|waiting| observer.check_queue(waiting));
            if let Err(failure) = &mut read {
                observer.diagnose(failure).await;
                if is_row_conflict(failure) {
                    observer.set_contended();
                }
            }
            observer.record_wait(read.as_ref().map(|_| true), wait_started.elapsed());
        }
        let (_permit, (transaction, rows)) = read?;
        let _holding: Vec<_> = waiting.iter().map(Waiting::hold).collect();
        waiting.into_iter().for_each(Waiting::granted);
        // An optimistic purchase needs a second connection, and its read ages while it waits.
        let priority = pacing::prioritize();
        let started = Instant::now();
        let result =
            self.sell(order, until, (transaction, rows), since_ns, attempts, observer).await;
        if let Some(observer) = observer {
            observer.record_hold(started.elapsed(), &priority);
        }
        let mut attempts = attempts.lock();
        attempts.spent += started.elapsed();
        if self.guard == Guard::RowLock {
            attempts.receipt.hold += started.elapsed();
        }
        result
    }

    /// Waits for the right to a connection, if the order may have to wait for rows on it.
    async fn admit(
        &self,
        order: &Order,
        until: Instant,
        read_mode: ReadMode,
    ) -> Result<Option<Permit>, BackendError> {
        if read_mode == ReadMode::Plain || !self.client.has_waiter_limit() {
            return Ok(None);
        }
        let products = order.items.iter().map(|item| item.product.clone()).collect();
        let permit = self.admission.admit(products, until, &order.patience.gone).await;
        permit.map(Some).ok_or_else(|| queue_timeout::in_product_queue(self.client.name()))
    }

    /// Reads the rows of all items. If the write shares their transaction, the result has it.
    async fn read(
        &self,
        order: &Order,
        until: Instant,
        read_mode: ReadMode,
        observer: Option<&WaitObserver<'_>>,
        record: impl Fn(usize, &ProductRow),
    ) -> Result<(Option<Transaction>, Vec<Option<ProductRow>>), BackendError> {
        let mut rows = Vec::with_capacity(order.items.len());
        if self.guard == Guard::Version {
            let mut session = self.client.session_unless_exhausted(until).await?;
            for (index, item) in order.items.iter().enumerate() {
                rows.push(
                    look(&mut session, &item.product).await?.inspect(|row| record(index, row)),
                );
            }
            return Ok((None, rows));
        }
        let isolation = match self.guard {
            Guard::Serializable => Isolation::Serializable,
            _ => Isolation::ReadCommitted,
        };
        let mut transaction = Transaction::isolated_until(isolation, &self.client, until).await?;
        if let Some(observer) = observer {
            observer.set_connected();
        }
        for (index, item) in order.items.iter().enumerate() {
            if index > 0 && read_mode == ReadMode::ForUpdate {
                // Drops the transaction without a rollback: a crash closes the connection.
                order.faults.inject(Step::LockRow).await?;
            }
            let row = transaction.read(&item.product, read_mode).await;
            match row.map(|row| row.inspect(|row| record(index, row))) {
                // The reset waits for this row, so it must not wait for the others as well.
                Ok(Some(row)) if row.generation.is_closed() => {
                    rows.push(Some(row));
                    break;
                }
                Ok(row) => rows.push(row),
                Err(error) => {
                    transaction.give_up().await;
                    return Err(error);
                }
            }
        }
        Ok((Some(transaction), rows))
    }

    /// Checks the rows, works, writes and commits.
    async fn sell(
        &self,
        order: &Order,
        until: Instant,
        (transaction, rows): (Option<Transaction>, Vec<Option<ProductRow>>),
        since_ns: u64,
        attempts: &Mutex<Attempts<'_>>,
        observer: Option<&WaitObserver<'_>>,
    ) -> AttemptResult {
        let checked = match rows.iter().position(Option::is_none) {
            Some(item) => Err(WriteOutcome::Absent { item }),
            None => {
                let rows: Vec<ProductRow> = rows.into_iter().flatten().collect();
                check(order, &rows).map(|()| rows)
            }
        };
        let rows = match checked {
            Ok(rows) => rows,
            Err(checked) => {
                if let Some(transaction) = transaction {
                    transaction.give_up().await;
                }
                return Ok(Some((checked, since_ns)));
            }
        };
        let inside = observer.map(WaitObserver::enter);
        let since_ns = work(order, attempts).await?;
        let written = async {
            let mut transaction = match transaction {
                Some(transaction) => transaction,
                None => {
                    // The work may have used up the wait timeout, which is meant for waiting for
                    // other clients.
                    let timeout = self.client.timeout();
                    let until = until.max(Instant::now() + timeout);
                    let mut session = self.client.session(until).await?;
                    if let ([row], None) = (&rows[..], &order.key) {
                        let update = self.update(order, 0, row, row.stock);
                        let sold = loop {
                            let has_time_left = until > Instant::now() + timeout;
                            match sell_and_commit(&mut session, timeout, timeout, &update).await {
                                Err(BackendError::Contended { .. })
                                    if has_time_left && !order.patience.gone.is_cancelled() => {}
                                sold => break sold?,
                            }
                        };
                        return Ok(sold.map(|sold| WriteOutcome::Sold(vec![sold])));
                    }
                    Transaction::deferred(session, timeout.max(until - Instant::now()))
                }
            };
            let strategy = attempts.lock().recorder.strategy;
            let written = self.write(&mut transaction, strategy, order, &rows).await;
            // Before the commit, whose reply may arrive after the grant of the next holder.
            if let Some((observer, inside)) = observer.zip(inside) {
                observer.leave(inside);
            }
            match written.transpose() {
                Some(written) => transaction.end(written).await.map(Some),
                None => {
                    transaction.give_up().await;
                    Ok(None)
                }
            }
        };
        let written = written.instrument(span::write()).await;
        let written = order.faults.reply(Step::Write, written).map_err(failed_at(Step::Write))?;
        Ok(written.map(|written| (written, since_ns)))
    }

    /// Writes what follows from the rows that were read, and stores the result. `None`: one of the
    /// rows has changed since.
    async fn write(
        &self,
        transaction: &mut Transaction,
        strategy: StrategyId,
        order: &Order,
        rows: &[ProductRow],
    ) -> Result<Option<WriteOutcome>, BackendError> {
        let Order { items, key, faults, .. } = order;
        let mut indexes: Vec<usize> = (0..rows.len()).collect();
        if self.guard != Guard::RowLock {
            // No row is locked yet. All transactions lock rows in the order of product names, so
            // that they cannot deadlock.
            indexes.sort_by_key(|&item| &items[item].product);
        }
        let mut sold: Vec<Option<Sold>> = vec![None; rows.len()];
        for item in indexes {
            let row = &rows[item];
            let ordered = &items[item];
            let mut found = row.stock;
            // If a fault left out the lock, the stock may have changed. It is read again, to tell
            // what this write overwrites.
            if self.guard == Guard::RowLock
                && faults.skips(Step::LockRow)
                && let Some(row) = transaction.read(&ordered.product, ReadMode::ForUpdate).await?
            {
                found = row.stock;
            }
            let update = self.update(order, item, row, found);
            let Some(sale) = transaction.sell(&update).await? else { return Ok(None) };
            transaction.record_lost_update(strategy, &ordered.product, &sale).await?;
            sold[item] = Some(sale);
        }
        if let Some(key) = key
            && let Some(answer) = transaction.answer(key).await?
        {
            return Ok(Some(WriteOutcome::Repeated(answer)));
        }
        let lines = rows.iter().zip(items).map(|(row, item)| ItemResult {
            stock_before: Some(row.stock),
            stock_after: Some(row.stock - i64::from(item.quantity)),
            fencing_token: None,
        });
        let sales = sold.into_iter().flatten().collect();
        transaction.sold(key.as_ref(), sales, lines.collect()).await.map(Some)
    }

    /// The sale of an item whose `row` was read. It overwrites the stock `found`.
    fn update<'a>(
        &self,
        order: &'a Order,
        item: usize,
        row: &'a ProductRow,
        found: i64,
    ) -> Selling<'a> {
        Selling {
            order_id: &order.id,
            product: &order.items[item].product,
            generation: Some(&row.generation),
            version: (self.guard == Guard::Version).then_some(row.version),
            change: Change::From { read: row.stock, found },
            quantity: order.items[item].quantity,
            fencing_token: None,
        }
    }
}

/// Whether the products are on sale, with enough units; or why not.
fn check(order: &Order, rows: &[ProductRow]) -> Result<(), WriteOutcome> {
    let is_closed = rows.iter().any(|row| row.generation.is_closed());
    let is_other_generation =
        order.key.as_ref().is_some_and(|key| key.generation != rows[key.item].generation);
    if is_closed || is_other_generation {
        return Err(WriteOutcome::Reset);
    }
    let insufficient =
        order.items.iter().zip(rows).position(|(item, row)| row.stock < i64::from(item.quantity));
    match insufficient {
        Some(item) => Err(WriteOutcome::SoldOut { item, stock: rows[item].stock }),
        None => Ok(()),
    }
}

/// Whether another transaction has kept a read from its rows.
fn is_row_conflict(failure: &Failure) -> bool {
    let Failure::Backend { error, .. } = failure else { return false };
    matches!(error, BackendError::Contended { .. } | BackendError::Undone { .. })
        && !error.is_no_capacity()
}
