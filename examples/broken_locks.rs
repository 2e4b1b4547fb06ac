//! The `locklab` program with flawed strategies, each of which claims the guarantee of its base.
//!
//! | strategy | result |
//! |---|---|
//! | `no-nx` | `oversell` fails it |
//! | `plain-del` | `pitfalls` fails it |
//! | `get-then-del` | no scenario fails it, because none pauses a release. `locklab check` does |
//! | `late-ttl` | `pitfalls` fails it |
//! | `repaired-ttl` | `pitfalls` passes it: the flaw of `late-ttl` only delays the next buyer |
//! | `no-ledger` | `oversell` fails it |
//! | `opaque` | `/locks` and `pitfalls` cannot inspect it |
//! | `no-server` | it is unavailable, because its own backend is not configured |

use std::{process::ExitCode, sync::Arc};

use async_trait::async_trait;
use locklab::registry::{self, Definition, RegisterError};
use locklab_locks::{
    clients::{metrics::Op, redis::RedisClient},
    error::BackendError,
    lock::{
        Attempt, Claim, Grant, Lock, ReleaseOutcome,
        safe::{KeyLockVariant, lock_key},
    },
    name::Name,
    step::Step,
    wait::Waitable,
};
use locklab_shop::{
    history::recorder::OrderRecorder,
    lock_free::LockFreeStrategy,
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    stock::Stock,
    strategy::{Expected, StrategyId},
};
use tokio::time::Instant;

fn main() -> Result<ExitCode, RegisterError> {
    registry::register([
        Definition::redis_lock::<NoNx>("no-nx", StrategyId::Safe).title("SET without NX"),
        Definition::redis_lock::<PlainDel>("plain-del", StrategyId::Safe).title("Plain DEL"),
        Definition::redis_lock::<GetThenDel>("get-then-del", StrategyId::Safe),
        Definition::redis_lock::<LateTtl<false>>("late-ttl", StrategyId::Naive)
            .expected(Expected::ExactWithinTtl),
        Definition::redis_lock::<LateTtl<true>>("repaired-ttl", StrategyId::Naive)
            .expected(Expected::ExactWithinTtl),
        Definition::lock_free("no-ledger", StrategyId::Atomic, |_| Ok(Arc::new(NoLedger))),
        Definition::lock("opaque", StrategyId::Safe, |_| Ok(Arc::new(Opaque))),
        Definition::lock("no-server", StrategyId::Safe, |_| Err("it has no address".to_owned()))
            .backend("memcached"),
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

/// Checks the owner in the client. If the lock changes hands before the DEL, it frees the new one.
struct GetThenDel;

impl KeyLockVariant for GetThenDel {
    async fn release(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        let get = redis::Cmd::get(lock_key(redis, name));
        let owner: Option<String> = redis.command(Op::Release, &get).await?;
        if owner.as_deref() != Some(claim.token.as_str()) {
            return Ok(ReleaseOutcome::Expired);
        }
        PlainDel::release(redis, name, claim).await
    }
}

/// Sets the TTL with a second command. With `REPAIRS`, a waiter sets a TTL that is missing.
struct LateTtl<const REPAIRS: bool>;

impl<const REPAIRS: bool> KeyLockVariant for LateTtl<REPAIRS> {
    async fn grant(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<Attempt, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let key = lock_key(redis, name).to_string();
        let create = redis::Cmd::set_nx(&key, claim.token.as_str());
        let expire = redis::Cmd::pexpire(&key, claim.ttl_ms() as i64);
        if redis.command(Op::Acquire, &create).await? {
            claim.faults.inject(Step::BetweenSetnxAndExpire).await?;
            redis.command::<()>(Op::Acquire, &expire).await?;
            return Ok(Attempt::Granted(Grant::until(deadline)));
        }
        if REPAIRS && redis.command::<i64>(Op::Acquire, &redis::Cmd::pttl(&key)).await? == -1 {
            redis.command::<()>(Op::Acquire, &expire).await?;
        }
        Ok(Attempt::Busy)
    }
}

/// Confirms every purchase, and records none in the ledger.
struct NoLedger;

#[async_trait]
impl LockFreeStrategy for NoLedger {
    async fn sell(&self, _: &Order, _: &dyn Stock, receipt: &mut Receipt, _: &mut OrderRecorder) {
        receipt.outcome = Outcome::Sold;
    }
}

/// Grants every attempt, and implements only the required methods.
struct Opaque;

impl Waitable for Opaque {}

#[async_trait]
impl Lock for Opaque {
    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        Ok(Attempt::Granted(Grant::until(Instant::now() + claim.ttl)))
    }

    async fn release(&self, _: &Claim) -> Result<ReleaseOutcome, BackendError> {
        Ok(ReleaseOutcome::Released)
    }

    async fn clear(&self, _: &Name) -> Result<(), BackendError> {
        Ok(())
    }
}
