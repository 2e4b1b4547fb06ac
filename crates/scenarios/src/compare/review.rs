//! What a design review asks about the winner: what it gains, and what it demands of the code.

use std::ptr;

use super::{
    axis::Axis,
    ranking::{Series, Verdict},
    wording::percent,
};
use locklab_locks::wait::RetryPolicy;
use locklab_report::summary::short;
use locklab_shop::strategy::{Exclusion, Expected};

/// Sets the leader against `baseline`, at the heaviest load that the leader copes with. `None` if
/// the baseline has no result there, or leads in a tie.
pub fn gain(
    axis: Axis,
    Verdict { first, tied }: &Verdict<'_>,
    baseline: &Series,
) -> Option<String> {
    let axis = axis.of_load();
    let best = first.highest()?;
    if ptr::eq(*first, baseline) {
        let name = baseline.name();
        return tied.is_empty().then(|| format!("No alternative beats {name}, your first choice."));
    }
    let before =
        baseline.points.iter().find(|it| axis.value(&it.load) == axis.value(&best.load))?;
    if before.own_limit().is_some() && !before.copes() {
        return None;
    }
    let mut text = format!(
        "At {}, a change from {} to {} takes the p99 from {} to {}, and the sales from {}/s to {}/s",
        axis.words(&best.load),
        baseline.name(),
        first.name(),
        before.p99_words(),
        best.p99_words(),
        short(before.throughput.median),
        short(best.throughput.median),
    );
    if before.turns_clients_away() {
        let [before, after] = [before, best].map(|it| percent(it.turned_away));
        text += &format!(". The failed purchases go from {before} to {after}");
    }
    if tied.iter().any(|it| ptr::eq(*it, baseline)) {
        text += ". That may be chance: raise --runs or --duration";
    }
    Some(text + ".")
}

/// What an application must do to get the result of this series.
pub fn demands(series: &Series) -> String {
    let definition = series.lock.definition();
    let demand = match (definition.exclusion, definition.expected) {
        (Exclusion::Atomic, _) => {
            "do its work after the sale, and put the unit back if that work fails"
        }
        (Exclusion::Version, _) => {
            "repeat the read and the work after a conflict, so the work must have no side effects"
        }
        (Exclusion::Row, _) => {
            "read, work and write in one transaction, which keeps a connection for that time"
        }
        (Exclusion::Unit, _) => {
            "keep one row per unit, and a connection during the work of each purchase"
        }
        (Exclusion::Queue, _) => "hand each order to one consumer per product, and await its reply",
        (_, Expected::ExactWhileRenewed) => {
            "take the lock for every write, renew it in the background, and stop if it is lost"
        }
        (_, Expected::ExactWhileConnected) => {
            "take the lock for every write, and keep its database session until the release"
        }
        (_, Expected::ExactAlways) => {
            "send the lock's fencing token with every write, to a store that rejects older tokens"
        }
        (_, Expected::ExactInLayers) => {
            "take the lock, and then also lock the row in the transaction that writes it"
        }
        _ => "take the lock for every write, and always finish within the TTL",
    };
    let wakes = definition.has_lock() && series.retry == Some(RetryPolicy::Notify.name());
    let library = if wakes { " Its lock library must wake a waiter on release." } else { "" };
    format!("With `{}`, your code must {demand}.{library}", definition.name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compare::ranking::{Ranking, tests as example};
    use locklab_shop::bottleneck::Cause;

    #[test]
    fn the_leader_is_set_against_the_first_strategy() {
        let series = |name, sold, p99s_ms: [f64; 2]| {
            example::series(name, vec![example::point(Some(400.0), &[sold; 2], &p99s_ms)])
        };
        let gain = |all: &[Series]| {
            gain(Axis::Rate, &Ranking::new(Axis::Rate, all).verdict().unwrap(), &all[0])
        };
        let mut all = [series("safe", 371.0, [700.0, 900.0]), series("atomic", 400.0, [8.0, 10.0])];
        let expected = "At 400/s, a change from `safe` to `atomic` takes the p99 from 800 ms to \
            9 ms, and the sales from 371/s to 400/s.";
        assert_eq!(gain(&all).unwrap(), expected);
        all[0].points[0].turned_away = 0.07;
        assert!(gain(&all).unwrap().ends_with("The failed purchases go from 7.0% to 1.0%."));
        all[0].points[0].findings = example::found(Cause::Cpu);
        assert_eq!(gain(&all), None, "a limit of the setup is no loss");
        let mut all = [series("safe", 400.0, [9.0, 11.0]), series("atomic", 400.0, [8.0, 10.0])];
        assert!(gain(&all).unwrap().contains("may be chance"));
        all[0] = series("safe", 400.0, [1.0, 2.0]);
        assert_eq!(gain(&all).unwrap(), "No alternative beats `safe`, your first choice.");
    }

    #[test]
    fn each_kind_of_strategy_has_its_own_demand() {
        for (name, expected) in [
            ("postgres-atomic", "work after the sale"),
            ("mysql-optimistic", "no side effects"),
            ("postgres-row", "one transaction"),
            ("queue", "one consumer"),
            ("watchdog", "renew"),
            ("postgres-advisory", "database session"),
            ("etcd", "fencing token"),
            ("layered", "also lock the row"),
            ("safe-postgres", "within the TTL"),
        ] {
            let demands = demands(&example::series(name, Vec::new()));
            assert!(demands.contains(expected), "{demands}");
        }
    }
}
