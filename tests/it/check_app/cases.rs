//! Every program of `tests/check-app/cases.tsv` gets its verdict.

use futures_util::future::join_all;

use crate::support::{
    check_app_command::{check_app, report, verdict},
    repository,
};

/// The cases whose truth is out of reach, with the verdict that they get and the text that names
/// the limit.
const LIMITS: [(&str, &str, &str); 4] = [
    ("hard-audited", "leftover", "--ignore"),
    ("hard-view_counter-stock5", "race", "--ignore"),
    ("hard-never_checks", "ok", "--invariant"),
    ("hard-always-exit-0", "inconclusive", "always succeeds"),
];

async fn mismatch(name: &str, truth: &str, arguments: &str) -> Option<String> {
    let (expected, text) = match (LIMITS.iter().find(|(it, ..)| *it == name), truth) {
        (Some((_, verdict, text)), _) => (*verdict, *text),
        (None, "serial-bug") => ("invariant", "even without concurrency"),
        (None, "expired") => ("lease-expired", "--replay"),
        (None, "ok") => ("ok", "No race in"),
        (None, _) => (truth, "--replay"),
    };
    let expected_code = match expected {
        "ok" => 0,
        "inconclusive" => 2,
        _ => 1,
    };
    let (code, report) = report(check_app(&format!("--json {arguments}"))).await;
    let is_right =
        (verdict(&report), code) == (expected, expected_code) && report.to_string().contains(text);
    (!is_right).then(|| format!("{name}: expected {expected} and {text:?}, got {report}"))
}

async fn assert_cases(when: &str, is_selected: fn(&str) -> bool) {
    let table = repository::read("tests/check-app/cases.tsv");
    let rows = table.lines().skip(1).map(|line| line.split('\t').collect::<Vec<_>>());
    let cases: Vec<_> = rows.filter(|row| row[2] == when && is_selected(row[0])).collect();
    assert!(!cases.is_empty());
    let mismatches = join_all(cases.iter().map(|row| mismatch(row[0], row[1], row[3]))).await;
    let mismatches: Vec<String> = mismatches.into_iter().flatten().collect();
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n\n"));
}

fn is_mysql(name: &str) -> bool {
    name.starts_with("my-")
}

fn is_oscar(name: &str) -> bool {
    name.starts_with("oscar-")
}

#[tokio::test]
#[ignore = "slow"]
async fn on_postgres() {
    assert_cases("ci", |name| !is_mysql(name)).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn on_mysql() {
    assert_cases("ci", is_mysql).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_on_postgres() {
    assert_cases("daily", |name| !is_mysql(name) && !is_oscar(name)).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_on_mysql() {
    assert_cases("daily", is_mysql).await;
}

#[tokio::test]
#[ignore = "slow"]
async fn exhaustive_django_oscar() {
    assert_cases("daily", is_oscar).await;
}
