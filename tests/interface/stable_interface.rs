//! The stable interface, recorded in `tests/promises.txt`: flags with their variables and defaults,
//! parameters, response members, report ids, metrics and make targets. None of it may be removed.

use std::{collections::BTreeSet, fs};

use locklab::{http, program};
use locklab_check::app;
use serde_json::Value;

use locklab_test_support::{
    report_ids::{self, Declaration},
    repository,
};

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/promises.txt");

fn flags() -> impl Iterator<Item = String> {
    let line = program::command_line();
    let flag = |command: &str, flag: &clap::Arg| {
        let variable = flag.get_env().and_then(|name| name.to_str()).unwrap_or("-");
        let defaults = flag.get_default_values().iter().map(|value| value.to_string_lossy());
        let defaults = defaults.collect::<Vec<_>>().join(",");
        // The default of a seed is another one each time.
        let is_unstable = flag.is_hide_default_value_set() && flag.get_id() != "budget";
        let default = if is_unstable { "" } else { &*defaults };
        let names = flag.get_long().into_iter().chain(flag.get_all_aliases().unwrap_or_default());
        names
            .map(|name| format!("flag {command} --{name} {variable} {default}"))
            .collect::<Vec<_>>()
    };
    let common = line.get_arguments().flat_map(|it| flag("locklab", it));
    let own = line.get_subcommands().flat_map(|command| {
        let own = command.get_arguments().filter(|it| !it.is_global_set());
        own.flat_map(|it| flag(command.get_name(), it))
    });
    common.chain(own).collect::<Vec<_>>().into_iter()
}

fn interface() -> Vec<String> {
    let description = serde_json::to_value(http::description()).unwrap();
    let object = |value: &Value| value.as_object().cloned().unwrap_or_default();
    let mut entries = Vec::new();
    for (path, item) in object(&description["paths"]) {
        for (method, operation) in object(&item) {
            entries.push(format!("route {method} {path}"));
            for parameter in operation["parameters"].as_array().unwrap_or(&Vec::new()) {
                entries.push(format!("parameter {method} {path} {}", parameter["name"]));
            }
        }
    }
    for (name, schema) in object(&description["components"]["schemas"]) {
        // Some are made of several parts.
        let parts = schema["allOf"].as_array().cloned().unwrap_or_else(|| vec![schema]);
        let members = parts.iter().flat_map(|part| object(&part["properties"]));
        entries.extend(members.map(|(member, _)| format!("member {name} {member}")));
    }
    entries
}

/// The ids in reports, with the names of figures and columns. Titles and claims may be reworded.
fn reports() -> impl Iterator<Item = String> {
    report_ids::declarations().into_iter().map(|Declaration { command, kind, id, pattern }| {
        let name = if matches!(&*kind, "figure" | "column" | "value") { &*pattern } else { "" };
        format!("report {command} {kind} {id} {name}")
    })
}

/// `assert_ids` sees only the reports that tests produce. This also covers rare checks.
#[test]
fn every_report_id_matches_a_text_in_the_code() {
    let mut code = String::new();
    for (path, text) in repository::package_files() {
        if !path.ends_with("tests.rs") {
            let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            // Joins the lines of string literals.
            code.extend(text.split("\\\n").map(str::trim_start));
        }
    }
    let mut stale = report_ids::declarations();
    stale.retain(|it| {
        let literals = it.pattern.split(['{', '}']).step_by(2);
        !literals.map(|it| it.trim_matches([' ', ',', ':'])).all(|it| code.contains(it))
    });
    let stale: Vec<String> =
        stale.iter().map(|it| format!("{} {} = {}", it.kind, it.id, it.pattern)).collect();
    assert!(stale.is_empty(), "update these patterns in {}: {stale:#?}", report_ids::PATH);
}

fn only_adds_label_values(old: &str, new: &str) -> bool {
    let is_kept = |(old, new): (&str, &str)| match (old.split_once(": "), new.split_once(": ")) {
        (Some((old_label, old)), Some((new_label, new))) => {
            old_label == new_label && old.split(", ").all(|it| new.split(", ").any(|new| new == it))
        }
        _ => old == new,
    };
    old.starts_with("metric ")
        && old.split("; ").count() == new.split("; ").count()
        && old.split("; ").zip(new.split("; ")).all(is_kept)
}

#[test]
fn a_metric_may_gain_only_label_values() {
    let old = "metric `pool` gauge `backend`; `state`: idle, used";
    assert!(only_adds_label_values(old, &old.replace("idle", "idle, new")));
    for (part, change) in [("idle, ", ""), ("used", "used; `lock`"), ("gauge", "counter")] {
        assert!(!only_adds_label_values(old, &old.replace(part, change)), "{change}");
    }
}

#[test]
fn public_interface_stays_backward_compatible() {
    let metrics = repository::read("docs/metrics.md");
    let metrics = metrics.lines().filter(|line| line.starts_with("| `"));
    let metrics = metrics.map(|row| {
        let cells: Vec<&str> = row.split('|').map(str::trim).collect();
        format!("metric {} {} {}", cells[1], cells[2], cells[3])
    });
    let targets = repository::make_targets().into_iter().map(|it| format!("make {it}"));
    let ids =
        app::report_ids().into_iter().map(|(kind, id)| format!("report check-app {kind} {id}"));
    let now = flags().chain(interface()).chain(reports()).chain(ids).chain(metrics).chain(targets);
    let now: BTreeSet<String> = now.map(|line| line.trim_end().to_owned()).collect();
    let file = fs::read_to_string(PATH).unwrap_or_default();
    let promised: BTreeSet<String> = file.lines().map(str::to_owned).collect();
    let mut removed: Vec<&String> = promised.difference(&now).collect();
    removed.retain(|old| !now.iter().any(|new| only_adds_label_values(old, new)));
    assert!(removed.is_empty(), "programs that rely on these would break: {removed:#?}");
    if now != promised {
        let lines: Vec<String> = now.into_iter().collect();
        fs::write(PATH, lines.join("\n") + "\n").unwrap();
        panic!("{PATH} lacked something new; the test has added it: commit that");
    }
}
