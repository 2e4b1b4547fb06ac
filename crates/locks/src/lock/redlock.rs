//! `redlock`: a majority of N independent Redis servers grants the lock, each as `safe` does.
//!
//! - Algorithm: Redlock ("Distributed Locks with Redis"). SET NX PX with one token goes to all
//!   nodes concurrently, each with a short timeout. A majority grants the lock for the remaining
//!   TTL, less 1 % and 2 ms for clock drift. Without a majority, the claim is released on all
//!   nodes, including those that did not reply. A node that may have lost its data does not vote:
//!   see `clients/redlock.rs`. With `extensions`, a voting round extends the lease every ttl/3, up
//!   to the requested count ("Making the algorithm more reliable: Extending the lock"). The new
//!   deadline counts from before the round was sent. A node without the claim rejects the
//!   extension, and does not create the key. A round without a majority leaves the lease unchanged
//!   until the next round. A lease is lost when it expires, or when no majority can still have the
//!   claim; then, nothing is written (`lost`).
//! - Guarantees: mutual exclusion while every holder finishes within the validity time, extended or
//!   not, and the nodes' clocks run at about the same rate. Tolerates a minority of nodes being
//!   down.
//! - Does not guarantee: anything once work or a pause exceeds the validity, or when a node's clock
//!   steps: there is no fencing token (Kleppmann, "How to do distributed locking", 2016; antirez,
//!   "Is Redlock safe?", 2016). Nor that all nodes are free after a release: a node that is down
//!   then keeps its vote until the ttl, and the next holder needs a majority of the others.
//! - Clock: deadline = monotonic clock before the first SET, or PEXPIRE, was sent + ttl − drift.
//!   Each node measures the ttl by its own clock.
//! - Cancellation: safe at every await. The release task compares and deletes the token on all
//!   nodes, and retries while a node does not reply. An extension that arrives later finds no
//!   lease.
//! - Commands sent: to each node, EVALSHA of vote (GET locklab:voter, INFO server, SET
//!   lock:{product} token NX PX ttl, GET); EVALSHA of extend (GET locklab:voter, INFO server, GET,
//!   PEXPIRE); EVALSHA of forget (GET, DEL, PUBLISH released:{product}); and once a second EVALSHA
//!   of mark (INFO server, GET and SET locklab:voter). By waiters, and to show holders: those of
//!   `safe`, but EVALSHA of time-left (GET locklab:voter, INFO server, PTTL) instead of PTTL.
//!
//! # Example
//!
//! ```no_run
//! # use std::time::Duration;
//! use locklab_locks::Locks;
//!
//! # async fn work() {}
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let nodes = ["redis://10.0.0.1:6379", "redis://10.0.0.2:6379", "redis://10.0.0.3:6379"];
//! let locks = Locks::redlock(nodes).await?;
//! if let Some(lease) = locks.acquire("invoice-7", Duration::from_secs(10)).await? {
//!     tokio::select! { () = work() => {}, () = lease.ended() => {} }
//!     println!("{:?}", lease.release().await);
//! }
//! # Ok(()) }
//! ```

mod holders;
mod scripts;

use std::{collections::HashMap, sync::Arc};

use async_trait::async_trait;
use rand::RngExt;
use redis::Script;
use tokio::time::{self, Duration, Instant};

use self::scripts::{EXTEND, RELEASE, TIME_LEFT, VOTE};
use crate::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
        redlock::{RedlockClient, VOTER_KEY},
        subscription::Subscription,
    },
    error::BackendError,
    lock::{
        Attempt, Claim, Eviction, Grant, Lock, ReleaseOutcome, Votes,
        holders::Holders,
        safe::{self, lock_key, released_channel},
    },
    name::Name,
    wait::Waitable,
};

/// The allowance for clock drift during a lease: 1 % of its TTL, plus 2 ms.
const DRIFT_PER_TTL: u32 = 100;
const DRIFT: Duration = Duration::from_millis(2);

/// How many rounds must fit into a TTL, so that a failed extension can be retried.
const ROUNDS_PER_TTL: u32 = 6;

/// The validity time of a lease: its TTL less the allowance for clock drift.
pub fn validity(ttl: Duration) -> Duration {
    ttl.saturating_sub(ttl / DRIFT_PER_TTL + DRIFT)
}

type Vote = Result<bool, BackendError>;

struct Round {
    votes: Votes,
    answers: Vec<Vote>,
    /// Whether the lock is certainly free: no other claim has a majority, even with the votes of
    /// all nodes that did not reply.
    is_free: bool,
}

/// The lock of `redlock`.
pub struct RedlockLock {
    nodes: Arc<RedlockClient>,
}

impl RedlockLock {
    /// Creates the lock over these nodes.
    #[must_use]
    pub fn new(nodes: Arc<RedlockClient>) -> Self {
        Self { nodes }
    }

    /// Runs a voting round on all nodes. Waits for each node for at most `node_timeout`, or its own
    /// timeout.
    async fn vote(&self, op: Op, script: &Script, claim: &Claim, node_timeout: Duration) -> Round {
        let may_be_unmarked = u8::from(!self.nodes.is_guarded());
        let vote = |node: Arc<RedisClient>| async move {
            let mut ask = ScriptCall::of(script, 2);
            ask.arg(lock_key(&node, claim.name.as_str())).arg(node.key(VOTER_KEY, ""));
            ask.arg(claim.token.as_str()).arg(claim.ttl_ms()).arg(may_be_unmarked);
            let reply = node.script::<(i64, String)>(op, &ask);
            let (vote, other) = time::timeout(node_timeout, reply).await.map_err(|elapsed| {
                BackendError::Unknown { backend: node.name(), cause: elapsed.into() }
            })??;
            if vote >= 0 {
                return Ok((vote == 1, other));
            }
            let cause = "the node may have lost its data, and cannot vote yet".into();
            Err(BackendError::Unavailable { backend: node.name(), cause })
        };
        let mut others: HashMap<String, usize> = HashMap::new();
        let count = |answer: Result<(bool, String), BackendError>| {
            answer.map(|(granted, other)| {
                if !granted {
                    *others.entry(other).or_default() += 1;
                }
                granted
            })
        };
        let answers: Vec<Vote> = self.nodes.ask(vote).await.into_iter().map(count).collect();
        let votes = Votes::count(&answers);
        self.nodes.count_votes(votes.granted, votes.refused, votes.failed);
        let max_votes = others.into_values().max().unwrap_or(0);
        Round { votes, answers, is_free: max_votes + votes.failed < self.nodes.quorum() }
    }

    /// Releases a claim on all nodes, and returns each reply. With `publishes`, notifies a waiter.
    async fn release_on_nodes(
        &self,
        claim: &Claim,
        publishes: bool,
    ) -> Vec<Result<i64, BackendError>> {
        let release = |node: Arc<RedisClient>| async move {
            let name = claim.name.as_str();
            let mut release = ScriptCall::of(&RELEASE, 1);
            let channel = publishes.then(|| released_channel(&node, name));
            release.arg(lock_key(&node, name)).arg(claim.token.as_str()).arg(channel);
            node.script::<i64>(Op::Release, &release).await
        };
        self.nodes.ask(release).await
    }

    /// The answers, if a majority of nodes has answered.
    fn majority<T>(&self, answers: Vec<Result<T, BackendError>>) -> Result<Vec<T>, BackendError> {
        if answers.iter().filter(|answer| answer.is_ok()).count() < self.nodes.quorum() {
            return Err(self.nodes.no_quorum_error(answers));
        }
        Ok(answers.into_iter().flatten().collect())
    }
}

#[async_trait]
impl Lock for RedlockLock {
    /// A lease must not outlast the time for which a node that lost its data is barred from voting.
    fn lease_ttl(&self, ttl: Duration) -> Duration {
        self.nodes.ttl_max().map_or(ttl, |max_votes| ttl.min(max_votes))
    }

    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        let sent = Instant::now();
        let round = self.vote(Op::Acquire, &VOTE, claim, Duration::MAX).await;
        let Round { votes, answers, is_free } = round;
        if votes.granted >= self.nodes.quorum() {
            let grant = Grant::until(sent + validity(claim.ttl));
            let renewals_max = claim.extensions;
            let votes = Some(votes);
            return Ok(Attempt::Granted(Grant { renewals_max, votes, ..grant }));
        }
        let is_unknown = |vote: &Vote| vote.as_ref().is_err_and(BackendError::is_unknown);
        let mut is_settled = true;
        if answers.iter().any(|vote| matches!(vote, Ok(true)) || is_unknown(vote)) {
            // Notify waiters only if the lock is free. Otherwise, a failed caller would wake
            // itself, and use up its retries immediately.
            let released = self.release_on_nodes(claim, is_free).await;
            // A vote without a reply may be granted after the release. A node that never got the
            // request, or rejected it, has nothing to release.
            is_settled = answers.iter().zip(&released).all(|(vote, released)| match vote {
                Ok(granted) => !granted || released.is_ok(),
                Err(_) => !is_unknown(vote),
            });
        }
        if votes.granted + votes.refused < self.nodes.quorum() {
            let error = self.nodes.no_quorum_error(answers);
            return Err(if is_settled { error } else { error.into_unknown() });
        }
        // A majority replied, but neither grants nor rejections have a majority.
        let is_split = is_free || votes.refused < self.nodes.quorum();
        if is_split {
            // Random backoff of up to three rounds, so that the split vote does not repeat.
            let pause = claim.token.rng().random_range(Duration::ZERO..=sent.elapsed() * 3);
            time::sleep(pause).await;
        }
        Ok(Attempt::Outvoted { votes, is_split, is_settled })
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        let sent = Instant::now();
        // A hanging node must not delay the next round, whatever its timeout.
        let node_timeout = claim.ttl / ROUNDS_PER_TTL;
        let Round { votes, answers, .. } = self.vote(Op::Renew, &EXTEND, claim, node_timeout).await;
        if votes.granted >= self.nodes.quorum() {
            return Ok(Some(sent + validity(claim.ttl)));
        }
        if answers.len() - votes.refused < self.nodes.quorum() {
            // The nodes without the claim may grant the lock to another caller.
            return Ok(None);
        }
        Err(self.nodes.no_quorum_error(answers))
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let answers = self.release_on_nodes(claim, true).await;
        let count = |of: i64| answers.iter().flatten().filter(|&&answer| answer == of).count();
        let freed = count(1);
        let stolen = count(-1);
        if freed >= self.nodes.quorum() {
            return Ok(ReleaseOutcome::Released);
        }
        let failed = answers.iter().filter(|answer| answer.is_err()).count();
        if freed + failed >= self.nodes.quorum() {
            // The silent nodes may have voted for this claim, so that it was the holder until now.
            return Err(self.nodes.no_quorum_error(answers).into_unknown());
        }
        Ok(if stolen > 0 { ReleaseOutcome::Stolen } else { ReleaseOutcome::Expired })
    }

    /// Fails unless all nodes replied, because the others may still have the claim.
    async fn undo(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let answers = self.release_on_nodes(claim, false).await;
        let freed = answers.iter().flatten().filter(|&&answer| answer == 1).count();
        if freed >= self.nodes.quorum() {
            // The claim was the holder. Notify waiters only in this case: failed claims are undone
            // too, and would wake their own callers.
            self.release_on_nodes(claim, true).await;
        }
        if answers.iter().any(Result::is_err) {
            return Err(self.nodes.no_quorum_error(answers).into_unknown());
        }
        Ok(if freed > 0 { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        let clear = |node: Arc<RedisClient>| async move { safe::clear(&node, name.as_str()).await };
        self.majority(self.nodes.ask(clear).await)?;
        Ok(())
    }

    async fn evict(&self, name: &Name, eviction: Eviction<'_>) -> Result<(), BackendError> {
        let tag = eviction.tag;
        let evict =
            |node: Arc<RedisClient>| async move { safe::evict(&node, name.as_str(), tag).await };
        self.majority(self.nodes.ask(evict).await)?;
        Ok(())
    }

    fn holders(&self) -> Option<&dyn Holders> {
        Some(self)
    }
}

#[async_trait]
impl Waitable for RedlockLock {
    /// Subscribes on one node, because every node publishes each release.
    async fn subscribe(&self, name: &Name) -> Result<Option<Subscription>, BackendError> {
        let mut last = Ok(None);
        for node in self.nodes.clients().iter().filter(|node| node.health().is_up()) {
            let channel = released_channel(node, name.as_str()).to_string();
            last = node.subscriber().subscribe(&channel).await.map(Some);
            if last.is_ok() {
                break;
            }
        }
        last
    }

    async fn waiters(&self, name: &Name) -> Result<u64, BackendError> {
        let waiters =
            |node: Arc<RedisClient>| async move { safe::waiters(&node, name.as_str()).await };
        Ok(self.nodes.ask(waiters).await.into_iter().flatten().max().unwrap_or(0))
    }

    /// The time until a majority of nodes is free. A non-voting node does not count as free: a
    /// waiter would retry immediately and fail until its retries are used up.
    async fn time_left(&self, name: &Name) -> Result<Option<Duration>, BackendError> {
        let may_be_unmarked = u8::from(!self.nodes.is_guarded());
        let left = |node: Arc<RedisClient>| async move {
            let mut ask = ScriptCall::of(&TIME_LEFT, 2);
            ask.arg(lock_key(&node, name.as_str())).arg(node.key(VOTER_KEY, ""));
            ask.arg(may_be_unmarked);
            node.script(Op::TimeLeft, &ask).await.map(safe::parse_pttl)
        };
        let answers = self.majority(self.nodes.ask(left).await)?;
        // A key that does not expire is no lease of ours, and never frees its node.
        let mut left: Vec<Duration> = answers.into_iter().flatten().collect();
        left.sort_unstable();
        Ok(left.get(self.nodes.quorum() - 1).copied())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn drift_shortens_a_lease() {
        assert_eq!(validity(Duration::from_secs(1)), Duration::from_millis(988));
        assert_eq!(validity(Duration::from_millis(1)), Duration::ZERO, "nothing is left");
    }
}
