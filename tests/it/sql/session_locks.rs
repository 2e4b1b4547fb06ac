//! `postgres-advisory` and `mysql-lock`: locks that last as long as their connection. Faults are
//! injected in plain SQL, to mimic an administrator or a failing network.

mod pool_starvation;
mod reset_isolation;
mod silent_client;

use futures_util::future::join_all;
use locklab_shop::strategy::table::STRATEGIES;
use nix::sys::signal::Signal;
use reqwest::StatusCode;
use serde_json::Value;

use crate::support::{
    locklab_server::{count, until},
    raw_client::Client,
    sql_admin::Side,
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
    join_all(Side::both().await.map(async |side| {
        let server = side.farm.server(&["--postgres-pool-size", "1", "--mysql-pool-size", "1"]);
        for how in ["ttl=9s&delay=25s", "ttl=600s&fault=pause:8s@before-write"] {
            server.reset("p", 1).await;
            let kill = async {
                side.held().await;
                assert_eq!(side.kill_holder().await, 1, "{}", side.lock);
                until("it is free", async || !side.is_locked().await).await;
            };
            let path = side.buy(how);
            let reply = server.post_and(&path, kill).await.ended("lost");
            let hold = reply.json["hold_ms"].as_f64().unwrap();
            assert!(hold < 24_000.0, "the work goes on: {}", reply.text);
            assert_eq!(verdict(&server.audit("p").await), (0, 0, true), "{how}");
            assert_eq!(server.post(&side.buy("ttl=5s")).await.outcome(), "sold", "{how}");
            assert_eq!(verdict(&server.audit("p").await), (1, 0, true), "{how}");
        }
    }))
    .await;
}

/// The control: it is killed after the last look, when the write is about to go out. The next buyer
/// gets in, and both sell the same unit. No lock without fencing can prevent that.
#[tokio::test]
#[ignore = "slow"]
async fn a_connection_killed_during_the_write_oversells() {
    join_all(Side::both().await.map(async |side| {
        let server = side.farm.server(&[]);
        server.reset("p", 1).await;
        let path = side.buy("ttl=600s&fault=pause:8s@write");
        let overtake = async {
            server.stands_still(1).await;
            assert_eq!(side.kill_holder().await, 1);
            until("it is free", async || !side.is_locked().await).await;
            server.post(&side.buy("ttl=600s")).await
        };
        let (first, second) = tokio::join!(server.post(&path), overtake);
        assert_eq!(second.outcome(), "sold", "{}", second.text);
        assert_eq!(first.outcome(), "sold", "{} was not caught overselling", side.lock);
        assert_eq!(verdict(&server.audit("p").await), (2, 1, false), "{}", side.lock);
        let row = STRATEGIES.iter().find(|row| row.name == side.lock).unwrap();
        assert_eq!(
            row.fails,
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
    join_all(Side::both().await.map(async |side| {
        let servers = [side.farm.server(&[]), side.farm.server(&[])];
        servers[0].reset("p", 2).await;
        let query = side.buy("ttl=8s&delay=9s&retry=fifo&wait=60s");
        let query = query.trim_start_matches("/purchase?");
        let replies = join_all(servers.iter().map(|server| server.race(4, query))).await;
        let replies: Vec<_> = replies.into_iter().flatten().collect();
        assert_eq!((count(&replies, "sold"), count(&replies, "sold_out")), (2, 6));
        let audit = servers[0].audit("p").await;
        assert_eq!(verdict(&audit), (2, 0, true), "{audit}");
        assert_eq!(audit["overlaps"]["grants"], 0, "{audit}");
        assert_eq!(audit["overlaps"]["beliefs"], 0, "{audit}");
    }))
    .await;
}

/// A server process that is stopped for longer than the ttl keeps its lock, for its connection
/// lives: nobody else gets in. When it goes on, it has heard nothing for too long, and takes the
/// lock for lost.
#[tokio::test]
#[ignore = "slow"]
async fn paused_server_keeps_its_lock() {
    join_all(Side::both().await.map(async |side| {
        let (server, other) = (side.farm.server(&[]), side.farm.server(&[]));
        server.reset("p", 1).await;
        let path = side.buy("ttl=6s&fault=pause:10s@work");
        let meanwhile = async {
            server.stands_still(1).await;
            server.signal(Signal::SIGSTOP);
            // Longer than the ttl, by the clock of the database.
            let reply = other.post(&side.buy("retry=fifo&wait=8s")).await;
            let is_locked = side.is_locked().await;
            server.signal(Signal::SIGCONT);
            assert_eq!((reply.outcome(), is_locked), ("busy", true), "{}", reply.text);
        };
        server.post_and(&path, meanwhile).await.ended("lost");
        until("it is free", async || !side.is_locked().await).await;
        assert_eq!(other.post(&side.buy("")).await.outcome(), "sold");
        assert_eq!(verdict(&other.audit("p").await), (1, 0, true));
    }))
    .await;
}

/// A server that dies frees its locks, however long their ttl.
#[tokio::test]
async fn a_dead_server_frees_its_lock() {
    join_all(Side::both().await.map(async |side| {
        let (server, other) = (side.farm.server(&[]), side.farm.server(&[]));
        server.reset("p", 1).await;
        server.killed_during(&side.buy("ttl=600s&delay=20s"), side.held()).await;
        until("it is free", async || !side.is_locked().await).await;
        assert_eq!(other.post(&side.buy("")).await.outcome(), "sold");
    }))
    .await;
}

/// Other programs that take the lock by its documented name, plainly in SQL, keep buyers out, and
/// are kept out by them; also when the name is longer than MySQL takes it.
#[tokio::test]
#[ignore = "slow"]
async fn other_programs_contend() {
    join_all(Side::both().await.map(async |side| {
        let (server, long) = (side.farm.server(&[]), "x".repeat(64));
        let products = ["p", &long];
        let buy = |product: &str| format!("/purchase?product={product}&lock={}", side.lock);
        for product in products {
            server.reset(product, 2).await;
            let stranger = side.foreigner(product).await;
            assert_eq!(stranger.taken, 1);
            server.post(&buy(product)).await.with_status(200).ended("busy");
            stranger.release().await;
            assert_eq!(server.post(&buy(product)).await.outcome(), "sold", "{product}");
        }
        let slow = products.map(async |product| {
            let path = format!("{}&fault=pause:6s@work", buy(product));
            server.post(&path).await.ended("sold");
            assert_eq!(side.foreigner(product).await.taken, 1, "it was given back: {product}");
        });
        let refused = async {
            server.stands_still(2).await;
            for product in products {
                assert_eq!(side.foreigner(product).await.taken, 0, "{product}");
            }
        };
        tokio::join!(join_all(slow), refused);
    }))
    .await;
}

/// GET_LOCK has a third answer: NULL, when the wait is killed. That is neither a grant nor a busy
/// lock, and nothing is left of it.
#[tokio::test]
async fn killed_wait_is_not_reported_as_busy() {
    let side = Side::mysql().await;
    let server = side.farm.server(&[]);
    server.reset("p", 1).await;
    let stranger = side.foreigner("p").await;
    assert_eq!(server.post(&side.buy("")).await.outcome(), "busy", "0");
    let path = side.buy("retry=fifo&wait=60s");
    let kill = async {
        let waiter = side.waiter().await;
        side.farm.mysql.run(&format!("KILL QUERY {waiter}")).await;
        waiter
    };
    let (reply, waiter) = tokio::join!(server.post(&path), kill);
    assert_eq!(reply.status, StatusCode::SERVICE_UNAVAILABLE, "NULL: {}", reply.text);
    assert_eq!(reply.outcome(), "unavailable", "NULL");
    until("its session is gone", async || !side.is_there(waiter).await).await;
    stranger.release().await;
    assert_eq!(server.post(&side.buy("")).await.outcome(), "sold", "1");
}

/// The connection that holds a lock is nobody else's meanwhile. It goes back to the pool without
/// the lock; on any doubt it is closed.
#[tokio::test]
#[ignore = "slow"]
async fn pinned_connection_is_not_shared() {
    join_all(Side::both().await.map(async |side| {
        let pool = ["--postgres-pool-size", "2", "--mysql-pool-size", "2"];
        let server = side.farm.server(&pool);
        server.reset_each(&["p", "q"], 9).await;
        let others = async {
            side.held().await;
            let holder = side.holder().await;
            for _ in 0..5 {
                let other = format!("/purchase?product=q&lock={}", side.lock);
                assert_eq!(server.post(&other).await.outcome(), "sold");
                assert_eq!(side.holder().await, holder);
            }
            holder
        };
        let path = side.buy("fault=pause:8s@work");
        let (reply, holder) = tokio::join!(server.post(&path), others);
        assert_eq!(reply.outcome(), "sold", "{}", reply.text);
        assert!(side.is_there(holder).await && !side.is_locked().await, "it went back, and clean");
        let path = side.buy("fault=pause:6s@after-acquire&fault=crash@work");
        let doubtful = async {
            side.held().await;
            side.holder().await
        };
        let (reply, holder) = tokio::join!(server.post(&path), doubtful);
        assert_eq!(reply.outcome(), "error", "{}", reply.text);
        until("it is closed", async || !side.is_there(holder).await).await;
        assert!(!side.is_locked().await);
    }))
    .await;
}

/// Buyers of two servers in the database's one queue: first come, first served.
#[tokio::test]
async fn first_come_first_served_across_servers() {
    join_all(Side::both().await.map(async |side| {
        let servers = [side.farm.server(&[]), side.farm.server(&[])];
        servers[0].reset("p", 6).await;
        let stranger = side.foreigner("p").await;
        let mut buyers = Vec::new();
        for place in 0..6 {
            // `fifo` would wait in line at its own server, and only the first of it here.
            let path = side.buy("retry=notify&wait=60s");
            let request = servers[place % 2].request(reqwest::Method::POST, &path);
            buyers
                .push(tokio::spawn(async { request.send().await.unwrap().json::<Value>().await }));
            let queued = i64::try_from(place).unwrap() + 1;
            until("it is in the queue", async || side.waiting().await == queued).await;
        }
        stranger.release().await;
        for (place, buyer) in buyers.into_iter().enumerate() {
            let reply = buyer.await.unwrap().unwrap();
            assert_eq!(reply["outcome"], "sold", "{reply}");
            assert_eq!(reply["stock_before"], 6 - place, "{}: {reply}", side.lock);
        }
    }))
    .await;
}

/// Who hangs up while it waits leaves the queue, and neither a lock nor a session that could be
/// granted one.
#[tokio::test]
async fn disconnected_waiter_leaves_the_queue() {
    join_all(Side::both().await.map(async |side| {
        let server = side.farm.server(&[]);
        for retry in ["fifo", "notify"] {
            server.reset("p", 1).await;
            let stranger = side.foreigner("p").await;
            let path = side.buy(&format!("retry={retry}&wait=60s"));
            let client = Client::send(&server, &path).await;
            until("it waits", async || side.waiting().await == 1).await;
            client.hang_up().await;
            until("it has left", async || side.waiting().await == 0).await;
            stranger.release().await;
            server.idle().await;
            assert!(!side.is_locked().await, "{retry}");
            assert_eq!(server.audit("p").await["sold"], 0, "{retry}");
            assert_eq!(server.post(&side.buy("")).await.outcome(), "sold", "{retry}");
        }
    }))
    .await;
}

/// Postgres may grant a lock at the moment at which the wait for it is over, and keep it for the
/// session: so the connection of a wait that failed is closed, and does not go back to the pool.
#[tokio::test]
#[ignore = "slow"]
async fn timed_out_wait_closes_its_connection() {
    let side = Side::postgres().await;
    let server = side.farm.server(&[]);
    server.reset("p", 1).await;
    let stranger = side.foreigner("p").await;
    let path = side.buy("retry=notify&wait=10s");
    let (reply, waiter) = tokio::join!(server.post(&path), side.waiter());
    assert_eq!((reply.status, reply.outcome()), (StatusCode::OK, "busy"), "{}", reply.text);
    until("it is closed", async || !side.is_there(waiter).await).await;
    stranger.release().await;
    assert_eq!(server.post(&side.buy("")).await.outcome(), "sold");
}

/// MySQL waits for whole seconds, and a buyer may not want to wait for so long.
#[tokio::test]
async fn a_wait_may_be_shorter_than_a_second() {
    join_all(Side::both().await.map(async |side| {
        let server = side.farm.server(&[]);
        server.reset("p", 1).await;
        let stranger = side.foreigner("p").await;
        let path = side.buy("retry=notify&wait=200ms");
        // A busy machine may make some of them longer.
        until("a wait ends in time", async || {
            let reply = server.post(&path).await.ended("busy");
            let waited = reply.json["wait_ms"].as_f64().unwrap();
            assert!(waited >= 190.0, "{}", reply.text);
            waited < 950.0
        })
        .await;
        stranger.release().await;
    }))
    .await;
}

/// Every connection holds a lock: who comes then is told so, and it is no error of the server. A
/// reset, which ends holders, needs none of them.
#[tokio::test]
#[ignore = "slow"]
async fn an_exhausted_pool_is_busy() {
    join_all(Side::both().await.map(async |side| {
        let pool = ["--postgres-pool-size", "2", "--mysql-pool-size", "2", "--sql-timeout", "3s"];
        let server = side.farm.server(&pool);
        server.reset_each(&["p", "q", "r"], 1).await;
        let buy = |product| format!("/purchase?product={product}&lock={}", side.lock);
        let [q, r] = ["q", "r"].map(|product| format!("{}&fault=pause:12s@work", buy(product)));
        let third = async {
            server.stands_still(2).await;
            let waits = ["", "&retry=fifo&wait=500ms", "&retry=fixed&max_retries=1&base=10ms"];
            join_all(waits.map(async |wait| {
                let path = format!("{}{wait}", buy("p"));
                let reply = server.post(&path).await.with_status(200).ended("busy");
                assert!(
                    reply.text.contains("connection pool is exhausted"),
                    "{wait}: {}",
                    reply.text
                );
            }))
            .await;
            let reset = format!("/reset?product=p&stock=1&lock={}", side.lock);
            server.post(&reset).await.with_status(200);
        };
        let (one, two, ()) = tokio::join!(server.post(&q), server.post(&r), third);
        assert_eq!((one.outcome(), two.outcome()), ("sold", "sold"));
        assert_eq!(server.post(&buy("p")).await.outcome(), "sold");
    }))
    .await;
}

/// A reset ends whoever holds the lock and has read: it sells nothing, and the next gets in.
#[tokio::test]
#[ignore = "slow"]
async fn a_reset_ends_holders() {
    join_all(Side::both().await.map(async |side| {
        let (server, other) = (side.farm.server(&[]), side.farm.server(&[]));
        for _ in 0..5 {
            server.reset("p", 5).await;
            let path = side.buy("ttl=4s&delay=20s");
            let reset = async {
                let history = format!("/history/p?lock={}", side.lock);
                let has_read = async || server.get(&history).await.text.contains("\"read\"");
                until("the old one has read", has_read).await;
                other.reset("p", 1).await;
                other.post(&side.buy("ttl=600s")).await
            };
            let (old, new) = tokio::join!(server.post(&path), reset);
            assert_eq!(new.outcome(), "sold", "{}", new.text);
            assert_eq!(old.outcome(), "lost", "{}", old.text);
            assert_eq!(verdict(&other.audit("p").await), (1, 0, true));
        }
    }))
    .await;
}
