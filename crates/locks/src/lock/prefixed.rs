//! A wrapper that prefixes lock names, so that deployments which share a backend do not contend.
//!
//! The Redis client has its own key prefix. In etcd, ZooKeeper and MySQL, other programs take the
//! same locks by name, so these have no prefix unless one is configured.

use std::sync::Arc;

use async_trait::async_trait;
use futures_util::future::BoxFuture;
use tokio::time::{Duration, Instant};

use super::{
    Attempt, Claim, Eviction, Group, Lock, ReleaseOutcome, WaitLimit,
    holders::{Holder, Holders, Owner},
};
use crate::{
    clients::subscription::Subscription, error::BackendError, name::Name, token::OwnerToken,
    wait::Waitable,
};

/// A lock whose names begin with a prefix.
pub struct Prefixed {
    lock: Arc<dyn Lock>,
    prefix: Name,
}

impl Prefixed {
    /// Wraps `lock` so that its names begin with `prefix`. Returns it unchanged without a prefix.
    #[must_use]
    pub fn of(lock: Arc<dyn Lock>, prefix: Option<&Name>) -> Arc<dyn Lock> {
        match prefix {
            Some(prefix) => Arc::new(Self { lock, prefix: prefix.clone() }),
            None => lock,
        }
    }

    fn name(&self, name: &Name) -> Name {
        name.after(&self.prefix)
    }

    fn claim(&self, claim: &Claim) -> Claim {
        Claim { name: self.name(&claim.name), ..claim.clone() }
    }

    fn group(&self, group: &Group) -> Group {
        Group::new(group.names.iter().map(|name| self.name(name)).collect(), group.held.clone())
    }
}

#[async_trait]
impl Lock for Prefixed {
    fn lease_ttl(&self, ttl: Duration) -> Duration {
        self.lock.lease_ttl(ttl)
    }

    fn outlives_ttl(&self) -> bool {
        self.lock.outlives_ttl()
    }

    fn is_dispensable(&self) -> bool {
        self.lock.is_dispensable()
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        self.lock.attempt(&self.claim(claim)).await
    }

    fn has_queue(&self) -> bool {
        self.lock.has_queue()
    }

    async fn queue(&self, claim: &Claim, limit: WaitLimit<'_>) -> Result<Attempt, BackendError> {
        self.lock.queue(&self.claim(claim), limit).await
    }

    fn shares_sessions(&self) -> bool {
        self.lock.shares_sessions()
    }

    async fn attempt_in(
        &self,
        claim: &Claim,
        group: &Group,
        limit: Option<WaitLimit<'_>>,
    ) -> Result<Attempt, BackendError> {
        self.lock.attempt_in(&self.claim(claim), &self.group(group), limit).await
    }

    fn attempt_observed<'a>(
        &'a self,
        claim: &'a Claim,
        group: Option<&'a Group>,
        limit: Option<WaitLimit<'a>>,
        on_connected: &'a (dyn Fn() + Sync),
    ) -> BoxFuture<'a, Result<Attempt, BackendError>> {
        Box::pin(async move {
            let claim = self.claim(claim);
            let group = group.map(|group| self.group(group));
            self.lock.attempt_observed(&claim, group.as_ref(), limit, on_connected).await
        })
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        self.lock.renew(&self.claim(claim)).await
    }

    async fn confirm(&self, claim: &Claim) -> bool {
        self.lock.confirm(&self.claim(claim)).await
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.release(&self.claim(claim)).await
    }

    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.undo(&self.claim(claim)).await
    }

    async fn release_checked(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.lock.release_checked(&self.claim(claim)).await
    }

    fn crash(&self, claim: &Claim) {
        self.lock.crash(&self.claim(claim));
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        self.lock.clear(&self.name(name)).await
    }

    async fn evict(&self, name: &Name, eviction: Eviction<'_>) -> Result<(), BackendError> {
        self.lock.evict(&self.name(name), eviction).await
    }

    fn holders(&self) -> Option<&dyn Holders> {
        self.lock.holders().map(|_| self as &dyn Holders)
    }
}

#[async_trait]
impl Waitable for Prefixed {
    fn is_shared(&self) -> bool {
        self.lock.is_shared()
    }

    async fn subscribe(&self, name: &Name) -> Result<Option<Subscription>, BackendError> {
        self.lock.subscribe(&self.name(name)).await
    }

    async fn waiters(&self, name: &Name) -> Result<u64, BackendError> {
        self.lock.waiters(&self.name(name)).await
    }

    async fn time_left(&self, name: &Name) -> Result<Option<Duration>, BackendError> {
        self.lock.time_left(&self.name(name)).await
    }
}

/// Only used if the inner lock can report its holders.
#[async_trait]
impl Holders for Prefixed {
    fn called(&self, name: &Name) -> String {
        let name = self.name(name);
        self.lock.holders().map_or_else(|| name.to_string(), |holders| holders.called(&name))
    }

    fn owner(&self, token: &OwnerToken) -> Option<Owner> {
        self.lock.holders()?.owner(token)
    }

    fn fails_in_parts(&self) -> bool {
        self.lock.holders().is_some_and(Holders::fails_in_parts)
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let names: Vec<Name> = names.iter().map(|name| self.name(name)).collect();
        match self.lock.holders() {
            Some(holders) => holders.held(&names).await,
            None => Ok(vec![None; names.len()]),
        }
    }

    async fn clear_command(
        &self,
        name: &Name,
        owner: &Owner,
    ) -> Result<Option<String>, BackendError> {
        let Some(holders) = self.lock.holders() else { return Ok(None) };
        holders.clear_command(&self.name(name), owner).await
    }
}
