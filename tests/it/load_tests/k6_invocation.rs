//! The scripts with k6's own flags and variables, and against servers with high latency, a reverse
//! proxy or an admin token.

use std::{collections::BTreeSet, fs};

use serde_json::{Value, json};
use tokio::net::TcpListener;

use crate::{
    load_tests::stub_servers::Stub,
    support::{
        cpu_budget::{Share, reserve},
        k6::{
            ABORTED, Running, SCRIPT_EXCEPTION, SHELL, THRESHOLD_CROSSED, answer, interrupt, k6,
            oversold, stub_response,
        },
        locklab_server::Server,
        polling::until,
        port::Port,
        proxy::Proxy,
    },
};

/// The shortest run of `high-load-test.js`, without latency limits.
const BRIEF_LOAD: [&str; 5] =
    ["DURATION=1s", "RATE=5", "P95_MS=60000", "P99_MS=60000", "ARRIVALS=even"];

/// All scripts share the client and the summary that these variables affect.
#[tokio::test]
#[ignore = "slow"]
async fn k6_environment_variables_change_nothing() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let run = k6(&server.url, "oversell-test.js", &[SHELL, &["VUS=20", "TTL=60s"]].concat()).await;
    let run = run.assert_exit_code(0).assert_verdict("PASS: ");
    let run = run.assert_output("Not available because of --summary-trend-stats");
    assert!(!run.text.contains("NaN"), "{}", run.text);
    assert_eq!(run.report["latency_ms"]["p95"], Value::Null);
    assert!(run.report["start_spread_ms"].is_number(), "{}", run.report);
    // K6_THROW does not replace the script's own message.
    let unreachable =
        k6("http://127.0.0.1:1", "smoke-test.js", SHELL).await.assert_exit_code(ABORTED);
    unreachable.assert_output("no response from http://127.0.0.1:1");
}

/// What would replace the experiment ends it, instead of a summary that is not true.
#[tokio::test]
#[ignore = "slow"]
async fn overriding_the_scenario_is_rejected() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    for (script, option, words) in [
        ("oversell-test.js", "--iterations=1", "ABORTED: a race needs at least 2 clients"),
        ("deadlock-test.js", "K6_DURATION=1s", "Set its load with -e PAIRS=…\n"),
        ("smoke-test.js", "K6_STAGES=1s:5", "ABORTED: this script has its own scenarios"),
        ("soak-test.js", "K6_THRESHOLDS=iterations:count>1", "K6_THRESHOLDS replaces"),
    ] {
        k6(&server.url, script, &[option]).await.assert_exit_code(ABORTED).assert_output(words);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn run_without_a_verdict_does_not_pass() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&oversold()).await;
    let files = ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml"];
    let no_thresholds = [&["--no-thresholds", "VUS=2"], &files[..]].concat();
    let run = k6(&stub.url, "oversell-test.js", &no_thresholds)
        .await
        .assert_exit_code(0)
        .assert_output("NOT JUDGED");
    assert_eq!(run.report["ledger"]["oversold"], 1, "{}", run.text);
    assert_eq!(run.report["outcomes"]["error"], 0, "{}", run.text);
    assert_eq!(run.report["crossed_thresholds"], Value::Null);
    for (file, words) in [("it.html", "NOT JUDGED"), ("it.xml", "<error message=\"NOT JUDGED")] {
        let text = fs::read_to_string(run.folder.path().join(file)).unwrap();
        assert!(text.contains(words), "{text}");
    }
    let ramp = ["--no-thresholds", "MAX_RATE=20", "DURATION=1s", "PRODUCTS=1"];
    let run = k6(&stub.url, "breakpoint-test.js", &ramp).await.assert_exit_code(0);
    assert_eq!(run.report["broke"], Value::Null, "{}", run.text);
}

/// Only the store of the selected strategy has to be up.
#[tokio::test]
#[ignore = "slow"]
async fn outage_of_an_unused_store_is_ignored() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--mysql-url", "mysql://root@127.0.0.1:1/locklab"]);
    server.wait_until_unavailable("mysql-row").await;
    let run = k6(&server.url, "smoke-test.js", &["TTL=30s"]).await;
    run.assert_exit_code(0).assert_output("mysql-row was skipped");
}

#[tokio::test]
async fn a_named_strategy_is_never_skipped() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&stub_response(&[("safe", true), ("etcd", false)])).await;
    for script in ["smoke-test.js", "strategy-comparison-test.js"] {
        let run = k6(&stub.url, script, &["LOCKS=safe,etcd", "RATE=3"]).await;
        run.assert_exit_code(ABORTED).assert_output("not available on this server: etcd (<no>");
    }
    assert!(stub.purchases().is_empty());
}

/// Without purchases there is no latency, check or ledger to find fault with.
#[tokio::test]
#[ignore = "slow"]
async fn run_without_purchases_fails() {
    /// The second of two load generators, which takes the second purchase: there is none before the
    /// end of the one run, and it is too late for the first phase of the other.
    const SECOND: [&str; 4] =
        ["--execution-segment=1/2:1", "ARRIVALS=even", "DURATION=1s", "PRODUCTS=1"];
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    let ramp = [&SECOND[..], &["MAX_RATE=2"]].concat();
    let flat = [&SECOND[..], &["RATE=1", "SPIKE_RATE=2"]].concat();
    let (breakpoint, spike) = tokio::join!(
        k6(&stub.url, "breakpoint-test.js", &ramp),
        k6(&stub.url, "spike-test.js", &flat)
    );
    breakpoint.assert_crossed("purchases");
    spike.assert_crossed("purchases{phase:before}");
}

/// If nothing is sold, every purchase is still decided, and every ledger is correct.
#[tokio::test]
#[ignore = "slow"]
async fn run_without_sales_fails() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    response["outcome"] = json!("busy");
    response["sold"] = json!(0);
    let stub = Stub::start(&response).await;
    let load = [&BRIEF_LOAD[..], &["PRODUCTS=1"]].concat();
    k6(&stub.url, "high-load-test.js", &load)
        .await
        .assert_crossed_only(&["sold_share", "units_sold"]);
    let comparison = ["LOCKS=safe", "DURATION=1s", "RATE=3", "WAIT=4s"];
    let run = k6(&stub.url, "strategy-comparison-test.js", &comparison).await;
    run.assert_crossed_only(&["promise_kept{lock:safe}"]);
}

/// A ledger that cannot be read ends the one iteration, which k6 counts all the same.
#[tokio::test]
async fn aborted_smoke_test_fails() {
    let _cpu = reserve(Share::Core).await;
    let mut response = answer();
    response.as_object_mut().unwrap().remove("lost_updates");
    let stub = Stub::start(&response).await;
    k6(&stub.url, "smoke-test.js", &["LOCKS=safe"])
        .await
        .assert_crossed_only(&["exceptions", "judged"]);
}

/// One buyer never got to its end: nothing that was counted is wrong, but there was no such race.
#[tokio::test]
#[ignore = "slow"]
async fn race_with_unfinished_clients_fails() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    // Of a product that other machines may buy too, no ledger is judged here.
    server.reset("sale", 1).await;
    let race = ["PRODUCT=sale", "VUS=3", "DELAY=60s", "TTL=600s"];
    let run = Running::start(&server.url, "oversell-test.js", &race);
    let busy = "locklab_purchases_total{lock=\"safe\",outcome=\"busy\"}";
    until("only the winner is at work", async || server.metric(busy).await == 2.0).await;
    interrupt(&run);
    let run = run.wait().await.assert_exit_code(105);
    assert_eq!(run.crossed(), ["vus_done"], "{}", run.text);
}

/// Each audit takes several round trips, and the server would reject those that queue behind others.
#[tokio::test]
#[ignore = "slow"]
async fn audits_every_product_of_a_distant_store() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--latency=120ms"]);
    let many = [&BRIEF_LOAD[..], &["PRODUCTS=51", "TTL=60s"]].concat();
    let run = k6(&server.url, "high-load-test.js", &many).await.assert_exit_code(0);
    assert_eq!(run.report["ledger"]["audits_ok"], 51, "{}", run.text);
}

#[tokio::test]
async fn missing_or_wrong_admin_token_is_reported() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&["--admin-token", "sesame"]);
    for (variables, words) in [
        (&["VUS=2"][..], "set ADMIN_TOKEN"),
        (&["VUS=2", "ADMIN_TOKEN=simsim"], "ADMIN_TOKEN does not match"),
    ] {
        k6(&server.url, "oversell-test.js", variables)
            .await
            .assert_exit_code(ABORTED)
            .assert_output(words);
    }
}

#[tokio::test]
async fn links_name_the_product() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    let run = k6(&stub.url, "verdict.js", &["PRODUCT=sale"]).await.assert_exit_code(0);
    run.assert_output("/products/sale?lock=safe");
    // Clients remove this name from a path.
    let server = Server::start(&[]);
    k6(&server.url, "setup.js", &["PRODUCT=.."]).await.assert_exit_code(0);
    let run = k6(&server.url, "verdict.js", &["PRODUCT=.."]).await;
    run.assert_crossed_only(&["units_sold"]).assert_output("/products?product=..&lock=safe");
}

/// A proxy may add a path and basic authentication. The password is never printed.
#[tokio::test]
#[ignore = "slow"]
async fn works_behind_a_proxy() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    let url = stub.url.replace("//", "//joe:secret@") + "/shop//";
    let run = k6(&url, "smoke-test.js", &["LOCKS=safe"]).await.assert_exit_code(0);
    let requests = stub.requests();
    let purchase = requests.iter().find(|it| it.path == "/shop/purchase").expect("a purchase");
    assert!(purchase.headers["authorization"].as_bytes().starts_with(b"Basic "), "{purchase:?}");
    assert_eq!(run.report["base_url"], format!("{}/shop", stub.url));
    assert!(!run.text.contains("secret"), "{}", run.text);
    let run = k6("http://joe:secret@127.0.0.1:1", "smoke-test.js", &["LOCKS=safe"]).await;
    let run = run.assert_exit_code(ABORTED).assert_output("no response from http://127.0.0.1:1");
    assert!(!run.text.contains("secret"), "{}", run.text);
}

/// Provokes the exit codes in the README, and those that it leaves to k6.
#[tokio::test]
#[ignore = "slow"]
async fn exit_codes_match_the_readme() {
    let _cpu = reserve(Share::Core).await;
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../load-tests/README.md");
    let readme = fs::read_to_string(path).unwrap();
    let (_, table) = readme.split_once("| code | meaning |\n|---|---|\n").unwrap();
    let rows = table.lines().map_while(|line| line.strip_prefix("| ")?.split(" | ").next());
    let documented: BTreeSet<i32> =
        rows.flat_map(|codes| codes.split(", ")).map(|code| code.parse().unwrap()).collect();

    let stub = Stub::start(&answer()).await;
    let no_audit = Proxy::start(&stub.url).await;
    no_audit.hold_at("GET /audit");
    let no_audit_url = format!("http://{}", no_audit.address);
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let silent_url = format!("http://{}", silent.local_addr().unwrap());
    let exits = async |code: i32, url: &str, option: &str| {
        k6(url, "oversell-test.js", &["VUS=2", option]).await.assert_exit_code(code)
    };
    let others = async {
        let taken = stub.url.replace("http://", "--address=");
        let unread = exits(THRESHOLD_CROSSED, &stub.url, "--no-teardown").await;
        unread.assert_output("FAIL: the ledger was not read\n");
        for (code, option) in [
            (0, "LOCK=safe"),
            (104, "K6_VUS=many"),
            (106, &taken),
            (SCRIPT_EXCEPTION, "STOCK=many"),
            (ABORTED, "LOCK=safee"),
            (255, "--out=nowhere"),
        ] {
            exits(code, &stub.url, option).await;
        }
        for code in [103, 105] {
            stop_with(code).await;
        }
    };
    // These two only wait. Their timeouts include loading the script, during which k6 would exit
    // with 255.
    tokio::join!(
        exits(100, &silent_url, "K6_SETUP_TIMEOUT=8s"),
        exits(101, &no_audit_url, "K6_TEARDOWN_TIMEOUT=8s"),
        others
    );
    assert_eq!(documented, [0, THRESHOLD_CROSSED, SCRIPT_EXCEPTION, ABORTED].into());
}

/// Stops a run by Ctrl+C (105), or through k6's REST API (103).
async fn stop_with(code: i32) {
    let stub = Stub::start(&answer()).await;
    let port = Port::take();
    let control = format!("127.0.0.1:{}", port.number());
    let load = [&format!("--address={control}"), "DURATION=10m", "RATE=5", "PRODUCTS=1"];
    let run = Running::start(&stub.url, "high-load-test.js", &load);
    let run = run.reaches(stub.first_purchase()).await;
    if code == 105 {
        interrupt(&run);
    } else {
        let stop = json!({"data": {"type": "status", "attributes": {"stopped": true}}});
        let request = reqwest::Client::new().patch(format!("http://{control}/v1/status"));
        // k6 may exit before it responds. The exit code shows whether the request arrived.
        request.json(&stop).send().await.ok();
    }
    let run = run.wait().await.assert_exit_code(code);
    assert!(!run.text.contains("PASS"), "{}", run.text);
}
