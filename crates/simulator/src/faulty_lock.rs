//! A lock wrapper that injects process pauses and implementation bugs.

use std::sync::{
    Arc,
    atomic::{AtomicBool, Ordering::Relaxed},
};

use async_trait::async_trait;
use locklab_locks::{
    clients::subscription::Subscription,
    error::BackendError,
    lock::{Attempt, Claim, Grant, Lock, ReleaseOutcome, WaitLimit},
    name::Name,
    wait::Waitable,
};
use parking_lot::Mutex;
use tokio::time::{self, Duration, Instant};

use crate::{fake_redis::resp::Reply, network::Network};

/// An injected bug in a lock implementation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LockBug {
    /// The deadline is measured from the reply instead of from before the request.
    CountsFromAnswer,
    /// An unanswered renewal counts as successful.
    TrustsSilence,
    /// A minority of nodes is enough to hold the lock.
    MinorityHolds,
    /// A claim that may hold the lock is never released.
    LeavesClaims,
    /// Waiters are not notified of a release.
    HearsNothing,
}

/// The pause state of a process.
#[derive(Default)]
pub struct Condition {
    /// When its pause ends. It renews nothing until then.
    paused_until: Mutex<Option<Instant>>,
    /// Whether it has relied on a lease for longer than the server keeps the lock.
    pub overstays: AtomicBool,
}

impl Condition {
    /// Pauses the process for `length`.
    pub fn pause_process(&self, length: Duration) {
        *self.paused_until.lock() = Some(Instant::now() + length);
    }

    /// Waits until the process resumes.
    async fn wait_for_resume(&self) {
        let until = *self.paused_until.lock();
        time::sleep_until(until.unwrap_or_else(Instant::now)).await;
    }
}

/// A lock wrapper that applies process pauses and an optional injected bug.
pub struct FaultyLock {
    /// The wrapped lock.
    pub lock: Arc<dyn Lock>,
    /// The injected bug, if any.
    pub blunder: Option<LockBug>,
    /// The pause state of the process. Nothing is renewed during a pause.
    pub condition: Arc<Condition>,
    /// The network of the lock's servers.
    pub network: Network,
}

impl FaultyLock {
    fn has_bug(&self, bug: LockBug) -> bool {
        self.blunder == Some(bug)
    }

    /// The deadline that the holder relies on. Records if the lock expires earlier on the server.
    fn deadline(&self, claim: &Claim, deadline: Instant, is_new: bool) -> Instant {
        let now = Instant::now();
        let key = format!("lock:{}", claim.name);
        let deadline =
            if self.has_bug(LockBug::CountsFromAnswer) { now + claim.ttl } else { deadline };
        let left = (0..).map_while(|number| {
            self.network.with(number, |server| match server.data().left_ms(&key) {
                Reply::Number(left) if server.text(&key)? == claim.token.as_str() => Some(left),
                _ => None,
            })
        });
        let left: Vec<Option<i64>> = left.collect();
        // Of several servers, the first has the stock, and a majority of the others the lock.
        let needed = (left.len() - 1) / 2;
        let mut left: Vec<i64> = left.into_iter().flatten().collect();
        left.sort_by(|one, other| other.cmp(one));
        // During a renewal, the holder may release the lock, so some nodes may no longer have it.
        if let Some(left) = left.get(needed).filter(|_| is_new || needed == 0) {
            // Allow for bounded clock drift.
            let server_ttl = Duration::from_millis(left.unsigned_abs()) + claim.ttl / 100;
            self.condition.overstays.fetch_or(deadline > now + server_ttl, Relaxed);
        }
        deadline
    }
}

#[async_trait]
impl Lock for FaultyLock {
    fn lease_ttl(&self, ttl: Duration) -> Duration {
        self.lock.lease_ttl(ttl)
    }

    fn outlives_ttl(&self) -> bool {
        self.lock.outlives_ttl()
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        Ok(match self.lock.attempt(claim).await? {
            Attempt::Granted(grant) => {
                let deadline = grant.deadline.map(|it| self.deadline(claim, it, true));
                Attempt::Granted(Grant { deadline, ..grant })
            }
            Attempt::Outvoted { votes, .. }
                if votes.granted > 0 && self.has_bug(LockBug::MinorityHolds) =>
            {
                Attempt::Granted(Grant::until(Instant::now() + claim.ttl))
            }
            attempt => attempt,
        })
    }

    async fn queue(&self, claim: &Claim, _: WaitLimit<'_>) -> Result<Attempt, BackendError> {
        self.attempt(claim).await
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        self.condition.wait_for_resume().await;
        match self.lock.renew(claim).await {
            Err(_) if self.has_bug(LockBug::TrustsSilence) => Ok(Some(Instant::now() + claim.ttl)),
            renewed => Ok(renewed?.map(|it| self.deadline(claim, it, false))),
        }
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.release(claim).await
    }

    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        if self.has_bug(LockBug::LeavesClaims) {
            return Ok(ReleaseOutcome::Released);
        }
        self.lock.undo(claim).await
    }

    fn crash(&self, claim: &Claim) {
        self.lock.crash(claim);
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        self.lock.clear(name).await
    }
}

#[async_trait]
impl Waitable for FaultyLock {
    async fn subscribe(&self, name: &Name) -> Result<Option<Subscription>, BackendError> {
        let subscription = self.lock.subscribe(name).await?;
        if self.has_bug(LockBug::HearsNothing) {
            return Ok(Some(Subscription::new(Arc::default(), subscription)));
        }
        Ok(subscription)
    }

    async fn waiters(&self, name: &Name) -> Result<u64, BackendError> {
        self.lock.waiters(name).await
    }

    async fn time_left(&self, name: &Name) -> Result<Option<Duration>, BackendError> {
        self.lock.time_left(name).await
    }
}
