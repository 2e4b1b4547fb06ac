//! The report of a sweep: its answer, a row for each strategy, policy and value, and two charts.

use super::{
    axis::Axis,
    benchmark_run::Sample,
    capacity,
    cell::Cell,
    holds_report,
    ranking::{Ranking, Series},
    report, review,
    sale_report::Sale,
    sweep::Sweep,
    sweep_point::{PURCHASES_MIN, Point},
    time_report,
    wording::{format_number, percent},
};
use crate::harness::load::Load;
use locklab_cli::{CompareArgs, each_once};
use locklab_lab_report::chart;
use locklab_report::{
    Part, Picture, Table, counted,
    picture::{Curves, Group},
    summary::Summary,
};
use locklab_shop::bottleneck::Cause;

/// The answer, and the part that supports it.
pub fn of(
    args: &CompareArgs,
    sweep: &Sweep,
    cells: &[Cell],
    samples: &[Sample],
    all: &[Series],
) -> (Option<String>, Part) {
    let Sweep { axis, loads, .. } = sweep;
    let ranking = Ranking::new(*axis, all);
    let strategies = each_once(&Vec::from_iter(all.iter().map(|it| it.lock))).len();
    let mut part = Part::new(
        "comparison",
        format!(
            "Comparison of {}: {}{}",
            counted(strategies as u64, "strategy", "strategies"),
            Load::describe(loads),
            report::fifo_note(&each_once(&Vec::from_iter(cells.iter().map(|it| it.policy)))),
        ),
    );
    let heaviest = &loads[loads.len() - 1];
    if heaviest.stock.is_some() {
        let sale = Sale::new(all);
        part.tables.extend([sale.table(*axis), table(*axis, all)]);
        part.pictures.push(sale.chart());
        time_report::add(&mut part, *axis, true, all, &ranking);
        if sweep.holds.is_some() {
            holds_report::add(&mut part, sweep, samples, all);
        }
        let sentences = [sale.answer(*axis), holds_report::notes(sweep, cells, samples)];
        return (Some(sentences.concat().join(" ")), part);
    }
    part.tables.extend(heaviest.rate.map(|_| capacity::table(*axis, &ranking)));
    part.tables.push(table(*axis, all));
    let p99 = |it: &Point| (it.p99_ms, it.run_p99s_ms);
    part.pictures.push(chart("p99 latency, including work", "ms", *axis, all, p99));
    let throughput = |it: &Point| (it.throughput.median, it.throughput);
    part.pictures.push(chart("Throughput", "sold/s", *axis, all, throughput));
    time_report::add(&mut part, *axis, true, all, &ranking);
    if heaviest.rate.is_none() {
        let result = format!("This is the result with {}.", axis.words(heaviest));
        return (report::answer(&ranking).map(|it| format!("{it} {result}")), part);
    }
    holds_report::add(&mut part, sweep, samples, all);
    let mut sentences = vec![capacity::answer(*axis, &ranking)];
    let verdict = ranking.verdict().filter(|it| all.len() > 1 && it.first.highest().is_some());
    if let Some(verdict) = verdict {
        // The default of --lock begins with no choice of the user.
        let baseline = all.iter().find(|it| args.is_lock_typed && it.lock == args.lock[0]);
        sentences.extend(baseline.and_then(|it| review::gain(*axis, &verdict, it)));
        sentences.push(review::demands(verdict.first));
    }
    sentences.extend(holds_report::notes(sweep, cells, samples));
    (Some(sentences.join(" ")), part)
}

/// What qualifies the figures of a row.
fn note(series: &Series, point: &Point) -> String {
    if let Some(failure) = point.failure {
        return format!("the audit failed ({}), so its speed is no merit", failure.words());
    }
    if series.setting.is_some() && series.warning.is_some() {
        return "it can oversell with these settings, so its speed is no merit".to_owned();
    }
    point.own_limit().or_else(|| lower_bound_note(point)).unwrap_or_default()
}

/// Why the p99 is only a lower bound.
fn lower_bound_note(point: &Point) -> Option<String> {
    let utilisation = percent(point.utilisation);
    if point.is_overloaded() {
        // A wait for a connection can lengthen the holds, so they show no limit of the lock.
        let is_pool = point.cause() == Some(Cause::Pool);
        return (!is_pool).then(|| {
            format!("the load is {utilisation} of the physical limit, so p99 is a lower bound")
        });
    }
    point.is_p99_a_lower_bound().then(|| {
        format!(
            "at a utilisation of {utilisation}, the queue had not settled, so p99 is a lower \
             bound. A longer --duration helps"
        )
    })
}

fn table(axis: Axis, all: &[Series]) -> Table {
    let points = || all.iter().flat_map(|series| series.points.iter().map(move |it| (series, it)));
    let columns = [
        ("throughput", "sold/s"),
        ("turned-away", "failed"),
        ("contention", "contention"),
        ("p50-ms", "p50 ms"),
        ("p99-ms", "p99 ms"),
        ("max-ms", "max ms"),
        ("attempts", "attempts per sale"),
        ("note", "note"),
    ];
    let mut columns = [&Series::key_columns(axis)[..], &columns].concat();
    let has_hottest = points().any(|(_, it)| it.load.hottest().is_some());
    let after_p99 = columns.len() - 3;
    columns
        .splice(after_p99..after_p99, has_hottest.then_some(("hottest-p99-ms", "hottest p99 ms")));
    let row = |(series, point): (&Series, &Point)| {
        let figures = [
            format_number(point.throughput.median),
            percent(point.turned_away),
            percent(point.contention),
            format_number(point.p50_ms),
            format_number(point.p99_ms),
            format_number(point.max_ms),
            format_number(point.attempts),
            note(series, point),
        ];
        let mut cells = [&series.keys(axis, point)[..], &figures].concat();
        cells
            .splice(after_p99..after_p99, has_hottest.then(|| format_number(point.hottest_p99_ms)));
        cells
    };
    let few = match points().any(|(_, it)| it.purchases < PURCHASES_MIN) {
        true => {
            ". Some rows have under 100 purchases, so their p99 is the maximum. Raise --duration"
        }
        false => "",
    };
    let noted = match points().any(|(_, it)| it.own_limit().is_some()) {
        true => {
            ". A row that met a limit of this setup says nothing about the strategy (docs/capacity.md#limits)"
        }
        false => "",
    };
    let title = format!(
        "Results at each value. Latency includes the work, and the clients that failed to buy{noted}{few}"
    );
    Table::new("sweep", title, &columns, points().map(row).collect()).with_keys(3)
}

/// `figure` gives the value of a point, and its range over the runs.
fn chart(
    title: &str,
    unit: &'static str,
    axis: Axis,
    all: &[Series],
    figure: fn(&Point) -> (f64, Summary),
) -> Picture {
    if axis.is_setting() {
        let bar = |series: &Series| {
            let (value, Summary { min, max, count, .. }) = figure(&series.points[0]);
            let samples = if count > 1 { vec![min, value, max] } else { vec![value] };
            Group { is_unsafe: series.warning.is_some(), ..Group::new(&series.label(), samples) }
        };
        let ranking = Ranking::new(axis, all);
        return Picture::bars(title, unit, ranking.0.into_iter().map(bar).collect());
    }
    let curve = |series: &Series| {
        let points = series.points.iter().flat_map(|point| {
            let (value, Summary { min, max, .. }) = figure(point);
            [min, value, max].map(|it| (axis.value(&point.load), it))
        });
        chart::curve(&series.label(), points.collect())
    };
    let lines = all.iter().map(curve).collect();
    Picture::Lines(Curves {
        title: title.to_owned(),
        x: axis.label(),
        in_ratios: true,
        y: unit,
        lines,
    })
}
