//! Redis users with restricted ACLs.

use locklab_shop::{registry::Definition, strategy::server::Backend};
use reqwest::StatusCode;
use serde_json::json;

use crate::support::{
    locklab_server::{Reply, Server},
    redis_server::Redis,
    repository,
};

/// The commands that give a user the rights that deploy/redis-acl.txt names.
pub fn documented_acl() -> Vec<String> {
    let page = repository::read("deploy/redis-acl.txt");
    page.lines().filter(|line| line.starts_with("ACL SETUSER shop ")).map(str::to_owned).collect()
}

/// Creates a user with exactly these permissions, and returns its URL.
pub async fn create_restricted_user(redis: &Redis) -> String {
    for line in documented_acl() {
        let () = redis.send(&line.split(' ').collect::<Vec<_>>()).await;
    }
    redis.url().replace("redis://", "redis://shop:PASSWORD@")
}

/// Exercises a strategy, so that each of its commands is sent.
pub async fn exercise_strategy(server: &Server, strategy: &Definition) {
    let name = strategy.name;
    server.reset(name, 1_000).await;
    // In a cluster, both can be in one cart.
    let second = format!("{name}:2");
    server.reset(&second, 1_000).await;
    let buy = format!("/purchase?product={name}&lock={name}&base=5ms&max_retries=1000&wait=60s");
    let assert_ok = |reply: &Reply| {
        assert_eq!(reply.status, StatusCode::OK, "{name}: {}", reply.text);
        assert_ne!(reply.outcome(), "error", "{name}: {}", reply.text);
    };
    // Enough waiters that the lease is handed over until remote waiters are checked for.
    let queue_length = if strategy.backend == Backend::Redis { 20 } else { 3 };
    for (retry, buyers) in [("none", 3), ("notify", 3), ("fifo", queue_length)] {
        let (_, query) = buy.split_once('?').unwrap();
        let query = format!("{query}&retry={retry}&delay=5ms&ttl=60s");
        let replies = server.race(buyers, &query).await;
        replies.iter().for_each(assert_ok);
    }
    // Outlasts its lease, or has it renewed; another purchase gives up meanwhile.
    let renewed = if strategy.extends_leases { "&extensions=3" } else { "" };
    // A queue rejects at once an order that the known work ahead of it would delay for too long.
    let slow = if name == "queue" { "fault=pause:400ms@work" } else { "delay=400ms" };
    let late = format!("{buy}&{slow}&ttl=300ms{renewed}");
    let short_wait = format!("/purchase?product={name}&lock={name}&retry=notify&wait=20ms");
    let (late, short_wait) = tokio::join!(server.post(&late), server.post(&short_wait));
    [late, short_wait].iter().for_each(assert_ok);
    let faulty = format!("{buy}&ttl=60s&retry=notify&fault=pause:1ms@{}", strategy.steps[0].name());
    for replayed in ["", "true"] {
        let reply = server.post_with_key(&faulty, "k").await;
        assert_ok(&reply);
        assert_eq!(reply.header("idempotency-replayed"), replayed, "{name}");
    }
    if strategy.sells_carts() {
        let items = [name, &second].map(|product| json!({"product_id": product, "quantity": 1}));
        let cart = format!("/purchase?lock={name}&ttl=60s&retry=notify&wait=60s");
        assert_ok(&server.post_json(&cart, &json!({ "items": items })).await);
    }
    for route in ["stock", "audit", "history"] {
        server.get(&format!("/{route}/{name}?lock={name}")).await.with_status(200);
    }
}
