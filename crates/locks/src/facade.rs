//! [`Locks`], the high-level API: one constructor per lock, and acquire by name.

#[cfg(feature = "etcd")]
mod etcd;
#[cfg(feature = "redis")]
mod redis;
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
        Acquired, Lease,
        manager::{LeaseOptions, LockManager},
        metrics::LeaseMetrics,
        release,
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
    /// Cancelled to shut down the release task.
    closing: CancellationToken,
    /// Tracks only the release task.
    releasing: TaskTracker,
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
        let (releases, task) = release::channel();
        let closing = CancellationToken::new();
        let releasing = TaskTracker::new();
        releasing.spawn(task.run(closing.clone()));
        let manager = LockManager::new(Arc::new(lock), releases, Arc::new(metrics));
        Self { manager, closing, releasing }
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
        let policy = RetryPolicy::Notify;
        let retry_options =
            RetryOptions { policy, wait, max_retries: u32::MAX, ..RetryOptions::default() };
        self.acquire_with(name, ttl, &retry_options).await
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
        let policy = RetryPolicy::None;
        self.acquire_with(name, ttl, &RetryOptions { policy, ..RetryOptions::default() }).await
    }

    async fn acquire_with(
        &self,
        name: &str,
        ttl: Duration,
        retry_options: &RetryOptions,
    ) -> Result<Option<Lease>, AcquireError> {
        let name: Name = name.parse()?;
        // Only Redlock limits renewals by `extensions`.
        let options = LeaseOptions { extensions: u32::MAX, ..LeaseOptions::with_ttl(ttl) };
        Ok(match self.manager.acquire(&name, &options, retry_options).await? {
            Acquired::Lease(lease) => Some(*lease),
            Acquired::Busy | Acquired::Late | Acquired::Outvoted { .. } => None,
        })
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
        self.closing.cancel();
        self.releasing.close();
        self.releasing.wait().await;
    }
}

// Former names, kept for compatibility. Do not use them in new code.
impl Locks {
    #[doc(hidden)]
    #[must_use]
    pub fn keeper(&self) -> &LockManager {
        self.manager()
    }
}
