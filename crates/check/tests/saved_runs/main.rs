//! Judges the saved runs of every case in `tests/check-app/cases.tsv`, without a server, and
//! compares each report with its snapshot.

#![expect(clippy::unwrap_used, clippy::panic, reason = "the helpers of a test")]

mod claims;

use std::{collections::BTreeSet, env, fs, io, panic, path::Path};

use clap::Parser;
use flate2::read::GzDecoder;
use locklab_check::app::{self, AppReport, CheckAppArgs, Project};
use serde_json::Value;
use yaml_serde::Value as Yaml;

const PROGRAMS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/check-app");
const WIDTH: usize = 100;

#[derive(Parser)]
struct CommandLine {
    #[command(flatten)]
    args: CheckAppArgs,
}

/// The inverse of `write_runs` in `scripts/cases.py`.
fn json(yaml: Yaml) -> Value {
    match yaml {
        Yaml::Tagged(bytes) => bytes.value.as_str().unwrap().bytes().collect(),
        Yaml::Sequence(items) => items.into_iter().map(json).collect(),
        Yaml::Mapping(members) => {
            let member =
                |(name, value): (Yaml, Yaml)| (name.as_str().unwrap().to_owned(), json(value));
            members.into_iter().map(member).collect()
        }
        scalar => serde_json::to_value(scalar).unwrap(),
    }
}

fn read_runs(name: &str) -> io::Result<String> {
    let path = format!("{PROGRAMS}/runs/{name}.yaml");
    match fs::File::open(format!("{path}.gz")) {
        Ok(file) => io::read_to_string(GzDecoder::new(file)),
        Err(_) => fs::read_to_string(path),
    }
}

fn judge(name: &str, folder: &str, arguments: &str) -> AppReport {
    // A project is read from the working directory, so this file has only one test.
    env::set_current_dir(Path::new(PROGRAMS).join(folder)).unwrap();
    let words = shlex::split(&format!("check-app {arguments}")).unwrap();
    let project = Project::load(&CommandLine::parse_from(words).args).unwrap();
    let unreadable = |error: &dyn ToString| -> ! {
        panic!("{name}: {}. Run: make record-case NAME={name}", error.to_string())
    };
    let text = read_runs(name).unwrap_or_else(|error| unreadable(&error));
    let runs = json(yaml_serde::from_str(&text).unwrap());
    app::judge_saved_runs(&project, runs).unwrap_or_else(|error| unreadable(&error))
}

/// The verdict as the table has it: the worst finding, unless the check is inconclusive.
fn verdict(report: &Value) -> String {
    let worst = &report["findings"][0];
    match (report["result"].as_str().unwrap(), worst["severity"].as_str(), worst["id"].as_str()) {
        ("fail", _, Some(id)) => id.to_owned(),
        ("pass", Some(severity), Some(id)) => format!("{severity} {id}"),
        ("pass", ..) => "ok".to_owned(),
        (result, ..) => result.to_owned(),
    }
}

fn texts<'a>(values: impl Iterator<Item = &'a Value>) -> Vec<String> {
    values.filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Returns the verdicts and the anomalies of the report.
fn assert_case(name: &str, expected: &str, folder: &str, arguments: &str) -> Vec<String> {
    let report = judge(name, folder, arguments);
    let json = serde_json::to_value(&report).unwrap();
    let text = anstream::adapter::strip_str(&report.text(WIDTH, false)).to_string();
    assert_eq!(verdict(&json), expected, "{name}:\n{text}");

    let items = |name: &str| json[name].as_array().unwrap().iter();
    items("findings").for_each(|finding| claims::assert_supported(name, finding));
    let verdicts = texts(items("pairs").flat_map(|pair| pair["verdicts"].as_array().unwrap()));
    let anomalies = texts(items("findings").map(|finding| &finding["anomaly"]));
    let mut settings = insta::Settings::new();
    settings.set_snapshot_path(format!("{PROGRAMS}/snapshots"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    let snapshot = format!("verdict: {expected}\nanomalies: [{}]\n\n{text}", anomalies.join(", "));
    settings.bind(|| insta::assert_snapshot!(name, snapshot));
    [verdicts, anomalies].concat()
}

#[test]
fn every_case_has_its_verdict_and_its_snapshot() {
    let table = fs::read_to_string(format!("{PROGRAMS}/cases.tsv")).unwrap();
    let mut names = BTreeSet::new();
    let mut failed = Vec::new();
    let mut seen = BTreeSet::new();
    for line in table.lines().skip(1) {
        let [name, _, verdict, _, folder, arguments] = line.split('\t').collect::<Vec<_>>()[..]
        else {
            panic!("expected six columns: {line}");
        };
        assert!(names.insert(name), "two cases are named {name}");
        // One changed report must not hide the others.
        match panic::catch_unwind(|| assert_case(name, verdict, folder, arguments)) {
            Ok(ids) => seen.extend(ids),
            Err(_) => failed.push(name),
        }
    }
    assert_eq!(failed, [""; 0], "see \"Reviewing a changed snapshot\" in CONTRIBUTING.md");

    let ids = app::verdicts_and_anomalies();
    let mut ids = texts(ids.as_array().unwrap().iter().flat_map(|it| it.as_array().unwrap()));
    ids.retain(|id| !seen.contains(id));
    assert_eq!(ids, [""; 0], "these verdicts and anomalies have no case");

    for folder in ["runs", "snapshots"] {
        for file in fs::read_dir(Path::new(PROGRAMS).join(folder)).unwrap() {
            let path = file.unwrap().path();
            let name = path.file_prefix().unwrap().to_str().unwrap();
            assert!(names.contains(name), "{} belongs to no case", path.display());
        }
    }
}
