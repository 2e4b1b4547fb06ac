//! The [`Locks`] constructors for a single Redis and for Redlock.

use std::sync::Arc;

use super::Locks;
use crate::{
    clients::{
        metrics::{BackendKind, BackendMetrics},
        redis::{InvalidUrl, RedisClient, RedisOptions},
        redlock::{InvalidNodes, RedlockClient, RedlockOptions},
    },
    lease::metrics::LeaseMetrics,
    lock::{
        fenced::Fenced,
        redlock::RedlockLock,
        safe::{KeyLock, KeyLockVariant, Safe},
        watchdog::Watchdog,
    },
    metrics::nowhere,
};

impl Locks {
    /// Creates [`safe`](crate::lock::safe) locks, which are not renewed: finish before the TTL
    /// expires. Like all Redis locks, requires the `redis` feature.
    ///
    /// `redis` is `redis://[user:password@]host[:port][/db]`, or another form of
    /// [`RedisOptions::url`]. The request timeout is 500 ms. This succeeds even if Redis is down,
    /// and connects later.
    ///
    /// Pass [`RedisOptions`] instead of a URL to set a key prefix, the timeout or TLS files.
    ///
    /// # Errors
    /// The URL is invalid, or the TLS files cannot be used.
    pub async fn safe(redis: impl Into<RedisOptions>) -> Result<Self, InvalidUrl> {
        Self::of_key::<Safe>(redis).await
    }

    /// Creates [`watchdog`](crate::lock::watchdog) locks, which are renewed while held. For
    /// `redis`, see [`Self::safe`].
    ///
    /// # Errors
    /// Those of [`Self::safe`].
    pub async fn watchdog(redis: impl Into<RedisOptions>) -> Result<Self, InvalidUrl> {
        Self::of_key::<Watchdog>(redis).await
    }

    /// Creates [`fenced`](crate::lock::fenced) locks, which are renewed while held and have fencing
    /// tokens. For `redis`, see [`Self::safe`].
    ///
    /// Redis keeps a counter per name that never expires. So memory use grows without bound if
    /// names do, such as one per order.
    ///
    /// # Errors
    /// Those of [`Self::safe`].
    pub async fn fenced(redis: impl Into<RedisOptions>) -> Result<Self, InvalidUrl> {
        Self::of_key::<Fenced<true>>(redis).await
    }

    async fn of_key<V: KeyLockVariant>(redis: impl Into<RedisOptions>) -> Result<Self, InvalidUrl> {
        let options: RedisOptions = redis.into();
        let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
        let redis = RedisClient::connect(&options, metrics).await?;
        Ok(Self::new(KeyLock::<V>::new(Arc::new(redis)), LeaseMetrics::noop()))
    }

    /// Creates [`redlock`](crate::lock::redlock) locks, which are renewed while held. `nodes` is
    /// the URLs of 3 to 9 independent Redis servers, or [`RedlockOptions`].
    ///
    /// The request timeout is 50 ms per server. A new or restarted server does not vote for 60 s,
    /// so new servers grant no lock in their first minute. TTLs are capped at 60 s, so no lease
    /// lasts for more than 20 minutes.
    ///
    /// A server that hides its `run_id` from INFO, as some managed ones do, never votes.
    ///
    /// # Errors
    /// There are too few or too many URLs, one is invalid or specifies a Redis Cluster, or the TLS
    /// files cannot be used.
    pub async fn redlock(nodes: impl Into<RedlockOptions>) -> Result<Self, InvalidNodes> {
        let options: RedlockOptions = nodes.into();
        let nodes = RedlockClient::connect(&options, &nowhere()).await?;
        Ok(Self::new(RedlockLock::new(Arc::new(nodes)), LeaseMetrics::noop()))
    }
}
