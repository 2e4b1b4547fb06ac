//! The protocol of [`Semaphore`](crate::Semaphore), [`RwLock`](crate::RwLock) and
//! [`ReentrantLock`](crate::ReentrantLock): a set of holders in Redis.
//!
//! - Algorithm: a sorted set has one entry per lease. The member is a group and the claim's random
//!   token, and the score is the deadline. One script removes expired entries, and adds the claim
//!   if all holders are of its group, and fewer than the group's limit. A release removes only its
//!   own entry, so it is idempotent.
//! - Guarantees: no conflicting leases are valid at the same time, unless Redis loses data or its
//!   clock jumps forward. A crashed holder blocks others for at most its TTL.
//! - Does not guarantee: that a paused holder has stopped working when its lease expires. Nor that
//!   waiters are served in arrival order.
//! - Clock: an entry expires by the clock of Redis, so clients' clocks need not agree. Leases are
//!   renewed like those of [`watchdog`](super::watchdog).
//! - Cancellation: safe at every await; the release task removes the claim's entry.
//! - Commands sent: one EVALSHA each to acquire, renew and release. The scripts call TIME, ZRANGE,
//!   ZCARD, ZSCORE, ZADD, ZREM, PTTL, PEXPIRE, INCR and PUBLISH. By waiters: SUBSCRIBE, UNSUBSCRIBE,
//!   and EVALSHA to read the next deadline.
//!
//! | claim | key | group | limit |
//! |---|---|---|---|
//! | permit | `semaphore:{name}` | the number of permits | that number |
//! | reader | `rwlock:{name}` | `read` | none, but no writer may be waiting |
//! | writer | `rwlock:{name}`, and the counter `fence:{name}` | `write` | 1 |
//! | waiting writer | `rwlock-waiting:{name}` | `wait` | none |
//! | reentrant | `reentrant:{name}` | the owner | none |

use std::{
    num::NonZeroU32,
    sync::{Arc, LazyLock},
};

use async_trait::async_trait;
use redis::Script;
use tokio::time::{Duration, Instant};

use crate::{
    clients::{
        metrics::Op,
        redis::{RedisClient, ScriptCall},
        subscription::Subscription,
    },
    error::BackendError,
    lock::{Attempt, Claim, Grant, Lock, ReleaseOutcome},
    name::Name,
    token::OwnerToken,
    wait::Waitable,
};

/// The start of every script. KEYS: the set. ARGV: group, limit (0: none), and for a claim its
/// token and TTL in ms.
const PRELUDE: &str = r"
    local set, group, limit = KEYS[1], ARGV[1], tonumber(ARGV[2])
    local entry = ARGV[3] and group .. ' ' .. ARGV[3]
    local time = redis.call('TIME')
    local now = time[1] * 1000 + math.floor(time[2] / 1000)

    -- Removes expired entries. Returns the group of the next to expire, and its TTL in ms.
    local function prune(key)
        while true do
            local first = redis.call('ZRANGE', key, 0, 0, 'WITHSCORES')
            if not first[1] then return nil end
            if tonumber(first[2]) >= now then return first[1]:match('%S+'), first[2] - now + 1 end
            redis.call('ZREM', key, first[1])
        end
    end

    -- The same, if the holders leave no room for this group. All holders are of one group.
    local function conflict()
        local held, left = prune(set)
        local is_full = held and limit > 0 and redis.call('ZCARD', set) >= limit
        if is_full or held ~= group then return held, left end
    end

    -- A reader also yields to the waiting writers in KEYS[2].
    local function blocker()
        local held, left = conflict()
        if not held and group == 'read' then return prune(KEYS[2]) end
        return held, left
    end

    -- The key lasts as long as its longest lease.
    local function store()
        redis.call('ZADD', set, now + ARGV[4], entry)
        if redis.call('PTTL', set) < tonumber(ARGV[4]) then redis.call('PEXPIRE', set, ARGV[4]) end
    end
";

fn script(body: &str) -> Script {
    Script::new(&[PRELUDE, body].concat())
}

/// Returns the blocking group, or nil if the claim was added, and a writer's fencing token from
/// `KEYS[2]`. Redis does not roll back, so INCR, which can fail, comes first.
static ACQUIRE: LazyLock<Script> = LazyLock::new(|| {
    script(
        r"
        local held = blocker()
        if held then return {held, false} end
        local fencing_token = group == 'write' and redis.call('INCR', KEYS[2])
        store()
        return {false, fencing_token}
        ",
    )
});

/// Returns 1: renewed; 0: the claim is no holder.
static RENEW: LazyLock<Script> = LazyLock::new(|| {
    script(
        r"
        prune(set)
        if not redis.call('ZSCORE', set, entry) then return 0 end
        store()
        return 1
        ",
    )
});

/// Further ARGV: the channels to notify if a waiter may now succeed. Returns 1: released;
/// 0: expired; -1: expired, and others have taken its place.
static RELEASE: LazyLock<Script> = LazyLock::new(|| {
    script(
        r"
        prune(set)
        if redis.call('ZREM', set, entry) == 0 then return conflict() and -1 or 0 end
        if limit > 0 or redis.call('ZCARD', set) == 0 then
            for at = 5, #ARGV do redis.pcall('PUBLISH', ARGV[at], '') end
        end
        return 1
        ",
    )
});

/// Returns the time until the next blocking entry expires, in ms, or 0 if none blocks.
static TIME_LEFT: LazyLock<Script> =
    LazyLock::new(|| script("local _, left = blocker() return left or 0"));

const WAITING_WRITERS: &str = "rwlock-waiting:";
// Readers and writers have a channel each, because a notification wakes only one waiter.
const READABLE: &str = "rwlock-readable:";
const WRITABLE: &str = "rwlock-writable:";
const PERMIT_RELEASED: &str = "semaphore-released:";
const REENTRANT_RELEASED: &str = "reentrant-released:";

/// What a claim asks for.
pub(crate) enum Mode {
    /// One of this many permits.
    Permit(NonZeroU32),
    Read,
    Write,
    /// Keeps new readers out while a writer waits. Always granted.
    WriteIntent,
    Reentrant(OwnerToken),
}

/// The holders of a semaphore use another number of permits.
#[derive(Debug, thiserror::Error)]
#[error("the semaphore's holders use {0} permits")]
pub(crate) struct PermitsInUse(pub(crate) u32);

/// The lock of one [`Mode`].
pub(crate) struct HolderSet {
    redis: Arc<RedisClient>,
    mode: Mode,
}

impl HolderSet {
    pub(crate) fn new(redis: Arc<RedisClient>, mode: Mode) -> Self {
        Self { redis, mode }
    }

    /// The key prefix of the set.
    fn set(&self) -> &'static str {
        match self.mode {
            Mode::Permit(_) => "semaphore:",
            Mode::Read | Mode::Write => "rwlock:",
            Mode::WriteIntent => WAITING_WRITERS,
            Mode::Reentrant(_) => "reentrant:",
        }
    }

    /// The prefix of the second key that an acquire needs.
    fn second_key(&self) -> Option<&'static str> {
        match self.mode {
            Mode::Read => Some(WAITING_WRITERS),
            Mode::Write => Some("fence:"),
            Mode::Permit(_) | Mode::WriteIntent | Mode::Reentrant(_) => None,
        }
    }

    /// The prefix of the channel that waiters subscribe to, and of those that a release notifies.
    fn channels(&self) -> (&'static str, &'static [&'static str]) {
        match self.mode {
            Mode::Permit(_) => (PERMIT_RELEASED, &[PERMIT_RELEASED]),
            Mode::Read => (READABLE, &[WRITABLE]),
            Mode::Write => (WRITABLE, &[WRITABLE, READABLE]),
            Mode::WriteIntent => (WRITABLE, &[READABLE]),
            Mode::Reentrant(_) => (REENTRANT_RELEASED, &[REENTRANT_RELEASED]),
        }
    }

    /// Begins a call with the keys, the group and the limit.
    fn call<'a>(
        &self,
        script: &'a Script,
        name: &Name,
        second_key: Option<&'static str>,
    ) -> ScriptCall<'a> {
        let mut call = ScriptCall::of(script, 1 + usize::from(second_key.is_some()));
        for kind in [self.set()].into_iter().chain(second_key) {
            call.arg(self.redis.key(kind, name));
        }
        match &self.mode {
            Mode::Permit(permits) => call.arg(permits.get()).arg(permits.get()),
            Mode::Read => call.arg("read").arg(0),
            Mode::Write => call.arg("write").arg(1),
            Mode::WriteIntent => call.arg("wait").arg(0),
            Mode::Reentrant(owner) => call.arg(owner.as_str()).arg(0),
        };
        call
    }

    fn claim_call<'a>(
        &self,
        script: &'a Script,
        claim: &Claim,
        second_key: Option<&'static str>,
    ) -> ScriptCall<'a> {
        let mut call = self.call(script, &claim.name, second_key);
        call.arg(claim.token.as_str()).arg(claim.ttl_ms());
        call
    }
}

#[async_trait]
impl Lock for HolderSet {
    async fn attempt(&self, claim: &Claim) -> Result<Attempt, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let call = self.claim_call(&ACQUIRE, claim, self.second_key());
        let is_granted = |(blocker, _): &(Option<String>, Option<u64>)| blocker.is_none();
        let (blocker, fencing_token) =
            self.redis.acked_script(Op::Acquire, &call, is_granted).await?;
        let Some(group) = blocker else {
            let grant = Grant { fencing_token, ..Grant::until(deadline) };
            return Ok(Attempt::Granted(grant).renewed());
        };
        if let Mode::Permit(permits) = self.mode
            && let Ok(in_use) = group.parse::<u32>()
            && in_use != permits.get()
        {
            let cause = Box::new(PermitsInUse(in_use));
            return Err(BackendError::Refused { backend: self.redis.name(), cause });
        }
        Ok(Attempt::Busy)
    }

    async fn renew(&self, claim: &Claim) -> Result<Option<Instant>, BackendError> {
        let deadline = Instant::now() + claim.ttl;
        let call = self.claim_call(&RENEW, claim, None);
        let is_renewed = self.redis.acked_script(Op::Renew, &call, |it: &bool| *it).await?;
        Ok(is_renewed.then_some(deadline))
    }

    async fn release(&self, claim: &Claim) -> Result<ReleaseOutcome, BackendError> {
        let mut call = self.claim_call(&RELEASE, claim, None);
        let (_, channels) = self.channels();
        for &channel in channels {
            call.arg(self.redis.key(channel, &claim.name));
        }
        let reply: i64 = self.redis.script(Op::Release, &call).await?;
        Ok(match reply {
            1 => ReleaseOutcome::Released,
            0 => ReleaseOutcome::Expired,
            _ => ReleaseOutcome::Stolen,
        })
    }

    async fn clear(&self, name: &Name) -> Result<(), BackendError> {
        let mut delete = redis::cmd("DEL");
        delete.arg(self.redis.key(self.set(), name));
        self.redis.command(Op::Clear, &delete).await
    }
}

#[async_trait]
impl Waitable for HolderSet {
    fn is_shared(&self) -> bool {
        !matches!(self.mode, Mode::Write)
    }

    async fn subscribe(&self, name: &Name) -> Result<Option<Subscription>, BackendError> {
        let (channel, _) = self.channels();
        let channel = self.redis.key(channel, name).to_string();
        let subscription = self.redis.subscriber().subscribe(&channel).await?;
        Ok(Some(match self.mode {
            // The time left depends on the owner, so no waiter can poll on behalf of the others.
            Mode::Reentrant(_) => subscription.with_watch(Arc::default()),
            _ => subscription,
        }))
    }

    async fn time_left(&self, name: &Name) -> Result<Option<Duration>, BackendError> {
        let call = self.call(&TIME_LEFT, name, self.second_key());
        let left_ms = self.redis.script(Op::TimeLeft, &call).await?;
        Ok(Some(Duration::from_millis(left_ms)))
    }
}
