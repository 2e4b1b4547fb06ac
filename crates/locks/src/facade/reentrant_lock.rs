//! [`ReentrantLock`]: a lock that its owner can acquire again.

use std::sync::Arc;

use tokio::time::Duration;

use super::{AcquireError, DEFAULT_WAIT, acquire, holder_sets::HolderSets, notified_within};
use crate::{
    clients::redis::{InvalidUrl, RedisClient, RedisOptions},
    lease::{Lease, metrics::LeaseMetrics},
    lock::holder_set::Mode,
    token::OwnerToken,
    wait::RetryOptions,
};

/// Distributed reentrant locks on Redis: the owner of a lock can acquire it again without waiting.
///
/// The owner is an explicit [`OwnerToken`], never the thread or the task. Create one per operation
/// with [`OwnerToken::random`], and pass it to the code that the operation calls, even in another
/// process. Callers with the same owner do not exclude each other.
///
/// Each acquire returns its own [`Lease`]. The lock is free when all of them have been released or
/// have expired, in any order. If callers with the same owner wait at the same time and one gets
/// the lock, the others may take up to [`RetryOptions::cap`] (2 s by default) to follow.
///
/// Names, TTLs, renewal and cancel safety are those of [`Locks`](crate::Locks). Cheap to clone.
/// [`holder_set`](crate::lock::holder_set) describes the protocol.
///
/// # Example
///
/// `cargo run --example reentrant_lock [redis-url]` runs this program:
///
#[doc = concat!("```no_run\n", include_str!("../../examples/reentrant_lock.rs"), "```")]
#[derive(Debug, Clone)]
pub struct ReentrantLock(HolderSets);

impl ReentrantLock {
    /// Connects to Redis, Sentinel or a Redis Cluster. For `redis`, see
    /// [`Locks::safe`](crate::Locks::safe).
    ///
    /// # Errors
    /// The URL is invalid, or the TLS files cannot be used.
    pub async fn connect(redis: impl Into<RedisOptions>) -> Result<Self, InvalidUrl> {
        HolderSets::connect(redis.into()).await.map(Self)
    }

    /// Uses a client of your own, and records the leases in `metrics`.
    ///
    /// # Panics
    /// Outside of a tokio runtime, which runs the release task.
    #[must_use]
    pub fn new(redis: Arc<RedisClient>, metrics: LeaseMetrics) -> Self {
        Self(HolderSets::new(redis, metrics))
    }

    /// Acquires the lock for `owner`, waiting for up to 10 s. Returns `None` on timeout.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire(
        &self,
        name: &str,
        owner: &OwnerToken,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_within(name, owner, ttl, DEFAULT_WAIT).await
    }

    /// Like [`Self::acquire`], but waits for up to `wait`. [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire_within(
        &self,
        name: &str,
        owner: &OwnerToken,
        ttl: Duration,
        wait: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_with(name, owner, ttl, &notified_within(wait)).await
    }

    /// Like [`Self::acquire`], but does not wait.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn try_acquire(
        &self,
        name: &str,
        owner: &OwnerToken,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_with(name, owner, ttl, &RetryOptions::default()).await
    }

    /// Like [`Self::acquire`], with any retry policy.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire_with(
        &self,
        name: &str,
        owner: &OwnerToken,
        ttl: Duration,
        retry_options: &RetryOptions,
    ) -> Result<Option<Lease>, AcquireError> {
        acquire(&self.0.manager(Mode::Reentrant(owner.clone())), name, ttl, retry_options).await
    }

    /// Waits until dropped leases have been released; see [`Locks::close`](crate::Locks::close).
    pub async fn close(&self) {
        self.0.close().await;
    }
}
