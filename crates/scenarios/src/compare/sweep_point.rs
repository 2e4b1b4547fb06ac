//! The figures of one strategy and retry policy at one value of a sweep, over all its runs.

use super::{
    benchmark_run::Sample, lag::CpuWait, time_parts::TimeParts, traffic, wording::percent,
};
use crate::harness::load::Load;
use locklab_cli::CompareArgs;
use locklab_lab_report::SellOut;
use locklab_report::{
    LockOutcome,
    summary::{Summary, short},
};
use locklab_shop::{
    bottleneck::{self, Cause, Finding, Generator, Interface, Totals},
    measure::{clock::millis, sample},
    reason::{FAILED_SHARE_MAX, Failures},
    strategy::{Exclusion, server::Backend},
    time::Part,
};

/// With fewer purchases, the p99 is the maximum.
pub const PURCHASES_MIN: usize = 100;
/// In this many relaxation times, the p99 of a queue that starts empty nears its steady value.
const RELAXATION_TIMES: f64 = 10.0;

#[derive(Debug, Clone)]
pub struct Point {
    pub load: Load,
    pub purchases: usize,
    /// Sales per second.
    pub throughput: Summary,
    /// The share of purchases that failed.
    pub turned_away: f64,
    /// Why they did. It omits those that the generator could not send.
    pub failures: Failures,
    /// The share of the purchases that started and were contended. NaN without a lock or queue.
    pub contention: f64,
    pub p50_ms: f64,
    /// The p99 of the purchases of all runs together.
    pub p99_ms: f64,
    pub max_ms: f64,
    /// The p99 of the hottest product's purchases. NaN if none is hotter.
    pub hottest_p99_ms: f64,
    /// The highest p99 with which a strategy copes.
    pub p99_target_ms: Option<f64>,
    /// Each run's own p99.
    pub run_p99s_ms: Summary,
    pub time: TimeParts,
    /// Attempts per sale.
    pub attempts: f64,
    /// The worst result of an audit that failed.
    pub failure: Option<LockOutcome>,
    /// Whether the backlog grew in the median run.
    pub has_backlog: bool,
    /// Each run of a limited stock.
    pub sell_outs: Vec<SellOut>,
    /// The rate times the mean hold, for the hottest product. NaN without a rate, or if purchases of a product
    /// need not take turns.
    pub utilisation: f64,
    /// What limited the runs, the cheapest change first.
    pub findings: Vec<Finding>,
    /// Whether the strategy's pool is part of the user's system, and so no limit of the setup.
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
        let sent = 1.0 - share(&|it| it.traffic.unsent as f64);
        let contention = share(&|it| it.traffic.contended.map_or(f64::NAN, |it| it as f64)) / sent;

        let definition = cell.lock.definition();
        let is_optimistic = definition.exclusion == Exclusion::Version;
        let mean_overhead_ms = match definition.exclusion {
            // Its holds overlap, because each lasts until the client has its result.
            Exclusion::Queue => 0.0,
            _ => median(&|it| sample::mean(&it.traffic.hold_overheads_ms)),
        };
        let mean_hold_s = (millis(load.work) + mean_overhead_ms.max(0.0)) / 1e3;
        // Of optimistic attempts that overlap, only one can sell.
        let takes_turns = definition.has_waiters() || is_optimistic && !definition.is_custom;
        let rate = load.rate.filter(|_| takes_turns).unwrap_or(f64::NAN);
        let pool = [definition.backend, definition.store.into()]
            .into_iter()
            .find(|it| matches!(it, Backend::Postgres | Backend::MySql));
        let mut totals = Totals::default();
        runs.iter().for_each(|it| totals.add(&it.traffic.totals, 1.0));
        let hottest = runs.iter().flat_map(|it| &it.traffic.hottest_latencies_ms).copied();
        let mut point = Self {
            load,
            purchases: latencies.len(),
            throughput,
            turned_away: share(&|it| it.traffic.turned_away as f64),
            failures: totals.failures,
            contention,
            p50_ms: sample::median(&latencies),
            p99_ms: sample::quantile(&latencies, 0.99),
            max_ms: sample::quantile(&latencies, 1.0),
            hottest_p99_ms: sample::quantile(&Vec::from_iter(hottest), 0.99),
            p99_target_ms: args.p99.map(millis),
            run_p99s_ms,
            time: runs.iter().map(|it| it.traffic.time).fold(TimeParts::default(), TimeParts::and),
            attempts: median(&|it| it.tries_per_sale),
            failure: runs.iter().filter_map(|it| it.outcome).max().filter(|it| !it.is_right()),
            sell_outs: runs.iter().filter_map(|it| it.traffic.sell_out.clone()).collect(),
            // A sale is expected to queue, and its queue drains when the stock is gone.
            has_backlog: load.stock.is_none()
                && traffic::is_growing(median(&|it| it.traffic.backlog_growth), &load),
            utilisation: rate * mean_hold_s * load.hottest_share(),
            findings: bottleneck::find(cell.lock, &totals, &generator(runs), Interface::Compare),
            is_users_pool: load.rate.is_some()
                && args.sized_pools.contains(&pool.unwrap_or(Backend::Redis)),
        };
        if load.rate.is_some() && !point.fails_on_any_setup() && !point.copes() {
            let wait = CpuWait {
                locklab_ms: median(&|it| it.traffic.cpu_wait.locklab_ms),
                servers_ms: median(&|it| it.traffic.cpu_wait.servers_ms),
            };
            let service_s = match totals.holds > 0.0 {
                true => totals.hold_time / totals.holds,
                false => (totals.time[Part::Backend] + totals.time[Part::Work]) / totals.purchases,
            };
            let busy =
                wait.finding(definition.round_trips_needed, service_s * 1e3, point.utilisation);
            point.findings.retain(|it| busy.is_none() || it.cause != Cause::Cpu);
            point.findings.splice(..0, busy);
        }
        Some(point)
    }

    pub fn turns_clients_away(&self) -> bool {
        self.turned_away > FAILED_SHARE_MAX
    }

    /// How many purchases failed, and why, as a clause.
    pub fn failure_words(&self) -> String {
        format!("{} of its purchases failed ({})", percent(self.turned_away), self.reasons())
    }

    pub fn reasons(&self) -> String {
        let unsent = (self.turned_away * self.purchases as f64).round() - self.failures.total();
        let reasons = (self.failures.total() > 0.0).then(|| self.failures.to_string());
        let fate = if self.load.threads.is_some() { "got no thread" } else { "not sent" };
        let unsent = (unsent > 0.0).then(|| format!("{unsent} {fate} in time"));
        Vec::from_iter(reasons.into_iter().chain(unsent)).join(", ")
    }

    /// Whether no run of any length could keep up. A short one may not show that.
    pub fn is_overloaded(&self) -> bool {
        self.utilisation >= 1.0 && self.load.stock.is_none()
    }

    pub fn copes(&self) -> bool {
        self.shortfall().is_none()
    }

    /// What shows that the strategy does not cope with the arrivals, as a clause.
    pub fn shortfall(&self) -> Option<String> {
        if let Some(failure) = self.failure {
            Some(format!("its audit failed ({})", failure.words()))
        } else if self.turns_clients_away() {
            Some(self.failure_words())
        } else if let Some(missed @ 1..) = self.sell_outs.iter().map(|it| it.missed).max() {
            Some(format!("it did not sell {missed} of the units that its clients wanted"))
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

    pub fn cause(&self) -> Option<Cause> {
        self.findings.first().map(|it| it.cause)
    }

    pub fn is_p99_a_lower_bound(&self) -> bool {
        self.has_queue()
            && (self.has_backlog || self.load.duration.as_secs_f64() < self.settling_time_s())
    }

    /// Whether independent clients take turns at a lock, for an endless stock.
    pub fn has_queue(&self) -> bool {
        self.utilisation.is_finite() && self.load.stock.is_none()
    }

    /// How long a run must last to show the steady p99. Infinite at the physical limit.
    pub fn settling_time_s(&self) -> f64 {
        if !self.has_queue() {
            return 0.0;
        }
        let Load { rate, tail, .. } = self.load;
        let mean_hold_s = self.utilisation / self.load.hottest_share() / rate.unwrap_or(f64::NAN);
        let hold_s = mean_hold_s.max(tail.map_or(0.0, |it| it.weighted_mean.as_secs_f64()));
        // The relaxation time of an M/M/1 queue.
        RELAXATION_TIMES * hold_s / (1.0 - self.utilisation.min(1.0).sqrt()).powi(2)
    }

    /// Whether the audit failed, or the work alone needs the lock all the time.
    fn fails_on_any_setup(&self) -> bool {
        let Load { rate, work, .. } = self.load;
        let work_share = rate.unwrap_or_default() * work.as_secs_f64() * self.load.hottest_share();
        self.failure.is_some() || self.utilisation >= 1.0 && work_share >= 1.0
    }

    /// The limit of the setup that these runs met, and what helps. Their figures then say nothing
    /// about the strategy.
    pub fn own_limit(&self) -> Option<String> {
        let Finding { cause, advice, .. } = self.findings.first()?;
        let is_users = self.is_users_pool && *cause == Cause::Pool;
        (cause.is_setup_limit() && !is_users && !self.fails_on_any_setup())
            .then(|| format!("limited by {}. {}", cause.name(), advice.trim_end_matches('.')))
    }
}

/// What only the generator of these runs knows.
fn generator(runs: &[&Sample]) -> Generator {
    let Sample { load, traffic, .. } = runs[0];
    let lags = runs.iter().filter_map(|it| it.traffic.generator_lag);
    let cpu_demands = Vec::from_iter(runs.iter().filter_map(|it| it.traffic.cpu_demand));
    Generator {
        rate: load.rate,
        clients_max: load.rate.map(|_| traffic.clients_max.into()),
        dropped: lags.map(|it| it.held_back as f64).sum(),
        cpu_demand: Summary::of(&cpu_demands).map(|it| it.median),
    }
}
