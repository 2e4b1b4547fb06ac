//! Keeps sequences apart, so that an id tells which sequence it came from.
//!
//! Otherwise, order 7 and item 7 would look like one generated value, and a wrong foreign key would
//! go unnoticed. Applications must already accept gaps, because a rollback leaves one.

use std::collections::BTreeMap;

/// More than a typical run takes from one sequence.
const GAP: i64 = 100;

pub(super) type Positions = BTreeMap<String, i64>;

/// Where the sequences that have moved since `seed` should continue, perhaps with the new ones.
pub(super) fn spread(seed: &Positions, now: &Positions, includes_new: bool) -> Positions {
    let has_moved = |(name, position): &(&String, &i64)| {
        seed.get(*name).map_or(includes_new, |it| it < position)
    };
    let mut moved: Vec<(&String, &i64)> = now.iter().filter(has_moved).collect();
    moved.sort_by_key(|(_, position)| **position);
    let mut floor = i64::MIN;
    let place = |(name, position): (&String, &i64)| {
        // A narrower gap is left alone, so that two sequences do not push each other in every run.
        let position = if *position < floor { floor.saturating_add(GAP / 2) } else { *position };
        floor = position.saturating_add(GAP / 2);
        (name.clone(), position)
    };
    moved.into_iter().map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_used_sequences_that_are_close_are_moved() {
        let positions =
            |all: &[(&str, i64)]| all.iter().map(|(name, it)| ((*name).to_owned(), *it)).collect();
        let seed = positions(&[("items", 0), ("orders", 0), ("unused", 3), ("users", 9_000)]);
        let now = positions(&[("items", 2), ("orders", 2), ("unused", 3), ("users", 9_001)]);
        let expected: Positions = positions(&[("items", 2), ("orders", 102), ("users", 9_001)]);
        assert_eq!(spread(&seed, &now, false), expected);
        assert_eq!(spread(&seed, &expected, false), expected);
    }
}
