//! Runs each strategy on many seeds: the safe cases must stay correct, and the unsafe ones
//! must fail.
#![allow(clippy::unwrap_used, clippy::panic, reason = "these are tests")]

use std::{env, process::Command, thread};

use locklab_simulator::{Coverage, cases, explain, schedule::Case, search, simulation::play};

/// How many seeds each case gets on every change.
const SEEDS: u64 = 100;
/// How many it gets daily. `cargo run --package locklab-simulator` takes more.
const EXHAUSTIVE_SEEDS: u64 = 1_000;
/// The seed that exposes the rarest failure, Redlock's with clock steps. It is tried first, only to
/// save time.
const KNOWN_SEED: u64 = 587;

/// Fails unless all seeds of all cases are without findings.
fn assert_no_violation(cases: &[Case], seeds: u64) -> Coverage {
    let mut coverage = Coverage::default();
    for case in cases {
        let search = search(case, seeds, None).unwrap();
        if let Some(seed) = search.found {
            panic!("{}", explain(case, seed, None).unwrap());
        }
        coverage.add(search.coverage);
    }
    coverage
}

#[test]
fn safe_cases_stay_correct() {
    assert_eq!(assert_no_violation(cases::EXACT, SEEDS).lacks(), None);
}

#[test]
#[ignore = "slow"]
fn exhaustive_safe_cases_stay_correct() {
    assert_eq!(assert_no_violation(cases::EXACT, EXHAUSTIVE_SEEDS).lacks(), None);
}

fn assert_waiters_are_served_promptly(seeds: u64) {
    let coverage = assert_no_violation(&cases::calm().collect::<Vec<_>>(), seeds);
    assert_eq!(coverage.lacks(), Some("no lease expired during a purchase"));
}

#[test]
fn waiters_are_served_promptly() {
    assert_waiters_are_served_promptly(SEEDS / 10);
}

#[test]
#[ignore = "slow"]
fn exhaustive_waiters_are_served_promptly() {
    assert_waiters_are_served_promptly(EXHAUSTIVE_SEEDS / 10);
}

#[test]
fn unsafe_cases_fail() {
    for case in cases::BROKEN {
        let known = play(case, &case.plan(KNOWN_SEED), KNOWN_SEED, None, false).unwrap();
        // The search stops at the first failure.
        assert!(
            !known.findings.is_empty()
                || search(case, EXHAUSTIVE_SEEDS, None).unwrap().found.is_some(),
            "{case} never fails"
        );
    }
}

#[test]
fn a_seed_is_reproducible() {
    for case in cases::EXACT.iter().chain(cases::BROKEN) {
        let events = |seed| {
            // Each thread draws its random numbers anew, as another process would.
            let events = || play(case, &case.plan(seed), seed, None, false).unwrap().events;
            thread::scope(|scope| scope.spawn(events).join().unwrap())
        };
        for seed in 0..5 {
            assert_eq!(events(seed), events(seed), "{case}, seed {seed}");
        }
        assert_ne!(events(0), events(1), "{case}");
    }
}

#[test]
fn insufficient_coverage_is_not_a_pass() {
    let program = env::var("CARGO_BIN_EXE_locklab-simulator").unwrap();
    for (args, expected) in [("etcd", "redlock, safe"), ("--seeds=1", "more --seeds")] {
        let result = Command::new(&program).arg(args).output();
        let (code, text) = result.map(|it| (it.status.code(), [it.stdout, it.stderr])).unwrap();
        assert_eq!(
            (code, String::from_utf8_lossy(&text.concat()).contains(expected)),
            (Some(2), true)
        );
    }
}
