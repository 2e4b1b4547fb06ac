//! Redis Cluster behaves like a standalone Redis, even during failovers, and unsupported operations
//! are rejected up front. See `cluster_tls_and_users.rs` for connections, and
//! `cluster_resharding.rs` for slot migration.

use std::collections::HashSet;

use futures_util::future::join_all;
use locklab_shop::strategy::{
    Strategy,
    server::{Backend, Store},
    table::STRATEGIES,
};
use nix::sys::signal::{self, Signal};
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::{
    backends::Farm,
    contract_checks,
    cpu_budget::{Share, reserve},
    locklab_server::{Reply, Server, until},
    redis_cluster::{EMBED, Nodes, exact_at_redis, lock, sold},
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// The strategies that have their lock or their stock at Redis. The others do beside a cluster what
/// `contract.rs` has them do beside one Redis.
fn partly_at_redis() -> Vec<&'static Strategy> {
    let is_here = |it: &&Strategy| it.store == Store::Redis || it.backend == Backend::Redis;
    STRATEGIES.iter().filter(is_here).collect()
}

/// Buys one unit of each product.
async fn buy(server: &Server, products: &[&str], lock: &str) -> Reply {
    let items: Vec<Value> = products.iter().map(|product| json!({ "product": product })).collect();
    server.post_json(&format!("/purchase?lock={lock}"), &json!({ "items": items })).await
}

/// A server with a cluster, and all else that any strategy needs. [`Server::full`] would name a
/// Redis, and no cluster would be started.
async fn start() -> (Server, Farm) {
    let host = Server::start(&EMBED);
    Nodes::steady(&host).await;
    (host, Farm::start().await)
}

/// What holds at one Redis holds at a cluster.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_one_unit_on_one_server() {
    let _cpu = reserve(Share::Core).await;
    let (host, farm) = start().await;
    contract_checks::sell_one_unit(&farm.server_at(&host.redis, &[]), &partly_at_redis()).await;
}

/// Two servers share the cluster.
#[tokio::test]
#[ignore = "slow"]
async fn one_unit_on_two_servers() {
    let _cpu = reserve(Share::Core).await;
    let (host, farm) = start().await;
    let servers = ["a", "b"].map(|_| farm.server_at(&host.redis, &[]));
    contract_checks::sell_one_unit_at_both(&servers, &partly_at_redis()).await;
}

/// More units than one buyer wants.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_units_are_conserved() {
    let _cpu = reserve(Share::Core).await;
    let (host, farm) = start().await;
    contract_checks::conserve_units(&farm.server_at(&host.redis, &[]), &partly_at_redis()).await;
}

/// Holders that come too late.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_correct_strategies_survive_lease_expiry() {
    let _cpu = reserve(Share::Core).await;
    let (host, farm) = start().await;
    contract_checks::outlast_the_ttl(&farm, &host.redis, &partly_at_redis()).await;
}

/// A primary dies: what it had is sold again when its replica has taken over, and what others have
/// all the time.
#[tokio::test]
#[ignore = "slow"]
async fn sales_resume_after_a_primary_failover() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::steady(&server).await;
    let is_ready = async || server.get("/readyz").await.status == StatusCode::OK;
    // Three products on three primaries. That of `c` carries the release notifications.
    server.reset_each(&["p", "c", "b"], 99).await;
    let mut failovers = Vec::new();
    for product in ["p", "c"] {
        let (_, primary) = nodes.place(product).await;
        failovers.push((product, nodes.replica(&primary).await, primary));
    }
    for (product, replica, primary) in failovers {
        let path = format!("/purchase?product={product}&lock=safe");
        for _ in 0..5 {
            server.post(&path).await.ended("sold");
        }
        nodes.kill(&primary).await;
        until("the failure is reported", async || !is_ready().await).await;
        buy(&server, &["b"], "safe").await.ended("sold");
        server.post(&path).await.put_off();
        let () = nodes.send(&replica, &["CLUSTER", "FAILOVER", "TAKEOVER"]).await;
        until("the cluster is ready", is_ready).await;
        server.sells(&path).await;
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
    let nodes = Nodes::steady(&server).await;
    // These are at different nodes.
    server.reset_each(&["a", "b"], 9).await;
    let ((_, well), (_, ill)) = (nodes.place("a").await, nodes.place("b").await);
    let needs = async |replicas: &str| {
        let () = nodes.send(&ill, &["CONFIG", "SET", "min-replicas-to-write", replicas]).await;
    };
    let accepted = server.hold("/purchase?product=a&lock=safe&ttl=60s", "work").await;
    let rejected = server.hold("/purchase?product=b&lock=safe&ttl=60s", "work").await;
    needs("9").await;
    accepted.resume().await.ended("sold");
    rejected.reply().await.ended("unavailable");
    until("they are sent again", async || server.asked("redis", "record", "error").await >= 3.0)
        .await;
    let read = async |host: &str, product: &str| {
        let key = format!("history:{{{product}}}");
        nodes.send::<Vec<String>>(host, &["LRANGE", &key, "0", "-1"]).await
    };
    let before = read(&well, "a").await.len();
    server.post("/purchase?product=a&lock=atomic").await.ended("sold");
    until("others do not wait", async || read(&well, "a").await.len() > before).await;
    needs("0").await;
    for (host, product, end) in [(&ill, "b", "\"fail\""), (&well, "a", "\"ok\"")] {
        let is_there = async || read(host, product).await.concat().contains(end);
        until("all are there", is_there).await;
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
    Nodes::steady(&server).await;
    let [apart, together] = [["red", "blue"], ["shoes:red", "shoes:blue"]];
    for strategy in exact_at_redis().filter(|strategy| strategy.sells_carts) {
        let name = strategy.name;
        server.reset_each(&[apart, together].concat(), 5).await;
        let reply = buy(&server, &apart, name).await.with_status(400);
        assert!(reply.json["valid"].as_str().unwrap().contains("same prefix before a colon"));
        buy(&server, &together, name).await.ended("sold");
        let each = apart.iter().chain(&together).map(|product| sold(&server, product));
        let each = join_all(each).await;
        assert_eq!(each, [(0, true), (0, true), (1, true), (1, true)], "{name}");
    }
}

/// The key of a lock has the product in braces, where any other client finds it.
#[tokio::test]
async fn a_foreign_holder_is_respected() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::steady(&server).await;
    server.reset("p", 1).await;
    let (_, host) = nodes.place("p").await;
    let lock = ["SET", "lock:{p}", "foreign", "NX", "PX", "60000"];
    let _: String = nodes.send(&host, &lock).await;
    for lock in ["safe", "watchdog", "fenced", "naive"] {
        assert_eq!(buy(&server, &["p"], lock).await.outcome(), "busy", "{lock}");
    }
    // `/locks` waits only a second for each node.
    let is_shown = async || server.get("/locks?product=p").await.text.contains("lock:{p}");
    until("the holder is shown", is_shown).await;
}

/// A primary does not answer: nobody knows who holds its locks, and the other holders are shown.
#[tokio::test]
#[ignore = "slow"]
async fn holders_at_other_nodes_are_shown() {
    let server = Server::start(&[EMBED, SHORT_REDIS_TIMEOUT].concat());
    let nodes = Nodes::steady(&server).await;
    // These are at different nodes.
    for product in ["a", "b"] {
        server.reset(product, 1).await;
        let (_, host) = nodes.place(product).await;
        let () = nodes.send(&host, &["SET", &lock(product), "a stranger"]).await;
    }
    let (_, ill) = nodes.place("b").await;
    let process = nodes.process(&ill).await;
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

/// A release is told to whoever waits, at whichever server, and whichever node has the lock.
#[tokio::test]
#[ignore = "slow"]
async fn a_release_wakes_buyers_of_other_servers() {
    let server = Server::start(&EMBED);
    let nodes = Nodes::steady(&server).await;
    let other = Server::start(&["--redis-url", &server.redis]);
    // One product on each primary.
    for product in ["a", "b", "c"] {
        server.reset(product, 9).await;
        let buy = format!("/purchase?product={product}&lock=safe&ttl=600s");
        let holder = server.hold(&buy, "work").await;
        // Without a notification, the wait would time out before the next attempt.
        let waiter = other.begin(&format!("{buy}&retry=notify&cap=60s&wait=50s"));
        let channel = format!("released:{{{product}}}");
        until("the waiter has subscribed", async || nodes.listeners(&channel).await == 1).await;
        holder.resume().await.ended("sold");
        Reply::to(waiter).await.ended("sold");
    }
}
