//! Runs `locklab check` on a worker, and reads its card.

use std::{
    collections::BTreeMap,
    fs,
    process::{Command, Output},
};

use serde_json::Value;

use crate::support::{
    binary::{self, list, text},
    cpu_budget::{Share, reserve},
    repository::{PYTHON, ROOT},
};

pub const MISTAKES: &str =
    "release,held,race,down,crash,late-release,handover,late-renewal,early-release";

/// The search pins leases, so a long one costs no time, and no stall can outlast it.
pub const LONG_TTL_MS: u32 = 30_000;

/// Several schedules wait this long for a worker that never gives up.
pub const SHORT_PATIENCE: &str = "--patience=2s";

/// For a worker whose whole search, which runs daily, takes long.
pub const SHORT_SEARCH: &str = "--budget=25";

/// The command line of a lock in `handwritten.py`, with the lease that it takes.
pub fn handwritten(name: &str, ttl_ms: u32) -> Vec<String> {
    let ttl = format!("TTL_MS={ttl_ms}");
    let script = format!("{ROOT}/checkers/fixtures/locks/handwritten.py");
    let words = ["env", &ttl, PYTHON, "-IS", &script].into_iter().chain(name.split(' '));
    words.map(str::to_owned).collect()
}

pub fn check(flags: &[&str], worker: &[String]) -> Command {
    let mut command = binary::command(&["check"]);
    command.args(flags).arg("--").args(worker);
    command.env("NODE_PATH", format!("{ROOT}/.venv/node/node_modules"));
    command
}

/// Runs a check within the CPU budget.
pub async fn run(flags: &[&str], worker: &[String]) -> Output {
    // Each schedule of a semaphore or a rate limiter starts several more workers.
    let is_heavy = flags.iter().any(|it| it.starts_with("--holders") || it.starts_with("--rate"));
    // Workers that load a library start so slowly that another test would make them miss a window.
    let has_library = !worker.iter().any(|word| word.ends_with("handwritten.py"));
    let share = match (is_heavy, has_library) {
        (true, true) => Share::All,
        (true, false) => Share::Core,
        (false, _) => Share::HalfCore,
    };
    let _cpu = reserve(share).await;
    binary::output(check(flags, worker)).await
}

/// The exit code and the JSON report of a check. Logs the runs that the check itself repeated.
pub async fn report(flags: &[&str], worker: &[String]) -> (i32, Value) {
    let (code, report) = binary::read(&run(&[&["--json"], flags].concat(), worker).await);
    for retry in list(scope(&report), "retries") {
        binary::log_retry(&format!("locklab check -- {}", worker.join(" ")), &retry.to_string());
    }
    (code, report)
}

/// The command and the numbers of schedules.
pub fn scope(report: &Value) -> &Value {
    &list(report, "parts").last().unwrap()["evidence"][0]
}

/// The result of each trial, by name.
pub fn by_trial(report: &Value) -> BTreeMap<String, Value> {
    let results = list(&report["parts"][0], "evidence").iter();
    results.map(|result| (result["trial"].as_str().unwrap().to_owned(), result.clone())).collect()
}

/// The results of these trials, all of which must be measured.
pub async fn results(trials: &str, flags: &[&str], worker: &[String]) -> BTreeMap<String, Value> {
    let (_, report) = report(&[&["--only", trials], flags].concat(), worker).await;
    let results = by_trial(&report);
    let is_measured = !results.is_empty() && with_verdicts(&results, &["not_measured"]).is_empty();
    assert!(is_measured, "{worker:?} was not measured: {report:#}");
    results
}

pub async fn assert_no_mistakes(worker: &[String]) {
    assert_no_mistakes_with(&[], worker).await;
}

pub async fn assert_no_mistakes_with(flags: &[&str], worker: &[String]) {
    let results = results(MISTAKES, &[&[SHORT_PATIENCE], flags].concat(), worker).await;
    let passed = with_verdicts(&results, &["pass", "not_applicable"]);
    assert_eq!(passed.len(), MISTAKES.split(',').count(), "{worker:?}: {results:#?}");
}

/// The trials with one of these verdicts.
pub fn with_verdicts(results: &BTreeMap<String, Value>, verdicts: &[&str]) -> Vec<String> {
    let matching = results.iter().filter(|(_, it)| verdicts.iter().any(|v| it["verdict"] == *v));
    matching.map(|(trial, _)| trial.clone()).collect()
}

/// Writes an example to a file, as a user would, and returns the command line that runs it.
pub fn example(language: &str, folder: &tempfile::TempDir) -> Vec<String> {
    example_with(&[], language, folder)
}

pub fn example_with(flags: &[&str], language: &str, folder: &tempfile::TempDir) -> Vec<String> {
    let source = binary::run(&[&["check", "--example", language], flags].concat());
    assert!(source.status.success(), "{}", text(&source.stderr));
    let (interpreter, file) = match language {
        "python" => (PYTHON, "worker.py"),
        "node" => ("node", "worker.js"),
        other => (other, "worker"),
    };
    let path = folder.path().join(file);
    fs::write(&path, source.stdout).unwrap();
    if language == "node" {
        let modules = format!("{ROOT}/.venv/node/node_modules");
        std::os::unix::fs::symlink(modules, folder.path().join("node_modules")).unwrap();
    }
    vec![interpreter.to_owned(), path.display().to_string()]
}
