//! A pool of Redis connections that serves work in progress first.
//!
//! bb8 has one queue for all callers. So a server's new purchases wait in front of it, until there
//! is a connection for them.

use std::{
    ops::{Deref, DerefMut},
    sync::Arc,
};

use bb8_redis::bb8::{Pool, PooledConnection, RunError};
use parking_lot::Mutex;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::Instant,
};

use super::{connector::RedisConnection, handshake::ConnectError, pool::ConnectionManager};
use crate::wait::pacing;

/// New purchases leave one in this many connections to others, such as an audit.
const RESERVE_DIVISOR: u32 = 64;

/// A connection of a pool, to which it goes back when this is dropped.
pub(super) type PooledRedisConnection = Box<dyn DerefMut<Target = RedisConnection> + Send + Sync>;

pub(super) struct ConnectionPool {
    pub(super) inner: Pool<ConnectionManager>,
    /// How many connections new purchases may use.
    new_work_max: u32,
    new_work: Arc<Semaphore>,
    /// When a checkout last saw that many connections in use.
    exhausted_at: Mutex<Option<Instant>>,
}

impl ConnectionPool {
    pub(super) fn new(manager: &ConnectionManager, size: u32) -> Self {
        let new_work_max = size.max(1) - size / RESERVE_DIVISOR;
        let new_work = Arc::new(Semaphore::new(new_work_max as usize));
        Self { inner: manager.pool(size), new_work_max, new_work, exhausted_at: Mutex::default() }
    }

    pub(super) async fn check_out(&self) -> Result<PooledRedisConnection, RunError<ConnectError>> {
        self.record_exhaustion();
        let permit = match pacing::is_new_work() {
            true => Arc::clone(&self.new_work).acquire_owned().await.ok(),
            false => None,
        };
        let connection = self.inner.get_owned().await?;
        self.record_exhaustion();
        Ok(Box::new(Checkout { connection, _permit: permit }))
    }

    fn record_exhaustion(&self) {
        let state = self.inner.state();
        if state.connections >= self.new_work_max + state.idle_connections {
            *self.exhausted_at.lock() = Some(Instant::now());
        }
    }

    /// Whether a caller may have waited for other callers, and not for the server. The current size
    /// does not tell, because a full pool shrinks while it replaces a connection.
    pub(super) fn was_full_since(&self, started: Instant) -> bool {
        self.inner.state().connections >= self.new_work_max
            || self.exhausted_at.lock().is_some_and(|at| at >= started)
    }
}

struct Checkout {
    connection: PooledConnection<'static, ConnectionManager>,
    _permit: Option<OwnedSemaphorePermit>,
}

impl Deref for Checkout {
    type Target = RedisConnection;

    fn deref(&self) -> &RedisConnection {
        &self.connection
    }
}

impl DerefMut for Checkout {
    fn deref_mut(&mut self) -> &mut RedisConnection {
        &mut self.connection
    }
}
