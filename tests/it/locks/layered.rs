//! `layered`: each of its layers is broken, and the next one alone prevents overselling.

use futures_util::future::join_all;
use nix::sys::signal::Signal;
use reqwest::StatusCode;
use serde_json::Value;
use tokio::time::{self, Duration};

use crate::support::{
    backends::Backends,
    held_purchase::hold_at,
    locklab_server::{Reply, Server, count},
    polling::until,
};

const BUYERS: usize = 20;
/// Leaves the row lock out.
const NO_ROW: &str = "fault=skip@lock-row";
/// For tests in which Redis is down. Every command is expected to time out.
const REDIS_DOWN: &str = "--command-timeout=300ms";

fn buy(parameters: &str) -> String {
    format!("/purchase?product=p&lock=layered&{parameters}")
}

/// Units sold, units oversold, what is left, and the verdict.
async fn verdict(server: &Server) -> (i64, i64, i64, bool) {
    let audit = server.audit_for("layered", "p").await;
    let number = |name: &str| audit[name].as_i64().unwrap_or_else(|| panic!("{audit}"));
    (number("sold"), number("oversold"), number("stock"), audit["ok"].as_bool().unwrap())
}

async fn reset(server: &Server, stock: u64) {
    server.reset_for("layered", "p", stock).await;
}

fn error(reply: &Reply) -> &str {
    reply.json["error"].as_str().unwrap_or_else(|| panic!("no error: {}", reply.text))
}

/// Resumes the held purchases, once there are this many.
async fn resume_when_held(server: &Server, purchases: usize) {
    server.wait_for_paused(purchases.try_into().unwrap()).await;
    server.end_pauses();
}

/// As many orders with that key, at the same instant.
async fn orders(server: &Server, key: &str, path: &str) -> Vec<Reply> {
    join_all((0..BUYERS).map(|_| server.post_with_key(path, key))).await
}

/// The lock expires during the work: the next buyer has it too, waits for the row, and finds it
/// sold out.
#[tokio::test]
async fn row_lock_covers_an_expired_redis_lock() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    reset(&server, 1).await;
    // With a retry policy, a grant that arrives after its TTL is requested again.
    let first = server.hold(&buy("ttl=500ms&retry=fixed&wait=60s"), "work").await;
    until("its lease has expired", async || !backends.redis.is_locked("p").await).await;
    let second = server.begin(&buy("ttl=60s&wait=60s"));
    until("the next buyer has the lock", async || backends.redis.is_locked("p").await).await;
    let first = first.resume().await.assert_outcome("sold");
    let second = Reply::to(second).await.assert_outcome("sold_out");
    assert_eq!(first.json["ttl_violated"], true, "{}", first.text);
    assert_eq!(second.json["lock_acquired"], true, "{}", second.text);
    assert_eq!(verdict(&server).await, (1, 0, 0, true));
}

/// The row lock is left out: the lock alone keeps the others out.
#[tokio::test]
async fn redis_lock_covers_a_missing_row_lock() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    reset(&server, 5).await;
    let wait = "retry=notify&wait=60s&ttl=60s&max_retries=1000";
    let replies = server.race(BUYERS, &format!("product=p&lock=layered&{wait}&{NO_ROW}")).await;
    assert_eq!((count(&replies, "sold"), count(&replies, "sold_out")), (5, 15));
    assert_eq!(verdict(&server).await, (5, 0, 0, true));
    let skipped = "locklab_faults_injected_total{fault=\"skip\"}";
    assert!(server.metric(skipped).await >= 20.0, "it was left out");
}

/// The reply to the acquire is lost. The sale goes on, and the lock, which was granted, is given
/// back.
#[tokio::test]
async fn lock_is_released_after_a_lost_acquire_reply() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    reset(&server, 9).await;
    server.post(&buy("ttl=600s&fault=drop-reply@acquire")).await.assert_outcome("sold");
    until("the lock is given back", async || !backends.redis.is_locked("p").await).await;
    assert_eq!(server.post(&buy("ttl=600s")).await.json["lock_acquired"], true);
}

/// Redis hangs, or is gone: buyers go on without its lock, are told so, and the row lock alone
/// sells exactly what there is, however they would have waited for the lock.
#[tokio::test]
#[ignore = "slow"]
async fn row_lock_covers_a_redis_outage() {
    join_all(["hung", "gone"].map(async |parameters| {
        let backends = Backends::with_postgres().await;
        let server = backends.server(&[REDIS_DOWN]);
        reset(&server, 9).await;
        if parameters == "hung" {
            backends.redis.hang();
        } else {
            let pid: String = backends.redis.send(&["INFO", "server"]).await;
            let pid = pid.lines().find_map(|line| line.strip_prefix("process_id:")).unwrap();
            let pid = nix::unistd::Pid::from_raw(pid.trim().parse().unwrap());
            nix::sys::signal::kill(pid, Signal::SIGKILL).unwrap();
        }
        for retry in ["none", "fixed", "jitter", "notify", "fifo"] {
            let reply =
                server.post(&buy(&format!("wait=60s&retry={retry}"))).await.assert_outcome("sold");
            assert_eq!(reply.json["lock_acquired"], false, "{parameters}, {retry}: {}", reply.text);
            let degraded = reply.json["degraded"].as_str().unwrap();
            assert!(degraded.contains("redis"), "{degraded}");
        }
        assert_eq!(server.unavailable_reason("layered").await, "", "{parameters}");
        let query = "product=p&lock=layered&wait=60s&delay=5ms";
        let replies = server.race(BUYERS, query).await;
        assert_eq!((count(&replies, "sold"), count(&replies, "sold_out")), (4, 16), "{parameters}");
        assert!(replies.iter().all(|reply| reply.json["lock_acquired"] == false), "{parameters}");
        assert_eq!(verdict(&server).await, (9, 0, 0, true), "{parameters}");
        reset(&server, 1).await;
        assert_eq!(
            server.post(&buy("wait=60s")).await.outcome(),
            "sold",
            "{parameters}, after a reset"
        );
        if parameters == "hung" {
            backends.redis.wake();
            server.wait_until_ready().await;
            reset(&server, 1_000).await;
            until("buyers have its lock again", async || {
                let reply = server.post(&buy("wait=60s")).await.assert_outcome("sold");
                let is_locked = reply.json["lock_acquired"] == true;
                assert_eq!(reply.json["degraded"].is_null(), is_locked, "{}", reply.text);
                is_locked
            })
            .await;
        }
    }))
    .await;
}

/// Redis is gone and the row lock is left out: the table refuses what there is not, and says by
/// which name.
#[tokio::test]
async fn constraint_rejects_oversell_without_both_locks() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[REDIS_DOWN, "--postgres-pool-size", "30"]);
    reset(&server, 3).await;
    backends.redis.hang();
    let buyers =
        format!("product=p&lock=layered&wait=60s&retry=none&{NO_ROW}&{}", hold_at("before-write"));
    let (replies, ()) =
        tokio::join!(server.race(BUYERS, &buyers), resume_when_held(&server, BUYERS));
    assert_eq!((count(&replies, "sold"), count(&replies, "conflict")), (3, BUYERS - 3));
    for reply in replies.iter().filter(|reply| reply.outcome() == "conflict") {
        assert!(error(reply).contains("locklab_stock_not_negative"), "{}", reply.text);
        assert_eq!(reply.status, StatusCode::OK);
    }
    assert_eq!(
        backends
            .postgres
            .fetch::<i64>("SELECT stock FROM locklab_products WHERE product = 'p'")
            .await,
        0
    );
    assert_eq!(
        backends
            .postgres
            .fetch::<i64>("SELECT count(*) FROM locklab_orders WHERE product = 'p'")
            .await,
        3
    );
    assert_eq!(verdict(&server).await, (3, 0, 0, true));
}

/// One order, sent twenty times at once, while nothing but its key protects it: one sale.
#[tokio::test]
async fn idempotency_key_holds_without_both_locks() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[REDIS_DOWN, "--postgres-pool-size", "30"]);
    reset(&server, 50).await;
    backends.redis.hang();
    for (key, faults) in [("one", NO_ROW), ("two", "")] {
        let path = buy(&format!("wait=60s&delay=100ms&{faults}"));
        let replies = orders(&server, key, &path).await;
        assert_eq!(count(&replies, "sold"), BUYERS, "{key}: {:?}", replies[0].text);
        let first = &replies[0].json;
        for reply in &replies {
            for member in ["order_id", "stock_before", "stock_after"] {
                assert_eq!(reply.json[member], first[member], "{member}: {}", reply.text);
            }
        }
        let replayed = |reply: &&Reply| reply.header("idempotency-replayed") == "true";
        assert_eq!(replies.iter().filter(replayed).count(), BUYERS - 1, "{key}");
    }
    assert_eq!(verdict(&server).await.0, 2);
    // Others change the stock between read and write. A replay still equals the first response.
    let path = buy(&format!("wait=60s&{NO_ROW}&{}", hold_at("before-write")));
    let keys = ["a", "b", "c", "d", "e"];
    let results = async || -> Vec<[Value; 3]> {
        let result = |reply: Reply| {
            let sale = reply.assert_outcome("sold").json;
            ["order_id", "stock_before", "stock_after"].map(|member| sale[member].clone())
        };
        join_all(keys.map(|key| server.post_with_key(&path, key)))
            .await
            .into_iter()
            .map(result)
            .collect()
    };
    let (first, ()) = tokio::join!(results(), resume_when_held(&server, keys.len()));
    assert_eq!(first, results().await);
    assert_eq!(verdict(&server).await.0, 7);
}

/// A buyer gives its time once: what it has waited for the lock, it does not wait for the row.
#[tokio::test]
async fn lock_and_row_share_one_wait_timeout() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--postgres-pool-size=1"]);
    reset(&server, 2).await;
    // From its second purchase on, the connection locks the row in the message that has the timeout.
    server.post(&buy("wait=60s")).await.assert_outcome("sold");
    let () = backends.redis.send(&["SET", "lock:postgres/p", "somebody"]).await;
    let path = buy("wait=60s&retry=fixed&max_retries=1000&fault=pause:60s@work");
    // What its open transaction was told; nothing, if it has not come so far.
    let timeout_sql = "SELECT coalesce(max(substring(query FROM 'limit_waits\\D+([0-9]+)')::bigint), 0) \
                FROM pg_stat_activity \
                WHERE datname = current_database() AND state = 'idle in transaction'";
    let concurrent = async {
        let tries = async || server.lock_total("layered", "attempts", "contended").await;
        until("it waits for the lock", async || tries().await >= 1.0).await;
        time::sleep(Duration::from_millis(100)).await;
        let () = backends.redis.send(&["DEL", "lock:postgres/p"]).await;
        server.wait_for_paused(1).await;
        backends.postgres.fetch::<i64>(timeout_sql).await
    };
    let remaining = server.disconnect_after(&path, concurrent).await;
    assert!((1..=59_900).contains(&remaining), "{remaining} ms");
}

/// A product of that name in Redis is another one, and so is its lock.
#[tokio::test]
async fn lock_key_differs_from_that_of_safe() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&[]);
    for (held, free) in [("layered", "safe"), ("safe", "layered")] {
        server.reset(held, 2).await;
        let buy = |lock: &str| format!("/purchase?product={held}&lock={lock}&ttl=60s");
        let holder = server.hold(&buy(held), "work").await;
        let exists = async |prefix: &str| {
            backends.redis.send::<bool>(&["EXISTS", &format!("{prefix}{held}")]).await
        };
        let keys = (exists("lock:").await, exists("lock:postgres/").await);
        assert_eq!(keys, (held == "safe", held == "layered"));
        server.post(&buy(held)).await.assert_outcome("busy");
        server.post(&buy(free)).await.assert_outcome("sold");
        holder.resume().await.assert_outcome("sold");
    }
}
