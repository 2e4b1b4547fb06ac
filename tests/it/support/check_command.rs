//! Runs `locklab check` on a worker, and reads its card.

use std::{collections::BTreeMap, fs, process::Command};

use serde_json::Value;

use crate::support::binary::{self, list, text};

pub const ROOT: &str = env!("CARGO_MANIFEST_DIR");

pub const PYTHON: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/.venv/bin/python");

pub const MISTAKES: &str = "release,held,race,down,crash,late-release";

/// The command line of a lock in `handwritten.py`, with the lease that it takes.
pub fn handwritten(name: &str, ttl_ms: u32) -> Vec<String> {
    let (ttl, script) = (format!("TTL_MS={ttl_ms}"), format!("{ROOT}/tests/check/handwritten.py"));
    let words = ["env", &ttl, PYTHON, "-IS", &script].into_iter().chain(name.split(' '));
    words.map(str::to_owned).collect()
}

pub fn check(flags: &[&str], worker: &[String]) -> Command {
    let mut command = binary::command(&["check"]);
    command.args(flags).arg("--").args(worker);
    command.env("NODE_PATH", format!("{ROOT}/.venv/node/node_modules"));
    command
}

/// The JSON result of each trial, by name. Repeats the trials that a busy machine left unmeasured.
pub async fn results(trials: &str, flags: &[&str], worker: &[String]) -> BTreeMap<String, Value> {
    let (mut results, mut pending) = (BTreeMap::new(), trials.to_owned());
    let mut error = String::new();
    for _ in 0..3 {
        let flags = [&["--json", "--only", &pending], flags].concat();
        let output = binary::output(check(&flags, worker)).await;
        // There is no report if the worker's lease expired even while it ran alone.
        if output.status.code() == Some(2) && output.stdout.is_empty() {
            error = text(&output.stderr);
            continue;
        }
        let (_, report) = binary::read(&output);
        for result in list(&report["parts"][0], "evidence") {
            results.insert(result["trial"].as_str().unwrap().to_owned(), result.clone());
        }
        let unmeasured = having(&results, &["not_measured"]);
        if unmeasured.is_empty() {
            return results;
        }
        pending = unmeasured.join(",");
    }
    panic!("{worker:?} was not measured: {error}{results:#?}");
}

/// The trials with one of these verdicts.
pub fn having(results: &BTreeMap<String, Value>, verdicts: &[&str]) -> Vec<String> {
    let matching = results.iter().filter(|(_, it)| verdicts.iter().any(|v| it["verdict"] == *v));
    matching.map(|(trial, _)| trial.clone()).collect()
}

/// Writes an example to a file, as a user would, and returns the command line that runs it.
pub fn example(language: &str, folder: &tempfile::TempDir) -> Vec<String> {
    let source = binary::run(&["check", "--example", language]);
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
