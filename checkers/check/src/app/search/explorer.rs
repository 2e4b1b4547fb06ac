//! Chooses where to pause the actors of a run, from the read and write sets of earlier runs.
//!
//! This is dynamic partial-order reduction with a bound of two pauses. A pause before a step that
//! conflicts with no step of another actor has the same effect as a pause after it, so it is
//! skipped. Each run extends the sets, and may thereby make further pauses necessary.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use crate::app::model::{
    coverage::{Budget, Coverage, PAUSES_MAX, Shard},
    ids::{Position, Role},
    overlap::{Access, Overlap, conflict, overlap},
    plan::{Pause, Plan, TracedStep},
    statement::footprint::Footprint,
};

/// Bounds the default budget, which otherwise covers any number of single pauses.
const SCHEDULES_MAX: usize = 10_000;
/// How often a single pause is tried before it counts as missed.
const ATTEMPTS_MAX: usize = 3;
/// After this many runs that missed their pause, the steps are too unstable to try again.
const MISSES_MAX: usize = 30;

/// How likely a pause is to show a race, the most likely first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// Between a read and a write of the same key.
    ReadModifyWrite,
    /// Before the first write after a read of a key that another actor writes.
    CheckThenAct,
    /// Before a write, after a read of a resource that another actor writes.
    WriteAfterRead,
    Other,
}

/// Which schedules are still of interest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Depth {
    SinglePauses,
    All,
}

/// Lower values run first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Priority {
    pauses: usize,
    /// Whether B starts, and sends what A does. Its values may still make a difference.
    is_mirrored: bool,
    /// The sum of the ranks of the pauses.
    rank: usize,
    /// Defers the repeats of a loop, and shares the budget evenly between first pauses.
    round: usize,
    discovered: usize,
}

struct Candidate {
    priority: Priority,
    attempts: usize,
}

pub(crate) struct Explorer {
    budget: Budget,
    shard: Shard,
    /// Everything that each role has been seen to do.
    footprints: BTreeMap<Role, Footprint>,
    /// The runs from which further schedules branch.
    traces: Vec<(Plan, Vec<TracedStep>)>,
    /// Whether a footprint has grown, or a trace was added, since the last [`Self::expand`].
    is_stale: bool,
    has_expanded: bool,
    candidates: BTreeMap<Plan, Candidate>,
    pending: BTreeSet<(Priority, Plan)>,
    running: BTreeSet<Plan>,
    misses: usize,
    /// Whether the mirrored schedules leave the whole budget to the others, and how many have run.
    refunds_mirrored: bool,
    mirrored: usize,
    coverage: Coverage,
}

impl Explorer {
    pub(crate) fn new(budget: Budget, shard: Shard) -> Self {
        Self {
            budget,
            shard,
            footprints: BTreeMap::new(),
            traces: Vec::new(),
            is_stale: false,
            has_expanded: false,
            candidates: BTreeMap::new(),
            pending: BTreeSet::new(),
            running: BTreeSet::new(),
            misses: 0,
            refunds_mirrored: false,
            mirrored: 0,
            coverage: Coverage::default(),
        }
    }

    /// For an operation against itself, whose mirrored schedules would otherwise displace those with
    /// two pauses from a budget that the user has chosen.
    pub(crate) fn refund_mirrored(&mut self) {
        self.refunds_mirrored = !self.budget.covers_single_pauses;
    }

    /// How many schedules may have run before one with this priority.
    fn limit(&self, priority: &Priority) -> usize {
        match priority {
            Priority { pauses: 1, .. } if self.budget.covers_single_pauses => SCHEDULES_MAX,
            Priority { is_mirrored: true, .. } => self.budget.schedules,
            _ => self.budget.schedules + self.mirrored,
        }
    }

    /// Learns what the actors read and write.
    pub(crate) fn observe(&mut self, steps: &[TracedStep]) {
        for step in steps {
            let footprint = self.footprints.entry(step.id.actor).or_default();
            let mut extended = footprint.clone();
            extended.extend(&step.footprint);
            self.is_stale |= extended != *footprint;
            *footprint = extended;
        }
    }

    /// Like [`Self::observe`], and explores the pauses of this run. It reached all of its own.
    pub(crate) fn branch_from(&mut self, plan: &Plan, steps: &[TracedStep]) {
        self.observe(steps);
        // Once the budget is spent, second pauses could only be listed, in quadratic space.
        let is_spent = self.coverage.run.iter().sum::<usize>() > self.budget.schedules;
        if plan.pauses.is_empty() || plan.pauses.len() < PAUSES_MAX && !is_spent {
            self.traces.push((plan.clone(), steps.to_vec()));
            self.is_stale = true;
        }
    }

    /// The next schedule to run. There may be more once the running ones are recorded.
    pub(crate) fn next(&mut self, depth: Depth) -> Option<Plan> {
        let next = self.peek(depth)?;
        let (priority, plan) = self.pending.take(&next)?;
        self.mirrored += usize::from(self.refunds_mirrored && priority.is_mirrored);
        self.running.insert(plan.clone());
        Some(plan)
    }

    pub(crate) fn has_next(&mut self, depth: Depth) -> bool {
        self.peek(depth).is_some()
    }

    fn peek(&mut self, depth: Depth) -> Option<(Priority, Plan)> {
        self.expand();
        let spent = self.coverage.run.iter().sum::<usize>() + self.running.len();
        let is_due = |(it, _): &&(Priority, Plan)| it.depth() <= depth && spent < self.limit(it);
        self.pending.iter().find(is_due).cloned()
    }

    /// Records the run of a plan from [`Self::next`], in which `reached` of its pauses occurred.
    pub(crate) fn record(&mut self, plan: &Plan, steps: &[TracedStep], reached: usize) {
        self.running.remove(plan);
        let pauses = plan.pauses.len();
        if reached == pauses {
            self.coverage.run[pauses - 1] += 1;
            return self.branch_from(plan, steps);
        }
        self.misses += 1;
        let may_retry = pauses == 1 && self.misses <= MISSES_MAX;
        if may_retry {
            // The actors took other steps, which may need pauses of their own.
            self.branch_from(&plan.prefix(reached), steps);
        } else {
            self.observe(steps);
        }
        let Some(candidate) = self.candidates.get_mut(plan) else { return };
        candidate.attempts += 1;
        if may_retry && candidate.attempts < ATTEMPTS_MAX {
            self.pending.insert((candidate.priority, plan.clone()));
        } else {
            self.coverage.missed[pauses - 1] += 1;
        }
    }

    pub(crate) fn coverage(&mut self) -> Coverage {
        self.expand();
        let mut coverage = self.coverage;
        for plan in self.pending.iter().map(|(_, plan)| plan).chain(&self.running) {
            coverage.pending[plan.pauses.len() - 1] += 1;
        }
        coverage
    }

    /// How many of the known schedules will still run at this depth.
    pub(crate) fn remaining(&mut self, depth: Depth) -> usize {
        self.expand();
        let pending = self.pending.iter().map(|(it, _)| it).filter(|it| it.depth() <= depth);
        let spent: usize = self.coverage.run.iter().sum();
        let free = pending.clone().filter(|it| it.pauses == 1 && self.budget.covers_single_pauses);
        let affordable =
            (self.budget.schedules + self.mirrored).saturating_sub(spent).max(free.count());
        (pending.count() + self.running.len()).min(affordable)
    }

    /// Adds the schedules that the traces and footprints call for.
    fn expand(&mut self) {
        if !std::mem::take(&mut self.is_stale) {
            return;
        }
        let mut found = Vec::new();
        for (plan, steps) in &self.traces {
            let inherited = self.candidates.get(plan).map_or(0, |it| it.priority.rank);
            for (number, (pause, rank)) in self.pauses(plan, steps).into_iter().enumerate() {
                let round = if plan.pauses.is_empty() { pause.occurrence.min(1) } else { number };
                found.push((plan.with(pause), inherited + rank as usize, round));
            }
        }
        // Nothing conflicts twice, but a pass still needs a run in which the actors overlap.
        if found.is_empty()
            && let Some((plan, steps)) = self.traces.first()
            && let Some(last) = steps.iter().rfind(|step| step.position == Position(0))
        {
            found.push((plan.with(last.id), Rank::Other as usize, 0));
        }
        let labels = |(_, steps): &(Plan, Vec<TracedStep>)| {
            let own = steps.iter().filter(|step| step.position == Position(0));
            Vec::from_iter(own.map(|step| step.id.label))
        };
        let looks_symmetric =
            matches!(&self.traces[..], [one, other, ..] if labels(one) == labels(other));
        for (plan, rank, round) in found {
            if self.candidates.contains_key(&plan) {
                continue;
            }
            let discovered = self.candidates.len();
            let is_mirrored = looks_symmetric && plan.order[0] == Role::B;
            let priority =
                Priority { pauses: plan.pauses.len(), is_mirrored, rank, round, discovered };
            // What a later run discovers is unknown to the other shards.
            if self.has_expanded || self.shard.owns(plan.pauses[0]) {
                self.pending.insert((priority, plan.clone()));
            }
            self.candidates.insert(plan, Candidate { priority, attempts: 0 });
        }
        self.has_expanded = true;
    }

    /// What the actors other than the one at `position` may do.
    fn rivals(&self, plan: &Plan, position: usize) -> Footprint {
        let mut rivals = Footprint::default();
        let roles = plan.order.iter().enumerate().filter(|(other, _)| *other != position);
        roles.filter_map(|(_, role)| self.footprints.get(role)).for_each(|it| rivals.extend(it));
        rivals
    }

    /// The pauses that can follow the last one of `plan`, each with its rank.
    fn pauses(&self, plan: &Plan, steps: &[TracedStep]) -> Vec<(Pause, Rank)> {
        let positions = 0..plan.order.len();
        let rivals: Vec<Footprint> = positions.map(|it| self.rivals(plan, it)).collect();
        let mut histories = vec![ReadHistory::default(); plan.order.len()];
        let mut pauses = Vec::new();
        let mut turn = None;
        let mut has_conflicted = false;
        for (index, step) in steps.iter().enumerate() {
            let rivals = &rivals[step.position.0];
            let rank = histories[step.position.0].advance(&step.footprint, rivals);
            let own_turn = Some((step.position, step.pauses_before));
            has_conflicted &= std::mem::replace(&mut turn, own_turn) == own_turn;
            if !conflict(&step.footprint, rivals) {
                continue;
            }
            // Of two actors, one that pauses before its first conflict only returns the turn.
            let changes_order = has_conflicted || plan.order.len() > 2;
            has_conflicted = true;
            if changes_order
                && step.pauses_before == plan.pauses.len()
                && !step.is_uncontended
                && steps[index..].iter().any(|later| later.position != step.position)
            {
                pauses.push((step.id, rank));
            }
        }
        pauses
    }
}

impl Priority {
    fn depth(&self) -> Depth {
        match self.pauses {
            1 => Depth::SinglePauses,
            _ => Depth::All,
        }
    }
}

/// What an actor has read that another one may change.
#[derive(Clone, Default)]
struct ReadHistory {
    /// The reads of keys that another actor writes.
    contended: Footprint,
    has_read: bool,
    /// Whether no write has followed the last contended read.
    is_deciding: bool,
}

impl ReadHistory {
    /// Adds a step, and returns the rank of a pause before it.
    fn advance(&mut self, step: &Footprint, rivals: &Footprint) -> Rank {
        let is_write = step.is_unknown || !step.writes.is_empty();
        let rank = if !is_write || !self.has_read {
            Rank::Other
        } else if overlap(Access::Set(&self.contended.reads), Access::Set(&step.writes))
            >= Overlap::Possible
        {
            Rank::ReadModifyWrite
        } else if self.is_deciding {
            Rank::CheckThenAct
        } else {
            Rank::WriteAfterRead
        };
        self.is_deciding &= !is_write;
        let contention = overlap(Access::Set(&step.reads), Access::Set(&rivals.writes));
        if step.is_unknown || contention >= Overlap::Possible {
            self.contended.extend(step);
            self.is_deciding = true;
        }
        self.has_read |= step.is_unknown
            || contention != Overlap::None
            || rivals.is_unknown && !step.reads.is_empty();
        rank
    }
}
