//! Sorts durations in linear time. `make run` does not optimize this package, and there the
//! standard sort takes over a second for a million samples.

/// The bits of a number that each pass sorts by.
const BITS: usize = 16;

/// Sorts numbers that are not negative. Their bits are in the same order as their values.
pub fn sorted(numbers: &[f64]) -> Vec<f64> {
    let mut numbers = numbers.to_vec();
    if numbers.len() < 1 << BITS {
        numbers.sort_by(f64::total_cmp);
        return numbers;
    }
    let mut buckets = vec![Vec::new(); 1 << BITS];
    for shift in (0..u64::BITS).step_by(BITS) {
        for &number in &numbers {
            buckets[(number.to_bits() >> shift) as usize % (1 << BITS)].push(number);
        }
        numbers.clear();
        for bucket in &mut buckets {
            numbers.append(bucket);
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    use rand::{RngExt, SeedableRng, rngs::SmallRng};

    #[test]
    fn the_order_is_that_of_the_standard_sort() {
        let mut rng = SmallRng::seed_from_u64(1);
        let mut numbers: Vec<f64> =
            (0..70_000).map(|_| rng.random::<f64>().powi(9) * 1e8).collect();
        numbers.extend([1.0_f64.next_up(), 1.0, 0.0, 1.0]);
        let mut expected = numbers.clone();
        expected.sort_by(f64::total_cmp);
        assert_eq!(super::sorted(&numbers), expected);
    }
}
