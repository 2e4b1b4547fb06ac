//! The in-process FIFO queue of waiters (`retry=fifo`), and lease hand-over from one to the next.

use tokio::time::{Duration, Instant};

use crate::{product::Product, stock::ledger::Generation, strategy::StrategyId};
use locklab_locks::{
    lease::{Lease, renewal::HOLD_TTLS_MAX},
    wait::fifo::{FifoPermit, FifoQueues},
};

/// Maximum handovers per lease. Then the lock is released, so that other instances get a turn.
pub const HAND_OVERS_MAX: u32 = 16;

/// The FIFO queues of this server, one for each strategy and product.
pub type BuyerLines = FifoQueues<(StrategyId, Product), Wants, TransferableLease>;
/// The permit of the waiter at the head of the queue.
pub type BuyerTurn = FifoPermit<(StrategyId, Product), Wants, TransferableLease>;

/// What the next waiter needs of a lease.
pub struct Wants {
    /// The TTL that the lock would grant this request.
    pub ttl: Duration,
    /// How long its work takes.
    pub delay: Duration,
    /// Whether this request cannot take over the lease of another one.
    pub needs_own: bool,
}

/// A lease that can be handed over to the next waiter.
pub struct TransferableLease {
    /// The product's generation before the lease was requested.
    pub generation: Generation,
    /// The lease that is handed over. It stays in its box, because every future that it passes
    /// through has room for it, and copies it.
    pub lease: Box<Lease>,
    /// When the lock service granted the lease to its first holder.
    pub granted: Instant,
    /// How often the lease was handed over so far.
    pub hand_overs: u32,
}

/// Creates empty queues.
#[must_use]
pub fn lines() -> BuyerLines {
    FifoQueues::new(suits)
}

/// Whether the next waiter can take over a lease: it is not lost, and enough of its time is left
/// for the waiter's work and half of its TTL.
fn suits(leased: &TransferableLease, wants: &Wants) -> bool {
    let TransferableLease { lease, granted, hand_overs, .. } = leased;
    // A lease that is not renewed must last for the work as well. A renewed lease must instead be
    // far from the time after which it is no longer renewed.
    let work = lease.fixed_deadline().map_or(Duration::ZERO, |_| wants.delay);
    let enough = Instant::now() + work + wants.ttl / 2;
    let lasts = lease.deadline().is_none_or(|deadline| deadline >= enough);
    let is_young = granted.elapsed() + wants.delay < lease.ttl() * (HOLD_TTLS_MAX / 2);
    lasts
        && !lease.is_lost()
        && (is_young || lease.deadline().is_none())
        && !wants.needs_own
        && *hand_overs < HAND_OVERS_MAX
}

#[cfg(test)]
mod tests {
    use async_trait::async_trait;
    use locklab_locks::{
        error::BackendError,
        lease::{
            Acquired,
            manager::{LeaseOptions, LockManager},
            release,
        },
        lock::{Attempt, Claim, Grant, Lock, ReleaseOutcome},
        wait::{RetryOptions, Waitable},
    };
    use tokio::time;

    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    /// Grants every lease.
    #[derive(PartialEq)]
    enum Stub {
        /// For its TTL.
        Fixed,
        /// Renewed for as long as it is held.
        Renewed,
        /// Lost at the first renewal.
        Lost,
    }

    impl Waitable for Stub {}

    #[async_trait]
    impl Lock for Stub {
        async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
            let granted = Attempt::Granted(Grant::until(Instant::now() + claim.ttl));
            Ok(if *self == Self::Fixed { granted } else { granted.renewed() })
        }

        async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
            Ok((*self != Self::Lost).then(|| Instant::now() + claim.ttl))
        }

        async fn release(&self, _: &Claim) -> Result<ReleaseOutcome, BackendError> {
            Ok(ReleaseOutcome::Released)
        }

        async fn clear(&self, _: &Product) -> Result<(), BackendError> {
            Ok(())
        }
    }

    /// A lease of ten seconds, granted just now.
    async fn leased(lock: Stub, hand_overs: u32) -> TransferableLease {
        let (releases, _) = release::channel();
        let (manager, product) = (LockManager::without_metrics(lock, releases), Product::default());
        let (options, patience) = (LeaseOptions::with_ttl(10 * SECOND), RetryOptions::default());
        let acquired = manager.acquire(&product, &options, &patience).await;
        let Acquired::Lease(lease) = acquired.unwrap() else { panic!("it grants everything") };
        let generation = Generation("1".to_owned());
        TransferableLease { generation, lease, granted: Instant::now(), hand_overs }
    }

    const WANTS: Wants = Wants { ttl: Duration::from_secs(10), delay: SECOND, needs_own: false };

    #[tokio::test(start_paused = true)]
    async fn a_lease_is_handed_over_sixteen_times() {
        assert!(suits(&leased(Stub::Fixed, 15).await, &WANTS));
        assert!(!suits(&leased(Stub::Fixed, 16).await, &WANTS));
        assert!(!suits(&leased(Stub::Fixed, 0).await, &Wants { needs_own: true, ..WANTS }));
    }

    /// The next waiter could do nothing with it, and would have to queue again.
    #[tokio::test(start_paused = true)]
    async fn a_lost_lease_is_not_handed_over() {
        let lost = leased(Stub::Lost, 0).await;
        assert!(suits(&lost, &WANTS));
        time::sleep(4 * SECOND).await;
        assert!(!suits(&lost, &WANTS), "though its deadline is six seconds away");
    }

    #[tokio::test(start_paused = true)]
    async fn what_is_left_of_a_lease_must_last() {
        let (fixed, renewed) = (leased(Stub::Fixed, 0).await, leased(Stub::Renewed, 0).await);
        assert!(suits(&fixed, &Wants { delay: 5 * SECOND, ..WANTS }));
        assert!(!suits(&fixed, &Wants { delay: 6 * SECOND, ..WANTS }), "its work, and half a ttl");
        time::sleep(4 * SECOND).await;
        assert!(suits(&fixed, &WANTS));
        time::sleep(SECOND).await;
        assert!(!suits(&fixed, &WANTS));
        time::sleep(93 * SECOND).await;
        assert!(suits(&renewed, &WANTS), "half of the time for which it may be renewed");
        time::sleep(SECOND).await;
        assert!(!suits(&renewed, &WANTS));
    }
}
