//! Where the time of some purchases went: of all of them, and of the slowest.

use std::{cmp::Reverse, time::Duration};

use strum::VariantArray;

use locklab_shop::{
    measure::clock::millis,
    time::{Part, TimeSpent},
};

#[derive(Debug, Clone, Copy, Default)]
pub struct TimeParts {
    pub all: Sum,
    /// The slowest 1% of each run, and at least one purchase.
    pub slowest: Sum,
}

/// The time of several purchases.
#[derive(Debug, Clone, Copy, Default)]
pub struct Sum {
    time: TimeSpent,
    /// The wait for one of `--threads`, which comes before every part.
    thread: Duration,
    purchases: usize,
}

impl TimeParts {
    /// Sums up the purchases of one run.
    pub fn of(times: &[(TimeSpent, Duration)]) -> Self {
        let mut sorted = Vec::from_iter(times);
        sorted.sort_by_cached_key(|(time, thread)| Reverse(time.total() + *thread));
        let sum = |times: &[&(TimeSpent, Duration)]| {
            let each = times.iter().map(|&&(time, thread)| Sum { time, thread, purchases: 1 });
            each.fold(Sum::default(), Sum::and)
        };
        Self { all: sum(&sorted), slowest: sum(&sorted[..times.len().div_ceil(100)]) }
    }

    pub fn and(self, other: Self) -> Self {
        Self { all: self.all.and(other.all), slowest: self.slowest.and(other.slowest) }
    }
}

impl Sum {
    fn and(mut self, other: Self) -> Self {
        other.time.parts().for_each(|(part, time)| self.time.add(part, time));
        Self {
            purchases: self.purchases + other.purchases,
            thread: self.thread + other.thread,
            ..self
        }
    }

    /// The mean of each part per purchase, in ms. With threads, the wait for one comes last.
    pub fn means_ms(&self, has_threads: bool) -> Vec<f64> {
        let parts = Part::VARIANTS.iter().map(|it| self.time[*it]);
        let times = parts.chain(has_threads.then_some(self.thread));
        times.map(|it| millis(it) / self.purchases.max(1) as f64).collect()
    }

    /// Whether purchases spent longer waiting for a thread than on one.
    pub fn lacks_threads(&self) -> bool {
        self.thread > self.time.total()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_slowest_purchases_have_parts_of_their_own() {
        let spent = |part, ms| {
            let mut time = TimeSpent::default();
            time.add(part, Duration::from_millis(ms));
            (time, Duration::ZERO)
        };
        let mut times = vec![spent(Part::Work, 10); 200];
        times[7] = spent(Part::Retry, 400);
        times[99] = spent(Part::Lock, 200);
        let one = TimeParts::of(&times);
        for TimeParts { all, slowest } in [one, one.and(one).and(TimeParts::of(&[]))] {
            assert_eq!(all.means_ms(false), [1.0, 2.0, 0.0, 0.0, 0.0, 9.9, 0.0]);
            assert_eq!(slowest.means_ms(false), [100.0, 200.0, 0.0, 0.0, 0.0, 0.0, 0.0]);
        }
    }
}
