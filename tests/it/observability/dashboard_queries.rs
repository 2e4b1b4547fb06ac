//! Dashboard queries are valid PromQL, cover every metric, and select the right series.

use std::collections::BTreeSet;

use locklab_shop::{metrics::exporter, registry::Definition};
use serde_json::Value;

use crate::support::{
    dashboards::{Dashboard, Query, list, metric_of, parse, selectors, text},
    promql::known_series,
    repository::read,
};

/// What Prometheus itself has to say about a target, and about alerts.
const OF_PROMETHEUS: &[&str] = &["up", "ALERTS"];

/// Every metric that a query selects.
fn metrics(expr: &str) -> BTreeSet<String> {
    let parsed = parse(expr).unwrap_or_else(|error| panic!("{expr}: {error}"));
    selectors(&parsed).into_iter().map(|it| metric_of(it).to_owned()).collect()
}

/// Every metric that a dashboard names is there, and every one that is exported is on a dashboard.
#[test]
fn dashboards_show_every_metric_and_no_other() {
    let mut names = BTreeSet::new();
    for dashboard in Dashboard::all() {
        for query in dashboard.queries() {
            names.extend(metrics(&query.expr));
        }
    }
    for name in exporter::definitions().map(|it| it.name) {
        let is_shown =
            ["", "_bucket", "_count"].iter().any(|it| names.contains(&format!("{name}{it}")));
        assert!(is_shown, "no dashboard shows {name}");
    }
    // k6 exports its own metrics.
    names.retain(|name| !name.starts_with("k6_") && !OF_PROMETHEUS.contains(&&**name));
    let known = known_series();
    let unknown: Vec<_> = names.difference(&known).collect();
    assert!(unknown.is_empty(), "neither exported nor recorded: {unknown:?}");
}

/// A Prometheus that watches other programs too has more than Locklab's under some names, and "All"
/// jobs are theirs as well.
#[test]
fn queries_select_only_locklab() {
    let is_generic = |name: &str| {
        name == "up" || ["http_server_", "process_"].iter().any(|prefix| name.starts_with(prefix))
    };
    for query in Dashboard::all().iter().flat_map(Dashboard::queries) {
        let names = metrics(&query.expr);
        let needs_limit = names.iter().any(|name| is_generic(name));
        let is_limited =
            names.contains("locklab_build_info") || query.expr.contains("and on (job, instance)");
        assert!(!needs_limit || is_limited, "{}: {}", query.at, query.expr);
    }
}

/// Grafana drops a dashboard or a panel whose id is taken.
#[test]
fn ids_are_unique() {
    let mut uids = BTreeSet::new();
    for dashboard in Dashboard::all() {
        let file = &dashboard.file;
        assert!(uids.insert(text(&dashboard.json, "uid").to_owned()), "{file}");
        let mut ids = BTreeSet::new();
        for panel in dashboard.panels() {
            assert!(ids.insert(panel["id"].as_u64().unwrap()), "{file}: {}", panel["title"]);
        }
    }
}

#[test]
fn the_overview_is_the_home_dashboard() {
    let dashboards = Dashboard::all();
    let overview = dashboards.iter().find(|it| it.json["uid"] == "locklab-overview").unwrap();
    assert!(read("docker-compose.yml").contains(&format!("/dashboards/{}\n", overview.file)));
}

#[test]
fn the_overview_opens_with_at_most_ten_panels() {
    let dashboards = Dashboard::all();
    let overview = dashboards.iter().find(|it| it.file == "overview.json").unwrap();
    let (rows, open): (Vec<_>, Vec<_>) =
        list(&overview.json["panels"]).iter().partition(|it| it["type"] == "row");
    assert!(rows.iter().all(|row| row["collapsed"] == true));
    let titles = Vec::from_iter(open.iter().map(|panel| text(panel, "title")));
    assert!(titles.len() <= 10 && titles.contains(&"Where the time went"), "{titles:?}");
}

/// A burst of ten seconds is seen: each point of a graph is a second at best, as often as is
/// scraped. Grafana computes `$__rate_interval` from the interval of the target; without one, from
/// that of the data source, which is longer in most clusters.
#[test]
fn graphs_resolve_a_short_burst() {
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels() {
            let targets = list(&panel["targets"]);
            let over_time = targets.iter().any(|it| it["instant"] != true);
            let location = format!("{}: {}", dashboard.file, text(panel, "title"));
            assert_eq!(over_time, panel["interval"] == "1s", "{location}: interval 1s");
            for target in targets {
                let expr = text(target, "expr");
                if expr.contains("$__rate_interval") {
                    // Only what k6 pushes has no job: it comes every five seconds.
                    let interval = if expr.contains("job=~") { "1s" } else { "5s" };
                    assert_eq!(text(target, "interval"), interval, "{location}: {expr}");
                }
            }
        }
    }
    assert!(read("prometheus.yml").contains("  scrape_interval: 1s\n"));
    let source = read("grafana/provisioning/datasources/prometheus.yaml");
    assert!(source.contains("      timeInterval: 1s\n"), "$__rate_interval is computed from it");
}

/// Such a query reads every bucket at every point, on each refresh, and beside the load test.
#[test]
fn quantiles_over_time_have_few_points() {
    let queries = Vec::from_iter(Dashboard::all().iter().flat_map(Dashboard::queries));
    let graphs = queries.iter().filter(|it| !it.instant && it.expr.contains("histogram_quantile"));
    let (at, points) = graphs.map(|it| (&it.at, it.points)).max_by_key(|it| it.1).unwrap();
    assert!(points <= 180, "{at}: set maxDataPoints");
}

/// An oversold unit or a TTL violation is an event to count, not an operation per second.
#[test]
fn violations_are_shown_as_counts() {
    let violations = ["locklab_units_oversold_total", "locklab_lock_ttl_violations_total"];
    let mut charts = 0;
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels().into_iter().filter(|it| it["type"] == "timeseries") {
            let expr = text(&panel["targets"][0], "expr");
            if violations.iter().any(|metric| expr.contains(metric)) {
                assert_eq!(panel["fieldConfig"]["defaults"]["unit"], "locale", "{expr}");
                assert!(!expr.contains("rate("), "{expr}");
                charts += 1;
            }
        }
    }
    assert_eq!(charts, violations.len());
}

/// The value that a table's overrides give to a property of a column.
fn column_property<'a>(panel: &'a Value, column: &str, id: &str) -> Option<&'a Value> {
    let overrides = list(&panel["fieldConfig"]["overrides"]).iter();
    let own = overrides.filter(|it| it["matcher"]["options"] == column);
    own.flat_map(|it| list(&it["properties"])).find(|it| it["id"] == id).map(|it| &it["value"])
}

#[test]
fn guarantees_are_shown_in_words() {
    let dashboards = Dashboard::all();
    let strategies = dashboards.iter().find(|it| it.file == "strategies.json").unwrap();
    let mappings = column_property(strategies.panels()[0], "Guarantee", "mappings").unwrap();
    for strategy in Definition::all() {
        let label: &str = strategy.expected.into();
        let words = text(&mappings[0]["options"][label], "text");
        assert!(!words.is_empty() && !words.contains('_'), "{label}: {words:?}");
    }
}

/// Buyers who are turned away at once do not make a server look quick: wherever the latency of a k6
/// run is shown, it is that of purchases that were decided.
#[test]
fn rejected_requests_are_excluded_from_latency() {
    let dashboards = Dashboard::all();
    let run = dashboards.iter().find(|it| it.json["uid"] == "locklab-k6").unwrap();
    let shows_latency = |panel: &&Value| text(panel, "title").to_lowercase().contains("latency");
    let panels = run.panels().into_iter().filter(shows_latency);
    let expressions: Vec<&str> =
        panels.flat_map(|it| list(&it["targets"])).map(|it| text(it, "expr")).collect();
    assert_eq!(expressions.len(), 3, "{expressions:?}");
    for expr in expressions {
        let decided = ["(k6_purchase_latency_", "http_response_status_code=\"200\""];
        assert!(decided.iter().any(|it| expr.contains(it)), "{expr}");
    }
}

/// With the color mode `thresholds`, which is the default, Grafana merges the values of a state
/// timeline into threshold ranges, and ignores its value mappings.
#[test]
fn state_timelines_keep_their_value_mappings() {
    let dashboards = Dashboard::all();
    let panels = dashboards.iter().flat_map(Dashboard::panels);
    let timelines: Vec<_> = panels.filter(|it| it["type"] == "state-timeline").collect();
    assert!(!timelines.is_empty());
    for panel in timelines {
        let defaults = &panel["fieldConfig"]["defaults"];
        assert_eq!(defaults["color"]["mode"], "fixed", "{}", panel["title"]);
        assert!(!list(&defaults["mappings"]).is_empty(), "{}", panel["title"]);
    }
}

/// Beside its bar, a name gets only a part of the panel's width, and is cut off.
#[test]
fn bars_have_their_names_on_top_or_in_a_wide_panel() {
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels().into_iter().filter(|it| it["type"] == "bargauge") {
            let is_wide = panel["gridPos"]["w"].as_u64() >= Some(12);
            assert!(is_wide || panel["options"]["namePlacement"] == "top", "{}", panel["title"]);
        }
    }
}

#[test]
fn quantiles_of_histograms_are_called_estimates() {
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels() {
            let is_quantile = |it: &&Value| text(it, "expr").contains("histogram_quantile");
            for target in list(&panel["targets"]).iter().filter(is_quantile) {
                let columns = list(&panel["transformations"]).iter();
                let column = format!("Value #{}", text(target, "refId"));
                let mut names =
                    columns.filter_map(|it| it["options"]["renameByName"][&column].as_str());
                let label = names.next().unwrap_or(text(panel, "title"));
                assert!(label.contains("(est.)"), "{}: {label}", dashboard.file);
            }
        }
    }
}

/// A run with a mistake must not look like a plain strategy that oversold, and the demo must not
/// leave a tile empty.
#[test]
fn the_k6_dashboard_shows_mistakes_and_the_demo() {
    let dashboards = Dashboard::all();
    let run = dashboards.iter().find(|it| it.json["uid"] == "locklab-k6").unwrap();
    let demo = read("load-tests/demo.js");
    let built_in = ["checks", "dropped_iterations", "http_req", "iterations", "vus"];
    for Query { at, expr, .. } in run.queries() {
        if at.contains(": Runs (") {
            assert!(expr.contains("by (testid, lock, mistake)"), "{at}");
            continue;
        }
        for metric in metrics(&expr).iter().filter_map(|it| it.strip_prefix("k6_")) {
            let (name, _) = metric.rsplit_once('_').unwrap_or_default();
            let is_built_in = built_in.iter().any(|it| metric.starts_with(it));
            assert!(is_built_in || demo.contains(&format!("('{name}'")), "{at}: {metric}");
        }
    }
}
