//! `/live`: a dashboard with charts and tables of the last five minutes.

use std::sync::Arc;

use axum::extract::State;
use enum_map::EnumMap;
use maud::{Markup, html};
use strum::VariantArray;
use tokio::time::{Duration, Instant};

use crate::http::{
    multi_process::Fleet,
    state::App,
    ui::{
        self, Page, alerts,
        live_data::{
            View,
            alert_rules::{Alert, Severity, firing_alerts},
            scrape::{Buckets, Counts},
            time_series::{LiveEvent, SPAN, TimeSeriesStore},
        },
        process_table,
    },
};
use locklab_report::{
    picture::{Curve, TimeSeries},
    summary::short,
    svg,
};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

/// The time that one point of a chart covers.
const STEP: Duration = Duration::from_secs(3);
/// The width of a chart in pixels. It fits a phone, or a third of a wide screen.
const CHART_WIDTH: i32 = 356;
/// Marks an event in the charts.
const MARK: char = '▼';

/// Shows the metrics of the last five minutes.
#[utoipa::path(
    get,
    path = "/live",
    tag = "pages",
    responses((status = 200, description = "A page", body = String, content_type = "text/html"))
)]
pub async fn live(State(app): State<Arc<App>>) -> Page {
    let shared_app = Arc::clone(&app);
    let render = move || {
        let series_store = shared_app.live.series_store.lock().clone();
        render_page(
            &series_store,
            &shared_app.fleet,
            &alerts::active(&shared_app.backends, &series_store),
        )
    };
    let page_body = app.live.open(View::Live, render).await;
    let main = html! {
        p.lead {
            "This page shows up to five minutes of metrics from " (process_table::scope_label(&app.fleet))
            ". It updates every second."
        }
        div.live data-stream="/events?page=live" {
            // The stylesheet hides this panel once there is traffic.
            section.panel.no-traffic {
                h2 { "No traffic yet" }
                p {
                    a href="/" { "Run a race" } ", or start a "
                    a href="/docs/load-tests.md" { "load test" } " from the Locklab repository:"
                }
                (ui::copyable(&html! {
                    "k6 run -e BASE_URL=" (ui::address()) " load-tests/high-load-test.js"
                }))
            }
            (page_body)
        }
        p.note {
            "Some demo races run their buyers in child processes, for example to pause or kill \
             them. This page does not count purchases from child processes. You can find their \
             audit results on the "
            a href="/products" { "Products" } " page."
        }
    };
    Page { is_pending: true, ..Page::new("/live", "Live", main) }
}

/// The element id, title and description of each chart.
const CHARTS: [(&str, &str, &str); 5] = [
    ("live-purchases", "Throughput by outcome", "Purchase requests per second"),
    ("live-oversold", "Units oversold", "Running total, including expected oversells"),
    ("live-contention", "Contention", "Share of attempts that found the lock taken"),
    ("live-wait", "Lock wait", "Estimated p99"),
    (
        "live-age",
        "TTL used at release",
        "Estimated p99 of lock age, as a share of the TTL. The dashed line marks the full TTL",
    ),
];

/// The changing parts of the page, between their static headings.
fn render_page(series_store: &TimeSeriesStore, fleet: &Fleet, problems: &[Alert]) -> Markup {
    html! {
        (alerts::summary(problems))
        (now(series_store))
        div.charts {
            @for ((id, title, about), chart) in CHARTS.iter().zip(&charts_of(series_store)) {
                figure.panel {
                    figcaption { (title) " " small { (about) } }
                    div #(id) { (svg::course(chart, CHART_WIDTH)) }
                }
            }
            figure.panel.events {
                figcaption {
                    "Events "
                    small {
                        (MARK) " marks these events in the charts. A reset restocks a product"
                    }
                }
                div tabindex="0" role="group" aria-label="Events" { (happened(series_store)) }
            }
        }
        h2 { "By strategy" }
        (strategies(series_store))
        (process_table::table(series_store, fleet))
    }
}

/// The changing parts of the page, which subscribers receive every second.
pub fn parts(series_store: &TimeSeriesStore, fleet: &Fleet, problems: &[Alert]) -> Markup {
    html! {
        (alerts::summary(problems))
        (now(series_store))
        @for ((id, ..), chart) in CHARTS.iter().zip(&charts_of(series_store)) {
            div #(id) { (svg::course(chart, CHART_WIDTH)) }
        }
        (happened(series_store))
        (strategies(series_store))
        (process_table::table(series_store, fleet))
    }
}

/// The tiles. A fault is red if it raises an alert, and is otherwise marked as expected.
fn now(series_store: &TimeSeriesStore) -> Markup {
    let mut all = Counts::default();
    series_store.totals(SPAN).iter().for_each(|(_, counts)| all.merge(counts));
    let mut sold = 0.0;
    let mut elapsed = 0.0;
    for second in series_store.seconds.iter().rev().take(STEP.as_secs() as usize) {
        sold += second.strategies.iter().map(|(.., counts)| counts.all()).sum::<f64>();
        elapsed += second.took.as_secs_f64();
    }
    let rate = sold / f64::max(elapsed, 1.0);
    let reading = series_store.last.as_ref().map(|(_, reading)| reading);
    let up = reading.map_or(0, |it| it.up.values().filter(|is_up| **is_up).count());
    let servers = reading.map_or(0, |it| it.up.len());
    let open = reading.into_iter().flat_map(|it| &it.circuits).filter(|(_, it)| *it != "closed");
    let open: Vec<String> =
        open.map(|(it, state)| format!("{it} {}", state.replace('_', " "))).collect();
    let closed = if open.is_empty() { "Closed".to_owned() } else { open.join(", ") };
    let rate = if rate < 1e3 { short(rate) } else { ui::format_thousands(rate) };
    let active = firing_alerts(series_store);
    let fault = |name: &'static str, count: f64, alert: &str| {
        let fires = active.iter().any(|it| it.alert == alert && it.severity != Severity::Expected);
        (name, ui::format_thousands(count), !fires, count > 0.0 && !fires)
    };
    let tiles = [
        ("Throughput", format!("{rate}/s"), true, false),
        fault("Units oversold", all.oversold, "Oversold"),
        fault("Lost updates", all.lost_updates, "LostUpdates"),
        fault("TTL violations", all.violations, "TtlViolations"),
        ("Retries", ui::format_thousands(all.retries), true, false),
        ("Backends up", format!("{up} of {servers}"), up == servers, false),
        ("Circuit breakers", closed, open.is_empty(), false),
    ];
    html! {
        dl.tiles #live-now {
            @for (name, value, is_right, is_expected) in &tiles {
                div class=[(!is_right).then_some("wrong")] {
                    dt { (name) } dd { (value) }
                    @if *is_expected { " " dd.expected { "expected" } }
                }
            }
        }
    }
}

/// What was counted during one [`STEP`] of a picture.
struct Step {
    /// When the step ended, in seconds from now: a negative number.
    at: f64,
    took: f64,
    strategies: EnumMap<StrategyId, Option<Counts>>,
}

/// Puts the seconds into steps. Steps are counted from the first reading of the metrics, so new
/// seconds never move a second into another step.
fn steps(series_store: &TimeSeriesStore) -> Vec<Step> {
    let (Some((now, _)), Some(began)) = (&series_store.last, series_store.began) else {
        return Vec::new();
    };
    let mut steps: Vec<(u128, Step)> = Vec::new();
    for second in &series_store.seconds {
        let number = (second.at - began).as_millis() / STEP.as_millis();
        if steps.last().is_none_or(|(last, _)| *last != number) {
            steps.push((number, Step { at: 0.0, took: 0.0, strategies: EnumMap::default() }));
        }
        let Some((_, step)) = steps.last_mut() else { continue };
        step.at = -(*now - second.at).as_secs_f64();
        step.took += second.took.as_secs_f64();
        for (_, id, counts) in &second.strategies {
            step.strategies[*id].get_or_insert_default().merge(counts);
        }
    }
    steps.into_iter().map(|(_, step)| step).collect()
}

/// The value of a point at which nothing was measured. The line has a gap there.
const NO_DATA: f64 = f64::NAN;

/// The shortest time range that shows all activity, so that a brief load test fills the charts.
fn window(series_store: &TimeSeriesStore) -> Duration {
    let sample = series_store.seconds.iter().find(|second| !second.strategies.is_empty());
    let oldest =
        sample.map(|it| it.at).into_iter().chain(series_store.happened.front().map(|it| it.at));
    let age = series_store.last.as_ref().zip(oldest.min()).map_or(SPAN, |((now, _), at)| *now - at);
    let mut windows = [50, 150].map(Duration::from_secs).into_iter();
    windows.find(|window| age + STEP < *window).unwrap_or(SPAN)
}

fn charts_of(series_store: &TimeSeriesStore) -> [TimeSeries; 5] {
    let steps = steps(series_store);
    let outcome = |outcome: &Outcome| {
        let count = |step: &Step| {
            step.strategies.values().flatten().map(|it| it.purchases[*outcome]).sum::<f64>()
        };
        let points: Vec<(f64, f64)> =
            steps.iter().map(|step| (step.at, count(step) / step.took.max(1e-3))).collect();
        let has_data = points.iter().any(|(_, rate)| *rate > 0.0);
        let name = <&str>::from(*outcome).to_owned();
        has_data.then_some((*outcome as usize, Curve { name, points }))
    };
    let strategy = |value: fn(&Counts) -> f64| {
        let line = |id: StrategyId| {
            let of = |step: &Step| step.strategies[id].as_ref().map_or(NO_DATA, value);
            let points: Vec<(f64, f64)> = steps.iter().map(|step| (step.at, of(step))).collect();
            let has_data = points.iter().any(|(_, value)| value.is_finite());
            has_data.then(|| (id as usize, Curve { name: id.row().name.to_owned(), points }))
        };
        StrategyId::all().filter_map(line).collect()
    };
    let of = |index: usize, y, lines, limit| {
        let title = CHARTS[index].1.to_owned();
        let seconds = window(series_store).as_secs_f64();
        TimeSeries { title, y, seconds, lines, limit, marks: marks(series_store) }
    };
    let age = strategy(|it| it.age.quantile(0.99).map_or(NO_DATA, |it| it * 1e2));
    [
        of(0, "", Outcome::VARIANTS.iter().filter_map(outcome).collect(), None),
        of(1, "", oversold(&steps), None),
        of(2, "%", strategy(|it| 100.0 * it.contended / it.attempts), None),
        of(3, "ms", strategy(|it| it.wait.quantile(0.99).map_or(NO_DATA, |it| it * 1e3)), None),
        of(4, "%", age, Some(100.0)),
    ]
}

/// The running total of oversold units, by strategy.
fn oversold(steps: &[Step]) -> Vec<(usize, Curve)> {
    let line = |id: StrategyId| {
        steps.iter().find(|step| step.strategies[id].is_some())?;
        let mut all = 0.0;
        let points = steps.iter().map(|step| {
            all += step.strategies[id].as_ref().map_or(0.0, |it| it.oversold);
            (step.at, all)
        });
        Some((id as usize, Curve { name: id.row().name.to_owned(), points: points.collect() }))
    };
    StrategyId::all().filter_map(line).collect()
}

fn marks(series_store: &TimeSeriesStore) -> Vec<(f64, char)> {
    let Some((now, _)) = series_store.last else { return Vec::new() };
    let mark = |it: &LiveEvent| (-(now - it.at).as_secs_f64(), MARK);
    series_store.happened.iter().map(mark).collect()
}

fn happened(series_store: &TimeSeriesStore) -> Markup {
    let ago = |at: Instant| series_store.last.as_ref().map_or(0, |(now, _)| (*now - at).as_secs());
    // A backend that has been down for the whole window has no event in it.
    let is_up =
        series_store.last.iter().all(|(_, reading)| reading.up.values().all(|is_up| *is_up));
    html! {
        div #live-happened {
            @if series_store.happened.is_empty() && is_up {
                p.seen { "There were no resets, injected faults or outages." }
            } @else if series_store.happened.is_empty() {
                p.seen { "There were no resets or injected faults. A backend is still down." }
            } @else {
                ol.happened {
                    @for LiveEvent { at, what } in series_store.happened.iter().rev() {
                        li { span { (what) } " " span.seen { (ago(*at)) " s ago" } }
                    }
                }
            }
        }
    }
}

fn millis(seconds: f64) -> String {
    format!("{} ms", short(seconds * 1e3))
}

fn percent(fraction: f64) -> String {
    format!("{}%", short(fraction * 100.0))
}

/// The p99, as the bound of its bucket. Interpolation could exceed the slowest real sample.
fn p99(buckets: &Buckets, unit: fn(f64) -> String) -> Option<String> {
    buckets.bucket_of(0.99).map(|(lower, upper)| match upper.is_finite() {
        true => format!("≤ {}", unit(upper)),
        false => format!("> {}", unit(lower)),
    })
}

const COLUMNS: [&str; 12] = [
    "Requests",
    "Sold",
    "Oversold",
    "Lost updates",
    "TTL violations",
    "Contention",
    "Retries",
    "Wait, mean",
    "Wait, p99",
    "Hold, mean",
    "Hold, p99",
    "TTL used, p99",
];

fn strategies(series_store: &TimeSeriesStore) -> Markup {
    let totals = series_store.totals(SPAN);
    html! {
        div #live-strategies {
            @if totals.is_empty() {
                p.seen.idle { "There were no purchases in the last five minutes." }
            } @else {
                div.data {
                    table.stacked {
                        (ui::table_head("Strategy", &COLUMNS, Some("number")))
                        tbody { @for (id, counts) in &totals { (row(*id, counts)) } }
                    }
                }
                p.note {
                    "Wait time is how long a request takes to get the lock. Hold time is how long \
                     the request keeps the lock. Means are exact. Each p99 is an estimate, rounded \
                     up to the upper bound of its histogram bucket."
                }
            }
        }
    }
}

fn row(id: StrategyId, counts: &Counts) -> Markup {
    let count = |count: f64| (ui::format_thousands(count), true);
    let fault = |count: f64| (ui::format_thousands(count), count == 0.0);
    let measure = |text: Option<String>| (text.unwrap_or_else(|| "–".to_owned()), true);
    let cells = [
        count(counts.all()),
        count(counts.purchases[Outcome::Sold]),
        fault(counts.oversold),
        fault(counts.lost_updates),
        fault(counts.violations),
        measure((counts.attempts > 0.0).then(|| percent(counts.contended / counts.attempts))),
        count(counts.retries),
        measure(counts.wait.mean().map(millis)),
        measure(p99(&counts.wait, millis)),
        measure(counts.hold.mean().map(millis)),
        measure(p99(&counts.hold, millis)),
        measure(p99(&counts.age, percent)),
    ];
    html! {
        tr {
            th scope="row" { (ui::strategy_name(id.row().name)) }
            (ui::numbers(&COLUMNS, cells))
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::http::ui::live_data::scrape::Scrape;

    #[test]
    fn small_values_are_not_shown_as_zero() {
        // Hold times of 20 ms, under a ttl of 5 s.
        assert_eq!(percent(0.004), "0.4%");
        assert_eq!(percent(0.0), "0%");
        let mut series_store = TimeSeriesStore::default();
        let start = Instant::now();
        for second in 0..=3_u32 {
            let mut reading = Scrape::default();
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] = f64::from(second / 3);
            series_store.add(start + Duration::from_secs(second.into()), reading, BTreeMap::new());
        }
        let now = now(&series_store).into_string();
        assert!(now.contains("0.333/s"), "one purchase in three seconds: {now}");
    }

    #[test]
    fn only_unexpected_oversells_are_red() {
        for (id, is_expected) in [(StrategyId::None, true), (StrategyId::Safe, false)] {
            let mut series_store = TimeSeriesStore::default();
            let start = Instant::now();
            for second in 0..=1_u32 {
                let mut reading = Scrape::default();
                reading.strategies[id].purchases[Outcome::Sold] = f64::from(second);
                reading.strategies[id].oversold = f64::from(second);
                series_store.add(
                    start + Duration::from_secs(second.into()),
                    reading,
                    BTreeMap::new(),
                );
            }
            let tiles = now(&series_store).into_string();
            assert_eq!(tiles.contains(">expected<"), is_expected, "{tiles}");
            assert_eq!(tiles.contains("wrong"), !is_expected, "{tiles}");
        }
    }

    #[test]
    fn charts_zoom_to_the_activity() {
        let mut series_store = TimeSeriesStore::default();
        let start = Instant::now();
        let windows = [(0, 0.0), (1, 1.0), (100, 1.0), (200, 1.0)].map(|(second, sold)| {
            let mut reading = Scrape::default();
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] = sold;
            series_store.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            window(&series_store).as_secs()
        });
        assert_eq!(windows, [300, 50, 150, 300]);
    }

    #[test]
    fn long_outage_is_still_reported() {
        let mut series_store = TimeSeriesStore::default();
        let start = Instant::now();
        let mut render_events = |second, is_up| {
            let up = BTreeMap::from([("redis".to_owned(), is_up)]);
            let reading = Scrape { up, ..Scrape::default() };
            series_store.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            happened(&series_store).into_string()
        };
        assert!(
            render_events(0, true).contains("There were no resets, injected faults or outages.")
        );
        assert!(render_events(1, false).contains("redis went down"));
        assert!(render_events(400, false).contains("A backend is still down."));
    }
}
