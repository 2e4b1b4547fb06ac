//! What the clients of one run saw, including those that were turned away.

use std::iter;

use serde::Serialize;

use super::{lag::CpuWait, time_parts::TimeParts};
use crate::harness::{
    load::Load,
    race::{
        arrivals::{Arrival, GeneratorLag},
        client::Purchases,
    },
};
use locklab_lab_report::SellOut;
use locklab_shop::{
    bottleneck::Totals, measure::clock::millis, outcome::Outcome, strategy::StrategyId,
};

#[derive(Debug, Default, Serialize)]
pub struct Traffic {
    /// When each purchase was due, in ms after the first.
    pub arrivals_ms: Vec<f64>,
    /// How long each took from then on, however it ended.
    pub latencies_ms: Vec<f64>,
    /// The same for the purchases of the hottest product, if one is hotter.
    #[serde(skip)]
    pub hottest_latencies_ms: Vec<f64>,
    /// The work that each drew from `--holds`.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub works_ms: Vec<f64>,
    /// How much longer than its work each hold took.
    #[serde(skip)]
    pub hold_overheads_ms: Vec<f64>,
    #[serde(skip)]
    pub time: TimeParts,
    /// What the bottleneck is named from.
    pub totals: Totals,
    /// The number of purchases that failed. One that found no stock has not.
    pub turned_away: usize,
    /// How many of them gave up before they could start.
    #[serde(skip)]
    pub unsent: usize,
    /// The retries of all purchases together.
    pub retries: u64,
    /// How many found the lock held, or waited behind another. `None` if the strategy has no lock
    /// or queue.
    pub contended: Option<usize>,
    /// How many more purchases were waiting in the last third of the run than in the first.
    pub backlog_growth: f64,
    /// The share of all cores that Locklab and its embedded servers used.
    pub cpu_share: Option<f64>,
    /// The share that the rate would need without retries. `None` if too few attempts tell.
    pub cpu_demand: Option<f64>,
    pub cpu_wait: CpuWait,
    /// How many arrivals could be pending at once.
    #[serde(skip)]
    pub clients_max: u32,
    /// `None` if clients purchase in a loop.
    pub generator_lag: Option<GeneratorLag>,
    /// `None` if the stock is endless.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sell_out: Option<SellOut>,
}

impl Traffic {
    pub fn new(lock: StrategyId, load: &Load, arrivals: &[Arrival], purchases: &Purchases) -> Self {
        let Purchases { entries, contended, unsent, times, totals } = purchases;
        let drawn = arrivals.iter().filter(|_| load.tail.is_some());
        let works_ms: Vec<f64> = drawn.map(|it| millis(it.work)).collect();
        let works = works_ms.iter().copied().chain(iter::repeat(millis(load.work)));
        let holders = entries.iter().zip(works).filter(|(it, _)| it.success && it.hold_ms > 0.0);
        let hold_overheads_ms = holders.map(|(entry, work_ms)| entry.hold_ms - work_ms).collect();
        let first_ns = entries.iter().map(|it| it.began_ns).min().unwrap_or_default();
        let ms =
            |from_ns: u64, until_ns: u64| (until_ns.saturating_sub(from_ns) / 1_000) as f64 / 1e3;
        let arrivals_ms: Vec<f64> = entries.iter().map(|it| ms(first_ns, it.began_ns)).collect();
        let latencies_ms: Vec<f64> =
            entries.iter().map(|it| ms(it.began_ns, it.ended_ns)).collect();
        let is_hot = |products: &[usize]| load.hottest().is_some_and(|it| products.contains(&it));
        let hot = entries.iter().zip(&latencies_ms).filter(|(it, _)| is_hot(&it.products));
        Self {
            hottest_latencies_ms: hot.map(|(_, latency_ms)| *latency_ms).collect(),
            unsent: *unsent,
            backlog_growth: backlog_growth(&arrivals_ms, &latencies_ms, millis(load.duration)),
            arrivals_ms,
            latencies_ms,
            works_ms,
            hold_overheads_ms,
            time: TimeParts::of(times),
            totals: totals.clone(),
            turned_away: entries
                .iter()
                .filter(|it| !it.success && it.outcome != Outcome::SoldOut)
                .count(),
            retries: entries.iter().map(|it| u64::from(it.retries)).sum(),
            contended: lock.definition().has_waiters().then_some(*contended),
            ..Self::default()
        }
    }
}

/// Whether a backlog grew by more than chance allows. In a single queue, it does from a utilisation
/// of about 1 on.
pub fn is_growing(backlog_growth: f64, load: &Load) -> bool {
    // The clients that arrive during a slow hold are a backlog too, but one that drains.
    let slow = load.tail.map(|it| it.weighted_mean.saturating_sub(load.work)).unwrap_or_default();
    let behind_slow_hold = load.rate.unwrap_or_default() * slow.as_secs_f64();
    backlog_growth > 2.0 + load.arrivals() as f64 / 100.0 + 2.0 * behind_slow_hold
}

/// The mean number of waiting purchases in the last third of a run, less that in the first third.
/// Unlike a trend in latency, this does not depend on the order in which a lock serves its waiters.
fn backlog_growth(arrivals_ms: &[f64], latencies_ms: &[f64], duration_ms: f64) -> f64 {
    // What even the fastest purchase takes is no wait.
    let fastest_ms = latencies_ms.iter().copied().fold(f64::INFINITY, f64::min);
    let third_ms = duration_ms / 3.0;
    let mean_waiting = |from_ms: f64| {
        let waits = arrivals_ms.iter().zip(latencies_ms).map(|(arrival, latency)| {
            let end = (arrival + latency - fastest_ms).min(from_ms + third_ms);
            (end - arrival.max(from_ms)).max(0.0)
        });
        waits.sum::<f64>() / third_ms
    };
    mean_waiting(2.0 * third_ms) - mean_waiting(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::{holds::tests::slow_tail, ideal_queue, sweep::default_duration};

    /// One run of an ideal FIFO queue for each seed.
    #[test]
    fn slow_holds_are_no_growing_backlog() {
        let holds = slow_tail();
        let growing = |utilisation: f64| {
            let rate = Some(utilisation / holds.mean().as_secs_f64());
            let mut load =
                Load { rate, work: holds.mean(), tail: Some(holds.tail()), ..Load::EXAMPLE };
            load.duration = default_duration(&load, 1);
            let grows = |seed: &u64| {
                let (arrivals, latencies) = ideal_queue::run(&load, Some(&holds), *seed);
                is_growing(backlog_growth(&arrivals, &latencies, millis(load.duration)), &load)
            };
            (0..100).filter(grows).count()
        };
        assert!(growing(0.7) <= 2, "{}", growing(0.7));
        assert!(growing(1.3) >= 98, "{}", growing(1.3));
    }

    #[test]
    fn backlog_grows_only_if_purchases_fall_behind() {
        let arrivals: Vec<f64> = (0..300).map(|it| f64::from(it) * 10.0).collect();
        let grows = |latency: fn(f64) -> f64| {
            let latencies: Vec<f64> = arrivals.iter().copied().map(latency).collect();
            is_growing(
                backlog_growth(&arrivals, &latencies, 3_000.0),
                &Load { rate: Some(100.0), ..Load::EXAMPLE },
            )
        };
        assert!(!grows(|_| 8.0));
        assert!(!grows(|_| 2_000.0), "long work in parallel is no backlog");
        assert!(!grows(|at| if (1_200.0..1_500.0).contains(&at) { 1_508.0 - at } else { 8.0 }));
        assert!(grows(|at| 11.0 + at / 10.0), "each purchase takes 11 ms, in order");
        assert!(grows(|at| if at % 100.0 == 0.0 { 3_300.0 - at } else { 8.0 }), "a tenth starves");
    }
}
