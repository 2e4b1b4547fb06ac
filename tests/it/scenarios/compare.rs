//! `locklab compare`: every strategy with every retry policy, on real servers.

use std::process::{Command, Output, Stdio};

use locklab_locks::wait::RetryPolicy;
use locklab_shop::strategy::StrategyId;
use serde_json::Value;
use strum::VariantArray;

use crate::support::{
    binary::{command, expect_report, list, output, read, usage_error},
    cpu_budget::{Share, reserve},
    polling::until,
    redis_server::Redis,
    sql_servers::Postgres,
    timeouts::SHORT_REDIS_TIMEOUT,
};

fn seeded(arguments: &[&str]) -> Command {
    command(&[&["compare", "--seed", "7", "--ttl", "30s"], arguments].concat())
}

async fn compare(arguments: &[&str]) -> Output {
    output(seeded(arguments)).await
}

/// The report of a run that ends as expected.
async fn report(arguments: &[&str]) -> Value {
    expect_report(seeded(&[&["--json"], arguments].concat())).await
}

/// Each run of each combination is kept as it was measured; `none` loses updates, and no other
/// strategy does.
#[tokio::test]
async fn each_combination_is_measured_and_the_control_is_caught() {
    let load = ["--lock", "none,safe,atomic", "--retry", "none,notify"];
    let report = report(&[&load[..], &["--runs", "2", "--duration", "200ms"]].concat()).await;
    assert_eq!(report["seed"], 7);
    let (side_by_side, parts) = list(&report, "parts").split_last().unwrap();
    assert_eq!(parts.len(), 3);
    for part in parts {
        let samples = list(part, "evidence");
        let policies = if samples[0]["lock"] == "safe" { 2 } else { 1 };
        assert_eq!(samples.len(), 2 * policies, "only `safe` retries: {part:#}");
        for sample in samples {
            let sold = sample["sold"].as_i64().unwrap();
            assert!(sold > 0 && sample["undecided"] == 0, "{sample:#}");
            assert_eq!(list(sample, "waits_ms").len() as i64, sold);
            let units: f64 = list(sample, "units").iter().map(|it| it.as_f64().unwrap()).sum();
            assert_eq!(units, sold as f64);
            assert_eq!(list(sample, "units").len(), 8, "one figure for each buyer");
            assert!(sample["cpu_us"].as_f64().unwrap() > 0.0, "{sample:#}");
            assert!(sample["servers_cpu_us"].is_f64(), "its Redis is private: {sample:#}");
            assert!(sample["tries_per_sale"].as_f64().unwrap() >= 1.0, "{sample:#}");
            // A handoff takes two sales.
            let hands_over = sample["lock"] == "safe" && sold > 1;
            assert_eq!(!list(sample, "hand_offs_ms").is_empty(), hands_over, "{sample:#}");
            let lost = sample["lost_updates"].as_i64().unwrap();
            assert_eq!(lost > 0, sample["lock"] == "none", "{sample:#}");
            assert_eq!(sample["ok"], sample["lock"] != "none");
        }
    }
    let (quick, tables) = list(side_by_side, "tables").split_first().unwrap();
    let (settings, tables) = tables.split_last().unwrap();
    assert_eq!(settings["rows"][0][3], "none, notify");
    assert_eq!(list(quick, "rows").len(), 3, "one row for each strategy: {quick:#}");
    assert_eq!(quick["columns"][4], "failed");
    assert_ne!(tables[0]["rows"][1][5], "0%", "most clients of `safe` give up without retries");
    assert_eq!(quick["rows"][2][0], "none", "an unsafe strategy comes last: {quick:#}");
    let title = side_by_side["title"].as_str().unwrap();
    assert!(title.starts_with("Comparison of 3 strategies: "), "{title}");
    assert_eq!(title.contains("fifo"), tables[0]["rows"].to_string().contains("fifo"), "{title}");
    for table in &tables[..4] {
        assert_eq!(list(table, "rows").len(), 4, "{table:#}");
        for row in table["rows"].as_array().unwrap() {
            assert_eq!(row.as_array().unwrap().len(), list(table, "columns").len());
        }
    }
    let hand_off = |row: usize| tables[1]["rows"][row][3].as_str().unwrap();
    assert_eq!(hand_off(0), "–", "not 0: unknown, for `none` grants no lease");
    assert_ne!(hand_off(2), "–");
    let kinds = list(side_by_side, "pictures").iter().map(|it| it["kind"].as_str().unwrap());
    let kinds: Vec<_> = kinds.collect();
    assert_eq!(kinds.join(" "), "bars bars bars distribution distribution bars bars stacks stacks");
}

/// The work outlasts the TTL, so the clients that retry overlap.
#[tokio::test]
#[ignore = "slow"]
async fn a_failed_audit_fails_a_benchmark_except_under_an_unsafe_baseline() {
    let load = ["--retry=fixed", "--base=5ms", "--concurrency=4", "--work=200ms", "--ttl=20ms"];
    for scenario in [&["compare", "--runs=1", "--duration=100ms"][..], &["retry", "--stock=1"]] {
        for (lock, expected) in [("--lock=safe", 1), ("--lock=naive", 0), ("--lock=none", 0)] {
            let (code, report) =
                read(&output(command(&[scenario, &load, &[lock, "--json"]].concat())).await);
            assert_eq!(code, expected, "{scenario:?} {lock}: {report:#}");
        }
    }
}

#[tokio::test]
async fn a_typed_wait_leaves_out_the_policy_that_does_not_wait() {
    let report = report(&["--lock=safe", "--wait=20s", "--runs=1", "--duration=50ms"]).await;
    let settings = list(&report["parts"][1], "tables").last().unwrap();
    assert_eq!(settings["rows"][0][3], "fixed, jitter, notify, fifo");
}

#[tokio::test]
async fn retry_ranks_no_policies_of_a_strategy_that_ignores_them() {
    let report = expect_report(command(&["retry", "--lock=atomic", "--json"])).await;
    assert_eq!(report["answer"], "No winner: `atomic` ignores the retry policy.");
    assert_eq!(list(&report["parts"][0]["tables"][0], "rows").len(), 1);
}

/// Buyers in processes of their own race as those of one do. A mutex of one process cannot know of
/// the others; and what servers use that another process started is not known.
#[tokio::test]
#[ignore = "slow"]
async fn multi_process_run_shares_load_and_hides_passwords() {
    let _cpu = reserve(Share::Core).await;
    let redis = Redis::start().await;
    let load = ["--lock", "mutex,fenced", "--retry", "jitter", "--processes", "2"];
    // Both processes are at work nearly all the time, and long enough that they meet.
    let long = ["--work", "10ms", "--duration", "2s"];
    let more = ["--runs", "1", "--redis-url", &redis.url()];
    let report = report(&[&load[..], &long, &more].concat()).await;
    for part in &list(&report, "parts")[..2] {
        let [sample] = list(part, "evidence") else { panic!("{part:#}") };
        let lost = sample["lost_updates"].as_i64().unwrap();
        assert_eq!(lost > 0, sample["lock"] == "mutex", "{sample:#}");
        assert!(sample["servers_cpu_us"].is_null(), "{sample:#}");
        assert!(sample["cpu_us"].as_f64().unwrap() > 0.0, "{sample:#}");
    }
}

/// A strategy without its server is not measured, and that is said; the others are.
#[tokio::test]
#[ignore = "slow"]
async fn strategy_without_its_server_is_unknown() {
    let closed = ["--redlock-urls", "redis://127.0.0.1:1,redis://127.0.0.1:2,redis://127.0.0.1:3"];
    let load =
        ["--lock", "safe,redlock", "--retry", "notify", "--runs", "1", "--duration", "100ms"];
    // The start waits for several node timeouts.
    let more = ["--redlock-timeout=100ms", "--json"];
    let (code, report) = read(&compare(&[&load[..], &closed, &more].concat()).await);
    assert_eq!(code, 2, "{report:#}");
    let met = |part: &Value| list(part, "checks")[0]["met"].clone();
    let [safe, redlock, _] = list(&report, "parts") else { panic!("{report:#}") };
    assert_eq!((met(safe), met(redlock)), ("yes".into(), "unknown".into()));
    assert!(list(redlock, "evidence").is_empty());
}

/// A store that hangs while buyers come again and again: they end in time, and what was not
/// measured is said.
#[tokio::test]
#[ignore = "slow"]
async fn a_store_that_hangs_ends_the_race() {
    let redis = Redis::start().await;
    let load = ["compare", "--lock", "safe", "--retry", "none", "--runs", "2", "--duration", "2s"];
    let mut command = command(&[&load[..], &["--json", "--redis-url", &redis.url()]].concat());
    command.args(SHORT_REDIS_TIMEOUT).stdout(Stdio::piped()).stderr(Stdio::piped());
    let child = command.spawn().unwrap();
    until("they buy", async || {
        !redis.send::<Vec<String>>(&["KEYS", "lock:compare-*"]).await.is_empty()
    })
    .await;
    redis.hang();
    let output = tokio::task::spawn_blocking(move || child.wait_with_output().unwrap());
    let (code, report) = read(&output.await.unwrap());
    assert_eq!(code, 2, "{report:#}");
    let part = &list(&report, "parts")[0];
    let mut checks = list(part, "checks").iter();
    let check = checks.find(|check| check["claim"] == "every run is measured").unwrap();
    assert_eq!(check["met"], "unknown");
    // The first of the two runs may have ended before the store hung.
    let missing = format!("{} could not be", 2 - list(part, "evidence").len());
    assert!(check["seen"].as_str().unwrap().starts_with(&missing), "{check:#}");
}

/// In line, buyers come one after the other, whatever the lock does: that is no proof of the lock.
/// Nor is a single buyer.
#[tokio::test]
async fn run_without_contention_proves_nothing() {
    for (load, reason) in [
        (["--retry", "fifo", "--concurrency", "8"], "another --retry"),
        (["--retry", "notify", "--concurrency", "1"], "Raise --concurrency"),
    ] {
        let few = ["--lock", "mutex,safe", "--runs", "1", "--duration", "100ms", "--json"];
        let (code, report) = read(&compare(&[&few[..], &load].concat()).await);
        assert_eq!(code, 2, "{report:#}");
        for part in &list(&report, "parts")[..2] {
            let check = &list(part, "checks")[0];
            assert!(check["seen"].as_str().unwrap().contains(reason), "{check:#}");
        }
    }
}

#[tokio::test]
async fn a_rate_under_fifo_is_a_measurement_that_passes() {
    let load = ["--lock=safe", "--retry=fifo", "--rate=50", "--runs=1", "--duration=500ms"];
    let (code, report) = read(&compare(&[&load[..], &["--json"]].concat()).await);
    assert_eq!(code, 0, "{report:#}");
    let check = &list(&report["parts"][0], "checks")[0];
    assert!(check["seen"].as_str().unwrap().contains("Lock not tested"), "{check:#}");
}

#[tokio::test]
async fn fifo_is_ranked_only_as_the_sole_policy() {
    // Waiters that sleep for a second lose to a queue.
    let load = ["--lock=safe", "--base=1s", "--cap=1s", "--runs=1", "--duration=100ms", "--json"];
    for (policies, ranked) in [("fixed,fifo", "fixed"), ("fifo", "fifo")] {
        let flags = [&load[..], &["--concurrency=2", "--latency=1ms", "--retry", policies]];
        let (_, report) = read(&compare(&flags.concat()).await);
        let answer = report["answer"].as_str().unwrap();
        assert!(answer.contains(&format!("`safe` with retry={ranked} ")), "{answer}");
        let tables = list(&report["parts"][1], "tables");
        assert_eq!(tables[0]["rows"][0][1], ranked);
        assert_eq!(list(&tables[1], "rows").last().unwrap()[1], "fifo", "it keeps its row");
    }
}

#[tokio::test]
async fn text_fits_a_terminal() {
    let postgres = Postgres::shared().await;
    let load = ["--lock", "none,postgres-optimistic", "--retry", "decorrelated", "--runs", "2"];
    let more = ["--duration", "100ms", "--postgres-url", &postgres.url];
    let output = compare(&[&load[..], &more].concat()).await;
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.contains("\n  postgres-optimistic  decorrelated "), "{text}");
    assert!(text.contains("░ lost updates") || text.contains(". lost updates"), "{text}");
    assert!(text.contains(" slowest 1% ") && !text.contains("fault"), "{text}");
    assert!(text.lines().count() < 80, "{text}");
    assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
}

#[test]
fn bad_input_lists_the_valid_values() {
    let error_of = |arguments: &[&str]| usage_error(&[&["compare"], arguments].concat());
    let locks = error_of(&["--lock", "safe,sfe"]);
    assert!(StrategyId::built_in().all(|it| locks.contains(it.name())), "{locks}");
    let policies = error_of(&["--retry", "patiently"]);
    assert!(RetryPolicy::VARIANTS.iter().all(|it| policies.contains(it.name())), "{policies}");
    assert!(error_of(&["--duration", "1ms"]).contains("from 50ms to 20s"));
    assert!(error_of(&["--concurrency", "0"]).contains("a whole number from 1 to 200"));
    assert!(error_of(&["--ttl", "1500us"]).contains("from 1ms to 600s in whole milliseconds"));
}
