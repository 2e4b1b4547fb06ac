//! Type-erased constructors for the generic locks. Using the concrete types instead would
//! monomorphize their code again in the calling package.

use std::sync::Arc;

use super::Lock;
#[cfg(feature = "mysql")]
use super::mysql_lock::MySqlNamedLock;
#[cfg(feature = "postgres")]
use super::postgres_advisory::Advisory;
#[cfg(feature = "redis")]
use super::{layered::LayeredLock, naive::NaiveLock, safe::SafeLock, watchdog::WatchdogLock};
#[cfg(feature = "redis")]
use crate::clients::redis::RedisClient;
#[cfg(any(feature = "mysql", feature = "postgres"))]
use crate::{clients::sql::SqlClient, lock::sql_session::SessionLock};

/// The lock of [`naive`](super::naive).
#[cfg(feature = "redis")]
#[must_use]
pub fn naive(redis: Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(NaiveLock::new(redis))
}

/// The lock of [`safe`](super::safe).
#[cfg(feature = "redis")]
#[must_use]
pub fn safe(redis: Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(SafeLock::new(redis))
}

/// The lock of [`watchdog`](super::watchdog).
#[cfg(feature = "redis")]
#[must_use]
pub fn watchdog(redis: Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(WatchdogLock::new(redis))
}

/// The lock of `layered`.
#[cfg(feature = "redis")]
#[must_use]
pub fn layered(redis: Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(LayeredLock::new(redis))
}

/// The lock of [`postgres_advisory`](super::postgres_advisory).
#[cfg(feature = "postgres")]
#[must_use]
pub fn postgres_advisory(postgres: Arc<SqlClient>) -> Arc<dyn Lock> {
    Arc::new(SessionLock::<Advisory>::new(postgres))
}

/// The lock of [`mysql_lock`](super::mysql_lock).
#[cfg(feature = "mysql")]
#[must_use]
pub fn mysql_lock(mysql: Arc<SqlClient>) -> Arc<dyn Lock> {
    Arc::new(SessionLock::<MySqlNamedLock>::new(mysql))
}
