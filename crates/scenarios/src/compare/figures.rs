//! The figures of each strategy as numbers, for scripts. Each has a sample for each run.

use super::{benchmark_run::Sample, sweep::Sweep, wording::throughput_unit};
use locklab_lab_report::SellOut;
use locklab_report::Part;
use locklab_shop::measure::sample::{median, quantile};

/// An id, a name, a unit, and the value of a run. NaN leaves the run out.
type Figure = (&'static str, &'static str, &'static str, fn(&Sample) -> f64);

/// Of a comparison of retry policies.
const PLAIN: [Figure; 2] = [
    ("p99-latency", "p99 latency, excluding work", "ms", |it| quantile(&it.waits_ms, 0.99)),
    ("p50-latency", "p50 latency, excluding work", "ms", |it| median(&it.waits_ms)),
];
/// Of a rate, a stock or a list.
const SWEEP: [Figure; 2] = [
    ("p50", "p50 latency", "ms", |it| median(&it.traffic.latencies_ms)),
    ("p99", "p99 latency", "ms", |it| quantile(&it.traffic.latencies_ms, 0.99)),
];
const COMMON: [Figure; 7] = [
    ("failed", "failed purchases", "%", |it| {
        100.0 * it.traffic.turned_away as f64 / it.purchases as f64
    }),
    ("p99-hottest", "p99 latency of the hottest product", "ms", |it| {
        quantile(&it.traffic.hottest_latencies_ms, 0.99)
    }),
    ("sold-out-after", "time to sell out", "ms", |it| sale(it, |it| it.sold_out_after_ms)),
    ("sold-out-after-hottest", "time to sell out the hottest product", "ms", |it| {
        sale(it, |it| it.hottest_sold_out_after_ms)
    }),
    ("p99-sold-out", "p99 latency of the answer \"sold out\"", "ms", |it| {
        sale(it, |it| it.sold_out_p99_ms)
    }),
    ("early-losers", "early buyers who got nothing", "%", |it| {
        sale(it, |it| 100.0 * it.early_losers)
    }),
    ("unsold", "unsold stock", "units", |it| sale(it, |it| it.unsold as f64)),
];

fn sale(run: &Sample, of: fn(&SellOut) -> f64) -> f64 {
    run.traffic.sell_out.as_ref().map_or(f64::NAN, of)
}

/// Adds the figures of one strategy's runs. An id ends with the retry policy and with the value of
/// the list. In a sweep, each is there only if the strategy ran with several.
pub fn add(part: &mut Part, sweep: &Sweep, is_sweep: bool, runs: &[&Sample]) {
    let has_policies = !is_sweep || runs.iter().any(|it| it.cell != runs[0].cell);
    let mut runs = runs.to_vec();
    runs.sort_by_key(|it| {
        (it.cell.policy as u8, sweep.loads.iter().position(|load| *load == it.load))
    });
    for run in runs {
        let Sample { cell, load, .. } = run;
        let (mut suffix, mut prefix) = (String::new(), String::new());
        if has_policies {
            suffix += &format!(".{}", cell.policy.name());
            prefix += &format!("retry={}: ", cell.policy.name());
        }
        if sweep.loads_of(cell.lock).len() > 1 {
            suffix += &format!(".{}", sweep.axis.value(load));
            prefix += &format!("{}: ", sweep.axis.words(load));
        }
        let throughput: Figure =
            ("throughput", "throughput", throughput_unit(load), |it| it.sold_per_s);
        let latencies = if is_sweep { SWEEP } else { PLAIN };
        for (id, name, unit, of) in [&[throughput][..], &latencies, &COMMON].concat() {
            let samples = Vec::from_iter(Some(of(run)).filter(|it| it.is_finite()));
            part.measure(format!("{id}{suffix}"), format!("{prefix}{name}"), unit, samples);
        }
    }
}
