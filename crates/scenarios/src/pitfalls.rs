//! `locklab pitfalls`: the two bugs of a lock made of SETNX, EXPIRE and DEL. Every lock gets the
//! same faults in the same order, so only its commands decide the result.

mod late_release;
mod missing_ttl;

use tokio::time::Duration;

use super::{Harness, RunContext, ScenarioError, harness::untested::TestedLocks};
use locklab_cli::{Pitfall, PitfallsArgs, each_once};
use locklab_lab_report::{LabReport, Run};
use locklab_locks::lock::holders::Holder;
use locklab_report::{
    Claim, Part, Report, Timeline,
    timeline::{Lane, Mark, Meaning},
};
use locklab_shop::{
    product::Product,
    strategy::{Expected, StrategyId},
};

const NAME: &str = "pitfalls";
const RECORDS: u32 = 100;
const RETRY_DELAY: Duration = Duration::from_millis(10);
/// How much longer than the TTL a buyer waits for a lock that will expire.
const SLACK: Duration = Duration::from_secs(10);
const FIRST: &str = "first buyer";

/// One run of a pitfall under one lock.
#[derive(Clone, Copy)]
struct Trial<'a> {
    harness: &'a Harness,
    lock: StrategyId,
    ttl: Duration,
    product: &'a Product,
    number: u32,
    tested: &'a TestedLocks,
}

pub async fn run(context: &RunContext, args: &PitfallsArgs) -> Result<LabReport, ScenarioError> {
    let seed = Some(args.run.seed);
    let mut all = LabReport::from(Report { seed, ..Report::new(NAME) });
    let tested = TestedLocks::default();
    for pitfall in each_once(&args.parts) {
        let locks = each_once(&args.lock);
        let settings = (NAME, RECORDS, seed);
        let report = context
            .run_per_strategy(settings, &locks, async |harness, lock, progress| {
                let pitfall_name = locklab_cli::name(&pitfall);
                progress.set_message(format!("Running {pitfall_name} with `{}`", lock.name()));
                run_part(harness, args, pitfall, lock, &tested).await
            })
            .await?;
        // A pitfall that was skipped after a signal has no server versions.
        all.append(report);
    }
    tested.disclose(&mut all.report, "no buyer found the lock held");
    Ok(all)
}

async fn run_part(
    harness: &Harness,
    args: &PitfallsArgs,
    pitfall: Pitfall,
    lock: StrategyId,
    tested: &TestedLocks,
) -> (Part, Vec<Run>) {
    let ttl = args.ttl;
    let (fault, units) = match pitfall {
        Pitfall::MissingTtl => ("is killed right after it creates the lock", 1),
        Pitfall::LateRelease => {
            ("is paused between its write and its release", late_release::UNITS)
        }
    };
    let name = lock.name();
    let id = format!("{}.{name}", locklab_cli::name(&pitfall)).into();
    let conditions = format!("the {FIRST} {fault}. Its lock TTL is {ttl:?}");
    let mut part = Part { id, ..Part::of_strategy(name, conditions) };
    let mut runs = Vec::new();
    if !harness.allows_ttl(lock, ttl, &mut part, Claim::completed()) {
        return (part, runs);
    }
    for number in 1..=args.run.runs {
        let product = harness.create_product(NAME, lock, units);
        let product = harness.until_stopped(product).await;
        let Some(product) = product.and_then(|it| part.known(it)) else { break };
        let trial = Trial { harness, lock, ttl, product: &product, number, tested };
        let run = harness.until_stopped(async {
            match pitfall {
                Pitfall::MissingTtl => missing_ttl::run(trial, &mut part).await.map(|()| None),
                Pitfall::LateRelease => late_release::run(trial, &mut part).await.map(Some),
            }
        });
        runs.extend(run.await.and_then(|it| part.known(it)).flatten());
        // Also after a signal: a lock without a TTL would stay in the user's Redis forever.
        if let Some(manager) = harness.lab.shop().lock_manager_of(lock) {
            part.known(manager.lock().clear(&product).await);
        }
    }
    (part, runs)
}

impl Trial<'_> {
    fn expects_bug(self) -> bool {
        self.lock.definition().expected == Expected::OversellsOrSticks
    }

    /// Asks Redis who holds the lock, and for how long.
    async fn holder(self) -> Result<Option<Holder>, ScenarioError> {
        let manager = self.harness.lab.shop().lock_manager_of(self.lock);
        let Some(holders) = manager.and_then(|it| it.lock().holders()) else {
            let reason = "the lock cannot be inspected. Implement `Lock::holders` for it";
            return Err(ScenarioError::NotMeasured(reason.to_owned()));
        };
        Ok(holders.held(std::slice::from_ref(self.product)).await?.pop().flatten())
    }
}

/// Adds a mark to a buyer's lane. A buyer that the history shows with no lease gets a new lane.
fn mark(timeline: &mut Timeline, buyer: &str, at_ns: u64, (letter, meaning): (char, Meaning)) {
    let mark = Mark { at_ns, letter };
    match timeline.lanes.iter_mut().find(|lane| lane.name == buyer) {
        Some(lane) => lane.marks.push(mark),
        None => {
            timeline.lanes.push(Lane::new(buyer, vec![], vec![mark]));
        }
    }
    timeline.until_ns = timeline.until_ns.max(at_ns);
    if !timeline.letters.contains(&(letter, meaning)) {
        timeline.letters.push((letter, meaning));
    }
}
