//! The shell setup of `docs/experiments.md` works, and no command hits an unrelated process.

use std::{
    fmt::Write,
    fs,
    path::Path,
    process::{Command, Output, Stdio},
};

use serde_json::Value;
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::support::{
    binary::{command, output, text},
    cpu_budget::{Share, reserve},
    polling::until,
    repository::{manual_pages, read, root},
};

/// Runs a script in bash, after the documented setup without Docker.
async fn after_setup(folder: &Path, script: &str) -> Output {
    assert!(read("docs/experiments.md").contains("`source scripts/experiments-env.sh`"));
    let mut bash = Command::new("bash");
    bash.args(["-c", &format!("source \"$SETUP\"; {script}")]);
    bash.env("SETUP", root().join("scripts/experiments-env.sh"));
    bash.current_dir(folder).stdin(Stdio::null());
    output(bash).await
}

/// The clients log in to the embedded servers, with no password in their arguments, which every
/// user of the machine can read.
#[tokio::test]
#[ignore = "slow"]
async fn documented_clients_can_log_in() {
    let _cpu = reserve(Share::Core).await;
    let mut locklab = command(&["--listen", "127.0.0.1:0", "--embed", "postgres,mysql"]);
    locklab.stdout(Stdio::piped()).stderr(Stdio::null());
    let mut locklab =
        tokio::process::Command::from(locklab).kill_on_drop(true).spawn().expect("locklab starts");
    let mut lines = BufReader::new(locklab.stdout.take().unwrap()).lines();
    let mut banner = String::new();
    while !banner.contains("\n  try ") {
        let line = lines.next_line().await.unwrap().expect("locklab says where its servers are");
        writeln!(banner, "{line}").unwrap();
    }
    let (_, url) = banner.lines().next().unwrap().split_once(" on ").unwrap();
    until("the databases accept logins", async || {
        let reply = reqwest::get(format!("{url}/strategies")).await.unwrap();
        let reply: Value = reply.json().await.unwrap();
        let strategies = reply["strategies"].as_array().unwrap();
        let is_available =
            |name| strategies.iter().any(|it| it["name"] == name && it["available"] == true);
        ["atomic", "postgres-row", "mysql-row"].into_iter().all(is_available)
    })
    .await;
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("locklab.txt"), &banner).unwrap();

    let login_script =
        r#"redis-cli -u "$R" ping; psql "$P" -Atc "SELECT 1"; mariadb "$M" -Ne "SELECT 2""#;
    // The second time, the arguments are shown, and no client runs.
    let script = format!("ask() {{ {login_script}; }}; ask; command() {{ echo \"$@\"; }}; ask");
    let Output { stdout, stderr, .. } = after_setup(folder.path(), &script).await;
    let printed = text(&stdout);
    let is_logged_in =
        printed.starts_with("PONG\n1\n2\nredis-cli ") && printed.lines().count() == 6;
    assert!(is_logged_in, "{printed}{}", text(&stderr));
    let file = banner.lines().find_map(|it| it.strip_prefix("  passwords ")).unwrap();
    let mode = std::os::unix::fs::MetadataExt::mode(&fs::metadata(file).unwrap());
    assert_eq!(mode & 0o777, 0o600);
    let urls = fs::read_to_string(file).unwrap();
    let logins = urls.split("://").filter_map(|url| url.split_once('@')?.0.split_once(':'));
    let passwords: Vec<&str> = logins.map(|(_, password)| password).collect();
    assert_eq!(passwords.len(), 3, "{urls}");
    assert!(!passwords.iter().any(|password| banner.contains(password)), "{banner}");
    assert!(!passwords.iter().any(|password| printed.contains(password)), "{printed}");
}

/// Without a URL, a client would connect to its default port, where the user's own server may be.
#[tokio::test]
async fn documented_clients_do_not_run_without_a_url() {
    let folder = tempfile::tempdir().unwrap();
    let script = r#"command() { echo "ran $1"; }
        redis-cli -u "$R" ping || echo 1; psql "$P" || echo 2; mariadb "$M" || echo 3"#;
    let Output { stdout, stderr, .. } = after_setup(folder.path(), script).await;
    assert_eq!(text(&stdout), "1\n2\n3\n");
    assert!(text(&stderr).contains("make run EMBED=all | tee locklab.txt"), "{}", text(&stderr));
}

/// A name, a pattern or a job number can match a process that the reader started for other work.
#[test]
fn documented_commands_signal_only_their_own_processes() {
    for (path, page) in manual_pages() {
        for line in page.lines() {
            let words = ["pkill", "killall", "pidof", "kill %"];
            assert!(!words.iter().any(|word| line.contains(word)), "{path}: {line}");
            assert_eq!(line.contains("pgrep"), line.contains("pgrep -P $"), "{path}: {line}");
        }
    }
}
