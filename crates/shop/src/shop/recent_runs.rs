//! Counts the purchases of each recent run, such as a load test or one of its phases. Metrics
//! cannot, because run IDs never become labels.

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};
use utoipa::ToSchema;

use super::Shop;
use crate::{
    mistake::Mistake,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    run_id::RunId,
    stock::ledger::Sold,
    strategy::StrategyId,
};
use locklab_locks::wait::RetryPolicy;

/// How many runs are kept. A new one replaces the one that has been idle for longest.
const RUNS_MAX: usize = 64;
/// A run without an ID ends if it is idle for longer than this.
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
}

#[derive(Default)]
pub(super) struct RecentRuns(Mutex<Table>);

#[derive(Default)]
struct Table {
    purchases: u64,
    /// In the order of their first purchases, each with the end of its latest.
    runs: Vec<(RunTotal, Option<Instant>)>,
}

impl RecentRuns {
    /// Adds a purchase that has ended. Returns whether it begins a run.
    pub(super) fn note(&self, order: &Order, receipt: &Receipt) -> bool {
        let settings = RunSettings {
            run_id: order.run_id.clone(),
            lock: order.strategy,
            retry: order.strategy.definition().uses_retry_policy().then_some(order.patience.policy),
            mistake: order.mistake,
        };
        let counts = RunCounts::of(order, receipt);
        let Table { purchases, runs } = &mut *self.0.lock();
        *purchases += 1;
        let ended = order.arrived.map(|arrived| arrived + receipt.duration);
        if let Some((run, idle_since)) = runs.iter_mut().rfind(|(run, _)| run.settings == settings)
        {
            let idle = order.arrived.zip(*idle_since).map(|(arrived, since)| arrived - since);
            *idle_since = ended.max(*idle_since);
            run.latest = *purchases;
            run.counts = run.counts.combine(counts, u64::saturating_add);
            return settings.run_id.is_none() && idle > Some(RUN_GAP);
        }
        if runs.len() == RUNS_MAX {
            let oldest = runs.iter().map(|(run, _)| run.latest).min();
            runs.retain(|(run, _)| Some(run.latest) != oldest);
        }
        runs.push((RunTotal { first: *purchases, latest: *purchases, settings, counts }, ended));
        true
    }
}

impl Shop {
    /// The runs that this process has served most recently, in the order in which they began.
    #[must_use]
    pub fn list_runs(&self) -> Vec<RunTotal> {
        self.recent_runs.0.lock().runs.iter().map(|(run, _)| run.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::product::Product;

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
        let runs = &recent.0.lock().runs;
        assert_eq!((runs.len(), runs[0].0.counts.purchases), (RUNS_MAX, 2 * RUNS_MAX as u64));
    }
}
