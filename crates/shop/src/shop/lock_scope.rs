//! Tags claims, so that a reset can tell them from those of other programs and other shops.
//!
//! Shops can share a lock service but no stock. An address cannot identify a shop: one Redis has
//! several, and two may have the same. So claims at such a service are tagged with the product's
//! lineage, a random id that is stored with its stock.

use crate::{
    product::Product,
    stock::{ledger::Generation, redis::ledger_key},
    strategy::{StrategyId, server::Backend},
};
use locklab_locks::{
    clients::{metrics::Op, redis::RedisClient},
    error::BackendError,
    lease::manager::LockManager,
};

/// `manager` with the tag that needs no lineage. The key prefix separates the shops of one Redis,
/// and an SQL server adds the database or schema that holds the stock.
pub(crate) fn tagged(manager: LockManager) -> LockManager {
    manager.scoped("")
}

/// Whether the lock service of a strategy is separate from its store.
pub(super) fn needs_lineage(strategy: StrategyId) -> bool {
    matches!(strategy.definition().backend, Backend::Redlock | Backend::Etcd | Backend::ZooKeeper)
}

/// `manager` scoped to `lineage`, if the strategy needs that. Boxed to keep futures small.
pub(super) fn scoped(
    manager: &LockManager,
    strategy: StrategyId,
    lineage: &str,
) -> Option<Box<LockManager>> {
    needs_lineage(strategy).then(|| Box::new(manager.clone().scoped(lineage)))
}

/// The lineage of a product, even while it is closed. Empty if Redis does not have the product.
pub(super) async fn lineage(
    redis: &RedisClient,
    product: &Product,
) -> Result<String, BackendError> {
    let mut hmget = redis::cmd("HMGET");
    hmget.arg(ledger_key(redis, product)).arg("generation").arg("closed");
    let (open, closed): (Option<String>, Option<String>) = redis.command(Op::Reset, &hmget).await?;
    let last = open.filter(|open| !open.is_empty()).or(closed).unwrap_or_default();
    Ok(Generation(last).lineage().to_owned())
}
