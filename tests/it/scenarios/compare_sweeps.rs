//! `locklab compare` with `--rate`, `--products` or a list. A sleep never ends early, so the work
//! gives every latency a lower bound on any machine.

use serde_json::{Value, json};

use crate::support::{
    binary::{command, command_of, example, expect_report, list, output, text, usage_error},
    sql_servers::Postgres,
};

const COMPARE: [&str; 4] = ["compare", "--seed=7", "--ttl=30s", "--runs=1"];

async fn report(flags: &[&str]) -> Value {
    expect_report(command(&[&COMPARE[..], &["--json"], flags].concat())).await
}

/// The cells of one column, by the ids of its table and itself.
fn column<'a>(report: &'a Value, table: &str, column: &str) -> Vec<&'a str> {
    let tables = list(list(report, "parts").last().unwrap(), "tables");
    let table = tables.iter().find(|it| it["id"] == table).unwrap();
    let index = list(table, "column_ids").iter().position(|it| it == column).unwrap();
    list(table, "rows").iter().map(|row| row[index].as_str().unwrap()).collect()
}

fn numbers(value: &Value, key: &str) -> Vec<f64> {
    list(value, key).iter().map(|it| it.as_f64().unwrap()).collect()
}

#[tokio::test]
async fn every_strategy_gets_the_same_arrivals_and_every_product_an_audit() {
    let load = ["--rate=200,100", "--products=3", "--work=5ms", "--duration=200ms"];
    let report = report(&[&load[..], &["--lock=safe,optimistic"]].concat()).await;
    assert_eq!(column(&report, "sweep", "value"), ["100", "200", "100", "200"]);
    assert_eq!(column(&report, "sweep", "retry"), ["notify", "notify", "jitter", "jitter"]);
    assert_eq!(column(&report, "sweep", "contention")[2..], ["–"; 2]);
    let [safe, optimistic] = [0, 1].map(|part| {
        list(&report["parts"][part], "evidence").iter().find(|it| it["value"] == 200.0).unwrap()
    });
    assert_eq!(safe["traffic"]["arrivals_ms"], optimistic["traffic"]["arrivals_ms"]);
    assert_eq!(numbers(&safe["traffic"], "latencies_ms").len(), 40);
    let sold = Vec::from_iter(list(safe, "audits").iter().map(|it| it["sold"].as_i64().unwrap()));
    assert!(sold.len() == 3 && !sold.contains(&0), "{safe:#}");
    assert_eq!(safe["sold"], sold.iter().sum::<i64>());
    let charts = list(&report["parts"][2], "pictures").iter().map(|it| &it["y"]);
    assert_eq!(json!(Vec::from_iter(charts)), json!(["ms", "sold/s"]));
}

/// The 40 arrivals of 200 ms need the lock for 800 ms.
#[tokio::test]
async fn overload_is_reported_with_every_slow_purchase() {
    let load = ["--lock=mutex", "--rate=200", "--work=20ms", "--duration=200ms"];
    // With a low limit, most of the wait is in the generator.
    for limit in ["--max-in-flight=100", "--max-in-flight=2"] {
        let report = report(&[&load[..], &[limit]].concat()).await;
        let answer = report["answer"].as_str().unwrap();
        assert!(answer.contains(" 200/s") && !answer.contains("copes"), "{answer}");
        // On a stalled machine, the generator is the limit.
        let breaks_at = if answer.contains("has no result") { "–" } else { "200" };
        assert_eq!(column(&report, "capacity", "breaks-at"), [breaks_at]);
        let traffic = &report["parts"][0]["evidence"][0]["traffic"];
        assert_eq!(numbers(traffic, "latencies_ms").len(), 40);
        assert_eq!(traffic["generator_lag"]["reached_max_in_flight"], limit.ends_with("=2"));
        assert!(column(&report, "sweep", "p99-ms")[0].parse::<f64>().unwrap() >= 600.0);
    }
}

#[tokio::test]
async fn strategy_that_turns_clients_away_does_not_cope() {
    let load = ["--lock=safe", "--retry=none", "--rate=200", "--work=300ms", "--duration=100ms"];
    let report = report(&load).await;
    assert_eq!(column(&report, "capacity", "value"), ["–"]);
    assert_ne!(column(&report, "sweep", "turned-away"), ["0%"]);
    assert_eq!(numbers(&report["parts"][0]["evidence"][0]["traffic"], "latencies_ms").len(), 20);
}

/// One connection serves 50 purchases a second, while the rows could serve 1,000.
#[tokio::test]
#[ignore = "slow"]
#[cfg(feature = "slow-tests")]
async fn small_pool_is_not_blamed_on_the_lock() {
    let postgres = Postgres::shared().await;
    let load = ["--lock=postgres-row", "--rate=100", "--products=20", "--work=20ms"];
    let more = ["--duration=1s", "--postgres-pool-size=1", "--postgres-url", &postgres.url];
    let report = report(&[&load[..], &more].concat()).await;
    let usage = &report["parts"][0]["evidence"][0]["traffic"]["usage"];
    assert!(usage["pool_waiters"]["--postgres-pool-size"].as_f64().unwrap() > 1.0, "{usage}");
    // On a stalled machine, the note names the generator instead.
    assert!(column(&report, "sweep", "note")[0].starts_with("At 100/s, limited by "), "{report:#}");
    assert!(report["answer"].as_str().unwrap().starts_with("`postgres-row` has no result"));
}

#[tokio::test]
async fn clients_in_a_loop_sweep_their_number_or_their_work() {
    let load = ["--lock=safe", "--duration=100ms", "--products=2"];
    let clients = report(&[&load[..], &["--concurrency=4,1,4", "--work=5"]].concat()).await;
    assert_eq!(column(&clients, "sweep", "value"), ["1", "4"]);
    assert_eq!(column(&clients, "sweep", "contention")[0], "0%");
    let works = report(&[&load[..], &["--concurrency=2", "--work=500us,30"]].concat()).await;
    assert_eq!(column(&works, "sweep", "value"), ["0.5", "30"]);
    assert!(column(&works, "sweep", "p50-ms")[1].parse::<f64>().unwrap() >= 30.0);
}

#[tokio::test]
async fn products_alone_keep_the_plain_report() {
    let load = ["--lock=none", "--retry=none", "--products=2", "--work=20ms", "--duration=100ms"];
    let report = report(&load).await;
    assert_eq!(column(&report, "best", "strategy"), ["none"]);
    let sample = &report["parts"][0]["evidence"][0];
    assert!(list(sample, "audits").iter().all(|it| it["sold"] != 0), "{sample:#}");
    assert!(list(sample, "audits").len() == 2 && sample["traffic"].is_null(), "{sample:#}");
}

#[tokio::test]
async fn custom_lock_without_notifications_waits_with_jitter() {
    let flags = ["--lock=opaque", "--rate=100", "--work=20ms", "--duration=100ms"];
    let output =
        output(command_of(&example("broken_locks"), &[&COMPARE, &flags[..]].concat())).await;
    assert!(text(&output.stderr).starts_with("locklab: 1 run will take about 1 s"), "{output:?}");
    let printed = text(&output.stdout);
    assert!(printed.contains("\n  opaque    jitter   100 "), "{printed}");
    assert!(printed.lines().all(|line| line.chars().count() <= 80), "{printed}");
}

#[test]
fn bad_values_and_combinations_name_the_fix() {
    for (flags, expected) in [
        ("--rate=0", "from 0.1 to 100000, such as 400"),
        ("--rate -5", "from 0.1 to 100000"),
        ("--rate=100,nan", "from 0.1 to 100000"),
        ("--products=101", "from 1 to 100"),
        ("--concurrency=8,0", "from 1 to 200"),
        ("--rate=100/s --concurrency=8", "cannot be combined"),
        ("--rate=100 --processes=2", "Remove --processes"),
        ("--rate=1,2 --work=1,2", "only one of --rate, --concurrency and --work"),
        ("--concurrency=1,2 --delay=1,2", "only one of --rate, --concurrency and --work"),
        ("--duration=21s", "at most 20s without --rate"),
        ("--rate=1,100 --duration=100ms", "has no arrival"),
        ("--rate=100000 --duration=6s", "the limit is 500000"),
    ] {
        let error = usage_error(&Vec::from_iter(["compare"].into_iter().chain(flags.split(' '))));
        assert!(error.contains(expected), "{flags}: {error}");
    }
}
