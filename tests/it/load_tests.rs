//! Short runs of the k6 scripts. Each passes against a real server, and fails in a control.
//!
//! Every test reserves a core. It runs one k6 at a time, or two that mostly wait. A run that must
//! pass has long leases, and a VU for every arrival, so that none is dropped. A phase that needs
//! more than its first purchase lasts four seconds, which is longer than a stall.

mod arrivals;
mod bottlenecks;
mod comparisons;
mod contention;
mod demo;
mod distributed;
mod evidence;
mod failover;
mod faulty_servers;
mod generator;
mod ignored_variables;
mod k6_invocation;
mod latency;
mod load_flags;
mod mistakes;
mod own_scripts;
mod purchase_gate;
mod race_work;
mod settings;
mod small_shop;
mod stub_servers;
mod throughput;
mod users_file;
mod variables_and_summaries;
mod verdicts;
mod your_endpoint;

use locklab_shop::registry::Definition;
use serde_json::json;

use crate::support::{
    cpu_budget::{Share, reserve},
    k6::{ABORTED, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, answer, k6, oversold},
    locklab_server::Server,
};
use purchase_gate::overlapping;
use stub_servers::{Purchase, Stub};

#[tokio::test]
#[ignore = "slow"]
async fn smoke_buys_once_under_every_strategy() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::full(&[]).await;
    for strategy in Definition::built_in() {
        server.wait_until_available(strategy.name).await;
    }
    let run = k6(&server.url, "smoke-test.js", &["TTL=30s"]).await.assert_exit_code(0);
    assert!(
        run.column("lock").into_iter().eq(Definition::built_in().map(|strategy| strategy.name))
    );
    assert!(run.column("purchases").iter().all(|purchases| **purchases == 1), "{}", run.text);
    k6(&server.url, "smoke-test.js", &["LOCKS=safe", "STOCK=0"])
        .await
        .assert_crossed("checks{lock:safe}");
}

#[tokio::test]
async fn oversell_passes_with_a_lock() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let run = k6(&server.url, "oversell-test.js", &["STOCK=5", "DELAY=100ms", "TTL=60s"]).await;
    let verdict = format!("PASS: {} of 5 sold, none oversold", run.report["ledger"]["sold"]);
    let run = run.assert_exit_code(0).assert_verdict(&verdict);
    // Fifty samples are too few for p99, which k6 would interpolate.
    let latency = &run.report["latency_ms"];
    assert!(latency["p99"].is_null() && latency["max"].is_number(), "{latency}");
    let link = run.report["products_url"].as_str().unwrap().to_owned();
    let page = server.get(link.strip_prefix(&server.url).unwrap()).await;
    assert!(page.text.contains("no oversell"), "{}", page.text);
    run.assert_output(&link);
}

/// The first buyer holds the lock until the others have been turned away.
#[tokio::test]
#[ignore = "slow"]
async fn oversell_reports_buyers_turned_away_unless_they_retry() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let race = ["STOCK=500", "VUS=6", "TTL=60s"];
    let verdict = "PASS: 1 of 500 sold, none oversold; 5 of 6 buyers turned away with stock left\n";
    let run = overlapping(&server, 6, "oversell-test.js", &race).await;
    run.assert_exit_code(0).assert_verdict(verdict).assert_output("RETRY=jitter");
    let retrying = [&race[..], &["RETRY=jitter", "DELAY=100ms"]].concat();
    let run = k6(&server.url, "oversell-test.js", &retrying).await;
    run.assert_exit_code(0).assert_verdict("PASS: 6 of 500 sold, none oversold\n");
}

#[tokio::test]
async fn oversell_fails_without_a_lock() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let run = overlapping(&server, 5, "oversell-test.js", &["LOCK=none", "VUS=5"]).await;
    run.assert_crossed("units_oversold").assert_verdict("FAIL: 4 oversold\n");
}

/// The first holder is held until its lease has expired and the second has read the stock.
#[tokio::test]
#[ignore = "slow"]
async fn ttl_violation_needs_fencing() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let race = async |locks| {
        overlapping(&server, 2, "ttl-violation-test.js", &[locks, "VUS=2", "DELAY=400ms"]).await
    };
    let run = race("LOCKS=fenced").await.assert_exit_code(0);
    assert!(run.column("ttl_violations")[0].as_u64() > Some(0), "{}", run.text);
    race("LOCKS=safe").await.assert_crossed("units_oversold{lock:safe}");
}

#[tokio::test]
#[ignore = "slow"]
async fn row_locks_outlast_the_ttl() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::full(&[]).await;
    let race = ["LOCKS=postgres-row,mysql-row", "VUS=2", "DELAY=400ms"];
    let run = k6(&server.url, "ttl-violation-test.js", &race).await.assert_exit_code(0);
    run.assert_verdict("PASS: none oversold; `postgres-row` had no TTL violation; `mysql-row` had");
}

#[tokio::test]
#[ignore = "slow"]
async fn deadlock_needs_locks_in_order() {
    let _cpu = reserve(Share::Core).await;
    // The purchases carry a fault, which needs the admin token as resets do.
    let server = Server::start(&["--admin-token", "sesame"]);
    let sorted = ["ADMIN_TOKEN=sesame", "PAIRS=2", "TTL=60s"];
    k6(&server.url, "deadlock-test.js", &sorted).await.assert_exit_code(0);
    let run = k6(&server.url, "deadlock-test.js", &["LOCK=atomic"]).await;
    run.assert_exit_code(ABORTED).assert_output("LOCK=atomic takes no lease");

    let mut response = answer();
    response["wait_ms"] = json!(2000);
    let stub = Stub::start(&response).await;
    let given = ["PAIRS=1", "TTL=2s", "ORDER=given"];
    k6(&stub.url, "deadlock-test.js", &given).await.assert_crossed_only(&["deadlocks"]);
    let carts = stub.purchases();
    assert!(carts.len() == 2 && carts.iter().all(|it| it["order"] == "given"), "{carts:?}");
    assert_eq!(carts[0]["items"], json!([carts[1]["items"][1], carts[1]["items"][0]]));
}

#[tokio::test]
#[ignore = "slow"]
async fn crash_blocks_until_the_ttl_or_forever() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let expiring = ["TTL=4s", "SLACK=45s", "RATE=3", "VUS=30"];
    let step = "STEP=between-setnx-and-expire";
    let stuck = ["LOCK=naive", step, "CRASHES=1", "TTL=4s", "SLACK=1s", "RATE=3", "VUS=30"];
    let (safe, stuck) = tokio::join!(
        k6(&server.url, "crash-test.js", &expiring),
        k6(&server.url, "crash-test.js", &stuck)
    );
    let run = safe.assert_exit_code(0);
    assert!(run.report["recovery_ms_max"].as_f64() > Some(0.0), "{}", run.text);
    let stuck = stuck.assert_crossed("recoveries").assert_output("crash-test: 1 crash at between-");
    assert_eq!(stuck.report["ledger"]["audits_ok"], 1, "{}", stuck.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn high_load_passes_with_a_lock_and_fails_on_lost_updates() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let stub = Stub::with_purchases(&oversold(), |_| Purchase::Slow(200)).await;
    let load = ["DURATION=4s", "RATE=25", "PRODUCTS=10", "TTL=60s", "ARRIVALS=even"];
    let generous = [&load[..], &["VUS=110", "P95_MS=60000", "P99_MS=60000"]].concat();
    let tight = [&load[..], &["VUS=1", "P95_MS=1", "P99_MS=1"]].concat();
    let (run, control) = tokio::join!(
        k6(&server.url, "high-load-test.js", &generous),
        k6(&stub.url, "high-load-test.js", &tight)
    );
    let verdict = format!("PASS: {} purchases/s", run.report["reached_rate"]);
    run.assert_exit_code(0)
        .assert_verdict(&verdict)
        .assert_output(", p50 ")
        .assert_output(" ms, p95 ")
        .assert_output(" ms, p99 ");
    control.assert_crossed_only(&[
        "audits_ok",
        "dropped_iterations",
        "latency_samples",
        "lost_updates",
        "purchase_latency",
        "purchase_latency",
        "units_oversold",
    ]);
}

/// Most requests are shed within a millisecond, which says nothing about a purchase's latency.
#[tokio::test]
#[ignore = "slow"]
async fn rejected_requests_are_excluded_from_latency() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--max-in-flight", "1"]);
    let load = ["DURATION=4s", "RATE=20", "VUS=90", "PRODUCTS=1", "DELAY=300ms", "ARRIVALS=even"];
    let run = k6(&server.url, "high-load-test.js", &load).await.assert_exit_code(THRESHOLD_CROSSED);
    assert!(run.report["outcomes"]["shed"].as_u64() > Some(10), "{}", run.text);
    assert!(run.report["latency_ms"]["p50"].as_f64() >= Some(300.0), "{}", run.text);
    // Thresholds judge what the summary shows.
    let thresholds = run.report["thresholds"].as_array().unwrap().iter();
    let thresholds = thresholds.filter(|it| it["metric"] == "purchase_latency");
    let values: Vec<Option<f64>> = thresholds.map(|it| it["value"].as_f64()).collect();
    assert!(values.len() == 2 && values.iter().all(|it| *it >= Some(300.0)), "{values:?}");
}

/// A lock that is held for 500 ms serves at most two purchases a second, however many are `busy`.
#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_breakpoint_counts_only_purchases_that_got_the_lock() {
    // On a busy machine, the CPU would be a second cause.
    let _cpu = reserve(Share::All).await;
    let server = Server::start(&[]);
    let ramp = ["MAX_RATE=40", "DURATION=4s", "VUS=90", "SLOW_MS=60000", "ARRIVALS=even"];
    let hot = [&ramp[..], &["PRODUCTS=1", "DELAY=500ms", "TTL=60s"]].concat();
    let run = k6(&server.url, "breakpoint-test.js", &hot).await;
    let run = run.assert_exit_code(0).assert_output("limited by too short a wait for the lock");
    assert_eq!(run.report["lock_bound"], true, "{}", run.text);
    assert_eq!(run.report["broke"], false, "{}", run.text);
    let rate = |member: &str| run.report[member].as_f64().unwrap();
    let sold = run.report["outcomes"]["sold"].as_f64().unwrap();
    assert!(rate("reached_rate") <= sold && sold < rate("offered_rate"), "{}", run.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn spike_passes_with_a_lock_and_judges_each_phase() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let failing =
        |number| [Purchase::Slow(100), Purchase::Unavailable, Purchase::Error][number % 3];
    let stub = Stub::with_purchases(&oversold(), failing).await;
    let load = ["DURATION=4s", "PRODUCTS=5", "TTL=60s", "ARRIVALS=even"];
    let generous = [&load[..], &["RATE=3", "SPIKE_RATE=6", "VUS=65", "P95_MS=60000"]].concat();
    let tight = [&load[..], &["RATE=10", "SPIKE_RATE=30", "VUS=1", "P95_MS=1"]].concat();
    let (run, control) = tokio::join!(
        k6(&server.url, "spike-test.js", &generous),
        k6(&stub.url, "spike-test.js", &tight)
    );
    let run = run.assert_exit_code(0);
    assert!(run.column("purchases").iter().all(|it| it.as_u64() > Some(0)), "{}", run.text);
    control.assert_crossed_only(&[
        "audits_ok",
        "checks{phase:after}",
        "checks{phase:before}",
        "dropped_iterations",
        "http_req_failed{phase:after}",
        "http_req_failed{phase:before}",
        "latency_samples{phase:after}",
        "latency_samples{phase:before}",
        "lost_updates",
        "purchase_latency{phase:after}",
        "purchase_latency{phase:before}",
        "purchases{outcome:error}",
        "purchases{outcome:unavailable}",
        "units_oversold",
    ]);
}

#[tokio::test]
#[ignore = "slow"]
async fn soak_monitors_the_server() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let mut leaking = oversold();
    leaking["metrics"] =
        json!("process_resident_memory_bytes {request}000000\nprocess_open_fds {request}\n");
    let stub = Stub::start(&leaking).await;
    // Growth needs a second sample, after the first third of the run.
    let load = ["DURATION=7s", "RATE=2", "VUS=150", "TTL=60s"];
    let generous = [&load[..], &["GROWTH_MB=1000", "GROWTH_FDS=10000"]].concat();
    let tight = [&load[..], &["GROWTH_MB=1", "GROWTH_FDS=1"]].concat();
    let (run, control) = tokio::join!(
        k6(&server.url, "soak-test.js", &generous),
        k6(&stub.url, "soak-test.js", &tight)
    );
    let run = run.assert_exit_code(0);
    for member in ["memory_bytes", "open_fds"] {
        assert!(run.report[member].as_f64() > Some(0.0), "{member}: {}", run.text);
    }
    for member in ["memory_growth_bytes", "open_fds_growth"] {
        assert!(run.report[member].is_number(), "{member}: {}", run.text);
    }
    let control = control.assert_crossed("lost_updates");
    control.assert_crossed("server_memory_growth_bytes").assert_crossed("server_open_fds_growth");
}

/// A run fails if the server goes down after its setup.
#[tokio::test]
#[ignore = "slow"]
async fn an_outage_crosses_thresholds() {
    let _cpu = reserve(Share::Core).await;
    for (script, variables, expected) in [
        ("deadlock-test.js", &["PAIRS=1"][..], &["checks", "http_req_failed", "units_sold"][..]),
        (
            "high-load-test.js",
            &["DURATION=1s", "RATE=2", "PRODUCTS=1"],
            &["checks", "http_req_failed"],
        ),
        // Its watcher aborts the run, maybe before k6 has counted a purchase.
        ("soak-test.js", &["DURATION=1m", "RATE=2"], &["http_req_failed"]),
    ] {
        let stub = Stub::with_purchases(&answer(), |_| Purchase::Outage).await;
        let run = k6(&stub.url, script, variables).await.assert_exit_code(ABORTED);
        for threshold in expected {
            assert!(run.crossed().contains(threshold), "{script}, {threshold}: {}", run.text);
        }
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn added_strategies_can_be_selected() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::full(&[]).await;
    let run = k6(&server.url, "smoke-test.js", &["LOCKS=safe-postgres,safe-mysql"]).await;
    assert_eq!(run.assert_exit_code(0).column("lock"), ["safe-postgres", "safe-mysql"]);
    let run = k6(&server.url, "smoke-test.js", &["LOCKS=safe,safee"]).await;
    run.assert_exit_code(SCRIPT_EXCEPTION).assert_output("mysql-atomic,safe-postgres,safe-mysql");
}
