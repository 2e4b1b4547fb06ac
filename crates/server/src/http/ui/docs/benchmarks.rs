//! The figures that `make bench` writes into `docs/benchmarks.json`.

use std::{collections::BTreeMap, sync::LazyLock};

use serde::Deserialize;

static RESULTS: LazyLock<Results> = LazyLock::new(|| {
    serde_json::from_str(include_str!("../../../../docs/benchmarks.json")).unwrap_or_default()
});

#[derive(Default, Deserialize)]
struct Results {
    machine: String,
    strategies: BTreeMap<String, Measured>,
}

/// The benchmark results of a strategy, with two significant digits.
#[derive(Deserialize)]
pub struct Measured {
    /// Throughput on one hot key, in purchases per second.
    pub hot_key_throughput: String,
    /// Uncontended throughput, in purchases per second.
    pub uncontended_throughput: String,
    /// The median latency of a single client, in ms.
    pub p50_ms: String,
}

/// Looks a strategy up. `None` if it was not measured.
pub fn measured(strategy: &str) -> Option<&'static Measured> {
    RESULTS.strategies.get(strategy)
}

/// When, at which commit and on which machine the benchmarks ran.
pub fn measured_on() -> String {
    RESULTS.machine.replacen(": ", ", at ", 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn figures_are_those_of_the_manual() {
        let page = include_str!("../../../../docs/benchmarks.md");
        assert!(RESULTS.strategies.len() >= 21 && page.contains(&RESULTS.machine));
        for (name, it) in &RESULTS.strategies {
            let start = format!("| `{name}`");
            let mut rows = page.lines().filter(|line| line.starts_with(&start));
            let [uncontended, hot_key] = [(); 2].map(|()| rows.next().unwrap());
            assert!(uncontended.contains(&format!("| {} (", it.uncontended_throughput)), "{name}");
            assert!(uncontended.contains(&format!(") | {} |", it.p50_ms)), "{name}");
            assert!(hot_key.contains(&format!("| {} (", it.hot_key_throughput)), "{name}");
        }
    }
}
