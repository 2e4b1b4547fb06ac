//! What a run left behind, as typed data. Verdicts depend on nothing else.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    app::{
        judge::comparison::{
            clock::Clock,
            pattern::Sample,
            record::{Record, Source},
        },
        run::{exit::Exit, ids::Role},
        testbed::database::table::Row,
    },
    engine::redis_command::KeyId,
};

/// The rows that a query of `--invariant` returned.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Violation {
    pub query: String,
    pub rows: Vec<Row>,
}

/// A failure that the application did not handle.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
pub(crate) enum UnhandledError {
    #[strum(to_string = "HTTP 500")]
    ServerError,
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
    /// The operations whose error does not count, because they gave up waiting for a paused one.
    pub timed_out: BTreeSet<Role>,
    /// The changed rows, the outside calls, and the reply of each operation that succeeded.
    pub records: Vec<Record>,
    /// Notifications, published messages, increments and outside lookups. Correct code may send
    /// others under contention, so a difference is only a gap.
    pub messages: Vec<Record>,
    /// The Redis keys that operations set, and that still exist.
    pub keys: BTreeMap<KeyId, Value>,
    pub violation: Option<Violation>,
    /// Whether a lock that two actors use has expired.
    pub has_expired_lease: bool,
    /// Whether a deadlock failed an operation.
    pub has_deadlock: bool,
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
