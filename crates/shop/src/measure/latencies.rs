//! A histogram of latencies that can be added across processes, and subtracted across time.

use serde::{Deserialize, Serialize};
use tokio::time::Duration;

/// The upper bound of the first bucket, in seconds.
const BOUND_MIN: f64 = 0.0001;
/// The bounds double after this many buckets, so each is 9% above the one before.
const BUCKETS_PER_DOUBLING: f64 = 8.0;

/// How many latencies fell into each bucket, up to the slowest.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Latencies(Vec<i64>);

impl Latencies {
    pub fn record(&mut self, latency: Duration) {
        let doublings = (latency.as_secs_f64() / BOUND_MIN).log2();
        *self.bucket((doublings * BUCKETS_PER_DOUBLING).ceil() as usize) += 1;
    }

    /// Adds other latencies this many times. -1 subtracts them.
    pub fn add(&mut self, other: &Self, factor: i64) {
        for (index, count) in other.0.iter().enumerate().rev() {
            *self.bucket(index) += factor * count;
        }
    }

    fn bucket(&mut self, index: usize) -> &mut i64 {
        if index >= self.0.len() {
            self.0.resize(index + 1, 0);
        }
        &mut self.0[index]
    }

    /// A quantile, rounded up to the bound of its bucket. `None` without latencies.
    #[must_use]
    pub fn quantile(&self, part: f64) -> Option<Duration> {
        let rank = (part * self.0.iter().sum::<i64>() as f64).ceil().max(1.0) as i64;
        let mut below = 0;
        let index = self.0.iter().position(|count| {
            below += count;
            below >= rank
        })?;
        Some(Duration::from_secs_f64(BOUND_MIN * (index as f64 / BUCKETS_PER_DOUBLING).exp2()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quantile_is_at_most_a_tenth_too_high() {
        let mut latencies = Latencies::default();
        assert_eq!(latencies.quantile(0.99), None);
        latencies.record(Duration::ZERO);
        let earlier = latencies.clone();
        (1..=1_000).for_each(|millis| latencies.record(Duration::from_millis(millis)));
        latencies.add(&earlier, -1);
        for (part, millis) in [(0.001, 1.0), (0.5, 500.0), (0.99, 990.0)] {
            let ratio = latencies.quantile(part).unwrap().as_secs_f64() * 1e3 / millis;
            assert!((1.0..1.1).contains(&ratio), "{part}: {ratio}");
        }
    }
}
