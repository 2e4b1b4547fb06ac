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
    /// When each slot first sent it.
    first_at: BTreeMap<Slot, Instant>,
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

    /// Whether one process repeats it, and has not merely sent it a few times in a row at start-up.
    /// The processes may start seconds apart.
    pub(crate) fn is_periodic(&self) -> bool {
        self.sent_at.iter().any(|(slot, last)| *last - self.first_at[slot] > waits::START_UP_BURST)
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
    pub(crate) fn record(&mut self, slot: Slot, statement: &Statement, now: Instant) -> bool {
        if self.0.len() >= STATEMENTS_MAX && !self.0.contains_key(&statement.label()) {
            return false;
        }
        let entry = self.0.entry(statement.label()).or_insert_with(|| IdleStatement {
            statement: statement.clone(),
            first_at: BTreeMap::new(),
            last_at: now,
            period: None,
            sent_at: BTreeMap::new(),
            has_been_empty: statement.is_blocking(),
            results: 0,
        });
        entry.first_at.entry(slot).or_insert(now);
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_burst_at_each_start_is_no_poll() {
        let statement = Statement::deferred_triggers();
        let start = Instant::now();
        let mut log = IdleLog::default();
        let mut is_periodic_after = |slot, millis| {
            log.record(slot, &statement, start + Duration::from_millis(millis));
            log.0[&statement.label()].is_periodic()
        };
        for (slot, millis) in [(Slot::A, 0), (Slot::A, 5), (Slot::B, 3_000), (Slot::B, 3_005)] {
            assert!(!is_periodic_after(slot, millis), "{millis}");
        }
        assert!(is_periodic_after(Slot::B, 4_000));
    }
}
