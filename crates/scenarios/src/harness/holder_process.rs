//! A lock holder in a child process. It pauses at a given step, so that the scenario can stop or
//! kill the process while other buyers contend for the lock.

use nix::sys::signal::Signal;
use tokio::time::{Duration, Instant};

use super::race::{
    buyer_plan::Plan, client, worker_pool::WorkerPool, worker_process::WorkerCommand,
};
use crate::{Harness, ScenarioError, harness::settings};
use locklab_lab_report::RunEntry;
use locklab_locks::{
    fault::{Action, Fault, PAUSE_MAX},
    step::Step,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_shop::{measure::clock, strategy::StrategyId};

/// The process of a paused lock holder.
pub struct Holder {
    processes: WorkerPool,
    /// When the buyer was started, in nanoseconds by the machine's clock. It held no lock before.
    pub began_ns: u64,
}

impl Holder {
    /// Starts the process, and waits until its buyer pauses at `step`. It stays there until it is
    /// resumed, however long it took to get there.
    pub async fn start(
        harness: &Harness,
        mut plan: Plan,
        step: Step,
    ) -> Result<Self, ScenarioError> {
        plan.faults.push(Fault { action: Action::Pause(PAUSE_MAX), step });
        let hint = match plan.order.strategy.definition().is_custom {
            true => {
                format!(". If the step {step:?} is in your own code, call `faults.inject` there")
            }
            false => String::new(),
        };
        let mut processes = WorkerPool::start(harness, vec![vec![plan]]).await?;
        let began_ns = clock::now_ns();
        processes.release().await?;
        processes.wait_until_paused(&hint).await?;
        Ok(Self { processes, began_ns })
    }

    /// Signals the process, and returns the time of the signal.
    pub fn signal(&mut self, signal: Signal) -> Result<u64, ScenarioError> {
        self.processes.signal(0, signal)?;
        Ok(clock::now_ns())
    }

    /// Resumes a stopped process, and ends its buyer's pause. Returns the time of the signal.
    pub async fn resume(&mut self) -> Result<u64, ScenarioError> {
        let resumed_ns = clock::now_ns();
        self.processes.send(0, &WorkerCommand::EndPauses).await?;
        self.processes.signal(0, Signal::SIGCONT)?;
        Ok(resumed_ns)
    }

    /// Waits until the purchase has ended, and returns its result.
    pub async fn entry(mut self) -> Result<RunEntry, ScenarioError> {
        let entries = self.processes.purchases().await?.entries;
        self.processes.end().await?;
        single_entry(entries, "the holder")
    }

    /// Asks the process to exit, and waits for it.
    pub async fn end(self) -> Result<(), ScenarioError> {
        self.processes.end().await
    }
}

/// The first of these steps that purchases under the strategy have.
pub fn first_supported_step(strategy: StrategyId, steps: &[Step]) -> Option<Step> {
    steps.iter().copied().find(|step| strategy.definition().steps.contains(step))
}

/// Makes one purchase from this process. If it fails because of a server, that is an error.
pub async fn buy(harness: &Harness, plan: Plan) -> Result<RunEntry, ScenarioError> {
    settings::note(plan.buyer, &plan.order);
    let shop = harness.lab.shop();
    let faults = harness.lab.faults();
    let entry =
        single_entry(client::buy(shop, faults, plan, Instant::now()).await.entries, "a purchase")?;
    if entry.outcome.is_decided() {
        return Ok(entry);
    }
    let reason = entry.error.unwrap_or_default();
    Err(ScenarioError::NotMeasured(format!("a purchase ended in an error: {reason}")))
}

fn single_entry(entries: Vec<RunEntry>, source: &str) -> Result<RunEntry, ScenarioError> {
    let first = entries.into_iter().next();
    first.ok_or_else(|| ScenarioError::NotMeasured(format!("{source} returned no result")))
}

/// Retry options with a fixed delay of `base` and a timeout of `wait`; no retries if `wait` is
/// zero.
pub fn fixed_retry(base: Duration, wait: Duration) -> RetryOptions {
    let policy = if wait.is_zero() { RetryPolicy::None } else { RetryPolicy::Fixed };
    RetryOptions { policy, base, wait, max_retries: u32::MAX, ..RetryOptions::default() }
}
