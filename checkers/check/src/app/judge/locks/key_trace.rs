//! A run with the states of its watched keys. A step is a position in its trace.

use std::{collections::BTreeSet, ops::Range, time::Duration};

use super::Proof;
use crate::app::{
    judge::outcome::Run,
    model::{
        history::Event,
        lock_watch::{KeyIndex, KeyState},
        plan::Pause,
        statement::{parsed::Label, sql_facts::Kind},
        step::{Step, StepIndex},
    },
};

/// The most milliseconds between a command and Locklab's read of the TTL that it has set.
const READ_DELAY: u64 = 900;

#[derive(Clone, Copy)]
pub(super) struct KeyTrace<'a> {
    /// Its place among the runs of its study.
    pub number: usize,
    pub run: &'a Run,
}

impl<'a> KeyTrace<'a> {
    pub(super) fn steps(self) -> Range<usize> {
        0..self.run.lock_watch.states.len()
    }

    pub(super) fn index(self, step: usize) -> StepIndex {
        self.run.trace[step].1
    }

    pub(super) fn step(self, step: usize) -> &'a Step {
        &self.run.steps[self.index(step)]
    }

    pub(super) fn pause(self, step: usize) -> Pause {
        self.run.trace[step].0.id
    }

    pub(super) fn labels(self, steps: impl Iterator<Item = usize>) -> BTreeSet<Label> {
        steps.map(|step| self.pause(step).label).collect()
    }

    pub(super) fn before(self, step: usize, key: KeyIndex) -> KeyState {
        self.run.lock_watch.states[step].before[key]
    }

    pub(super) fn after(self, step: usize, key: KeyIndex) -> KeyState {
        self.run.lock_watch.states[step].after[key]
    }

    pub(super) fn names(self, step: usize, key: KeyIndex) -> bool {
        self.step(step).statement.keys.contains(&self.run.lock_watch.conditions.keys[key].1)
    }

    pub(super) fn creates(self, step: usize, key: KeyIndex) -> bool {
        !self.before(step, key).exists() && self.after(step, key).exists()
    }

    pub(super) fn removes(self, step: usize, key: KeyIndex) -> bool {
        self.before(step, key).exists() && !self.after(step, key).exists() && self.names(step, key)
    }

    /// The first step that is certain to follow an acquire. A worker's library keeps its books on
    /// other connections, at its own pace.
    pub(super) fn after_acquire(self, acquire: usize) -> usize {
        let Step { session, statement, .. } = self.step(acquire);
        let follows = |step: &Step| {
            step.slot.is_operation()
                || step.statement.kind != Kind::Redis
                || step.session == *session
                || !step.statement.keys.is_disjoint(&statement.keys)
        };
        (acquire + 1..self.steps().end).find(|it| follows(self.step(*it))).unwrap_or(acquire)
    }

    /// The steps of the others during the pause with this number. The paused step follows them.
    pub(super) fn during_pause(self, number: usize) -> Range<usize> {
        let mut pauses = self.run.events.iter().filter_map(|event| match event {
            Event::Paused(index) => Some(*index),
            _ => None,
        });
        let paused = pauses.nth(number);
        let start = self.steps().find(|step| self.run.trace[*step].0.pauses_before > number);
        let end = self.steps().find(|step| Some(self.index(*step)) == paused);
        start.unwrap_or(self.steps().end)..end.unwrap_or(self.steps().end)
    }

    /// The first TTL of a key. Some of it has passed when it is read, so a fitting argument is preferred.
    pub(super) fn ttl(self, key: KeyIndex) -> Option<Duration> {
        self.steps().find_map(|step| {
            let KeyState::Expiring(left) = self.after(step, key) else { return None };
            let arguments = self.step(step).statement.clauses.values.iter();
            let numbers = arguments.filter_map(|it| it.parse::<u64>().ok());
            let lengths = numbers.flat_map(|it| [it, it.saturating_mul(1_000)]);
            let sent = lengths.filter(|it| (left..left + READ_DELAY).contains(it)).min();
            Some(Duration::from_millis(sent.unwrap_or(left.next_multiple_of(100))))
        })
    }

    /// Blames a step, and shows the acquires and releases that lead to it.
    pub(super) fn proof(self, culprit: usize, key: KeyIndex) -> Proof {
        let handovers = (0..culprit).filter(|it| self.creates(*it, key) || self.removes(*it, key));
        Proof {
            run: self.number,
            culprit: self.index(culprit),
            context: handovers.map(|step| self.index(step)).collect(),
            harm: None,
            is_real_time: false,
        }
    }
}
