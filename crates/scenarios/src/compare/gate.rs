//! The check of `--p99`, which makes the exit code say whether every strategy copes.

use tokio::time::Duration;

use super::{ranking::Series, sweep::Sweep, sweep_point::Point, wording::listed};
use locklab_locks::duration;
use locklab_report::{Claim, Part};

/// Adds the check of one series. A limit of the setup only adds latency, so it casts no doubt on a
/// pass, but it leaves a failure open. A p99 that is only a lower bound leaves a pass open.
pub fn judge(part: &mut Part, sweep: &Sweep, series: &Series, p99: Duration) {
    let words = |load| sweep.axis.of_load().words(load);
    let loads = if sweep.axis.is_setting() { &sweep.loads[..1] } else { &sweep.loads };
    let text = format!(
        "it copes with {}, at a p99 of at most {}",
        listed(loads.iter().map(words)),
        duration::format(p99)
    );
    let label = Some(series.details().join(", ")).filter(|it| !it.is_empty());
    let claim = Claim { label, ..Claim::new("copes", text) };
    let seen = |point: &Point| {
        let result = match (point.shortfall(), point.own_limit()) {
            (None, _) => format!("its p99 is {}", point.p99_words()),
            (Some(shortfall), None) => match point.cause().filter(|_| point.failure.is_none()) {
                Some(cause) => format!("{shortfall}. The cause is {}", cause.name()),
                None => shortfall,
            },
            (Some(shortfall), Some(limit)) => format!("{shortfall}, but it was {limit}"),
        };
        format!("At {}, {result}.", sweep.axis.of_load().words(&point.load))
    };
    let seen = Vec::from_iter(series.points.iter().map(seen)).join(" ");
    let mut short = series.points.iter().filter(|it| !it.copes());
    let unsettled = series.points.iter().filter(|it| it.is_p99_a_lower_bound());
    if short.clone().any(|it| it.own_limit().is_none()) {
        part.check(claim, seen, false);
    } else if short.next().is_some() {
        part.unknown(claim, seen);
    } else if series.points.len() < loads.len() {
        part.unknown(claim, seen + " The other values were not measured.");
    } else if let Some(seconds) = unsettled.map(Point::settling_time_s).reduce(f64::max) {
        let fix = format!("Lower --rate, or pass --duration={}s", seconds.ceil());
        part.unknown(claim, format!("{seen} The queue was too busy to settle in a run. {fix}."));
    } else {
        part.check(claim, seen, true);
    }
}

#[cfg(test)]
mod tests {
    use locklab_report::{CheckResult::*, LockOutcome};

    use super::*;
    use crate::compare::{axis::Axis, load::Load, ranking::tests as example};
    use locklab_shop::bottleneck::Cause;

    #[test]
    fn every_rate_must_be_measured_and_met() {
        let at = |rate, p99_ms| Point {
            p99_target_ms: Some(300.0),
            ..example::point(Some(rate), &[rate], &[p99_ms])
        };
        let limited = |point| Point { findings: example::found(Cause::Cpu), ..point };
        let lossy = |point| Point { failure: Some(LockOutcome::LostUpdates), ..point };
        let busy = |seconds, point: Point| Point {
            utilisation: 0.9,
            load: Load { duration: Duration::from_secs(seconds), ..point.load },
            ..point
        };
        let loads = vec![at(100.0, 1.0).load, at(200.0, 1.0).load];
        let sweep = Sweep { axis: Axis::Rate, loads, holds: None };
        for (points, expected) in [
            (vec![at(100.0, 9.0), at(200.0, 300.0)], Passed),
            (vec![at(100.0, 9.0), limited(at(200.0, 300.0))], Passed),
            (vec![at(100.0, 301.0), at(200.0, 9.0)], Failed),
            (vec![at(100.0, 9.0), Point { has_backlog: true, ..at(200.0, 9.0) }], Failed),
            (vec![at(100.0, 9.0), limited(at(200.0, 301.0))], Inconclusive),
            (vec![at(100.0, 301.0), limited(at(200.0, 301.0))], Failed),
            (vec![at(100.0, 9.0), lossy(limited(at(200.0, 9.0)))], Failed),
            (vec![at(100.0, 9.0)], Inconclusive),
            // Holds of 4.5 ms settle in 17.1 s.
            (vec![at(100.0, 9.0), busy(17, at(200.0, 9.0))], Inconclusive),
            (vec![at(100.0, 9.0), busy(18, at(200.0, 9.0))], Passed),
            (vec![at(100.0, 9.0), busy(17, at(200.0, 301.0))], Failed),
            (vec![at(100.0, 9.0), Point { utilisation: 1.0, ..at(200.0, 9.0) }], Failed),
        ] {
            let mut part = Part::new("safe", "");
            judge(&mut part, &sweep, &example::series("safe", points), Duration::from_millis(300));
            assert_eq!(part.checks[0].result, expected, "{}", part.checks[0].seen);
        }
    }
}
