//! Chooses the schedules to run: at most one per coverage goal, the most important first, within a
//! budget.
//!
//! Schedules are taken in batches, and the caller adds what a batch has discovered in the batch's
//! order. So the choice does not depend on which run finishes first.

use std::collections::BTreeSet;

/// A schedule that has not run yet.
pub(crate) struct Candidate<Goal, Item> {
    /// Lower ranks run first.
    pub rank: u8,
    /// What it would cover. Only the first candidate for a goal is kept.
    pub goal: Goal,
    pub item: Item,
}

pub(crate) struct Frontier<Goal, Item> {
    /// How many more schedules may run.
    budget: usize,
    goals: BTreeSet<Goal>,
    items: BTreeSet<Item>,
    pending: Vec<(u8, Item)>,
}

impl<Goal: Ord, Item: Ord + Clone> Frontier<Goal, Item> {
    pub(crate) fn new(budget: usize) -> Self {
        Self { budget, goals: BTreeSet::new(), items: BTreeSet::new(), pending: Vec::new() }
    }

    pub(crate) fn add(&mut self, Candidate { rank, goal, item }: Candidate<Goal, Item>) {
        if self.goals.insert(goal) && self.items.insert(item.clone()) {
            self.pending.push((rank, item));
        }
    }

    /// The next schedules to run, up to `rank_max`. They all have the lowest pending rank, because
    /// running them may discover more of that rank.
    pub(crate) fn next_batch(&mut self, rank_max: u8) -> Vec<Item> {
        let ranks = self.pending.iter().map(|(rank, _)| *rank);
        let lowest = ranks.min().filter(|rank| *rank <= rank_max);
        let batch = self.pending.extract_if(.., |(rank, _)| Some(*rank) == lowest);
        let batch: Vec<Item> = batch.take(self.budget).map(|(_, item)| item).collect();
        self.budget -= batch.len();
        batch
    }

    /// The schedules that have not run, with their ranks.
    pub(crate) fn pending(&self) -> &[(u8, Item)] {
        &self.pending
    }
}
