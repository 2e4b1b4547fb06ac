//! Locklab changes no key and frees no lock of another program.

use futures_util::future::join_all;
use serde_json::json;

use crate::support::{
    binary::usage_error, polling::until, redis_server::Redis, sql_admin::SqlAdmin,
};

/// As redis-py makes them, and as Locklab's own look.
const TOKEN: &str = "5f1d2c3aa8b911ef9c7e0242ac120002";

/// A key's value, and whether it expires within an hour.
async fn state(redis: &Redis, key: &str) -> (Option<Vec<u8>>, bool) {
    let ttl: i64 = redis.send(&["TTL", key]).await;
    (redis.send(&["DUMP", key]).await, (0..=3_600).contains(&ttl))
}

#[tokio::test]
async fn a_reset_replaces_no_key_without_a_ledger() {
    let (redis, server) = Redis::with_server(&[]).await;
    for write in [
        &["SET", "inventory:p", "70"][..],
        &["HSET", "inventory:p", "berlin", "70"],
        &["SET", "ledger:p", "x"],
        &["HSET", "ledger:p", "sold", "3"],
        &["RPUSH", "history:p", "shipped"],
        &["SET", "recorded:p", "1"],
    ] {
        let key = write[1];
        let () = redis.send(write).await;
        let before = state(&redis, key).await;
        let reply = server.post("/reset?product=p").await.with_status(409);
        assert!(
            reply.text.contains(key) && reply.text.contains("--redis-prefix"),
            "{}",
            reply.text
        );
        assert_eq!(state(&redis, key).await, before, "{write:?}");
        assert_eq!(redis.send::<Vec<String>>(&["KEYS", "*:p"]).await, [key]);
        let () = redis.send(&["DEL", key]).await;
    }
    // A fencing counter outlives its product.
    let () = redis.send(&["SET", "locklab:fence:p", "7"]).await;
    server.reset("p", 1).await;
}

#[tokio::test]
async fn the_default_product_replaces_no_key() {
    let redis = Redis::start().await;
    let () = redis.send(&["SET", "inventory:default", "70"]).await;
    let error = usage_error(&["--redis-url", &redis.url()]);
    assert!(error.contains("inventory:default") && error.contains("--redis-prefix"), "{error}");
    let server = redis.server(&["--redis-prefix", "locklab:"]);
    server.post("/purchase").await.assert_outcome("sold");
    assert_eq!(redis.send::<String>(&["GET", "inventory:default"]).await, "70");
}

#[tokio::test]
#[ignore = "slow"]
async fn purchases_change_no_foreign_key() {
    let (redis, server) = Redis::with_server(&["--keep", "2h"]).await;
    let () = redis.send(&["SET", "inventory:theirs", "70", "EX", "3600"]).await;
    let () = redis.send(&["RPUSH", "queue:default", "a job"]).await;
    let () = redis.send(&["RPUSH", "answers:default", "42"]).await;
    let () = redis.send(&["SET", "histories", "x"]).await;
    let keys = ["inventory:theirs", "queue:default", "answers:default", "histories"];
    let states = async || join_all(keys.map(|it| state(&redis, it))).await;
    let before = states().await;
    for lock in ["safe", "atomic", "optimistic", "queue"] {
        server.post(&format!("/purchase?lock={lock}&product=theirs")).await.with_status(404);
        server.post_with_key(&format!("/purchase?lock={lock}"), lock).await.assert_outcome("sold");
    }
    until("the queue's consumer has left", async || !redis.is_locked("default").await).await;
    // Expiries are extended in batches, so this one shows that the others have had their turn.
    let () = redis.send(&["EXPIRE", "ledger:default", "600"]).await;
    server.post("/purchase").await.assert_outcome("sold");
    until("the expiry is extended", async || !state(&redis, "ledger:default").await.1).await;
    server.reset("default", 1).await;
    assert_eq!(states().await, before);
}

#[tokio::test]
async fn fencing_tokens_stay_above_a_counter_that_is_only_read() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 99).await;
    let mut last = 0;
    for (counter, floor) in
        [("41", 41), ("300000000", 300_000_000), ("7", 7), ("gate", 0), ("1e300", 0)]
    {
        let () = redis.send(&["SET", "fence:p", counter]).await;
        for query in ["", "&mistake=get-then-set"] {
            let reply =
                server.post(&format!("/purchase?product=p&lock=fenced&ttl=60s{query}")).await;
            let token = reply.assert_outcome("sold").json["fencing_token"].as_u64().unwrap();
            assert_eq!(token, last.max(floor) + 1, "{counter}{query}");
            last = token;
        }
        assert_eq!(redis.send::<String>(&["GET", "fence:p"]).await, counter);
    }
    let () = redis.send(&["SET", "fence:default", "41"]).await;
    let reply = server.post("/purchase?lock=queue&wait=60s").await.assert_outcome("sold");
    assert!(reply.json["fencing_token"].as_u64() > Some(41), "{}", reply.text);
    assert_eq!(redis.send::<String>(&["GET", "fence:default"]).await, "41");
}

#[tokio::test]
async fn a_reset_frees_only_its_own_redis_lock() {
    let (redis, server) = Redis::with_server(&[]).await;
    for take in [&["SET", "lock:p", TOKEN][..], &["HSET", "lock:p", "redisson", "1"]] {
        let () = redis.send(take).await;
        let reply = server.post("/reset?product=p").await.with_status(200);
        let still_held = reply.json["still_held"].as_array().unwrap();
        assert_eq!(Vec::from_iter(still_held.iter().map(|it| &it["key"])), ["lock:p"]);
        assert!(!reply.text.contains(TOKEN), "the token could release the lock");
        server.post("/purchase?product=p").await.assert_outcome("busy");
        let () = redis.send(&["DEL", "lock:p"]).await;
    }
    let crash = "/purchase?product=p&lock=naive&fault=crash@between-setnx-and-expire";
    server.post(crash).await.with_status(500);
    // The tag does not depend on the ledger.
    let () = redis.send(&["DEL", "ledger:p", "inventory:p", "history:p", "recorded:p"]).await;
    let reply = server.post("/reset?product=p").await.with_status(200);
    assert_eq!(reply.json, json!({"status": "ok", "product_id": "p", "stock": 1}));
    assert!(!redis.is_locked("p").await);
}

#[tokio::test]
async fn a_reset_ends_no_foreign_session() {
    for admin in SqlAdmin::both().await {
        let server = admin.backends.server(&[]);
        let session = admin.foreign_session("p").await;
        server.wait_until_available(admin.lock).await;
        let reply = server.post(&format!("/reset?product=p&lock={}", admin.lock)).await;
        let holder = format!("session {}", admin.holder().await);
        assert_eq!(reply.with_status(200).json["still_held"][0]["holder"], holder);
        session.release().await;
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn a_reset_frees_no_foreign_lock_of_a_quorum() {
    use crate::support::{
        backends::Backends,
        cpu_budget::{Share, reserve},
    };

    let _cpu = reserve(Share::Core).await;
    let backends = Backends::start().await;
    let server = backends.server(&[]);
    for node in &backends.nodes {
        let () = node.send(&["SET", "lock:foreign", TOKEN]).await;
    }
    backends.etcd.connect().await.put("locklab/foreign/1", "", None).await.unwrap();
    backends.zookeeper.contend("foreign", "_c_5f1d2c3a-a8b9-11ef-9c7e-0242ac120002-lock-").await;
    let locks = ["etcd", "redlock", "zookeeper"];
    for lock in locks {
        server.wait_until_available(lock).await;
    }
    let reply = server.post("/reset?product=foreign&lock=safe").await.with_status(200);
    let still_held = reply.json["still_held"].as_array().unwrap();
    assert_eq!(Vec::from_iter(still_held.iter().map(|it| &it["backend"])), locks);
    for lock in locks {
        server.post(&format!("/purchase?product=foreign&lock={lock}")).await.assert_outcome("busy");
    }
}
