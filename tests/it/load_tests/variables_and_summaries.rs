//! Inputs and outputs of the k6 scripts: variables, unsuitable servers, run ids and summary files.

use std::fs;

use futures_util::future::join_all;
use locklab_shop::strategy::table::STRATEGIES;
use roxmltree::{Document, ParsingOptions};
use serde_json::{Value, json};

use crate::{
    load_tests::{load_balancer::Relay, stub_servers},
    support::{
        k6::{ABORTED, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, k6, world},
        locklab_server::Server,
    },
};

/// Refused before the first request, so that no server is needed.
#[tokio::test]
#[ignore = "slow"]
async fn bad_variables_are_rejected() {
    for (script, variable, valid) in [
        ("oversell-test.js", "VUS=many", "a whole number from 2 to 10000"),
        ("oversell-test.js", "VUS=1", "a whole number from 2 to 10000"),
        ("oversell-test.js", "DELAY=fast", "a duration such as 250us, 5ms or 2s"),
        ("oversell-test.js", "BASE_URL=localhost", "an http(s) address"),
        ("oversell-test.js", "GRAFANA_URL=javascript:alert(1)", "an http(s) address"),
        ("oversell-test.js", "LINK_URL=http://127.0.0.1:8080-8089", "an http(s) address"),
        ("oversell-test.js", "RUN_ID=a b", "1 to 64 of the characters A-Z a-z 0-9 _ . -"),
        ("oversell-test.js", "START_AT=soon", "a Unix time"),
        ("setup.js", "PRODUCT=a b", "1 to 60 of the characters A-Z a-z 0-9 _ . -"),
        ("smoke-test.js", "LOCKS=safe,safee", "a comma-separated list of none,mutex,naive,safe"),
        // Buyers who come one by one meet nobody.
        ("strategy-comparison-test.js", "RATE=2", "a whole number from 3 to 10000"),
        ("strategy-comparison-test.js", "RETRY=often", "one of: none fixed exponential"),
        ("retry-comparison-test.js", "POLICIES=fifo,fifo", "without duplicates"),
        ("ttl-violation-test.js", "DELAY=300ms", "at least twice TTL"),
        ("deadlock-test.js", "ORDER=random", "one of: sorted given"),
        ("crash-test.js", "TTL=forever", "a duration such as 5ms or 2s"),
        ("failover-test.js", "DURATION=11m", "DURATION must be at most 10m"),
        ("high-load-test.js", "DURATION=0s", "a duration such as 30s or 5m"),
        ("breakpoint-test.js", "MAX_RATE=1", "a whole number from 2 to"),
        ("spike-test.js", "SPIKE_RATE=-1", "a whole number from 1 to"),
        ("soak-test.js", "GROWTH_MB=0", "a whole number from 1 to"),
    ] {
        let run = k6("http://127.0.0.1:1", script, &[variable]).await;
        run.ended_with(SCRIPT_EXCEPTION).says(valid);
    }
}

#[tokio::test]
async fn unsuitable_server_is_reported() {
    let server = Server::start(&[]);
    for (script, variables, words) in [
        ("oversell-test.js", &["LOCK=safee"][..], "LOCK must be one of: none mutex naive safe"),
        ("crash-test.js", &["STEP=lunch"], "fault"),
        ("deadlock-test.js", &["LOCK=queue"], "sells one product at a time"),
        ("ttl-violation-test.js", &["LOCKS=atomic"], "has no lease that could expire"),
    ] {
        k6(&server.url, script, variables).await.ended_with(ABORTED).says(words);
    }
    let nobody = k6("http://127.0.0.1:1", "smoke-test.js", &[]).await;
    nobody.ended_with(ABORTED).says("no response from http://127.0.0.1:1");
}

#[tokio::test]
#[ignore = "slow"]
async fn strategy_mismatch_with_the_server_is_reported() {
    let known: Vec<(&str, bool)> =
        STRATEGIES.iter().map(|strategy| (strategy.name, true)).collect();
    let fewer = stub_servers::answering(world(&known[1..])).await;
    let run = k6(&fewer, "strategy-comparison-test.js", &[]).await.ended_with(ABORTED);
    run.says(&format!("this server has no strategy {}", known[0].0));
    let more =
        stub_servers::answering(world(&[&known[..], &[("lease-by-mail", true)]].concat())).await;
    let run = k6(&more, "smoke-test.js", &[]).await.ended_with(ABORTED);
    run.says("strategies that the scripts do not know: lease-by-mail");
    // Who names strategies wants these and no others.
    for named in ["LOCKS=safe", "LOCK=safe"] {
        let run = k6(&more, "smoke-test.js", &[named]).await.ended_with(0);
        assert_eq!(run.column("lock"), ["safe"], "{named}: {}", run.text);
    }
}

/// A strategy that is not available is left out and named, and nothing is said of what it did.
#[tokio::test]
async fn unavailable_strategies_are_skipped() {
    let mut known: Vec<(&str, bool)> =
        STRATEGIES.iter().map(|strategy| (strategy.name, true)).collect();
    known[0].1 = false;
    let url = stub_servers::answering(world(&known)).await;
    let run = k6(&url, "smoke-test.js", &["SUMMARY_HTML={folder}/it.html"]).await.ended_with(0);
    let run = run.says(&format!("{} was skipped (not available): <no> node", known[0].0));
    let left_out = &run.report["rows"][0];
    assert_eq!((&left_out["purchases"], &left_out["ledger"]), (&json!(0), &json!(null)));
    let page = fs::read_to_string(run.folder.path().join("it.html")).unwrap();
    assert!(page.contains("&lt;no&gt; node") && !page.contains("<no>"), "{page}");
    let none: Vec<(&str, bool)> = known.iter().map(|(name, _)| (*name, false)).collect();
    let url = stub_servers::answering(world(&none)).await;
    let run = k6(&url, "smoke-test.js", &[]).await.ended_with(ABORTED);
    run.says("none of these strategies is available");
}

/// Nobody knows whether the memory of a server stays flat that does not say how much it has.
#[tokio::test]
async fn a_soak_test_needs_the_metrics_of_the_server() {
    let url = stub_servers::answering(world(&[("safe", true)])).await;
    let run = k6(&url, "soak-test.js", &["DURATION=3s"]).await.ended_with(ABORTED);
    run.says("process_resident_memory_bytes, process_open_fds: not in /metrics");
}

/// An experiment about leases that end during the work has failed if none ended, or if one did that
/// is renewed, or if no late write was refused, even if everything was sold as it should be.
#[tokio::test]
async fn unexpected_lease_outcomes_are_reported() {
    let refused = "purchases{lock:fenced,outcome:fenced}";
    for (lock, has_ended, crossed) in [
        ("fenced", false, &[refused, "ttl_violations{lock:fenced}"][..]),
        // Its lease has ended, and nobody was there to make use of it.
        ("fenced", true, &[refused]),
        ("watchdog", true, &["ttl_violations{lock:watchdog}"]),
    ] {
        let mut answer = world(&[(lock, true)]);
        answer["strategies"][0]["steps"] = json!(["acquire"]);
        answer["ttl_violated"] = json!(has_ended);
        let url = stub_servers::answering(answer).await;
        let run = k6(&url, "ttl-violation-test.js", &[&format!("LOCKS={lock}")]).await;
        run.crosses_only(crossed);
    }
}

/// The tags of every sample that k6 wrote down.
fn samples(text: &str) -> Vec<Value> {
    let lines = text.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    lines.filter(|line| line["type"] == "Point").collect()
}

/// A run has one id, which is on every sample, in every request, and in the report: the one that
/// was given, or made up, or that of k6's own flag, which wins.
#[tokio::test]
async fn every_run_has_an_id() {
    let server = Server::start(&[]);
    let cases = [
        (&["RUN_ID=spring.sale_1-a"][..], Some("spring.sale_1-a")),
        (&[], None),
        (&["RUN_ID=lost", "--tag=testid=won"], Some("won")),
        (&["RUN_ID=kept", "--tag=other=tag"], Some("kept")),
    ];
    join_all(cases.map(async |(arguments, id)| {
        let relay = Relay::start(&[&server.url]).await;
        let more = ["VUS=3", "--out=json={folder}/samples.json"];
        let run =
            k6(&relay.url, "oversell-test.js", &[&more, arguments].concat()).await.ended_with(0);
        let run_id = run.report["run_id"].as_str().unwrap();
        assert!(id.is_none_or(|id| id == run_id), "{run_id}, not {id:?}");
        // Of a run whose samples Prometheus does not get, the overview knows.
        let link = "http://127.0.0.1:3000/d/locklab-overview?var-lock=safe&from=";
        let opened = run.report["grafana_url"].as_str().unwrap();
        let (from, to) = opened.strip_prefix(link).unwrap().split_once("&to=").unwrap();
        // Prometheus sees the end of a run some seconds after it.
        let shown = to.parse::<f64>().unwrap() - from.parse::<f64>().unwrap();
        assert!(shown >= run.report["duration_ms"].as_f64().unwrap() + 20_000.0, "{opened}");
        let heard = relay.heard();
        let requests = heard.matches(" HTTP/1.1\r\n").count();
        assert!(requests > 3, "{heard}");
        let with_id = heard.matches(&format!("X-Run-Id: {run_id}\r\n")).count();
        assert_eq!(with_id, requests, "{run_id}: {heard}");
        let text = fs::read_to_string(run.folder.path().join("samples.json")).unwrap();
        let purchases: Vec<Value> =
            samples(&text).into_iter().filter(|it| it["metric"] == "purchases").collect();
        assert_eq!(purchases.len(), 3);
        for sample in purchases {
            let tags = &sample["data"]["tags"];
            assert_eq!(tags["testid"], run_id, "{sample}");
            assert_eq!(
                (&tags["lock"], &tags["retry"]),
                (&json!("safe"), &json!("none")),
                "{sample}"
            );
            assert!(tags["outcome"].is_string(), "{sample}");
        }
        let product = run.report["products_url"].as_str().unwrap().to_owned();
        run.says(link).says(&product);
        // The relay has gone with its run; the server has not.
        let page = server.get(product.strip_prefix(&relay.url).unwrap()).await;
        assert!(page.text.contains("no oversell"), "{}", page.text);
    }))
    .await;
    let bad = k6(&server.url, "oversell-test.js", &["--tag=testid=a b"]).await;
    bad.ended_with(SCRIPT_EXCEPTION).says("the tag testid must be");
}

#[tokio::test]
#[ignore = "slow"]
async fn summaries_are_written_to_files() {
    let server = Server::start(&[]);
    let files = ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml"];
    // So long that buyers meet, even if k6 is kept from sending the second purchase for a while.
    let race = [&files[..], &["LOCK=none", "DELAY=3s"]].concat();
    let run = k6(&server.url, "oversell-test.js", &race).await.ended_with(THRESHOLD_CROSSED);
    let read = |name: &str| fs::read_to_string(run.folder.path().join(name)).unwrap();
    let (thresholds, crossed) = (&run.report["thresholds"], run.crossed());

    let xml = read("it.xml");
    let junit = Document::parse(&xml).unwrap();
    let named = |name: &'static str| junit.descendants().filter(move |it| it.has_tag_name(name));
    let cases: Vec<_> = named("testcase").collect();
    assert_eq!(cases.len(), thresholds.as_array().unwrap().len());
    assert_eq!(named("failure").count(), crossed.len());
    let suite = named("testsuite").next().unwrap();
    assert_eq!(suite.attribute("failures"), Some(&*crossed.len().to_string()));
    let link = named("property").find(|it| it.attribute("name") == Some("grafana_url")).unwrap();
    assert_eq!(link.attribute("value"), run.report["grafana_url"].as_str());

    // Well-formed as XML is more than HTML demands, and nothing is fetched from anywhere.
    let html = read("it.html");
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    let page = Document::parse_with_options(&html, options).unwrap();
    let is_there = |name: &'static str| page.descendants().any(|it| it.has_tag_name(name));
    assert!(is_there("table") && !is_there("script") && !is_there("link"), "{html}");
    let address = page.descendants().find_map(|it| it.attribute("href")).unwrap();
    assert_eq!(Some(address), run.report["grafana_url"].as_str());
    let cells: Vec<_> = page.descendants().filter(|it| it.has_tag_name("td")).collect();
    let oversold = cells.iter().position(|it| it.text() == Some("units oversold")).unwrap();
    let shown = cells[oversold + 1].text().unwrap();
    assert_eq!(shown, run.report["ledger"]["oversold"].to_string());
}

/// A run that was cut short has measured nothing, and every file says so, whatever it was told.
#[tokio::test]
async fn aborted_run_reports_no_results() {
    let server = Server::start(&[]);
    let files =
        ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml", "LOCK=<b title='\"&'>"];
    let run = k6(&server.url, "oversell-test.js", &files).await.ended_with(ABORTED);
    assert_eq!(run.report["ledger"], Value::Null);
    assert_eq!(run.report["latency_ms"], Value::Null);
    let xml = fs::read_to_string(run.folder.path().join("it.xml")).unwrap();
    let junit = Document::parse(&xml).unwrap();
    assert_eq!(junit.descendants().filter(|it| it.has_tag_name("error")).count(), 1);
    let suite = junit.descendants().find(|it| it.has_tag_name("testsuite")).unwrap();
    assert!(suite.attribute("name").unwrap().ends_with("lock=<b title='\"&'>"), "{xml}");
    let html = fs::read_to_string(run.folder.path().join("it.html")).unwrap();
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    let page = Document::parse_with_options(&html, options).unwrap();
    assert!(!page.descendants().any(|it| it.has_tag_name("b")), "{html}");
    assert!(html.contains("FAIL: nothing was measured"), "{html}");
}
