//! Tags claims, so that a reset can tell them from those of other programs and other shops.
//!
//! Shops can share a lock service but no stock. An address cannot identify a shop: one Redis has
//! several, and two may have the same. So claims at such a service are tagged with the shop's
//! random id, which is stored with its stock.

use crate::strategy::{StrategyId, server::Backend};
use locklab_locks::lease::manager::LockManager;

/// `manager` with the tag that needs no shop id. The key prefix separates the shops of one Redis,
/// and an SQL server adds the database or schema that holds the stock.
pub(crate) fn tagged(manager: LockManager) -> LockManager {
    manager.scoped("")
}

/// Whether the lock service of a strategy is separate from its store.
pub(super) fn needs_shop_id(strategy: StrategyId) -> bool {
    matches!(strategy.definition().backend, Backend::Redlock | Backend::Etcd | Backend::ZooKeeper)
}

/// `manager` scoped to `shop_id`, if the strategy needs that. Boxed to keep futures small.
pub(super) fn scoped(
    manager: &LockManager,
    strategy: StrategyId,
    shop_id: &str,
) -> Option<Box<LockManager>> {
    needs_shop_id(strategy).then(|| Box::new(manager.clone().scoped(shop_id)))
}
