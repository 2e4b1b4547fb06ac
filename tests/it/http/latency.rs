//! `--latency` and `/latency`: relays, spikes, and the errors that name them.

use locklab_shop::registry::Definition;
use reqwest::Method;
use serde_json::json;
use tokio::time::{Duration, Instant};

use crate::support::{
    backends::Backends,
    binary::{command, expect_report, measured, text, usage_error},
    cpu_budget::{Share, reserve},
    locklab_server::Server,
    metrics::total,
    polling::until,
    standalone_redis::wait_until_unusable,
};

const GAUGE: &str = "locklab_added_latency_seconds{";

/// Fails unless a purchase sells, and takes about this long or longer.
async fn assert_delayed(server: &Server, lock: &str, latency: Duration) {
    server.reset_for(lock, lock, 1).await;
    let started = Instant::now();
    server
        .post(&format!("/purchase?product={lock}&lock={lock}&delay=0"))
        .await
        .assert_outcome("sold");
    assert!(started.elapsed() >= latency.mul_f64(0.9), "{lock}: {:?}", started.elapsed());
}

#[tokio::test]
#[ignore = "slow"]
async fn spike_reaches_every_process_is_blamed_and_ends() {
    let _cpu = reserve(Share::Core).await;
    // The spike must outlast the timeout, which is otherwise just as long.
    let server = Server::start(&["--servers=2", "--latency=20ms", "--command-timeout=5s"]);
    assert_delayed(&server, "atomic", Duration::from_millis(20)).await;
    let gauges_are = async |seconds: f64| {
        let sum = async || total(&server.get("/metrics").await.text, GAUGE);
        until("both processes export the latency", async || sum().await == 2.0 * seconds).await;
    };
    gauges_are(0.02).await;

    let reply = server.post("/latency?redis=10s&for=5m").await.with_status(200);
    let redis = &reply.json["backends"][0];
    assert_eq!((&redis["latency_ms"], &redis["baseline_ms"]), (&json!(10_000.0), &json!(20.0)));
    gauges_are(10.0).await;
    let reply = server.post("/purchase").await.with_status(503);
    assert!(reply.text.contains("Locklab added 10s of latency"), "{}", reply.text);
    assert!(reply.text.contains("--command-timeout") && !reply.text.contains("Restart"));
    until("/live lists the spike", async || {
        server.get("/live").await.text.contains("Added latency of redis rose to")
    })
    .await;

    server.post("/latency?redis=10s&for=1ms").await.with_status(200);
    gauges_are(0.02).await;
    until("it sells again", async || server.post("/purchase").await.json["outcome"] == "sold")
        .await;
    let spike = &server.get("/latency").await.json["backends"][0]["last_spike"];
    assert!(spike["ends_in_ms"].as_f64().unwrap() <= 0.0, "{spike}");
}

#[tokio::test]
async fn spike_on_the_port_of_one_process_reaches_the_relay() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--servers=2", "--latency=0"]);
    let own = server.get("/targets").await.json[0]["targets"][0].as_str().unwrap().to_owned();
    let spike = reqwest::Client::builder()
        .no_proxy()
        .build()
        .unwrap()
        .post(format!("http://{own}/latency?redis=50ms&for=5m"));
    assert_eq!(spike.send().await.unwrap().status(), 200);
    assert_delayed(&server, "atomic", Duration::from_millis(50)).await;
}

#[tokio::test]
async fn spike_that_is_ended_early_keeps_its_value() {
    let server = Server::start(&["--latency=2ms"]);
    let end = async || server.post("/latency?redis=0&for=0").await.json["backends"][0].clone();
    assert!(end().await["last_spike"].is_null());
    server.post("/latency?redis=100ms&for=5m").await.with_status(200);
    let redis = end().await;
    assert_eq!(redis["latency_ms"], 2.0);
    assert_eq!(redis["last_spike"]["latency_ms"], 100.0);
    assert!(redis["last_spike"]["ends_in_ms"].as_f64().unwrap() <= 0.0, "{redis}");
}

#[tokio::test]
#[ignore = "slow"]
async fn each_backend_gets_its_own_latency() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::full(&["--latency=0", "--redlock-timeout=5s"]).await;
    for backend in ["redlock", "etcd", "zookeeper", "postgres", "mysql"] {
        let strategy =
            Definition::all().find(|strategy| <&str>::from(strategy.backend) == backend).unwrap();
        // The first purchase also opens connections.
        assert_delayed(&server, strategy.name, Duration::ZERO).await;
        server.post(&format!("/latency?{backend}=100ms&for=5m")).await.with_status(200);
        assert_delayed(&server, strategy.name, Duration::from_millis(100)).await;
        assert_eq!(total(&server.get("/metrics").await.text, GAUGE), 0.1);
        server.post(&format!("/latency?{backend}=0&for=0")).await.with_status(200);
    }
}

/// Errors advise a longer timeout, so that must work, also above the timeouts of health probes.
async fn assert_longer_timeout_tolerates(backend: &str, flag: &str, latency: &str) {
    let _cpu = reserve(Share::Core).await;
    let embed = format!("--embed=redis,{backend}");
    let server = Server::start_async(&[&embed, "--latency=0", flag]).await;
    assert_delayed(&server, backend, Duration::ZERO).await;
    server.post(&format!("/latency?{backend}={latency}&for=5m")).await.with_status(200);
    let purchase = format!("/purchase?lock={backend}&delay=0&ttl=25s");
    server.post(&purchase).await.assert_outcome("sold");
    server.post(&format!("/latency?{backend}=0&for=0")).await.with_status(200);
}

#[tokio::test]
#[ignore = "slow"]
async fn longer_timeout_tolerates_a_slow_etcd() {
    assert_longer_timeout_tolerates("etcd", "--etcd-timeout=30s", "2500ms").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn longer_session_tolerates_a_slow_zookeeper() {
    assert_longer_timeout_tolerates("zookeeper", "--zookeeper-session-timeout=40s", "2s").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn pool_timeout_names_the_latency() {
    let backends = Backends::with_postgres().await;
    let server = backends.server(&["--latency=0", "--postgres-pool-size=1"]);
    server.reset_each(&["p", "q"], 1).await;
    let holder = server.hold("/purchase?product=p&lock=postgres-row&wait=60s", "work").await;
    server.post("/latency?postgres=1s&for=5m").await.with_status(200);
    until("the latency is published", async || {
        total(&server.get("/metrics").await.text, GAUGE) == 1.0
    })
    .await;

    let reply = server.post("/purchase?product=q&lock=postgres-row&wait=300ms").await;
    let words = "the connection pool is exhausted. Locklab added 1s of latency";
    assert!(reply.text.contains(words), "{}", reply.text);

    server.post("/latency?postgres=0&for=0").await.with_status(200);
    server.end_pauses();
    holder.reply().await.assert_outcome("sold");
}

/// The lease is three round trips old at its release, but only two have passed since its grant.
#[tokio::test]
async fn share_of_the_ttl_includes_the_acquire() {
    let server = Server::start(&["--latency=0", "--command-timeout=30s"]);
    server.post("/purchase?lock=safe").await.assert_outcome("sold");
    let share = async || server.metric("locklab_lock_hold_ttl_ratio_sum{lock=\"safe\"}").await;
    let before = share().await;
    server.post("/latency?redis=200ms&for=5m").await.with_status(200);
    server.post("/purchase?lock=safe&delay=0&ttl=60s").await.assert_outcome("sold");
    let age = (share().await - before) * 60.0;
    assert!(age > 0.55, "{age}");
}

#[tokio::test]
#[ignore = "slow"]
async fn hint_does_not_hide_a_wrong_password() {
    let backends = Backends::with_redlock().await;
    let nodes = backends.redlock_urls().replace("redis://", "redis://shop:wrong@");
    let flags = ["--redlock-urls", &nodes, "--latency=redlock=200ms", "--redlock-timeout=2s"];
    let server = backends.server(&flags);
    server.wait_for_reason("redlock", "WRONGPASS").await;
    let names_only_the_password = async || {
        let text = server.post("/purchase?lock=redlock").await.with_status(503).text;
        text.contains("WRONGPASS") && !text.contains("latency")
    };
    until("every node has answered", names_only_the_password).await;
}

#[tokio::test]
async fn stopped_backend_is_reported_as_down() {
    let server = Server::start(&["--latency=1ms", "--redis-url=redis://127.0.0.1:1"]);
    wait_until_unusable(&server, "Connection refused").await;
    wait_until_unusable(&server, "Start that server, or change --redis-url").await;
}

#[tokio::test]
async fn invalid_spike_changes_nothing() {
    let plain = Server::start(&[]);
    assert_eq!(plain.get("/latency").await.json, json!({"backends": []}));
    assert!(plain.post("/latency?redis=1ms").await.with_status(400).text.contains("--latency 0"));

    let server = Server::start(&["--latency=0", "--admin-token=sesame"]);
    server.post("/latency?redis=1ms").await.with_status(401);
    for (query, words) in [
        ("redis=1ms&etcd=1ms", "--latency 0 --embed etcd"),
        ("redis=11s", "at most 10s"),
        ("redis=1ms&for=1h", "at most 300s"),
        ("reddis=1ms", "unknown parameter"),
        ("for=1s", "redis=100ms"),
    ] {
        let request = server.request(Method::POST, &format!("/latency?{query}"));
        let reply = server.exchange(request.bearer_auth("sesame")).await.with_status(400);
        assert!(reply.text.contains(words), "{query}: {}", reply.text);
    }
    assert!(server.get("/latency?redis=1ms").await.with_status(400).text.contains("with POST"));
    assert!(server.get("/latency?_=1").await.json["backends"][0]["last_spike"].is_null());
}

#[test]
fn a_latency_that_cannot_be_added_is_rejected() {
    for (arguments, words) in [
        ("--latency=fast", "such as 2ms"),
        ("--latency=2sec", "The units are us, ms, s, m, h and d"),
        ("--latency -1ms", "from 0 to 10s"),
        ("--latency=mongo=1ms", "unknown backend 'mongo'"),
        ("--latency=redis=1,redis=2", "two values for redis"),
        ("--latency=1ms --embed=sentinel", "tc netem"),
        ("retry --latency=1ms --redis-url=rediss://:hunter2@127.0.0.1:1", "tc netem"),
        ("--latency=1ms --redis-url=http://127.0.0.1:1", "not a Redis URL"),
    ] {
        let error = usage_error(&Vec::from_iter(arguments.split(' ')));
        assert!(error.contains(words) && !error.contains("hunter2"), "{arguments}: {error}");
        assert!(!error.contains("has no effect"), "{arguments}: {error}");
    }
}

#[tokio::test]
async fn reports_state_the_latency() {
    let race = ["oversell", "--lock=safe", "--concurrency=2", "--processes=2", "--latency=3ms"];
    let report = expect_report(command(&[&race[..], &["--json"]].concat())).await;
    let version = report["servers"][0]["version"].as_str().unwrap();
    assert!(version.ends_with(" with 3ms of added latency"), "{version}");
    let printed = text(&measured(command(&[&race[..], &["--quiet"]].concat())).await.stdout);
    assert!(
        printed.starts_with("Added latency per round trip: 3ms to every backend\n"),
        "{printed}"
    );
}
