//! The figures of one strategy and retry policy at one value of a sweep, over all its runs.

use super::{
    benchmark_run::Sample,
    bottleneck::{Bottleneck, Evidence, WAKEUPS},
    load::Load,
    traffic,
};
use locklab_locks::step::Step;
use locklab_report::summary::Summary;
use locklab_shop::{
    measure::{clock::millis, sample},
    strategy::server::Store,
};

/// The largest share of clients that a strategy may turn away, and still cope.
const TURNED_AWAY_MAX: f64 = 0.01;

#[derive(Debug, Clone, Copy)]
pub struct Point {
    pub load: Load,
    pub purchases: usize,
    /// Sales per second.
    pub throughput: Summary,
    /// The share of purchases that bought nothing.
    pub turned_away: f64,
    /// The share of the purchases that started and were contended. NaN without a lock or queue.
    pub contention: f64,
    pub p50_ms: f64,
    /// The p99 of the purchases of all runs together.
    pub p99_ms: f64,
    /// Each run's own p99.
    pub run_p99s_ms: Summary,
    /// Whether the backlog grew in the median run.
    pub has_backlog: bool,
    pub bottleneck: Option<Bottleneck>,
}

impl Point {
    /// Summarizes runs of the same cell and load. `None` if there are none.
    pub fn of(runs: &[&Sample]) -> Option<Self> {
        let Sample { cell, load, .. } = **runs.first()?;
        let each = |of: &dyn Fn(&Sample) -> f64| Vec::from_iter(runs.iter().map(|it| of(it)));
        let median = |of: &dyn Fn(&Sample) -> f64| sample::median(&each(of));
        let latencies: Vec<f64> =
            runs.iter().flat_map(|it| &it.traffic.latencies_ms).copied().collect();
        let share =
            |of: &dyn Fn(&Sample) -> f64| each(of).iter().sum::<f64>() / latencies.len() as f64;
        let throughput = Summary::of(&each(&|it| it.sold_per_s))?;
        let run_p99s_ms =
            Summary::of(&each(&|it| sample::quantile(&it.traffic.latencies_ms, 0.99)))?;
        let sent = 1.0 - share(&|it| it.traffic.generator_lag.map_or(0.0, |it| it.unsent as f64));
        let contention = share(&|it| it.traffic.contended.map_or(f64::NAN, |it| it as f64)) / sent;

        let work_ms = millis(load.work);
        let lag_mean_ms = median(&|it| it.traffic.generator_lag.map_or(0.0, |it| it.mean_ms));
        let fast_hold_ms = median(&|it| sample::quantile(&it.holds_ms, 0.1));
        let fast_hold_s = match cell.lock.has_waiters() {
            true => (fast_hold_ms - WAKEUPS * lag_mean_ms).max(work_ms) / 1e3,
            false => f64::NAN,
        };
        let held_share = |rate: f64| rate * fast_hold_s / f64::from(load.products);
        let row = cell.lock.row();
        let is_optimistic = row.heeds_retry() && !cell.lock.has_waiters();
        let pools = runs[0].traffic.usage.pool_waiters.keys();
        let pools = pools.map(|&flag| (flag, median(&|it| it.traffic.usage.pool_waiters[flag])));
        let lags = || runs.iter().filter_map(|it| it.traffic.generator_lag);
        let evidence = Evidence {
            contention,
            optimistic_attempts: if is_optimistic { median(&|it| it.tries_per_sale) } else { 1.0 },
            lock_utilisation: held_share(throughput.median),
            // Clients in a loop want all that a lock can give.
            lock_demand: held_share(load.rate.unwrap_or(f64::INFINITY)),
            cpu_share: median(&|it| it.traffic.usage.cpu_share),
            pool: pools.max_by(|one, other| one.1.total_cmp(&other.1)).unwrap_or_default(),
            is_atomic_sql: row.steps.contains(&Step::Take) && row.store != Store::Redis,
            lag_mean_ms,
            work_ms,
            lag_p99_ms: lags().map(|it| it.p99_ms).fold(0.0, f64::max),
            latency_p99_ms: run_p99s_ms.most,
            reached_max_in_flight: lags().any(|it| it.reached_max_in_flight),
            has_errors: share(&|it| it.undecided as f64) > TURNED_AWAY_MAX,
        };
        Some(Self {
            load,
            purchases: latencies.len(),
            throughput,
            turned_away: share(&|it| it.traffic.turned_away as f64),
            contention,
            p50_ms: sample::median(&latencies),
            p99_ms: sample::quantile(&latencies, 0.99),
            run_p99s_ms,
            has_backlog: traffic::is_growing(
                median(&|it| it.traffic.backlog_growth),
                load.arrivals(),
            ),
            bottleneck: evidence.bottleneck(),
        })
    }

    pub fn turns_clients_away(&self) -> bool {
        self.turned_away > TURNED_AWAY_MAX
    }

    /// Whether the strategy kept up with the arrivals.
    pub fn copes(&self) -> bool {
        !self.turns_clients_away() && !self.has_backlog
    }

    /// The limit of Locklab's own that these runs met, and what helps. Their figures then say
    /// nothing about the strategy.
    pub fn own_limit(&self) -> Option<String> {
        let bottleneck = self.bottleneck?;
        let fix =
            bottleneck.fix(if self.load.rate.is_some() { "--rate" } else { "--concurrency" })?;
        Some(format!("limited by {}. {fix}", bottleneck.name()))
    }
}
