//! Finds the child processes of a process.

use std::{collections::HashMap, fs};

use procfs::process::{Process, all_processes};

/// The pids of a process's children that run this subcommand.
pub fn children(parent: u32, subcommand: &str) -> Vec<String> {
    let threads = fs::read_dir(format!("/proc/{parent}/task")).unwrap();
    let children = threads
        .filter_map(|thread| fs::read_to_string(thread.unwrap().path().join("children")).ok());
    let children: String = children.collect();
    let runs_subcommand = |pid: &&str| words(pid, "cmdline").iter().any(|word| word == subcommand);
    children.split_whitespace().filter(runs_subcommand).map(str::to_owned).collect()
}

/// A process's arguments or environment, from `/proc`.
pub fn words(pid: &str, file: &str) -> Vec<String> {
    let text = fs::read_to_string(format!("/proc/{pid}/{file}")).unwrap_or_default();
    text.split('\0').map(str::to_owned).collect()
}

/// All descendants of a process.
pub fn descendants(ancestor: i32) -> Vec<Process> {
    let all = all_processes().unwrap().flatten();
    let all = all.filter_map(|process| Some((process.stat().ok()?.ppid, process)));
    let mut by_parent: HashMap<i32, Vec<Process>> = HashMap::new();
    all.for_each(|(parent, process)| by_parent.entry(parent).or_default().push(process));
    let mut parents = vec![ancestor];
    let mut descendants = Vec::new();
    while let Some(parent) = parents.pop() {
        let children = by_parent.remove(&parent).unwrap_or_default();
        parents.extend(children.iter().map(|child| child.pid));
        descendants.extend(children);
    }
    descendants
}
