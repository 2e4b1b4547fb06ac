//! The flags of a workload, in `compare`, `oversell` and `retry`. A sleep never ends early, so the
//! work gives every time a lower bound on any machine.

use std::fs;

use serde_json::Value;

use super::compare_support::{answer, column};
use crate::support::binary::{command, list, output, read, text, usage_error};

async fn run(line: &str) -> (i32, Value) {
    let flags = Vec::from_iter(line.split_whitespace().chain(["--json", "--seed=7", "--ttl=60s"]));
    read(&output(command(&flags)).await)
}

async fn passed(line: &str) -> Value {
    let (code, report) = run(line).await;
    assert_eq!(code, 0, "{line}: {}", report["parts"][0]["checks"]);
    report
}

/// The first sample of a strategy's figure.
fn figure(report: &Value, lock: &str, id: &str) -> Option<f64> {
    let part = list(report, "parts").iter().find(|it| it["id"] == lock).unwrap();
    list(part, "figures").iter().find(|it| it["id"] == id)?["samples"][0].as_f64()
}

#[tokio::test]
async fn a_sale_says_when_each_strategy_sold_out_in_every_format() {
    let folder = tempfile::tempdir().unwrap();
    let line = "compare --lock=mutex,safe,atomic --retry=notify --rate=400 --duration=100ms --stock=10 \
                --work=100ms --threads=20 --wait=60s --ttl=60s --runs=1 --html=sale.html";
    let mut command = command(&Vec::from_iter(line.split_whitespace()));
    command.current_dir(&folder);
    let printed = text(&output(command).await.stdout);
    assert!(
        printed.contains("`atomic` sold out after") && printed.contains("The sale."),
        "{printed}"
    );
    assert!(
        printed.lines().take_while(|it| !it.starts_with("seed")).all(|it| it.chars().count() <= 80)
    );
    let page = fs::read_to_string(folder.path().join("sale.html")).unwrap();
    assert!(page.contains("<title>Units sold over time") && page.contains("early losers"));

    let (_, json) = page.split_once("<script type=\"application/json\" id=\"report\">").unwrap();
    let report: Value = serde_json::from_str(json.split_once("</script>").unwrap().0).unwrap();
    assert_eq!(column(&report, "sale", "strategy")[2], "mutex", "it can oversell");
    let safe = |id| figure(&report, "safe", id).unwrap();
    assert!(safe("sold-out-after") >= 1_000.0 && safe("throughput") <= 10.0);
    assert!(safe("p99-sold-out") >= 900.0 && safe("p99") >= safe("p50"));
    assert_eq!([safe("failed"), safe("unsold")], [0.0; 2], "\"sold out\" is no failure");
    assert!((0.0..=100.0).contains(&safe("early-losers")));
    for line in list(&report["parts"][3]["pictures"][0], "lines") {
        assert_eq!(list(line, "points").last().unwrap()[1], 10.0, "{line}");
    }
}

/// The first client holds the lock until all others have given up.
#[tokio::test]
async fn unsold_stock_never_wins() {
    let report = passed(
        "compare --lock=safe,fenced --retry=none --rate=200 --duration=100ms --stock=15 \
         --work=600ms --runs=1",
    )
    .await;
    assert!(answer(&report).starts_with("No winner. "), "{}", answer(&report));
    assert!(answer(&report).contains(" units unsold, but "), "{}", answer(&report));
    assert_eq!(figure(&report, "safe", "sold-out-after"), None);
    assert!(figure(&report, "safe", "early-losers").unwrap() > 0.0);
}

#[tokio::test]
async fn the_stock_is_endless_unless_it_is_typed() {
    let line = "compare --lock=atomic --rate=1000 --duration=150ms --wait=60s --runs=1 --json";
    let mut command = command(&Vec::from_iter(line.split(' ')));
    command.env("LOCKLAB_STOCK", "3");
    let (_, report) = read(&output(command).await);
    assert_eq!(report["parts"][0]["evidence"][0]["sold"], 150);
    assert!(figure(&report, "atomic", "p99").is_some());
    assert_eq!(figure(&report, "atomic", "sold-out-after"), None);
}

#[tokio::test]
async fn clients_in_a_loop_buy_until_every_product_is_sold_out() {
    let report =
        passed("compare --lock=atomic --concurrency=2 --popularity=50,1,1 --stock=5 --runs=1")
            .await;
    assert_eq!(report["parts"][0]["evidence"][0]["sold"], 15);
    let after = |id| figure(&report, "atomic", id).unwrap();
    assert!(after("sold-out-after-hottest") < after("sold-out-after"));
}

/// The hottest of the products needs its lock for 120% of the time, and the mean one for 40%.
#[tokio::test]
async fn the_hottest_product_decides_and_has_its_own_p99() {
    let report = passed(
        "compare --lock=mutex --rate=100 --popularity=1,6,1,1,1 --work=20ms --duration=500ms \
         --wait=60s --runs=1",
    )
    .await;
    assert_eq!(column(&report, "capacity", "value"), ["–"]);
    let audits = list(&report["parts"][0]["evidence"][0], "audits");
    assert!(audits[1]["sold"].as_u64() > Some(20), "{audits:?}");
    let shown: f64 = column(&report, "sweep", "hottest-p99-ms")[0].parse().unwrap();
    assert!((figure(&report, "mutex", "p99-hottest").unwrap() - shown).abs() < 1.0);
}

/// `atomic` has no lock, so only the threads make its purchases wait.
#[tokio::test]
#[ignore = "slow"]
async fn threads_limit_the_purchases_that_run_at_once() {
    let load = "--lock=atomic --work=100ms --threads=2 --stock=7 --wait=60s";
    for line in [
        format!("oversell {load} --concurrency=8"),
        format!("oversell {load} --concurrency=8 --processes=2"),
        format!("retry {load} --rate=160 --duration=50ms"),
    ] {
        let report = passed(&line).await;
        let run = &report["runs"][0];
        assert!(run["sold"] == 7 && run["duration_ms"].as_f64() >= Some(400.0), "{line}: {run}");
    }
    let load =
        "compare --lock=atomic --work=300ms --threads=1 --rate=100 --duration=100ms --runs=1";
    let report = passed(&format!("{load} --wait=250ms")).await;
    assert!(column(&report, "failures", "reasons")[0].ends_with(" got no thread in time"));
    assert!(column(&report, "time", "thread")[0].parse::<f64>().unwrap() > 0.0);
}

#[tokio::test]
async fn every_command_sells_carts() {
    let load = "--lock=safe --products=4 --cart=3 --stock=3 --concurrency=8 --wait=60s";
    for name in ["oversell", "retry"] {
        let report = passed(&format!("{name} {load} --retry=notify")).await;
        let run = &report["runs"][0];
        assert_eq!(run["initial_stock"], 12);
        assert_eq!(run["sold"], 3 * run["successes"].as_i64().unwrap());
        assert!(list(run, "entries").iter().all(|it| list(it, "products").len() == 3));
    }
    let report = passed(&format!("compare {load} --runs=1")).await;
    assert_eq!(list(&report["parts"][0]["evidence"][0], "audits").len(), 4);
}

#[tokio::test]
async fn only_the_given_order_locks_carts_in_opposite_orders() {
    for (order, is_reversed) in [("sorted", false), ("given", true)] {
        let report = passed(&format!("oversell --lock=atomic --cart=2 --order={order}")).await;
        let entries = list(&report["runs"][0], "entries");
        assert_eq!(entries.iter().any(|it| it["products"][0] == 1), is_reversed);
    }
}

#[tokio::test]
async fn an_oversold_product_is_not_hidden_by_the_stock_of_another() {
    let line = "oversell --lock=none --popularity=1000000,1 --stock=5 --concurrency=9 --work=300ms";
    let (code, report) = run(line).await;
    let run = &report["runs"][0];
    assert_eq!((code, &run["sold"], &run["units_oversold"]), (1, &9.into(), &4.into()), "{run}");
}

#[tokio::test]
async fn with_a_wait_oversell_sells_the_whole_stock() {
    let report =
        passed("oversell --lock=safe --stock=30 --concurrency=40 --base=2ms --cap=5ms --wait=60s")
            .await;
    assert_eq!(report["runs"][0]["sold"], 30);
}

#[test]
fn contradictions_name_the_fix_in_every_command() {
    for name in ["oversell", "retry", "compare"] {
        for (flags, expected) in [
            ("--popularity=5,0", "a number above 0 for each"),
            ("--popularity=5,1 --products=3", "--products is 3, but --popularity lists 2"),
            ("--cart=3 --products=2", "Raise --products"),
            ("--cart=17", "from 1 to 16"),
            ("--cart=2 --lock=queue", "`queue` sells one product"),
            ("--order=random", "sorted, given"),
            ("--threads=0", "from 1 to 2000"),
            ("--threads=1 --processes=2", "at least --processes"),
            ("--stock=0", "from 1 to"),
            ("--rate=1 --duration=100ms", "has no arrival"),
        ] {
            let error = usage_error(&Vec::from_iter([name].into_iter().chain(flags.split(' '))));
            assert!(error.contains(expected), "{name} {flags}: {error}");
        }
    }
}
