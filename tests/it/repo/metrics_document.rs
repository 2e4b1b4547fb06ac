//! `docs/metrics.md` matches the metrics that the server exports.

use locklab_locks::measure::{Definition, Kind};
use locklab_shop::measure::exporter;
use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
};

use crate::support::locklab_server::Server;

const PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/metrics.md");

const HEAD: &str = "\
# Metrics

- Every series starts at 0, so `increase(…) > 0` catches even the first event. However, Prometheus
  cannot see an increase before its first scrape.
- A strategy without a configured backend exports only `locklab_strategy_available`, set to 0.
- Label cardinality is bounded, because requests never create new time series. The table omits long
  lists of label values.
- The `lock` label is the strategy's name.
- The `backend` label names a server or a database connection pool. The servers are `redis`, `etcd`,
  `zookeeper`, and the Redlock nodes (`redlock-1` and so on). Sales use the `postgres` and `mysql`
  pools. Locks use the `postgres-locks` and `mysql-locks` pools. Unconfigured backends export
  nothing.
- A lost update leaves the stock too high. `locklab_lost_updates_total` counts the excess units.
- When several processes share a port, each series has a `server` label. `locklab_server_up` is 1 if
  a process reported its metrics in time, and 0 otherwise.

| metric | type | labels | meaning |
|---|---|---|---|
";

/// More values than these are not listed.
const VALUES_MAX: usize = 9;

/// The values of each label of a metric.
type Labels<'a> = BTreeMap<&'a str, BTreeSet<&'a str>>;

/// What is exported, by the name of the series.
fn exported(text: &str) -> BTreeMap<&str, Labels<'_>> {
    let mut exported: BTreeMap<&str, Labels<'_>> = BTreeMap::new();
    for series in text.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
        let (series, _) = series.rsplit_once(' ').unwrap();
        let (name, labels) = series.split_once('{').unwrap_or((series, ""));
        let series_labels = exported.entry(name).or_default();
        for label in labels.trim_end_matches('}').split("\",").filter(|label| !label.is_empty()) {
            let (label, value) = label.split_once("=\"").unwrap();
            series_labels.entry(label).or_default().insert(value.trim_end_matches('"'));
        }
    }
    exported
}

fn row(definition: &Definition, labels: &Labels<'_>) -> String {
    let label = |(name, values): (&&str, &BTreeSet<&str>)| {
        let values: Vec<&str> = values.iter().copied().collect();
        match *name {
            "lock" | "version" | "revision" => format!("`{name}`"),
            _ if values.len() > VALUES_MAX => format!("`{name}`"),
            _ => format!("`{name}`: {}", values.join(", ")),
        }
    };
    let labels: Vec<String> = labels.iter().filter(|(name, _)| **name != "le").map(label).collect();
    let kind = match definition.kind {
        Kind::Counter => "counter",
        Kind::Gauge => "gauge",
        Kind::Histogram(_) => "histogram",
    };
    format!("| `{}` | {kind} | {} | {} |\n", definition.name, labels.join("; "), definition.help)
}

#[tokio::test]
async fn metrics_page_matches_the_server() {
    let server = Server::full(&[]).await;
    let text = server.get("/metrics").await.text;
    let exported = exported(&text);
    let mut document = HEAD.to_owned();
    for definition in exporter::definitions() {
        let first = match definition.kind {
            Kind::Histogram(_) => format!("{}_bucket", definition.name),
            _ => definition.name.to_owned(),
        };
        let labels = exported.get(first.as_str());
        let labels = labels.unwrap_or_else(|| panic!("{first} is not there from the start"));
        document += &row(definition, labels);
    }
    if fs::read_to_string(PATH).unwrap_or_default() != document {
        fs::write(PATH, &document).unwrap();
        panic!("docs/metrics.md was not up to date; it is now: commit it");
    }
}
