//! Detects a connection pooler that shares sessions between clients, which would break
//! session-level locks, session settings and prepared statements, or one that keeps the locks of a
//! disconnected client.

use std::io;

use sqlx::{
    Acquire, AssertSqlSafe, ConnectOptions, Connection as _, Executor, PgConnection, PgPool,
    postgres::{PgConnectOptions, PgListener, PgPoolOptions},
};
use tokio::time::{self, Duration, Instant};

use super::{
    connection_url::Target,
    error::{Phase, server_status},
    literals,
    probe::Connection,
};
use crate::clients::backend_timeout::backend_timeout;
use crate::{clients::status::ServerStatus, random::RandomSource};

/// Why session locks cannot be used, and what to do.
const BEHIND_POOLER: &str = "the database is behind a transaction pooler, which would leak session locks \
    to other clients. Connect directly, or use session pooling";
const NOT_RESET: &str = "a lock stayed held after its client disconnected, so a crashed holder would \
    block others forever. The session pooler must reset sessions: set server_reset_query = DISCARD \
    ALL in PgBouncer, or connect directly";

/// The first key of the two-key advisory lock that a session is left with. The second is its pid.
const CANARY: i32 = 0x4c4c_4359;
/// The first pause while waiting for that lock to be freed. It doubles each time.
const POLL_MIN: Duration = Duration::from_millis(5);
/// From this pause on, the session is more likely to be in a pool than to be still exiting.
const RECLAIM_AFTER: Duration = Duration::from_millis(80);
/// How many statements may try to reach the shared session that listens.
const UNLISTEN_ATTEMPTS: u32 = 100;

/// Takes, checks and releases a lock of MySQL whose name only this connection uses. Each answer is
/// 1 if sessions keep their locks.
const MYSQL: [&str; 3] = [
    "SELECT CAST(GET_LOCK(CONCAT('locklab ', CONNECTION_ID()), 0) AS SIGNED)",
    "SELECT CAST(IS_USED_LOCK(CONCAT('locklab ', CONNECTION_ID())) = CONNECTION_ID() AS SIGNED)",
    "SELECT CAST(RELEASE_LOCK(CONCAT('locklab ', CONNECTION_ID())) AS SIGNED)",
];

/// Checks that sessions can hold locks.
///
/// # Errors
/// They cannot; the status gives the reason.
pub(super) async fn check(
    connection: &mut Connection,
    target: &Target,
    timeout: Duration,
) -> Result<(), ServerStatus> {
    let problem = match (connection, target) {
        (Connection::Postgres(connection), Target::Postgres(target)) => {
            advisory_lock_problem(connection, target, timeout).await
        }
        (connection, _) => keeps_locks(connection).await.map(|it| (!it).then_some(BEHIND_POOLER)),
    };
    match problem {
        Ok(None) => Ok(()),
        Ok(Some(problem)) => Err(ServerStatus::Unfit(problem.into())),
        Err(error) => Err(server_status(&error, Phase::Probe)),
    }
}

/// Whether a pooler shares PostgreSQL sessions between connections. An error leaves that unknown.
pub(super) async fn shares_sessions(
    connection: &mut PgConnection,
    target: &PgConnectOptions,
    timeout: Duration,
) -> Result<bool, sqlx::Error> {
    let (_, mut listener) = connect_listener(target, timeout).await?;
    Ok(!has_dedicated_session(connection, &mut listener, timeout).await?)
}

async fn advisory_lock_problem(
    connection: &mut PgConnection,
    target: &PgConnectOptions,
    timeout: Duration,
) -> Result<Option<&'static str>, sqlx::Error> {
    let (pool, mut listener) = connect_listener(target, timeout).await?;
    if !has_dedicated_session(connection, &mut listener, timeout).await? {
        return Ok(Some(BEHIND_POOLER));
    }
    // Disconnects with a lock held, as a crashed holder does.
    let holder = listener.acquire().await?;
    let pid = session(holder).await?.unwrap_or_default();
    release_canary(holder).await?;
    holder.execute(AssertSqlSafe(format!("SELECT pg_advisory_lock({CANARY}, {pid})"))).await?;
    drop(listener);
    backend_timeout(timeout, pool.close()).await.map_err(io::Error::from)?;
    Ok((!is_canary_freed(connection, target, pid, timeout).await?).then_some(NOT_RESET))
}

/// A second connection. Closing the pool closes it, once the listener has been dropped.
async fn connect_listener(
    target: &PgConnectOptions,
    timeout: Duration,
) -> Result<(PgPool, PgListener), sqlx::Error> {
    let pool = PgPoolOptions::new().max_connections(1).acquire_timeout(timeout);
    let pool = pool.connect_lazy_with(target.clone());
    let mut listener = PgListener::connect_with(&pool).await?;
    listener.eager_reconnect(false);
    Ok((pool, listener))
}

async fn keeps_locks(connection: &mut Connection) -> Result<bool, sqlx::Error> {
    for query in MYSQL {
        let rows: Vec<(Option<i64>,)> = connection.rows(query).await?;
        if rows != [(Some(1),)] {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Whether two connections each have their own session. On an idle pooler, the backend pids reveal
/// sharing; on a busy one they may not. The decisive test is a notification, which an idle
/// connection receives only if it has its own session.
async fn has_dedicated_session(
    connection: &mut PgConnection,
    listener: &mut PgListener,
    timeout: Duration,
) -> Result<bool, sqlx::Error> {
    let ours = [session(connection).await?, session(connection).await?];
    let other = listener.acquire().await?;
    let others = [session(other).await?, session(other).await?];
    if ours[0] != ours[1] || others[0] != others[1] || ours[0] == others[0] {
        return Ok(false);
    }
    // Unique, so that the check of another process cannot answer this one.
    let channel = format!("locklab_{:x}", RandomSource::default().draw::<u64>());
    listener.listen(&channel).await?;
    connection.execute(AssertSqlSafe(format!("NOTIFY {channel}"))).await?;
    if let Ok(received) = backend_timeout(timeout, listener.try_recv()).await {
        received?.ok_or_else(|| io::Error::from(io::ErrorKind::ConnectionReset))?;
        return Ok(true);
    }
    // Silence is no proof. But a session delivers its pending notifications before it is ready for
    // the next query, so one that is still missing after a reply was lost by a pooler.
    let unlistened = unlisten(listener.acquire().await?, &channel);
    backend_timeout(timeout, unlistened).await.map_err(io::Error::from)??;
    match listener.next_buffered() {
        Some(_) => Err(io::Error::new(io::ErrorKind::TimedOut, "a notification was late").into()),
        None => Ok(false),
    }
}

/// Stops listening. A pooler may route the statement to any session, so it is repeated until it
/// reaches the one that listens.
async fn unlisten(connection: &mut PgConnection, channel: &str) -> Result<(), sqlx::Error> {
    let sql = format!(
        "SELECT 1 WHERE '{channel}' IN (SELECT pg_listening_channels()); UNLISTEN {channel}"
    );
    for _ in 0..UNLISTEN_ATTEMPTS {
        if has_rows(connection, &sql).await? {
            break;
        }
    }
    Ok(())
}

/// Whether the lock of the disconnected session `pid` is freed within the timeout.
async fn is_canary_freed(
    connection: &mut PgConnection,
    target: &PgConnectOptions,
    pid: i32,
    timeout: Duration,
) -> Result<bool, sqlx::Error> {
    let is_held = format!("SELECT 1 {} AND pid = {pid}", canaries());
    let deadline = Instant::now() + timeout;
    let mut pause = POLL_MIN;
    loop {
        let is_last = Instant::now() >= deadline;
        if !has_rows(connection, &is_held).await? {
            return Ok(true);
        }
        if is_last || (pause >= RECLAIM_AFTER && inherits_canary(target, deadline).await) {
            return Ok(false);
        }
        time::sleep_until(deadline.min(Instant::now() + pause)).await;
        pause *= 2;
    }
}

/// Whether a new connection gets a session that still has the lock, which it then releases.
async fn inherits_canary(target: &PgConnectOptions, deadline: Instant) -> bool {
    let inherits = async {
        let mut connection = target.connect().await?;
        let was_held = release_canary(&mut connection).await?;
        connection.close().await.map(|()| was_held)
    };
    matches!(time::timeout_at(deadline, inherits).await, Ok(Ok(true)))
}

/// Releases the lock that an earlier check left in this session. Returns whether there was one.
async fn release_canary(connection: &mut PgConnection) -> Result<bool, sqlx::Error> {
    let sql = format!(
        "SELECT pg_advisory_unlock({CANARY}, pid) {} AND pid = pg_backend_pid()",
        canaries()
    );
    has_rows(connection, &sql).await
}

fn canaries() -> String {
    format!("FROM pg_locks WHERE locktype = 'advisory' AND objsubid = 2 AND classid = {CANARY}")
}

async fn has_rows(connection: &mut PgConnection, sql: &str) -> Result<bool, sqlx::Error> {
    Ok(!connection.fetch_all(AssertSqlSafe(sql)).await?.is_empty())
}

async fn session(connection: &mut PgConnection) -> Result<Option<i32>, sqlx::Error> {
    let rows: Vec<(i32,)> = literals::rows(connection, "SELECT pg_backend_pid()").await?;
    Ok(rows.into_iter().next().map(|(session,)| session))
}
