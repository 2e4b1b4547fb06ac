//! The scripts with k6's own flags and variables, and against servers with high latency, a reverse
//! proxy or an admin token.

use std::{collections::BTreeSet, fs, time::Duration};

use futures_util::{StreamExt, future::join_all, stream};
use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::{
    load_tests::{load_balancer::Relay, stub_servers},
    support::{
        k6::{
            ABORTED, PATIENT, Run, Running, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, interrupt, k6,
            world,
        },
        locklab_server::{Server, until},
        proxy::{Port, Proxy},
    },
};

/// What a shell may set for every script that runs in it.
const SHELL: &[&str] = &[
    "K6_DISCARD_RESPONSE_BODIES=true",
    "K6_THROW=true",
    "K6_SUMMARY_TREND_STATS=avg",
    "K6_SYSTEM_TAGS=status",
    "K6_NO_CONNECTION_REUSE=true",
    "K6_BATCH=1",
];

/// Each script, in a form that is short and passes on a busy machine: if k6 stands still for two
/// seconds, there are still purchases in every phase, and the last ones are not broken off. Those
/// that take long come first, so that none of them is left at the end.
const SCRIPTS: &[(&str, &[&str])] = &[
    ("spike-test.js", &["DURATION=4s", "RATE=5", "SPIKE_RATE=20", "VUS=90", "P95_MS=30000"]),
    ("ttl-violation-test.js", &["LOCKS=fenced", "VUS=3", "DELAY=8s"]),
    ("crash-test.js", &["TTL=4s", "SLACK=30s", "RATE=10", "VUS=40", "CRASHES=1"]),
    ("soak-test.js", &["DURATION=15s", "RATE=4", "VUS=40", "GROWTH_MB=1000", "GROWTH_FDS=10000"]),
    ("high-load-test.js", &["DURATION=4s", "RATE=20", "VUS=50", "P95_MS=30000", "P99_MS=30000"]),
    ("breakpoint-test.js", &["MAX_RATE=20", "DURATION=4s", "VUS=50", "SLOW_MS=60000"]),
    ("strategy-comparison-test.js", &["LOCKS=safe", "RATE=20", "DURATION=1s", "WAIT=2s"]),
    ("retry-comparison-test.js", &["POLICIES=jitter", "RATE=10", "DURATION=1s", "WAIT=2s"]),
    ("deadlock-test.js", &["PAIRS=1", "TTL=15s"]),
    ("oversell-test.js", &[]),
    ("smoke-test.js", &["LOCKS=safe,atomic"]),
];

#[tokio::test]
#[ignore = "slow"]
async fn k6_environment_variables_change_nothing() {
    let server = Server::start(PATIENT);
    let runs = SCRIPTS.iter().map(async |(script, short)| {
        let run = k6(&server.url, script, &[SHELL, short].concat()).await.ended_with(0);
        let run = run.begins_with("PASS: ").says("Not available because of --summary-trend-stats");
        assert!(!run.text.contains("NaN"), "{}", run.text);
        let link = run.report["products_url"].as_str().unwrap();
        assert!(reqwest::get(link).await.unwrap().status().is_success(), "{script}: {link}");
        (*script, run)
    });
    let runs: Vec<(&str, Run)> = stream::iter(runs).buffer_unordered(6).collect().await;
    let report = |name| &runs.iter().find(|(script, _)| *script == name).unwrap().1.report;
    let oversell = report("oversell-test.js");
    assert_eq!(oversell["latency_ms"]["p95"], Value::Null);
    assert!(oversell["start_spread_ms"].is_number(), "{oversell}");
    assert!(report("retry-comparison-test.js")["rows"][0]["fairness"].as_f64() > Some(0.0));
    // No error of k6's own hides who is missing.
    let nobody = k6("http://127.0.0.1:1", "smoke-test.js", SHELL).await.ended_with(ABORTED);
    nobody.says("no response from http://127.0.0.1:1");
}

/// What would replace the experiment ends it, instead of a summary that is not true.
#[tokio::test]
#[ignore = "slow"]
async fn overriding_the_scenario_is_rejected() {
    let server = Server::start(PATIENT);
    for (script, option, words) in [
        ("oversell-test.js", "--iterations=5", "Use -e with VUS, RATE or DURATION"),
        ("crash-test.js", "K6_DURATION=1s", "Use -e with VUS, RATE or DURATION"),
        ("smoke-test.js", "K6_STAGES=1s:5", "Use -e with VUS, RATE or DURATION"),
        ("soak-test.js", "K6_THRESHOLDS=iterations:count>1", "K6_THRESHOLDS replaces"),
    ] {
        k6(&server.url, script, &[option]).await.ended_with(ABORTED).says(words);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn run_without_a_verdict_does_not_pass() {
    let server = Server::start(PATIENT);
    let files = ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml"];
    // So long that buyers meet, even if k6 is kept from sending the second purchase for a while.
    let unjudged = [&["--no-thresholds", "LOCK=none", "DELAY=3s"], &files[..]].concat();
    let short = ["--no-thresholds", "MAX_RATE=20", "DURATION=1s"];
    let (run, short) = tokio::join!(
        k6(&server.url, "oversell-test.js", &unjudged),
        k6(&server.url, "breakpoint-test.js", &short)
    );
    let run = run.ended_with(0).says("NOT JUDGED");
    assert!(run.report["ledger"]["oversold"].as_u64() > Some(0), "{}", run.text);
    assert_eq!(run.report["outcomes"]["error"], 0, "{}", run.text);
    assert_eq!(run.report["crossed_thresholds"], Value::Null);
    for (file, words) in [("it.html", "NOT JUDGED"), ("it.xml", "<error message=\"NOT JUDGED")] {
        let text = fs::read_to_string(run.folder.path().join(file)).unwrap();
        assert!(text.contains(words), "{text}");
    }
    let run = short.ended_with(0);
    assert_eq!(run.report["broke"], Value::Null, "{}", run.text);
}

/// Only the store that is sold from has to be there.
#[tokio::test]
async fn outage_of_an_unused_store_is_ignored() {
    let nowhere = ["--mysql-url", "mysql://root@127.0.0.1:1/locklab"];
    let server = Server::start(&[PATIENT, &nowhere].concat());
    k6(&server.url, "oversell-test.js", &[]).await.ended_with(0);
    k6(&server.url, "smoke-test.js", &[]).await.ended_with(0).says("mysql-row was skipped");
}

/// Without purchases there is no latency, check or ledger to find fault with.
#[tokio::test]
#[ignore = "slow"]
async fn run_without_purchases_fails() {
    /// The second of two load generators, which takes the second purchase: there is none before the
    /// end of the one run, and it is too late for the first phase of the other.
    const SECOND: &str = "--execution-segment=1/2:1";
    let server = Server::start(PATIENT);
    let (breakpoint, spike) = tokio::join!(
        k6(&server.url, "breakpoint-test.js", &["MAX_RATE=2", "DURATION=1s", SECOND]),
        k6(&server.url, "spike-test.js", &["RATE=1", "SPIKE_RATE=1", "DURATION=1s", SECOND])
    );
    breakpoint.crosses("iterations");
    spike.crosses("purchases{phase:before}");
}

/// Where nobody gets anything, every purchase is decided, and every ledger exact.
#[tokio::test]
#[ignore = "slow"]
async fn run_without_sales_fails() {
    let mut answer = world(&[("safe", true)]);
    answer["outcome"] = json!("busy");
    answer["sold"] = json!(0);
    let url = stub_servers::answering(answer).await;
    let high = ["DURATION=4s", "RATE=20", "VUS=50", "P95_MS=30000", "P99_MS=30000"];
    let comparison = ["LOCKS=safe", "DURATION=1s", "RATE=20", "WAIT=2s"];
    let (high, comparison) = tokio::join!(
        k6(&url, "high-load-test.js", &high),
        k6(&url, "strategy-comparison-test.js", &comparison)
    );
    high.crosses_only(&["units_sold"]);
    comparison.crosses_only(&["promise_kept{lock:safe}"]);
}

/// A ledger that cannot be read ends the one iteration, which k6 counts all the same.
#[tokio::test]
async fn aborted_smoke_test_fails() {
    let mut answer = world(&[("safe", true)]);
    answer.as_object_mut().unwrap().remove("lost_updates");
    let url = stub_servers::answering(answer).await;
    k6(&url, "smoke-test.js", &["LOCKS=safe"]).await.crosses_only(&["exceptions", "judged"]);
}

/// One buyer never got to its end: nothing that was counted is wrong, but there was no such race.
#[tokio::test]
async fn race_with_unfinished_clients_fails() {
    let server = Server::start(PATIENT);
    // Of a product that other machines may buy too, no ledger is judged here.
    server.reset("sale", 1).await;
    let race = ["PRODUCT=sale", "VUS=3", "DELAY=60s", "TTL=600s"];
    let run = Running::start(&server.url, "oversell-test.js", &race);
    let busy = "locklab_purchases_total{lock=\"safe\",outcome=\"busy\"}";
    until("only the winner is at work", async || server.metric(busy).await == 2.0).await;
    interrupt(&run);
    let run = run.ended().await.ended_with(105);
    assert_eq!(run.crossed(), ["vus_done"], "{}", run.text);
}

/// Each answer takes its time: many products are put on sale, and judged, all the same.
#[tokio::test]
#[ignore = "slow"]
async fn works_with_high_network_latency() {
    let server = Server::start(PATIENT);
    let far = Relay::far(&[&server.url], Duration::from_millis(70)).await;
    let many = ["PRODUCTS=200", "DURATION=4s", "RATE=20", "VUS=50", "P95_MS=30000", "P99_MS=30000"];
    let run = k6(&far.url, "high-load-test.js", &many).await.ended_with(0);
    assert_eq!(run.report["ledger"]["audits_ok"], 200, "{}", run.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn works_with_an_admin_token() {
    let server = Server::start(&[PATIENT, &["--admin-token", "sesame"]].concat());
    for (variables, words) in
        [(&[][..], "set ADMIN_TOKEN"), (&["ADMIN_TOKEN=simsim"], "ADMIN_TOKEN does not match")]
    {
        k6(&server.url, "oversell-test.js", variables).await.ended_with(ABORTED).says(words);
    }
    // Its purchases carry a fault, which wants the token as well.
    let pair = ["ADMIN_TOKEN=sesame", "PAIRS=1", "TTL=15s"];
    k6(&server.url, "deadlock-test.js", &pair).await.ended_with(0);
}

/// A proxy may give the server a path, and ask who is there. Nobody is told the password.
#[tokio::test]
async fn works_behind_a_proxy() {
    let anything = stub_servers::answering(world(&[("safe", true)])).await;
    let relay = Relay::start(&[&anything]).await;
    let url = relay.url.replace("//", "//joe:secret@") + "/shop//";
    let run = k6(&url, "smoke-test.js", &["LOCKS=safe"]).await.ended_with(0);
    let heard = relay.heard();
    assert!(heard.contains("POST /shop/purchase HTTP/1.1\r\n"), "{heard}");
    assert!(heard.contains("Authorization: Basic "), "{heard}");
    assert_eq!(run.report["base_url"], format!("{}/shop", relay.url));
    assert!(!run.text.contains("secret"), "{}", run.text);
    let nobody = k6("http://joe:secret@127.0.0.1:1", "smoke-test.js", &[]).await;
    let nobody = nobody.ended_with(ABORTED).says("no response from http://127.0.0.1:1");
    assert!(!nobody.text.contains("secret"), "{}", nobody.text);
}

/// The exit codes in the README: whatever can be made to happen ends with the one that it says.
#[tokio::test]
#[ignore = "slow"]
async fn exit_codes_match_the_readme() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/load-tests/README.md");
    let readme = fs::read_to_string(path).unwrap();
    let (_, table) = readme.split_once("| code | meaning |\n|---|---|\n").unwrap();
    let rows = table.lines().map_while(|line| line.strip_prefix("| ")?.split(" | ").next());
    let told: BTreeSet<i32> =
        rows.flat_map(|codes| codes.split(", ")).map(|code| code.parse().unwrap()).collect();

    let server = Server::start(PATIENT);
    let no_audit = Proxy::start(&server.url).await;
    no_audit.hold_at("GET /audit");
    let no_audit_url = format!("http://{}", no_audit.address);
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let silent = format!("http://{}", silent.local_addr().unwrap());
    let taken = server.url.replace("http://", "--address=");
    let ended = [
        (0, &server.url, "VUS=2"),
        (THRESHOLD_CROSSED, &server.url, "--no-teardown"),
        // These timeouts include loading the script. If one expires during that, k6 exits with 255.
        (100, &silent, "K6_SETUP_TIMEOUT=10s"),
        (101, &no_audit_url, "K6_TEARDOWN_TIMEOUT=10s"),
        (104, &server.url, "K6_VUS=many"),
        (106, &server.url, &taken),
        (SCRIPT_EXCEPTION, &server.url, "VUS=many"),
        (ABORTED, &server.url, "LOCK=safee"),
        (255, &server.url, "--out=nowhere"),
    ];
    let ended = ended.map(async |(code, url, option)| {
        let run = k6(url, "oversell-test.js", &[option]).await.ended_with(code);
        if code == THRESHOLD_CROSSED {
            run.says("FAIL: the ledger was not read\n");
        }
        code
    });
    let stopped = [103, 105].map(async |code| {
        let relay = Relay::start(&[&server.url]).await;
        let kept = Port::take();
        let control = format!("127.0.0.1:{}", kept.number());
        let address = format!("--address={control}");
        let run = Running::start(&relay.url, "high-load-test.js", &[&address, "RATE=20"]);
        until("it buys", async || relay.heard().contains("POST /purchase")).await;
        if code == 105 {
            interrupt(&run);
        } else {
            let stop = json!({"data": {"type": "status", "attributes": {"stopped": true}}});
            let stopping = reqwest::Client::new().patch(format!("http://{control}/v1/status"));
            stopping.json(&stop).send().await.unwrap().error_for_status().unwrap();
        }
        let run = run.ended().await.ended_with(code);
        assert!(!run.text.contains("PASS"), "{}", run.text);
        code
    });
    let (ended, stopped) = tokio::join!(join_all(ended), join_all(stopped));
    // k6 itself breaks only by a defect.
    let seen: BTreeSet<i32> = [ended, stopped, vec![109]].concat().into_iter().collect();
    assert_eq!(told, seen);
}
