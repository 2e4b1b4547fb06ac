//! The SQL connection pool.
//!
//! The pool of sqlx is not used, for two reasons. It pings every connection that is returned, which
//! doubles the round trips of a single statement. And it connects within the caller's future, so
//! callers that time out faster than a handshake completes never get a connection, and only add to
//! the server's load. Here, a few handshakes at a time run in tasks of their own, and each new
//! connection goes to whichever caller has waited longest.

use std::{
    collections::VecDeque,
    io::ErrorKind,
    mem,
    pin::pin,
    sync::{Arc, Weak},
};

use futures_util::future::{BoxFuture, select_ok};
use parking_lot::Mutex;
use sqlx::{AssertSqlSafe, Connection as _, Executor};
use tokio::{
    runtime::Handle,
    sync::oneshot,
    time::{self, Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use super::{
    Requirements,
    connection_url::Target,
    error::{FULL, has_code},
    mysql_timeouts::Timeouts,
    probe::Connection,
    session_settings,
};
use crate::clients::metrics::BackendMetrics;

/// A connection whose last reply is older than this is pinged before use.
const TRUSTED: Duration = Duration::from_secs(1);
const IDLE_TIMEOUT: Duration = Duration::from_secs(10 * 60);
/// How long a MySQL connection may be idle with the short `wait_timeout` of its last user.
const RESTORE_AFTER: Duration = Duration::from_secs(4);
const LIFETIME: Duration = Duration::from_secs(30 * 60);
/// How long an urgent checkout waits for the pool before it opens an extra connection.
const SOON: Duration = Duration::from_millis(200);
/// The most concurrent handshakes of a pool.
const HANDSHAKES_MAX: usize = 4;
/// The timeout of a handshake, unless the client's timeout is longer.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The backoff after a transient connect error. It doubles up to [`BACKOFF_DOUBLINGS`] times.
const BACKOFF: Duration = Duration::from_millis(8);
const BACKOFF_DOUBLINGS: u32 = 5;

/// A pool of connections to either database.
#[derive(Clone)]
pub(super) struct Pool {
    main: Arc<Shared>,
    /// One extra connection, to terminate the sessions that have exhausted `main`.
    extra: Arc<Shared>,
}

struct Shared {
    target: Target,
    needs: Requirements,
    size: usize,
    /// If false, each connection is closed after its first use.
    reuses: bool,
    timeout: Duration,
    runtime: Handle,
    /// Dropping a [`Link`] locks this, so none may be dropped while it is locked.
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    /// A stack: the most recently used connection needs no ping, and surplus ones expire.
    idle: Vec<Link>,
    /// Callers in FIFO order, including some that have given up. Empty unless `idle` is.
    waiters: VecDeque<oneshot::Sender<Result<Link, sqlx::Error>>>,
    /// Connections that are idle, in use, or in their handshake.
    slots: usize,
    /// Connect tasks that are not overdue, including those that are backing off.
    connecting: usize,
    /// Consecutive failed handshakes.
    failures: u32,
    /// Whether a pooler may run each transaction of a connection in another session.
    shares_sessions: bool,
    /// Cancelled and replaced to discard all current connections and handshakes.
    epoch: CancellationToken,
}

/// A connection of the pool. Dropping it closes it abruptly: the server rolls back its transaction,
/// and frees its locks.
pub(super) struct Link {
    pub(super) connection: Connection,
    /// Whether the connection has a session of its own, which keeps its settings and its prepared
    /// statements.
    pub(super) is_dedicated: bool,
    pub(super) timeouts: Timeouts,
    /// When the server last replied on it.
    pub(super) replied: Instant,
    /// Whether another connection has failed since then.
    is_suspect: bool,
    opened: Instant,
    epoch: CancellationToken,
    slot: Slot,
}

/// A connection's share of the pool size. Dropping it makes room for a new connection.
struct Slot(Weak<Shared>);

impl Drop for Slot {
    fn drop(&mut self) {
        if let Some(pool) = self.0.upgrade() {
            pool.state.lock().slots -= 1;
            pool.grow();
        }
    }
}

/// A place in the queue. On drop, it passes on a connection that it was given.
struct Waiter(oneshot::Receiver<Result<Link, sqlx::Error>>);

impl Drop for Waiter {
    fn drop(&mut self) {
        self.0.close();
        if let Ok(Ok(link)) = self.0.try_recv() {
            link.release();
        }
    }
}

impl Link {
    fn is_expired(&self) -> bool {
        self.epoch.is_cancelled()
            || self.opened.elapsed() > LIFETIME
            || self.replied.elapsed() > IDLE_TIMEOUT
    }

    /// Whether the server still replies. A recent reply is proof enough.
    async fn is_alive(&mut self) -> bool {
        if !self.is_suspect && self.replied.elapsed() <= TRUSTED {
            return true;
        }
        let is_alive = self.connection.ping().await.is_ok();
        (self.replied, self.is_suspect) = (Instant::now(), false);
        is_alive
    }

    fn needs_restore(&mut self) -> bool {
        self.timeouts.may_expire() && self.replied.elapsed() > RESTORE_AFTER
    }

    /// Restores MySQL's long `wait_timeout`, and returns to the pool. A failure closes the
    /// connection.
    async fn restore(mut self, timeout: Duration) {
        let Connection::MySql(connection) = &mut self.connection else { return };
        let restored = connection.execute(AssertSqlSafe(self.timeouts.restore()));
        if matches!(time::timeout(timeout, restored).await, Ok(Ok(_))) {
            self.release();
        }
    }

    fn release(self) {
        let Some(pool) = self.slot.0.upgrade() else { return };
        if pool.reuses && !self.is_expired() { pool.offer(self) } else { pool.close(self) }
    }
}

impl Shared {
    async fn check_out(self: &Arc<Self>) -> Result<Link, sqlx::Error> {
        loop {
            let mut link = match self.pop_or_enqueue() {
                Ok(link) => link,
                Err(mut waiter) => {
                    self.grow();
                    (&mut waiter.0).await.map_err(|_| sqlx::Error::PoolClosed)??
                }
            };
            if link.is_expired() {
                self.close(link);
            } else if link.is_alive().await {
                return Ok(link);
            }
        }
    }

    fn pop_or_enqueue(&self) -> Result<Link, Waiter> {
        let mut state = self.state.lock();
        if let Some(link) = state.idle.pop() {
            return Ok(link);
        }
        // Bounds the queue while no connection is returned.
        if state.waiters.len() == state.waiters.capacity() {
            state.waiters.retain(|waiter| !waiter.is_closed());
        }
        let (sender, receiver) = oneshot::channel();
        state.waiters.push_back(sender);
        Err(Waiter(receiver))
    }

    /// Gives a connection to the first waiter, or keeps it for the next caller.
    fn offer(&self, mut link: Link) {
        loop {
            let mut state = self.state.lock();
            let waiter = match state.waiters.pop_front() {
                Some(waiter) => waiter,
                None if self.reuses => {
                    // Sorted by last use, so that a restored surplus connection still expires.
                    let place = state.idle.iter().rposition(|it| it.replied <= link.replied);
                    return state.idle.insert(place.map_or(0, |place| place + 1), link);
                }
                None => break,
            };
            drop(state);
            match waiter.send(Ok(link)) {
                Err(Ok(declined)) => link = declined,
                _ => return,
            }
        }
        self.close(link);
    }

    /// Closes a connection gracefully, so that the server logs no aborted connection.
    fn close(&self, Link { connection, slot, .. }: Link) {
        let timeout = self.timeout;
        self.runtime.spawn(async move {
            match connection {
                Connection::Postgres(it) => time::timeout(timeout, it.close()).await.ok(),
                Connection::MySql(it) => time::timeout(timeout, it.close()).await.ok(),
            };
            drop(slot);
        });
    }

    /// Closes the idle connections that have expired.
    fn close_expired(&self) {
        let expired: Vec<Link> =
            self.state.lock().idle.extract_if(.., |link| link.is_expired()).collect();
        for link in expired {
            self.close(link);
        }
    }

    /// Starts a handshake for each waiter, as far as the limits allow.
    fn grow(self: &Arc<Self>) {
        loop {
            let mut state = self.state.lock();
            let limit = if state.failures == 0 { HANDSHAKES_MAX } else { 1 };
            if state.slots >= self.size || state.connecting >= limit {
                return;
            }
            state.waiters.retain(|waiter| !waiter.is_closed());
            if state.connecting >= state.waiters.len() {
                return;
            }
            state.slots += 1;
            state.connecting += 1;
            let epoch = state.epoch.clone();
            drop(state);
            self.runtime.spawn(Arc::clone(self).connect(Slot(Arc::downgrade(self)), epoch));
        }
    }

    /// Opens a connection for the pool, even if the caller that needed it gives up meanwhile.
    async fn connect(self: Arc<Self>, slot: Slot, epoch: CancellationToken) {
        let is_dedicated = !self.state.lock().shares_sessions;
        let handshake = self.handshake(is_dedicated);
        let handshake = time::timeout(self.timeout.max(HANDSHAKE_TIMEOUT), handshake);
        let epoch_of_link = epoch.clone();
        let mut handshake = pin!(epoch.run_until_cancelled(handshake));
        let in_time = time::timeout(self.timeout, &mut handshake).await;
        let is_overdue = in_time.is_err();
        let connected = match in_time {
            Ok(connected) => connected,
            // It may hang at one bad backend of a load balancer, so it must not block others.
            Err(_) => {
                self.end_connecting();
                handshake.await
            }
        };
        match connected {
            Some(Ok(Ok(connection))) => {
                self.state.lock().failures = 0;
                let (opened, replied, epoch) = (Instant::now(), Instant::now(), epoch_of_link);
                let is_suspect = false;
                self.offer(Link {
                    connection,
                    is_dedicated,
                    timeouts: Timeouts::new(self.timeout),
                    replied,
                    is_suspect,
                    opened,
                    epoch,
                    slot,
                });
            }
            Some(Ok(Err(error))) => {
                let backoff = self.record_failure();
                drop(slot);
                if self.is_transient(&error) {
                    time::sleep(backoff).await;
                } else {
                    self.fail_first_waiter(error);
                }
            }
            // Waiters have deadlines of their own.
            Some(Err(_)) | None => drop(slot),
        }
        if !is_overdue {
            self.end_connecting();
        }
    }

    fn end_connecting(self: &Arc<Self>) {
        self.state.lock().connecting -= 1;
        self.grow();
    }

    async fn handshake(&self, is_dedicated: bool) -> Result<Connection, sqlx::Error> {
        let mut connection = Connection::open(&self.target, self.timeout).await?;
        if let Connection::Postgres(connection) = &mut connection
            && is_dedicated
        {
            session_settings::tell_postgres(connection, self.timeout).await?;
            if matches!(self.needs, Requirements::Tables(_)) {
                // Fails on a standby, which would answer a prepared read with a stale stock.
                connection.execute("BEGIN READ WRITE; COMMIT").await?;
            }
        }
        Ok(connection)
    }

    /// Counts a failed handshake, and returns the backoff for it.
    fn record_failure(&self) -> Duration {
        let mut state = self.state.lock();
        state.failures = state.failures.saturating_add(1);
        BACKOFF * 2_u32.pow(state.failures.min(BACKOFF_DOUBLINGS))
    }

    /// Whether callers should keep waiting: the server is starting, or it is at its connection
    /// limit and they can share the connections that exist.
    fn is_transient(&self, error: &sqlx::Error) -> bool {
        match error {
            sqlx::Error::Io(error) => error.kind() == ErrorKind::ConnectionRefused,
            sqlx::Error::Database(reply) if reply.is_transient_in_connect_phase() => true,
            _ => has_code(error, FULL) && self.state.lock().slots > 0,
        }
    }

    fn fail_first_waiter(&self, error: sqlx::Error) {
        let mut state = self.state.lock();
        state.waiters.retain(|waiter| !waiter.is_closed());
        if let Some(waiter) = state.waiters.pop_front() {
            waiter.send(Err(error)).ok();
        }
    }
}

impl Pool {
    /// Creates a pool that connects on demand.
    pub(super) fn new(target: &Target, size: u32, timeout: Duration, needs: Requirements) -> Self {
        let shared = |size, reuses| {
            let (target, runtime, state) = (target.clone(), Handle::current(), Mutex::default());
            Arc::new(Shared { target, needs, size, reuses, timeout, runtime, state })
        };
        Self { main: shared(size as usize, true), extra: shared(1, false) }
    }

    /// Discards all connections and handshakes. Connections in use are closed when they return.
    pub(super) fn renew(&self) {
        for pool in [&self.main, &self.extra] {
            let epoch = mem::take(&mut pool.state.lock().epoch);
            epoch.cancel();
        }
    }

    /// Records whether a pooler shares sessions between connections. A change discards the current
    /// connections, which were set up for the opposite. Returns whether it was a change.
    pub(super) fn set_shares_sessions(&self, shares_sessions: bool) -> bool {
        let changes = [&self.main, &self.extra].map(|pool| {
            mem::replace(&mut pool.state.lock().shares_sessions, shares_sessions) != shares_sessions
        });
        let has_changed = changes.contains(&true);
        if has_changed {
            self.renew();
        }
        has_changed
    }

    /// Closes the idle connections that are too old, or that [`Self::renew`] has discarded.
    pub(super) fn close_expired(&self) {
        self.main.close_expired();
    }

    /// Keeps MySQL from closing the idle connections that still have a holder's short timeout.
    pub(super) fn restore_timeouts(&self) {
        let Shared { state, runtime, timeout, .. } = &*self.main;
        let due: Vec<Link> = state.lock().idle.extract_if(.., Link::needs_restore).collect();
        for link in due {
            runtime.spawn(link.restore(*timeout));
        }
    }

    /// Has every idle connection pinged before its next use. What has broken one connection, such
    /// as a server restart, has often broken them all.
    pub(super) fn suspect_idle(&self) {
        for link in &mut self.main.state.lock().idle {
            link.is_suspect = true;
        }
    }

    /// Checks a connection out. If it `is_urgent` and none is free soon, opens an extra one.
    pub(super) async fn check_out(&self, is_urgent: bool) -> Result<Link, sqlx::Error> {
        let main = self.main.check_out();
        if !is_urgent {
            return main.await;
        }
        let extra = async {
            time::sleep(SOON).await;
            self.extra.check_out().await
        };
        // If the server rejects the extra connection, a pooled one may still become free.
        let either: [BoxFuture<'_, _>; 2] = [Box::pin(main), Box::pin(extra)];
        select_ok(either).await.map(|(link, _)| link)
    }

    /// Records how many connections are in use, and how many are idle.
    pub(super) fn count(&self, metrics: &BackendMetrics) {
        let state = self.main.state.lock();
        let (used, idle) = (state.slots - state.idle.len(), state.idle.len());
        drop(state);
        metrics.pool_connections(used as u32, idle as u32);
    }
}

/// A type-erased [`Link`], so that other packages need not compile its drop code, which is most of
/// a database driver.
pub(super) trait Lent: Send {
    fn link(&mut self) -> &mut Link;
    /// Returns the connection to its pool, without a round trip. Every statement must have been
    /// answered, and the session must hold nothing.
    fn give_back(self: Box<Self>);
}

impl Lent for Link {
    fn link(&mut self) -> &mut Link {
        self
    }

    fn give_back(self: Box<Self>) {
        self.release();
    }
}
