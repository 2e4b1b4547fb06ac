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
    /// Some schedules with one pause did not run, because `--budget`, `--time` or an interruption
    /// ended the search. Raise the limit that the report names.
    PauseLeftOut,
    /// Locklab planned to pause an operation before a statement, but the operation did not send
    /// that statement in this run. If your code takes a random path, make the path fixed for the
    /// check.
    PauseMissed,
    /// The search ended before Locklab had injected every fault, such as a crash, into an
    /// idempotent operation. Raise the limit that the report names.
    FaultLeftOut,
    /// Locklab could not inject a planned fault, or the operation never responded after the fault.
    /// Check whether your code hangs after a lost connection or a database error.
    FaultMissed,
    /// A stored routine or a long batch runs several statements in one call. Locklab cannot pause
    /// between those statements, so review their locking yourself.
    Procedure,
    /// One worker ran two jobs at once, so Locklab could not pause the jobs separately. Unless it
    /// finds a failure, the check is inconclusive. Set the worker's concurrency to 1.
    OverlappingJobs,
    /// A job was scheduled for a time after the end of the run, so it never ran. Shorten its delay
    /// for the check.
    DelayedJob,
    /// Your application repeats a statement even while idle, on a table that the operations write.
    /// Locklab never pauses that statement. If it belongs to a queue's consumer, start the consumer
    /// with `--worker`.
    BackgroundStatement,
    /// Locklab could not tell whether a value is correct, usually because the value differs in
    /// every run. The report names the value. If it is in an SQL table, test it with `--invariant`.
    UncomparedValue,
    /// The two operations used the same data at the same time, so one may have written a value
    /// based on a stale read. Locklab cannot tell, because the value varies between runs, as a hash
    /// or a random code does. Test the value with `--invariant`.
    StaleWrite,
    /// Under concurrency, the application sent different database notifications, Redis messages,
    /// increments or scripts, or different GETs to the stub. Locklab does not know their effect.
    /// Check whether an extra or a missing one does harm.
    UncomparedEffect,
    /// Under concurrency, one of your processes printed a stack trace. That never happened in a
    /// serial run. Look for an exception that your code logs and then ignores.
    LoggedError,
    /// An idempotent operation responds before its first write. If that write fails, the client has
    /// already seen a success, and does not retry. Store the work before you respond.
    WriteAfterResponse,
    /// A run inserted so many similar rows that Locklab could not match their ids with those of a
    /// serial run. A reference to the wrong row could pass. Use fewer rows, or rows with distinct
    /// values.
    AmbiguousRows,
    /// A response is longer than 512 KiB, so Locklab did not compare all of it. Use less test data.
    LongReply,
    /// Your command sent no request to `$APP_URL`, so Locklab saw no HTTP status, and cannot tell a
    /// 500 from a refusal. Send the requests to `$APP_URL`.
    UnseenResponses,
    /// The application responded with a redirect that may mean either success or refusal. In a
    /// named operation, describe the successful response with the key `success`.
    UnclearSuccess,
    /// The operation did its work for only one value of `BUYER`, so two users never competed. Check
    /// that your setup creates both users, and that both can log in.
    IdleBuyer,
    /// Both operations sent the same idempotency key to the stub. Stripe returns a 409 if the first
    /// call is still running, but the stub never does. Check that your code handles that 409.
    KeyInUse,
    /// A schedule caused a warning, but a replay of that schedule did not, so Locklab reports no
    /// finding. Run the check again to see whether the warning returns.
    UnrepeatedWarning,
    /// A recorded request changed data, but Locklab could not check it. The report says why. Remove
    /// that cause, or check the request as a named operation.
    RequestLeftOut,
    /// The check ended before Locklab had raced every pair of different recorded requests. Raise
    /// `--time`.
    PairLeftOut,
    /// During a recording, background work wrote a table at unpredictable times, so Locklab does
    /// not compare that table. If a request starts the work, check that request as a named
    /// operation.
    BackgroundWork,
    /// An operation failed for a reason that restoring the data does not undo, such as a rate
    /// limit, an expired token, or ids that each instance allocates in memory. Turn the limit off,
    /// lengthen the token's lifetime, or take the ids from a sequence.
    UnreliableBaseline,
    /// Under concurrency, the application returned a success status with an error body, such as
    /// `200 {"ok": false}`. That response never occurred in a serial run. Check your application's
    /// log for a swallowed exception.
    UnexplainedRefusal,
    /// Two recorded requests of one route change a common row, but no recorded state lets both run:
    /// the second basket was filled only after the first was bought. Unless it finds a
    /// failure, the check is inconclusive. Add `--lockstep`, or prepare both requests before you
    /// send either. If they cannot overlap in production, run once with `--accept`.
    UnracedPair,
    /// Locklab could not see what an operation does when it gives up on an SQL lock, usually because
    /// the operation was still waiting. That is fine if it waits without a limit. Otherwise, shorten
    /// its wait for the check, or pass `--require fail-open` to wait longer. This gap makes the check
    /// inconclusive only with that flag, and not with `--strict`.
    LockWait,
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
