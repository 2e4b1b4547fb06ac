//! Explains why a lock that the code takes did not prevent a race.

use crate::app::{
    diagnosis::{
        blame::Cycle,
        critical_section::CriticalSection,
        explanation::{Advice, Explanation},
        failed_run::FailedRun,
        stale_read::StaleRead,
    },
    judge::{contention, timeline::Timeline},
    model::{
        statement::{
            parsed::Statement,
            sql_facts::{IfLocked, Kind, Lock},
        },
        step::{Step, StepIndex},
        verdict::Verdict,
    },
};

fn is_unlock(statement: &Statement) -> bool {
    statement.facts.lock == Some(Lock::Release)
}

fn is_lock(step: &Step) -> bool {
    step.statement.is_locking() && !is_unlock(&step.statement) || step.statement.is_redis_claim()
}

/// Whether two steps ask for the same lock. Tokens and timeouts may differ.
fn is_same_lock(one: &Step, other: &Step) -> bool {
    let [one, other] = [one, other].map(|it| &it.statement);
    match one.kind {
        Kind::Redis => one.commands == other.commands,
        _ => one.label() == other.label() && one.clauses.values == other.clauses.values,
    }
}

fn releases(release: &Step, lock: &Step) -> bool {
    match lock.statement.kind {
        Kind::Redis => {
            release.statement.may_delete_key()
                && release.statement.label() != lock.statement.label()
                && release.written_keys().any(|key| lock.written_keys().any(|it| it == key))
        }
        _ => is_unlock(&release.statement),
    }
}

fn is_released_at_once(lock: &Step) -> bool {
    lock.transaction.is_none() && ends_with_transaction(&lock.statement)
}

fn ends_with_transaction(lock: &Statement) -> bool {
    match lock.facts.lock {
        Some(Lock::TransactionAdvisory) => true,
        Some(Lock::Tables) => false,
        _ => !lock.tables.is_empty(),
    }
}

/// Whether another actor asks for this lock too.
fn is_shared(timeline: &Timeline<'_>, lock: StepIndex) -> bool {
    timeline.of_others(lock).any(|other| is_same_lock(&timeline[lock], &timeline[other]))
}

/// The locks that should have protected the victim's write: those up to its read, and the later ones.
fn locks_of(
    StaleRead { timeline, read, write, .. }: StaleRead<'_>,
) -> (Vec<StepIndex>, Vec<StepIndex>) {
    let is_taken = |lock: &Step| {
        is_lock(lock) && (!lock.statement.tables.is_empty() || !lock.reply.is_error())
    };
    let is_script_lock = |step: StepIndex| {
        timeline[step].statement.is_script()
            && CriticalSection::starting_at(timeline, step).is_some()
    };
    let locks = timeline
        .before(write)
        .filter(|it| (is_taken(&timeline[*it]) || is_script_lock(*it)) && is_shared(timeline, *it));
    locks.partition(|lock| timeline.time(*lock) <= timeline.time(read))
}

/// ```text
/// A: SET lock NX PX, (a long pause),                        UPDATE
/// B:                                 SET lock NX PX, UPDATE
/// ```
pub(super) fn expired(FailedRun { timeline, .. }: FailedRun<'_>) -> Option<Explanation> {
    let is_grant = |step: &Step| step.statement.is_redis_claim() && step.has_effect();
    let mut grants = timeline.all().filter(|step| is_grant(&timeline[*step]));
    let first = grants.next().filter(|_| timeline.run.outcome.has_expired_lease)?;
    let holder = timeline.actor(first);
    let cause =
        format!("{holder}'s lock expired while it was paused, and the other one acquired it.");
    let has_work = |kind| {
        timeline.all().any(|it| timeline.is_lasting(it) && timeline[it].statement.kind == kind)
    };
    let advice = match (has_work(Kind::Write), has_work(Kind::Call)) {
        (true, _) => Some(Advice::RowLockForLease),
        (false, false) => Some(Advice::ScriptForLease),
        (false, true) => None,
    };
    Some(Explanation::new(cause, advice).at(&[first]).beside(grants.next()))
}

fn is_refused(step: &Step) -> bool {
    step.is_refused_lock() && step.statement.facts.if_locked != IfLocked::SkipRows
}

/// The lock has prevented the race, and the operation died instead of going on.
///
/// ```text
/// A: SET lock NX -> OK,                          INSERT, DEL lock
/// B:                    SET lock NX -> nil, 500
/// ```
pub(super) fn unhandled_refusal(run: FailedRun<'_>) -> Option<Explanation> {
    let timeline = run.timeline;
    let is_busy = |lock: StepIndex| {
        is_refused(&timeline[lock])
            || timeline[lock].statement.is_script()
                && contention::is_refused_claim(timeline.run, lock)
    };
    let lock = timeline.all().rfind(|step| {
        timeline.run.outcome.errors.contains_key(&timeline[*step].role()) && is_busy(*step)
    })?;
    // What it writes first when it holds the lock. A further read may only look for the result.
    let Step { slot, statement, .. } = &timeline[lock];
    let protected = run.serial.map(|serial| {
        let own = serial.steps_of(slot.role()).map(|step| &step.statement);
        let mut later = own.skip_while(|it| it.label() != statement.label()).skip(1);
        later
            .find(|it| it.may_change() && it.keys.is_disjoint(&statement.keys))
            .map(Statement::label)
    });
    let goes_on = timeline.after(lock).map(|step| &timeline[step]).any(|later| {
        let is_granted =
            later.statement.label() == statement.label() && is_same_lock(&timeline[lock], later);
        is_granted
            || later.reply.conflict().is_some()
            || protected.contains(&Some(later.statement.label()))
    });
    let holder = timeline.of_others(lock).find(|it| is_same_lock(&timeline[lock], &timeline[*it]));
    let cause = format!("{slot} found the lock taken, and ended with an error.");
    // A refusal would leave the same writes behind.
    let advice = (run.harm.verdict == Verdict::Error).then_some(Advice::HandleBusyLock);
    let explanation = Explanation::new(cause, advice).at(&[lock]).beside(holder);
    (!goes_on).then_some(Explanation { hides_cycle: true, ..explanation })
}

/// A try-lock that was refused, after which the operation did its work.
///
/// ```text
/// A: try lock -> true,                           UPDATE
/// B:                   try lock -> false, UPDATE
/// ```
pub(super) fn ignored_refusal(run: FailedRun<'_>, _: Cycle) -> Option<Explanation> {
    let timeline = run.timeline;
    timeline.all().filter(|step| is_refused(&timeline[*step])).find_map(|lock| {
        let is_retry = |later: StepIndex| is_same_lock(&timeline[lock], &timeline[later]);
        let write = timeline.after(lock).find(|later| timeline.is_lasting_work(*later))?;
        let cause = format!("{} did not get the lock, but went on.", timeline.actor(lock));
        let explanation = Explanation::new(cause, Advice::CheckLockResult).at(&[lock, write]);
        (!timeline.after(lock).any(is_retry)).then(|| explanation.beside(timeline.twin(lock)))
    })
}

/// ```text
/// A: SELECT FOR UPDATE (no BEGIN),                           UPDATE
/// B:                               SELECT FOR UPDATE, UPDATE
/// ```
pub(super) fn outside_transaction(stale: StaleRead<'_>) -> Option<Explanation> {
    let is_void = |lock: &Step| is_released_at_once(lock) && !lock.reply.is_empty();
    let lock = locks_of(stale).0.into_iter().find(|lock| is_void(&stale.timeline[*lock]))?;
    let cause = "Outside a transaction, this lock is released as soon as its statement ends.";
    Some(Explanation::new(cause, Advice::LockInTransaction).at(&[lock, stale.write]))
}

/// ```text
/// A: BEGIN, SELECT FOR UPDATE, COMMIT,                           UPDATE
/// B:                                   SELECT FOR UPDATE, UPDATE
/// ```
pub(super) fn ended_with_transaction(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, write, .. } = stale;
    let locks = locks_of(stale).0.into_iter();
    let (lock, end) = locks
        .filter(|lock| ends_with_transaction(&timeline[*lock].statement))
        .find_map(|lock| {
            let between = timeline.after(lock).take_while(|later| *later != write);
            let mut ends = between.filter(|later| timeline[*later].statement.kind == Kind::End);
            Some((lock, ends.find(|end| timeline.share_transaction(lock, *end))?))
        })?;
    let explanation = if timeline[end].statement.ends_transaction() {
        let cause = "The lock ended with its transaction, before the write.";
        Explanation::new(cause, Advice::LockInTransaction)
    } else {
        let cause =
            "The rollback to a savepoint released the lock, which was taken after that savepoint.";
        Explanation::new(cause, Advice::HoldLockUntilCommit)
    };
    Some(explanation.at(&[lock, write]).beside([end]))
}

/// Either actor has released the lock before its write became visible.
///
/// ```text
/// A: lock, UPDATE, unlock,                               COMMIT
/// B:                       lock, SELECT -> the old value
/// ```
pub(super) fn released_before_commit(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, write, missed, .. } = stale;
    let of_both = |lock| [(timeline.twin(lock), missed), (Some(lock), write)];
    locks_of(stale).0.into_iter().flat_map(of_both).find_map(|(lock, write)| {
        let lock = lock.filter(|lock| timeline.actor(*lock) == timeline.actor(write))?;
        let release = match CriticalSection::starting_at(timeline, lock) {
            Some(section) => section.release,
            None => {
                timeline.after(lock).find(|later| releases(&timeline[*later], &timeline[lock]))?
            }
        };
        let moment = match timeline.time(release) {
            time if time >= timeline.visible_at(write)? => return None,
            time if time > timeline.time(write) => "its commit",
            _ => "its write",
        };
        let cause = format!("{} released the lock before {moment}.", timeline.actor(lock));
        let explanation =
            Explanation::new(cause, Advice::HoldLockUntilCommit).at(&[release, write]);
        Some(explanation.beside([lock]).beside(timeline.twin(lock)))
    })
}

/// ```text
/// A: BEGIN, SELECT,                              lock, SELECT -> the old value
/// B:                lock, UPDATE, COMMIT, unlock
/// ```
pub(super) fn snapshot_before_lock(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, victim, .. } = stale;
    let lock = locks_of(stale).0.into_iter().find(|lock| stale.is_after_commit && *lock != read)?;
    let snapshot = timeline.before(read).find(|first| timeline.share_transaction(*first, read))?;
    let cause = format!(
        "{victim} read under the lock, but from a snapshot that its transaction took before it got the lock."
    );
    let explanation = Explanation::new(cause, Advice::ReadCommitted).at(&[snapshot, read]);
    Some(explanation.beside([lock]).beside(timeline.twin(lock)))
}

/// ```text
/// A: SELECT stock,                            lock, UPDATE stock
/// B:               lock, UPDATE stock, unlock
/// ```
pub(super) fn read_before_lock(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, write, victim, .. } = stale;
    let lock = locks_of(stale).1.into_iter().find(|lock| !is_released_at_once(&timeline[*lock]))?;
    let tables = &timeline[lock].statement.tables;
    let is_related = tables.is_empty()
        || !tables.is_disjoint(&timeline[read].statement.tables)
        || timeline.share_transaction(lock, write);
    let cause = format!("{victim} took the lock, but acted on what it had read before.");
    is_related.then(|| Explanation::new(cause, Advice::ReadUnderLock).at(&[read, lock]))
}

/// Adds to the explanation of a race that each actor held a lock, but not the same one.
pub(super) fn note_different_keys(
    stale: StaleRead<'_>,
    mut explanation: Explanation,
) -> Explanation {
    let timeline = stale.timeline;
    let is_named =
        |step: &StepIndex| is_lock(&timeline[*step]) && timeline[*step].statement.tables.is_empty();
    let locks = [stale.read, stale.missed].map(|step| timeline.before(step).rfind(is_named));
    if locks.iter().all(|lock| lock.is_some_and(|lock| !is_shared(timeline, lock))) {
        explanation.cause += " Each took a lock, but with another key.";
        explanation.context.extend(locks.into_iter().flatten());
    }
    explanation
}
