//! Runs the k6 scripts, and reads their results. The caller reserves a core.

use std::{path::Path, process::Stdio, thread};

use nix::{
    sys::signal::{self, Signal},
    unistd::Pid,
};
use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::process::{Child, Command};

use crate::support::repository::ROOT;

/// k6's exit code for a threshold that was crossed.
pub const THRESHOLD_CROSSED: i32 = 99;

/// k6's exit code for a script that rejected its variables.
pub const SCRIPT_EXCEPTION: i32 = 107;

/// k6's exit code for a run that the script aborted.
pub const ABORTED: i32 = 108;

const K6_MISSING: &str =
    "the tests need k6 on PATH: see https://k6.io, or run scripts/k6 and `make test`";

/// What a shell may set for every script that runs in it.
pub const SHELL: &[&str] = &[
    "K6_DISCARD_RESPONSE_BODIES=true",
    "K6_THROW=true",
    "K6_SUMMARY_TREND_STATS=avg",
    "K6_SYSTEM_TAGS=status",
    "K6_NO_CONNECTION_REUSE=true",
    "K6_BATCH=1",
];

/// A run of k6 that has ended.
pub struct Run {
    pub code: Option<i32>,
    pub text: String,
    /// The contents of SUMMARY_JSON; null if the script did not write it.
    pub report: Value,
    /// Where `{folder}` in a variable was.
    pub folder: TempDir,
}

impl Run {
    #[track_caller]
    pub fn assert_exit_code(self, code: i32) -> Self {
        assert_eq!(self.code, Some(code), "{}", self.text);
        self
    }

    #[track_caller]
    pub fn assert_output(self, expected: &str) -> Self {
        assert!(self.text.contains(expected), "says {expected:?}: {}", self.text);
        self
    }

    /// Fails unless the summary begins with this verdict.
    #[track_caller]
    pub fn assert_verdict(self, verdict: &str) -> Self {
        assert!(self.text.trim_start().starts_with(verdict), "{verdict:?}: {}", self.text);
        self
    }

    /// Fails unless this threshold was crossed, maybe among others.
    #[track_caller]
    pub fn assert_crossed(self, threshold: &str) -> Self {
        let run = self.assert_exit_code(THRESHOLD_CROSSED);
        assert!(run.crossed().contains(&threshold), "{threshold}: {}", run.text);
        run
    }

    /// Fails unless these thresholds were crossed, and no others.
    #[track_caller]
    pub fn assert_crossed_only(self, thresholds: &[&str]) -> Self {
        let run = self.assert_exit_code(THRESHOLD_CROSSED);
        assert_eq!(run.crossed(), thresholds, "{}", run.text);
        run
    }

    /// The thresholds that were crossed.
    pub fn crossed(&self) -> Vec<&str> {
        let crossed = self.report["crossed_thresholds"].as_array().unwrap();
        crossed.iter().map(|it| it["metric"].as_str().unwrap()).collect()
    }

    /// One member of each row of a comparison.
    pub fn column(&self, member: &str) -> Vec<&Value> {
        self.report["rows"].as_array().unwrap().iter().map(|row| &row[member]).collect()
    }
}

/// Runs a script with variables, or with k6's own flags.
pub async fn k6(url: &str, script: &str, arguments: &[&str]) -> Run {
    Running::start(url, script, arguments).wait().await
}

/// The options that a script has by default.
pub async fn inspect(script: &str) -> Value {
    let mut command = k6_command();
    command.arg("inspect").arg(format!("{ROOT}/load-tests/{script}"));
    let output = command.output().await.expect(K6_MISSING);
    serde_json::from_slice(&output.stdout).unwrap()
}

/// k6 with an empty environment, which it would read as script variables.
///
/// `scripts/test` knows the tests that need k6 by their names. Any other would fail only where k6
/// is missing, so it fails here instead.
fn k6_command() -> Command {
    let thread = thread::current();
    if let Some(test) = thread.name().filter(|name| name.contains("::")) {
        let is_known =
            ["load_tests::", "dashboards_show_data::"].iter().any(|it| test.contains(it));
        assert!(is_known, "{test} runs k6, so move it into a module named `load_tests`");
    }
    let mut command = Command::new("k6");
    command.env_clear().env("PATH", std::env::var_os("PATH").unwrap_or_default());
    command
}

/// A k6 run in progress.
pub struct Running {
    pub child: Child,
    pub folder: TempDir,
}

impl Running {
    pub fn start(url: &str, script: &str, arguments: &[&str]) -> Self {
        let folder = TempDir::new().unwrap();
        let mut command = k6_command();
        command.env("K6_NO_USAGE_REPORT", "true");
        // Less garbage collection, which saves CPU time.
        command.env("GOGC", "400");
        // A busy machine makes k6 late. A test of that passes `LATE_MS=`.
        if ["high-load", "breakpoint", "spike", "soak"].iter().any(|it| script.starts_with(it)) {
            command.env("LATE_MS", "60000");
        }
        command.env("SUMMARY_JSON", folder.path().join("summary.json"));
        command.args(["run", "--quiet", "-e", &format!("BASE_URL={url}")]);
        for argument in arguments {
            let argument = argument.replace("{folder}", folder.path().to_str().unwrap());
            match argument.split_once('=') {
                // Secrets go in the environment, because other users can read arguments.
                Some((name, value)) if name.starts_with("K6_") || name == "ADMIN_TOKEN" => {
                    command.env(name, value)
                }
                _ if argument.starts_with('-') => command.arg(argument),
                _ => command.args(["-e", &argument]),
            };
        }
        command.arg(Path::new(ROOT).join("load-tests").join(script));
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).kill_on_drop(true);
        let child = command.spawn().expect(K6_MISSING);
        Self { child, folder }
    }

    /// Waits for `event`. Fails with k6's output if it exits first.
    pub async fn reaches(mut self, event: impl Future<Output = ()>) -> Self {
        tokio::select! {
            biased;
            () = event => self,
            _ = self.child.wait() => panic!("k6 exited early: {}", self.wait().await.text),
        }
    }

    pub async fn wait(self) -> Run {
        let output = self.child.wait_with_output().await.unwrap();
        let text =
            String::from_utf8_lossy(&output.stdout) + String::from_utf8_lossy(&output.stderr);
        let report = std::fs::read(self.folder.path().join("summary.json"));
        let report = serde_json::from_slice(&report.unwrap_or_else(|_| b"null".to_vec())).unwrap();
        let code = output.status.code();
        Run { code, text: text.into_owned(), report, folder: self.folder }
    }
}

/// The response of a healthy server.
pub fn answer() -> Value {
    let mut response = stub_response(&[("safe", true)]);
    response["strategies"][0]["sells_carts"] = json!(true);
    // So that `crash-test.js` believes that its purchase has crashed.
    response["type"] = json!("urn:locklab:problem:crashed");
    response["metrics"] = json!("process_resident_memory_bytes 1\nprocess_open_fds 1\n");
    response
}

/// The response of a server that has sold its one unit twice.
pub fn oversold() -> Value {
    let mut response = answer();
    response["ok"] = json!(false);
    response["sold"] = json!(2);
    response["oversold"] = json!(1);
    response["lost_updates"] = json!(1);
    response["evidence"] = json!([]);
    response
}

/// Interrupts k6, as Ctrl+C does.
pub fn interrupt(run: &Running) {
    let pid = run.child.id().unwrap().try_into().unwrap();
    signal::kill(Pid::from_raw(pid), Signal::SIGINT).unwrap();
}

/// What a server with these strategies would answer to anything, after one purchase of one unit.
pub fn stub_response(strategies: &[(&str, bool)]) -> Value {
    let strategy = |&(name, available): &(&str, bool)| {
        let reason = "<no> node";
        json!({
            "name": name, "expected": "exact", "available": available, "reason": reason,
            "steps": ["acquire"], "exclusion": "lease", "guarantee": "exact", "correct": true,
            "correct_after_ttl": true,
        })
    };
    let strategies: Vec<Value> = strategies.iter().map(strategy).collect();
    json!({
        "strategies": strategies, "outcome": "sold", "retries": 0, "wait_ms": 0, "ok": true,
        "ttl_violated": false, "initial": 1, "sold": 1, "oversold": 0, "lost_updates": 0,
        "contended": true, "tested": "yes",
    })
}
