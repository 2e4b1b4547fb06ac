//! Statistics for `choose-ttl`: required sample sizes and binomial confidence intervals. Nothing
//! here uses a clock or a store.

use statrs::distribution::{Beta, ContinuousCDF};

/// The significance level, for 95% confidence.
pub const ALPHA: f64 = 0.05;

/// How many samples are needed to bound a quantile from above. With fewer, even the greatest sample
/// may well be below the quantile.
pub fn samples_for(q: f64) -> usize {
    (ALPHA.ln() / q.ln()).ceil() as usize
}

/// `k` of `n` samples.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Proportion {
    pub k: u64,
    pub n: u64,
}

impl Proportion {
    /// How many samples are greater than `limit`.
    pub fn above(sorted: &[f64], limit: f64) -> Self {
        let below = sorted.partition_point(|sample| *sample <= limit);
        Self { k: (sorted.len() - below) as u64, n: sorted.len() as u64 }
    }

    /// The fraction, from 0 to 1.
    pub fn ratio(self) -> f64 {
        self.k as f64 / self.n as f64
    }

    /// The Clopper-Pearson interval (Biometrika 26, 1934). It is one-sided if `k` is 0 or `n`: at a
    /// significance level of 5%, the bound is then close to 3/n (the rule of three).
    pub fn interval(self, alpha: f64) -> (f64, f64) {
        let is_one_sided = self.k == 0 || self.k == self.n;
        self.bounds(if is_one_sided { alpha } else { alpha / 2.0 })
    }

    /// The lowest and the highest share of `n` samples that are compatible with any probability
    /// from `low` to `high`. A result further off has a probability below `alpha`.
    pub fn plausible(n: u64, (low, high): (f64, f64), alpha: f64) -> (f64, f64) {
        let all = Vec::from_iter((0..=n).map(|k| Self { k, n }));
        let first = all.partition_point(|it| it.bounds(alpha / 2.0).1 < low);
        let end = all.partition_point(|it| it.bounds(alpha / 2.0).0 <= high);
        let share = |k: usize| k as f64 / n.max(1) as f64;
        (share(first), share(end.saturating_sub(1)))
    }

    /// The probabilities at which the upper and the lower binomial tail of `k` equal `alpha`. Both
    /// are quantiles of beta distributions.
    fn bounds(self, alpha: f64) -> (f64, f64) {
        let k = self.k as f64;
        let rest = (self.n - self.k) as f64;
        let quantile = |a: f64, b: f64, part: f64| Some(Beta::new(a, b).ok()?.inverse_cdf(part));
        // If `k` is 0, there is no lower bound; if it is `n`, there is no upper bound.
        let min = quantile(k, rest + 1.0, alpha).unwrap_or(0.0);
        let max = quantile(k + 1.0, rest, 1.0 - alpha).unwrap_or(1.0);
        (min, max)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn high_quantiles_need_many_samples() {
        // These numbers are from Wilks, Annals of Mathematical Statistics 12, 1941.
        assert_eq!([samples_for(0.5), samples_for(0.9), samples_for(0.95)], [5, 29, 59]);
        assert_eq!([samples_for(0.99), samples_for(0.999)], [299, 2_995]);
        // The lowest `--risk` must be provable with the highest `--samples`.
        assert!(samples_for(1.0 - 3e-6) <= 1_000_000 && samples_for(1.0 - 2.9e-6) > 1_000_000);
    }

    fn is_close(actual: f64, expected: f64) -> bool {
        (actual - expected).abs() < 5e-5
    }

    #[test]
    fn a_sample_as_long_as_the_limit_is_not_above_it() {
        assert_eq!(Proportion::above(&[1.0, 2.0, 2.0, 3.0], 2.0), Proportion { k: 1, n: 4 });
        assert_eq!(Proportion::above(&[1.0], 0.0).ratio(), 1.0);
    }

    /// The expected values are from R's `binom.test`, and for `k` = 0 from `1 - 0.05^(1/n)`.
    #[test]
    fn intervals_are_those_of_clopper_and_pearson() {
        for (k, n, low, high) in [
            (1, 10, 0.002_53, 0.445_02),
            (5, 100, 0.016_43, 0.112_83),
            (50, 100, 0.398_32, 0.601_68),
            (8, 10, 0.443_90, 0.974_79),
            (0, 300, 0.0, 0.009_94),
            (0, 3_000, 0.0, 0.001_00),
            (10, 10, 0.741_13, 1.0),
        ] {
            let actual = Proportion { k, n }.interval(ALPHA);
            assert!(is_close(actual.0, low) && is_close(actual.1, high), "{k} of {n}: {actual:?}");
        }
        let many = Proportion { k: 500_000, n: 1_000_000 }.interval(ALPHA);
        assert!((many.0 - 0.499_02).abs() < 1e-5 && (many.1 - 0.500_98).abs() < 1e-5, "{many:?}");
    }

    #[test]
    fn improbable_share_is_implausible() {
        let plausible = |k, range| {
            let (min, max) = Proportion::plausible(100, range, 1e-4);
            (min..=max).contains(&Proportion { k, n: 100 }.ratio())
        };
        assert!(plausible(50, (0.5, 0.5)) && plausible(66, (0.5, 0.5)));
        assert!(!plausible(75, (0.5, 0.5)) && !plausible(25, (0.5, 0.5)));
        assert!(
            plausible(75, (0.5, 0.7)) && plausible(0, (0.0, 0.0)) && plausible(100, (1.0, 1.0))
        );
        assert!(!plausible(1, (0.0, 0.0)) && !plausible(99, (1.0, 1.0)));
    }
}
