//! Frees the locks and rows of a MySQL session whose client has gone silent.
//!
//! MySQL has no per-session TCP keepalive, and the system's default takes two hours. So a session
//! lowers its `wait_timeout` while it holds something, and pings the server to show that it is
//! alive. The timeout is set and restored in messages that are sent anyway.

use std::sync::{Arc, Weak};

use sqlx::Executor;
use tokio::{
    sync::Mutex,
    time::{self, Duration},
};
use tokio_util::task::AbortOnDropHandle;

use super::{pool::Lent, probe::Connection};

/// How long a holder may be silent. Postgres's keepalive settings allow the same time.
const SILENCE_MAX: Duration = Duration::from_secs(20);
/// The largest `wait_timeout` that MySQL accepts on every system.
const SECONDS_MAX: u64 = 2_147_483;
const INTERVAL: Duration = Duration::from_secs(4);

/// Restores the `wait_timeout` of a session that goes back to the pool.
pub(crate) const RESTORE: &str = "SET SESSION wait_timeout = 28800";

/// The `wait_timeout` of a holder that relies on its session for `ttl` after each reply.
pub(crate) fn wait_timeout(ttl: Duration) -> u64 {
    ttl.as_secs().saturating_add(1).clamp(SILENCE_MAX.as_secs(), SECONDS_MAX)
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
