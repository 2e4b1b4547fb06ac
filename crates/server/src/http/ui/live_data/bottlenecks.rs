//! The bottlenecks of the last minute, for `/live` and `/problems`.

use super::{
    alert_rules::{SHORT_WINDOW, waits_too_long},
    time_series::TimeSeriesStore,
};
use locklab_shop::{
    bottleneck::{self, Bottleneck, Interface, Load},
    strategy::StrategyId,
};

/// Fewer purchases are someone trying things out, and no load.
const PURCHASES_MIN: f64 = 10.0;

/// A strategy that has a bottleneck.
pub struct Limited {
    strategy: StrategyId,
    pub bottleneck: Bottleneck,
}

impl Limited {
    /// Backticks mark code, here and in [`Self::explanation`].
    pub fn headline(&self) -> String {
        format!("`lock={}` is limited by {}", self.strategy.name(), self.bottleneck.cause.name())
    }

    pub fn explanation(&self) -> String {
        format!("{} {}", self.bottleneck.evidence, self.bottleneck.advice)
    }
}

/// Races contend on purpose, so their purchases do not count.
pub fn current(series_store: &TimeSeriesStore) -> Vec<Limited> {
    let load = series_store.load(SHORT_WINDOW);
    let processes = Some(series_store.active_servers(SHORT_WINDOW) as f64);
    let traffic = series_store.totals_if(SHORT_WINDOW, |is_race| !is_race).into_iter();
    let traffic = traffic.filter(|(_, counts)| counts.all() >= PURCHASES_MIN);
    let limited = traffic.filter_map(|(strategy, counts)| {
        let met_target = waits_too_long(strategy.definition(), &counts).then_some(false);
        let known = Load { met_target, processes, ..Load::default() };
        let bottleneck =
            bottleneck::find(strategy, &counts.totals(&load), &known, Interface::Http)?;
        Some(Limited { strategy, bottleneck })
    });
    limited.collect()
}
