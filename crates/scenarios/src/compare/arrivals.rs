//! The load generator of `--rate`: an open model, in which clients arrive on a random schedule,
//! however slow the responses are.

use std::{io, sync::Arc};

use rand::{RngExt, SeedableRng, rngs::SmallRng};
use serde::Serialize;
use tokio::{
    task::{JoinError, JoinSet},
    time::{Duration, Instant},
};

use super::{holds::Holds, load::Load};
use crate::{
    Harness, ScenarioError,
    harness::{
        race::{Race, worker_pool::START_DELAY, worker_process::Purchases},
        settings,
    },
};
use locklab_lab_report::RunEntry;
use locklab_locks::wait::precise_timer;
use locklab_shop::{
    measure::{clock, sample},
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::Product,
    reason::Reason,
    shop::Shop,
    time::Part,
};

/// How well the generator kept to its schedule.
#[derive(Debug, Clone, Copy, Default, Serialize)]
pub struct GeneratorLag {
    /// How late purchases started, until one had to wait for `--max-in-flight`.
    pub mean_ms: f64,
    pub p99_ms: f64,
    /// How many arrivals found that limit reached.
    pub held_back: usize,
    /// How many clients gave up before their purchase could start.
    pub unsent: usize,
}

#[derive(Debug, Clone, Copy)]
pub struct Arrival {
    /// The time from the start of the run.
    pub offset: Duration,
    /// The index of the product.
    pub product: usize,
    pub work: Duration,
    /// The seed of the client's retry jitter.
    seed: u64,
}

/// The clients of one run, in order. There are none without a rate.
///
/// Sorted uniform times are a Poisson process with a given number of arrivals. Fixing that number
/// keeps a short run from offering another rate than the user asked for.
pub fn schedule(load: &Load, holds: Option<&Holds>, seed: u64) -> Vec<Arrival> {
    let mut rng = SmallRng::seed_from_u64(seed);
    let arrival = |_| Arrival {
        offset: load.duration.mul_f64(rng.random()),
        product: rng.random_range(0..load.products as usize),
        work: load.work,
        seed: rng.random(),
    };
    let mut arrivals: Vec<Arrival> = (0..load.arrivals()).map(arrival).collect();
    arrivals.sort_by_key(|it| it.offset);
    let works = holds.map(|it| it.draw(arrivals.len(), &mut rng)).unwrap_or_default();
    arrivals.iter_mut().zip(works).for_each(|(arrival, work)| arrival.work = work);
    arrivals
}

/// Sends the arrivals of one run, and waits until each has bought or given up. An entry begins at
/// its scheduled time, so a late start counts as latency.
pub async fn run(
    harness: &Harness,
    race: &Race,
    products: &[Product],
    arrivals: &[Arrival],
) -> Result<(Purchases, GeneratorLag), ScenarioError> {
    settings::note(0, &race.order(&products[0]));
    let mut purchases = Purchases::default();
    let mut lags_ms = Vec::new();
    let mut unsent = 0;
    let mut record = |ended: Result<Ended, JoinError>| {
        let Ended { entry, order, mut receipt, is_sent, lag, task_lag, is_held_back } =
            ended.map_err(io::Error::other)?;
        unsent += usize::from(!is_sent);
        let mut time = receipt.time;
        time.add(Part::Locklab, lag);
        purchases.times.push(time);
        lags_ms.extend((!is_held_back).then(|| clock::millis(lag)));
        // The wait for --max-in-flight is no sign of a lack of CPU, so the totals omit it.
        receipt.time.add(Part::Locklab, if is_held_back { task_lag } else { lag });
        if is_sent || !is_held_back {
            purchases.totals.record(&order, &receipt);
        }
        purchases.contended += usize::from(receipt.contended == Some(true));
        purchases.entries.push(entry);
        Ok::<(), io::Error>(())
    };
    // Dropping the set aborts the purchases.
    let mut pending = JoinSet::new();
    let mut held_back = 0;
    let start_ns = clock::now_ns() + START_DELAY.as_nanos() as u64;
    let start = Instant::now() + START_DELAY;
    for &Arrival { offset, product, work, seed } in arrivals {
        let mut order = race.order(&products[product]);
        order.delay = work;
        order.patience.seed = seed;
        let due = start + offset;
        if Instant::now() < due {
            precise_timer::sleep_until(due).await;
        }
        while let Some(ended) = pending.try_join_next() {
            record(ended)?;
        }
        if pending.len() >= harness.config.max_in_flight as usize {
            held_back += 1;
            pending.join_next().await.map(&mut record).transpose()?;
        }
        let due_ns = start_ns + offset.as_nanos() as u64;
        let client =
            Client { order, due, due_ns, spawned: Instant::now(), is_held_back: held_back > 0 };
        pending.spawn(client.purchase(Arc::clone(harness.lab.shop())));
    }
    while let Some(ended) = pending.join_next().await {
        record(ended)?;
    }
    purchases.entries.sort_by_key(|entry| entry.began_ns);
    let mean_ms = sample::mean(&lags_ms);
    let p99_ms = sample::quantile(&lags_ms, 0.99);
    Ok((purchases, GeneratorLag { mean_ms, p99_ms, held_back, unsent }))
}

struct Client {
    order: Order,
    due: Instant,
    /// The same time by the machine's clock.
    due_ns: u64,
    spawned: Instant,
    /// Whether pending purchases may have delayed its start.
    is_held_back: bool,
}

struct Ended {
    entry: RunEntry,
    order: Order,
    receipt: Receipt,
    is_sent: bool,
    /// How late it started, and how much of that its task waited for a thread.
    lag: Duration,
    task_lag: Duration,
    is_held_back: bool,
}

impl Client {
    async fn purchase(self, shop: Arc<Shop>) -> Ended {
        let Self { mut order, due, due_ns, spawned, is_held_back } = self;
        let task_lag = spawned.elapsed();
        let lag = due.elapsed();
        // The wait counts from the scheduled time, which bounds the run.
        let wait = order.patience.wait;
        order.patience.wait = wait.saturating_sub(lag);
        let is_sent = !order.patience.wait.is_zero();
        let receipt = match is_sent {
            true => shop.purchase(&order).await,
            false => Receipt {
                outcome: Outcome::Busy,
                reason: Some(Reason::Disconnected),
                ..Receipt::blank(1)
            },
        };
        order.patience.wait = wait;
        let entry = RunEntry::new(0, &order, &receipt, due_ns, clock::now_ns());
        Ended { entry, order, receipt, is_sent, lag, task_lag, is_held_back }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gaps_are_exponential_and_products_are_independent() {
        let load = Load { rate: Some(4_000.0), products: 4, ..Load::EXAMPLE };
        let arrivals = schedule(&load, None, 7);
        assert_eq!(arrivals.len(), 12_000);
        let gaps: Vec<f64> = arrivals
            .windows(2)
            .map(|it| (it[1].offset - it[0].offset).as_secs_f64() * 4_000.0)
            .collect();
        let repeats =
            arrivals.array_windows().filter(|[one, next]| one.product == next.product).count();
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
