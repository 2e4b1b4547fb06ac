//! Compares the throughput and latency of all strategies, uncontended and on a hot key.
//!
//! Usage: `scaling strategies [PAGE]`. Prints tables, and writes them into that page, and the
//! figures that the server shows into a JSON file beside it. It measures STRATEGIES (default: all)
//! for about MINUTES (default 8), and ranks them in ROUNDS (default 40).

use std::{collections::BTreeMap, fs, path::Path};

use locklab_locks::error::Cause;
use locklab_shop::{
    measure::sample::median,
    registry::Definition,
    strategy::{StrategyId, server::Store},
};
use serde_json::{Value, json};
use tokio::time::Duration;

use crate::{
    figures::{figure, table},
    ranking::{self, Estimate},
    servers::{self, Locklab},
    settings, tables,
    workload::{Load, Workload, interleave},
};

const UNCONTENDED: Load = Load { clients: 32, products: 32 };
const SINGLE_CLIENT: Load = Load { clients: 1, products: 1 };
const HOT: Load = Load { clients: 8, products: 1 };
/// The values of `--latency` for the hot key.
const LATENCIES: [Duration; 2] = [Duration::from_millis(1), Duration::from_millis(4)];
/// It keeps both cores busy, and waits for no disk.
const REFERENCE: StrategyId = StrategyId::Safe;
/// Tail latencies and the throughput of remote backends need longer samples than ranks do.
const LONG_ROUNDS: u32 = 3;

struct Results {
    strategy: &'static Definition,
    round_trips: u32,
    alone: Workload,
    hot: Workload,
    /// A hot key, at each of [`LATENCIES`].
    remote: Vec<Workload>,
}

pub async fn run(page: Option<&str>) -> Result<(), Cause> {
    let strategies = settings::strategies(|_| true)?;
    let rounds = settings::rounds(40)?;
    let total = Duration::try_from_secs_f64(settings::number("MINUTES", 8.0)? * 60.0)?;
    let each = total / u32::try_from(strategies.len())?;
    let machine = servers::cores()?;
    servers::pin_to_last_core(machine)?;
    eprintln!("Starting the backends, and warming up every strategy…");
    let backend_host = Locklab::host(&(machine - 1).to_string(), &strategies)?;
    let backends = backend_host.variables()?;
    // A busy core must not make Redlock's nodes look down. The history is no part of a strategy,
    // and its batches would spill into the next sample.
    let arguments = ["--redlock-timeout", "500ms", "--history", "0"];
    let near = Locklab::start("0", &arguments, &backends)?;
    let start =
        |latency| Locklab::start("0", &arguments, &servers::with_latency(&backends, latency));
    let away = LATENCIES.into_iter().map(start).collect::<Result<Vec<_>, _>>()?;
    let reference =
        Workload::prepare(near.target(), REFERENCE.definition(), "reference", UNCONTENDED).await?;
    let mut all = Vec::new();
    let mut uncontended_workloads = Vec::new();
    for &strategy in &strategies {
        let mut remote = Vec::new();
        for (number, server) in away.iter().enumerate() {
            remote.push(
                Workload::prepare(server.target(), strategy, &format!("away{number}"), HOT).await?,
            );
        }
        all.push(Results {
            strategy,
            round_trips: strategy.round_trips,
            alone: Workload::prepare(near.target(), strategy, "alone", SINGLE_CLIENT).await?,
            hot: Workload::prepare(near.target(), strategy, "hot", HOT).await?,
            remote,
        });
        uncontended_workloads
            .push(Workload::prepare(near.target(), strategy, "many", UNCONTENDED).await?);
    }

    let long = each.mul_f64(0.08) / LONG_ROUNDS;
    let workloads = all.iter_mut().flat_map(|Results { alone, hot, remote, .. }| {
        [(alone, long / 2), (hot, long)].into_iter().chain(remote.iter_mut().map(|it| (it, long)))
    });
    interleave(workloads.collect(), LONG_ROUNDS).await?;
    let ranked = uncontended_workloads.iter().chain(all.iter().map(|it| &it.hot));
    let short = each.mul_f64(0.2) / rounds;
    let estimates =
        ranking::measure(&reference, &ranked.collect::<Vec<_>>(), short, rounds).await?;
    let (many, hot) = estimates.split_at(all.len());

    let caption = format!(
        "\n*The ranked throughput is the median (95% confidence interval) of {rounds} rounds. Other \
         measurements come from {LONG_ROUNDS} longer rounds. {}*\n",
        tables::place(machine)
    );
    let blocks = [
        ("uncontended", uncontended(&all, many) + caption.as_str()),
        ("hot key", hot_key(&all, hot) + caption.as_str()),
    ];
    tables::publish(&blocks, page)?;
    if let Some(page) = page {
        let strategies = figures(&all, many, hot);
        let results = json!({ "machine": tables::machine(machine), "strategies": strategies });
        fs::write(Path::new(page).with_extension("json"), format!("{results:#}\n"))?;
    }
    Ok(())
}

/// What `/strategies` and `/which` show of each strategy.
fn figures(all: &[Results], many: &[Estimate], hot: &[Estimate]) -> BTreeMap<&'static str, Value> {
    let figures = all.iter().zip(many).zip(hot).map(|((it, many), hot)| {
        let figures = json!({
            "hot_key_throughput": figure(hot.median),
            "p50_ms": figure(it.alone.latency(0.5)),
            "uncontended_throughput": figure(many.median),
        });
        (it.strategy.name, figures)
    });
    figures.collect()
}

fn uncontended(all: &[Results], throughputs: &[Estimate]) -> String {
    let columns = ["p50, ms", "p99, ms", "round trips", "protocol minimum"];
    ranked_table(all, throughputs, &columns, |it| {
        let latencies = [0.5, 0.99].map(|part| figure(it.alone.latency(part)));
        let counts = [it.round_trips, it.strategy.round_trips_needed].map(|it| it.to_string());
        [latencies, counts].concat()
    })
}

fn hot_key(all: &[Results], throughputs: &[Estimate]) -> String {
    let [near, far] = LATENCIES.map(|it| format!("purchases/s at +{} ms", it.as_millis()));
    ranked_table(all, throughputs, &["p50, ms", "p99, ms", &near, &far], |it| {
        let [p50, p99] = [0.5, 0.99].map(|part| figure(it.hot.latency(part)));
        let remote = it.remote.iter().map(|it| figure(median(&it.throughput)));
        [p50, p99].into_iter().chain(remote).collect()
    })
}

/// A table of the strategies by their throughput, followed by further columns.
fn ranked_table(
    all: &[Results],
    throughputs: &[Estimate],
    columns: &[&str],
    cells: impl Fn(&Results) -> Vec<String>,
) -> String {
    let mut sorted: Vec<(&Results, &Estimate)> = all.iter().zip(throughputs).collect();
    sorted.sort_by(|(_, one), (_, other)| other.median.total_cmp(&one.median));
    let rows = sorted.into_iter().map(|(it, own)| {
        let mark = if it.strategy.is_safe_on_many() { "" } else { "†" };
        let name = format!("`{}`{mark}", it.strategy.name);
        let store = match it.strategy.store {
            Store::Redis => "Redis",
            Store::Postgres => "PostgreSQL",
            Store::MySql => "MySQL",
        };
        [vec![name, store.to_owned(), own.rank(throughputs), own.describe()], cells(it)].concat()
    });
    table(&[&["strategy", "stock in", "rank", "purchases/s"], columns].concat(), rows)
}

#[cfg(test)]
mod tests {
    use locklab_shop::registry::Definition;

    use super::*;
    use crate::page::fill;

    const PAGE: &str = include_str!("../../../docs/benchmarks.md");

    #[test]
    fn tables_are_sorted_and_show_ties() {
        let all = [StrategyId::Safe, StrategyId::None, StrategyId::PostgresRow].map(|id| Results {
            strategy: id.definition(),
            round_trips: 9,
            alone: Workload::recorded(&[], &[2e-3, 10e-3]),
            hot: Workload::recorded(&[], &[1.6e-3, 8e-3]),
            remote: vec![
                Workload::recorded(&[200.0], &[]),
                Workload::recorded(&[50.0, 60.0, 80.0], &[]),
            ],
        });
        let throughputs = [12_000.0, 20_000.0, 13_200.0].map(|median| Estimate {
            median,
            low: 0.9 * median,
            high: 1.1 * median,
        });
        assert_eq!(
            uncontended(&all, &throughputs),
            "| strategy | stock in | rank | purchases/s | p50, ms | p99, ms | round trips | protocol minimum |\n\
             |---|---|---|---|---|---|---|---|\n\
             | `none`† | Redis | 1 | 20,000 (18,000–22,000) | 2.0 | 10 | 9 | 2 |\n\
             | `postgres-row` | PostgreSQL | 2–3 | 13,000 (12,000–15,000) | 2.0 | 10 | 9 | 3 |\n\
             | `safe` | Redis | 2–3 | 12,000 (11,000–13,000) | 2.0 | 10 | 9 | 4 |\n"
        );
        let hot = hot_key(&all, &throughputs);
        let last = "| `safe` | Redis | 2–3 | 12,000 (11,000–13,000) | 1.6 | 8.0 | 200 | 60 |\n";
        assert!(hot.ends_with(last), "{hot}");
    }

    #[test]
    fn the_page_has_a_place_for_the_results() {
        let names = ["uncontended", "hot key"];
        let blocks = names.map(|name| (name, format!("The results of {name}.\n")));
        let page = fill(PAGE, &blocks).unwrap();
        assert!(blocks.iter().all(|(_, text)| page.contains(text)), "{page}");
        assert_eq!(fill(&page, &blocks).unwrap(), page, "a later run replaces them");
        assert!(fill("# Another page", &blocks).is_err());
    }

    #[test]
    fn the_page_has_the_round_trips_that_the_tests_assert() {
        let (uncontended, _) = PAGE.split_once("\n## Hot key").unwrap();
        let rows = Definition::built_in()
            .filter(|strategy| uncontended.contains(&format!("\n| `{}`", strategy.name)));
        assert!(rows.count() >= 21, "a strategy has lost its row; run `make bench`");
        for strategy in Definition::built_in() {
            let start = format!("| `{}`", strategy.name);
            // A new strategy has no row until the next `make bench`.
            let Some(line) = uncontended.lines().find(|line| line.starts_with(&start)) else {
                continue;
            };
            let actual = strategy.round_trips;
            let needed = strategy.round_trips_needed;
            let end = format!("| {actual} | {needed} |");
            assert!(line.ends_with(&end), "{start} must end with {end}; run `make bench`");
        }
    }
}
