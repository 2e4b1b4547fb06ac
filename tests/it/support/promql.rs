//! Checks the PromQL of dashboards and rules, and extracts the names that it refers to.

use locklab_locks::metrics::Kind;
use locklab_shop::metrics::exporter;
use std::{collections::BTreeSet, process::Command};

use serde_json::Value;

use crate::support::repository::{ROOT, rules};

/// Runs `promtool` in the repository root, and asserts that it succeeds.
pub fn promtool(arguments: &[&str]) {
    let output = Command::new("promtool")
        .args(arguments)
        // Less garbage collection, which saves CPU time.
        .env("GOGC", "400")
        .current_dir(ROOT)
        .output()
        .expect("the tests need promtool; `make install-test` installs it");
    let printed = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&printed));
}

/// Every series that a query may name: what the server exports, and what is recorded from it.
pub fn known_series() -> BTreeSet<String> {
    let mut known = BTreeSet::new();
    for definition in exporter::definitions() {
        match definition.kind {
            Kind::Histogram(_) => known
                .extend(["_bucket", "_sum", "_count"].map(|it| format!("{}{it}", definition.name))),
            _ => drop(known.insert(definition.name.to_owned())),
        }
    }
    known.extend(rules().iter().filter_map(|rule| Some(rule["record"].as_str()?.to_owned())));
    known
}

/// Collects what looks like a metric of ours, or a recorded one (`level:metric:operations`), from
/// every query in a document.
pub fn collect_metrics(node: &Value, names: &mut BTreeSet<String>) {
    match node {
        Value::Object(members) => {
            for (name, value) in members {
                match value.as_str() {
                    Some(query)
                        if ["expr", "query", "definition", "series"].contains(&name.as_str()) =>
                    {
                        let in_name = |c: char| c.is_ascii_alphanumeric() || c == '_' || c == ':';
                        let words = query.split(|c| !in_name(c));
                        names.extend(words.filter(|word| is_metric(word)).map(str::to_owned));
                    }
                    _ => collect_metrics(value, names),
                }
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_metrics(item, names)),
        _ => {}
    }
}

fn is_metric(word: &str) -> bool {
    let is_recorded = word.split(':').count() == 3;
    let prefixes = ["locklab_", "http_server_", "process_", "tokio_"];
    is_recorded || prefixes.iter().any(|prefix| word.starts_with(prefix))
}
