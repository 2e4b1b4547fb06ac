//! Chooses the schedules to run: at most one per coverage goal, the most important first, within a
//! budget.
//!
//! Schedules are taken in batches, and the caller adds what a batch has discovered in the batch's
//! order. So the choice does not depend on which run finishes first.

use std::collections::{BTreeMap, BTreeSet};

/// A smaller batch is not worth the wait for its slowest run.
const BATCH_MIN: usize = 16;

/// A schedule that has not run yet.
pub(crate) struct Candidate<Goal, Item> {
    /// Lower ranks run first.
    pub rank: u8,
    /// Groups share the budget evenly.
    pub group: u8,
    /// What it would cover. Only the first candidate for a goal is kept.
    pub goal: Goal,
    pub item: Item,
}

pub(crate) struct Frontier<Goal, Item> {
    /// How many more schedules may run.
    budget: usize,
    goals: BTreeSet<Goal>,
    items: BTreeSet<Item>,
    /// How many schedules of each group have run.
    taken: BTreeMap<u8, usize>,
    /// Each with its rank and group.
    pending: Vec<(u8, u8, Item)>,
}

impl<Goal: Ord, Item: Ord + Clone> Frontier<Goal, Item> {
    pub(crate) fn new(budget: usize) -> Self {
        Self {
            budget,
            goals: BTreeSet::new(),
            items: BTreeSet::new(),
            taken: BTreeMap::new(),
            pending: Vec::new(),
        }
    }

    pub(crate) fn add(&mut self, Candidate { rank, group, goal, item }: Candidate<Goal, Item>) {
        if self.goals.insert(goal) && self.items.insert(item.clone()) {
            self.pending.push((rank, group, item));
        }
    }

    /// The next schedules to run, up to `rank_max`. They all have the lowest pending rank, and
    /// leave half of the budget, because running them may discover more of that rank.
    pub(crate) fn next_batch(&mut self, rank_max: u8) -> Vec<Item> {
        let lowest = self.pending().map(|(rank, _)| rank).min().filter(|rank| *rank <= rank_max);
        let size = (self.budget / 2).max(BATCH_MIN).min(self.budget);
        let mut batch = Vec::new();
        while batch.len() < size {
            let eligible =
                self.pending.iter().enumerate().filter(|(_, (rank, ..))| Some(*rank) == lowest);
            let next = eligible.min_by_key(|(_, (_, group, _))| self.taken.get(group));
            let Some((index, _)) = next else { break };
            let (_, group, item) = self.pending.remove(index);
            *self.taken.entry(group).or_default() += 1;
            batch.push(item);
        }
        self.budget -= batch.len();
        batch
    }

    /// The schedules that have not run, with their ranks.
    pub(crate) fn pending(&self) -> impl Iterator<Item = (u8, &Item)> {
        self.pending.iter().map(|(rank, _, item)| (*rank, item))
    }
}
