//! The Redis lock with fencing tokens, as `fenced`, `queue` and leaders take it.
//!
//! It is [`locklab_locks::lock::fenced`] with another counter. The library increments `fence:{name}`,
//! but on a shared Redis, that key may be another program's. So the lab increments
//! `locklab:fence:{name}`, and keeps it above `fence:{name}`, whose tokens a ledger may have seen.

use std::sync::{Arc, LazyLock};

use redis::Script;
use tokio::time::Instant;

use locklab_locks::{
    clients::{
        metrics::Op,
        redis::{RedisClient, RedisKey, ScriptCall},
    },
    error::BackendError,
    lock::{
        Attempt, Claim, Grant, Lock,
        safe::{KeyLock, KeyLockVariant, lock_key},
    },
};

/// Sets `token`. KEYS: the lab's counter, the library's. A value that is no counter is ignored, and
/// so is one that Lua cannot compare exactly.
const NEXT_TOKEN: &str = r"
    local token = redis.call('INCR', KEYS[1])
    local other = redis.pcall('GET', KEYS[2])
    other = type(other) == 'string' and string.match(other, '^%d+$') and tonumber(other) or 0
    if other >= token and other < 2^52 then
        token = other + 1
        redis.call('SET', KEYS[1], string.format('%.0f', token))
    end
";

static ISSUE: LazyLock<Script> =
    LazyLock::new(|| Script::new(&format!("{NEXT_TOKEN} return token")));

/// Acquires the lock if it is free. KEYS: the counters, the lock. ARGV: owner token, TTL in ms.
/// Returns the fencing token, or nil if the lock is held. Redis does not roll back, so the commands
/// that can fail come before the one that acquires.
static GRANT: LazyLock<Script> = LazyLock::new(|| {
    Script::new(&format!(
        "if redis.call('EXISTS', KEYS[3]) == 1 then return false end
        {NEXT_TOKEN}
        redis.call('SET', KEYS[3], ARGV[1], 'PX', ARGV[2])
        return token"
    ))
});

/// The key of the lab's counter. It never expires, and a reset leaves it alone.
pub(crate) fn key<'a>(redis: &'a RedisClient, name: &'a str) -> RedisKey<'a, &'a str> {
    redis.key("locklab:fence:", name)
}

fn add_counters(call: &mut ScriptCall<'_>, redis: &RedisClient, name: &str) {
    call.arg(key(redis, name)).arg(redis.key("fence:", name));
}

/// The next token, without the lock.
pub(crate) async fn issue(redis: &RedisClient, name: &str) -> Result<u64, BackendError> {
    let mut issue = ScriptCall::of(&ISSUE, 2);
    add_counters(&mut issue, redis, name);
    redis.script(Op::Acquire, &issue).await
}

struct Fenced<const RENEWED: bool>;

impl<const RENEWED: bool> KeyLockVariant for Fenced<RENEWED> {
    const IS_RENEWED: bool = RENEWED;

    async fn grant(
        redis: &RedisClient,
        name: &str,
        claim: &Claim,
    ) -> Result<Attempt, BackendError> {
        let mut grant = Grant::until(Instant::now() + claim.ttl);
        let mut call = ScriptCall::of(&GRANT, 3);
        add_counters(&mut call, redis, name);
        call.arg(lock_key(redis, name)).arg(claim.token.as_str()).arg(claim.ttl_ms());
        grant.fencing_token = redis.acked_script(Op::Acquire, &call, Option::is_some).await?;
        Ok(if grant.fencing_token.is_some() { Attempt::Granted(grant) } else { Attempt::Busy })
    }
}

/// The lock of `fenced`.
pub(crate) fn lock(redis: &Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(KeyLock::<Fenced<false>>::new(Arc::clone(redis)))
}

/// The same lock with renewal, for holders that keep it for longer than a purchase.
pub(crate) fn renewed_lock(redis: &Arc<RedisClient>) -> Arc<dyn Lock> {
    Arc::new(KeyLock::<Fenced<true>>::new(Arc::clone(redis)))
}
