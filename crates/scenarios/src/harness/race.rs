//! Runs a race: concurrent buyers compete for one product, from one process or several.

pub mod buyer_plan;
pub mod worker_pool;
pub mod worker_process;

use std::{io, sync::Arc};

use tokio::{
    task::JoinSet,
    time::{Duration, Instant},
};

use self::{
    buyer_plan::{Plan, shuffled, spread},
    worker_pool::{START_DELAY, WorkerPool},
    worker_process::Purchases,
};
use super::settings;
use crate::{FinalState, Harness, ScenarioError};
use locklab_lab_report::RunEntry;
use locklab_locks::{
    fault::Fault,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_report::counted;
use locklab_shop::{
    mistake::Mistake, order::Order, outcome::Outcome, product::Product, strategy::StrategyId,
};

/// The maximum number of races to get a conclusive one.
pub const RACES_MAX: u32 = 20;

/// A race for a product of its own.
#[derive(Debug, Clone)]
pub struct Race {
    pub scenario: &'static str,
    pub lock: StrategyId,
    pub units: u64,
    /// How many buyers there are. Each wants one unit.
    pub buyers: u32,
    /// How many processes the buyers are spread over.
    pub processes: u32,
    /// How long the work of each buyer takes.
    pub work: Duration,
    pub ttl: Duration,
    /// The retry options of the buyers.
    pub retry: RetryOptions,
    /// How every buyer misuses the lock.
    pub mistake: Option<Mistake>,
}

impl Race {
    /// Whether there is a unit for every buyer, so that an oversell is impossible.
    pub fn has_stock_for_all(&self) -> bool {
        u64::from(self.buyers) <= self.units
    }

    /// Whether a single FIFO queue serializes the buyers, regardless of the lock.
    pub fn is_fifo_queued(&self) -> bool {
        let has_line = self.lock.definition().has_lock() && self.retry.policy == RetryPolicy::Fifo;
        has_line && self.processes <= 1
    }

    /// Why buyers cannot contend in this race, so that no oversell proves nothing about the lock.
    /// `None` if they can.
    pub fn no_contention_reason(&self) -> Option<&'static str> {
        if self.buyers < 2 {
            return Some("A single client has no contention. Raise --concurrency");
        }
        let reason = "With retry=fifo, the clients take turns, so the lock is not tested. Use another \
            --retry, or more --processes";
        self.is_fifo_queued().then_some(reason)
    }

    /// Whether these purchases met, so that a broken lock would have oversold. An atomic write has
    /// no lock to test.
    pub fn is_contended(&self, Purchases { entries, contended, .. }: &Purchases) -> bool {
        let definition = self.lock.definition();
        let is_atomic = !definition.has_waiters()
            && !definition.uses_retry_policy()
            && !definition.locks_units();
        let is_rejected = |it: &RunEntry| it.retries > 0 || it.outcome == Outcome::Conflict;
        // A purchase cannot see that it waits in a backend for one of another process.
        let waits_unseen = self.processes > 1
            && self.lock.definition().has_waiters()
            && (!definition.has_redis_lock() || definition.locks_rows());
        let overlap = || {
            let mut spans = Vec::from_iter(entries.iter().map(|it| (it.began_ns, it.ended_ns)));
            spans.sort_unstable();
            spans.array_windows().any(|[one, next]| next.0 < one.1)
        };
        let has_met = *contended > 0 || entries.iter().any(is_rejected);
        is_atomic || has_met || (waits_unseen || definition.locks_units()) && overlap()
    }

    /// What a buyer orders in this race.
    pub fn order(&self, product: &Product) -> Order {
        let delay = self.work;
        let ttl = self.ttl;
        let retry = self.retry.clone();
        Order { delay, ttl, patience: retry, ..Order::of(self.lock, product.clone()) }
    }

    /// Runs the race once, with these faults in every purchase. Returns all purchases and the final
    /// state. The order of the buyers and their random delays depend on `seed`.
    pub async fn run(
        &self,
        harness: &Harness,
        seed: u64,
        faults: &[Fault],
    ) -> Result<(Purchases, FinalState), ScenarioError> {
        let product = harness.create_product(self.scenario, self.lock, self.units).await?;
        // The live page of the server tells runs apart by their IDs.
        let run_id = harness.progress_handle.as_ref().and_then(|_| product.as_str().parse().ok());
        let order =
            || Order { mistake: self.mistake, run_id: run_id.clone(), ..self.order(&product) };
        let plan = |buyer| Plan { faults: faults.to_vec(), ..Plan::new(buyer, order()) };
        let plans = shuffled(self.buyers, seed, plan);
        let purchases = run(harness, plans, self.processes).await?;
        let final_state = FinalState::of(&harness.lab, &product, self.lock).await?;
        Ok((purchases, final_state))
    }
}

/// Describes the load for a title: "5 buyers", or "5 buyers in 2 processes".
pub fn describe_clients(count: u32, processes: u32, [one, many]: [&str; 2]) -> String {
    let all = counted(count.into(), one, many);
    // Each process has at least one buyer.
    match processes.min(count) {
        0 | 1 => all,
        several => format!("{all} in {several} processes"),
    }
}

/// Runs the buyers in this process or, if `processes` is more than 1, in new ones. Returns their
/// purchases, sorted by buyer.
pub async fn run(
    harness: &Harness,
    plans: Vec<Plan>,
    processes: u32,
) -> Result<Purchases, ScenarioError> {
    let mut purchases = if processes <= 1 {
        let start = Instant::now() + START_DELAY;
        // Dropping the set aborts the buyers.
        let mut buyers = JoinSet::new();
        for plan in plans {
            settings::note(plan.buyer, &plan.order);
            let shop = Arc::clone(harness.lab.shop());
            let metrics = Arc::clone(harness.lab.faults());
            buyers.spawn(async move { worker_process::buy(&shop, &metrics, plan, start).await });
        }
        let mut all = Purchases::default();
        while let Some(bought) = buyers.join_next().await {
            all.add(bought.map_err(io::Error::other)?);
        }
        all
    } else {
        let mut buyer_processes = WorkerPool::start(harness, spread(plans, processes)).await?;
        let all = buyer_processes.race().await?;
        buyer_processes.end().await?;
        all
    };
    purchases.entries.sort_by_key(|entry| (entry.buyer, entry.began_ns));
    Ok(purchases)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn title_describes_buyers_and_processes() {
        let describe_clients =
            |buyers, processes| describe_clients(buyers, processes, ["buyer", "buyers"]);
        assert_eq!(describe_clients(1, 1), "1 buyer");
        assert_eq!(describe_clients(1, 2), "1 buyer");
        assert_eq!(describe_clients(8, 1), "8 buyers");
        assert_eq!(describe_clients(8, 2), "8 buyers in 2 processes");
    }
}
