//! The scratch tables of an anomaly (stock and sales ledger), and the sessions that use them. No
//! constraint rejects an oversell, so only the lock under test protects the stock.

use std::sync::Arc;

use parking_lot::Mutex;
use serde_json::{Value as Json, json};
use tokio::time::{self, Duration};

use super::purchase_checks::{ExpectedResult, Purchase, PurchaseResult, StockRead, totals};
use crate::{STEP_TIMEOUT, ScenarioError, harness::scratch_tables, poll};
use locklab_lab_report::lock_outcome;
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, Session, SqlClient, Value},
    },
    error::BackendError,
    token::OwnerToken,
};
use locklab_report::{Claim, Part};
use locklab_shop::stock::ledger::Tally;

/// The two tables of a run, and a record of all that was sent to the database.
pub struct Ledger {
    client: Arc<SqlClient>,
    /// The table of units: an item is one row with several units, or a row for each unit.
    pub stock: String,
    /// The table of sales: a row for each unit that was sold.
    pub sales: String,
    steps: Mutex<Vec<Json>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Writes {
    Sale,
    /// Records the sale, and writes back the stock that was read minus 1.
    StockToo,
}

/// The poll interval for InnoDB's transaction table, which is cached for 100 ms.
const INNODB_TRX_REFRESH: Duration = Duration::from_millis(110);

/// The kind of lock that a session waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LockWait {
    /// An advisory lock of Postgres.
    Advisory,
    /// A lock of MySQL that was taken with GET_LOCK.
    Named,
    /// The lock of a row in InnoDB.
    Row,
    /// The lock of a row in Postgres, whose waiter waits for the holder's transaction.
    Transaction,
}

impl LockWait {
    /// The query that returns a row if a session waits for such a lock.
    fn sql(self) -> &'static str {
        match self {
            Self::Advisory => {
                "SELECT CONCAT(wait_event_type, ' ', wait_event, ', held by session ', \
                 array_to_string(pg_blocking_pids(pid), ',')) FROM pg_stat_activity \
                 WHERE pid = ? AND wait_event = 'advisory' \
                 AND cardinality(pg_blocking_pids(pid)) > 0"
            }
            Self::Named => {
                "SELECT state FROM information_schema.processlist \
                 WHERE id = ? AND state = 'User lock'"
            }
            Self::Row => {
                "SELECT trx_state FROM information_schema.innodb_trx \
                 WHERE trx_mysql_thread_id = ? AND trx_state = 'LOCK WAIT'"
            }
            Self::Transaction => {
                "SELECT CONCAT(wait_event_type, ' ', wait_event) FROM pg_stat_activity \
                 WHERE pid = ? AND wait_event = 'transactionid'"
            }
        }
    }
}

impl Ledger {
    /// Creates empty tables with random, unique names.
    pub async fn create(client: Arc<SqlClient>) -> Result<Self, ScenarioError> {
        let prefix = format!("locklab_anomaly_{}", &OwnerToken::random().as_str()[..8]);
        let stock = format!("{prefix}_stock");
        let sales = format!("{prefix}_sales");
        let sql = format!(
            "CREATE TABLE {stock} (item VARCHAR(64) NOT NULL, unit BIGINT NOT NULL, \
             units BIGINT NOT NULL, stock BIGINT NOT NULL, PRIMARY KEY (item, unit)); \
             CREATE TABLE {sales} (item VARCHAR(64) NOT NULL, buyer VARCHAR(64) NOT NULL, \
             PRIMARY KEY (item, buyer))"
        );
        scratch_tables::create(&client, &[stock.clone(), sales.clone()], &[sql]).await?;
        Ok(Self { client, stock, sales, steps: Mutex::default() })
    }

    /// Puts an item on sale: `rows` rows with `units_per_row` units each.
    pub async fn create_product(
        &self,
        item: &str,
        rows: i64,
        units_per_row: i64,
    ) -> Result<(), BackendError> {
        let mut session = self.client.session_soon().await?;
        let sql =
            format!("INSERT INTO {} (item, unit, units, stock) VALUES (?, ?, ?, ?)", self.stock);
        for unit in 1..=rows {
            let values = [item.into(), unit.into(), units_per_row.into(), units_per_row.into()];
            session.change(Duration::ZERO, Op::Write, &sql, &values).await?;
        }
        Ok(())
    }

    /// The units and sales of an item, as far as they are committed.
    pub async fn tally(&self, item: &str) -> Result<Tally, BackendError> {
        let sql = format!(
            "SELECT units, stock, (SELECT COUNT(*) FROM {} WHERE item = ?) FROM {} WHERE item = ?",
            self.sales, self.stock
        );
        let mut session = self.client.session_soon().await?;
        let rows: Vec<(i64, i64, i64)> =
            session.rows(Op::Tally, &sql, &[item.into(), item.into()]).await?;
        let initial = rows.iter().map(|(units, ..)| units).sum();
        let stock = rows.iter().map(|(_, stock, _)| stock).sum();
        Ok(Tally { initial, stock, sold: rows.first().map_or(0, |(.., sold)| *sold) })
    }

    /// Opens a dedicated session for a buyer.
    pub async fn open_session(&self, name: &'static str) -> Result<Buyer<'_>, BackendError> {
        let mut session = self.client.session_soon().await?;
        // The session may keep settings or locks, so its connection is closed at the end instead of
        // being used again.
        session.holds(true);
        let sql = match self.client.dialect() {
            Dialect::Postgres => "SELECT CAST(pg_backend_pid() AS BIGINT)",
            Dialect::MySql => "SELECT CAST(CONNECTION_ID() AS SIGNED)",
        };
        let rows: Vec<(i64,)> = session.rows(Op::Read, sql, &[]).await?;
        let (id,) = rows.into_iter().next().unwrap_or_default();
        Ok(Buyer { ledger: self, name, id, session, is_open: false })
    }

    /// Waits until a session waits for a lock of this kind, according to the database.
    pub async fn until_blocked(&self, waiter: i64, lock: LockWait) -> Result<(), ScenarioError> {
        let wait_state = poll("a session blocks on the lock", async || {
            if lock == LockWait::Row {
                time::sleep(INNODB_TRX_REFRESH).await;
            }
            let mut session = self.client.session_soon().await?;
            let rows = session.rows::<(String,)>(Op::Read, lock.sql(), &[waiter.into()]).await;
            // Of these queries, only that of InnoDB's transactions needs a privilege.
            let rows = rows.map_err(|error| ScenarioError::needs("PROCESS on *.*", error))?;
            Ok(rows.into_iter().next())
        });
        let (wait_state,) = wait_state.await?;
        self.note(json!({ "session": waiter, "waits": wait_state }));
        Ok(())
    }

    /// Queries a number in a separate session.
    pub async fn query_number(
        &self,
        sql: &str,
        values: &[Value<'_>],
    ) -> Result<Option<i64>, BackendError> {
        let mut session = self.client.session_soon().await?;
        let rows: Vec<(Option<i64>,)> = session.rows(Op::Read, sql, values).await?;
        Ok(rows.first().and_then(|(number,)| *number))
    }

    /// Adds an experiment's result to a part: the claim, the expected result, the events before the
    /// decisions (`narrative`), and every purchase of the item.
    pub async fn judge(
        &self,
        part: &mut Part,
        item: &str,
        (claim, expected): (Claim, ExpectedResult),
        narrative: String,
        purchases: &[Purchase],
    ) -> Result<(), ScenarioError> {
        let tally = self.tally(item).await?;
        let initial = tally.initial;
        let sold = tally.sold;
        let oversold = tally.oversold();
        let mut observed = vec![narrative];
        observed.extend(purchases.iter().map(Purchase::seen));
        observed.push(totals(&tally));
        let anomaly = part.id.clone();
        let counted = Tally { stock: tally.expected(), ..tally };
        part.record_outcome(anomaly.as_str(), lock_outcome(&counted, true, false));
        part.check(claim.clone(), observed.join(". "), expected.is_met(purchases, &tally));
        part.evidence.push(json!({
            "claim": claim.to_string(), "expected": expected, "purchases": purchases,
            "steps": self.steps(),
            "ledger": { "initial": initial, "sold": sold, "oversold": oversold },
        }));
        Ok(())
    }

    /// The statements and responses since the last call.
    pub fn steps(&self) -> Vec<Json> {
        std::mem::take(&mut self.steps.lock())
    }

    fn note(&self, step: Json) {
        self.steps.lock().push(step);
    }

    pub async fn drop_tables(self) -> Result<(), ScenarioError> {
        scratch_tables::remove(&self.client, &[self.stock, self.sales]).await
    }
}

pub struct Buyer<'a> {
    ledger: &'a Ledger,
    name: &'static str,
    /// The id of the session in the database.
    pub id: i64,
    session: Session,
    /// Whether a transaction is open in the session.
    is_open: bool,
}

impl Buyer<'_> {
    /// Sends a statement that may wait for a lock, and returns its numeric result.
    pub async fn number(
        &mut self,
        sql: &str,
        values: &[Value<'_>],
    ) -> Result<Option<i64>, BackendError> {
        let rows = self.session.rows_within(STEP_TIMEOUT, Op::LockRow, sql, values).await;
        let result = rows.map(|rows: Vec<(Option<i64>,)>| rows.first().and_then(|(it,)| *it));
        self.note(sql, values, result.as_ref().map(|number| json!(number)));
        result
    }

    /// Sends a statement that may wait for a lock, and returns the matched row count.
    pub async fn send(&mut self, sql: &str, values: &[Value<'_>]) -> Result<u64, BackendError> {
        let result = self.session.change(STEP_TIMEOUT, Op::Write, sql, values).await;
        self.note(sql, values, result.as_ref().map(|rows| json!({ "rows": rows })));
        result
    }

    /// Executes statements, ignoring their results.
    pub async fn run(&mut self, sql: &str) -> Result<(), BackendError> {
        let result = self.session.run(Op::Begin, sql).await;
        self.note(sql, &[], result.as_ref().map(|()| json!("ok")));
        result
    }

    pub async fn begin(&mut self, sql: &str) -> Result<(), BackendError> {
        self.run(sql).await?;
        self.is_open = true;
        Ok(())
    }

    /// Reads the stock with this statement. No row counts as 0.
    pub async fn read_stock(
        &mut self,
        item: &str,
        sql: &str,
        values: &[Value<'_>],
    ) -> Result<StockRead, BackendError> {
        let read = self.number(sql, values).await?.unwrap_or_default();
        Ok(StockRead { read, free: self.ledger.tally(item).await?.expected() })
    }

    /// Buys one unit and commits, if `stock_read` shows one.
    pub async fn decide(&mut self, item: &str, stock_read: StockRead, writes: Writes) -> Purchase {
        let outcome = match stock_read.read {
            ..=0 => PurchaseResult::TurnedAway,
            read => match self.buy(item, read, writes).await {
                Ok(()) => PurchaseResult::Sold,
                Err(error) => PurchaseResult::Failed(error.to_string()),
            },
        };
        self.leave(stock_read, outcome).await
    }

    /// Ends the purchase. Unless it has sold, its transaction is rolled back.
    pub async fn leave(&mut self, stock_read: StockRead, outcome: PurchaseResult) -> Purchase {
        if outcome != PurchaseResult::Sold && self.is_open {
            // An error means that the connection is closed, which rolls back as well.
            self.run("ROLLBACK").await.ok();
        }
        self.is_open = false;
        Purchase { buyer: self.name, session: self.id, read_stock: stock_read, outcome }
    }

    async fn buy(&mut self, item: &str, read: i64, writes: Writes) -> Result<(), BackendError> {
        if !self.is_open {
            self.begin("START TRANSACTION").await?;
        }
        let Ledger { stock, sales, .. } = self.ledger;
        if writes == Writes::StockToo {
            let sql = format!("UPDATE {stock} SET stock = ? WHERE item = ?");
            self.send(&sql, &[(read - 1).into(), item.into()]).await?;
        }
        let sql = format!("INSERT INTO {sales} (item, buyer) VALUES (?, ?)");
        self.send(&sql, &[item.into(), self.name.into()]).await?;
        self.run("COMMIT").await
    }

    fn note(&self, sql: &str, values: &[Value<'_>], result: Result<Json, &BackendError>) {
        let values: Vec<Json> = values
            .iter()
            .map(|value| match *value {
                Value::Number(number) => json!(number),
                Value::Text(text) => json!(text),
            })
            .collect();
        let mut step =
            json!({ "who": self.name, "session": self.id, "sql": sql, "values": values });
        match result {
            Ok(result) => step["answer"] = result,
            Err(error) => step["error"] = json!(error.to_string()),
        }
        self.ledger.note(step);
    }
}
