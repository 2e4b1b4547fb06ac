//! Reads a strategy's figures from the tables that `make bench` writes into `docs/benchmarks.md`.

const PAGE: &str = include_str!("../../../../docs/benchmarks.md");

/// The benchmark results of a strategy, with two significant digits.
pub struct Measured {
    /// Throughput on one hot key, in purchases per second.
    pub hot_key_throughput: &'static str,
    /// Uncontended throughput, in purchases per second.
    pub uncontended_throughput: &'static str,
    /// The median latency of a single client, in ms.
    pub p50_ms: &'static str,
    pub round_trips: &'static str,
    /// When and where that was measured.
    pub place: &'static str,
}

/// Looks a strategy up. `None` if it was not measured.
pub fn measured(strategy: &str) -> Option<Measured> {
    lookup(PAGE, strategy)
}

fn lookup(page: &'static str, strategy: &str) -> Option<Measured> {
    let block = |name: &str| {
        let (_, rest) = page.split_once(&format!("<!-- measured: {name} -->"))?;
        Some(rest.split_once("<!-- end -->")?.0.trim())
    };
    let figure = |table: &str, head: &str| {
        let mut lines = block(table)?.lines().filter(|line| line.starts_with('|'));
        let column = lines.next()?.split('|').position(|cell| cell.trim() == head)?;
        let row = lines.find(|line| line.starts_with(&format!("| `{strategy}`")))?;
        // A range may follow the median.
        row.split('|').nth(column)?.split_whitespace().next()
    };
    // The caption's last sentence gives the date and the machine.
    let caption = block("hot key")?.lines().find(|line| line.starts_with('*'))?;
    let (_, origin) = caption.trim_end_matches(['.', '*']).rsplit_once(". ")?;
    Some(Measured {
        hot_key_throughput: figure("hot key", "purchases/s")?,
        uncontended_throughput: figure("uncontended", "purchases/s")?,
        p50_ms: figure("uncontended", "p50, ms")?,
        round_trips: figure("uncontended", "round trips")?,
        place: origin.split(", built with").next()?,
    })
}

#[cfg(test)]
mod tests {
    use locklab_shop::registry::Definition;

    use super::*;

    #[test]
    fn figures_are_found_by_table_and_column() {
        let page = "\
            <!-- measured: uncontended -->\n\n| strategy | round trips | purchases/s | p50, ms |\n\
            | `none`† | 1 | 21,000 (20,000–22,000) | 0.20 |\n\
            | `safe` | 2 | 13,000 (12,000–15,000) | 0.39 |\n<!-- end -->\n\
            <!-- measured: hot key -->\n\n| strategy | purchases/s | p50, ms |\n\
            | `none`† | 9,900 (9,000–10,000) | 0.70 |\n\n\
            *Medians of 40 rounds. 2026-01-02: on 2 cores, built with Cargo.*\n<!-- end -->\n| `safe` | 1 | 2 |\n";
        let Measured { hot_key_throughput, uncontended_throughput, p50_ms, round_trips, place } =
            lookup(page, "none").unwrap();
        assert_eq!(
            [hot_key_throughput, uncontended_throughput, p50_ms, round_trips],
            ["9,900", "21,000", "0.20", "1"]
        );
        assert_eq!(place, "2026-01-02: on 2 cores");
        assert!(lookup(page, "safe").is_none(), "its last row is outside the table");
    }

    /// A new strategy has no row until the next `make bench`.
    #[test]
    fn every_benchmarked_strategy_has_figures() {
        let count = Definition::built_in().filter_map(|strategy| measured(strategy.name)).count();
        assert!(count >= 21, "a strategy has lost its figures; run `make bench`");
        let (measurements, _) = PAGE.split_once("\n## Hot key").unwrap();
        for strategy in Definition::built_in()
            .filter(|strategy| measurements.contains(&format!("| `{}`", strategy.name)))
        {
            let found = measured(strategy.name)
                .map(|it| [it.hot_key_throughput, it.uncontended_throughput, it.p50_ms]);
            let is_number = |figure: &&str| figure.replace(',', "").parse::<f64>().is_ok();
            let is_found = found.is_some_and(|figures| figures.iter().all(is_number));
            assert!(is_found, "`{}` has {found:?}; run `make bench`", strategy.name);
        }
    }
}
