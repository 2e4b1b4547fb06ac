//! The watchdog: a background task that renews a lease while it is held, and signals its loss.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::{task::JoinHandle, time::Instant};
use tokio_util::sync::{CancellationToken, DropGuard};

use crate::{
    lease::{Lease, Shared, metrics::Renewal, suspension::Suspension},
    lock::Claim,
};

const RENEWALS_PER_TTL: u32 = 3;
/// Attempts per renewal interval when the backend does not reply. It may recover at any moment, and
/// only two renewals are due before the lease expires.
const TRIES_PER_RENEWAL: u32 = 4;
/// The maximum hold time of a renewed lease, in TTLs. Unlimited renewal would turn a stuck holder
/// into a deadlock. A lock without a TTL ([`crate::lock::Lock::outlives_ttl`]) stays held until its
/// holder, notified that the lease is lost, releases it.
pub const HOLD_TTLS_MAX: u32 = 20;

/// The state of a lease that is renewed.
#[derive(Clone, Copy)]
pub(super) struct Term {
    deadline: Instant,
    /// Total system suspend time when the request was sent, in ns.
    suspended_ns: u64,
    pub(super) renewals: u32,
}

impl Term {
    /// When the lease must be considered lost, unless it is renewed again.
    pub(super) fn expires_at(&self, suspension: &Suspension) -> Instant {
        suspension.due(self.deadline, self.suspended_ns)
    }
}

/// A task that renews one lease.
pub(super) struct Watchdog {
    term: Arc<Mutex<Term>>,
    /// Cancelled when renewal ends, for any reason: the lease is lost, or was given up.
    pub(super) lost: CancellationToken,
    stop: DropGuard,
    task: JoinHandle<()>,
}

impl Watchdog {
    /// Starts to renew a lease that was granted. `None` if it is not to be renewed.
    pub(super) fn start(lease: &Lease) -> Option<Self> {
        let Lease { claim, grant, suspended_ns, shared, .. } = lease;
        let deadline = grant.deadline.filter(|_| grant.is_renewed())?;
        let term =
            Arc::new(Mutex::new(Term { deadline, suspended_ns: *suspended_ns, renewals: 0 }));
        let lost = CancellationToken::new();
        let renewer = Renewer {
            hold_limit: Instant::now() + claim.ttl * HOLD_TTLS_MAX,
            renewals_max: grant.renewals_max,
            claim: claim.clone(),
            term: Arc::clone(&term),
            shared: Arc::clone(shared),
        };
        // The guard also fires if the task panics, or its runtime shuts down.
        let stopped = lost.clone();
        let guard = lost.clone().drop_guard();
        let task = tokio::spawn(async move {
            renewer.run(&stopped).await;
            drop(guard);
        });
        Some(Self { term, stop: lost.clone().drop_guard(), lost, task })
    }

    pub(super) fn term(&self) -> Term {
        *self.term.lock()
    }

    /// Stops renewing, and waits until no renewal is in flight.
    pub(super) async fn stop(self) {
        drop(self.stop);
        // Fails only if the task panicked, which leaves nothing to wait for.
        self.task.await.ok();
    }
}

struct Renewer {
    claim: Claim,
    term: Arc<Mutex<Term>>,
    /// No renewal extends the lease beyond this time.
    hold_limit: Instant,
    renewals_max: u32,
    shared: Arc<Shared>,
}

impl Renewer {
    /// Renews the lease until it is lost, or `stop` is cancelled.
    async fn run(&self, stop: &CancellationToken) {
        let interval = self.claim.ttl / RENEWALS_PER_TTL;
        // A lease that was granted late may end before the interval is over.
        let remaining = self.expires_at().saturating_duration_since(Instant::now());
        let mut next = Instant::now() + interval.min(remaining / RENEWALS_PER_TTL);
        loop {
            // Returns early after a system suspend. The lease is then renewed immediately, because
            // the suspend used up part of it.
            let pause = self.shared.suspension.sleep_until(next.min(self.expires_at()));
            if stop.run_until_cancelled(pause).await.is_none() {
                return;
            }
            let now = Instant::now();
            let deadline = self.expires_at();
            if now >= deadline {
                return;
            }
            next = now + interval;
            let renewals = self.term.lock().renewals;
            let is_last = renewals >= self.renewals_max || now + self.claim.ttl > self.hold_limit;
            if !is_last {
                match self.renew(deadline).await {
                    Renewal::Renewed => {}
                    Renewal::Unknown => {
                        next = next.min(Instant::now() + interval / TRIES_PER_RENEWAL);
                    }
                    Renewal::Lost => return,
                }
            }
        }
    }

    fn expires_at(&self) -> Instant {
        self.term.lock().expires_at(&self.shared.suspension)
    }

    /// Renews the lease once. Waits until the lease expires at `until`, because a slow reply still
    /// saves it. Also aborts after a system suspend, which connections may not survive.
    async fn renew(&self, until: Instant) -> Renewal {
        let suspended_ns = self.shared.suspension.total_ns();
        let renewed = tokio::select! {
            biased;
            renewed = self.shared.lock.renew(&self.claim) => Some(renewed),
            () = self.shared.suspension.sleep_until(until) => None,
        };
        let renewal = match renewed {
            Some(Ok(Some(deadline))) => {
                let mut term = self.term.lock();
                let renewals = term.renewals + 1;
                *term = Term { deadline, suspended_ns, renewals };
                Renewal::Renewed
            }
            Some(Ok(None)) => Renewal::Lost,
            Some(Err(_)) | None => Renewal::Unknown,
        };
        self.shared.metrics.renewals[renewal].increment(1);
        renewal
    }
}
