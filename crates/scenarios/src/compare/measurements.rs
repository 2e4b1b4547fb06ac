//! Runs the measurements of a comparison.

use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::SliceRandom};
use tokio::time::Duration;

use super::{
    benchmark_run::Sample,
    cell::Cell,
    gate,
    ranking::Series,
    sweep::{Sweep, estimate},
    sweep_point::Point,
};
use crate::{
    Harness, Progress,
    harness::{load::Load, progress, settings::Settings},
};
use locklab_cli::{CompareArgs, each_once};
use locklab_shop::{
    bottleneck::{Cause, Finding},
    strategy::StrategyId,
};

/// A run is hopeless if this machine fell behind by this share of its arrivals, and by this many.
/// Less may be a stall, which the next run does not have.
const BEHIND_SHARE: f64 = 0.1;
const BEHIND_MIN: f64 = 100.0;
/// How much time the longer runs of `--p99` may take in all.
const LENGTHENING_MAX: Duration = Duration::from_secs(600);

#[derive(Default)]
pub struct Measurements {
    pub samples: Vec<Sample>,
    /// The runs that ended in an error.
    pub failures: Vec<(StrategyId, String)>,
    /// The settings that the orders of each load had.
    pub recorded: Vec<(Load, Settings)>,
}

/// Measures `plan`. With `--p99` and the default duration, it repeats those loads of `sweep` for
/// longer whose runs were too short to pass.
pub async fn run(
    harness: &Harness,
    args: &CompareArgs,
    sweep: &mut Sweep,
    mut plan: Vec<(Cell, Load)>,
) -> Measurements {
    let cells = each_once(&Vec::from_iter(plan.iter().map(|(cell, _)| *cell)));
    let mut all = Measurements::default();
    measure(harness, args, sweep, plan.clone(), &mut all).await;
    let mut budget = LENGTHENING_MAX;
    while args.p99.is_some()
        && args.workload.duration.is_none()
        && !harness.config.stop.is_cancelled()
    {
        let series = Series::all(&cells, sweep, &all.samples, args);
        let longer = |load: &Load| gate::lengthened(load, &series);
        let again = Vec::from_iter(plan.iter().filter_map(|(cell, it)| Some((*cell, longer(it)?))));
        let loads = Vec::from_iter(again.iter().map(|(_, load)| *load));
        let time = loads.iter().map(|it| it.duration).sum::<Duration>() * args.runs;
        if again.is_empty() || time > budget {
            break;
        }
        budget -= time;
        progress::announce(&format!("--p99 needs longer runs. {}", estimate(&loads, args.runs)));
        for load in sweep.loads.iter_mut().chain(plan.iter_mut().map(|(_, load)| load)) {
            *load = longer(load).unwrap_or(*load);
        }
        all.samples.retain(|it| sweep.loads.contains(&it.load));
        all.recorded.retain(|(load, _)| sweep.loads.contains(load));
        measure(harness, args, sweep, again, &mut all).await;
    }
    all
}

/// Measures each entry of `plan` once per run, in random order, so that machine noise affects all
/// alike. The highest rate goes first, so that a machine that is too small shows at once.
async fn measure(
    harness: &Harness,
    args: &CompareArgs,
    sweep: &Sweep,
    mut plan: Vec<(Cell, Load)>,
    all: &mut Measurements,
) {
    let runs = args.runs;
    for load in &sweep.loads {
        if all.recorded.iter().all(|(known, _)| known != load) {
            all.recorded.push((*load, Settings::default()));
        }
    }
    let mut rng = SmallRng::seed_from_u64(args.seed);
    // Drawn, because with `seed + run`, adjacent seeds would share runs.
    let seeds: Vec<u64> = (0..runs).map(|_| rng.random()).collect();
    let bar = Progress::bar(u64::from(runs) * plan.len() as u64, "Comparing strategies");
    let top_rate = sweep.loads[sweep.loads.len() - 1].rate;
    let mut hopeless: Vec<(Cell, Load)> = Vec::new();
    for (run, seed) in (1..).zip(seeds) {
        plan.shuffle(&mut rng);
        if let Some(first) = plan.iter().position(|(_, it)| run == 1 && it.rate == top_rate) {
            plan.swap(0, first);
        }
        for &(cell, load) in &plan {
            let is_as_heavy = |it: &Load| *it == load || it.rate < load.rate;
            if hopeless.iter().any(|(of, it)| *of == cell && is_as_heavy(it)) {
                bar.tick();
                continue;
            }
            let name = name(cell, &load, args.is_sweep().then_some(sweep));
            bar.set_message(format!("Measuring {name}, run {run} of {runs}"));
            let settings = all.recorded.iter().find(|(of, _)| *of == load);
            let settings = settings.map(|(_, it)| it.clone()).unwrap_or_default();
            let measure = cell.measure(harness, &load, sweep.holds.as_ref(), run, seed);
            match harness.until_stopped(settings.record(measure)).await {
                None => return,
                Some(Ok(sample)) => {
                    if let Some(limit) = machine_limit(&sample, args).filter(|_| run == 1) {
                        let mut warning = format!(
                            "cannot generate the load for {name}: limited by {}. {}",
                            limit.cause.name(),
                            limit.advice
                        );
                        if is_hopeless(&sample) {
                            hopeless.push((cell, load));
                            warning += " Its other runs from this rate up are skipped.";
                        }
                        bar.suspend(|| progress::announce(&warning));
                    }
                    all.samples.push(sample);
                }
                Some(Err(error)) => {
                    all.failures.push((cell.lock, format!("{name}, run {run}: {error}")));
                }
            }
            bar.tick();
        }
    }
}

fn name(cell: Cell, load: &Load, sweep: Option<&Sweep>) -> String {
    let mut name = match cell.lock.definition().uses_retry_policy() {
        true => cell.name(),
        false => cell.lock.name().to_owned(),
    };
    if let Some(Sweep { axis, .. }) = sweep {
        if axis.is_setting() && axis.affects(cell.lock) {
            name += &format!(", {}", axis.words(load));
        }
        name += &format!(" at {}", axis.of_load().words(load));
    }
    name
}

/// The limit of this machine that kept a run from coping with its rate.
fn machine_limit(sample: &Sample, args: &CompareArgs) -> Option<Finding> {
    sample.load.rate?;
    let point = Point::of(&[sample], args).filter(|it| !it.copes())?;
    point.findings.into_iter().next().filter(|it| matches!(it.cause, Cause::Cpu | Cause::Generator))
}

fn is_hopeless(Sample { load, sold_per_s, .. }: &Sample) -> bool {
    let arrivals = load.arrivals() as f64;
    load.stock.is_none()
        && arrivals - sold_per_s * load.duration.as_secs_f64()
            >= BEHIND_MIN.max(BEHIND_SHARE * arrivals)
}
