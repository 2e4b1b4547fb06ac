//! The sentences about Redis locks.

use crate::{
    app::{
        diagnosis::lock_faults::{LockDiagnosis, LockFix},
        judge::locks::{Obstacle, Precondition, Safeguard},
        model::{
            encoding,
            lock_name::{masked_lock_name, prefix_pattern},
            lock_watch::AcquireFailure,
            statement::dialect::Dialect,
            verdict::LockFault,
        },
        project::settings::Project,
        results::finding::Finding,
        waits,
    },
    engine::{
        flags::{seconds, shell_words},
        redis_command::KeyId,
    },
};

pub(super) const GUIDE: &str = "checkers/docs/check-app-locks.md";
pub(super) const DEFINITION: &str = "a key counts as a lock if one operation or its job creates and \
    deletes it, and it keeps a second client out in between. A key that another request deletes, or \
    that is left to expire, does not count";

pub(super) fn key((_, key): &KeyId, project: &Project) -> String {
    project.secrets.mask_output(&encoding::text(key))
}

/// The flag that leaves out a key, whatever its ids are.
pub(super) fn ignore_flag(key: &KeyId, project: &Project) -> String {
    let name = masked_lock_name(key, |it| project.secrets.mask_output(it));
    format!("--ignore {}", shell_words(&[prefix_pattern(&name).into()]))
}

pub(super) fn capitalized(text: &str) -> String {
    let mut characters = text.chars();
    characters
        .next()
        .map(|first| first.to_ascii_uppercase())
        .into_iter()
        .chain(characters)
        .collect()
}

/// What a fault has done to the data. `difference` is the gravest one.
pub(super) fn damage(Finding { run, harm, .. }: &Finding, difference: Option<String>) -> String {
    difference.unwrap_or_else(|| match run.outcome.violation {
        Some(_) => "a query of --invariant returns rows".to_owned(),
        None if harm.serial_successes.len() < 2 => {
            "both do the work, though the second should be refused".to_owned()
        }
        None => "the data matches no serial run".to_owned(),
    })
}

/// The name of a fault, and what happened. `difference` is the gravest one in the data.
pub(super) fn fault(
    finding @ Finding { run, .. }: &Finding,
    lock: &LockDiagnosis,
    difference: Option<String>,
    project: &Project,
) -> (&'static str, String) {
    let key = key(&lock.key, project);
    let result = damage(finding, difference);
    match lock.fault {
        LockFault::LeaseExpired => (
            "Expired lock",
            format!("if the holder pauses until {key} expires, another client gets in: {result}"),
        ),
        LockFault::FailOpen => {
            let occasion = match run.lock_watch.conditions.denial.map(|it| it.failure) {
                Some(AcquireFailure::Error) => "gets an error from Redis when it asks",
                Some(AcquireFailure::Disconnect) => "loses its connection when it asks",
                Some(AcquireFailure::Timeout) | None => "gives up waiting",
            };
            (
                "Fail-open lock",
                format!("a client that {occasion} for {key} goes on without the lock: {result}"),
            )
        }
        LockFault::LateRelease if lock.has_expired => (
            "Late release",
            format!("after {key} has expired, its old holder deletes the lock of the next one"),
        ),
        LockFault::LateRelease => (
            "Late release",
            format!("a client that did not get {key} deletes it while another one holds it"),
        ),
        LockFault::NoTtl => (
            "No TTL",
            format!(
                "this step leaves {key} without a TTL, so it never expires if the holder crashes there"
            ),
        ),
        LockFault::LockLeak => (
            "Lock leak",
            format!(
                "a client acquires {key} and ends without releasing it, which locks out the next one"
            ),
        ),
    }
}

/// What the runs cannot tell about a fault.
pub(super) fn remark(lock: &LockDiagnosis, project: &Project) -> Option<String> {
    match lock.fault {
        LockFault::LeaseExpired if lock.is_real_time => {
            Some("A real pause as long as the TTL confirmed it.".to_owned())
        }
        LockFault::LeaseExpired => Some(
            "Locklab deleted the key instead of waiting for its TTL. In a real pause, a timeout of yours may stop the holder first.".to_owned(),
        ),
        LockFault::LockLeak => Some(format!(
            "If that is a deliberate delay, pass {}.",
            ignore_flag(&lock.key, project)
        )),
        LockFault::LateRelease | LockFault::NoTtl | LockFault::FailOpen => None,
    }
}

pub(super) fn fix(fix: LockFix, dialect: Dialect) -> &'static str {
    match fix {
        LockFix::RowLock => "Read the row with `FOR UPDATE`, in one transaction with the writes.",
        LockFix::AdvisoryLock if dialect == Dialect::Postgres => {
            "Read and write in one transaction that first calls `pg_advisory_xact_lock`, which has no TTL."
        }
        LockFix::AdvisoryLock => {
            "Hold `GET_LOCK`, which has no TTL, from before the first read until after the commit, on one connection that no other request shares."
        }
        LockFix::OwnerScript => {
            "Make all writes in one Lua script that first checks that the lock still has this holder's token."
        }
        LockFix::ClaimBeforeCall => {
            "Record the work first, with a conditional write that only one client can win, and make the call only if it won."
        }
        LockFix::ReleaseByToken => {
            "Store a random token per acquire, and compare and delete it in one Lua script."
        }
        LockFix::TtlWithAcquire => {
            "Set the TTL in the command that writes the key: `SET key token NX PX ttl`."
        }
        LockFix::StopWithoutLock => {
            "Stop if the acquire does not succeed, whether the lock is busy, the wait times out or Redis fails."
        }
        LockFix::ReleaseAlways => {
            "Release the lock on every path after a successful acquire, as in a `finally` block."
        }
    }
}

pub(super) fn leftover(fault: LockFault, difference: &str) -> String {
    let occasion = if fault == LockFault::FailOpen {
        "A client goes on without the lock, and"
    } else {
        "If the lock expires,"
    };
    format!(
        "{occasion} the data differs from a serial run: {difference}. No run can tell whether that is harmless, as an audit row or a cache would be."
    )
}

pub(super) fn safeguard(fault: LockFault, safeguard: &Safeguard, project: &Project) -> String {
    let sentence = match fault {
        LockFault::LateRelease => {
            "A holder whose lock had expired did not delete the next holder's lock."
        }
        LockFault::NoTtl => "The key always had a TTL, so it expires if its holder crashes.",
        LockFault::LockLeak => {
            "A refused client released the lock. An exception under the lock was not tried."
        }
        LockFault::FailOpen if safeguard.works_unlocked => {
            "A client that did not get the lock went on without it, but the compared data stayed right."
        }
        LockFault::FailOpen => {
            "No client finished the work without the lock when it was busy, Redis returned an error, or the connection was lost."
        }
        LockFault::LeaseExpired => match safeguard {
            Safeguard { needs_timeout: true, .. } => {
                "When the holder was paused for the whole TTL, a timeout stopped it. Without that timeout, an expiry harms the data."
            }
            Safeguard { rejects_stale_write: false, .. } => {
                "When the lock expired under its holder, the compared data stayed right."
            }
            _ if project.db.is_sql() => {
                "When the lock expired, the database rejected the old holder's write."
            }
            _ => "When the lock expired, Redis rejected the old holder's write.",
        },
    };
    let error = safeguard.error.iter().map(|error| format!(" That holder may end with {error}."));
    sentence.to_owned() + &String::from_iter(error)
}

pub(super) fn inapplicable(lacking: Precondition) -> &'static str {
    match lacking {
        Precondition::Ttl => "The key has no TTL, so it cannot expire under its holder.",
        Precondition::ProtectedWrite => {
            "No client wrote any compared data while it held the lock. To test this, also record a request that does."
        }
        Precondition::Contention => "The second client stopped before it asked for this lock.",
        Precondition::Refusal => {
            "No run had a client that was refused while it held the lock. To test that, also record a refused request."
        }
    }
}

pub(super) fn obstacle(obstacle: &Obstacle, project: &Project) -> String {
    match obstacle {
        Obstacle::MissingRun(_) | Obstacle::MissingReferences(..) => {
            let advice = if project.required.is_empty() { "--require raises it" } else { "Select fewer operations with --only" };
            format!("The time limit of {} for all locks was reached. {advice}.", seconds(project.lock_time()))
        }
        Obstacle::FailedRun(reason) => {
            let reason = project.secrets.mask_message(reason);
            capitalized(reason.lines().next().unwrap_or_default().trim_end_matches('.')) + "."
        }
        Obstacle::PauseMissed => "A pause was not reached, because the statements differ between runs.".to_owned(),
        Obstacle::Unrepeatable => "The operation has stopped working, as after a rate limit or an expired session.".to_owned(),
        Obstacle::Unrepeated => "The data was wrong once, but not when the experiment was repeated.".to_owned(),
        Obstacle::PlainRace => "The data is wrong even without this experiment. Fix that race first.".to_owned(),
        Obstacle::StillWaiting(failure) => still_waiting(*failure, project),
        Obstacle::UnequalRivals => "This experiment does not support a lock that protects a job, or that only different operations share.".to_owned(),
        Obstacle::Timestamp => "The key's value has a time, which may serve as its TTL. Test that with `locklab check --ttl`.".to_owned(),
    }
}

fn still_waiting(failure: AcquireFailure, project: &Project) -> String {
    let limit = seconds(waits::acquire(&project.required));
    let client = match failure {
        AcquireFailure::Timeout => "A client was still waiting for the lock",
        AcquireFailure::Error => "A client that got errors from Redis had not ended",
        AcquireFailure::Disconnect => "A client that kept losing its connection had not ended",
    };
    let advice = if project.required.contains(&LockFault::FailOpen) {
        "Limit its wait and its retries for the check"
    } else {
        "--require fail-open waits longer"
    };
    format!("{client} after {limit}, so what it does on giving up is unknown. {advice}.")
}
