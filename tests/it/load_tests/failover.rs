//! `failover-test.js`, while `scripts/fail-over` triggers the documented failover.

use serde_json::json;
use tokio::process::Command;

use crate::{
    load_tests::stub_servers,
    support::{
        k6::{Run, Running, THRESHOLD_CROSSED, k6, world},
        locklab_server::{Server, until},
        timeouts::SHORT_REDIS_TIMEOUT,
    },
};

/// Lets buyers buy while the Redis fails over; gives the run, which has ended with this code.
async fn run(flags: &[&str], code: i32) -> Run {
    let mut run = fail_over(flags).await;
    for _ in 0..2 {
        if run.report["outages_survived"].as_u64() > Some(0) {
            break;
        }
        // Sentinels that could not agree try again after 20 seconds, and those that stood still
        // after 30. By then the buyers have gone, which proves nothing either way.
        run = fail_over(flags).await;
    }
    run.ended_with(code)
}

/// The same, however it ends.
async fn fail_over(flags: &[&str]) -> Run {
    let server =
        Server::start(&[&["--embed", "sentinel"], &SHORT_REDIS_TIMEOUT[..], flags].concat());
    let has_replicas = async || server.metric("locklab_backend_up{backend=\"redis\"}").await == 1.0;
    until("it can sell", has_replicas).await;
    // With some work, buyers leave the processor to the servers that are to notice the failure.
    let short = ["DURATION=25s", "DELAY=20ms"];
    let run = Running::start(&server.url, "failover-test.js", &short);
    let sold = "locklab_purchases_total{lock=\"safe\",outcome=\"sold\"}";
    until("it sells", async || server.metric(sold).await > 30.0).await;
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/scripts/fail-over");
    let mut script = Command::new(script);
    let failed_over = script.arg("2").env("REDIS_URL", &server.redis).output().await.unwrap();
    assert!(failed_over.status.success(), "{}", String::from_utf8_lossy(&failed_over.stderr));
    run.ended().await
}

/// Whoever is told of a sale has it, if a replica had to confirm it.
#[tokio::test]
#[ignore = "slow"]
async fn replicated_sales_survive_a_failover() {
    let run = run(&["--redis-replicas-acked", "1"], 0).await;
    assert!(run.report["outages_survived"].as_u64() > Some(0), "{}", run.text);
}

/// Without that, those are gone that no replica had heard of.
#[tokio::test]
#[ignore = "slow"]
async fn unreplicated_sales_are_lost_in_a_failover() {
    let run = run(&[], THRESHOLD_CROSSED).await;
    assert!(run.crossed().contains(&"sales_gone"), "{}", run.text);
}

/// A server that knows no order again has lost sales, even if all else that it says is as it should
/// be. Nothing fails over here.
#[tokio::test]
#[ignore = "slow"]
async fn every_order_is_verified() {
    for (order_id, crossed) in [
        ("the same", &["outages_survived"][..]),
        ("another: {request}", &["outages_survived", "sales_gone"]),
    ] {
        let mut answer = world(&[("safe", true)]);
        answer["order_id"] = json!(order_id);
        let url = stub_servers::answering(answer).await;
        let run =
            k6(&url, "failover-test.js", &["VUS=2", "DURATION=1s"]).await.crosses_only(crossed);
        let told = run.report["outcomes"]["sold"].as_u64().unwrap();
        let gone = if crossed.contains(&"sales_gone") { told } else { 0 };
        assert_eq!(run.report["sales_gone"], gone, "{}", run.text);
    }
}
