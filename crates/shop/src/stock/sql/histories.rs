//! History storage in SQL. Records are inserted in batches into separate tables, so that they do
//! not touch the rows that sales update.

use std::collections::HashSet;

use super::{SqlStock, idempotency::now_ms, transaction::BAR_OF_UNITS, units};
use crate::{
    history::Record,
    product::Product,
    stock::{
        AuditInput, PendingRecord,
        ledger::{Generation, Tally},
    },
};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, Isolation, Session, Value},
    },
    error::BackendError,
};
use tokio::time::Duration;

/// How many products may have a history.
const HISTORIES_MAX: i64 = 100;
/// For how long after its last record a history cannot be replaced by that of another product, in
/// ms.
const HISTORY_IDLE_MS: i64 = 5_000;
/// How many records are read at once. Each piece has the whole timeout of a statement to arrive,
/// and there may be 100 of them.
const PAGE_SIZE: i64 = 1_000;

impl SqlStock {
    /// Adds records to the histories, all in one transaction.
    pub(super) async fn add(&self, pending: &[PendingRecord]) -> Result<(), BackendError> {
        let mut session = self.client.session_soon().await?;
        session.begin(Op::Record, Isolation::ReadCommitted, self.client.timeout()).await?;
        // Known once a product has found all slots in use. The others without one are then skipped.
        let mut with_slot: Option<HashSet<String>> = None;
        for batch in pending.chunk_by(|one, next| one.product == next.product) {
            if with_slot.as_ref().is_some_and(|it| !it.contains(batch[0].product.as_str()))
                || self.append(&mut session, batch).await?
            {
                continue;
            }
            if !self.add_batch(&mut session, batch).await? {
                let sql = "SELECT product FROM locklab_histories";
                let rows: Vec<(String,)> = session.rows(Op::Record, sql, &[]).await?;
                with_slot = Some(rows.into_iter().map(|(product,)| product).collect());
            }
        }
        session.run(Op::Record, "COMMIT").await?;
        session.holds(false);
        Ok(())
    }

    /// The common case of [`Self::add_batch`], in fewer statements: all records name the generation
    /// of the product's history. Returns false otherwise, and adds nothing.
    async fn append(
        &self,
        session: &mut Session,
        pending: &[PendingRecord],
    ) -> Result<bool, BackendError> {
        let PendingRecord { product, generation, .. } = &pending[0];
        let is_uniform = pending.iter().all(|entry| entry.generation == *generation);
        let Some(generation) = generation.as_ref().filter(|_| is_uniform) else { return Ok(false) };
        let name = Value::from(product.as_str());
        let generation = generation.0.as_str().into();
        // Locks the history's row. A reset deletes that row, so it cannot come in between.
        let sql = format!(
            "UPDATE locklab_histories SET recorded = recorded + ?, added_ms = {} \
             WHERE product = ? AND generation = ?",
            now_ms(session.dialect())
        );
        let values = [(pending.len() as i64).into(), name, generation];
        if session.change_prepared(Op::Record, &sql, &values).await? == 0 {
            return Ok(false);
        }
        let sql = "SELECT recorded FROM locklab_histories WHERE product = ?";
        let rows: Vec<(i64,)> =
            session.rows_prepared(Duration::ZERO, Op::Record, sql, &[name]).await?;
        let recorded = rows.first().map_or(0, |(recorded,)| *recorded);
        let records: Vec<&Record> = pending.iter().map(|entry| &entry.record).collect();
        self.insert(session, [name, generation], recorded, &records).await.map(|()| true)
    }

    /// Inserts a batch whose last record has the number `recorded`, and trims the history.
    async fn insert(
        &self,
        session: &mut Session,
        [product, generation]: [Value<'_>; 2],
        recorded: i64,
        records: &[&Record],
    ) -> Result<(), BackendError> {
        let batch = serde_json::to_string(records).unwrap_or_default();
        let sql = "INSERT INTO locklab_records (product, generation, place, batch) \
                   VALUES (?, ?, ?, ?)";
        let values = [product, generation, recorded.into(), batch.as_str().into()];
        session.change_prepared(Op::Record, sql, &values).await?;
        let oldest = recorded - i64::from(self.records_max);
        if oldest > 0 {
            let sql = "DELETE FROM locklab_records \
                       WHERE product = ? AND generation = ? AND place <= ?";
            session.change_prepared(Op::Record, sql, &[product, generation, oldest.into()]).await?;
        }
        Ok(())
    }

    /// Adds records of one product, but only those that belong to its current generation. The notes
    /// may be from before a reset, from after it, or from orders that never learned the generation.
    /// Returns false if there is no slot for the product's history.
    async fn add_batch(
        &self,
        session: &mut Session,
        pending: &[PendingRecord],
    ) -> Result<bool, BackendError> {
        let product = &pending[0].product;
        let name = product.as_str();
        let Some((current, _)) = self::current(session, product, pending).await? else {
            return Ok(true);
        };
        let sql = "SELECT COUNT(*) FROM locklab_histories WHERE product = ?";
        let existing: Vec<(i64,)> = session.rows(Op::Record, sql, &[name.into()]).await?;
        if existing == [(0,)] && !self.evict_oldest(session).await? {
            return Ok(false);
        }
        // Other servers add records too. This statement waits for their transactions, and locks the
        // row of the history: what is read from here on does not change until the commit.
        let on_conflict = match session.dialect() {
            Dialect::Postgres => "ON CONFLICT (product) DO UPDATE SET added_ms = excluded.added_ms",
            Dialect::MySql => "ON DUPLICATE KEY UPDATE added_ms = VALUES(added_ms)",
        };
        let now = now_ms(session.dialect());
        let sql = format!(
            "INSERT INTO locklab_histories (product, generation, recorded, added_ms) \
             VALUES (?, ?, 0, {now}) {on_conflict}"
        );
        let values = [name.into(), current.as_str().into()];
        session.change(Duration::ZERO, Op::Record, &sql, &values).await?;
        let Some((current, records)) = self::current(session, product, pending).await? else {
            return Ok(true);
        };
        let sql = "SELECT recorded FROM locklab_histories WHERE product = ? AND generation = ?";
        let values = [name.into(), current.as_str().into()];
        let before: Vec<(i64,)> = session.rows(Op::Record, sql, &values).await?;
        let recorded = before.first().map_or(0, |(recorded,)| *recorded) + records.len() as i64;
        let sql = "UPDATE locklab_histories SET generation = ?, recorded = ? WHERE product = ?";
        let values = [current.as_str().into(), recorded.into(), name.into()];
        session.change(Duration::ZERO, Op::Record, sql, &values).await?;
        self.insert(session, [name.into(), current.as_str().into()], recorded, &records).await?;
        Ok(true)
    }

    /// Makes room for one more history, by deleting the one that was added to the longest time ago.
    /// False while all histories are in use: otherwise products would keep deleting each other's
    /// history.
    async fn evict_oldest(&self, session: &mut Session) -> Result<bool, BackendError> {
        let now = now_ms(session.dialect());
        let sql = format!(
            "SELECT product, {now} - added_ms, (SELECT COUNT(*) FROM locklab_histories), \
             (SELECT MAX(added_ms) FROM locklab_histories) - {now} \
             FROM locklab_histories ORDER BY added_ms LIMIT 1"
        );
        let oldest: Vec<(String, i64, i64, i64)> = session.rows(Op::Record, &sql, &[]).await?;
        let Some((product, age_ms, count, ahead_ms)) = oldest.into_iter().next() else {
            return Ok(true);
        };
        if count < HISTORIES_MAX {
            return Ok(true);
        }
        if age_ms < HISTORY_IDLE_MS {
            if ahead_ms > HISTORY_IDLE_MS {
                // The clock was set back. These would seem to be in use until it has caught up.
                let ahead = format!("added_ms > {now} + {HISTORY_IDLE_MS}");
                let sql = format!("UPDATE locklab_histories SET added_ms = {now} WHERE {ahead}");
                session.change(Duration::ZERO, Op::Record, &sql, &[]).await?;
            }
            return Ok(false);
        }
        // The history comes first, because another server that adds to it has locked its row. The
        // records of that server would be left behind otherwise. In the next history of the
        // product, a record with the place of one of them could never be added.
        for table in ["locklab_histories", "locklab_records"] {
            let sql = format!("DELETE FROM {table} WHERE product = ?");
            let values = [product.as_str().into()];
            session.change(Duration::ZERO, Op::Record, &sql, &values).await?;
        }
        Ok(true)
    }

    /// Reads numbers and history of a product at one instant: the history in pieces, which all come
    /// from the same snapshot.
    pub(super) async fn read_evidence(
        &self,
        product: &Product,
    ) -> Result<Option<AuditInput>, BackendError> {
        let (mut session, server_id) = self.session_with_server_id(Op::Tally).await?;
        session.begin(Op::Tally, Isolation::Snapshot, self.client.timeout()).await?;
        let Some(tally) = tally(&mut session, product).await? else {
            session.run(Op::Tally, "COMMIT").await?;
            session.holds(false);
            return Ok(None);
        };
        let sql = "SELECT generation FROM locklab_products WHERE product = ?";
        let name = product.as_str().into();
        let current: Vec<(String,)> = session.rows(Op::Tally, sql, &[name]).await?;
        let generation = current.into_iter().next().unwrap_or_default().0;
        let of = generation.as_str().into();
        let sql = "SELECT recorded FROM locklab_histories WHERE product = ? AND generation = ?";
        let recorded: Vec<(i64,)> = session.rows(Op::Tally, sql, &[name, of]).await?;
        let recorded = recorded.first().map_or(0, |(recorded,)| *recorded);
        let sql = "SELECT batch FROM locklab_records WHERE product = ? AND generation = ? \
                       AND place > ? AND place <= ? ORDER BY place";
        let oldest = (recorded - i64::from(self.records_max)).max(0);
        let mut batches: Vec<(String,)> = Vec::new();
        for before in (oldest..recorded).step_by(PAGE_SIZE as usize) {
            let values = [name, of, before.into(), (before + PAGE_SIZE).into()];
            let page: Vec<(String,)> = session.rows(Op::Tally, sql, &values).await?;
            batches.extend(page);
        }
        session.run(Op::Tally, "COMMIT").await?;
        session.holds(false);
        let records_max = self.records_max as usize;
        let read = move || {
            // A batch that this version cannot read, because another version wrote it, is left out.
            // Its records then count as dropped.
            let read = |(batch,): &(String,)| serde_json::from_str::<Vec<Record>>(batch);
            let mut history: Vec<Record> =
                batches.iter().filter_map(|batch| read(batch).ok()).flatten().collect();
            // Old records are deleted only in whole batches, so there may be some too many.
            history.drain(..history.len().saturating_sub(records_max));
            history
        };
        let evidence = AuditInput::beside(tally, recorded.unsigned_abs(), read).await?;
        let is_replaced = Generation(generation).is_from_elsewhere(&server_id);
        Ok(Some(AuditInput { is_replaced, ..evidence }))
    }
}

/// The current generation of a product, and the records that belong to it. `None` if there are no
/// such records, or the product was never put on sale. An order that began during a reset learned
/// an empty generation, and belongs to whichever is current.
async fn current<'a>(
    session: &mut Session,
    product: &Product,
    pending: &'a [PendingRecord],
) -> Result<Option<(String, Vec<&'a Record>)>, BackendError> {
    let sql = "SELECT generation FROM locklab_products WHERE product = ?";
    let now: Vec<(String,)> = session.rows(Op::Record, sql, &[product.as_str().into()]).await?;
    let Some((now,)) = now.into_iter().next() else { return Ok(None) };
    let is_current = |entry: &&PendingRecord| {
        entry.generation.as_ref().is_none_or(|expected| expected.is_closed() || expected.0 == now)
    };
    let records: Vec<&Record> =
        pending.iter().filter(is_current).map(|entry| &entry.record).collect();
    Ok((!records.is_empty()).then_some((now, records)))
}

/// Reads stock and ledger of a product in one statement, and so at one instant. The row has the sum
/// of all orders: to add them up would take longer with each sale, until it takes too long.
pub(super) async fn tally(
    session: &mut Session,
    product: &Product,
) -> Result<Option<Tally>, BackendError> {
    let sql = "SELECT initial, stock, sold, bar FROM locklab_products WHERE product = ?";
    let rows: Vec<(i64, i64, i64, Option<i64>)> =
        session.rows(Op::Tally, sql, &[product.as_str().into()]).await?;
    match rows.first() {
        Some((.., Some(BAR_OF_UNITS))) => units::tally(session, product, "").await,
        row => Ok(row.map(|&(initial, stock, sold, _)| Tally { initial, stock, sold })),
    }
}
