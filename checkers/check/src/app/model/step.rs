//! One statement of an actor, with its reply, as the gate records it.

use std::{
    net::SocketAddr,
    ops::{Index, IndexMut},
};

use serde::{Deserialize, Serialize};
use tokio::time::{Duration, Instant};

use crate::{
    app::model::{
        ids::{Role, Slot},
        statement::{
            parsed::{Statement, is_redis_read},
            reply::{Conflict, Reply},
            sql_facts::{IfLocked, Interior, Kind},
        },
    },
    engine::redis_command::KeyId,
};

/// Identifies Locklab's own error in a stack trace.
pub(crate) const REJECTION: &str = "locklab_source_probe";

/// How its server names a connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum SessionId {
    Sql(u32),
    Redis(SocketAddr),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Stage {
    Held,
    Sent,
    /// The reply is held, so that only one actor runs at a time.
    Answered,
    Delivered,
}

/// What a proxy does to a step, besides holding it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Tampering {
    /// Answers with an error that contains [`REJECTION`], and does not send the step.
    Reject,
    /// Sends the step, and closes the connection instead of replying.
    LoseReply,
    /// Closes the connection without sending the step, because its client was killed.
    Discard,
}

/// The place of a step among those of its run, in the order in which they reached the gate.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct StepIndex(pub usize);

impl Index<StepIndex> for Vec<Step> {
    type Output = Step;

    fn index(&self, StepIndex(index): StepIndex) -> &Step {
        &self[index]
    }
}

impl IndexMut<StepIndex> for Vec<Step> {
    fn index_mut(&mut self, StepIndex(index): StepIndex) -> &mut Step {
        &mut self[index]
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Step {
    pub slot: Slot,
    pub statement: Statement,
    /// The statements that opened its transaction, if it is the first of it.
    pub preamble: Vec<String>,

    pub session: Option<SessionId>,
    pub stage: Stage,
    pub reply: Reply,
    /// Identifies its transaction, if it has one.
    pub transaction: Option<usize>,
    /// The request that it belongs to, as an index into [`Traffic::exchanges`].
    pub request: Option<usize>,
    /// The Redis database that its connection has selected.
    pub database: u8,
    /// Whether a worker also sends it while it is idle. It then runs without a pause.
    pub is_poll: bool,
    pub tampering: Option<Tampering>,
    /// Whether Redis has counted a change for it. `None` if that was not measured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub has_written: Option<bool>,
    /// Whether its worker had another step on the same rows in progress, as two jobs at once have.
    #[serde(default)]
    pub overlaps_job: bool,
    /// Whether the application had already responded when the server answered.
    #[serde(default)]
    pub follows_response: bool,
    /// The port of its client's socket.
    #[serde(skip)]
    pub client_port: Option<u16>,
    /// When it reached the gate.
    #[serde(skip)]
    pub held_at: Option<Instant>,
    /// How long its client had to wait for the reply.
    #[serde(skip)]
    pub latency: Duration,
}

impl Step {
    pub(crate) fn role(&self) -> Role {
        self.slot.role()
    }

    /// Whether two connections of one process work on the same rows.
    pub(crate) fn collides_with(&self, other: &Self) -> bool {
        let [own, rival] = [self, other].map(|step| &step.statement);
        let is_sql = |step: &Self| {
            !step.is_poll
                && matches!(step.statement.kind, Kind::Read | Kind::Write)
                && !step.statement.is_insert()
        };
        self.slot == other.slot
            && self.session != other.session
            && is_sql(self)
            && is_sql(other)
            && !own.tables.is_disjoint(&rival.tables)
            && own.clauses.filter_values == rival.clauses.filter_values
            && (own.label() == rival.label() || own.may_change() || rival.may_change())
    }

    /// The first key of each of its Redis commands that may write.
    pub(crate) fn written_keys(&self) -> impl Iterator<Item = KeyId> {
        let writes = self.statement.commands.iter().filter(|(name, _)| !is_redis_read(name));
        writes.map(|(_, key)| (self.database, key.clone()))
    }

    /// What Redis has chosen at random for it, as for `SPOP` or `ZRANDMEMBER`.
    pub(crate) fn random_members(&self) -> impl Iterator<Item = &str> {
        let mut commands = self.statement.commands.iter();
        let is_random = commands.any(|(name, _)| name == "SPOP" || name.contains("RAND"));
        let members = match &self.reply {
            Reply::Value(members) if is_random && !self.reply.is_empty() => members,
            _ => "",
        };
        members.split(' ').filter(|it| it.contains(char::is_alphanumeric))
    }

    /// Whether the database checks something for this step that its text does not show.
    pub(crate) fn has_hidden_check(&self) -> bool {
        let statement = &self.statement;
        matches!(statement.interior, Interior::HiddenCheck | Interior::CheckedWrite)
            || statement.is_deferred_triggers()
    }

    /// Whether a step only reads, perhaps with a lock.
    pub(crate) fn is_read(&self) -> bool {
        let statement = &self.statement;
        match statement.kind {
            Kind::Read => true,
            Kind::Write => statement.is_locking() && !statement.tables.is_empty(),
            Kind::Redis => !statement.may_change() || self.is_void_script(),
            _ => false,
        }
    }

    /// Whether the database or Redis turned a write down. Its sender learns from that as from a read.
    pub(crate) fn is_turned_down(&self) -> bool {
        self.is_void_write()
            || self.reply.conflict() == Some(Conflict::Constraint)
            || self.statement.is_redis_claim() && self.reply.is_empty()
    }

    /// Whether a Redis script has run, and changed no key.
    pub(crate) fn is_void_script(&self) -> bool {
        self.statement.is_script() && self.has_written == Some(false) && !self.reply.is_error()
    }

    /// Whether Redis has aborted a transaction, because a watched key had changed.
    pub(crate) fn is_aborted_transaction(&self) -> bool {
        self.statement.is_redis_transaction()
            && matches!(&self.reply, Reply::Value(it) if it == "nil")
    }

    /// Whether its reply may have told its sender that another actor came first.
    pub(crate) fn may_report_conflict(&self) -> bool {
        self.is_refused_lock()
            || self.is_void_write()
            || self.is_void_script()
            || self.is_aborted_transaction()
            || self.reply.conflict().is_some()
    }

    /// Whether a try-lock said that another actor has the lock.
    pub(crate) fn is_refused_lock(&self) -> bool {
        match self.statement.facts.if_locked {
            IfLocked::Refuse | IfLocked::SkipRows => self.reply.is_empty(),
            IfLocked::Fail => self.reply.conflict() == Some(Conflict::LockTimeout),
            IfLocked::Wait => self.statement.is_redis_claim() && self.reply.is_empty(),
        }
    }

    /// Whether a guarded `UPDATE`, or an `INSERT` that ignores conflicts, wrote no row.
    pub(crate) fn is_void_write(&self) -> bool {
        self.statement.kind == Kind::Write
            && self.statement.target.is_some()
            && self.reply.is_empty()
    }

    /// Whether it changed rows, keys or the outside world.
    pub(crate) fn has_effect(&self) -> bool {
        let is_answered =
            self.stage >= Stage::Answered && self.tampering != Some(Tampering::Discard);
        let may_return_zero = self
            .statement
            .commands
            .iter()
            .any(|(name, _)| name.contains("INCR") || name.contains("DECR") || name == "HSET");
        let is_lookup = self.statement.kind == Kind::Call && self.reply == Reply::Done;
        let is_void = match self.has_written {
            Some(true) => false,
            _ if self.reply.is_error() || self.is_void_script() => true,
            _ if self.statement.is_redis_transaction() && !self.is_poll => {
                self.is_aborted_transaction()
            }
            _ => is_lookup || self.reply.is_empty() && !may_return_zero,
        };
        is_answered && self.statement.may_change() && !is_void
    }
}
