//! Orders (purchase requests), and the receipts that report their outcome.
#![expect(clippy::disallowed_fields, reason = "the derives read every field")]

pub mod lease_owners;
#[warn(clippy::disallowed_fields)]
pub mod log;
pub mod receipt;
#[warn(clippy::disallowed_fields)]
pub mod span;

use std::{borrow::Cow, ops::Deref};

use serde::{Deserialize, Serialize};
use tokio::time::Duration;

use crate::{
    product::{Item, Product},
    run_id::RunId,
    stock::idempotency::IdempotencyRecord,
    strategy::{StrategyId, server::Store},
    strategy_key::StrategyKey,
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
    /// Where the result is stored, if the client sent an idempotency key.
    pub key: Option<IdempotencyRecord>,
    /// The load test that the order belongs to, if its client named one.
    pub run_id: Option<RunId>,
    /// The strategy under which to sell.
    pub strategy: StrategyId,
    /// Where the stock is, if not in the strategy's own store. Then nothing but the lock guards it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elsewhere: Option<Store>,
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
}

impl Order {
    /// An order for one unit of a product, with the defaults of an HTTP request: 1 ms of work, a
    /// TTL of 5 s, and no retries.
    #[must_use]
    pub fn of(strategy: StrategyId, product: Product) -> Self {
        Self {
            id: OwnerToken::random(),
            items: vec![Item { product, quantity: 1 }],
            key: None,
            run_id: None,
            strategy,
            elsewhere: None,
            delay: Duration::from_millis(1),
            ttl: Duration::from_secs(5),
            extensions: 0,
            patience: RetryOptions::default(),
            faults: Faults::default(),
        }
    }

    /// The store that the units are sold from.
    #[must_use]
    pub fn store(&self) -> Store {
        self.elsewhere.unwrap_or(self.stand_in().row().store)
    }

    /// The key of [`Self::strategy`], for released functions that get no other.
    pub(crate) fn stand_in(&self) -> StrategyKey {
        self.strategy.into()
    }

    /// What the order wants of the lock of each item.
    #[must_use]
    pub fn lease_options(&self) -> LeaseOptions {
        LeaseOptions { ttl: self.ttl, extensions: self.extensions, faults: self.faults.clone() }
    }

    /// Whether the order must not share a lease with other orders: its leases are to be extended,
    /// or faults may damage them.
    #[must_use]
    pub fn needs_own_leases(&self) -> bool {
        self.extensions > 0 || !self.faults.is_empty()
    }
}

/// An order as the shop executes it. A new purchase option is a field here, because a new field of
/// [`Order`] would break users' code. Internal to Locklab.
#[doc(hidden)]
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct ExtendedOrder<'a> {
    pub base: Cow<'a, Order>,
    /// It hides [`Order::strategy`], which cannot name an added strategy.
    pub strategy: StrategyKey,
}

impl<'a> ExtendedOrder<'a> {
    /// An order with the default of each option.
    #[must_use]
    pub fn new(strategy: StrategyKey, base: Cow<'a, Order>) -> Self {
        Self { base, strategy }
    }

    #[must_use]
    pub fn borrowed(strategy: StrategyKey, base: &'a Order) -> Self {
        Self::new(strategy, Cow::Borrowed(base))
    }

    /// The strategy and the items as text, in lock order. A retry with the same idempotency key
    /// must have the same fingerprint.
    pub(crate) fn fingerprint(&self) -> String {
        let item = |item: &Item| format!("{} {}", item.quantity, item.product);
        let items: Vec<String> = self.items.iter().map(item).collect();
        format!("{}: {}", self.strategy.row().name, items.join(", "))
    }
}

/// For the released functions, which get only an order.
impl<'a> From<&'a Order> for ExtendedOrder<'a> {
    fn from(base: &'a Order) -> Self {
        Self::borrowed(base.stand_in(), base)
    }
}

impl Deref for ExtendedOrder<'_> {
    type Target = Order;

    fn deref(&self) -> &Order {
        &self.base
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use locklab_locks::fault::FaultMetrics;

    use super::*;
    use crate::metrics::exporter::Exporter;

    #[test]
    fn orders_with_faults_or_extensions_do_not_share_leases() {
        let order = Order::of(StrategyId::Safe, Product::default());
        assert!(!order.needs_own_leases());
        let metrics = Arc::new(FaultMetrics::new(Exporter::default().registry()));
        let faults = Faults::new(vec!["crash@work".parse().unwrap()], metrics);
        assert!(Order { faults, ..order.clone() }.needs_own_leases());
        assert!(Order { extensions: 1, ..order }.needs_own_leases());
    }
}
