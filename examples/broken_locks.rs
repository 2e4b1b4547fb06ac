//! The `locklab` program with two locks that claim the guarantee of `safe`, and break it.
//! `oversell --lock=no-nx` exposes one, and `pitfalls --lock=plain-del` the other.

use std::process::ExitCode;

use locklab::registry::{self, Definition, RegisterError};
use locklab_locks::{
    clients::{metrics::Op, redis::RedisClient},
    error::BackendError,
    lock::{
        Attempt, Claim, Grant, ReleaseOutcome,
        safe::{KeyLockVariant, lock_key},
    },
};
use locklab_shop::strategy::StrategyId;
use tokio::time::Instant;

fn main() -> Result<ExitCode, RegisterError> {
    registry::register([
        Definition::redis_lock::<NoNx>("no-nx", StrategyId::Safe).title("SET without NX"),
        Definition::redis_lock::<PlainDel>("plain-del", StrategyId::Safe).title("Plain DEL"),
    ])?;
    Ok(locklab::program::run())
}

/// Overwrites the lock of the current holder.
struct NoNx;

impl KeyLockVariant for NoNx {
    async fn grant(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<Attempt, BackendError> {
        // The TTL may start as soon as the command is sent.
        let deadline = Instant::now() + claim.ttl;
        let mut set = redis::cmd("SET");
        set.arg(lock_key(redis, name)).arg(claim.token.as_str()).arg("PX").arg(claim.ttl_ms());
        redis.command::<()>(Op::Acquire, &set).await?;
        Ok(Attempt::Granted(Grant::until(deadline)))
    }
}

/// Deletes the lock even if another client holds it by now.
struct PlainDel;

impl KeyLockVariant for PlainDel {
    async fn release(
        redis: &RedisClient,
        name: &str,
        _: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        let mut del = redis::cmd("DEL");
        del.arg(lock_key(redis, name));
        let is_deleted = redis.command(Op::Release, &del).await?;
        Ok(if is_deleted { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }
}
