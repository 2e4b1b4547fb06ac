//! The faults of Redis locks, against `checkers/fixtures/apps/locks/faults.tsv`.

use std::{collections::BTreeSet, fs};

use serde_json::Value;

use crate::case::{Case, PROGRAMS, Report};

const ALL: &str = "--require lease-expired,late-release,no-ttl,lock-leak,fail-open";

/// As the table has them.
fn faults(report: &Report) -> String {
    let ids = report.items("locks").flat_map(|lock| lock["faults"].as_array().unwrap());
    match Vec::from_iter(ids.filter_map(Value::as_str)).join(",") {
        _ if report.items("locks").len() == 0 => "no lock".to_owned(),
        ids if ids.is_empty() => "-".to_owned(),
        ids => ids,
    }
}

fn expected(name: &str) -> Option<String> {
    let table = fs::read_to_string(format!("{PROGRAMS}/locks/faults.tsv")).unwrap();
    let row = table.lines().find(|row| row.split('\t').next() == Some(name))?;
    row.split('\t').nth(2).map(str::to_owned)
}

pub fn assert_faults(case: &Case, runs: &Value, report: &Report) {
    let Case { name, .. } = case;
    assert_eq!(Some(faults(report)), expected(name), "{name}:\n{}", report.text);
    assert!(report.items("locks").len() <= 1, "{name}:\n{}", report.text);
    let checks = report.items("locks").flat_map(|lock| lock["checks"].as_array().unwrap());
    for fault in checks.filter(|check| check["status"] == "fault") {
        assert!(fault["source"][0]["line"].is_u64() && fault["fix"].is_string(), "{name}: {fault}");
    }
    match name.as_str() {
        "lock-django_only" => assert_an_expiry_needs_require(case, runs),
        "lock-lease_guarded" | "lock-seat_hold" => {
            assert_eq!(case.judge(runs, ALL, None).verdict(), "ok", "{name}");
        }
        "lock-penalty_after_refusal" => {
            assert_eq!(case.judge(runs, "--require lock-leak", None).verdict(), "lock-leak");
        }
        _ => {}
    }
}

/// The case has `lease-expired` and `late-release`.
fn assert_an_expiry_needs_require(case: &Case, runs: &Value) {
    assert_eq!(case.judge(runs, "--strict", None).members("findings", "id"), ["late-release"]);
    let allowed = "--allow late-release";
    assert_eq!(case.judge(runs, allowed, None).verdict(), "warning late-release");

    // The saved runs lack the real pause that a failure needs.
    assert_eq!(
        case.judge(runs, &format!("{allowed} --require lease-expired"), None).verdict(),
        "inconclusive"
    );
}

pub fn assert_each_fix_is_followed(reports: &[(&Case, Report)]) {
    let mut given = BTreeSet::new();
    let mut followed = BTreeSet::new();
    for (Case { name, twin, .. }, report) in reports.iter().filter(|(case, _)| case.is_of_lock()) {
        let checks = report.items("locks").flat_map(|lock| lock["checks"].as_array().unwrap());
        let fixes = Vec::from_iter(checks.filter_map(|check| check["fix"].as_str()));
        given.extend(fixes.clone());
        if let Some(twin) = twin {
            assert_eq!(expected(twin).as_deref(), Some("-"), "{twin} does not fix {name}");
            followed.extend(fixes);
        }
    }
    assert_eq!(given, followed, "name a twin for each fix");
}
