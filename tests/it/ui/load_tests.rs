//! How `/live` marks the runs of k6, in a real browser.

use crate::support::{browser::Browser, k6::k6, locklab_server::Server};

/// The README's three commands, back to back.
#[tokio::test]
#[ignore = "slow"]
async fn each_run_and_phase_has_one_marker_with_its_name() {
    // It comes first, so that k6 runs on the core that it reserves.
    let browser = Browser::start().await;
    let server = Server::start(&["--servers=3"]);
    k6(&server.url, "oversell-test.js", &[]).await;
    // The delay outlasts a stall, so that all buyers overlap.
    let unlocked = k6(&server.url, "oversell-test.js", &["LOCK=none", "DELAY=4s"]).await;
    k6(&server.url, "demo.js", &[]).await;
    browser.open(&format!("{}/live", server.url)).await;
    browser.wait_for_text("fencing with", true).await;
    let mut runs = browser.texts(".happened li").await;
    runs.retain(|event| event.contains(" with lock="));
    runs.sort();
    let phases =
        ["no_lock", "contention", "fixed_retries", "jittered_retries", "expiry", "fencing"];
    let names = ["oversell-test"; 2].into_iter().chain(phases);
    assert_eq!(runs.len(), 8, "{runs:#?}");
    for ((run, name), marker) in runs.iter().zip(names).zip('A'..) {
        assert!(run.starts_with(marker) && run.contains(name), "{marker} {name}: {runs:#?}");
    }
    let id = unlocked.report["run_id"].as_str().unwrap();
    assert!(runs[1].contains(&format!("{id} with lock=none: 50 sold, 49 oversold")), "{runs:#?}");
    let labels = browser.texts(".charts svg text").await;
    assert!(('A'..='H').all(|marker| labels.contains(&marker.to_string())), "{labels:?}");
}
