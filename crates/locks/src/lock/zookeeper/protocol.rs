//! Acquire, renew and release for the `zookeeper` lock. `lock/zookeeper.rs` describes the protocol.

use std::{
    collections::HashMap,
    sync::{
        Arc,
        atomic::{AtomicU32, Ordering},
    },
};

use async_trait::async_trait;
use futures_util::future::try_join_all;
use parking_lot::Mutex;
use tokio::time::{self, Duration, Instant};
use zookeeper_client::{Client, CreateMode, Stat};

use super::{
    no_auth::{none_if_no_auth, ours},
    paths::{parent, prefix, tag},
    sequence_numbers,
};
use crate::{
    clients::{metrics::Op, zookeeper::ZooKeeperClient},
    error::BackendError,
    fault::Action,
    lock::{
        Attempt, Claim, Eviction, Grant, Lock, ReleaseOutcome, WaitLimit, busy_hints::BusyHints,
        holders::Holders,
    },
    name::Name,
    token::OwnerToken,
    wait::{Waitable, stopwatch::Wait},
};

/// The delay before a failed check is retried.
const RETRY_DELAY: Duration = Duration::from_millis(100);
/// The maximum attempts to create a node: ZooKeeper may delete the parent while it is empty.
const CREATES_MAX: u32 = 3;

/// The lock of `zookeeper`.
pub struct ZooKeeperLock {
    pub(super) zookeeper: Arc<ZooKeeperClient>,
    /// The dedicated sessions of claims with a crash fault.
    dedicated_sessions: Mutex<HashMap<OwnerToken, Client>>,
    /// Each claim's node name, cached to avoid listing a long queue.
    nodes: Mutex<HashMap<OwnerToken, String>>,
    hints: BusyHints,
}

/// The name of a claim's node, if it is among these.
fn find_own_node(names: &[String], claim: &Claim) -> Option<String> {
    let prefix = prefix(&claim.token);
    names.iter().find(|name| name.starts_with(&prefix)).cloned()
}

/// The grant for a node that is first.
fn granted(deadline: Instant, node: &Stat) -> Attempt {
    let fencing_token = Some(node.czxid.unsigned_abs());
    Attempt::Granted(Grant { fencing_token, ..Grant::until(deadline) }).renewed()
}

impl ZooKeeperLock {
    /// Creates the lock over this client.
    #[must_use]
    pub fn new(zookeeper: &Arc<ZooKeeperClient>) -> Self {
        let dedicated_sessions = Mutex::default();
        let nodes = Mutex::default();
        Self {
            zookeeper: Arc::clone(zookeeper),
            dedicated_sessions,
            nodes,
            hints: BusyHints::new(),
        }
    }

    /// The session of a claim: its own while that lives, and otherwise the shared one.
    async fn session(&self, claim: &Claim) -> Result<Client, BackendError> {
        let dedicated = self.dedicated_sessions.lock().get(&claim.token).cloned();
        match dedicated.filter(|session| !session.state().is_terminated()) {
            Some(session) => Ok(session),
            None => self.zookeeper.connected_session().await,
        }
    }

    /// Forgets a claim that has ended.
    fn forget(&self, claim: &Claim) {
        self.dedicated_sessions.lock().remove(&claim.token);
        self.nodes.lock().remove(&claim.token);
    }

    /// Makes a claim, in a session of its own if the claim is to crash. With `limit`, waits for
    /// its turn.
    async fn claim(
        &self,
        claim: &Claim,
        limit: Option<WaitLimit<'_>>,
    ) -> Result<Attempt, BackendError> {
        let session = if claim.faults.iter().any(|fault| fault.action == Action::Crash) {
            let dedicated_sessions = self.zookeeper.session_apart().await?;
            self.dedicated_sessions.lock().insert(claim.token.clone(), dedicated_sessions.clone());
            dedicated_sessions
        } else {
            self.zookeeper.connected_session().await?
        };
        let attempt = match limit {
            Some(limit) => self.enqueue_in_session(&session, claim, limit).await,
            None => self.attempt_in(&session, claim).await,
        };
        let may_hold = match &attempt {
            Ok(attempt) => matches!(attempt, Attempt::Granted(_)),
            Err(error) => error.is_unknown(),
        };
        if !may_hold {
            self.forget(claim);
        }
        attempt
    }

    /// The contenders for a name in the order of creation, so that the holder is first.
    pub(super) async fn ordered_contenders(
        &self,
        op: Op,
        session: &Client,
        name: &Name,
    ) -> Result<Vec<String>, BackendError> {
        let mut nodes = self.contenders(op, session, name).await?;
        nodes.retain(|node| sequence_numbers::sequence(node).is_some());
        if nodes.len() < 2 || sequence_numbers::are_numbered_in_order(&nodes) {
            nodes.sort_by_cached_key(|node| sequence_numbers::sequence(node));
            return Ok(nodes);
        }
        let czxids = try_join_all(nodes.iter().map(|node| self.czxid(op, session, name, node)));
        let czxids = czxids.await?.into_iter().zip(nodes);
        let mut nodes: Vec<_> = czxids.filter_map(|(czxid, node)| Some((czxid?, node))).collect();
        nodes.sort_unstable();
        Ok(nodes.into_iter().map(|(_, node)| node).collect())
    }

    /// The transaction that created a node. `None`: the node has been deleted.
    async fn czxid(
        &self,
        op: Op,
        session: &Client,
        name: &Name,
        node: &str,
    ) -> Result<Option<i64>, BackendError> {
        let path = format!("{}/{node}", parent(name));
        let stat = async |session: &Client| none_if_no_auth(session.check_stat(&path).await);
        Ok(match self.zookeeper.idempotent_command(op, session, stat).await? {
            // An unreadable node may be the holder's, so it goes first.
            Some(None) => Some(i64::MIN),
            stat => stat.flatten().flatten().map(|stat| stat.czxid),
        })
    }

    /// The contenders for a name, as the connected server sees them.
    async fn contenders(
        &self,
        op: Op,
        session: &Client,
        name: &Name,
    ) -> Result<Vec<String>, BackendError> {
        let path = parent(name);
        let list = async |session: &Client| none_if_no_auth(session.list_children(&path).await);
        let listed = self.zookeeper.idempotent_command(op, session, list).await?;
        Ok(ours(listed, name)?.unwrap_or_default())
    }

    /// The contenders for a name, after a sync, because the connected server may lag.
    async fn all_contenders(
        &self,
        op: Op,
        session: &Client,
        name: &Name,
    ) -> Result<Vec<String>, BackendError> {
        let path = parent(name);
        let list = async |session: &Client| {
            // Both are pipelined, and processed in order.
            let synced = session.sync(&path);
            let listed = session.list_children(&path);
            synced.await?;
            none_if_no_auth(listed.await)
        };
        let listed = self.zookeeper.idempotent_command(op, session, list).await?;
        Ok(ours(listed, name)?.unwrap_or_default())
    }

    /// Creates the claim's node, and its parents if they are missing. Returns the node's name as
    /// well.
    async fn create(
        &self,
        session: &Client,
        claim: &Claim,
    ) -> Result<(String, Stat), BackendError> {
        let parent = parent(&claim.name);
        let prefix = prefix(&claim.token);
        let path = format!("{parent}/{prefix}");
        let (mut tries, mut resends) = (1, 0);
        loop {
            let create = async |session: &Client| {
                let options = CreateMode::EphemeralSequential.with_acls(self.zookeeper.acls());
                none_if_no_auth(session.create(&path, &[], &options).await)
            };
            let created = self.zookeeper.command_or_not_found(Op::Enqueue, session, create).await;
            match created.and_then(|created| ours(created, &claim.name)) {
                Ok(Some((stat, number))) => {
                    let node = format!("{prefix}{number}");
                    self.nodes.lock().insert(claim.token.clone(), node.clone());
                    return Ok((node, stat));
                }
                Ok(None) if tries < CREATES_MAX => tries += 1,
                Ok(None) => {
                    let cause = "the parent node keeps being deleted".into();
                    return Err(BackendError::Refused { backend: "zookeeper", cause });
                }
                Err(error) if error.is_unknown() => {
                    // The node may exist.
                    self.zookeeper.reconnected(session).await;
                    match self.find(Op::Acquire, session, claim).await {
                        Ok(Some(found)) => return Ok(found),
                        // The lookup has synced, and a session's requests are ordered. So the lost
                        // one can no longer create a node.
                        Ok(None) if resends < CREATES_MAX => resends += 1,
                        _ => return Err(error),
                    }
                    continue;
                }
                Err(error) => return Err(error),
            }
            let make = async |session: &Client| {
                let options = CreateMode::Container.with_acls(self.zookeeper.acls());
                session.mkdir(&parent, &options).await
            };
            if self.zookeeper.idempotent_command(Op::Enqueue, session, make).await?.is_none() {
                // The supervisor makes it again.
                let cause = "the root node of all locks was deleted".into();
                return Err(BackendError::Unavailable { backend: "zookeeper", cause });
            }
        }
    }

    /// Looks for the claim's node, and returns its name as well.
    async fn find(
        &self,
        op: Op,
        session: &Client,
        claim: &Claim,
    ) -> Result<Option<(String, Stat)>, BackendError> {
        let mut known = self.nodes.lock().get(&claim.token).cloned();
        if known.is_none() {
            known = find_own_node(&self.all_contenders(op, session, &claim.name).await?, claim);
        }
        let Some(name) = known else { return Ok(None) };
        let path = format!("{}/{name}", parent(&claim.name));
        let read_stat = async |session: &Client| {
            // Both are sent at once, as in `all_contenders`.
            let synced = session.sync(&path);
            let stat = session.check_stat(&path);
            synced.await?;
            stat.await
        };
        let stat = self.zookeeper.idempotent_command(op, session, read_stat).await?.flatten();
        Ok(stat.map(|stat| (name, stat)))
    }

    /// Deletes a node. `None`: there was none. [`ReleaseOutcome::Unknown`]: the node is gone, but
    /// the reply that would tell whether this call deleted it was lost.
    async fn delete(
        &self,
        op: Op,
        session: &Client,
        name: &Name,
        node: &str,
    ) -> Result<Option<ReleaseOutcome>, BackendError> {
        let path = format!("{}/{node}", parent(name));
        let sends = AtomicU32::new(0);
        // Safe to repeat, because no other node ever gets this name.
        let delete = async |session: &Client| {
            sends.fetch_add(1, Ordering::Relaxed);
            none_if_no_auth(session.delete(&path, None).await)
        };
        let deleted = self.zookeeper.idempotent_command(op, session, delete).await?;
        Ok(match ours(deleted, name)? {
            Some(()) => Some(ReleaseOutcome::Released),
            None => (sends.load(Ordering::Relaxed) > 1).then_some(ReleaseOutcome::Unknown),
        })
    }

    async fn attempt_in(&self, session: &Client, claim: &Claim) -> Result<Attempt, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let (name, stat) = self.create(session, claim).await?;
        // The node exists by now, so any failure is `Unknown`.
        let names = self.ordered_contenders(Op::Acquire, session, &claim.name).await;
        let names = names.map_err(BackendError::into_unknown)?;
        if !names.contains(&name) {
            // The node was deleted, for example by a reset.
            return Ok(Attempt::Busy);
        }
        if names.first() != Some(&name) {
            let deleted = self.delete(Op::Acquire, session, &claim.name, &name).await;
            deleted.map_err(BackendError::into_unknown)?;
            return Ok(Attempt::Busy);
        }
        Ok(granted(deadline, &stat))
    }

    async fn enqueue_in_session(
        &self,
        session: &Client,
        claim: &Claim,
        WaitLimit { until, gone: cancel_token }: WaitLimit<'_>,
    ) -> Result<Attempt, BackendError> {
        let (name, stat) = self.create(session, claim).await?;
        let turn = time::timeout_at(until, self.wait_turn(session, claim, &name));
        // False: timed out, cancelled, or the node is gone.
        let is_first_in_queue =
            matches!(cancel_token.run_until_cancelled(turn).await, Some(Ok(true)));
        // The wait may have taken longer than a ttl. The node may have just gone, or may be left
        // over from a session that has ended.
        if is_first_in_queue
            && let Some(deadline) = self.renew(claim).await.map_err(BackendError::into_unknown)?
        {
            return Ok(granted(deadline, &stat));
        }
        let left = self.release(claim).await.map_err(BackendError::into_unknown)?;
        tracing::trace!(name = %claim.name, ?left, "left the queue");
        Ok(Attempt::Busy)
    }

    /// Waits until no other node is before the claim's. False: the claim has lost its place.
    async fn wait_turn(&self, session: &Client, claim: &Claim, name: &str) -> bool {
        while !session.state().is_terminated() {
            let Ok(names) = self.ordered_contenders(Op::Acquire, session, &claim.name).await else {
                // While ZooKeeper does not answer, the claim keeps its place for as long as the
                // session lasts.
                self.zookeeper.reconnected(session).await;
                time::sleep(RETRY_DELAY).await;
                continue;
            };
            let Some(index) = names.iter().position(|other| other == name) else { return false };
            let Some(predecessor) = names[..index].last() else { return true };
            let path = format!("{}/{predecessor}", parent(&claim.name));
            Wait::Lock.label(self.zookeeper.until_deleted(session, &path)).await;
        }
        // The claim's node expired with the session. A retry needs the next session.
        self.zookeeper.another_session().await;
        false
    }
}

#[async_trait]
impl Lock for ZooKeeperLock {
    /// At most two thirds of the session timeout. The connected server forwards heartbeats to the
    /// leader only periodically. If it is partitioned from the leader, the session may expire
    /// sooner than one timeout after the last reply.
    fn lease_ttl(&self, ttl: Duration) -> Duration {
        ttl.min(self.zookeeper.session_timeout() * 2 / 3)
    }

    /// The node lasts as long as the session, which all claims share.
    fn outlives_ttl(&self) -> bool {
        true
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        // Under contention, most tries end here, and have written nothing.
        if self.hints.record_attempt(&claim.name) {
            let session = self.zookeeper.connected_session().await?;
            if sequence_numbers::any(&self.contenders(Op::Acquire, &session, &claim.name).await?) {
                return Ok(Attempt::Busy);
            }
        }
        self.claim(claim, None).await
    }

    fn has_queue(&self) -> bool {
        true
    }

    async fn queue(&self, claim: &Claim, limit: WaitLimit<'_>) -> Result<Attempt, BackendError> {
        self.claim(claim, Some(limit)).await
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let session = self.session(claim).await?;
        let found = self.find(Op::Renew, &session, claim).await?;
        // A node of a session that has ended is listed until every server knows of that end.
        // Curator took such a node for its own (CURATOR-604).
        let is_ours = found.is_some_and(|(_, it)| it.ephemeral_owner == session.session_id().0);
        Ok(is_ours.then_some(deadline))
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        self.hints.record_release(&claim.name);
        let session = self.session(claim).await?;
        // If the answer to this deletion is lost, the next try lists all nodes.
        let known = self.nodes.lock().remove(&claim.token);
        if let Some(node) = known
            && let Some(outcome) = self.delete(Op::Release, &session, &claim.name, &node).await?
        {
            self.forget(claim);
            return Ok(outcome);
        }
        let names = self.all_contenders(Op::Release, &session, &claim.name).await?;
        let deleted = match find_own_node(&names, claim) {
            Some(name) => self.delete(Op::Release, &session, &claim.name, &name).await?,
            None => None,
        };
        self.forget(claim);
        Ok(match deleted {
            Some(outcome) => outcome,
            None if sequence_numbers::any(&names) => ReleaseOutcome::Stolen,
            None => ReleaseOutcome::Expired,
        })
    }

    /// Drops the claim's own session without closing it, as the death of its process would.
    fn crash(&self, claim: &Claim) {
        self.forget(claim);
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        let session = self.zookeeper.connected_session().await?;
        for node in self.all_contenders(Op::Clear, &session, name).await? {
            self.delete(Op::Clear, &session, name, &node).await?;
        }
        Ok(())
    }

    async fn evict(&self, name: &Name, eviction: Eviction<'_>) -> Result<(), BackendError> {
        let session = self.zookeeper.connected_session().await?;
        for node in self.all_contenders(Op::Clear, &session, name).await? {
            if tag(&node) == Some(eviction.tag) {
                self.delete(Op::Clear, &session, name, &node).await?;
            }
        }
        Ok(())
    }

    fn holders(&self) -> Option<&dyn Holders> {
        Some(self)
    }
}

/// No notifications are needed: waiters use ZooKeeper's queue, see [`Lock::queue`].
impl Waitable for ZooKeeperLock {}
