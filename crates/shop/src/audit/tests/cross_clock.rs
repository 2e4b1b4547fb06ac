//! Tests cross-machine overlap detection against the true timing of the leases.

use proptest::{collection::vec, prelude::*};

use crate::{
    audit::*,
    history::{
        examples::{granted, record, released},
        store_clock::StoreClock,
    },
};

/// What the clock of the store shows at the true time 0, in µs.
const STORE_US: i64 = 1_800_000_000_000_000;

/// A lease in true time, in µs: its machine, when it was granted, and for how long it stood.
type Held = (usize, i64, i64);

/// A machine: what its clock shows at the true time 0 and how many µs it gains in a second; and by
/// how many µs its bounds for the store's clock are too low and too high.
type Machine = (i64, i64, i64, i64);

fn machine() -> impl Strategy<Value = Machine> {
    (1..9_000_000_i64, 0..500_i64, 0..300_i64, 0..300_i64)
}

fn recorded(number: usize, &(at, from, length): &Held, machines: &[Machine]) -> Record {
    let (zero_us, drift_ppm, below, above) = machines[at];
    let clock_us = |true_us: i64| zero_us + true_us + true_us * drift_ppm / 1_000_000;
    let ahead_us = |true_us: i64| STORE_US + true_us - clock_us(true_us);
    let until = from + length;
    let one = ahead_us(from);
    let other = ahead_us(until);
    let least_us = one.min(other) - below;
    let most_us = one.max(other) + above;
    let since_ns = clock_us(from) as u64 * 1_000;
    let until_ns = clock_us(until) as u64 * 1_000;
    let granted = granted(since_ns, &format!("t{number}"), None);
    let events = [granted, released(until_ns, None, "released")];
    Record {
        clock: format!("clock{at}").into(),
        store_clock: Some(StoreClock { since_us: STORE_US - 1_000, least_us, most_us }),
        ..record(&format!("order{number}"), &format!("server{at}"), &events)
    }
}

proptest! {
    /// Whatever is called certain has happened, and whatever has happened is certain or unclear.
    /// What is far from the limit is never unclear.
    #[test]
    fn cross_clock_overlaps_match_the_true_timing(
        held in vec((0..3_usize, 0..20_000_i64, 1..6_000_i64), 0..30),
        machines in vec(machine(), 3),
    ) {
        let history: Vec<Record> =
            held.iter().enumerate().map(|(at, held)| recorded(at, held, &machines)).collect();
        let verdict = judge(&Tally { initial: 0, stock: 0, sold: 0 }, &history, held.len() as u64);
        // How many pairs overlap for longer than that; less than 0 is how far they are apart.
        let pairs = |of_one: bool, longer: i64| {
            let overlap = |one: &Held, other: &Held| {
                (one.1 + one.2).min(other.1 + other.2) - one.1.max(other.1)
            };
            let pairs = held.iter().enumerate().flat_map(|(at, one)| {
                held[..at].iter().map(move |other| (one, other))
            });
            let pairs = pairs.filter(|(one, other)| (one.0 == other.0) == of_one);
            pairs.filter(|(one, other)| overlap(one, other) > longer).count() as u64
        };
        let Overlaps { grants, beliefs, unclear, .. } = verdict.overlaps;
        let certain = grants - pairs(true, 0);
        let true_pairs = pairs(false, 0);
        prop_assert_eq!(beliefs, grants);
        prop_assert!(certain <= true_pairs && true_pairs <= certain + unclear);
        let uncertainty = 4 * (machines.iter().map(|it| it.2 + it.3).max().unwrap_or_default() + 20);
        prop_assert!(certain >= pairs(false, uncertainty));
        prop_assert!(certain + unclear <= pairs(false, -uncertainty));
        prop_assert!(!verdict.gaps.iter().any(|gap| gap.contains("those clocks are unknown")));
    }
}

/// If the store's clock was not monitored between two leases, it may have been stepped.
#[test]
fn unmonitored_clock_proves_no_overlap() {
    let machines = [(5, 0, 1, 1), (7_000, 0, 1, 1)];
    let tally = Tally { initial: 0, stock: 0, sold: 0 };
    let one = recorded(0, &(0, 0, 900), &machines);
    let other = recorded(1, &(1, 100, 900), &machines);
    let audit_of = |other: Record| judge(&tally, &[one.clone(), other], 2);
    assert_eq!(audit_of(other.clone()).overlaps.grants, 1);
    let late = other.store_clock.map(|it| StoreClock { since_us: STORE_US + 950, ..it });
    for store_clock in [late, None] {
        let verdict = audit_of(Record { store_clock, ..other.clone() });
        assert_eq!(verdict.overlaps, Overlaps::default());
        assert!(verdict.gaps[0].contains("2 different clocks. Some offsets"), "{verdict:?}");
        assert_eq!(verdict.gaps.len(), 1, "{verdict:?}");
    }
}

/// Slowly drifting clocks can still be compared. Faster divergence counts as a clock step.
#[test]
fn clock_drift_is_not_a_clock_step() {
    let tally = Tally { initial: 0, stock: 0, sold: 0 };
    let later_us = 100_000_000;
    let held = [(0, 0, 900), (0, later_us, 900), (1, later_us + 100, 900)];
    for (drift_ppm, grants) in [(500, 1), (2_000, 0)] {
        let machines = [(5, drift_ppm, 1, 1), (7_000, 0, 1, 1)];
        let history: Vec<Record> =
            held.iter().enumerate().map(|(at, held)| recorded(at, held, &machines)).collect();
        let verdict = judge(&tally, &history, 3);
        assert_eq!(verdict.overlaps.grants, grants, "{drift_ppm} µs in a second: {verdict:?}");
    }
}

/// A coarse offset estimate does not detect a small clock step.
#[test]
fn imprecise_clocks_leave_an_overlap_unclear() {
    let tally = Tally { initial: 0, stock: 0, sold: 0 };
    for (error_us, grants) in [(50, 1), (200, 0)] {
        let machines = [(5, 0, error_us, error_us), (7_000, 0, error_us, error_us)];
        let history = [(0, 0, 900), (1, 100, 900)].map(|held| recorded(held.0, &held, &machines));
        let Overlaps { grants: certain, unclear, .. } = judge(&tally, &history, 2).overlaps;
        assert_eq!((certain, unclear), (grants, 1 - grants), "known to {error_us} µs");
    }
}
