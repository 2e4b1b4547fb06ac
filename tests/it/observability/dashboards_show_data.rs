//! Runs the commands of `docs/experiments.md` against a real lab, until every dashboard query has
//! returned data from a real Prometheus.

use std::{collections::BTreeSet, mem, process::Stdio, time::Duration};

use locklab_locks::{fault, wait::RetryPolicy};
use strum::VariantArray;
use tokio::process::Command;

use crate::support::{
    backends::Farm,
    dashboards::{Dashboard, Query, SCRAPE, parse, selectors, with_durations},
    experiment_recipes::{Recipe, recipes},
    locklab_server::{Server, until},
    prometheus_server::{Prometheus, Series},
    timeouts::SHORT_REDIS_TIMEOUT,
};

/// Metrics that may show nothing but 0 in the drill, and why.
const MAY_STAY_AT_ZERO: &[(&str, &str)] = &[
    (
        "tokio_global_queue_depth",
        "a queue that workers empty within microseconds, looked at once a second",
    ),
    (
        "locklab_leases_ended_by_force_total",
        "`locks.rs` ends some: nobody types the id of an order",
    ),
    ("locklab_redis_", "the Redis of the drill has no replicas: `replicas.rs` has some"),
];

/// How often the commands run at most. A scrape that takes over a second fails, and a few in a row
/// hide a short event. A saturated CPU causes that, so `make test-slow` runs this test alone.
const ROUNDS_MAX: usize = 5;

/// A lab to watch: Locklab and its servers, and a Prometheus that asks it.
struct Lab {
    server: Server,
    farm: Farm,
    prometheus: Prometheus,
}

impl Lab {
    /// With the flags that the document says.
    async fn start() -> Self {
        let farm = Farm::start().await;
        let server = farm.server(&[["--queue-max", "20"], SHORT_REDIS_TIMEOUT].concat());
        let prometheus = Prometheus::start(server.url.trim_start_matches("http://")).await;
        until("it has been scraped", async || {
            let up = prometheus.now("up{job=\"locklab\"} == 1").await.unwrap();
            !up.is_empty()
        })
        .await;
        Self { server, farm, prometheus }
    }

    /// Carries out one command as a person would type it.
    async fn carry_out(&self, Recipe { anchor, script }: &Recipe) {
        let write = format!("{}/api/v1/write", self.prometheus.url);
        let output = Command::new("bash")
            .args(["-c", script])
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .env("U", &self.server.url)
            .env("R", self.farm.redis.url())
            .env("BASE_URL", &self.server.url)
            .env("K6_PROMETHEUS_RW_SERVER_URL", write)
            .stdin(Stdio::null())
            .kill_on_drop(true)
            .output()
            .await
            .expect("bash");
        let said = String::from_utf8_lossy(&output.stderr);
        // What curl and k6 say of a lab that is being broken is judged in what Prometheus has seen.
        assert!(!said.contains("command not found"), "{anchor}: {said}");
    }

    /// What is wrong with what a query shows.
    async fn fault(&self, query: &Query) -> Option<String> {
        let answer = self.answer(query).await;
        let series = match answer {
            Ok(series) => series,
            Err(error) => return Some(error),
        };
        let excused = MAY_STAY_AT_ZERO.iter().any(|(metric, _)| query.expr.contains(metric));
        let values = || series.iter().flat_map(|it| it.values.iter());
        let lacks = |label: &str| series.iter().any(|it| it.labels[label].is_null());
        if series.is_empty() {
            Some("shows nothing".to_owned())
        } else if let Some(odd) = values().find(|value| !value.is_finite()) {
            Some(format!("shows {odd}"))
        } else if values().all(|value| *value == 0.0) && !excused {
            Some("stays at 0".to_owned())
        } else {
            let missing = query.labels.iter().find(|label| lacks(label));
            missing.map(|label| format!("has series without {label}"))
        }
    }

    async fn answer(&self, query: &Query) -> Result<Vec<Series>, String> {
        let expr = interpolate(query, self.prometheus.age().await);
        if query.instant {
            self.prometheus.now(&expr).await
        } else {
            self.prometheus.since_start(&expr).await
        }
    }
}

/// A query as Grafana sends it, with "All" chosen everywhere.
fn interpolate(query: &Query, range: Duration) -> String {
    // Grafana's: four scrapes, or one more than a step, which is a second here.
    let mut expr = with_durations(&query.expr, query.scrape * 4, range);
    for (variable, all) in
        [("job", ".+"), ("instance", ".+"), ("lock", ".+"), ("backend", ".+"), ("testid", ".+")]
    {
        expr = expr.replace(&format!("\"${variable}\""), &format!("\"{all}\""));
    }
    assert!(!expr.contains('$'), "{}: {expr} has a variable that nobody knows", query.at);
    expr
}

#[tokio::test]
#[ignore = "slow"]
async fn every_panel_shows_data() {
    let lab = Lab::start().await;
    let queries: Vec<Query> = Dashboard::all().iter().flat_map(Dashboard::queries).collect();
    let recipes = recipes();
    assert!(queries.len() > 100 && recipes.len() > 10);
    // Range queries get slower as the data grows, so a round repeats only those without data.
    let mut pending: Vec<&Query> = queries.iter().collect();
    let mut rounds = 0;
    loop {
        rounds += 1;
        for recipe in &recipes {
            lab.carry_out(recipe).await;
        }
        // What has just happened is seen with the next scrape.
        let last = lab.server.metric("locklab_resets_total").await;
        until("Prometheus has seen the end", async || {
            let seen = lab.prometheus.now("locklab_resets_total").await.unwrap();
            seen.iter().any(|it| it.values[0] >= last)
        })
        .await;
        let mut faults = Vec::new();
        for query in mem::take(&mut pending) {
            if let Some(fault) = lab.fault(query).await {
                faults.push(format!("{} {fault}: {}", query.at, query.expr));
                pending.push(query);
            }
        }
        let unseen = unseen_faults(&lab, &queries).await;
        faults.extend(unseen.iter().map(|kind| format!("overview.json: Faults (A) lacks {kind}")));
        if faults.is_empty() {
            break;
        }
        eprintln!("round {rounds} left these without data:\n{}", faults.join("\n"));
        assert!(rounds < ROUNDS_MAX, "some panels stay without data");
    }

    for (metric, reason) in MAY_STAY_AT_ZERO {
        let asked = queries.iter().any(|query| query.expr.contains(metric));
        assert!(asked, "no longer needed: {metric}: {reason}");
    }

    // The check is one that fails: for a name that is not there, for what is no number, for nothing
    // but 0, for a legend without a name, and for what is no query.
    let fault = async |expr: &str| {
        let query = Query {
            at: String::new(),
            expr: expr.to_owned(),
            labels: vec!["lock".to_owned()],
            instant: true,
            scrape: SCRAPE,
            points: 1,
        };
        lab.fault(&query).await
    };
    assert_eq!(fault("sum(locklab_units_soled_total)").await.as_deref(), Some("shows nothing"));
    assert_eq!(fault("vector(0) / 0").await.as_deref(), Some("shows NaN"));
    assert_eq!(fault("vector(0)").await.as_deref(), Some("stays at 0"));
    assert_eq!(fault("vector(1)").await.as_deref(), Some("has series without lock"));
    assert!(fault("sum(").await.unwrap().contains("parse error"));

    every_run_is_shown(&lab, &queries).await;
    every_retry_policy_is_compared(&lab, &queries).await;
    alerts_were_right(&lab).await;
    no_graph_overloads_prometheus(&lab, &queries).await;
}

/// A range query costs its series times its points, and dashboards refresh every five seconds.
async fn no_graph_overloads_prometheus(lab: &Lab, queries: &[Query]) {
    const SAMPLES_MAX: f64 = 2_500_000.0;
    for query in queries.iter().filter(|it| !it.instant) {
        for selected in selectors(&parse(&query.expr).unwrap()) {
            let samples = format!("count({}) * {}", selected.metric(), query.points);
            let excess = lab.prometheus.now(&format!("{samples} > {SAMPLES_MAX}")).await.unwrap();
            assert!(excess.is_empty(), "{}: set maxDataPoints: {excess:?}", query.at);
        }
    }
}

/// The kinds of faults that their panel has not shown yet. It adds what has a gauge and what has
/// none: each has to come through.
async fn unseen_faults(lab: &Lab, queries: &[Query]) -> Vec<&'static str> {
    let panel = queries.iter().find(|query| query.at == "overview.json: Faults (A)").unwrap();
    let struck = lab.answer(panel).await.unwrap();
    let struck = struck.iter().filter(|it| it.values.contains(&1.0));
    let shown: BTreeSet<&str> = struck.map(|it| it.labels["fault"].as_str().unwrap()).collect();
    let kinds = fault::Kind::VARIANTS.iter().map(<&'static str>::from);
    kinds.filter(|kind| !shown.contains(kind)).collect()
}

/// Of a race, k6 sends each counter once: there is no second sample for a rate.
async fn every_run_is_shown(lab: &Lab, queries: &[Query]) {
    let panel = queries.iter().find(|query| query.at == "k6.json: Throughput by outcome (A)");
    let expr = interpolate(panel.unwrap(), SCRAPE).replace("by (outcome)", "by (testid)");
    let runs = async |expr: &str| -> BTreeSet<String> {
        let series = lab.prometheus.since_start(expr).await.unwrap();
        series.iter().map(|it| it.labels["testid"].as_str().unwrap().to_owned()).collect()
    };
    let shown = runs(&format!("{expr} > 0")).await;
    assert!(!shown.is_empty());
    assert_eq!(shown, runs("sum by (testid) (k6_purchases_total)").await);
}

/// The overview has a bar for each policy, from the server's metrics alone, and the bars differ.
async fn every_retry_policy_is_compared(lab: &Lab, queries: &[Query]) {
    let policies: BTreeSet<&str> = RetryPolicy::VARIANTS.iter().map(|it| it.name()).collect();
    let is_chart = |it: &&Query| it.at.starts_with("overview.json") && it.labels == ["retry"];
    let charts: Vec<&Query> = queries.iter().filter(is_chart).collect();
    assert_eq!(charts.len(), 4);
    for chart in charts {
        assert!(!chart.expr.contains("k6_"), "{}", chart.at);
        let bars = lab.answer(chart).await.unwrap();
        let shown: BTreeSet<&str> =
            bars.iter().map(|it| it.labels["retry"].as_str().unwrap()).collect();
        assert_eq!(shown, policies, "{}", chart.at);
        assert!(bars.iter().any(|it| it.values != bars[0].values), "{}", chart.at);
    }
}

/// Without a lock it was oversold, as is expected, and that is what was said; nobody was accused of
/// it who must not do it, in all this time.
async fn alerts_were_right(lab: &Lab) {
    let fired = async |matchers: &str| {
        let alerts = format!("ALERTS{{alertstate=\"firing\", {matchers}}}");
        lab.prometheus.since_start(&alerts).await.unwrap()
    };
    until("it is said that none oversold", async || {
        !fired("alertname=\"UnsafeStrategyOversold\", lock=\"none\"").await.is_empty()
    })
    .await;
    for wrong in
        ["alertname=\"UnsafeStrategyOversold\", lock!~\"none|naive\"", "alertname=\"Oversold\""]
    {
        let fired = fired(wrong).await;
        assert!(fired.is_empty(), "{fired:?}");
    }
    let names: BTreeSet<String> = fired("")
        .await
        .iter()
        .map(|it| it.labels["alertname"].as_str().unwrap().to_owned())
        .collect();
    assert!(names.contains("Watchdog"), "alerts work: {names:?}");
}
