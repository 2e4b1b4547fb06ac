//! The pool on the paused clock, with a scripted server.

use std::io;

use futures_util::{FutureExt, future};
use tokio::task::JoinHandle;

use super::*;
use crate::wait::pacing::{Pacer, PacerMetrics};

const TIMEOUT: Duration = Duration::from_secs(2);
/// The duration of a handshake.
const LATENCY: Duration = Duration::from_millis(10);

/// The result of one handshake.
enum Handshake {
    Fails(ErrorKind),
    Hangs,
}

/// A server that accepts connections once its script is used up.
#[derive(Default)]
struct FakeServer {
    script: VecDeque<Handshake>,
    /// When each handshake began. A connection's id is its index.
    handshakes: Vec<Instant>,
    pinged: Vec<usize>,
    /// The connections that were closed gracefully.
    closed: Vec<usize>,
    /// The connections that fail their ping.
    broken: Vec<usize>,
    /// The connections that never get a reply.
    dropped: Vec<usize>,
}

struct FakeConnector(Arc<Mutex<FakeServer>>);

struct FakeConnection {
    id: usize,
    server: Arc<Mutex<FakeServer>>,
}

impl Connector for FakeConnector {
    type Connection = FakeConnection;

    async fn connect(&self) -> Result<FakeConnection, sqlx::Error> {
        let (id, handshake) = {
            let mut server = self.0.lock();
            server.handshakes.push(Instant::now());
            (server.handshakes.len() - 1, server.script.pop_front())
        };
        time::sleep(LATENCY).await;
        match handshake {
            None => Ok(FakeConnection { id, server: Arc::clone(&self.0) }),
            Some(Handshake::Fails(kind)) => Err(io::Error::from(kind).into()),
            Some(Handshake::Hangs) => future::pending().await,
        }
    }

    async fn ping(connection: &mut FakeConnection) -> bool {
        if connection.server.lock().dropped.contains(&connection.id) {
            return future::pending().await;
        }
        time::sleep(LATENCY).await;
        let mut server = connection.server.lock();
        server.pinged.push(connection.id);
        !server.broken.contains(&connection.id)
    }

    async fn close(connection: FakeConnection) {
        connection.server.lock().closed.push(connection.id);
    }
}

type Checkout = JoinHandle<Result<Pooled<FakeConnector>, sqlx::Error>>;

struct Fixture {
    pool: Arc<FifoPool<FakeConnector>>,
    server: Arc<Mutex<FakeServer>>,
}

impl Fixture {
    fn new(size: usize, script: impl IntoIterator<Item = Handshake>) -> Self {
        let server = FakeServer { script: script.into_iter().collect(), ..FakeServer::default() };
        let server = Arc::new(Mutex::new(server));
        let pool = FifoPool::new(FakeConnector(Arc::clone(&server)), size, TIMEOUT);
        Self { pool: Arc::new(pool), server }
    }

    async fn check_out(&self) -> Pooled<FakeConnector> {
        complete(self.enqueue().await).await.unwrap()
    }

    /// Starts a checkout, and lets it run until it waits.
    async fn enqueue(&self) -> Checkout {
        let pool = Arc::clone(&self.pool);
        let checkout = tokio::spawn(async move { pool.check_out(false).await });
        tokio::task::yield_now().await;
        checkout
    }

    /// Fills the pool with idle connections, which the network then silently drops.
    async fn drop_idle(&self, count: usize) {
        for connection in future::join_all((0..count).map(|_| self.check_out())).await {
            connection.release();
        }
        time::sleep(IDLE_TIMEOUT / 2).await;
        self.server.lock().dropped.extend(0..count);
    }

    fn handshakes(&self) -> usize {
        self.server.lock().handshakes.len()
    }

    /// The time from the end of each handshake to the start of the next, in ms.
    fn backoffs(&self) -> Vec<u128> {
        let server = self.server.lock();
        server
            .handshakes
            .array_windows()
            .map(|&[one, next]| (next - one - LATENCY).as_millis())
            .collect()
    }
}

async fn complete(checkout: Checkout) -> Result<Pooled<FakeConnector>, sqlx::Error> {
    time::timeout(HANDSHAKE_TIMEOUT * 3, checkout).await.expect("the checkout hangs").unwrap()
}

/// Lets handshakes and background tasks finish.
async fn settle() {
    time::sleep(LATENCY * 5).await;
}

fn refusals(count: usize) -> impl Iterator<Item = Handshake> {
    (0..count).map(|_| Handshake::Fails(ErrorKind::ConnectionRefused))
}

#[tokio::test(start_paused = true)]
async fn waiters_are_served_in_fifo_order() {
    let fixture = Fixture::new(1, []);
    let mut connection = fixture.check_out().await;
    let mut waiters = VecDeque::new();
    for _ in 0..5 {
        waiters.push_back(fixture.enqueue().await);
    }
    while let Some(first) = waiters.pop_front() {
        connection.release();
        connection = complete(first).await.unwrap();
        assert!(!waiters.iter().any(JoinHandle::is_finished));
    }
    assert_eq!(fixture.handshakes(), 1);
}

#[tokio::test(start_paused = true)]
async fn new_caller_does_not_overtake_a_waiter() {
    let fixture = Fixture::new(1, []);
    let connection = fixture.check_out().await;
    let waiter = fixture.enqueue().await;
    connection.release();
    // The waiter's task has not run yet.
    assert!(fixture.pool.check_out(false).now_or_never().is_none());
    assert_eq!(complete(waiter).await.unwrap().inner.id, 0);
}

#[tokio::test(start_paused = true)]
async fn cancelled_waiter_is_skipped() {
    let fixture = Fixture::new(1, []);
    let connection = fixture.check_out().await;
    let cancelled = fixture.enqueue().await;
    let next = fixture.enqueue().await;
    cancelled.abort();
    settle().await;
    connection.release();
    assert_eq!(complete(next).await.unwrap().inner.id, 0);
}

#[tokio::test(start_paused = true)]
async fn waiter_that_is_cancelled_after_the_handover_passes_the_connection_on() {
    let fixture = Fixture::new(1, []);
    let connection = fixture.check_out().await;
    let mut cancelled = Box::pin(fixture.pool.check_out(false));
    assert!((&mut cancelled).now_or_never().is_none());
    let next = fixture.enqueue().await;
    connection.release();
    drop(cancelled);
    assert_eq!(complete(next).await.unwrap().inner.id, 0);
}

#[tokio::test(start_paused = true)]
async fn handshake_outlives_a_cancelled_caller() {
    let fixture = Fixture::new(1, []);
    assert!(time::timeout(LATENCY / 2, fixture.pool.check_out(false)).await.is_err());
    settle().await;
    assert_eq!(fixture.pool.usage(), (0, 1));
    assert_eq!(fixture.check_out().await.inner.id, 0);
}

#[tokio::test(start_paused = true)]
async fn ping_outlives_a_cancelled_caller() {
    let fixture = Fixture::new(1, []);
    fixture.check_out().await.release();
    fixture.pool.suspect_idle();
    assert!(time::timeout(LATENCY / 2, fixture.pool.check_out(false)).await.is_err());
    settle().await;
    assert_eq!(fixture.pool.usage(), (0, 1));
    assert_eq!(fixture.check_out().await.inner.id, 0);
}

#[tokio::test(start_paused = true)]
async fn cancelled_waiters_do_not_accumulate() {
    let fixture = Fixture::new(1, []);
    let _connection = fixture.check_out().await;
    for _ in 0..1_000 {
        assert!(fixture.pool.check_out(false).now_or_never().is_none());
    }
    assert!(fixture.pool.main.state.lock().waiters.len() < 10);
}

#[tokio::test(start_paused = true)]
async fn dropped_connection_is_replaced_for_a_waiter() {
    let fixture = Fixture::new(1, []);
    let connection = fixture.check_out().await;
    let waiter = fixture.enqueue().await;
    drop(connection);
    assert_eq!(complete(waiter).await.unwrap().inner.id, 1);
}

#[tokio::test(start_paused = true)]
async fn new_epoch_discards_idle_and_returned_connections() {
    let fixture = Fixture::new(2, []);
    let in_use = fixture.check_out().await;
    fixture.check_out().await.release();
    fixture.pool.renew();
    let current = fixture.check_out().await;
    assert_eq!(current.inner.id, 2);
    in_use.release();
    current.release();
    settle().await;
    assert_eq!(fixture.server.lock().closed, [1, 0]);
    assert_eq!(fixture.pool.usage(), (0, 1));
}

#[tokio::test(start_paused = true)]
async fn new_epoch_restarts_a_pending_handshake() {
    let fixture = Fixture::new(1, [Handshake::Hangs]);
    let waiter = fixture.enqueue().await;
    settle().await;
    let renewed_at = Instant::now();
    fixture.pool.renew();
    assert_eq!(complete(waiter).await.unwrap().inner.id, 1);
    assert_eq!(renewed_at.elapsed(), LATENCY);
}

#[tokio::test(start_paused = true)]
async fn backoff_doubles_up_to_its_limit() {
    let fixture = Fixture::new(1, refusals(7));
    fixture.check_out().await;
    assert_eq!(fixture.backoffs(), [16, 32, 64, 128, 256, 256, 256]);
}

#[tokio::test(start_paused = true)]
async fn success_resets_the_backoff() {
    let fixture = Fixture::new(1, refusals(4));
    drop(fixture.check_out().await);
    fixture.server.lock().script.extend(refusals(1));
    fixture.check_out().await;
    assert_eq!(fixture.backoffs().last(), Some(&16));
}

#[tokio::test(start_paused = true)]
async fn handshakes_are_limited_and_serialized_after_a_failure() {
    let fixture = Fixture::new(20, refusals(100));
    let mut waiters = Vec::new();
    for _ in 0..20 {
        waiters.push(fixture.enqueue().await);
    }
    time::sleep(LATENCY / 2).await;
    assert_eq!(fixture.handshakes(), HANDSHAKES_MAX);
    time::sleep(TIMEOUT).await;
    let mut starts = fixture.server.lock().handshakes.split_off(HANDSHAKES_MAX).into_iter();
    let first = starts.next().unwrap();
    assert_eq!((starts.next().unwrap() - first - LATENCY).as_millis(), 256);
    assert!(!waiters.iter().any(JoinHandle::is_finished));
}

#[tokio::test(start_paused = true)]
async fn permanent_connect_error_goes_to_the_first_waiter() {
    let fixture = Fixture::new(1, [Handshake::Fails(ErrorKind::PermissionDenied)]);
    let first = fixture.enqueue().await;
    let second = fixture.enqueue().await;
    let Err(sqlx::Error::Io(error)) = complete(first).await else { panic!("no I/O error") };
    assert_eq!(error.kind(), ErrorKind::PermissionDenied);
    assert_eq!(complete(second).await.unwrap().inner.id, 1);
}

#[tokio::test(start_paused = true)]
async fn overdue_handshake_does_not_block_the_next() {
    let fixture = Fixture::new(2, [Handshake::Hangs]);
    let started_at = Instant::now();
    let _connection = fixture.check_out().await;
    assert_eq!(started_at.elapsed(), TIMEOUT + LATENCY);
    assert_eq!(fixture.pool.usage(), (2, 0));
    time::sleep(HANDSHAKE_TIMEOUT).await;
    assert_eq!(fixture.pool.usage(), (1, 0));
}

#[tokio::test(start_paused = true)]
async fn only_a_stale_connection_is_pinged_and_a_broken_one_is_replaced() {
    let fixture = Fixture::new(1, []);
    fixture.check_out().await.release();
    fixture.check_out().await.release();
    assert!(fixture.server.lock().pinged.is_empty());
    fixture.server.lock().broken.push(0);
    time::sleep(IDLE_AFTER * 2).await;
    assert_eq!(fixture.check_out().await.inner.id, 1);
    assert_eq!(fixture.server.lock().pinged, [0]);
}

#[tokio::test(start_paused = true)]
async fn dropped_idle_connections_cost_one_ping_timeout() {
    let fixture = Fixture::new(8, []);
    fixture.drop_idle(8).await;
    let started_at = Instant::now();
    let connection = fixture.check_out().await;
    assert_eq!(connection.inner.id, 8);
    assert_eq!(started_at.elapsed(), TIMEOUT / 4 + LATENCY);
    assert_eq!(fixture.pool.usage(), (1, 0));
}

#[tokio::test(start_paused = true)]
async fn dropped_idle_connections_are_detected_after_the_caller_gave_up() {
    let fixture = Fixture::new(8, []);
    fixture.drop_idle(8).await;
    assert!(time::timeout(LATENCY, fixture.pool.check_out(false)).await.is_err());
    time::sleep(TIMEOUT).await;
    assert!(time::timeout(LATENCY * 2, fixture.pool.check_out(false)).await.is_ok());
}

#[tokio::test(start_paused = true)]
async fn handshakes_are_serialized_after_a_timeout() {
    // With the longer timeout, a handshake ends as soon as it is overdue.
    for timeout in [TIMEOUT, HANDSHAKE_TIMEOUT] {
        let Fixture { server, .. } = Fixture::new(0, (0..100).map(|_| Handshake::Hangs));
        let pool = Arc::new(FifoPool::new(FakeConnector(Arc::clone(&server)), 20, timeout));
        let fixture = Fixture { pool, server };
        let _waiters = future::join_all((0..20).map(|_| fixture.enqueue())).await;
        time::sleep(timeout * 2 + timeout / 2).await;
        assert_eq!(fixture.handshakes(), HANDSHAKES_MAX + 2, "{timeout:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn surplus_connection_expires_while_another_is_in_use() {
    let fixture = Fixture::new(2, []);
    let first = fixture.check_out().await;
    fixture.check_out().await.release();
    first.release();
    for _ in 0..3 {
        time::sleep(IDLE_TIMEOUT / 2).await;
        fixture.check_out().await.release();
    }
    fixture.pool.close_expired();
    settle().await;
    assert_eq!(fixture.server.lock().closed, [0]);
}

#[tokio::test(start_paused = true)]
async fn urgent_checkout_opens_an_extra_connection_for_one_use() {
    let fixture = Fixture::new(1, []);
    let _connection = fixture.check_out().await;
    let started_at = Instant::now();
    let extra = fixture.pool.check_out(true).await.unwrap();
    assert_eq!(started_at.elapsed(), OVERFLOW_AFTER + LATENCY);
    extra.release();
    settle().await;
    assert_eq!(fixture.server.lock().closed, [1]);
}

#[tokio::test(start_paused = true)]
async fn work_in_progress_is_served_before_new_purchases() {
    let fixture = Fixture::new(1, []);
    let only_connection = fixture.check_out().await;
    let pacer = Pacer::new(PacerMetrics::noop());
    let served = Mutex::new(Vec::new());
    let caller = async |name| {
        let _priority = (name == "holder").then(pacing::prioritize);
        fixture.pool.check_out(false).await.unwrap().release();
        served.lock().push(name);
    };
    let purchase = async |name| pacer.admit().await.scope(caller(name)).await;
    let release = async { only_connection.release() };
    tokio::join!(
        purchase("first"),
        purchase("second"),
        purchase("holder"),
        caller("audit"),
        release
    );
    assert_eq!(*served.lock(), ["holder", "audit", "first", "second"]);
}
