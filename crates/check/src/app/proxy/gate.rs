//! Where the proxies hold statements and their replies, until the scheduler lets them through.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
    sync::Arc,
};

use enum_map::EnumMap;
use tokio::{sync::watch, time::Duration};

use crate::app::{
    proxy::idle_log::IdleLog,
    run::{
        exchange::{Call, Exchange},
        ids::Slot,
        step::{Step, StepIndex},
    },
    statement::{
        catalog::Catalog,
        parsed::{Kind, Label},
    },
};

/// The most statements of one run.
pub(crate) const STEPS_MAX: usize = 10_000;
/// Identifies Locklab's own error in a stack trace.
pub(crate) const REJECTION: &str = "locklab_source_probe";

/// A change that the proxies make to every run, to try a fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rewrite {
    /// Adds `FOR UPDATE` to the statement with this label.
    ForUpdate(Label),
    Serializable,
}

/// The connections of one slot.
#[derive(Debug, Default)]
pub(crate) struct Client {
    /// Whether its statements are held.
    pub is_scheduled: bool,
    /// How many transactions with steps it has open.
    pub transactions: usize,
    pub connections: usize,
    /// How many connections its present process has opened in all.
    pub accepted: usize,
    /// How many blocking Redis commands, such as `BRPOP`, await their reply.
    pub blocked: usize,
    /// Whether its operation's `prepare` runs, whose statements are neither held nor idle.
    pub is_preparing: bool,
    /// Whether its application also consumes the workers' queue.
    pub has_consumer: bool,
    /// The cookies that the application set during `prepare`.
    pub cookies: BTreeMap<String, String>,
}

/// What a worker sends without a job.
#[derive(Debug, Clone, Default)]
pub(crate) struct Polls {
    pub labels: BTreeSet<Label>,
    /// Those that look for a job, and found none.
    pub fetches: BTreeSet<Label>,
    /// The hashes of its Redis scripts.
    pub scripts: BTreeSet<String>,
    /// The labels that it repeats.
    pub periodic: BTreeSet<Label>,
    /// The longest time between two repeats.
    pub period: Duration,
}

/// What the proxies and the scheduler share.
#[derive(Default)]
pub(crate) struct Traffic {
    /// `None` until the schema is known.
    pub catalog: Option<Arc<Catalog>>,
    /// The database server, which moves when it is restored from a copy.
    pub database: Option<SocketAddr>,
    /// Counts the runs. A step of an earlier run is no longer held.
    pub run: usize,
    /// Counts how often the applications were stopped.
    pub generation: usize,
    pub clients: EnumMap<Slot, Client>,
    pub steps: Vec<Step>,
    pub exchanges: Vec<Exchange>,
    pub calls: Vec<Call>,
    pub rewrite: Option<Rewrite>,
    /// What the applications sent outside of an operation, and their background statements.
    pub application_idle: IdleLog,
    pub worker_idle: IdleLog,
    /// The labels that the idle applications repeat. They are never held.
    pub background: BTreeSet<Label>,
    pub polls: Polls,
    /// Counts the transactions.
    pub transactions: usize,
    /// How many clients have logged in to the database.
    pub logins: usize,
    /// The database may still hold the locks of these sessions.
    pub closed: Vec<u32>,
    /// Whether a client has disconnected when it was offered no TLS.
    pub has_refused_plaintext: bool,
    /// What a client did that cannot be checked.
    pub violation: Option<String>,
}

pub(crate) type Gate = watch::Sender<Traffic>;

/// What becomes of a statement at the gate.
pub(super) enum Admission {
    /// It is held, as the step with this index in this run.
    Step(usize, StepIndex),
    /// It passes, and is in the idle log.
    Idle,
    Free,
    /// An application of this generation looks for a job that is meant for the workers.
    Parked(usize),
}

impl Traffic {
    pub(super) fn admit(&mut self, mut step: Step) -> Admission {
        let label = step.statement.label();
        let client = &self.clients[step.slot];
        let is_worker = step.slot.is_worker();
        if client.is_preparing {
            return Admission::Free;
        }
        if !is_worker && self.is_consumer(&step) {
            self.clients[step.slot].has_consumer = true;
            return Admission::Parked(self.generation);
        }
        if !client.is_scheduled || !is_worker && self.background.contains(&label) {
            if step.statement.kind == Kind::End {
                return Admission::Free;
            }
            if !is_worker && step.statement.is_blocking() {
                self.background.insert(label);
            }
            self.idle_log(step.slot).record(step.slot, &step.statement);
            return Admission::Idle;
        }
        if self.steps.len() == STEPS_MAX {
            self.violation = Some(format!("one run sent more than {STEPS_MAX} statements"));
            return Admission::Free;
        }
        step.is_poll =
            is_worker && (self.polls.labels.contains(&label) || step.statement.is_blocking());
        step.request = self.exchanges.iter().rposition(|it| it.slot == step.slot);
        self.steps.push(step);
        Admission::Step(self.run, StepIndex(self.steps.len() - 1))
    }

    /// Whether an application's statement looks for a job that is meant for the workers.
    fn is_consumer(&self, Step { slot, statement, .. }: &Step) -> bool {
        let label = statement.label();
        let client = &self.clients[*slot];
        // Its consumer may connect only after the first operation has begun.
        let is_background =
            !client.is_scheduled || self.background.contains(&label) || statement.is_blocking();
        // BullMQ gives up a wait that gets no reply, and then takes a job with a script.
        let is_claim = client.has_consumer
            && statement.script_hash.as_ref().is_some_and(|it| self.polls.scripts.contains(it));
        is_claim
            || is_background && statement.kind != Kind::End && self.polls.fetches.contains(&label)
    }

    pub(super) fn idle_log(&mut self, slot: Slot) -> &mut IdleLog {
        if slot.is_operation() { &mut self.application_idle } else { &mut self.worker_idle }
    }

    /// Releases whatever is held, and returns the steps of the run.
    pub(crate) fn end_run(&mut self) -> Vec<Step> {
        self.run += 1;
        self.clients.values_mut().for_each(|client| client.is_scheduled = false);
        mem::take(&mut self.steps)
    }
}
