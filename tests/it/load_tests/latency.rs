//! `latency-test.js`, and the added latency in the summaries of the other scripts.

use std::fs;

use serde_json::json;

use super::stub_servers::Stub;
use crate::support::{
    cpu_budget::{Share, reserve},
    k6::{ABORTED, THRESHOLD_CROSSED, answer, k6},
    locklab_server::Server,
};

#[tokio::test]
async fn summaries_state_the_latency_and_a_spike() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--latency=1ms"]);
    server.post("/latency?redis=2ms&for=5m").await.with_status(200);
    let variables =
        ["LOCKS=atomic", "SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml"];
    let words = "redis 1ms (2ms in a spike)";
    let run = k6(&server.url, "smoke-test.js", &variables).await.assert_output(words);
    assert_eq!(
        run.report["added_latency"],
        json!([{"backend": "redis", "latency_ms": 1, "spike_ms": 2}])
    );
    for file in ["it.html", "it.xml"] {
        assert!(
            fs::read_to_string(run.folder.path().join(file)).unwrap().contains(words),
            "{file}"
        );
    }
}

#[tokio::test]
async fn lesson_says_how_to_start_the_relays() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let run = k6(&server.url, "latency-test.js", &[]).await;
    run.assert_exit_code(ABORTED).assert_output("make run LATENCY=0");
}

/// The stub accepts the spike, but its purchases show no effect.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn lesson_passes_only_with_the_effects_of_its_spike() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--latency=0"]);
    let mut response = answer();
    response["backends"] = json!([{"name": "redis", "latency_ms": 0}]);
    response["contended"] = json!(false);
    let stub = Stub::start(&response).await;
    let [real, control] = [&server.url, &stub.url].map(|url| k6(url, "latency-test.js", &[]));
    let (real, control) = tokio::join!(real, control);
    real.assert_exit_code(0);
    let control = control.assert_exit_code(THRESHOLD_CROSSED);
    for threshold in ["rate>0.5", "avg>1", "rate>0.1"] {
        assert!(control.text.contains(&format!("✗ '{threshold}'")), "{}", control.text);
    }
}
