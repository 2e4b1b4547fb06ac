//! `locklab compare`: benchmarks every strategy with every retry policy under the same load. It
//! checks each strategy's guarantee, and its speed only with `--p99`.

mod axis;
pub mod benchmark_run;
mod capacity;
pub mod cell;
pub mod checks;
mod figures;
mod gate;
mod handoff_latency;
mod holds;
mod holds_report;
mod ideal_queue;
mod lag;
mod measurements;
mod policies;
mod ranking;
mod report;
mod review;
mod sale_report;
mod settings;
mod sweep;
mod sweep_point;
mod sweep_report;
mod time_parts;
mod time_report;
mod traffic;
mod wording;

use serde_json::{Value, json};

use self::{
    benchmark_run::Sample,
    cell::Cell,
    measurements::Measurements,
    ranking::{Ranking, Series},
    sweep::Sweep,
};
use super::{
    Harness, ScenarioError,
    harness::{
        load::{Load, RECORDS_MAX},
        progress, race,
        settings::unrecorded,
    },
};
use locklab_cli::{CompareArgs, Config, each_once};
use locklab_lab_report::LabReport;
use locklab_locks::wait::RetryPolicy;
use locklab_report::{Claim, Part};
use locklab_shop::strategy::StrategyId;

pub async fn run(config: &Config, args: &CompareArgs) -> Result<LabReport, ScenarioError> {
    // A run with a rate predicts an application, whose pool has no waiter limit.
    let config = &match args.workload.rate.is_empty() {
        true => config.clone(),
        false => config.clone().without_default_waiter_limit(),
    };
    let locks = each_once(&args.lock);
    let mut sweep = sweep::read(args, config).await?;
    // Clients in a loop stop when the stock is gone.
    if args.is_sweep() && !(sweep.loads[0].loops() && sweep.loads[0].stock.is_some()) {
        let count =
            |lock| if has_own_policy(args) { 1 } else { policies::listed(args, lock).len() };
        let loads = locks.iter().flat_map(|&lock| sweep.loads_of(lock).repeat(count(lock)));
        progress::announce(&sweep::estimate(&Vec::from_iter(loads), args.runs));
    }
    // `--p99` may lengthen the runs.
    let records = sweep.loads.iter().map(Load::records).max().filter(|_| args.p99.is_none());
    let harness = Harness::open(config, &locks, records.unwrap_or(RECORDS_MAX)).await?;
    let mut report = harness.report("compare", Some(args.seed)).await;
    report.command.clone_from(&args.invocation);
    let mut plan = Vec::new();
    for &lock in &locks {
        let mut part = Part::of_strategy(lock.name(), "");
        plan.extend(prepare(&harness, args, &sweep, lock, &mut part).await);
        report.parts.push(Part { is_detail: true, ..part });
    }
    let cells = each_once(&Vec::from_iter(plan.iter().map(|(cell, _)| *cell)));
    let Measurements { samples, failures, recorded } =
        measurements::run(&harness, args, &mut sweep, plan).await;
    let sweep = &sweep;
    harness.close().await;
    let all = Series::all(&cells, sweep, &samples, args);
    for (&lock, part) in locks.iter().zip(&mut report.parts) {
        part.title = Load::describe(sweep.loads_of(lock));
        let own: Vec<&Sample> = samples.iter().filter(|it| it.cell.lock == lock).collect();
        let failed = failures.iter().filter(|(of, _)| *of == lock);
        if let Some((_, first)) = failed.clone().next() {
            let reason = format!("{} could not be measured. First error: {first}", failed.count());
            part.unknown(Claim::new("runs-measured", "every run is measured"), reason);
        }
        checks::judge_loads(part, lock, sweep, &own);
        if let Some(p99) = args.p99 {
            all.iter()
                .filter(|it| it.lock == lock)
                .for_each(|it| gate::judge(part, sweep, it, p99));
        }
        figures::add(part, sweep, args.is_sweep(), &own);
        part.evidence.extend(own.iter().map(|it| evidence(it, args.is_sweep().then_some(sweep))));
    }
    if !samples.is_empty() {
        let (mut answer, mut part, shown): (_, _, Vec<&str>) = if args.is_sweep() {
            let (answer, part) = sweep_report::of(args, sweep, &cells, &samples, &all);
            (answer, part, all.iter().filter_map(|it| it.retry).collect())
        } else {
            let policies = args.policies();
            let ranking = Ranking::new(sweep.axis, &all);
            let mut part =
                report::side_by_side(&cells, &policies, &sweep.loads[0], &samples, &ranking);
            time_report::add(&mut part, sweep.axis, false, &all, &ranking);
            (report::answer(&ranking), part, policies.iter().map(|it| it.name()).collect())
        };
        if let Some(note) = policies::note(&cells, &sweep.loads).filter(|_| has_own_policy(args)) {
            answer = answer.map(|it| format!("{it} {note}"));
        }
        part.tables.extend(settings::table(config, sweep, &recorded, &cells, &shown));
        report.answer = answer;
        report.parts.push(part);
    }
    Ok(report.into())
}

/// Whether each strategy is measured with its usual retry policy, instead of with a list.
fn has_own_policy(args: &CompareArgs) -> bool {
    args.is_sweep() && args.retry.is_none()
}

/// Warms a strategy up, and returns what to measure of it. `part` gets what cannot be measured.
async fn prepare(
    harness: &Harness,
    args: &CompareArgs,
    sweep: &Sweep,
    lock: StrategyId,
    part: &mut Part,
) -> Vec<(Cell, Load)> {
    let policies = match has_own_policy(args) {
        true => vec![policies::usual(harness, args, lock).await],
        false => policies::listed(args, lock),
    };
    let mut loads = Vec::new();
    for alike in sweep.loads_of(lock).chunk_by(|one, other| one.ttl == other.ttl) {
        let load = &alike[alike.len() - 1];
        let claim =
            checks::guarantee(lock, load, &policies).in_benchmark(lock.definition()).claim();
        if harness.allows_ttl(lock, load.ttl, part, claim) {
            loads.extend_from_slice(alike);
        }
    }
    if let Some(&load) = loads.iter().max_by_key(|it| it.ttl) {
        let load = if args.is_sweep() { sweep::warm_up_load(load) } else { load };
        if let Some(Err(error)) = harness.until_stopped(warm_up(harness, lock, &load)).await {
            part.unknown(Claim::new("warm-up", "the warm-up completes"), error);
        }
    }
    let cells = policies.into_iter().map(|policy| Cell { lock, policy });
    cells.flat_map(|cell| loads.iter().map(move |&load| (cell, load))).collect()
}

fn evidence(sample: &Sample, sweep: Option<&Sweep>) -> Value {
    let mut evidence = json!(sample);
    if let Some(Sweep { axis, .. }) = sweep {
        evidence["value"] = json!(axis.affects(sample.cell.lock).then(|| axis.value(&sample.load)));
        evidence["traffic"] = json!(sample.traffic);
    }
    evidence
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
