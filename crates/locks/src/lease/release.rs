//! The release task: releases orphaned claims in the background.
//!
//! A claim whose acquire got no reply, or whose future was dropped, may still hold the lock. This
//! task releases it by its owner token, and retries with exponential backoff until the backend
//! replies or the TTL expires.

use std::{mem, sync::Arc};

use enum_map::Enum;
use parking_lot::Mutex;
use strum::IntoStaticStr;
use tokio::{
    runtime::Handle,
    sync::{
        Semaphore,
        mpsc::{self, error::TrySendError},
    },
    time::{self, Duration, Instant},
};
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use super::claims::{Claims, Registered};
use crate::lock::{Claim, Lock, ReleaseOutcome};

/// The capacity of the queue, and the limit of claims in progress. Further claims are left to
/// expire.
const CLAIMS_MAX: usize = 8_192;
/// The limit of concurrent commands, which prevents a burst after an outage.
const IN_FLIGHT_MAX: usize = 64;
/// How often the answer "you are not the holder" is checked again; see
/// [`Orphan::may_be_in_flight`].
const CHECKS_MAX: u32 = 6;
/// The initial backoff. It doubles after each attempt, up to [`BACKOFF_MAX`].
const BACKOFF_MIN: Duration = Duration::from_millis(50);
const BACKOFF_MAX: Duration = Duration::from_secs(2);
/// The minimum interval between warnings about claims left to expire. An outage can cause thousands
/// per second.
const WARN_INTERVAL: Duration = Duration::from_secs(10);

/// Why a claim was orphaned.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
#[doc(hidden)]
pub enum OrphanCause {
    /// The reply to the claim's acquire or release was lost.
    Unknown,
    /// The future or the lease was dropped.
    Dropped,
    /// The backend failed while the lease was held, and the caller did not wait for it again.
    BackendDown,
    /// The reply to a write under the lease was lost: the write may still land.
    WriteUnknown,
    /// An injected fault simulated a process crash. Such claims are counted, but never released.
    Crash,
}

/// A claim that its caller did not release.
#[doc(hidden)]
pub struct Orphan {
    /// The claim to release.
    pub claim: Claim,
    /// The lock under which the claim was made.
    pub lock: Arc<dyn Lock>,
    /// Why the caller did not end the claim itself.
    pub cause: OrphanCause,
    /// Keeps the claim in the registry of this process until it ends.
    pub registered: Option<Registered>,
}

/// Sends claims to the release task. Cheap to clone.
#[derive(Clone)]
pub struct ReleaseQueue {
    sender: mpsc::Sender<Orphan>,
    claims: Claims,
    dropped: Arc<Mutex<DroppedReleases>>,
}

/// Rate-limits the warning about claims left to expire.
#[derive(Default)]
struct DroppedReleases {
    /// Claims not logged yet.
    unlogged: u64,
    /// When the last warning was logged.
    logged_at: Option<Instant>,
}

impl DroppedReleases {
    /// Counts a claim. Returns the number to log, if a warning is due.
    fn count(&mut self) -> Option<u64> {
        let now = Instant::now();
        self.unlogged += 1;
        if self.logged_at.is_some_and(|logged_at| now - logged_at < WARN_INTERVAL) {
            return None;
        }
        self.logged_at = Some(now);
        Some(mem::take(&mut self.unlogged))
    }
}

impl ReleaseQueue {
    /// The claims of this process that have not ended.
    #[doc(hidden)]
    #[must_use]
    pub fn claims(&self) -> &Claims {
        &self.claims
    }

    /// Queues a claim for the release task. Never blocks, so `Drop` can call it. If the queue is
    /// full, the claim is left to expire, unless its lock outlives its TTL: then a spawned task
    /// waits for capacity.
    #[doc(hidden)]
    pub fn push(&self, orphan: Orphan) {
        let Err(error) = self.sender.try_send(orphan) else { return };
        match (error, Handle::try_current()) {
            (TrySendError::Full(orphan), Ok(runtime)) if orphan.lock.outlives_ttl() => {
                let sender = self.sender.clone();
                runtime.spawn(async move { sender.send(orphan).await.ok() });
            }
            (error, _) => {
                let Some(claims) = self.dropped.lock().count() else { return };
                let why = error.to_string();
                let last = error.into_inner().claim.name;
                tracing::warn!(claims, %last, why, "release failed; locks will expire by TTL");
            }
        }
    }
}

/// The release task, which does nothing until [`Self::run`] is spawned.
pub struct ReleaseTask(mpsc::Receiver<Orphan>);

/// Creates the release task and its queue.
#[must_use]
pub fn channel() -> (ReleaseQueue, ReleaseTask) {
    let (sender, receiver) = mpsc::channel(CLAIMS_MAX);
    let (claims, dropped) = Default::default();
    (ReleaseQueue { sender, claims, dropped }, ReleaseTask(receiver))
}

impl ReleaseTask {
    /// Releases claims until `closing` is cancelled. Then makes a final attempt for each remaining
    /// claim, and returns.
    ///
    /// # Cancellation
    /// Dropping the future leaves the claims that are still in the queue to expire.
    pub async fn run(mut self, closing: CancellationToken) {
        let tracker = TaskTracker::new();
        let sending = Arc::new(Semaphore::new(IN_FLIGHT_MAX));
        let in_flight = Arc::new(Semaphore::new(CLAIMS_MAX));
        loop {
            let orphan = match closing.run_until_cancelled(self.0.recv()).await {
                Some(orphan) => orphan,
                None => {
                    self.0.close();
                    self.0.recv().await
                }
            };
            let Some(orphan) = orphan else { break };
            let Ok(permit) = Arc::clone(&in_flight).acquire_owned().await else { break };
            let sending = Arc::clone(&sending);
            let closing = closing.clone();
            tracker.spawn(async move {
                orphan.end(&sending, &closing).await;
                drop(permit);
            });
        }
        tracker.close();
        tracker.wait().await;
    }
}

impl Orphan {
    /// Retries until the backend gives a final reply or the TTL expires. A lock that outlives its
    /// TTL is retried until the backend replies.
    async fn end(&self, sending: &Semaphore, closing: &CancellationToken) {
        if self.cause == OrphanCause::WriteUnknown {
            // The write may still land, and must not land while the next holder works. So the lease
            // has to last for its full TTL. If this process ends before that, the lock service
            // expires the lease.
            let ttl = time::sleep(self.claim.ttl);
            if closing.run_until_cancelled(ttl).await.is_none() {
                return;
            }
        }
        let expires_at = Instant::now() + self.claim.ttl;
        let mut backoff = BACKOFF_MIN;
        let mut checks = 0;
        loop {
            let permit = sending.acquire().await;
            let result = self.lock.undo(&self.claim).await;
            drop(permit);
            match result {
                Ok(ReleaseOutcome::Expired | ReleaseOutcome::Stolen) if self.may_be_in_flight() => {
                    checks += 1;
                }
                Ok(_) => return,
                Err(error) => tracing::debug!(name = %self.claim.name, %error, "release"),
            }
            let is_expired = !self.lock.outlives_ttl() && Instant::now() + backoff >= expires_at;
            if checks > CHECKS_MAX || is_expired {
                return;
            }
            if closing.run_until_cancelled(time::sleep(backoff)).await.is_none() {
                // A final attempt before shutdown. If it fails, the lease has to expire.
                let _permit = sending.acquire().await;
                self.lock.undo(&self.claim).await.ok();
                return;
            }
            backoff = (backoff * 2).min(BACKOFF_MAX);
        }
    }

    /// Whether "not the holder" may be premature: the acquire may still be in flight on a lost
    /// connection, and succeed once the current holder is gone.
    fn may_be_in_flight(&self) -> bool {
        matches!(self.cause, OrphanCause::Unknown | OrphanCause::Dropped)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn rate_limited_warning_counts_all_claims() {
        let mut dropped = DroppedReleases::default();
        assert_eq!(dropped.count(), Some(1));
        assert!((0..1_000).all(|_| dropped.count().is_none()));
        time::advance(WARN_INTERVAL).await;
        assert_eq!(dropped.count(), Some(1_001));
        assert_eq!(dropped.count(), None);
    }
}
