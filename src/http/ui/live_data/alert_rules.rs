//! Evaluates some of the alert rules against the in-memory time series, for users without
//! Prometheus.

use tokio::time::Duration;

use super::{
    scrape::{Buckets, Counts},
    time_series::Past,
};
use locklab_report::counted;
use locklab_shop::strategy::{Strategy, StrategyId};

/// The window for oversells, lost updates and TTL violations, and the window for all else.
const LONG: Duration = Duration::from_secs(300);
const SHORT: Duration = Duration::from_secs(60);

/// Contention is high if more than this fraction of over `ATTEMPTS` attempts found the lock held.
const CONTENTION: f64 = 0.9;
const ATTEMPTS: f64 = 60.0;
/// The threshold for the p99 wait, in seconds.
const WAIT: f64 = 1.0;
/// The threshold for the p99 hold time, as a fraction of the TTL.
const AGE: f64 = 0.75;
/// The minimum number of samples for a quantile.
const SAMPLES: f64 = 10.0;

/// An alert whose condition is met.
#[derive(Debug, Clone, PartialEq)]
pub struct Alarm {
    pub alert: &'static str,
    /// Backticks mark code, here and in `fix`.
    pub what: String,
    pub fix: &'static str,
    pub severity: Severity,
}

/// The most serious comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// A strategy violated its guarantee, or is unavailable.
    Critical,
    /// Something is slow, or may fail soon.
    Warning,
    /// An unsafe strategy or a race oversold on purpose.
    Expected,
}

/// Races provoke failures on purpose, so their samples raise no real alarm.
pub fn alarms(past: &Past) -> Vec<Alarm> {
    let traffic = |window| past.totals_if(window, |is_race| !is_race).into_iter();
    let long = traffic(LONG).flat_map(|(id, counts)| wrong(id.row(), &counts));
    let short = traffic(SHORT).flat_map(|(id, counts)| slow(id, &counts));
    let races = past.totals_if(LONG, |is_race| is_race).into_iter();
    let races = races.filter(|(_, counts)| counts.oversold > 0.0).map(|(id, counts)| Alarm {
        alert: if id.row().is_safe_on_many() { "Oversold" } else { "UnsafeStrategyOversold" },
        what: format!("`lock={}` oversold {} in a race", id.row().name, units(&counts)),
        fix: "Demo races fail on purpose, so this oversell is not a problem.",
        severity: Severity::Expected,
    });
    long.chain(short).chain(races).collect()
}

fn units(counts: &Counts) -> String {
    counted(counts.oversold as u64, "unit", "units")
}

/// Finds oversells, lost updates and TTL violations.
fn wrong(strategy: &Strategy, counts: &Counts) -> Vec<Alarm> {
    let mut alarms = Vec::new();
    let mut add = |alert, count: f64, found: String, fix, severity| {
        if count > 0.0 {
            let what = format!("`lock={}` {found}", strategy.name);
            alarms.push(Alarm { alert, what, fix, severity });
        }
    };
    let oversold = format!("oversold {}", units(counts));
    if strategy.is_safe_on_many() {
        let stop = "Stop selling. Do not reset the product, because that erases the evidence.";
        add("Oversold", counts.oversold, oversold, stop, Severity::Critical);
        let lost = format!("lost {}", counted(counts.lost_updates as u64, "update", "updates"));
        add("LostUpdates", counts.lost_updates, lost, stop, Severity::Critical);
    } else {
        let fix = "This strategy is unsafe by design, so this does not count as a problem.";
        add("UnsafeStrategyOversold", counts.oversold, oversold, fix, Severity::Expected);
    }
    let leases = counted(counts.violations as u64, "lease", "leases");
    let found = format!("let {leases} expire before the work finished");
    let fix = "Raise the TTL, or use a lock with renewal or fencing tokens.";
    add("TtlViolations", counts.violations, found, fix, Severity::Warning);
    alarms
}

/// Finds high contention, long waits and long hold times.
fn slow(id: StrategyId, counts: &Counts) -> Vec<Alarm> {
    let above = |buckets: &Buckets, limit: f64| {
        let p99 = buckets.quantile(0.99).filter(|_| buckets.count() >= SAMPLES);
        p99.filter(|p99| *p99 > limit)
    };
    let mut alarms = Vec::new();
    let mut add = |alert, found: String, fix| {
        let what = format!("`lock={}` has {found}", id.row().name);
        alarms.push(Alarm { alert, what, fix, severity: Severity::Warning });
    };
    let contention = counts.contended / counts.attempts;
    if counts.attempts > ATTEMPTS && contention > CONTENTION {
        let found = format!("{:.0}% contention", contention * 100.0);
        let advice = "Most attempts find the lock already taken. Use `retry=notify` to wait for \
            the lock without polling. Or use `lock=atomic`, which needs no lock.";
        add("HighContention", found, advice);
    }
    if let Some(wait) = above(&counts.wait, WAIT) {
        let fix = "Shorten the critical section, or reduce concurrency.";
        add("LockWaitHigh", format!("a p99 lock wait of about {wait:.1} s"), fix);
    }
    if let Some(age) = above(&counts.age, AGE) {
        let found = format!("a p99 hold time of about {:.0}% of the TTL", age * 100.0);
        add("HoldNearTtl", found, "Raise the TTL before locks start to expire.");
    }
    alarms
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each condition is that of the alert in Prometheus, and the documentation explains each
    /// alert.
    #[test]
    fn conditions_are_those_of_the_alerts() {
        let rules = [
            include_str!("../../../../prometheus/rules/correctness.yml"),
            include_str!("../../../../prometheus/rules/locks.yml"),
        ]
        .concat();
        let docs = include_str!("../../../../docs/alerts.md");
        for (alert, condition) in [
            ("Oversold", "locklab_units_oversold:increase5m > 0".to_owned()),
            ("UnsafeStrategyOversold", "locklab_units_oversold:increase5m > 0".to_owned()),
            ("LostUpdates", "locklab_lost_updates:increase5m > 0".to_owned()),
            ("TtlViolations", "locklab_lock_ttl_violations:increase5m > 0".to_owned()),
            ("HighContention", format!("ratio_rate1m > {CONTENTION}")),
            ("HighContention", format!("attempts:rate1m > {}", ATTEMPTS / SHORT.as_secs_f64())),
            ("LockWaitHigh", format!("p99_rate1m > {WAIT}")),
            ("LockWaitHigh", format!("[1m])) >= {SAMPLES}")),
            ("HoldNearTtl", format!("p99_rate1m > {AGE}")),
            ("HoldNearTtl", format!("[1m])) >= {SAMPLES}")),
        ] {
            let (_, rule) = rules.split_once(&format!("- alert: {alert}\n")).expect(alert);
            let rule = rule.split("annotations:").next().unwrap_or_default();
            assert!(rule.contains(&condition), "{alert}: {condition} in {rule}");
            assert!(docs.contains(&format!("\n### {alert}\n")), "{alert}");
        }
    }

    #[test]
    fn numbers_agree_with_their_nouns() {
        let told = |number| {
            let counts = Counts { oversold: number, violations: number, ..Counts::default() };
            wrong(StrategyId::Safe.row(), &counts).into_iter().map(|it| it.what).collect::<Vec<_>>()
        };
        let expected = |unit: &str, lease: &str| {
            let expired = format!("`lock=safe` let {lease} expire before the work finished");
            [format!("`lock=safe` oversold {unit}"), expired]
        };
        assert_eq!(told(1.0), expected("1 unit", "1 lease"));
        assert_eq!(told(2.0), expected("2 units", "2 leases"));
    }

    #[test]
    fn only_a_broken_promise_is_critical() {
        let counts = Counts { oversold: 2.0, lost_updates: 1.0, ..Counts::default() };
        let told = |id: StrategyId| {
            let alarms = wrong(id.row(), &counts).into_iter();
            alarms.map(|alarm| (alarm.alert, alarm.severity)).collect::<Vec<_>>()
        };
        let broken = ["Oversold", "LostUpdates"].map(|alert| (alert, Severity::Critical));
        assert_eq!(told(StrategyId::Safe), broken);
        assert_eq!(told(StrategyId::None), [("UnsafeStrategyOversold", Severity::Expected)]);
    }
}
