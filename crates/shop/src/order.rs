//! Orders (purchase requests), and the receipts that report their outcome.

pub mod lease_owners;
pub mod log;
pub mod receipt;
pub mod span;

use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use crate::{
    mistake::Mistake,
    product::{Item, Product},
    run_id::RunId,
    stock::idempotency::IdempotencyRecord,
    strategy::{StrategyId, server::Store},
};
use locklab_locks::{
    fault::Faults, lease::manager::LeaseOptions, token::OwnerToken, wait::RetryOptions,
};

/// A purchase request: the items and the strategy.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Order {
    /// The id of the order, and of its sale if there is one.
    pub id: OwnerToken,
    /// What to buy, all or nothing. Locks are taken in this order. There is at least one item, and
    /// no product appears twice.
    pub items: Vec<Item>,
    /// Whether the client asked for the locks in its own order, instead of in sorted order.
    #[serde(default)]
    pub is_order_given: bool,
    /// Where the result is stored, if the client sent an idempotency key.
    pub key: Option<IdempotencyRecord>,
    /// The load test that the order belongs to, if its client named one.
    pub run_id: Option<RunId>,
    /// The strategy under which to sell.
    pub strategy: StrategyId,
    /// How the purchase misuses its lock, if it does.
    pub mistake: Option<Mistake>,
    /// Where the stock is, if not in the strategy's own store. Then nothing but the lock guards it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub store_override: Option<Store>,
    /// How long the work between read and write takes, at least.
    pub delay: Duration,
    /// How long a lease lasts without renewal.
    pub ttl: Duration,
    /// Maximum extensions per lease, under a strategy that extends leases on request.
    pub extensions: u32,
    /// The wait timeout and retry policy for a lock that another client holds.
    pub patience: RetryOptions,
    /// Faults that are to happen during this purchase.
    #[serde(skip)]
    pub faults: Faults,
    /// When the request arrived, if that was before the shop got it. Its duration counts from then.
    #[serde(skip)]
    pub arrived: Option<Instant>,
}

impl Order {
    /// An order for one unit of a product, with the defaults of an HTTP request: 1 ms of work, a
    /// TTL of 5 s, and no retries.
    #[must_use]
    pub fn of(strategy: StrategyId, product: Product) -> Self {
        Self {
            id: OwnerToken::random(),
            items: vec![Item { product, quantity: 1 }],
            is_order_given: false,
            key: None,
            run_id: None,
            strategy,
            mistake: None,
            store_override: None,
            delay: Duration::from_millis(1),
            ttl: Duration::from_secs(5),
            extensions: 0,
            patience: RetryOptions::default(),
            faults: Faults::default(),
            arrived: None,
        }
    }

    /// The store that the units are sold from.
    #[must_use]
    pub fn store(&self) -> Store {
        self.store_override.unwrap_or(self.strategy.definition().store)
    }

    /// What the order wants of the lock of each item.
    #[must_use]
    pub fn lease_options(&self) -> LeaseOptions {
        LeaseOptions { ttl: self.ttl, extensions: self.extensions, faults: self.faults.clone() }
    }

    /// Whether the order must not share a lease with other orders: its leases are to be extended,
    /// or a fault or a mistake may damage them.
    #[must_use]
    pub fn needs_own_leases(&self) -> bool {
        self.extensions > 0 || self.misbehaves()
    }

    /// Whether the order has a fault or a mistake.
    pub(crate) fn misbehaves(&self) -> bool {
        !self.faults.is_empty() || self.mistake.is_some()
    }

    /// The strategy and the items as text, in lock order. A retry with the same idempotency key
    /// must have the same fingerprint.
    pub(crate) fn fingerprint(&self) -> String {
        let item = |item: &Item| format!("{} {}", item.quantity, item.product);
        let items: Vec<String> = self.items.iter().map(item).collect();
        format!("{}: {}", self.strategy.name(), items.join(", "))
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use locklab_locks::fault::FaultMetrics;

    use super::*;
    use crate::metrics::exporter::Exporter;

    #[test]
    fn orders_with_faults_mistakes_or_extensions_do_not_share_leases() {
        let order = Order::of(StrategyId::Safe, Product::default());
        assert!(!order.needs_own_leases());
        let metrics = Arc::new(FaultMetrics::new(Exporter::default().registry()));
        let faults = Faults::new(vec!["crash@work".parse().unwrap()], metrics);
        assert!(Order { faults, ..order.clone() }.needs_own_leases());
        assert!(Order { mistake: Some(Mistake::FailOpen), ..order.clone() }.needs_own_leases());
        assert!(Order { extensions: 1, ..order }.needs_own_leases());
    }
}
