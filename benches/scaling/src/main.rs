//! The scaling benchmark. It measures the cost of a purchase on one server, predicts the throughput
//! of several servers from that, and then measures it.
//!
//! Usage: `scaling`. Prints tables. It runs for MINUTES (default 6) and measures STRATEGIES
//! (default: all that are safe on several servers).
//!
//! `scaling strategies`, `scaling baseline` and `scaling soak` are the parts of `make bench`: see
//! the modules of those names.

mod baseline;
mod buyers;
mod figures;
mod k6;
mod measured;
mod model;
mod page;
mod ranking;
mod servers;
mod settings;
mod soak;
mod strategies;
mod tables;
mod workload;

use std::{env, process::ExitCode};

use locklab_locks::error::Cause;
use locklab_shop::strategy::{
    Strategy,
    server::{Backend, Store},
};
use tokio::time::{Duration, Instant};

use self::{measured::Measured, servers::Testbed};

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<ExitCode, Cause> {
    locklab_shop::registry::register([])?;
    let arguments: Vec<String> = env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    match arguments[..] {
        ["soak", ref page @ ..] => return Ok(soak::run(page.first().copied()).await),
        ["strategies", ref page @ ..] => strategies::run(page.first().copied()).await?,
        ["baseline", ref page @ ..] => baseline::run(page.first().copied()).await?,
        [] => validate_model().await?,
        _ => return Err("usage: scaling [strategies|baseline|soak [PAGE]]".into()),
    }
    Ok(ExitCode::SUCCESS)
}

async fn validate_model() -> Result<(), Cause> {
    let machine = servers::cores()?;
    let minutes = settings::number("MINUTES", 6.0)?;
    let strategies = settings::strategies(Strategy::is_safe_on_many)?;
    let began = Instant::now();
    let all = Duration::try_from_secs_f64(minutes * 60.0)?;
    servers::pin_to_last_core(machine)?;
    let k6 = k6::cost().await.unwrap_or_else(|error| {
        eprintln!("k6: {error}");
        f64::NAN
    });
    let mut remaining: Vec<Measured> = strategies.into_iter().map(Measured::new).collect();
    let mut done = Vec::new();
    while let Some(kind) = remaining.first().map(required_backend) {
        let (mut group, rest): (Vec<_>, _) =
            remaining.into_iter().partition(|it| required_backend(it) == kind);
        let time_left = all.saturating_sub(began.elapsed());
        let share = time_left.mul_f64(group.len() as f64 / (group.len() + rest.len()) as f64);
        measure(&mut group, kind.into(), machine, Instant::now() + share).await;
        remaining = rest;
        done.extend(group);
    }
    done.sort_by_key(|it| it.row.key().index());
    tables::publish(&tables::blocks(&done, k6, machine), None)
}

/// The backends that a strategy needs, besides Redis. No others run during its measurement, so all
/// backend CPU time is attributable to it.
fn required_backend(Measured { row, .. }: &Measured) -> Backend {
    if row.store == Store::Redis { row.backend } else { row.store.into() }
}

/// Measures strategies that share the same backends, in rounds, until the time is up.
async fn measure(group: &mut [Measured], kind: &str, machine: u32, until: Instant) {
    let testbed = match Testbed::start(kind, machine).await {
        Ok(testbed) => testbed,
        Err(error) => return eprintln!("{kind}: {error}"),
    };
    for strategy in &mut *group {
        if let Err(error) = strategy.create_products(&testbed).await {
            eprintln!("{}: {error}", strategy.row.name);
        }
    }
    let mut elapsed = Duration::ZERO;
    while elapsed.is_zero() || Instant::now() + elapsed < until {
        let began = Instant::now();
        for strategy in &mut *group {
            if let Err(error) = strategy.round(&testbed).await {
                eprintln!("{}: {error}", strategy.row.name);
            }
        }
        elapsed = began.elapsed();
    }
}
