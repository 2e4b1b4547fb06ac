//! Compares the throughput and latency of all strategies, uncontended and on a hot key.
//!
//! Usage: `scaling strategies [PAGE]`. Prints tables, and writes them into that page. It measures
//! STRATEGIES (default: all) for a total of MINUTES (default 5), in ROUNDS (default 5).

use locklab_locks::error::Cause;
use locklab_shop::{measure::sample::median, strategy::Strategy};
use tokio::time::Duration;

use crate::{
    figures::{figure, rank, spread, table},
    relay, round_trips,
    servers::{self, Locklab},
    settings, tables,
    workload::{Load, Workload, interleave},
};

/// A workload that every strategy is measured with.
struct Case {
    label: &'static str,
    load: Load,
    /// Whether the backends are behind added network latency.
    is_remote: bool,
    /// Its share of the time.
    share: f64,
}

const UNCONTENDED: usize = 0;
const ALONE: usize = 1;
const HOT: usize = 2;
const HOT_AWAY: usize = 3;

const CASES: [Case; 4] = [
    Case { label: "many", load: Load { clients: 32, products: 32 }, is_remote: false, share: 0.35 },
    Case { label: "alone", load: Load { clients: 1, products: 1 }, is_remote: false, share: 0.2 },
    Case { label: "hot", load: Load { clients: 8, products: 1 }, is_remote: false, share: 0.3 },
    Case { label: "away", load: Load { clients: 8, products: 1 }, is_remote: true, share: 0.15 },
];

struct Results {
    row: &'static Strategy,
    round_trips: u32,
    /// In the order of [`CASES`].
    workloads: Vec<Workload>,
}

pub async fn run(page: Option<&str>) -> Result<(), Cause> {
    let strategies = settings::strategies(|_| true)?;
    let rounds = settings::rounds(5)?;
    let total = Duration::try_from_secs_f64(settings::number("MINUTES", 5.0)? * 60.0)?;
    let each = total / rounds / u32::try_from(strategies.len())?;
    let mut all = Vec::new();
    for &row in &strategies {
        all.push(Results { row, round_trips: round_trips::actual(row)?, workloads: Vec::new() });
    }
    let machine = servers::cores()?;
    servers::pin_to_last_core(machine)?;
    eprintln!("Starting the backends, and warming up every strategy…");
    let backend_host = Locklab::host(&(machine - 1).to_string(), &strategies)?;
    let mut backends = backend_host.variables()?;
    // A busy core must not make Redlock's nodes look down.
    let arguments = ["--redlock-timeout", "500ms"];
    let near = Locklab::start("0", &arguments, &backends)?;
    for (_, urls) in &mut backends {
        *urls = relay::with_latency(urls)?;
    }
    let away = Locklab::start("0", &arguments, &backends)?;
    for Results { row, workloads, .. } in &mut all {
        for Case { label, load, is_remote, .. } in CASES {
            let server = if is_remote { &away } else { &near };
            workloads.push(Workload::prepare(server.target(), row, label, load).await?);
        }
    }
    let durations = CASES.map(|case| each.mul_f64(case.share));
    let workloads = all.iter_mut().flat_map(|it| it.workloads.iter_mut().zip(durations));
    interleave(workloads.collect(), rounds).await?;

    let about = format!(
        "{} Throughput is the median (min–max) of {rounds} interleaved rounds.\n",
        tables::place(machine)
    );
    let blocks = [("run", about), ("uncontended", uncontended(&all)), ("hot key", hot_key(&all))];
    tables::publish(&blocks, page)
}

fn uncontended(all: &[Results]) -> String {
    let columns = ["p50, ms", "p99, ms", "round trips", "protocol minimum"];
    ranking(all, UNCONTENDED, &columns, |it| {
        let latencies = [0.5, 0.99].map(|part| figure(it.workloads[ALONE].latency(part)));
        let counts = [it.round_trips, round_trips::needed(it.row)].map(|it| it.to_string());
        [latencies, counts].concat()
    })
}

fn hot_key(all: &[Results]) -> String {
    let away = format!("purchases/s at +{} ms", relay::REMOTE.as_millis());
    ranking(all, HOT, &["p50, ms", "p99, ms", &away], |it| {
        let [p50, p99] = [0.5, 0.99].map(|part| figure(it.workloads[HOT].latency(part)));
        vec![p50, p99, figure(median(&it.workloads[HOT_AWAY].throughput))]
    })
}

/// A table of the strategies by their throughput in one case, followed by further columns.
fn ranking(
    all: &[Results],
    case: usize,
    columns: &[&str],
    cells: impl Fn(&Results) -> Vec<String>,
) -> String {
    let mut sorted: Vec<(&Results, &[f64])> =
        all.iter().map(|it| (it, it.workloads[case].throughput.as_slice())).collect();
    sorted.sort_by(|(_, one), (_, other)| median(other).total_cmp(&median(one)));
    let samples: Vec<&[f64]> = sorted.iter().map(|(_, samples)| *samples).collect();
    let rows = sorted.iter().map(|(it, own)| {
        let mark = if it.row.is_safe_on_many() { "" } else { "†" };
        let name = format!("`{}`{mark}", it.row.name);
        [vec![name, rank(own, &samples), spread(own)], cells(it)].concat()
    });
    table(&[&["strategy", "rank", "purchases/s"], columns].concat(), rows)
}

#[cfg(test)]
mod tests {
    use locklab_shop::strategy::{StrategyId, table::STRATEGIES};

    use super::*;
    use crate::page::fill;

    const PAGE: &str = include_str!("../../../docs/benchmarks.md");

    #[test]
    fn tables_are_sorted_and_show_ties() {
        let results = |id: StrategyId, rate: f64| {
            let workloads = [1.0, 0.2, 0.25, 0.005].map(|share| {
                let throughput = [0.9, 1.0, 1.1].map(|noise| rate * share * noise);
                Workload::recorded(&throughput, &[0.4e-3 / share, 2e-3 / share])
            });
            Results { row: id.row(), round_trips: 9, workloads: workloads.into() }
        };
        let all = [
            results(StrategyId::Safe, 12_000.0),
            results(StrategyId::None, 20_000.0),
            results(StrategyId::Watchdog, 13_200.0),
        ];
        assert_eq!(
            uncontended(&all),
            "| strategy | rank | purchases/s | p50, ms | p99, ms | round trips | protocol minimum |\n\
             |---|---|---|---|---|---|---|\n\
             | `none`† | 1 | 20,000 (18,000–22,000) | 2.0 | 10 | 9 | 2 |\n\
             | `watchdog` | 2–3 | 13,000 (12,000–15,000) | 2.0 | 10 | 9 | 4 |\n\
             | `safe` | 2–3 | 12,000 (11,000–13,000) | 2.0 | 10 | 9 | 4 |\n"
        );
        let hot = hot_key(&all);
        assert!(
            hot.ends_with("| `safe` | 2–3 | 3,000 (2,700–3,300) | 1.6 | 8.0 | 60 |\n"),
            "{hot}"
        );
    }

    #[test]
    fn the_page_has_a_place_for_the_results() {
        let names = ["run", "uncontended", "hot key"];
        let blocks = names.map(|name| (name, format!("The results of {name}.\n")));
        let page = fill(PAGE, &blocks).unwrap();
        assert!(blocks.iter().all(|(_, text)| page.contains(text)), "{page}");
        assert_eq!(fill(&page, &blocks).unwrap(), page, "a later run replaces them");
        assert!(fill("# Another page", &blocks).is_err());
    }

    #[test]
    fn the_page_has_the_round_trips_that_the_tests_assert() {
        for row in STRATEGIES {
            let start = format!("| `{}`", row.name);
            let line = PAGE.lines().find(|line| line.starts_with(&start)).unwrap_or_default();
            let actual = round_trips::actual(row).unwrap();
            let needed = round_trips::needed(row);
            let end = format!("| {actual} | {needed} |");
            assert!(line.ends_with(&end), "{start} must end with {end}; run `make bench`");
        }
    }
}
