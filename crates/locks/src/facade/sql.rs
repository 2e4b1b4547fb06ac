//! The [`Locks`] constructors for Postgres advisory locks and MySQL named locks.

use std::sync::Arc;

use super::Locks;
#[cfg(feature = "mysql")]
use crate::lock::mysql_lock::MySqlNamedLock;
#[cfg(feature = "postgres")]
use crate::lock::postgres_advisory::Advisory;
use crate::{
    clients::{
        metrics::{BackendKind, BackendMetrics},
        sql::{Dialect, InvalidUrl, SqlClient, SqlOptions},
    },
    lease::metrics::LeaseMetrics,
    lock::sql_session::{SessionLock, SessionLockSql},
};

impl Locks {
    /// Creates [`postgres-advisory`](crate::lock::postgres_advisory) locks, which last as long as
    /// their connection, for up to 20 TTLs. Requires the `postgres` feature.
    ///
    /// `url` is `postgres://user[:password@]host[:port]/database`. Each lease and each waiter uses
    /// one connection from a pool of 20. The request timeout is 2 s. This succeeds even if Postgres
    /// is down, and connects later.
    ///
    /// If the pool is exhausted, a caller waits for a connection (for 2 s in
    /// [`Self::try_acquire`]), and on timeout gets
    /// [`BackendError::Contended`](crate::BackendError::Contended).
    ///
    /// If this process crashes, its locks are freed immediately, whatever the TTL. If its machine
    /// becomes unreachable, others wait until Postgres detects that, for up to 20 s.
    ///
    /// # Errors
    /// The URL is not valid.
    #[cfg(feature = "postgres")]
    pub async fn postgres_advisory(url: &str) -> Result<Self, InvalidUrl> {
        Self::connect_session_lock::<Advisory>(Dialect::Postgres, url).await
    }

    /// Creates [`mysql-lock`](crate::lock::mysql_lock) locks, which last as long as their
    /// connection, for up to 20 TTLs. Requires the `mysql` feature.
    ///
    /// `url` is `mysql://user[:password@]host[:port]/database`, also for MariaDB. Each lease and
    /// each waiter uses one connection from a pool of 20. The request timeout is 2 s. This succeeds
    /// even if the database is down, and connects later.
    ///
    /// If the pool is exhausted, a caller waits for a connection (for 2 s in
    /// [`Self::try_acquire`]), and on timeout gets
    /// [`BackendError::Contended`](crate::BackendError::Contended).
    ///
    /// If this process crashes, its locks are freed immediately, whatever the TTL. If it pauses, or
    /// its machine becomes unreachable, others wait for 20 s, or for the TTL if that is longer.
    ///
    /// # Errors
    /// The URL is not valid.
    #[cfg(feature = "mysql")]
    pub async fn mysql_lock(url: &str) -> Result<Self, InvalidUrl> {
        Self::connect_session_lock::<MySqlNamedLock>(Dialect::MySql, url).await
    }

    async fn connect_session_lock<W: SessionLockSql + 'static>(
        dialect: Dialect,
        url: &str,
    ) -> Result<Self, InvalidUrl> {
        let options = SqlOptions::new(url);
        let metrics = BackendMetrics::noop(BackendKind::SqlLocks, dialect.into());
        let client = SqlClient::connect(dialect, &options, metrics).await?;
        Ok(Self::new(SessionLock::<W>::new(Arc::new(client)), LeaseMetrics::noop()))
    }
}
