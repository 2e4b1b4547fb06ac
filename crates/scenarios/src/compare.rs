//! `locklab compare`: benchmarks every strategy with every retry policy under the same load. It
//! checks each strategy's guarantee, and asserts nothing about speed.

mod arrivals;
pub mod benchmark_run;
mod bottleneck;
mod capacity;
pub mod checks;
mod handoff_latency;
mod holds;
pub mod load;
mod policies;
mod ranking;
mod report;
mod settings;
mod sweep;
mod sweep_point;
mod sweep_report;
mod traffic;

use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::SliceRandom};
use serde_json::{Value, json};
use tokio::time::Duration;

use self::{
    benchmark_run::Sample,
    load::{Cell, Load},
    ranking::{Ranking, Series},
    sweep::{Axis, Sweep},
};
use super::{
    Harness, Progress, ScenarioError,
    harness::{
        progress, race,
        settings::{Settings, unrecorded},
    },
};
use locklab_cli::{CompareArgs, Config, each_once};
use locklab_lab_report::LabReport;
use locklab_locks::wait::RetryPolicy;
use locklab_report::{Claim, Part};
use locklab_shop::strategy::StrategyId;

pub async fn run(config: &Config, args: &CompareArgs) -> Result<LabReport, ScenarioError> {
    // A run with a rate predicts an application, whose pool has no waiter limit.
    let config = &match args.rate.is_empty() {
        true => config.clone(),
        false => config.clone().without_default_waiter_limit(),
    };
    let locks = each_once(&args.lock);
    let policies = args.policies();
    let seed = args.seed;
    let (load, sweep) = sweep::read(args, config).await?;
    let loads = sweep.as_ref().map_or_else(|| vec![load], |it| it.loads.clone());
    let has_own_policy = sweep.is_some() && args.retry.is_none();
    if let Some(sweep) = &sweep {
        let count = |lock| if has_own_policy { 1 } else { policies::listed(args, lock).len() };
        let cells: usize = locks.iter().copied().map(count).sum();
        progress::announce(&sweep.estimate(cells as u32 * args.runs));
    }
    let longest = loads.iter().map(|it| it.duration).max().unwrap_or_default();
    let harness = Harness::open(config, &locks, records(longest)).await?;
    let mut report = harness.report("compare", Some(seed)).await;
    let mut parts = Vec::new();
    let mut cells = Vec::new();
    for &lock in &locks {
        let mut part = Part::of_strategy(lock.name(), Load::describe(&loads));
        let policies = match has_own_policy {
            true => vec![policies::usual(&harness, args, lock).await],
            false => policies::listed(args, lock),
        };
        let claim =
            checks::guarantee(lock, &load, &policies).in_benchmark(lock.definition()).claim();
        if harness.allows_ttl(lock, load.ttl, &mut part, claim) {
            cells.extend(policies.iter().map(|&policy| Cell { lock, policy }));
            let load = sweep.as_ref().map_or(load, |_| sweep::warm_up_load(load));
            if let Some(Err(error)) = harness.until_stopped(warm_up(&harness, lock, &load)).await {
                part.unknown(Claim::new("warm-up", "the warm-up completes"), error);
            }
        }
        parts.push((lock, part));
    }
    let recorded = Vec::from_iter(loads.iter().map(|&load| (load, Settings::default())));
    let (samples, failures) =
        measure(&harness, sweep.as_ref(), &recorded, (args.runs, seed), &cells).await;
    harness.close().await;
    for (lock, mut part) in parts {
        let own: Vec<&Sample> = samples.iter().filter(|it| it.cell.lock == lock).collect();
        let failed = failures.iter().filter(|(of, _)| *of == lock);
        if let Some((_, first)) = failed.clone().next() {
            let reason = format!("{} could not be measured. First error: {first}", failed.count());
            part.unknown(Claim::new("runs-measured", "every run is measured"), reason);
        }
        checks::judge_loads(&mut part, lock, &loads, &own);
        if sweep.is_none() {
            report::figures(&mut part, &policies::listed(args, lock), &own);
        }
        part.evidence.extend(own.iter().map(|it| evidence(it, sweep.as_ref())));
        part.is_detail = true;
        report.parts.push(part);
    }
    if !samples.is_empty() {
        let sized_pools = &args.sized_pools;
        let (mut answer, mut part, shown): (_, _, Vec<&str>) = match &sweep {
            Some(sweep) => {
                let all = Series::all(&cells, &loads, &samples, sized_pools);
                let (answer, part) = sweep_report::of(sweep, &cells, &samples, &all);
                (answer, part, all.iter().filter_map(|it| it.retry).collect())
            }
            None => {
                let all = Series::all(&cells, &loads, &samples, sized_pools);
                let ranking = Ranking::new(Axis::Concurrency, &all);
                let part = report::side_by_side(&cells, &policies, &load, &samples, &ranking);
                (report::answer(&ranking), part, policies.iter().map(|it| it.name()).collect())
            }
        };
        if let Some(note) = policies::note(&cells, &load).filter(|_| has_own_policy) {
            answer = answer.map(|it| format!("{it} {note}"));
        }
        part.tables.extend(settings::table(config, sweep.as_ref(), &recorded, &cells, &shown));
        report.answer = answer;
        report.parts.push(part);
    }
    Ok(report.into())
}

fn evidence(sample: &Sample, sweep: Option<&Sweep>) -> Value {
    let mut evidence = json!(sample);
    if let Some(sweep) = sweep {
        evidence["value"] = json!(sweep.axis.value(&sample.load));
        evidence["traffic"] = json!(sample.traffic);
    }
    evidence
}

/// How many records of a product to keep for a race of this length: 10,000 for each second, within
/// bounds. Some strategies sell more when there is no work; the report then says how many records
/// were dropped.
pub fn records(duration: Duration) -> u32 {
    (duration.as_secs_f64() * 10_000.0).clamp(1_000.0, 50_000.0) as u32
}

/// Runs one purchase per client, to open connections before measuring.
pub async fn warm_up(
    harness: &Harness,
    lock: StrategyId,
    load: &Load,
) -> Result<(), ScenarioError> {
    let cell = Cell { lock, policy: RetryPolicy::Fixed };
    unrecorded(race::run(harness, cell.warm_up(harness, load).await?, 1)).await?;
    Ok(())
}

/// Measures every combination once per run, in random order, so that machine noise affects all
/// alike. Also returns the failures and their strategies.
async fn measure(
    harness: &Harness,
    sweep: Option<&Sweep>,
    loads: &[(Load, Settings)],
    (runs, seed): (u32, u64),
    cells: &[Cell],
) -> (Vec<Sample>, Vec<(StrategyId, String)>) {
    let mut cells: Vec<(Cell, &(Load, Settings))> =
        cells.iter().flat_map(|&cell| loads.iter().map(move |load| (cell, load))).collect();
    let mut samples = Vec::new();
    let mut failures = Vec::new();
    let mut rng = SmallRng::seed_from_u64(seed);
    // Drawn, because with `seed + run`, adjacent seeds would share runs.
    let seeds: Vec<u64> = (0..runs).map(|_| rng.random()).collect();
    let holds = sweep.and_then(|it| it.holds.as_ref());
    let bar = Progress::bar(u64::from(runs) * cells.len() as u64, "Comparing strategies");
    for (run, seed) in (1..).zip(seeds) {
        cells.shuffle(&mut rng);
        for &(cell, (load, settings)) in &cells {
            let name = match cell.lock.definition().uses_retry_policy() {
                true => cell.name(),
                false => cell.lock.name().to_owned(),
            };
            let name =
                name + &sweep.map(|it| format!(" at {}", it.axis.words(load))).unwrap_or_default();
            bar.set_message(format!("Measuring {name}, run {run} of {runs}"));
            let measure = settings.record(cell.measure(harness, load, holds, run, seed));
            let measured = harness.until_stopped(measure).await;
            let Some(measured) = measured else { return (samples, failures) };
            match measured {
                Ok(sample) => samples.push(sample),
                Err(error) => failures.push((cell.lock, format!("{name}, run {run}: {error}"))),
            }
            bar.tick();
        }
    }
    (samples, failures)
}
