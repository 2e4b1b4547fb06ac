//! A Redis that responds but is unusable: its reported status, and the errors that clients get.
//! Rejected logins and commands are in `access_denied.rs`.

use std::cell::Cell;

use futures_util::future::join_all;
use locklab_locks::clients::{redis::RedisOptions, status::ServerStatus};
use reqwest::StatusCode;

use crate::support::{
    backends::Backends,
    locklab_server::{Server, count},
    memory_redis::MemoryRedis,
    polling::until,
    port::Port,
    proxy::Proxy,
    redis_server::{Redis, connect, redis_strategies},
    sql_servers::Postgres,
    standalone_redis::{StandaloneRedis, UP, is_sold, wait_until_unusable},
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// A Redis that was demoted is not up, whether it refuses writes or would lose them; and it is up
/// again when it is promoted, without a restart of anybody.
#[tokio::test]
#[ignore = "slow"]
async fn replica_is_unhealthy() {
    let (redis, primary) = tokio::join!(Redis::start(), Redis::start());
    let server = redis.server(&[]);
    for read_only in ["yes", "no"] {
        server.reset("p", 10).await;
        assert_eq!(server.metric(UP).await, 1.0);
        let () = redis.send(&["CONFIG", "SET", "replica-read-only", read_only]).await;
        redis.replicate_from(&primary).await;
        let (host, port) = primary.address();
        wait_until_unusable(
            &server,
            &format!("this is a read-only replica. Connect to its primary, {host}:{port}"),
        )
        .await;
        for strategy in redis_strategies() {
            server
                .post(&format!("/purchase?product=p&lock={}", strategy.name))
                .await
                .assert_unavailable();
        }
        let () = redis.send(&["REPLICAOF", "NO", "ONE"]).await;
        server.wait_until_ready().await;
        assert_eq!(server.metric(UP).await, 1.0);
    }
}

/// How many connections there are but this one, and those of other Redis.
async fn clients(redis: &Redis) -> usize {
    let list: String = redis.send(&["CLIENT", "LIST"]).await;
    let others = [" flags=S ", " flags=M ", " cmd=client"];
    list.lines().filter(|line| !others.iter().any(|other| line.contains(other))).count()
}

/// A failover behind an address that moves: whatever connections there are, all go to the new
/// primary, and none stays at the old one, demoted or not.
#[tokio::test]
#[ignore = "slow"]
async fn failover_behind_one_address_is_followed() {
    for is_demoted in [true, false] {
        let (old, new) = tokio::join!(Redis::start(), Redis::start());
        let proxy = Proxy::start(&old.url()).await;
        let server = Server::start(&["--redis-url", &proxy.url()]);
        server.reset("p", 1_000).await;
        let replies = server.race(20, "product=p&lock=optimistic&retry=jitter&delay=20ms").await;
        assert!(count(&replies, "sold") > 0, "and there are connections for transactions");
        // A client that waits for messages.
        let () = old.send(&["SET", "lock:p", "a stranger", "PX", "600000"]).await;
        let fail_over = async {
            until("a client waits", async || old.subscriber_count("released:p").await == 1).await;
            new.replicate_from(&old).await;
            let () = new.send(&["REPLICAOF", "NO", "ONE"]).await;
            proxy.set_upstream(&new.url());
            if is_demoted {
                old.replicate_from(&new).await;
            } else {
                // Only a new connection can tell.
                server.race(60, "product=p&lock=optimistic&delay=1s").await;
            }
            until("the waiter has come along", async || {
                new.subscriber_count("released:p").await == 1
            })
            .await;
            new.release("p").await;
        };
        server
            .post_while("/purchase?product=p&lock=safe&retry=notify&wait=60s", fail_over)
            .await
            .assert_outcome("sold");
        until("no client stays behind", async || clients(&old).await == 0).await;
        let sold = async |redis: &Redis| redis.send::<i64>(&["HGET", "ledger:p", "sold"]).await;
        for strategy in redis_strategies() {
            let before = sold(&new).await;
            is_sold(&server, strategy.name).await;
            assert_eq!(sold(&new).await, before + 1, "{}", strategy.name);
        }
    }
}

/// What a Redis says that cannot write for now: it is not up, and recovers by itself. What needs no
/// write goes on.
#[tokio::test]
#[ignore = "slow"]
async fn redis_that_rejects_writes_is_unhealthy() {
    let (redis, server) = Redis::with_server(&[]).await;
    let set = async |setting: &str, value: &str| -> () {
        redis.send::<()>(&["CONFIG", "SET", setting, value]).await;
    };
    let folder: (String, String) = redis.send(&["CONFIG", "GET", "dir"]).await;
    for (setting, broken, whole, words) in [
        ("maxmemory", "1", "0", "OOM command not allowed"),
        ("min-replicas-to-write", "1", "0", "NOREPLICAS Not enough good replicas"),
        ("stop-writes-on-bgsave-error", "yes", "no", "is configured to save"),
    ] {
        server.reset("p", 10).await;
        if setting == "stop-writes-on-bgsave-error" {
            set("save", "3600 1").await;
            std::fs::remove_dir_all(&folder.1).unwrap();
            let () = redis.send(&["BGSAVE"]).await;
        }
        set(setting, broken).await;
        wait_until_unusable(&server, words).await;
        for lock in ["safe", "atomic", "optimistic", "fenced", "queue"] {
            server.post(&format!("/purchase?product=p&lock={lock}")).await.assert_unavailable();
        }
        let reply = server.post("/reset?product=p&stock=10").await;
        if words.starts_with("OOM") {
            // It makes the room that it needs.
            assert_eq!(reply.status, StatusCode::OK, "{}", reply.text);
        } else {
            assert_eq!(reply.status, StatusCode::SERVICE_UNAVAILABLE, "{}", reply.text);
            assert!(reply.text.contains(words), "{}", reply.text);
        }
        assert_eq!(server.audit("p").await["ok"], true, "{words}");
        assert_eq!(server.get("/stock/p").await.json["stock"], 10, "{words}");
        set(setting, whole).await;
        // The consumer of `queue` may have a lease by now: who has no fencing token is refused.
        is_sold(&server, "atomic").await;
        server.wait_until_ready().await;
    }
}

/// A script that does not end keeps everybody out; when it is ended, all goes on.
#[tokio::test]
async fn redis_busy_with_a_script_is_unhealthy() {
    let (redis, server) = Redis::with_server(&[]).await;
    server.reset("p", 10).await;
    let () = redis.send(&["CONFIG", "SET", "busy-reply-threshold", "10"]).await;
    let mut conn = redis.connect().await;
    let endless = tokio::spawn(async move {
        redis::cmd("EVAL").arg("while true do end").arg(0).query_async::<()>(&mut conn).await
    });
    wait_until_unusable(&server, "is busy running a script").await;
    // It has answered, and is not said to be silent, when the first that it is asked is a database.
    let other = Server::start(&["--redis-url", &format!("{}/1", redis.url())]);
    wait_until_unusable(&other, "is busy running a script").await;
    server.post("/purchase?product=p").await.assert_unavailable();
    let () = redis.send(&["SCRIPT", "KILL"]).await;
    is_sold(&server, "safe").await;
    endless.abort();
}

/// One that reads its data, after a restart, is not up; and is as soon as it has read it.
#[tokio::test]
#[ignore = "slow"]
async fn loading_redis_is_unhealthy() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    let redis = StandaloneRedis::start(&["--dir", path, "--enable-debug-command", "yes"]);
    let server = Server::start(&["--redis-url", &redis.url]);
    server.wait_until_ready().await;
    server.reset("p", 10).await;
    let mut conn = connect(&redis.url).await.unwrap();
    for words in [
        &["DEBUG", "POPULATE", "600", "key", "4096"][..],
        // A tenth of a second for each, until it is told otherwise. Others are heard in between.
        &["CONFIG", "SET", "key-load-delay", "100000"],
        &["CONFIG", "SET", "loading-process-events-interval-bytes", "1024"],
    ] {
        redis::Cmd::new().arg(words).exec_async(&mut conn).await.unwrap();
    }
    tokio::spawn(async move { redis::cmd("DEBUG").arg("RELOAD").exec_async(&mut conn).await });
    wait_until_unusable(&server, "is loading the dataset in memory").await;
    server.post("/purchase?product=p").await.assert_unavailable();
    until("it hurries", async || {
        let Ok(mut conn) = connect(&redis.url).await else { return false };
        let no_load_delay = ["CONFIG", "SET", "key-load-delay", "0"];
        redis::Cmd::new().arg(&no_load_delay).exec_async(&mut conn).await.is_ok()
    })
    .await;
    is_sold(&server, "safe").await;
}

/// A replica whose primary is gone, and which then says nothing at all.
#[tokio::test]
#[ignore = "slow"]
async fn replica_without_its_primary_is_unhealthy() {
    let (redis, primary) = tokio::join!(Redis::start(), Redis::start());
    let server = redis.server(&[]);
    server.reset("p", 1_000).await;
    let () = redis.send(&["CONFIG", "SET", "replica-serve-stale-data", "no"]).await;
    let is_demoted = Cell::new(false);
    let demote = async {
        redis.replicate_from(&primary).await;
        drop(primary);
        until("it says nothing", async || {
            let reply: redis::RedisResult<String> =
                redis::cmd("GET").arg("p").query_async(&mut redis.connect().await).await;
            reply.is_err_and(|error| error.code() == Some("MASTERDOWN"))
        })
        .await;
        is_demoted.set(true);
    };
    // Whatever a buyer meets on the way, it is no fault of his.
    let buyers = async {
        until("the Redis is demoted", async || {
            let is_last = is_demoted.get();
            for reply in server.race(8, "product=p&lock=safe&retry=jitter&wait=1s").await {
                assert_ne!(reply.status, StatusCode::INTERNAL_SERVER_ERROR, "{}", reply.text);
            }
            is_last
        })
        .await;
    };
    tokio::join!(demote, buyers);
    wait_until_unusable(&server, "this is a read-only replica").await;
    server.post("/purchase?product=p").await.assert_unavailable();
    let () = redis.send(&["REPLICAOF", "NO", "ONE"]).await;
    server.wait_until_ready().await;
}

/// What answers at the address and is not what is looked for is named.
#[tokio::test]
#[ignore = "slow"]
async fn wrong_kind_of_server_is_reported() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    // By default, it would also listen at a port that another test may have.
    let bus = Port::take();
    let cluster = ["--cluster-enabled", "yes", "--cluster-port", &bus.number().to_string()];
    let nodes = StandaloneRedis::start(&[&["--dir", path], &cluster[..]].concat());
    let settings = folder.path().join("sentinel.conf");
    std::fs::write(&settings, "").unwrap();
    let sentinel =
        StandaloneRedis::start(&[settings.to_str().unwrap(), "--sentinel", "--dir", path]);
    let small = StandaloneRedis::start(&["--dir", path, "--databases", "1"]);
    let other = Server::start(&[]);
    let postgres = Postgres::shared().await;
    let postgres = reqwest::Url::parse(&postgres.url).unwrap();
    let cases = [
        (nodes.url.clone(), "this is a Redis Cluster node. Use redis+cluster://"),
        (
            small.url.replace("redis://", "redis+cluster://"),
            "\"ERR This instance has cluster support disabled\": use redis://",
        ),
        (sentinel.url.clone(), "this is a Sentinel, which stores no data"),
        (
            small.url.clone() + "/1",
            "\"ERR DB index is out of range\": use a database number that exists",
        ),
        (
            other.url.replace("http://", "redis://"),
            "the server is not Redis (it replied \"HTTP/1.1 400 Bad Request",
        ),
        (
            format!("redis://127.0.0.1:{}", postgres.port().unwrap()),
            "closed the connection without replying, and may not be Redis",
        ),
    ];
    join_all(cases.map(async |(url, words)| {
        let server =
            Server::start_async(&[&["--redis-url", &url], &SHORT_REDIS_TIMEOUT[..]].concat()).await;
        wait_until_unusable(&server, words).await;
        server.post("/purchase").await.assert_unavailable();
        server.post("/reset?product=p").await.with_status(503);
    }))
    .await;
}

/// One that is too old is known by its version; the oldest that works is taken.
#[tokio::test(start_paused = true)]
async fn unsupported_redis_version_is_reported() {
    for (version, is_usable) in [("4.0.14", false), ("5.0.0", true), ("7.2.4", true)] {
        let server = MemoryRedis::start();
        server.with(|it| it.tell(&format!("redis_version:{version}\r\n")));
        let client = server.client(&RedisOptions::new("redis://in-memory/")).await;
        match client.health().status() {
            ServerStatus::Fit => assert!(is_usable, "{version}"),
            ServerStatus::Unfit(reason) => {
                assert!(
                    !is_usable && reason.contains("Use Redis 5.0 or later"),
                    "{version}: {reason}"
                );
            }
            other => panic!("{version}: {other:?}"),
        }
    }
}

/// Servers that are compatible with Redis have words of their own. A Sentinel of Valkey is known by
/// them, and so is a KeyDB that grants locks beside its primary.
#[tokio::test(start_paused = true)]
async fn redis_compatible_servers_are_recognized() {
    for (info, expected) in [
        ("server_mode:sentinel", "this is a Sentinel"),
        ("role:active-replica", "a lock that its primary has already granted"),
    ] {
        let server = MemoryRedis::start();
        server.with(|it| it.tell(&format!("{info}\r\n")));
        let client = server.client(&RedisOptions::new("redis://in-memory/")).await;
        let status = client.health().status();
        let is_named = matches!(&status, ServerStatus::Unfit(reason) if reason.contains(expected));
        assert!(is_named, "{status:?}");
    }
}

/// A node of Redlock that takes no writes has no vote: as a replica, it would say what its primary
/// says.
#[tokio::test]
async fn read_only_redlock_node_does_not_vote() {
    let backends = Backends::with_dedicated_redlock().await;
    let server = backends.server(&[]);
    server.reset("p", 10).await;
    server.wait_for_voters(5).await;
    let () = backends.nodes[0].send(&["CONFIG", "SET", "replica-read-only", "no"]).await;
    backends.nodes[0].replicate_from(&backends.nodes[1]).await;
    let () = backends.nodes[2].send(&["CONFIG", "SET", "maxmemory", "1"]).await;
    server.wait_for_voters(3).await;
    let reply =
        server.post("/purchase?product=p&lock=redlock&ttl=60s").await.assert_outcome("sold");
    assert_eq!(reply.json["votes"]["granted"], 3, "{}", reply.text);
    let () = backends.nodes[3].send(&["CONFIG", "SET", "maxmemory", "1"]).await;
    until("it is said why there is no majority", async || {
        let reason = server.unavailable_reason("redlock").await;
        reason.contains("2 of 5 nodes can vote")
            && reason.contains("redlock-1 is unusable: this is a read-only replica")
    })
    .await;
    server.post("/purchase?product=p&lock=redlock").await.assert_unavailable();
}
