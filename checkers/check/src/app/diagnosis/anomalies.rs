//! The table of anomalies. An anomaly names how a run went wrong, and never changes its verdict.
//! The search only uses `MissingRow` to confirm an error with fewer runs.

use serde::Serialize;

use self::Detector::{InCycle, InDeadlock, InRun, OfStaleRead, OfStaleWrite};
use crate::app::{
    diagnosis::{
        blame::Cycle,
        cycle,
        deadlock::{self, Waits},
        explanation::Explanation,
        failed_run::FailedRun,
        failures, lock_misuse, locks, stale_key,
        stale_read::{self, StaleRead},
    },
    model::verdict::Verdict,
};

/// The reference prints these comments.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, strum::Display, strum::VariantArray)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(strum::EnumMessage))]
pub(crate) enum Anomaly {
    /// An operation read a value, and later overwrote the other one's change to it.
    #[strum(to_string = "Lost update")]
    LostUpdate,
    /// An operation acted on a value that the other one changed in the meantime.
    #[strum(to_string = "Check-then-act")]
    CheckThenAct,
    /// Each operation's check missed the other one's write, and they wrote different rows.
    #[strum(to_string = "Write skew")]
    WriteSkew,
    /// An operation acted on the absence of a row that the other one inserted.
    #[strum(to_string = "Check of a missing row")]
    MissingRow,
    /// An operation took the lock, but used a value from before it.
    #[strum(to_string = "Read before the lock")]
    ReadBeforeLock,
    /// The lock ended before the write was committed.
    #[strum(to_string = "Lock released too early")]
    EarlyRelease,
    /// An operation did not get a lock, and did its work anyway.
    #[strum(to_string = "Fail-open lock")]
    FailOpen,
    /// A Redis lock is acquired with a read and a separate write, so both operations got it.
    #[strum(to_string = "Get-then-set lock")]
    GetThenSet,
    /// The operations changed the same data under Redis locks with different keys.
    #[strum(to_string = "Lock on the wrong key")]
    WrongKey,
    /// A Redis lock expired while its holder was paused.
    #[strum(to_string = "Expired lock")]
    ExpiredLock,
    /// An operation did not get a lock, and ended with an unhandled error.
    #[strum(to_string = "Busy lock")]
    BusyLock,
    /// An operation stopped waiting for a write and reported a failure, but the write took effect.
    #[strum(to_string = "Client timeout")]
    ClientTimeout,
    /// A guarded write or a try-lock was turned down, and the code went on.
    #[strum(to_string = "Unchecked result")]
    UncheckedResult,
    /// An operation read its own write back with a second statement, and got the other one's.
    #[strum(to_string = "Read-back")]
    ReadBack,
    /// A job ran before the write that it needs was committed.
    #[strum(to_string = "Job before the commit")]
    JobBeforeCommit,
    /// An older value was cached after a newer one.
    #[strum(to_string = "Stale cache")]
    StaleCache,
    /// A deadlock: the two take the same locks in opposite orders.
    #[strum(to_string = "Lock order")]
    LockOrder,
    /// A deadlock in MySQL: both lock a missing row or a range of rows, and then insert there.
    #[strum(to_string = "Gap lock")]
    GapLock,
    /// A deadlock: both hold a shared lock on the same rows, and then want to write there.
    #[strum(to_string = "Lock upgrade")]
    LockUpgrade,
    /// The database aborted a transaction in a conflict, and the code did not retry it.
    #[strum(to_string = "Missing retry")]
    MissingRetry,
    /// An operation failed after some of its writes were committed.
    #[strum(to_string = "Partial commit")]
    PartialCommit,
    /// A retry did the work again.
    #[strum(to_string = "Unrecognized repeat")]
    UnrecognizedRepeat,
    /// A write failed, and the operation reported success.
    #[strum(to_string = "Swallowed error")]
    SwallowedError,
    /// A read came after the other one's commit, but saw its transaction's earlier snapshot.
    #[strum(to_string = "Old snapshot")]
    OldSnapshot,
    /// An operation saw one of the other one's writes, and missed another.
    #[strum(to_string = "Read skew")]
    ReadSkew,
    /// Each operation came first at one of two writes.
    #[strum(to_string = "Interleaved writes")]
    InterleavedWrites,
    /// The code noticed the conflict, and left a trace of it, such as a log row.
    #[strum(to_string = "Handled conflict")]
    HandledConflict,
}

/// A function that recognizes an anomaly, by what it needs.
enum Detector {
    /// A run with one of these verdicts.
    InRun(&'static [Verdict], fn(FailedRun<'_>) -> Option<Explanation>),
    InDeadlock(fn(FailedRun<'_>, Waits) -> Option<Explanation>),
    InCycle(fn(FailedRun<'_>, Cycle) -> Option<Explanation>),
    /// A cycle that begins with a read that has missed a write.
    OfStaleRead(fn(StaleRead<'_>) -> Option<Explanation>),
    /// Such a read, after which the same actor wrote.
    OfStaleWrite(fn(StaleRead<'_>) -> Option<Explanation>),
}

const RETRIES: &[Verdict] = &[Verdict::Retry, Verdict::Repeat];
const LOSSES: &[Verdict] = &[Verdict::LostEvent, Verdict::PartialLoss];

/// The first row that matches explains a finding, so a specific one comes before a general one.
const ANOMALIES: &[(Anomaly, Detector)] = &[
    (Anomaly::UnrecognizedRepeat, InRun(RETRIES, failures::unrecognized_repeat)),
    (Anomaly::PartialCommit, InRun(RETRIES, failures::interrupted_attempt)),
    (Anomaly::SwallowedError, InRun(LOSSES, failures::swallowed_error)),
    (Anomaly::MissingRetry, InRun(&[Verdict::Error], deadlock::missing_retry)),
    (Anomaly::PartialCommit, InRun(&[Verdict::Leftover], failures::partial_commit)),
    (Anomaly::CheckThenAct, InRun(&[Verdict::Error], failures::duplicate_object)),
    (Anomaly::ExpiredLock, InRun(&[Verdict::LeaseExpired], locks::expired)),
    (Anomaly::LockOrder, InRun(&[Verdict::InsertOrder], deadlock::opposite_inserts)),
    (Anomaly::GapLock, InDeadlock(deadlock::gap_lock)),
    (Anomaly::LockUpgrade, InDeadlock(deadlock::lock_upgrade)),
    (Anomaly::LockOrder, InDeadlock(deadlock::lock_order)),
    (Anomaly::LockOrder, InDeadlock(deadlock::table_order)),
    (Anomaly::GapLock, InDeadlock(deadlock::range_lock)),
    (Anomaly::LockUpgrade, InDeadlock(deadlock::shared_rows)),
    (Anomaly::StaleCache, InCycle(cycle::stale_cache)),
    (Anomaly::InterleavedWrites, InCycle(cycle::row_and_key)),
    (Anomaly::UncheckedResult, InCycle(locks::ignored_refusal)),
    (Anomaly::JobBeforeCommit, InCycle(cycle::job_before_commit)),
    (Anomaly::HandledConflict, InCycle(cycle::handled_conflict)),
    (Anomaly::UncheckedResult, InCycle(cycle::unchecked_write)),
    (Anomaly::ReadBack, InCycle(cycle::read_back)),
    (Anomaly::InterleavedWrites, InCycle(cycle::interleaved_writes)),
    (Anomaly::EarlyRelease, OfStaleRead(locks::outside_transaction)),
    (Anomaly::EarlyRelease, OfStaleRead(locks::ended_with_transaction)),
    (Anomaly::EarlyRelease, OfStaleRead(locks::released_before_commit)),
    (Anomaly::OldSnapshot, OfStaleRead(locks::snapshot_before_lock)),
    (Anomaly::ReadBeforeLock, OfStaleRead(locks::read_before_lock)),
    (Anomaly::WriteSkew, OfStaleRead(stale_read::check_inside_write)),
    (Anomaly::WriteSkew, OfStaleRead(stale_read::delete_missed_insert)),
    (Anomaly::WriteSkew, OfStaleRead(stale_read::insert_during_wait)),
    (Anomaly::OldSnapshot, OfStaleRead(stale_read::old_snapshot)),
    (Anomaly::ReadSkew, OfStaleRead(stale_read::read_skew)),
    (Anomaly::CheckThenAct, OfStaleWrite(stale_key::double_miss)),
    (Anomaly::LostUpdate, OfStaleWrite(stale_key::lost_update)),
    (Anomaly::CheckThenAct, OfStaleWrite(stale_key::check_then_act)),
    (Anomaly::LostUpdate, OfStaleWrite(stale_read::overwriting_upsert)),
    (Anomaly::LostUpdate, OfStaleWrite(stale_read::stale_total)),
    (Anomaly::MissingRow, OfStaleWrite(stale_read::missing_row)),
    (Anomaly::WriteSkew, OfStaleWrite(stale_read::write_skew)),
    (Anomaly::LostUpdate, OfStaleWrite(stale_read::lost_update)),
    (Anomaly::CheckThenAct, OfStaleWrite(stale_read::check_then_act)),
    (Anomaly::WriteSkew, InRun(&[Verdict::Race], failures::overlapping_calls)),
];

pub(super) fn detect(run: FailedRun<'_>, cycle: Option<Cycle>) -> Option<(Anomaly, Explanation)> {
    let stale = cycle.and_then(|cycle| StaleRead::of(run, cycle));
    let waits = deadlock::waits(run.timeline).filter(|_| run.harm.verdict == Verdict::Deadlock);
    let explain = |detector: &Detector| match detector {
        InRun(verdicts, _) if !verdicts.contains(&run.harm.verdict) => None,
        InRun(_, detect) => detect(run),
        InDeadlock(detect) => waits.iter().flatten().find_map(|waits| detect(run, *waits)),
        InCycle(detect) => detect(run, cycle?),
        OfStaleWrite(_) if stale?.write == stale?.read => None,
        OfStaleRead(detect) | OfStaleWrite(detect) => {
            let stale = stale?;
            Some(stale.complete(locks::note_different_keys(stale, detect(stale)?)))
        }
    };
    ANOMALIES.iter().find_map(|(anomaly, detector)| Some((*anomaly, explain(detector)?)))
}

/// A better explanation than the `detected` one. The table's rows decide which statements stored
/// entries of `locklab-accepted.toml` have, so a new detector that blames others belongs here.
pub(super) fn refine(
    run: FailedRun<'_>,
    detected: Option<Anomaly>,
) -> Option<(Anomaly, Explanation)> {
    if let Some(explanation) = failures::client_timeout(run) {
        return Some((Anomaly::ClientTimeout, explanation));
    }
    let busy = || Some((Anomaly::BusyLock, locks::unhandled_refusal(run)?));
    let aborted = || Some((Anomaly::MissingRetry, deadlock::missing_retry(run)?));
    match (run.harm.verdict, detected) {
        (Verdict::Leftover, Some(Anomaly::PartialCommit)) => aborted(),
        (Verdict::Leftover, _) => aborted().or_else(busy),
        (Verdict::Error, _) => busy()
            .or_else(|| Some((Anomaly::ExpiredLock, locks::expired(run)?)))
            .or_else(|| Some((Anomaly::MissingRetry, stale_key::missing_retry(run)?))),
        (Verdict::Race, None) => misused_lock(run)
            .or_else(|| Some((Anomaly::CheckThenAct, stale_key::repeated_write(run)?))),
        (_, Some(Anomaly::UncheckedResult)) => None,
        (Verdict::Race | Verdict::Invariant, _) => misused_lock(run),
        _ => None,
    }
}

fn misused_lock(run: FailedRun<'_>) -> Option<(Anomaly, Explanation)> {
    let fail_open = lock_misuse::fail_open(run).map(|it| (Anomaly::FailOpen, it));
    fail_open
        .or_else(|| Some((Anomaly::GetThenSet, lock_misuse::get_then_set(run)?)))
        .or_else(|| Some((Anomaly::WrongKey, lock_misuse::wrong_key(run)?)))
}
