//! What the clients of one run saw, including those that were turned away.

use serde::Serialize;

use super::{arrivals::GeneratorLag, bottleneck::Usage, load::Load};
use crate::harness::race::worker_process::Purchases;
use locklab_shop::{measure::clock::millis, strategy_key::StrategyKey};

#[derive(Debug, Default, Serialize)]
pub struct Traffic {
    /// When each purchase was due, in ms after the first.
    pub arrivals_ms: Vec<f64>,
    /// How long each took from then on, however it ended.
    pub latencies_ms: Vec<f64>,
    /// The number of purchases that bought nothing.
    pub turned_away: usize,
    /// How many found the lock held, or waited behind another. `None` if the strategy has no lock
    /// or queue.
    pub contended: Option<usize>,
    /// How many more purchases were waiting in the last third of the run than in the first.
    pub backlog_growth: f64,
    pub usage: Usage,
    /// `None` if clients purchase in a loop.
    pub generator_lag: Option<GeneratorLag>,
}

impl Traffic {
    pub fn new(
        lock: StrategyKey,
        load: &Load,
        Purchases { entries, contended }: &Purchases,
        usage: Usage,
        generator_lag: Option<GeneratorLag>,
    ) -> Self {
        let first_ns = entries.iter().map(|it| it.began_ns).min().unwrap_or_default();
        let ms =
            |from_ns: u64, until_ns: u64| (until_ns.saturating_sub(from_ns) / 1_000) as f64 / 1e3;
        let arrivals_ms: Vec<f64> = entries.iter().map(|it| ms(first_ns, it.began_ns)).collect();
        let latencies_ms: Vec<f64> =
            entries.iter().map(|it| ms(it.began_ns, it.ended_ns)).collect();
        Self {
            backlog_growth: backlog_growth(&arrivals_ms, &latencies_ms, millis(load.duration)),
            arrivals_ms,
            latencies_ms,
            turned_away: entries.iter().filter(|it| !it.success).count(),
            contended: lock.has_waiters().then_some(*contended),
            usage,
            generator_lag,
        }
    }
}

/// Whether a backlog grew by more than chance allows, in a run with this many arrivals. In a single
/// queue, it does from a utilisation of about 1 on.
pub fn is_growing(backlog_growth: f64, arrivals: usize) -> bool {
    backlog_growth > 2.0 + arrivals as f64 / 100.0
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

    #[test]
    fn backlog_grows_only_if_purchases_fall_behind() {
        let arrivals: Vec<f64> = (0..300).map(|it| f64::from(it) * 10.0).collect();
        let grows = |latency: fn(f64) -> f64| {
            let latencies: Vec<f64> = arrivals.iter().copied().map(latency).collect();
            is_growing(backlog_growth(&arrivals, &latencies, 3_000.0), arrivals.len())
        };
        assert!(!grows(|_| 8.0));
        assert!(!grows(|_| 2_000.0), "long work in parallel is no backlog");
        assert!(!grows(|at| if (1_200.0..1_500.0).contains(&at) { 1_508.0 - at } else { 8.0 }));
        assert!(grows(|at| 11.0 + at / 10.0), "each purchase takes 11 ms, in order");
        assert!(grows(|at| if at % 100.0 == 0.0 { 3_300.0 - at } else { 8.0 }), "a tenth starves");
    }
}
