//! The SQL transactions in which sales are made.
//!
//! Postgres and MySQL have different dialects, and only Postgres can update a row, insert another
//! and return both in one statement. By default, transactions are READ COMMITTED: each statement sees what
//! was committed when it began, and sees the rows that it locks as they are. Under MySQL's default,
//! REPEATABLE READ, a plain read after FOR UPDATE sees what was there before the wait (InnoDB
//! documentation, "Consistent Nonlocking Reads"; it oversold tickets in vendure, pull request
//! 4930).

use std::sync::Arc;

use tokio::time::{Duration, Instant};

use crate::{
    product::Product,
    stock::{
        SoldByUnit, WriteOutcome,
        idempotency::{IdempotencyRecord, StoredResult},
        ledger::{Generation, ItemResult, Sold},
    },
};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, GRACE, Isolation, Row, Session, SqlClient, Value},
    },
    error::BackendError,
    token::OwnerToken,
};

use super::idempotency;

/// The row of a product.
#[derive(Debug, Clone)]
pub struct ProductRow {
    /// The generation of the product; empty during a reset.
    pub generation: Generation,
    /// Units on sale at the last reset.
    pub initial: i64,
    /// Units left, by the racy stock.
    pub stock: i64,
    /// Units sold since the last reset.
    pub sold: i64,
    /// A number that grows with every write.
    pub version: i64,
    /// The newest fencing token that the store has seen since the last reset.
    pub bar: Option<i64>,
}

impl ProductRow {
    /// Whether the product is on sale, and at this generation.
    #[must_use]
    pub fn is_at(&self, generation: &Generation) -> bool {
        !self.generation.is_closed() && self.generation == *generation
    }

    /// Whether `locklab_units` has a part of the stock, so that this row lacks it.
    pub(super) fn is_in_units(&self) -> bool {
        self.bar == Some(BAR_OF_UNITS)
    }

    /// Keeps a strategy that sells from this row from using a part of the stock as the whole.
    fn unless_in_units(self, product: &Product) -> Result<Self, BackendError> {
        if self.is_in_units() && !self.generation.is_closed() {
            let cause = Box::new(SoldByUnit(product.clone()));
            return Err(BackendError::Refused { backend: "the database", cause });
        }
        Ok(self)
    }
}

/// The `bar` of a product whose units have rows of their own, until its next reset. It is above
/// every fencing token, so earlier versions, which know no such rows, reject stale writes too.
pub(super) const BAR_OF_UNITS: i64 = i64::MAX;

/// A fencing token as the database stores it.
pub(super) fn stored_token(token: u64) -> i64 {
    i64::try_from(token).unwrap_or(i64::MAX).min(BAR_OF_UNITS - 1)
}

type Columns = (String, i64, i64, i64, i64, Option<i64>);

const COLUMNS: &str = "SELECT generation, initial, stock, sold, version, bar FROM locklab_products \
                       WHERE product = ?";

/// Whether reading a row also locks it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReadMode {
    /// The row is locked until the transaction ends: no other transaction can change or lock it.
    ForUpdate,
    /// The row is read without a lock.
    Plain,
}

/// How a sale changes the stock.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    /// The quantity is subtracted from the stock that the buyer has read, whatever it is by now.
    From {
        /// The stock that the buyer has read.
        read: i64,
        /// The stock that this write overwrites.
        found: i64,
    },
    /// The quantity is subtracted from the stock as it is by now. A constraint of the table refuses
    /// a stock below zero.
    Less,
    /// The quantity is subtracted if there are enough units; otherwise nothing is sold.
    LessIfEnough,
}

/// A sale of one product.
#[derive(Debug, Clone, Copy)]
pub struct Selling<'a> {
    /// The id of the order.
    pub order_id: &'a OwnerToken,
    /// The product that is sold.
    pub product: &'a Product,
    /// The generation that the row must have. `None`: any, except during a reset.
    pub generation: Option<&'a Generation>,
    /// The version that the row must have, if that matters.
    pub version: Option<i64>,
    /// How the stock changes.
    pub change: Change,
    /// How many units are sold.
    pub quantity: u32,
    /// The fencing token of the lease, if there is one.
    pub fencing_token: Option<i64>,
}

/// An open transaction. If it is dropped before it was committed, its connection is closed, and the
/// database rolls back.
pub struct Transaction {
    pub(super) session: Session,
    /// How long the transaction waits for each locked row.
    wait: Duration,
    /// Until when it waits for all of them, if it has one time for all.
    until: Option<Instant>,
}

impl Transaction {
    /// Begins a transaction in this session. It waits for each locked row as long as `wait`, which
    /// MySQL counts in whole seconds.
    ///
    /// # Errors
    /// The database did not answer. Nothing happened.
    pub async fn begin(session: Session, wait: Duration) -> Result<Self, BackendError> {
        Self::deferred(session, wait).flushed().await
    }

    /// Like [`Self::begin`], but BEGIN is sent with the first statement.
    pub(crate) fn deferred(session: Session, wait: Duration) -> Self {
        Self::deferred_at(Isolation::ReadCommitted, session, wait)
    }

    fn deferred_at(isolation: Isolation, mut session: Session, wait: Duration) -> Self {
        session.defer_begin(isolation, wait);
        Self { session, wait: wait + GRACE, until: None }
    }

    async fn flushed(mut self) -> Result<Self, BackendError> {
        self.session.flush(Op::Begin).await.map_err(BackendError::into_not_executed)?;
        Ok(self)
    }

    /// Begins a transaction that waits until `until`, first for a connection, and then for one
    /// locked row after the other.
    ///
    /// # Errors
    /// There was no free connection in time, or no reply. Nothing happened.
    pub async fn begin_until(
        client: &Arc<SqlClient>,
        until: Instant,
    ) -> Result<Self, BackendError> {
        Self::deferred_until(client, until).await?.flushed().await
    }

    /// Like [`Self::begin_until`], but BEGIN is sent with the first statement.
    pub(crate) async fn deferred_until(
        client: &Arc<SqlClient>,
        until: Instant,
    ) -> Result<Self, BackendError> {
        Self::isolated_until(Isolation::ReadCommitted, client, until).await
    }

    /// Like [`Self::deferred_until`], at any isolation level.
    pub(crate) async fn isolated_until(
        isolation: Isolation,
        client: &Arc<SqlClient>,
        until: Instant,
    ) -> Result<Self, BackendError> {
        let session = client.session_unless_exhausted(until).await?;
        let wait = until.saturating_duration_since(Instant::now());
        Ok(Self { until: Some(until), ..Self::deferred_at(isolation, session, wait) })
    }

    /// Reads the row of a product. `None`: the product was never put on sale.
    ///
    /// # Errors
    /// [`BackendError::Contended`]: another transaction kept the row locked for too long. After any
    /// error, the caller must call [`Self::give_up`].
    pub async fn read(
        &mut self,
        product: &Product,
        read_mode: ReadMode,
    ) -> Result<Option<ProductRow>, BackendError> {
        let row = self.read_any(product, read_mode).await?;
        row.map(|row| row.unless_in_units(product)).transpose()
    }

    /// Like [`Self::read`], also for a product whose units have rows of their own.
    pub(super) async fn read_any(
        &mut self,
        product: &Product,
        read_mode: ReadMode,
    ) -> Result<Option<ProductRow>, BackendError> {
        let values = [product.as_str().into()];
        let rows: Vec<Columns> = match read_mode {
            ReadMode::ForUpdate => self.lock_rows(COLUMNS, &values).await,
            ReadMode::Plain => self.session.rows(Op::Read, COLUMNS, &values).await,
        }
        .map_err(BackendError::into_not_executed)?;
        Ok(rows.into_iter().next().map(row))
    }

    /// Sends `select` with FOR UPDATE, and waits for its rows.
    pub(super) async fn lock_rows<T: Row>(
        &mut self,
        select: &str,
        values: &[Value<'_>],
    ) -> Result<Vec<T>, BackendError> {
        let sql = format!("{select} FOR UPDATE");
        match self.until {
            Some(until) => self.session.lock_rows_until(until, &sql, values).await,
            None => self.session.rows_within(self.wait, Op::LockRow, &sql, values).await,
        }
    }

    /// Sends several statements in one message, and returns the rows of all.
    pub(super) async fn batch<T: Row>(
        &mut self,
        op: Op,
        sql: &str,
        values: &[Value<'_>],
    ) -> Result<Vec<T>, BackendError> {
        let wait = if matches!(op, Op::Write) { self.wait } else { Duration::ZERO };
        let rows = self.session.rows_of_batch(wait, op, sql, values).await;
        rows.map_err(BackendError::into_not_executed)
    }

    /// Sends one statement, and says how many rows matched it.
    ///
    /// # Errors
    /// The database did not respond, or rejected the request: nothing is committed.
    pub(super) async fn change(
        &mut self,
        op: Op,
        sql: &str,
        values: &[Value<'_>],
    ) -> Result<u64, BackendError> {
        let changed = self.session.change(self.wait, op, sql, values).await;
        changed.map_err(BackendError::into_not_executed)
    }

    /// The result stored under a key. Call this once the product's row is locked, so that no other
    /// transaction can store one before this one ends.
    ///
    /// # Errors
    /// The database did not respond, or rejected the request: nothing is committed.
    pub async fn answer(
        &mut self,
        key: &IdempotencyRecord,
    ) -> Result<Option<StoredResult>, BackendError> {
        idempotency::load_result(&mut self.session, key)
            .await
            .map_err(BackendError::into_not_executed)
    }

    /// Sells, and stores the result of the order. If another result was stored meanwhile, that one
    /// is replayed, and the caller must roll back: a buyer who was told "busy" must not have
    /// bought.
    ///
    /// # Errors
    /// The database did not respond, or rejected the request: nothing is committed.
    pub async fn sold(
        &mut self,
        key: Option<&IdempotencyRecord>,
        sales: Vec<Sold>,
        lines: Vec<ItemResult>,
    ) -> Result<WriteOutcome, BackendError> {
        let Some(key) = key else { return Ok(WriteOutcome::Sold(sales)) };
        let answer = key.sold(lines);
        let stored_result = idempotency::store_result(&mut self.session, key, &answer).await;
        stored_result.map_err(BackendError::into_not_executed)?;
        Ok(match self.answer(key).await? {
            Some(stored) if stored != answer => WriteOutcome::Repeated(stored),
            _ => WriteOutcome::Sold(sales),
        })
    }

    /// Changes the stock and adds the order to the ledger. `None` if the row does not have the
    /// wanted generation, version or units: then nothing was changed.
    ///
    /// # Errors
    /// The database did not respond, or rejected the request. [`BackendError::Undone`]: the
    /// constraint of the table refused the new stock.
    pub async fn sell(&mut self, sale: &Selling<'_>) -> Result<Option<Sold>, BackendError> {
        let sold = sell(&mut self.session, self.wait, sale).await;
        sold.map_err(BackendError::into_not_executed)
    }

    /// Commits the transaction.
    ///
    /// # Errors
    /// [`BackendError::Unknown`]: the transaction may be committed, or may still come to be. A
    /// server that is being shut down may answer with an error although it has committed.
    pub async fn commit(mut self) -> Result<(), BackendError> {
        let committed = self.session.run(Op::Commit, "COMMIT").await;
        // A serialization failure at the commit ends the transaction too.
        let has_ended = matches!(committed, Ok(()) | Err(BackendError::Undone { .. }));
        self.session.holds(!has_ended);
        committed
    }

    /// Commits if units were sold, and rolls back otherwise.
    ///
    /// # Errors
    /// The error that was passed in; or [`BackendError::Unknown`], if the reply to the commit was
    /// lost.
    pub async fn end(
        self,
        written: Result<WriteOutcome, BackendError>,
    ) -> Result<WriteOutcome, BackendError> {
        match written {
            Ok(WriteOutcome::Sold(_)) => self.commit().await?,
            _ => self.give_up().await,
        }
        written
    }

    /// Rolls back. If that fails, the connection is closed, and the database rolls back by itself.
    pub async fn give_up(mut self) {
        let rollback = self.session.run(Op::Rollback, "ROLLBACK").await;
        self.session.holds(rollback.is_err());
    }
}

fn row((generation, initial, stock, sold, version, bar): Columns) -> ProductRow {
    ProductRow { generation: Generation(generation), initial, stock, sold, version, bar }
}

/// Reads the row of a product without a transaction. `None`: the product was never put on sale.
///
/// # Errors
/// The database did not respond, or rejected the request.
pub async fn look(
    session: &mut Session,
    product: &Product,
) -> Result<Option<ProductRow>, BackendError> {
    let values = [product.as_str().into()];
    let rows: Vec<Columns> =
        session.rows_prepared(Duration::ZERO, Op::Read, COLUMNS, &values).await?;
    rows.into_iter().next().map(row).map(|row| row.unless_in_units(product)).transpose()
}

/// What limits the wait of a sale for its row.
#[derive(Clone, Copy)]
enum WaitGuard {
    /// The settings of its session or transaction.
    Session,
    /// Its own `lock_timeout`, in PostgreSQL.
    Within(Duration),
    /// [`SHORT_WAIT`], in PostgreSQL.
    Short,
}

/// Limits the wait of a statement that commits by itself. If it waited for long, it could commit
/// well after its client has gone and another one has acquired the lock. The first condition covers
/// a wait for the table, which precedes it, and the second a wait for the row, which follows.
const SHORT_WAIT: &str = " AND clock_timestamp() < now() + INTERVAL '50 ms' \
                          AND set_config('lock_timeout', '50', true) IS NOT NULL";

/// Sells and commits without locking the row first, if the row still has the stock `read`. `None`:
/// nothing was sold, and only a transaction that locks the row can tell why.
///
/// # Errors
/// [`BackendError::Unknown`]: the sale may have been applied.
pub(super) async fn sell_if_unchanged(
    mut session: Session,
    wait: Duration,
    sale: &Selling<'_>,
    read: i64,
) -> Result<Option<Sold>, BackendError> {
    if session.dialect() == Dialect::Postgres {
        return match sell_if(&mut session, wait, sale, Some(read), WaitGuard::Short, "").await {
            Err(BackendError::Contended { .. }) => Ok(None),
            sold => sold,
        };
    }
    // MySQL has no lock timeout below a second, so its COMMIT is a message of its own.
    let mut transaction = Transaction::deferred(session, wait);
    let sold = sell_if(
        &mut transaction.session,
        transaction.wait,
        sale,
        Some(read),
        WaitGuard::Session,
        "",
    )
    .await;
    match sold {
        Ok(Some(_)) => transaction.commit().await?,
        _ => transaction.give_up().await,
    }
    sold.map_err(BackendError::into_not_executed)
}

/// Sells and commits in one message, so that the row is never locked for a round trip. `None` if the
/// row does not match. The sale may wait for the row, and commit after its client has gone: only
/// its own conditions may guard it, and no lock. `wait` is at most the client's `timeout`.
///
/// # Errors
/// [`BackendError::Unknown`]: the sale may have been applied.
pub(crate) async fn sell_and_commit(
    session: &mut Session,
    wait: Duration,
    timeout: Duration,
    sale: &Selling<'_>,
) -> Result<Option<Sold>, BackendError> {
    if session.dialect() == Dialect::Postgres {
        // The session has the settings for a wait as long as `timeout`.
        let guard = if wait < timeout { WaitGuard::Within(wait) } else { WaitGuard::Session };
        return sell_if(session, timeout, sale, None, guard, "").await;
    }
    session.defer_begin(Isolation::ReadCommitted, wait);
    let sold = sell_if(session, wait + GRACE, sale, None, WaitGuard::Session, "; COMMIT").await;
    // A failed statement skips the COMMIT, and leaves the transaction open.
    let is_open = sold.is_err() && session.run(Op::Rollback, "ROLLBACK").await.is_err();
    session.holds(is_open);
    sold
}

/// Sells in the session's open transaction. With Postgres, it also works without one: the sale is a
/// single statement.
///
/// # Errors
/// The database did not respond, or rejected the request. Outside of a transaction,
/// [`BackendError::Unknown`]: the sale may have been applied.
pub async fn sell(
    session: &mut Session,
    wait: Duration,
    sale: &Selling<'_>,
) -> Result<Option<Sold>, BackendError> {
    sell_if(session, wait, sale, None, WaitGuard::Session, "").await
}

/// The statement that changes the row of a product if it has the wanted generation, version and
/// units, and its values. With `expected`, the row also needs that stock and no newer token.
///
/// Every column is changed relative to its current value, so it cannot be raced; except the stock,
/// where the strategy writes what it has computed. On MySQL, a change also makes `LAST_INSERT_ID()`
/// positive.
fn update<'a>(
    dialect: Dialect,
    sale: &Selling<'a>,
    expected: Option<i64>,
) -> (String, Vec<Value<'a>>) {
    let Selling { product, generation, version, change, fencing_token, .. } = *sale;
    let quantity = i64::from(sale.quantity);
    let number = |number: Option<i64>| number.map(Value::from);
    let counters = match dialect {
        Dialect::Postgres => ", sold = sold + ?, version = version + 1",
        Dialect::MySql => ", sold = sold + ?, version = LAST_INSERT_ID(version + 1)",
    };
    let clauses = [
        match change {
            Change::From { read, .. } => ("stock = ?", number(Some(read - quantity))),
            Change::Less | Change::LessIfEnough => ("stock = stock - ?", number(Some(quantity))),
        },
        (counters, number(Some(quantity))),
        (", bar = ?", number(fencing_token)),
        (" WHERE product = ? AND generation <> ''", Some(product.as_str().into())),
        (" AND generation = ?", generation.map(|it| it.0.as_str().into())),
        (" AND version = ?", number(version)),
        (
            " AND COALESCE(bar, 0) < ?",
            number((change == Change::LessIfEnough).then_some(BAR_OF_UNITS)),
        ),
        (" AND stock >= ?", number((change == Change::LessIfEnough).then_some(quantity))),
        (" AND stock = ?", number(expected)),
        (" AND (bar IS NULL OR bar <= ?)", expected.map(|_| fencing_token.into())),
    ];
    let mut sql = "UPDATE locklab_products SET ".to_owned();
    let mut values = Vec::new();
    for (clause, value) in clauses {
        if let Some(value) = value {
            sql += clause;
            values.push(value);
        }
    }
    (sql, values)
}

/// Sends a sale. On MySQL, `last_statement` ends the message.
/// See [`update`] for `expected`.
async fn sell_if(
    session: &mut Session,
    wait: Duration,
    sale: &Selling<'_>,
    expected: Option<i64>,
    guard: WaitGuard,
    last_statement: &str,
) -> Result<Option<Sold>, BackendError> {
    let Selling { order_id, product, quantity, change, fencing_token, .. } = *sale;
    let (mut update, mut values) = update(session.dialect(), sale, expected);
    match guard {
        WaitGuard::Session => {}
        WaitGuard::Within(wait) => {
            update += " AND set_config('lock_timeout', CAST(? AS TEXT), true) IS NOT NULL";
            values.push((wait.as_millis().max(1) as i64).into());
        }
        WaitGuard::Short => update += SHORT_WAIT,
    }
    values.extend([Value::from(order_id.as_str()), quantity.into(), fencing_token.into()]);
    let insert = "INSERT INTO locklab_orders \
                      (order_id, product, quantity, fencing_token, sold, stock_after) \
                  SELECT ?, product, ?, ?, sold, stock";
    let select = "SELECT generation, initial, stock, sold";
    let changed: Vec<(String, i64, i64, i64)> = match session.dialect() {
        Dialect::Postgres => {
            let sql = format!(
                "WITH changed AS ({update} RETURNING product, generation, initial, stock, sold), \
                 added AS ({insert} FROM changed) {select} FROM changed"
            );
            session.rows_prepared(wait, Op::Write, &sql, &values).await?
        }
        Dialect::MySql => {
            values.extend([Value::from(product.as_str()); 2]);
            // The later statements find the row only if the UPDATE has changed it. ROW_COUNT()
            // cannot tell: it is -1 if the UPDATE's reply could not be sent, and the server still
            // runs the rest of the message, including its COMMIT.
            let changed = "FROM locklab_products WHERE product = ? AND LAST_INSERT_ID() > 0";
            let sql = format!(
                "DO LAST_INSERT_ID(0); {update}; {insert} {changed}; {select} {changed}\
                 {last_statement}"
            );
            session.rows_of_batch(wait, Op::Write, &sql, &values).await?
        }
    };
    Ok(changed.into_iter().next().map(|(generation, initial, stock, sold)| {
        let before = stock + i64::from(quantity);
        let (read, found) = match change {
            Change::From { read, found } => (read, found),
            Change::Less | Change::LessIfEnough => (before, before),
        };
        let generation = Generation(generation);
        Sold { generation, quantity, read, found, stock, sold, initial }
    }))
}
