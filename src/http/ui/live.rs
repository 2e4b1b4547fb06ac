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
            alert_rules::{Alarm, Severity, alarms},
            scrape::{Buckets, Counts},
            time_series::{Happened, Past, SPAN},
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
    let seen = Arc::clone(&app);
    let draw = move || {
        let past = seen.live.past.lock().clone();
        whole(&past, &seen.fleet, &alerts::active(&seen.backends, &past))
    };
    let whole = app.live.open(View::Live, draw).await;
    let main = html! {
        p.lead {
            "This page shows up to five minutes of metrics from " (process_table::whose(&app.fleet))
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
            (whole)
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
const PICTURES: [(&str, &str, &str); 5] = [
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
fn whole(past: &Past, fleet: &Fleet, problems: &[Alarm]) -> Markup {
    html! {
        (alerts::summary(problems))
        (now(past))
        div.charts {
            @for ((id, title, about), picture) in PICTURES.iter().zip(&pictures(past)) {
                figure.panel {
                    figcaption { (title) " " small { (about) } }
                    div #(id) { (svg::course(picture, CHART_WIDTH)) }
                }
            }
            figure.panel.events {
                figcaption {
                    "Events "
                    small {
                        (MARK) " marks these events in the charts. A reset restocks a product"
                    }
                }
                div tabindex="0" role="group" aria-label="Events" { (happened(past)) }
            }
        }
        h2 { "By strategy" }
        (strategies(past))
        (process_table::table(past, fleet))
    }
}

/// The changing parts of the page, which subscribers receive every second.
pub fn parts(past: &Past, fleet: &Fleet, problems: &[Alarm]) -> Markup {
    html! {
        (alerts::summary(problems))
        (now(past))
        @for ((id, ..), picture) in PICTURES.iter().zip(&pictures(past)) {
            div #(id) { (svg::course(picture, CHART_WIDTH)) }
        }
        (happened(past))
        (strategies(past))
        (process_table::table(past, fleet))
    }
}

/// The tiles. A fault is red if it raises an alert, and is otherwise marked as expected.
fn now(past: &Past) -> Markup {
    let mut all = Counts::default();
    past.totals(SPAN).iter().for_each(|(_, counts)| all.merge(counts));
    let (mut sold, mut took) = (0.0, 0.0);
    for second in past.seconds.iter().rev().take(STEP.as_secs() as usize) {
        sold += second.strategies.iter().map(|(.., counts)| counts.all()).sum::<f64>();
        took += second.took.as_secs_f64();
    }
    let rate = sold / f64::max(took, 1.0);
    let reading = past.last.as_ref().map(|(_, reading)| reading);
    let up = reading.map_or(0, |it| it.up.values().filter(|is_up| **is_up).count());
    let servers = reading.map_or(0, |it| it.up.len());
    let open = reading.into_iter().flat_map(|it| &it.circuits).filter(|(_, it)| *it != "closed");
    let open: Vec<String> =
        open.map(|(it, state)| format!("{it} {}", state.replace('_', " "))).collect();
    let closed = if open.is_empty() { "Closed".to_owned() } else { open.join(", ") };
    let rate = if rate < 1e3 { short(rate) } else { ui::grouped(rate) };
    let active = alarms(past);
    let fault = |name: &'static str, count: f64, alert: &str| {
        let fires = active.iter().any(|it| it.alert == alert && it.severity != Severity::Expected);
        (name, ui::grouped(count), !fires, count > 0.0 && !fires)
    };
    let tiles = [
        ("Throughput", format!("{rate}/s"), true, false),
        fault("Units oversold", all.oversold, "Oversold"),
        fault("Lost updates", all.lost_updates, "LostUpdates"),
        fault("TTL violations", all.violations, "TtlViolations"),
        ("Retries", ui::grouped(all.retries), true, false),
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
fn steps(past: &Past) -> Vec<Step> {
    let (Some((now, _)), Some(began)) = (&past.last, past.began) else { return Vec::new() };
    let mut steps: Vec<(u128, Step)> = Vec::new();
    for second in &past.seconds {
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
const NOTHING: f64 = f64::NAN;

/// The shortest time range that shows all activity, so that a brief load test fills the charts.
fn window(past: &Past) -> Duration {
    let sample = past.seconds.iter().find(|second| !second.strategies.is_empty());
    let oldest = sample.map(|it| it.at).into_iter().chain(past.happened.front().map(|it| it.at));
    let age = past.last.as_ref().zip(oldest.min()).map_or(SPAN, |((now, _), at)| *now - at);
    let mut windows = [50, 150].map(Duration::from_secs).into_iter();
    windows.find(|window| age + STEP < *window).unwrap_or(SPAN)
}

fn pictures(past: &Past) -> [TimeSeries; 5] {
    let steps = steps(past);
    let outcome = |outcome: &Outcome| {
        let count = |step: &Step| {
            step.strategies.values().flatten().map(|it| it.purchases[*outcome]).sum::<f64>()
        };
        let points: Vec<(f64, f64)> =
            steps.iter().map(|step| (step.at, count(step) / step.took.max(1e-3))).collect();
        let is_seen = points.iter().any(|(_, rate)| *rate > 0.0);
        let name = <&str>::from(*outcome).to_owned();
        is_seen.then_some((*outcome as usize, Curve { name, points }))
    };
    let strategy = |value: fn(&Counts) -> f64| {
        let line = |id: StrategyId| {
            let of = |step: &Step| step.strategies[id].as_ref().map_or(NOTHING, value);
            let points: Vec<(f64, f64)> = steps.iter().map(|step| (step.at, of(step))).collect();
            let is_seen = points.iter().any(|(_, value)| value.is_finite());
            is_seen.then(|| (id as usize, Curve { name: id.row().name.to_owned(), points }))
        };
        StrategyId::all().filter_map(line).collect()
    };
    let of = |place: usize, y, lines, limit| {
        let (title, seconds) = (PICTURES[place].1.to_owned(), window(past).as_secs_f64());
        TimeSeries { title, y, seconds, lines, limit, marks: marks(past) }
    };
    let age = strategy(|it| it.age.quantile(0.99).map_or(NOTHING, |it| it * 1e2));
    [
        of(0, "", Outcome::VARIANTS.iter().filter_map(outcome).collect(), None),
        of(1, "", oversold(&steps), None),
        of(2, "%", strategy(|it| 100.0 * it.contended / it.attempts), None),
        of(3, "ms", strategy(|it| it.wait.quantile(0.99).map_or(NOTHING, |it| it * 1e3)), None),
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

fn marks(past: &Past) -> Vec<(f64, char)> {
    let Some((now, _)) = past.last else { return Vec::new() };
    let mark = |it: &Happened| (-(now - it.at).as_secs_f64(), MARK);
    past.happened.iter().map(mark).collect()
}

fn happened(past: &Past) -> Markup {
    let ago = |at: Instant| past.last.as_ref().map_or(0, |(now, _)| (*now - at).as_secs());
    // A backend that has been down for the whole window has no event in it.
    let is_up = past.last.iter().all(|(_, reading)| reading.up.values().all(|is_up| *is_up));
    html! {
        div #live-happened {
            @if past.happened.is_empty() && is_up {
                p.seen { "There were no resets, injected faults or outages." }
            } @else if past.happened.is_empty() {
                p.seen { "There were no resets or injected faults. A backend is still down." }
            } @else {
                ol.happened {
                    @for Happened { at, what } in past.happened.iter().rev() {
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

const HEADS: [&str; 12] = [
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

fn strategies(past: &Past) -> Markup {
    let totals = past.totals(SPAN);
    html! {
        div #live-strategies {
            @if totals.is_empty() {
                p.seen.idle { "There were no purchases in the last five minutes." }
            } @else {
                div.data {
                    table.stacked {
                        (ui::heads("Strategy", &HEADS, Some("number")))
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
    let count = |count: f64| (ui::grouped(count), true);
    let fault = |count: f64| (ui::grouped(count), count == 0.0);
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
            (ui::numbers(&HEADS, cells))
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::http::ui::live_data::scrape::Reading;

    #[test]
    fn small_values_are_not_shown_as_zero() {
        // Hold times of 20 ms, under a ttl of 5 s.
        assert_eq!(percent(0.004), "0.4%");
        assert_eq!(percent(0.0), "0%");
        let (mut past, start) = (Past::default(), Instant::now());
        for second in 0..=3_u32 {
            let mut reading = Reading::default();
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] = f64::from(second / 3);
            past.add(start + Duration::from_secs(second.into()), reading, BTreeMap::new());
        }
        let now = now(&past).into_string();
        assert!(now.contains("0.333/s"), "one purchase in three seconds: {now}");
    }

    #[test]
    fn only_unexpected_oversells_are_red() {
        for (id, is_expected) in [(StrategyId::None, true), (StrategyId::Safe, false)] {
            let (mut past, start) = (Past::default(), Instant::now());
            for second in 0..=1_u32 {
                let mut reading = Reading::default();
                reading.strategies[id].purchases[Outcome::Sold] = f64::from(second);
                reading.strategies[id].oversold = f64::from(second);
                past.add(start + Duration::from_secs(second.into()), reading, BTreeMap::new());
            }
            let tiles = now(&past).into_string();
            assert_eq!(tiles.contains(">expected<"), is_expected, "{tiles}");
            assert_eq!(tiles.contains("wrong"), !is_expected, "{tiles}");
        }
    }

    #[test]
    fn charts_zoom_to_the_activity() {
        let (mut past, start) = (Past::default(), Instant::now());
        let windows = [(0, 0.0), (1, 1.0), (100, 1.0), (200, 1.0)].map(|(second, sold)| {
            let mut reading = Reading::default();
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] = sold;
            past.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            window(&past).as_secs()
        });
        assert_eq!(windows, [300, 50, 150, 300]);
    }

    #[test]
    fn long_outage_is_still_reported() {
        let (mut past, start) = (Past::default(), Instant::now());
        let mut told = |second, is_up| {
            let up = BTreeMap::from([("redis".to_owned(), is_up)]);
            let reading = Reading { up, ..Reading::default() };
            past.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            happened(&past).into_string()
        };
        assert!(told(0, true).contains("There were no resets, injected faults or outages."));
        assert!(told(1, false).contains("redis went down"));
        assert!(told(400, false).contains("A backend is still down."));
    }
}
