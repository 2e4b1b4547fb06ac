//! `postgres-advisory`: a Postgres session-level advisory lock on a dedicated connection.
//!
//! - Algorithm: pg_try_advisory_lock (PostgreSQL documentation, "Advisory Locks"). The connection
//!   leaves the pool for as long as the lock is held, and is closed if its state is in doubt. For
//!   the lock survives a ROLLBACK: a connection that went back to the pool with a lock would leave
//!   it stranded there (authentik #23876 and DistributedLock #168 saw this behind PgBouncer, and
//!   sqlx #4198 after a dropped future). The key is the first 64 bits of SHA-256 of
//!   `locklab:{product}`, as a signed number:
//!   `('x' || left(encode(sha256('locklab:default'), 'hex'), 16))::bit(64)::bigint` in SQL, so that
//!   other programs can contend. Two of n products share a key with odds of n² / 2⁶⁵: for a million
//!   products, 1 in 37 million. These two would only wait for each other. With `retry=notify` or
//!   `fifo`, buyers wait in Postgres' own queue, each on a connection: first come, first served,
//!   across servers. Once waiters use half of the pool, further ones queue in their process. All
//!   locks of a cart share one connection.
//! - Resets: the statement that takes the lock also takes a shared two-key advisory lock, which
//!   tags the holder with its schema and product. A reset ends only holders with its own tag.
//! - Guarantees: mutual exclusion while the connection lives, for up to 20 TTLs. The lease is then
//!   reported lost, so that no holder keeps the lock forever. Every ttl/3 and before the write, the
//!   holder checks that its connection is alive. Without that confirmation, it does not write
//!   (`lost`).
//! - Does not guarantee: anything once the connection dies: Postgres frees the lock as soon as it
//!   notices, and a write that is on its way lands while the next holder works. Nor anything across
//!   a failover: the lock is in the memory of one server. Nor anything behind a pooler that shares
//!   connections between transactions (docs/experiments.md). Nor that others get in while a holder
//!   ignores that its lease is lost: Postgres' lock has no ttl.
//! - When the holder's machine vanishes: the server notices that within 20 s, because each session
//!   sets the server's TCP keepalive and `tcp_user_timeout` (not on Windows).
//! - Clock: a holder that gets no reply on its connection for a TTL considers the lock lost.
//! - Cancellation: safe at every await: the connection is closed. Postgres may notice late that a
//!   waiting connection has gone, so the release task ends it (pg_terminate_backend).
//! - Commands sent: pg_try_advisory_lock; an empty query every ttl/3 and before the write;
//!   pg_advisory_unlock. By waiters: pg_backend_pid, set_config of `lock_timeout`,
//!   pg_advisory_lock, an empty query. By a reset: pg_terminate_backend of holders. To show
//!   holders: SELECT from pg_locks.
//!
//! # Example
//!
//! ```no_run
//! # use std::time::Duration;
//! use locklab_locks::Locks;
//!
//! # async fn work() {}
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let locks = Locks::postgres_advisory("postgres://app:secret@10.0.0.1/shop").await?;
//! if let Some(lease) = locks.acquire("nightly", Duration::from_secs(5)).await? {
//!     tokio::select! {
//!         () = work() => {}
//!         () = lease.ended() => eprintln!("the connection has been silent for 5 s"),
//!     }
//!     // Before a write that matters, the connection is asked once more.
//!     if lease.confirm().await { /* write */ }
//!     println!("{:?}", lease.release().await);
//! }
//! # Ok(()) }
//! ```

use sha2::{Digest, Sha256};
use tokio::time::Duration;

use super::sql_session::{SessionHolder, SessionLockSql};
use crate::{
    clients::{
        metrics::Op,
        sql::{Session, Value},
    },
    error::BackendError,
    name::Name,
    token::Tag,
};

/// The SQL for Postgres advisory locks.
pub struct Advisory;

/// The sessions that hold advisory locks of this database, or wait for them.
const FROM_ADVISORY_LOCKS: &str = "FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 1 \
                       AND database = (SELECT oid FROM pg_database \
                                       WHERE datname = current_database())";
/// The key of a lock. `pg_locks` has its upper and its lower half in two columns.
const KEY: &str = "((CAST(classid AS BIGINT) << 32) | CAST(objid AS BIGINT))";
/// The first keys of the two-key advisory locks that serve as tags, and as guards of resets.
const TAGS: i32 = 0x4c4c_5447;
const GUARDS: i32 = 0x4c4c_5247;

/// The second key of a tag's lock, with a `?` for [`tag_text`]. It includes the schema, since each
/// schema can hold a shop. It is NULL if there is no tag, and lock functions then do nothing.
const TAG_KEY: &str = "hashtext(COALESCE(CAST(current_schema() AS TEXT), '') || ?)";

/// A statement that tries the lock. It returns `$granted` on success, 0 if the lock is held, and
/// NULL on a standby, which would grant the lock while others take it at the primary.
macro_rules! try_lock {
    ($granted:literal) => {
        concat!(
            "SELECT CAST(CASE WHEN pg_is_in_recovery() THEN NULL \
             WHEN pg_try_advisory_lock(?) THEN ",
            $granted,
            " ELSE 0 END AS BIGINT)"
        )
    };
}

/// The value for [`TAG_KEY`].
fn tag_text(tag: Tag) -> String {
    format!(" {tag}")
}

/// The second key of the guard of a lock.
fn guard_key(key: i64) -> i64 {
    key & i64::from(i32::MAX)
}

/// Waits for the lock, and then takes that of the tag.
async fn wait_for(
    session: &mut Session,
    key: i64,
    tag: Option<Tag>,
    wait: Duration,
) -> Result<Option<i64>, BackendError> {
    // Rounded up: a caller that timed out before its deadline would queue again.
    let timeout_ms = (wait.as_millis() + 1).min(i32::MAX as u128);
    // Not SET, which `pg_stat_statements` would record as a new statement for each value.
    let limit = format!("SELECT set_config('lock_timeout', '{timeout_ms}', false)");
    session.run(Op::Enqueue, &limit).await?;
    let lock = format!(
        "SELECT pg_advisory_lock(?), pg_try_advisory_lock_shared({TAGS}, {TAG_KEY}) \
         WHERE NOT pg_is_in_recovery()"
    );
    let tag = tag.map(tag_text);
    let values = [key.into(), Value::Text(tag.as_deref())];
    let granted = session.change(wait, Op::Enqueue, &lock, &values).await? == 1;
    Ok(granted.then_some(1))
}

impl SessionLockSql for Advisory {
    type Key = i64;

    fn key(name: &Name) -> i64 {
        let digest = Sha256::digest(format!("locklab:{name}"));
        let mut first = [0; 8];
        first.copy_from_slice(&digest[..8]);
        i64::from_be_bytes(first)
    }

    fn values(key: &i64) -> Vec<Value<'_>> {
        vec![(*key).into()]
    }

    // No two servers have been started in the same microsecond.
    const SESSION: &str = "SELECT CAST(pg_backend_pid() AS BIGINT), \
        CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) * 1000000 AS BIGINT)";
    const TRY: &str = try_lock!("pg_backend_pid()");
    // A session that answers still holds what it was granted.
    const IS_HELD: &str = "SELECT CAST(1 AS BIGINT) WHERE CAST(? AS BIGINT) IS NOT NULL";
    const RELEASE: &str = "SELECT CAST(CAST(pg_advisory_unlock(?) AS INT) AS BIGINT)";

    async fn holders(session: &mut Session, key: &i64) -> Result<Vec<i64>, BackendError> {
        let sql =
            format!("SELECT CAST(pid AS BIGINT) {FROM_ADVISORY_LOCKS} AND {KEY} = ? AND granted");
        let rows: Vec<(i64,)> = session.rows(Op::Clear, &sql, &[(*key).into()]).await?;
        Ok(rows.into_iter().map(|(pid,)| pid).collect())
    }

    fn called(key: &i64) -> String {
        format!("pg_advisory_lock({key})")
    }

    fn clear_command(key: &i64, session: i64) -> Option<String> {
        Some(format!(
            "psql -c \"SELECT pg_terminate_backend(pid) FROM pg_locks WHERE pid = {session} \
             AND locktype = 'advisory' AND objsubid = 1 AND granted AND {KEY} = {key}\""
        ))
    }

    async fn look(
        session: &mut Session,
        keys: &[i64],
    ) -> Result<Vec<Option<SessionHolder>>, BackendError> {
        let placeholders = vec!["?"; keys.len()].join(", ");
        let sql = format!(
            "SELECT {KEY}, CAST(MAX(CASE WHEN granted THEN pid END) AS BIGINT), \
             COUNT(CASE WHEN granted THEN NULL ELSE 1 END) {FROM_ADVISORY_LOCKS} AND {KEY} IN ({placeholders}) GROUP BY 1"
        );
        let values: Vec<Value<'_>> = keys.iter().map(|key| (*key).into()).collect();
        let rows: Vec<(i64, Option<i64>, i64)> = session.rows(Op::Look, &sql, &values).await?;
        let holder = |key: &i64| {
            let (_, session, waiting) = rows.iter().find(|(of, ..)| of == key)?;
            Some(SessionHolder { session: (*session)?, queue: u64::try_from(*waiting).ok() })
        };
        Ok(keys.iter().map(holder).collect())
    }

    async fn end(session: &mut Session, key: &i64, id: i64) -> Result<(), BackendError> {
        let sql = format!(
            "SELECT pg_terminate_backend(pid) {FROM_ADVISORY_LOCKS} AND {KEY} = ? AND pid = ?"
        );
        let values = [(*key).into(), id.into()];
        session.change(Duration::ZERO, Op::Clear, &sql, &values).await.map(|_| ())
    }

    async fn queue(
        session: &mut Session,
        key: &i64,
        wait: Duration,
    ) -> Result<Option<i64>, BackendError> {
        wait_for(session, *key, None, wait).await
    }

    async fn acquire(
        session: &mut Session,
        key: &i64,
        tag: Option<Tag>,
        _: Duration,
        wait: Option<Duration>,
    ) -> Result<Option<i64>, BackendError> {
        if let Some(wait) = wait {
            return wait_for(session, *key, tag, wait).await;
        }
        let sql = format!(
            try_lock!(
                "CASE WHEN pg_try_advisory_lock_shared({}, {}) IS NOT FALSE \
                 THEN pg_backend_pid() END"
            ),
            TAGS, TAG_KEY
        );
        let tag = tag.map(tag_text);
        let values = [(*key).into(), Value::Text(tag.as_deref())];
        let rows: Vec<(Option<i64>,)> =
            session.rows_prepared(Duration::ZERO, Op::Acquire, &sql, &values).await?;
        Ok(rows.first().and_then(|row| row.0))
    }

    /// An empty query is the cheapest proof that the session is alive.
    async fn confirm(session: &mut Session, op: Op, _: &i64) -> Result<bool, BackendError> {
        session.run(op, "-- locklab holds an advisory lock").await.map(|()| true)
    }

    async fn release(
        session: &mut Session,
        key: &i64,
        tag: Option<Tag>,
    ) -> Result<(bool, bool), BackendError> {
        // Postgres evaluates the columns from left to right.
        let sql = format!(
            "{}, NOT pg_try_advisory_xact_lock_shared({GUARDS}, CAST(? AS INT)), \
             pg_advisory_unlock_shared({TAGS}, {TAG_KEY})",
            Self::RELEASE
        );
        let tag = tag.map(tag_text);
        let values = [(*key).into(), guard_key(*key).into(), Value::Text(tag.as_deref())];
        let rows: Vec<(i64, bool)> =
            session.rows_prepared(Duration::ZERO, Op::Release, &sql, &values).await?;
        Ok(rows.first().map_or((false, true), |&(held, is_guarded)| (held == 1, is_guarded)))
    }

    async fn guard(session: &mut Session, key: &i64) -> Result<bool, BackendError> {
        let sql = format!("SELECT pg_try_advisory_lock({GUARDS}, {})", guard_key(*key));
        Ok(session.rows::<(bool,)>(Op::Clear, &sql, &[]).await? == [(true,)])
    }

    async fn evictable(
        session: &mut Session,
        key: &i64,
        tag: Tag,
    ) -> Result<Vec<i64>, BackendError> {
        let sql = format!(
            "SELECT CAST(pid AS BIGINT) FROM pg_locks WHERE locktype = 'advisory' AND granted \
             AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) \
             GROUP BY pid HAVING bool_or(objsubid = 1 AND {KEY} = ?) \
             AND bool_or(objsubid = 2 AND classid = {TAGS} AND CAST(objid AS INT) = {TAG_KEY})"
        );
        let tag = tag_text(tag);
        let values = [(*key).into(), tag.as_str().into()];
        let rows: Vec<(i64,)> = session.rows(Op::Clear, &sql, &values).await?;
        Ok(rows.into_iter().map(|(pid,)| pid).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_matches_documented_sql() {
        // psql: SELECT ('x' || left(encode(sha256('locklab:default'), 'hex'), 16))::bit(64)::bigint
        assert_eq!(Advisory::key(&Name::default()), 7_609_638_732_026_198_253);
    }
}
