//! The work of `--holds`: each purchase draws one of the user's hold times.

use std::path::Path;

use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::SliceRandom};
use tokio::time::Duration;

use crate::{
    ScenarioError,
    choose_ttl::hold_times,
    harness::{load::Tail, race::arrivals::Arrival},
};
use locklab_cli::{Config, HoldsFormat};
use locklab_hold_times::HoldTimes;
use locklab_report::{counted, summary::short};
use locklab_shop::measure::sample;

/// The longest hold, which is also the limit of `--work`.
const HOLD_MAX_MS: f64 = 20_000.0;

pub struct Holds {
    /// The name of the file, without its folder.
    pub name: String,
    pub times: HoldTimes,
    /// With `--latency`, the times are only the work.
    includes_round_trips: bool,
}

impl Holds {
    pub async fn read(
        config: &Config,
        path: &Path,
        format: &HoldsFormat,
    ) -> Result<Self, ScenarioError> {
        let times = hold_times::load(config, path, format).await?;
        let too_long = Vec::from_iter(times.sorted.iter().filter(|it| **it > HOLD_MAX_MS));
        if let Some(&longest) = too_long.last() {
            return Err(ScenarioError::Usage(format!(
                "--holds {}: the limit is 20 s, but the file has {} above that, up to {} s. The \
                 unit was read as {}. Correct it with --unit, or remove those rows",
                path.display(),
                counted(too_long.len() as u64, "hold time", "hold times"),
                short(longest / 1e3),
                times.unit,
            )));
        }
        let name = match path.file_name().filter(|_| path.as_os_str() != "-") {
            Some(name) => name.to_string_lossy().into_owned(),
            None => "standard input".to_owned(),
        };
        Ok(Self { name, times, includes_round_trips: config.latency.is_zero() })
    }

    pub fn mean(&self) -> Duration {
        from_millis(sample::mean(&self.times.sorted))
    }

    pub fn tail(&self) -> Tail {
        let sorted = &self.times.sorted;
        let squares: f64 = sorted.iter().map(|it| it * it).sum();
        Tail {
            longest: from_millis(sorted[sorted.len() - 1]),
            weighted_mean: from_millis(squares / sorted.iter().sum::<f64>()),
            includes_round_trips: self.includes_round_trips,
        }
    }

    /// Gives each arrival a hold as its work.
    pub fn assign(&self, arrivals: &mut [Arrival], seed: u64) {
        // The arrivals were drawn from `seed` itself.
        let works = self.draw(arrivals.len(), &mut SmallRng::seed_from_u64(!seed));
        arrivals.iter_mut().zip(works).for_each(|(arrival, work)| arrival.work = work);
    }

    /// Draws one hold from each of `count` equal strata, in random order. Independent draws would
    /// give a short run another share of slow holds, and so another load, than the file has.
    fn draw(&self, count: usize, rng: &mut SmallRng) -> Vec<Duration> {
        let sorted = &self.times.sorted;
        let draw = |stratum: usize| {
            let share = (stratum as f64 + rng.random::<f64>()) / count as f64;
            from_millis(sorted[((share * sorted.len() as f64) as usize).min(sorted.len() - 1)])
        };
        let mut works: Vec<Duration> = (0..count).map(draw).collect();
        works.shuffle(rng);
        works
    }
}

fn from_millis(millis: f64) -> Duration {
    Duration::from_micros((millis * 1e3).round() as u64)
}

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    /// 12 ms, but 1% take 800 ms.
    pub fn slow_tail() -> Holds {
        let file = "12ms\n".repeat(99) + "800ms\n";
        let times = locklab_hold_times::parse(file.as_bytes(), Default::default()).unwrap();
        Holds { name: String::new(), times, includes_round_trips: true }
    }

    #[test]
    fn every_run_has_the_share_of_slow_holds_of_the_file() {
        let holds = slow_tail();
        let draw = |seed| holds.draw(500, &mut SmallRng::seed_from_u64(seed));
        for seed in 0..20 {
            assert_eq!(draw(seed).iter().sum::<Duration>(), holds.mean() * 500);
        }
        assert_eq!(draw(1), draw(1));
        assert_ne!(draw(1), draw(2));
    }
}
