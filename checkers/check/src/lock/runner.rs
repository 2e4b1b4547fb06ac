//! Runs a check from start to end: the profiling run, the search, and the limit trials.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::{
    StreamExt,
    future::{LocalBoxFuture, join, join_all},
    stream::FuturesUnordered,
};
use tokio::{sync::Notify, time::Instant};
use tokio_util::sync::CancellationToken;

use crate::{
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive, unless_stopped},
        isolation,
        process_group::reap_after,
        secrets::Secrets,
    },
    lock::{
        args::CheckArgs,
        evidence::Outcome,
        limit_trials, owner_token, profiling_run,
        progress_probe::FreeStates,
        rate, refusal_hints,
        report_card::{self, ReportCard},
        schedule_result::Run,
        search::Search,
        search_results::SearchResults,
        trial::{Finding, Trial, Verdict},
        trial_run::{Case, Context},
        worker_history::Fault,
    },
};
use locklab_report::{CheckResult, Report};

type Outcomes = BTreeMap<Trial, Outcome>;

/// Checks the worker that `args` names, after [`CheckArgs::isolation`] has been entered, and reports
/// each step of the way to `progress`. If `stop` is cancelled, the report has the trials that were finished.
///
/// This is meant to be all that its process does: at the end, it kills every child process that
/// was started in the meantime.
///
/// # Errors
/// The worker cannot be checked. The text says why, for the user.
pub fn run<'a>(
    args: &'a CheckArgs,
    stop: &'a CancellationToken,
    progress: &'a dyn Fn(String),
) -> LocalBoxFuture<'a, Result<Report, String>> {
    Box::pin(async move {
        let secrets = Secrets::of_environment();
        match reap_after(check(args, stop, progress)).await {
            Ok(report) => Ok(secrets.mask_report(report)),
            Err(error) => Err(secrets.mask_variables(&error.message())),
        }
    })
}

async fn check(
    args: &CheckArgs,
    stop: &CancellationToken,
    progress: &dyn Fn(String),
) -> Fallible<Report> {
    let _forwarders =
        isolation::allow(&BTreeSet::from_iter(args.isolation.allow_port.clone())).await?;
    let mut report = match args.rate {
        Some(rate) => unless_stopped(stop, Box::pin(rate::check(args, rate, progress))).await?,
        None => check_lock(args, stop, progress).await?,
    };
    // A worker may need the service only under contention, or after a fault.
    if let Err(Inconclusive { reason, .. }) = refusal_hints::require_no_blocked_service() {
        add_doubt(&mut report, &reason);
    }
    Ok(report)
}

/// Makes a pass inconclusive. A mistake stays one.
fn add_doubt(report: &mut Report, reason: &str) {
    let checks = &mut report.parts[0];
    if checks.checks.iter().all(|check| check.result == CheckResult::Passed) {
        report.answer = Some("Inconclusive. Isolation kept the worker from a service.".to_owned());
    }
    checks.unknown(report_card::checkable(), reason);
}

async fn check_lock(
    args: &CheckArgs,
    stop: &CancellationToken,
    progress: &dyn Fn(String),
) -> Fallible<Report> {
    let mut report = Report::new("check");
    progress("Running the worker alone".to_owned());
    let (profile, version) = unless_stopped(stop, profiling_run::measure(args, progress)).await?;
    refusal_hints::require_no_blocked_service()?;
    let context = Context::new(args, &profile, progress);
    let free = FreeStates::default();
    let mut search = Search::new(&context, &free);
    let mut outcomes = Outcomes::new();
    let mut is_searched = false;
    stop.run_until_cancelled(async {
        // The limit trials run in real time, so they wait until the search leaves the CPU free.
        let idle = Notify::new();
        let cut_short = CancellationToken::new();
        let searched = async {
            search.run(&idle).await;
            is_searched = true;
            if search.results.is_cut_short {
                cut_short.cancel();
            }
        };
        let limits = async {
            idle.notified().await;
            run_limits(&context, &mut outcomes).await;
        };
        join(searched, cut_short.run_until_cancelled(limits)).await;
        search.retry_alone().await;
        check_owner_token(&context, &mut search.results).await;
    })
    .await;

    let results = &search.results;
    if is_searched && profile.keys.is_empty() && results.findings.is_empty() {
        return inconclusive(
            "the worker entered its critical section, but Redis contains no lock key",
        );
    }
    if is_searched && !results.is_cut_short {
        let confirmed = stop.run_until_cancelled(profiling_run::confirm_keys(&context)).await;
        confirmed.unwrap_or(Ok(()))?;
    }
    for trial in args.trials() {
        let is_found = results.findings.contains_key(&trial);
        if results.is_cut_short && !trial.is_prerequisite() && !is_found {
            continue;
        }
        let outcome = match trial.is_limit() {
            true => {
                outcomes.remove(&trial).map(|outcome| with_reversed_tokens(trial, outcome, results))
            }
            false => (is_searched || is_found).then(|| results.outcome(trial, args, &profile)),
        };
        outcomes.insert(
            trial,
            outcome.unwrap_or_else(|| Verdict::NotMeasured.with_detail("interrupted").into()),
        );
    }
    let card = ReportCard {
        args,
        profile: &profile,
        search: results,
        outcomes,
        gaps: context.gaps.take(),
        retries: context.retries.take(),
    };
    report.servers.push(version);
    report.answer = Some(card.answer());
    report.parts = card.parts();
    Ok(report)
}

/// Adds a late release that only containers would show. A run-once guard has no owner.
async fn check_owner_token(context: &Context<'_>, results: &mut SearchResults) {
    let trial = Trial::LateRelease;
    let applies = context.args.trials().contains(&trial) && !context.args.once;
    if !applies || results.is_cut_short || results.findings.contains_key(&trial) {
        return;
    }
    let compare = async || owner_token::shared_in_containers(context).await;
    match context.retry_if_inconclusive(trial, compare).await {
        Ok(run) => run.into_iter().for_each(|run| results.keep_if_simplest(run)),
        Err(_) => context.note_gap("the run that compares two owner tokens had no result"),
    }
}

/// Fencing does not withstand a pause if the search has found one that reverses the tokens.
fn with_reversed_tokens(trial: Trial, outcome: Outcome, results: &SearchResults) -> Outcome {
    match &results.reversed_tokens {
        Some(Run { reversed_tokens: Some((stale, new)), workers, .. })
            if trial == Trial::Pause && outcome.finding.verdict.satisfies_require() =>
        {
            let detail = format!(
                "a holder that paused while acquiring got token {stale}, above its successor's \
                 {new}"
            );
            let fix =
                Some("Draw the fencing token in the script that acquires the lock.".to_owned());
            let ended =
                workers.iter().filter_map(|worker| worker.wrote).max().unwrap_or_else(Instant::now);
            Outcome {
                finding: Finding { fix, ..Verdict::TokenReset.with_detail(detail) },
                workers: workers.clone(),
                ended,
            }
        }
        _ => outcome,
    }
}

async fn run_limits(context: &Context<'_>, outcomes: &mut Outcomes) {
    let mut pending: Vec<Trial> =
        context.args.trials().into_iter().filter(|it| it.is_limit()).collect();
    // The trials that wait longest start early. Those that must finish within a lease start last,
    // when the machine is least busy.
    pending.sort_by_key(|trial| match trial {
        Trial::Slow | Trial::Blip => 0,
        Trial::Restart | Trial::Failover => 2,
        _ => 1,
    });
    let mut running: FuturesUnordered<_> =
        pending.iter().map(|&trial| async move { (trial, limit(context, trial).await) }).collect();
    while !pending.is_empty() {
        let names: Vec<String> = pending.iter().map(Trial::to_string).collect();
        (context.progress)(format!("Testing optional faults: {}", names.join(", ")));
        let Some((trial, outcome)) = running.next().await else { return };
        pending.retain(|it| *it != trial);
        outcomes.insert(trial, outcome);
    }
}

async fn limit(context: &Context<'_>, trial: Trial) -> Outcome {
    if trial != Trial::LostReply
        && !limit_trials::loses_data(trial)
        && let Err(Inconclusive { reason, .. }) = context.profile.awaitable_ttl()
    {
        return Verdict::NotMeasured.with_detail(reason).into();
    }
    let faults = limit_trials::faults(trial, context.profile);
    let outcomes =
        join_all(faults.into_iter().map(|fault| limit_case(context, trial, fault))).await;
    let Some(worst) =
        outcomes.into_iter().max_by_key(|it| (it.finding.verdict, it.finding.blocks_for))
    else {
        return Verdict::NotMeasured
            .with_detail("the worker sent no command that this fault applies to")
            .into();
    };

    // A stall that Locklab cannot see makes a correct lock miss a renewal. So three runs must
    // agree.
    let verdict = worst.finding.verdict;
    if limit_trials::must_renew(trial) && !matches!(verdict, Verdict::Holds | Verdict::NotMeasured)
    {
        let again = || limit_case(context, trial, Fault::None);
        let (second, third) = join(again(), again()).await;
        let verdicts = [verdict, second.finding.verdict, third.finding.verdict];
        if verdicts != [verdict; 3] {
            let reason =
                format!("three runs disagree ({})", verdicts.map(|it| it.to_string()).join(", "));
            return Verdict::NotMeasured.with_detail(reason).into();
        }
    }
    worst
}

async fn limit_case(context: &Context<'_>, trial: Trial, fault: Fault) -> Outcome {
    let run = async || {
        let case = &mut Case::start(context, trial == Trial::LostReply).await?;
        let finding = match trial {
            Trial::LostReply => limit_trials::lost_reply(case, fault).await?,
            _ => Box::pin(limit_trials::run(case, trial)).await?,
        };
        let workers = case.histories();
        if let Some(violation) = workers.iter().find_map(|worker| worker.violation.clone()) {
            return inconclusive(violation);
        }
        tracing::debug!(%trial, ?fault, verdict = %finding.verdict, "judged a case");
        Ok(Outcome { finding, workers, ended: Instant::now() })
    };
    let outcome = context.retry_if_inconclusive(trial, run).await;
    outcome.unwrap_or_else(|error| Verdict::NotMeasured.with_detail(error.message()).into())
}
