//! The answer of `--rate`: the highest load that each strategy copes with, and where it breaks.

use super::{
    axis::Axis,
    ranking::{Ranking, Series, Verdict},
    sweep_point::Point,
    wording::{UNKNOWN, listed},
};
use locklab_report::{Table, summary::short};

/// The most strategies that the answer has a sentence for. The table has all.
pub const SENTENCES_MAX: usize = 5;

fn sentence(axis: Axis, series: &Series) -> String {
    let name = series.name();
    let words = |point: &Point| axis.of_load().words(&point.load);
    let breaks = series.breaking_point().map(|point| match point.own_limit() {
        Some(limit) => Err((words(point), limit)),
        // The name already says how the audit failed.
        None if point.failure.is_some() => Ok(words(point)),
        None => Ok(format!("{}, where {}", words(point), point.shortfall().unwrap_or_default())),
    });
    let copes = series.highest();
    let copes =
        copes.map(|it| format!("{name} copes with {} at a p99 of {}", words(it), it.p99_words()));
    let limit = series.possible_limit().map(|it| format!(" It was {it}.")).unwrap_or_default();
    match (copes, breaks) {
        (Some(copes), Some(Err((load, limit)))) => format!("{copes}. At {load}, it was {limit}."),
        (Some(copes), Some(Ok(load))) => format!("{copes}, but not with {load}.{limit}"),
        (Some(copes), None) => format!("{copes}.{limit}"),
        (None, Some(Err((load, limit)))) => format!("{name} has no result at {load}: {limit}."),
        (None, Some(Ok(load))) => format!("{name} does not cope with {load}.{limit}"),
        (None, None) => String::new(),
    }
}

pub fn answer(axis: Axis, ranking: &Ranking<'_>) -> String {
    let verdict = (ranking.0.len() > 1).then(|| {
        match ranking.verdict().filter(|it| it.first.highest().is_some()) {
            None => "No winner.".to_owned(),
            Some(Verdict { first, tied }) if tied.is_empty() => {
                format!("Winner: {}.", first.name())
            }
            Some(Verdict { first, tied }) => {
                let names = [first].into_iter().chain(tied).map(Series::name);
                format!("No clear winner between {}.", listed(names))
            }
        }
    });
    let sentences = ranking.best().into_iter().take(SENTENCES_MAX).map(|it| sentence(axis, it));
    Vec::from_iter(verdict.into_iter().chain(sentences)).join(" ")
}

pub fn table(axis: Axis, ranking: &Ranking<'_>) -> Table {
    let keys = 2 + usize::from(axis.is_setting());
    let value = |point: Option<&Point>| {
        point.map_or_else(|| UNKNOWN.to_owned(), |it| axis.of_load().value(&it.load).to_string())
    };
    let row = |series: &Series| {
        let highest = series.highest();
        let breaking_point = series.breaking_point();
        // A failed audit is the series' warning.
        let cause = breaking_point.filter(|it| it.failure.is_none()).map(cause);
        let results = [
            value(highest),
            highest.map_or_else(|| UNKNOWN.to_owned(), p99_with_range),
            value(breaking_point.filter(|it| it.own_limit().is_none())),
            Vec::from_iter(series.warning.map(str::to_owned).into_iter().chain(cause)).join(", "),
        ];
        [&series.keys(axis, &series.points[0])[..keys], &results].concat()
    };
    let key_columns = [("strategy", "strategy"), ("retry", "retry"), ("setting", axis.heading())];
    let columns = [
        ("value", "copes with"),
        ("p99-ms", "p99 ms"),
        ("breaks-at", "breaks at"),
        ("cause", "cause"),
    ];
    let target = ranking.0.first().and_then(|it| it.points[0].p99_target_ms);
    let target = target.map(|ms| format!(", its p99 is at most {ms} ms,")).unwrap_or_default();
    let title = format!(
        "Capacity ({}). A strategy copes if 99% of its clients buy{target} and no backlog grows",
        axis.of_load().label()
    );
    let rows = ranking.0.iter().copied().map(row).collect();
    Table::new("capacity", title, &[&key_columns[..keys], &columns].concat(), rows).with_keys(keys)
}

fn p99_with_range(Point { p99_ms, run_p99s_ms: runs, .. }: &Point) -> String {
    match runs.count {
        1 => short(*p99_ms),
        _ => format!("{} ({} to {})", short(*p99_ms), short(runs.min), short(runs.max)),
    }
}

/// Why a strategy does not cope: the bottleneck, or else only what was seen.
fn cause(point: &Point) -> String {
    match point.cause() {
        Some(cause) => cause.name(),
        None if point.time.all.lacks_threads() => "too few threads",
        None if point.turns_clients_away() => "clients turned away",
        None if point.has_backlog || point.is_overloaded() => "growing backlog",
        None => "p99 above the target",
    }
    .to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::ranking::tests::{self as example, found};
    use locklab_shop::bottleneck::Cause;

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
            series("safe", 100.0, &[1.0, 3.0]),
            series("fenced", 0.0, &[1.0]),
            series("etcd", 200.0, &[80.0, 90.0]),
            series("atomic", 200.0, &[30.0, 50.0]),
        ];
        let expected = "Winner: `atomic`. `atomic` copes with 200/s at a p99 of 40 ms. `etcd` copes with 200/s \
            at a p99 of 85 ms. `safe` copes with 100/s at a p99 of 2 ms, but not with 200/s, where its \
            backlog grew. `fenced` does not cope with 100/s, where its backlog grew.";
        assert_eq!(answer(&all), expected);
        let row = ["safe", "–", "100", "2 (1 to 3)", "200", "the lock"];
        assert_eq!(rows(&all)[2], row);
    }

    #[test]
    fn overlapping_ranges_single_runs_and_own_limits_are_a_tie() {
        let mut pooled = series("fenced", 100.0, &[1.0, 2.0]);
        pooled.points[1].findings = found(Cause::Pool);
        assert!(sentence(Axis::Rate, &pooled).ends_with("a connection pool. Fix pool."));
        for other in
            [series("fenced", 200.0, &[50.0, 90.0]), series("fenced", 200.0, &[90.0]), pooled]
        {
            let answer = answer(&[other, series("safe", 200.0, &[30.0, 50.0])]);
            assert!(
                answer.starts_with("No clear winner between `safe` and `fenced`. "),
                "{answer}"
            );
        }
    }

    #[test]
    fn speed_is_no_merit_without_sales_safety_or_own_leases() {
        let fast = || series("safe", 200.0, &[1.0, 2.0]);
        let mut refusing = fast();
        refusing.points.iter_mut().for_each(|it| it.turned_away = 0.011);
        let oversold = Series { warning: Some("oversold"), ..fast() };
        for loser in [refusing, oversold, Series { is_ranked: false, ..fast() }] {
            let answer =
                answer(&[loser, series("fenced", 100.0, &[8.0, 9.0]), series("etcd", 0.0, &[9.0])]);
            assert!(answer.starts_with("Winner: `fenced`. "), "{answer}");
        }
    }

    #[test]
    fn limit_of_the_setup_is_no_breaking_point() {
        for (cause, expected) in [
            (Some(Cause::Generator), ["–", "the load generator"]),
            (Some(Cause::Cpu), ["–", "Locklab's CPU"]),
            (Some(Cause::Pool), ["–", "a connection pool"]),
            (Some(Cause::BackendErrors), ["–", "backend errors"]),
            (Some(Cause::RetryDelay), ["200", "the retry delay"]),
            (Some(Cause::Conflicts), ["200", "version conflicts"]),
            (None, ["200", "growing backlog"]),
        ] {
            let mut limited = series("safe", 100.0, &[1.0]);
            limited.points[1].findings = cause.map(found).unwrap_or_default();
            assert_eq!(rows(&[limited])[0][4..], expected);
        }
    }

    #[test]
    fn pool_of_the_users_size_is_a_breaking_point_and_can_lose() {
        let mut pooled = series("fenced", 100.0, &[1.0, 2.0]);
        pooled.points[1].findings = found(Cause::Pool);
        pooled.points[1].is_users_pool = true;
        let all = [pooled, series("safe", 200.0, &[30.0, 50.0])];
        assert_eq!(rows(&all)[1][4..], ["200", "a connection pool"]);
        assert!(answer(&all).starts_with("Winner: `safe`. "), "{}", answer(&all));
    }

    #[test]
    fn a_p99_above_the_target_does_not_cope() {
        let mut slow = series("safe", 200.0, &[300.0]);
        slow.points.iter_mut().for_each(|it| it.p99_target_ms = Some(300.0));
        slow.points[1].p99_ms = 301.0;
        let expected = "`safe` copes with 100/s at a p99 of 300 ms, but not with 200/s, where its \
            p99 is 301 ms, above 300 ms.";
        assert_eq!(answer(&[slow]), expected);
    }

    #[test]
    fn utilisation_bounds_what_a_short_run_shows() {
        let mut lucky = series("safe", 200.0, &[9.0]);
        lucky.points[0].utilisation = 0.85;
        lucky.points[1].utilisation = 1.01;
        let expected = "`safe` copes with 100/s at a p99 of at least 9 ms, but not with 200/s, \
            where the load is 101% of the physical limit.";
        assert_eq!(answer(&[lucky]), expected);
    }
}
