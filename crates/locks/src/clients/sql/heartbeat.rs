//! Frees the locks and rows of a MySQL session whose client has gone silent.
//!
//! MySQL has no per-session TCP keepalive, and the system's default takes two hours. So a session
//! lowers its `wait_timeout` while it holds something, and pings the server to show that it is
//! alive. The next user of the connection usually needs the same timeout, so it is restored only
//! once the connection has been idle in the pool for a while.

use std::sync::{Arc, Weak};

use sqlx::{AssertSqlSafe, Executor};
use tokio::{
    sync::Mutex,
    time::{self, Duration},
};
use tokio_util::task::AbortOnDropHandle;

use super::{
    pool::{Lent, Link},
    probe::Connection,
    session_settings::whole_seconds,
};

/// How long a holder may be silent. Postgres's keepalive settings allow the same time.
const SILENCE_MAX: Duration = Duration::from_secs(20);
/// The largest `wait_timeout` that MySQL accepts on every system.
const SECONDS_MAX: u64 = 2_147_483;
const INTERVAL: Duration = Duration::from_secs(4);
/// The `wait_timeout` of a new connection.
const SECONDS_DEFAULT: u64 = 28_800;

/// The timeouts of a MySQL session in seconds, or `None` if unknown. They are sent only when they
/// change, because a SET costs the server nearly as much as a query.
#[derive(Clone, Copy)]
pub(super) struct Timeouts {
    wait_timeout: Option<u64>,
    lock_wait: Option<u128>,
}

impl Timeouts {
    pub(super) const NEW: Self = Self { wait_timeout: Some(SECONDS_DEFAULT), lock_wait: None };
    pub(super) const UNKNOWN: Self = Self { wait_timeout: None, lock_wait: None };

    /// Whether the server may close the connection soon unless it is used.
    pub(super) fn may_expire(self) -> bool {
        self.wait_timeout.is_none_or(|seconds| seconds < SECONDS_DEFAULT)
    }

    /// The statement, if one is needed, for a holder that relies on its session for `ttl` after
    /// each reply.
    pub(super) fn set_wait_timeout(&mut self, ttl: Duration) -> Option<String> {
        let seconds = ttl.as_secs().saturating_add(1).clamp(SILENCE_MAX.as_secs(), SECONDS_MAX);
        let has_changed = self.wait_timeout.replace(seconds) != Some(seconds);
        has_changed.then(|| format!("SET SESSION wait_timeout = {seconds}"))
    }

    /// The statement, if one is needed, that limits the wait for each row lock.
    pub(super) fn set_lock_wait(&mut self, wait: Duration) -> Option<String> {
        let seconds = whole_seconds(wait);
        let has_changed = self.lock_wait.replace(seconds) != Some(seconds);
        has_changed.then(|| format!("SET SESSION innodb_lock_wait_timeout = {seconds}"))
    }
}

/// Whether a pooled connection is idle for long enough to need [`restore`].
pub(super) fn needs_restore(link: &mut Link) -> bool {
    link.timeouts.may_expire() && link.replied.elapsed() > INTERVAL
}

/// Restores the default `wait_timeout`, and returns the connection to its pool. On any failure, the
/// connection is closed.
pub(super) async fn restore(mut link: Link, timeout: Duration) {
    let Connection::MySql(connection) = &mut link.connection else { return };
    let sql = AssertSqlSafe(format!("SET SESSION wait_timeout = {SECONDS_DEFAULT}"));
    if let Ok(Ok(_)) = time::timeout(timeout, connection.execute(sql)).await {
        link.timeouts.wait_timeout = Some(SECONDS_DEFAULT);
        link.release();
    }
}

/// A connection that a session shares with its heartbeat. It is closed on drop unless it was taken.
pub(super) struct SharedLink(pub(super) Option<Box<dyn Lent>>);

/// Pings the server whenever the connection is idle, until the result is dropped.
pub(super) fn start(link: &Arc<Mutex<SharedLink>>) -> AbortOnDropHandle<()> {
    AbortOnDropHandle::new(tokio::spawn(run(Arc::downgrade(link))))
}

async fn run(link: Weak<Mutex<SharedLink>>) {
    loop {
        time::sleep(INTERVAL).await;
        let Some(link) = link.upgrade() else { return };
        // `wait_timeout` does not apply while a statement runs.
        let Ok(mut link) = link.try_lock() else { continue };
        let Some(link) = link.0.as_mut().map(|link| link.link()) else { return };
        let Connection::MySql(connection) = &mut link.connection else { return };
        // No timeout: the session's next statement has one, and reports a broken connection.
        // Not COM_PING, which proxies such as ProxySQL answer themselves.
        if connection.execute("DO 0").await.is_err() {
            return;
        }
    }
}
