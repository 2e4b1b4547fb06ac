//! The steps of a run in the order in which they took effect.

use std::ops::Index;

use crate::app::{
    proxy::gate::Step,
    run::{
        actors::Event,
        history::Run,
        replay_flag::{WORKER, letter},
    },
    statement::parsed::Kind,
};

/// A step is named by its index in [`Run::steps`].
pub(super) struct Timeline<'a> {
    pub run: &'a Run,
    /// Without the polls that found nothing.
    pub order: Vec<usize>,
    /// The place of each step in `order`.
    times: Vec<usize>,
}

impl Index<usize> for Timeline<'_> {
    type Output = Step;

    fn index(&self, step: usize) -> &Step {
        &self.run.steps[step]
    }
}

impl<'a> Timeline<'a> {
    pub(super) fn new(run: &'a Run) -> Self {
        let answered = run.events.iter().filter_map(|event| match *event {
            Event::Answered(index) => Some(index),
            _ => None,
        });
        let order: Vec<usize> = answered
            .filter(|it| !run.steps[*it].is_poll || !run.steps[*it].reply.is_empty())
            .collect();
        let mut times = vec![usize::MAX; run.steps.len()];
        order.iter().enumerate().for_each(|(time, step)| times[*step] = time);
        Self { run, order, times }
    }

    pub(super) fn time(&self, step: usize) -> usize {
        self.times[step]
    }

    pub(super) fn all(&self) -> impl DoubleEndedIterator<Item = usize> + Clone {
        self.order.iter().copied()
    }

    pub(super) fn of(&self, slot: usize) -> impl DoubleEndedIterator<Item = usize> + Clone {
        self.all().filter(move |it| self[*it].slot == slot)
    }

    /// The earlier steps of the same actor.
    pub(super) fn before(&self, step: usize) -> impl DoubleEndedIterator<Item = usize> + Clone {
        self.of(self[step].slot).filter(move |it| self.time(*it) < self.time(step))
    }

    pub(super) fn after(&self, step: usize) -> impl DoubleEndedIterator<Item = usize> + Clone {
        self.of(self[step].slot).filter(move |it| self.time(*it) > self.time(step))
    }

    pub(super) fn of_others(&self, step: usize) -> impl DoubleEndedIterator<Item = usize> + Clone {
        self.all().filter(move |it| self[*it].slot != self[step].slot)
    }

    pub(super) fn share_transaction(&self, one: usize, other: usize) -> bool {
        self[one].transaction.is_some() && self[one].transaction == self[other].transaction
    }

    /// The step that ends the transaction of this one.
    pub(super) fn end_of(&self, step: usize) -> Option<usize> {
        self.after(step)
            .find(|it| self.share_transaction(step, *it) && self[*it].statement.ends_transaction())
    }

    /// When other actors could see its effect. `None` if it was rolled back.
    pub(super) fn visible_at(&self, step: usize) -> Option<usize> {
        if self[step].transaction.is_none() {
            return Some(self.time(step));
        }
        let is_commit = |it: &usize| {
            !self[*it].statement.normalized.contains("rollback") && !self[*it].reply.is_error()
        };
        self.end_of(step).filter(is_commit).map(|it| self.time(it))
    }

    /// Whether it changed something for good.
    pub(super) fn is_lasting(&self, step: usize) -> bool {
        self[step].has_effect() && self.visible_at(step).is_some()
    }

    /// Whether it changed rows or the outside world for good.
    pub(super) fn is_lasting_work(&self, step: usize) -> bool {
        self.is_lasting(step) && self[step].statement.kind != Kind::Redis
    }

    /// The same statement, as another actor sent it.
    pub(super) fn twin(&self, step: usize) -> Option<usize> {
        let label = self[step].statement.label();
        let occurrence =
            self.before(step).filter(|it| self[*it].statement.label() == label).count();
        self.of_others(step).filter(|it| self[*it].statement.label() == label).nth(occurrence)
    }

    /// The step before which the first pause came.
    pub(super) fn paused(&self) -> Option<usize> {
        self.run.events.iter().find_map(|event| match *event {
            Event::Paused(index) => Some(index),
            _ => None,
        })
    }

    /// For example, `A` or `worker 1`.
    pub(super) fn actor(&self, step: usize) -> String {
        match self[step].slot {
            slot @ ..WORKER => letter(slot).to_owned(),
            slot => format!("worker {}", slot - WORKER + 1),
        }
    }
}
