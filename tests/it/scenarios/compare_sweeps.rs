//! `locklab compare` with `--rate`, `--products` or a list. A sleep never ends early, so the work
//! gives every latency a lower bound on any machine.

use serde_json::{Value, json};

use super::compare_support::{answer, column, holds};
use crate::support::{
    binary::{command, command_of, example, expect_report, list, output, read, text, usage_error},
    sql_servers::Postgres,
};

const COMPARE: [&str; 4] = ["compare", "--seed=7", "--ttl=30s", "--runs=1"];

async fn report(flags: &[&str]) -> Value {
    expect_report(command(&[&COMPARE[..], &["--json"], flags].concat())).await
}

fn numbers(value: &Value, key: &str) -> Vec<f64> {
    list(value, key).iter().map(|it| it.as_f64().unwrap()).collect()
}

#[tokio::test]
async fn every_strategy_gets_the_same_arrivals_and_every_product_an_audit() {
    let load = ["--rate=200,100", "--products=3", "--work=5ms", "--duration=200ms"];
    let report = report(&[&load[..], &["--lock=safe,optimistic"]].concat()).await;
    assert_eq!(column(&report, "sweep", "value"), ["100", "200", "100", "200"]);
    assert_eq!(column(&report, "sweep", "retry"), ["fixed", "fixed", "jitter", "jitter"]);
    assert_eq!(column(&report, "settings", "buyer"), ["all", "all"]);
    let retries = column(&report, "settings", "retry").into_iter();
    let mut delays = Vec::from_iter(retries.zip(column(&report, "settings", "base")));
    delays.sort_unstable();
    assert_eq!(delays, [("fixed", "100ms"), ("jitter", "5ms")]);
    assert_eq!(column(&report, "sweep", "contention")[2..], ["–"; 2]);
    let [safe, optimistic] = [0, 1].map(|part| {
        list(&report["parts"][part], "evidence").iter().find(|it| it["value"] == 200.0).unwrap()
    });
    assert_eq!(safe["traffic"]["arrivals_ms"], optimistic["traffic"]["arrivals_ms"]);
    assert_eq!(numbers(&safe["traffic"], "latencies_ms").len(), 40);
    let sold = Vec::from_iter(list(safe, "audits").iter().map(|it| it["sold"].as_i64().unwrap()));
    assert!(sold.len() == 3 && !sold.contains(&0), "{safe:#}");
    assert_eq!(safe["sold"], sold.iter().sum::<i64>());
    let charts = list(&report["parts"][2], "pictures").iter().filter_map(|it| it.get("y"));
    assert_eq!(json!(Vec::from_iter(charts)), json!(["ms", "sold/s"]));
    assert!(answer(&report).ends_with("docs/capacity.md#your-library."), "{}", answer(&report));
}

#[tokio::test]
async fn a_typed_base_means_polling_and_a_typed_policy_is_kept() {
    let load = ["--lock=safe,atomic", "--rate=100", "--work=5ms", "--duration=100ms"];
    for (flag, retries, bases) in [
        ("--base=20ms", &["fixed", "–"][..], &["20ms"][..]),
        ("--retry=fixed", &["fixed", "–"], &["100ms"]),
        ("--retry=notify,jitter", &["notify", "jitter", "–"], &["5ms"]),
    ] {
        let report = report(&[&load[..], &[flag]].concat()).await;
        assert_eq!(column(&report, "sweep", "retry"), retries);
        assert_eq!(column(&report, "settings", "base"), bases);
        assert_eq!(list(&report["parts"][1], "evidence").len(), 1, "`atomic` is measured once");
    }
}

#[tokio::test]
async fn adjacent_seeds_share_no_run() {
    let arrivals = async |seed| {
        let flags = ["compare", "--json", "--lock=atomic", "--rate=100", "--duration=50ms", seed];
        let report = expect_report(command(&flags)).await;
        let runs = list(&report["parts"][0], "evidence").iter();
        Vec::from_iter(runs.map(|it| it["traffic"]["arrivals_ms"].clone()))
    };
    let (first, second) = tokio::join!(arrivals("--seed=1"), arrivals("--seed=2"));
    assert!(first.len() == 3 && first.iter().all(|it| !second.contains(it)), "{first:?}");
}

/// The first client holds the lock until all others have given up.
#[tokio::test]
async fn clients_give_up_at_either_limit() {
    let load = ["--lock=safe", "--retry=fixed", "--rate=100", "--work=1s", "--duration=50ms"];
    let run = async |limit| report(&[&load[..], &[limit]].concat()).await;
    let (tries, wait) = tokio::join!(run("--max-retries=2"), run("--wait=20ms"));
    assert_eq!(column(&tries, "settings", "max-retries"), ["2"]);
    assert_eq!(column(&wait, "settings", "wait"), ["20ms"]);
    let [tries, wait] = [&tries, &wait].map(|it| &it["parts"][0]["evidence"][0]["traffic"]);
    assert!((1..=10).contains(&tries["retries"].as_u64().unwrap()), "{tries}");
    assert!(wait["turned_away"].as_u64().unwrap() >= 3, "two more fit in the default: {wait}");
}

#[tokio::test]
async fn every_strategy_draws_the_same_holds() {
    let file = holds("id;hold\n1;0,002\n2;0,009\n");
    let flags =
        ["--lock=mutex,atomic", "--rate=100", "--duration=200ms", "--column=hold", "--unit=s"];
    let report = report(&[&flags[..], &["--holds", file.path().to_str().unwrap()]].concat()).await;
    let [mutex, atomic] = [0, 1].map(|part| &report["parts"][part]["evidence"][0]);
    let works = numbers(&mutex["traffic"], "works_ms");
    assert_eq!(works, numbers(&atomic["traffic"], "works_ms"));
    assert_eq!(works.iter().sum::<f64>(), 10.0 * (2.0 + 9.0));
    let latencies = numbers(&atomic["traffic"], "latencies_ms");
    assert!(latencies.iter().zip(&works).all(|(latency, work)| latency >= work), "{atomic}");
    assert!(file.path().ends_with(column(&report, "settings", "work")[0]));
    assert_eq!(column(&report, "input", "rows-read"), ["2"]);
    let of_file = ["mean-ms", "min-ms", "max-ms"].map(|id| column(&report, "holds", id)[0]);
    assert_eq!(of_file, ["5.50", "2.00", "9.00"]);
    assert_eq!(column(&report, "holds", "source")[1..], ["mutex"], "`atomic` holds nothing");
    // A hold is the file's less the mean round trips, plus its own. Only a long one exceeds the mean.
    assert!(column(&report, "holds", "max-ms")[1].parse::<f64>().unwrap() > 5.5);
    assert!(!answer(&report).contains("libraries"), "`mutex` is no Redis lock");
}

/// A hold has two round trips of 50 ms.
#[tokio::test]
#[ignore = "slow"]
async fn with_latency_the_round_trips_add_to_the_holds() {
    let file = holds("hold_ms\n200\n");
    let flags = ["--lock=mutex", "--rate=2", "--duration=1s", "--latency=redis=50ms", "--holds"];
    let report = report(&[&flags[..], &[file.path().to_str().unwrap()]].concat()).await;
    assert!(column(&report, "holds", "min-ms")[1].parse::<f64>().unwrap() >= 300.0);
}

/// Half of the holds outlast the TTL, although their mean does not.
#[tokio::test]
async fn oversell_after_a_drawn_hold_fails_and_cannot_win() {
    let file = holds("1ms\n380ms\n");
    let flags = ["compare", "--json", "--seed=7", "--runs=1", "--lock=safe,atomic", "--ttl=200ms"];
    let more = ["--rate=100", "--duration=60ms", "--holds", file.path().to_str().unwrap()];
    let (code, report) = read(&output(command(&[&flags[..], &more].concat())).await);
    assert_eq!((code, &report["parts"][0]["checks"][0]["met"]), (1, &json!("no")), "{report:#}");
    let expected = "`safe` failed its audit, because a hold of 380ms outlasted the TTL of 200ms";
    assert!(answer(&report).contains(expected), "{}", answer(&report));
    assert_eq!(column(&report, "capacity", "strategy"), ["atomic", "safe"]);
}

#[test]
fn holds_above_the_limit_are_rejected() {
    let file = holds("12ms\n20001ms\n");
    let error = usage_error(&["compare", "--rate=1", "--holds", file.path().to_str().unwrap()]);
    assert!(error.contains("the limit is 20 s, but the file has 1 hold time above"), "{error}");
}

/// The 40 arrivals of 200 ms need the lock for 800 ms.
#[tokio::test]
async fn overload_is_reported_with_every_slow_purchase() {
    let load = ["--lock=mutex", "--rate=200", "--work=20ms", "--duration=200ms"];
    // With a low limit, most of the wait is in the generator.
    for limit in ["--max-in-flight=100", "--max-in-flight=2"] {
        let report = report(&[&load[..], &[limit]].concat()).await;
        let answer = report["answer"].as_str().unwrap();
        assert!(answer.contains(" 200/s") && !answer.contains("copes with"), "{answer}");
        // On a stalled machine, the generator is the limit.
        let breaks_at = if answer.contains("has no result") { "–" } else { "200" };
        assert_eq!(column(&report, "capacity", "breaks-at"), [breaks_at]);
        let traffic = &report["parts"][0]["evidence"][0]["traffic"];
        assert_eq!(numbers(traffic, "latencies_ms").len(), 40);
        assert_eq!(traffic["generator_lag"]["held_back"] != 0, limit.ends_with("=2"));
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

/// With the waiter limit, the clients of one product take one of the two connections of a process.
#[tokio::test]
#[ignore = "slow"]
async fn waiter_limit_and_pool_waits_reach_child_processes() {
    let postgres = Postgres::shared().await;
    let load = ["--concurrency=2,12", "--processes=2", "--work=50ms", "--duration=500ms"];
    let pool = ["--postgres-pool-size=2", "--postgres-url", &postgres.url];
    for lock in ["--lock=postgres-row", "--lock=postgres-advisory"] {
        for (limit, is_full) in [("--waiter-limit=on", false), ("--waiter-limit=off", true)] {
            let report = report(&[&load[..], &pool, &[lock, limit]].concat()).await;
            // The third row has all purchases of 12 clients.
            let [pool, work] =
                ["pool", "work"].map(|it| column(&report, "time", it)[2].parse::<f64>().unwrap());
            assert_eq!(pool > work, is_full, "{lock} {limit}: {pool} ms");
        }
    }
}

#[tokio::test]
async fn clients_in_a_loop_sweep_their_number_or_their_work() {
    let load = ["--lock=safe", "--duration=100ms", "--products=2"];
    let clients = report(&[&load[..], &["--concurrency=4,1,4", "--work=5ms"]].concat()).await;
    assert_eq!(column(&clients, "sweep", "value"), ["1", "4"]);
    assert_eq!(column(&clients, "sweep", "contention")[0], "0%");
    let works = report(&[&load[..], &["--concurrency=2", "--work=500us,30ms"]].concat()).await;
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
    let flags = ["--lock=opaque", "--concurrency=2,4", "--work=20ms", "--duration=100ms"];
    let output =
        output(command_of(&example("broken_locks"), &[&COMPARE, &flags[..]].concat())).await;
    assert!(text(&output.stderr).starts_with("locklab: 2 runs will take about 1 s"), "{output:?}");
    let printed = text(&output.stdout);
    assert!(printed.contains("\n  opaque    jitter        4 "), "{printed}");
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
        ("--rate=1,2 --work=1ms,2ms", "only one of --rate, --concurrency, --work, --ttl and"),
        ("--rate=1,2 --ttl=1s,2s", "can be a list"),
        ("--rate=1 --ttl=1s,2s --base=1ms,2ms", "can be a list"),
        ("--ttl=1s,2s", "a list in --ttl or --base needs --rate"),
        ("--base=1ms,2ms", "a list in --ttl or --base needs --rate"),
        ("--rate=1 --ttl=1,5s", "as in 1s or 1ms"),
        ("--p99=300ms", "--p99 needs --rate"),
        ("--rate=1 --p99=300", "as in 300s or 300ms"),
        ("--rate=1 --p99=0", "above 0, such as 300ms"),
        ("--concurrency=1,2 --work=1ms,2ms", "can be a list"),
        ("--wait=0", "above 0 and of at most 600s"),
        ("--wait=601s", "above 0 and of at most 600s"),
        ("--max-retries=-1", "from 0 to 100000"),
        ("--waiter-limit=5", "on, off"),
        ("--holds=file", "--holds needs --rate"),
        ("--rate=1 --holds=file --work=5ms", "cannot be used with"),
        ("--rate=1 --holds=missing", "Specify a readable file"),
        ("--rate=1 --unit=s", "--holds <FILE>"),
        ("--duration=21s", "at most 20s without --rate"),
        ("--rate=1,50 --duration=100ms", "has no arrival"),
        ("--rate=100000 --duration=6s", "the limit is 500000"),
    ] {
        let error = usage_error(&Vec::from_iter(["compare"].into_iter().chain(flags.split(' '))));
        assert!(error.contains(expected), "{flags}: {error}");
    }
}
