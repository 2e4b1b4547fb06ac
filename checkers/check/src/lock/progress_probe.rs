//! Judges progress at the end of a run: the lock must be free after a clean release, and after a
//! dead holder's TTL. New workers try it, and only their refusal counts as a mistake.

use std::{cell::RefCell, collections::BTreeSet, rc::Rc};

use tokio::time::{self, Duration, Instant};

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
        redis_command::KeyId,
    },
    lock::{
        keyspace_observer::{Effect, PINNED},
        properties::{Harm, Violation},
        trial::Trial,
        trial_run::Case,
        worker::{Attempt, Worker},
        worker_history::{Fault, History, Phase, Step},
    },
};

/// How often contenders may give a key a TTL, which Locklab then expires.
const REPAIRS_MAX: usize = 3;

const RUN_ONCE_HINT: &str = "If this guard must let a job run only once, keeping the key is right: \
    check it with --once, or with --rate if it limits calls. If it is a lock, release it before exiting.";

const FAILED_RELEASE_HINT: &str =
    "Fix the error that ended the worker, and release the lock in a `finally` block.";

/// Each key with its digest.
type Contents = Vec<(KeyId, String)>;

/// The contents of Redis from which so many workers have acquired the lock. They need no second
/// probe.
#[derive(Default)]
pub(crate) struct FreeStates(RefCell<BTreeSet<(Contents, usize)>>);

pub(crate) enum Progress {
    Free,
    /// The lock is free, but a waiter has not noticed within `--patience`.
    WaiterStuck,
    Blocked(Violation),
}

/// After a run without faults. `waiters` are its workers that have not ended.
pub(crate) async fn after_release(
    case: &mut Case<'_>,
    waiters: &[Rc<Worker>],
    free: &FreeStates,
) -> Fallible<Progress> {
    for waiter in waiters {
        waiter.history.send_modify(History::unschedule);
        waiter.finish_work();
    }
    let mut is_stuck = false;
    for waiter in waiters {
        case.yield_cpu();
        is_stuck |= !waiter.within(case.args.patience, History::has_ended).await?;
    }
    let holders: Vec<History> = case
        .histories()
        .into_iter()
        .filter(|it| it.entered.is_some() && it.exited.is_some())
        .collect();
    let Err(refused) = probe(case, free, 1).await? else {
        return Ok(if is_stuck { Progress::WaiterStuck } else { Progress::Free });
    };
    if !holders.iter().all(|holder| case.profile.released_in_time(holder)) {
        return inconclusive(
            "a worker ran for longer than its TTL, which may be why it did not release the lock",
        );
    }
    if waiters.iter().any(|it| it.process.is_stopped() || it.get(History::phase) == Phase::Work) {
        return inconclusive("a waiter stalled, and may have been first in line");
    }
    let failure = |worker: &Worker| worker.process.status().filter(|status| !status.success());
    for worker in &case.workers {
        let has_left_key = |it: &History| {
            let has_acquired =
                holders.is_empty() || case.profile.matches_uncontended_acquire(&it.steps);
            has_acquired && case.profile.abandoned_grant(it).is_some()
        };
        let moment = match failure(worker) {
            _ if worker.get(has_left_key) => "read",
            Some(_) if worker.get(|it| it.entered.is_some() && it.wrote.is_none()) => "write",
            _ => continue,
        };
        let status = failure(worker).map(|it| format!(" with {it}")).unwrap_or_default();
        return inconclusive(format!(
            "a worker acquired the lock, but ended{status} before it called $LOCKLAB/{moment}. If \
             its client timed out, raise that timeout"
        ));
    }
    let name = refused.name();
    let is_contended = case.histories().iter().any(|it| {
        it.name != name
            && !case.profile.matches_uncontended_acquire(&it.steps)
            && it.steps.iter().any(Step::mutates)
    });
    let has_released = holders.iter().any(|it| it.steps_in(Phase::Release).next().is_some());
    let mut release_steps = holders.iter().flat_map(|it| it.steps_in(Phase::Release));
    let marks_as_done = release_steps.any(|step| step.stores(&case.profile.keys));
    let (trial, cause, fix) = match (is_contended, has_released) {
        (true, true) => (
            Trial::Handover,
            "a contender left something behind",
            "Undo a failed or abandoned attempt, or make the attempt one atomic command that \
             changes nothing if it fails.",
        ),
        (false, true) if !marks_as_done => {
            (Trial::Release, "its release did not free the lock", Trial::Release.fix())
        }
        _ if case.args.holders > 1 => {
            (Trial::Release, "it left its permit", "Release the permit before exiting.")
        }
        _ => (Trial::Release, "it left its key", RUN_ONCE_HINT),
    };
    let mut entered = case.workers.iter().filter(|it| it.get(|it| it.entered.is_some()));
    let (ending, fix) = match entered.find_map(|holder| failure(holder)) {
        Some(status) if !is_contended => (format!("ended with {status}, and"), FAILED_RELEASE_HINT),
        _ => ("finished, but".to_owned(), fix),
    };
    let detail = format!("the holder {ending} {cause}, so {name} could not acquire the lock");
    Ok(Progress::Blocked(Violation::new(trial, detail, fix, Instant::now()).with(Harm::Blocked)))
}

/// After a run with a fault or a crash. Kills `survivors`, and lets every lease end.
///
/// A key without a TTL does not prove a deadlock: contenders may repair the TTL, or compare a
/// timestamp in the value.
pub(crate) async fn after_expiry(
    case: &mut Case<'_>,
    survivors: &[Rc<Worker>],
    free: &FreeStates,
) -> Fallible<Progress> {
    for survivor in survivors {
        survivor.crash().await?;
    }
    let began = Instant::now();
    let mut repairs = 0;
    loop {
        case.expire().await?;
        let age = began.elapsed();
        let Err(refused) = probe(case, free, case.args.holders.into()).await? else {
            return Ok(Progress::Free);
        };
        let (has_ttl, has_timestamps) = {
            let keyspace = case.keyspace.lock().await;
            (keyspace.keys.values().any(|key| key.ttl.is_some()), keyspace.has_timestamps)
        };
        if has_ttl && repairs < REPAIRS_MAX {
            repairs += 1;
            continue;
        }
        // Time cannot change the result of commands that never look at a clock reading.
        let is_timeless = refused.get(|it| it.steps.iter().all(Step::is_blind))
            || !has_timestamps && case.args.ttl.is_none();
        if !is_timeless {
            let ttl = case.profile.awaitable_ttl()?;
            if let Some(wait) =
                [1.1, 2.5].map(|leases| ttl.mul_f64(leases)).into_iter().find(|wait| *wait > age)
            {
                case.sleep_until(began + wait).await?;
                continue;
            }
        }
        let detail = format!(
            "a worker stopped before it could clean up, and left a lock that never expires: {} \
             could not acquire it",
            refused.name()
        );
        let has_renewal_dropped_ttl = case
            .histories()
            .iter()
            .flat_map(|it| it.steps_in(Phase::Work))
            .any(|step| step.effect(&case.profile.keys).is_some());
        let fix = match has_renewal_dropped_ttl {
            true => {
                "Keep the TTL when you renew: use PEXPIRE, or SET with PX. A plain SET removes it."
            }
            false => Trial::Crash.fix(),
        };
        return Ok(Progress::Blocked(Violation::new(Trial::Crash, detail, fix, Instant::now())));
    }
}

/// A crash that leaves a thousand times the lock's TTL: milliseconds were passed as seconds.
pub(crate) fn wrong_unit(case: &Case<'_>) -> Option<Violation> {
    let (left, ttl) = case.blocks_for.zip(case.profile.ttl).filter(|_| !case.args.once)?;
    (left == ttl * 1_000).then(|| {
        let detail = format!(
            "the TTL is {}, but a killed worker's lock lasted {}",
            seconds(ttl),
            seconds(left)
        );
        let fix = "Use the same unit in every command: EXPIRE and EX take seconds, PEXPIRE \
             and PX milliseconds.";
        Violation::new(Trial::Crash, detail, fix, Instant::now())
    })
}

/// Lets `permits` new workers enter. Returns the first one that is refused.
async fn probe(
    case: &mut Case<'_>,
    free: &FreeStates,
    permits: usize,
) -> Fallible<Result<(), Rc<Worker>>> {
    let is_brief = |ttl: Duration| ttl < PINNED.start;
    if case.keyspace.lock().await.keys.values().any(|key| key.ttl.is_some_and(is_brief)) {
        time::sleep(PINNED.start).await;
    }
    let state: Vec<_> = {
        let mut keyspace = case.keyspace.lock().await;
        keyspace.observe(Instant::now()).await?;
        keyspace.keys.iter().map(|(id, key)| (id.clone(), key.digest.clone())).collect()
    };
    if state.is_empty() || free.0.borrow().contains(&(state.clone(), permits)) {
        return Ok(Ok(()));
    }
    let existing: Vec<KeyId> = state.iter().map(|(id, _)| id.clone()).collect();
    let mut entered = Vec::new();
    for _ in 0..permits {
        let contender = case.worker(Fault::None).await?;
        if contender.attempt(case.profile).await? != Attempt::Entered {
            case.yield_cpu();
            // It may repair a TTL, or take the lock over, only after many retries.
            let has_repaired = |step: &Step| step.effect(&existing) == Some(Effect::TtlToggled);
            let is_done = |it: &History| {
                it.entered.is_some() || it.has_ended() || it.steps.iter().any(has_repaired)
            };
            contender.within(case.args.patience, is_done).await?;
        }
        if contender.get(|it| case.profile.abandoned_grant(it).is_some()) {
            return inconclusive(
                "a worker acquired the lock, but did not enter its critical section",
            );
        }
        if contender.get(|it| it.entered.is_none()) {
            for worker in entered.iter().chain([&contender]) {
                worker.kill().await?;
            }
            return Ok(Err(contender));
        }
        entered.push(contender);
    }
    free.0.borrow_mut().insert((state, permits));
    Ok(Ok(()))
}
