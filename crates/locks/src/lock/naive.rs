//! `naive`: SETNX, then EXPIRE, then DEL. This is how not to do it, kept to show what goes wrong.
//!
//! - Algorithm: three commands, which are not atomic together.
//! - Guarantees: mutual exclusion while no holder crashes or works longer than the TTL.
//! - Does not guarantee: that the lock ever expires after a crash between SETNX and EXPIRE; nor
//!   that DEL frees the holder's own lock rather than the next holder's.
//! - Clock: deadline = monotonic clock before PEXPIRE was sent + ttl.
//! - Cancellation: leaks. A dropped or unanswered acquire may leave a lock without an expiry. DEL
//!   cannot tell that lock from another holder's, so the release task leaves it alone.
//! - Commands sent: SETNX lock:{product} token; PEXPIRE (EXPIRE, for a ttl in milliseconds);
//!   EVALSHA of GET, DEL and PUBLISH, in which GET only shows whose lock DEL has freed. By waiters:
//!   those of `safe`.

use std::sync::LazyLock;

use redis::Script;
use tokio::time::Instant;

use super::safe::{KeyLock, KeyLockVariant, Safe, lock_key, released_channel};
use crate::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
    },
    error::BackendError,
    lock::{Attempt, Claim, Grant, ReleaseOutcome},
    step::Step,
};

/// Deletes the lock unconditionally, and returns its holder. A script rather than a transaction,
/// because some Redis versions reject every transaction when out of memory. KEYS: lock. ARGV:
/// channel.
static DELETE: LazyLock<Script> = LazyLock::new(|| {
    Script::new(
        r"
        local holder = redis.call('GET', KEYS[1])
        redis.call('DEL', KEYS[1])
        redis.pcall('PUBLISH', ARGV[1], '')
        return holder
        ",
    )
});

/// The variant of `naive`, whose steps are not atomic.
pub struct Naive;

impl KeyLockVariant for Naive {
    async fn grant(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<Attempt, BackendError> {
        let key = lock_key(redis, name);
        let mut setnx = redis::cmd("SETNX");
        setnx.arg(key).arg(claim.token.as_str());
        let created: bool = redis.command(Op::Acquire, &setnx).await?;
        if !created {
            return Ok(Attempt::Busy);
        }
        claim.faults.inject(Step::BetweenSetnxAndExpire).await?;
        let deadline = Instant::now() + claim.ttl;
        let mut expire = redis::cmd("PEXPIRE");
        expire.arg(key).arg(claim.ttl_ms());
        // The key exists. If PEXPIRE fails, this claim may hold the lock forever.
        let expires = redis.acked_command(Op::Acquire, &expire, |()| true);
        expires.await.map_err(BackendError::into_unknown)?;
        Ok(Attempt::Granted(Grant::until(deadline)))
    }

    async fn release(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        let key = lock_key(redis, name);
        let mut delete = ScriptCall::of(&DELETE, 1);
        delete.arg(key).arg(released_channel(redis, name));
        let holder: Option<String> = redis.script(Op::Release, &delete).await?;
        Ok(match holder {
            Some(holder) if holder == claim.token.as_str() => ReleaseOutcome::Released,
            Some(_) => ReleaseOutcome::Stolen,
            None => ReleaseOutcome::Expired,
        })
    }

    /// Does nothing, because `naive` cannot tell its own lock from another holder's.
    async fn undo(_: &RedisClient, _: &str, _: &Claim) -> Result<ReleaseOutcome, BackendError> {
        Ok(ReleaseOutcome::Unknown)
    }

    async fn release_checked(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        Safe::release(redis, name, claim).await
    }
}

/// The lock of `naive`.
pub type NaiveLock = KeyLock<Naive>;
