//! PostgreSQL and MySQL outages, hangs and recovery, and wrong connection URLs.

use std::{collections::HashSet, io::Read, thread};

use futures_util::future::join_all;
use locklab_locks::{
    clients::metrics::Op,
    error::BackendError,
    lock::{Attempt, Lock, WaitLimit, mysql_lock::MySqlNamedLock, sql_session::SessionLock},
};
use locklab_shop::product::Product;
use nix::sys::signal::Signal;
use reqwest::StatusCode;
use serde_json::Value;
use sqlx::{Connection, MySqlConnection, PgConnection};
use tokio::time::{self, Duration, Instant};
use tokio_util::sync::CancellationToken;

use crate::support::{
    binary::usage_error,
    cpu_budget::{Share, reserve},
    frozen_clock::FrozenClock,
    lock_harness::{TTL, claim},
    locklab_server::{Server, assert_sold},
    polling::until,
    port::Port,
    proxy::Proxy,
    redis_server::Redis,
    sql_database::Database,
    sql_servers::{MySql, Postgres, client},
};

const PASSWORD: &str = "hunter2";

/// Nothing is sold under these strategies, buyers are told why and to come again; and everything
/// else goes on.
async fn assert_down(server: &Server, database: &Database) {
    let name = database.name();
    let is_rejected = async |lock: &str| {
        let reply = server
            .post(&format!("/purchase?product=p&lock={lock}&wait=60s"))
            .await
            .assert_unavailable();
        let detail = reply.json["detail"].as_str().unwrap();
        assert!(detail.contains(name), "{lock}: {detail}");
    };
    // This purchase arrives before the health check has noticed the outage.
    is_rejected(&format!("{name}-row")).await;
    for lock in database.strategies() {
        let reason = server.wait_until_unavailable(lock).await;
        assert!(reason.contains(&format!("{name} is not responding")), "{lock}: {reason}");
        assert!(reason.contains(database.flag()), "{lock}: {reason}");
        is_rejected(lock).await;
    }
    let product = format!("safe-without-{name}");
    server.post(&format!("/reset?product={product}&stock=2&lock=safe")).await.with_status(200);
    for _ in 0..2 {
        server.post(&format!("/purchase?product={product}&lock=safe")).await.assert_outcome("sold");
    }
    assert_sold(&server.audit_for("safe", &product).await, 2);
    let history = server.get(&format!("/history/{product}?lock=safe")).await.text;
    let orders = history.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    let orders: HashSet<String> =
        orders.filter_map(|line| line["order_id"].as_str().map(str::to_owned)).collect();
    assert_eq!(orders.len(), 2, "{history}");
}

async fn assert_recovered(server: &Server, database: &Database) {
    for lock in database.strategies() {
        until("it is back", async || {
            let reset = format!("/reset?product=p&stock=2&lock={lock}");
            server.post(&reset).await.status == StatusCode::OK
                && server.strategy(lock).await["available"] == true
        })
        .await;
        server.post(&format!("/purchase?product=p&lock={lock}")).await.assert_outcome("sold");
    }
    assert_sold(&server.audit_for(database.strategies()[0], "p").await, 1);
}

/// The database hangs and recovers. Then it dies, and an empty one takes over its address: the
/// tables are created again.
#[tokio::test]
#[ignore = "slow"]
async fn recovers_after_a_database_hang() {
    let redis = Redis::start().await;
    let (first, second) = tokio::join!(Database::both(), Database::both_shared());
    join_all(first.into_iter().zip(second).map(async |(database, next)| {
        // By the name of the one that is still empty.
        let (_, name) = next.url().rsplit_once('/').unwrap();
        database.run(&format!("CREATE DATABASE {name}")).await;
        let proxy = Proxy::start(database.address()).await;
        let url = next.url().replace(next.address(), &proxy.address);
        let server = redis.server(&[database.flag(), &url]);
        assert_recovered(&server, &database).await;
        database.signal(Signal::SIGSTOP);
        assert_down(&server, &database).await;
        database.signal(Signal::SIGCONT);
        assert_recovered(&server, &database).await;
        database.signal(Signal::SIGKILL);
        assert_down(&server, &database).await;
        proxy.set_upstream(next.address());
        assert_recovered(&server, &next).await;
    }))
    .await;
}

/// A health check that gets no reply fails, and is repeated. If it had the minute of a
/// migration, this test would reach its deadline first.
#[tokio::test]
#[ignore = "slow"]
async fn stalled_health_check_is_repeated() {
    use crate::support::timeouts::SHORT_TIMEOUT;

    let (redis, [postgres, mysql]) = tokio::join!(Redis::start(), Database::both_shared());
    // The proxy cannot read TLS, which MySQL offers by default.
    let steps = [
        (&postgres, "", "pg_constraint"),
        (&mysql, "?ssl-mode=DISABLED", "information_schema.tables"),
        (&mysql, "?ssl-mode=DISABLED", "SHOW VARIABLES"),
    ];
    join_all(steps.map(async |(database, options, statement)| {
        let proxy = Proxy::start(database.address()).await;
        let url = database.url().replace(database.address(), &proxy.address) + options;
        let flags =
            ["--redis-url", &redis.url(), database.flag(), &url, "--sql-timeout", SHORT_TIMEOUT];
        let server = Server::start_async(&flags).await;
        let lock = format!("{}-atomic", database.name());
        server.wait_until_available(&lock).await;
        proxy.hold_at(statement);
        server.wait_until_unavailable(&lock).await;
        proxy.pass();
        server.wait_until_available(&lock).await;
    }))
    .await;
}

/// Several servers that start at once over an empty database: the tables are made once.
#[tokio::test]
#[ignore = "slow"]
async fn concurrent_startup_creates_the_tables_once() {
    let _cpu = reserve(Share::Core).await;
    let redis = Redis::start().await;
    for database in Database::both_shared().await {
        let starts: Vec<_> = (0..4)
            .map(|_| {
                let redis = redis.url();
                let flag = database.flag();
                let url = database.url().to_owned();
                thread::spawn(move || Server::start(&["--redis-url", &redis, flag, &url]))
            })
            .collect();
        let servers: Vec<Server> = starts.into_iter().map(|start| start.join().unwrap()).collect();
        for server in &servers {
            assert_recovered(server, &database).await;
            assert_eq!(server.unavailable_reason(database.strategies()[0]).await, "");
        }
    }
}

/// What a server says, on all ways, of a URL that leads nowhere: why, and never the password.
async fn assert_reported(redis: &Redis, database: &Database, url: &str, expected: &str) {
    let flag = database.flag();
    let flags = ["--redis-url", &redis.url(), flag, url];
    let mut server = Server::start_with_log(&flags);
    let mut log = server.log.take().unwrap();
    let lock = database.strategies()[0];
    let purchase = server.post(&format!("/purchase?product=p&lock={lock}")).await.with_status(503);
    let detail = purchase.json["detail"].as_str().unwrap();
    assert!(detail.contains(expected), "{detail}");
    let reason = server.unavailable_reason(lock).await;
    assert!(reason.contains(expected), "{reason}");
    for path in ["/strategies", "/readyz", "/metrics", "/"] {
        let reply = server.request(reqwest::Method::GET, path).send().await.unwrap();
        assert!(!reply.text().await.unwrap().contains(PASSWORD), "{path}");
    }
    drop(server);
    let mut printed = String::new();
    log.read_to_string(&mut printed).unwrap();
    assert!(printed.contains(expected), "{printed}");
    for text in [&purchase.text, &reason, &printed] {
        assert!(!text.contains(PASSWORD), "{text}");
    }
}

/// An unknown database, a wrong password.
#[tokio::test]
#[ignore = "slow"]
async fn wrong_database_or_password_is_reported() {
    let redis = Redis::start().await;
    let (postgres, mysql) = tokio::join!(Postgres::start(), MySql::shared());
    let postgres = Database::Postgres(postgres);
    let mysql = Database::MySql(mysql);
    let at = |database: &Database, scheme: &str, name: &str| {
        format!("{scheme}://locked:{PASSWORD}@{}/{name}", database.address())
    };
    postgres.run("CREATE ROLE locked LOGIN SUPERUSER PASSWORD 'another'").await;
    let user = "'locked'@'127.0.0.1'";
    mysql.run(&format!("CREATE USER {user} IDENTIFIED BY '{PASSWORD}'")).await;
    mysql.run(&format!("GRANT ALL ON *.* TO {user}")).await;
    let unknown_database = at(&postgres, "postgres", "nowhere");
    assert_reported(&redis, &postgres, &unknown_database, "database \"nowhere\" does not exist")
        .await;
    assert_reported(&redis, &mysql, &at(&mysql, "mysql", "nowhere"), "Unknown database 'nowhere'")
        .await;
    mysql.run(&format!("SET PASSWORD FOR {user} = PASSWORD('another')")).await;
    assert_reported(&redis, &mysql, &at(&mysql, "mysql", "locklab"), "Access denied").await;
    // TCP clients need a password from now on.
    let Database::Postgres(server) = &postgres else { unreachable!() };
    let rules: String = server.fetch("SHOW hba_file").await;
    let rule = "host all all 127.0.0.1/32 scram-sha-256";
    postgres.run(&format!("COPY (SELECT '{rule}') TO '{rules}'; SELECT pg_reload_conf()")).await;
    let denied = at(&postgres, "postgres", "locklab");
    // The server reads its rules a moment after it was told to.
    until("the rule holds", async || PgConnection::connect(&denied).await.is_err()).await;
    assert_reported(&redis, &postgres, &denied, "password authentication failed").await;
    let reserved = Port::take();
    let address = format!("127.0.0.1:{}", reserved.number());
    for (database, scheme) in [(&postgres, "postgres"), (&mysql, "mysql")] {
        let url = format!("{scheme}://locked:{PASSWORD}@{address}/locklab");
        assert_reported(&redis, database, &url, "refused").await;
    }
}

/// What is no URL of a database ends the program at once, with a line that says what is valid.
#[test]
#[ignore = "slow"]
fn invalid_url_is_a_usage_error() {
    for (flag, scheme) in [("--postgres-url", "postgres"), ("--mysql-url", "mysql")] {
        for url in [
            format!("redis://u:{PASSWORD}@127.0.0.1:1/d"),
            format!("{scheme}//u:{PASSWORD}@127.0.0.1:1/d"),
            format!("{scheme}://u:{PASSWORD}@127.0.0.1:port/d"),
            format!("{scheme}://u:{PASSWORD}@:port/d?{scheme}={PASSWORD}"),
            PASSWORD.to_owned(),
        ] {
            let printed = usage_error(&[flag, &url]);
            assert!(
                printed.contains(flag) && printed.contains(&format!("{scheme}://")),
                "{url}: {printed}"
            );
            assert!(!printed.contains(PASSWORD), "{printed}");
        }
    }
}

/// A statement whose session is terminated may or may not have taken effect.
#[tokio::test]
async fn terminated_session_has_unknown_outcome() {
    let ends = ["SELECT pg_terminate_backend(pg_backend_pid())", "KILL CONNECTION_ID()"];
    for (database, end) in Database::both_shared().await.into_iter().zip(ends) {
        let client = database.open(&Proxy::start(database.address()).await).await.stock;
        let ended = client.session_soon().await.unwrap().run(Op::Write, end).await;
        assert!(ended.as_ref().is_err_and(BackendError::is_unknown), "{ended:?}");
    }
}

/// An address leads to another server, and the one before goes on answering: its connections are
/// not used again.
#[tokio::test]
#[ignore = "slow"]
async fn failover_behind_one_address_is_followed() {
    let (mut old, new) = tokio::join!(Postgres::start(), Postgres::shared());
    let (_, name) = new.url.rsplit_once('/').unwrap();
    old.run(&format!("CREATE DATABASE {name}")).await;
    old.url = old.url.replace("/locklab", &format!("/{name}"));
    let old = Database::Postgres(old);
    let new = Database::Postgres(new);
    let proxy = Proxy::start(old.address()).await;
    let client = old.open(&proxy).await.stock;
    let connects_to = async |database: &Database| {
        let Ok(mut session) = client.session_soon().await else { return false };
        let port: Result<Vec<(String,)>, _> = session.rows(Op::Read, "SHOW port", &[]).await;
        port.is_ok_and(|rows| database.address().ends_with(&rows[0].0))
    };
    assert!(connects_to(&old).await);
    proxy.set_upstream(new.address());
    // It is no longer fit.
    old.run("ALTER TABLE locklab_orders SET UNLOGGED").await;
    until("the other one is used", async || connects_to(&new).await).await;
}

/// A pooled connection whose server has vanished is replaced.
#[tokio::test]
#[ignore = "slow"]
async fn vanished_server_does_not_hold_a_pool_slot() {
    let (old, new) = tokio::join!(Postgres::start(), Postgres::shared());
    let old = Database::Postgres(old);
    let new = Database::Postgres(new);
    let proxy = Proxy::start(old.address()).await;
    let url = old.url().replace(old.address(), &proxy.address);
    // The short timeout must not expire during the setup.
    let clock = FrozenClock::new();
    let client = client(&url, 1, Duration::from_secs(1)).await;
    let session = client.session_soon().await.unwrap();
    drop(clock);
    old.signal(Signal::SIGSTOP);
    drop(session);
    proxy.set_upstream(new.address());
    until("there is another one", async || {
        let Ok(mut session) = client.session_soon().await else { return false };
        session.run(Op::Read, "SELECT 1").await.is_ok()
    })
    .await;
    old.signal(Signal::SIGCONT);
}

/// A restarted MySQL gives the same numbers to other sessions: none of them is ended in place of
/// an earlier waiter.
#[tokio::test]
#[ignore = "slow"]
async fn a_restart_ends_all_waiters() {
    let restart = async || {
        // It says in whole seconds how long it has been up.
        time::sleep(Duration::from_secs(2)).await;
        MySql::start().await
    };
    assert_kills_no_other_session(MySql::start().await, restart).await;
}

/// A MySQL that takes over gives the same numbers to others too, and has been up for longer than
/// the waiter has waited.
#[tokio::test]
#[ignore = "slow"]
async fn a_failover_ends_all_waiters() {
    let settings = ["--server-id=2"];
    let (old, new) = tokio::join!(MySql::start(), MySql::start_with(&settings));
    assert_kills_no_other_session(old, async || new).await;
}

/// A client waits for a lock when the server dies. The next one comes to its address, and has a
/// session of the same number, which stays.
async fn assert_kills_no_other_session(old: MySql, next: impl AsyncFnOnce() -> MySql) {
    let database = Database::MySql(old.clone());
    let product = Product::default();
    let proxy = Proxy::start(database.address()).await;
    let lock = SessionLock::<MySqlNamedLock>::new(database.open(&proxy).await.locks);
    lock.attempt(&claim(&product)).await.unwrap();
    // More than the other one needs to start.
    join_all((0..100).map(|_| old.connect())).await;
    let waiter = claim(&product);
    let since = Instant::now();
    let cancel = CancellationToken::new();
    let limit = WaitLimit { until: since + TTL, gone: &cancel };
    let mut number = 0;
    tokio::select! {
        answer = lock.queue(&waiter, limit) => panic!("it is held: {answer:?}"),
        () = until("it waits", async || {
            number = old.fetch(WAITER).await;
            number > 0
        }) => {}
    }
    let new = next().await;
    let mut other = new.connect().await;
    while session(&mut other).await < number {
        other = new.connect().await;
    }
    assert_eq!(session(&mut other).await, number);
    old.signal(Signal::SIGKILL);
    proxy.set_upstream(Database::MySql(new.clone()).address());
    until("the wait is undone", async || lock.undo(&waiter).await.is_ok()).await;
    assert_eq!(session(&mut other).await, number, "it is still there");
}

/// A process pauses from the moment at which it is granted a lock until its connection is
/// closed. Others get in by then, so it has no lock when it goes on.
#[tokio::test]
async fn lock_lost_before_the_grant_arrives_is_not_granted() {
    let mysql = MySql::shared().await;
    let database = Database::MySql(mysql.clone());
    let proxy = Proxy::start(database.address()).await;
    let lock = SessionLock::<MySqlNamedLock>::new(database.open(&proxy).await.locks);
    // Nothing else names the lock.
    proxy.hold_reply_to("locklab:default");
    let close = async {
        proxy.held().await;
        assert_eq!(mysql.end_sessions("id = IS_USED_LOCK('locklab:default')").await, 1);
        proxy.pass();
    };
    let claim = claim(&Product::default());
    let cancel = CancellationToken::new();
    let limit = WaitLimit { until: Instant::now() + TTL, gone: &cancel };
    let (attempt, ()) = tokio::join!(lock.queue(&claim, limit), close);
    assert!(matches!(attempt, Ok(Attempt::Busy)), "{attempt:?}");
}

/// Who waits for a lock of MySQL.
const WAITER: &str = "SELECT CAST(COALESCE(MAX(id), 0) AS SIGNED) \
                      FROM information_schema.processlist WHERE state = 'User lock'";

/// The number of a session.
async fn session(connection: &mut MySqlConnection) -> i64 {
    let number = "SELECT CAST(CONNECTION_ID() AS SIGNED)";
    sqlx::query_scalar(number).fetch_one(connection).await.unwrap()
}
