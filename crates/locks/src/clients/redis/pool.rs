//! The connection pool manager. It opens every connection except the shared one, and only to the
//! server that the shared one uses.
//!
//! While the shared connection is down, no other is attempted. The pool and the pub/sub task retry
//! on their own, but only the supervisor may retry a server that has denied access.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering},
};

use bb8_redis::bb8::{ManageConnection, Pool};
use parking_lot::Mutex;
use redis::Value;
use tokio::time::{self, Duration, Instant};

use super::{
    connector::{Connector, RedisConnection},
    errors,
    handshake::{ConnectError, ServerId},
};
use crate::clients::{
    client_state::{ClientState, denied_backoff},
    idle_check::{IDLE_AFTER, IdleCheck},
    ordered_watch::OrderedWatch,
};

/// Why a connection is not used any more that leads to another server than the shared one.
pub(super) const MOVED: &str = "the address now points to a different server";

/// The idle timeout. A burst opens hundreds of connections, and `maxclients` is shared with the
/// server's other clients.
const IDLE_MAX: Duration = Duration::from_secs(20);
/// How often to check for such connections.
const IDLE_INTERVAL: Duration = Duration::from_secs(10);

/// How much longer than the command timeout bb8 lets a checkout wait.
const CHECKOUT_MARGIN: Duration = Duration::from_secs(60);

/// The reconnect delay.
const RECONNECT_DELAY: Duration = Duration::from_millis(200);

/// A command that this user may not send, and why.
type Denied = (&'static str, Arc<str>);

/// Makes all connections but the shared one.
#[derive(Clone)]
pub(super) struct ConnectionManager {
    pub(super) connector: Connector,
    pub(super) shared: OrderedWatch<Option<RedisConnection>>,
    pub(super) client_state: Arc<ClientState>,
    /// Signals to the supervisor that the address now reaches a different server.
    pub(super) has_moved: Arc<AtomicBool>,
    refusal: Arc<Mutex<Option<ConnectBackoff>>>,
    idle_check: Arc<IdleCheck>,
    /// The commands that only some callers send, and that this user may not send.
    pub(super) denied: Arc<Mutex<Vec<Denied>>>,
}

/// The server accepted the shared connection, and refuses further ones.
struct ConnectBackoff {
    why: Arc<str>,
    /// How often the server has refused, counted once per backoff delay.
    count: u32,
    /// When the backoff ends.
    backoff_until: Instant,
}

impl ConnectionManager {
    pub(super) fn new(connector: Connector, client_state: Arc<ClientState>) -> Self {
        let (shared, has_moved, refusal, denied) = Default::default();
        let idle_check = Arc::new(IdleCheck::new(connector.timeout));
        Self { connector, shared, client_state, has_moved, refusal, idle_check, denied }
    }

    /// A pool of such connections, which are made when they are first needed.
    pub(super) fn pool(&self, size: u32) -> Pool<Self> {
        Pool::builder()
            .max_size(size.max(1))
            // A checkout has its own timeout, which excludes delays of this process.
            .connection_timeout(self.connector.timeout + CHECKOUT_MARGIN)
            .retry_connection(false)
            // Only this PING finds out that a connection is broken.
            .test_on_check_out(true)
            .idle_timeout(IDLE_MAX)
            .reaper_rate(IDLE_INTERVAL)
            .max_lifetime(None)
            .build_unchecked(self.clone())
    }

    pub(super) async fn opened(&self) {
        self.shared.until(Option::is_some).await;
    }

    /// Waits until the shared connection leads to another server.
    pub(super) async fn left(&self, server: &ServerId) {
        self.shared.until(|shared| is_other_server(shared, server)).await;
    }

    /// Whether a connection leads to the server of the shared one.
    ///
    /// # Errors
    /// The connection leads to another server than the shared one, or there is no shared one.
    pub(super) fn admit(&self, server: &ServerId) -> Result<(), ConnectError> {
        match &*self.shared.read() {
            None => Err(ConnectError::Away(self.client_state.reason())),
            shared if is_other_server(shared, server) => Err(ConnectError::Away(MOVED.into())),
            _ => Ok(()),
        }
    }

    /// Why the server accepts no connection but the shared one.
    pub(super) fn refusal(&self) -> Option<Arc<str>> {
        self.refusal.lock().as_ref().map(|refusal| Arc::clone(&refusal.why))
    }

    /// Opens a connection, unless backing off after a rejection. `server` gives its identity.
    pub(super) async fn open_checked<T>(
        &self,
        open: impl Future<Output = Result<T, ConnectError>>,
        server: impl Fn(&T) -> &ServerId,
    ) -> Result<T, ConnectError> {
        self.admit(&ServerId::default())?;
        if let Some(refusal) = &*self.refusal.lock()
            && Instant::now() < refusal.backoff_until
        {
            return Err(ConnectError::Refused(Arc::clone(&refusal.why)));
        }
        let opened = open.await.inspect_err(|error| self.record_refusal(error))?;
        *self.refusal.lock() = None;
        self.admit(server(&opened)).inspect_err(|_| {
            self.has_moved.store(true, Ordering::Relaxed);
            self.client_state.probe_trigger.notify_one();
        })?;
        Ok(opened)
    }

    /// Records that the server has refused a connection. Concurrent attempts count as one.
    fn record_refusal(&self, error: &ConnectError) {
        let (ConnectError::Refused(reason), now) = (error, Instant::now()) else { return };
        let mut refusal = self.refusal.lock();
        let count = match &*refusal {
            None => {
                let backend = self.client_state.name();
                tracing::warn!(backend, reason = %reason, "backend rejects new connections");
                1
            }
            Some(previous) if now < previous.backoff_until => return,
            Some(previous) => previous.count.saturating_add(1),
        };
        let (_, backoff) = denied_backoff(count);
        *refusal =
            Some(ConnectBackoff { why: Arc::clone(reason), count, backoff_until: now + backoff });
    }
}

impl ManageConnection for ConnectionManager {
    type Connection = RedisConnection;
    type Error = ConnectError;

    /// Retries until the connect timeout. bb8's own retries use the system clock, which keeps
    /// running while tokio's is paused, so simulations would not be deterministic.
    async fn connect(&self) -> Result<RedisConnection, ConnectError> {
        let until = Instant::now() + self.connector.timeout;
        loop {
            let result = self.open_checked(self.connector.link(), RedisConnection::server).await;
            if result.is_ok() || Instant::now() >= until {
                return result;
            }
            time::sleep(RECONNECT_DELAY.min(self.connector.timeout / 2)).await;
        }
    }

    async fn is_valid(&self, link: &mut RedisConnection) -> Result<(), ConnectError> {
        self.admit(link.server())?;
        let validated = link.validated();
        let is_alive = if validated.elapsed() <= IDLE_AFTER {
            ping(link).await
        } else {
            // bb8 takes the connection back if the caller gives up during the ping.
            link.in_doubt = true;
            self.idle_check.passes(validated, link.handshake(), ping(link)).await
        };
        if !is_alive {
            return Err(ConnectError::Away("no reply to PING".into()));
        }
        link.in_doubt = false;
        link.mark_validated();
        Ok(())
    }

    fn has_broken(&self, link: &mut RedisConnection) -> bool {
        link.in_doubt || is_other_server(&self.shared.read(), link.server())
    }
}

/// Whether the server replies. An error reply also shows that the connection is alive.
async fn ping(link: &mut RedisConnection) -> bool {
    let reply = redis::cmd("PING").query_async::<Value>(&mut link.connection).await;
    reply.err().is_none_or(|error| errors::is_server_reply(&error))
}

fn is_other_server(shared: &Option<RedisConnection>, server: &ServerId) -> bool {
    shared.as_ref().is_some_and(|shared| shared.server().differs(server))
}
