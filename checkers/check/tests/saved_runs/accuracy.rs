//! How often the cases' reports differ from their truth, as `checkers/docs/what-a-pass-proves.md`
//! publishes it.

use std::{env, fs};

use crate::case::{Case, Report};

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/what-a-pass-proves.md");
const HEADING: &str = "| programs | result | cases |\n|---|---|---|\n";
/// If this is set, the table is written instead of compared.
const WRITE: &str = "LOCKLAB_DOCS";

#[derive(Clone, Copy, PartialEq)]
enum Group {
    Racy,
    Correct,
    /// Correct, and written only to provoke a gap or an excuse.
    Contrived,
}

/// `None` if the right result is neither a failure from concurrency nor a plain pass.
fn group(Case { name, truth, .. }: &Case) -> Option<Group> {
    match truth.split(' ').next().unwrap() {
        "ok" if name.starts_with("gap-") || name.starts_with("excuse-") => Some(Group::Contrived),
        "ok" => Some(Group::Correct),
        "inconclusive" | "note" | "serial-bug" | "warning" => None,
        _ => Some(Group::Racy),
    }
}

fn has_gap(report: &Report) -> bool {
    report.items("gaps").len() > 0
}

fn is_silent_pass(report: &Report) -> bool {
    report.json["result"] == "pass"
        && !has_gap(report)
        && !report.members("findings", "severity").contains(&"warning")
}

/// The names of a group's cases that meet a condition, and the size of the group.
fn share<'a>(
    reports: &[(&'a Case, Report)],
    wanted: Group,
    condition: impl Fn(&Report) -> bool,
) -> (Vec<&'a str>, usize) {
    let members = || reports.iter().filter(|(case, _)| group(case) == Some(wanted));
    let matching = members().filter(|(_, report)| condition(report));
    (matching.map(|(case, _)| case.name.as_str()).collect(), members().count())
}

pub fn assert_gaps_are_rare(reports: &[(&Case, Report)]) {
    let (names, total) = share(reports, Group::Correct, has_gap);
    assert!(
        5 * names.len() <= total,
        "over a fifth of {total} correct cases name a gap: {names:?}"
    );
}

pub fn assert_published(reports: &[(&Case, Report)]) {
    let with_result = |group, result: &str| share(reports, group, |it| it.json["result"] == result);
    let rows = [
        ("with a race", "**missed**: the check passes", with_result(Group::Racy, "pass")),
        (
            "with a race",
            "missed, without a gap or a warning",
            share(reports, Group::Racy, is_silent_pass),
        ),
        ("with a race", "inconclusive", with_result(Group::Racy, "inconclusive")),
        ("correct", "**false failure**", with_result(Group::Correct, "fail")),
        ("correct", "inconclusive", with_result(Group::Correct, "inconclusive")),
        ("correct", "names a gap", share(reports, Group::Correct, has_gap)),
        ("contrived", "names a gap", share(reports, Group::Contrived, has_gap)),
    ];
    let table = rows.each_ref().map(|(programs, result, (names, total))| {
        let percent = 100.0 * names.len() as f64 / *total as f64;
        format!("| {programs} | {result} | {} of {total} ({percent:.1}%) |", names.len())
    });
    let table = table.join("\n");
    let page = fs::read_to_string(PAGE).unwrap();
    let (before, rest) = page.split_once(HEADING).unwrap();
    let (published, after) = rest.split_once("\n\n").unwrap();
    if env::var_os(WRITE).is_some() {
        fs::write(PAGE, format!("{before}{HEADING}{table}\n\n{after}")).unwrap();
    } else {
        assert!(
            published == table,
            "checkers/docs/what-a-pass-proves.md is out of date. To rewrite it, set {WRITE}\n\
             {table}\n{rows:?}"
        );
    }
}
