//! Summary statistics and number formatting.

/// The minimum, median and maximum of some samples.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Summary {
    /// The minimum.
    pub min: f64,
    /// The median: for an even count, the mean of the two middle samples.
    pub median: f64,
    /// The maximum.
    pub max: f64,
    /// How many samples there are.
    pub count: usize,
}

impl Summary {
    /// Summarizes the finite samples. `None` if there are none.
    #[must_use]
    pub fn of(samples: &[f64]) -> Option<Self> {
        let mut finite = samples.to_vec();
        finite.retain(|it| it.is_finite());
        let count = finite.len();
        let middle = count.checked_sub(1)? / 2;
        // Selection takes linear time, which matters for a million imported samples.
        let (below, &mut low, above) = finite.select_nth_unstable_by(middle, f64::total_cmp);
        let min = below.iter().copied().fold(low, f64::min);
        let max = above.iter().copied().fold(low, f64::max);
        let is_even = count.is_multiple_of(2);
        let high = if is_even { above.iter().copied().fold(max, f64::min) } else { low };
        // Each is halved first, because their sum could overflow.
        Some(Self { min, median: low / 2.0 + high / 2.0, max, count })
    }

    /// The median with this unit, and the range if there are several samples.
    #[must_use]
    pub fn words(&self, unit: &str) -> String {
        let median = short(self.median) + unit;
        match self.count {
            1 => median,
            _ => format!("{median} ({} to {})", short(self.min), short(self.max)),
        }
    }
}

/// The finite samples, in ascending order.
pub(super) fn sorted(samples: &[f64]) -> Vec<f64> {
    let mut sorted: Vec<f64> = samples.iter().copied().filter(|it| it.is_finite()).collect();
    sorted.sort_by(f64::total_cmp);
    sorted
}

/// Formats a number with about three significant digits.
#[must_use]
pub fn short(number: f64) -> String {
    match number.abs() {
        0.0 => "0".to_owned(),
        it if !(1e-3..1e6).contains(&it) => format!("{number:.1e}"),
        it => {
            let decimals =
                if it < 10.0 { 2 + usize::from(it < 1.0) } else { usize::from(it < 100.0) };
            let text = format!("{number:.decimals$}");
            // Without decimals, a zero at the end belongs to the number.
            if decimals == 0 {
                return text;
            }
            text.trim_end_matches('0').trim_end_matches('.').to_owned()
        }
    }
}

/// Formats an imprecise number with two significant digits.
#[must_use]
pub fn rough(number: f64) -> String {
    let rounded = format!("{number:.1e}").parse::<f64>();
    rounded.unwrap_or(number).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn samples_come_to_a_few_numbers() {
        assert_eq!(Summary::of(&[]), None);
        assert_eq!(Summary::of(&[f64::NAN, f64::INFINITY]), None);
        let summary = |samples: &[f64]| Summary::of(samples).unwrap();
        assert_eq!(summary(&[3.0, 1.0, 2.0]).median, 2.0);
        assert_eq!(summary(&[4.0, 1.0, 2.0, 3.0]).median, 2.5);
        assert_eq!(summary(&[f64::MAX, f64::MAX]).median, f64::MAX);
        let one = summary(&[7.0, f64::NAN]);
        assert_eq!((one.min, one.median, one.max, one.count), (7.0, 7.0, 7.0, 1));
    }

    #[test]
    fn numbers_are_short() {
        let texts = [0.0, 0.25, 1.0, 1.234, 20.0, 45.67, 123.4, 999_999.0, 1e300, -1e-9];
        let texts = texts.map(short);
        let expected =
            ["0", "0.25", "1", "1.23", "20", "45.7", "123", "999999", "1.0e300", "-1.0e-9"];
        assert_eq!(texts, expected);
    }

    #[test]
    fn rough_numbers_have_two_digits() {
        let texts = [0.0, 0.0123, 0.5, 4.26, 9.97, 41.0, 277.0, 27_210.0].map(rough);
        assert_eq!(texts, ["0", "0.012", "0.5", "4.3", "10", "41", "280", "27000"]);
    }
}
