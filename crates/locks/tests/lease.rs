//! Tests of lease expiry, renewal and background release, with stub locks and no server.

#![expect(clippy::panic, clippy::unwrap_used, reason = "these are tests")]

use std::{
    fmt::Debug,
    future,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering::Relaxed},
    },
};

use async_trait::async_trait;
use locklab_locks::{
    Locks,
    error::BackendError,
    fault::Faults,
    lease::{
        Acquired, Lease,
        manager::{LeaseOptions, LockManager},
        metrics::LeaseMetrics,
        release::{self, Orphan, OrphanCause},
        suspension::Suspension,
    },
    lock::{Attempt, Claim, Grant, Lock, ReleaseOutcome, Votes, mutex::ProcessMutex},
    name::Name,
    token::OwnerToken,
    wait::{RetryOptions, Waitable, fifo::FifoQueues},
};
use tokio::time::{self, Duration, Instant};
use tokio_util::sync::CancellationToken;

const TTL: Duration = Duration::from_secs(9);

/// Grants every claim for its TTL. Renewals and releases report that the lock is free.
#[derive(Default)]
struct Stub {
    is_renewed: bool,
    /// If set, never answers when it is asked to renew.
    hangs: bool,
    /// If set, cannot be asked to renew before this time, and renews from then on.
    recovers_at: Option<Instant>,
    /// How much of the ttl is over when a claim is granted.
    spent: Duration,
    /// If set, this machine is suspended for a ttl while a claim is answered.
    suspends: Option<Suspension>,
    /// If set, refuses every claim after a vote. The value says whether that vote is settled.
    is_settled: Option<bool>,
    /// If set, acquires get no reply, and the lock fails open.
    times_out: bool,
    /// If set, does not answer to releases. The value says whether a lock lasts until it is
    /// released, and not for its ttl.
    failing_release_outlives_ttl: Option<bool>,
    releases: AtomicUsize,
}

impl Waitable for Stub {}

#[async_trait]
impl Lock for Stub {
    fn is_dispensable(&self) -> bool {
        self.times_out
    }

    fn outlives_ttl(&self) -> bool {
        self.failing_release_outlives_ttl == Some(true)
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        if self.times_out {
            return Err(BackendError::Unknown { backend: "stub", cause: "no answer".into() });
        }
        if let Some(is_settled) = self.is_settled {
            let votes = Votes { granted: 1, refused: 1, failed: 1 };
            return Ok(Attempt::Outvoted { votes, is_split: false, is_settled });
        }
        let attempt = Attempt::Granted(Grant::until(Instant::now() + claim.ttl - self.spent));
        if let Some(machine) = &self.suspends {
            machine.suspend(TTL);
        }
        Ok(if self.is_renewed { attempt.renewed() } else { attempt })
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        if self.hangs {
            future::pending::<()>().await;
        }
        if let Some(recovers_at) = self.recovers_at {
            if Instant::now() < recovers_at {
                let cause = "it is away".into();
                return Err(BackendError::Unavailable { backend: "stub", cause });
            }
            return Ok(Some(Instant::now() + claim.ttl));
        }
        Ok(None)
    }

    async fn release(&self, _: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.releases.fetch_add(1, Relaxed);
        if self.failing_release_outlives_ttl.is_some() {
            return Err(BackendError::Unknown { backend: "stub", cause: "no answer".into() });
        }
        Ok(ReleaseOutcome::Expired)
    }

    async fn clear(&self, _: &Name) -> Result<(), BackendError> {
        Ok(())
    }
}

/// A program keeps these in types of its own, which derive `Debug`, and which its tasks share.
#[test]
fn public_types_are_debug_send_and_sync() {
    fn is_kept<T: Debug + Send + Sync>() {}
    is_kept::<(Locks, LockManager, Lease, FifoQueues<Name, (), Box<Lease>>)>();
}

/// A lease of this lock, which no other client wants.
async fn lease(lock: impl Lock + 'static) -> Lease {
    lease_on(&Suspension::default(), lock).await
}

/// A lease whose holder is on this machine.
async fn lease_on(machine: &Suspension, lock: impl Lock + 'static) -> Lease {
    let (releases, _) = release::channel();
    let manager = LockManager::without_metrics(lock, releases).suspended_by(machine.clone());
    let name = Name::default();
    match manager
        .acquire(&name, &LeaseOptions::with_ttl(TTL), &RetryOptions::default())
        .await
        .unwrap()
    {
        Acquired::Lease(lease) => *lease,
        lost => panic!("{lost:?}"),
    }
}

#[tokio::test(start_paused = true)]
async fn unrenewed_lease_expires_at_its_deadline() {
    let since = Instant::now();
    let lease = lease(Stub::default()).await;
    assert!(!lease.has_ended());
    lease.ended().await;
    assert_eq!(since.elapsed(), TTL);
    assert!(lease.has_ended() && !lease.is_lost());
    assert_eq!(lease.release().await, ReleaseOutcome::Expired);
}

/// The first renewal comes in time, also if most of the ttl is over when the lease is granted.
#[tokio::test(start_paused = true)]
async fn a_renewed_lease_ends_when_it_is_lost() {
    for spent in [Duration::ZERO, TTL * 2 / 3] {
        let since = Instant::now();
        let lease = lease(Stub { is_renewed: true, spent, ..Stub::default() }).await;
        assert!(!lease.has_ended());
        lease.ended().await;
        assert_eq!(since.elapsed(), (TTL - spent) / 3, "at its first renewal");
        assert!(lease.has_ended() && lease.is_lost());
    }
}

/// Even if a renewal hangs, the holder learns that the lease has ended before others can acquire.
#[tokio::test(start_paused = true)]
async fn hung_renewal_does_not_delay_expiry() {
    let since = Instant::now();
    let lease = lease(Stub { is_renewed: true, hangs: true, ..Stub::default() }).await;
    lease.ended().await;
    assert_eq!(since.elapsed(), TTL);
    assert!(lease.has_ended() && lease.is_lost());
}

/// The backend is down for the second and last renewal before the deadline, and recovers soon
/// after.
#[tokio::test(start_paused = true)]
async fn lease_survives_a_short_outage() {
    let recovers_at = Some(Instant::now() + TTL * 3 / 4);
    let lease = lease(Stub { is_renewed: true, recovers_at, ..Stub::default() }).await;
    time::sleep(TTL * 2).await;
    assert!(!lease.has_ended() && lease.renewals() > 0);
}

/// Backends count system suspend toward the TTL. Tokio's clock and timers do not, so they must
/// recheck.
#[tokio::test(start_paused = true)]
async fn a_lease_ends_while_its_machine_is_suspended() {
    for is_renewed in [false, true] {
        let machine = Suspension::simulated();
        let since = Instant::now();
        let lease = lease_on(&machine, Stub { is_renewed, ..Stub::default() }).await;
        let suspended = async {
            time::sleep(TTL / 100).await;
            assert!(!lease.has_ended());
            machine.suspend(TTL);
            assert!(lease.has_ended() && lease.is_lost() == is_renewed);
        };
        tokio::join!(lease.ended(), suspended);
        assert!(since.elapsed() < TTL / 3, "before the first renewal is due");
    }
}

/// The suspend used up part of the lease, so it is renewed immediately.
#[tokio::test(start_paused = true)]
async fn lease_is_renewed_on_resume_from_suspend() {
    let machine = Suspension::simulated();
    let recovers_at = Some(Instant::now());
    let lease = lease_on(&machine, Stub { is_renewed: true, recovers_at, ..Stub::default() }).await;
    time::sleep(TTL / 100).await;
    machine.suspend(TTL * 3 / 4);
    time::sleep(TTL * 2).await;
    assert!(!lease.has_ended() && lease.renewals() > 0);
}

#[tokio::test(start_paused = true)]
async fn a_grant_from_before_a_suspension_is_late() {
    let machine = Suspension::simulated();
    let (releases, _) = release::channel();
    let lock = Stub { suspends: Some(machine.clone()), ..Stub::default() };
    let manager = LockManager::without_metrics(lock, releases).suspended_by(machine);
    let options = LeaseOptions::with_ttl(TTL);
    let retry_options = RetryOptions::default();
    let acquired = manager.acquire(&Name::default(), &options, &retry_options).await.unwrap();
    assert!(matches!(acquired, Acquired::Late), "{acquired:?}");
}

#[tokio::test(start_paused = true)]
async fn work_stops_when_its_lease_ends() {
    let since = Instant::now();
    let lease = lease(Stub::default()).await;
    assert_eq!(lease.run_until_ended(future::ready(1)).await, Some(1));
    assert_eq!(lease.run_until_ended(future::pending::<()>()).await, None);
    assert_eq!(since.elapsed(), TTL);
    assert_eq!(lease.run_until_ended(future::ready(1)).await, None, "it is not begun any more");
}

#[tokio::test(start_paused = true)]
async fn lease_without_deadline_never_expires() {
    let lease = lease(ProcessMutex::default()).await;
    assert!(time::timeout(TTL * 1_000, lease.ended()).await.is_err());
    assert!(!lease.has_ended());
    assert_eq!(lease.release().await, ReleaseOutcome::Released);
}

/// Has the release task end a claim on this lock.
fn orphan(lock: &Arc<Stub>, cause: OrphanCause) -> Orphan {
    let claim = Claim {
        name: Name::default(),
        token: OwnerToken::random(),
        ttl: TTL,
        extensions: 0,
        faults: Faults::default(),
    };
    Orphan { claim, lock: Arc::clone(lock) as Arc<dyn Lock>, cause, registered: None }
}

/// Otherwise, a lock without a TTL would block all callers forever.
#[tokio::test(start_paused = true)]
async fn release_without_ttl_is_retried_until_acknowledged() {
    let (releases, task) = release::channel();
    tokio::spawn(task.run(Default::default()));
    for outlives_ttl in [false, true] {
        let lock =
            Arc::new(Stub { failing_release_outlives_ttl: Some(outlives_ttl), ..Stub::default() });
        releases.push(orphan(&lock, OrphanCause::BackendDown));
        time::sleep(TTL * 2).await;
        let attempts = lock.releases.load(Relaxed);
        time::sleep(TTL * 2).await;
        assert_eq!(lock.releases.load(Relaxed) > attempts, outlives_ttl, "{attempts} tries before");
    }
}

/// When the release queue is full, further claims are left to expire. A mutex has no TTL, and would
/// block all callers forever.
#[tokio::test(start_paused = true)]
async fn dropped_mutex_is_released_when_queue_is_full() {
    let (releases, task) = release::channel();
    let manager = LockManager::without_metrics(ProcessMutex::default(), releases.clone());
    let name = Name::default();
    let options = LeaseOptions::with_ttl(TTL);
    let retry_options = RetryOptions::default();
    let held = manager.acquire(&name, &options, &retry_options).await.unwrap();
    let lock = Arc::new(Stub::default());
    (0..10_000).for_each(|_| releases.push(orphan(&lock, OrphanCause::BackendDown)));
    drop(held);
    tokio::spawn(task.run(Default::default()));
    time::sleep(TTL).await;
    let next = manager.acquire(&name, &options, &retry_options).await.unwrap();
    assert!(matches!(next, Acquired::Lease(_)), "{next:?}");
}

/// A process that ends waits for the release task. So the task may not return before each claim has
/// had its last try.
#[tokio::test(start_paused = true)]
async fn the_release_task_returns_after_the_last_try() {
    let (releases, task) = release::channel();
    let lock = Arc::new(Stub { failing_release_outlives_ttl: Some(true), ..Stub::default() });
    releases.push(orphan(&lock, OrphanCause::BackendDown));
    let closing = CancellationToken::new();
    closing.cancel();
    task.run(closing).await;
    assert_eq!(lock.releases.load(Relaxed), 2, "the first try and the last one");
}

/// A cancelled acquire may arrive after it was undone, so the undo is repeated. A claim that was
/// granted cannot arrive late.
#[tokio::test(start_paused = true)]
async fn in_flight_claim_is_undone_repeatedly() {
    let (releases, task) = release::channel();
    tokio::spawn(task.run(Default::default()));
    for (cause, expected) in [
        (OrphanCause::Dropped, 7),
        (OrphanCause::Unknown, 7),
        (OrphanCause::BackendDown, 1),
        (OrphanCause::WriteUnknown, 1),
    ] {
        let lock = Arc::new(Stub::default());
        releases.push(orphan(&lock, cause));
        time::sleep(TTL / 2).await;
        let is_kept = cause == OrphanCause::WriteUnknown;
        assert_eq!(lock.releases.load(Relaxed) == 0, is_kept, "{cause:?}: a write may still land");
        time::sleep(TTL).await;
        assert_eq!(lock.releases.load(Relaxed), expected, "{cause:?}");
    }
}

/// A claim without a quorum may still get the vote of a node that did not reply, and block others.
#[tokio::test(start_paused = true)]
async fn claim_with_pending_votes_is_undone() {
    let (releases, task) = release::channel();
    tokio::spawn(task.run(Default::default()));
    for is_settled in [true, false] {
        let lock = Arc::new(Stub { is_settled: Some(is_settled), ..Stub::default() });
        let metrics = Arc::new(LeaseMetrics::noop());
        let manager =
            LockManager::new(Arc::clone(&lock) as Arc<dyn Lock>, releases.clone(), metrics);
        let options = LeaseOptions::with_ttl(TTL);
        let retry_options = RetryOptions::default();
        let acquired = manager.acquire(&Name::default(), &options, &retry_options).await.unwrap();
        assert!(matches!(acquired, Acquired::Outvoted { .. }), "{acquired:?}");
        time::sleep(TTL).await;
        assert_eq!(lock.releases.load(Relaxed) == 0, is_settled);
    }
}

/// A caller that failed open may have been granted the lock anyway, and would block others.
#[tokio::test(start_paused = true)]
async fn fail_open_claim_is_undone() {
    let (releases, task) = release::channel();
    tokio::spawn(task.run(Default::default()));
    let lock = Arc::new(Stub { times_out: true, ..Stub::default() });
    let metrics = Arc::new(LeaseMetrics::noop());
    let manager = LockManager::new(Arc::clone(&lock) as Arc<dyn Lock>, releases, metrics);
    let options = LeaseOptions::with_ttl(TTL);
    let retry_options = RetryOptions::default();
    let acquired = manager.acquire(&Name::default(), &options, &retry_options).await.unwrap();
    assert!(matches!(&acquired, Acquired::Lease(lease) if lease.degraded_reason().is_some()));
    time::sleep(TTL).await;
    assert!(lock.releases.load(Relaxed) > 0);
}

/// A ttl without end is cut to one that the clock and lock services can count, and does not wrap
/// around to a short one.
#[tokio::test(start_paused = true)]
async fn huge_ttl_is_clamped() {
    let (releases, _) = release::channel();
    let manager = LockManager::without_metrics(Stub::default(), releases);
    let name = Name::default();
    for ttl in [Duration::MAX, Duration::from_millis(u64::MAX) + Duration::from_millis(1)] {
        let acquired =
            manager.acquire(&name, &LeaseOptions::with_ttl(ttl), &RetryOptions::default()).await;
        let Acquired::Lease(lease) = acquired.unwrap() else { panic!("no other client wants it") };
        assert!(lease.ttl() > TTL * 1_000_000, "{:?}", lease.ttl());
        assert!(lease.ttl().as_millis() < i64::MAX as u128, "{:?}", lease.ttl());
        assert_eq!(lease.release().await, ReleaseOutcome::Expired);
    }
}
