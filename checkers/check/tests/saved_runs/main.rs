//! Judges the saved runs of every case in `checkers/fixtures/apps/cases.tsv`, without a server, and
//! compares each report with its snapshot. `LOCKLAB_CASES='dj-* kind-trigger'` selects cases.

#![expect(clippy::unwrap_used, clippy::panic, reason = "the helpers of a test")]

mod accuracy;
mod advice;
mod case;
mod claims;
mod footers;
mod locks;

use std::{collections::BTreeSet, env, fs, panic, path::Path};

use locklab_check::app;
use serde_json::Value;

use crate::case::{Case, RECORDED, Report};

const FILTER: &str = "LOCKLAB_CASES";
/// The versions that wrote the accepted files, the oldest last.
const ACCEPTED_SUFFIXES: [&str; 5] =
    [".23c19e58.toml", ".5d5dae37.toml", ".5f6b4a40.toml", ".dc5bae83.toml", ".toml"];

fn assert_case(case: &Case) -> Report {
    let Case { name, verdict, .. } = case;
    let runs = case.runs();
    let report = case.judge(&runs, "", None);
    assert_eq!(report.verdict(), *verdict, "{name}:\n{}", report.text);
    report.items("findings").for_each(|finding| claims::assert_supported(name, finding));
    advice::assert_fits(name, &report);
    if case.is_of_lock() {
        locks::assert_faults(case, &runs, &report);
    }
    if name.starts_with("possible-") {
        assert_asks(case, &runs, &report);
    }
    if report.members("findings", "id").contains(&"duplicate") {
        assert_eq!(case.judge(&runs, "--strict", None).verdict(), "duplicate");
        assert_eq!(case.judge(&runs, "--allow duplicate", None).verdict(), "warning duplicate");
    }
    if name == "trylock-endless" {
        assert_eq!(case.judge(&runs, "--require fail-open", None).verdict(), "inconclusive");
        assert_eq!(case.judge(&runs, "--strict", None).verdict(), "ok");
    }

    let anomalies = report.members("findings", "anomaly").join(", ");
    let text = footers::split(&report.text).map_or_else(|| report.text.clone(), |(text, _)| text);
    let mut snapshot = format!("verdict: {verdict}\nanomalies: [{anomalies}]\n\n{text}");
    if !report.plan.is_empty() {
        snapshot += &format!("\nplanned pairs:\n  {}\n", report.plan.join("\n  "));
    }
    let is_unraced = report.members("gaps", "id").contains(&"unraced-pair");
    if report.items("findings").len() > 0 || is_unraced {
        let file = case.judge(&runs, "--accept", None).accepted;
        snapshot += &entries(&file);
        // With the entries of other findings, a check would make runs that were not saved.
        if ["late-release", "no-ttl", "lock-leak", "fail-open"].contains(&verdict.as_str())
            || is_unraced
            || name.starts_with("duplicate-")
        {
            let Report { json, text, .. } = case.judge(&runs, "", Some(&file));
            assert_eq!(json["result"], "pass", "{name} does not pass with:\n{file}\n{text}");
            assert_eq!(case.judge(&runs, "--accept", Some(&file)).accepted, file, "{name}");
        }
    }
    if report.items("findings").len() > 3 {
        assert!(report.narrow_text.lines().count() <= 120, "{name}:\n{}", report.narrow_text);
        snapshot += &format!("\nin a narrow terminal:\n{}", report.narrow_text);
    }
    assert_snapshot(&format!("{RECORDED}/snapshots"), name, &snapshot);

    // Users have stored such files, so these are never written again.
    for file in accepted_files("accepted", name) {
        // A file has an entry for a lock's fault only if it was written with `--require`.
        let faults = report.items("locks").flat_map(|lock| lock["faults"].as_array().unwrap());
        let unlisted = faults
            .filter_map(Value::as_str)
            .filter(|id| *id != "lease-expired" && !file.contains(&format!("verdict = \"{id}\"")));
        let flags = String::from_iter(unlisted.map(|id| format!("--allow {id} ")));
        let Report { json, text, .. } = case.judge(&runs, &flags, Some(&file));
        assert_eq!(json["result"], "pass", "{name} does not pass with its file:\n{file}\n{text}");
    }
    report
}

fn assert_snapshot(folder: &str, name: &str, text: &str) {
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(folder);
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, text));
}

/// A possible race leads the report, until `--strict` fails it or `--accept` silences it.
fn assert_asks(case: &Case, runs: &Value, report: &Report) {
    assert!(report.text.starts_with("Possible race"), "{}", report.text);
    // Only a word of its 200 response suggests that the second batch is refused.
    let strict = if case.name == "possible-batch" { "warning reply" } else { "reply" };
    assert_eq!(case.judge(runs, "--strict", None).verdict(), strict);
    assert_eq!(case.judge(runs, "--allow reply", None).verdict(), "warning reply");
    let file = case.judge(runs, "--accept", None).accepted;
    let as_race = file.replace(r#"verdict = "reply""#, r#"verdict = "race""#);
    for file in [file, as_race] {
        let Report { text, .. } = case.judge(runs, "", Some(&file));
        assert!(text.starts_with("No new failure"), "{file}\n{text}");
    }
}

fn accepted_files(folder: &str, case: &str) -> Vec<String> {
    let paths = ACCEPTED_SUFFIXES.map(|suffix| format!("{RECORDED}/{folder}/{case}{suffix}"));
    paths.iter().filter_map(|path| fs::read_to_string(path).ok()).collect()
}

/// An accepted file without its comments and reasons.
fn entries(file: &str) -> String {
    let lines = file.lines().filter(|line| !line.starts_with('#') && !line.starts_with("reason"));
    lines.flat_map(|line| [line, "\n"]).collect()
}

fn assert_every_id_occurs(reports: &[(&Case, Report)]) {
    let mut seen = BTreeSet::new();
    for (_, report) in reports {
        let verdicts = report.items("pairs").flat_map(|pair| pair["verdicts"].as_array().unwrap());
        seen.extend(verdicts.map(|id| ("verdict", id.as_str().unwrap())));
        for (kind, list, member) in
            [("anomaly", "findings", "anomaly"), ("gap", "gaps", "id"), ("excuse", "excuses", "id")]
        {
            seen.extend(report.members(list, member).into_iter().map(|id| (kind, id)));
        }
    }
    let mut missing = app::report_ids();
    missing.retain(|(kind, id)| !seen.contains(&(*kind, id.as_str())));
    assert!(missing.is_empty(), "add a case for each of these: {missing:?}");
}

fn select(cases: &[Case]) -> Vec<&Case> {
    let Ok(patterns) = env::var(FILTER) else { return cases.iter().collect() };
    let patterns = Vec::from_iter(patterns.split(' ').map(|it| glob::Pattern::new(it).unwrap()));
    let is_selected = |case: &&Case| patterns.iter().any(|pattern| pattern.matches(&case.name));
    let selected = Vec::from_iter(cases.iter().filter(is_selected));
    assert!(!selected.is_empty(), "{FILTER} matches no name in checkers/fixtures/apps/cases.tsv");
    selected
}

#[test]
fn every_case_has_its_verdict_and_its_snapshot() {
    let cases = case::all();
    let mut reports = Vec::new();
    let mut failed = Vec::new();
    for case in select(&cases) {
        // One changed report must not hide the others.
        match panic::catch_unwind(|| assert_case(case)) {
            Ok(report) => reports.push((case, report)),
            Err(_) => failed.push(case.name.as_str()),
        }
    }
    assert_eq!(failed, [""; 0], "see \"Reviewing a changed snapshot\" in checkers/check/README.md");
    if reports.len() == cases.len() {
        assert_snapshot(RECORDED, "footers", &footers::list(&reports));
        assert_every_id_occurs(&reports);
        locks::assert_each_fix_is_followed(&reports);
        reports.retain(|(case, _)| !case.is_of_lock());
        advice::assert_each_kind_is_followed(&reports);
        accuracy::assert_published(&reports);
        accuracy::assert_gaps_are_rare(&reports);
    }
}

#[test]
fn every_saved_file_belongs_to_one_case() {
    let mut names = BTreeSet::new();
    for Case { name, .. } in case::all() {
        assert!(names.insert(name.clone()), "two cases are named {name}");
        let files = ["accepted", "accepted-live"].map(|it| accepted_files(it, &name)).concat();
        let distinct = BTreeSet::from_iter(files.iter().map(|it| entries(it).replace('\n', "")));
        assert_eq!(files.len(), distinct.len(), "{name}: save only an accepted file that differs");
    }
    for (folder, extensions) in [
        ("accepted", &ACCEPTED_SUFFIXES[..]),
        ("accepted-live", &ACCEPTED_SUFFIXES),
        ("runs", &[".yaml", ".yaml.gz"]),
        ("snapshots", &[".snap", ".snap.new"]),
    ] {
        for file in fs::read_dir(Path::new(RECORDED).join(folder)).unwrap() {
            let file = file.unwrap().file_name().into_string().unwrap();
            let name = extensions.iter().find_map(|extension| file.strip_suffix(extension));
            assert!(
                name.is_some_and(|name| names.contains(name)),
                "checkers/recorded/{folder}/{file} belongs to no case"
            );
        }
    }
}
