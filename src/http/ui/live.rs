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
        self, Page,
        live_data::{
            View,
            scrape::{Buckets, Counts},
            time_series::{Happened, Past, SPAN},
        },
        process_table,
    },
};
use locklab_report::{
    html::TELEPHONE,
    picture::{Curve, TimeSeries},
    summary::short,
    svg,
};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

/// How much time one point of a line stands for.
const STEP: Duration = Duration::from_secs(3);

/// Shows the last five minutes of this server.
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
        whole(&past, &seen.fleet)
    };
    let whole = app.live.open(View::Live, draw).await;
    let main = html! {
        p.lead {
            "This page shows the last five minutes of " (process_table::whose(&app.fleet))
            ". You can see a load test here within a second. To start one, run this in the folder \
             of Locklab's source code: "
            code { "k6 run -e BASE_URL=" (ui::address()) " load-tests/oversell-test.js" }
        }
        p {
            a href="/locks" { "Locks" } " · " a href="/products" { "Products" } " · "
            a href="/problems" { "Problems" }
        }
        div data-stream="/events?page=live" { (whole) }
    };
    Page { is_pending: true, ..Page::new("/live", "Live", main) }
}

/// The pictures. Each has the id of the HTML element that contains it, and a title.
const PICTURES: [(&str, &str); 5] = [
    ("live-oversold", "Units oversold during these five minutes"),
    ("live-purchases", "Purchases per second, by how they ended"),
    ("live-contention", "Contention: tries that found the lock held, in %"),
    ("live-wait", "Wait for a lock, p99, in ms"),
    ("live-age", "Age of leases at release, p99, in % of ttl (at most 200)"),
];

/// The parts of the page that change, together with their headings, which do not change.
fn whole(past: &Past, fleet: &Fleet) -> Markup {
    html! {
        (now(past))
        div.charts {
            @for ((id, title), picture) in PICTURES.iter().zip(&pictures(past)) {
                figure { figcaption { (title) } div.card { div #(id) { (drawn(picture)) } } }
            }
        }
        (process_table::table(past, fleet))
        h2 { "By strategy, over the last five minutes" }
        div.wide { (strategies(past)) }
        p.seen {
            "p50 is the median: half of the buyers had this value or less. p99: 99 of 100 had this \
             value or less. Both are estimates. Wait is the time until a buyer had the lock, and \
             hold the time until it was released. Age is the age of a lease at its release: above \
             100 % of its ttl, the lease had ended before, and another buyer may have got the lock."
        }
        h2 { "Events, with their letters in the pictures" }
        (happened(past))
    }
}

/// The parts of the page that change. Viewers receive them every second.
pub fn parts(past: &Past, fleet: &Fleet) -> Markup {
    html! {
        (now(past))
        @for ((id, _), picture) in PICTURES.iter().zip(&pictures(past)) {
            div #(id) { (drawn(picture)) }
        }
        (process_table::table(past, fleet))
        (strategies(past))
        (happened(past))
    }
}

/// Draws a picture for a screen and for a telephone, of which the browser shows one.
fn drawn(picture: &TimeSeries) -> Markup {
    html! {
        div.large { (svg::course(picture, svg::SMALL)) }
        div.small { (svg::course(picture, TELEPHONE)) }
    }
}

/// Numbers with their names. Those that are not as they should be are red.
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
    let closed = if open.is_empty() { "all closed".to_owned() } else { open.join(", ") };
    let tiles = [
        ("Purchases now", format!("{}/s", short(rate)), true),
        ("Units oversold", all.oversold.to_string(), all.oversold == 0.0),
        ("Lost updates", all.lost_updates.to_string(), all.lost_updates == 0.0),
        ("TTL violations", all.violations.to_string(), all.violations == 0.0),
        ("Retries", all.retries.to_string(), true),
        ("Servers that answer", format!("{up} of {servers}"), up == servers),
        ("Circuit breakers", closed, open.is_empty()),
    ];
    html! {
        dl.tiles #live-now {
            @for (name, value, is_right) in &tiles {
                div class=[(!is_right).then_some("wrong")] { dt { (name) } dd { (value) } }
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

fn pictures(past: &Past) -> [TimeSeries; 5] {
    let steps = steps(past);
    let outcome = |outcome: &Outcome| {
        let count = |step: &Step| {
            step.strategies.values().flatten().map(|it| it.purchases[*outcome]).sum::<f64>()
        };
        let points: Vec<(f64, f64)> =
            steps.iter().map(|step| (step.at, count(step) / step.took.max(1e-3))).collect();
        let is_seen = points.iter().any(|(_, rate)| *rate > 0.0);
        is_seen
            .then(|| (*outcome as usize, Curve { name: <&str>::from(*outcome).to_owned(), points }))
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
        let (title, seconds) = (PICTURES[place].1.to_owned(), SPAN.as_secs_f64());
        TimeSeries { title, y, seconds, lines, limit, marks: marks(past) }
    };
    let age = strategy(|it| it.age.quantile(0.99).map_or(NOTHING, |it| it * 1e2));
    [
        of(0, "units", oversold(&steps), None),
        of(1, "purchases/s", Outcome::VARIANTS.iter().filter_map(outcome).collect(), None),
        of(2, "%", strategy(|it| 100.0 * it.contended / it.attempts), None),
        of(3, "ms", strategy(|it| it.wait.quantile(0.99).map_or(NOTHING, |it| it * 1e3)), None),
        of(4, "%", age, Some(100.0)),
    ]
}

/// How many units each strategy has oversold until each step.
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
    let mark = |it: &Happened| (-(now - it.at).as_secs_f64(), it.letter);
    past.happened.iter().map(mark).collect()
}

fn happened(past: &Past) -> Markup {
    let ago = |at: Instant| past.last.as_ref().map_or(0, |(now, _)| (*now - at).as_secs());
    // A backend that has been down for the whole window has no event in it.
    let is_up = past.last.iter().all(|(_, reading)| reading.up.values().all(|is_up| *is_up));
    html! {
        div #live-happened {
            @if past.happened.is_empty() && is_up {
                p { "No product was reset, no fault was injected, and every server has answered." }
            } @else if past.happened.is_empty() {
                p { "No product was reset, and no fault was injected. A server does not answer." }
            } @else {
                ul.happened {
                    @for Happened { at, letter, what } in past.happened.iter().rev() {
                        li { b { (letter) } " " (what) ", " (ago(*at)) " s ago" }
                    }
                }
            }
        }
    }
}

/// The median and the p99 of times, in ms.
fn both(buckets: &Buckets) -> String {
    match (buckets.quantile(0.5), buckets.quantile(0.99)) {
        (Some(p50), Some(p99)) => format!("{} / {} ms", short(p50 * 1e3), short(p99 * 1e3)),
        _ => "–".to_owned(),
    }
}

fn percent(part: Option<f64>) -> String {
    part.map_or_else(|| "–".to_owned(), |it| format!("{} %", short(it * 100.0)))
}

const HEADS: [&str; 10] = [
    "purchases",
    "sold",
    "oversold",
    "lost updates",
    "contention",
    "retries",
    "wait, p50 / p99",
    "hold, p50 / p99",
    "age, p99 of ttl",
    "TTL violations",
];

fn strategies(past: &Past) -> Markup {
    let totals = past.totals(SPAN);
    html! {
        div #live-strategies {
            @if totals.is_empty() {
                p {
                    "Nobody has bought anything. " a href="/" { "Start a race" }
                    " to see numbers here."
                }
            } @else {
                table.stacked {
                    (ui::heads("strategy", &HEADS, Some("number")))
                    tbody { @for (id, counts) in &totals { (row(*id, counts)) } }
                }
            }
        }
    }
}

fn row(id: StrategyId, counts: &Counts) -> Markup {
    let contention = (counts.attempts > 0.0).then(|| counts.contended / counts.attempts);
    let cells = [
        (counts.all().to_string(), true),
        (counts.purchases[Outcome::Sold].to_string(), true),
        (counts.oversold.to_string(), counts.oversold == 0.0),
        (counts.lost_updates.to_string(), counts.lost_updates == 0.0),
        (percent(contention), true),
        (counts.retries.to_string(), true),
        (both(&counts.wait), true),
        (both(&counts.hold), true),
        (percent(counts.age.quantile(0.99)), true),
        (counts.violations.to_string(), counts.violations == 0.0),
    ];
    html! {
        tr {
            th scope="row" { code { (id.row().name) } }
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
        assert_eq!(percent(Some(0.004)), "0.4 %");
        assert_eq!(percent(Some(0.0)), "0 %");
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
    fn long_outage_is_still_reported() {
        let (mut past, start) = (Past::default(), Instant::now());
        let mut told = |second, is_up| {
            let up = BTreeMap::from([("redis".to_owned(), is_up)]);
            let reading = Reading { up, ..Reading::default() };
            past.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            happened(&past).into_string()
        };
        assert!(told(0, true).contains("every server has answered"));
        assert!(told(1, false).contains("redis does not answer any more"));
        assert!(told(400, false).contains("A server does not answer."), "it is still away");
    }
}
