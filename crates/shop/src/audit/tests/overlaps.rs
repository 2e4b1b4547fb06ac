//! Tests the count of overlapping pairs against a brute-force count.

use proptest::{collection::vec, prelude::*};

use crate::{
    audit::{findings::EXAMPLES_MAX, judge},
    history::{
        EventKind, Record,
        examples::{granted, record, released},
    },
    stock::ledger::Tally,
};

/// A lease: its clock, its token, when it was granted, how long it was held, how long it was valid.
type Hold = (u8, u8, u64, u64, Option<u64>);

fn records(holds: &[Hold]) -> Vec<Record> {
    let record = |(at, hold): (usize, &Hold)| {
        let &(clock, token, granted_ns, held_ns, until_ns) = hold;
        let until_ns = until_ns.map(|after| granted_ns + after);
        let granted = granted(granted_ns, &format!("t{token}"), until_ns);
        let events = [granted, released(granted_ns + held_ns, until_ns, "released")];
        let record = record(&format!("order{at}"), &format!("server{clock}"), &events);
        Record { clock: format!("clock{clock}").into(), ..record }
    };
    holds.iter().enumerate().map(record).collect()
}

/// Counts overlapping pairs of intervals, after looking at every nanosecond to find the intervals.
fn naive(holds: &[Hold], end: impl Fn(&Hold) -> u64) -> u64 {
    let mut intervals = Vec::new();
    for clock in 0..2 {
        for token in 0..u8::MAX {
            let same = holds.iter().filter(|hold| (hold.0, hold.1) == (clock, token));
            let same: Vec<&Hold> = same.collect();
            let held = |at: u64| same.iter().any(|hold| hold.2 <= at && at < end(hold));
            // No lease lasts beyond 200 ns.
            let mut from = None;
            for at in (0..200).filter(|_| !same.is_empty()) {
                match (from, held(at)) {
                    (None, true) => from = Some(at),
                    (Some(began), false) => {
                        intervals.push((clock, began, at));
                        from = None;
                    }
                    _ => {}
                }
            }
        }
    }
    let overlap = |(one, other): &(&(u8, u64, u64), &(u8, u64, u64))| {
        one.0 == other.0 && one.1 < other.2 && other.1 < one.2
    };
    let pairs = intervals.iter().enumerate();
    let pairs = pairs.flat_map(|(at, one)| intervals[..at].iter().map(move |other| (one, other)));
    pairs.filter(overlap).count() as u64
}

proptest! {
    #[test]
    fn overlap_count_matches_brute_force(
        holds in vec((0..2_u8, 0..12_u8, 0..60_u64, 0..40_u64, prop::option::of(0..40_u64)), 0..40),
    ) {
        let records = records(&holds);
        let tally = Tally { initial: 0, stock: 0, sold: 0 };
        let verdict = judge(&tally, &records, records.len() as u64);
        let released = |hold: &Hold| hold.2 + hold.3;
        let until = |hold: &Hold| hold.4.map_or(u64::MAX, |after| hold.2 + after);
        let valid_until = |hold: &Hold| released(hold).min(until(hold));
        prop_assert_eq!(verdict.overlaps.grants, naive(&holds, valid_until));
        prop_assert_eq!(verdict.overlaps.beliefs, naive(&holds, released));
        prop_assert_eq!(verdict.overlaps.effects, 0);
        prop_assert!(verdict.ok);
        for (kind, count) in [
            ("double grant: ", verdict.overlaps.grants),
            ("stale holder: ", verdict.overlaps.beliefs),
        ] {
            let lines = verdict.evidence.iter().filter(|line| line.starts_with(kind));
            prop_assert_eq!(lines.count() as u64, count.min(EXAMPLES_MAX as u64 + 1));
        }
    }
}

/// Millions of overlapping pairs are counted as fast as the leases can be sorted.
#[test]
fn overlap_count_scales_to_many_pairs() {
    const LEASES: u64 = 20_000;
    let mut records = Vec::new();
    for at in 0..LEASES {
        let mut one = self::records(&[(0, 0, at, 10 * LEASES, None)]);
        if let EventKind::Granted { token, .. } = &mut one[0].events[0].kind {
            *token = format!("t{at}");
        }
        one[0].order_id = format!("order{at}");
        records.append(&mut one);
    }
    let verdict = judge(&Tally { initial: 0, stock: 0, sold: 0 }, &records, LEASES);
    let pairs = LEASES * (LEASES - 1) / 2;
    assert_eq!((verdict.overlaps.grants, verdict.overlaps.beliefs), (pairs, pairs));
    let more =
        format!("double grant: the audit found {} more of this kind", pairs - EXAMPLES_MAX as u64);
    assert!(verdict.evidence.contains(&more), "{:?}", verdict.evidence);
}
