//! Frees the locks and rows of a MySQL session whose client has gone silent.
//!
//! MySQL has no per-session TCP keepalive, and the system's default takes two hours. So a session
//! lowers its `wait_timeout` while it holds something, and pings the server to show that it is
//! alive. The next user of the connection usually needs the same timeout, so it is restored only
//! once the connection has been idle in the pool for a while.

use std::sync::{Arc, Weak};

use sqlx::Executor;
use tokio::{
    sync::Mutex,
    time::{self, Duration},
};
use tokio_util::task::AbortOnDropHandle;

use super::{pool::ErasedConnection, probe::Connection};

const INTERVAL: Duration = Duration::from_secs(4);

/// A connection that a session shares with its heartbeat. It is closed on drop unless it was taken.
pub(super) struct SharedLink(pub(super) Option<Box<dyn ErasedConnection>>);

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
        let Some(link) = link.0.as_mut().map(|link| link.pooled()) else { return };
        let Connection::MySql(connection) = &mut link.inner.connection else { return };
        // No timeout: the session's next statement has one, and reports a broken connection.
        // Not COM_PING, which proxies such as ProxySQL answer themselves.
        if connection.execute("DO 0").await.is_err() {
            return;
        }
    }
}
