//! Ranks workloads by throughput. The speed of a shared host drifts by more than most strategies
//! differ, so each sample is divided by that of a reference that ran right before and after it.

use locklab_locks::error::Cause;
use locklab_shop::measure::sample::median;
use tokio::time::Duration;

use crate::{figures::figure, workload::Workload};

/// The standard normal quantile of a two-sided 95% confidence interval.
const Z_95: f64 = 1.96;

/// A median, with its 95% confidence interval.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Estimate {
    pub median: f64,
    pub low: f64,
    pub high: f64,
}

impl Estimate {
    /// The bounds are order statistics, which assume nothing about the distribution. With fewer
    /// than six samples, they are the extremes, and the confidence is lower.
    fn of(samples: &[f64]) -> Self {
        let mut sorted = samples.to_vec();
        sorted.sort_by(f64::total_cmp);
        let count = sorted.len() as f64;
        let outside = ((count - 1.0 - Z_95 * count.sqrt()) / 2.0) as usize;
        let inside = &sorted[outside..sorted.len() - outside];
        let bound = |sample: Option<&f64>| sample.copied().unwrap_or(f64::NAN);
        Self { median: median(inside), low: bound(inside.first()), high: bound(inside.last()) }
    }

    /// For example, `590 (570–620)`.
    pub fn describe(self) -> String {
        format!("{} ({}–{})", figure(self.median), figure(self.low), figure(self.high))
    }

    /// The places that this may take among `all`, which include it. The greatest is first, and
    /// overlapping intervals are tied.
    pub fn rank(self, all: &[Self]) -> String {
        let best = 1 + all.iter().filter(|other| other.low > self.high).count();
        let worst = all.len() - all.iter().filter(|other| other.high < self.low).count();
        if best == worst { best.to_string() } else { format!("{best}–{worst}") }
    }
}

/// The samples of all rounds.
#[derive(Default)]
struct Samples {
    reference: Vec<f64>,
    /// For each workload, its throughput relative to the reference's.
    ratios: Vec<Vec<f64>>,
}

impl Samples {
    /// Adds a round. `reference` has a sample before each workload's, and one after the last.
    fn add_round(&mut self, reference: &[f64], workloads: &[(usize, f64)]) {
        self.ratios.resize(workloads.len(), Vec::new());
        for (&(index, throughput), beside) in workloads.iter().zip(reference.windows(2)) {
            self.ratios[index].push(throughput / beside[0].midpoint(beside[1]));
        }
        self.reference.extend(reference);
    }

    /// The throughput of each workload at the host's median speed.
    fn estimates(&self) -> Vec<Estimate> {
        let scale = median(&self.reference);
        let scaled = |ratios: &Vec<f64>| ratios.iter().map(|it| it * scale).collect::<Vec<_>>();
        self.ratios.iter().map(|ratios| Estimate::of(&scaled(ratios))).collect()
    }
}

/// Estimates the throughput of each workload from one sample per round. Successive rounds run in
/// opposite orders, so that no workload always follows the same one.
pub async fn measure(
    reference: &Workload,
    workloads: &[&Workload],
    duration: Duration,
    rounds: u32,
) -> Result<Vec<Estimate>, Cause> {
    let mut samples = Samples::default();
    let mut order: Vec<usize> = (0..workloads.len()).collect();
    for round in 1..=rounds {
        eprintln!("[{round}/{rounds}] Ranking {} workloads…", workloads.len());
        let mut beside = vec![reference.steady_throughput(duration / 2).await?];
        let mut throughputs = Vec::new();
        for &index in &order {
            throughputs.push((index, workloads[index].steady_throughput(duration).await?));
            beside.push(reference.steady_throughput(duration / 2).await?);
        }
        samples.add_round(&beside, &throughputs);
        order.reverse();
    }
    Ok(samples.estimates())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected bounds are from the binomial distribution with p = 0.5.
    #[test]
    fn intervals_are_those_of_the_sign_test() {
        for (count, low, high) in [(1, 1, 1), (6, 1, 6), (20, 6, 15), (30, 10, 21), (100, 40, 61)] {
            let samples: Vec<f64> = (1..=count).rev().map(f64::from).collect();
            let median = f64::from(count + 1) / 2.0;
            let expected = Estimate { median, low: low.into(), high: high.into() };
            assert_eq!(Estimate::of(&samples), expected, "{count} samples");
        }
    }

    #[test]
    fn overlapping_intervals_are_tied() {
        let all = [[900.0, 990.0], [700.0, 800.0], [600.0, 750.0], [500.0, 650.0], [101.0, 102.0]];
        let all = all.map(|samples| Estimate::of(&samples));
        assert_eq!(all.map(|own| own.rank(&all)), ["1", "2–3", "2–4", "3–4", "5"]);
    }

    #[test]
    fn the_drift_of_the_host_cancels_out() {
        let mut samples = Samples::default();
        for speed in [1.0, 2.0, 4.0] {
            samples.add_round(&[1_000.0 * speed; 3], &[(1, 480.0 * speed), (0, 500.0 * speed)]);
        }
        let described: Vec<_> = samples.estimates().into_iter().map(Estimate::describe).collect();
        assert_eq!(described, ["1,000 (1,000–1,000)", "960 (960–960)"]);
    }
}
