//! The steps of a run in the order in which they took effect.

use std::ops::Index;

use crate::app::{
    judge::outcome::Run,
    model::{
        history::Event,
        ids::Slot,
        statement::sql_facts::Kind,
        step::{Step, StepIndex},
    },
};

/// The place of a step in a [`Timeline`].
pub(crate) type Time = usize;

pub(crate) struct Timeline<'a> {
    pub run: &'a Run,
    /// Without the polls that found nothing.
    pub order: Vec<StepIndex>,
    /// The place of each step in `order`.
    times: Vec<Time>,
}

impl Index<StepIndex> for Timeline<'_> {
    type Output = Step;

    fn index(&self, step: StepIndex) -> &Step {
        &self.run.steps[step]
    }
}

impl<'a> Timeline<'a> {
    pub(crate) fn new(run: &'a Run) -> Self {
        let order: Vec<StepIndex> = run
            .answered()
            .filter(|it| !run.steps[*it].is_poll || !run.steps[*it].reply.is_empty())
            .collect();
        let mut times = vec![Time::MAX; run.steps.len()];
        order.iter().enumerate().for_each(|(time, step)| times[step.0] = time);
        Self { run, order, times }
    }

    pub(crate) fn time(&self, step: StepIndex) -> Time {
        self.times[step.0]
    }

    pub(crate) fn all(&self) -> impl DoubleEndedIterator<Item = StepIndex> + Clone {
        self.order.iter().copied()
    }

    pub(crate) fn of(&self, slot: Slot) -> impl DoubleEndedIterator<Item = StepIndex> + Clone {
        self.all().filter(move |it| self[*it].slot == slot)
    }

    /// The earlier steps of the same actor.
    pub(crate) fn before(
        &self,
        step: StepIndex,
    ) -> impl DoubleEndedIterator<Item = StepIndex> + Clone {
        self.of(self[step].slot).filter(move |it| self.time(*it) < self.time(step))
    }

    pub(crate) fn after(
        &self,
        step: StepIndex,
    ) -> impl DoubleEndedIterator<Item = StepIndex> + Clone {
        self.of(self[step].slot).filter(move |it| self.time(*it) > self.time(step))
    }

    pub(crate) fn of_others(
        &self,
        step: StepIndex,
    ) -> impl DoubleEndedIterator<Item = StepIndex> + Clone {
        self.all().filter(move |it| self[*it].slot != self[step].slot)
    }

    pub(crate) fn share_transaction(&self, one: StepIndex, other: StepIndex) -> bool {
        self[one].transaction.is_some() && self[one].transaction == self[other].transaction
    }

    /// The step that ends the transaction of this one.
    pub(crate) fn end_of(&self, step: StepIndex) -> Option<StepIndex> {
        self.after(step)
            .find(|it| self.share_transaction(step, *it) && self[*it].statement.ends_transaction())
    }

    /// When other actors could see its effect. `None` if it was rolled back.
    pub(crate) fn visible_at(&self, step: StepIndex) -> Option<Time> {
        if self[step].transaction.is_none() {
            return Some(self.time(step));
        }
        let is_commit =
            |it: &StepIndex| !self[*it].statement.facts.is_rollback && !self[*it].reply.is_error();
        self.end_of(step).filter(is_commit).map(|it| self.time(it))
    }

    /// Whether it changed something for good.
    pub(crate) fn is_lasting(&self, step: StepIndex) -> bool {
        self[step].has_effect() && self.visible_at(step).is_some()
    }

    /// Whether it changed rows or the outside world for good.
    pub(crate) fn is_lasting_work(&self, step: StepIndex) -> bool {
        self.is_lasting(step) && self[step].statement.kind != Kind::Redis
    }

    /// How often its actor had sent the same statement before.
    pub(crate) fn occurrence(&self, step: StepIndex) -> usize {
        let label = self[step].statement.label();
        self.before(step).filter(|earlier| self[*earlier].statement.label() == label).count()
    }

    /// The same statement, as another actor sent it.
    pub(crate) fn twin(&self, step: StepIndex) -> Option<StepIndex> {
        let label = self[step].statement.label();
        self.of_others(step)
            .filter(|other| self[*other].statement.label() == label)
            .nth(self.occurrence(step))
    }

    pub(crate) fn has_waited(&self, step: StepIndex) -> bool {
        self.run.events.contains(&Event::Waited(step))
    }

    /// Whether the step's actor is an operation that failed.
    pub(crate) fn has_failed(&self, step: StepIndex) -> bool {
        self[step].slot.is_operation() && !self.run.outcome.succeeded.contains(&self[step].role())
    }

    /// The step before which the first pause came.
    pub(crate) fn paused(&self) -> Option<StepIndex> {
        self.run.events.iter().find_map(|event| match *event {
            Event::Paused(index) => Some(index),
            _ => None,
        })
    }

    pub(crate) fn actor(&self, step: StepIndex) -> Slot {
        self[step].slot
    }
}
