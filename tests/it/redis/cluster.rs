//! Redis Cluster behaves like a standalone Redis, even during failovers, and unsupported operations
//! are rejected up front. See `cluster_tls_and_users.rs` for connections, and
//! `cluster_resharding.rs` for slot migration.

use std::collections::HashSet;

use futures_util::future::join_all;
use locklab_shop::{
    registry::Definition,
    strategy::server::{Backend, Store},
};
use nix::sys::signal::{self, Signal};
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::{
    backends::Backends,
    contract_checks,
    cpu_budget::{Share, reserve},
    holder_set_contract::{Primitives, assert_blocks_and_wakes},
    locklab_server::{Reply, Server},
    polling::until,
    redis_cluster::{EMBED, Nodes, correct_redis_strategies, lock, sold},
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// The strategies that have their lock or their stock at Redis. The others do beside a cluster what
/// `contract.rs` has them do beside one Redis.
fn strategies_using_redis() -> Vec<&'static Definition> {
    let uses_redis = |it: &&Definition| it.store == Store::Redis || it.backend == Backend::Redis;
    Definition::all().filter(uses_redis).collect()
}

/// Buys one unit of each product.
async fn buy(server: &Server, products: &[&str], lock: &str) -> Reply {
    let items: Vec<Value> = products.iter().map(|product| json!({ "product": product })).collect();
    server.post_json(&format!("/purchase?lock={lock}"), &json!({ "items": items })).await
}

/// A server with a cluster, and all else that any strategy needs. [`Server::full`] would name a
/// Redis, and no cluster would be started.
async fn start() -> (Server, Backends) {
    let host = Server::start(&EMBED);
    Nodes::without_failover(&host).await;
    (host, Backends::start().await)
}

/// What holds at one Redis holds at a cluster.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_one_unit_on_one_server() {
    let _cpu = reserve(Share::Core).await;
    let (host, backends) = start().await;
    contract_checks::sell_one_unit(
        &backends.server_at(&host.redis, &[]),
        &strategies_using_redis(),
    )
    .await;
}

/// Two servers share the cluster.
#[tokio::test]
#[ignore = "slow"]
async fn one_unit_on_two_servers() {
    let _cpu = reserve(Share::Core).await;
    let (host, backends) = start().await;
    let servers = ["a", "b"].map(|_| backends.server_at(&host.redis, &[]));
    contract_checks::sell_one_unit_at_both(&servers, &strategies_using_redis()).await;
}

/// More units than one buyer wants.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_units_are_conserved() {
    let _cpu = reserve(Share::Core).await;
    let (host, backends) = start().await;
    contract_checks::conserve_units(
        &backends.server_at(&host.redis, &[]),
        &strategies_using_redis(),
    )
    .await;
}

/// Holders that come too late.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_correct_strategies_survive_lease_expiry() {
    let _cpu = reserve(Share::Core).await;
    let (host, backends) = start().await;
    contract_checks::assert_survive_lease_expiry(&backends, &host.redis, &strategies_using_redis())
        .await;
}

/// A primary dies: what it had is sold again when its replica has taken over, and what others have
/// all the time.
#[tokio::test]
#[ignore = "slow"]
async fn sales_resume_after_a_primary_failover() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&server).await;
    let is_ready = async || server.get("/readyz").await.status == StatusCode::OK;
    // Three products on three primaries. That of `c` carries the release notifications.
    server.reset_each(&["p", "c", "b"], 99).await;
    let mut failovers = Vec::new();
    for product in ["p", "c"] {
        let (_, primary) = nodes.locate(product).await;
        failovers.push((product, nodes.replica(&primary).await, primary));
    }
    for (product, replica, primary) in failovers {
        let path = format!("/purchase?product={product}&lock=safe");
        for _ in 0..5 {
            server.post(&path).await.assert_outcome("sold");
        }
        nodes.kill(&primary).await;
        until("the failure is reported", async || !is_ready().await).await;
        buy(&server, &["b"], "safe").await.assert_outcome("sold");
        server.post(&path).await.assert_unavailable();
        let () = nodes.send(&replica, &["CLUSTER", "FAILOVER", "TAKEOVER"]).await;
        until("the cluster is ready", is_ready).await;
        server.wait_for_sale(&path).await;
        assert_eq!(sold(&server, product).await, (6, true), "{product}");
    }
}

/// A primary refuses writes for a while. The records of its product are sent again and again. Those
/// of another product are sent once, since copies would take the place of older records, and later
/// ones do not wait.
#[tokio::test]
#[ignore = "slow"]
async fn records_are_added_once() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&server).await;
    // These are at different nodes.
    server.reset_each(&["a", "b"], 9).await;
    let (_, healthy) = nodes.locate("a").await;
    let (_, unhealthy) = nodes.locate("b").await;
    let require_replicas = async |replicas: &str| {
        let () =
            nodes.send(&unhealthy, &["CONFIG", "SET", "min-replicas-to-write", replicas]).await;
    };
    let accepted = server.hold("/purchase?product=a&lock=safe&ttl=60s", "work").await;
    let rejected = server.hold("/purchase?product=b&lock=safe&ttl=60s", "work").await;
    require_replicas("9").await;
    accepted.resume().await.assert_outcome("sold");
    rejected.reply().await.assert_outcome("unavailable");
    until("they are sent again", async || {
        server.backend_requests("redis", "record", "error").await >= 3.0
    })
    .await;
    let read = async |host: &str, product: &str| {
        let key = format!("history:{{{product}}}");
        nodes.send::<Vec<String>>(host, &["LRANGE", &key, "0", "-1"]).await
    };
    let before = read(&healthy, "a").await.len();
    server.post("/purchase?product=a&lock=atomic").await.assert_outcome("sold");
    until("others do not wait", async || read(&healthy, "a").await.len() > before).await;
    require_replicas("0").await;
    for (host, product, end) in [(&unhealthy, "b", "\"fail\""), (&healthy, "a", "\"ok\"")] {
        let exists = async || read(host, product).await.concat().contains(end);
        until("all are there", exists).await;
        let records = read(host, product).await;
        let different: HashSet<&String> = records.iter().collect();
        assert_eq!(different.len(), records.len(), "{records:?}");
    }
}

/// A cart is sold in one step, which a cluster can do only within a slot.
#[tokio::test]
#[ignore = "slow"]
async fn cross_slot_cart_is_rejected() {
    let server = Server::start(&EMBED);
    Nodes::without_failover(&server).await;
    let [cross_slot, same_slot] = [["red", "blue"], ["shoes:red", "shoes:blue"]];
    for strategy in correct_redis_strategies().filter(|strategy| strategy.sells_carts()) {
        let name = strategy.name;
        server.reset_each(&[cross_slot, same_slot].concat(), 5).await;
        let reply = buy(&server, &cross_slot, name).await.with_status(400);
        assert!(reply.json["valid"].as_str().unwrap().contains("same prefix before a colon"));
        buy(&server, &same_slot, name).await.assert_outcome("sold");
        let tasks = cross_slot.iter().chain(&same_slot).map(|product| sold(&server, product));
        let tasks = join_all(tasks).await;
        assert_eq!(tasks, [(0, true), (0, true), (1, true), (1, true)], "{name}");
    }
}

/// The key of a lock has the product in braces, where any other client finds it.
#[tokio::test]
#[ignore = "slow"]
async fn a_foreign_holder_is_respected() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&server).await;
    server.reset("p", 1).await;
    let (_, host) = nodes.locate("p").await;
    let lock = ["SET", "lock:{p}", "foreign", "NX", "PX", "60000"];
    let _: String = nodes.send(&host, &lock).await;
    for lock in ["safe", "watchdog", "fenced", "naive"] {
        assert_eq!(buy(&server, &["p"], lock).await.outcome(), "busy", "{lock}");
    }
    // `/locks` waits only a second for each node.
    let is_shown = async || server.get("/locks?product=p").await.text.contains("lock:{p}");
    until("the holder is shown", is_shown).await;
}

/// A primary does not answer: it is unknown who holds its locks, and the other holders are shown.
#[tokio::test]
#[ignore = "slow"]
async fn holders_at_other_nodes_are_shown() {
    let server = Server::start(&[EMBED, SHORT_REDIS_TIMEOUT].concat());
    let nodes = Nodes::without_failover(&server).await;
    // These are at different nodes.
    for product in ["a", "b"] {
        server.reset(product, 1).await;
        let (_, host) = nodes.locate(product).await;
        let () = nodes.send(&host, &["SET", &lock(product), "a stranger"]).await;
    }
    let (_, unhealthy) = nodes.locate("b").await;
    let process = nodes.process(&unhealthy).await;
    signal::kill(process, Signal::SIGSTOP).unwrap();
    let mut locks = Value::Null;
    // `/locks` waits only a second for each node.
    until("the other holder is shown", async || {
        locks = server.get("/locks").await.json;
        locks["locks"][0]["name"] == "lock:{a}"
    })
    .await;
    signal::kill(process, Signal::SIGCONT).unwrap();
    assert!(locks["unseen"].to_string().contains("(only for b)"), "{locks}");
}

/// A release is told to every waiter, at whichever server, and whichever node has the lock.
#[tokio::test]
#[ignore = "slow"]
async fn release_wakes_waiters_of_other_servers() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&server).await;
    let other = Server::start(&["--redis-url", &server.redis]);
    // One product on each primary.
    for product in ["a", "b", "c"] {
        server.reset(product, 9).await;
        let buy = format!("/purchase?product={product}&lock=safe&ttl=600s");
        let holder = server.hold(&buy, "work").await;
        // Without a notification, the wait would time out before the next attempt.
        let waiter = other.begin(&format!("{buy}&retry=notify&cap=60s&wait=50s"));
        let channel = format!("released:{{{product}}}");
        until("the waiter has subscribed", async || nodes.subscriber_count(&channel).await == 1)
            .await;
        holder.resume().await.assert_outcome("sold");
        Reply::to(waiter).await.assert_outcome("sold");
    }
}

/// The keys of a name share a slot, and notifications cross nodes.
#[tokio::test]
#[ignore = "slow"]
async fn semaphores_rw_locks_and_reentrant_locks_work_on_every_node() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::without_failover(&server).await;
    let ours = Primitives::connect(&server.redis).await;
    let theirs = Primitives::connect(&server.redis).await;
    let mut hosts = HashSet::new();
    for name in ["a", "b", "c"] {
        hosts.insert(nodes.locate(name).await.1);
        let is_waiting = async |channel: &str| {
            nodes.subscriber_count(&format!("{channel}:{{{name}}}")).await > 0
        };
        assert_blocks_and_wakes(&ours, &theirs, name, is_waiting).await;
    }
    assert_eq!(hosts.len(), nodes.primaries().await.len());
}
