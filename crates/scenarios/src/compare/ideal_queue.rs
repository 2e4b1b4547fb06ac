//! A perfect lock, which serves each product's clients in order, and is never idle while one waits.

use tokio::time::Duration;

use super::holds::Holds;
use crate::harness::{load::Load, race::arrivals};
use locklab_shop::measure::{clock::millis, sample};

/// How many arrivals show the steady state.
const STEADY_ARRIVALS: f64 = 100_000.0;

/// When each client of a run with a rate arrives, and its latency, in ms.
pub fn run(load: &Load, holds: Option<&Holds>, seed: u64) -> (Vec<f64>, Vec<f64>) {
    let mut arrivals = arrivals::schedule(load, seed);
    if let Some(holds) = holds {
        holds.assign(&mut arrivals, seed);
    }
    let mut free_ms = vec![0.0_f64; load.products as usize];
    let served = arrivals.iter().map(|arrival| {
        // A cart may also wait for its other products.
        let free_ms = &mut free_ms[arrival.cart[0]];
        *free_ms = free_ms.max(millis(arrival.offset)) + millis(arrival.work);
        (millis(arrival.offset), *free_ms - millis(arrival.offset))
    });
    served.unzip()
}

pub fn steady_p99_ms(load: &Load, holds: Option<&Holds>) -> f64 {
    let duration = Duration::from_secs_f64(STEADY_ARRIVALS / load.rate.unwrap_or(1.0));
    sample::quantile(&run(&Load { duration, ..*load }, holds, 1).1, 0.99)
}
