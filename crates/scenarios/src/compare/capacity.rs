//! The answer of `--rate`: the highest load that each strategy copes with, and where it breaks.

use super::{
    bottleneck::Bottleneck,
    ranking::{Ranking, Series, Verdict},
    report::{UNKNOWN, listed},
    sweep::Axis,
    sweep_point::Point,
};
use locklab_report::{Table, summary::short};

/// The most strategies that the answer has a sentence for. The table has all.
const SENTENCES_MAX: usize = 5;

fn name(series: &Series) -> String {
    let retry = series.retry.filter(|_| series.has_siblings).map(|it| format!(" with retry={it}"));
    let warning = series.warning.map(|it| format!(" ({it})"));
    format!("`{}`{}{}", series.strategy, retry.unwrap_or_default(), warning.unwrap_or_default())
}

fn sentence(axis: Axis, series: &Series) -> String {
    let name = name(series);
    let breaks = series.breaking_point().map(|point| (axis.words(&point.load), point.own_limit()));
    let copes = series.highest().map(|point| {
        let bound = if point.is_p99_a_lower_bound() { "at least " } else { "" };
        let load = axis.words(&point.load);
        format!("{name} copes with {load} at a p99 of {bound}{} ms", short(point.p99_ms))
    });
    let limit = series.possible_limit().map(|it| format!(" It was {it}.")).unwrap_or_default();
    match (copes, breaks) {
        (Some(copes), Some((load, Some(limit)))) => format!("{copes}. At {load}, it was {limit}."),
        (Some(copes), Some((load, None))) => format!("{copes}, but not with {load}.{limit}"),
        (Some(copes), None) => format!("{copes}.{limit}"),
        (None, Some((load, Some(limit)))) => format!("{name} has no result at {load}: {limit}."),
        (None, Some((load, None))) => format!("{name} does not cope with {load}.{limit}"),
        (None, None) => String::new(),
    }
}

pub fn answer(axis: Axis, ranking: &Ranking<'_>) -> String {
    let verdict = ranking.verdict().filter(|it| it.has_rivals);
    let verdict = verdict.map(|Verdict { first, tied, .. }| match first.highest() {
        None => "No winner.".to_owned(),
        Some(_) if tied.is_empty() => format!("Winner: {}.", name(first)),
        Some(_) => {
            let names = [first].into_iter().chain(tied).map(name);
            format!("No clear winner between {}.", listed(names))
        }
    });
    let sentences = ranking.best().into_iter().take(SENTENCES_MAX).map(|it| sentence(axis, it));
    Vec::from_iter(verdict.into_iter().chain(sentences)).join(" ")
}

pub fn table(axis: Axis, ranking: &Ranking<'_>) -> Table {
    let value = |point: Option<&Point>| {
        point.map_or_else(|| UNKNOWN.to_owned(), |it| axis.value(&it.load).to_string())
    };
    let row = |series: &Series| {
        let highest = series.highest();
        let breaking_point = series.breaking_point();
        vec![
            series.strategy.to_owned(),
            series.retry.unwrap_or(UNKNOWN).to_owned(),
            value(highest),
            highest.map_or_else(|| UNKNOWN.to_owned(), p99_with_range),
            value(breaking_point.filter(|it| it.own_limit().is_none())),
            Vec::from_iter(
                series.warning.map(str::to_owned).into_iter().chain(breaking_point.map(cause)),
            )
            .join(", "),
        ]
    };
    let columns = [
        ("strategy", "strategy"),
        ("retry", "retry"),
        ("value", "copes with"),
        ("p99-ms", "p99 ms"),
        ("breaks-at", "breaks at"),
        ("cause", "cause"),
    ];
    let title = format!(
        "Capacity ({}). A strategy copes if 99% of its clients buy and no backlog grows",
        axis.label()
    );
    Table::new("capacity", title, &columns, ranking.0.iter().copied().map(row).collect())
        .with_keys(2)
}

fn p99_with_range(Point { p99_ms, run_p99s_ms: runs, .. }: &Point) -> String {
    match runs.count {
        1 => short(*p99_ms),
        _ => format!("{} ({} to {})", short(*p99_ms), short(runs.min), short(runs.max)),
    }
}

/// Why a strategy does not cope: the bottleneck, or else only what was seen.
fn cause(point: &Point) -> String {
    match point.bottleneck {
        Some(bottleneck) => bottleneck.name(),
        None if point.is_overloaded() && !point.contention.is_nan() => Bottleneck::Lock.name(),
        None if point.turns_clients_away() => "clients turned away",
        None => "growing backlog",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::ranking::tests as example;

    /// A strategy with this range of p99 at 100/s and at 200/s, and a backlog above `capacity`.
    fn series(strategy: &'static str, capacity: f64, p99_ms: &[f64]) -> Series {
        let point = |rate| Point {
            has_backlog: rate > capacity,
            ..example::point(Some(rate), &vec![rate; p99_ms.len()], p99_ms)
        };
        example::series(strategy, vec![point(100.0), point(200.0)])
    }

    fn answer(all: &[Series]) -> String {
        super::answer(Axis::Rate, &Ranking::new(Axis::Rate, all))
    }

    fn rows(all: &[Series]) -> Vec<Vec<String>> {
        table(Axis::Rate, &Ranking::new(Axis::Rate, all)).rows
    }

    #[test]
    fn highest_rate_wins_and_then_the_lowest_p99() {
        let all = [
            series("a", 100.0, &[1.0, 3.0]),
            series("b", 0.0, &[1.0]),
            series("c", 200.0, &[80.0, 90.0]),
            series("d", 200.0, &[30.0, 50.0]),
        ];
        let expected = "Winner: `d`. `d` copes with 200/s at a p99 of 40 ms. `c` copes with 200/s \
            at a p99 of 85 ms. `a` copes with 100/s at a p99 of 2 ms, but not with 200/s. `b` does \
            not cope with 100/s.";
        assert_eq!(answer(&all), expected);
        let row = ["a", "–", "100", "2 (1 to 3)", "200", "the lock"];
        assert_eq!(rows(&all)[2], row);
    }

    #[test]
    fn overlapping_ranges_single_runs_and_own_limits_are_a_tie() {
        let mut pooled = series("b", 100.0, &[1.0, 2.0]);
        pooled.points[1].bottleneck = Some(Bottleneck::Pool("--pool"));
        assert!(sentence(Axis::Rate, &pooled).ends_with("a connection pool. Raise --pool."));
        for other in [series("b", 200.0, &[50.0, 90.0]), series("b", 200.0, &[90.0]), pooled] {
            let answer = answer(&[other, series("a", 200.0, &[30.0, 50.0])]);
            assert!(answer.starts_with("No clear winner between `a` and `b`. "), "{answer}");
        }
    }

    #[test]
    fn speed_is_no_merit_without_sales_safety_or_own_leases() {
        let fast = || series("a", 200.0, &[1.0, 2.0]);
        let mut refusing = fast();
        refusing.points.iter_mut().for_each(|it| it.turned_away = 0.011);
        let oversold = Series { warning: Some("oversold"), ..fast() };
        for loser in [refusing, oversold, Series { is_ranked: false, ..fast() }] {
            let answer =
                answer(&[loser, series("b", 100.0, &[8.0, 9.0]), series("c", 0.0, &[9.0])]);
            assert!(answer.starts_with("Winner: `b`. "), "{answer}");
        }
    }

    #[test]
    fn limit_of_the_setup_is_no_breaking_point() {
        for (bottleneck, expected) in [
            (Some(Bottleneck::Generator), ["–", "the load generator"]),
            (Some(Bottleneck::Cpu), ["–", "this machine's CPU"]),
            (Some(Bottleneck::Pool("--pool")), ["–", "a connection pool"]),
            (Some(Bottleneck::MaxInFlight), ["–", "the limit on pending purchases"]),
            (Some(Bottleneck::Errors), ["–", "backend errors"]),
            (Some(Bottleneck::RetryDelay), ["200", "the retry delay"]),
            (Some(Bottleneck::Conflicts), ["200", "write conflicts"]),
            (None, ["200", "growing backlog"]),
        ] {
            let mut limited = series("a", 100.0, &[1.0]);
            limited.points[1].bottleneck = bottleneck;
            assert_eq!(rows(&[limited])[0][4..], expected);
        }
    }

    #[test]
    fn pool_of_the_users_size_is_a_breaking_point_and_can_lose() {
        let mut pooled = series("b", 100.0, &[1.0, 2.0]);
        pooled.points[1].bottleneck = Some(Bottleneck::Pool("--pool"));
        pooled.points[1].is_users_pool = true;
        let all = [pooled, series("a", 200.0, &[30.0, 50.0])];
        assert_eq!(rows(&all)[1][4..], ["200", "a connection pool"]);
        assert!(answer(&all).starts_with("Winner: `a`. "), "{}", answer(&all));
    }

    #[test]
    fn utilisation_bounds_what_a_short_run_shows() {
        let mut lucky = series("a", 200.0, &[9.0]);
        lucky.points[0].utilisation = 0.85;
        lucky.points[1].utilisation = 1.01;
        let expected = "`a` copes with 100/s at a p99 of at least 9 ms, but not with 200/s.";
        assert_eq!(answer(&[lucky]), expected);
    }
}
