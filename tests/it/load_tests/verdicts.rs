//! What a summary concludes: exceptions, caveats and links.

use std::time::Duration;

use serde_json::json;

use crate::{
    load_tests::stub_servers::{Behaviour, Purchase, Stub},
    support::{
        cpu_budget::{Share, reserve},
        k6::{Running, answer, k6},
        locklab_server::Server,
        proxy::Proxy,
        repository::{files, read, yaml},
    },
};

#[tokio::test]
#[ignore = "slow"]
async fn an_iteration_that_throws_fails_the_run() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    let login =
        Stub::with_purchases(&response, |_| Purchase::Body("<html>Please log in</html>")).await;
    let run = k6(&login.url, "smoke-test.js", &["LOCKS=safe"]).await.assert_crossed("exceptions");
    run.assert_verdict("FAIL: ").assert_output("threw an exception").assert_output("Please log in");
    // The stream goes on after it.
    let load = ["ARRIVALS=even", "RATE=3", "DURATION=1s", "PRODUCTS=1"];
    let run = k6(&login.url, "high-load-test.js", &load).await.assert_crossed("exceptions");
    run.assert_verdict("FAIL: 3 iterations threw an exception").assert_output("Please log in");
    response["lost_updates"].take();
    let stub = Stub::start(&response).await;
    k6(&stub.url, "verdict.js", &["PRODUCT=sale"]).await.assert_crossed("exceptions");
}

/// `guarded` and `clients` count exceptions, and `allOf` adds the threshold on them, as each `options` does.
#[test]
fn every_scenario_function_is_guarded() {
    let hooks = ["function setup(", "function teardown(", "function handleSummary("];
    let harmless = [&hooks[..], &["const options =", "function nothing() {}"]].concat();
    let is_guarded = |text: &str| text.contains(" guarded(") || text.contains(".clients(");
    // The others are plain k6, and fail if a phase had no effect.
    for (path, text) in files("load-tests", "js").iter().filter(|it| it.1.contains("./lib/")) {
        for export in text.lines().filter(|line| line.starts_with("export ")) {
            let is_harmless = harmless.iter().any(|it| export.contains(it));
            assert!(is_harmless || is_guarded(export), "{path}: {export}");
        }
        let has_threshold = text.contains("allOf(") || text.contains(".options({");
        assert_eq!(is_guarded(text), has_threshold, "{path}");
    }
}

/// After half of the idle timeout, a GET precedes the next purchase. k6 retries that GET if the
/// server closes the connection just then, which it would not do for a POST.
#[tokio::test]
#[ignore = "slow"]
async fn no_purchase_is_lost_on_an_idle_connection() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    let mut second = response["strategies"][0].clone();
    second["name"] = json!("atomic");
    response["strategies"].as_array_mut().unwrap().push(second);
    // Three requests lie between the two purchases.
    let latency = Duration::from_millis(200);
    let closing = Behaviour { latency, keep_alive: "timeout=1", ..Behaviour::default() };
    let stub = Stub::with(&response, closing).await;
    let proxy = Proxy::start(&stub.url).await;
    proxy.hold_at("GET /livez");
    let url = format!("http://{}", proxy.address);
    let run = Running::start(&url, "smoke-test.js", &["LOCKS=safe,atomic"]);
    let run = run.reaches(proxy.held()).await;
    proxy.cut();
    let run = run.wait().await.assert_exit_code(0);
    assert_eq!(run.column("purchases"), [1, 1], "{}", run.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn links_are_valid_when_compose_publishes_a_port_range() {
    let _cpu = reserve(Share::Core).await;
    let port = "${LOCKLAB_PORT:-8080}";
    assert!(read("docker-compose.yml").contains(&format!("127.0.0.1:{port}:8080")));
    let compose = yaml("docker-compose.yml");
    let variables = compose["services"]["k6"]["environment"].as_object().unwrap();
    let (name, value) = variables.iter().find(|(name, _)| name.starts_with("LINK_")).unwrap();
    let link = format!("{name}={}", value.as_str().unwrap().replace(port, "8081-8089"));
    let stub = Stub::start(&answer()).await;
    let run = k6(&stub.url, "smoke-test.js", &["LOCKS=safe", &link]).await.assert_exit_code(0);
    assert_eq!(run.report["products_url"], "http://127.0.0.1:8081/products");
}

#[tokio::test]
#[ignore = "slow"]
async fn first_lines_answer_the_question_in_the_units_of_the_table() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let expiry = ["LOCKS=watchdog", "TTL=2s", "DELAY=4s", "VUS=2"];
    for (script, variables, verdict) in [
        (
            "smoke-test.js",
            &["LOCKS=safe,atomic", "STOCK=5"][..],
            "PASS: 2 strategies sold one unit",
        ),
        ("deadlock-test.js", &["PAIRS=1", "TTL=20s"], "PASS: no deadlock; 1 of 2 carts sold"),
        ("ttl-violation-test.js", &expiry, "PASS: none oversold; `watchdog` had no TTL violation"),
    ] {
        k6(&server.url, script, variables).await.assert_verdict(verdict);
    }
}
