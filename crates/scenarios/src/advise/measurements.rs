//! Measures a strategy under the user's workload: in a race, and with a paused lock holder.

use tokio::time::Duration;

use super::{case::Case, rules::checks_tokens};
use crate::{
    Harness, ScenarioError,
    compare::{self, benchmark_run::Sample, cell::Cell, checks},
    harness::{load::Load, settings::Settings},
    pause,
};
use locklab_cli::ProcessCount;
use locklab_locks::wait::RetryPolicy;
use locklab_report::{CheckResult, Claim, Part};
use locklab_shop::{
    measure::sample,
    strategy::{Expected, Family, StrategyId},
};

/// How long each strategy is raced.
const RACE: Duration = Duration::from_secs(1);
/// Longer work is scaled down to this, which already limits the throughput of a lock.
const WORK_MAX: Duration = Duration::from_millis(20);
/// A single client cannot show whether a lock excludes others.
const BUYERS_MIN: u32 = 2;
/// More clients would show nothing new, and compete for the CPU.
const BUYERS_MAX: u32 = 50;
/// How many processes are started if the case has many.
const PROCESSES: u32 = 2;
/// A shorter TTL would leave no margin for scheduling delays.
const TTL_MIN: Duration = Duration::from_secs(1);
/// The TTL of a paused holder. It is short, because the test waits until it expires.
const PAUSE_TTL: Duration = Duration::from_secs(1);

/// What was measured of a strategy.
pub struct Measurement {
    /// The result of the race; `None` if it could not be measured.
    pub race: Option<Sample>,
    /// Whether it tolerated a paused holder; `None` if it does not guarantee that.
    pub paused: Option<CheckResult>,
}

/// The load of a case, scaled down to what can be measured quickly on one machine.
pub fn load(case: &Case) -> Load {
    Load {
        buyers: case.buyers.clamp(BUYERS_MIN, BUYERS_MAX),
        duration: RACE,
        work: case.work.min(WORK_MAX),
        ttl: case.ttl.max(TTL_MIN),
        processes: if case.processes == ProcessCount::Many { PROCESSES } else { 1 },
        ..Load::DEFAULT
    }
}

/// How the load differs from that of the case, in words.
fn scaled(case: &Case, load: &Load) -> String {
    let mut scaled = Vec::new();
    if load.work < case.work {
        scaled.push(format!("work {:?} instead of {:?}", load.work, case.work));
    }
    if load.buyers != case.buyers {
        scaled.push(format!("{} clients instead of {}", load.buyers, case.buyers));
    }
    if load.ttl > case.ttl {
        scaled.push(format!("TTL {:?} instead of {:?}", load.ttl, case.ttl));
    }
    if scaled.is_empty() { String::new() } else { format!(", scaled to {}", scaled.join(", ")) }
}

/// Measures a strategy, and returns the results as a part of the report.
pub async fn measure(
    harness: &Harness,
    case: &Case,
    lock: StrategyId,
    seed: u64,
) -> (Part, Measurement) {
    let definition = lock.definition();
    let load = load(case);
    let title =
        format!("Test of {}: {}{}", lock.name(), Load::describe(&[load]), scaled(case, &load));
    let mut part = Part::new(format!("test.{}", lock.name()), title);
    let mut measurement = Measurement { race: None, paused: None };
    let policy = match definition.family() {
        Family::LockFree => RetryPolicy::Jitter,
        // Under `fifo`, the clients of one process share a lease. They would not contend, and the
        // throughput would be overstated.
        Family::Lock => RetryPolicy::Notify,
    };
    if let Err(reason) = harness.need(lock) {
        part.unknown(checks::guarantee(lock, &load, &[policy]).claim(), reason);
        return (part, measurement);
    }
    let race = race(harness, Cell { lock, policy }, &load, seed).await;
    if let Some(sample) = part.known(race) {
        checks::judge(&mut part, lock, &load, &[&sample]);
        part.measure("throughput", "throughput", "units/s", vec![sample.sold_per_s]);
        let p99 = sample::quantile(&sample.waits_ms, 0.99);
        part.measure(
            "p99-latency",
            "p99 latency, excluding work",
            "ms",
            vec![p99].into_iter().filter(|it| it.is_finite()).collect(),
        );
        part.evidence.extend(serde_json::to_value(&sample));
        measurement.race = Some(sample);
    }
    if survives_pauses(case, lock) {
        measurement.paused = Some(stop(harness, lock, &mut part).await);
    }
    (part, measurement)
}

/// Shows what this lock cannot prevent: a holder pauses, another acquires the lock, and both write.
pub async fn control(harness: &Harness, lock: StrategyId) -> Part {
    let name = lock.name();
    let mut part = Part::new(
        format!("test.{name}"),
        format!("Test of {name}: the holder pauses past its TTL"),
    );
    if harness.allows(
        lock,
        &mut part,
        Claim::new("stale-write-accepted", "the stale write is accepted"),
    ) {
        let settings = Settings::default();
        settings.record(stop(harness, lock, &mut part)).await;
        settings.show(&mut part);
    }
    part
}

async fn race(
    harness: &Harness,
    cell: Cell,
    load: &Load,
    seed: u64,
) -> Result<Sample, ScenarioError> {
    if load.processes == 1 {
        compare::warm_up(harness, cell.lock, load).await?;
    }
    cell.measure(harness, load, None, 1, seed).await
}

/// Whether the strategy guarantees safety with a paused holder in this use case.
fn survives_pauses(case: &Case, lock: StrategyId) -> bool {
    match lock.definition().expected {
        Expected::Exact | Expected::ExactWhileConnected | Expected::ExactInLayers => true,
        Expected::ExactAlways => checks_tokens(case),
        _ => false,
    }
}

/// Pauses a holder, and returns the worst result of the checks.
async fn stop(harness: &Harness, lock: StrategyId, part: &mut Part) -> CheckResult {
    let before = part.checks.len();
    let stopped = pause::stop(harness, PAUSE_TTL, lock, 1, part).await;
    part.known(stopped);
    part.checks[before..]
        .iter()
        .map(|check| check.result)
        .max()
        .unwrap_or(CheckResult::Inconclusive)
}
