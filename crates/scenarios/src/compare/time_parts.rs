//! Where the time of some purchases went: of all of them, and of the slowest.

use std::cmp::Reverse;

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
    purchases: usize,
}

impl TimeParts {
    /// Sums up the purchases of one run.
    pub fn of(times: &[TimeSpent]) -> Self {
        let mut sorted = Vec::from_iter(times);
        sorted.sort_by_cached_key(|it| Reverse(it.total()));
        let sum = |times: &[&TimeSpent]| {
            let each = times.iter().map(|&&time| Sum { time, purchases: 1 });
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
        Self { purchases: self.purchases + other.purchases, ..self }
    }

    /// The mean of each part per purchase, in ms.
    pub fn means_ms(&self) -> Vec<f64> {
        let mean = |&part: &Part| millis(self.time[part]) / self.purchases.max(1) as f64;
        Part::VARIANTS.iter().map(mean).collect()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn the_slowest_purchases_have_parts_of_their_own() {
        let spent = |part, ms| {
            let mut time = TimeSpent::default();
            time.add(part, Duration::from_millis(ms));
            time
        };
        let mut times = vec![spent(Part::Work, 10); 200];
        times[7] = spent(Part::Retry, 400);
        times[99] = spent(Part::Lock, 200);
        let one = TimeParts::of(&times);
        for TimeParts { all, slowest } in [one, one.and(one).and(TimeParts::of(&[]))] {
            assert_eq!(all.means_ms(), [1.0, 2.0, 0.0, 0.0, 0.0, 9.9, 0.0]);
            assert_eq!(slowest.means_ms(), [100.0, 200.0, 0.0, 0.0, 0.0, 0.0, 0.0]);
        }
    }
}
