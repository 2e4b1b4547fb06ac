//! The report of `locklab compare`: tables and charts of throughput, latency, fairness and CPU
//! time.

use std::collections::BTreeMap;

use super::{
    benchmark_run::Sample,
    cell::Cell,
    ranking::{Ranking, Series, Verdict},
    wording::{UNKNOWN, format_number, listed, percent, throughput_unit},
};
use crate::harness::load::Load;
use locklab_lab_report::chart;
use locklab_locks::wait::RetryPolicy;
use locklab_report::{Part, Picture, Table, counted, picture::Group, summary::rough};
use locklab_shop::{measure::sample, strategy::Family};

/// The resolution of the servers' CPU time, in µs.
const TICK_US: f64 = 10_000.0;
/// The minimum number of ticks for the rounding error to be negligible.
const TICKS_MIN: f64 = 5.0;

/// How wide the longest bar of a chart is in a terminal, in characters.
const BAR_WIDTH: f64 = 10.0;

/// One row for each strategy, with its best retry policy. This is what a terminal shows.
fn overview(part: &mut Part, best: &[(CellSamples<'_>, &Series)], unit: &'static str) {
    let speed = |of: &CellSamples<'_>| sample::median(&of.values(|it| it.sold_per_s));
    let max = best.iter().map(|(of, _)| speed(of)).fold(1.0, f64::max);
    let row = |(of, Series { warning, .. }): &(CellSamples<'_>, &Series)| {
        let rate = speed(of);
        let waits = of.values(|it| sample::quantile(&it.waits_ms, 0.99));
        let block = if warning.is_some() { "░" } else { "█" };
        let bar = block.repeat((rate / max * BAR_WIDTH).ceil() as usize);
        vec![
            of.lock().to_owned(),
            of.retry().unwrap_or(UNKNOWN).to_owned(),
            format_number(rate),
            format_number(sample::median(&waits)),
            percent(of.failed()),
            format!("{bar} {}", warning.unwrap_or_default()).trim_end().to_owned(),
            format_number(of.max_ms()),
            format_number(sample::median(&of.values(|it| it.tries_per_sale))),
        ]
    };
    let columns = [
        ("strategy", "strategy"),
        ("retry", "retry"),
        ("throughput", "sold/s"),
        ("p99-ms", "p99 ms"),
        ("turned-away", "failed"),
        ("bar", ""),
        ("max-ms", "max ms"),
        ("attempts", "attempts per sale"),
    ];
    let title = "Throughput with the best retry policy, and latency of the sales, excluding \
        work (--html FILE has the details)";
    let table = Table::new("best", title, &columns, best.iter().map(row).collect()).with_keys(2);
    part.tables.push(Table { keeps_cells_whole: true, ..table });
    let speeds = best.iter().map(|(of, _)| of.group(&of.name(), |it| it.sold_per_s)).collect();
    part.pictures.push(Picture::bars("Throughput", unit, speeds));
}

/// What was run, and how to read the figures.
fn title(strategies: usize, policies: &[RetryPolicy], load: &Load) -> String {
    let strategies = counted(strategies as u64, "strategy", "strategies");
    let fifo = fifo_note(policies);
    let load = Load::describe(&[*load]);
    format!("Comparison of {strategies}: {load}. Figures are medians over runs{fifo}")
}

/// The end of a title that explains `retry=fifo`, if it is one of these policies.
pub fn fifo_note(policies: &[RetryPolicy]) -> String {
    if !policies.contains(&RetryPolicy::Fifo) {
        return String::new();
    }
    let ranking = if policies.len() > 1 { ", so the ranking leaves it out" } else { "" };
    format!(
        ". With retry=fifo, the clients of each process take turns, so even a broken lock admits \
         one client at a time. Up to 17 of them share one lease, which saves lock commands{ranking}"
    )
}

pub fn side_by_side(
    cells: &[Cell],
    policies: &[RetryPolicy],
    load: &Load,
    samples: &[Sample],
    ranking: &Ranking<'_>,
) -> Part {
    let best = ranking.best().into_iter().filter_map(|series| {
        let samples =
            Vec::from_iter(samples.iter().filter(|it| it.is_of(series.lock.name(), series.retry)));
        Some((CellSamples { cell: samples.first()?.cell, samples }, series))
    });
    let best: Vec<_> = best.collect();
    let mut part = Part::new("comparison", title(best.len(), policies, load));
    overview(&mut part, &best, throughput_unit(load));
    let cells: Vec<CellSamples<'_>> = cells
        .iter()
        .copied()
        .map(|cell| CellSamples {
            cell,
            samples: samples.iter().filter(|it| it.cell == cell).collect(),
        })
        .filter(|of| !of.samples.is_empty())
        .collect();
    for (id, title, columns) in TABLES {
        let keys = [("strategy", "strategy"), ("retry", "retry")];
        let heads = Vec::from_iter(keys.into_iter().chain(columns.iter().map(|column| column.0)));
        let row = |of: &CellSamples<'_>| {
            let names = [of.lock(), of.retry().unwrap_or(UNKNOWN)].map(str::to_owned).into_iter();
            names.chain(columns.iter().map(|column| of.column(column))).collect()
        };

        let rows = cells.iter().map(row).collect();
        part.tables
            .push(Table { is_detail: true, ..Table::new(id, title, &heads, rows).with_keys(2) });
    }
    for policy in policies {
        let own = cells.iter().filter(|of| of.retry().is_none_or(|it| it == policy.name()));
        let title = format!("Throughput, retry={}", policy.name());
        let speeds = own.map(|of| of.group(of.lock(), |it| it.sold_per_s)).collect();
        part.pictures.push(Picture::bars(&title, throughput_unit(load), speeds));
    }
    let best = Vec::from_iter(best.into_iter().map(|(of, _)| of));
    for (family, group) in [(Family::Lock, "locks"), (Family::LockFree, "data store only")] {
        let own = best.iter().filter(|of| of.cell.lock.definition().family() == family);
        let waits_ms =
            |of: &CellSamples<'_>| of.samples.iter().flat_map(|it| it.waits_ms.clone()).collect();
        let group_of = |of: &CellSamples<'_>| match of.failed() {
            0.0 => chart::group(&of.name(), waits_ms(of)),
            share => {
                Group::new(&format!("{} ({} failed)", of.name(), percent(share)), waits_ms(of))
            }
        };
        let waits: Vec<Group> = own.map(group_of).collect();
        if !waits.is_empty() {
            let title = format!("Latency excluding work ({group}, best retry policy)");
            part.pictures.push(Picture::distribution(&title, "ms", waits));
        }
    }
    let locklab = best.iter().map(|of| of.group(&of.name(), |it| it.cpu_us));
    let locklab = locklab.filter(|group| !group.samples.is_empty()).collect();
    part.pictures.push(Picture::bars("CPU time per sale: Locklab", "µs", locklab));
    let servers = best.iter().filter(|of| of.cpu_per_sale(|it| it.servers_cpu_us).is_some());
    let servers = servers.map(|of| of.group(&of.name(), |it| it.servers_cpu_us)).collect();
    let title = "CPU time per sale: embedded servers";
    part.pictures.push(Picture::bars(title, "µs", servers));
    part
}

/// Which combination sold most to looping clients, among the strategies that guarantee no oversell
/// and had none.
pub fn answer(ranking: &Ranking<'_>) -> Option<String> {
    let name = |series: &Series| match series.retry {
        Some(retry) => format!("`{}` with retry={retry}", series.lock.name()),
        None => format!("`{}`", series.lock.name()),
    };
    let Verdict { first, tied, .. } = ranking.verdict()?;
    let best = first.highest()?;
    if best.throughput.max == 0.0 {
        let reason = "no sale completed within --duration. Unless the checks report errors, \
            raise --duration";
        return Some(format!("No winner: {reason}."));
    }
    let rate = best.throughput.words(&format!(" {}", throughput_unit(&best.load)));
    let result = format!("{} sold {rate}", name(first));
    if first.is_failing() {
        return Some(format!("No winner: {result}, but {}.", best.failure_words()));
    }
    let mut points = tied.iter().filter_map(|it| it.highest()).chain([best]);
    if !tied.is_empty() && points.any(|it| it.throughput.count == 1) {
        let reason = "some strategies were measured only once. Raise --runs";
        return Some(format!("No clear winner, because {reason}."));
    }
    if tied.is_empty() {
        return Some(format!("Winner: {result}, with no oversell."));
    }
    let mut by_limit: BTreeMap<Option<String>, Vec<String>> = BTreeMap::new();
    tied.iter().for_each(|it| by_limit.entry(it.possible_limit()).or_default().push(name(it)));
    let reasons = by_limit.into_iter().map(|(limit, names)| match limit {
        Some(limit) if names.len() == 1 => format!(" {} was {limit}.", listed(names)),
        Some(limit) => format!(" {} were {limit}.", listed(names)),
        None => {
            let others = counted(names.len() as u64, "other result", "other results");
            format!(" That range overlaps with {others}.")
        }
    });
    Some(format!("No clear winner: {result}.{}", String::from_iter(reasons)))
}

/// All runs of one strategy with one retry policy.
struct CellSamples<'a> {
    cell: Cell,
    samples: Vec<&'a Sample>,
}

impl CellSamples<'_> {
    fn lock(&self) -> &'static str {
        self.cell.lock.name()
    }

    /// The retry policy, if that makes a difference.
    fn retry(&self) -> Option<&'static str> {
        self.cell.lock.definition().uses_retry_policy().then(|| self.cell.policy.name())
    }

    /// The strategy, with the retry policy if that makes a difference.
    fn name(&self) -> String {
        if self.retry().is_some() { self.cell.name() } else { self.lock().to_owned() }
    }

    /// The share of the purchases that bought nothing.
    fn failed(&self) -> f64 {
        let sum = |of| self.values(of).iter().sum::<f64>();
        sum(|it| it.traffic.turned_away as f64) / sum(|it| it.purchases as f64)
    }

    /// The longest latency of a sale, excluding work.
    fn max_ms(&self) -> f64 {
        sample::quantile(&self.values(max_wait_ms), 1.0)
    }

    /// A value of each run, if it is known.
    fn values(&self, of: fn(&Sample) -> f64) -> Vec<f64> {
        self.samples.iter().map(|it| of(it)).filter(|it| it.is_finite()).collect()
    }

    /// The mean CPU time per sale, in µs. `None` if the clock counted too few ticks.
    fn cpu_per_sale(&self, of: fn(&Sample) -> f64) -> Option<f64> {
        let known = self.samples.iter().filter(|it| of(it).is_finite());
        let sold: f64 = known.clone().map(|it| it.sold as f64).sum();
        let used_us: f64 = known.map(|it| of(it) * it.sold as f64).sum();
        ((used_us / TICK_US).round() >= TICKS_MIN).then_some(used_us / sold)
    }

    fn group(&self, name: &str, of: fn(&Sample) -> f64) -> Group {
        let is_unsafe = !self.cell.lock.definition().is_safe_on_many();
        Group { is_unsafe, ..Group::new(name, self.values(of)) }
    }

    fn column(&self, (_, sum, of): &Column) -> String {
        let values = self.values(*of);
        let middle = sample::median(&values);
        match sum {
            Aggregate::Total => format!("{:.0}", values.iter().sum::<f64>()),
            Aggregate::ShareOfPurchases => {
                let purchases = self.values(|it| it.purchases as f64);
                percent(values.iter().sum::<f64>() / purchases.iter().sum::<f64>())
            }
            Aggregate::Spread if values.len() > 1 => {
                let [min, max] =
                    [0.0, 1.0].map(|part| format_number(sample::quantile(&values, part)));
                format!("{} ({min} to {max})", format_number(middle))
            }
            Aggregate::Max => format_number(sample::quantile(&values, 1.0)),
            Aggregate::Median | Aggregate::Spread => format_number(middle),
            Aggregate::MeanCpuTime => {
                self.cpu_per_sale(*of).map_or_else(|| UNKNOWN.to_owned(), rough)
            }
        }
    }
}

fn max_wait_ms(run: &Sample) -> f64 {
    sample::quantile(&run.waits_ms, 1.0)
}

enum Aggregate {
    Median,
    /// The median, with the minimum and maximum.
    Spread,
    Max,
    Total,
    /// The total, as a share of all purchases.
    ShareOfPurchases,
    /// The mean over all sales, if the clock's resolution allows.
    MeanCpuTime,
}

/// A table column: its heading, its aggregation, and the value of a run.
type Column = (locklab_report::Column, Aggregate, fn(&Sample) -> f64);

const TABLES: [(&str, &str, &[Column]); 4] = [
    (
        "latency",
        "Throughput, and latency excluding work (min to max over runs). A sale that ends after the \
         run counts by the share of its work within the run. Latencies omit the purchases \
         that failed. With fewer than 100 sales in a \
         run, p99 is the maximum. In all tables, – means not measured",
        &[
            (("throughput", "sold/s"), Aggregate::Spread, |it| it.sold_per_s),
            (("p50-ms", "p50 ms"), Aggregate::Median, |it| sample::median(&it.waits_ms)),
            (("p99-ms", "p99 ms"), Aggregate::Spread, |it| sample::quantile(&it.waits_ms, 0.99)),
            (("turned-away", "failed"), Aggregate::ShareOfPurchases, |it| {
                it.traffic.turned_away as f64
            }),
            (("max-ms", "max ms"), Aggregate::Max, max_wait_ms),
        ],
    ),
    (
        "fairness",
        "Hold time, handoff latency and fairness. Starvation is the longest time that a client \
         went without a sale. Fairness is Jain's index of units per client",
        &[
            (("hold-ms", "hold ms"), Aggregate::Median, |it| sample::median(&it.holds_ms)),
            (("handoff-ms", "handoff ms"), Aggregate::Median, |it| {
                sample::median(&it.hand_offs_ms)
            }),
            (("starvation-ms", "starvation ms"), Aggregate::Median, |it| it.longest_ms),
            (("fairness", "fairness"), Aggregate::Median, |it| it.fairness),
        ],
    ),
    (
        "cost",
        "Cost per sale: attempts and CPU time. Locklab's CPU time includes the clients. A server's \
         CPU time is shown only if the server is embedded and used at least 50 ms in total",
        &[
            (("attempts", "attempts per sale"), Aggregate::Median, |it| it.tries_per_sale),
            (("locklab-cpu-us", "Locklab µs"), Aggregate::Median, |it| it.cpu_us),
            (("servers-cpu-us", "servers µs"), Aggregate::MeanCpuTime, |it| it.servers_cpu_us),
        ],
    ),
    (
        "totals",
        "Ledger totals over all runs",
        &[
            (("sold", "sold"), Aggregate::Total, |it| it.sold as f64),
            (("oversold", "oversold"), Aggregate::Total, |it| it.oversold as f64),
            (("lost-updates", "lost updates"), Aggregate::Total, |it| it.lost_updates as f64),
            (("ttl-violations", "TTL violations"), Aggregate::Total, |it| it.ttl_violated as f64),
            (("errors", "errors"), Aggregate::Total, |it| it.undecided as f64),
        ],
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::{
        axis::Axis,
        ranking::tests::{found, point, series},
    };
    use locklab_shop::{bottleneck::Cause, reason::Reason};

    fn looping((name, sold): (&'static str, &[f64])) -> Series {
        series(name, vec![point(None, sold, &[1.0])])
    }

    fn answer(all: &[Series]) -> Option<String> {
        super::answer(&Ranking::new(Axis::Concurrency, all))
    }

    fn winner_text(sold: &[(&'static str, &[f64])]) -> String {
        answer(&Vec::from_iter(sold.iter().copied().map(looping))).unwrap().replace('`', "")
    }

    #[test]
    fn rival_at_a_limit_of_the_setup_has_not_lost() {
        let mut all = [looping(("safe", &[600.0, 610.0])), looping(("fenced", &[190.0, 200.0]))];
        all[1].points[0].findings = found(Cause::Pool);
        let expected = "No clear winner: `safe` sold 605 units/s (600 to 610). `fenced` was \
            limited by a connection pool. Fix pool.";
        assert_eq!(answer(&all).unwrap(), expected);
    }

    #[test]
    fn a_strategy_whose_purchases_fail_neither_wins_nor_ties() {
        let mut all = [looping(("safe", &[600.0, 610.0])), looping(("fenced", &[590.0, 602.0]))];
        let fail = |series: &mut Series| {
            series.points[0].turned_away = 0.4;
            series.points[0].failures[Reason::LockBusy] = 400.0;
        };
        fail(&mut all[0]);
        assert!(answer(&all).unwrap().starts_with("Winner: `fenced` "));
        fail(&mut all[1]);
        let expected = "No winner: `safe` sold 605 units/s (600 to 610), but 40% of its purchases \
            failed (400 lock busy).";
        assert_eq!(answer(&all).unwrap(), expected);
    }

    #[test]
    fn winner_must_lead_in_every_run() {
        let slow = ("safe", &[200.0, 232.0][..]);
        let quick = ("atomic", &[1e3, 3e3, 1.5e3][..]);
        let clear = "Winner: atomic sold 1500 units/s (1000 to 3000), with no oversell.";
        assert_eq!(winner_text(&[slow, quick]), clear);
        let near = ("queue", &[900.0, 1_000.0][..]);
        let range = "atomic sold 1500 units/s (1000 to 3000)";
        let unclear = format!("No clear winner: {range}. That range overlaps with 1 other result.");
        assert_eq!(winner_text(&[near, quick, slow]), unclear);
        assert!(
            winner_text(&[slow, ("atomic", &[3e3])]).starts_with("No clear winner, because some")
        );
        assert!(winner_text(&[("safe", &[84.0])]).starts_with("Winner: safe sold 84 units/s, "));
        assert!(answer(&[]).is_none());
        let idle = ("redlock", &[0.0, 0.0][..]);
        assert!(winner_text(&[idle]).starts_with("No winner: no sale completed within --duration"));
        assert!(
            winner_text(&[idle, ("atomic", &[0.0])]).starts_with("No winner:"),
            "not for few runs"
        );
        assert!(winner_text(&[idle, slow]).starts_with("Winner: safe sold 216"));
    }
}
