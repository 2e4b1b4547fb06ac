//! Simulates the semaphore, the read-write lock and the reentrant lock, which share one protocol.
//!
//! Workloads and faults are those of the `watchdog` strategy, with shorter leases. The invariants
//! are checked on the leases that clients hold, so they do not depend on the layout in Redis.

mod history;
mod run;

use std::{borrow::Cow, collections::BTreeSet, error::Error, fmt, fmt::Write};

use locklab_shop::strategy::StrategyId;
use strum::{IntoStaticStr, VariantArray};
use tokio::time::Duration;

use self::history::Role;
use crate::{
    Search,
    explain::describe,
    fake_redis::Mutation,
    schedule::{self, Buyer, Case, Event, FaultKind, Plan},
    search_seeds,
    simulation::Seen,
};

/// Leases, work and faults are this much shorter than a shop's. That saves health probes, which
/// would be most of a run's cost.
const SPEEDUP: u32 = 5;
const TTL: Duration = Duration::from_millis(schedule::TTL.as_millis() as u64 / SPEEDUP as u64);
const PROCESSES: usize = 2;

/// Faults under which valid leases never conflict. A paused client's lease is not valid.
pub const TOLERATED: &[FaultKind] = &[
    FaultKind::Network,
    FaultKind::Leavers,
    FaultKind::Unheard,
    FaultKind::Deafness,
    FaultKind::Deaths,
    FaultKind::Pauses,
    FaultKind::Restarts,
];
/// Faults under which waiters are also served promptly, and a waiting writer blocks new readers.
pub const HARMLESS: &[FaultKind] = &[FaultKind::Leavers, FaultKind::Deafness];
/// Faults of which each leads to conflicting leases.
pub const BREAKING: &[FaultKind] = &[FaultKind::Clocks, FaultKind::Amnesia];

/// A lock that can have several leases at once.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr, VariantArray, clap::ValueEnum)]
#[strum(serialize_all = "kebab-case")]
pub enum Primitive {
    /// A counting semaphore.
    Semaphore,
    /// A read-write lock.
    RwLock,
    /// A reentrant lock.
    ReentrantLock,
}

/// A primitive, the faults to inject, and a planted bug.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct PrimitiveCase<'a> {
    primitive: Primitive,
    faults: &'a [FaultKind],
    mutation: Option<Mutation>,
}

impl fmt::Display for PrimitiveCase<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name: &str = self.primitive.into();
        match self.faults {
            [] => write!(f, "{name} without faults"),
            _ => write!(f, "{name} with {}", self.fault_names().join(", ")),
        }
    }
}

impl<'a> PrimitiveCase<'a> {
    /// The case of this primitive under these faults.
    #[must_use]
    pub fn new(primitive: Primitive, faults: &'a [FaultKind]) -> Self {
        Self { primitive, faults, mutation: None }
    }

    /// Plants a bug in the commands that the clients send.
    #[must_use]
    pub fn with_bug(self, mutation: Mutation) -> Self {
        Self { mutation: Some(mutation), ..self }
    }

    /// Runs up to `seeds` seeds from 0, on all cores, until one finds a violation.
    ///
    /// # Errors
    /// The simulation could not be set up.
    pub fn search(&self, seeds: u64) -> Result<Search, Box<dyn Error>> {
        search_seeds(self, seeds, |seed| self.play(seed))
    }

    /// Runs one seed.
    ///
    /// # Errors
    /// The simulation could not be set up.
    pub fn play(&self, seed: u64) -> Result<Seen, Box<dyn Error>> {
        run::play(self, &self.plan(seed), seed)
    }

    /// Explains a seed, after shrinking its plan to what a violation needs.
    ///
    /// # Errors
    /// The simulation could not be set up.
    pub fn explain(&self, seed: u64) -> Result<String, Box<dyn Error>> {
        let whole = self.plan(seed);
        let mut excluded = BTreeSet::new();
        let fails = !self.play(seed)?.findings.is_empty();
        for part in whole.parts().filter(|_| fails) {
            excluded.insert(part);
            if run::play(self, &whole.without(&excluded), seed)?.findings.is_empty() {
                excluded.remove(&part);
            }
        }
        let plan = whole.without(&excluded);
        let report = run::play(self, &plan, seed)?;
        let mut text = format!("{}: {self}, seed {seed}\n\n", if fails { "FAIL" } else { "PASS" });
        match &report.findings[..] {
            [] => text.push_str("  No invariant was violated.\n"),
            findings => findings.iter().try_for_each(|it| writeln!(text, "  {it}"))?,
        }
        let events = plan.events.iter().map(|(at_ms, event)| (*at_ms, describe(*event)));
        let arrivals = plan.buyers.iter().map(|client| client.comes_ms);
        let mut log: Vec<_> =
            events.chain(arrivals.zip(report.told.into_iter().flatten())).collect();
        log.sort();
        text.push('\n');
        for (at_ms, what) in log {
            writeln!(text, "  {at_ms:>6} ms  {what}")?;
        }
        let name: &str = self.primitive.into();
        write!(text, "\n  To replay: cargo run --package locklab-simulator -- ")?;
        write!(text, "--primitive {name} --seed {seed}")?;
        if !self.faults.is_empty() {
            write!(text, " --with {}", self.fault_names().join(","))?;
        }
        Ok(text + "\n")
    }

    fn fault_names(&self) -> Vec<&'static str> {
        self.faults.iter().map(Into::into).collect()
    }

    fn is_harmless(&self) -> bool {
        self.faults.iter().all(|fault| HARMLESS.contains(fault))
    }

    fn plan(&self, seed: u64) -> Plan {
        let troubles = Cow::Owned(self.faults.to_vec());
        let strategy = StrategyId::Watchdog;
        let mut plan =
            Case { strategy, troubles, processes: PROCESSES, is_hasty: false }.plan(seed);
        plan.buyers.iter_mut().for_each(|client| client.work /= SPEEDUP);
        for (_, event) in &mut plan.events {
            match event {
                Event::Cut(_, _, length_ms) => *length_ms /= u64::from(SPEEDUP),
                Event::Step(_, by_ms) => *by_ms /= i64::from(SPEEDUP),
                _ => {}
            }
        }
        plan
    }

    fn role(&self, plan: &Plan, client: &Buyer) -> Role {
        match (self.primitive, client.seed % 3) {
            (Primitive::Semaphore, _) => Role::Permit(plan.units as u32),
            (Primitive::RwLock, 0) => Role::Writer,
            (Primitive::RwLock, _) => Role::Reader,
            (Primitive::ReentrantLock, owner) => Role::Owner(owner),
        }
    }
}
