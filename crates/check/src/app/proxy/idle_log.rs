//! What the user's processes send while no operation runs: polls, heartbeats, and late work.

use std::collections::{BTreeMap, BTreeSet};

use tokio::time::{Duration, Instant};

use crate::app::{
    model::{
        ids::Slot,
        statement::{
            parsed::{Label, Statement},
            reply::Reply,
        },
    },
    waits,
};

/// The most different statements that are remembered.
const STATEMENTS_MAX: usize = 1_000;

/// A statement, with every time that it was sent outside of a schedule.
#[derive(Debug, Clone)]
pub(crate) struct IdleStatement {
    pub statement: Statement,
    first_at: Instant,
    pub last_at: Instant,
    /// The longest time in which one process sent it twice.
    pub period: Option<Duration>,
    /// When each slot last sent it.
    pub sent_at: BTreeMap<Slot, Instant>,
    pub has_been_empty: bool,
    /// How often it has found or changed something.
    pub results: usize,
}

impl IdleStatement {
    pub(crate) fn has_changed_something(&self) -> bool {
        self.results > 0 && self.statement.may_change()
    }

    /// Whether it is repeated, and not merely sent a few times in a row at start-up.
    pub(crate) fn is_periodic(&self) -> bool {
        self.period.is_some() && self.last_at - self.first_at > waits::START_UP_BURST
    }
}

/// By label.
#[derive(Debug, Clone, Default)]
pub(crate) struct IdleLog(pub BTreeMap<Label, IdleStatement>);

impl IdleLog {
    /// The Redis keys of the statements with these labels.
    pub(crate) fn keys(&self, labels: &BTreeSet<Label>) -> BTreeSet<Vec<u8>> {
        labels
            .iter()
            .filter_map(|label| self.0.get(label))
            .flat_map(|idle| idle.statement.keys.clone())
            .collect()
    }

    /// Likewise, for the statements that have changed something.
    pub(crate) fn written_keys(&self, labels: &BTreeSet<Label>) -> BTreeSet<Vec<u8>> {
        let writes =
            |label: &Label| self.0.get(label).is_some_and(IdleStatement::has_changed_something);
        self.keys(&labels.iter().copied().filter(writes).collect())
    }

    /// Returns false if the log is full.
    pub(crate) fn record(&mut self, slot: Slot, statement: &Statement) -> bool {
        if self.0.len() >= STATEMENTS_MAX && !self.0.contains_key(&statement.label()) {
            return false;
        }
        let now = Instant::now();
        let entry = self.0.entry(statement.label()).or_insert_with(|| IdleStatement {
            statement: statement.clone(),
            first_at: now,
            last_at: now,
            period: None,
            sent_at: BTreeMap::new(),
            has_been_empty: statement.is_blocking(),
            results: 0,
        });
        entry.last_at = now;
        entry.period = entry.period.max(entry.sent_at.insert(slot, now).map(|at| now - at));
        true
    }

    pub(crate) fn record_reply(&mut self, label: Label, reply: &Reply) {
        if let Some(entry) = self.0.get_mut(&label).filter(|_| !reply.is_error()) {
            entry.has_been_empty |= reply.is_empty();
            entry.results += usize::from(!reply.is_empty());
        }
    }
}
