//! The report of a sweep: its answer, a row for each strategy, policy and value, and two charts.

use super::{
    benchmark_run::Sample,
    bottleneck::Bottleneck,
    capacity, checks,
    holds::Holds,
    load::{Cell, Load},
    ranking::{Ranking, Series},
    report::{self, UNKNOWN, format_number, listed, percent},
    sweep::{Axis, Sweep},
    sweep_point::Point,
};
use crate::choose_ttl::hold_times;
use locklab_cli::each_once;
use locklab_lab_report::chart;
use locklab_locks::duration;
use locklab_report::{Part, Picture, Table, counted, picture::Curves, summary::Summary};
use locklab_shop::strategy::StrategyId;

/// With fewer purchases, the p99 is the maximum.
const PURCHASES_MIN: usize = 100;

/// The answer, and the part that supports it.
pub fn of(
    sweep: &Sweep,
    cells: &[Cell],
    samples: &[Sample],
    all: &[Series],
) -> (Option<String>, Part) {
    let Sweep { axis, loads, holds } = sweep;
    let ranking = Ranking::new(*axis, all);
    let strategies = each_once(&Vec::from_iter(all.iter().map(|it| it.strategy))).len();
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
    let answer = if heaviest.rate.is_some() {
        part.tables.push(capacity::table(*axis, &ranking));
        let notes = holds.iter().flat_map(|it| holds_notes(it, cells, heaviest, samples));
        Some(notes.fold(capacity::answer(*axis, &ranking), |answer, note| answer + " " + &note))
    } else {
        let answer = report::answer(&ranking);
        answer.map(|it| format!("{it} This is the result with {}.", axis.words(heaviest)))
    };
    part.tables.push(table(*axis, all));
    part.tables.extend(holds.iter().map(|it| hold_times::input_table(&it.times)));
    let p99 = |it: &Point| (it.p99_ms, it.run_p99s_ms);
    part.pictures.push(chart("p99 latency, including work", "ms", *axis, all, p99));
    let throughput = |it: &Point| (it.throughput.median, it.throughput);
    part.pictures.push(chart("Throughput", "sold/s", *axis, all, throughput));
    (answer, part)
}

/// What the reader of an answer must know of the file of `--holds`.
fn holds_notes(holds: &Holds, cells: &[Cell], load: &Load, samples: &[Sample]) -> Vec<String> {
    let mut notes = Vec::new();
    let longest = holds.tail().longest;
    let expiring = cells.iter().filter(|it| checks::oversells_with(longest, **it, load));
    let mut unharmed = Vec::new();
    let ttl = duration::format(load.ttl);
    for lock in each_once(&Vec::from_iter(expiring.map(|it| it.lock))) {
        let name = format!("`{}`", lock.name());
        let own = Vec::from_iter(samples.iter().filter(|it| it.cell.lock == lock));
        match checks::expired_hold(&own).map(duration::format) {
            Some(hold) => notes.push(format!(
                "{name} oversold, because a hold of {hold} outlasted the TTL of {ttl}. Raise --ttl."
            )),
            None => unharmed.push(name),
        }
    }
    if !unharmed.is_empty() {
        notes.push(format!(
            "{} can oversell, because the longest hold, {}, exceeds the TTL of {ttl}. Raise --ttl.",
            listed(unharmed),
            duration::format(longest)
        ));
    }
    if cells.iter().any(|it| it.lock == StrategyId::Queue) {
        let note = "`queue` estimates an order's wait from that order's own work, so it turns slow \
            orders away first.";
        notes.push(note.to_owned());
    }
    notes
}

/// What qualifies the figures of a row.
fn note(point: &Point) -> String {
    if let Some(limit) = point.own_limit() {
        return format!("{limit} (docs/capacity.md#limits)");
    }
    let pool = point
        .full_pool
        .map(|flag| format!("the connection pool was full, so a larger {flag} may help"));
    Vec::from_iter(pool.into_iter().chain(lower_bound_note(point))).join("; ")
}

/// Why the p99 is only a lower bound.
fn lower_bound_note(point: &Point) -> Option<String> {
    let utilisation = percent(point.utilisation);
    if point.is_overloaded() {
        // A wait for a connection can lengthen the holds, so they show no limit of the lock.
        let is_pool = matches!(point.bottleneck, Some(Bottleneck::Pool(_)));
        return (!is_pool).then(|| {
            format!("the load is {utilisation} of the physical limit, so p99 is a lower bound")
        });
    }
    point.is_p99_a_lower_bound().then(|| {
        format!(
            "the utilisation is {utilisation}, so p99 is a lower bound. A longer --duration helps"
        )
    })
}

fn table(axis: Axis, all: &[Series]) -> Table {
    let points = || all.iter().flat_map(|series| series.points.iter().map(move |it| (series, it)));
    let columns = [
        ("strategy", "strategy"),
        ("retry", "retry"),
        ("value", axis.heading()),
        ("throughput", "sold/s"),
        ("turned-away", "failed"),
        ("contention", "contention"),
        ("p50-ms", "p50 ms"),
        ("p99-ms", "p99 ms"),
        ("note", "note"),
    ];
    let row = |(series, point): (&Series, &Point)| {
        vec![
            series.strategy.to_owned(),
            series.retry.unwrap_or(UNKNOWN).to_owned(),
            axis.value(&point.load).to_string(),
            format_number(point.throughput.median),
            percent(point.turned_away),
            percent(point.contention),
            format_number(point.p50_ms),
            format_number(point.p99_ms),
            note(point),
        ]
    };
    let few = match points().any(|(_, it)| it.purchases < PURCHASES_MIN) {
        true => {
            ". Some rows have under 100 purchases, so their p99 is the maximum. Raise --duration"
        }
        false => "",
    };
    let noted = match points().any(|(_, it)| it.own_limit().is_some()) {
        true => ". A row that met a limit of this setup says nothing about the strategy",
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
    let curve = |series: &Series| {
        let name = match series.retry.filter(|_| series.has_siblings) {
            Some(retry) => format!("{}, retry={retry}", series.strategy),
            None => series.strategy.to_owned(),
        };
        let points = series.points.iter().flat_map(|point| {
            let (value, Summary { min, max, .. }) = figure(point);
            [min, value, max].map(|it| (axis.value(&point.load), it))
        });
        chart::curve(&name, points.collect())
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
