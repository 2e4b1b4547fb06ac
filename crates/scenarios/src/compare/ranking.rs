//! Ranks strategies and retry policies, for clients that arrive at a rate or purchase in a loop.

use std::{cmp::Ordering, ptr};

use super::{
    benchmark_run::Sample,
    checks,
    load::{Cell, Load},
    sweep::Axis,
    sweep_point::Point,
};
use locklab_report::LockOutcome;

/// The points of one strategy with one retry policy.
pub struct Series {
    pub strategy: &'static str,
    /// The retry policy, unless it has no effect.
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
    /// A series for each of `cells` that was measured.
    pub fn all(
        cells: &[Cell],
        loads: &[Load],
        samples: &[Sample],
        sized_pools: &[&str],
    ) -> Vec<Self> {
        let series = |&cell: &Cell| {
            let has_siblings = cells.iter().any(|it| it.lock == cell.lock && *it != cell);
            let retry = cell.lock.definition().uses_retry_policy().then(|| cell.policy.name());
            let strategy = cell.lock.name();
            let point = |load: &Load| {
                let runs =
                    samples.iter().filter(|it| it.load == *load && it.is_of(strategy, retry));
                Point::of(&Vec::from_iter(runs), sized_pools)
            };
            Self {
                strategy,
                retry,
                has_siblings,
                is_ranked: cell.is_ranked(samples),
                warning: warning(cell, loads, samples),
                points: loads.iter().filter_map(point).collect(),
            }
        };
        cells.iter().map(series).filter(|it| !it.points.is_empty()).collect()
    }

    /// The point by which it is ranked: the heaviest load that it copes with, or simply the
    /// heaviest if clients loop.
    pub fn highest(&self) -> Option<&Point> {
        self.points.iter().rfind(|it| it.load.rate.is_none() || it.copes())
    }

    /// The next heavier load.
    pub fn breaking_point(&self) -> Option<&Point> {
        self.points.rsplit(|it| it.load.rate.is_none() || it.copes()).next()?.first()
    }

    /// A limit of the setup without which it might rank higher.
    pub fn possible_limit(&self) -> Option<String> {
        [self.breaking_point(), self.highest()]
            .into_iter()
            .flatten()
            .find_map(Point::possible_limit)
    }

    /// Whether its looping clients bought as much as those of `other`, in some of their runs.
    fn sells_like(&self, other: &Self) -> bool {
        self.highest().zip(other.highest()).is_some_and(|(own, other)| {
            own.load.rate.is_none()
                && own.load == other.load
                && own.throughput.max >= other.throughput.min
        })
    }
}

/// What went wrong in a strategy's runs, or else whether it can oversell.
fn warning(cell: Cell, loads: &[Load], samples: &[Sample]) -> Option<&'static str> {
    let own = samples.iter().filter(|it| it.cell.lock == cell.lock);
    let failure = own.filter_map(|it| it.outcome).max().filter(|outcome| !outcome.is_right());
    let expires = |load: &Load| {
        load.tail.is_some_and(|tail| checks::oversells_with(tail.longest, cell, load))
    };
    let is_unsafe = !cell.lock.definition().is_safe_on_many() || loads.iter().any(expires);
    failure.map(LockOutcome::words).or(is_unsafe.then_some("unsafe"))
}

/// All series, the best first.
pub struct Ranking<'a>(pub Vec<&'a Series>);

/// The best safe series, and whether its lead is significant.
pub struct Verdict<'a> {
    pub first: &'a Series,
    pub has_rivals: bool,
    /// The rivals that it has not clearly beaten.
    pub tied: Vec<&'a Series>,
}

impl<'a> Ranking<'a> {
    /// The safe ones come first. Then the heaviest load decides, the throughput of looping clients,
    /// and the p99. Of a strategy's policies with overlapping throughput, the lowest p99 is best,
    /// unless its clients only gave up sooner.
    pub fn new(axis: Axis, all: &'a [Series]) -> Self {
        let latency = |it: &Series| it.highest().map(|it| (it.turns_clients_away(), it.p99_ms));
        let key = |it: &Series| {
            let point = it.highest();
            let load = point.map_or(f64::INFINITY, |it| -axis.value(&it.load));
            let sold = point.filter(|it| it.load.rate.is_none()).map(|it| -it.throughput.median);
            (!it.is_ranked, it.warning.is_some(), load, sold, latency(it))
        };
        let mut sorted: Vec<&Series> = all.iter().collect();
        sorted.sort_by(|one, other| key(one).partial_cmp(&key(other)).unwrap_or(Ordering::Equal));
        let is_passed_over = |series: &&Series| {
            let own = || sorted.iter().filter(|it| it.strategy == series.strategy && it.is_ranked);
            let Some(top) = own().next() else { return false };
            let is_better = |it: &Series| !series.sells_like(top) || latency(it) < latency(series);
            own().any(|it| it.sells_like(top) && is_better(it))
        };
        let (passed_over, best): (Vec<_>, Vec<_>) =
            sorted.iter().copied().partition(is_passed_over);
        Self([best, passed_over].concat())
    }

    /// The best series of each strategy.
    pub fn best(&self) -> Vec<&'a Series> {
        first_of_each_strategy(self.0.iter().copied().filter(|it| it.is_ranked))
    }

    /// `None` if no strategy is safe. The rivals are the other strategies, or else the other
    /// policies of the only one.
    pub fn verdict(&self) -> Option<Verdict<'a>> {
        let safe = || self.0.iter().copied().filter(|it| it.is_ranked && it.warning.is_none());
        let first = safe().next()?;
        let is_alone = safe().all(|it| it.strategy == first.strategy);
        let is_rival =
            |it: &&Series| it.strategy != first.strategy || is_alone && !ptr::eq(*it, first);
        let tied = safe().filter(is_rival).filter(|it| is_tied(first, it));
        Some(Verdict {
            first,
            has_rivals: safe().any(|it| is_rival(&it)),
            tied: if is_alone { tied.collect() } else { first_of_each_strategy(tied) },
        })
    }
}

fn first_of_each_strategy<'a>(all: impl Iterator<Item = &'a Series>) -> Vec<&'a Series> {
    let mut firsts: Vec<&Series> = Vec::new();
    for series in all {
        if firsts.iter().all(|it| it.strategy != series.strategy) {
            firsts.push(series);
        }
    }
    firsts
}

/// A lead counts if the ranges over the runs are apart. One run has no range, and a limit of the
/// setup hides what a rival can do.
fn is_tied(first: &Series, rival: &Series) -> bool {
    let points = first.highest().zip(rival.highest()).filter(|(one, other)| one.load == other.load);
    let is_close = points.is_some_and(|(best, point)| {
        let is_as_fast = point.run_p99s_ms.min <= best.run_p99s_ms.max
            && point.turns_clients_away() == best.turns_clients_away();
        match best.load.rate {
            _ if best.throughput.count == 1 || point.throughput.count == 1 => true,
            Some(_) => is_as_fast,
            None => rival.sells_like(first) && (is_as_fast || rival.strategy != first.strategy),
        }
    });
    is_close || rival.possible_limit().is_some()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::compare::bottleneck::Bottleneck;
    use locklab_report::summary::Summary;

    /// A point whose runs had these throughputs and p99s.
    pub fn point(rate: Option<f64>, sold: &[f64], p99s_ms: &[f64]) -> Point {
        let run_p99s_ms = Summary::of(p99s_ms).unwrap();
        Point {
            load: Load { rate, ..Load::EXAMPLE },
            purchases: 1_000,
            throughput: Summary::of(sold).unwrap(),
            turned_away: 0.01,
            contention: 0.9,
            p50_ms: 1.0,
            p99_ms: run_p99s_ms.median,
            run_p99s_ms,
            has_backlog: false,
            utilisation: 0.5,
            bottleneck: Some(Bottleneck::Lock),
            full_pool: None,
            is_users_pool: false,
        }
    }

    pub fn series(strategy: &'static str, points: Vec<Point>) -> Series {
        Series {
            strategy,
            retry: None,
            has_siblings: false,
            is_ranked: true,
            warning: None,
            points,
        }
    }

    #[test]
    fn policies_with_overlapping_throughput_rank_by_p99_if_their_clients_buy() {
        let policy = |retry, sold: &[f64], p99_ms: f64, turned_away| Series {
            retry: Some(retry),
            ..series("a", vec![Point { turned_away, ..point(None, sold, &[p99_ms; 2]) }])
        };
        let all = [
            policy("none", &[50.0, 60.0], 1.0, 0.9),
            policy("jitter", &[49.0, 53.0], 900.0, 0.0),
            policy("notify", &[48.0, 51.0], 300.0, 0.0),
            policy("fixed", &[20.0, 30.0], 100.0, 0.0),
        ];
        let Verdict { first, tied, .. } = Ranking::new(Axis::Concurrency, &all).verdict().unwrap();
        assert_eq!((first.retry, tied.len()), (Some("notify"), 0));
    }
}
