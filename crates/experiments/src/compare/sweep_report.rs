//! The report of a sweep: its answer, a row for each strategy, policy and value, and two charts.

use super::{
    benchmark_run::Sample,
    capacity::{self, Series},
    load::{Cell, Load},
    report::{self, UNKNOWN, format_number},
    sweep::{Axis, Sweep},
    sweep_point::Point,
};
use locklab_cli::each_once;
use locklab_report::{
    Part, Picture, Table, counted,
    picture::{Curve, Curves},
    summary::Summary,
};

/// With fewer purchases, the p99 is the maximum.
const PURCHASES_MIN: usize = 100;

/// The answer, and the part that supports it.
pub fn of(sweep: &Sweep, cells: &[Cell], samples: &[Sample]) -> (Option<String>, Part) {
    let Sweep { axis, loads } = sweep;
    let all = cells.iter().map(|&cell| series(cell, loads, cells, samples));
    let all: Vec<Series> = all.filter(|it| !it.points.is_empty()).collect();
    let strategies = each_once(&Vec::from_iter(all.iter().map(|it| it.strategy))).len();
    let mut part = Part::new(format!(
        "Comparison of {}: {}{}",
        counted(strategies as u64, "strategy", "strategies"),
        Load::describe(loads),
        report::fifo_note(&each_once(&Vec::from_iter(cells.iter().map(|it| it.policy)))),
    ));
    let heaviest = &loads[loads.len() - 1];
    let answer = if heaviest.rate.is_some() {
        part.tables.push(capacity::table(*axis, &all));
        Some(capacity::answer(*axis, &all))
    } else {
        let answer = report::answer(samples, heaviest);
        answer.map(|it| format!("{it} This is the result with {}.", axis.words(heaviest)))
    };
    part.tables.push(table(*axis, &all));
    let p99 = |it: &Point| (it.p99_ms, it.run_p99s_ms);
    part.pictures.push(chart("p99 latency, including work", "ms", *axis, &all, p99));
    let throughput = |it: &Point| (it.throughput.median, it.throughput);
    part.pictures.push(chart("Throughput", "sold/s", *axis, &all, throughput));
    (answer, part)
}

fn series(cell: Cell, loads: &[Load], cells: &[Cell], samples: &[Sample]) -> Series {
    let point = |load: &Load| {
        Point::of(&Vec::from_iter(samples.iter().filter(|it| it.cell == cell && it.load == *load)))
    };
    let has_siblings = cells.iter().any(|it| it.lock == cell.lock && *it != cell);
    Series {
        strategy: cell.lock.row().name,
        retry: (has_siblings || cell.lock.row().heeds_retry()).then(|| cell.policy.name()),
        has_siblings,
        is_ranked: cell.is_ranked(samples),
        warning: report::warning(cell.lock, samples),
        points: loads.iter().filter_map(point).collect(),
    }
}

fn table(axis: Axis, all: &[Series]) -> Table {
    let points = || all.iter().flat_map(|series| series.points.iter().map(move |it| (series, it)));
    let columns = [
        "strategy",
        "retry",
        axis.heading(),
        "sold/s",
        "failed",
        "contention",
        "p50 ms",
        "p99 ms",
        "note",
    ];
    let row = |(series, point): (&Series, &Point)| {
        // A terminal shows this cell apart from its row, so it repeats the value.
        let limit = point
            .own_limit()
            .map(|it| format!("At {}, {it} (docs/capacity.md#limits)", axis.words(&point.load)));
        vec![
            series.strategy.to_owned(),
            series.retry.unwrap_or(UNKNOWN).to_owned(),
            axis.value(&point.load).to_string(),
            format_number(point.throughput.median),
            percent(point.turned_away),
            percent(point.contention),
            format_number(point.p50_ms),
            format_number(point.p99_ms),
            limit.unwrap_or_default(),
        ]
    };
    let few = match points().any(|(_, it)| it.purchases < PURCHASES_MIN) {
        true => {
            ". Some rows have under 100 purchases, so their p99 is the maximum. Raise --duration"
        }
        false => "",
    };
    let noted = match points().any(|(_, it)| it.own_limit().is_some()) {
        true => ". A row with a note shows a limit of this setup, not of the strategy",
        false => "",
    };
    let title = format!(
        "Results at each value. Latency includes the work, and the clients that failed to buy{noted}{few}"
    );
    Table::new(title, &columns, points().map(row).collect())
}

/// Formats a share. A small one gets a decimal, because 1% decides whether a strategy copes.
fn percent(share: f64) -> String {
    match share * 100.0 {
        it if it.is_nan() => UNKNOWN.to_owned(),
        it if it > 0.0 && it < 10.0 => format!("{:.1}%", it.max(0.1)),
        it => format!("{it:.0}%"),
    }
}

/// `figure` gives the value of a point, and its range over the runs.
fn chart(
    title: &str,
    unit: &'static str,
    axis: Axis,
    all: &[Series],
    figure: fn(&Point) -> (f64, Summary),
) -> Picture {
    let curve = |series: &Series| {
        let name = match series.retry.filter(|_| series.has_siblings) {
            Some(retry) => format!("{}, retry={retry}", series.strategy),
            None => series.strategy.to_owned(),
        };
        let points = series.points.iter().flat_map(|point| {
            let (value, Summary { least, most, .. }) = figure(point);
            [least, value, most].map(|it| (axis.value(&point.load), it))
        });
        Curve { name, points: points.collect() }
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
