//! Product resets in SQL, and detection of whether another database server has taken over since.
//!
//! A reset may free no disk space, because deleting rows adds to the write-ahead log.

use tokio::time::Duration;

use super::{
    SqlStock,
    transaction::{ReadMode, Transaction},
};
use crate::{product::Product, stock::ledger::Generation};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, Session},
    },
    error::BackendError,
};

/// How long a reset waits for a purchase that has the row locked.
pub(super) const RESET_WAIT: Duration = Duration::from_secs(10);
/// How many orders are deleted at once, at most, while a product has more.
const ORDERS_MAX: u32 = 10_000;

impl SqlStock {
    /// A session, and the mark of its server. A standby that takes its place has another mark. A
    /// restart does not change it, because these databases keep what they have confirmed. The mark
    /// is empty if the server does not say who it is.
    ///
    /// # Errors
    /// The database did not answer.
    pub(super) async fn session_with_server_id(
        &self,
        op: Op,
    ) -> Result<(Session, String), BackendError> {
        let sql = match self.client.dialect() {
            // Each promotion begins a timeline with the next number. Until the first checkpoint
            // after it, which may take minutes, only the end of the recovery names this timeline.
            Dialect::Postgres => {
                "SELECT s.system_identifier + GREATEST(c.timeline_id, r.min_recovery_end_timeline) \
                 FROM pg_control_system() s, pg_control_checkpoint() c, pg_control_recovery() r"
            }
            // Servers that replicate from each other must not have the same one.
            Dialect::MySql => "SELECT CAST(@@GLOBAL.server_id AS SIGNED)",
        };
        let mut session = self.client.session_soon().await?;
        let rows: Result<Vec<(i64,)>, BackendError> = session.rows(op, sql, &[]).await;
        match rows {
            Ok(rows) => {
                let server_id =
                    rows.first().map_or_else(String::new, |(server_id,)| format!("{server_id:x}"));
                Ok((session, server_id))
            }
            Err(error) if error.is_unknown() => Err(error),
            Err(_) => {
                // A session that was refused a right is not used again.
                drop(session);
                Ok((self.client.session_soon().await?, String::new()))
            }
        }
    }

    /// Puts a product on sale; without `is_reset`, only if it is new. Says whether it did. `begin`
    /// makes the generation from the mark of the server.
    pub(super) async fn write_stock(
        &self,
        product: &Product,
        stock: u64,
        is_reset: bool,
        begin: fn(&str) -> Generation,
    ) -> Result<bool, BackendError> {
        let marked = self.session_with_server_id(Op::Reset).await;
        let (mut session, server_id) = marked.map_err(BackendError::into_not_executed)?;
        let generation = begin(&server_id);
        let stock = i64::try_from(stock).unwrap_or(i64::MAX);
        let name = product.as_str();
        let values = [name.into(), generation.0.as_str().into(), stock.into(), stock.into()];
        let (insert, on_conflict) = match (self.client.dialect(), is_reset) {
            (Dialect::Postgres, false) => ("INSERT", "ON CONFLICT DO NOTHING"),
            (Dialect::MySql, false) => ("INSERT IGNORE", ""),
            (Dialect::Postgres, true) => (
                "INSERT",
                "ON CONFLICT (product) DO UPDATE SET generation = excluded.generation, \
                 initial = excluded.initial, stock = excluded.stock, sold = 0, bar = NULL, \
                 version = locklab_products.version + 1",
            ),
            (Dialect::MySql, true) => (
                "INSERT",
                "ON DUPLICATE KEY UPDATE generation = VALUES(generation), \
                 initial = VALUES(initial), stock = VALUES(stock), sold = 0, bar = NULL, \
                 version = version + 1",
            ),
        };
        let sql = format!(
            "{insert} INTO locklab_products (product, generation, initial, stock) \
             VALUES (?, ?, ?, ?) {on_conflict}"
        );
        if !is_reset {
            return Ok(session.change(Duration::ZERO, Op::Reset, &sql, &values).await? == 1);
        }
        delete_orders_in_batches(&mut session, name)
            .await
            .map_err(BackendError::into_not_executed)?;
        let mut transaction = Transaction::deferred(session, RESET_WAIT);
        // Locks the product's row first, as every sale does, so that the two cannot deadlock.
        let row = transaction.read_any(product, ReadMode::ForUpdate).await?;
        // Without the right to delete them, the units stay until the next refill.
        if row.is_some_and(|row| row.is_in_units()) && self.client.refused_migration().is_none() {
            // Waits for the purchases that hold units, so that their orders are deleted too.
            transaction.delete_units(product).await?;
        }
        transaction.change(Op::Reset, &sql, &values).await?;
        for table in ["locklab_orders", "locklab_histories", "locklab_records"] {
            let sql = format!("DELETE FROM {table} WHERE product = ?");
            transaction.change(Op::Reset, &sql, &[name.into()]).await?;
        }
        transaction.delete_lost_update(Op::Reset, product).await?;
        transaction.commit().await?;
        Ok(true)
    }
}

/// Deletes the orders of a closed product in pieces, until a reset can delete the rest at once. If
/// the reset deleted all of them at once, it would take longer with each sale. Some day it would
/// take too long, and the product could never be put on sale again.
async fn delete_orders_in_batches(session: &mut Session, name: &str) -> Result<(), BackendError> {
    // The first order after a piece. Each search begins where the last piece has ended, because
    // Postgres still has what was deleted.
    let next = format!(
        "SELECT sold FROM locklab_orders WHERE product = ? AND sold >= ? \
         ORDER BY sold LIMIT 1 OFFSET {ORDERS_MAX}"
    );
    let delete = "DELETE FROM locklab_orders WHERE product = ? AND sold >= ? AND sold < ?";
    let mut from = 0_i64;
    loop {
        let values = [name.into(), from.into()];
        let found: Vec<(i64,)> = session.rows_within(RESET_WAIT, Op::Reset, &next, &values).await?;
        let Some((until,)) = found.into_iter().next() else { return Ok(()) };
        let values = [name.into(), from.into(), until.into()];
        session.change(RESET_WAIT, Op::Reset, delete, &values).await?;
        from = until;
    }
}
