//! `locklab check --rate`: tests a rate limiter. Each run of the worker is one call, which is
//! admitted if it reaches `$LOCKLAB/read`.
//!
//! A limiter's state depends on the time, so no lease is pinned and every schedule runs in real
//! time. A stall only widens the span in which calls were admitted, and with it the bound.

mod calls;
mod report;
mod schedules;

use std::{cell::Cell, collections::BTreeMap};

use futures_util::future::join_all;

use self::{
    calls::Limiter,
    report::Results,
    schedules::{EXPIRIES_MAX, Observation, RateTrial, Schedule},
};
use crate::{
    engine::inconclusive::{Fallible, inconclusive},
    lock::{
        args::CheckArgs,
        lock_profile::Profile,
        profiling_run,
        quota::Rate,
        refusal_hints,
        trial_run::{Case, Context},
        worker_history::{Fault, Phase},
    },
};
use locklab_report::{Report, ServerVersion};

/// How often a finding is replayed before giving up.
const REPLAYS_MAX: usize = 3;

pub(crate) async fn check(
    args: &CheckArgs,
    rate: Rate,
    progress: &dyn Fn(String),
) -> Fallible<Report> {
    let mut report = Report::new("check");
    progress("Running the worker alone".to_owned());
    let (profile, expiring_keys, version) = measure(args, progress).await?;
    refusal_hints::require_no_blocked_service()?;
    let context = Context::new(args, &profile, progress);
    let limiter = Limiter::new(rate);
    let mut results = Results::default();

    progress("Sending a burst of calls".to_owned());
    let burst = run(&context, &limiter, Schedule::Burst).await;
    let commands = burst.as_ref().map_or(profile.acquire.len(), |it| it.commands);
    results.runs.push((Schedule::Burst, burst));
    replay(&context, &limiter, &mut results).await;
    if results.findings.is_empty() {
        let schedules = Schedule::further(commands, expiring_keys);
        if expiring_keys > EXPIRIES_MAX {
            context.note_gap(format!("the expiry of only {EXPIRIES_MAX} of its keys was tested"));
        }
        results.left_out = Schedule::left_out(commands);
        let done = Cell::new(0);
        let runs = schedules.iter().map(async |&schedule| {
            let observed = run(&context, &limiter, schedule).await;
            done.set(done.get() + 1);
            progress(format!("Searching: {} of {} schedules", done.get(), schedules.len()));
            (schedule, observed)
        });
        results.runs.extend(join_all(runs).await);
        // A mistake that does not happen again explains no other.
        while !results.suspects().is_empty() {
            replay(&context, &limiter, &mut results).await;
        }
    }
    report.servers.push(version);
    report.answer = Some(results.answer(&context, rate));
    report.parts = results.parts(&context, rate);
    Ok(report)
}

/// Runs one call alone, to learn its commands, its cost, and how many keys with a TTL it leaves.
async fn measure(
    args: &CheckArgs,
    progress: &dyn Fn(String),
) -> Fallible<(Profile, usize, ServerVersion)> {
    let empty = Profile::default();
    let context = Context::new(args, &empty, progress);
    let mut case = Case::start(&context, false).await?;
    let worker = case.worker(Fault::None).await?;
    let measured = async {
        worker.await_entry().await?;
        let cost = worker.cost();
        worker.finish_work();
        worker.await_exit().await?;
        let history = worker.get(Clone::clone);
        let steps = |is_acquire: bool| {
            let steps =
                history.steps.iter().filter(|it| (it.phase == Phase::Acquire) == is_acquire);
            steps.filter(|step| step.was_executed()).cloned().collect()
        };
        if history.steps.is_empty() {
            return inconclusive(
                "the worker admitted a call without sending a command to REDIS_URL. Its limiter \
                 may be local to the process, or use another Redis",
            );
        }
        let effects = history.steps.iter().flat_map(|step| step.effects());
        let mut keys: Vec<_> = effects.map(|(key, _)| key.clone()).collect();
        keys.dedup();
        Ok(Profile {
            acquire: steps(true),
            release: steps(false),
            keys,
            cost,
            ..Profile::default()
        })
    };
    match measured.await {
        Ok(profile) => {
            let expiring =
                case.keyspace.lock().await.keys.values().filter(|it| it.ttl.is_some()).count();
            Ok((profile, expiring, profiling_run::version(&case).await))
        }
        Err(reason) => inconclusive(profiling_run::explain(&worker, reason).await),
    }
}

async fn run(
    context: &Context<'_>,
    limiter: &Limiter,
    schedule: Schedule,
) -> Fallible<Observation> {
    let is_repeated = Cell::new(false);
    let once = async || Box::pin(schedule.run(context, limiter, is_repeated.replace(true))).await;
    context.retry_if_inconclusive(schedule.trial(), once).await
}

/// Keeps the first mistake of each trial that happens again.
async fn replay(context: &Context<'_>, limiter: &Limiter, results: &mut Results) {
    let mut suspects: BTreeMap<RateTrial, Vec<Schedule>> = BTreeMap::new();
    for schedule in results.suspects() {
        suspects.entry(schedule.trial()).or_default().push(schedule);
    }
    results.replayed.extend(suspects.keys());
    let replays = suspects.into_iter().map(async |(trial, schedules)| {
        (context.progress)("Replaying what was found".to_owned());
        for schedule in schedules.iter().cycle().take(REPLAYS_MAX) {
            let replay = Box::pin(schedule.run(context, limiter, true)).await;
            if let Some(mistake) = replay.ok().and_then(|it| it.mistake) {
                return Some((trial, mistake));
            }
        }
        None
    });
    results.findings.extend(join_all(replays).await.into_iter().flatten());
}
