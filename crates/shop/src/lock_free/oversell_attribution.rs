//! Attributes oversold units to the strategy that caused them.
//!
//! A lost update puts units back into the stock that are already sold. A later purchase under any
//! strategy sells them again, through no fault of its own.

use metrics::Counter;

use crate::{
    backends::Backends,
    metrics::definitions as def,
    product::Item,
    stock::{Stock, ledger::Sold},
    strategy::{StrategyId, StrategyMap},
};
use locklab_locks::metrics::Registry;

/// The counter of oversold units for each strategy that is configured.
pub struct Oversells(StrategyMap<Option<Counter>>);

impl Oversells {
    pub fn new(backends: &Backends, registry: &Registry) -> Self {
        Self(StrategyMap::from_fn(|id: StrategyId| {
            let counter = || def::UNITS_OVERSOLD.counter(registry, &[("lock", id.name())]);
            backends.has(id).then(counter)
        }))
    }

    /// Counts the oversold units of an order's sales. Asks the store only if there are any.
    ///
    /// # Cancellation
    /// Units that are not attributed yet count under the seller.
    pub async fn count(
        &self,
        stock: &dyn Stock,
        seller: StrategyId,
        items: &[Item],
        sales: &[Sold],
    ) {
        let units = sales.iter().map(Sold::oversold).sum();
        let mut rest = Unattributed { seller: self.0[seller].as_ref(), units };
        for (Item { product, .. }, sale) in items.iter().zip(sales) {
            if sale.oversold() == 0 {
                continue;
            }
            let shares = stock.attribute_oversell(seller, product, sale).await;
            let shares = shares.inspect_err(|error| {
                tracing::debug!(%product, %error, "could not attribute an oversell");
            });
            for (strategy, units) in shares.unwrap_or_default() {
                if let Some(counter) = &self.0[strategy] {
                    counter.increment(units);
                    rest.units = rest.units.saturating_sub(units);
                }
            }
        }
    }
}

/// Oversold units without a known cause. They count under the seller when this is dropped, so that
/// the total is always right.
struct Unattributed<'a> {
    seller: Option<&'a Counter>,
    units: u64,
}

impl Drop for Unattributed<'_> {
    fn drop(&mut self) {
        if let Some(seller) = self.seller {
            seller.increment(self.units);
        }
    }
}
