//! The idempotency store in SQL. Results are keyed by their product's generation, so that a reset
//! invalidates them.

use std::sync::Arc;

use async_trait::async_trait;
use tokio::time::{Duration, Instant};

use super::SqlStock;
use crate::stock::idempotency::{
    IdempotencyRecord, IdempotencyState, IdempotencyStore, StoredResult,
};
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, Session, SqlClient, Value},
    },
    error::BackendError,
};

/// How many expired results are deleted at once.
const DELETE_BATCH: u32 = 1_000;
/// How often a server looks for expired results, while orders come.
const CLEANUP_INTERVAL: Duration = Duration::from_secs(1);
/// The timeout of each statement that deletes them. No request waits for it.
const CLEANUP_TIMEOUT: Duration = Duration::from_secs(60);
/// How far back cleanup rescans for results that should be gone, in ms: another server may have
/// died while it deleted them.
const SLACK_MS: i64 = 10_000;

/// What this server knows of expired results.
#[derive(Debug, Default)]
pub(super) struct CleanupState {
    /// When it last looked for them.
    at: Option<Instant>,
    /// It has deleted all that had expired by then, in milliseconds since 1970.
    until_ms: i64,
}

/// Milliseconds since 1970, by the clock of the database. The clock is read once in a statement:
/// Postgres would otherwise read it for each row, and so look at each row instead of at an index.
pub(super) fn now_ms(dialect: Dialect) -> &'static str {
    match dialect {
        Dialect::Postgres => {
            "(SELECT CAST(EXTRACT(EPOCH FROM clock_timestamp()) * 1000 AS BIGINT))"
        }
        Dialect::MySql => "CAST(UNIX_TIMESTAMP(NOW(3)) * 1000 AS SIGNED)",
    }
}

fn primary_key(key: &IdempotencyRecord) -> [Value<'_>; 2] {
    [key.generation.0.as_str().into(), Value::Text(Some(key.name.as_str()))]
}

fn decode(text: &str) -> Result<StoredResult, BackendError> {
    serde_json::from_str(text).map_err(refused)
}

fn refused(error: serde_json::Error) -> BackendError {
    BackendError::Refused { backend: "the database", cause: error.into() }
}

/// The result stored under a key, if there is one, as text.
async fn text(
    session: &mut Session,
    key: &IdempotencyRecord,
) -> Result<Option<String>, BackendError> {
    let sql = "SELECT answer FROM locklab_answers WHERE generation = ? AND name = ?";
    let rows: Vec<(Option<String>,)> = session.rows(Op::Answer, sql, &primary_key(key)).await?;
    Ok(rows.into_iter().next().and_then(|(answer,)| answer))
}

/// The result stored under a key, if there is one.
pub(super) async fn load_result(
    session: &mut Session,
    key: &IdempotencyRecord,
) -> Result<Option<StoredResult>, BackendError> {
    text(session, key).await?.as_deref().map(decode).transpose()
}

/// Stores a result, unless there is one already.
pub(super) async fn store_result(
    session: &mut Session,
    key: &IdempotencyRecord,
    answer: &StoredResult,
) -> Result<(), BackendError> {
    let dialect = session.dialect();
    let on_conflict = match dialect {
        Dialect::Postgres => {
            "ON CONFLICT (generation, name) DO UPDATE SET \
             answer = COALESCE(locklab_answers.answer, excluded.answer), \
             until_ms = excluded.until_ms"
        }
        Dialect::MySql => {
            "ON DUPLICATE KEY UPDATE answer = COALESCE(answer, VALUES(answer)), \
             until_ms = VALUES(until_ms)"
        }
    };
    let now = now_ms(dialect);
    let sql = format!(
        "INSERT INTO locklab_answers (generation, name, claim, answer, until_ms) \
         VALUES (?, ?, ?, ?, {now} + ?) {on_conflict}"
    );
    let answer = serde_json::to_string(answer).map_err(refused)?;
    let claim = key.claim.as_str().into();
    let ttl = (key.ttl.as_millis() as i64).into();
    let values = [primary_key(key).as_slice(), &[claim, answer.as_str().into(), ttl]].concat();
    session.change(Duration::ZERO, Op::Answer, &sql, &values).await.map(|_| ())
}

/// Deletes expired results in batches. Does not rescan ranges that it has cleared: Postgres keeps
/// dead rows until a vacuum, and during a backup, and would scan them all.
async fn delete_expired(
    client: &Arc<SqlClient>,
    cleanup: &mut CleanupState,
) -> Result<(), BackendError> {
    let mut session = client.session_soon().await?;
    let clock = format!("SELECT {}", now_ms(session.dialect()));
    let now: Vec<(i64,)> = session.rows(Op::Answer, &clock, &[]).await?;
    let Some((now,)) = now.into_iter().next() else { return Ok(()) };
    // To plan, Postgres looks for the first entry of the index, past all that was deleted there, if
    // it sees a value that may be before it. It does not see what a query gives.
    let value = match session.dialect() {
        Dialect::Postgres => "(SELECT ?)",
        Dialect::MySql => "?",
    };
    let expired = format!("locklab_answers WHERE until_ms > {value} AND until_ms <= {value}");
    let next =
        format!("SELECT until_ms FROM {expired} ORDER BY until_ms LIMIT 1 OFFSET {DELETE_BATCH}");
    let delete = format!("DELETE FROM {expired}");
    let mut from = cleanup.until_ms - SLACK_MS;
    while from < now {
        let values = [from.into(), now.into()];
        let found: Vec<(i64,)> =
            session.rows_within(CLEANUP_TIMEOUT, Op::Answer, &next, &values).await?;
        let until = found.first().map_or(now, |(until,)| *until);
        let values = [from.into(), until.into()];
        session.change(CLEANUP_TIMEOUT, Op::Answer, &delete, &values).await?;
        from = until;
    }
    cleanup.until_ms = now;
    Ok(())
}

impl SqlStock {
    /// Starts deleting expired results, unless that was done recently. No buyer waits for it.
    fn spawn_cleanup_if_due(&self) {
        // It stays locked while they are deleted.
        let Ok(mut cleanup) = Arc::clone(&self.cleanup).try_lock_owned() else { return };
        if cleanup.at.is_some_and(|at| at.elapsed() < CLEANUP_INTERVAL) {
            return;
        }
        let client = Arc::clone(&self.client);
        tokio::spawn(async move {
            if let Err(error) = delete_expired(&client, &mut cleanup).await {
                tracing::debug!(%error, "could not delete expired idempotency keys");
            }
            cleanup.at = Some(Instant::now());
        });
    }
}

#[async_trait]
impl IdempotencyStore for SqlStock {
    async fn begin(
        &self,
        key: &IdempotencyRecord,
        ttl: Duration,
    ) -> Result<IdempotencyState, BackendError> {
        let mut session = self.client.session_soon().await?;
        self.spawn_cleanup_if_due();
        let now = now_ms(session.dialect());
        let insert = match session.dialect() {
            Dialect::Postgres => ("INSERT", "ON CONFLICT DO NOTHING"),
            Dialect::MySql => ("INSERT IGNORE", ""),
        };
        let sql = format!(
            "{} INTO locklab_answers (generation, name, claim, until_ms) \
             VALUES (?, ?, ?, {now} + ?) {}",
            insert.0, insert.1
        );
        let claim = key.claim.as_str().into();
        let ttl = (ttl.as_millis().max(1) as i64).into();
        let values = [primary_key(key).as_slice(), &[claim, ttl]].concat();
        if session.change(Duration::ZERO, Op::Answer, &sql, &values).await? == 1 {
            return Ok(IdempotencyState::First);
        }
        let existing = text(&mut session, key).await?;
        // An expired result no longer counts. If its row is still there, this order takes it over.
        let sql = format!(
            "UPDATE locklab_answers SET claim = ?, answer = NULL, until_ms = {now} + ? \
             WHERE generation = ? AND name = ? AND until_ms <= {now}"
        );
        let values = [[claim, ttl].as_slice(), &primary_key(key)].concat();
        if session.change(Duration::ZERO, Op::Answer, &sql, &values).await? == 1 {
            return Ok(IdempotencyState::First);
        }
        Ok(match existing {
            Some(answer) => IdempotencyState::Answered(decode(&answer)?),
            // If the other request has just given up, the next question finds that.
            None => IdempotencyState::UnderWay,
        })
    }

    async fn conclude(
        &self,
        key: &IdempotencyRecord,
        answer: StoredResult,
    ) -> Result<StoredResult, BackendError> {
        let mut session = self.client.session_soon().await?;
        store_result(&mut session, key, &answer).await?;
        Ok(load_result(&mut session, key).await?.unwrap_or(answer))
    }

    async fn abandon(&self, key: &IdempotencyRecord) -> Result<(), BackendError> {
        let mut session = self.client.session_soon().await?;
        let sql = "DELETE FROM locklab_answers \
                   WHERE generation = ? AND name = ? AND claim = ? AND answer IS NULL";
        let values = [primary_key(key).as_slice(), &[key.claim.as_str().into()]].concat();
        session.change(Duration::ZERO, Op::Answer, sql, &values).await.map(|_| ())
    }
}
