//! A summary names a bottleneck only from a measurement of it.

use serde_json::{Value, json};

use super::stub_servers::{Behaviour, Purchase, Stub};
use crate::support::{
    cpu_budget::{Share, reserve},
    k6::{answer, k6},
};

const POOL_WAIT: &str = "locklab_pool_wait_seconds_sum{backend=\"postgres\"}";

/// A server with the stock in PostgreSQL, whose purchases each add 1,000 to these series.
fn server_with(outcome: &str, wait_ms: u32, contended: bool, series: &[&str]) -> Value {
    let mut response = answer();
    response["strategies"][0]["store"] = json!("postgres");
    response["outcome"] = json!(outcome);
    response["wait_ms"] = json!(wait_ms);
    response["contended"] = json!(contended);
    let growing: String = series.iter().flat_map(|name| [name, " {request}000\n"]).collect();
    let constant = "locklab_pool_wait_seconds_sum{backend=\"postgres-locks\"} 0\n";
    response["metrics"] =
        json!(format!("locklab_purchases_total {{request}}\n{constant}{growing}"));
    response
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn each_cause_needs_its_own_evidence() {
    const POOL_TIMEOUTS: &str = "locklab_pool_timeouts_total{backend=\"postgres\"}";
    const UNUSED_POOL_WAIT: &str = "locklab_pool_wait_seconds_sum{backend=\"mysql\"}";
    const LAGGING_HOLDS: [&str; 3] = [
        "locklab_lock_hold_seconds_count{lock=\"safe\"}",
        "locklab_lock_hold_seconds_sum{lock=\"safe\"}",
        "locklab_lock_hold_lag_seconds_sum{lock=\"safe\"}",
    ];
    let _cpu = reserve(Share::Core).await;
    for (outcome, wait_ms, contended, series, expected) in [
        ("sold", 60_000, true, &[][..], Some("lock")),
        ("sold", 0, true, &[], None),
        ("sold", 60_000, false, &[], None),
        ("sold", 60_000, false, &[POOL_WAIT], Some("pool")),
        ("sold", 60_000, true, &[POOL_WAIT], Some("pool")),
        ("sold", 60_000, false, &[UNUSED_POOL_WAIT], None),
        ("sold", 60_000, true, &LAGGING_HOLDS, Some("cpu")),
        ("sold", 0, false, &LAGGING_HOLDS, None),
        ("busy", 0, true, &[], Some("lock")),
        ("busy", 0, false, &[], None),
        ("busy", 0, false, &[POOL_TIMEOUTS], Some("pool")),
    ] {
        let response = server_with(outcome, wait_ms, contended, series);
        let stub = Stub::with_purchases(&response, |_| Purchase::Slow(10)).await;
        let load = ["--vus=1", "--iterations=2", "PRODUCTS=1", "P95_MS=1"];
        let run = k6(&stub.url, "high-load-test.js", &load).await.assert_verdict("FAIL: latency");
        assert_eq!(run.report["bottleneck"].as_str(), expected, "{response}: {}", run.text);
        assert_eq!(run.text.contains("; limited by "), expected.is_some(), "{}", run.text);
        assert_eq!(run.text.contains("--postgres-pool-size"), expected == Some("pool"));
    }
}

/// Purchases wait for a connection, and for longer behind each other.
#[tokio::test]
async fn only_a_saturated_lock_comes_before_a_full_pool() {
    let _cpu = reserve(Share::Core).await;
    for (hold_ms, expected) in [(0, "pool"), (600_000, "lock")] {
        let mut response = server_with("sold", 9_000_000, true, &[POOL_WAIT]);
        response["hold_ms"] = json!(hold_ms);
        let stub = Stub::start(&response).await;
        let load = ["--vus=1", "--iterations=2", "PRODUCTS=1"];
        let run = k6(&stub.url, "high-load-test.js", &load).await;
        assert_eq!(run.report["bottleneck"], expected, "{}", run.text);
    }
}

/// Each purchase waits for a minute, and gets the lock with its last retry.
#[tokio::test]
async fn lock_that_retries_often_find_free_is_not_blamed() {
    let _cpu = reserve(Share::Core).await;
    let run = async |policy, retries: u32| {
        let mut response = server_with("sold", 60_000, true, &[]);
        response["retries"] = json!(retries);
        response["hold_ms"] = json!(0.001);
        let stub = Stub::start(&response).await;
        let load = ["--vus=1", "--iterations=2", "PRODUCTS=1", policy];
        k6(&stub.url, "high-load-test.js", &load).await.report["bottleneck"].clone()
    };
    let found = tokio::join!(run("RETRY=fixed", 3), run("RETRY=fixed", 12), run("RETRY=notify", 3));
    assert_eq!(found, (json!("retry_delay"), json!("lock"), json!("lock")));
}

/// Each client gives up after a second, during which its VU can send no other.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn unsent_clients_need_more_vus_and_no_longer_wait() {
    let _cpu = reserve(Share::Core).await;
    let response = server_with("busy", 1_000, true, &[]);
    let queueing = |number| Purchase::Slow(if number == 0 { 1 } else { 1_000 });
    let stub = Stub::with_purchases(&response, queueing).await;
    let load = [
        "RATE=20",
        "DURATION=2s",
        "VUS=8",
        "PRODUCTS=1",
        "RETRY=notify",
        "WAIT=1s",
        "ARRIVALS=even",
    ];
    let run = k6(&stub.url, "high-load-test.js", &load).await.assert_output("raise VUS");
    assert!(!run.text.contains("raise WAIT"), "{}", run.text);
}

/// One VU cannot keep up with purchases that take 500 ms.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn too_few_vus_are_no_break() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::with_purchases(&answer(), |_| Purchase::Slow(500)).await;
    let ramp =
        ["MAX_RATE=100", "DURATION=4s", "VUS=1", "PRODUCTS=1", "SLOW_MS=60000", "ARRIVALS=even"];
    let run = k6(&stub.url, "breakpoint-test.js", &ramp).await;
    let run = run.assert_crossed_only(&["dropped_iterations"]).assert_verdict("INCONCLUSIVE: ");
    assert_eq!(run.report["bottleneck"], "generator", "{}", run.text);
    assert_eq!(run.report["broke"], Value::Null, "{}", run.text);
}

/// The stub serves five purchases and then hangs, so k6 runs out of VUs after four seconds.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn breakpoint_blames_the_lock_only_if_purchases_wait_for_it() {
    let _cpu = reserve(Share::Core).await;
    let run = async |wait_ms: u32| {
        let response = server_with("sold", wait_ms, true, &[]);
        let hanging = |number| if number < 5 { Purchase::Slow(1) } else { Purchase::Silent };
        let stub = Stub::with_purchases(&response, hanging).await;
        let ramp = ["MAX_RATE=100", "DURATION=20s", "VUS=40", "PRODUCTS=1", "ARRIVALS=even"];
        k6(&stub.url, "breakpoint-test.js", &ramp).await.assert_crossed("dropped_iterations")
    };
    let (waiting, idle) = tokio::join!(run(60_000), run(0));
    let waiting =
        waiting.assert_verdict("FAIL: broke at ").assert_output("limited by the `safe` lock");
    let rate = waiting.report["reached_rate"].as_f64().unwrap();
    assert!(rate > 0.0 && rate <= 5.0, "{}", waiting.text);
    assert_eq!(idle.assert_verdict("FAIL: broke at ").report["lock_bound"], false);
}

/// In the stub's metrics, each turn takes very long, no time, or 10 ms of a latency of 500 ms. A
/// proxy may hide the metric, or the route.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn load_tests_say_if_locklab_was_the_limit() {
    let _cpu = reserve(Share::Core).await;
    let load = ["DURATION=1s", "RATE=3", "SPIKE_RATE=4", "MAX_RATE=9", "VUS=30", "PRODUCTS=1"];
    let limits = ["P95_MS=60000", "P99_MS=60000", "SLOW_MS=60000", "ARRIVALS=even"];
    let run = async |script, sum: Option<&str>, missing| {
        let mut response = answer();
        if let Some(sum) = sum {
            let name = "locklab_scheduler_wait_seconds";
            let counts = format!("{name}_count {{request}}\nlocklab_purchases_total {{request}}");
            response["metrics"] = json!(format!("{name}_sum {sum}\n{counts}\n"));
        }
        let slow = Behaviour { purchase: |_| Purchase::Slow(500), missing, ..Behaviour::default() };
        let stub = Stub::with(&response, slow).await;
        let run = k6(&stub.url, script, &[&load[..], &limits].concat()).await;
        let is_named = run.report["verdict"].as_str().unwrap().contains("Locklab's CPU");
        assert_eq!(run.report["locklab_bound"] == true, is_named, "{}", run.text);
        assert!(!run.crossed().contains(&"http_req_failed"), "{}", run.text);
        run.report["locklab_bound"].as_bool()
    };
    for script in ["high-load-test.js", "breakpoint-test.js", "spike-test.js"] {
        let bounds = tokio::join!(run(script, Some("{request}000"), &[]), run(script, None, &[]));
        assert_eq!(bounds, (Some(true), None), "{script}");
    }
    for sum in ["0", "{request}e-2"] {
        assert_eq!(run("high-load-test.js", Some(sum), &[]).await, Some(false), "{sum}");
    }
    assert_eq!(run("high-load-test.js", None, &["/metrics"]).await, None);
}
