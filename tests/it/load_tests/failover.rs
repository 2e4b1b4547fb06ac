//! `failover-test.js`, and `scripts/fail-over`, which triggers the documented failover.

use std::process::Stdio;

use serde_json::json;
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::Command,
};

use crate::{
    load_tests::stub_servers::{Purchase, Stub},
    support::{
        cpu_budget::{Share, reserve},
        k6::{Run, Running, answer, k6},
        locklab_server::Server,
        polling::until,
        proxy::Proxy,
        redis_server::Redis,
        timeouts::SHORT_REDIS_TIMEOUT,
    },
};

/// Runs the script through a failover.
async fn fail_over(flags: &[&str]) -> Run {
    let _cpu = reserve(Share::All).await;
    let server =
        Server::start(&[&["--embed", "sentinel"], &SHORT_REDIS_TIMEOUT[..], flags].concat());
    let has_replicas = async || server.metric("locklab_backend_up{backend=\"redis\"}").await == 1.0;
    until("it can sell", has_replicas).await;
    let proxy = Proxy::start(&server.url).await;
    // The work limits the rate of purchases.
    let load = ["DURATION=25s", "DELAY=50ms"];
    let run = Running::start(&format!("http://{}", proxy.address), "failover-test.js", &load);
    let purchases = async |outcome: &str| {
        let labels = format!("lock=\"safe\",outcome=\"{outcome}\"");
        server.metric(&format!("locklab_purchases_total{{{labels}}}")).await
    };
    let run = run.reaches(until("it sells", async || purchases("sold").await > 10.0)).await;

    let mut script = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../scripts/fail-over"));
    script.arg("4").env("REDIS_URL", &server.redis).stdout(Stdio::piped()).kill_on_drop(true);
    let mut script = script.spawn().unwrap();
    let mut lines = BufReader::new(script.stdout.take().unwrap()).lines();
    while !lines.next_line().await.unwrap().expect("the primary dies").ends_with(": dead") {}
    // The next purchases wait for the new primary, even if the election outlasts DURATION.
    until("a purchase fails", async || purchases("unavailable").await > 0.0).await;
    proxy.hold_at("POST /purchase");
    assert!(script.wait().await.unwrap().success());
    server.wait_for_sale("/purchase?lock=atomic").await;
    proxy.pass();
    run.wait().await
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_replicated_sales_survive_a_failover() {
    let run = fail_over(&["--redis-replicas-acked", "1"]).await.assert_exit_code(0);
    assert!(run.report["outages_survived"].as_u64() > Some(0), "{}", run.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_unreplicated_sales_are_lost_in_a_failover() {
    fail_over(&[]).await.assert_crossed("sales_gone");
}

/// The server confirms every order, but without an outage the run proves nothing.
#[tokio::test]
#[ignore = "slow"]
async fn run_without_a_failover_fails() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let short = ["VUS=2", "DURATION=1s", "DELAY=100ms", "TTL=60s"];
    let run = k6(&server.url, "failover-test.js", &short).await;
    let run =
        run.assert_crossed_only(&["failovers_survived"]).assert_output("Run scripts/fail-over");
    let run = run.assert_verdict("INCONCLUSIVE: the server detected no failover");
    assert!(run.report["outcomes"]["sold"].as_u64() > Some(0), "{}", run.text);
}

/// No purchase fails. The stub's count of failovers rises with each request.
#[tokio::test]
async fn a_seamless_failover_passes() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    response["order_id"] = json!("the same");
    response["strategies"][0]["store"] = json!("redis");
    response["metrics"] = json!("locklab_redis_failovers_total {request}\n");
    let stub = Stub::with_purchases(&response, |_| Purchase::Slow(20)).await;
    let run = k6(&stub.url, "failover-test.js", &["VUS=1", "DURATION=1s"]).await;
    run.assert_exit_code(0).assert_verdict("PASS: no confirmed sale was lost across a failover");
}

/// The worst failover: the new primary is empty.
#[tokio::test]
#[ignore = "slow"]
async fn losing_the_product_loses_every_sale() {
    let _cpu = reserve(Share::Core).await;
    let (redis, server) = Redis::with_server(&[]).await;
    let run =
        Running::start(&server.url, "failover-test.js", &["VUS=2", "DURATION=10m", "TTL=60s"]);
    let sold = r#"locklab_purchases_total{lock="safe",outcome="sold"}"#;
    let run = run.reaches(until("it sells", async || server.metric(sold).await >= 3.0)).await;
    redis.send::<()>(&["FLUSHALL"]).await;
    let run = run.wait().await.assert_crossed("sales_gone");
    let sold = &run.report["outcomes"]["sold"];
    let verdict = format!("FAIL: the store lost the product and {sold} confirmed sales");
    let run = run.assert_verdict(&verdict);
    assert!(!run.text.contains("Run scripts/fail-over"), "{}", run.text);
}

/// A server that returns another order for a repeated key has lost the sale.
#[tokio::test]
#[ignore = "slow"]
async fn every_order_is_verified_after_an_outage() {
    let _cpu = reserve(Share::Core).await;
    let run = async |order_id: &str| {
        let mut response = answer();
        response["order_id"] = json!(order_id);
        let outage = |number| if number == 0 { Purchase::Unavailable } else { Purchase::Slow(20) };
        let stub = Stub::with_purchases(&response, outage).await;
        k6(&stub.url, "failover-test.js", &["VUS=1", "DURATION=4s"]).await
    };
    let (replicated, lost) = tokio::join!(run("the same"), run("another: {request}"));
    let replicated = replicated.assert_exit_code(0);
    assert_eq!(replicated.report["outages_survived"], 1, "{}", replicated.text);
    let lost = lost.assert_crossed_only(&["sales_gone"]);
    assert_eq!(lost.report["sales_gone"], lost.report["outcomes"]["sold"], "{}", lost.text);
}
