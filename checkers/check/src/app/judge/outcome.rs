//! What a run left behind, in the form in which the judge compares it.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Deref,
};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    app::{
        judge::comparison::{
            pattern::Sample,
            record::{Record, Source},
        },
        model::{
            clock::Clock,
            exit::Exit,
            history::{History, Violation},
            ids::Role,
            rpc::InternalError,
            statement::reply::Conflict,
            step::{Step, StepIndex},
        },
    },
    engine::redis_command::KeyId,
};

/// A notification, a message, an increment or a script, whose consequences Locklab cannot see.
#[derive(Debug, Clone)]
pub(crate) struct SideEffect {
    /// The command and the pattern of its key, such as `PUBLISH orders:*`.
    pub name: String,
    pub step: StepIndex,
    pub values: Vec<String>,
    /// Whether it may be meant for a worker, whose jobs are then judged instead.
    pub may_enqueue: bool,
}

/// A failure that the application did not handle.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
pub(crate) enum UnhandledError {
    #[strum(to_string = "HTTP 500")]
    ServerError,
    #[strum(to_string = "the database's error in its response")]
    Relayed,
    #[strum(to_string = "an internal error in its response")]
    Internal(InternalError),
    #[strum(to_string = "a dropped connection")]
    Disconnect,
    #[strum(to_string = "signal {0}")]
    Signal(i32),
    /// With the class of the exception.
    #[strum(to_string = "an uncaught {0}")]
    Exception(String),
}

#[derive(Debug, Clone, Default)]
pub(crate) struct Outcome {
    pub clock: Clock,
    pub succeeded: BTreeSet<Role>,
    /// The status and the exit of each other operation.
    pub refusals: BTreeMap<Role, (Option<u16>, Option<Exit>)>,
    /// The operations that were refused a lock, and then did nothing.
    pub skipped: BTreeSet<Role>,
    /// The operations that a server told of a conflict.
    pub contended: BTreeSet<Role>,
    pub errors: BTreeMap<Role, UnhandledError>,
    /// The operations that ended with an error because they gave up waiting for a lock.
    pub timed_out: BTreeSet<Role>,
    /// The changed rows, the outside calls, and the reply of each operation that succeeded.
    pub records: Vec<Record>,
    /// Notifications, published messages, increments and outside lookups. Correct code may send
    /// others under contention, so a difference is only a gap.
    pub messages: Vec<Record>,
    /// Those that change something. More of them than in any serial run are a possible race.
    pub side_effects: Vec<SideEffect>,
    /// The Redis keys that operations set, and that still exist.
    pub keys: BTreeMap<KeyId, Value>,
    pub violation: Option<Violation>,
    /// Whether a lock that two actors use has expired.
    pub has_expired_lease: bool,
    /// Whether a deadlock failed an operation.
    pub has_deadlock: bool,
    /// What Redis has chosen at random.
    pub random_members: Vec<String>,
}

impl Outcome {
    pub(crate) fn sample(&self) -> Sample<'_> {
        Sample { records: &self.records, clock: self.clock }
    }

    pub(crate) fn message_sample(&self) -> Sample<'_> {
        Sample { records: &self.messages, clock: self.clock }
    }

    /// The rows and the outside calls.
    pub(crate) fn effects(&self) -> impl Iterator<Item = &Record> {
        self.records.iter().filter(|it| it.source != Source::Reply)
    }
}

/// The history of a run, with the outcome that is derived from it.
#[derive(Clone, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct Run {
    pub history: History,
    #[serde(skip)]
    pub outcome: Outcome,
}

impl Deref for Run {
    type Target = History;

    fn deref(&self) -> &History {
        &self.history
    }
}

impl Run {
    /// The violation of a constraint after which an operation failed, without a retry.
    pub(crate) fn fatal_violation(&self, role: Role) -> Option<&Step> {
        let last = self
            .steps_of(role)
            .rfind(|step| step.reply.conflict() == Some(Conflict::Constraint))?;
        (self.outcome.refusals.contains_key(&role)
            && self.conflicts().contains(&Conflict::Constraint))
        .then_some(last)
    }

    /// The conflicts that the database reported to operations that failed, and that these did not retry.
    pub(crate) fn conflicts(&self) -> BTreeSet<Conflict> {
        let has_failed = |step: &Step| {
            self.endings.contains_key(&step.role())
                && !self.outcome.succeeded.contains(&step.role())
        };
        let is_retried = |index: usize| {
            let step = &self.steps[index];
            let first = self
                .steps
                .iter()
                .find(|other| step.transaction.is_some() && other.transaction == step.transaction)
                .unwrap_or(step);
            let is_repeat = |later: &Step| {
                later.slot == step.slot && later.statement.label() == first.statement.label()
            };
            self.steps[index + 1..].iter().any(is_repeat)
                && !self.outcome.errors.contains_key(&step.role())
        };

        let conflicts = self
            .steps
            .iter()
            .enumerate()
            .filter_map(|(index, step)| Some((index, step, step.reply.conflict()?)));
        conflicts
            .filter(|(index, step, _)| has_failed(step) && !is_retried(*index))
            .map(|(.., conflict)| conflict)
            .collect()
    }
}
