//! The figures of one strategy and retry policy at one value of a sweep, over all its runs.

use super::{
    benchmark_run::Sample,
    bottleneck::{Bottleneck, Evidence, WAKEUPS},
    load::Load,
    report::percent,
    traffic,
};
use locklab_cli::{CompareArgs, waits_on_connection};
use locklab_locks::{step::Step, wait::RetryPolicy};
use locklab_report::{
    LockOutcome,
    summary::{Summary, short},
};
use locklab_shop::{
    measure::{clock::millis, sample},
    strategy::{StrategyId, server::Store},
};

/// The largest share of clients that a strategy may turn away, and still cope.
const TURNED_AWAY_MAX: f64 = 0.01;
/// From this utilisation on, a queue needs longer than a run to reach its steady state.
const UNSETTLED_UTILISATION: f64 = 0.85;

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
    pub max_ms: f64,
    /// The highest p99 with which a strategy copes.
    pub p99_target_ms: Option<f64>,
    /// Each run's own p99.
    pub run_p99s_ms: Summary,
    /// Attempts per sale.
    pub attempts: f64,
    /// The worst result of an audit that failed.
    pub failure: Option<LockOutcome>,
    /// Whether the backlog grew in the median run.
    pub has_backlog: bool,
    /// The rate times the mean hold, per product. NaN without a rate, or if purchases of a product
    /// need not take turns.
    pub utilisation: f64,
    pub bottleneck: Option<Bottleneck>,
    /// The flag of a pool that held purchases up.
    pub full_pool: Option<&'static str>,
    /// Whether that pool is part of the user's system, and so no limit of the setup.
    pub is_users_pool: bool,
}

impl Point {
    /// Summarizes runs of the same cell and load. `None` if there are none.
    pub fn of(runs: &[&Sample], args: &CompareArgs) -> Option<Self> {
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
        let fast_overhead_ms = median(&|it| sample::quantile(&it.traffic.hold_overheads_ms, 0.1));
        let fast_hold_s = match cell.lock.definition().has_waiters() {
            true => (work_ms + (fast_overhead_ms - WAKEUPS * lag_mean_ms).max(0.0)) / 1e3,
            false => f64::NAN,
        };
        let held_share = |rate: f64| rate * fast_hold_s / f64::from(load.products);
        let definition = cell.lock.definition();
        let is_optimistic = definition.uses_retry_policy() && !cell.lock.definition().has_waiters();
        let mean_overhead_ms = match cell.lock == StrategyId::Queue {
            // Its holds overlap, because each lasts until the client has its result.
            true => 0.0,
            false => median(&|it| sample::mean(&it.traffic.hold_overheads_ms)),
        };
        let mean_hold_s = (work_ms + mean_overhead_ms.max(0.0)) / 1e3;
        // Of optimistic attempts that overlap, only one can sell.
        let takes_turns = cell.lock.definition().has_waiters()
            || is_optimistic && !cell.lock.definition().is_custom;
        let rate = load.rate.filter(|_| takes_turns).unwrap_or(f64::NAN);
        let is_woken = matches!(cell.policy, RetryPolicy::Notify | RetryPolicy::Fifo);
        let pools = runs[0].traffic.usage.pool_waiters.keys();
        let pools = pools.map(|&flag| (flag, median(&|it| it.traffic.usage.pool_waiters[flag])));
        let lags = || runs.iter().filter_map(|it| it.traffic.generator_lag);
        let evidence = Evidence {
            contention,
            optimistic_attempts: if is_optimistic { median(&|it| it.tries_per_sale) } else { 1.0 },
            lock_utilisation: held_share(throughput.median),
            // Clients in a loop want all that a lock can give.
            lock_demand: held_share(load.rate.unwrap_or(f64::INFINITY)),
            lock_idle_share: median(&|it| it.traffic.lock_idle_share),
            is_polling: definition.has_lock()
                && !is_woken
                && runs.iter().any(|it| it.traffic.retries > 0),
            has_retry_limit: load.max_retries.is_some(),
            is_closed: load.rate.is_none(),
            cpu_share: median(&|it| it.traffic.usage.cpu_share),
            pool: pools.max_by(|one, other| one.1.total_cmp(&other.1)).unwrap_or_default(),
            waits_on_connection: waits_on_connection(cell.lock),
            is_atomic_sql: definition.steps.contains(&Step::Take)
                && definition.store != Store::Redis,
            lag_mean_ms,
            work_ms,
            lag_p99_ms: lags().map(|it| it.p99_ms).fold(0.0, f64::max),
            latency_p99_ms: run_p99s_ms.max,
            reached_max_in_flight: lags().any(|it| it.reached_max_in_flight),
            has_errors: runs.iter().any(|it| it.undecided > 0),
        };
        Some(Self {
            load,
            purchases: latencies.len(),
            throughput,
            turned_away: share(&|it| it.traffic.turned_away as f64),
            contention,
            p50_ms: sample::median(&latencies),
            p99_ms: sample::quantile(&latencies, 0.99),
            max_ms: sample::quantile(&latencies, 1.0),
            p99_target_ms: args.p99.map(millis),
            run_p99s_ms,
            attempts: median(&|it| it.tries_per_sale),
            failure: runs.iter().filter_map(|it| it.outcome).max().filter(|it| !it.is_right()),
            has_backlog: traffic::is_growing(median(&|it| it.traffic.backlog_growth), &load),
            utilisation: rate * mean_hold_s / f64::from(load.products),
            bottleneck: evidence.bottleneck(),
            full_pool: evidence.full_pool(),
            is_users_pool: load.rate.is_some() && args.sized_pools.contains(&evidence.pool.0),
        })
    }

    pub fn turns_clients_away(&self) -> bool {
        self.turned_away > TURNED_AWAY_MAX
    }

    /// Whether no run of any length could keep up. A short one may not show that.
    pub fn is_overloaded(&self) -> bool {
        self.utilisation > 1.0
    }

    pub fn copes(&self) -> bool {
        self.shortfall().is_none()
    }

    /// What shows that the strategy does not cope with the arrivals, as a clause.
    pub fn shortfall(&self) -> Option<String> {
        if let Some(failure) = self.failure {
            Some(format!("its audit failed ({})", failure.words()))
        } else if self.turns_clients_away() {
            Some(format!("{} of its clients bought nothing", percent(self.turned_away)))
        } else if self.is_overloaded() {
            Some(format!("the load is {} of the physical limit", percent(self.utilisation)))
        } else if self.has_backlog {
            Some("its backlog grew".to_owned())
        } else {
            let target_ms = self.p99_target_ms.filter(|it| self.p99_ms > *it)?;
            Some(format!("its p99 is {} ms, above {target_ms} ms", short(self.p99_ms)))
        }
    }

    /// The p99 with its unit, for a sentence.
    pub fn p99_words(&self) -> String {
        let bound = if self.is_p99_a_lower_bound() { "at least " } else { "" };
        format!("{bound}{} ms", short(self.p99_ms))
    }

    pub fn is_limited_by_machine(&self) -> bool {
        matches!(self.bottleneck, Some(Bottleneck::Cpu | Bottleneck::Generator))
    }

    pub fn is_p99_a_lower_bound(&self) -> bool {
        self.utilisation >= UNSETTLED_UTILISATION
    }

    /// Whether the audit failed, or the work alone needs the lock for more time than there is.
    fn fails_on_any_setup(&self) -> bool {
        let Load { rate, work, products, .. } = self.load;
        let work_share = rate.unwrap_or_default() * work.as_secs_f64() / f64::from(products);
        self.failure.is_some() || self.is_overloaded() && work_share > 1.0
    }

    /// The limit of the setup that these runs may have met, and what helps.
    pub fn possible_limit(&self) -> Option<String> {
        let is_pool =
            |it: &Bottleneck| matches!(it, Bottleneck::Pool(_) | Bottleneck::PoolOrRow(_));
        let bottleneck = self.bottleneck.filter(|_| !self.fails_on_any_setup());
        let bottleneck = bottleneck.filter(|it| !(self.is_users_pool && is_pool(it)))?;
        let fix =
            bottleneck.fix(if self.load.rate.is_some() { "--rate" } else { "--concurrency" })?;
        Some(format!("limited by {}. {fix}", bottleneck.name()))
    }

    /// The same if that is certain. The figures then say nothing about the strategy.
    pub fn own_limit(&self) -> Option<String> {
        self.possible_limit().filter(|_| !matches!(self.bottleneck, Some(Bottleneck::PoolOrRow(_))))
    }
}
