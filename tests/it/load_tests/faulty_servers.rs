//! Negative controls for k6 thresholds that a real Locklab rarely crosses: servers with one
//! defect each, and interrupted runs. Other thresholds may be crossed as well.

use std::time::Duration;

use serde_json::json;

use crate::{
    load_tests::stub_servers::{Behaviour, Purchase, Stub},
    support::{
        cpu_budget::{Share, reserve},
        k6::{Running, answer, interrupt, k6, oversold},
    },
};

/// The shortest run of `crash-test.js`.
const ONE_CRASH: &[&str] = &["CRASHES=1", "RATE=1", "TTL=1ms", "SLACK=1ms"];

#[tokio::test]
#[ignore = "slow"]
async fn slow_server_fails_the_run() {
    let _cpu = reserve(Share::Core).await;
    let slow = Behaviour { latency: Duration::from_millis(100), ..Behaviour::default() };
    let stub = Stub::with(&answer(), slow).await;
    let ramp = [
        "MAX_RATE=10",
        "DURATION=4s",
        "VUS=30",
        "PRODUCTS=1",
        "SLOW_MS=1",
        "SLOW_MAX=0",
        "ARRIVALS=even",
    ];
    let others = async {
        k6(&stub.url, "breakpoint-test.js", &ramp).await.assert_crossed("slow_purchases");
        // The first sample takes longer than the load, so there is no second one to compare.
        let run = k6(&stub.url, "soak-test.js", &["DURATION=1s", "RATE=1", "PRODUCTS=1"]).await;
        run.assert_crossed("server_memory_compared").assert_crossed("server_open_fds_compared");
    };
    let (blocked, ()) = tokio::join!(k6(&stub.url, "crash-test.js", ONE_CRASH), others);
    blocked.assert_crossed("recovery_time");
}

#[tokio::test]
#[ignore = "slow"]
async fn failing_purchases_fail_the_run() {
    let _cpu = reserve(Share::Core).await;
    let mut response = oversold();
    response["outcome"] = json!("error");
    response["sold"] = json!(0);
    let stub = Stub::start(&response).await;
    let others = async {
        let retry = ["POLICIES=fixed", "DURATION=1s", "RATE=5", "WAIT=1ms"];
        let run = k6(&stub.url, "retry-comparison-test.js", &retry).await;
        run.assert_crossed("purchases{retry:fixed,outcome:sold}")
            .assert_crossed("lost_updates{retry:fixed}");
        let run = k6(&stub.url, "ttl-violation-test.js", &["LOCKS=safe", "VUS=2"]).await;
        run.assert_crossed("units_sold{lock:safe}");
    };
    let (crash, ()) = tokio::join!(k6(&stub.url, "crash-test.js", ONE_CRASH), others);
    crash.assert_crossed("purchases{lock:safe,retry:none,outcome:sold}");
}

/// Whether a strategy met its guarantee is in the ledgers, which are read at the end.
#[tokio::test]
async fn comparison_fails_without_a_ledger() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    let unread = ["--no-teardown", "LOCKS=safe", "DURATION=1s", "RATE=5", "WAIT=1ms"];
    k6(&stub.url, "strategy-comparison-test.js", &unread).await.assert_crossed("judged");
}

/// No purchase gets a response, so no client has finished when the run is interrupted.
#[tokio::test]
#[ignore = "slow"]
async fn interrupted_experiment_fails() {
    let _cpu = reserve(Share::Core).await;
    for (script, variables) in [
        ("ttl-violation-test.js", &["LOCKS=safe", "VUS=2"][..]),
        ("deadlock-test.js", &["PAIRS=1"]),
    ] {
        let stub = Stub::with_purchases(&answer(), |_| Purchase::Silent).await;
        let run = Running::start(&stub.url, script, variables).reaches(stub.first_purchase()).await;
        interrupt(&run);
        let run = run.wait().await.assert_exit_code(105);
        assert!(run.crossed().contains(&"iterations"), "{script}: {}", run.text);
    }
}
