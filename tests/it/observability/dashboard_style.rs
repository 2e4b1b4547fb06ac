//! Dashboard conventions that Grafana's linter does not check.

use locklab_shop::{measure::exporter, strategy::table::STRATEGIES};
use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::support::{
    dashboards::{Dashboard, list, parse, selectors, text},
    promql::known,
    repository::read,
};

/// Rows of Grafana's grid that a screen of 1920 × 1080 shows without scrolling.
const FIRST_SCREEN: u64 = 22;
/// Pixels left for a full-width table on a dashboard of 1,300, after margins and a scroll bar.
const TABLE_WIDTH: u64 = 1_230;
/// What the first screen of the overview must answer.
const FIRST_QUESTIONS: &[&str] = &[
    "locklab_units_oversold_total",
    "locklab_lost_updates_total",
    "locklab_critical_section_overlaps_total",
    "locklab_lock_ttl_violations_total",
    "locklab_fencing_rejections_total",
    "locklab_lock_attempts_total",
    "locklab_purchase_retries_total",
    "locklab_lock_acquisition_retries_sum",
    "locklab_lock_wait_seconds_bucket",
    "up",
    "ALERTS",
];
/// What Prometheus itself has to say about a target, and about alerts.
const OF_PROMETHEUS: &[&str] = &["up", "ALERTS"];

/// Every metric that a query selects.
fn metrics(expr: &str) -> BTreeSet<String> {
    let parsed = parse(expr).unwrap_or_else(|error| panic!("{expr}: {error}"));
    selectors(&parsed).iter().map(|it| it.metric().to_owned()).collect()
}

/// Every metric that a dashboard names is there, and every one that is exported is on a dashboard.
#[test]
fn dashboards_show_every_metric_and_no_other() {
    let mut named = BTreeSet::new();
    for dashboard in Dashboard::all() {
        for query in dashboard.queries() {
            named.extend(metrics(&query.expr));
        }
    }
    for name in exporter::definitions().map(|it| it.name) {
        let shown =
            ["", "_bucket", "_count"].iter().any(|it| named.contains(&format!("{name}{it}")));
        assert!(shown, "no dashboard shows {name}");
    }
    // Those of k6 are its own: that they are there is seen in the drill.
    named.retain(|name| !name.starts_with("k6_") && !OF_PROMETHEUS.contains(&&**name));
    let known = known();
    let unknown: Vec<_> = named.difference(&known).collect();
    assert!(unknown.is_empty(), "neither exported nor recorded: {unknown:?}");
}

/// A Prometheus that watches other programs too has more than Locklab's under some names, and "All"
/// jobs are theirs as well.
#[test]
fn queries_select_only_locklab() {
    let is_of_others_too = |name: &str| {
        name == "up" || ["http_server_", "process_"].iter().any(|prefix| name.starts_with(prefix))
    };
    for query in Dashboard::all().iter().flat_map(Dashboard::queries) {
        let named = metrics(&query.expr);
        let needs_limit = named.iter().any(|name| is_of_others_too(name));
        let is_limited =
            named.contains("locklab_build_info") || query.expr.contains("and on (job, instance)");
        assert!(!needs_limit || is_limited, "{}: {}", query.at, query.expr);
    }
}

#[test]
fn panels_do_not_overlap() {
    let mut uids = BTreeSet::new();
    for dashboard in Dashboard::all() {
        let file = &dashboard.file;
        assert!(uids.insert(text(&dashboard.json, "uid").to_owned()), "{file}: its uid is taken");
        let (mut ids, mut titles) = (BTreeSet::new(), BTreeSet::new());
        let outer = list(&dashboard.json["panels"]);
        // What is in a folded row appears when somebody opens it, which moves the others down.
        let folded = outer.iter().map(|row| list(&row["panels"]));
        for panels in [outer].into_iter().chain(folded) {
            let mut taken: BTreeMap<(u64, u64), &str> = BTreeMap::new();
            for panel in panels {
                let title = text(panel, "title");
                let id = panel["id"].as_u64().unwrap();
                assert!(ids.insert(id), "{file}: {title}: its id is taken");
                assert!(titles.insert(title), "{file}: {title} is there twice");
                let side = |name: &str| panel["gridPos"][name].as_u64().unwrap();
                let (x, y, w, h) = (side("x"), side("y"), side("w"), side("h"));
                assert!(w > 0 && h > 0 && x + w <= 24, "{file}: {title} leaves the grid");
                for cell in (x..x + w).flat_map(|x| (y..y + h).map(move |y| (x, y))) {
                    if let Some(other) = taken.insert(cell, title) {
                        panic!("{file}: {title} lies over {other}");
                    }
                }
            }
        }
    }
}

/// They load in Grafana 10 to 13 without being asked anything, look back equally far, and lead to
/// each other, keeping the time range and what is selected.
#[test]
fn dashboards_share_settings_and_links() {
    for Dashboard { file, json } in Dashboard::all() {
        let version = json["schemaVersion"].as_u64().unwrap();
        assert!((39..=42).contains(&version), "{file}: schemaVersion {version}");
        for unwanted in ["__inputs", "__requires", "id", "iteration"] {
            assert!(
                json[unwanted].is_null(),
                "{file}: {unwanted} is for dashboards that are shared"
            );
        }
        assert_eq!(json["tags"], serde_json::json!(["locklab"]), "{file}");
        assert_eq!(json["graphTooltip"], 1, "{file}: one cursor in all panels");
        assert_eq!(json["time"]["from"], "now-15m", "{file}");
        let [link] = list(&json["links"]) else { panic!("{file}: one link to all dashboards") };
        assert_eq!((&link["type"], &link["tags"]), (&"dashboards".into(), &json["tags"]), "{file}");
        assert_eq!(
            (&link["keepTime"], &link["includeVars"]),
            (&true.into(), &true.into()),
            "{file}"
        );
    }
    let annotations: BTreeSet<_> =
        Dashboard::all().iter().map(|it| it.json["annotations"].to_string()).collect();
    assert_eq!(annotations.len(), 1, "all dashboards are annotated alike");
}

/// Every panel says what it means, and has a word for having nothing to show.
#[test]
fn panels_have_descriptions_and_no_data_text() {
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels().into_iter().filter(|panel| panel["type"] != "row") {
            let at = format!("{}: {}", dashboard.file, text(panel, "title"));
            let description = text(panel, "description");
            assert!(description.len() > 20 && description.ends_with('.'), "{at}: {description}");
            let needs_word = ["stat", "bargauge", "table", "state-timeline"];
            if needs_word.contains(&text(panel, "type")) {
                let word = text(&panel["fieldConfig"]["defaults"], "noValue");
                assert!(!word.is_empty(), "{at}: noValue");
            }
        }
    }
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
            let at = format!("{}: {}", dashboard.file, text(panel, "title"));
            assert_eq!(over_time, panel["interval"] == "1s", "{at}: interval 1s");
            for target in targets {
                let expr = text(target, "expr");
                if expr.contains("$__rate_interval") {
                    // Only what k6 pushes has no job: it comes every five seconds.
                    let interval = if expr.contains("job=~") { "1s" } else { "5s" };
                    assert_eq!(text(target, "interval"), interval, "{at}: {expr}");
                }
            }
        }
    }
    assert!(read("prometheus.yml").contains("  scrape_interval: 1s\n"));
    let source = read("grafana/provisioning/datasources/prometheus.yaml");
    assert!(source.contains("      timeInterval: 1s\n"), "$__rate_interval is computed from it");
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
fn tables_fit_without_horizontal_scrolling() {
    for dashboard in Dashboard::all() {
        for panel in dashboard.panels().into_iter().filter(|it| it["type"] == "table") {
            let columns = panel["transformations"][1]["options"]["renameByName"].as_object();
            let least = &panel["fieldConfig"]["defaults"]["custom"]["minWidth"];
            let width = |column: &Value| {
                let fixed = column_property(panel, column.as_str().unwrap(), "custom.width");
                fixed.unwrap_or(least).as_u64().unwrap()
            };
            let total: u64 = columns.unwrap().values().map(width).sum();
            let room = TABLE_WIDTH * panel["gridPos"]["w"].as_u64().unwrap() / 24;
            assert!(total <= room, "{}: {total} pixels, in {room}", text(panel, "title"));
        }
    }
}

#[test]
fn guarantees_are_shown_in_words() {
    let dashboards = Dashboard::all();
    let strategies = dashboards.iter().find(|it| it.file == "strategies.json").unwrap();
    let mappings = column_property(strategies.panels()[0], "Guarantee", "mappings").unwrap();
    for row in STRATEGIES {
        let label: &str = row.expected.into();
        let words = text(&mappings[0]["options"][label], "text");
        assert!(!words.is_empty() && !words.contains('_'), "{label}: {words:?}");
    }
}

/// Whoever opens the overview sees without scrolling whether anything broke, and what it cost.
#[test]
fn key_panels_are_above_the_fold() {
    let dashboards = Dashboard::all();
    let overview = dashboards.iter().find(|it| it.json["uid"] == "locklab-overview").unwrap();
    assert!(read("docker-compose.yml").contains(&format!("/dashboards/{}\n", overview.file)));
    let mut answered = BTreeSet::new();
    for panel in overview.panels() {
        let place = &panel["gridPos"];
        if place["y"].as_u64().unwrap() + place["h"].as_u64().unwrap() <= FIRST_SCREEN {
            for target in list(&panel["targets"]) {
                answered.extend(metrics(text(target, "expr")));
            }
        }
    }
    for question in FIRST_QUESTIONS {
        assert!(answered.contains(*question), "{question} is not on the first screen");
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
    let asked: Vec<&str> =
        panels.flat_map(|it| list(&it["targets"])).map(|it| text(it, "expr")).collect();
    assert_eq!(asked.len(), 3, "{asked:?}");
    for expr in asked {
        let decided = ["(k6_purchase_latency_", "http_response_status_code=\"200\""];
        assert!(decided.iter().any(|it| expr.contains(it)), "{expr}");
    }
}
