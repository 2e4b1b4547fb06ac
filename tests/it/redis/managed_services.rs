//! Differences between managed Redis services and a self-hosted Redis.

use crate::support::{
    locklab_server::Server,
    polling::until,
    port::Port,
    redis_acl::create_restricted_user,
    redis_server::{Redis, connect},
    standalone_redis::{StandaloneRedis, wait_until_unusable},
};

/// Some keep their keys in shards behind one address, and say nothing of it. Then there is no sale,
/// which is known before anybody tries.
#[tokio::test]
async fn hidden_sharding_is_detected() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().to_str().unwrap();
    let bus = Port::take();
    let hidden = ["--rename-command", "INFO", "", "--rename-command", "HELLO", ""];
    let cluster = ["--cluster-enabled", "yes", "--cluster-port", &bus.number().to_string()];
    let sharded = StandaloneRedis::start(&[&["--dir", path], &cluster[..], &hidden].concat());
    until("it has all slots", async || {
        let Ok(mut conn) = connect(&sharded.url).await else { return false };
        let mut own = redis::cmd("CLUSTER");
        own.arg("ADDSLOTSRANGE").arg(0).arg(16_383).query_async::<()>(&mut conn).await.is_ok()
    })
    .await;
    let server = Server::start(&["--redis-url", &sharded.url]);
    wait_until_unusable(&server, "the database is sharded").await;
}

/// A right is taken away that a sale needs after it has taken the unit: then the unit is put back,
/// and the same order may be sent again.
#[tokio::test]
async fn sale_rejected_halfway_is_rolled_back() {
    let redis = Redis::start().await;
    let url = create_restricted_user(&redis).await;
    let server = Server::start(&["--redis-url", &url, "--redis-prefix", "shop:"]);
    server.reset_each(&["p", "q"], 10).await;
    for (lock, permission) in [("atomic", "hincrby"), ("safe", "hincrby"), ("atomic", "decrby")] {
        redis.send::<()>(&["ACL", "SETUSER", "shop", &format!("-{permission}")]).await;
        let cart = "items=%7B%22product%22:%22p%22%7D&items=%7B%22product%22:%22q%22%7D";
        for order in ["product=p", cart] {
            let path = format!("/purchase?{order}&lock={lock}");
            let key = format!("{lock} {permission} {order}").replace(' ', "-");
            server
                .post_with_key(&path, &key.replace(['"', '%', '{', '}'], ""))
                .await
                .assert_unavailable();
        }
        for product in ["p", "q"] {
            let remaining: String =
                redis.send(&["GET", &format!("shop:inventory:{product}")]).await;
            assert_eq!(remaining, "10", "{lock} without {permission}");
        }
        redis.send::<()>(&["ACL", "SETUSER", "shop", &format!("+{permission}")]).await;
        server.wait_until_ready().await;
    }
    let answers: Vec<String> = redis.send(&["KEYS", "shop:answer:*"]).await;
    for answer in answers {
        let stored: Option<String> = redis.send(&["GET", &answer]).await;
        assert!(!stored.unwrap_or_default().contains("\"sold\""), "nothing was sold");
    }
}

/// A Redis whose memory is full refuses every transaction, and still takes a lock back.
#[tokio::test]
async fn locks_are_released_when_redis_is_out_of_memory() {
    for lock in ["naive", "safe"] {
        // Each has its own servers: a late health check would reject the next purchase.
        let (redis, server) = Redis::with_server(&[]).await;
        server.reset("p", 5).await;
        let buy = format!("/purchase?product=p&lock={lock}&ttl=600s");
        let purchase = server.hold(&buy, "release").await;
        redis.send::<()>(&["CONFIG", "SET", "maxmemory", "1"]).await;
        purchase.resume().await.assert_outcome("sold");
        assert!(!redis.is_locked("p").await, "{lock}");
    }
}

/// Some hide which process answers. Such a node votes only if it may do so without a mark.
#[tokio::test]
async fn nodes_that_hide_their_run_id_can_vote() {
    let folder = tempfile::tempdir().unwrap();
    let hidden = ["--dir", folder.path().to_str().unwrap(), "--rename-command", "INFO", ""];
    let nodes = [(); 3].map(|()| StandaloneRedis::start(&hidden));
    let urls = nodes.each_ref().map(|node| &*node.url).join(",");
    let redis = Redis::start().await;
    let start =
        |delay: &str| redis.server(&["--redlock-urls", &urls, "--redlock-restart-delay", delay]);
    let guarded = start("60s");
    let open = start("0");
    until("it is said why they do not vote", async || {
        guarded.unavailable_reason("redlock").await.contains("it hides its run_id")
    })
    .await;
    open.wait_for_voters(3).await;
    open.reset("p", 5).await;
    open.post("/purchase?product=p&lock=redlock").await.assert_outcome("sold");
}
