//! The acquire of `mistake=get-then-set`: GET, and if the key is missing, SET without NX.

use std::sync::Arc;

use async_trait::async_trait;
use tokio::time::{self, Duration, Instant};

use crate::{fencing_counter, order::Order, registry::Definition, stock::redis::refused};
use locklab_locks::{
    clients::{metrics::Op, redis::RedisClient, subscription::Subscription},
    error::BackendError,
    lock::{Attempt, Claim, Grant, Lock, ReleaseOutcome},
    name::Name,
    wait::{Waitable, stopwatch::Wait},
};

/// The longest time between the GET and the SET.
const GAP_MAX: Duration = Duration::from_secs(1);

/// A Redis key lock with its acquire replaced. Its key, renewal and release stay the same.
pub struct GetThenSet {
    lock: Arc<dyn Lock>,
    redis: Arc<RedisClient>,
    strategy: &'static Definition,
    /// In an application, this is one round trip. Here, `delay` widens it as it widens the gap
    /// between read and write, so that a small load test hits it.
    gap: Duration,
}

impl GetThenSet {
    pub fn new(
        lock: Arc<dyn Lock>,
        redis: Arc<RedisClient>,
        strategy: &'static Definition,
        order: &Order,
    ) -> Self {
        Self { lock, redis, strategy, gap: order.delay.min(GAP_MAX) }
    }
}

#[async_trait]
impl Lock for GetThenSet {
    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        let holders = self
            .lock
            .holders()
            .ok_or_else(|| refused("the key of this lock is unknown. Implement `Lock::holders`"))?;
        let key = holders.called(&claim.name);
        let mut get = redis::cmd("GET");
        get.arg(&key);
        let holder: Option<Vec<u8>> = self.redis.command(Op::Acquire, &get).await?;
        if holder.is_some() {
            return Ok(Attempt::Busy);
        }
        // The bug: another client that sends its GET now also finds the lock free.
        Wait::Fault.label(time::sleep(self.gap)).await;
        let mut grant = Grant::until(Instant::now() + claim.ttl);
        if self.strategy.has_fencing_token() {
            let token = fencing_counter::issue(&self.redis, claim.name.as_str()).await?;
            grant.fencing_token = Some(token);
        }
        let mut set = redis::cmd("SET");
        set.arg(&key).arg(claim.token.as_str()).arg("PX").arg(claim.ttl_ms());
        self.redis.acked_command(Op::Acquire, &set, |()| true).await?;
        let granted = Attempt::Granted(grant);
        Ok(if self.strategy.renews_leases { granted.renewed() } else { granted })
    }

    fn is_dispensable(&self) -> bool {
        self.lock.is_dispensable()
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        self.lock.renew(claim).await
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.release(claim).await
    }

    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.undo(claim).await
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        self.lock.clear(name).await
    }
}

#[async_trait]
impl Waitable for GetThenSet {
    async fn subscribe(&self, name: &Name) -> Result<Option<Subscription>, BackendError> {
        self.lock.subscribe(name).await
    }

    async fn waiters(&self, name: &Name) -> Result<u64, BackendError> {
        self.lock.waiters(name).await
    }

    async fn time_left(&self, name: &Name) -> Result<Option<Duration>, BackendError> {
        self.lock.time_left(name).await
    }
}
