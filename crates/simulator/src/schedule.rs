//! Generates a schedule from a seed: the workload, and the faults to inject.

use std::{borrow::Cow, collections::BTreeSet, fmt, ops::Range};

use locklab_locks::{
    fault::{Action, Fault},
    step::Step,
    wait::RetryPolicy,
};
use locklab_shop::strategy::{StrategyId, server::Backend};
use rand::{RngExt, SeedableRng, rngs::SmallRng, seq::IndexedRandom};
use strum::IntoStaticStr;
use tokio::time::Duration;

use crate::network::Pace;

/// The lease TTL, which is longer than any purchase with short work.
pub const TTL: Duration = Duration::from_secs(3);
/// How long a process pauses.
pub const PAUSE: Duration = Duration::from_secs(4);
/// How many nodes of Redlock there are.
const NODES: usize = 3;

/// A kind of injected fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr, clap::ValueEnum)]
#[strum(serialize_all = "kebab-case")]
pub enum FaultKind {
    /// The network delays messages, drops connections and creates partitions.
    Network,
    /// Clients disconnect before they get a response.
    Leavers,
    /// The reply to a lock request is lost. For a strategy without a lock, the reply to a sale is
    /// lost.
    Unheard,
    /// Waiting clients lose their subscriptions to lock release notifications.
    Deafness,
    /// A lock holder crashes without releasing the lock.
    Deaths,
    /// A process pauses for longer than the TTL.
    Pauses,
    /// A server's clock jumps forward or back.
    Clocks,
    /// A server restarts and keeps its keys.
    Restarts,
    /// A server loses its keys, or fails over to a lagging replica.
    Amnesia,
    /// The product is reset during purchases.
    Resets,
}

/// A strategy, and the faults to inject.
#[derive(Debug, Clone)]
pub struct Case {
    /// The strategy.
    pub strategy: StrategyId,
    /// The faults to inject.
    pub troubles: Cow<'static, [FaultKind]>,
    /// How many processes sell.
    pub processes: usize,
    /// Whether Redlock nodes vote immediately after losing their data.
    pub is_hasty: bool,
}

impl fmt::Display for Case {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.strategy.name())?;
        if self.is_hasty {
            f.write_str(" (no restart delay)")?;
        }
        let faults: Vec<&str> = self.troubles.iter().map(Into::into).collect();
        match &faults[..] {
            [] => f.write_str(" without faults")?,
            faults => write!(f, " with {}", faults.join(", "))?,
        }
        if self.processes == 1 { f.write_str(" in one process") } else { Ok(()) }
    }
}

/// One buyer.
#[derive(Debug, Clone)]
pub struct Buyer {
    /// The process that it buys from.
    pub process: usize,
    /// When it arrives, in ms.
    pub comes_ms: u64,
    /// How long its work takes between read and write.
    pub work: Duration,
    /// Its retry policy.
    pub policy: RetryPolicy,
    /// When it disconnects without a response, in ms.
    pub leaves_ms: Option<u64>,
    /// The fault injected into its purchase.
    pub fault: Option<Fault>,
    /// The seed of its delays, and of its order id.
    pub seed: u64,
}

/// A fault in a process, a server or the network.
#[derive(Debug, Clone, Copy)]
pub enum Event {
    /// Partitions a process from a server for this many ms.
    Cut(usize, usize, u64),
    /// Breaks a process's connection to a server at the next command, which is executed if true.
    Lose(usize, usize, bool),
    /// Breaks all subscriber connections to a server.
    Deafen(usize),
    /// Steps a server's clock by this many ms.
    Step(usize, i64),
    /// A server restarts with its data.
    Restart(usize),
    /// A server restarts empty, or with its data from this many ms ago.
    Forget(usize, Option<u64>),
    /// The product is reset.
    Reset,
}

/// Everything that a seed determines.
#[derive(Debug, Clone)]
pub struct Plan {
    /// How many units are on sale.
    pub units: u64,
    /// The buyers.
    pub buyers: Vec<Buyer>,
    /// What happens, and when, in ms.
    pub events: Vec<(u64, Event)>,
    /// How many servers there are. The first one has the stock.
    pub servers: usize,
    /// The network latency.
    pub pace: Pace,
}

impl Plan {
    /// The indices of the parts that shrinking may remove: the buyers, then the events, then each
    /// buyer's fault.
    #[must_use]
    pub fn parts(&self) -> Range<usize> {
        0..2 * self.buyers.len() + self.events.len()
    }

    /// This plan without some of its parts.
    #[must_use]
    pub fn without(&self, parts: &BTreeSet<usize>) -> Self {
        let mut plan = self.clone();
        let mut numbers = self.parts();
        let mut is_kept = || numbers.next().is_none_or(|number| !parts.contains(&number));
        let buyers: Vec<bool> = self.buyers.iter().map(|_| is_kept()).collect();
        plan.events.retain(|_| is_kept());
        for buyer in &mut plan.buyers {
            if !is_kept() {
                (buyer.fault, buyer.leaves_ms) = (None, None);
            }
        }
        let mut buyers = buyers.into_iter();
        plan.buyers.retain(|_| buyers.next() == Some(true));
        plan
    }
}

impl Case {
    fn has(&self, fault_kind: FaultKind) -> bool {
        self.troubles.contains(&fault_kind)
    }

    /// Whether the plan has no fault that would delay a buyer.
    #[must_use]
    pub fn is_calm(&self) -> bool {
        self.troubles.iter().all(|it| [FaultKind::Unheard, FaultKind::Deafness].contains(it))
    }

    /// Generates the plan for a seed.
    #[must_use]
    pub fn plan(&self, seed: u64) -> Plan {
        let mut rng = SmallRng::seed_from_u64(seed);
        let count = rng.random_range(3..=5);
        let buyers = (0..count).map(|_| self.buyer(&mut rng)).collect();
        let nodes = if self.strategy.definition().backend == Backend::Redlock { NODES } else { 0 };
        let mut plan = Plan {
            units: rng.random_range(1..count),
            buyers,
            events: Vec::new(),
            servers: 1 + nodes,
            pace: Pace { usual_ms: 5, late_ms: if self.has(FaultKind::Network) { 300 } else { 5 } },
        };
        // The lock's servers. If they are separate from the stock's, only they lose data: a store
        // that loses sales oversells under any lock.
        let lock_servers = if nodes > 0 { 1..=nodes } else { 0..=0 };
        for fault_kind in &*self.troubles {
            for _ in 0..rng.random_range(0..=3) {
                let process = rng.random_range(0..self.processes);
                let server = rng.random_range(0..plan.servers);
                let lock_server = rng.random_range(lock_servers.clone());
                let event = match fault_kind {
                    FaultKind::Network if rng.random() => {
                        Event::Cut(process, server, rng.random_range(1..=6_000))
                    }
                    FaultKind::Network => Event::Lose(process, server, rng.random()),
                    FaultKind::Deafness => Event::Deafen(server),
                    FaultKind::Clocks => Event::Step(lock_server, rng.random_range(-4_000..=4_000)),
                    FaultKind::Restarts => Event::Restart(server),
                    FaultKind::Amnesia if rng.random() => Event::Forget(lock_server, None),
                    FaultKind::Amnesia => {
                        Event::Forget(lock_server, Some(rng.random_range(1..=200)))
                    }
                    FaultKind::Resets => Event::Reset,
                    // These faults apply to buyers.
                    FaultKind::Leavers
                    | FaultKind::Unheard
                    | FaultKind::Deaths
                    | FaultKind::Pauses => {
                        continue;
                    }
                };
                plan.events.push((rng.random_range(0..=1_000), event));
            }
        }
        plan.events.sort_by_key(|(at_ms, _)| *at_ms);
        plan
    }

    fn buyer(&self, rng: &mut SmallRng) -> Buyer {
        let definition = self.strategy.definition();
        let policies =
            [RetryPolicy::Fixed, RetryPolicy::Jitter, RetryPolicy::Notify, RetryPolicy::Fifo];
        // Under these, work may outlast the TTL: the sale succeeds, or at least violates nothing.
        let is_fenced = definition.has_fencing_token() && !self.is_calm();
        let tolerates_long_work =
            definition.renews_leases || definition.extends_leases || is_fenced;
        let max_work_ms = match rng.random_range(0..4) {
            0 if tolerates_long_work => 2 * TTL.as_millis() as u64,
            // A lease lasts for one such buyer, but not for two who share it.
            1 if !self.is_calm() => TTL.as_millis() as u64 / 2,
            _ => 50,
        };
        // By then, nodes that lost their data vote again.
        let arrives_late = definition.backend == Backend::Redlock && rng.random_ratio(1, 4);
        let mut buyer = Buyer {
            process: rng.random_range(0..self.processes),
            comes_ms: rng.random_range(0..=if arrives_late { 6_000 } else { 200 }),
            work: Duration::from_millis(rng.random_range(0..=max_work_ms)),
            policy: policies.choose(rng).copied().unwrap_or_default(),
            leaves_ms: None,
            fault: None,
            seed: rng.random(),
        };
        let step = definition.steps.choose(rng).copied().unwrap_or(Step::Write);
        if self.has(FaultKind::Unheard) && rng.random_ratio(1, 4) {
            let first = definition.steps.iter().find(|step| step.has_reply());
            buyer.fault = first.map(|step| Fault { action: Action::DropReply, step: *step });
        }
        if self.has(FaultKind::Pauses) && rng.random_ratio(1, 2) {
            buyer.fault = Some(Fault { action: Action::Pause(PAUSE), step });
        }
        if self.has(FaultKind::Deaths) && rng.random_ratio(1, 4) {
            buyer.fault = Some(Fault { action: Action::Crash, step });
        }
        if self.has(FaultKind::Leavers) && rng.random_ratio(1, 4) {
            buyer.leaves_ms = Some(rng.random_range(1..=200));
        }
        buyer
    }
}
