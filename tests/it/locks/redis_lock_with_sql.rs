//! `safe-postgres` and `safe-mysql`, apart from the contract that all strategies share.

use crate::support::{
    backends::Backends,
    binary::{command, expect_report},
    locklab_server::Server,
    shared_servers::set_backend_urls,
};

const LOCKS: [&str; 2] = ["safe-postgres", "safe-mysql"];

#[tokio::test]
#[ignore = "slow"]
async fn both_backends_are_required() {
    let backends = Backends::with_databases().await;
    let without_redis = backends.server_at("redis://127.0.0.1:1", &[]);
    let without_sql = Server::start(&[]);
    without_redis.wait_until_available("layered").await;
    for (lock, flag) in LOCKS.into_iter().zip(["--postgres-url", "--mysql-url"]) {
        for (server, fix) in [(&without_redis, "--redis-url"), (&without_sql, flag)] {
            server.wait_for_reason(lock, fix).await;
            server.post(&format!("/purchase?lock={lock}")).await.with_status(503);
        }
    }
}

#[tokio::test]
async fn a_redis_that_may_evict_the_lock_is_not_used() {
    let backends = Backends::with_databases().await;
    let server = backends.server(&[]);
    let redis = &backends.redis;
    let () = redis.send(&["SETRANGE", "ballast", "50000000", "x"]).await;
    let memory: redis::InfoDict = redis.send(&["INFO", "memory"]).await;
    let limit = memory.get::<u64>("used_memory").unwrap() * 21 / 20;
    let () = redis.send(&["CONFIG", "SET", "maxmemory-policy", "volatile-lru"]).await;
    let () = redis.send(&["CONFIG", "SET", "maxmemory", &limit.to_string()]).await;
    for lock in LOCKS {
        server.wait_for_reason(lock, "eviction could delete a held lock").await;
        server.post(&format!("/purchase?lock={lock}")).await.assert_unavailable();
    }
}

#[tokio::test]
async fn a_reset_frees_only_the_lock_of_its_store() {
    let backends = Backends::with_databases().await;
    let server = backends.server(&[]);
    let locks = ["safe", LOCKS[0], LOCKS[1]];
    let buy = |lock| format!("/purchase?product=p&lock={lock}&ttl=60s");
    server.reset("p", 1).await;
    for lock in locks {
        server.post(&format!("{}&fault=crash@work", buy(lock))).await.with_status(500);
    }
    for lock in locks {
        let busy = server.post(&buy(lock)).await.assert_outcome("busy");
        server.reset_for(lock, "p", 1).await;
        let sold = server.post(&buy(lock)).await.assert_outcome("sold");
        assert_eq!(
            [busy, sold].map(|it| it.json["contended"].as_bool()),
            [Some(true), Some(false)]
        );
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn a_paused_holder_oversells() {
    let backends = Backends::with_databases().await;
    let mut pause = command(&["pause", "--json", "--lock", &LOCKS.join(",")]);
    set_backend_urls(&mut pause, &backends);
    let report = expect_report(pause).await;
    for (index, lock) in LOCKS.into_iter().enumerate() {
        let run = &report["runs"][index];
        assert!(run["entries"][0]["lock"] == lock && run["units_oversold"] == 1, "{run}");
    }
}
