//! The queue, limits and backoff of the SQL connection pool, independent of the database driver.
//!
//! A few handshakes at a time run in tasks of their own, and each new connection goes to whichever
//! caller is first in the queue. The usual pools do not fit:
//! - The pool of sqlx pings every connection that is returned, which doubles the round trips of a
//!   single statement. It also connects within the caller's future, so callers that time out faster
//!   than a handshake completes never get a connection, and only add to the server's load.
//! - bb8 does not serve callers in strict FIFO order, and reports a connect error to an error sink.
//!   The caller would see a timeout instead of "password authentication failed".

#[cfg(test)]
mod tests;

use std::{
    collections::VecDeque,
    io::ErrorKind,
    mem,
    pin::pin,
    sync::{Arc, Weak},
};

use futures_util::future::{BoxFuture, select_ok};
use parking_lot::Mutex;
use tokio::{
    runtime::Handle,
    sync::oneshot,
    time::{self, Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use super::error::{TOO_MANY_CONNECTIONS, has_code};
use crate::{
    clients::idle_check::{IDLE_AFTER, IdleCheck},
    wait::pacing,
};

const IDLE_TIMEOUT: Duration = Duration::from_secs(10 * 60);
const LIFETIME: Duration = Duration::from_secs(30 * 60);
/// How long an urgent checkout waits for the pool before it opens an extra connection.
const OVERFLOW_AFTER: Duration = Duration::from_millis(200);
/// The most concurrent handshakes of a pool.
const HANDSHAKES_MAX: usize = 4;
/// The timeout of a handshake, unless the client's timeout is longer.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);
/// The backoff after a transient connect error. It doubles up to [`BACKOFF_DOUBLINGS`] times.
const BACKOFF: Duration = Duration::from_millis(8);
const BACKOFF_DOUBLINGS: u32 = 5;

/// Opens, checks and closes the connections of a pool.
pub(super) trait Connector: Send + Sync + 'static {
    type Connection: Send;

    fn connect(&self) -> impl Future<Output = Result<Self::Connection, sqlx::Error>> + Send;

    /// Whether the server replies on this connection.
    fn ping(connection: &mut Self::Connection) -> impl Future<Output = bool> + Send;

    /// Closes a connection gracefully, so that the server logs no aborted connection.
    fn close(connection: Self::Connection) -> impl Future<Output = ()> + Send;
}

/// A connection pool that serves callers in FIFO order, and a server's new purchases last.
pub(super) struct FifoPool<C: Connector> {
    main: Arc<Shared<C>>,
    /// One extra connection, to terminate the sessions that have exhausted `main`.
    extra: Arc<Shared<C>>,
}

impl<C: Connector> Clone for FifoPool<C> {
    fn clone(&self) -> Self {
        Self { main: Arc::clone(&self.main), extra: Arc::clone(&self.extra) }
    }
}

struct Shared<C: Connector> {
    connector: Arc<C>,
    size: usize,
    /// If false, each connection is closed after its first use.
    reuses: bool,
    timeout: Duration,
    idle_check: IdleCheck,
    runtime: Handle,
    /// Dropping a [`Pooled`] locks this, so none may be dropped while it is locked.
    state: Mutex<State<C>>,
}

struct State<C: Connector> {
    /// A stack: the most recently used connection needs no ping, and surplus ones expire.
    idle: Vec<Pooled<C>>,
    /// Callers in the order of service, including some that have given up. Empty unless `idle` is.
    waiters: VecDeque<QueueEntry<C>>,
    /// Connections that are idle, in use, or in their handshake.
    slots: usize,
    /// Connect tasks that are not overdue, including those that are backing off.
    connecting: usize,
    /// Consecutive failed or overdue handshakes.
    failures: u32,
    /// Cancelled and replaced to discard all current connections and handshakes.
    epoch: CancellationToken,
}

struct QueueEntry<C: Connector> {
    sender: oneshot::Sender<Result<Pooled<C>, sqlx::Error>>,
    /// Such callers come after all others, so that a lock holder never waits behind them.
    is_new_work: bool,
}

impl<C: Connector> Default for State<C> {
    fn default() -> Self {
        Self {
            idle: Vec::new(),
            waiters: VecDeque::new(),
            slots: 0,
            connecting: 0,
            failures: 0,
            epoch: CancellationToken::new(),
        }
    }
}

/// A connection of the pool. Dropping it closes it abruptly: the server rolls back its transaction,
/// and frees its locks.
pub(super) struct Pooled<C: Connector> {
    pub(super) inner: C::Connection,
    /// When the server last replied on it.
    pub(super) replied: Instant,
    /// Whether another connection has failed since then.
    is_suspect: bool,
    opened: Instant,
    /// How long it took to open.
    handshake: Duration,
    epoch: CancellationToken,
    slot: Slot<C>,
}

/// A connection's share of the pool size. Dropping it makes room for a new connection.
struct Slot<C: Connector>(Weak<Shared<C>>);

impl<C: Connector> Drop for Slot<C> {
    fn drop(&mut self) {
        if let Some(pool) = self.0.upgrade() {
            pool.state.lock().slots -= 1;
            pool.grow();
        }
    }
}

/// A place in the queue. On drop, it passes on a connection that it was given.
struct Waiter<C: Connector>(oneshot::Receiver<Result<Pooled<C>, sqlx::Error>>);

impl<C: Connector> Drop for Waiter<C> {
    fn drop(&mut self) {
        self.0.close();
        if let Ok(Ok(connection)) = self.0.try_recv() {
            connection.release();
        }
    }
}

impl<C: Connector> Pooled<C> {
    fn is_expired(&self) -> bool {
        self.epoch.is_cancelled()
            || self.opened.elapsed() > LIFETIME
            || self.replied.elapsed() > IDLE_TIMEOUT
    }

    /// Whether the connection passes the pool's [`IdleCheck`], with this request as the ping.
    pub(super) async fn passes_idle_check<'a, F: Future<Output = bool>>(
        &'a mut self,
        ping: impl FnOnce(&'a mut C::Connection) -> F,
    ) -> bool {
        let Some(pool) = self.slot.0.upgrade() else { return false };
        pool.idle_check.passes(self.replied, self.handshake, ping(&mut self.inner)).await
    }

    /// Returns the connection to its pool, without a round trip.
    pub(super) fn release(self) {
        let Some(pool) = self.slot.0.upgrade() else { return };
        if pool.reuses && !self.is_expired() { pool.offer(self) } else { pool.close(self) }
    }
}

impl<C: Connector> Shared<C> {
    async fn check_out(self: &Arc<Self>) -> Result<Pooled<C>, sqlx::Error> {
        loop {
            let connection = match self.pop_or_enqueue() {
                Ok(connection) => connection,
                Err(mut waiter) => {
                    self.grow();
                    (&mut waiter.0).await.map_err(|_| sqlx::Error::PoolClosed)??
                }
            };
            if connection.is_expired() {
                self.close(connection);
            } else if !connection.is_suspect && connection.replied.elapsed() <= IDLE_AFTER {
                return Ok(connection);
            } else if let Some(connection) = self.validate(connection).await {
                return Ok(connection);
            }
        }
    }

    /// Pings a connection, and returns it if it is alive. The ping runs in a task of its own, so
    /// that dropped connections are detected even if every caller gives up sooner.
    async fn validate(&self, mut connection: Pooled<C>) -> Option<Pooled<C>> {
        let (sender, receiver) = oneshot::channel();
        let mut waiter = Waiter(receiver);
        self.runtime.spawn(async move {
            if !connection.passes_idle_check(C::ping).await {
                // Before the caller wakes, so that the slot is free for a replacement.
                return drop(connection);
            }
            connection.replied = Instant::now();
            connection.is_suspect = false;
            if let Err(Ok(declined)) = sender.send(Ok(connection)) {
                declined.release();
            }
        });
        (&mut waiter.0).await.ok()?.ok()
    }

    fn pop_or_enqueue(&self) -> Result<Pooled<C>, Waiter<C>> {
        let mut state = self.state.lock();
        if let Some(connection) = state.idle.pop() {
            return Ok(connection);
        }
        // Bounds the queue while no connection is returned.
        if state.waiters.len() == state.waiters.capacity() {
            state.waiters.retain(|waiter| !waiter.sender.is_closed());
        }
        let (sender, receiver) = oneshot::channel();
        let is_new_work = pacing::is_new_work();
        let index = state.waiters.partition_point(|waiter| is_new_work || !waiter.is_new_work);
        state.waiters.insert(index, QueueEntry { sender, is_new_work });
        Err(Waiter(receiver))
    }

    /// Gives a connection to the first waiter, or keeps it for the next caller.
    fn offer(&self, mut connection: Pooled<C>) {
        loop {
            let mut state = self.state.lock();
            let waiter = match state.waiters.pop_front() {
                Some(waiter) => waiter.sender,
                None if self.reuses => {
                    // Sorted by last use, so that a restored surplus connection still expires.
                    let index = state.idle.iter().rposition(|it| it.replied <= connection.replied);
                    return state.idle.insert(index.map_or(0, |index| index + 1), connection);
                }
                None => break,
            };
            drop(state);
            match waiter.send(Ok(connection)) {
                Err(Ok(declined)) => connection = declined,
                _ => return,
            }
        }
        self.close(connection);
    }

    /// Closes a connection in the background. Its slot is free only then.
    fn close(&self, Pooled { inner, slot, .. }: Pooled<C>) {
        let timeout = self.timeout;
        self.runtime.spawn(async move {
            time::timeout(timeout, C::close(inner)).await.ok();
            drop(slot);
        });
    }

    /// Closes the idle connections that have expired.
    fn close_expired(&self) {
        let expired: Vec<Pooled<C>> =
            self.state.lock().idle.extract_if(.., |connection| connection.is_expired()).collect();
        for connection in expired {
            self.close(connection);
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
            state.waiters.retain(|waiter| !waiter.sender.is_closed());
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
    async fn connect(self: Arc<Self>, slot: Slot<C>, epoch: CancellationToken) {
        let started = Instant::now();
        let handshake = self.connector.connect();
        let handshake = time::timeout(self.timeout.max(HANDSHAKE_TIMEOUT), handshake);
        let mut handshake = pin!(epoch.run_until_cancelled(handshake));
        let in_time = time::timeout(self.timeout, &mut handshake).await;
        let is_overdue = in_time.is_err();
        let connected = match in_time {
            Ok(connected) => connected,
            // It may hang at one bad backend of a load balancer, so it must not block others.
            // They start one per timeout, which is the backoff, until one succeeds.
            Err(_) => {
                self.record_failure();
                self.end_connecting();
                handshake.await
            }
        };
        match connected {
            Some(Ok(Ok(inner))) => {
                self.state.lock().failures = 0;
                let now = Instant::now();
                let epoch = epoch.clone();
                self.offer(Pooled {
                    inner,
                    replied: now,
                    is_suspect: false,
                    opened: now,
                    handshake: now - started,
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
            Some(Err(_)) => {
                if !is_overdue {
                    self.record_failure();
                }
                drop(slot);
            }
            None => drop(slot),
        }
        // A late success lifts the limit of one handshake at a time.
        if is_overdue { self.grow() } else { self.end_connecting() }
    }

    fn end_connecting(self: &Arc<Self>) {
        self.state.lock().connecting -= 1;
        self.grow();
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
            _ => has_code(error, TOO_MANY_CONNECTIONS) && self.state.lock().slots > 0,
        }
    }

    fn fail_first_waiter(&self, error: sqlx::Error) {
        let mut state = self.state.lock();
        state.waiters.retain(|waiter| !waiter.sender.is_closed());
        if let Some(waiter) = state.waiters.pop_front() {
            waiter.sender.send(Err(error)).ok();
        }
    }
}

impl<C: Connector> FifoPool<C> {
    /// Creates a pool that connects on demand.
    pub(super) fn new(connector: C, size: usize, timeout: Duration) -> Self {
        let connector = Arc::new(connector);
        let shared = |size, reuses| {
            let connector = Arc::clone(&connector);
            let runtime = Handle::current();
            let idle_check = IdleCheck::new(timeout);
            let state = Mutex::default();
            Arc::new(Shared { connector, size, reuses, timeout, idle_check, runtime, state })
        };
        Self { main: shared(size, true), extra: shared(1, false) }
    }

    pub(super) fn connector(&self) -> &C {
        &self.main.connector
    }

    /// Discards all connections and handshakes. Connections in use are closed when they return.
    pub(super) fn renew(&self) {
        for pool in [&self.main, &self.extra] {
            let epoch = mem::take(&mut pool.state.lock().epoch);
            epoch.cancel();
        }
    }

    /// Closes the idle connections that are too old, or that [`Self::renew`] has discarded.
    pub(super) fn close_expired(&self) {
        self.main.close_expired();
    }

    /// Checks out the idle connections that are due, and maintains each in a task of its own.
    pub(super) fn maintain_idle<F: Future<Output = ()> + Send + 'static>(
        &self,
        is_due: impl FnMut(&mut Pooled<C>) -> bool,
        maintain: impl Fn(Pooled<C>) -> F,
    ) {
        let due: Vec<Pooled<C>> = self.main.state.lock().idle.extract_if(.., is_due).collect();
        for connection in due {
            self.main.runtime.spawn(maintain(connection));
        }
    }

    /// Has every idle connection pinged before its next use. What has broken one connection, such
    /// as a server restart, has often broken them all.
    pub(super) fn suspect_idle(&self) {
        for connection in &mut self.main.state.lock().idle {
            connection.is_suspect = true;
        }
    }

    /// Checks a connection out. If it `is_urgent` and none is free soon, opens an extra one.
    pub(super) async fn check_out(&self, is_urgent: bool) -> Result<Pooled<C>, sqlx::Error> {
        let main = self.main.check_out();
        if !is_urgent {
            return main.await;
        }
        let extra = async {
            time::sleep(OVERFLOW_AFTER).await;
            self.extra.check_out().await
        };
        // If the server rejects the extra connection, a pooled one may still become free.
        let either: [BoxFuture<'_, _>; 2] = [Box::pin(main), Box::pin(extra)];
        select_ok(either).await.map(|(connection, _)| connection)
    }

    /// Whether every waiter can get a new connection, so that none waits for another caller.
    pub(super) fn has_room_for_waiters(&self) -> bool {
        let state = self.main.state.lock();
        let room = self.main.size - state.slots + state.connecting;
        let mut waiters = state.waiters.iter().filter(|waiter| !waiter.sender.is_closed());
        state.failures == 0 && waiters.nth(room).is_none()
    }

    /// The numbers of connections that are in use, and idle.
    pub(super) fn usage(&self) -> (usize, usize) {
        let state = self.main.state.lock();
        (state.slots - state.idle.len(), state.idle.len())
    }
}
