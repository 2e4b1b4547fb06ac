//! Sources of hold times and work durations: a file of measurements, or a log-normal distribution.

use std::{
    fs::File,
    io::{self, Read},
    path::Path,
};

use rand::{rngs::SmallRng, seq::IndexedRandom};
use rand_distr::{Distribution, LogNormal};
use tokio::{task, time::Duration};

use crate::ScenarioError;
use locklab_cli::{Config, HoldsFormat};
use locklab_hold_times::{BYTES_MAX, HoldTimes, Options};
use locklab_report::Table;

/// The 99th percentile of the standard normal distribution.
const Z_99: f64 = 2.326_347_874;
/// Work takes at most this many times its 99th percentile, so that a run ends.
const WORK_MAX: u32 = 10;

/// The error if a signal comes before there is anything to report.
pub const STOPPED: &str = "interrupted before anything was measured";

/// Reads the file of `--holds`. `-` is standard input.
pub async fn load(
    config: &Config,
    path: &Path,
    format: &HoldsFormat,
) -> Result<HoldTimes, ScenarioError> {
    let path = path.to_owned();
    let format = format.clone();
    // Read on a blocking thread: the input may never end, and a signal must still stop the process.
    let read = task::spawn_blocking(move || {
        let column = format.column.as_deref();
        let count_column = format.count_column.as_deref();
        let unit = format.unit.as_deref();
        read(&path, Options { column, count_column, unit, decimal_mark: format.decimal_mark })
    });
    let read = config.stop.run_until_cancelled(read).await;
    let read = read.ok_or_else(|| ScenarioError::NotMeasured(STOPPED.to_owned()))?;
    read.map_err(io::Error::from)?
}

/// How the file was read.
pub fn input_table(HoldTimes { rows, column, unit, skipped, .. }: &HoldTimes) -> Table {
    let row = vec![column.clone(), unit.clone(), rows.to_string(), skipped.describe()];
    Table::new(
        "input",
        "Input",
        &[
            ("column", "column"),
            ("unit", "unit"),
            ("rows-read", "rows read"),
            ("rows-skipped", "rows skipped"),
        ],
        vec![row],
    )
}

fn read(path: &Path, options: Options<'_>) -> Result<HoldTimes, ScenarioError> {
    let usage_error =
        |what: String| ScenarioError::Usage(format!("--holds {}: {what}", path.display()));
    // One byte more than the limit tells a file that is too large from one that fits.
    let mut bytes = Vec::new();
    let limit = BYTES_MAX as u64 + 1;
    let read = if path.as_os_str() == "-" {
        io::stdin().lock().take(limit).read_to_end(&mut bytes)
    } else {
        File::open(path).and_then(|file| file.take(limit).read_to_end(&mut bytes))
    };
    read.map_err(|error| {
        usage_error(format!("{error}. Specify a readable file, or pass `-` to read standard input"))
    })?;
    locklab_hold_times::parse(&bytes, options).map_err(usage_error)
}

/// Work whose duration has a log-normal distribution.
pub struct Work {
    millis: LogNormal<f64>,
    max: Duration,
}

impl Work {
    /// Work with this median and this 99th percentile.
    pub fn between(median: Duration, p99: Duration) -> Result<Self, ScenarioError> {
        if p99 < median {
            let text = format!("--work-p99 must be at least --work-p50 ({median:?})");
            return Err(ScenarioError::Usage(text));
        }
        let median_ms = median.as_secs_f64() * 1e3;
        let p99_ms = p99.as_secs_f64() * 1e3;
        let millis = LogNormal::new(median_ms.ln(), (p99_ms / median_ms).ln() / Z_99);
        let millis =
            millis.map_err(|error| ScenarioError::Usage(format!("--work-p99: {error}")))?;
        Ok(Self { millis, max: p99 * WORK_MAX })
    }

    /// Draws `count` pieces of work.
    pub fn draw(&self, count: usize, rng: &mut SmallRng) -> Vec<Duration> {
        let most_ms = self.max.as_secs_f64() * 1e3;
        let draws = (0..count).map(|_| self.millis.sample(rng).min(most_ms));
        draws.map(|ms| Duration::from_secs_f64(ms / 1e3)).collect()
    }
}

/// Draws `count` of these samples, given in ms. Each can be drawn several times.
pub fn resample(samples: &[f64], count: usize, rng: &mut SmallRng) -> Vec<Duration> {
    let draws = (0..count).filter_map(|_| samples.choose(rng));
    draws.map(|ms| Duration::from_secs_f64(ms / 1e3)).collect()
}

#[cfg(test)]
mod tests {
    use rand::SeedableRng;

    use super::*;

    fn rng(seed: u64) -> SmallRng {
        SmallRng::seed_from_u64(seed)
    }

    #[test]
    fn work_has_the_quantiles_that_were_asked_for() {
        let [median, p99] = [10, 60].map(Duration::from_millis);
        let work = Work::between(median, p99).unwrap();
        let mut works = work.draw(20_000, &mut rng(1));
        works.sort_unstable();
        let near = |work: Duration, expected: Duration| work.abs_diff(expected) < expected / 10;
        assert!(near(works[10_000], median) && near(works[19_800], p99), "{:?}", works[19_800]);
        assert!(works[19_999] <= p99 * WORK_MAX);
        assert!(Work::between(p99, median).is_err());
        let same = Work::between(median, median).unwrap().draw(3, &mut rng(1));
        assert!(same.iter().all(|work| near(*work, median)), "{same:?}");
    }

    #[test]
    fn the_same_seed_draws_the_same_work() {
        let draw = |seed| resample(&[1.0, 2.5, 3_000.0], 50, &mut rng(seed));
        assert_eq!(draw(7), draw(7));
        assert_ne!(draw(7), draw(8));
        let mut works = draw(7);
        works.sort_unstable();
        works.dedup();
        assert_eq!(works, [1_000, 2_500, 3_000_000].map(Duration::from_micros));
    }
}
