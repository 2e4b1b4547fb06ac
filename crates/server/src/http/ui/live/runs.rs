//! Splits the traffic into runs, such as load tests and their phases. The charts mark where each
//! run begins, and the events give its result.

use tokio::time::Instant;

use crate::http::ui::{format_thousands, live_data::time_series::TimeSeriesStore};
use locklab_report::summary::short;
use locklab_shop::shop::recent_runs::{RUN_GAP, RunCounts, RunSettings};

/// The markers of the latest runs. Numbers would be taken for those of a script's own phases.
const MARKERS: &str = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

/// Purchases with the same settings.
pub struct Run<'a> {
    settings: &'a RunSettings,
    /// The times of its first and last sample.
    pub began: Instant,
    pub ended: Instant,
    counts: RunCounts,
}

/// The latest runs, each with its marker, in the order in which they began.
pub fn marked(store: &TimeSeriesStore) -> Vec<(char, Run<'_>)> {
    let mut runs: Vec<Run<'_>> = Vec::new();
    for second in &store.seconds {
        let at = second.at;
        for (settings, counts) in &second.runs {
            let latest =
                runs.iter_mut().rev().take(MARKERS.len()).find(|it| it.settings == settings);
            match latest.filter(|run| settings.run_id.is_some() || at - run.ended <= RUN_GAP) {
                Some(run) => {
                    run.ended = at;
                    run.counts = run.counts.combine(*counts, u64::saturating_add);
                }
                None => runs.push(Run { settings, began: at, ended: at, counts: *counts }),
            }
        }
    }
    let older = runs.len().saturating_sub(MARKERS.len());
    MARKERS.chars().zip(runs.into_iter().skip(older)).collect()
}

impl Run<'_> {
    /// Its name, its settings and its result. Backticks mark code.
    pub fn describe(&self) -> String {
        let Self { settings: RunSettings { run_id, lock, retry, mistake }, counts, .. } = self;
        let mut text = run_id.as_ref().map(|id| format!("{id} with ")).unwrap_or_default();
        text += &format!("`lock={}`", lock.name());
        text.extend(retry.map(|it| format!(" `retry={}`", it.name())));
        text.extend(mistake.map(|it| format!(" `mistake={}`", it.name())));
        let number = |count: u64| format_thousands(count as f64);
        text += &format!(": {} sold, {} oversold", number(counts.sold), number(counts.oversold));
        for (count, one, many) in [
            (counts.gave_up, "gave up", "gave up"),
            (counts.ttl_violations, "TTL violation", "TTL violations"),
            (counts.stale_writes, "stale write rejected", "stale writes rejected"),
        ] {
            if count > 0 {
                text += &format!(", {} {}", number(count), if count == 1 { one } else { many });
            }
        }
        if counts.retries > 0 {
            let mean = short(counts.retries as f64 / counts.purchases as f64);
            text += &format!(", {mean} retries per purchase");
        }
        if counts.ttl_violations > 0 {
            let ratio = counts.violation_percent as f64 / (100 * counts.ttl_violations) as f64;
            text += &format!("; a holder whose lease expired took {ratio:.1}× the TTL on average");
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use std::{collections::BTreeMap, time::Duration};

    use super::*;
    use crate::http::activity::{Activity, FleetActivity};
    use locklab_api::scrape::Scrape;
    use locklab_shop::{shop::recent_runs::RunTotal, strategy::StrategyId};

    /// In each sample, at its second, each of two servers sells a unit for each of these run IDs.
    fn runs(samples: &[(u64, &[&str])]) -> Vec<String> {
        let mut store = TimeSeriesStore::default();
        let start = Instant::now();
        store.add(start, Scrape::default(), BTreeMap::new());
        let mut totals: BTreeMap<&str, RunTotal> = BTreeMap::new();
        for (second, ids) in samples {
            for id in *ids {
                let first = totals.len() as u64;
                let run_id = id.parse().ok();
                let settings =
                    RunSettings { run_id, lock: StrategyId::None, retry: None, mistake: None };
                let new = RunTotal { first, latest: 0, settings, counts: RunCounts::default() };
                let counts = &mut totals.entry(id).or_insert(new).counts;
                counts.purchases += 1;
                counts.sold += 1;
            }
            let process = |server| {
                let runs = totals.values().cloned().collect();
                ((server, 0), Activity { runs, ..Activity::default() })
            };
            store.add(start + Duration::from_secs(*second), Scrape::default(), BTreeMap::new());
            let processes = vec![process(1), process(2)];
            store.add_activity(FleetActivity { processes, ..FleetActivity::default() });
        }
        marked(&store).iter().map(|(marker, run)| format!("{marker} {}", run.describe())).collect()
    }

    #[test]
    fn an_id_separates_runs_even_within_a_second() {
        assert_eq!(
            runs(&[(1, &["one", "two"]), (2, &["two"]), (30, &["two"])]),
            [
                "A one with `lock=none`: 2 sold, 0 oversold",
                "B two with `lock=none`: 6 sold, 0 oversold"
            ]
        );
    }

    #[test]
    fn without_an_id_a_gap_begins_a_run() {
        assert_eq!(
            runs(&[(1, &[""]), (3, &[""]), (9, &[""])]),
            ["A `lock=none`: 4 sold, 0 oversold", "B `lock=none`: 2 sold, 0 oversold"]
        );
    }
}
