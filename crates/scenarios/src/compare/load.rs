//! What one run measures: a strategy with a retry policy, under a load.

use serde::Serialize;
use tokio::time::Duration;

use crate::harness::race::{self, Race};
use locklab_locks::{
    duration,
    wait::{RetryOptions, RetryPolicy},
};
use locklab_report::summary::short;
use locklab_shop::{measure::clock::millis, stock::STOCK_MAX, strategy::StrategyId};

/// The shortest and the longest time for which an arriving client waits. The longest is the default
/// of the HTTP API.
const ARRIVAL_WAITS: [Duration; 2] = [Duration::from_secs(2), Duration::from_secs(10)];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub struct Cell {
    pub lock: StrategyId,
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
    /// The work of each purchase, or its mean if there is a `tail`.
    pub work: Duration,
    /// `None` unless each purchase draws its own work.
    pub tail: Option<Tail>,
    pub ttl: Duration,
    /// The first delay before a retry.
    pub base: Duration,
    /// The delay of `fixed`, if that is not `base`.
    pub poll: Option<Duration>,
    /// The longest delay before a retry.
    pub cap: Duration,
    /// How long a client waits in total. `None` selects the default.
    pub wait: Option<Duration>,
    pub max_retries: Option<u32>,
    pub processes: u32,
}

/// The slow end of work that varies.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Tail {
    pub longest: Duration,
    /// The mean with each hold weighted by its length, E[S²] / E[S]: how long the hold is that an
    /// arrival finds in progress. Waits scale with this, and not with the mean.
    pub weighted_mean: Duration,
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
        poll: None,
        cap: Duration::from_millis(100),
        tail: None,
        wait: None,
        max_retries: None,
        processes: 1,
    };

    /// The loads of a comparison in words, for a title. They differ in at most one flag.
    pub fn describe(loads: &[Self]) -> String {
        let Some(Self { rate, products, work, tail, processes, .. }) = loads.last() else {
            return String::new();
        };
        let range = |value: fn(&Self) -> f64, words: fn(&Self) -> String| {
            let mut sorted = loads.to_vec();
            sorted.sort_by(|one, other| value(one).total_cmp(&value(other)));
            match (words(&sorted[0]), words(&sorted[sorted.len() - 1])) {
                (min, max) if min == max => min,
                (min, max) => format!("{min} to {max}"),
            }
        };
        let clients = match (rate, loads[0].buyers, loads[loads.len() - 1].buyers) {
            (Some(_), ..) => {
                let rates = range(
                    |it| it.rate.unwrap_or_default(),
                    |it| it.rate.unwrap_or_default().to_string(),
                );
                format!("{rates} random arrivals per second")
            }
            (None, first, last) => {
                let clients = race::describe_clients(last, *processes, ["client", "clients"]);
                if first == last { clients } else { format!("{first} to {clients}") }
            }
        };
        let products =
            if *products > 1 { format!(" on {products} products") } else { String::new() };
        let duration = range(|it| millis(it.duration), |it| format!("{:?}", it.duration));
        let work = match tail {
            Some(_) => format!("{}ms on average", short(millis(*work))),
            None => range(|it| millis(it.work), |it| duration::format(it.work)),
        };
        let ttl = range(|it| millis(it.ttl), |it| format!("{:?}", it.ttl));
        format!("{clients}{products} for {duration} (work {work}, TTL {ttl})")
    }

    /// How many clients arrive in a run; 0 without a rate.
    pub fn arrivals(&self) -> usize {
        (self.rate.unwrap_or_default() * self.duration.as_secs_f64()).round() as usize
    }

    /// The race of buyers under this load, for a product that does not sell out.
    pub fn race(&self, Cell { lock, policy }: Cell) -> Race {
        let Self { buyers, rate, duration, work, ttl, base, cap, processes, .. } = *self;
        let wait = self.wait.unwrap_or(match rate {
            Some(_) => duration.clamp(ARRIVAL_WAITS[0], ARRIVAL_WAITS[1]),
            // Long enough for any lease that was left behind to expire.
            None => duration + ttl,
        });
        let base = self.poll.filter(|_| policy == RetryPolicy::Fixed).unwrap_or(base);
        let max_retries = self.max_retries.unwrap_or(u32::MAX);
        let retry =
            RetryOptions { policy, base, cap, max_retries, wait, ..RetryOptions::default() };
        let scenario = "compare";
        let units = STOCK_MAX;
        Race { scenario, lock, units, buyers, processes, work, ttl, retry, mistake: None }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_of_a_title_ascend() {
        let loads = [(40.0, 10), (800.0, 4)].map(|(rate, seconds)| Load {
            rate: Some(rate),
            duration: Duration::from_secs(seconds),
            ..Load::EXAMPLE
        });
        let expected = "40 to 800 random arrivals per second for 4s to 10s (work 10ms, TTL 2s)";
        assert_eq!(Load::describe(&loads), expected);
    }
}
