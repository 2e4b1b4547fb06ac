//! The answer of `--rate`: the highest load that each strategy copes with, and where it breaks.

use std::cmp::Ordering;

use super::{report::UNKNOWN, sweep::Axis, sweep_point::Point};
use locklab_report::{Table, summary::short};

/// The most strategies that the answer has a sentence for. The table has all.
const SENTENCES_MAX: usize = 5;

/// The points of one strategy with one retry policy.
pub struct Series {
    pub strategy: &'static str,
    /// The retry policy, unless it has no effect and no other was measured.
    pub retry: Option<&'static str>,
    /// Whether the strategy has further series.
    pub has_siblings: bool,
    pub is_ranked: bool,
    /// Why the strategy cannot win, such as an oversell.
    pub warning: Option<&'static str>,
    /// In ascending order of their values.
    pub points: Vec<Point>,
}

impl Series {
    /// The heaviest load that it copes with.
    fn highest(&self) -> Option<&Point> {
        self.points.iter().rfind(|it| it.copes())
    }

    /// The next heavier load.
    fn breaking_point(&self) -> Option<&Point> {
        self.points.rsplit(Point::copes).next()?.first()
    }

    fn name(&self) -> String {
        let retry = self.retry.filter(|_| self.has_siblings).map(|it| format!(" with retry={it}"));
        let warning = self.warning.map(|it| format!(" ({it})"));
        format!("`{}`{}{}", self.strategy, retry.unwrap_or_default(), warning.unwrap_or_default())
    }

    fn sentence(&self, axis: Axis) -> String {
        let name = self.name();
        let breaks =
            self.breaking_point().map(|point| (axis.words(&point.load), point.own_limit()));
        let Some(point) = self.highest() else {
            return match breaks.unwrap_or_default() {
                (load, Some(limit)) => format!("{name} has no result at {load}: {limit}."),
                (load, None) => format!("{name} does not cope with {load}."),
            };
        };
        let load = axis.words(&point.load);
        let copes = format!("{name} copes with {load} at a p99 of {} ms", short(point.p99_ms));
        match breaks {
            Some((load, Some(limit))) => format!("{copes}. At {load}, it was {limit}."),
            Some((load, None)) => format!("{copes}, but not with {load}."),
            None => format!("{copes}."),
        }
    }
}

/// Sorts the best first: the safe ones, then by the heaviest load, then by its p99.
fn ranking(axis: Axis, all: &[Series]) -> Vec<&Series> {
    let key = |it: &Series| {
        let point = it.highest();
        let load = point.map_or(f64::INFINITY, |it| -axis.value(&it.load));
        (!it.is_ranked, it.warning.is_some(), load, point.map(|it| it.p99_ms))
    };
    let mut ranking: Vec<&Series> = all.iter().collect();
    ranking.sort_by(|one, other| key(one).partial_cmp(&key(other)).unwrap_or(Ordering::Equal));
    ranking
}

pub fn answer(axis: Axis, all: &[Series]) -> String {
    let mut best: Vec<&Series> = Vec::new();
    for series in ranking(axis, all).into_iter().filter(|it| it.is_ranked) {
        if best.iter().all(|it| it.strategy != series.strategy) {
            best.push(series);
        }
    }
    let sentences = best.iter().take(SENTENCES_MAX).map(|it| it.sentence(axis));
    Vec::from_iter(verdict(&best).into_iter().chain(sentences)).join(" ")
}

/// Names the winner among these ranked strategies, unless there is nothing to choose from.
fn verdict(ranking: &[&Series]) -> Option<String> {
    let safe: Vec<&Series> = ranking.iter().copied().filter(|it| it.warning.is_none()).collect();
    let [first, others @ ..] = &safe[..] else { return None };
    if others.is_empty() {
        return None;
    }
    let Some(best) = first.highest() else { return Some("No winner.".to_owned()) };
    // One run has no range, and a limit of Locklab's own hides what a strategy can do.
    let is_tied = |other: &&&Series| match other.highest().filter(|it| it.load == best.load) {
        Some(point)
            if point.run_p99s_ms.count == 1 || point.run_p99s_ms.least <= best.run_p99s_ms.most =>
        {
            true
        }
        Some(point) => point.own_limit().is_some(),
        None => other.breaking_point().is_some_and(|it| it.own_limit().is_some()),
    };
    let tied: Vec<String> = others.iter().filter(is_tied).map(|it| it.name()).collect();
    Some(match tied.split_last() {
        None => format!("Winner: {}.", first.name()),
        Some((last, rest)) => {
            let names = [&[first.name()], rest].concat().join(", ");
            format!("No clear winner between {names} and {last}.")
        }
    })
}

pub fn table(axis: Axis, all: &[Series]) -> Table {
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
    let columns = ["strategy", "retry", "copes with", "p99 ms", "breaks at", "cause"];
    let title = format!(
        "Capacity ({}). A strategy copes if 99% of its clients buy and no backlog grows",
        axis.label()
    );
    Table::new(title, &columns, ranking(axis, all).into_iter().map(row).collect())
}

fn p99_with_range(Point { p99_ms, run_p99s_ms: runs, .. }: &Point) -> String {
    match runs.count {
        1 => short(*p99_ms),
        _ => format!("{} ({} to {})", short(*p99_ms), short(runs.least), short(runs.most)),
    }
}

/// Why a strategy does not cope: the bottleneck, or else only what was seen.
fn cause(point: &Point) -> String {
    match point.bottleneck {
        Some(bottleneck) => bottleneck.name(),
        None if point.turns_clients_away() => "clients turned away",
        None => "growing backlog",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::{bottleneck::Bottleneck, load::Load};
    use locklab_report::summary::Summary;

    /// A strategy with this range of p99 at 100/s and at 200/s, and a backlog above `capacity`.
    fn series(strategy: &'static str, capacity: f64, p99_ms: &[f64]) -> Series {
        let p99_ms = Summary::of(p99_ms).unwrap();
        let point = |rate| Point {
            load: Load { rate: Some(rate), ..Load::EXAMPLE },
            purchases: 1_000,
            throughput: p99_ms,
            turned_away: 0.01,
            contention: 0.9,
            p50_ms: 1.0,
            p99_ms: p99_ms.median,
            run_p99s_ms: p99_ms,
            has_backlog: rate > capacity,
            bottleneck: Some(Bottleneck::Lock),
        };
        let points = vec![point(100.0), point(200.0)];
        Series {
            strategy,
            retry: None,
            has_siblings: false,
            is_ranked: true,
            warning: None,
            points,
        }
    }

    fn answer(all: &[Series]) -> String {
        super::answer(Axis::Rate, all)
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
        assert_eq!(table(Axis::Rate, &all).rows[2], row);
    }

    #[test]
    fn overlapping_ranges_single_runs_and_own_limits_are_a_tie() {
        let mut pooled = series("b", 100.0, &[1.0, 2.0]);
        pooled.points[1].bottleneck = Some(Bottleneck::Pool("--pool"));
        assert!(pooled.sentence(Axis::Rate).ends_with("a connection pool. Raise --pool."));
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
            (Some(Bottleneck::Conflicts), ["200", "write conflicts"]),
            (None, ["200", "growing backlog"]),
        ] {
            let mut limited = series("a", 100.0, &[1.0]);
            limited.points[1].bottleneck = bottleneck;
            assert_eq!(table(Axis::Rate, &[limited]).rows[0][4..], expected);
        }
    }
}
