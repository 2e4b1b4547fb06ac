//! Runs `locklab check-app` on the programs in `checkers/fixtures/apps/`.

use std::{env, process::Command};

use serde_json::Value;

use crate::support::{
    binary::{self, list, locklab, text},
    cpu_budget::{Share, reserve},
    report_ids::assert_ids,
    repository::ROOT,
};

/// A shell that finds `locklab` and the test programs' interpreters.
pub fn shell(script: &str) -> Command {
    let mut command = binary::command_of("sh", &["-c", script]);
    let binary = locklab().trim_end_matches("/locklab");
    command.env("PATH", format!("{binary}:{ROOT}/.venv/bin:{}", env::var("PATH").unwrap()));
    command.env("NODE_PATH", format!("{ROOT}/.venv/node/node_modules"));
    command
        .env("PYTHONDONTWRITEBYTECODE", "1")
        .current_dir(format!("{ROOT}/checkers/fixtures/apps"));
    command
}

/// `arguments` are quoted as in a shell.
pub fn check_app(arguments: &str) -> Command {
    shell(&format!("exec locklab check-app {arguments}"))
}

/// The exit code, and both outputs on one line.
pub async fn run(command: Command) -> (i32, String) {
    run_with(Share::HalfCore, command).await
}

/// [`run`], with this share of the CPU.
pub async fn run_with(share: Share, command: Command) -> (i32, String) {
    let _cpu = reserve(share).await;
    let output = binary::output(command).await;
    let all = text(&[output.stdout, output.stderr].concat());
    (output.status.code().unwrap(), all.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// The exit code and the report of a command with `--json`.
pub async fn report(command: Command) -> (i32, Value) {
    let _cpu = reserve(Share::HalfCore).await;
    let (code, report) = binary::read(&binary::output(command).await);
    assert_ids(&report);
    (code, report)
}

/// The id of the worst failed check, or else `ok` or `inconclusive`.
pub fn verdict(report: &Value) -> &str {
    let check = &list(&report["parts"][0], "checks")[0];
    match check["met"].as_str().unwrap() {
        "yes" => "ok",
        "no" => check["id"].as_str().unwrap(),
        _ => "inconclusive",
    }
}

/// The faults of the Redis locks with commas between them, or else `-` or `no lock`.
pub fn lock_faults(report: &Value) -> String {
    let locks = list(report, "locks");
    let ids = locks.iter().flat_map(|lock| list(lock, "faults")).filter_map(Value::as_str);
    match Vec::from_iter(ids).join(",") {
        _ if locks.is_empty() => "no lock".to_owned(),
        ids if ids.is_empty() => "-".to_owned(),
        ids => ids,
    }
}
