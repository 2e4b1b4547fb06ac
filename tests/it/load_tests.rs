//! Short runs of the k6 scripts against real servers: each in a setup that must pass, and in one
//! that must fail. Latency is not asserted, because other tests share the machine.

mod comparisons;
mod distributed;
mod failover;
mod k6_invocation;
mod load_balancer;
mod negative_controls;
mod stub_servers;
mod variables_and_summaries;
mod verdicts;
mod your_endpoint;

use std::pin::pin;

use futures_util::future::join_all;
use locklab_shop::strategy::table::STRATEGIES;

use crate::support::{
    k6::{ABORTED, PATIENT, Running, THRESHOLD_CROSSED, k6, world},
    locklab_server::Server,
    redis_server::Redis,
    timeouts::SHORT_REDIS_TIMEOUT,
};

#[tokio::test]
#[ignore = "slow"]
async fn smoke_buys_once_under_every_strategy() {
    let server = Server::full(PATIENT).await;
    let run = k6(&server.url, "smoke-test.js", &[]).await.ended_with(0);
    assert!(run.column("lock").into_iter().eq(STRATEGIES.iter().map(|strategy| strategy.name)));
    assert!(run.column("purchases").iter().all(|purchases| **purchases == 1), "{}", run.text);
    k6(&server.url, "smoke-test.js", &["STOCK=0"]).await.crosses("checks{lock:safe}");
}

#[tokio::test]
async fn oversell_passes_with_safe_strategies() {
    let server = Server::start(PATIENT);
    // With a lease and without: what each strategy does is tested elsewhere.
    let races = [&["LOCK=safe"][..], &["LOCK=atomic"], &["STOCK=5", "VUS=20", "DELAY=5ms"]];
    for run in join_all(races.map(|race| k6(&server.url, "oversell-test.js", race))).await {
        let ledger = &run.report["ledger"];
        let verdict =
            format!("PASS: {} of {} sold, none oversold\n", ledger["sold"], ledger["initial"]);
        let run = run.ended_with(0).begins_with(&verdict);
        // Fifty buyers are too few for it, and k6 would make one up.
        let latency = &run.report["latency_ms"];
        assert!(latency["p99"].is_null() && latency["max"].is_number(), "{latency}");
    }
}

#[tokio::test]
async fn oversell_fails_without_a_lock() {
    let server = Server::start(PATIENT);
    let run = k6(&server.url, "oversell-test.js", &["LOCK=none", "DELAY=1s"]).await;
    let verdict = format!("FAIL: {} oversold\n", run.report["ledger"]["oversold"]);
    run.crosses("units_oversold").begins_with(&verdict);
}

/// Each in a run of its own, since a busy machine must not make the next lease end early.
#[tokio::test]
#[ignore = "slow"]
async fn ttl_violation_needs_fencing_or_renewal() {
    let server = Server::full(PATIENT).await;
    let fenced = ["LOCKS=fenced", "VUS=3", "DELAY=8s"];
    let locks = "LOCKS=watchdog,redlock,etcd,zookeeper";
    let renewed = [locks, "EXTENSIONS=10", "VUS=2", "TTL=8s", "DELAY=16s"];
    let unfenced = ["LOCKS=safe", "VUS=3", "DELAY=8s"];
    let (fenced, renewed, unfenced) = tokio::join!(
        k6(&server.url, "ttl-violation-test.js", &fenced),
        k6(&server.url, "ttl-violation-test.js", &renewed),
        k6(&server.url, "ttl-violation-test.js", &unfenced)
    );
    let run = fenced.ended_with(0);
    assert!(run.column("ttl_violations")[0].as_u64() > Some(0), "{}", run.text);
    renewed.ended_with(0);
    unfenced.crosses("units_oversold{lock:safe}");
}

#[tokio::test]
#[ignore = "slow"]
async fn deadlock_needs_locks_in_order() {
    let server = Server::start(PATIENT);
    let (sorted, given) = tokio::join!(
        k6(&server.url, "deadlock-test.js", &["PAIRS=2", "TTL=15s"]),
        k6(&server.url, "deadlock-test.js", &["PAIRS=2", "TTL=2s", "ORDER=given"])
    );
    sorted.ended_with(0);
    given.crosses_only(&["deadlocks"]);
}

#[tokio::test]
#[ignore = "slow"]
async fn crash_blocks_until_the_ttl_or_for_ever() {
    let server = Server::start(PATIENT);
    let step = "STEP=between-setnx-and-expire";
    let stuck = ["LOCK=naive", step, "CRASHES=1", "TTL=1s", "SLACK=4s", "RATE=10", "VUS=40"];
    let (safe, stuck) = tokio::join!(
        k6(&server.url, "crash-test.js", &["TTL=1s", "SLACK=30s", "RATE=10", "VUS=40"]),
        k6(&server.url, "crash-test.js", &stuck)
    );
    let run = safe.ended_with(0);
    assert!(run.report["recovery_ms_max"].as_f64() > Some(0.0), "{}", run.text);
    stuck.crosses_only(&["recoveries"]).says("crash-test: 1 crash at between-");
}

#[tokio::test]
#[ignore = "slow"]
async fn high_load_passes_with_safe_and_fails_without_a_lock() {
    let server = Server::start(PATIENT);
    // As many VUs as arrivals, here and elsewhere: however slow the machine is, none is dropped.
    let short = ["DURATION=4s", "RATE=100", "VUS=400", "P95_MS=30000", "P99_MS=30000"];
    let run = k6(&server.url, "high-load-test.js", &short).await.ended_with(0);
    let verdict = format!("PASS: {} purchases/s", run.report["reached_rate"]);
    run.begins_with(&verdict).says(", p50 ").says(" ms, p95 ").says(" ms, p99 ");
    // Nor is there a time with fewer arrivals, which would be in the percentiles: even of one
    // purchase a second, the first comes at once.
    let one = ["DURATION=1s", "RATE=1", "P95_MS=30000", "P99_MS=30000"];
    k6(&server.url, "high-load-test.js", &one).await.ended_with(0);
    // The control: on one hot product, updates are lost.
    let hot = ["DURATION=3s", "RATE=300", "PRODUCTS=1", "LOCK=none", "DELAY=20ms"];
    let slow = ["VUS=4", "P95_MS=1", "P99_MS=1"];
    let run = k6(&server.url, "high-load-test.js", &[&hot[..], &slow].concat()).await;
    let late = "purchase_latency";
    run.crosses_only(&["audits_ok", "dropped_iterations", "lost_updates", late, late]);
}

/// Most buyers are turned away within a millisecond, and say nothing of how long a purchase takes.
#[tokio::test]
async fn rejected_requests_are_excluded_from_latency() {
    let server = Server::start(&["--max-in-flight", "1", "--command-timeout", "10s"]);
    let crowd = ["DURATION=2s", "RATE=50", "VUS=100", "DELAY=300ms"];
    let run = k6(&server.url, "high-load-test.js", &crowd).await.ended_with(THRESHOLD_CROSSED);
    assert!(run.report["outcomes"]["shed"].as_u64() > Some(10), "{}", run.text);
    assert!(run.report["latency_ms"]["p50"].as_f64() >= Some(300.0), "{}", run.text);
    // Thresholds judge what the summary shows.
    let judged = run.report["thresholds"].as_array().unwrap().iter();
    let judged = judged.filter(|it| it["metric"] == "purchase_latency");
    let values: Vec<Option<f64>> = judged.map(|it| it["value"].as_f64()).collect();
    assert!(values.len() == 2 && values.iter().all(|it| *it >= Some(300.0)), "{values:?}");
}

/// One product, of which five a second can be sold, breaks soon.
#[tokio::test]
#[ignore = "slow"]
async fn breakpoint_reports_the_breaking_point() {
    let server = Server::start(PATIENT);
    let held = ["MAX_RATE=20", "DURATION=3s", "VUS=100", "SLOW_MS=60000", "RETRY=jitter"];
    let hot = ["MAX_RATE=100", "DURATION=20s", "VUS=20", "PRODUCTS=1", "DELAY=200ms", "RETRY=fifo"];
    let (held, hot) = tokio::join!(
        k6(&server.url, "breakpoint-test.js", &held),
        k6(&server.url, "breakpoint-test.js", &hot)
    );
    let run = held.ended_with(0);
    assert_eq!(run.report["broke"], false, "{}", run.text);
    let run = hot.ended_with(THRESHOLD_CROSSED);
    let rate = run.report["reached_rate"].as_f64().unwrap();
    assert!(rate > 0.0 && rate < 100.0, "{}", run.text);
    assert!(run.crossed().contains(&"dropped_iterations"), "{}", run.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn spike_passes_with_safe_and_fails_without_a_lock() {
    let server = Server::start(PATIENT);
    // There are purchases in every phase, even if k6 stands still for two seconds.
    let short = ["DURATION=3s", "RATE=10", "SPIKE_RATE=50", "VUS=300", "P95_MS=30000"];
    let hot = ["LOCK=none", "PRODUCTS=1", "DELAY=50ms", "VUS=2", "P95_MS=1"];
    let hot = [&short[..], &hot].concat();
    let (run, hot) = tokio::join!(
        k6(&server.url, "spike-test.js", &short),
        k6(&server.url, "spike-test.js", &hot)
    );
    let run = run.ended_with(0);
    assert!(run.column("purchases").iter().all(|it| it.as_u64() > Some(0)), "{}", run.text);
    hot.crosses_only(&[
        "audits_ok",
        "dropped_iterations",
        "lost_updates",
        "purchase_latency{phase:after}",
        "purchase_latency{phase:before}",
    ]);
}

#[tokio::test]
#[ignore = "slow"]
async fn soak_watches_the_server() {
    let server = Server::start(PATIENT);
    // Growth needs a second sample before the run ends, and a loaded machine stalls for seconds.
    let short = ["DURATION=15s", "RATE=8", "VUS=80", "GROWTH_MB=1000", "GROWTH_FDS=10000"];
    let hot = ["DURATION=6s", "LOCK=none", "PRODUCTS=1", "DELAY=50ms"];
    let growing = async {
        let mut answer = world(&[("safe", true)]);
        answer["metrics"] = "process_resident_memory_bytes {request}000000\n\
                             process_open_fds {request}\n"
            .into();
        let url = stub_servers::answering(answer).await;
        let few = ["DURATION=15s", "RATE=1", "GROWTH_MB=1", "GROWTH_FDS=1"];
        k6(&url, "soak-test.js", &few).await
    };
    let (safe, hot, growing) = tokio::join!(
        k6(&server.url, "soak-test.js", &short),
        k6(&server.url, "soak-test.js", &hot),
        growing,
    );
    let run = safe.ended_with(0);
    for fact in ["memory_bytes", "open_fds"] {
        assert!(run.report[fact].as_f64() > Some(0.0), "{fact}: {}", run.text);
    }
    for fact in ["memory_growth_bytes", "open_fds_growth"] {
        assert!(run.report[fact].is_number(), "{fact}: {}", run.text);
    }
    hot.crosses("lost_updates");
    growing.crosses("server_memory_growth_bytes").crosses("server_open_fds_growth");
}

/// A server that stops selling in the middle of a run is not praised for what it did before.
#[tokio::test]
#[ignore = "slow"]
async fn an_outage_crosses_thresholds() {
    let outage = async |script: &str, short: &[&str], expected: &[&str]| {
        let (redis, proxy, server) = Redis::behind_proxy(&SHORT_REDIS_TIMEOUT).await;
        server.reset("warm-up", 1).await;
        // The outage begins with the second lock request, so the run cannot finish before it.
        proxy.hold_after(1, "\r\nPX\r\n");
        let mut ended = pin!(Running::start(&server.url, script, short).ended());
        tokio::select! {
            () = proxy.held() => redis.hang(),
            run = &mut ended => panic!("{script} made no purchases: {}", run.text),
        }
        let run = ended.await.ended_with(ABORTED);
        for threshold in expected {
            assert!(run.crossed().contains(threshold), "{script}, {threshold}: {}", run.text);
        }
        redis.wake();
    };
    let after = ["checks{phase:after}", "http_req_failed{phase:after}"];
    let spike = [&after[..], &["purchases{outcome:unavailable}"]].concat();
    let all = ["checks", "http_req_failed"];
    let deadlock = [&all[..], &["units_sold"]].concat();
    // Its watcher ends the run when it has no answer, maybe before any purchase has failed.
    let soak = ["http_req_failed"];
    tokio::join!(
        outage("deadlock-test.js", &["PAIRS=2", "TTL=15s"], &deadlock),
        outage("high-load-test.js", &["DURATION=6s", "RATE=50", "VUS=100"], &all),
        outage("soak-test.js", &["DURATION=6s", "RATE=50", "VUS=100"], &soak),
        outage("spike-test.js", &["DURATION=2s", "RATE=50", "SPIKE_RATE=60", "VUS=200"], &spike),
    );
}
