//! Evaluates some of the alert rules against the in-memory time series, for users without
//! Prometheus.

use tokio::time::Duration;

use super::time_series::TimeSeriesStore;
use locklab_api::scrape::{Buckets, Counts};
use locklab_report::counted;
use locklab_shop::strategy::{Expected, Strategy, StrategyId};

/// The window for oversells, lost updates and TTL violations, and the window for all else.
const LONG_WINDOW: Duration = Duration::from_secs(300);
const SHORT_WINDOW: Duration = Duration::from_secs(60);

/// Contention is high if more than this fraction of over `ATTEMPTS_MIN` attempts found the lock
/// held.
const CONTENTION_THRESHOLD: f64 = 0.9;
const ATTEMPTS_MIN: f64 = 60.0;
/// The threshold for the p99 wait, in seconds.
const WAIT_THRESHOLD: f64 = 1.0;
/// The threshold for the p99 hold time, as a fraction of the TTL.
const TTL_RATIO_THRESHOLD: f64 = 0.75;
/// The minimum number of samples for a quantile.
const SAMPLES_MIN: f64 = 10.0;

/// An alert whose condition is met.
#[derive(Debug, Clone, PartialEq)]
pub struct Alert {
    pub alert: &'static str,
    /// Backticks mark code, here and in `fix`.
    pub what: String,
    pub fix: &'static str,
    pub severity: Severity,
}

/// The most serious comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// A strategy that is meant to be safe corrupted the stock, or a strategy cannot sell.
    Critical,
    /// Something is slow or may fail soon, or a strategy was used beyond its guarantee.
    Warning,
    /// An unsafe strategy or a race oversold on purpose.
    Expected,
}

/// Races provoke failures on purpose, so their samples raise no real alarm.
pub fn firing_alerts(series_store: &TimeSeriesStore) -> Vec<Alert> {
    let traffic = |window| series_store.totals_if(window, |is_race| !is_race).into_iter();
    let long = traffic(LONG_WINDOW).flat_map(|(id, counts)| safety_alerts(id.row(), &counts));
    let stuck = series_store.stuck();
    // A stuck lock looks like contention, but needs another fix.
    let short = traffic(SHORT_WINDOW).filter(|(id, _)| !stuck.contains(id.row().name));
    let short = short.flat_map(|(id, counts)| latency_alerts(id, &counts));
    let stuck_alerts = stuck.iter().map(|name| Alert {
        alert: "LockStuck",
        what: format!("A stuck lock blocks purchases with `lock={name}`"),
        fix: "Find the lock on the Locks page. Stop its holder, and delete the lock.",
        severity: Severity::Critical,
    });
    let races = series_store.totals_if(LONG_WINDOW, |is_race| is_race).into_iter();
    let races = races.filter(|(_, counts)| counts.oversold > 0.0).map(|(id, counts)| Alert {
        alert: if id.row().is_safe_on_many() { "Oversold" } else { "UnsafeStrategyOversold" },
        what: format!(
            "`lock={}` oversold {} in a race{}",
            id.row().name,
            units(&counts),
            misuse_note(&counts)
        ),
        fix: "Demo races fail on purpose, so this oversell is not a problem.",
        severity: Severity::Expected,
    });
    long.chain(stuck_alerts).chain(short).chain(races).collect()
}

fn units(counts: &Counts) -> String {
    counted(counts.oversold as u64, "unit", "units")
}

/// Names the mistakes of these purchases, as a suffix. Empty if there were none.
pub fn misuse_note(counts: &Counts) -> String {
    let names = Vec::from_iter(counts.mistakes.keys().map(|it| format!("`mistake={}`", it.name())));
    if names.is_empty() { String::new() } else { format!(" (misused with {})", names.join(", ")) }
}

/// Finds oversells, lost updates, TTL violations and misused locks.
fn safety_alerts(strategy: &Strategy, counts: &Counts) -> Vec<Alert> {
    let mut alerts = Vec::new();
    let mut add = |alert, count: f64, finding: String, fix, severity| {
        if count > 0.0 {
            let what = format!("`lock={}` {finding}", strategy.name);
            alerts.push(Alert { alert, what, fix, severity });
        }
    };
    let oversold = format!("oversold {}", units(counts));
    let misuse = misuse_note(counts);
    // Each holder that outlasts its TTL explains one stale write. Any more damage has another cause.
    let is_beyond_guarantee = strategy.expected == Expected::ExactWithinTtl
        && counts.oversold.max(counts.lost_updates) <= counts.age.above(1.0);
    if strategy.is_safe_on_many() {
        let (cause, fix, severity) = if !misuse.is_empty() {
            let fix = "A lock protects only code that uses it correctly. For the fix, see the \
                alert LockMisused.";
            let has_expired = counts.age.above(1.0) > 0.0;
            (
                if has_expired { ", and some work outlasted the TTL" } else { "" },
                fix,
                Severity::Critical,
            )
        } else if is_beyond_guarantee {
            let fix = "This strategy is correct only within its TTL. Use `lock=watchdog` or \
                `lock=fenced`, or raise the TTL.";
            (", because the work outlasted the TTL", fix, Severity::Warning)
        } else {
            let fix = "Stop selling. Do not reset the product, because that erases the evidence.";
            ("", fix, Severity::Critical)
        };
        add("Oversold", counts.oversold, oversold + &misuse + cause, fix, severity);
        let lost = format!("lost {}", counted(counts.lost_updates as u64, "update", "updates"));
        add("LostUpdates", counts.lost_updates, lost + &misuse + cause, fix, severity);
    } else {
        let fix = "This strategy is unsafe by design, so this does not count as a problem.";
        add("UnsafeStrategyOversold", counts.oversold, oversold + &misuse, fix, Severity::Expected);
    }
    for (mistake, &count) in &counts.mistakes {
        let finding = format!(
            "was misused by {}. With `mistake={}`, a purchase {}",
            counted(count as u64, "purchase", "purchases"),
            mistake.name(),
            mistake.description()
        );
        add("LockMisused", count, finding, mistake.fix(), Severity::Warning);
    }
    let leases = counted(counts.violations as u64, "lease", "leases");
    let finding = format!("let {leases} expire before the work finished");
    let fix = "Raise the TTL, or use a lock with renewal or fencing tokens.";
    add("TtlViolations", counts.violations, finding, fix, Severity::Warning);
    alerts
}

/// Finds high contention, long waits and long hold times.
fn latency_alerts(id: StrategyId, counts: &Counts) -> Vec<Alert> {
    let above = |buckets: &Buckets, limit: f64| {
        let p99 = buckets.quantile(0.99).filter(|_| buckets.count() >= SAMPLES_MIN);
        p99.filter(|p99| *p99 > limit)
    };
    let mut alerts = Vec::new();
    let mut add = |alert, finding: String, fix| {
        let what = format!("`lock={}` has {finding}", id.row().name);
        alerts.push(Alert { alert, what, fix, severity: Severity::Warning });
    };
    let contention = counts.contended / counts.attempts;
    if counts.attempts > ATTEMPTS_MIN && contention > CONTENTION_THRESHOLD {
        let finding = format!("{:.0}% contention", contention * 100.0);
        let advice = "Most attempts find the lock already taken. Use `retry=notify` to wait for \
            the lock without polling. Or use `lock=atomic`, which needs no lock.";
        add("HighContention", finding, advice);
    }
    if let Some(wait) = above(&counts.wait, WAIT_THRESHOLD) {
        let fix = "Shorten the critical section, or reduce concurrency.";
        add("LockWaitHigh", format!("a p99 lock wait of about {wait:.1} s"), fix);
    }
    if let Some(age) = above(&counts.age, TTL_RATIO_THRESHOLD) {
        let finding = format!("a p99 hold time of about {:.0}% of the TTL", age * 100.0);
        add("HoldNearTtl", finding, "Raise the TTL before locks start to expire.");
    }
    alerts
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each condition is that of the alert in Prometheus, and the documentation explains each
    /// alert.
    #[test]
    fn thresholds_match_the_prometheus_rules() {
        let rules = [
            include_str!("../../../../../../prometheus/rules/correctness.yml"),
            include_str!("../../../../../../prometheus/rules/locks.yml"),
        ]
        .concat();
        let docs = include_str!("../../../../docs/alerts.md");
        for (alert, condition) in [
            ("Oversold", "locklab_units_oversold:increase5m > 0".to_owned()),
            ("UnsafeStrategyOversold", "locklab_units_oversold:increase5m > 0".to_owned()),
            ("LostUpdates", "locklab_lost_updates:increase5m > 0".to_owned()),
            ("TtlViolations", "locklab_lock_ttl_violations:increase5m > 0".to_owned()),
            ("LockMisused", "increase(locklab_mistakes_total[5m]) > 0".to_owned()),
            ("LockStuck", "(locklab_locks_stuck) > 0".to_owned()),
            ("HighContention", format!("ratio_rate1m > {CONTENTION_THRESHOLD}")),
            (
                "HighContention",
                format!("attempts:rate1m > {}", ATTEMPTS_MIN / SHORT_WINDOW.as_secs_f64()),
            ),
            ("LockWaitHigh", format!("p99_rate1m > {WAIT_THRESHOLD}")),
            ("LockWaitHigh", format!("[1m])) >= {SAMPLES_MIN}")),
            ("HoldNearTtl", format!("p99_rate1m > {TTL_RATIO_THRESHOLD}")),
            ("HoldNearTtl", format!("[1m])) >= {SAMPLES_MIN}")),
        ] {
            let (_, rule) = rules.split_once(&format!("- alert: {alert}\n")).expect(alert);
            let rule = rule.split("annotations:").next().unwrap_or_default();
            assert!(rule.contains(&condition), "{alert}: {condition} in {rule}");
            assert!(docs.contains(&format!("\n### {alert}\n")), "{alert}");
        }
    }

    #[test]
    fn numbers_agree_with_their_nouns() {
        let alerts_for = |number| {
            let counts = Counts { oversold: number, violations: number, ..Counts::default() };
            safety_alerts(StrategyId::Safe.row(), &counts)
                .into_iter()
                .map(|it| it.what)
                .collect::<Vec<_>>()
        };
        let expected = |unit: &str, lease: &str| {
            let expired = format!("`lock=safe` let {lease} expire before the work finished");
            [format!("`lock=safe` oversold {unit}"), expired]
        };
        assert_eq!(alerts_for(1.0), expected("1 unit", "1 lease"));
        assert_eq!(alerts_for(2.0), expected("2 units", "2 leases"));
    }

    #[test]
    fn only_a_violated_guarantee_is_critical() {
        let counts = Counts { oversold: 2.0, lost_updates: 1.0, ..Counts::default() };
        let alerts_for = |id: StrategyId| {
            let alerts = safety_alerts(id.row(), &counts).into_iter();
            alerts.map(|alarm| (alarm.alert, alarm.severity)).collect::<Vec<_>>()
        };
        let broken = ["Oversold", "LostUpdates"].map(|alert| (alert, Severity::Critical));
        assert_eq!(alerts_for(StrategyId::Safe), broken);
        assert_eq!(alerts_for(StrategyId::None), [("UnsafeStrategyOversold", Severity::Expected)]);
    }
}
