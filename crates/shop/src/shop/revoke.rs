//! Revokes an order's lease. As with TTL expiry, the holder is not notified, so the next client may
//! acquire the lock while the holder is still working.

use futures_util::future::BoxFuture;
use tokio::time::Duration;

use super::{Shop, factory::StrategyImpl};
use crate::{
    history::{EventKind, lease::FORCED},
    product::Product,
};
use locklab_locks::{
    error::BackendError,
    fault::Faults,
    lock::{Claim, ReleaseOutcome},
};

impl Shop {
    /// Revokes a lease that an order of this server holds or has abandoned, and records the
    /// revocation. Returns how the lease ended, or `None` if this server knows of no such lease.
    ///
    /// # Errors
    /// The lock service did not say whether it ended the lease.
    pub fn end_by_force<'a>(
        &'a self,
        product: &'a Product,
        order_id: &'a str,
    ) -> BoxFuture<'a, Result<Option<ReleaseOutcome>, BackendError>> {
        Box::pin(async move {
            let mut owners = self.recorder.lease_owners().list().into_iter();
            let found = owners.find_map(|owner| {
                let id = owner.order_id.clone().filter(|id| id.as_str() == order_id)?;
                (owner.product == *product).then_some((owner.strategy, id, owner))
            });
            let Some((strategy, order_id, owner)) = found else { return Ok(None) };
            let StrategyImpl::Lock(manager) = &self.strategies[strategy] else {
                return Ok(None);
            };
            // A lease that was left behind may be long gone, and a custom lock may release the
            // next holder's.
            if let Some(holders) = manager.lock().holders().filter(|_| owner.is_left) {
                let holder = holders.held(std::slice::from_ref(product)).await?.pop().flatten();
                if holder.is_none_or(|it| Some(it.owner) != holders.owner(&owner.token)) {
                    return Ok(None);
                }
            }
            // Before it ends: otherwise, its holder could still hand it over.
            self.recorder.lease_owners().force(&owner.token);
            let claim = Claim {
                name: product.clone(),
                token: owner.token,
                // A release uses only the name and the token.
                ttl: Duration::ZERO,
                extensions: 0,
                faults: Faults::default(),
            };
            let mut recorder = self.recorder.attach(strategy, &order_id, None, [product]);
            let since_ns = recorder.now();
            let release = manager.lock().release_checked(&claim).await?;
            if release == ReleaseOutcome::Released {
                let how = FORCED.to_owned();
                recorder.note(0, EventKind::Released { since_ns, until_ns: None, how });
                self.metrics.ended_by_force.increment(1);
                self.stuck_locks.changed.notify_one();
                let order_id = order_id.as_str();
                let lock = strategy.name();
                tracing::warn!(%product, order_id, lock, "lease revoked");
            }
            Ok(Some(release))
        })
    }
}
