//! `locklab check`, run on the workers in `tests/check/`.

mod docs;
mod limit_trials;
mod misbehaving_workers;
mod mistakes;

use std::fs;

use crate::support::{
    binary::{self, measured, refused, text},
    check_command::{MISTAKES, check, example, handwritten, having, results},
};

async fn assert_example_passes(language: &str) {
    let folder = tempfile::tempdir().unwrap();
    let results = results(MISTAKES, &[], &example(language, &folder)).await;
    assert_eq!(having(&results, &["pass"]).len(), 6, "{language}: {results:#?}");
}

#[tokio::test]
async fn the_shell_example_passes() {
    assert_example_passes("sh").await;
}

/// The Python example is the redis-py row of the manual's table.
#[tokio::test]
#[ignore = "slow"]
async fn the_php_and_node_examples_pass() {
    assert_example_passes("php").await;
    assert_example_passes("node").await;
}

#[tokio::test]
async fn a_failure_shows_its_commands_timeline_and_fix() {
    let folder = tempfile::tempdir().unwrap();
    let page = folder.path().join("card.html");
    let flags = ["--only", "late-release", "--html", page.to_str().unwrap()];
    let output = measured(check(&flags, &handwritten("get_then_del", 30_000))).await;
    let card = text(&output.stdout).split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(output.status.code(), Some(1), "{card}");
    assert!(card.starts_with("Found 1 mistake: `late-release`."), "{card}");
    let page = fs::read_to_string(page).unwrap();
    for part in ["Fix: Store a random token", "DEL stock", "two holders", "Not checked"] {
        assert!(card.contains(part) && page.contains(part), "{part}: {card}");
    }
    assert!(card.contains("Not checked `race`, `down`, `crash`, `lost-reply`"), "{card}");
    assert!(!card.contains("safe"), "{card}");
}

#[tokio::test]
async fn a_limit_sets_the_exit_code_only_if_required() {
    let worker = handwritten("correct", 30_000);
    for (flag, code) in [("--only", 0), ("--require", 1)] {
        let output = measured(check(&["--only=held", flag, "lost-reply"], &worker)).await;
        let card = text(&output.stdout);
        assert_eq!(output.status.code(), Some(code), "{card}");
        assert!(card.contains("orphaned"), "{card}");
    }
    let worker = handwritten("correct", 600_000);
    let output = binary::output(check(&["--only=held", "--require=slow"], &worker)).await;
    let card = text(&output.stdout);
    assert_eq!(output.status.code(), Some(2), "{card}");
    assert!(card.contains("a TTL of 600 s is too long"), "{card}");
}

#[test]
fn invalid_flags_name_what_is_valid() {
    for (flags, valid) in [
        (&["check"][..], "<COMMAND>"),
        (&["check", "--example", "go"], "php, python, node, sh"),
        (&["check", "--only", "races", "--", "true"], "late-release"),
        (&["check", "--require", "race", "--", "true"], "lost-reply, slow"),
        (&["check", "--ttl", "2", "--", "true"], "from 500 ms to 60 s, such as 5s"),
        (&["check", "--jobs", "0", "--", "true"], "a whole number from 1 to 64"),
    ] {
        let error = refused(flags);
        assert!(error.contains(valid), "{flags:?}: {error}");
    }
}

#[test]
fn help_lists_the_command_and_warns_of_the_real_redis() {
    assert!(text(&binary::run(&["--help"]).stdout).contains("\n  check "));
    assert!(text(&binary::run(&["completions", "bash"]).stdout).contains("--patience"));
    for flag in ["-h", "--help"] {
        let help = text(&binary::run(&["check", flag]).stdout);
        let help = help.split_whitespace().collect::<Vec<_>>().join(" ");
        assert!(help.contains("your real Redis"), "{help}");
    }
}
