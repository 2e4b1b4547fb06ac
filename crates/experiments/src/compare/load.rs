//! What one run measures: a strategy with a retry policy, under a load.

use serde::Serialize;
use tokio::time::Duration;

use crate::harness::race::{self, Race};
use locklab_locks::{
    duration,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_shop::{stock::STOCK_MAX, strategy_key::StrategyKey};

/// The shortest and the longest time for which an arriving client waits. The longest is the default
/// of the HTTP API.
const ARRIVAL_WAITS: [Duration; 2] = [Duration::from_secs(2), Duration::from_secs(10)];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub lock: StrategyKey,
    #[serde(rename = "retry")]
    pub policy: RetryPolicy,
}

#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Load {
    /// The number of clients that purchase in a loop. With a rate, they only run the warm-up.
    pub buyers: u32,
    /// Arrivals per second, in an open model.
    pub rate: Option<f64>,
    pub products: u32,
    /// How long clients keep starting purchases.
    pub duration: Duration,
    pub work: Duration,
    pub ttl: Duration,
    /// The first delay before a retry.
    pub base: Duration,
    /// The longest delay before a retry.
    pub cap: Duration,
    pub processes: u32,
}

impl Load {
    #[cfg(test)]
    pub(super) const EXAMPLE: Self = Self {
        buyers: 8,
        rate: None,
        products: 1,
        duration: Duration::from_secs(3),
        work: Duration::from_millis(10),
        ttl: Duration::from_secs(2),
        base: Duration::from_millis(5),
        cap: Duration::from_millis(100),
        processes: 1,
    };

    /// The loads of a comparison in words, for a title. They differ in at most one flag.
    pub(super) fn describe(loads: &[Self]) -> String {
        let Some(Self { rate, products, ttl, processes, .. }) = loads.last() else {
            return String::new();
        };
        let range = |of: fn(&Self) -> String| match (of(&loads[0]), of(&loads[loads.len() - 1])) {
            (first, last) if first == last => first,
            (first, last) => format!("{first} to {last}"),
        };
        let clients = match (rate, loads[0].buyers, loads[loads.len() - 1].buyers) {
            (Some(_), ..) => {
                let rates = range(|it| it.rate.unwrap_or_default().to_string());
                format!("{rates} random arrivals per second")
            }
            (None, first, last) => {
                let clients = race::describe_clients(last, *processes, ["client", "clients"]);
                if first == last { clients } else { format!("{first} to {clients}") }
            }
        };
        let products =
            if *products > 1 { format!(" on {products} products") } else { String::new() };
        let duration = range(|it| format!("{:?}", it.duration));
        let work = range(|it| duration::format(it.work));
        format!("{clients}{products} for {duration} (work {work}, TTL {ttl:?})")
    }

    /// How many clients arrive in a run; 0 without a rate.
    pub fn arrivals(&self) -> usize {
        (self.rate.unwrap_or_default() * self.duration.as_secs_f64()).round() as usize
    }

    /// The race of buyers under this load, for a product that does not sell out.
    pub fn race(&self, Cell { lock, policy }: Cell) -> Race {
        let Self { buyers, rate, duration, work, ttl, base, cap, processes, .. } = *self;
        let wait = match rate {
            Some(_) => duration.clamp(ARRIVAL_WAITS[0], ARRIVAL_WAITS[1]),
            // Long enough for any lease that was left behind to expire.
            None => duration + ttl,
        };
        let max_retries = u32::MAX;
        let retry =
            RetryOptions { policy, base, cap, max_retries, wait, ..RetryOptions::default() };
        let scenario = "compare";
        let units = STOCK_MAX;
        Race { scenario, lock, units, buyers, processes, work, ttl, patience: retry, mistake: None }
    }
}
