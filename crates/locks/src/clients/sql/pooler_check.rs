//! Detects a connection pooler that shares sessions between clients, which would break
//! session-level locks, session settings and prepared statements.

use sqlx::{
    Acquire, AssertSqlSafe, Executor, PgConnection,
    postgres::{PgConnectOptions, PgListener, PgPoolOptions},
};
use tokio::time::{self, Duration};

use super::{
    connection_url::Target,
    error::{Phase, server_status},
    literals,
    probe::Connection,
};
use crate::clients::status::ServerStatus;

/// Why session locks cannot be used, and what to do.
const BEHIND_POOLER: &str = "the database is behind a transaction pooler, which would leak session locks \
    to other clients. Connect directly, or use session pooling";

/// The channel on which one connection notifies another.
const CHANNEL: &str = "locklab";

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
    let is_dedicated = match (connection, target) {
        (Connection::Postgres(connection), Target::Postgres(target)) => {
            has_dedicated_session(connection, target, timeout).await
        }
        (connection, _) => keeps_locks(connection).await,
    };
    match is_dedicated {
        Ok(true) => Ok(()),
        Ok(false) => Err(ServerStatus::Unfit(BEHIND_POOLER.into())),
        Err(error) => Err(server_status(&error, Phase::Probe)),
    }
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
    target: &PgConnectOptions,
    timeout: Duration,
) -> Result<bool, sqlx::Error> {
    let pool = PgPoolOptions::new().max_connections(1).acquire_timeout(timeout);
    let mut listener = PgListener::connect_with(&pool.connect_lazy_with(target.clone())).await?;
    let ours = [session(connection).await?, session(connection).await?];
    let other = listener.acquire().await?;
    let others = [session(other).await?, session(other).await?];
    if ours[0] != ours[1] || others[0] != others[1] || ours[0] == others[0] {
        return Ok(false);
    }
    listener.listen(CHANNEL).await?;
    connection.execute(AssertSqlSafe(format!("NOTIFY {CHANNEL}"))).await?;
    match time::timeout(timeout, listener.recv()).await {
        Ok(notification) => notification.map(|_| true),
        Err(_) => Ok(false),
    }
}

async fn session(connection: &mut PgConnection) -> Result<Option<i32>, sqlx::Error> {
    let rows: Vec<(i32,)> = literals::rows(connection, "SELECT pg_backend_pid()").await?;
    Ok(rows.into_iter().next().map(|(session,)| session))
}
