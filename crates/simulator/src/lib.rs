//! Deterministic simulation of the real locks and shop, for tests only. One seed determines the
//! workload, message latencies and faults, so every failure is reproducible.
//!
//! Everything runs on one thread with tokio's paused clock, which advances when all tasks are idle.
//! The servers are in-process fake Redis servers, each with its own clock.

pub mod cases;
pub mod explain;
pub mod fake_redis;
mod faulty_lock;
pub mod holder_set;
pub mod network;
pub mod process;
pub mod schedule;
pub mod simulation;

use std::{collections::BTreeSet, error::Error, fmt::Display, thread};

use parking_lot::Mutex;

pub use self::faulty_lock::LockBug;
use self::{
    schedule::Case,
    simulation::{Mistake, Seen, play},
};

/// The result of a search over many seeds.
#[derive(Debug, Default)]
pub struct Search {
    /// The first seed with a finding.
    pub found: Option<u64>,
    /// How often each hard case occurred.
    pub coverage: Coverage,
}

/// Coverage counters: how often each hard case for a lock occurred.
#[derive(Debug, Default, Clone, Copy)]
pub struct Coverage {
    /// Purchases whose lease expired before they were done.
    pub expired: u64,
    /// Lost replies to commands that were executed.
    pub lost: u64,
    /// Purchases that got no quorum because of a split vote.
    pub split: u64,
}

impl Coverage {
    /// Adds the other's counters.
    pub fn add(&mut self, other: Self) {
        self.expired += other.expired;
        self.lost += other.lost;
        self.split += other.split;
    }

    /// A hard case that never occurred. Without it, passing seeds are inconclusive.
    #[must_use]
    pub fn lacks(self) -> Option<&'static str> {
        let all = [
            (self.expired, "no lease expired during a purchase"),
            (self.lost, "no reply was lost"),
            (self.split, "no vote was split"),
        ];
        all.into_iter().find(|(count, _)| *count == 0).map(|(_, what)| what)
    }
}

/// Runs up to `seeds` seeds from 0, on all cores, until one finds a violation.
///
/// # Errors
/// The simulation could not be set up.
pub fn search(
    case: &Case,
    seeds: u64,
    mutation: Option<Mistake>,
) -> Result<Search, Box<dyn Error>> {
    search_seeds(case, seeds, |seed| play(case, &case.plan(seed), seed, mutation, false))
}

fn search_seeds(
    case: &(dyn Display + Sync),
    seeds: u64,
    play: impl Fn(u64) -> Result<Seen, Box<dyn Error>> + Sync,
) -> Result<Search, Box<dyn Error>> {
    let seeds = Mutex::new(0..seeds);
    let search = Mutex::new(Search::default());
    // Every seed that is taken is run, so the first failure is the same on any number of threads.
    let next = || search.lock().found.is_none().then(|| seeds.lock().next()).flatten();
    let work = || {
        while let Some(seed) = next() {
            let report = play(seed).map_err(|error| format!("{case}, seed {seed}: {error}"))?;
            let mut search = search.lock();
            search.coverage.add(report.coverage);
            if !report.findings.is_empty() {
                search.found = Some(search.found.map_or(seed, |other| other.min(seed)));
            }
        }
        Ok::<_, String>(())
    };
    let threads = thread::available_parallelism()?.get();
    thread::scope(|scope| {
        let all: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
        all.into_iter().try_for_each(|it| it.join().map_err(|_| "a simulation panicked")?)
    })?;
    Ok(search.into_inner())
}

/// Explains a seed, after shrinking its plan.
///
/// # Errors
/// The simulation could not be set up.
pub fn explain(
    case: &Case,
    seed: u64,
    mutation: Option<Mistake>,
) -> Result<String, Box<dyn Error>> {
    let report = play(case, &case.plan(seed), seed, mutation, false)?;
    let excluded = match report.findings.is_empty() {
        true => BTreeSet::new(),
        false => explain::shrink(case, seed, mutation)?,
    };
    explain::tell(case, seed, &excluded, mutation)
}
