//! What a summary concludes: exceptions, bottlenecks, winners and links.

use std::time::Duration;

use futures_util::{StreamExt, stream};
use serde_json::json;

use crate::{
    load_tests::{load_balancer::Relay, stub_servers},
    support::{
        k6::{PATIENT, answer, k6},
        locklab_server::Server,
        promql::yaml,
        repository::{files, read},
    },
};

/// Every script that buys from Locklab, in its shortest form.
const BUYING: &[(&str, &[&str])] = &[
    ("spike-test.js", &["DURATION=1s", "RATE=2", "SPIKE_RATE=2", "PRODUCTS=1"]),
    ("crash-test.js", &["CRASHES=1", "RATE=1", "TTL=1ms"]),
    ("breakpoint-test.js", &["MAX_RATE=10", "DURATION=2s", "PRODUCTS=1"]),
    ("deadlock-test.js", &["PAIRS=1"]),
    ("failover-test.js", &["VUS=1", "DURATION=1s"]),
    ("high-load-test.js", &["DURATION=1s", "RATE=2", "PRODUCTS=1"]),
    ("oversell-test.js", &["VUS=2"]),
    ("retry-comparison-test.js", &["POLICIES=fixed", "DURATION=1s", "RATE=3", "WAIT=1ms"]),
    ("smoke-test.js", &["LOCKS=safe"]),
    ("soak-test.js", &["DURATION=1s", "RATE=2", "PRODUCTS=1"]),
    ("strategy-comparison-test.js", &["LOCKS=safe", "DURATION=1s", "RATE=3", "WAIT=1ms"]),
    ("ttl-violation-test.js", &["LOCKS=safe", "VUS=2"]),
];

#[tokio::test]
#[ignore = "slow"]
async fn an_iteration_that_throws_fails_every_script() {
    let mut answer = answer();
    answer["purchase"] = json!("<html>Please log in</html>");
    let html = stub_servers::answering(answer.clone()).await;
    // `crash-test.js` aborts unless its faulty purchase reports a crash.
    answer["purchase"] = json!(r#"{"type": "crashed", "text": "Please log in"}"#);
    let crashing = stub_servers::answering(answer.clone()).await;
    let runs = BUYING.iter().map(async |(script, short)| {
        let url = if *script == "crash-test.js" { &crashing } else { &html };
        let run = k6(url, script, short).await.crosses("exceptions").begins_with("FAIL: ");
        run.says("threw an exception").says("Please log in");
    });
    stream::iter(runs).buffer_unordered(4).count().await;
    answer["lost_updates"].take();
    let url = stub_servers::answering(answer).await;
    k6(&url, "verdict.js", &["PRODUCT=sale"]).await.crosses("exceptions");
}

/// Covers second scenarios, and scripts that are added later.
#[test]
fn every_scenario_function_is_guarded() {
    let hooks = ["function setup(", "function teardown(", "function handleSummary("];
    let harmless = [&hooks[..], &["const options =", "function nothing() {}"]].concat();
    for (path, text) in files("load-tests", "js").iter().filter(|it| !it.0.contains("/lib/")) {
        for export in text.lines().filter(|line| line.starts_with("export ")) {
            let is_harmless = harmless.iter().any(|it| export.contains(it));
            assert!(is_harmless || export.contains(" guarded("), "{path}: {export}");
        }
    }
}

/// The stub reports the waits, so the result does not depend on the speed of this machine.
#[tokio::test]
#[ignore = "slow"]
async fn the_lock_is_blamed_only_if_purchases_wait_for_it() {
    let run = async |wait_ms: u32| {
        let mut answer = answer();
        answer["wait_ms"] = json!(wait_ms);
        let url = stub_servers::answering(answer).await;
        let far = Relay::far(&[&url], Duration::from_millis(200)).await;
        let ramp = ["MAX_RATE=60", "DURATION=3s", "VUS=1", "PRODUCTS=1"];
        k6(&far.url, "breakpoint-test.js", &ramp).await.crosses("dropped_iterations")
    };
    let (waiting, idle) = tokio::join!(run(60_000), run(0));
    let waiting = waiting.begins_with("FAIL: broke at ").says("limited by the `safe` lock");
    assert!(!waiting.text.contains("says nothing about the lock"), "{}", waiting.text);
    assert_eq!(idle.says("says nothing about the lock").report["lock_bound"], false);
}

/// A lock that is held for 250 ms serves at most four purchases a second, however many are `busy`.
#[tokio::test]
#[ignore = "slow"]
async fn breakpoint_counts_only_purchases_that_got_the_lock() {
    let server = Server::start(PATIENT);
    let hot =
        ["MAX_RATE=40", "DURATION=3s", "VUS=60", "PRODUCTS=1", "DELAY=250ms", "SLOW_MS=60000"];
    let run = k6(&server.url, "breakpoint-test.js", &hot).await.says("limited by the `safe` lock");
    let rate = |member: &str| run.report[member].as_f64().unwrap();
    let sold = run.report["outcomes"]["sold"].as_f64().unwrap();
    assert!(rate("reached_rate") <= sold && sold < rate("offered_rate"), "{}", run.text);
}

/// `none` is the fastest, but has no guarantee. Lists may have blanks and empty items.
#[tokio::test]
#[ignore = "slow"]
async fn comparisons_name_a_correct_winner_and_link_to_their_products() {
    let server = Server::start(PATIENT);
    let short = ["RATE=10", "DURATION=1s", "DELAY=50ms", "WAIT=1500ms", "TTL=30s"];
    let locks = [&short[..], &["LOCKS=none, mutex ,,atomic,"]].concat();
    let policies = [&short[..], &["POLICIES= none, fifo"]].concat();
    let (locks, policies) = tokio::join!(
        k6(&server.url, "strategy-comparison-test.js", &locks),
        k6(&server.url, "retry-comparison-test.js", &policies)
    );
    let locks = locks.ended_with(0).begins_with("PASS: every strategy met its guarantee");
    assert_eq!(locks.column("lock"), ["none", "mutex", "atomic"]);
    let ranking = locks.text.lines().find(|line| line.starts_with("Winner: ")).unwrap();
    assert!(ranking.contains("`mutex`") && ranking.contains("`atomic`"), "{ranking}");
    let policies = policies.ended_with(0).says("\nWinner: `fifo` (");
    assert_eq!(policies.report["winner"], "fifo");
    let link = policies.report["products_url"].as_str().unwrap();
    let page = server.get(link.strip_prefix(&server.url).unwrap()).await;
    assert!(page.text.contains("-fifo&amp;lock="), "{link}: {}", page.text);
}

/// Each VU is idle for 3 s between its purchases, and so always runs into the closing connection.
#[tokio::test]
#[ignore = "slow"]
async fn no_purchase_is_lost_on_an_idle_connection() {
    let mut answer = answer();
    answer["keep_alive"] = json!("timeout=2");
    let url = stub_servers::answering(answer).await;
    let relay = Relay::closing_idle(&[&url], Duration::from_millis(2500)).await;
    let slow = ["RATE=1", "VUS=3", "DURATION=5s", "PRODUCTS=1"];
    let run = k6(&relay.url, "high-load-test.js", &slow).await;
    assert!(run.report["purchases"].as_u64() > Some(3), "{}", run.text);
    assert_eq!(run.report["outcomes"]["error"], 0, "{}", run.text);
}

#[tokio::test]
async fn links_are_valid_when_compose_publishes_a_port_range() {
    let port = "${LOCKLAB_PORT:-8080}";
    assert!(read("docker-compose.yml").contains(&format!("127.0.0.1:{port}:8080")));
    let compose = yaml("docker-compose.yml");
    let variables = compose["services"]["k6"]["environment"].as_object().unwrap();
    let (name, value) = variables.iter().find(|(name, _)| name.starts_with("LINK_")).unwrap();
    let link = format!("{name}={}", value.as_str().unwrap().replace(port, "8081-8089"));
    let url = stub_servers::answering(answer()).await;
    let run = k6(&url, "smoke-test.js", &["LOCKS=safe", &link]).await.ended_with(0);
    assert_eq!(run.report["products_url"], "http://127.0.0.1:8081/products");
}
