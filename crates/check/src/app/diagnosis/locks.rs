//! Explains why a lock that the code takes did not prevent a race.

use crate::app::{
    diagnosis::{
        conflicting::StaleRead,
        explanation::{Anomaly, Explanation},
        timeline::Timeline,
    },
    model::{
        statement::{
            parsed::Statement,
            sql_facts::{IfLocked, Kind, Lock},
        },
        step::{Step, StepIndex},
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
                && release.written_keys().any(|key| lock.written_keys().any(|it| it == key))
        }
        _ => is_unlock(&release.statement),
    }
}

/// A try-lock that was refused, after which the operation did its work.
pub(super) fn ignored_refusal(timeline: &Timeline<'_>) -> Option<Explanation> {
    timeline
        .all()
        .filter(|it| {
            timeline[*it].is_refused_lock()
                && timeline[*it].statement.facts.if_locked != IfLocked::SkipRows
        })
        .find_map(|lock| {
            let is_retry = |it: StepIndex| is_same_lock(&timeline[lock], &timeline[it]);
            let write = timeline.after(lock).find(|it| timeline.is_lasting_work(*it))?;
            let cause = format!("{} did not get the lock, but went on.", timeline.actor(lock));
            let advice = "Check the result of the lock call, and stop or retry if it failed.";
            (!timeline.after(lock).any(is_retry)).then(|| {
                Explanation::new(Anomaly::UncheckedResult, cause, advice)
                    .at(&[lock, write])
                    .beside(timeline.twin(lock))
            })
        })
}

/// `is_after_commit` is whether the read has missed a write that was already committed.
pub(super) fn explain(
    timeline: &Timeline<'_>,
    stale: StaleRead,
    is_after_commit: bool,
) -> Option<Explanation> {
    let StaleRead { read, write, missed } = stale;
    let is_relevant = |it: &StepIndex| {
        let tables = &timeline[*it].statement.tables;
        let is_shared =
            timeline.of_others(*it).any(|other| is_same_lock(&timeline[*it], &timeline[other]));
        is_lock(&timeline[*it])
            && is_shared
            && (!tables.is_empty() || !timeline[*it].reply.is_error())
    };
    let mut locks = timeline.before(write).filter(is_relevant);
    let explanation = locks
        .clone()
        .filter(|it| timeline.time(*it) <= timeline.time(read))
        .find_map(|lock| held_before(timeline, stale, lock, is_after_commit));
    let explanation = explanation.or_else(|| {
        let lock = locks.find(|it| {
            timeline.time(*it) > timeline.time(read) && !is_released_at_once(&timeline[*it])
        })?;
        let tables = &timeline[lock].statement.tables;
        let is_related = tables.is_empty()
            || !tables.is_disjoint(&timeline[read].statement.tables)
            || timeline.share_transaction(lock, write);
        is_related.then(|| {
            Explanation::new(
                Anomaly::ReadBeforeLock,
                format!(
                    "{} took the lock, but acted on what it had read before.",
                    timeline.actor(read)
                ),
                "Repeat the read and the check once you hold the lock, and use those values.",
            )
            .at(&[read, lock])
        })
    })?;
    Some(explanation.beside([read, write, missed]).beside(timeline.twin(read)))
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

/// The lock came before the read, or is the read.
fn held_before(
    timeline: &Timeline<'_>,
    StaleRead { read, write, missed }: StaleRead,
    lock: StepIndex,
    is_after_commit: bool,
) -> Option<Explanation> {
    let early =
        |cause: String, advice: &str| Explanation::new(Anomaly::EarlyRelease, cause, advice);
    if is_released_at_once(&timeline[lock]) && !timeline[lock].reply.is_empty() {
        let cause = "Outside a transaction, this lock is released as soon as its statement ends."
            .to_owned();
        return Some(
            early(cause, "Take the lock and do the write in one transaction.").at(&[lock, write]),
        );
    }
    let mut between =
        timeline.after(lock).take_while(|it| timeline.time(*it) < timeline.time(write));
    let is_end = |it: &StepIndex| {
        timeline[*it].statement.kind == Kind::End && timeline.share_transaction(lock, *it)
    };
    if let Some(end) =
        between.find(is_end).filter(|_| ends_with_transaction(&timeline[lock].statement))
    {
        let (cause, advice) = match timeline[end].statement.ends_transaction() {
            true => (
                "The lock ended with its transaction, before the write.",
                "Take the lock and do the write in one transaction.",
            ),
            false => (
                "The rollback to a savepoint released the lock, which was taken after that savepoint.",
                "Take the lock before the savepoint.",
            ),
        };
        return Some(early(cause.to_owned(), advice).at(&[lock, write]).beside([end]));
    }
    for (lock, write) in [(timeline.twin(lock), missed), (Some(lock), write)] {
        let Some(lock) = lock.filter(|it| timeline[*it].slot == timeline[write].slot) else {
            continue;
        };
        let release = timeline.after(lock).find(|it| releases(&timeline[*it], &timeline[lock]));
        if let Some(release) = release
            .filter(|it| timeline.visible_at(write).is_some_and(|at| timeline.time(*it) < at))
        {
            let (moment, advice) = match timeline.time(write) < timeline.time(release) {
                true => ("its commit", "Commit first, and then release the lock."),
                false => ("its write", "Hold the lock until the write is committed."),
            };
            let cause = format!("{} released the lock before {moment}.", timeline.actor(lock));
            return Some(
                early(cause, advice)
                    .at(&[release, write])
                    .beside([lock])
                    .beside(timeline.twin(lock)),
            );
        }
    }
    let snapshot = timeline
        .before(read)
        .find(|it| timeline.share_transaction(*it, read))
        .filter(|_| is_after_commit && lock != read)?;
    Some(
        Explanation::new(
            Anomaly::OldSnapshot,
            format!("{} read under the lock, but from a snapshot that its transaction took before it got the lock.", timeline.actor(read)),
            "Run this transaction at `READ COMMITTED`, where each statement sees the latest commits.",
        )
        .at(&[snapshot, read])
        .beside([lock])
        .beside(timeline.twin(lock)),
    )
}

/// Adds to the explanation of a race that each actor held a lock, but not the same one.
pub(super) fn note_different_keys(
    timeline: &Timeline<'_>,
    StaleRead { read, missed, .. }: StaleRead,
    mut explanation: Explanation,
) -> Explanation {
    let is_named_lock =
        |it: &StepIndex| is_lock(&timeline[*it]) && timeline[*it].statement.tables.is_empty();
    let [own, rival] = [read, missed].map(|it| timeline.before(it).rfind(is_named_lock));
    let is_shared = |lock: StepIndex| {
        timeline.of_others(lock).any(|it| is_same_lock(&timeline[lock], &timeline[it]))
    };
    let Some((own, rival)) =
        own.zip(rival).filter(|(own, rival)| !is_shared(*own) && !is_shared(*rival))
    else {
        return explanation;
    };
    explanation.cause += " Each took a lock, but with another key.";
    explanation.beside([own, rival])
}
