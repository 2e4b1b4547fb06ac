//! Compares Locklab with the hand-written baseline in `benches/twin`, in alternating runs.
//!
//! Usage: `scaling baseline [PAGE]`. Prints tables, and writes them into that page. It measures
//! ROUNDS (default 7) of SECONDS_EACH (default 1). If OLDER is the path of another `locklab`, it
//! also prints how the session locks compare with that one.

use std::{iter, path::Path};

use locklab_locks::error::Cause;
use locklab_shop::{measure::sample::median, strategy::StrategyId as Id};
use tokio::time::Duration;

use crate::{
    figures::{figure, spread, table},
    servers::{self, Locklab},
    settings, tables,
    workload::{Load, Workload, interleave},
};

const REDIS_LOAD: Load = Load { clients: 64, products: 1_000 };
/// The uncontended load of `scaling strategies`.
const SQL_LOAD: Load = Load { clients: 32, products: 32 };

/// A strategy, with a workload for each server. The first server is the reference.
struct Comparison(Id, Vec<Workload>);

pub async fn run(page: Option<&str>) -> Result<(), Cause> {
    let rounds = settings::rounds(7)?;
    let each = Duration::try_from_secs_f64(settings::number("SECONDS_EACH", 1.0)?)?;
    let older = settings::text("OLDER");
    if let Some(path) = older.as_ref().filter(|path| !Path::new(path).is_file()) {
        return Err(format!("OLDER must be the path of a locklab binary: {path} is no file").into());
    }
    let machine = servers::cores()?;
    servers::pin_to_last_core(machine)?;
    eprintln!("Starting the backends, and warming up the baseline and Locklab…");
    let mut stores = vec![Id::PostgresRow.definition()];
    stores.extend(older.is_some().then(|| Id::MysqlLock.definition()));
    let backend_host = Locklab::host(&(machine - 1).to_string(), &stores)?;
    let backends = backend_host.variables()?;
    let locklab = Locklab::start("0", &[], &backends)?;
    let no_history = Locklab::start("0", &["--history", "0"], &backends)?;
    let twin = Locklab::twin("0", &backends)?;
    let older = older.map(|path| Locklab::start_program(Path::new(&path), "0", &[], &backends));
    let older = older.transpose()?;

    let servers = [("twin", &twin), ("default", &locklab), ("no-history", &no_history)];
    let mut redis = prepare(&[Id::Safe, Id::Atomic], &servers, REDIS_LOAD).await?;
    let strategies = [Id::PostgresAdvisory, Id::PostgresRow, Id::PostgresAtomic];
    let mut postgres = prepare(&strategies, &servers, SQL_LOAD).await?;
    let mut versions = Vec::new();
    if let Some(older) = &older {
        let servers = [("older", older), ("newer", &locklab)];
        versions = prepare(&[Id::PostgresAdvisory, Id::MysqlLock], &servers, SQL_LOAD).await?;
    }
    let all = redis.iter_mut().chain(&mut postgres).chain(&mut versions);
    interleave(all.flat_map(|it| &mut it.1).map(|it| (it, each)).collect(), rounds).await?;

    let columns = ["baseline, µs", "Locklab, µs", "baseline ÷ Locklab", "with `--history 0`"];
    let cpu = results(&redis, &columns, |it| &it.cpu, |baseline, own| baseline / own);
    let columns = [
        "baseline, purchases/s",
        "Locklab, purchases/s",
        "Locklab ÷ baseline",
        "with `--history 0`",
    ];
    let throughput =
        results(&postgres, &columns, |it| &it.throughput, |baseline, own| own / baseline);
    let about = format!("Ratios are the median (min–max) of {rounds} alternating rounds.\n");
    let blocks = [("baseline", about), ("redis baseline", cpu), ("postgres baseline", throughput)];
    tables::publish(&blocks, page)?;
    if !versions.is_empty() {
        let columns = ["OLDER, purchases/s", "this build, purchases/s", "speedup"];
        println!("{}", results(&versions, &columns, |it| &it.throughput, |older, own| own / older));
    }
    Ok(())
}

async fn prepare(
    strategies: &[Id],
    servers: &[(&str, &Locklab)],
    load: Load,
) -> Result<Vec<Comparison>, Cause> {
    let mut comparisons = Vec::new();
    for &id in strategies {
        let mut workloads = Vec::new();
        for (label, server) in servers {
            workloads.push(Workload::prepare(server.target(), id.definition(), label, load).await?);
        }
        comparisons.push(Comparison(id, workloads));
    }
    Ok(comparisons)
}

/// A table with the medians of the first two servers, and the ratio of each further server to the
/// reference. A ratio compares samples of the same round, which cancels slow drift.
fn results(
    comparisons: &[Comparison],
    columns: &[&str],
    samples: fn(&Workload) -> &[f64],
    ratio: fn(f64, f64) -> f64,
) -> String {
    let rows = comparisons.iter().map(|Comparison(id, workloads)| {
        let medians = workloads[..2].iter().map(|it| figure(median(samples(it))));
        let ratios = workloads[1..].iter().map(|it| {
            let pairs = iter::zip(samples(&workloads[0]), samples(it));
            spread(&pairs.map(|(reference, own)| ratio(*reference, *own)).collect::<Vec<_>>())
        });
        iter::once(format!("`{}`", id.name())).chain(medians).chain(ratios).collect()
    });
    table(&[&["strategy"], columns].concat(), rows)
}
