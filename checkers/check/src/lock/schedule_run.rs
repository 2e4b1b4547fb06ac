//! Runs one schedule on an embedded Redis, and judges it.

use tokio::time;

use crate::{
    engine::{
        flags::seconds,
        inconclusive::{Fallible, inconclusive},
        scheduler,
    },
    lock::{
        deviations::{self, Action, Plan},
        lock_profile::{TTL_MAX, TTL_MIN},
        progress_probe::{self, FreeStates, Progress},
        properties::Record,
        schedule_result::Run,
        scheduled_workers::ScheduledWorkers,
        timed_run,
        trial::Trial,
        trial_run::{Case, Context},
        worker_history::{History, Phase},
    },
};

/// How many of the longest waits a run may take.
const WAITS_MAX: u32 = 6;

/// # Errors
/// The workers did not follow the schedule, or a stall leaves the result open.
pub(crate) async fn run(context: &Context<'_>, plan: &Plan, free: &FreeStates) -> Fallible<Run> {
    let mut case = Case::start(context, plan.timing.is_none()).await?;
    case.keeps_cpu = plan.timing.is_none();
    // Each wait has a deadline, but a worker that keeps sending can chain any number of them.
    let limit = (context.args.timeout() + TTL_MAX) * WAITS_MAX;
    let run = time::timeout(limit, run_in(&mut case, plan, free)).await;
    let run = run
        .or_else(|_| inconclusive(format!("a schedule did not end within {}", seconds(limit))))??;
    case.recycle().await;
    Ok(run)
}

async fn run_in(case: &mut Case<'_>, plan: &Plan, free: &FreeStates) -> Fallible<Run> {
    if let Some(timing) = plan.timing {
        return Ok(Run { faults: plan.faults(), ..Box::pin(timed_run::run(case, timing)).await? });
    }
    let mut system = ScheduledWorkers::start(case, &plan.schedule).await?;
    let trace = scheduler::run(&mut system, &plan.schedule).await?;
    let survivors = system.survivors().await?;
    let ScheduledWorkers { facts, is_clean, timed_out_actions, .. } = system;
    let (has_timestamps, has_stalled) = {
        let keyspace = case.keyspace.lock().await;
        (keyspace.has_timestamps, keyspace.has_stalled)
    };
    if has_stalled {
        return inconclusive("the machine stalled during a command, so a lease may have expired");
    }
    let workers = case.histories();
    let record = Record {
        plan,
        profile: case.profile,
        workers: &workers,
        expiries: &case.expiries,
        has_timestamps,
        holders_max: case.args.holders.into(),
        is_run_once: case.args.once,
        checks_early_release: case.args.trials().contains(&Trial::EarlyRelease),
    };
    // These schedules wait on purpose, so a lease that ends by the clock is no surprise.
    let is_timed = plan.schedule.actions().any(|action| match action {
        Action::Expire | Action::Crash => case.profile.expires_by_wall_clock,
        _ => action.may_block_until_timeout() || *action == Action::WorkUntilRenewal,
    });
    // A client with a timer gives up on a command that was held, although Redis then executes it.
    let has_timed_out = |it: &History| {
        let step = case.profile.abandoned_grant(it);
        step.is_some_and(|step| step.finished() - step.arrived >= TTL_MIN)
    };
    let is_clean = is_clean && !workers.iter().any(has_timed_out);
    let has_renewal =
        |it: &History| it.steps_in(Phase::Work).any(|step| case.profile.is_renewal(step));
    let violation = match record.violation() {
        Err(_) if is_timed => {
            case.context.note_gap(
                "an overlap after a wait was not counted, because a lease may have expired by then",
            );
            None
        }
        judged => judged?,
    };
    if violation.is_none() && record.has_expired_acquire() {
        case.context.note_gap(
            "a worker that entered without a key was not counted, because its lease may have \
             expired on arrival",
        );
    }
    let mut run = Run {
        violation,
        steps: trace.steps.len(),
        faults: plan.faults(),
        exercised_trial: match plan.trial {
            Trial::Held => facts.iter().any(|it| it.holder.is_some() && it.reply.is_some()),
            Trial::Handover | Trial::LateRelease | Trial::LateRenewal => record.has_takeover(),
            _ => true,
        },
        has_renewal: workers.iter().any(has_renewal),
        reversed_tokens: record.reversed_tokens(),
        timed_out_actions,
        ..Run::default()
    };
    if run.violation.is_none() {
        if !trace.is_complete {
            return inconclusive(
                "a worker sent other commands than in an earlier run with the same replies",
            );
        }
        let progress = if case.args.once
            && (!case.profile.expires || workers.iter().any(|it| it.entered.is_some()))
        {
            Ok(Progress::Free)
        } else if is_clean && !is_timed {
            progress_probe::after_release(case, &survivors, free).await
        } else if is_clean {
            // A holder that was kept waiting past its TTL need not release.
            let progress = progress_probe::after_release(case, &survivors, free).await;
            if progress.is_err() {
                case.context.note_gap("the release after a long wait could not be judged");
            }
            progress.or(Ok(Progress::Free))
        } else {
            progress_probe::after_expiry(case, &survivors, free).await
        };
        match progress? {
            Progress::Free => {}
            Progress::WaiterStuck => run.has_stuck_waiter = true,
            Progress::Blocked(violation) => run.violation = Some(violation),
        }
    }
    run.blocks_for = case.blocks_for;
    run.violation = run.violation.or_else(|| progress_probe::wrong_unit(case));
    if run.violation.is_some() || run.reversed_tokens.is_some() {
        run.workers = case.histories();
    }
    // After a wait without a result, the run shows only what quicker runs show too.
    if run.violation.is_none() && run.timed_out_actions.is_empty() {
        run.branches = deviations::branches(plan, &trace, &facts, case.args.once);
    }
    Ok(run)
}
