//! Where the time of a comparison went: its parts as a table and as stacked bars, and the
//! failures and findings of each strategy.

use strum::VariantArray;

use super::{
    axis::Axis,
    ranking::{Ranking, Series},
    sweep_point::Point,
    time_parts::{Sum, TimeParts},
    wording::{format_number, percent},
};
use locklab_report::{
    Part, Picture, Table,
    picture::{Stack, Stacks},
};
use locklab_shop::time;

/// A longer table would push the results off a terminal, so only pages and JSON have it.
const TIME_ROWS_MAX: usize = 20;
const BOTTLENECK_ROWS_MAX: usize = 6;

/// Some purchases of a point: their name in the table, the title of their chart, and their time.
type Selection = (&'static str, &'static str, fn(&TimeParts) -> &Sum);

const SELECTIONS: [Selection; 2] = [
    ("all", "Where the time went: all purchases", |it| &it.all),
    ("slowest 1%", "Where the time went: the slowest 1%", |it| &it.slowest),
];

/// Without a sweep, the charts and the bottlenecks cover only each strategy's best retry policy.
pub fn add(part: &mut Part, axis: Axis, is_sweep: bool, all: &[Series], ranking: &Ranking<'_>) {
    let shown = if is_sweep { Vec::from_iter(all) } else { ranking.best() };
    // Without a sweep, all rows have the same value.
    let keys = if is_sweep { 3 } else { 2 };
    part.tables.splice(..0, failures(axis, keys, &shown));
    part.tables.push(time_table(axis, keys, all));
    part.tables.extend(bottlenecks(axis, keys, &shown));
    let name = |series: &Series, point: &Point| match is_sweep && !axis.is_setting() {
        true => format!("{} at {}", series.label(), axis.words(&point.load)),
        false => series.label() + &series.warning.map(|it| format!(" ({it})")).unwrap_or_default(),
    };
    for (_, title, select) in SELECTIONS {
        let stacks = points(shown.iter().copied()).map(|(series, point)| Stack {
            name: name(series, point),
            values: select(&point.time).means_ms(point.load.threads.is_some()),
        });
        part.pictures.push(Picture::Stacks(Stacks {
            title: title.to_owned(),
            unit: "ms",
            parts: parts(all).map(|(name, _)| name).collect(),
            colours: parts(all).map(|(_, colour)| colour).collect(),
            stacks: stacks.collect(),
        }));
    }
}

/// The name and the colour of each part of a purchase's time.
fn parts(all: &[Series]) -> impl Iterator<Item = (&'static str, &'static str)> {
    let has_threads = points(all.iter()).any(|(_, it)| it.load.threads.is_some());
    let parts = time::Part::VARIANTS.iter().map(|it| (it.name(), it.colour()));
    parts.chain(has_threads.then_some(("thread", "#b5a48b")))
}

fn points<'a>(
    all: impl Iterator<Item = &'a Series>,
) -> impl Iterator<Item = (&'a Series, &'a Point)> {
    all.flat_map(|series| series.points.iter().map(move |point| (series, point)))
}

fn time_table(axis: Axis, keys: usize, all: &[Series]) -> Table {
    let rows = points(all.iter()).flat_map(|(series, point)| {
        SELECTIONS.map(|(name, _, select)| {
            let means_ms = select(&point.time).means_ms(point.load.threads.is_some());
            let figure = |ms: f64| if ms == 0.0 { "0".to_owned() } else { format_number(ms) };
            let cells = series.keys(axis, point).into_iter().take(keys).chain([name.to_owned()]);
            cells.chain(means_ms.into_iter().map(figure)).collect()
        })
    });
    let rows = Vec::from_iter(rows);
    // `retry` is a part here.
    let [strategy, _, value] = Series::key_columns(axis);
    let columns = [strategy, ("policy", "policy"), value].into_iter().take(keys);
    let columns = columns.chain([("purchases", "purchases")]);
    let parts = parts(all).map(|(name, _)| (name, name));
    let title = "Where the time went, in ms per purchase. The parts add up to the mean latency \
        (docs/bottlenecks.md)";
    Table {
        is_detail: rows.len() > TIME_ROWS_MAX,
        hides_zeros: true,
        keeps_cells_whole: true,
        ..Table::new("time", title, &Vec::from_iter(columns.chain(parts)), rows).with_keys(keys + 1)
    }
}

/// The points at which any purchase failed. It is the first table, because latency hides failures.
fn failures(axis: Axis, keys: usize, shown: &[&Series]) -> Option<Table> {
    let failed = points(shown.iter().copied()).filter(|(_, point)| point.turned_away > 0.0);
    let rows = Vec::from_iter(failed.map(|(series, point)| {
        [&series.keys(axis, point)[..keys], &[percent(point.turned_away), point.reasons()]].concat()
    }));
    let columns = [("turned-away", "failed"), ("reasons", "reasons")];
    let columns = [&Series::key_columns(axis)[..keys], &columns].concat();
    (!rows.is_empty()).then(|| Table::new("failures", "Failures", &columns, rows).with_keys(keys))
}

/// The findings of each series where it breaks, or else at its heaviest load.
fn bottlenecks(axis: Axis, keys: usize, shown: &[&Series]) -> Option<Table> {
    let row = |series: &&Series| {
        let point = series.breaking_point().or(series.highest())?;
        let (first, others) = point.findings.split_first().filter(|_| point.failure.is_none())?;
        let mut advice = format!("{} {}", first.evidence, first.advice);
        for other in others {
            advice += &format!(" It is also limited by {}. {}", other.cause.name(), other.advice);
        }
        Some([&series.keys(axis, point)[..keys], &[first.cause.name().to_owned(), advice]].concat())
    };
    let rows = Vec::from_iter(shown.iter().filter_map(row));
    let columns = [("cause", "cause"), ("advice", "evidence and advice")];
    let columns = [&Series::key_columns(axis)[..keys], &columns].concat();
    (!rows.is_empty()).then(|| Table {
        is_detail: rows.len() > BOTTLENECK_ROWS_MAX,
        ..Table::new("bottlenecks", "Bottlenecks", &columns, rows).with_keys(keys)
    })
}
