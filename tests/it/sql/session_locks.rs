//! `postgres-advisory` and `mysql-lock`: locks that last as long as their connection. Faults are
//! injected in plain SQL, to mimic an administrator or a failing network.

mod pool_starvation;
mod reset_isolation;
mod silent_client;

use futures_util::future::join_all;
use locklab_locks::lock::{mysql_lock::MySqlNamedLock, sql_session::SessionLockSql};
use locklab_shop::registry::Definition;
use nix::sys::signal::Signal;
use reqwest::StatusCode;
use serde_json::Value;
use tokio::time::Duration;

use crate::support::{
    locklab_server::count, polling::until, proxy::Proxy, raw_client::Client, sql_admin::SqlAdmin,
    sql_database::Database,
};

/// What the ledger says: units sold, units oversold, and the verdict.
fn verdict(audit: &Value) -> (i64, i64, bool) {
    let number = |name: &str| audit[name].as_i64().unwrap();
    (number("sold"), number("oversold"), audit["ok"].as_bool().unwrap())
}

/// The connection that holds the lock is killed during the work: a renewal finds out, and the work
/// ends early; or, when the work is nearly over, the last look before the write does. Nothing is
/// written, and the next buyer gets in, also if the pool has no other connection.
#[tokio::test]
#[ignore = "slow"]
async fn a_connection_killed_during_the_work() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server =
            admin.backends.server(&["--postgres-pool-size", "1", "--mysql-pool-size", "1"]);
        for (parameters, step) in [("ttl=9s&delay=60s", "work"), ("ttl=600s", "before-write")] {
            server.reset("p", 1).await;
            let purchase = server.hold(&admin.buy(parameters), step).await;
            assert_eq!(admin.kill_holder().await, 1, "{}", admin.lock);
            until("it is free", async || !admin.is_locked().await).await;
            let reply = purchase.resume().await.assert_outcome("lost");
            let hold = reply.json["hold_ms"].as_f64().unwrap();
            assert!(hold < 60_000.0, "the work was completed: {}", reply.text);
            assert_eq!(verdict(&server.audit("p").await), (0, 0, true), "{parameters}");
            assert_eq!(server.post(&admin.buy("")).await.outcome(), "sold", "{parameters}");
            assert_eq!(verdict(&server.audit("p").await), (1, 0, true), "{parameters}");
        }
    }))
    .await;
}

/// The control: it is killed after the last look, when the write is about to go out. The next buyer
/// gets in, and both sell the same unit. No lock without fencing can prevent that.
#[tokio::test]
async fn a_connection_killed_during_the_write_oversells() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        server.reset("p", 1).await;
        let first = server.hold(&admin.buy("ttl=600s"), "write").await;
        assert_eq!(admin.kill_holder().await, 1);
        until("it is free", async || !admin.is_locked().await).await;
        let second = server.post(&admin.buy("ttl=600s")).await;
        let first = first.resume().await;
        assert_eq!(second.outcome(), "sold", "{}", second.text);
        assert_eq!(first.outcome(), "sold", "{} was not caught overselling", admin.lock);
        assert_eq!(verdict(&server.audit("p").await), (2, 1, false), "{}", admin.lock);
        let strategy = Definition::all().find(|strategy| strategy.name == admin.lock).unwrap();
        assert_eq!(
            strategy.fails,
            "If the connection that holds the lock drops during the write, a second request gets \
             the lock."
        );
    }))
    .await;
}

/// Work that is longer than the ttl, by many at two servers: one after the other.
#[tokio::test]
#[ignore = "slow"]
async fn lock_covers_work_longer_than_the_ttl() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let servers = [admin.backends.server(&[]), admin.backends.server(&[])];
        servers[0].reset("p", 2).await;
        let path = admin.buy("ttl=9s&retry=fifo&wait=60s");
        let holder = servers[0].hold(&path, "work").await;
        let query = path.trim_start_matches("/purchase?");
        let waiters = join_all(servers.iter().map(|server| server.race(3, query)));
        let outlast_ttl = async {
            // A lease is renewed after each third of its TTL.
            let renewals = async || servers[0].lock_total(admin.lock, "renewals", "renewed").await;
            until("the first TTL has passed", async || renewals().await >= 4.0).await;
            holder.resume().await.assert_outcome("sold");
        };
        let (replies, ()) = tokio::join!(waiters, outlast_ttl);
        let replies: Vec<_> = replies.into_iter().flatten().collect();
        assert_eq!((count(&replies, "sold"), count(&replies, "sold_out")), (1, 5));
        let audit = servers[0].audit("p").await;
        assert_eq!(verdict(&audit), (2, 0, true), "{audit}");
        assert_eq!(audit["overlaps"]["grants"], 0, "{audit}");
        assert_eq!(audit["overlaps"]["beliefs"], 0, "{audit}");
    }))
    .await;
}

/// A server process that is stopped for longer than the ttl keeps its lock, for its connection
/// lives. When it resumes, its lease has expired, so it reports the lock as lost.
#[tokio::test]
#[ignore = "slow"]
async fn paused_server_keeps_its_lock() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        let other = admin.backends.server(&[]);
        server.reset("p", 1).await;
        let purchase = server.hold(&admin.buy("ttl=6s"), "work").await;
        server.signal(Signal::SIGSTOP);
        // Longer than the TTL.
        let reply = other.post(&admin.buy("retry=fifo&wait=7s")).await;
        let is_locked = admin.is_locked().await;
        server.signal(Signal::SIGCONT);
        assert_eq!((reply.outcome(), is_locked), ("busy", true), "{}", reply.text);
        purchase.resume().await.assert_outcome("lost");
        until("it is free", async || !admin.is_locked().await).await;
        assert_eq!(other.post(&admin.buy("")).await.outcome(), "sold");
        assert_eq!(verdict(&other.audit("p").await), (1, 0, true));
    }))
    .await;
}

/// A server that dies frees its locks, however long their ttl.
#[tokio::test]
async fn a_dead_server_frees_its_lock() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        let other = admin.backends.server(&[]);
        server.reset("p", 1).await;
        server.kill_during(&admin.buy("ttl=600s&delay=60s"), admin.held()).await;
        until("it is free", async || !admin.is_locked().await).await;
        assert_eq!(other.post(&admin.buy("")).await.outcome(), "sold");
    }))
    .await;
}

/// Other programs that take the lock by its documented name, plainly in SQL, keep buyers out, and
/// are kept out by them; also when the name is longer than MySQL takes it.
#[tokio::test]
#[ignore = "slow"]
async fn other_programs_contend() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        for product in ["p", &"x".repeat(64)] {
            let buy = format!("/purchase?product={product}&lock={}&ttl=60s", admin.lock);
            server.reset(product, 1).await;
            let foreign_session = admin.foreign_session(product).await;
            assert_eq!(foreign_session.taken, 1);
            server.post(&buy).await.with_status(200).assert_outcome("busy");
            foreign_session.release().await;
            let purchase = server.hold(&buy, "work").await;
            assert_eq!(admin.foreign_session(product).await.taken, 0, "{product}");
            purchase.resume().await.assert_outcome("sold");
            assert_eq!(admin.foreign_session(product).await.taken, 1, "it was released: {product}");
        }
    }))
    .await;
}

/// GET_LOCK has a third answer: NULL, when the wait is killed. That is neither a grant nor a busy
/// lock, and nothing is left of it.
#[tokio::test]
async fn killed_wait_is_not_reported_as_busy() {
    let admin = SqlAdmin::mysql().await;
    let server = admin.backends.server(&[]);
    server.reset("p", 1).await;
    let foreign_session = admin.foreign_session("p").await;
    assert_eq!(server.post(&admin.buy("")).await.outcome(), "busy", "0");
    let path = admin.buy("retry=fifo&wait=60s");
    let kill = async {
        let waiter = admin.waiter().await;
        admin.backends.mysql.run(&format!("KILL QUERY {waiter}")).await;
        waiter
    };
    let (reply, waiter) = tokio::join!(server.post(&path), kill);
    assert_eq!(reply.status, StatusCode::SERVICE_UNAVAILABLE, "NULL: {}", reply.text);
    assert_eq!(reply.outcome(), "unavailable", "NULL");
    until("its session is gone", async || !admin.session_exists(waiter).await).await;
    foreign_session.release().await;
    assert_eq!(server.post(&admin.buy("")).await.outcome(), "sold", "1");
}

/// The connection that holds a lock is not shared meanwhile. It goes back to the pool without
/// the lock; on any doubt it is closed.
#[tokio::test]
async fn pinned_connection_is_not_shared() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server =
            admin.backends.server(&["--postgres-pool-size", "2", "--mysql-pool-size", "2"]);
        server.reset_each(&["p", "q"], 9).await;
        let purchase = server.hold(&admin.buy(""), "work").await;
        let holder = admin.holder().await;
        for _ in 0..3 {
            let other = format!("/purchase?product=q&lock={}&ttl=60s", admin.lock);
            server.post(&other).await.assert_outcome("sold");
            assert_eq!(admin.holder().await, holder);
        }
        purchase.resume().await.assert_outcome("sold");
        assert!(
            admin.session_exists(holder).await && !admin.is_locked().await,
            "it went back, and clean"
        );
        let crashing = server.hold(&admin.buy("fault=crash@work"), "after-acquire").await;
        let holder = admin.holder().await;
        crashing.resume().await.assert_outcome("error");
        until("it is closed", async || !admin.session_exists(holder).await).await;
        assert!(!admin.is_locked().await);
    }))
    .await;
}

/// Buyers of two servers in the database's one queue: first come, first served.
#[tokio::test]
#[ignore = "slow"]
async fn first_come_first_served_across_servers() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let servers = [admin.backends.server(&[]), admin.backends.server(&[])];
        servers[0].reset("p", 6).await;
        let foreign_session = admin.foreign_session("p").await;
        let mut buyers = Vec::new();
        for position in 0..6 {
            // `fifo` would wait in line at its own server, and only the first of it here.
            let path = admin.buy("retry=notify&wait=60s");
            let request = servers[position % 2].request(reqwest::Method::POST, &path);
            buyers
                .push(tokio::spawn(async { request.send().await.unwrap().json::<Value>().await }));
            let queued = i64::try_from(position).unwrap() + 1;
            until("it is in the queue", async || admin.waiting().await == queued).await;
        }
        foreign_session.release().await;
        for (position, buyer) in buyers.into_iter().enumerate() {
            let reply = buyer.await.unwrap().unwrap();
            assert_eq!(reply["outcome"], "sold", "{reply}");
            assert_eq!(reply["stock_before"], 6 - position, "{}: {reply}", admin.lock);
        }
    }))
    .await;
}

/// Who hangs up while it waits leaves the queue, and neither a lock nor a session that could be
/// granted one.
#[tokio::test]
async fn disconnected_waiter_leaves_the_queue() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        for retry in ["fifo", "notify"] {
            server.reset("p", 1).await;
            let foreign_session = admin.foreign_session("p").await;
            let path = admin.buy(&format!("retry={retry}&wait=60s"));
            let client = Client::send(&server, &path).await;
            until("it waits", async || admin.waiting().await == 1).await;
            client.disconnect().await;
            until("it has left", async || admin.waiting().await == 0).await;
            foreign_session.release().await;
            server.wait_until_idle().await;
            assert!(!admin.is_locked().await, "{retry}");
            assert_eq!(server.audit("p").await["sold"], 0, "{retry}");
            assert_eq!(server.post(&admin.buy("")).await.outcome(), "sold", "{retry}");
        }
    }))
    .await;
}

/// Postgres may grant a lock at the moment at which the wait for it is over, and keep it for the
/// session: so the connection of a wait that failed is closed, and does not go back to the pool.
#[tokio::test]
async fn timed_out_wait_closes_its_connection() {
    let admin = SqlAdmin::postgres().await;
    let server = admin.backends.server(&["--postgres-pool-size", "1"]);
    server.reset("p", 2).await;
    // The holder's session is the only one in the pool, so the waiter gets it next.
    let purchase = server.hold(&admin.buy(""), "work").await;
    let session = admin.holder().await;
    purchase.resume().await.assert_outcome("sold");
    let foreign_session = admin.foreign_session("p").await;
    assert!(admin.session_exists(session).await);
    server
        .post(&admin.buy("retry=notify&wait=200ms"))
        .await
        .with_status(200)
        .assert_outcome("busy");
    until("it is closed", async || !admin.session_exists(session).await).await;
    foreign_session.release().await;
    server.post(&admin.buy("")).await.assert_outcome("sold");
}

#[tokio::test]
async fn a_wait_below_one_second_is_not_rounded_down() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        server.reset("p", 1).await;
        let _stranger = admin.foreign_session("p").await;
        let reply = server.post(&admin.buy("retry=notify&wait=200ms")).await.assert_outcome("busy");
        assert!(reply.json["wait_ms"].as_f64().unwrap() >= 190.0, "{}", reply.text);
    }))
    .await;
}

/// MySQL waits for whole seconds, so a shorter wait polls with a timeout of 0.
#[tokio::test]
async fn a_wait_below_one_second_is_not_rounded_up() {
    let admin = SqlAdmin::mysql().await;
    let _stranger = admin.foreign_session("p").await;
    let database = Database::MySql(admin.backends.mysql.clone());
    let proxy = Proxy::start(database.address()).await;
    let mut session = database.open(&proxy).await.locks.session_soon().await.unwrap();
    proxy.hold_at(", 0), NULL)");
    let key = MySqlNamedLock::key(&"p".parse().unwrap());
    tokio::select! {
        answer = MySqlNamedLock::queue(&mut session, &key, Duration::from_millis(200)) => {
            panic!("GET_LOCK had a timeout: {answer:?}")
        }
        () = proxy.held() => {}
    }
}

/// Every connection holds a lock: who comes then is told so, and it is no error of the server. A
/// reset, which ends holders, needs none of them.
#[tokio::test]
#[ignore = "slow"]
async fn an_exhausted_pool_is_busy() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server =
            admin.backends.server(&["--postgres-pool-size", "2", "--mysql-pool-size", "2"]);
        server.reset_each(&["p", "q", "r"], 1).await;
        let buy = |product| format!("/purchase?product={product}&lock={}&ttl=60s", admin.lock);
        let first = server.hold(&buy("q"), "work").await;
        let second = server.hold(&buy("r"), "work").await;
        let waits = ["", "retry=fifo&wait=500ms", "retry=fixed&max_retries=1&base=10ms"];
        join_all(waits.map(async |wait| {
            let reply = server.post(&admin.buy(wait)).await.with_status(200).assert_outcome("busy");
            assert!(reply.text.contains("connection pool is exhausted"), "{wait}: {}", reply.text);
        }))
        .await;
        let reset = format!("/reset?product=p&stock=1&lock={}", admin.lock);
        server.post(&reset).await.with_status(200);
        first.resume().await.assert_outcome("sold");
        second.reply().await.assert_outcome("sold");
        server.post(&buy("p")).await.assert_outcome("sold");
    }))
    .await;
}

/// A reset ends a holder that has read the stock: it sells nothing, and the next buyer gets in.
#[tokio::test]
#[ignore = "slow"]
async fn a_reset_ends_holders() {
    join_all(SqlAdmin::both().await.map(async |admin| {
        let server = admin.backends.server(&[]);
        let other = admin.backends.server(&[]);
        server.reset("p", 5).await;
        let old = server.hold(&admin.buy(""), "work").await;
        other.reset("p", 1).await;
        other.post(&admin.buy("")).await.assert_outcome("sold");
        old.resume().await.assert_outcome("lost");
        assert_eq!(verdict(&other.audit("p").await), (1, 0, true));
    }))
    .await;
}
