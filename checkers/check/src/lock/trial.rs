//! The trials and their verdicts.

use clap::ValueEnum;
use serde::Serialize;
use tokio::time::Duration;

/// One question about a lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, ValueEnum, strum::Display)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Trial {
    /// Checks that a released lock can be acquired again.
    Release,
    /// Checks that no other process can acquire a lock that is held.
    Held,
    /// Checks that acquiring the lock is atomic.
    Race,
    /// Checks that your program does not proceed without the lock when Redis is down.
    Down,
    /// Checks that the lock expires after its holder crashes.
    Crash,
    /// Checks that a delayed release does not delete the next holder's lock.
    LateRelease,
    /// Checks that only one waiter gets a lock that was released or has expired.
    Handover,
    /// Checks that a delayed renewal does not change the next holder's lock.
    LateRenewal,
    /// Checks that your program holds the lock until its write has completed.
    EarlyRelease,
    /// Redis grants the lock, but the reply never reaches your program.
    LostReply,
    /// The lock holder's work takes longer than the lock TTL.
    Slow,
    /// The connection drops while the lock holder renews its lock.
    Blip,
    /// A network partition separates the lock holder from Redis.
    Cut,
    /// The lock holder pauses for longer than the lock TTL.
    Pause,
    /// The lock holder's write is delayed for longer than the lock TTL.
    LateWrite,
    /// Redis restarts and loses its data.
    Restart,
    /// Redis fails over to a lagging replica.
    Failover,
}

impl Trial {
    /// Whether a correct lock may lose this trial.
    pub(crate) fn is_limit(self) -> bool {
        self >= Self::LostReply
    }

    /// Whether a failure of this trial makes the results of all others meaningless.
    pub(crate) fn is_prerequisite(self) -> bool {
        self <= Self::Held
    }

    /// The property that a mistake violates, or the fault that a limit injects.
    pub(crate) fn summary(self) -> &'static str {
        match self {
            Self::Release => "a released lock can be acquired again",
            Self::Held => "a held lock excludes other workers",
            Self::Race => "acquiring is atomic",
            Self::Down => "the lock fails closed on errors and timeouts",
            Self::Crash => "a crashed holder's lock expires",
            Self::LateRelease => "a late release leaves the next holder's lock alone",
            Self::Handover => "a released or expired lock goes to one worker",
            Self::LateRenewal => "a late renewal leaves the next holder's lock alone",
            Self::EarlyRelease => "the lock is held until the write",
            Self::LostReply => "the reply to the acquire is lost",
            Self::Slow => "the work outlasts the TTL",
            Self::Blip => "the connection drops at a renewal",
            Self::Cut => "the holder is partitioned from Redis",
            Self::Pause => "the holder pauses past the TTL",
            Self::LateWrite => "the write is delayed past the TTL",
            Self::Restart => "Redis restarts without its data",
            Self::Failover => "a lagging replica is promoted",
        }
    }

    /// The usual way to pass this trial.
    pub(crate) fn fix(self) -> &'static str {
        match self {
            Self::Release => {
                "Release the key that you acquired, with the same owner token, before exiting."
            }
            Self::Held => "Use one key for all workers, and enter only if the acquire succeeded.",
            Self::Race => {
                "Acquire in one command, such as `SET key token NX PX ttl`, and enter only if \
                 that command succeeded."
            }
            Self::Down => "Treat a Redis error as a failed acquire.",
            Self::Crash => {
                "Set the TTL in the command that creates the key, and nowhere else: \
                 `SET key token NX PX ttl`."
            }
            Self::LateRelease => {
                "Store a random token per acquire, and compare and delete it in one Lua script."
            }
            Self::Handover => {
                "After waiting, acquire with the same atomic command as on the first try. Take over \
                 an expired lock in one Lua script."
            }
            Self::LateRenewal => "Renew in one Lua script that first compares the token.",
            Self::EarlyRelease => {
                "Hold the lock until the write has completed: await the work, and commit inside \
                 the lock. Renew with the full TTL, in the right unit."
            }
            Self::LostReply => "After an acquire with an unknown result, release by token.",
            Self::Slow => "Renew the lease while working, or use fencing tokens.",
            Self::Blip => "Renew the lease, and retry a failed renewal on a new connection.",
            Self::Cut | Self::Pause | Self::LateWrite => {
                "Use fencing tokens, and have your data store reject stale ones (docs/fencing.md)."
            }
            Self::Restart => "Use fencing tokens from a source that survives Redis losing data.",
            Self::Failover => "Enter only after `WAIT` confirms that the replicas have the lock.",
        }
    }
}

/// The result of a case. A trial's verdict is the greatest of its cases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::Display)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Verdict {
    #[strum(to_string = "n/a")]
    NotApplicable,
    Pass,
    /// Mutual exclusion held.
    Holds,
    /// Two workers were in the critical section, but the stale one had the lower fencing token.
    Fenced,
    /// The worker acquired the lock despite a lost reply.
    Recovers,
    /// The worker gave up after a lost reply, and left no lock behind.
    Released,
    #[strum(to_string = "not measured")]
    NotMeasured,
    /// The stale holder skipped its write. This is no pass: a check cannot stop a write in flight.
    Detected,
    /// The key exists, but no worker knows that it is the holder.
    Orphaned,
    /// The new holder's fencing token was lower than the stale holder's.
    #[strum(to_string = "token reset")]
    TokenReset,
    #[strum(to_string = "lost update")]
    LostUpdate,
    /// A mistake.
    Fail,
}

impl Verdict {
    /// Whether this satisfies `--require`.
    pub(crate) fn satisfies_require(self) -> bool {
        (Self::Pass..=Self::Released).contains(&self)
    }
}

/// A verdict with its reason.
#[derive(Debug, Clone)]
pub(crate) struct Finding {
    pub verdict: Verdict,
    pub detail: String,
    /// How long a lock without a holder blocks others. Ranks findings with the same verdict.
    pub blocks_for: Option<Duration>,
    /// The fix for this schedule, if it is not the trial's usual one.
    pub fix: Option<String>,
}

impl Verdict {
    pub(crate) fn with_detail(self, detail: impl Into<String>) -> Finding {
        Finding { verdict: self, detail: detail.into(), blocks_for: None, fix: None }
    }
}
