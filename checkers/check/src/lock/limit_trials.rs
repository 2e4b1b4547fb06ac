//! The faults that a correct lock may not withstand. Time is real here: expiring a lease by force
//! would wrongly accuse a lock that renews it, or that watches its own clock.
//!
//! All but `lost-reply` share one schedule. The holder reads, and the fault is injected. If a
//! contender gets the lock, it reads, writes and releases. Only then does the holder's work end.

use std::rc::Rc;

use nix::sys::signal::Signal;
use tokio::time::{self, Duration, Instant};

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
    },
    lock::{
        lock_profile::Profile,
        trial::{Finding, Trial, Verdict},
        trial_run::{Case, Deployment},
        worker::{Attempt, Worker},
        worker_history::{Fault, History, Phase},
    },
};

/// For how many TTLs a lock must exclude contenders to hold.
const LEASES: f64 = 2.5;
const POLL: Duration = Duration::from_millis(50);
/// How long a partitioned holder that has sent something may take to write without a reply.
const GRACE: Duration = Duration::from_millis(300);
/// How long a partitioned holder may send nothing after its work before the partition heals.
const HANG: Duration = Duration::from_secs(5);

pub(crate) fn loses_data(trial: Trial) -> bool {
    matches!(trial, Trial::Restart | Trial::Failover)
}

/// Whether the verdict depends on the holder renewing in time.
pub(crate) fn must_renew(trial: Trial) -> bool {
    matches!(trial, Trial::Slow | Trial::Blip)
}

/// The fault of each case of a trial.
pub(crate) fn faults(trial: Trial, profile: &Profile) -> Vec<Fault> {
    if trial != Trial::LostReply {
        return vec![Fault::None];
    }
    let steps = profile.acquire.iter().filter(|step| step.was_executed()).enumerate();
    let steps = steps.filter(|(_, step)| step.effect(&profile.keys).is_some());
    steps.map(|(number, _)| Fault::DropReply(number)).collect()
}

/// Leases are pinned in this trial, because it does not depend on time.
pub(crate) async fn lost_reply(case: &mut Case<'_>, fault: Fault) -> Fallible<Finding> {
    case.fill_permits().await?;
    let first = case.worker(fault).await?;
    first
        .until("send the command whose reply this trial drops", |it| it.injected.is_some())
        .await?;
    if first.attempt(case.profile).await? == Attempt::Excluded {
        // It may still release by token when it gives up.
        first.within(case.args.patience, |it| it.entered.is_some() || it.has_ended()).await?;
    }
    if first.get(|it| it.entered.is_some()) {
        return Ok(Verdict::Recovers.with_detail("the worker still gets the lock"));
    }
    let ttl = case.lock_ttl().await?;
    if case.worker(Fault::None).await?.try_enter(case.profile).await? {
        return Ok(Verdict::Released.with_detail("the worker gives up and leaves no key"));
    }
    let wait = ttl.map_or("and has no TTL".to_owned(), |it| format!("for {}", seconds(it)));
    let finding = Verdict::Orphaned.with_detail(format!("a key without a holder stays {wait}"));
    Ok(Finding { blocks_for: ttl.or(Some(Duration::MAX)), ..finding })
}

pub(crate) async fn run(case: &mut Case<'_>, trial: Trial) -> Fallible<Finding> {
    let profile = case.profile;
    let standby = standby(case, trial).await?;
    case.fill_permits().await?;
    let fault = match trial {
        Trial::Blip => Fault::DropRenewal,
        Trial::LateWrite => Fault::DelayWrite,
        _ => Fault::None,
    };
    let holder = case.worker(fault).await?;
    if trial == Trial::Failover
        && profile.needs_replica
        && rejects_unreplicated_lock(&holder, profile).await?
    {
        return Ok(Verdict::Holds.with_detail("it does not enter unless a replica has the lock"));
    }
    holder.await_entry().await?;
    inject(case, trial, &holder, standby).await?;
    let injected = Instant::now();

    if !loses_data(trial) {
        await_expiry(case, trial, &holder).await?;
    }
    if trial == Trial::Blip && holder.get(|it| it.injected.is_none()) {
        return Ok(Verdict::NotApplicable.with_detail("it does not renew its lease"));
    }
    let contender = contender(case, injected).await?;
    check_fault(profile, trial, &holder, injected)?;
    let Some(contender) = contender else {
        let time = seconds(profile.awaitable_ttl()?.mul_f64(LEASES));
        return Ok(
            Verdict::Holds.with_detail(format!("a contender was still excluded after {time}"))
        );
    };
    contender.run_to_completion().await?;
    let decided = resume(trial, &holder).await?;

    // The protected store has now seen: holder reads, contender reads and writes, holder writes.
    let has_written = holder.get(|it| it.wrote.is_some());
    Ok(match holder.get(|it| it.token).zip(contender.get(|it| it.token)) {
        Some((stale, new)) if new < stale => Verdict::TokenReset
            .with_detail(format!("the new holder's token {new} is below {stale}, and is rejected")),
        _ if !has_written => {
            if loses_data(trial) && !profile.is_valid_at(decided - renewed(profile, &holder)) {
                return inconclusive(
                    "the holder's lease would have expired even without the fault. Use a longer \
                     TTL",
                );
            }
            Verdict::Detected.with_detail("the stale holder skipped its write")
        }
        Some((stale, new)) if stale < new => Verdict::Fenced
            .with_detail(format!("the stale token {stale} is below {new}, and is rejected")),
        Some((token, _)) => {
            Verdict::LostUpdate.with_detail(format!("both holders had token {token}"))
        }
        None => Verdict::LostUpdate.with_detail("the stale holder overwrote the new one"),
    })
}

/// Prepares the server that will replace Redis.
async fn standby(case: &mut Case<'_>, trial: Trial) -> Fallible<Option<Deployment>> {
    if !loses_data(trial) {
        return Ok(None);
    }
    // Advances the fencing counter, so that a reset shows.
    if case.profile.has_token && !case.args.once {
        case.worker(Fault::None).await?.run_to_completion().await?;
    }
    match trial {
        Trial::Restart => case.empty_standby().await.map(Some),
        _ => case.lagging_standby().await.map(Some),
    }
}

/// Whether a worker stays out because no replica acknowledges its `WAIT`.
async fn rejects_unreplicated_lock(worker: &Worker, profile: &Profile) -> Fallible<bool> {
    worker.until("send WAIT", |it| it.steps.iter().any(|step| step.name == "WAIT")).await?;
    match worker.attempt(profile).await {
        Ok(attempt) => Ok(attempt != Attempt::Entered),
        // It is blocked in WAIT, or acquires and releases again and again.
        Err(_) if worker.get(is_still_replicating) => Ok(true),
        Err(reason) => Err(reason),
    }
}

fn is_still_replicating(history: &History) -> bool {
    let waits: Vec<_> = history.steps.iter().filter(|step| step.name == "WAIT").collect();
    history.violation.is_none() && (waits.len() > 1 || waits.iter().any(|it| it.reply.is_none()))
}

async fn inject(
    case: &mut Case<'_>,
    trial: Trial,
    holder: &Worker,
    standby: Option<Deployment>,
) -> Fallible<()> {
    if trial == Trial::LateWrite {
        holder.finish_work();
        holder.until("call $LOCKLAB/write", |it| it.wrote.is_some()).await?;
    }
    match trial {
        Trial::Slow | Trial::Blip => {}
        Trial::Pause | Trial::LateWrite => {
            holder.process.signal(Signal::SIGSTOP);
            holder.history.send_modify(|it| it.note('P', "paused with SIGSTOP"));
        }
        // After data loss too, or the holder would find out only if the contender starts slowly.
        _ => holder.history.send_modify(|it| it.inject(Fault::Partition, 'N', "partitioned")),
    }
    if case.lock_keys().await?.is_empty() {
        return inconclusive("the lease expired before the fault was injected");
    }
    let age = renewed(case.profile, holder).elapsed();
    let ttl = case.profile.ttl;
    if must_renew(trial) && ttl.is_some_and(|ttl| age > ttl / 2) {
        return inconclusive("the holder used up half of its lease before it began to work");
    }
    if let Some(standby) = standby {
        case.switch_to(standby).await?;
        holder.history.send_modify(|it| it.note('L', "Redis loses the lock"));
    }
    Ok(())
}

/// Waits until the lock's keys are gone, or have outlived [`LEASES`] TTLs.
async fn await_expiry(case: &Case<'_>, trial: Trial, holder: &Worker) -> Fallible<()> {
    let began = Instant::now();
    let ttl = case.profile.awaitable_ttl()?;
    while began.elapsed() < ttl.mul_f64(LEASES) {
        let polled = Instant::now();
        time::sleep(POLL).await;
        let is_gone = case.lock_keys().await?.is_empty();
        if must_renew(trial) && (polled.elapsed() > ttl / 2 || holder.process.is_stopped()) {
            return inconclusive("the holder or the machine stalled, so a renewal may be missing");
        }
        if is_gone {
            holder.history.send_modify(|it| it.note('T', "its key is gone"));
            break;
        }
    }
    Ok(())
}

/// Sends a contender now, and another one [`LEASES`] TTLs after the fault. Returns the one that
/// enters.
async fn contender(case: &mut Case<'_>, injected: Instant) -> Fallible<Option<Rc<Worker>>> {
    loop {
        let started = Instant::now();
        let contender = case.worker(Fault::None).await?;
        if contender.try_enter(case.profile).await? {
            return Ok(Some(contender));
        }
        let end = injected + case.profile.awaitable_ttl()?.mul_f64(LEASES);
        if started < end {
            time::sleep_until(end).await;
        } else if case.lock_keys().await?.is_empty() {
            return inconclusive(
                "a second worker did not get the lock, although the lock key was gone",
            );
        } else if case.lock_ttl().await? >= case.profile.ttl.map(|ttl| ttl * 2) {
            return inconclusive("the key's TTL is longer than --ttl, so the lease never expired");
        } else {
            return Ok(None);
        }
    }
}

/// Confirms that the holder was subject to the fault, and to nothing else.
fn check_fault(profile: &Profile, trial: Trial, holder: &Worker, since: Instant) -> Fallible<()> {
    let history = holder.get(History::clone);
    let ttl = profile.ttl.unwrap_or_default();
    if let Some(violation) = history.violation {
        return inconclusive(violation);
    }
    if matches!(trial, Trial::Pause | Trial::LateWrite) && history.last_sent > since + ttl / 2 {
        return inconclusive(
            "the worker kept running after SIGSTOP. This can happen if the worker runs in a \
             container",
        );
    }
    let Some(left) = history.left().filter(|_| trial != Trial::LateWrite) else { return Ok(()) };
    // Cancelling the work is a valid response to a failed renewal, or to the end of the lease.
    let renewal_failed = history.steps_in(Phase::Work).any(|step| step.reply.is_none());
    let lease_ended = left - renewed(profile, holder) >= ttl.mul_f64(0.8);
    if history.wrote.is_none() && (renewal_failed || lease_ended) {
        return Ok(());
    }
    inconclusive(
        "the holder left its critical section early. Check whether the worker's HTTP client \
         timed out",
    )
}

/// When the holder last asked for a lease that it got.
fn renewed(profile: &Profile, holder: &Worker) -> Instant {
    holder.get(|it| {
        let mut steps = it.steps.iter().filter(|step| step.phase != Phase::Release);
        steps.rfind(|step| step.effect(&profile.keys).is_some()).map_or(it.started, |it| it.arrived)
    })
}

/// Ends the holder's work, and waits until it writes or exits. Returns when it had all the facts.
async fn resume(trial: Trial, holder: &Worker) -> Fallible<Instant> {
    let has_decided = |it: &History| it.wrote.is_some() || it.exited.is_some();
    let resumed = Instant::now();
    holder.finish_work();
    if trial == Trial::Pause {
        // The worst order: the reply is already there when its timers fire.
        time::sleep(POLL).await;
        holder.process.signal(Signal::SIGCONT);
    }
    // The partition heals only for a holder that needs Redis to decide whether to write.
    if holder.get(|it| it.fault == Fault::Partition) {
        let needs_redis = |it: &History| it.last_sent > resumed || it.cancelled.is_some();
        holder.within(HANG, |it| has_decided(it) || needs_redis(it)).await?;
        holder.within(GRACE, has_decided).await?;
        holder.heal();
    }
    let healed = Instant::now();
    holder.until("write or exit", has_decided).await?;
    Ok(holder.get(History::left).map_or(healed, |left| left.min(healed)))
}
