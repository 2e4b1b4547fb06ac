//! What a check should have seen, but did not. Fixed limits, such as a third operation, are no gaps.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::engine::{redis_command::KeyId, text::shorten};

/// The reference prints these comments. `report/gaps_and_excuses.rs` has the words of a report.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    strum::Display,
    strum::VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
#[cfg_attr(test, derive(strum::EnumMessage))]
pub(crate) enum Gap {
    /// `--budget`, `--time` or an interruption ended the search before a schedule with one pause.
    PauseLeftOut,
    /// The operation did not send the statement before which it was to pause.
    PauseMissed,
    /// The search ended before a fault of an idempotent operation.
    FaultLeftOut,
    /// A fault could not be injected, or the operation never responded after it.
    FaultMissed,
    /// A stored routine or a long batch has several statements, and no pause is possible between
    /// them.
    Procedure,
    /// One worker ran two jobs at once. Without a finding, the check is inconclusive. Set its
    /// concurrency to 1.
    OverlappingJobs,
    /// A job was still waiting for its time when the run ended. Shorten its delay for the check.
    DelayedJob,
    /// The idle application repeats a statement on a table that operations write, so it is never
    /// paused.
    BackgroundStatement,
    /// A value differs in every run, so a wrong one would pass. Test it with `--invariant`.
    UncomparedValue,
    /// The operations interleaved as they do in no serial run, and wrote a value that cannot be
    /// compared exactly, such as a hash or a short random code.
    StaleWrite,
    /// A schedule sent other notifications, Redis messages, increments or GETs to the stub than any
    /// serial run.
    UncomparedEffect,
    /// A schedule printed a stack trace that no serial run has.
    LoggedError,
    /// An idempotent operation responds before its first write, so nothing retries that write.
    WriteAfterResponse,
    /// Too many new rows look alike to match their ids.
    AmbiguousRows,
    /// A response is longer than 512 KiB.
    LongReply,
    /// No request went to `$APP_URL`, so a 500 counts as a refusal.
    UnseenResponses,
    /// A redirect may be a success or a refusal. Set the operation's key `success`.
    UnclearSuccess,
    /// The operation did its work for only one value of `BUYER`.
    IdleBuyer,
    /// Both operations sent one idempotency key. Stripe answers that with a 409 while the first
    /// call runs, but the stub never does.
    KeyInUse,
    /// A warning did not show again in a replay.
    UnrepeatedWarning,
    /// A recorded request changed something, but could not be checked. The report says why.
    RequestLeftOut,
    /// The time was up before a pair of different recorded requests. Raise `--time`.
    PairLeftOut,
    /// In a recording, work in the background writes a table at no fixed time, so that table is not
    /// compared.
    BackgroundWork,
    /// An operation failed for a reason outside the data, such as a rate limit, an expired token,
    /// or a block of ids in memory. Turn the limit off, lengthen the token's lifetime, or take the
    /// ids from a sequence.
    UnreliableBaseline,
    /// A response with the status of a success refused a request, as in no serial run. It may report
    /// a crash.
    UnexplainedRefusal,
}

/// Each gap, with what it concerns: statements, columns or keys.
pub(crate) type Gaps = BTreeMap<Gap, BTreeSet<String>>;

pub(crate) fn add(gaps: &mut Gaps, gap: Gap, subjects: impl IntoIterator<Item = String>) {
    for subject in subjects {
        gaps.entry(gap).or_default().insert(subject);
    }
}

pub(super) fn key_name((_, key): &KeyId) -> String {
    format!("the Redis key {}", shorten(&String::from_utf8_lossy(key), 60))
}
