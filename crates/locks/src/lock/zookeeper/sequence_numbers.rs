//! Parses the sequence numbers of a lock's nodes, including those that other clients created.

use std::ops::Range;

/// What comes before the number in a contender's name: in Curator's locks, in kazoo's, and in
/// kazoo's read locks.
const NODE_NAME_MARKERS: [&str; 3] = ["-lock-", "__lock__", "__rlock__"];
/// How many digits a number has, except for the longest negative ones.
const DIGITS: usize = 10;

/// Sequence numbers in this range are unique, and give the order of creation.
///
/// ZooKeeper's counter, the parent's `cversion`, stops at 2³¹ − 1 (`DataTree.createNode` never
/// lowers it). Later nodes get that number again, or numbers from −2³¹ up if their creates overlap.
/// The range ends earlier, because the minus sign is not recognized in names of unknown clients.
const MONOTONIC_RANGE: Range<i64> = 0..2_000_000_000;

/// The number that ZooKeeper has appended to a name. `None` if the name is not a contender's. What
/// comes before the number says nothing of the order, and differs between clients.
pub fn sequence(name: &str) -> Option<i64> {
    let marked = NODE_NAME_MARKERS.iter().find_map(|mark| name.rsplit_once(mark));
    match marked {
        Some((_, number)) if number.len() >= DIGITS => number.parse().ok(),
        // Another client's name. A minus may belong to that name.
        _ => name.get(name.len().checked_sub(DIGITS)?..)?.parse().ok(),
    }
}

/// Whether the sequence numbers give the order of these nodes.
pub fn are_numbered_in_order(names: &[String]) -> bool {
    names.iter().filter_map(|name| sequence(name)).all(|number| MONOTONIC_RANGE.contains(&number))
}

pub fn any(names: &[String]) -> bool {
    names.iter().any(|name| sequence(name).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    const GUID: &str = "6a3bd0cf-1d6b-4a55-8f0f-3a0f9bb1c9a1";

    fn curator(number: &str) -> String {
        format!("_c_{GUID}-lock-{number}")
    }

    #[test]
    fn parses_sequence_numbers_of_all_clients() {
        for (name, number) in [
            (curator("0000000007"), Some(7)),
            (curator("2147483647"), Some(i32::MAX.into())),
            (curator("-2147483648"), Some(i32::MIN.into())),
            (curator("-000000005"), Some(-5)),
            ("lock-0000000003".to_owned(), Some(3)),
            ("82a1ffe0__lock__0000000012".to_owned(), Some(12)),
            ("82a1ffe0__rlock__0000000013".to_owned(), Some(13)),
            ("x-72057594-0000000014".to_owned(), Some(14)),
            (curator(""), None),
            ("leases".to_owned(), None),
            ("a-name-without-a-number".to_owned(), None),
            ("zookeeper-ü000000001".to_owned(), None),
        ] {
            assert_eq!(sequence(&name), number, "{name}");
        }
    }

    #[test]
    fn numbers_at_the_counter_limit_give_no_order() {
        let with = |name: String| [curator("0000000004"), "leases".to_owned(), name];
        assert!(are_numbered_in_order(&with("a__lock__1999999999".to_owned())));
        for number in ["2147483647", "-2147483648", "-2147483646"] {
            for name in [curator(number), format!("a__lock__{number}"), format!("x-{number}")] {
                assert!(!are_numbered_in_order(&with(name.clone())), "{name}");
            }
        }
        assert!(any(&with(String::new())) && !any(&["leases".to_owned()]) && !any(&[]));
    }
}
