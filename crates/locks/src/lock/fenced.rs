//! `fenced`: the `safe` lock with a monotonically increasing fencing token. The store rejects
//! writes with a token lower than the highest it has seen.
//!
//! - Algorithm: one script grants the lock and its fencing token. The new holder first gives its
//!   token to the store, and then reads. The store compares tokens, writes and updates the ledger
//!   in one script. The idea is Chubby's sequencer (Burrows, OSDI 2006); Kleppmann, "How to do
//!   distributed locking" (2016), shows why a lock without it does not protect a store.
//! - Guarantees: no oversell, even when work or a pause exceeds the TTL: a stale writer is
//!   `fenced`. A holder may write more than once with its token. The store also rejects a write
//!   under another lock that would overwrite a sale under this one.
//! - Does not guarantee: anything across a failover or a FLUSHALL of the Redis that issues tokens:
//!   the counter may go backwards, and tokens repeat.
//! - Clock: deadline = monotonic clock before the script was sent + ttl. Correctness does not
//!   depend on this clock.
//! - Cancellation: safe at every await; the release task compares and deletes the claim's random
//!   token.
//! - Commands sent: EVALSHA of grant (EXISTS, INCR fence:{product}, SET PX). To release, and by
//!   waiters: those of `safe`. The counter never expires, and a reset leaves it alone.
//!
//! # Example
//!
//! ```no_run
//! # use std::time::Duration;
//! use locklab_locks::Locks;
//!
//! # struct Store;
//! # impl Store { async fn write_unless_newer(&self, _: Option<u64>, _: &str) -> bool { true } }
//! # async fn example(store: Store) -> Result<(), Box<dyn std::error::Error>> {
//! // Its leases are renewed, as those of a `RenewedLock`.
//! let locks = Locks::fenced("redis://127.0.0.1:6379").await?;
//! if let Some(lease) = locks.acquire("report-7", Duration::from_secs(5)).await? {
//!     if !store.write_unless_newer(lease.fencing_token(), "text").await {
//!         eprintln!("a later holder has been here: nothing was written");
//!     }
//!     println!("{:?}", lease.release().await);
//! }
//! # Ok(()) }
//! ```

use std::sync::LazyLock;

use redis::Script;
use tokio::time::Instant;

use super::safe::{KeyLock, KeyLockVariant, lock_key};
use crate::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
    },
    error::BackendError,
    lock::{Attempt, Claim, Grant},
};

/// Acquires the lock if it is free. KEYS: lock, counter. ARGV: token, TTL in ms. Returns the
/// fencing token, or nil if the lock is held. Redis does not roll back, so the command that can
/// fail comes before the one that acquires.
static GRANT: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        if redis.call('EXISTS', KEYS[1]) == 1 then return false end
        local token = redis.call('INCR', KEYS[2])
        redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
        return token
        ",
    )
});

/// The `fenced` variant, which issues fencing tokens, and renews leases if `RENEWED` is true.
pub struct Fenced<const RENEWED: bool>;

impl<const RENEWED: bool> KeyLockVariant for Fenced<RENEWED> {
    const IS_RENEWED: bool = RENEWED;

    /// Takes the lock and its fencing token in one script.
    async fn grant(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<Attempt, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let mut grant = ScriptCall::of(&GRANT, 2);
        grant.arg(lock_key(redis, name)).arg(redis.key("fence:", name));
        grant.arg(claim.token.as_str()).arg(claim.ttl_ms());
        let granted = redis.acked_script(Op::Acquire, &grant, Option::is_some);
        let granted: Option<u64> = granted.await?;
        Ok(match granted {
            Some(token) => {
                Attempt::Granted(Grant { fencing_token: Some(token), ..Grant::until(deadline) })
            }
            None => Attempt::Busy,
        })
    }
}

/// The lock of `fenced`.
pub type FencedLock = KeyLock<Fenced<false>>;

/// The `fenced` lock, renewed like `watchdog`. For long-lived holders, such as an elected leader.
pub type RenewedLock = KeyLock<Fenced<true>>;
