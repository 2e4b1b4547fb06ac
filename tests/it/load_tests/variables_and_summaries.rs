//! Inputs and outputs of the k6 scripts: variables, unsuitable servers, run ids and summary files.

use std::{collections::BTreeSet, fs};

use locklab_shop::registry::Definition;
use roxmltree::{Document, ParsingOptions};
use serde_json::{Value, json};

use crate::{
    load_tests::stub_servers::Stub,
    support::{
        cpu_budget::{Share, reserve},
        k6::{ABORTED, SCRIPT_EXCEPTION, THRESHOLD_CROSSED, answer, k6, oversold, stub_response},
        locklab_server::Server,
        repository::{files, read, yaml},
    },
};

/// Refused before the first request, so that no server is needed.
#[tokio::test]
#[ignore = "slow"]
async fn bad_variables_are_rejected() {
    let _cpu = reserve(Share::Core).await;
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
        ("smoke-test.js", "LOCKS=safe,Safe", "a comma-separated list of none,mutex,naive,safe"),
        // Single arrivals never contend.
        ("strategy-comparison-test.js", "RATE=2", "a whole number from 3 to 10000"),
        ("strategy-comparison-test.js", "RETRY=often", "one of: none fixed exponential"),
        ("retry-comparison-test.js", "POLICIES=fifo,fifo", "without duplicates"),
        ("ttl-violation-test.js", "DELAY=300ms", "at least twice TTL"),
        ("deadlock-test.js", "ORDER=random", "one of: sorted given"),
        ("crash-test.js", "TTL=forever", "a duration such as 5ms or 2s"),
        ("failover-test.js", "DURATION=11m", "DURATION must be at most 10m"),
        ("high-load-test.js", "DURATION=0s", "a duration such as 30s or 5m"),
        ("high-load-test.js", "WAIT=500", "WAIT=500 needs a unit"),
        ("high-load-test.js", "DELAY=100", "DELAY=100 needs a unit"),
        ("high-load-test.js", "DURATION=60", "DURATION=60 needs a unit"),
        ("oversell-test.js", "TTL=5000", "TTL=5000 needs a unit"),
        ("crash-test.js", "SLACK=0.5", "SLACK=0.5 needs a unit"),
        ("high-load-test.js", "MAX_RETRIES=5000", "a whole number from 0 to 1000"),
        ("high-load-test.js", "BASE=5ms", "BASE needs a retry policy"),
        ("high-load-test.js", "MISTAKE=wrong-key", "only oversell-test.js makes a MISTAKE"),
        ("spike-test.js", "SPIKE_RATE=50", "SPIKE_RATE must be above RATE"),
        ("high-load-test.js", "ARRIVALS=random", "one of: even poisson"),
        ("high-load-test.js", "MIN_SOLD=0.99", "a percentage up to 100%"),
        ("high-load-test.js", "MIN_SOLD=101%", "a percentage up to 100%"),
        ("breakpoint-test.js", "MAX_RATE=1", "a whole number from 2 to"),
        ("spike-test.js", "SPIKE_RATE=-1", "a whole number from 1 to"),
        ("soak-test.js", "GROWTH_MB=0", "a whole number from 1 to"),
    ] {
        let run = k6("http://127.0.0.1:1", script, &[variable]).await;
        run.assert_exit_code(SCRIPT_EXCEPTION).assert_output(valid);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn ignored_variables_are_reported() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    for (script, variables, ignored) in [
        ("oversell-test.js", &["VUS=2", "RATE=5", "PAIRS=1"][..], "PAIRS, RATE"),
        ("oversell-test.js", &["VUS=2", "PRODUCT=sale", "STOCK=5", "RETRY=fixed"], "STOCK"),
        ("smoke-test.js", &["LOCKS=safe", "LOCK=none", "START_AT=1000000000"], "LOCK, START_AT"),
        ("ttl-violation-test.js", &["LOCKS=safe", "EXTENSIONS=1", "STOCK=5"], "EXTENSIONS, STOCK"),
        ("setup.js", &["PRODUCT=sale", "TTL=1s"], "TTL"),
    ] {
        let run = k6(&stub.url, script, variables).await;
        run.assert_output(&format!("Ignored, because this run does not use them: {ignored}."));
    }
}

/// A variable that is missing from the list would be ignored silently by the other scripts.
#[test]
fn every_variable_of_a_script_is_listed() {
    let names = |text: &str, before: &str| -> BTreeSet<String> {
        let is_name = |word: &&str| {
            word.len() > 2 && word.chars().all(|it| matches!(it, 'A'..='Z' | '0'..='9' | '_'))
        };
        let quoted = text.split(before).skip(1).filter_map(|rest| rest.split('\'').next());
        quoted.filter(is_name).map(str::to_owned).collect()
    };
    let config = read("load-tests/lib/variable-names.js");
    let (_, rest) = config.split_once("const VARIABLES = [").unwrap();
    let listed = names(rest.split_once(']').unwrap().0, "'");
    // These two files read the variables that all scripts share.
    let is_shared = |path: &str| path.ends_with("/config.js") || path.ends_with("/summary.js");
    let scripts = files("load-tests", "js").into_iter().filter(|(path, _)| !is_shared(path));
    let mut parsed: BTreeSet<String> = scripts.flat_map(|(_, text)| names(&text, "('")).collect();
    parsed.retain(|name| !["GET", "POST", "PASS", "BASE_URL"].contains(&name.as_str()));
    assert_eq!(parsed, listed);
    let readme = read("load-tests/README.md");
    for name in listed {
        assert!(readme.contains(&format!("`{name}`")), "the README lacks {name}");
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn unsuitable_server_is_reported() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    for (script, variables, words) in [
        ("oversell-test.js", &["LOCK=safee"][..], "LOCK must be one of: none mutex naive safe"),
        ("crash-test.js", &["STEP=lunch"], "fault"),
        ("deadlock-test.js", &["LOCK=queue"], "sells one product at a time"),
        ("ttl-violation-test.js", &["LOCKS=atomic"], "has no lease that could expire"),
    ] {
        k6(&server.url, script, variables).await.assert_exit_code(ABORTED).assert_output(words);
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn strategy_mismatch_with_the_server_is_reported() {
    let _cpu = reserve(Share::Core).await;
    let strategies: Vec<(&str, bool)> =
        Definition::built_in().map(|strategy| (strategy.name, true)).collect();
    let fewer = Stub::start(&stub_response(&strategies[1..])).await;
    let run = k6(&fewer.url, "smoke-test.js", &[]).await.assert_exit_code(ABORTED);
    run.assert_output(&format!("this server has no strategy {}", strategies[0].0));
    let more =
        Stub::start(&stub_response(&[&strategies[..], &[("lease-by-mail", true)]].concat())).await;
    let run = k6(&more.url, "smoke-test.js", &[]).await.assert_exit_code(0);
    assert_eq!(more.purchases().len(), strategies.len(), "{}", run.text);
    run.assert_output(&format!("; 1 of {} strategies skipped", strategies.len() + 1))
        .assert_output("\nlease-by-mail was skipped (newer than these scripts)");
    // Who names strategies wants these and no others.
    for selection in ["LOCKS=safe", "LOCK=safe", "LOCKS=lease-by-mail"] {
        let run = k6(&more.url, "smoke-test.js", &[selection]).await.assert_exit_code(0);
        let (_, lock) = selection.split_once('=').unwrap();
        assert_eq!(run.column("lock"), [lock], "{selection}: {}", run.text);
        assert!(!run.text.contains("skipped"), "{selection}: {}", run.text);
    }
}

/// A strategy that is not available is left out and named, and nothing is said of what it did.
#[tokio::test]
#[ignore = "slow"]
async fn unavailable_strategies_are_skipped() {
    let _cpu = reserve(Share::Core).await;
    let mut strategies: Vec<(&str, bool)> =
        Definition::built_in().map(|strategy| (strategy.name, true)).collect();
    strategies[0].1 = false;
    let stub = Stub::start(&stub_response(&strategies)).await;
    let run = k6(&stub.url, "smoke-test.js", &["SUMMARY_HTML={folder}/it.html"])
        .await
        .assert_exit_code(0);
    let run =
        run.assert_output(&format!("{} was skipped (not available): <no> node", strategies[0].0));
    let skipped = &run.report["rows"][0];
    assert_eq!((&skipped["purchases"], &skipped["ledger"]), (&json!(0), &json!(null)));
    let page = fs::read_to_string(run.folder.path().join("it.html")).unwrap();
    assert!(page.contains("&lt;no&gt; node") && !page.contains("<no>"), "{page}");
    let none: Vec<(&str, bool)> = strategies.iter().map(|(name, _)| (*name, false)).collect();
    let stub = Stub::start(&stub_response(&none)).await;
    let run = k6(&stub.url, "smoke-test.js", &[]).await.assert_exit_code(ABORTED);
    run.assert_output("none of these strategies is available");
}

#[tokio::test]
async fn a_soak_test_needs_the_metrics_of_the_server() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&stub_response(&[("safe", true)])).await;
    let run = k6(&stub.url, "soak-test.js", &["DURATION=3s"]).await.assert_exit_code(ABORTED);
    run.assert_output("process_resident_memory_bytes, process_open_fds: not in /metrics");
}

/// An experiment about leases that end during the work has failed if none ended, or if one did that
/// is renewed, or if no late write was refused, even if everything was sold as it should be.
#[tokio::test]
#[ignore = "slow"]
async fn unexpected_lease_outcomes_are_reported() {
    let _cpu = reserve(Share::Core).await;
    let fenced = "purchases{lock:fenced,outcome:fenced}";
    for (lock, has_ended, crossed) in [
        ("fenced", false, &[fenced, "ttl_violations{lock:fenced}"][..]),
        // The lease expired, but no other client took the lock.
        ("fenced", true, &[fenced]),
        ("watchdog", true, &["ttl_violations{lock:watchdog}"]),
    ] {
        let mut response = stub_response(&[(lock, true)]);
        response["ttl_violated"] = json!(has_ended);
        let stub = Stub::start(&response).await;
        let run = k6(&stub.url, "ttl-violation-test.js", &[&format!("LOCKS={lock}")]).await;
        run.assert_crossed_only(crossed);
    }
}

#[tokio::test]
async fn renewed_leases_pass_without_a_ttl_violation() {
    let _cpu = reserve(Share::Core).await;
    let locks = ["watchdog", "redlock", "etcd", "zookeeper"];
    let stub = Stub::start(&stub_response(&locks.map(|lock| (lock, true)))).await;
    let variables = [&format!("LOCKS={}", locks.join(",")), "EXTENSIONS=10", "VUS=2"];
    k6(&stub.url, "ttl-violation-test.js", &variables).await.assert_exit_code(0);
    for purchase in stub.purchases() {
        let extensions = if purchase["lock_strategy"] == "redlock" { 10 } else { 0 };
        assert_eq!(purchase["extensions"], extensions, "{purchase}");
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
#[ignore = "slow"]
async fn every_run_has_an_id() {
    let _cpu = reserve(Share::Core).await;
    for (arguments, id) in [
        (&["RUN_ID=spring.sale_1-a"][..], Some("spring.sale_1-a")),
        (&[], None),
        (&["RUN_ID=lost", "--tag=testid=won"], Some("won")),
        (&["RUN_ID=kept", "--tag=other=tag"], Some("kept")),
    ] {
        let stub = Stub::start(&answer()).await;
        let more = ["LOCKS=safe", "VUS=3", "--out=json={folder}/samples.json"];
        // An id that the script makes up must be the same in all VUs.
        let script = if id.is_some() { "smoke-test.js" } else { "oversell-test.js" };
        let run = k6(&stub.url, script, &[&more, arguments].concat()).await.assert_exit_code(0);
        let run_id = run.report["run_id"].as_str().unwrap();
        assert!(id.is_none_or(|id| id == run_id), "{run_id}, not {id:?}");
        let requests = stub.requests();
        assert!(requests.len() > 3, "{requests:?}");
        assert!(requests.iter().all(|it| it.headers["x-run-id"] == run_id), "{requests:?}");
        let text = fs::read_to_string(run.folder.path().join("samples.json")).unwrap();
        let purchases: Vec<Value> =
            samples(&text).into_iter().filter(|it| it["metric"] == "purchases").collect();
        assert_eq!(purchases.len(), if id.is_some() { 1 } else { 3 });
        for sample in purchases {
            let tags = &sample["data"]["tags"];
            assert_eq!(tags["testid"], run_id, "{sample}");
            assert_eq!([&tags["lock"], &tags["retry"]], ["safe", "none"], "{sample}");
            assert!(tags["outcome"].is_string(), "{sample}");
        }
    }
    let stub = Stub::start(&answer()).await;
    let bad = k6(&stub.url, "oversell-test.js", &["VUS=2", "--tag=testid=a b"]).await;
    bad.assert_exit_code(SCRIPT_EXCEPTION).assert_output("the tag testid must be");
}

/// The dashboard merges runs that share an id. The operator adds tags of its own.
#[tokio::test]
async fn each_kubernetes_race_has_its_own_id() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&answer()).await;
    let spec = &yaml("deploy/kubernetes/race/test-run.yaml")["spec"];
    assert!(!spec.to_string().contains("RUN_ID"));
    let arguments = spec["arguments"].as_str().unwrap_or_default().replace("--tag ", "--tag=");
    let mut arguments = Vec::from_iter(arguments.split_whitespace());
    arguments.extend(["--tag=instance_id=1", "LOCKS=safe"]);
    let id = async || {
        let run = k6(&stub.url, "smoke-test.js", &arguments).await;
        run.assert_exit_code(0).report["run_id"].take()
    };
    assert_ne!(id().await, id().await);
}

#[tokio::test]
async fn summaries_are_written_to_files() {
    let _cpu = reserve(Share::Core).await;
    let stub = Stub::start(&oversold()).await;
    let files = ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml"];
    let race = [&files[..], &["VUS=2"]].concat();
    let run = k6(&stub.url, "oversell-test.js", &race).await.assert_exit_code(THRESHOLD_CROSSED);
    let read = |name: &str| fs::read_to_string(run.folder.path().join(name)).unwrap();
    let thresholds = &run.report["thresholds"];
    let crossed = run.crossed();

    // Without k6's samples in Prometheus, the link opens the overview.
    let overview = "http://127.0.0.1:3000/d/locklab-overview?var-lock=safe&from=";
    let grafana = run.report["grafana_url"].as_str().unwrap();
    assert!(run.text.contains(overview), "{}", run.text);
    let (from, to) = grafana.strip_prefix(overview).unwrap().split_once("&to=").unwrap();
    // Prometheus sees the end of a run some seconds after it.
    let range = to.parse::<f64>().unwrap() - from.parse::<f64>().unwrap();
    assert!(range >= run.report["duration_ms"].as_f64().unwrap() + 20_000.0, "{grafana}");

    let xml = read("it.xml");
    let junit = Document::parse(&xml).unwrap();
    let selection =
        |name: &'static str| junit.descendants().filter(move |it| it.has_tag_name(name));
    let cases: Vec<_> = selection("testcase").collect();
    assert_eq!(cases.len(), thresholds.as_array().unwrap().len());
    assert_eq!(selection("failure").count(), crossed.len());
    let suite = selection("testsuite").next().unwrap();
    assert_eq!(suite.attribute("failures"), Some(&*crossed.len().to_string()));
    let link =
        selection("property").find(|it| it.attribute("name") == Some("grafana_url")).unwrap();
    assert_eq!(link.attribute("value"), run.report["grafana_url"].as_str());

    // Well-formed as XML is more than HTML demands, and nothing is fetched from anywhere.
    let html = read("it.html");
    let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
    let page = Document::parse_with_options(&html, options).unwrap();
    let exists = |name: &'static str| page.descendants().any(|it| it.has_tag_name(name));
    assert!(exists("table") && !exists("script") && !exists("link"), "{html}");
    let address = page.descendants().find_map(|it| it.attribute("href")).unwrap();
    assert_eq!(Some(address), run.report["grafana_url"].as_str());
    let cells: Vec<_> = page.descendants().filter(|it| it.has_tag_name("td")).collect();
    let oversold = cells.iter().position(|it| it.text() == Some("units oversold")).unwrap();
    let displayed = cells[oversold + 1].text().unwrap();
    assert_eq!(displayed, run.report["ledger"]["oversold"].to_string());
}

/// A run that was cut short has measured nothing, and every file says so, whatever it was told.
#[tokio::test]
async fn aborted_run_reports_no_results() {
    let _cpu = reserve(Share::Core).await;
    let server = Server::start(&[]);
    let files =
        ["SUMMARY_HTML={folder}/it.html", "SUMMARY_JUNIT={folder}/it.xml", "LOCK=<b title='\"&'>"];
    let run = k6(&server.url, "oversell-test.js", &files).await.assert_exit_code(ABORTED);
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
