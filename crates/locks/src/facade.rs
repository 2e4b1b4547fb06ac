//! [`Locks`], the high-level API: one constructor per lock, and acquire by name.

#[cfg(feature = "etcd")]
mod etcd;
#[cfg(feature = "redis")]
mod holder_sets;
#[cfg(feature = "redis")]
mod redis;
#[cfg(feature = "redis")]
pub(crate) mod reentrant_lock;
#[cfg(feature = "redis")]
pub(crate) mod rw_lock;
#[cfg(feature = "redis")]
pub(crate) mod semaphore;
#[cfg(any(feature = "mysql", feature = "postgres"))]
mod sql;
#[cfg(feature = "zookeeper")]
mod zookeeper;

use std::sync::Arc;

use tokio::time::Duration;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use crate::{
    error::BackendError,
    lease::{
        Lease,
        manager::{LeaseOptions, LockManager},
        metrics::LeaseMetrics,
        release::{self, ReleaseQueue},
    },
    lock::Lock,
    name::{InvalidName, Name},
    wait::{RetryOptions, RetryPolicy},
};

/// How long [`Locks::acquire`] waits.
const DEFAULT_WAIT: Duration = Duration::from_secs(10);

/// A client for one kind of lock on one backend. Each kind has a constructor, and all constructors
/// are cancel-safe.
///
/// Leases are renewed while they are held, for up to 20 TTLs, so choose a TTL of more than a
/// twentieth of the longest work. Only the leases of [`Locks::safe`] are not renewed.
///
/// Cheap to clone; clones share connections. Dropping the last clone ends no lease: connections and
/// background tasks stop when the last lease ends.
///
/// The background tasks run on the tokio runtime that created this value, and stop with it. So do
/// not share it between tests that each have their own runtime.
#[derive(Debug, Clone)]
pub struct Locks {
    manager: LockManager,
    releaser: Releaser,
}

/// The handle of a running release task.
#[derive(Debug, Clone)]
struct Releaser {
    /// Cancelled to shut down the release task.
    closing: CancellationToken,
    /// Tracks only the release task.
    releasing: TaskTracker,
}

impl Releaser {
    fn spawn() -> (Self, ReleaseQueue) {
        let (releases, task) = release::channel();
        let closing = CancellationToken::new();
        let releasing = TaskTracker::new();
        releasing.spawn(task.run(closing.clone()));
        (Self { closing, releasing }, releases)
    }

    async fn close(&self) {
        self.closing.cancel();
        self.releasing.close();
        self.releasing.wait().await;
    }
}

/// An error from acquiring a lock. A lock that is busy is not an error.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum AcquireError {
    /// The lock name is invalid. No request was sent.
    #[error("invalid lock name: {0}")]
    Name(#[from] InvalidName),
    /// The backend failed. If it granted the lock anyway, the lock is released in the background.
    #[error(transparent)]
    Backend(#[from] BackendError),
    /// A semaphore was given 0 permits. No request was sent.
    #[error("a semaphore needs at least 1 permit")]
    ZeroPermits,
    /// The current holders of a semaphore use another number of permits. Nothing was acquired.
    #[error(
        "the semaphore is in use with a limit of {in_use}, not {requested}. Pass the same number \
         of permits everywhere, or use another name"
    )]
    PermitsMismatch {
        /// The number of permits that the caller passed.
        requested: u32,
        /// The number of permits that the holders passed.
        in_use: u32,
    },
}

impl Locks {
    /// Creates locks over a client of your own, and records their leases in `metrics`. The other
    /// constructors create the client, and record no metrics. `lock` decides whether leases are
    /// renewed.
    ///
    /// # Panics
    /// Outside of a tokio runtime, which runs the release task.
    #[must_use]
    pub fn new(lock: impl Lock + 'static, metrics: LeaseMetrics) -> Self {
        let (releaser, releases) = Releaser::spawn();
        let manager = LockManager::new(Arc::new(lock), releases, Arc::new(metrics));
        Self { manager, releaser }
    }

    /// Acquires the named lock, waiting for up to 10 s. Returns `None` on timeout, usually because
    /// the lock is held; [`LockManager::acquire`] reports the reason.
    ///
    /// A name has 1 to 64 of the characters `A-Z a-z 0-9 _ . : -`.
    ///
    /// The lease expires after `ttl` unless it is renewed. So if this process crashes, others wait
    /// for up to `ttl`. Exceptions are documented on the constructors.
    ///
    /// # Errors
    /// See [`AcquireError`]. While the backend is down, this fails without waiting for it to
    /// recover.
    ///
    /// # Cancellation
    /// Dropping the future ends the wait. If the lock is granted anyway, it is released in the
    /// background.
    pub async fn acquire(&self, name: &str, ttl: Duration) -> Result<Option<Lease>, AcquireError> {
        self.acquire_within(name, ttl, DEFAULT_WAIT).await
    }

    /// Acquires the named lock, waiting for up to `wait`. [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    /// Those of [`Self::acquire`].
    ///
    /// # Cancellation
    /// That of [`Self::acquire`].
    pub async fn acquire_within(
        &self,
        name: &str,
        ttl: Duration,
        wait: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        acquire(&self.manager, name, ttl, &notified_within(wait)).await
    }

    /// Acquires the named lock if it is free. Returns `None` if it is held, or if another caller
    /// contended for it at the same moment.
    ///
    /// # Errors
    /// Those of [`Self::acquire`].
    ///
    /// # Cancellation
    /// That of [`Self::acquire`].
    pub async fn try_acquire(
        &self,
        name: &str,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        acquire(&self.manager, name, ttl, &RetryOptions::default()).await
    }

    /// The underlying lock manager, for other retry policies, or to learn why an acquire failed.
    #[must_use]
    pub fn manager(&self) -> &LockManager {
        &self.manager
    }

    /// Waits until dropped leases have been released, or have had a final attempt. Call this before
    /// the process exits, after all leases were released or dropped. Otherwise, a recently dropped
    /// lease may last for its whole TTL.
    ///
    /// This is permanent and applies to all clones: a lease that is dropped later is not released.
    ///
    /// # Cancellation
    /// Dropping the future only ends the wait.
    pub async fn close(&self) {
        self.releaser.close().await;
    }
}

/// Options that wait for release notifications, for up to `wait`.
fn notified_within(wait: Duration) -> RetryOptions {
    let policy = RetryPolicy::Notify;
    RetryOptions { policy, wait, max_retries: u32::MAX, ..RetryOptions::default() }
}

async fn acquire(
    manager: &LockManager,
    name: &str,
    ttl: Duration,
    retry_options: &RetryOptions,
) -> Result<Option<Lease>, AcquireError> {
    let name: Name = name.parse()?;
    // Only Redlock limits renewals by `extensions`.
    let options = LeaseOptions { extensions: u32::MAX, ..LeaseOptions::with_ttl(ttl) };
    Ok(manager.acquire(&name, &options, retry_options).await?.into_lease())
}
