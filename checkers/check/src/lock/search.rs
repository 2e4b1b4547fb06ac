//! Searches schedules for mistakes, within a budget, and replays what it finds.

use std::collections::BTreeMap;

use futures_util::{
    FutureExt, StreamExt,
    future::{LocalBoxFuture, join_all},
    stream::FuturesUnordered,
};
use tokio::sync::Notify;

use crate::{
    engine::{inconclusive::Fallible, scheduler::frontier::Frontier},
    lock::{
        deviations::{self, Candidate, Goal, Plan, RANK_NEW_PATH, RANK_NEW_STEP, RANK_START},
        kind_hint,
        progress_probe::FreeStates,
        schedule_result::Run,
        schedule_run,
        search_results::SearchResults,
        timed_run,
        trial::Trial,
        trial_run::Context,
    },
};

/// How many of a trial's findings are replayed, shortest first, before giving up.
const REPLAYS_MAX: usize = 3;

/// A running schedule, which returns its number in the order of starts.
type Running<'a> = LocalBoxFuture<'a, (usize, Plan, Fallible<Run>)>;

pub(crate) struct Search<'a> {
    context: &'a Context<'a>,
    free: &'a FreeStates,
    frontier: Frontier<Goal, Plan>,
    running: FuturesUnordered<Running<'a>>,
    /// Results that have not been used yet, by number.
    finished: BTreeMap<usize, (Plan, Fallible<Run>)>,
    started: usize,
    /// The numbers of the schedules that may wait for all of `--patience`.
    blocking_schedules: Vec<usize>,
    /// The schedules in real time, which wait until the others leave the CPU free.
    timed: Vec<Plan>,
    pub results: SearchResults,
}

impl<'a> Search<'a> {
    pub(crate) fn new(context: &'a Context<'a>, free: &'a FreeStates) -> Self {
        Self {
            context,
            free,
            frontier: Frontier::new(context.args.budget.into()),
            running: FuturesUnordered::new(),
            finished: BTreeMap::new(),
            started: 0,
            blocking_schedules: Vec::new(),
            timed: Vec::new(),
            results: SearchResults::default(),
        }
    }

    /// Notifies `idle` once it mostly waits, unless a prerequisite has failed.
    pub(crate) async fn run(&mut self, idle: &Notify) {
        self.add(deviations::prerequisites());
        let Context { args, profile, .. } = self.context;
        self.add(deviations::extra_start_states(profile.setup_commands, args.holders));
        self.explore(RANK_START).await;
        self.replay_findings().await;
        self.results.is_cut_short =
            self.results.findings.keys().any(|trial| trial.is_prerequisite())
                || self.context.profile.keys.is_empty();
        if !self.results.is_cut_short {
            self.explore(RANK_NEW_PATH).await;
            idle.notify_one();
            while !self.blocking_schedules.is_empty() || !self.timed.is_empty() {
                for plan in std::mem::take(&mut self.timed) {
                    if !self.results.unconfirmed_violations.contains_key(&plan.trial) {
                        self.blocking_schedules.push(self.started);
                        self.start(plan);
                    }
                }
                let blocking_schedules = std::mem::take(&mut self.blocking_schedules);
                self.collect(&blocking_schedules).await;
                self.explore(RANK_NEW_PATH).await;
            }
            self.replay_findings().await;
            let pending = self.frontier.pending();
            self.results.over_budget =
                pending.map(|(rank, plan)| (plan.trial, rank <= RANK_NEW_STEP)).collect();
        }
        let failed = self.results.findings.iter_mut().filter(|(trial, _)| trial.is_prerequisite());
        let violations = failed.filter_map(|(_, run)| run.violation.as_mut());
        kind_hint::add(self.context, violations.collect()).await;
    }

    /// Runs the essential schedules that had no result again, one at a time. Beside others, their
    /// workers may have started too slowly for the lease.
    pub(crate) async fn retry_alone(&mut self) {
        for plan in self.results.essential_misses() {
            if self.results.has_violation() {
                break;
            }
            (self.context.progress)("Repeating a schedule that had no result".to_owned());
            if let Ok(run) = Box::pin(schedule_run::run(self.context, &plan, self.free)).await {
                let trial = plan.trial.to_string();
                let reason = self.results.resolve(plan, run);
                self.context.retries.borrow_mut().extend(reason.map(|it| (trial, it)));
            }
        }
        self.replay_findings().await;
    }

    fn add(&mut self, candidates: Vec<Candidate>) {
        let selected = self.context.args.trials();
        // A renewal must be discovered before any trial can deviate at it.
        let needs_renewals =
            [Trial::Crash, Trial::Down, Trial::EarlyRelease].iter().any(|it| selected.contains(it));
        let needs_tokens = selected.iter().any(|it| matches!(it, Trial::Pause | Trial::LateWrite));
        for candidate in candidates {
            let is_needed = match candidate.item.trial {
                Trial::LateRenewal => needs_renewals && matches!(candidate.goal, Goal::Start(_)),
                Trial::Race => needs_tokens && self.context.profile.has_token,
                _ => false,
            };
            if (is_needed || selected.contains(&candidate.item.trial))
                && candidate.item.timing.is_none_or(|it| timed_run::applies(it, self.context))
            {
                self.frontier.add(candidate);
            }
        }
    }

    /// Runs batches until none is left. Patient schedules go on in the background.
    async fn explore(&mut self, rank_max: u8) {
        loop {
            // After a mistake is found, longer paths mostly show it again.
            let rank_max =
                if self.results.has_violation() { rank_max.min(RANK_NEW_STEP) } else { rank_max };
            let mut batch = self.frontier.next_batch(rank_max);
            if batch.is_empty() {
                return;
            }
            // They take longest, so they start first.
            batch.sort_by_key(|plan| !plan.may_block_until_timeout());
            let mut quick = Vec::new();
            for plan in batch {
                if plan.timing.is_some() {
                    self.timed.push(plan);
                    continue;
                }
                let numbers = if plan.may_block_until_timeout() {
                    &mut self.blocking_schedules
                } else {
                    &mut quick
                };
                numbers.push(self.started);
                self.start(plan);
            }
            self.collect(&quick).await;
        }
    }

    fn start(&mut self, plan: Plan) {
        let context = self.context;
        let free = self.free;
        let number = self.started;
        self.running.push(
            async move {
                let run = run_with_retry(context, &plan, free).await;
                (number, plan, run)
            }
            .boxed_local(),
        );
        self.started += 1;
    }

    /// Waits for these schedules, and uses their results in this order.
    async fn collect(&mut self, numbers: &[usize]) {
        for number in numbers {
            while !self.finished.contains_key(number) {
                let done = self.started - self.running.len();
                (self.context.progress)(format!(
                    "Searching: {done} of {} schedules discovered so far",
                    self.started
                ));
                let Some((number, plan, run)) = self.running.next().await else { return };
                self.finished.insert(number, (plan, run));
            }
            let Some((plan, mut run)) = self.finished.remove(number) else { continue };
            let branches = run.as_mut().map(|run| std::mem::take(&mut run.branches));
            self.add(branches.unwrap_or_default());
            self.results.add(plan, run);
        }
    }

    /// Keeps the simplest finding of each trial that happens again when its schedule is replayed.
    async fn replay_findings(&mut self) {
        let context = self.context;
        let free = self.free;
        let unconfirmed_violations = std::mem::take(&mut self.results.unconfirmed_violations);
        let replays = unconfirmed_violations
            .into_iter()
            .filter(|(trial, _)| !self.results.findings.contains_key(trial));
        let replays = replays.map(async |(trial, mut runs)| {
            (context.progress)("Replaying what was found".to_owned());
            runs.sort_by_key(|(plan, run)| (run.faults, plan.schedule.deviations.len(), run.steps));
            let mut simpler = None;
            for (plan, _) in runs.iter().cycle().take(REPLAYS_MAX) {
                if let Some(run) = without_faults(context, plan, free).await {
                    if run.trial() == Some(trial) {
                        return (trial, Some(run), None);
                    }
                    simpler.get_or_insert(run);
                    continue;
                }
                let replay = run_with_retry(context, plan, free).await.ok();
                if let Some(run) = replay.filter(|run| run.trial() == Some(trial)) {
                    return (trial, Some(run), simpler);
                }
            }
            (trial, None, simpler)
        });
        for (trial, run, simpler) in join_all(replays).await {
            match (&run, simpler.as_ref().and_then(Run::trial)) {
                (Some(_), _) => {}
                (None, Some(cause)) => drop(self.results.explained.insert(trial, cause)),
                (None, None) => self.results.unreplayed.push(trial),
            }
            run.into_iter().chain(simpler).for_each(|run| self.results.keep_if_simplest(run));
        }
    }
}

/// The run of a schedule without its faults, if that shows one mistake twice. The faults are then
/// not its cause.
async fn without_faults(context: &Context<'_>, plan: &Plan, free: &FreeStates) -> Option<Run> {
    let simpler = plan.without_faults();
    let is_interleaved = !simpler.schedule.deviations.is_empty();
    if simpler == *plan || !is_interleaved {
        return None;
    }
    // Not repeated if it has no result: its later steps may exist only after a fault.
    let run = async || Box::pin(schedule_run::run(context, &simpler, free)).await.ok();
    let trial = run().await?.trial()?;
    run().await.filter(|replay| replay.trial() == Some(trial))
}

async fn run_with_retry(context: &Context<'_>, plan: &Plan, free: &FreeStates) -> Fallible<Run> {
    context
        .retry_if_inconclusive(plan.trial, async || {
            let run = Box::pin(schedule_run::run(context, plan, free)).await?;
            tracing::debug!(?plan, failed_trial = ?run.trial(), "judged a schedule");
            Ok(run)
        })
        .await
}
