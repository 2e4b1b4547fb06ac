//! `locklab choose-ttl`: measures lock hold times, estimates how often each TTL would expire
//! mid-work, and recommends one within the accepted risk. It then tests some of these TTLs.

mod checks;
mod confidence_intervals;
pub mod hold_times;
mod workloads;

use rand::{SeedableRng, rngs::SmallRng};
use tokio::time::Duration;

use self::{
    checks::{Samples, WORK_CAP, ttl},
    hold_times::{STOPPED, Work},
    workloads::millis,
};
use crate::{Harness, Progress, ScenarioError, harness::settings::Settings};
use locklab_cli::{ChooseTtlArgs, Config};
use locklab_hold_times::HoldTimes;
use locklab_lab_report::LabReport;
use locklab_report::{Part, counted, summary::short};
use locklab_shop::measure::sample;

/// The number of purchases that measure the overhead, and of clients that make them.
const ADDED_SAMPLES: usize = 80;
const ADDED_BUYERS: u32 = 8;
/// Work samples drawn per unit of stock. Some are spent on sold units, or lost.
const WORKS_PER_UNIT: usize = 4;
/// The hold time percentiles that are tested as TTLs.
const TRIAL_QUANTILES: [(&str, f64); 3] = [("p50", 0.5), ("p90", 0.9), ("p99", 0.99)];

/// Where hold times come from.
enum Source {
    /// They are measured here, with work from this distribution.
    Sampled(Work),
    /// They were measured elsewhere, and read from a file.
    Imported(HoldTimes),
}

pub async fn run(config: &Config, args: &ChooseTtlArgs) -> Result<LabReport, ScenarioError> {
    let source = match &args.holds {
        Some(path) => Source::Imported(hold_times::load(config, path, &args.holds_format).await?),
        None => Source::Sampled(Work::between(args.work_p50, args.work_p99)?),
    };
    // Nothing is recorded in the history, because the receipts have all that is needed.
    let mut config = config.clone();
    config.history = 0;
    let harness = Harness::open(&config, &[args.lock], 0).await?;
    let mut report = harness.report("choose-ttl", Some(args.seed)).await;
    let chosen = choose(&harness, args, &source).await;
    harness.close().await;
    let (answer, parts) = chosen?;
    (report.answer, report.parts) = (Some(answer), parts);
    Ok(report.into())
}

async fn choose(
    harness: &Harness,
    args: &ChooseTtlArgs,
    source: &Source,
) -> Result<(String, Vec<Part>), ScenarioError> {
    let lock = args.lock;
    let mut rng = SmallRng::seed_from_u64(args.seed);
    harness.need(lock)?;
    let settings = Settings::default();
    let (samples, mut part) = match source {
        Source::Sampled(work) => {
            let works = work.draw(args.samples as usize, &mut rng);
            settings.record(measured(harness, args, works)).await?
        }
        Source::Imported(holds) => given(harness, args, holds).await?,
    };
    checks::quantiles(&samples, &mut part);
    if let Source::Imported(holds) = source {
        part.tables.push(hold_times::input_table(holds));
    }
    settings.show(&mut part);
    let (risks, mut answer, chosen) = checks::risks(&samples);
    if let Source::Imported(holds) = source {
        answer += &describe_input(holds);
    }
    let mut parts = vec![part, risks];
    let mut trials = Vec::new();
    let settings = Settings::default();
    let candidates = candidates(&samples, chosen);
    let bar = Progress::bar(candidates.len() as u64, "Testing TTLs");
    for (label, ttl) in candidates {
        if samples.are_given && ttl >= WORK_CAP {
            trials.push((label, ttl, None));
            continue;
        }
        bar.set_message(format!("Testing `{}` with a TTL of {ttl:?}", lock.name()));
        let count = args.purchases as usize * WORKS_PER_UNIT;
        let works = match source {
            Source::Sampled(work) => work.draw(count, &mut rng),
            Source::Imported(_) => hold_times::resample(&samples.works, count, &mut rng),
        };
        let outcome =
            settings.record(workloads::contend(harness, lock, &works, ttl, args.purchases));
        let Some(outcome) = harness.until_stopped(outcome).await else { break };
        trials.push((label, ttl, Some(outcome?)));
        bar.tick();
    }
    if !trials.is_empty() {
        let units = counted(args.purchases.into(), "unit", "units");
        let mut part = Part::new(
            "validation",
            format!("Validation of selected TTLs, with {units} each (seed {})", args.seed),
        );
        checks::trials(&samples, &trials, &mut part);
        settings.show(&mut part);
        parts.push(part);
        answer.extend(checks::caveat(&samples, &trials));
    }
    Ok((answer, parts))
}

/// How the file was read. This is part of the verdict, because a wrong column or unit gives a
/// plausible TTL.
fn describe_input(holds: &HoldTimes) -> String {
    let HoldTimes { column, unit, median, .. } = holds;
    let median = if *median < 1e3 { short(*median) + " ms" } else { short(median / 1e3) + " s" };
    format!(" Column: {column}. Unit: {unit}. Median: {median}.")
}

/// Builds the samples from imported hold times.
async fn given(
    harness: &Harness,
    args: &ChooseTtlArgs,
    holds: &HoldTimes,
) -> Result<(Samples, Part), ScenarioError> {
    let mut part =
        Part::new("hold-time", format!("Lock hold time (samples: {})", holds.millis.len()));
    part.measure("hold-time", "hold time", "ms", holds.millis.clone());
    // Measure the overhead. Imported hold times already include it, so it must not be added again.
    let lock = args.lock;
    let works = [Duration::from_millis(1); ADDED_SAMPLES];
    let purchases = workloads::measure(harness, lock, &works, ADDED_BUYERS).await?;
    let added: Vec<f64> = purchases.iter().map(|it| it.held_ms - it.work_ms).collect();
    let median = sample::median(&added);
    part.measure("overhead", "purchase overhead on this machine", "ms", added);
    let cap = millis(WORK_CAP);
    let works = holds.sorted.iter().map(|hold| (hold - median).clamp(0.0, cap)).collect();
    Ok((Samples::new(args, lock, holds.sorted.clone(), works), part))
}

/// Builds the samples by measuring purchases with this work.
async fn measured(
    harness: &Harness,
    args: &ChooseTtlArgs,
    works: Vec<Duration>,
) -> Result<(Samples, Part), ScenarioError> {
    let lock = args.lock;
    let name = lock.name();
    let _spinner = Progress::spinner(format!("Measuring {} purchases with `{name}`", args.samples));
    let purchases = workloads::measure(harness, lock, &works, args.concurrency).await?;
    let is_stopped = harness.config.stop.is_cancelled();
    if purchases.is_empty() {
        let reason = if is_stopped { STOPPED } else { "every purchase ended with `sold_out`" };
        return Err(ScenarioError::NotMeasured(reason.to_owned()));
    }
    let planned = if is_stopped { purchases.len() } else { works.len() };
    let count = counted(planned as u64, "purchase", "purchases");
    let title = format!("Hold time of `{name}` over {count} (seed {})", args.seed);
    let mut part = Part::new("hold-time", title);
    checks::undisturbed(&mut part, &purchases, planned);
    let mut works: Vec<f64> = works.into_iter().take(planned).map(millis).collect();
    part.measure("work", "simulated work", "ms", works.clone());
    let mut holds: Vec<f64> = purchases.iter().map(|purchase| purchase.held_ms).collect();
    part.measure("hold-time", "hold time", "ms", holds.clone());
    holds.sort_by(f64::total_cmp);
    works.sort_by(f64::total_cmp);
    Ok((Samples::new(args, lock, holds, works), part))
}

/// The TTLs to test. The first is the control: most purchases exceed it.
fn candidates(samples: &Samples, chosen: Option<Duration>) -> Vec<(&'static str, Duration)> {
    let half = Duration::from_millis((samples.quantile(0.5) / 2.0) as u64);
    let mut all = vec![(checks::HALF_P50, half.max(Duration::from_millis(1)))];
    all.extend(TRIAL_QUANTILES.map(|(name, q)| (name, ttl(samples.quantile(q)))));
    all.extend(chosen.map(|chosen| (checks::RECOMMENDED, chosen)));
    all
}
