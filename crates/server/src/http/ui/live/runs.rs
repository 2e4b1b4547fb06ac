//! Splits the traffic into runs, such as the phases of a load test. The charts mark where each run
//! begins, and the events give its result.

use tokio::time::{Duration, Instant};

use crate::http::ui::{
    format_thousands,
    live_data::{alert_rules::mistake_facts, time_series::TimeSeriesStore},
};
use locklab_api::scrape::Counts;
use locklab_locks::wait::RetryPolicy;
use locklab_report::summary::short;
use locklab_shop::{
    outcome::Outcome,
    strategy::{StrategyId, StrategyMap},
};

/// A strategy's run ends if it is idle for longer than this.
const RUN_GAP: Duration = Duration::from_millis(3_500);

/// The purchases of one strategy, without a long gap or a change of its retry policy.
pub struct Run {
    strategy: StrategyId,
    /// The times of its first and last sample.
    pub began: Instant,
    pub ended: Instant,
    counts: Counts,
}

/// The runs in which a purchase has ended, each with its number, in the order in which they began.
pub fn numbered(store: &TimeSeriesStore) -> Vec<(usize, Run)> {
    let mut runs: Vec<Run> = Vec::new();
    for second in &store.seconds {
        let mut of_all_servers = StrategyMap::<Option<Counts>>::default();
        for (_, strategy, counts) in &second.strategies {
            of_all_servers[*strategy].get_or_insert_default().merge(counts);
        }
        for (strategy, counts) in of_all_servers.into_entries() {
            let Some(counts) = counts else { continue };
            let latest = runs.iter_mut().rfind(|run| run.strategy == strategy);
            match latest.filter(|run| run.continues(second.at, &counts)) {
                Some(run) => {
                    run.ended = second.at;
                    run.counts.merge(&counts);
                }
                None => runs.push(Run { strategy, began: second.at, ended: second.at, counts }),
            }
        }
    }
    (1..).zip(runs.into_iter().filter(|run| run.counts.all() > 0.0)).collect()
}

impl Run {
    /// Whether a sample belongs to this run. Policies that are in use together share one run.
    fn continues(&self, at: Instant, sample: &Counts) -> bool {
        let has_changed = self.policies().first().is_some_and(|&prevailing| {
            sample.policies[prevailing] == 0.0 && sample.policies.values().any(|it| *it > 0.0)
        });
        at - self.ended <= RUN_GAP && !has_changed
    }

    /// Its retry policies, the most used first.
    fn policies(&self) -> Vec<RetryPolicy> {
        let mut used = Vec::from_iter(self.counts.policies.iter().filter(|(_, it)| **it > 0.0));
        used.sort_by(|(_, one), (_, other)| other.total_cmp(one));
        used.into_iter().map(|(policy, _)| policy).collect()
    }

    /// Its settings and its result. Backticks mark code.
    pub fn describe(&self) -> String {
        let Self { strategy, counts, .. } = self;
        let mut text = format!("`lock={}`", strategy.name());
        if strategy.definition().has_lock() {
            for policy in self.policies() {
                text += &format!(" `retry={}`", <&str>::from(policy));
            }
        }
        let [sold, oversold] =
            [counts.purchases[Outcome::Sold], counts.oversold].map(format_thousands);
        text += &format!(": {sold} sold, {oversold} oversold");
        for (count, one, many) in [
            (counts.purchases[Outcome::Busy], "gave up", "gave up"),
            (counts.violations, "TTL violation", "TTL violations"),
            (counts.purchases[Outcome::Fenced], "stale write rejected", "stale writes rejected"),
        ] {
            if count > 0.0 {
                let what = if count == 1.0 { one } else { many };
                text += &format!(", {} {what}", format_thousands(count));
            }
        }
        if counts.retries > 0.0 {
            text += &format!(", {} retries per purchase", short(counts.retries / counts.all()));
        }
        if let Some(ratio) = counts.age.mean().filter(|ratio| *ratio > 1.0) {
            text += &format!("; the mean hold was {ratio:.1}× the TTL");
        }
        text.extend(mistake_facts(counts).map(|fact| format!("; {fact}")));
        text
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use locklab_api::scrape::Scrape;
    use locklab_shop::strategy::StrategyId;

    /// The runs of `safe`. In each sample, at its second, one server makes a sale for each policy.
    fn runs(samples: &[(u64, &[RetryPolicy])]) -> Vec<String> {
        let mut store = TimeSeriesStore::default();
        let start = Instant::now();
        store.add(start, Scrape::default(), BTreeMap::new());
        let mut servers: BTreeMap<_, Scrape> = BTreeMap::new();
        for (second, policies) in samples {
            for (server, policy) in (1..).zip(*policies) {
                let safe =
                    &mut servers.entry((server, 0)).or_default().strategies[StrategyId::Safe];
                safe.purchases[Outcome::Sold] += 1.0;
                safe.policies[*policy] += 1.0;
                safe.retries += if *policy == RetryPolicy::Fixed { 4.0 } else { 0.0 };
                safe.violations += f64::from(*policy == RetryPolicy::Notify);
            }
            store.add(start + Duration::from_secs(*second), Scrape::default(), servers.clone());
        }
        let line = |(number, run): &(usize, Run)| format!("{number} {}", run.describe());
        numbered(&store).iter().map(line).collect()
    }

    #[test]
    fn a_gap_or_another_policy_begins_a_run() {
        let (fixed, notify) = (&[RetryPolicy::Fixed][..], &[RetryPolicy::Notify][..]);
        assert_eq!(
            runs(&[(1, fixed), (3, fixed), (4, notify), (9, notify), (10, notify)]),
            [
                "1 `lock=safe` `retry=fixed`: 2 sold, 0 oversold, 4 retries per purchase",
                "2 `lock=safe` `retry=notify`: 1 sold, 0 oversold, 1 TTL violation",
                "3 `lock=safe` `retry=notify`: 2 sold, 0 oversold, 2 TTL violations",
            ]
        );
    }

    #[test]
    fn policies_in_use_together_are_one_run() {
        let (none, jitter) = (RetryPolicy::None, RetryPolicy::Jitter);
        assert_eq!(
            runs(&[
                (1, &[none, jitter, jitter]),
                (2, &[none, none, jitter]),
                (3, &[jitter, none, jitter])
            ]),
            ["1 `lock=safe` `retry=jitter` `retry=none`: 9 sold, 0 oversold"]
        );
    }
}
