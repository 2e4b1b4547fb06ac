//! `locklab pause`: pauses a lock holder with SIGSTOP just before its write, until its lease has
//! expired and another buyer has bought, and then resumes it. This is the example of Kleppmann,
//! "How to do distributed locking" (2016). The write of this stale holder is harmless only if the
//! store rejects it.

use std::collections::BTreeMap;

use nix::sys::signal::Signal;
use serde_json::json;
use tokio::time::Duration;

use super::{
    FinalState, Harness, RunContext, ScenarioError, StallMonitor,
    harness::{
        final_state::describe_outcome,
        holder_process::{self, Holder},
        race::buyer_plan::Plan,
        schedule::{Purchases, Schedule},
    },
};
use locklab_cli::{PauseArgs, each_once};
use locklab_lab_report::{LabReport, Run, RunEntry};
use locklab_locks::step::Step;
use locklab_report::{
    Claim, Part, Picture, counted,
    timeline::{Mark, Meaning},
};
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    strategy::{Expected, StrategyId},
};

/// The other buyer's retry delay.
const BASE: Duration = Duration::from_millis(20);
/// How much longer than the TTL the other buyer waits, because sessions expire late.
const SLACK: Duration = Duration::from_secs(10);
const RECORDS: u32 = 100;
/// The names of the two buyers in the report.
const PAUSED: &str = "first buyer";
const OTHER: &str = "second buyer";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum LateWrite {
    /// The write is accepted, which oversells.
    Accepted,
    /// The store rejects the write.
    Refused,
    /// The unit is sold once: the lock stays held, or the sale is one atomic step.
    Harmless,
}

impl LateWrite {
    fn of(strategy: StrategyId) -> Self {
        match strategy.definition().expected {
            Expected::Oversells
            | Expected::OversellsOrSticks
            | Expected::ExactOnOneServer
            | Expected::ExactWithinTtl
            | Expected::ExactWhileRenewed => Self::Accepted,
            Expected::ExactAlways => Self::Refused,
            Expected::ExactWhileConnected | Expected::Exact | Expected::ExactInLayers => {
                Self::Harmless
            }
        }
    }

    fn claim(self) -> Claim {
        match self {
            Self::Accepted => Claim::new(
                "stale-write-accepted",
                "the paused buyer's stale write is accepted, so the product is oversold",
            ),
            Self::Refused => Claim::new(
                "stale-write-rejected",
                "the paused buyer's stale write is rejected, so there is no oversell",
            ),
            Self::Harmless => Claim::new(
                "sold-once",
                "only one of the two buyers gets the unit, so there is no oversell",
            ),
        }
    }
}

pub async fn run(context: &RunContext, args: &PauseArgs) -> Result<LabReport, ScenarioError> {
    let ttl = args.ttl;
    let locks = each_once(&args.lock);
    let settings = ("pause", RECORDS, Some(args.run.seed));
    context
        .run_per_strategy(settings, &locks, async |harness, lock, progress| {
            let name = lock.name();
            let title = format!(
                "the first buyer is paused just before it writes the stock. The lock TTL is \
                     {ttl:?}"
            );
            let mut part = Part::of_strategy(name, title);
            let mut runs = Vec::new();
            if !harness.allows_ttl(lock, ttl, &mut part, LateWrite::of(lock).claim()) {
                return (part, runs);
            }
            for number in 1..=args.run.runs {
                progress.set_message(format!("Pausing a buyer that uses `{name}`, run {number}"));
                let run = stop(harness, ttl, lock, number, &mut part);
                let Some(run) = harness.until_stopped(run).await else { break };
                runs.extend(part.known(run));
            }
            (part, runs)
        })
        .await
}

pub async fn stop(
    harness: &Harness,
    ttl: Duration,
    lock: StrategyId,
    number: u32,
    part: &mut Part,
) -> Result<Run, ScenarioError> {
    let monitor = StallMonitor::start();
    let step = holder_process::first_supported_step(lock, &[Step::Write, Step::Take])
        .unwrap_or(Step::Write);
    let product = harness.create_product("pause", lock, 1).await?;
    let plan = Plan::new(0, Order { ttl, ..Order::of(lock, product.clone()) });
    let mut stale = Holder::start(harness, plan, step).await?;
    let stopped_ns = stale.signal(Signal::SIGSTOP)?;
    // The other buyer's work is long enough to be seen in the picture, and shorter than its lease.
    let delay = ttl / 4;
    let retry = holder_process::fixed_retry(BASE, ttl + SLACK);
    let other = Order { delay, ttl, patience: retry, ..Order::of(lock, product.clone()) };
    let other = holder_process::buy(harness, Plan::new(1, other)).await;
    let resumed_ns = stale.resume().await?;
    let other = other?;
    let stale = stale.entry().await?;
    let final_state = FinalState::of(&harness.lab, &product, lock).await?;
    judge(part, lock, &stale, &other, &final_state, monitor.schedule(ttl - delay));
    if number == 1 {
        part.pictures.extend(picture(&final_state, &stale, [('S', stopped_ns), ('C', resumed_ns)]));
    }
    let buyers = BTreeMap::from([(&stale.order_id, PAUSED), (&other.order_id, OTHER)]);
    let conditions = json!({
        "run": number, "lock": lock.name(), "stopped_ns": stopped_ns, "resumed_ns": resumed_ns,
        "buyers": buyers,
    });
    final_state.show(part, conditions);
    let run = final_state.run(vec![stale, other]);
    Ok(Run { run: number, processes: 2, retry: "fixed", ..run })
}

/// A timeline of who held the lock, with what was done to the stale holder.
fn picture(final_state: &FinalState, stale: &RunEntry, done: [(char, u64); 2]) -> Option<Picture> {
    let name = |id: &str| if id == stale.order_id { PAUSED } else { OTHER };
    let mut timeline = final_state.timeline(|id| Some(name(id).to_owned()))?;
    for lane in timeline.lanes.iter_mut().filter(|lane| lane.name == PAUSED) {
        // Later marks are drawn over earlier ones, and the marks of the purchase matter more.
        lane.marks.splice(0..0, done.map(|(letter, at_ns)| Mark { at_ns, letter }));
    }
    timeline.letters.extend([('S', Meaning::PAUSED), ('C', Meaning::RESUMES)]);
    Some(Picture::Timeline(timeline))
}

fn judge(
    part: &mut Part,
    lock: StrategyId,
    stale: &RunEntry,
    other: &RunEntry,
    final_state: &FinalState,
    schedule: Schedule,
) {
    let late_write = LateWrite::of(lock);
    let of_stale = describe_outcome(stale.outcome);
    let of_other = describe_outcome(other.outcome);
    let observed =
        format!("the {PAUSED} {of_stale}. The {OTHER} {of_other}. {}", final_state.numbers());
    let is_met = match late_write {
        LateWrite::Accepted => stale.success && other.success && final_state.tally.oversold() == 1,
        LateWrite::Refused => {
            stale.outcome == Outcome::Fenced && other.success && final_state.is_exact(1)
        }
        LateWrite::Harmless => final_state.is_exact(1) && stale.success != other.success,
    };
    let outcomes = [stale.outcome, other.outcome];
    let purchases = Purchases { outcomes, audit_passed: final_state.verdict.ok, schedule };
    purchases.check(part, late_write.claim(), observed, is_met);
    if lock.definition().has_lock() && late_write != LateWrite::Harmless {
        let stale_holders = final_state.verdict.overlaps.beliefs;
        let overlaps = counted(stale_holders, "period", "periods");
        let claim = Claim::new(
            "stale-holder",
            "the lock expires during the pause, so both buyers think that they hold the lock",
        );
        let observed = format!(
            "the audit found {overlaps} in which two buyers assumed that they held the lock"
        );
        purchases.check(part, claim, observed, stale_holders > 0);
    }
}
