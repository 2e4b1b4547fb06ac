//! Evaluates some of the alert rules against the in-memory time series, for users without
//! Prometheus.

use tokio::time::Duration;

use super::{advice, time_series::TimeSeriesStore};
use locklab_api::scrape::{Buckets, Counts, Load};
use locklab_report::{counted, summary::short};
use locklab_shop::strategy::{Expected, Strategy};

/// The window for oversells, lost updates and TTL violations, and the window for all else.
const LONG_WINDOW: Duration = Duration::from_secs(300);
pub const SHORT_WINDOW: Duration = Duration::from_secs(60);

/// Contention is high above this share of over `PURCHASES_MIN` purchases.
const CONTENTION_THRESHOLD: f64 = 0.9;
const PURCHASES_MIN: f64 = 60.0;
/// The threshold for the p99 wait, in seconds.
const WAIT_THRESHOLD: f64 = 1.0;
/// The threshold for the p99 hold time, as a fraction of the TTL.
const TTL_RATIO_THRESHOLD: f64 = 0.75;
/// The minimum number of samples for a quantile.
const SAMPLES_MIN: f64 = 10.0;
/// Locklab is saturated if at least `TURNS_MIN` new purchases and retries waited longer than this
/// for their turn on average, in seconds.
pub const SCHEDULER_WAIT_THRESHOLD: f64 = 0.02;
const TURNS_MIN: f64 = 500.0;
/// The locks are the limit instead if their waits and holds took over this many times as long.
const LOCK_TIME_FACTOR: f64 = 4.0;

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
    let short = short.flat_map(|(id, counts)| latency_alerts(id.row(), &counts));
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
            coincidences(mistake_facts(&counts))
        ),
        fix: "Demo races fail on purpose, so this oversell is not a problem.",
        severity: Severity::Expected,
    });
    // Saturation comes before the latency alerts, because it can cause them.
    let totals = series_store.totals(SHORT_WINDOW);
    let lock_time = totals.iter().map(|(_, it)| it.wait.sum() + it.hold.sum()).sum();
    let load = load_alerts(&series_store.load(SHORT_WINDOW), lock_time);
    load.into_iter().chain(long).chain(stuck_alerts).chain(short).chain(races).collect()
}

fn units(counts: &Counts) -> String {
    counted(counts.oversold as u64, "unit", "units")
}

fn purchases(count: f64) -> String {
    counted(count as u64, "purchase", "purchases")
}

fn leases(count: f64) -> String {
    counted(count as u64, "lease", "leases")
}

/// A clause for each mistake that these purchases specified.
pub fn mistake_facts(counts: &Counts) -> impl Iterator<Item = String> {
    let mistakes = counts.mistakes.iter();
    mistakes.map(|(it, count)| format!("{} ran with `mistake={}`", purchases(*count), it.name()))
}

/// Possible causes, as a suffix. Counters have no product, so they cannot tell which one it was.
fn coincidences(facts: impl Iterator<Item = String>) -> String {
    let facts = Vec::from_iter(facts).join(", and ");
    if facts.is_empty() { facts } else { format!(". In the same period, {facts}") }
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
    if strategy.is_safe_on_many() {
        let (cause, fix, severity) = damage_cause(strategy, counts);
        add("Oversold", counts.oversold, oversold + &cause, fix, severity);
        let lost = format!("lost {}", counted(counts.lost_updates as u64, "update", "updates"));
        add("LostUpdates", counts.lost_updates, lost + &cause, fix, severity);
    } else {
        let finding = oversold + &coincidences(mistake_facts(counts));
        let fix = "This strategy is unsafe by design, so this does not count as a problem.";
        add("UnsafeStrategyOversold", counts.oversold, finding, fix, Severity::Expected);
    }
    for (mistake, &count) in &counts.mistakes {
        let finding = format!(
            "ran {} with `mistake={}`. Such a purchase {}",
            purchases(count),
            mistake.name(),
            mistake.description()
        );
        add("LockMisused", count, finding, mistake.fix(), Severity::Warning);
    }
    let finding = format!("let {} expire before the work finished", leases(counts.violations));
    add("TtlViolations", counts.violations, finding, advice::expiry(strategy), Severity::Warning);
    alerts
}

/// What the counters tell about the cause of an oversell or a lost update: a suffix for the
/// finding, the fix, and the severity.
fn damage_cause(strategy: &Strategy, counts: &Counts) -> (String, &'static str, Severity) {
    // Each holder that outlasts its TTL explains one stale write. Any more damage has another cause.
    let is_beyond_guarantee = strategy.expected == Expected::ExactWithinTtl
        && counts.oversold.max(counts.lost_updates) <= counts.age.above(1.0);
    if is_beyond_guarantee && counts.mistakes.is_empty() {
        let cause = ", because the work outlasted the TTL".to_owned();
        return (cause, advice::expiry(strategy), Severity::Warning);
    }
    let expired =
        (counts.violations > 0.0).then(|| format!("{} expired", leases(counts.violations)));
    let facts = coincidences(expired.into_iter().chain(mistake_facts(counts)));
    let fix = "Stop selling, and find the cause in the audit on the Products page. Do not reset \
        the product, because that erases the evidence.";
    (facts, fix, if is_beyond_guarantee { Severity::Warning } else { Severity::Critical })
}

/// Finds high contention, long waits and long hold times.
fn latency_alerts(strategy: &Strategy, counts: &Counts) -> Vec<Alert> {
    // The bucket of the p99, if it is above a bound. Interpolation could exceed every real sample.
    let above = |buckets: &Buckets, limit: f64| {
        let p99 = buckets.bucket_of(0.99).filter(|_| buckets.count() >= SAMPLES_MIN);
        p99.filter(|(lower, _)| *lower >= limit)
    };
    let mut alerts = Vec::new();
    let mut add = |alert, finding: String, fix| {
        let what = format!("`lock={}` has {finding}", strategy.name);
        alerts.push(Alert { alert, what, fix, severity: Severity::Warning });
    };
    let contention = counts.contention().unwrap_or_default();
    if counts.contended + counts.uncontended > PURCHASES_MIN && contention > CONTENTION_THRESHOLD {
        let finding = format!("{:.0}% contention", contention * 100.0);
        add("HighContention", finding, advice::contention(strategy));
    }
    if let Some((lower, upper)) = above(&counts.wait, WAIT_THRESHOLD) {
        let finding = format!("a p99 lock wait between {lower} s and {upper} s");
        add("LockWaitHigh", finding, "Shorten the critical section, or reduce concurrency.");
    }
    if let Some((lower, upper)) = above(&counts.age, TTL_RATIO_THRESHOLD) {
        let [lower, upper] = [lower, upper].map(|ratio| 100.0 * ratio);
        let finding = format!("a p99 hold time between {lower:.0}% and {upper:.0}% of the TTL");
        let fix = match counts.age.above(1.0) > 0.0 {
            true => {
                "Leases already expire before their release. Raise the TTL, or shorten the work."
            }
            false => "Raise the TTL before leases start to expire.",
        };
        add("HoldNearTtl", finding, fix);
    }
    alerts
}

/// Finds saturation and shed requests. `lock_time` is the sum of all waits and holds, in seconds.
fn load_alerts(Load { scheduler_wait, shed }: &Load, lock_time: f64) -> Vec<Alert> {
    let is_significant =
        scheduler_wait.count() >= TURNS_MIN && lock_time <= LOCK_TIME_FACTOR * scheduler_wait.sum();
    let wait = scheduler_wait.mean().filter(|_| is_significant);
    let saturated = wait.filter(|wait| *wait > SCHEDULER_WAIT_THRESHOLD).map(|wait| Alert {
        alert: "LocklabSaturated",
        what: format!(
            "Locklab is saturated: new purchases and retries waited {} ms on average for its CPU",
            short(wait * 1e3)
        ),
        fix: "That delay is Locklab's, and not the lock's. Raise `--servers`, give Locklab more \
            CPU, or use fewer clients.",
        severity: Severity::Warning,
    });
    // A draining server rejects purchases on purpose.
    let shed = shed.iter().filter(|(reason, _)| *reason != "draining").map(|(reason, count)| {
        let (cause, fix) = advice::shedding(reason);
        let requests = counted(*count as u64, "request", "requests");
        let what = format!("Locklab shed {requests}, because {cause}");
        Alert { alert: "RequestsShed", what, fix, severity: Severity::Warning }
    });
    saturated.into_iter().chain(shed).collect()
}

#[cfg(test)]
mod tests;
