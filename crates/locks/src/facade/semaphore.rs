//! [`Semaphore`]: at most N holders at once.

use std::{num::NonZeroU32, sync::Arc};

use tokio::time::Duration;

use super::{AcquireError, DEFAULT_WAIT, acquire, holder_sets::HolderSets, notified_within};
use crate::{
    clients::redis::{InvalidUrl, RedisClient, RedisOptions},
    error::BackendError,
    lease::{Lease, metrics::LeaseMetrics},
    lock::holder_set::{Mode, PermitsInUse},
    wait::RetryOptions,
};

/// Distributed counting semaphores on Redis: each name has at most `permits` holders at once.
///
/// A permit is a [`Lease`]. A crashed holder's permit returns after its TTL, and a late release
/// frees no other permit. Stop the work when the lease ends, or the limit can be exceeded.
///
/// All callers must pass the same `permits` for a name. While the semaphore has holders, any other
/// number gets [`AcquireError::PermitsMismatch`]. To change the limit under load, use a new name;
/// both limits then apply side by side until the old holders are done.
///
/// Names, TTLs, renewal and cancel safety are those of [`Locks`](crate::Locks). Cheap to clone.
/// [`holder_set`](crate::lock::holder_set) describes the protocol.
///
/// # Example
///
/// `cargo run --example semaphore [redis-url]` runs this program:
///
#[doc = concat!("```no_run\n", include_str!("../../examples/semaphore.rs"), "```")]
#[derive(Debug, Clone)]
pub struct Semaphore(HolderSets);

impl Semaphore {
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

    /// Acquires one of `permits` permits, waiting for up to 10 s. Returns `None` on timeout.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire(
        &self,
        name: &str,
        permits: u32,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_within(name, permits, ttl, DEFAULT_WAIT).await
    }

    /// Like [`Self::acquire`], but waits for up to `wait`. [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire_within(
        &self,
        name: &str,
        permits: u32,
        ttl: Duration,
        wait: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_with(name, permits, ttl, &notified_within(wait)).await
    }

    /// Like [`Self::acquire`], but does not wait.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn try_acquire(
        &self,
        name: &str,
        permits: u32,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.acquire_with(name, permits, ttl, &RetryOptions::default()).await
    }

    /// Like [`Self::acquire`], with any retry policy.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn acquire_with(
        &self,
        name: &str,
        permits: u32,
        ttl: Duration,
        retry_options: &RetryOptions,
    ) -> Result<Option<Lease>, AcquireError> {
        let limit = NonZeroU32::new(permits).ok_or(AcquireError::ZeroPermits)?;
        let result = acquire(&self.0.manager(Mode::Permit(limit)), name, ttl, retry_options).await;
        if let Err(AcquireError::Backend(BackendError::Refused { cause, .. })) = &result
            && let Some(&PermitsInUse(in_use)) = cause.downcast_ref()
        {
            return Err(AcquireError::PermitsMismatch { requested: permits, in_use });
        }
        result
    }

    /// Waits until dropped leases have been released; see [`Locks::close`](crate::Locks::close).
    pub async fn close(&self) {
        self.0.close().await;
    }
}
