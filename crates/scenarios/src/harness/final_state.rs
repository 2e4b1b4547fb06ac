//! The final state of a product after a scenario: its totals, history and audit result.

use serde::Serialize;
use serde_json::{Value, json};

use super::{missing_product, poll};
use crate::ScenarioError;
use locklab_lab::Lab;
use locklab_lab_report::{Run, RunEntry, lock_outcome, numbers, timeline::from_history};
use locklab_report::{LockOutcome, Part, Timeline};
use locklab_shop::{
    audit::{Audit, AuditResult},
    history::{
        EventKind, Record,
        trace::{Trace, Traces},
    },
    outcome::Outcome,
    product::Product,
    stock::ledger::Tally,
    strategy::{StrategyId, server::Store},
};

pub struct FinalState {
    pub tally: Tally,
    pub history: Vec<Record>,
    pub verdict: AuditResult,
    /// The number of records that the store has dropped.
    pub dropped: u64,
    product: Product,
    lock: StrategyId,
    /// The other products of its race.
    others: Vec<Self>,
}

impl FinalState {
    /// Flushes this lab's records, then reads the store.
    pub async fn of(lab: &Lab, product: &Product, lock: StrategyId) -> Result<Self, ScenarioError> {
        Self::of_all(std::slice::from_ref(lab), product, lock).await
    }

    /// Flushes the records of all these labs, then reads the store.
    pub async fn of_all(
        labs: &[Lab],
        product: &Product,
        lock: StrategyId,
    ) -> Result<Self, ScenarioError> {
        Self::of_store(labs, product, lock, lock.definition().store).await
    }

    /// Reads a store other than the one that the lock's strategy normally uses.
    pub async fn of_store(
        labs: &[Lab],
        product: &Product,
        lock: StrategyId,
        store: Store,
    ) -> Result<Self, ScenarioError> {
        for lab in labs {
            poll("all records are flushed to the data store", async || {
                Ok(lab.shop().flush_to(store).await.then_some(()))
            })
            .await?;
        }
        // Any lab can read all records. A history may be long, so it is read once.
        let evidence = match labs.last() {
            Some(lab) => lab.shop().evidence(product, store).await?,
            None => None,
        };
        let evidence = evidence.ok_or_else(|| missing_product(product))?;
        let verdict = AuditResult::over(&evidence);
        let dropped = evidence.recorded.saturating_sub(evidence.history.len() as u64);
        let tally = evidence.tally;
        let history = evidence.history;
        let product = product.clone();
        Ok(Self { tally, history, verdict, dropped, product, lock, others: Vec::new() })
    }

    /// The product with the worst outcome, which stands for all in [`Self::show`] and [`Self::run`].
    pub fn worst(mut states: Vec<Self>) -> Self {
        let index = (0..states.len()).max_by_key(|it| states[*it].outcome()).unwrap_or_default();
        let worst = states.remove(index);
        Self { others: states, ..worst }
    }

    fn all(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(&self.others)
    }

    /// Whether the audit passed, and exactly `sold` units were sold with no oversell.
    pub fn is_exact(&self, sold: u64) -> bool {
        self.verdict.ok && self.tally.oversold() == 0 && self.tally.sold == sold as i64
    }

    /// A summary of the sales and the audit result.
    pub fn numbers(&self) -> String {
        let numbers = numbers(&self.tally, self.verdict.ok);
        match self.verdict.evidence.first() {
            Some(cause) if self.outcome() == Some(LockOutcome::Inconsistent) => {
                format!("{numbers} ({cause})")
            }
            _ => numbers,
        }
    }

    pub fn audit(&self) -> Value {
        json!(Audit { tally: self.tally, verdict: self.verdict.clone() })
    }

    /// The lock's outcome; `None` if nothing was sold.
    pub fn outcome(&self) -> Option<LockOutcome> {
        let refused = EventKind::Fail { outcome: Outcome::Fenced };
        let mut events = self.history.iter().flat_map(|record| &record.events);
        lock_outcome(&self.tally, self.verdict.ok, events.any(|event| event.kind == refused))
    }

    /// Adds the lock's outcome and the recorded evidence to a part.
    pub fn show(&self, part: &mut Part, conditions: impl Serialize) {
        part.record_outcome(self.lock.name(), self.outcome());
        part.evidence.extend(self.all().map(|it| {
            json!({
                "product_id": it.product.as_str(),
                "conditions": conditions,
                "audit": it.audit(),
                "history": it.history,
            })
        }));
    }

    pub fn run(&self, entries: Vec<RunEntry>) -> Run {
        let sum = |of: fn(&Tally) -> i64| self.all().map(|it| of(&it.tally)).sum();
        let tally = Tally {
            initial: sum(|it| it.initial),
            stock: sum(|it| it.stock),
            sold: sum(|it| it.sold),
        };
        // The stock that one product has left must not make up for the oversell of another.
        Run {
            oversold: sum(Tally::oversold) > 0,
            units_oversold: sum(Tally::oversold),
            lost_updates: sum(Tally::lost_updates),
            ..Run::new(self.lock.name(), &tally, self.audit(), entries)
        }
    }

    /// A timeline with a lane for each order that had a lease; `None` if there was none. `name`
    /// labels an order. Orders without a name are numbered.
    pub fn timeline(&self, name: impl Fn(&str) -> Option<String>) -> Option<Timeline> {
        from_history(&self.tally, &self.history, name)
    }

    /// For each lease, how long its holder relied on it, in ms.
    pub fn held_ms(&self) -> Vec<f64> {
        let traces = Traces::new(&self.history);
        let leases = traces.iter().flat_map(Trace::leases);
        leases.map(|it| it.believed_until().saturating_sub(it.at_ns) as f64 / 1e6).collect()
    }

    /// The lease that was granted first: its order, when it was granted, and until when it was
    /// certainly valid.
    pub fn first_lease(&self) -> Option<(&str, u64, u64)> {
        let traces = Traces::new(&self.history);
        let first = traces.iter().flat_map(Trace::leases).min_by_key(|lease| lease.at_ns)?;
        Some((first.origin.order_id, first.at_ns, first.stood_until()))
    }
}

/// How a purchase ended, as the rest of a sentence that begins with its buyer.
pub fn describe_outcome(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Sold => "completed its purchase",
        Outcome::SoldOut => "found the product sold out",
        Outcome::Busy => "was blocked",
        Outcome::Fenced => "tried to write, but was rejected",
        Outcome::Lost => "lost its lock",
        Outcome::Conflict => "hit a write conflict",
        Outcome::Unavailable => "found a backend unavailable",
        Outcome::Error => "got an error",
    }
}

/// Maps each order to its buyer's name.
pub fn buyer_names(entries: &[RunEntry]) -> impl Fn(&str) -> Option<String> + '_ {
    |id| {
        let of_order = entries.iter().find(|entry| entry.order_id == id);
        of_order.map(RunEntry::name)
    }
}
