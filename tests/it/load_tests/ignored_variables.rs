//! A variable that the user set is used, or a note names it.

use serde_json::Value;

use crate::support::{k6::k6, locklab_server::Server};

/// The notes of a smoke test about its variables, and its settings.
async fn smoke(server: &Server, variables: &str) -> (String, Value) {
    let run = k6(&server.url, "smoke-test.js", &Vec::from_iter(variables.split(' '))).await;
    let mut run = run.assert_exit_code(0);
    let warnings = run
        .text
        .lines()
        .filter(|it| it.ends_with("source=console"))
        .filter_map(|it| it.split_once("level=warning msg=\""));
    let notes = Vec::from_iter(warnings.filter_map(|(_, it)| Some(it.split_once('"')?.0)));
    (notes.join("\n"), run.report["settings"][0].take())
}

#[tokio::test]
async fn other_names_and_near_misses_are_named() {
    let server = Server::start(&[]);
    let strays = "WORK=9ms LATENCY=2ms P99=5 MINSOLD=9% retry=fixed TLL=1s SUMMARYHTML=a";
    let shell = "BASH=/bin/bash DATE=today HOME=/tmp LANG=C PORT=1 USER=ann";
    let (notes, _) = smoke(&server, &format!("LOCK=Safe {strays} {shell}")).await;
    let ignored = "LATENCY, MINSOLD, P99, SUMMARYHTML, TLL, WORK, retry.\n";
    assert!(notes.contains(&format!("does not use them: {ignored}")), "{notes}");
    assert!(notes.contains("Instead of WORK, set DELAY."), "{notes}");
    assert!(!notes.contains("MIN_SOLD"), "a smoke test has no use for it: {notes}");
}

#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn retry_settings_are_used_or_named() {
    let server = Server::start(&[]);
    for (variables, note, setting, value) in [
        ("LOCK=safe WAIT=3s", "them: WAIT.\nNo purchase retries", "wait_ms", 3_000),
        ("LOCK=queue WAIT=3s", "", "wait_ms", 3_000),
        ("LOCK=atomic RETRY=fixed TTL=1s", "them: RETRY, TTL.", "ttl_ms", 1_000),
        ("LOCK=safe RETRY=Fixed BASE=4s", "", "cap_ms", 4_000),
        ("LOCK=safe RETRY=fixed BASE=4s CAP=1s", "CAP is below the base of 4s", "cap_ms", 1_000),
        ("LOCK=safe RETRY=fixed WAIT=3s MAX_RETRIES=0", "", "max_retries", 0),
        ("LOCK=safe RETRY=fixed MAX_RETRIES=often", "must be a whole number", "max_retries", 15),
    ] {
        let (notes, settings) = smoke(&server, variables).await;
        assert!(
            notes.contains(note) && notes.is_empty() == note.is_empty(),
            "{variables}: {notes}"
        );
        assert_eq!(settings[setting], value, "{variables}");
    }
}
