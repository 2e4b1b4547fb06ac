//! The whole `locklab` program, with one more strategy: `lock=unlink`.

use std::process::ExitCode;

use locklab::registry::{self, Definition, RegisterError};
use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
    },
    error::BackendError,
    lock::{
        Claim, ReleaseOutcome,
        safe::{KeyLockVariant, lock_key, released_channel},
    },
};
use locklab_shop::strategy::StrategyId;

fn main() -> Result<ExitCode, RegisterError> {
    let unlink = Definition::redis_lock::<Unlink>("unlink", StrategyId::Safe);
    registry::register([unlink.title("Redis lock with UNLINK")])?;
    Ok(locklab::program::run())
}

/// Acquires as `safe` does, but releases with UNLINK. Override `grant` to acquire differently.
struct Unlink;

/// Without the PUBLISH, buyers with `retry=notify` are not woken by a release. It uses `pcall`, so
/// that a user without permission to publish can still release.
const RELEASE: &str = "
    if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end
    redis.pcall('PUBLISH', ARGV[2], '')
    return redis.call('UNLINK', KEYS[1])";

impl KeyLockVariant for Unlink {
    async fn release(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<ReleaseOutcome, BackendError> {
        let script = redis::Script::new(RELEASE);
        let mut call = ScriptCall::of(&script, 1);
        call.arg(lock_key(redis, name));
        call.arg(claim.token.as_str()).arg(released_channel(redis, name));
        let is_released = redis.script(Op::Release, &call).await?;
        Ok(if is_released { ReleaseOutcome::Released } else { ReleaseOutcome::Expired })
    }
}
