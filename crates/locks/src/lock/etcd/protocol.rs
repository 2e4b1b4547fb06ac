//! Acquire, renew and release for the `etcd` lock. `lock/etcd.rs` describes the protocol.

use std::{
    pin::pin,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
};

use async_trait::async_trait;
use etcd_client::{
    Client, Compare, CompareOp, DeleteOptions, GetOptions, KeyValue, LeaseGrantOptions, PutOptions,
    Txn, TxnOp, TxnResponse,
};
use tokio::time::{self, Duration, Instant};

use super::keys::{found, is_of, key, lease_id, newest_before, oldest, prefix, revision};
use crate::{
    clients::{
        etcd::{EtcdClient, is_granted_already},
        metrics::Op,
    },
    error::BackendError,
    lock::{
        Attempt, Claim, Eviction, Grant, Lock, ReleaseOutcome, WaitLimit, busy_hints::BusyHints,
        holders::Holders,
    },
    name::Name,
    token::Tag,
    wait::{Waitable, stopwatch::Wait},
};

const KEEP_ALIVES_PER_LEASE: u32 = 3;
/// The delay before a failed check is retried.
const RETRY_DELAY: Duration = Duration::from_millis(100);
/// How long a waiter relies on its watch alone. Before 3.5.18, etcd drops a delete event if it
/// compacted at that revision before the watch began.
const RECHECK_INTERVAL: Duration = Duration::from_secs(30);
/// The most deletions in one transaction. etcd allows 128 operations by default.
const DELETES_MAX: usize = 100;

/// The lock of `etcd`.
pub struct EtcdLock {
    pub(super) etcd: Arc<EtcdClient>,
    hints: BusyHints,
}

/// The TTL in seconds, rounded up: etcd must not expire a lease before its holder's deadline.
fn whole_seconds(ttl: Duration) -> i64 {
    ttl.as_millis().div_ceil(1_000) as i64
}

/// The value of a claim's key: its tag, if it has one.
fn value(claim: &Claim) -> String {
    Tag::from_token_suffix(claim.token.as_str()).map(|tag| tag.to_string()).unwrap_or_default()
}

/// The grant for a key that was created at this revision.
fn granted(deadline: Instant, revision: i64) -> Attempt {
    let fencing_token = Some(revision.unsigned_abs());
    Attempt::Granted(Grant { fencing_token, ..Grant::until(deadline) }).renewed()
}

enum QueuePosition {
    /// No other key is before the claim's.
    First,
    /// Another key is just before the claim's; seen at this revision of the store.
    Behind { predecessor: KeyValue, revision: i64 },
    /// The claim's key is gone: its lease has ended, or a reset has deleted the key.
    Lost,
}

impl EtcdLock {
    /// Creates the lock over this client.
    #[must_use]
    pub fn new(etcd: &Arc<EtcdClient>) -> Self {
        Self { etcd: Arc::clone(etcd), hints: BusyHints::new() }
    }

    /// Sends a transaction, which must be idempotent because it may be retried.
    pub(super) async fn transact(&self, op: Op, txn: &Txn) -> Result<TxnResponse, BackendError> {
        let send = |mut client: Client| {
            let txn = txn.clone();
            async move { client.txn(txn).await }
        };
        self.etcd.command(op, send).await
    }

    /// Sends a transaction that creates a claim's key under its lease. `None`: the lease has ended,
    /// so there is no key.
    async fn create(&self, op: Op, txn: &Txn) -> Result<Option<TxnResponse>, BackendError> {
        let send = |mut client: Client| {
            let txn = txn.clone();
            async move { client.txn(txn).await }
        };
        // The lease existed, so any failure is `Unknown`.
        self.etcd.command_or_not_found(op, send).await.map_err(BackendError::into_unknown)
    }

    async fn holder(&self, op: Op, name: &Name) -> Result<Option<KeyValue>, BackendError> {
        let get = |mut client: Client| {
            let prefix = prefix(name);
            async move { client.get(prefix, Some(oldest())).await }
        };
        let mut found = self.etcd.command(op, get).await?;
        Ok(found.take_kvs().pop())
    }

    /// Revokes the claim's lease, which deletes its key. False: there was no lease.
    async fn revoke(&self, claim: &Claim) -> Result<bool, BackendError> {
        let id = lease_id(&claim.token);
        let revoke = |mut client: Client| async move { client.lease_revoke(id).await };
        Ok(self.etcd.command_or_not_found(Op::LeaseRevoke, revoke).await?.is_some())
    }

    /// Requests a lease for a claim. Returns the TTL that etcd granted.
    async fn lease(&self, claim: &Claim) -> Result<Duration, BackendError> {
        let id = lease_id(&claim.token);
        let seconds = whole_seconds(claim.ttl);
        let grant = |mut client: Client| async move {
            let options = LeaseGrantOptions::new().with_id(id);
            match client.lease_grant(seconds, Some(options)).await {
                // An earlier attempt created the lease: no other claim uses this id.
                Err(error) if is_granted_already(&error) => {
                    Ok(client.lease_time_to_live(id, None).await?.granted_ttl())
                }
                granted => Ok(granted?.ttl()),
            }
        };
        let granted = self.etcd.command(Op::LeaseGrant, grant).await?;
        Ok(Duration::from_secs(granted.max(1).unsigned_abs()))
    }

    /// Keeps a claim's lease alive for its full time again. False: there is no lease any more.
    async fn keep_alive(&self, claim: &Claim) -> Result<bool, BackendError> {
        let id = lease_id(&claim.token);
        let keep_alive = |mut client: Client| async move { client.lease_keep_alive(id).await };
        Ok(self.etcd.command_or_not_found(Op::Renew, keep_alive).await?.is_some())
    }

    /// Creates a claim's key, whether or not there are others. Returns the revision that created
    /// the key, and whether it is the oldest. `None`: the claim's lease has ended.
    async fn enqueue(&self, claim: &Claim) -> Result<Option<(i64, bool)>, BackendError> {
        let options = PutOptions::new().with_lease(lease_id(&claim.token));
        // A second put changes nothing: the key stays as old as it was.
        let put = TxnOp::put(key(claim), value(claim), Some(options));
        let own = TxnOp::get(key(claim), None);
        let first = TxnOp::get(prefix(&claim.name), Some(oldest()));
        let enqueue = Txn::new().and_then([put, own, first]);
        let Some(enqueued) = self.create(Op::Enqueue, &enqueue).await? else { return Ok(None) };
        let created = found(&enqueued, 1).map_or(0, |own| own.create_revision());
        let is_first = found(&enqueued, 2).is_some_and(|first| is_of(claim, &first));
        Ok(Some((created, is_first)))
    }

    /// Finds the claim's position in the queue. `created` is its key's create revision.
    async fn queue_position(
        &self,
        claim: &Claim,
        created: i64,
    ) -> Result<QueuePosition, BackendError> {
        let own = TxnOp::get(key(claim), None);
        let before = TxnOp::get(prefix(&claim.name), Some(newest_before(created)));
        let response = self.transact(Op::Acquire, &Txn::new().and_then([own, before])).await?;
        if found(&response, 0).is_none_or(|own| own.create_revision() != created) {
            return Ok(QueuePosition::Lost);
        }
        Ok(match found(&response, 1) {
            None => QueuePosition::First,
            Some(predecessor) => {
                QueuePosition::Behind { predecessor, revision: revision(&response) }
            }
        })
    }

    /// Waits until no other key is before the claim's. False: the claim has lost its place.
    async fn wait_turn(
        &self,
        claim: &Claim,
        created: i64,
        lease_ttl: Duration,
    ) -> Result<bool, BackendError> {
        let interval = lease_ttl / KEEP_ALIVES_PER_LEASE;
        let mut expires_at = Instant::now() + lease_ttl;
        // Carries over between predecessors, because several may leave within one interval.
        let mut next = Instant::now() + interval;
        // While etcd does not answer, the claim keeps its place for as long as its lease may last.
        let ignore_until_expiry = |error: BackendError, expires_at| {
            if Instant::now() < expires_at { Ok(()) } else { Err(error) }
        };
        loop {
            let (predecessor, revision) = match self.queue_position(claim, created).await {
                Ok(QueuePosition::First) => return Ok(true),
                Ok(QueuePosition::Lost) => return Ok(false),
                Ok(QueuePosition::Behind { predecessor, revision }) => (predecessor, revision),
                Err(error) => {
                    ignore_until_expiry(error, expires_at)?;
                    time::sleep(RETRY_DELAY).await;
                    continue;
                }
            };
            let key = predecessor.key_str().unwrap_or_default();
            let deleted = Wait::Lock.label(self.etcd.until_deleted(key, revision));
            let mut deleted = pin!(time::timeout(RECHECK_INTERVAL, deleted));
            loop {
                tokio::select! {
                    _ = &mut deleted => break,
                    () = time::sleep_until(next) => {}
                }
                let sent_at = Instant::now();
                next = sent_at + interval;
                match Wait::Lock.label(self.keep_alive(claim)).await {
                    Ok(true) => expires_at = sent_at + lease_ttl,
                    Ok(false) => return Ok(false),
                    Err(error) => ignore_until_expiry(error, expires_at)?,
                }
            }
        }
    }
}

#[async_trait]
impl Lock for EtcdLock {
    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        self.etcd.ensure_healthy()?;
        // Under contention, most tries end here, and have written nothing.
        if self.hints.record_attempt(&claim.name)
            && self.holder(Op::Acquire, &claim.name).await?.is_some()
        {
            return Ok(Attempt::Busy);
        }
        let deadline = Instant::now() + claim.ttl;
        self.lease(claim).await?;
        let no_holder = Compare::create_revision(prefix(&claim.name), CompareOp::Equal, 0);
        let options = PutOptions::new().with_lease(lease_id(&claim.token));
        let put = TxnOp::put(key(claim), value(claim), Some(options));
        let first = TxnOp::get(prefix(&claim.name), Some(oldest()));
        let take = Txn::new().when([no_holder.with_prefix()]).and_then([put]).or_else([first]);
        let Some(taken) = self.create(Op::Acquire, &take).await? else { return Ok(Attempt::Busy) };
        if taken.succeeded() {
            return Ok(granted(deadline, revision(&taken)));
        }
        match found(&taken, 0) {
            // An earlier try has created the key, and its answer was lost.
            Some(first) if is_of(claim, &first) => Ok(granted(deadline, first.create_revision())),
            _ => {
                self.revoke(claim).await.map_err(BackendError::into_unknown)?;
                Ok(Attempt::Busy)
            }
        }
    }

    fn has_queue(&self) -> bool {
        true
    }

    async fn queue(&self, claim: &Claim, limit: WaitLimit<'_>) -> Result<Attempt, BackendError> {
        self.etcd.ensure_healthy()?;
        let deadline = Instant::now() + claim.ttl;
        let lease_ttl = self.lease(claim).await?;
        let Some((created, is_first)) = self.enqueue(claim).await? else {
            // The claim has lost its place before it had one.
            return Ok(Attempt::Busy);
        };
        if is_first {
            return Ok(granted(deadline, created));
        }
        let turn = time::timeout_at(limit.until, self.wait_turn(claim, created, lease_ttl));
        let is_first_in_queue = match limit.gone.run_until_cancelled(turn).await {
            Some(Ok(reached_front)) => reached_front.map_err(BackendError::into_unknown)?,
            // Timed out or cancelled.
            Some(Err(_)) | None => false,
        };
        // The wait may have taken longer than a ttl, and the key may have just gone.
        if is_first_in_queue
            && let Some(deadline) = self.renew(claim).await.map_err(BackendError::into_unknown)?
        {
            return Ok(granted(deadline, created));
        }
        self.revoke(claim).await.map_err(BackendError::into_unknown)?;
        Ok(Attempt::Busy)
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        if !self.keep_alive(claim).await? {
            return Ok(None);
        }
        // A reset deletes the key but not its lease. A delayed put may even have recreated the key,
        // behind another claim's.
        let holder = self.holder(Op::Renew, &claim.name).await?;
        Ok(holder.is_some_and(|holder| is_of(claim, &holder)).then_some(deadline))
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.hints.record_release(&claim.name);
        let ours = Compare::create_revision(key(claim), CompareOp::Greater, 0);
        let delete = TxnOp::delete(key(claim), None);
        let holder = TxnOp::get(prefix(&claim.name), Some(oldest()));
        let free = Txn::new().when([ours]).and_then([delete]).or_else([holder]);
        let tries = AtomicU32::new(0);
        let send = |mut client: Client| {
            tries.fetch_add(1, Ordering::Relaxed);
            let free = free.clone();
            async move { client.txn(free).await }
        };
        let freed = self.etcd.command(Op::Release, send).await?;
        // The lock is free now. A leftover lease blocks no one, and expires.
        if let Err(error) = self.revoke(claim).await {
            tracing::debug!(name = %claim.name, %error, "could not revoke an unused lease");
        }
        if freed.succeeded() {
            return Ok(ReleaseOutcome::Released);
        }
        if tries.into_inner() > 1 {
            let cause = "the key no longer exists; an earlier attempt may have deleted it".into();
            return Err(BackendError::Unknown { backend: self.etcd.health().name(), cause });
        }
        Ok(if found(&freed, 0).is_some() {
            ReleaseOutcome::Stolen
        } else {
            ReleaseOutcome::Expired
        })
    }

    /// Revokes the lease. After this one step, nothing that arrives late can take the lock.
    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        Ok(if self.revoke(claim).await? {
            ReleaseOutcome::Released
        } else {
            ReleaseOutcome::Expired
        })
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        // Most locks are free, and a write would cost a disk sync on a quorum.
        if self.holder(Op::Clear, name).await?.is_none() {
            return Ok(());
        }
        let delete = |mut client: Client| {
            let prefix = prefix(name);
            async move { client.delete(prefix, Some(DeleteOptions::new().with_prefix())).await }
        };
        self.etcd.command(Op::Clear, delete).await.map(|_| ())
    }

    async fn evict(&self, name: &Name, eviction: Eviction<'_>) -> Result<(), BackendError> {
        let get = |mut client: Client| {
            let prefix = prefix(name);
            async move { client.get(prefix, Some(GetOptions::new().with_prefix())).await }
        };
        let mut keys = self.etcd.command(Op::Clear, get).await?.take_kvs();
        keys.retain(|key| {
            key.value_str().ok().and_then(Tag::from_token_suffix) == Some(eviction.tag)
        });
        // The holder goes last, so that no waiter gets the lock in between.
        keys.sort_unstable_by_key(|key| -key.create_revision());
        for keys in keys.chunks(DELETES_MAX) {
            let deletes: Vec<_> = keys.iter().map(|key| TxnOp::delete(key.key(), None)).collect();
            self.transact(Op::Clear, &Txn::new().and_then(deletes)).await?;
        }
        Ok(())
    }

    fn holders(&self) -> Option<&dyn Holders> {
        Some(self)
    }
}

/// No notifications are needed: waiters use etcd's queue, see [`Lock::queue`].
impl Waitable for EtcdLock {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ttl_is_rounded_up_to_seconds() {
        let seconds = [1, 999, 1_000, 1_001, 5_000].map(Duration::from_millis).map(whole_seconds);
        assert_eq!(seconds, [1, 1, 1, 2, 5]);
    }
}
