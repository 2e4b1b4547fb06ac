//! A random number source that tests can seed.

use std::{cell::RefCell, sync::Arc};

use parking_lot::Mutex;
use rand::{
    Rng, RngExt, SeedableRng,
    distr::{Distribution, StandardUniform},
    rngs::StdRng,
};

thread_local! {
    /// The generator set by [`RandomSource::seed_thread`].
    static SEQUENCE: RefCell<Option<StdRng>> = const { RefCell::new(None) };
}

/// A source of random values: the operating system, or a [seed](Self::seeded) for reproducible
/// values. All clones of a seeded source share one sequence.
#[derive(Clone, Default)]
pub struct RandomSource(Option<Arc<Mutex<dyn Rng + Send>>>);

impl RandomSource {
    /// A source seeded with `seed`. For tests only: the seed makes every token predictable.
    #[must_use]
    pub fn seeded(seed: u64) -> Self {
        Self(Some(Arc::new(Mutex::new(StdRng::seed_from_u64(seed)))))
    }

    /// Seeds every unseeded source on this thread. For tests of single-threaded programs only.
    pub fn seed_thread(seed: u64) {
        SEQUENCE.set(Some(StdRng::seed_from_u64(seed)));
    }

    /// Draws the next value.
    pub fn draw<T>(&self) -> T
    where
        StandardUniform: Distribution<T>,
    {
        match &self.0 {
            None => SEQUENCE.with_borrow_mut(|sequence| match sequence {
                Some(sequence) => sequence.random(),
                // The thread's generator is a cryptographic one, seeded by the operating system.
                None => rand::rng().random(),
            }),
            Some(sequence) => sequence.lock().random(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn three(source: &RandomSource) -> [u64; 3] {
        [(); 3].map(|()| source.draw())
    }

    #[test]
    fn a_seed_gives_the_same_values_again() {
        let first = three(&RandomSource::seeded(1));
        assert_eq!(three(&RandomSource::seeded(1)), first);
        assert_ne!(three(&RandomSource::seeded(2)), first);
        assert_ne!(three(&RandomSource::default()), three(&RandomSource::default()));
        let one = RandomSource::seeded(1);
        let clone = RandomSource::seeded(1);
        let sequence = clone.clone();
        let shared = clone;
        assert_eq!([one.draw::<u64>(), one.draw()], [sequence.draw::<u64>(), shared.draw()]);
    }
}
