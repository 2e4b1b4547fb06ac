//! What one worker has done, and the fault that is planned for it. The relay, the HTTP endpoint
//! and the case share this through a watch channel.

use tokio::{sync::watch, time::Instant};

use crate::keyspace_observer::{Effect, KeyId};

pub(crate) type Shared = watch::Sender<History>;

/// Commands that reveal nothing about a key's value, and so nothing about an expiry stored in it.
const BLIND: [&str; 9] =
    ["SET", "SETNX", "SETEX", "PSETEX", "EXISTS", "DEL", "UNLINK", "EXPIRE", "PEXPIRE"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Phase {
    /// Before `/read`.
    Acquire,
    /// The critical section.
    Work,
    /// After `/write`.
    Release,
}

/// What the relay does to a worker's traffic. Steps are numbered from 0 within their phase.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    None,
    /// Becomes `Partition` when this step arrives.
    Delay(Phase, usize),
    /// Delivers nothing in either direction, and closes nothing.
    Partition,
    /// Executes this acquire step, and closes the connection instead of replying. Once.
    DropReply(usize),
    /// Closes the connection instead of executing the first renewal. Once.
    DropRenewal,
    /// Becomes `Down` when the first step arrives.
    DownAtFirstStep,
    /// Closes the next connection, and refuses all later ones.
    Down,
    /// Never answers `/write`.
    DelayWrite,
}

/// A command that can matter to a lock: any but those that set up a connection.
#[derive(Debug, Clone)]
pub(crate) struct Step {
    pub phase: Phase,
    pub name: String,
    pub text: String,
    /// The first arguments, cut as key names are.
    pub arguments: Vec<Vec<u8>>,
    /// When the worker last heard from Redis before. It may have read its clock any time since.
    pub prepared: Instant,
    pub arrived: Instant,
    pub is_blocking: bool,
    pub reply: Option<Reply>,
}

#[derive(Debug, Clone)]
pub(crate) struct Reply {
    pub at: Instant,
    pub text: String,
    pub is_error: bool,
    pub effects: Vec<(KeyId, Effect)>,
}

impl Step {
    /// Whether Redis executed this step without an error, such as `NOSCRIPT`.
    pub(crate) fn succeeded(&self) -> bool {
        self.reply.as_ref().is_some_and(|reply| !reply.is_error)
    }

    pub(crate) fn is_blind(&self) -> bool {
        BLIND.contains(&self.name.as_str()) && !self.text.to_uppercase().contains(" GET")
    }

    /// Whether one of `keys` is an argument of this step. Without any keys, every step counts.
    pub(crate) fn mentions(&self, keys: &[KeyId]) -> bool {
        keys.is_empty() || keys.iter().any(|(_, name)| self.arguments.contains(name))
    }

    /// What this step did to the first of `keys` that it changed.
    pub(crate) fn effect(&self, keys: &[KeyId]) -> Option<Effect> {
        let effects = &self.reply.as_ref()?.effects;
        effects.iter().find(|(key, _)| keys.contains(key)).map(|(_, effect)| *effect)
    }

    /// Whether this step stored a value in one of `keys`.
    pub(crate) fn stores(&self, keys: &[KeyId]) -> bool {
        matches!(self.effect(keys), Some(Effect::Created | Effect::Overwritten))
    }

    /// The latest time at which this step can have taken effect.
    pub(crate) fn finished(&self) -> Instant {
        self.reply.as_ref().map_or(self.arrived, |reply| reply.at)
    }
}

#[derive(Debug, Clone)]
pub(crate) struct History {
    pub name: char,
    pub started: Instant,
    pub fault: Fault,
    /// The keys by which a renewal is told from other commands.
    pub named_keys: Vec<KeyId>,
    /// When the fault took effect.
    pub injected: Option<Instant>,
    pub steps: Vec<Step>,
    /// What the case did to this worker: when, a letter for the timeline, and in words.
    pub notes: Vec<(Instant, char, &'static str)>,
    /// How many connections to Redis it has opened, and how many of them are still open.
    pub connects: usize,
    pub open: usize,
    /// Whether its relay's port is closed. Attempts to connect are invisible meanwhile.
    pub is_refused: bool,
    /// When it last connected or sent anything, and when it last connected or got a reply.
    pub last_sent: Instant,
    pub last_heard: Instant,
    pub last_error: Option<String>,
    pub is_subscribed: bool,
    /// Whether it closed a connection whose command was being delayed.
    pub timed_out: bool,
    /// When `/read` arrived, and its fencing token.
    pub entered: Option<Instant>,
    pub token: Option<u64>,
    /// Whether `/read` may return.
    pub is_work_done: bool,
    /// When it cancelled `/read`.
    pub cancelled: Option<Instant>,
    /// When `/write` arrived.
    pub wrote: Option<Instant>,
    pub exited: Option<Instant>,
    /// Why nothing can be concluded from this worker.
    pub violation: Option<String>,
}

impl History {
    pub(crate) fn new(name: char, fault: Fault, named_keys: Vec<KeyId>) -> Self {
        let now = Instant::now();
        Self {
            name,
            started: now,
            fault,
            named_keys,
            injected: None,
            steps: Vec::new(),
            notes: Vec::new(),
            connects: 0,
            open: 0,
            is_refused: false,
            last_sent: now,
            last_heard: now,
            last_error: None,
            is_subscribed: false,
            timed_out: false,
            entered: None,
            token: None,
            is_work_done: false,
            cancelled: None,
            wrote: None,
            exited: None,
            violation: None,
        }
    }

    pub(crate) fn phase(&self) -> Phase {
        match (self.entered, self.left()) {
            (None, _) => Phase::Acquire,
            (Some(_), None) => Phase::Work,
            (Some(_), Some(_)) => Phase::Release,
        }
    }

    pub(crate) fn steps_in(&self, phase: Phase) -> impl DoubleEndedIterator<Item = &Step> {
        self.steps.iter().filter(move |step| step.phase == phase)
    }

    /// When it left the critical section, or exited without having entered it.
    pub(crate) fn left(&self) -> Option<Instant> {
        [self.cancelled, self.wrote, self.exited].into_iter().flatten().min()
    }

    /// Whether it has exited, and Redis has executed everything that it sent.
    pub(crate) fn has_ended(&self) -> bool {
        self.exited.is_some() && self.open == 0
    }

    /// Records that the fault takes effect now, and replaces it.
    pub(crate) fn inject(&mut self, next: Fault, letter: char, what: &'static str) {
        self.fault = next;
        if self.injected.is_none() {
            self.injected = Some(Instant::now());
            self.note(letter, what);
        }
    }

    /// Takes Redis down for this worker, unless that has already happened.
    pub(crate) fn inject_outage(&mut self) {
        self.is_refused |= self.injected.is_none();
        self.inject(Fault::Down, 'E', "Redis goes down, and refuses connections");
    }

    pub(crate) fn note(&mut self, letter: char, what: &'static str) {
        self.notes.push((Instant::now(), letter, what));
    }

    pub(crate) fn violate(&mut self, reason: impl Into<String>) {
        self.violation.get_or_insert_with(|| reason.into());
    }
}
