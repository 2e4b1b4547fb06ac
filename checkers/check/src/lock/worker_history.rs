//! What one worker has done, and the fault that is planned for it. The relay, the HTTP endpoint
//! and the case share this through a watch channel.

use tokio::{sync::watch, time::Instant};

use crate::{
    engine::{redis_command::KeyId, timestamps},
    lock::keyspace_observer::{Changes, Effect, Entry},
};

pub(crate) type SharedHistory = watch::Sender<History>;

/// Commands that reveal nothing about a key's value, and so nothing about an expiry stored in it.
const BLIND: [&str; 18] = [
    "DEL",
    "EXISTS",
    "EXPIRE",
    "HDEL",
    "HEXISTS",
    "HSET",
    "HSETNX",
    "MSETNX",
    "PEXPIRE",
    "PSETEX",
    "RENAMENX",
    "SADD",
    "SET",
    "SETEX",
    "SETNX",
    "SISMEMBER",
    "SREM",
    "UNLINK",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Phase {
    /// Before `/read`.
    Acquire,
    /// The critical section.
    Work,
    /// After `/write`.
    Release,
}

/// What the relay does to a worker's traffic. Steps are numbered from 0.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fault {
    None,
    /// Delivers nothing in either direction, and closes nothing.
    Partition,
    /// Executes this step, and closes the connection instead of replying. Once. Steps that get
    /// `NOSCRIPT` are not counted.
    DropReply(usize),
    /// Closes the connection instead of executing the first renewal. Once.
    DropRenewal,
    /// Like [`Delivery::DelayReply`], for this setup command.
    DelaySetupReply(usize),
    /// Closes all connections, and refuses new ones.
    Down,
    /// Answers every step with `-LOADING`.
    Loading,
    /// Never answers `/write`.
    DelayWrite,
}

/// What the relay does with a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Delivery {
    Execute,
    /// Closes the connection instead of executing it.
    Drop,
    /// Executes it, and closes the connection instead of replying.
    LoseReply,
    /// Executes it, and replies only when the worker has sent more, as it may after a timeout.
    DelayReply,
    /// Replies with this error instead of executing it.
    Reject(&'static str),
}

/// A command that can matter to a lock: any but those that set up a connection. A transaction is
/// one step, its `EXEC`.
#[derive(Debug, Clone)]
pub(crate) struct Step {
    pub phase: Phase,
    pub name: String,
    /// Tells it from the worker's other commands, and is the same in every run.
    pub label: String,
    pub text: String,
    /// The first arguments, cut as key names are.
    pub arguments: Vec<Vec<u8>>,
    /// When the worker last heard from Redis before. It may have read its clock any time since.
    pub prepared: Instant,
    pub arrived: Instant,
    pub is_blocking: bool,
    /// `None` while the scheduler holds it.
    pub delivery: Option<Delivery>,
    /// Whether the relay has finished with it, with or without a reply.
    pub is_settled: bool,
    pub reply: Option<Reply>,
}

#[derive(Debug, Clone)]
pub(crate) struct Reply {
    pub at: Instant,
    pub text: String,
    pub is_error: bool,
    /// Whether Redis executed the command, as opposed to an injected error.
    pub is_real: bool,
    pub changes: Changes,
}

/// A reply, as far as it decides a worker's next step.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ReplyKind {
    /// The connection failed, or the command is still blocked.
    Missing,
    NoScript,
    /// An error that Locklab injected.
    Injected,
    /// Nil, zero, false, or an error of Redis.
    Negative,
    Positive,
    /// Any reply to a command that changed Redis.
    Effective,
}

impl ReplyKind {
    pub(crate) fn is_positive(self) -> bool {
        self >= Self::Positive
    }
}

impl Step {
    pub(crate) fn reply_kind(&self) -> ReplyKind {
        match &self.reply {
            _ if self.got_noscript() => ReplyKind::NoScript,
            _ if matches!(self.delivery, Some(Delivery::LoseReply | Delivery::DelayReply)) => {
                ReplyKind::Missing
            }
            None => ReplyKind::Missing,
            Some(reply) if !reply.is_real => ReplyKind::Injected,
            Some(_) if self.mutates() => ReplyKind::Effective,
            Some(reply)
                if reply.is_error || ["nil", "0", "false"].contains(&reply.text.as_str()) =>
            {
                ReplyKind::Negative
            }
            Some(_) => ReplyKind::Positive,
        }
    }

    /// Whether Redis executed this step. An error reply counts, as some locks refuse with one.
    pub(crate) fn was_executed(&self) -> bool {
        self.reply.as_ref().is_some_and(|reply| reply.is_real && !self.got_noscript())
    }

    /// Whether the reply was `NOSCRIPT`, after which the client sends the command again.
    pub(crate) fn got_noscript(&self) -> bool {
        self.reply
            .as_ref()
            .is_some_and(|reply| reply.is_error && reply.text.starts_with("NOSCRIPT"))
    }

    pub(crate) fn is_blind(&self) -> bool {
        let mut options = self.arguments.iter().skip(2);
        BLIND.contains(&self.name.as_str()) && !options.any(|it| it.eq_ignore_ascii_case(b"GET"))
    }

    /// Whether an argument has a clock reading.
    pub(crate) fn sends_time(&self) -> bool {
        self.arguments.iter().any(|it| !timestamps::find(&String::from_utf8_lossy(it)).is_empty())
    }

    pub(crate) fn effects(&self) -> &[(KeyId, Effect)] {
        self.reply.as_ref().map_or(&[], |reply| &reply.changes.effects)
    }

    pub(crate) fn removes(&self, entry: Entry) -> bool {
        let mut removed = self.reply.iter().flat_map(|reply| &reply.changes.removed);
        removed.any(|(_, entries)| entries.contains(&entry))
    }

    /// Whether it changed anything in Redis. A blocking pop has no visible effect, because Redis
    /// serves it right after the push.
    pub(crate) fn mutates(&self) -> bool {
        let has_popped = |reply: &Reply| !reply.is_error && reply.text != "nil";
        !self.effects().is_empty()
            || self.is_blocking
                && self.name.starts_with('B')
                && self.reply.as_ref().is_some_and(has_popped)
    }

    /// Whether one of `keys` is an argument of this step. Without any keys, every step counts.
    pub(crate) fn mentions(&self, keys: &[KeyId]) -> bool {
        keys.is_empty() || keys.iter().any(|(_, name)| self.arguments.contains(name))
    }

    /// What this step did to the first of `keys` that it changed.
    pub(crate) fn effect(&self, keys: &[KeyId]) -> Option<Effect> {
        self.effects().iter().find(|(key, _)| keys.contains(key)).map(|(_, effect)| *effect)
    }

    /// Whether this step deleted one of `keys`, or left it a TTL that ends at once. How soon Locklab
    /// looks decides which of the two it sees.
    pub(crate) fn ends(&self, keys: &[KeyId]) -> bool {
        self.effect(keys) == Some(Effect::Deleted) || self.cuts_ttl(keys)
    }

    /// Whether this step gave one of `keys` a TTL that is too short to be pinned.
    pub(crate) fn cuts_ttl(&self, keys: &[KeyId]) -> bool {
        self.reply.iter().flat_map(|reply| &reply.changes.cut).any(|key| keys.contains(key))
    }

    /// Whether this step stored a value in one of `keys`.
    pub(crate) fn stores(&self, keys: &[KeyId]) -> bool {
        self.effects().iter().any(|(key, effect)| keys.contains(key) && effect.is_store())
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
    /// Whether each of its steps waits for the scheduler.
    pub is_scheduled: bool,
    /// Whether those steps include its HTTP calls.
    pub holds_calls: bool,
    /// Whether its commands go to Redis without waiting for a snapshot of the keys. They can then
    /// share a millisecond with those of others, but their effects may be attributed to those.
    pub is_simultaneous: bool,
    pub fault: Fault,
    /// The keys by which a renewal is told from other commands.
    pub named_keys: Vec<KeyId>,
    /// When the fault took effect.
    pub injected: Option<Instant>,
    pub steps: Vec<Step>,
    /// How many commands it has sent that set up a connection.
    pub setup_commands: usize,
    /// What the case did to this worker: when, a letter for the timeline, and in words.
    pub notes: Vec<(Instant, char, &'static str)>,
    /// How many connections to Redis it has opened, and how many of them are still open.
    pub connects: usize,
    pub open: usize,
    /// Whether its relay's port is closed. Attempts to connect are invisible meanwhile.
    pub is_refused: bool,
    /// When it last connected or sent anything, and when it last connected or got a reply.
    pub last_sent: Instant,
    pub last_received: Instant,
    pub last_error: Option<String>,
    pub is_subscribed: bool,
    /// The kind of deployment that it asked about, such as "Redis Cluster".
    pub probed_for: Option<&'static str>,
    /// A limit of Locklab's that has held it up.
    pub reached_limit: Option<&'static str>,
    /// When it called `/read` and `/write`.
    pub called_read: Option<Instant>,
    pub called_write: Option<Instant>,
    /// When its `/read` took effect, and its fencing token.
    pub entered: Option<Instant>,
    pub token: Option<u64>,
    /// Whether `/read` may return.
    pub is_work_done: bool,
    /// When it cancelled `/read`.
    pub cancelled: Option<Instant>,
    /// When its `/write` took effect.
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
            is_scheduled: false,
            holds_calls: true,
            is_simultaneous: false,
            fault,
            named_keys,
            injected: None,
            steps: Vec::new(),
            setup_commands: 0,
            notes: Vec::new(),
            connects: 0,
            open: 0,
            is_refused: fault == Fault::Down,
            last_sent: now,
            last_received: now,
            last_error: None,
            is_subscribed: false,
            probed_for: None,
            reached_limit: None,
            called_read: None,
            called_write: None,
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

    /// Whether an HTTP call takes effect only when the scheduler says so.
    pub(crate) fn is_call_held(&self) -> bool {
        self.is_scheduled && self.holds_calls
    }

    /// Whether its interpreter has started, and runs the user's code.
    pub(crate) fn has_booted(&self) -> bool {
        self.connects > 0 || self.called_read.is_some() || self.exited.is_some()
    }

    /// Whether it has exited, and Redis has executed everything that it sent.
    pub(crate) fn has_ended(&self) -> bool {
        self.exited.is_some() && self.open == 0
    }

    /// Records that the fault takes effect now, and replaces it.
    pub(crate) fn inject(&mut self, next: Fault, letter: char, description: &'static str) {
        self.fault = next;
        self.is_refused = next == Fault::Down;
        self.injected.get_or_insert_with(Instant::now);
        self.note(letter, description);
    }

    /// Lets it run freely, beginning with the steps that are held.
    pub(crate) fn unschedule(&mut self) {
        self.is_scheduled = false;
        for step in &mut self.steps {
            step.delivery.get_or_insert(Delivery::Execute);
        }
        let now = Instant::now();
        self.entered = self.entered.or(self.called_read.map(|_| now));
        self.wrote = self.wrote.or(self.called_write.map(|_| now));
    }

    pub(crate) fn note(&mut self, letter: char, description: &'static str) {
        self.notes.push((Instant::now(), letter, description));
    }

    pub(crate) fn violate(&mut self, reason: impl Into<String>) {
        self.violation.get_or_insert_with(|| reason.into());
    }
}
