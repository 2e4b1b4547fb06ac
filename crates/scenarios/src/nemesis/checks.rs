//! Audits products whose purchases have ended, checks for leaked locks, and collects the findings.

use std::{collections::BTreeSet, sync::Arc};

use futures_util::future::join_all;
use tokio::time::Duration;

use super::{
    faults::{FaultEffect, LEASE_BASED, is_control, may_stick},
    http_buyer::{Buyer, PurchaseResult},
    ledger_rows::UnitsSold,
    reconcile::{Count, Violation},
    workload::{Batch, Workload},
};
use crate::{AGAIN, ScenarioError, until};
use locklab_cli::FaultName;
use locklab_shop::{
    outcome::Outcome,
    strategy::{Family, StrategyId},
};

/// How long to wait for a lock that should be free.
const HELD_MAX: Duration = Duration::from_secs(4);
/// The maximum number of findings kept per kind and strategy.
const VIOLATIONS_MAX: usize = 1_000;

/// Why a strategy's guarantee does not cover a product.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Exclusion {
    LeaseExpired,
    Fault(FaultName),
    /// The strategy has no guarantee across instances.
    Control,
}

/// The findings on one strategy.
#[derive(Default)]
pub struct Record {
    pub lock: StrategyId,
    /// The client-side totals over all its products.
    pub count: Count,
    /// How many ledgers were read, and how many were lost.
    pub ledgers: (u64, u64),
    /// How many SQL products were compared with their orders.
    pub compared: u64,
    /// The invariant violations.
    pub violations: Vec<(Violation, String)>,
    /// The number of products oversold while no guarantee applied.
    pub excused: u64,
    /// Why no guarantee applied to those products.
    pub exclusions: BTreeSet<Exclusion>,
    /// Leaked locks: without a holder, but impossible to acquire.
    pub stuck: Vec<String>,
    /// Why some products could not be audited, such as a timeout. Other products are unaffected,
    /// and the run continues.
    pub unaudited: Vec<String>,
    /// Products that may still change, because some of their purchases have an unknown outcome.
    pub open: Vec<Arc<Batch>>,
}

/// Audits every product that is no longer on sale.
pub async fn settle(workload: &Arc<Workload>, records: &mut [Record]) -> Result<(), ScenarioError> {
    let settled = records.iter_mut().zip(&workload.strategies).enumerate();
    let settled = settled.map(async |(number, (record, products))| {
        let past = std::mem::take(&mut *products.past.lock());
        let last = past.len().saturating_sub(1);
        for (at, batch) in past.into_iter().enumerate() {
            if batch.count.lock().all == 0 {
                continue;
            }
            // Each client that is buying the product holds a reference.
            let is_idle = async || Arc::strong_count(&batch) == 1;
            if until("all purchases of the product have finished", is_idle).await.is_err() {
                let reason = format!("a purchase of {} did not finish; {AGAIN}", batch.product);
                record.unaudited.push(reason);
                continue;
            }
            let definition = products.lock.definition();
            if at == last && definition.family() == Family::Lock && !may_stick(definition) {
                // The lock has no holder any more, so acquiring it must succeed.
                let mut buyer = Buyer::new(workload, number, 0);
                if buyer.purchase(products, &batch, HELD_MAX).await
                    == PurchaseResult::NotSold(Outcome::Busy)
                {
                    let stuck = format!(
                        "Its `{}` lock was `busy` for a new purchase, after all others had ended",
                        definition.name
                    );
                    record.stuck.push(format!("{}. {stuck}", describe_batch(&batch)));
                }
            }
            record.judge(workload, &batch, true).await?;
        }
        Ok(())
    });
    join_all(settled).await.into_iter().collect()
}

/// Audits products with unknown outcomes again: those purchases may have completed since.
pub async fn reaudit(workload: &Workload, records: &mut [Record]) -> Result<(), ScenarioError> {
    for record in records {
        for batch in std::mem::take(&mut record.open) {
            record.judge(workload, &batch, false).await?;
        }
    }
    Ok(())
}

impl Record {
    async fn judge(
        &mut self,
        workload: &Workload,
        batch: &Arc<Batch>,
        is_first: bool,
    ) -> Result<(), ScenarioError> {
        let definition = self.lock.definition();
        let effect = batch.fault.map(FaultEffect::of);
        let audited = match workload.audit(self.lock, batch.product.as_str()).await {
            Err(ScenarioError::NotMeasured(reason)) => {
                self.unaudited.push(reason);
                return Ok(());
            }
            audited => audited?,
        };
        // A rolled-back ledger cannot disprove confirmed sales.
        let is_rewound = effect.is_some_and(|effect| effect.rewinds_ledger(definition));
        let audited = audited.filter(|_| !is_rewound);
        let count = batch.count.lock().clone();
        if is_first {
            self.count.add(&count);
        }
        match (&audited, is_first) {
            (Some(_), true) => self.ledgers.0 += 1,
            (None, true) => {
                self.ledgers.1 += 1;
                if !is_rewound && !effect.is_some_and(|effect| effect.loses_ledger(definition)) {
                    self.note(
                        Violation::Ledger,
                        format!(
                            "{}. The data store has lost its sales records",
                            describe_batch(batch)
                        ),
                    );
                }
            }
            (Some(_), false) => {}
            // A later fault has destroyed the ledger.
            (None, false) => return Ok(()),
        }
        // A response reported an expired lease, so the guarantee does not apply to this product.
        let is_void = count.outlived > 0
            && (LEASE_BASED.contains(&definition.expected) || may_stick(definition));
        let exclusion = if is_control(definition) {
            Some(Exclusion::Control)
        } else if is_void {
            Some(Exclusion::LeaseExpired)
        } else {
            let voids =
                |fault: &FaultName| !FaultEffect::of(*fault).preserves_guarantee(definition);
            batch.fault.filter(voids).map(Exclusion::Fault)
        };
        for (violation, observed) in count.judge(audited.as_ref()) {
            if violation == Violation::Oversell && exclusion.is_some() {
                self.excused += u64::from(is_first);
                self.exclusions.extend(exclusion.filter(|_| is_first));
            } else if is_first || violation != Violation::InvalidResponse {
                self.note(violation, format!("{}. {observed}", describe_batch(batch)));
            }
        }
        if is_first && count.unknown > 0 {
            self.open.push(Arc::clone(batch));
        }
        self.compare_with_orders(workload, batch, is_first).await
    }

    /// Checks that each sale of an SQL product has its order. No fault excuses a difference.
    async fn compare_with_orders(
        &mut self,
        workload: &Workload,
        batch: &Batch,
        is_first: bool,
    ) -> Result<(), ScenarioError> {
        let units =
            match workload.ledger_rows.read(self.lock.definition().store, &batch.product).await {
                Err(ScenarioError::NotMeasured(reason)) => {
                    self.unaudited.push(reason);
                    return Ok(());
                }
                units => units?,
            };
        let Some(UnitsSold { counter, orders }) = units else { return Ok(()) };
        self.compared += u64::from(is_first);
        if counter != orders {
            let observed = format!(
                "{}. `locklab_products.sold` is {counter}, but its rows in `locklab_orders` add up \
                 to {orders}",
                describe_batch(batch)
            );
            self.note(Violation::PartialSale, observed);
        }
        Ok(())
    }

    /// Records a finding. A repeated audit may report the same one again.
    fn note(&mut self, violation: Violation, observed: String) {
        let of_kind = self.violations.iter().filter(|(it, _)| *it == violation).count();
        let found = (violation, observed);
        if of_kind < VIOLATIONS_MAX && !self.violations.contains(&found) {
            self.violations.push(found);
        }
    }
}

/// The product, and the fault during which it was on sale.
fn describe_batch(batch: &Batch) -> String {
    let when = match batch.fault.map(FaultName::name) {
        Some(fault) => format!("during the fault `{fault}`"),
        None => "while no fault was active".to_owned(),
    };
    format!("product {} was on sale {when}", batch.product)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_responses_do_not_hide_an_oversell() {
        let mut record = Record::default();
        for number in 0..=VIOLATIONS_MAX {
            record.note(Violation::InvalidResponse, number.to_string());
        }
        for _ in 0..2 {
            record.note(Violation::Oversell, "a product".to_owned());
        }
        let twice = record.violations.iter().filter(|(it, _)| *it == Violation::Oversell);
        assert_eq!((twice.count(), record.violations.len()), (1, VIOLATIONS_MAX + 1));
    }
}
