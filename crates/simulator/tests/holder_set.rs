//! Runs the semaphore, the read-write lock and the reentrant lock on many seeds, with and without
//! planted bugs.
#![allow(clippy::unwrap_used, clippy::panic, reason = "these are tests")]

use std::{env, process::Command};

use locklab_simulator::{
    fake_redis::Mutation,
    holder_set::{
        BREAKING, HARMLESS,
        Primitive::{self, ReentrantLock, RwLock, Semaphore},
        PrimitiveCase, TOLERATED,
    },
    schedule::FaultKind,
};
use strum::VariantArray;

/// How many seeds each primitive gets on every change, and daily.
const SEEDS: u64 = 50;
const EXHAUSTIVE_SEEDS: u64 = 10_000;

fn assert_no_violation(faults: &[FaultKind], seeds: u64) {
    for &primitive in Primitive::VARIANTS {
        let case = PrimitiveCase::new(primitive, faults);
        let search = case.search(seeds).unwrap();
        if let Some(seed) = search.found {
            panic!("{}", case.explain(seed).unwrap());
        }
        let is_covered = search.coverage.expired > 0 && search.coverage.lost > 0;
        assert_eq!(is_covered, faults == TOLERATED, "{case}: {:?}", search.coverage);
    }
}

#[test]
fn leases_never_conflict() {
    assert_no_violation(TOLERATED, SEEDS);
}

#[test]
#[ignore = "slow"]
fn exhaustive_leases_never_conflict() {
    assert_no_violation(TOLERATED, EXHAUSTIVE_SEEDS);
}

#[test]
fn waiters_are_served_promptly() {
    assert_no_violation(HARMLESS, SEEDS);
}

#[test]
#[ignore = "slow"]
fn exhaustive_waiters_are_served_promptly() {
    assert_no_violation(HARMLESS, EXHAUSTIVE_SEEDS / 10);
}

#[test]
fn clock_jumps_and_data_loss_break_each_primitive() {
    for &primitive in Primitive::VARIANTS {
        for fault in BREAKING.chunks(1) {
            let case = PrimitiveCase::new(primitive, fault);
            assert!(case.search(1_000).unwrap().found.is_some(), "{case} never fails");
        }
    }
}

/// The primitive, the faults, the right and the wrong script text, and the expected finding.
type Mutant = (Primitive, &'static [FaultKind], &'static str, &'static str, &'static str);

#[rustfmt::skip]
const MUTATIONS: [Mutant; 9] = [
    // A late release frees the permit of another holder.
    (Semaphore, TOLERATED, "return conflict() and -1 or 0",
     "redis.call('ZREM', set, redis.call('ZRANGE', set, 0, 0)[1] or '') return 0", "client"),
    (Semaphore, HARMLESS, "set) >= limit", "set) > limit", "conflicts"),
    // The key outlives a crashed holder.
    (Semaphore, TOLERATED, "redis.call('PEXPIRE', set, ARGV[4])", "", "never expires"),
    (Semaphore, HARMLESS, "if limit > 0 or", "if", "without a reason"),
    (RwLock, HARMLESS, "return prune(KEYS[2])", "", "overtook"),
    (RwLock, HARMLESS, "redis.call('INCR', KEYS[2])", "1", "fencing token"),
    (RwLock, HARMLESS, "for at = 5, #ARGV", "for at = 5, 5", "without a reason"),
    // The nested release frees the whole lock.
    (ReentrantLock, HARMLESS, "redis.call('ZREM', set, entry)", "redis.call('DEL', set)", "client"),
    (ReentrantLock, HARMLESS, "held ~= group", "held", "its own lease"),
];

#[test]
fn every_mutation_is_detected() {
    for (primitive, faults, right, wrong, finding) in MUTATIONS {
        let case = PrimitiveCase::new(primitive, faults).with_bug(Mutation::Script(right, wrong));
        let found = case.search(1_000).unwrap().found;
        let seed = found.unwrap_or_else(|| panic!("{case} passes without `{right}`"));
        let findings = case.play(seed).unwrap().findings;
        assert!(findings.iter().any(|it| it.contains(finding)), "{right}: {findings:?}");
    }
}

#[test]
fn the_replay_command_of_a_failure_reproduces_it() {
    let program = env::var("CARGO_BIN_EXE_locklab-simulator").unwrap();
    let run = |args: &str| Command::new(&program).args(args.split_whitespace()).output().unwrap();
    let search = run("--primitive rw-lock --with network,amnesia");
    let trace = String::from_utf8(search.stdout).unwrap();
    assert!(search.status.code() == Some(1) && trace.starts_with("FAIL: rw-lock"), "{trace}");
    let replay = trace.lines().find_map(|line| line.split_once("locklab-simulator -- ")).unwrap();
    let replayed = String::from_utf8(run(replay.1).stdout).unwrap();
    assert!(replayed.starts_with("FAIL") && trace.starts_with(&replayed), "{trace}{replayed}");
    assert_eq!(run("--primitive semaphore --with resets").status.code(), Some(2));
}
