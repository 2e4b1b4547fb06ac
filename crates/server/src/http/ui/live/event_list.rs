//! The events of the live page: each run of a strategy with its result, and resets, faults and
//! outages.

use std::cmp::Reverse;

use maud::{Markup, html};
use tokio::time::{Duration, Instant};

use crate::http::ui::{
    format_thousands,
    live_data::{alert_rules::mistake_facts, time_series::TimeSeriesStore},
};
use locklab_api::scrape::Counts;
use locklab_report::html::prose;
use locklab_shop::{
    outcome::Outcome,
    strategy_key::{StrategyKey, StrategyMap},
};

/// A strategy's run ends if it is idle for longer than this.
const RUN_GAP: Duration = Duration::from_millis(3_500);

/// The purchases of one strategy, without a long gap.
struct Run {
    ended: Instant,
    counts: Counts,
}

/// When each run was last active, and its result.
fn runs(store: &TimeSeriesStore) -> Vec<(Instant, String)> {
    let mut runs = StrategyMap::<Vec<Run>>::default();
    for second in &store.seconds {
        for (_, id, counts) in &second.strategies {
            match runs[*id].last_mut().filter(|run| second.at - run.ended <= RUN_GAP) {
                Some(run) => {
                    run.ended = second.at;
                    run.counts.merge(counts);
                }
                None => runs[*id].push(Run { ended: second.at, counts: counts.clone() }),
            }
        }
    }
    let runs = runs.entries().flat_map(|(id, runs)| runs.iter().map(move |run| (id, run)));
    let describe = |(id, Run { ended, counts }): (StrategyKey, &Run)| {
        let [sold, oversold] =
            [counts.purchases[Outcome::Sold], counts.oversold].map(format_thousands);
        let mistakes: String = mistake_facts(counts).map(|it| format!("; {it}")).collect();
        (*ended, format!("`lock={}`: {sold} sold, {oversold} oversold{mistakes}", id.row().name))
    };
    runs.filter(|(_, run)| run.counts.all() > 0.0).map(describe).collect()
}

/// The list, the newest event first.
pub fn render(store: &TimeSeriesStore) -> Markup {
    let mut events = runs(store);
    events.extend(store.happened.iter().rev().map(|event| (event.at, event.what.clone())));
    events.sort_by_key(|(at, _)| Reverse(*at));
    let ago = |at: Instant| store.last.as_ref().map_or(0, |(now, _)| (*now - at).as_secs());
    // A backend that has been down for the whole window has no event in it.
    let is_up = store.last.iter().all(|(_, reading)| reading.up.values().all(|is_up| *is_up));
    html! {
        div #live-happened {
            @if store.happened.is_empty() && !is_up {
                p.seen { "There were no resets or injected faults. A backend is still down." }
            } @else if events.is_empty() {
                p.seen { "There were no resets, injected faults or outages." }
            }
            @if !events.is_empty() {
                ol.happened {
                    @for (at, what) in &events {
                        li { span { (prose(what)) } " " span.seen { (ago(*at)) " s ago" } }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use locklab_api::scrape::Scrape;
    use locklab_shop::strategy::StrategyId;

    #[test]
    fn each_run_is_listed_with_its_result() {
        let mut store = TimeSeriesStore::default();
        let start = Instant::now();
        for (second, sold, oversold) in [(0, 0.0, 0.0), (1, 1.0, 0.0), (3, 5.0, 4.0), (9, 6.0, 4.0)]
        {
            let mut reading = Scrape::default();
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] = sold;
            reading.strategies[StrategyId::Safe].oversold = oversold;
            store.add(start + Duration::from_secs(second), reading, BTreeMap::new());
        }
        let runs: Vec<String> = runs(&store).into_iter().map(|(_, what)| what).collect();
        assert_eq!(runs, ["`lock=safe`: 5 sold, 4 oversold", "`lock=safe`: 1 sold, 0 oversold"]);
    }

    #[test]
    fn long_outage_is_still_reported() {
        let mut store = TimeSeriesStore::default();
        let start = Instant::now();
        let mut render_events = |second, is_up| {
            let up = BTreeMap::from([("redis".to_owned(), is_up)]);
            let reading = Scrape { up, ..Scrape::default() };
            store.add(start + Duration::from_secs(second), reading, BTreeMap::new());
            render(&store).into_string()
        };
        assert!(
            render_events(0, true).contains("There were no resets, injected faults or outages.")
        );
        assert!(render_events(1, false).contains("redis went down"));
        assert!(render_events(400, false).contains("A backend is still down."));
    }
}
