//! `locklab leader`: repeated leader election among processes, while leaders are killed, paused or
//! told to resign. Each unit of a leader's work is recorded in the ledger and the history, and
//! checked against them.

mod candidate_processes;
mod checks;

use tokio::time::{self, Duration};

use self::{candidate_processes::Election, checks::judge};
use super::{
    FinalState, Harness, Progress, RunContext, ScenarioError, StallMonitor,
    harness::race::buyer_plan::Plan,
};
use locklab_cli::LeaderArgs;
use locklab_lab_report::LabReport;
use locklab_locks::wait::{RetryOptions, RetryPolicy};
use locklab_report::{Claim, Part};
use locklab_shop::{order::Order, product::Product, strategy::StrategyId};

/// Units on sale. Each job sells one, so there must be more than any leader can sell.
const UNITS: u64 = 1_000_000;
/// The history size of an election. Each job has one record.
const RECORDS: u32 = 5_000;
/// How long a candidate waits to be elected before it starts a new candidacy.
const CAMPAIGN_TIMEOUT: Duration = Duration::from_secs(10);
/// How long an election may take to end after a signal: the report has to be there within 5 s.
const REPORT_TIMEOUT: Duration = Duration::from_secs(4);

pub async fn run(context: &RunContext, args: &LeaderArgs) -> Result<LabReport, ScenarioError> {
    let locks: Vec<StrategyId> = args.locks().collect();
    context
        .run_per_strategy(("leader", RECORDS, None), &locks, async |harness, lock, progress| {
            let mut part = Part::new(lock.name(), title(lock));
            if let Err(error) = elect(harness, args, lock, progress, &mut part).await {
                part.unknown(Claim::completed(), error);
            }
            (part, Vec::new())
        })
        .await
}

fn title(strategy: StrategyId) -> String {
    let definition = strategy.definition();
    let backend = strategy.definition().backend_name();
    let renewed = if strategy == StrategyId::Fenced { " with renewal" } else { "" };
    let tokens = match definition.has_fencing_token() {
        true => "with fencing tokens",
        false => "without fencing tokens (control)",
    };
    format!("`{}`{renewed}: leader election on {backend}, {tokens}", definition.name)
}

/// Runs and checks elections. After a signal, only completed rounds are checked.
async fn elect(
    harness: &Harness,
    args: &LeaderArgs,
    lock: StrategyId,
    progress: &Progress,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    harness.need(lock)?;
    let begun = harness.until_stopped(begin(harness, args, lock)).await;
    let Some((product, mut election)) = begun.transpose()? else { return Ok(()) };
    let monitor = StallMonitor::start();
    let mut handovers = Vec::new();
    for round in 1..=args.rounds {
        progress.set_message(format!("Electing leaders with `{}`, round {round}", lock.name()));
        let Some(round_handovers) = harness.until_stopped(election.round()).await else { break };
        handovers.extend(round_handovers?);
    }
    if handovers.is_empty() {
        return Ok(());
    }
    // A leader must be paused within its task, and renew its lease in time.
    let schedule = monitor.schedule(args.work.min(args.ttl / 2));
    let final_state = async {
        let log = election.end().await?;
        Ok::<_, ScenarioError>((log, FinalState::of(&harness.lab, &product, lock).await?))
    };
    let timed_out = async {
        harness.config.stop.cancelled().await;
        time::sleep(REPORT_TIMEOUT).await;
    };
    tokio::select! {
        final_state = final_state => {
            let (log, final_state) = final_state?;
            judge(part, lock, &handovers, &log, &final_state, schedule);
        }
        () = timed_out => {}
    }
    Ok(())
}

/// Puts the work on sale, and starts the candidates. When this returns, one of them leads.
async fn begin(
    harness: &Harness,
    args: &LeaderArgs,
    lock: StrategyId,
) -> Result<(Product, Election), ScenarioError> {
    let product = harness.create_product("leader", lock, UNITS).await?;
    let policy = RetryPolicy::Notify;
    let max_retries = u32::MAX;
    let wait = CAMPAIGN_TIMEOUT;
    let retry = RetryOptions { policy, max_retries, wait, ..RetryOptions::default() };
    let order = Order::of(lock, product.clone());
    let order = Order { ttl: args.ttl, delay: args.work, patience: retry, ..order };
    let plan = Plan { leads: true, ..Plan::new(0, order) };
    Ok((product, Election::start(harness, plan, args.candidates).await?))
}
