//! Every program of `tests/check-app/cases.tsv` gets its verdict.

use futures_util::future::join_all;
use serde_json::Value;

use crate::support::{
    binary::list,
    check_app_command::{check_app, report, verdict},
    repository,
};

/// The cases whose truth is out of reach, with the verdict that they get and the text that names
/// the limit.
const LIMITS: [(&str, &str, &str); 4] = [
    ("hard-audited", "leftover", r#""ignore":"shop_audit""#),
    ("hard-view_counter-stock5", "race", r#""ignore":"shop_product.views""#),
    ("hard-never_checks", "ok", "--invariant"),
    ("hard-always-exit-0", "inconclusive", "always succeeds"),
];

const ORM_CASES: [(&str, &str); 3] =
    [("dj-save", "dj.py"), ("ar-save", "ar.rb"), ("eloquent-save", "eloquent.php")];

async fn mismatch(name: &str, truth: &str, arguments: &str) -> Option<String> {
    let lesser = truth
        .split_once(' ')
        .map(|(severity, id)| format!(r#""id":"{id}","severity":"{severity}""#));
    let (expected, text) = match (LIMITS.iter().find(|(it, ..)| *it == name), truth, &lesser) {
        (Some((_, verdict, text)), ..) => (*verdict, *text),
        (None, _, Some(finding)) => ("ok", finding.as_str()),
        (None, "serial-bug", _) => ("invariant", "even without concurrency"),
        (None, "expired", _) => ("lease-expired", "--replay"),
        (None, "ok", _) => ("ok", "No race in"),
        (None, "inconclusive", _) => (truth, "--"),
        (None, ..) => (truth, r#""severity":"failure""#),
    };
    let expected_code = match expected {
        "ok" => 0,
        "inconclusive" => 2,
        _ => 1,
    };
    let (code, report) = report(check_app(&format!("--json {arguments}"))).await;
    let is_right =
        (verdict(&report), code) == (expected, expected_code) && report.to_string().contains(text);
    let lacks_line = truth == "race" && !has_source_line(name, &report);
    (!is_right || lacks_line)
        .then(|| format!("{name}: expected {expected} and {text:?}, got {report}"))
}

/// Whether an ORM's lost update has the line of its read, and then that of its write.
fn has_source_line(name: &str, report: &Value) -> bool {
    let Some((_, file)) = ORM_CASES.iter().find(|(case, _)| name.ends_with(case)) else {
        return true;
    };
    let mut lines =
        list(&report["findings"][0], "conflict").iter().flat_map(|it| list(it, "source"));
    let source = repository::read(&format!("tests/check-app/{file}"));
    let mut next = |code: &[&str]| {
        lines.next().filter(|it| it["file"] == *file).is_some_and(|it| {
            let line = source.lines().nth(it["line"].as_u64().unwrap() as usize - 1).unwrap();
            code.iter().any(|it| line.contains(it))
        })
    };
    next(&["Product"]) && next(&["save()", "update!"])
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
