//! The schedules in which time passes for real: holders have different ages, and traffic goes on
//! while a dead holder's lease runs out. Other schedules end all leases at once, and so see neither.
//!
//! A stall only makes a lease look older here, and an old lease proves nothing.

use std::rc::Rc;

use tokio::time::{self, Duration, Instant};

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
    },
    lock::{
        advice::DEADLINE_PER_PERMIT,
        deviations::Timing,
        lock_profile::{Profile, TTL_MAX},
        properties::{Harm, Violation},
        schedule_result::Run,
        trial::Trial,
        trial_run::{Case, Context},
        worker::{Attempt, Worker},
        worker_history::{Fault, History, Phase, Step},
    },
};

/// The time between two rounds of traffic, in leases. The third round finds the lease just over.
const ROUND: f64 = 0.35;
/// After so many leases, a dead holder's permit must be free.
const RECOVERY_MAX: f64 = 2.5;
const ROUNDS_MAX: u32 = 12;

const TOO_SLOW: &str = "the workers started too slowly for this TTL. Use a longer one";

/// Whether a timed schedule can show anything about this lock, in a time that is worth waiting.
/// Notes a gap if only the TTL stands in the way.
pub(crate) fn applies(timing: Timing, context: &Context<'_>) -> bool {
    let Context { args, profile, .. } = context;
    let is_semaphore = args.holders > 1;
    // Other schedules see a contender prolong the one lease of a lock.
    let limit = if is_semaphore { TTL_MAX } else { args.patience };
    let is_relevant = match timing {
        Timing::Traffic => true,
        Timing::OldestReleases | Timing::OldestCrashes => is_semaphore,
        Timing::LongWait => profile.has_timestamps,
    };
    if !is_relevant || args.once {
        return false;
    }
    let untested = match timing {
        Timing::Traffic => "the recovery from a crash was not timed",
        Timing::OldestReleases | Timing::OldestCrashes => {
            "holders of different ages were not tested"
        }
        Timing::LongWait => "the lease of a worker that had waited was not timed",
    };
    let fix = match profile.ttl {
        Some(ttl) if ttl > limit => format!("lower the TTL to {} or less", seconds(limit)),
        Some(_) if timing != Timing::LongWait || profile.lease.is_some() => return true,
        _ => "pass --ttl".to_owned(),
    };
    context.note_gap(format!("{untested} ({fix})"));
    false
}

pub(crate) async fn run(case: &mut Case<'_>, timing: Timing) -> Fallible<Run> {
    let ttl = case.profile.awaitable_ttl()?;
    let lease = case.profile.lease.map_or(ttl, |lease| lease.min(ttl));
    // A stored deadline is measured a little short.
    let period = if lease < ttl.mul_f64(0.7) { lease.mul_f64(1.1) } else { ttl };
    match timing {
        Timing::Traffic => traffic(case, period).await,
        Timing::LongWait => long_wait(case, lease, period).await,
        _ => staggered(case, timing, lease, period).await,
    }
}

/// One holder is old, and the others are young. When the old one's lease would end, only its
/// permit may be free.
async fn staggered(
    case: &mut Case<'_>,
    timing: Timing,
    mut lease: Duration,
    period: Duration,
) -> Fallible<Run> {
    let old = case.holder(Fault::None).await?;
    let began = Instant::now();
    let boots = old.get(|it| it.started.elapsed()) * u32::from(case.args.holders);
    let delay = period.mul_f64(0.9).saturating_sub(boots);
    time::sleep_until(began + delay.clamp(period.mul_f64(0.3), period.mul_f64(0.65))).await;
    let mut young = Vec::new();
    for _ in 1..case.args.holders {
        young.push(case.holder(Fault::None).await?);
    }
    if began.elapsed() >= period {
        return inconclusive(TOO_SLOW);
    }
    if case.profile.lease.is_none() {
        // The key's TTL may be only for cleaning up. A refusal shows how long a lease lasts at least.
        let control = case.worker(Fault::None).await?;
        if control.attempt(case.profile).await? != Attempt::Excluded {
            return inconclusive(
                "a permit expired before its key did, so its TTL is unknown. Pass it with --ttl",
            );
        }
        lease = control.get(|it| it.steps.first().map_or(it.started, |step| step.arrived)) - began;
        lease = lease.saturating_sub(case.profile.clock_error());
    }
    let cause = if timing == Timing::OldestCrashes {
        old.crash().await?;
        format!("When the permit of the crashed {} expired", old.name())
    } else {
        old.run_to_completion().await?;
        format!("One TTL after {} had acquired", old.name())
    };
    time::sleep_until(began + period.mul_f64(1.05)).await;
    let Some(intruder) = find_excess_holder(case, 2).await? else { return Ok(passed()) };
    overlap(case, &intruder, &young, lease, &cause, DEADLINE_PER_PERMIT)
}

/// A worker waits for half a lease. Its own lease must begin when it gets the lock.
async fn long_wait(case: &mut Case<'_>, lease: Duration, period: Duration) -> Fallible<Run> {
    let mut holders = Vec::new();
    for _ in 0..case.args.holders {
        holders.push(case.holder(Fault::None).await?);
    }
    let waiter = case.worker(Fault::None).await?;
    waiter.until("try to acquire the lock", |it| !it.steps.is_empty()).await?;
    let began = Instant::now();
    time::sleep(period.mul_f64(0.6)).await;
    for holder in &holders {
        holder.finish_work();
    }
    waiter.within(period.mul_f64(0.4), |it| it.entered.is_some() || it.has_ended()).await?;
    if waiter.get(|it| it.entered.is_none()) {
        // Unless it has given up, it may get the lock later.
        if !waiter.get(History::has_ended) {
            case.context.note_gap("a waiter got the lock too late to have its lease timed");
        }
        return Ok(Run::default());
    }
    time::sleep_until(began + period.mul_f64(1.05)).await;
    let Some(intruder) = find_excess_holder(case, case.args.holders).await? else {
        return Ok(passed());
    };
    let cause = format!("One TTL after {} had begun to wait", waiter.name());
    let fix = "Read the clock again for each try, or use the TIME of Redis in the script, so that \
         the wait does not shorten the lease.";
    overlap(case, &intruder, &[waiter], lease, &cause, fix)
}

/// Starts up to `contenders` workers, and returns the first that is a holder too many.
async fn find_excess_holder(case: &mut Case<'_>, contenders: u8) -> Fallible<Option<Rc<Worker>>> {
    for _ in 0..contenders {
        let contender = case.worker(Fault::None).await?;
        if contender.attempt(case.profile).await? != Attempt::Entered {
            break;
        }
        let working = case.workers.iter().filter(|it| it.get(History::phase) == Phase::Work);
        if working.count() > case.args.holders.into() {
            return Ok(Some(contender));
        }
    }
    Ok(None)
}

/// The finding that `intruder` entered although all permits were taken, some by `young` holders.
fn overlap(
    case: &Case<'_>,
    intruder: &Worker,
    young: &[Rc<Worker>],
    lease: Duration,
    cause: &str,
    fix: &str,
) -> Fallible<Run> {
    let at = intruder.get(|it| it.entered).unwrap_or_else(Instant::now);
    let workers = case.histories();
    let is_valid = |it: &&History| {
        it.phase() == Phase::Work
            && it.entered <= Some(at)
            && at - lease_start(it, case.profile) + case.profile.clock_error() < lease.mul_f64(0.9)
    };
    let is_proven = workers.iter().filter(is_valid).count() > case.args.holders.into();
    let Some(victim) = young.last().filter(|_| is_proven) else { return inconclusive(TOO_SLOW) };
    let age = victim.get(|it| it.entered).map_or(Duration::ZERO, |entered| at - entered);
    let detail = format!(
        "{cause}, {} lost its lease too, after only {}, and {} entered as a holder too many",
        victim.name(),
        seconds(age),
        intruder.name()
    );
    let violation = Violation::new(Trial::Handover, detail, fix, at).with(Harm::Overlap);
    Ok(Run { violation: Some(violation), workers, ..passed() })
}

/// The earliest time from which a holder's lease may count: its start, or its last failed try.
fn lease_start(holder: &History, profile: &Profile) -> Instant {
    let steps = || holder.steps_in(Phase::Acquire).filter(|step| step.was_executed());
    let Some(grant) = steps().rfind(|step| step.stores(&profile.keys)) else {
        return holder.started;
    };
    let earlier = |step: &&Step| step.label == grant.label && step.finished() < grant.arrived;
    let first =
        steps().next().filter(|_| !profile.has_timestamps || !steps().any(Step::sends_time));
    steps().rfind(earlier).or(first).map_or(holder.started, |step| step.arrived)
}

/// A holder is killed. Rounds of workers keep acquiring and releasing, until one round gets all
/// permits.
async fn traffic(case: &mut Case<'_>, period: Duration) -> Fallible<Run> {
    let profile = case.profile;
    let dead = case.holder(Fault::None).await?;
    let key_ttl = case.lock_ttl().await?.filter(|_| !profile.has_timestamps);
    let longest = profile.ttl.max(profile.lease).max(key_ttl).unwrap_or(period);
    dead.crash().await?;
    let began = Instant::now();
    let deadline = began + longest.mul_f64(RECOVERY_MAX) + profile.clock_error();
    let permits = usize::from(case.args.holders);
    let mut blocks_for = None;
    for round in 1..=ROUNDS_MAX {
        time::sleep_until(began + period.mul_f64(ROUND) * round).await;
        let first = case.workers.len();
        let is_late = Instant::now() > deadline;
        // A worker of an earlier round may be the one that has the permit.
        let is_quiet = permits == 1 || case.workers.iter().all(|it| it.get(History::has_ended));
        let refused = take_permits(case, period, is_late).await?;
        let mut entries = case.workers[1..].iter().filter_map(|worker| worker.get(|it| it.entered));
        let recovered = match &refused {
            _ if permits == 1 => entries.min(),
            None => entries.next_back(),
            Some(_) => None,
        };
        if let Some(recovered) = recovered {
            if has_traffic_gap(case, recovered, period) {
                return inconclusive(TOO_SLOW);
            }
            return Ok(Run { recovered_after: Some(recovered - began), blocks_for, ..passed() });
        }
        let Some(refused) = refused.filter(|_| is_quiet) else {
            end_round(&case.workers[first..], period).await?;
            continue;
        };
        if is_late {
            return blocked(case, &refused, began, first);
        }
        if refused.get(History::has_ended) {
            blocks_for = Some(refused.get(|it| it.started) - began);
        }
        end_round(&case.workers[first..], period).await?;
    }
    inconclusive("the lock outlasts its TTL by far. If you passed --ttl, correct it")
}

/// Starts a worker for each permit, and returns the first that does not enter. Unless `is_exact`,
/// that may be one that is only slow.
async fn take_permits(
    case: &mut Case<'_>,
    period: Duration,
    is_exact: bool,
) -> Fallible<Option<Rc<Worker>>> {
    for _ in 0..case.args.holders {
        let worker = case.worker(Fault::None).await?;
        if is_exact {
            worker.attempt(case.profile).await?;
        } else {
            worker.until("try to acquire the lock", |it| !it.steps.is_empty()).await?;
            worker
                .within(period.mul_f64(ROUND), |it| it.entered.is_some() || it.has_ended())
                .await?;
        }
        if worker.get(|it| it.entered.is_none()) {
            return Ok(Some(worker));
        }
    }
    Ok(None)
}

/// Lets holders and waiters finish. A killed waiter might leave an entry that blocks others.
async fn end_round(workers: &[Rc<Worker>], period: Duration) -> Fallible<()> {
    for worker in workers {
        worker.finish_work();
    }
    // A lone worker waits for the dead holder.
    for worker in workers.iter().filter(|_| workers.len() > 1) {
        worker.within(period.mul_f64(ROUND), History::has_ended).await?;
    }
    Ok(())
}

/// Whether the traffic paused for long enough that any key could expire. Of a semaphore's attempts,
/// only those that get a permit may renew it.
fn has_traffic_gap(case: &Case<'_>, until: Instant, period: Duration) -> bool {
    let workers = case.histories();
    let has_gap = |is_counted: fn(&Step) -> bool, gap: Duration| {
        let steps = workers.iter().flat_map(|worker| worker.steps_in(Phase::Acquire));
        let times = steps.filter(|it| is_counted(it)).map(Step::finished);
        let mut times: Vec<Instant> = times.filter(|at| *at <= until).collect();
        times.sort();
        times.array_windows().any(|&[one, next]| next - one >= gap)
    };
    has_gap(|_| true, period.mul_f64(0.9))
        || case.args.holders > 1 && has_gap(Step::mutates, period.mul_f64(0.98))
}

/// The finding that `refused`, of the round that begins with worker `first`, found no permit.
fn blocked(case: &Case<'_>, refused: &Worker, began: Instant, first: usize) -> Fallible<Run> {
    let mut workers = case.histories();
    let mut holders = workers[1..first].iter().filter(|it| it.entered.is_some());
    if !holders.all(|holder| case.profile.released_in_time(holder)) {
        return inconclusive(TOO_SLOW);
    }
    let detail = format!(
        "steady traffic keeps the lease of the killed {} alive: {} was still refused {} after the \
         crash",
        workers[0].name,
        refused.name(),
        seconds(refused.get(|it| it.started) - began)
    );
    let fix = match case.args.holders {
        1 => "Make sure that a failed attempt changes neither the key's TTL nor its deadline.",
        _ => DEADLINE_PER_PERMIT,
    };
    // The rounds in between repeat the first.
    workers.drain(first.min(1 + usize::from(case.args.holders))..first);
    let violation = Violation::new(Trial::Crash, detail, fix, Instant::now());
    Ok(Run { violation: Some(violation), workers, ..passed() })
}

fn passed() -> Run {
    Run { exercised_trial: true, ..Run::default() }
}
