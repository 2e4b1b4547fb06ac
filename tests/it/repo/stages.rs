//! Every slow test and every checking script belongs to a stage of `.ci/run`.

use std::{collections::BTreeSet, fs, os::unix::fs::PermissionsExt, process::Command};

use crate::support::repository::{files, read, root};

/// The scripts that check nothing.
const TOOLS: [&str; 2] = ["scripts/prometheus-rules", "scripts/publish-crates"];

/// The words between the first `start` and the next `end`.
fn words<'a>(text: &'a str, start: &str, end: char) -> Vec<&'a str> {
    let list = text.split_once(start).unwrap().1.split(end).next().unwrap();
    list.split([' ', '\n', ',', '[']).filter(|word| !word.is_empty()).collect()
}

const INTERVALS: [&str; 2] = ["daily", "weekly"];

fn stages(interval: &str) -> Vec<String> {
    words(&read(".ci/run"), &format!("\n{interval}=("), ')')
        .into_iter()
        .map(str::to_owned)
        .collect()
}

/// What `make` runs for all stages.
fn recipes() -> String {
    let targets = INTERVALS.into_iter().flat_map(stages).filter(|stage| stage != "bare-machine");
    let mut make = Command::new("make");
    make.args(["--dry-run", "test", "test-required", "lint-sources"]).args(targets);
    let output = make.current_dir(root()).env_remove("MAKEFLAGS").output().unwrap();
    assert!(output.status.success(), "{output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn the_workflow_runs_every_stage() {
    let workflow = read(".github/workflows/test.yml");
    for interval in INTERVALS {
        let (_, job) = workflow.split_once(&format!("\n  {interval}:")).unwrap();
        assert_eq!(words(job, " stage:", ']'), stages(interval));
    }
}

#[test]
fn every_group_of_slow_tests_is_a_stage() {
    let recipes = recipes();
    let script = read("scripts/test-stage");
    let groups = script.split("stage='").skip(1).filter_map(|rest| rest.split('\'').next());
    let calls = recipes.lines().filter_map(|line| line.strip_prefix("scripts/test-stage "));
    assert_eq!(BTreeSet::from_iter(groups), BTreeSet::from_iter(calls));
}

#[test]
fn a_stage_reaches_every_checking_script() {
    let mut unreached = Vec::from_iter(files("tests", "py").into_iter().map(|(path, _)| path));
    unreached.retain(|path| path.ends_with("/check.py"));
    for folder in ["checkers/scripts", "fuzz", "packaging", "scripts"] {
        for entry in fs::read_dir(root().join(folder)).unwrap().map(Result::unwrap) {
            let metadata = entry.metadata().unwrap();
            if metadata.is_file() && metadata.permissions().mode() & 0o100 != 0 {
                unreached.push(format!("{folder}/{}", entry.file_name().display()));
            }
        }
    }
    unreached.retain(|path| !TOOLS.contains(&path.as_str()));

    let tests = [files("checkers/tests", "rs"), files("tests", "rs")].concat();
    let tests = tests.into_iter().filter(|(path, _)| path != file!());
    let mut callers = Vec::from_iter(tests.map(|(_, text)| text));
    callers.extend([read(".ci/run"), recipes()]);
    while let Some(caller) = callers.pop() {
        // A script may call another one through its own folder.
        let caller = caller.replace("$(dirname \"$0\")", "scripts");
        let called = unreached.extract_if(.., |path| caller.contains(path.as_str()));
        // The linter names scripts without running them.
        callers.extend(called.filter(|path| path != "scripts/lint-scripts").map(|it| read(&it)));
    }
    assert_eq!(unreached, [""; 0], "add these to a stage of .ci/run");
}
