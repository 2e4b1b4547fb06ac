//! Every purchase accounts for its time: in `Server-Timing`, the counter of the parts and `/bottleneck`.

use std::collections::BTreeMap;

use futures_util::future::join_all;
use locklab_locks::wait::RetryPolicy;
use locklab_shop::registry::Definition;
use locklab_shop::time::Part;
use serde_json::Value;
use strum::VariantArray;

use crate::support::{
    backends::Backends,
    held_purchase::hold_at,
    locklab_server::{Reply, Server},
};

/// The entries of `Server-Timing`, in microseconds. Fails unless they add up to the duration.
fn parts_of(reply: &Reply) -> BTreeMap<String, u64> {
    let micros = |millis: f64| (millis * 1e3).round() as u64;
    let timing = reply.header("server-timing");
    let entries = timing.split(", ").map(|entry| entry.split_once(";dur=").unwrap());
    let parts: BTreeMap<_, _> =
        entries.map(|(name, millis)| (name.to_owned(), micros(millis.parse().unwrap()))).collect();
    assert!(parts.iter().all(|(name, time)| name.parse::<Part>().is_ok() && *time > 0), "{timing}");
    let duration = micros(reply.json["duration_ms"].as_f64().unwrap());
    assert_eq!(parts.values().sum::<u64>(), duration, "{timing}: {}", reply.text);
    parts
}

fn largest(parts: &BTreeMap<String, u64>) -> &str {
    parts.iter().max_by_key(|(_, time)| **time).unwrap().0
}

/// Races three buyers under each policy, and compares their parts with the counter.
async fn assert_accounted(server: &Server, lock: &str) {
    server.reset_for(lock, lock, 100).await;
    let mut sums = BTreeMap::<String, u64>::new();
    for policy in RetryPolicy::VARIANTS {
        let query = format!("product={lock}&lock={lock}&retry={}&delay=5ms&ttl=60s", policy.name());
        for reply in server.race(3, &query).await {
            let parts = parts_of(&reply);
            let has_worked = parts.get("work").is_some_and(|work| *work >= 4_999);
            assert!(has_worked || reply.outcome() != "sold", "{query}: {parts:?}");
            parts.into_iter().for_each(|(name, time)| *sums.entry(name).or_default() += time);
        }
    }
    for part in Part::VARIANTS.iter().map(|part| part.name()) {
        let series =
            format!("locklab_purchase_time_seconds_total{{lock=\"{lock}\",part=\"{part}\"}}");
        let counted = server.metric(&series).await * 1e6;
        let shown = sums.get(part).copied().unwrap_or_default() as f64;
        // Each header is rounded to microseconds.
        let rounding = (3 * RetryPolicy::VARIANTS.len()) as f64;
        assert!((counted - shown).abs() <= rounding, "{series}: {counted} and {shown} µs");
    }
}

#[tokio::test]
async fn parts_add_up_to_the_duration_and_to_the_counter() {
    let server = Server::start(&[]);
    join_all(["safe", "optimistic", "queue"].map(|lock| assert_accounted(&server, lock))).await;
    let metrics = server.get("/metrics").await.text;
    assert!(metrics.contains("# TYPE locklab_purchase_time_seconds_total counter\n"));

    // A replay waits only for the store.
    for has_work in [true, false] {
        let reply = server.post_with_key("/purchase?product=safe&delay=5ms", "once").await;
        let parts = parts_of(&reply);
        assert!(
            parts.contains_key("backend") && parts.contains_key("work") == has_work,
            "{parts:?}"
        );
    }
    let failed = server.post("/purchase?product=safe&fault=pause:5ms@read&fault=drop-reply@write");
    assert!(failed.await.with_status(503).header("server-timing").contains("fault;dur="));
}

#[tokio::test]
#[ignore = "slow"]
async fn every_strategy_accounts_for_its_time() {
    let backends = Backends::start().await;
    let server = backends.server(&[]);
    for strategy in Definition::all() {
        assert_accounted(&server, strategy.name).await;
    }
}

/// A wait without a label would count as `locklab`.
#[tokio::test]
#[ignore = "slow"]
async fn a_wait_behind_a_holder_is_lock_or_retry() {
    let backends = Backends::start().await;
    let server = backends.server(&["--postgres-pool-size=30", "--mysql-pool-size=30"]);
    let strategies = Vec::from_iter(Definition::all().filter(|it| it.has_waiters()));
    let mut holders = Vec::new();
    for Definition { name, .. } in &strategies {
        server.reset_for(name, name, 9).await;
        let path = format!("/purchase?product={name}&lock={name}&ttl=60s");
        let alone = parts_of(&server.post(&path).await.assert_outcome("sold"));
        assert!(!alone.contains_key("lock") && !alone.contains_key("retry"), "{name}: {alone:?}");
        holders.push(server.hold(&path, "work").await);
    }
    for policy in ["notify", "fifo", "fixed&base=2s"] {
        let waiters = strategies.iter().map(async |strategy| {
            let name = strategy.name;
            let path = format!("/purchase?product={name}&lock={name}&wait=2s&retry={policy}");
            let parts = parts_of(&server.post(&path).await.assert_outcome("busy"));
            let sleeps = strategy.has_lock() && policy.starts_with("fixed");
            assert_eq!(largest(&parts), if sleeps { "retry" } else { "lock" }, "{path}: {parts:?}");
        });
        join_all(waiters).await;
    }
    server.end_pauses();
    for (holder, strategy) in holders.into_iter().zip(strategies) {
        let parts = parts_of(&holder.reply().await);
        // The consumer of a queue reports only its work.
        let expected = if strategy.name == "queue" { "backend" } else { "fault" };
        assert_eq!(largest(&parts), expected, "{}: {parts:?}", strategy.name);
    }
}

#[tokio::test]
async fn a_wait_for_a_connection_is_pool() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--postgres-pool-size=1"]);
    server.reset_each(&["first", "second"], 1).await;
    let _holder =
        server.begin(&format!("/purchase?product=first&lock=postgres-row&{}", hold_at("work")));
    server.wait_for_paused(1).await;
    let reply = server.post("/purchase?product=second&lock=postgres-row&wait=1s").await;
    assert_eq!(largest(&parts_of(&reply.assert_outcome("busy"))), "pool");
    let given_up = "locklab_purchase_failures_total{lock=\"postgres-row\",reason=\"pool\"}";
    assert_eq!(server.metric(given_up).await, 1.0);

    let path = "/purchase?product=second&lock=postgres-row&wait=60s";
    server.disconnect_after(path, server.wait_for_in_flight(2)).await;
    server.wait_for_in_flight(1).await;
    assert_eq!(server.metric(given_up).await, 1.0, "a disconnect is not giving up");
}

#[tokio::test]
async fn a_lock_without_a_ttl_stays_a_dead_holder() {
    let server = Server::start(&[]);
    let path = "/purchase?lock=naive&ttl=1ms";
    server.post(&format!("{path}&fault=crash@between-setnx-and-expire")).await.with_status(500);
    for _ in 0..20 {
        server.post(path).await.assert_outcome("busy");
    }
    let found = &server.get("/bottleneck?lock=naive").await.json["bottleneck"];
    assert_eq!(found["cause"], "dead_holder", "{found}");
    assert!(found["advice"].as_str().unwrap().contains("`/locks`"), "{found}");
}

/// A busy machine can turn most causes into `cpu`. The two here follow from counts alone.
#[tokio::test]
async fn since_limits_the_answer_to_later_purchases_of_the_same_server() {
    let [server, other] = [(); 2].map(|()| Server::start(&[]));
    server.reset("default", 9).await;
    server.reset("free", 9).await;
    server.post("/purchase?ttl=10m&fault=crash@after-acquire").await;
    for _ in 0..3 {
        server.post("/purchase").await.assert_outcome("busy");
    }
    let before = server.get("/bottleneck?generator=k6").await.json;
    assert_eq!(before["purchases"], 4, "{before}");
    assert_eq!(before["bottleneck"]["cause"], "dead_holder", "{before}");
    assert!(before["bottleneck"]["advice"].as_str().unwrap().contains("`TTL`"), "{before}");

    let since = format!("/bottleneck?since={}", before["totals"].as_str().unwrap());
    let idle = server.get(&since).await.json;
    assert_eq!((&idle["purchases"], &idle["time_ms"]), (&0.into(), &Value::Null));
    // So long that no delay of a busy machine is a quarter of it.
    server.post("/purchase?product=free&delay=1500ms").await.assert_outcome("sold");
    let healthy = server.get(&since).await.json;
    assert_eq!((&healthy["purchases"], &healthy["bottleneck"]), (&1.into(), &Value::Null));
    assert!(healthy["time_ms"]["work"].as_f64() >= Some(1499.999), "{healthy}");
    assert_eq!(healthy["time_ms"]["fault"], 0.0);
    let lacks_vus = format!("{since}&met_target=false&rate=500&products=500&vus=2&dropped=9");
    assert_eq!(server.get(&lacks_vus).await.json["bottleneck"]["cause"], "generator");

    for foreign in [other.get(&since).await, server.get(&format!("{since}&lock=fenced")).await] {
        assert_eq!(foreign.with_status(200).json["purchases"], Value::Null);
    }
    assert!(server.get("/bottleneck?since=1_2").await.with_status(400).text.contains("`totals`"));
}
