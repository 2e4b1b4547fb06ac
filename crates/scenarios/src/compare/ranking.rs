//! Ranks strategies and retry policies, for clients that arrive at a rate or purchase in a loop.

use std::{cmp::Ordering, ptr, time::Duration};

use super::{
    axis::Axis, benchmark_run::Sample, cell::Cell, checks, sweep::Sweep, sweep_point::Point,
    wording::UNKNOWN,
};
use crate::harness::load::Load;
use locklab_cli::CompareArgs;
use locklab_report::{Column, LockOutcome};
use locklab_shop::strategy::StrategyId;

/// The points of one strategy with one retry policy, and with one value of a swept setting.
pub struct Series {
    pub lock: StrategyId,
    /// The retry policy, unless it has no effect.
    pub retry: Option<&'static str>,
    /// The setting, such as `ttl=2s`, unless it has no effect.
    pub setting: Option<String>,
    /// Whether the strategy has further retry policies.
    pub has_siblings: bool,
    pub is_ranked: bool,
    /// Why the strategy cannot win, such as an oversell.
    pub warning: Option<&'static str>,
    /// In ascending order of their values.
    pub points: Vec<Point>,
}

impl Series {
    /// The series that were measured, in the order of the flags.
    pub fn all(cells: &[Cell], sweep: &Sweep, samples: &[Sample], args: &CompareArgs) -> Vec<Self> {
        let axis = sweep.axis;
        let series = |cell: Cell, loads: &[Load]| {
            let Cell { lock, policy } = cell;
            let point = |load: &Load| {
                let runs = samples.iter().filter(|it| it.load == *load && it.cell == cell);
                Point::of(&Vec::from_iter(runs), args)
            };
            Self {
                lock,
                retry: lock.definition().uses_retry_policy().then(|| policy.name()),
                setting: (axis.is_setting() && axis.affects(lock)).then(|| axis.words(&loads[0])),
                has_siblings: cells.iter().any(|it| it.lock == lock && *it != cell),
                is_ranked: cell.is_ranked(samples),
                warning: warning(cell, loads, samples),
                points: loads.iter().filter_map(point).collect(),
            }
        };
        let all = cells.iter().flat_map(|&cell| {
            let groups = sweep.loads_of(cell.lock).chunk_by(|_, _| !axis.is_setting());
            groups.map(move |loads| series(cell, loads))
        });
        all.filter(|it| !it.points.is_empty()).collect()
    }

    /// What tells it from the other series of its strategy.
    pub fn details(&self) -> Vec<String> {
        let retry = self.retry.filter(|_| self.has_siblings).map(|it| format!("retry={it}"));
        retry.into_iter().chain(self.setting.clone()).collect()
    }

    /// Its name in a chart.
    pub fn label(&self) -> String {
        [vec![self.lock.name().to_owned()], self.details()].concat().join(", ")
    }

    /// Its name in a sentence.
    pub fn name(&self) -> String {
        let mut name = format!("`{}`", self.lock.name());
        if !self.details().is_empty() {
            name += &format!(" with {}", self.details().join(" and "));
        }
        name + &self.warning.map(|it| format!(" ({it})")).unwrap_or_default()
    }

    /// The columns that identify a point in a table.
    pub fn key_columns(axis: Axis) -> [Column; 3] {
        [("strategy", "strategy"), ("retry", "retry"), ("value", axis.heading())]
    }

    /// The cells of [`Self::key_columns`].
    pub fn keys(&self, axis: Axis, point: &Point) -> [String; 3] {
        let value = axis.affects(self.lock).then(|| axis.value(&point.load).to_string());
        [Some(self.lock.name()), self.retry, value.as_deref()]
            .map(|it| it.unwrap_or(UNKNOWN).to_owned())
    }

    /// Whether the two differ at most in their retry policy.
    fn is_variant_of(&self, other: &Self) -> bool {
        self.lock == other.lock && self.setting == other.setting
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
        [self.breaking_point(), self.highest()].into_iter().flatten().find_map(Point::own_limit)
    }

    /// Whether too many of its looping clients failed.
    pub fn is_failing(&self) -> bool {
        self.highest().is_some_and(Point::turns_clients_away)
    }

    /// Whether its looping clients bought as much as those of `other`, in some of their runs.
    fn sells_like(&self, other: &Self) -> bool {
        self.highest().zip(other.highest()).is_some_and(|(own, other)| {
            own.load.rate.is_none()
                && own.turns_clients_away() == other.turns_clients_away()
                && own.load == other.load
                && own.throughput.max >= other.throughput.min
        })
    }
}

/// What went wrong in a strategy's runs with the TTL of these loads, or else whether it can oversell.
fn warning(cell: Cell, loads: &[Load], samples: &[Sample]) -> Option<&'static str> {
    let own = samples.iter().filter(|it| it.cell.lock == cell.lock && it.load.ttl == loads[0].ttl);
    let failure = own.clone().filter_map(|it| it.outcome).max().filter(|it| !it.is_right());
    // A hold also includes round trips, so a lease can expire although the work fits in it.
    let has_expired = own.clone().any(|it| it.ttl_violated > 0);
    let expires = |load: &Load| {
        let longest = load.tail.map_or(load.work, |it| it.longest);
        checks::oversells_with(if has_expired { Duration::MAX } else { longest }, cell, load)
    };
    let is_unsafe = !cell.lock.definition().is_safe_on_many() || loads.iter().any(expires);
    failure.map(LockOutcome::words).or(is_unsafe.then_some("unsafe"))
}

/// All series, the best first.
pub struct Ranking<'a>(pub Vec<&'a Series>);

/// The best safe series, and whether its lead is significant.
pub struct Verdict<'a> {
    pub first: &'a Series,
    /// The rivals that it has not clearly beaten.
    pub tied: Vec<&'a Series>,
}

impl<'a> Ranking<'a> {
    /// The safe ones come first, and then those whose clients buy. Then the heaviest load decides,
    /// the throughput of looping clients, and the p99. Of a strategy's policies with overlapping
    /// throughput, the lowest p99 is best.
    pub fn new(axis: Axis, all: &'a [Series]) -> Self {
        let latency = |it: &Series| it.highest().map(|it| it.p99_ms);
        let key = |it: &Series| {
            let point = it.highest();
            let load = point.map_or(f64::INFINITY, |it| -axis.of_load().value(&it.load));
            let sold = point.filter(|it| it.load.rate.is_none()).map(|it| -it.throughput.median);
            (!it.is_ranked, it.warning.is_some(), it.is_failing(), load, sold, latency(it))
        };
        let mut sorted: Vec<&Series> = all.iter().collect();
        sorted.sort_by(|one, other| key(one).partial_cmp(&key(other)).unwrap_or(Ordering::Equal));
        let is_passed_over = |series: &&Series| {
            let own = || sorted.iter().filter(|it| it.is_variant_of(series) && it.is_ranked);
            let Some(top) = own().next() else { return false };
            let is_better = |it: &Series| !series.sells_like(top) || latency(it) < latency(series);
            own().any(|it| it.sells_like(top) && is_better(it))
        };
        let (passed_over, best): (Vec<_>, Vec<_>) =
            sorted.iter().copied().partition(is_passed_over);
        Self([best, passed_over].concat())
    }

    /// The best series of each strategy, and of each value of a setting.
    pub fn best(&self) -> Vec<&'a Series> {
        first_of_each_strategy(self.0.iter().copied().filter(|it| it.is_ranked))
    }

    /// `None` if no strategy is safe. The rivals are the other strategies and settings, or else
    /// the other policies of the only one.
    pub fn verdict(&self) -> Option<Verdict<'a>> {
        let safe = || self.0.iter().copied().filter(|it| it.is_ranked && it.warning.is_none());
        let first = safe().next()?;
        let is_alone = safe().all(|it| it.is_variant_of(first));
        let is_rival = |it: &&Series| !it.is_variant_of(first) || is_alone && !ptr::eq(*it, first);
        let tied = safe().filter(is_rival).filter(|it| is_tied(first, it));
        Some(Verdict {
            first,
            tied: if is_alone { tied.collect() } else { first_of_each_strategy(tied) },
        })
    }
}

fn first_of_each_strategy<'a>(all: impl Iterator<Item = &'a Series>) -> Vec<&'a Series> {
    let mut firsts: Vec<&Series> = Vec::new();
    for series in all {
        if firsts.iter().all(|it| !it.is_variant_of(series)) {
            firsts.push(series);
        }
    }
    firsts
}

/// A lead counts if the ranges over the runs are apart. One run has no range, and a limit of the
/// setup hides what a rival can do. Otherwise, a rival whose purchases fail has lost.
fn is_tied(first: &Series, rival: &Series) -> bool {
    let points = first.highest().zip(rival.highest()).filter(|(one, other)| one.load == other.load);
    let is_close = points.is_some_and(|(best, point)| {
        let is_as_fast = point.run_p99s_ms.min <= best.run_p99s_ms.max;
        match best.load.rate {
            _ if rival.is_failing() => false,
            _ if best.throughput.count == 1 || point.throughput.count == 1 => true,
            Some(_) => is_as_fast,
            None => rival.sells_like(first) && (is_as_fast || rival.lock != first.lock),
        }
    });
    is_close || rival.possible_limit().is_some()
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use crate::compare::time_parts::TimeParts;
    use locklab_report::summary::Summary;
    use locklab_shop::{
        bottleneck::{Cause, Finding},
        reason::Failures,
    };

    pub fn found(cause: Cause) -> Vec<Finding> {
        let advice = format!("Fix {}.", cause.id());
        vec![Finding { cause, evidence: String::new(), advice, change: None }]
    }

    /// A point whose runs had these throughputs and p99s.
    pub fn point(rate: Option<f64>, sold: &[f64], p99s_ms: &[f64]) -> Point {
        let run_p99s_ms = Summary::of(p99s_ms).unwrap();
        Point {
            load: Load { rate, ..Load::EXAMPLE },
            purchases: 1_000,
            throughput: Summary::of(sold).unwrap(),
            turned_away: 0.01,
            failures: Failures::default(),
            contention: 0.9,
            p50_ms: 1.0,
            p99_ms: run_p99s_ms.median,
            max_ms: run_p99s_ms.max,
            hottest_p99_ms: f64::NAN,
            sell_outs: Vec::new(),
            p99_target_ms: None,
            run_p99s_ms,
            time: TimeParts::default(),
            attempts: 1.0,
            failure: None,
            has_backlog: false,
            utilisation: 0.1,
            findings: found(Cause::Lock),
            is_users_pool: false,
        }
    }

    pub fn series(strategy: &'static str, points: Vec<Point>) -> Series {
        Series {
            lock: strategy.parse().unwrap(),
            retry: None,
            setting: None,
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
            ..series("safe", vec![Point { turned_away, ..point(None, sold, &[p99_ms; 2]) }])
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
