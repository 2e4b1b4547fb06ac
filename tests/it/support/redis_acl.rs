//! Redis users with restricted ACLs.

use locklab_shop::strategy::{Strategy, server::Backend};
use reqwest::StatusCode;
use serde_json::json;

use crate::support::{
    locklab_server::{Reply, Server},
    redis_server::Redis,
    repository,
};

/// The commands that give a user the rights that docs/servers.md names.
pub fn rights() -> Vec<String> {
    let page = repository::read("docs/servers.md");
    page.lines().filter(|line| line.starts_with("ACL SETUSER shop ")).map(str::to_owned).collect()
}

/// Creates a user with exactly these permissions, and returns its URL.
pub async fn guarded(redis: &Redis) -> String {
    for line in rights() {
        let () = redis.send(&line.split(' ').collect::<Vec<_>>()).await;
    }
    redis.url().replace("redis://", "redis://shop:PASSWORD@")
}

/// Exercises a strategy, so that each of its commands is sent.
pub async fn use_up(server: &Server, strategy: &Strategy) {
    let name = strategy.name;
    server.reset(name, 1_000).await;
    // In a cluster, both can be in one cart.
    let second = format!("{name}:2");
    server.reset(&second, 1_000).await;
    let buy = format!("/purchase?product={name}&lock={name}&base=5ms&max_retries=1000&wait=60s");
    let fine = |reply: &Reply| {
        assert_eq!(reply.status, StatusCode::OK, "{name}: {}", reply.text);
        assert_ne!(reply.outcome(), "error", "{name}: {}", reply.text);
    };
    // Enough waiters that the lease is handed over until remote waiters are checked for.
    let line = if strategy.backend == Backend::Redis { 20 } else { 3 };
    for (retry, buyers) in [("none", 3), ("notify", 3), ("fifo", line)] {
        let (_, query) = buy.split_once('?').unwrap();
        let query = format!("{query}&retry={retry}&delay=5ms&ttl=60s");
        let replies = server.race(buyers, &query).await;
        replies.iter().for_each(fine);
    }
    // Outlasts its lease, or has it renewed; another purchase gives up meanwhile.
    let renewed = if strategy.extends_leases { "&extensions=3" } else { "" };
    let late = format!("{buy}&delay=400ms&ttl=300ms{renewed}");
    let impatient = format!("/purchase?product={name}&lock={name}&retry=notify&wait=20ms");
    let (late, impatient) = tokio::join!(server.post(&late), server.post(&impatient));
    [late, impatient].iter().for_each(fine);
    let faulty = format!("{buy}&ttl=60s&retry=notify&fault=pause:1ms@{}", strategy.steps[0].name());
    for answered_before in ["", "true"] {
        let reply = server.post_once(&faulty, "k").await;
        fine(&reply);
        assert_eq!(reply.header("idempotency-replayed"), answered_before, "{name}");
    }
    if strategy.sells_carts {
        let items = [name, &second].map(|product| json!({"product_id": product, "quantity": 1}));
        let cart = format!("/purchase?lock={name}&ttl=60s&retry=notify&wait=60s");
        fine(&server.post_json(&cart, &json!({ "items": items })).await);
    }
    for look in ["stock", "audit", "history"] {
        server.get(&format!("/{look}/{name}?lock={name}")).await.with_status(200);
    }
}
