//! Counts the purchases of each recent run, such as a load test or one of its phases. Metrics
//! cannot, because run IDs never become labels.

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};
use utoipa::ToSchema;

use super::Shop;
use crate::{
    bottleneck::Totals,
    measure::latencies::Latencies,
    mistake::Mistake,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::Product,
    run_id::RunId,
    stock::ledger::Sold,
    strategy::{StrategyId, StrategyMap},
};
use locklab_locks::wait::{RetryOptions, RetryPolicy};

/// How many runs are kept. A new one replaces the one that has been idle for longest.
const RUNS_MAX: usize = 64;
/// A run without an ID ends if it has no request in flight for longer than this.
pub const RUN_GAP: Duration = Duration::from_millis(3_500);

/// What the purchases of a run have in common.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RunSettings {
    /// The header `X-Run-Id`; null if the client sent none.
    #[schema(value_type = Option<String>)]
    pub run_id: Option<RunId>,
    /// The strategy.
    #[schema(value_type = String)]
    pub lock: StrategyId,
    /// The retry policy; null if the strategy has none.
    #[schema(value_type = Option<String>)]
    pub retry: Option<RetryPolicy>,
    /// How the purchases misused their lock; null if they did not.
    #[schema(value_type = Option<String>)]
    pub mistake: Option<Mistake>,
    /// The other parameters. Their format may change.
    #[schema(value_type = Object)]
    pub parameters: RunParameters,
}

impl RunSettings {
    #[must_use]
    pub fn of(order: &Order) -> Self {
        let Order { delay, ttl, extensions, is_order_given, ref patience, .. } = *order;
        let RetryOptions { policy, base, cap, max_retries, wait, .. } = *patience;
        Self {
            run_id: order.run_id.clone(),
            lock: order.strategy,
            retry: order.strategy.definition().uses_retry_policy().then_some(policy),
            mistake: order.mistake,
            parameters: RunParameters {
                delay,
                ttl,
                base,
                cap,
                wait_ms: wait.as_micros().div_ceil(1_000) as u64,
                max_retries,
                extensions,
                is_order_given,
            },
        }
    }
}

/// The parameters of `/purchase` that shape a run. A change of any of them begins another run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct RunParameters {
    pub delay: Duration,
    pub ttl: Duration,
    pub base: Duration,
    pub cap: Duration,
    /// Rounded up, because a generator may subtract its own lateness.
    pub wait_ms: u64,
    pub max_retries: u32,
    pub extensions: u32,
    pub is_order_given: bool,
}

/// The sums over a run's purchases that have ended.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct RunCounts {
    /// Purchases, whatever their outcome.
    pub purchases: u64,
    /// Units sold.
    pub sold: u64,
    /// Units sold beyond the initial stock.
    pub oversold: u64,
    /// Purchases with the outcome `busy` or `conflict`.
    pub gave_up: u64,
    /// Purchases whose lease expired before its release.
    pub ttl_violations: u64,
    /// The sum of their hold times, in percent of their TTLs.
    pub violation_percent: u64,
    /// Purchases with the outcome `fenced`.
    pub stale_writes: u64,
    /// Attempts after the first.
    pub retries: u64,
}

impl RunCounts {
    fn of(order: &Order, receipt: &Receipt) -> Self {
        // Under `queue`, the receipt has no sales, because the consumer writes them.
        let units = || order.items.iter().map(|item| u64::from(item.quantity)).sum();
        let percent = || (100.0 * receipt.hold.div_duration_f64(order.ttl)) as u64;
        Self {
            purchases: 1,
            sold: if receipt.outcome == Outcome::Sold { units() } else { 0 },
            oversold: receipt.sales.iter().map(Sold::oversold).sum(),
            gave_up: matches!(receipt.outcome, Outcome::Busy | Outcome::Conflict).into(),
            ttl_violations: receipt.violation.is_some().into(),
            violation_percent: if receipt.violation.is_some() { percent() } else { 0 },
            stale_writes: (receipt.outcome == Outcome::Fenced).into(),
            retries: receipt.retries.into(),
        }
    }

    /// Applies `operation` to each pair of counts.
    #[must_use]
    pub fn combine(self, other: Self, operation: impl Fn(u64, u64) -> u64) -> Self {
        Self {
            purchases: operation(self.purchases, other.purchases),
            sold: operation(self.sold, other.sold),
            oversold: operation(self.oversold, other.oversold),
            gave_up: operation(self.gave_up, other.gave_up),
            ttl_violations: operation(self.ttl_violations, other.ttl_violations),
            violation_percent: operation(self.violation_percent, other.violation_percent),
            stale_writes: operation(self.stale_writes, other.stale_writes),
            retries: operation(self.retries, other.retries),
        }
    }
}

/// A run, as far as one process has served it.
#[derive(Debug, Clone, Serialize, Deserialize, ToSchema)]
pub struct RunTotal {
    /// The number of the run's first purchase, among all purchases of the process.
    pub first: u64,
    /// The number of its latest purchase.
    pub latest: u64,
    /// What its purchases have in common.
    pub settings: RunSettings,
    /// The sums since its first purchase.
    pub counts: RunCounts,
    /// The first product of its first purchase.
    #[schema(value_type = String)]
    pub product_id: Product,
    /// Whether a purchase left or found a product without stock.
    pub is_sold_out: bool,
    /// The time since its first request arrived, in milliseconds.
    pub age_ms: u64,
    /// What its findings are made from. The format may change.
    #[schema(value_type = Object)]
    pub totals: Totals,
    /// A histogram of the durations of its purchases. The format may change.
    #[schema(value_type = Vec<i64>)]
    pub latencies: Latencies,
}

struct Entry {
    run: RunTotal,
    /// When its first request arrived, and when its latest one ended.
    began: Instant,
    ended: Instant,
}

#[derive(Default)]
pub(super) struct RecentRuns(Mutex<Table>);

#[derive(Default)]
struct Table {
    requests: u64,
    /// In the order in which their first requests ended.
    entries: Vec<Entry>,
    /// The sums of the runs that were replaced.
    evicted: StrategyMap<Totals>,
}

impl RecentRuns {
    /// Adds a request that has ended. Returns whether it begins a run.
    pub(super) fn note(&self, order: &Order, receipt: &Receipt) -> bool {
        let settings = RunSettings::of(order);
        let arrived = order.arrived.unwrap_or_else(|| Instant::now() - receipt.duration);
        let ended = arrived + receipt.duration;
        let table = &mut *self.0.lock();
        table.requests += 1;
        let latest = table.entries.iter().rposition(|entry| entry.run.settings == settings);
        let continues = |index: &usize| {
            settings.run_id.is_some() || arrived <= table.entries[*index].ended + RUN_GAP
        };
        let index = latest.filter(continues).unwrap_or_else(|| table.begin(order, settings, ended));
        let entry = &mut table.entries[index];
        entry.began = entry.began.min(arrived);
        entry.ended = entry.ended.max(ended);
        let run = &mut entry.run;
        run.latest = table.requests;
        run.totals.record(order, receipt);
        if receipt.is_new_purchase() {
            run.counts = run.counts.combine(RunCounts::of(order, receipt), u64::saturating_add);
            run.latencies.record(receipt.duration);
            run.is_sold_out |=
                receipt.lines.iter().any(|it| it.stock_after.is_some_and(|it| it <= 0));
        }
        run.first == run.latest
    }
}

impl Table {
    /// Adds a run without requests, and returns its index.
    fn begin(&mut self, order: &Order, settings: RunSettings, now: Instant) -> usize {
        if self.entries.len() == RUNS_MAX
            && let Some(oldest) = (0..RUNS_MAX).min_by_key(|index| self.entries[*index].run.latest)
        {
            let RunTotal { settings, totals, .. } = self.entries.remove(oldest).run;
            self.evicted[settings.lock].add(&totals, 1.0);
        }
        let run = RunTotal {
            first: self.requests,
            latest: self.requests,
            settings,
            counts: RunCounts::default(),
            product_id: order.items[0].product.clone(),
            is_sold_out: false,
            age_ms: 0,
            totals: Totals::default(),
            latencies: Latencies::default(),
        };
        self.entries.push(Entry { run, began: now, ended: now });
        self.entries.len() - 1
    }

    fn totals(&self) -> StrategyMap<Totals> {
        let mut totals = self.evicted.clone();
        for Entry { run, .. } in &self.entries {
            totals[run.settings.lock].add(&run.totals, 1.0);
        }
        totals
    }
}

impl Shop {
    /// The runs that this process has served most recently.
    #[must_use]
    pub fn list_runs(&self) -> Vec<RunTotal> {
        let aged = |Entry { run, began, .. }: &Entry| RunTotal {
            age_ms: began.elapsed().as_millis() as u64,
            ..run.clone()
        };
        self.recent_runs.0.lock().entries.iter().map(aged).collect()
    }

    /// The sums of all runs since this process started, for each strategy that has had any.
    #[must_use]
    pub fn totals(&self) -> Vec<(StrategyId, Totals)> {
        let totals = self.recent_runs.0.lock().totals();
        totals.into_entries().filter(|(_, totals)| totals.requests > 0.0).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_id_begins_a_run_and_so_does_a_pause_without_an_id() {
        let recent = RecentRuns::default();
        let start = Instant::now();
        let receipt = Receipt { duration: Duration::from_secs(5), ..Receipt::default() };
        let purchases = [("", 0), ("", 6), ("", 20), ("a", 20), ("a", 60), ("b", 60)];
        let begins = purchases.map(|(id, second)| {
            let order = Order::of(StrategyId::Safe, Product::default());
            let arrived = Some(start + Duration::from_secs(second));
            recent.note(&Order { run_id: id.parse().ok(), arrived, ..order }, &receipt)
        });
        assert_eq!(begins, [true, false, true, true, false, true]);
    }

    #[test]
    fn a_flood_of_run_ids_does_not_evict_an_active_run() {
        let recent = RecentRuns::default();
        let note = |id: &str| {
            let order = Order::of(StrategyId::Safe, Product::default());
            recent.note(&Order { run_id: id.parse().ok(), ..order }, &Receipt::default());
        };
        for number in 0..2 * RUNS_MAX {
            note("active");
            note(&number.to_string());
        }
        let table = recent.0.lock();
        let runs = &table.entries;
        assert_eq!((runs.len(), runs[0].run.counts.purchases), (RUNS_MAX, 2 * RUNS_MAX as u64));
        assert_eq!(table.totals()[StrategyId::Safe].requests, 4.0 * RUNS_MAX as f64);
    }

    #[test]
    fn a_changed_parameter_begins_a_run() {
        let recent = RecentRuns::default();
        let mut order = Order::of(StrategyId::Safe, Product::default());
        assert_eq!([(); 2].map(|()| recent.note(&order, &Receipt::default())), [true, false]);
        order.patience.base /= 2;
        assert!(recent.note(&order, &Receipt::default()));
    }
}
