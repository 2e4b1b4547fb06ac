//! The client state that the semaphore, the read-write lock and the reentrant lock have in common.

use std::{fmt, sync::Arc};

use super::Releaser;
use crate::{
    clients::{
        metrics::{BackendKind, BackendMetrics},
        redis::{InvalidUrl, RedisClient, RedisOptions},
    },
    lease::{manager::LockManager, metrics::LeaseMetrics, release::ReleaseQueue},
    lock::holder_set::{HolderSet, Mode},
};

/// A Redis client and a release task, shared by the lock managers of all modes.
#[derive(Clone)]
pub(super) struct HolderSets {
    redis: Arc<RedisClient>,
    metrics: Arc<LeaseMetrics>,
    releases: ReleaseQueue,
    releaser: Releaser,
}

impl HolderSets {
    pub(super) fn new(redis: Arc<RedisClient>, metrics: LeaseMetrics) -> Self {
        let (releaser, releases) = Releaser::spawn();
        Self { redis, metrics: Arc::new(metrics), releases, releaser }
    }

    pub(super) async fn connect(options: RedisOptions) -> Result<Self, InvalidUrl> {
        let metrics = BackendMetrics::noop(BackendKind::Redis, "redis");
        let redis = RedisClient::connect(&options, metrics).await?;
        Ok(Self::new(Arc::new(redis), LeaseMetrics::noop()))
    }

    pub(super) fn manager(&self, mode: Mode) -> LockManager {
        let lock = Arc::new(HolderSet::new(Arc::clone(&self.redis), mode));
        LockManager::new(lock, self.releases.clone(), Arc::clone(&self.metrics))
    }

    pub(super) async fn close(&self) {
        self.releaser.close().await;
    }
}

impl fmt::Debug for HolderSets {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.redis.fmt(f)
    }
}
