//! [`RwLock`]: many readers or one writer.

use std::sync::Arc;

use tokio::time::{self, Duration};
use tokio_util::sync::CancellationToken;

use super::{AcquireError, DEFAULT_WAIT, acquire, holder_sets::HolderSets, notified_within};
use crate::{
    clients::redis::{InvalidUrl, RedisClient, RedisOptions},
    error::BackendError,
    lease::{
        Acquired, Lease,
        manager::{LeaseOptions, LockManager},
        metrics::LeaseMetrics,
        renewal::HOLD_TTLS_MAX,
    },
    lock::holder_set::Mode,
    name::Name,
    wait::RetryOptions,
};

/// Distributed read-write locks on Redis: each name has any number of readers, or one writer.
///
/// The lock is write-preferring: while a writer waits, under any retry policy, new readers wait
/// too. A writer that crashes while it waits blocks them for at most its TTL. So readers cannot
/// starve a writer, but a steady stream of writers can starve readers.
///
/// A writer's lease has a [fencing token](Lease::fencing_token), from a counter per name that never
/// expires. The lock is neither reentrant nor upgradable: a reader that calls `write` waits for
/// itself, and so does one that calls `read` again while a writer waits.
///
/// Names, TTLs, renewal and cancel safety are those of [`Locks`](crate::Locks). Cheap to clone.
/// [`holder_set`](crate::lock::holder_set) describes the protocol.
///
/// # Example
///
/// `cargo run --example rw_lock [redis-url]` runs this program:
///
#[doc = concat!("```no_run\n", include_str!("../../examples/rw_lock.rs"), "```")]
#[derive(Debug, Clone)]
pub struct RwLock(HolderSets);

impl RwLock {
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

    /// Acquires a shared lease, waiting for up to 10 s. Returns `None` on timeout.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn read(&self, name: &str, ttl: Duration) -> Result<Option<Lease>, AcquireError> {
        self.read_within(name, ttl, DEFAULT_WAIT).await
    }

    /// Like [`Self::read`], but waits for up to `wait`. [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn read_within(
        &self,
        name: &str,
        ttl: Duration,
        wait: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.read_with(name, ttl, &notified_within(wait)).await
    }

    /// Like [`Self::read`], but does not wait.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn try_read(&self, name: &str, ttl: Duration) -> Result<Option<Lease>, AcquireError> {
        self.read_with(name, ttl, &RetryOptions::default()).await
    }

    /// Like [`Self::read`], with any retry policy.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn read_with(
        &self,
        name: &str,
        ttl: Duration,
        retry_options: &RetryOptions,
    ) -> Result<Option<Lease>, AcquireError> {
        acquire(&self.0.manager(Mode::Read), name, ttl, retry_options).await
    }

    /// Acquires an exclusive lease, waiting for up to 10 s. Returns `None` on timeout.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn write(&self, name: &str, ttl: Duration) -> Result<Option<Lease>, AcquireError> {
        self.write_within(name, ttl, DEFAULT_WAIT).await
    }

    /// Like [`Self::write`], but waits for up to `wait`. [`Duration::MAX`] waits indefinitely.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn write_within(
        &self,
        name: &str,
        ttl: Duration,
        wait: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.write_with(name, ttl, &notified_within(wait)).await
    }

    /// Like [`Self::write`], but does not wait.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn try_write(
        &self,
        name: &str,
        ttl: Duration,
    ) -> Result<Option<Lease>, AcquireError> {
        self.write_with(name, ttl, &RetryOptions::default()).await
    }

    /// Like [`Self::write`], with any retry policy.
    ///
    /// # Errors
    /// See [`AcquireError`].
    pub async fn write_with(
        &self,
        name: &str,
        ttl: Duration,
        retry_options: &RetryOptions,
    ) -> Result<Option<Lease>, AcquireError> {
        let name: Name = name.parse()?;
        let options = LeaseOptions::with_ttl(ttl);
        let writers = self.0.manager(Mode::Write);
        let is_blocked = CancellationToken::new();
        let acquired = writers.retry_until_acquired(&name, retry_options, |_| async {
            let lease = attempt(&writers, &name, &options).await?;
            if lease.is_none() {
                is_blocked.cancel();
            }
            Ok(lease)
        });
        let mut intent = None;
        let intent_failed = async {
            is_blocked.cancelled().await;
            self.hold_intent(&name, &options, &mut intent).await
        };
        let result = tokio::select! {
            biased;
            outcome = acquired => outcome.result,
            error = intent_failed => Err(error),
        };
        // After an error, the release task releases the intent, which spares another timeout.
        let lease = result?;
        let Some(intent) = intent else { return Ok(lease) };
        let _ = intent.release().await;
        Ok(lease.filter(|lease| !lease.has_ended()))
    }

    /// Keeps a lease in `intent` that blocks new readers, until the backend fails.
    async fn hold_intent(
        &self,
        name: &Name,
        options: &LeaseOptions,
        intent: &mut Option<Lease>,
    ) -> BackendError {
        let intents = self.0.manager(Mode::WriteIntent);
        loop {
            let lease = match attempt(&intents, name, options).await {
                Ok(Some(lease)) => lease,
                Ok(None) => continue,
                Err(error) => return error,
            };
            // Replaced before its renewal stops, so that no reader slips in between two leases.
            let is_due = time::timeout(lease.ttl() * (HOLD_TTLS_MAX / 2), lease.ended());
            if let Some(previous) = intent.replace(lease) {
                let _ = previous.release().await;
            }
            is_due.await.ok();
        }
    }

    /// Waits until dropped leases have been released; see [`Locks::close`](crate::Locks::close).
    pub async fn close(&self) {
        self.0.close().await;
    }
}

async fn attempt(
    manager: &LockManager,
    name: &Name,
    options: &LeaseOptions,
) -> Result<Option<Lease>, BackendError> {
    manager.attempt(name, options, None).await.map(Acquired::into_lease)
}
