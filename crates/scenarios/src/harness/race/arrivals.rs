//! The load generator of `--rate`: an open model, in which clients arrive on a random schedule,
//! however slow the responses are.

use std::{io, sync::Arc};

use rand::{RngExt, SeedableRng, rngs::SmallRng};
use serde::Serialize;
use tokio::{
    task::{JoinError, JoinSet},
    time::{Duration, Instant},
};

use super::{
    buyer_plan::Plan,
    catalog::Demand,
    client::{self, Delay, Ended, Purchases},
    worker_pool::START_DELAY,
};
use crate::{
    Harness, ScenarioError,
    harness::{load::Load, settings},
};
use locklab_locks::{fault::Faults, token::OwnerToken, wait::precise_timer};
use locklab_shop::{
    measure::{clock, sample},
    order::Order,
    strategy::Exclusion,
};

/// How well the generator kept to its schedule.
#[derive(Debug, Clone, Copy, Default, Serialize)]
pub struct GeneratorLag {
    /// How late purchases started, apart from their wait for a thread or for `--max-in-flight`.
    pub mean_ms: f64,
    pub p99_ms: f64,
    /// How many arrivals waited for `--max-in-flight`.
    pub held_back: usize,
    /// How many clients gave up before their purchase could start.
    pub unsent: usize,
}

#[derive(Debug, Clone)]
pub struct Arrival {
    /// The time from the start of the run.
    pub offset: Duration,
    /// The indices of its products.
    pub cart: Vec<usize>,
    pub work: Duration,
    /// The seed of the client's retry jitter.
    seed: u64,
}

/// The clients of one run, in order. There are none without a rate.
///
/// Sorted uniform times are a Poisson process with a given number of arrivals. Fixing that number
/// keeps a short run from offering another rate than the user asked for.
pub fn schedule(load: &Load, seed: u64) -> Vec<Arrival> {
    let mut rng = SmallRng::seed_from_u64(seed);
    let demand = Demand::of(load);
    let arrival = |_| Arrival {
        offset: load.duration.mul_f64(rng.random()),
        cart: demand.pick(&mut rng),
        work: load.work,
        seed: rng.random(),
    };
    let mut arrivals: Vec<Arrival> = (0..load.arrivals()).map(arrival).collect();
    arrivals.sort_by_key(|it| it.offset);
    arrivals
}

/// Sends the arrivals of one run, and waits until each has bought or given up. Each follows `plan`.
pub async fn run(
    harness: &Harness,
    load: &Load,
    plan: &Plan,
    arrivals: &[Arrival],
) -> Result<(Purchases, GeneratorLag), ScenarioError> {
    settings::note(0, &plan.order);
    let in_flight_max = load.threads.unwrap_or(harness.config.max_in_flight) as usize;
    // The holds of a queue overlap, because each lasts until the client has its result.
    let fits_holds = load.tail.is_some_and(|it| it.includes_round_trips)
        && plan.order.strategy.definition().exclusion != Exclusion::Queue;
    let mut recording = Recording::default();
    // Dropping the set aborts the purchases.
    let mut pending = JoinSet::new();
    let start_ns = clock::now_ns() + START_DELAY.as_nanos() as u64;
    let start = Instant::now() + START_DELAY;
    // When the generator last had to wait for a purchase to end.
    let mut blocked_until = start;
    for (buyer, Arrival { offset, cart, work, seed }) in (0..).zip(arrivals) {
        let due = start + *offset;
        if Instant::now() < due {
            precise_timer::sleep_until(due).await;
        }
        while let Some(ended) = pending.try_join_next() {
            recording.add(ended)?;
        }
        if pending.len() >= in_flight_max {
            pending.join_next().await.map(|it| recording.add(it)).transpose()?;
            blocked_until = Instant::now();
        }
        let mut order = Order { id: OwnerToken::random(), ..plan.order.clone() };
        order.faults = Faults::new(plan.faults.clone(), Arc::clone(harness.lab.faults()));
        order.delay = if fits_holds { work.saturating_sub(recording.round_trips()) } else { *work };
        order.patience.seed = *seed;
        if let Some(catalog) = &plan.catalog {
            order.items = catalog.items(cart);
        }
        let cart = if plan.catalog.is_some() { cart.clone() } else { Vec::new() };
        let queued = blocked_until.saturating_duration_since(due);
        let mut delay = match load.threads {
            Some(_) => Delay { thread: queued, ..Delay::default() },
            None => Delay { held_back: queued, ..Delay::default() },
        };
        let due_ns = start_ns + offset.as_nanos() as u64;
        let shop = Arc::clone(harness.lab.shop());
        pending.spawn(async move {
            delay.lag = (due + queued).elapsed();
            let ended = client::purchase(&shop, buyer, (&mut order, cart), (due_ns, delay)).await;
            (order, ended)
        });
    }
    while let Some(ended) = pending.join_next().await {
        recording.add(ended)?;
    }
    let Recording { mut purchases, lags_ms, held_back, .. } = recording;
    purchases.entries.sort_by_key(|entry| entry.buyer);
    let mean_ms = sample::mean(&lags_ms);
    let p99_ms = sample::quantile(&lags_ms, 0.99);
    let unsent = purchases.unsent;
    Ok((purchases, GeneratorLag { mean_ms, p99_ms, held_back, unsent }))
}

/// The purchases that have ended.
#[derive(Default)]
struct Recording {
    purchases: Purchases,
    lags_ms: Vec<f64>,
    held_back: usize,
    /// How many sales held a lock, and how much longer than their work in all.
    holds: u32,
    beyond_work: Duration,
}

impl Recording {
    fn add(&mut self, ended: Result<(Order, Ended), JoinError>) -> io::Result<()> {
        let (order, ended) = ended.map_err(io::Error::other)?;
        self.lags_ms.push(clock::millis(ended.delay.lag));
        self.held_back += usize::from(!ended.delay.held_back.is_zero());
        if ended.entry.success {
            self.note_hold(ended.entry.hold_ms, order.delay);
        }
        self.purchases.push(&order, ended);
        Ok(())
    }

    fn note_hold(&mut self, hold_ms: f64, work: Duration) {
        self.holds += u32::from(hold_ms > 0.0);
        self.beyond_work += Duration::from_secs_f64(hold_ms / 1e3).saturating_sub(work);
    }

    /// How much the round trips have added to a hold on average.
    fn round_trips(&self) -> Duration {
        self.beyond_work / self.holds.max(1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trips_are_what_the_holds_of_sales_take_beyond_their_work() {
        let mut recording = Recording::default();
        assert_eq!(recording.round_trips(), Duration::ZERO);
        for (hold_ms, work_ms) in [(12.0, 10), (302.0, 298), (0.0, 10)] {
            recording.note_hold(hold_ms, Duration::from_millis(work_ms));
        }
        assert_eq!(recording.round_trips(), Duration::from_millis(3));
    }

    #[test]
    fn gaps_are_exponential_and_products_are_independent() {
        let load = Load { rate: Some(4_000.0), products: 4, ..Load::EXAMPLE };
        let arrivals = schedule(&load, 7);
        assert_eq!(arrivals.len(), 12_000);
        let gaps: Vec<f64> = arrivals
            .windows(2)
            .map(|it| (it[1].offset - it[0].offset).as_secs_f64() * 4_000.0)
            .collect();
        let repeats = arrivals.array_windows().filter(|[one, next]| one.cart == next.cart).count();
        for (measured, expected) in [
            (sample::mean(&gaps), 1.0),
            (sample::deviation(&gaps), 1.0),
            (sample::median(&gaps), 2_f64.ln()),
            (repeats as f64 / 12_000.0, 0.25),
        ] {
            assert!((measured / expected - 1.0).abs() < 0.06, "{measured}, not {expected}");
        }
    }
}
