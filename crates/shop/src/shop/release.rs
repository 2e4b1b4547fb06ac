//! Lease release for an order: it releases each lease, or hands it over to the next waiter.

use std::{pin::pin, sync::Arc};

use tokio::time::{self, Duration, Instant};
use tracing::Instrument;

use super::{
    fifo::{HAND_OVERS_MAX, TransferableLease},
    locked_purchase::{ItemLock, LockedPurchase},
};
use crate::{
    history::{
        EventKind,
        lease::{HANDED_OVER, UNKNOWN},
    },
    order::{receipt::Receipt, span},
    outcome::{Outcome, Violation},
    product::Product,
    stock::ledger::Generation,
};
use locklab_locks::{lease::release::OrphanCause, lock::ReleaseOutcome, wait::Waitable};

/// The longest time that a lock is left free for a request on another instance.
const YIELD_MAX: Duration = Duration::from_millis(100);
/// How often to poll whether the lock has been acquired.
const YIELD_STEP: Duration = Duration::from_millis(2);

impl LockedPurchase<'_> {
    /// Ends all leases in reverse order: hands each over to the next waiter, or releases it.
    pub async fn release_all(&mut self, held: Vec<ItemLock>) {
        let has_crashed = self.receipt.has_crashed();
        for (item, ItemLock { leased, turn, owner_guard }) in held.into_iter().enumerate().rev() {
            let is_expired = leased.lease.is_past_deadline();
            self.receipt.renewals += leased.lease.renewals();
            let strategy = self.strategy;
            let product = &self.order.items[item].product;
            if has_crashed {
                leased.lease.crash();
                continue;
            }
            if self.receipt.outcome == Outcome::Unavailable {
                // The backend has just failed, so the request leaves the lease to the release task.
                let mut lease = leased.lease;
                let since_ns = self.recorder.now();
                lease.release_in_background(OrphanCause::BackendDown);
                let how = UNKNOWN.to_owned();
                self.recorder.note(item, EventKind::Released { since_ns, until_ns: None, how });
                continue;
            }
            if is_expired {
                self.violate(Violation::Release);
            }
            if !leased.lease.excludes_nobody() {
                self.shop.metrics.presence.free_under(strategy, product);
            }
            let may_hand_over = turn.is_some()
                && self.may_hand_over()
                && self.is_current_generation(item, &leased).await
                && !owner_guard.was_forced();
            let ttl = leased.lease.fixed_deadline().map(|_| leased.lease.ttl());
            let now = Instant::now();
            let since = owner_guard.since;
            let age = now - leased.granted;
            let since_ns = self.recorder.ns(now);
            let until_ns = leased.lease.deadline().map(|deadline| self.recorder.ns(deadline));
            let (leased, turn) = match turn {
                Some(turn) if may_hand_over => match turn.hand_over(leased) {
                    Ok(()) => {
                        owner_guard.end();
                        self.metrics.hand_overs.increment(1);
                        self.metrics.hold.record(since.elapsed());
                        let how = HANDED_OVER.to_owned();
                        self.recorder.note(item, EventKind::Released { since_ns, until_ns, how });
                        continue;
                    }
                    Err((turn, leased)) => (leased, Some(turn)),
                },
                turn => (leased, turn),
            };
            // If the lock service has a queue, other instances' waiters are ahead of our next
            // waiter anyway.
            let is_hand_over_limit =
                leased.hand_overs >= HAND_OVERS_MAX && !self.manager.lock().has_queue();
            let released = pin!(leased.lease.release());
            let release = released.instrument(span::release(product)).await;
            if release != ReleaseOutcome::Unknown {
                owner_guard.end();
            }
            if let Some(turn) = turn {
                // The turn is passed on only after the release: before, the next waiter would find
                // the lock taken.
                let lock = Arc::clone(self.manager.lock());
                let product = product.clone();
                tokio::spawn(async move {
                    if is_hand_over_limit {
                        yield_to_others(&*lock, &product).await;
                    }
                    drop(turn);
                });
            }
            self.metrics.releases[release].increment(1);
            self.metrics.hold.record(since.elapsed());
            if let Some(ttl) = ttl {
                self.metrics.hold_ttl_ratio.record(age.as_secs_f64() / ttl.as_secs_f64());
            }
            let how = <&str>::from(release).to_owned();
            self.recorder.note(item, EventKind::Released { since_ns, until_ns, how });
        }
    }

    /// Whether the next waiter can use the leases as if they were new: every command under them was
    /// answered, and none has expired or belongs to another order.
    fn may_hand_over(&self) -> bool {
        let Receipt { outcome, repeated, violation, degraded, .. } = &*self.receipt;
        let is_clean = matches!(outcome, Outcome::Sold | Outcome::SoldOut) && !repeated;
        let is_lease_intact = violation.is_none() && degraded.is_none();
        is_clean && is_lease_intact && !self.order.needs_own_leases() && !self.shares_session()
    }

    /// Whether the product was not reset since the lease was requested. Otherwise the next waiter,
    /// which may have come after the reset, could sell nothing under it. A sale has just shown
    /// this. Where no unit was left, the store is not queried: the whole queue would wait for the
    /// replies.
    async fn is_current_generation(&self, item: usize, leased: &TransferableLease) -> bool {
        let is_same = |now: Option<Generation>| now.as_ref() == Some(&leased.generation);
        self.receipt.outcome == Outcome::Sold
            || self.receipt.lines[item].stock_before <= Some(0)
            || self.stock.generation(&self.order.items[item].product).await.is_ok_and(is_same)
    }
}

/// If requests on other instances wait for the lock, leaves it free until one of them has it, for
/// [`YIELD_MAX`] at most. Otherwise the next request on this instance would take the lock before
/// the others learn that it is free.
async fn yield_to_others(lock: &dyn Waitable, product: &Product) {
    let deadline = Instant::now() + YIELD_MAX;
    let mut has_waiters = lock.waiters(product).await.is_ok_and(|waiters| waiters > 0);
    while has_waiters && Instant::now() < deadline {
        time::sleep(YIELD_STEP).await;
        // Resolves when the lock is held, or the lock service cannot tell.
        has_waiters =
            lock.time_left(product).await.is_ok_and(|remaining| remaining == Some(Duration::ZERO));
    }
}

#[cfg(test)]
mod tests;
