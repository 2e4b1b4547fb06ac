//! The connection pool: slow handshakes and dead connections.

use std::sync::Arc;

use futures_util::future::join_all;
use locklab_locks::clients::{metrics::Op, sql::SqlClient};
use tokio::time::{self, Duration, Instant};

use crate::support::{
    frozen_clock::FrozenClock,
    polling::until,
    proxy::Proxy,
    sql_database::Database,
    sql_servers::{Postgres, client},
    timeouts::BACKEND_TIMEOUT,
};

const POOL_SIZE: u32 = 20;
const TIMEOUT: Duration = Duration::from_secs(60);
/// Only the startup message of a connection contains this.
const STARTUP: &str = "client_encoding";

/// Has as many callers as the pool has room for wait briefly. Returns how many got a connection.
async fn burst(client: &Arc<SqlClient>) -> usize {
    let deadline = Instant::now() + Duration::from_millis(100);
    let sessions = join_all((0..POOL_SIZE).map(|_| client.session(deadline))).await;
    sessions.iter().flatten().count()
}

/// If each caller abandoned its handshake, none would ever complete, and the retries would keep a
/// slow server overloaded.
#[tokio::test]
async fn handshakes_are_limited_and_outlive_their_callers() {
    let (proxy, url) = behind_proxy().await;
    let client = client(&url, POOL_SIZE, TIMEOUT).await;
    let before = proxy.clients();
    proxy.hold_at(STARTUP);
    for _ in 0..3 {
        assert_eq!(burst(&client).await, 0);
    }
    until("four handshakes are under way", async || proxy.held_connections() >= 4).await;
    assert_eq!(proxy.clients() - before, 4, "handshakes for 60 callers");

    // Those four complete after their callers have gone. No later one does.
    proxy.drain().await;
    proxy.hold_at(STARTUP);
    let sessions = join_all((0..4).map(|_| client.session_soon())).await;
    assert!(sessions.iter().all(Result::is_ok));
    assert_eq!(burst(&client).await, 0);
    assert!(proxy.clients() - before <= 8, "{} handshakes", proxy.clients() - before);
}

/// A new database behind a proxy, and its URL through that proxy.
async fn behind_proxy() -> (Proxy, String) {
    let database = Database::Postgres(Postgres::shared().await);
    let proxy = Proxy::start(database.address()).await;
    let url = database.url().replace(database.address(), &proxy.address);
    (proxy, url)
}

#[tokio::test]
async fn a_hung_handshake_does_not_block_the_next() {
    let (proxy, url) = behind_proxy().await;
    let _clock = FrozenClock::new();
    let client = client(&url, POOL_SIZE, Duration::from_secs(1)).await;
    proxy.hold_at(STARTUP);
    let second_handshake = async {
        proxy.held().await;
        // The first handshake is overdue by then, and would be given up only after 10 s.
        time::advance(Duration::from_secs(2)).await;
        FrozenClock::until("a second handshake begins", || proxy.held_connections() == 2).await;
    };
    tokio::select! {
        session = client.session(Instant::now() + TIMEOUT) => panic!("{:?}", session.err()),
        () = second_handshake => {}
    }
}

#[tokio::test]
async fn row_wait_ends_when_the_database_is_unreachable() {
    let (proxy, url) = behind_proxy().await;
    let client = client(&url, POOL_SIZE, BACKEND_TIMEOUT).await;
    let mut session = client.session_soon().await.unwrap();
    proxy.hold_at("");
    time::pause();
    let hour = Duration::from_secs(3_600);
    let read = session.rows_within::<(i32,)>(hour, Op::LockRow, "SELECT 1", &[]);
    let error = time::timeout(TIMEOUT, read).await.expect("the wait ends").unwrap_err();
    assert!(error.is_outage(), "{error}");
}

#[tokio::test]
async fn a_commit_that_times_out_has_unknown_outcome() {
    let (proxy, url) = behind_proxy().await;
    let client = client(&url, POOL_SIZE, BACKEND_TIMEOUT).await;
    let mut session = client.session_soon().await.unwrap();
    proxy.hold_reply_to("COMMIT");
    time::pause();
    let error = session.run(Op::Commit, "COMMIT").await.unwrap_err();
    assert!(error.is_unknown(), "{error}");
}

/// A recently used connection is not pinged, so the first statement after the server has ended all
/// sessions may fail. The other dead connections then fail no statement.
#[tokio::test]
async fn dead_connections_fail_at_most_one_statement() {
    let postgres = Postgres::shared().await;
    let client = client(&postgres.url, POOL_SIZE, TIMEOUT).await;
    let select = async || {
        let mut session = client.session_soon().await.unwrap();
        session.run(Op::Read, "SELECT 'pooled'").await.map(|()| session)
    };
    let sessions = join_all((0..3).map(|_| select())).await;
    assert!(sessions.iter().all(Result::is_ok));
    drop(sessions);
    assert_eq!(postgres.end_sessions("query = 'SELECT ''pooled'''").await, 3);
    drop(select().await);
    for session in join_all((0..3).map(|_| select())).await {
        session.unwrap();
    }
}
