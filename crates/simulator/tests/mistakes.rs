//! Mutation tests with common lock bugs. The simulation must detect each one, in a case that
//! otherwise passes: see `seeds.rs`.
#![allow(clippy::unwrap_used, clippy::panic, clippy::print_stdout, reason = "these are tests")]

use std::borrow::Cow;

use locklab_shop::strategy::StrategyId::{
    self, Atomic, Fenced, Optimistic, Queue, Redlock, Safe, Watchdog,
};
use locklab_simulator::{
    LockBug, cases,
    fake_redis::Mutation,
    schedule::{
        Case,
        FaultKind::{self, *},
    },
    search,
    simulation::{Mistake, play},
};

/// Within how many seeds a mistake has to be noticed.
const SEEDS: u64 = 10_000;
/// Seeds that expose the rarest mistakes. They are tried first, only to save time.
const KNOWN_SEEDS: [u64; 5] = [131, 206, 113, 1_460, 2_187];

const fn sent(mutation: Mutation) -> Mistake {
    Mistake::Sent(mutation)
}

const fn script(right: &'static str, wrong: &'static str) -> Mistake {
    sent(Mutation::Script(right, wrong))
}

const fn treated(bug: LockBug) -> Mistake {
    Mistake::Treated(bug)
}

/// What is wrong, under which strategy, what else happens, and the mistake.
type Row = (&'static str, StrategyId, &'static [FaultKind], Mistake);

#[rustfmt::skip]
const MUTATIONS: [Row; 22] = [
    ("a release deletes whatever is there", Safe, &[Network, Leavers],
     script("if holder ~= ARGV[1] then return -1 end", "")),
    ("a grant does not look whether a client has the lock", Safe, &[],
     sent(Mutation::Word("SET", "NX", ""))),
    ("a release tells no client", Safe, &[], script("redis.pcall('PUBLISH', ARGV[2], '')", "")),
    ("a waiter does not listen", Safe, &[], treated(LockBug::HearsNothing)),
    ("a claim that may hold the lock is left alone", Safe, &[Unheard],
     treated(LockBug::LeavesClaims)),
    ("a write does not look whether there was a reset", Safe, &[Resets],
     script("ledger.generation == '' or ledger.generation ~= item.generation", "false")),
    ("a renewal takes the lock from others", Watchdog, &[Resets],
     script("if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end",
            "redis.call('SET', KEYS[1], ARGV[1])")),
    ("a holder that a reset has evicted goes on", Safe, &[Resets],
     script("if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end",
            "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 1 end")),
    ("an order is queued under a stale generation", Queue, &[Resets],
     script("redis.call('HGET', KEYS[2], 'generation') ~= ARGV[5]", "false")),
    ("a deadline counts from the answer on", Watchdog, &[Network],
     treated(LockBug::CountsFromAnswer)),
    ("a renewal without an answer counts", Watchdog, &[Network], treated(LockBug::TrustsSilence)),
    ("the store takes every fencing token", Fenced, &[Pauses],
     script("tonumber(token) < tonumber(bar)", "false")),
    ("the store refuses the newest fencing token", Fenced, &[],
     script("tonumber(token) < tonumber(bar)", "tonumber(token) <= tonumber(bar)")),
    ("an older fencing token lowers the bar", Fenced, &[Pauses],
     script("if is_stale(token, ledger.bar) then return 0 end", "")),
    ("fencing tokens do not grow", Fenced, &[Pauses], script("redis.call('INCR', KEYS[1])", "1")),
    ("a vote does not look whether there was another", Redlock, &[], script("'NX', ", "")),
    ("a node forgets whatever it has voted for", Redlock, &[Network],
     script("if holder ~= ARGV[1] then return -1 end", "")),
    ("a node votes that has forgotten its votes", Redlock, &[Amnesia],
     script("then return {-1, ''} end", "then local out = true end")),
    ("a minority is enough", Redlock, &[], treated(LockBug::MinorityHolds)),
    ("nothing is watched between read and write", Optimistic, &[],
     sent(Mutation::Word("WATCH", "WATCH", "UNWATCH"))),
    ("the stock may fall below zero", Atomic, &[],
     script("tonumber(found) < tonumber(item.quantity)", "false")),
    ("the answer to a sale is not kept", Queue, &[Network],
     script("redis.call('SET', result_key, result, 'PX', result_ttl_ms)", "")),
];

/// Plays a mistake, and says under which seed it was noticed.
fn failing_seed(&(what, strategy, faults, mistake): &Row) -> (&'static str, Option<u64>) {
    let faults = Cow::Borrowed(faults);
    let case = Case { strategy, troubles: faults, processes: 2, is_hasty: false };
    let tolerates = |exact: &Case| {
        exact.strategy == strategy && case.troubles.iter().all(|it| exact.troubles.contains(it))
    };
    assert!(cases::EXACT.iter().any(tolerates), "{case} need not be exact without the mistake");
    let fails = |&seed: &u64| {
        !play(&case, &case.plan(seed), seed, Some(mistake), false).unwrap().findings.is_empty()
    };
    let known = KNOWN_SEEDS.into_iter().find(fails);
    (what, known.or_else(|| search(&case, SEEDS, Some(mistake)).unwrap().found))
}

#[test]
fn every_mutation_is_detected() {
    let all: Vec<(&str, Option<u64>)> = MUTATIONS.iter().map(failing_seed).collect();
    all.iter().for_each(|(what, seed)| println!("{what}: seed {seed:?}"));
    let missed: Vec<_> = all.iter().filter(|(_, seed)| seed.is_none()).collect();
    assert!(missed.is_empty(), "{missed:#?}");
}
