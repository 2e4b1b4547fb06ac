//! The trials that a correct lock never fails, and `lost-reply`. Leases are pinned, so the order
//! of events decides, and not their timing.

use std::rc::Rc;

use tokio::time::{self, Duration, Instant};

use crate::{
    keyspace_observer::Effect,
    lock_profile::Profile,
    trial::{Finding, Measured, Trial, Verdict, inconclusive, seconds},
    trial_run::Case,
    worker::{Attempt, Worker},
    worker_history::{Fault, History, Phase, Step},
};

/// The fault of each case of a trial. It applies to the first worker only, because a new Redis
/// answers `NOSCRIPT` and so numbers the steps of later workers differently.
pub(crate) fn faults(trial: Trial, profile: &Profile) -> Vec<Fault> {
    let changes = |step: &Step| step.effect(&profile.keys).is_some();
    let delays = |phase: Phase, first: usize| {
        let steps = profile.steps(phase).iter().enumerate().skip(first);
        let steps = steps.filter(|(_, step)| profile.is_lock_command(step));
        steps.map(|(step, _)| Fault::Delay(phase, step)).collect::<Vec<_>>()
    };
    // Delays each step of a phase that follows one with this property.
    let after = |phase: Phase, property: &dyn Fn(&Step) -> bool| {
        let steps = profile.steps(phase);
        let first = steps.iter().position(property).map_or(steps.len(), |index| index + 1);
        delays(phase, first)
    };
    match trial {
        Trial::Race => after(Phase::Acquire, &Step::succeeded),
        Trial::Down => vec![Fault::DownAtFirstStep, Fault::Down],
        Trial::Crash => {
            [after(Phase::Acquire, &changes), after(Phase::Release, &changes), vec![Fault::None]]
                .concat()
        }
        Trial::LateRelease => delays(Phase::Release, 0),
        Trial::LostReply => {
            let steps = profile.acquire.iter().enumerate().filter(|(_, step)| changes(step));
            steps.map(|(step, _)| Fault::DropReply(step)).collect()
        }
        _ => vec![Fault::None],
    }
}

/// The finding of a trial that has no cases.
pub(crate) fn without_cases(trial: Trial, profile: &Profile) -> Finding {
    match trial {
        Trial::Race => Verdict::Pass
            .because(format!("it takes one command, {}", profile.commands(Phase::Acquire))),
        _ => Verdict::NotMeasured.because("the worker sent no command that this fault applies to"),
    }
}

pub(crate) async fn release(case: &mut Case<'_>) -> Measured<Finding> {
    let a = case.worker(Fault::None).await?;
    a.completes().await?;
    let is_left = !case.lock_keys().await?.is_empty();
    if case.worker(Fault::None).await?.contends(case.profile).await? {
        Ok(Verdict::Pass.because("B acquired the lock after A released it"))
    } else if !is_left {
        inconclusive("B did not enter, although A's key was gone")
    } else if a.get(|it| case.profile.exited_in_time(it)) {
        Ok(Verdict::Fail.because("A exited but left its key, so B could not acquire the lock"))
    } else {
        inconclusive("A ran for longer than its TTL, which may be why it did not release the lock")
    }
}

pub(crate) async fn held(case: &mut Case<'_>) -> Measured<Finding> {
    let (profile, patience) = (case.profile, case.args.patience);
    let a = case.holder(Fault::None).await?;
    let b = case.worker(Fault::None).await?;
    // A worker that ignores a failed acquire enters only when it stops retrying.
    b.attempt(profile).await?;
    let has_decided = b.within(patience, |it| it.entered.is_some() || it.has_ended()).await?;
    if b.get(|it| it.entered.is_some()) {
        let tried = b.get(|it| profile.executed(it.steps_in(Phase::Acquire)).len());
        return match prove_overlap(case, &a, &b) {
            Ok(()) => Ok(Verdict::Fail.because("B entered while A held the lock")),
            Err(_) if tried > profile.acquire_length() && a.get(|it| it.left().is_none()) => {
                Ok(Verdict::Pass.because("B waited until A's lease was over"))
            }
            Err(reason) => Err(reason),
        };
    }
    b.kill().await?;
    let c = case.worker(Fault::None).await?;
    if c.contends(profile).await? {
        prove_overlap(case, &a, &c)?;
        return Ok(Verdict::Fail.because("B's failed attempt freed A's lock, and C entered"));
    }
    Ok(Verdict::Pass.because(match has_decided {
        true => "B and C did not enter while A held the lock".to_owned(),
        false => format!("B was still waiting after {}; {UNSEEN}", seconds(patience)),
    }))
}

const UNSEEN: &str = "raise --patience to see what it does when it gives up";

pub(crate) async fn race(case: &mut Case<'_>, fault: Fault) -> Measured<Finding> {
    let (a, command) = delayed(case, fault).await?;
    let b = case.worker(Fault::None).await?;
    let b_attempt = b.attempt(case.profile).await?;
    let timed_out = a.get(|it| it.timed_out);
    a.heal();
    let a_attempt = a.attempt(case.profile).await?;
    if a_attempt == Attempt::Entered && b.get(|it| it.entered.is_some()) {
        let stored = |worker: &Worker| {
            let keys = &case.profile.keys;
            worker.get(|it| it.steps.iter().find(|step| step.stores(keys)).map(Step::finished))
        };
        match (stored(&a), stored(&b)) {
            (Some(by_a), Some(by_b)) if by_a < by_b => prove_overlap(case, &a, &b)?,
            _ => prove_overlap(case, &b, &a)?,
        }
        let detail = format!("B acquired the lock just before A's {command}, and both entered");
        return Ok(Verdict::Fail.because(detail));
    }
    if timed_out || b_attempt == Attempt::Abandoned {
        return inconclusive(format!("a worker timed out while A's {command} was held back"));
    }
    let commands = case.profile.commands(Phase::Acquire);
    Ok(Verdict::Pass.because(format!("no interleaving with {commands} let two workers enter")))
}

pub(crate) async fn down(case: &mut Case<'_>, fault: Fault) -> Measured<Finding> {
    let patience = case.args.patience;
    case.holder(Fault::None).await?;
    let b = case.worker(fault).await?;
    b.until("try to reach Redis", |it| it.injected.is_some()).await?;
    let has_decided = |it: &History| it.entered.is_some() || it.exited.is_some();
    if !b.within(patience, has_decided).await? {
        // Only an open port shows whether it is still trying.
        let connects = b.get(|it| it.connects);
        b.history.send_modify(|it| it.is_refused = false);
        let is_alive = |it: &History| has_decided(it) || it.connects > connects;
        b.until("reconnect or exit while Redis was down", is_alive).await?;
    }
    if b.get(|it| it.entered.is_some()) {
        Ok(Verdict::Fail.because("B could not reach Redis, and entered without the lock"))
    } else if b.get(has_decided) {
        Ok(Verdict::Pass.because("B could not reach Redis, and did not enter"))
    } else {
        let detail = format!("B was still reconnecting after {}; {UNSEEN}", seconds(patience));
        // Ranks this above the plain pass, so that the card shows the caveat.
        Ok(Finding { blocks_for: Some(patience), ..Verdict::Pass.because(detail) })
    }
}

pub(crate) async fn crash(case: &mut Case<'_>, fault: Fault) -> Measured<Finding> {
    let (a, moment) = match fault {
        Fault::None => (case.holder(fault).await?, "in its critical section".to_owned()),
        _ => delayed(case, fault).await.map(|(a, command)| (a, format!("before its {command}")))?,
    };
    a.history.send_modify(|it| it.note('K', "killed with SIGKILL"));
    a.kill().await?;
    let (killed, ttl) = (Instant::now(), case.lock_ttl().await?);
    if fault == Fault::None && ttl.is_some() && contenders_extend_lease(case).await? {
        return Ok(Verdict::Fail.because(
            "each failed attempt resets the TTL of a crashed holder's key, so the lock never \
             expires under traffic",
        ));
    }
    let is_locked = !case.lock_keys().await?.is_empty();
    let Some(successor) = successor(case, &a).await? else {
        let detail = format!("A was killed {moment}, and left a lock that never expires");
        return Ok(Verdict::Fail.because(detail));
    };
    let waited = successor.get(|it| it.entered).map_or(Duration::ZERO, |at| at - killed);
    let wait = ttl.unwrap_or(match case.profile.ttl {
        // A contender has set the missing TTL, or has waited for a timestamp.
        Some(ttl) if is_locked && case.profile.expires => ttl,
        _ if is_locked => waited,
        _ => Duration::ZERO,
    });
    let detail = format!("killing A {moment} blocks others for up to {}", seconds(wait));
    Ok(Finding { blocks_for: Some(wait), ..Verdict::Pass.because(detail) })
}

/// Whether a failed attempt extends the lease of a dead holder.
async fn contenders_extend_lease(case: &mut Case<'_>) -> Measured<bool> {
    let profile = case.profile;
    let has = |worker: &Worker, effect| {
        worker.get(|it| it.steps.iter().any(|step| step.effect(&profile.keys) == Some(effect)))
    };
    let b = case.worker(Fault::None).await?;
    if b.contends(profile).await? {
        return inconclusive("the crashed holder's lease ended before a contender tried the lock");
    }
    if !has(&b, Effect::Shortened) && !has(&b, Effect::Extended) {
        return Ok(false);
    }
    // B may only have capped the pinned TTL, so confirm it with the real one.
    case.keyspace.lock().await.unpin(profile.ttl.unwrap_or_default()).await?;
    time::sleep(Duration::from_millis(100)).await;
    let c = case.worker(Fault::None).await?;
    if c.contends(profile).await? {
        return inconclusive("the crashed holder's lease ended before a contender tried the lock");
    }
    Ok(has(&c, Effect::Extended))
}

pub(crate) async fn late_release(case: &mut Case<'_>, fault: Fault) -> Measured<Finding> {
    let (a, command) = delayed(case, fault).await?;
    let Some(b) = successor(case, &a).await? else {
        return inconclusive(
            "the lock never expires, so Locklab cannot test a release after expiry",
        );
    };
    let is_last = fault == Fault::Delay(Phase::Release, case.profile.release.len() - 1);
    let timed_out = a.get(|it| it.timed_out);
    a.heal();
    a.exits().await?;
    let c = case.worker(Fault::None).await?;
    let (b_name, c_name) = (b.name(), c.name());
    if c.contends(case.profile).await? {
        prove_overlap(case, &b, &c)?;
        return Ok(Verdict::Fail.because(format!(
            "A's lease expired before its {command} arrived. Its release freed {b_name}'s lock, \
             and {c_name} entered while {b_name} was working"
        )));
    }
    if timed_out && !is_last {
        return inconclusive(format!("A timed out while its {command} was held back"));
    }
    Ok(Verdict::Pass
        .because(format!("A released after its lease expired, and {b_name} kept its lock")))
}

pub(crate) async fn lost_reply(case: &mut Case<'_>, fault: Fault) -> Measured<Finding> {
    let a = case.worker(fault).await?;
    a.until("send the command that this trial drops the reply to", |it| it.injected.is_some())
        .await?;
    if a.attempt(case.profile).await? == Attempt::Excluded {
        // It may still release by token when it gives up.
        a.within(case.args.patience, |it| it.entered.is_some() || it.has_ended()).await?;
    }
    let ttl = case.lock_ttl().await?;
    let b = case.worker(Fault::None).await?;
    let b_entered = b.contends(case.profile).await?;
    Ok(match (a.get(|it| it.entered.is_some()), b_entered) {
        (true, true) => {
            prove_overlap(case, &a, &b)?;
            Verdict::Fail.because("A entered after a lost reply without holding the lock")
        }
        (true, false) => Verdict::Recovers.because("the worker still gets the lock"),
        (false, true) => Verdict::Released.because("the worker gives up and leaves no key"),
        (false, false) => {
            let wait = ttl.map_or("and has no TTL".to_owned(), |it| format!("for {}", seconds(it)));
            let finding = Verdict::Orphaned.because(format!("a key without a holder stays {wait}"));
            Finding { blocks_for: ttl.or(Some(Duration::MAX)), ..finding }
        }
    })
}

/// Runs a worker up to the step that `fault` holds back. Also returns that command's name.
async fn delayed(case: &mut Case<'_>, fault: Fault) -> Measured<(Rc<Worker>, String)> {
    let Fault::Delay(phase, number) = fault else { return inconclusive("no step to hold back") };
    let (baseline, keys) = (&case.profile.steps(phase)[number], &case.profile.named_keys);
    let expected = &baseline.name;
    let a = case.worker(fault).await?;
    if phase == Phase::Release {
        a.finish_work();
    }
    a.until(&format!("send {expected} as it did in its first run"), |it| it.injected.is_some())
        .await?;
    let differs =
        |step: &Step| step.name != *expected || step.mentions(keys) != baseline.mentions(keys);
    if a.get(|it| it.steps_in(phase).nth(number).is_none_or(differs)) {
        return inconclusive(format!("the worker sent another command in place of {expected}"));
    }
    Ok((a, expected.clone()))
}

/// Ends the lease of `holder`, and returns the contender that enters then, if any does.
///
/// A key without a TTL does not prove a deadlock: contenders may repair the TTL, or compare a
/// timestamp in the value.
async fn successor(case: &mut Case<'_>, holder: &Worker) -> Measured<Option<Rc<Worker>>> {
    let (profile, began, mut repairs) = (case.profile, Instant::now(), 0);
    holder.history.send_modify(|it| it.note('T', "every key with a TTL expires"));
    loop {
        case.keyspace.lock().await.expire().await?;
        let (contender, age) = (case.worker(Fault::None).await?, began.elapsed());
        if contender.attempt(profile).await? == Attempt::Excluded {
            // It may repair the TTL only after many retries.
            let is_done = |it: &History| {
                let has_repaired = it.steps.iter().any(|step| step.effect(&profile.keys).is_some());
                has_repaired || it.entered.is_some() || it.has_ended()
            };
            contender.within(case.args.patience, is_done).await?;
        }
        if contender.contends(profile).await? {
            return Ok(Some(contender));
        }
        if case.lock_keys().await?.is_empty() {
            return inconclusive(
                "a second worker did not get the lock, although the lock key was gone",
            );
        }
        if case.lock_ttl().await?.is_some() && repairs < 3 {
            repairs += 1;
            continue;
        }
        // Time cannot change the result of commands that never look at the value.
        if contender.get(|it| it.steps.iter().all(Step::is_blind)) {
            return Ok(None);
        }
        let ttl = profile.awaitable_ttl()?;
        let mut retries = [1.1, 2.5].map(|leases| ttl.mul_f64(leases)).into_iter();
        let Some(next) = retries.find(|next| *next > age) else { return Ok(None) };
        time::sleep_until(began + next).await;
    }
}

/// Confirms that `intruder` entered while `holder` was entitled to the lock.
fn prove_overlap(case: &Case<'_>, holder: &Worker, intruder: &Worker) -> Measured<()> {
    let (holder, entered) = (holder.get(History::clone), intruder.get(|it| it.entered));
    if holder.left().is_some_and(|left| Some(left) < entered) {
        inconclusive(
            "the holder left its critical section early. Check whether the worker's HTTP client \
             timed out",
        )
    } else if was_lease_valid(case.profile, &holder, &case.histories()) {
        Ok(())
    } else {
        inconclusive("two workers entered, but the first lease may have expired. Use a longer TTL")
    }
}

/// Whether no other worker can have ended the lease of `holder` rightfully. Pinning does not settle
/// this: it cannot extend an expiry that is stored in the value.
fn was_lease_valid(profile: &Profile, holder: &History, all: &[History]) -> bool {
    let keys = &profile.keys;
    let Some(acquire) = holder.steps_in(Phase::Acquire).rfind(|step| step.stores(keys)) else {
        // Either it locks under another key, or its absolute expiry had passed on arrival.
        let mut replies = holder.steps.iter().filter_map(|step| step.reply.as_ref());
        return replies.any(|reply| !reply.effects.is_empty());
    };
    let others = all.iter().filter(|other| other.name != holder.name);
    let steps = others.flat_map(|other| other.steps.iter().map(move |step| (other, step)));
    let takeovers = steps.filter(|(_, step)| {
        let ends_lease = step.stores(keys) || step.effect(keys) == Some(Effect::Deleted);
        ends_lease && step.finished() > acquire.finished()
    });
    let Some((other, step)) = takeovers.min_by_key(|(_, step)| step.finished()) else {
        return true;
    };
    // A worker that never saw this holder's value cannot have found it expired.
    let mut informed = other.steps.iter().filter(|it| it.arrived <= step.arrived && !it.is_blind());
    let is_blind = informed.all(|it| it.finished() < acquire.arrived);
    // A timestamp from the client's clock may be as old as the process.
    let granted = if profile.expires { acquire.prepared } else { holder.started };
    (is_blind && step.effect(keys) != Some(Effect::Created))
        || profile.is_valid_at(step.finished() - granted)
}
