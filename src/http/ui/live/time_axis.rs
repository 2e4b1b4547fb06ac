//! The time axis of the live charts. It spans only the periods with purchases, so that short load
//! tests fill the charts, however long ago and far apart they were.

use enum_map::EnumMap;
use tokio::time::Instant;

use crate::http::ui::live_data::{
    scrape::Counts,
    time_series::{Second, TimeSeriesStore},
};
use locklab_shop::strategy::StrategyId;

/// How many idle samples stay on each side of a period with purchases.
const MARGIN: usize = 2;
/// With more samples than this, a point of a chart covers [`STEP_SECONDS`] instead of one sample.
const POINTS_MAX: usize = 100;
const STEP_SECONDS: u64 = 3;
/// The shortest axis, in samples.
const LENGTH_MIN: f64 = 4.0;

/// What was counted for one point of a chart.
pub struct Step {
    /// The position of its end on the axis.
    pub at: f64,
    /// Its duration, in seconds.
    pub took: f64,
    pub strategies: EnumMap<StrategyId, Option<Counts>>,
}

/// A position on the axis counts samples: the newest one shown is at 0, and older ones are negative.
pub struct TimeAxis<'a> {
    store: &'a TimeSeriesStore,
    /// The samples shown, each with its position and its index in the store.
    shown: Vec<(f64, usize, &'a Second)>,
}

impl<'a> TimeAxis<'a> {
    pub fn of(store: &'a TimeSeriesStore) -> Self {
        let seconds = &store.seconds;
        let is_near_purchases = |index: usize| {
            let near = index.saturating_sub(MARGIN)..seconds.len().min(index + MARGIN + 1);
            seconds.range(near).any(|second| !second.strategies.is_empty())
        };
        let indexes: Vec<usize> = (0..seconds.len()).filter(|it| is_near_purchases(*it)).collect();
        let positions = (1 - indexes.len() as i32..=0).map(f64::from);
        let shown = positions.zip(indexes).map(|(at, index)| (at, index, &seconds[index]));
        Self { store, shown: shown.collect() }
    }

    pub fn length(&self) -> f64 {
        self.shown.first().map_or(0.0, |(at, ..)| -at).max(LENGTH_MIN)
    }

    /// The positions at which idle samples are left out.
    pub fn cuts(&self) -> Vec<f64> {
        let cuts = self.shown.windows(2).filter(|pair| pair[1].1 > pair[0].1 + 1);
        cuts.map(|pair| pair[0].0 + 0.5).collect()
    }

    /// The position of the sample that was taken at this time, if it is shown.
    pub fn position(&self, time: Instant) -> Option<f64> {
        self.shown.iter().find(|(.., second)| second.at == time).map(|(at, ..)| *at)
    }

    /// The ages of up to four evenly spaced samples.
    pub fn labels(&self) -> Vec<(f64, String)> {
        let Some((now, _)) = self.store.last else { return Vec::new() };
        let label = |third: i32| {
            let at = (self.length() * f64::from(third) / 3.0).round();
            let (at, _, second) = self.shown.iter().find(|(it, ..)| *it == at)?;
            let age = (now - second.at).as_secs_f64().round();
            Some((*at, if age == 0.0 { "now".to_owned() } else { format!("−{age} s") }))
        };
        (-3..=0).filter_map(label).collect()
    }

    /// Puts the samples into steps. Steps are counted from the first reading of the metrics, so new
    /// samples never move a sample into another step.
    pub fn steps(&self) -> Vec<Step> {
        let number = |second: &Second| {
            self.store.began.map(|began| (second.at - began).as_secs() / STEP_SECONDS)
        };
        let is_dense = self.shown.len() > POINTS_MAX;
        let chunks = self.shown.chunk_by(|one, next| is_dense && number(one.2) == number(next.2));
        let step = |chunk: &[(f64, usize, &Second)]| {
            let mut step = Step { at: 0.0, took: 0.0, strategies: EnumMap::default() };
            for (at, _, second) in chunk {
                step.at = *at;
                step.took += second.took.as_secs_f64();
                for (_, id, counts) in &second.strategies {
                    step.strategies[*id].get_or_insert_default().merge(counts);
                }
            }
            step
        };
        chunks.map(step).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use tokio::time::Duration;

    use super::*;
    use crate::http::ui::live_data::scrape::Scrape;
    use locklab_shop::outcome::Outcome;

    /// Five minutes, with a sale in each second that `sells` accepts.
    fn store(sells: impl Fn(u64) -> bool) -> TimeSeriesStore {
        let mut store = TimeSeriesStore::default();
        let start = Instant::now();
        let mut reading = Scrape::default();
        for second in 0..=300 {
            reading.strategies[StrategyId::Safe].purchases[Outcome::Sold] +=
                f64::from(sells(second));
            store.add(start + Duration::from_secs(second), reading.clone(), BTreeMap::new());
        }
        store
    }

    #[test]
    fn short_runs_fill_the_axis() {
        let store = store(|second| [10, 200].contains(&second));
        let axis = TimeAxis::of(&store);
        assert_eq!((axis.length(), axis.cuts()), (9.0, vec![-4.5]));
        let steps = axis.steps().into_iter();
        let sales = steps.filter(|step| step.strategies[StrategyId::Safe].is_some());
        assert_eq!(sales.map(|step| step.at).collect::<Vec<_>>(), [-7.0, -2.0]);
        let labels: Vec<String> = axis.labels().into_iter().map(|(_, label)| label).collect();
        assert_eq!(labels, ["−292 s", "−289 s", "−101 s", "−98 s"]);
        assert_eq!(axis.position(store.seconds[9].at), Some(-7.0));
        assert_eq!(axis.position(store.seconds[99].at), None);
    }

    #[test]
    fn steady_load_has_no_cuts_and_keeps_every_sale() {
        let store = store(|_| true);
        let axis = TimeAxis::of(&store);
        assert_eq!((axis.length(), axis.cuts()), (299.0, vec![]));
        assert_eq!(axis.labels().last(), Some(&(0.0, "now".to_owned())));
        let steps = axis.steps();
        let sold =
            steps.iter().flat_map(|step| step.strategies.values().flatten()).map(Counts::all);
        assert_eq!((steps.len(), sold.sum::<f64>()), (101, 300.0));
    }

    #[test]
    fn idle_server_has_an_empty_axis() {
        let store = store(|_| false);
        let axis = TimeAxis::of(&store);
        assert!(axis.steps().is_empty() && axis.labels().is_empty() && axis.length() > 0.0);
    }
}
