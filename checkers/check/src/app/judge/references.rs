//! The outcomes of the serial runs, which define the correct ones.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            comparison::{
                pattern::Pattern, record::Effect, record_diff::RecordDiff, shape::ValuePattern,
            },
            outcome::{Outcome, UnhandledError},
        },
        model::{ids::Role, plan::Plan},
    },
    engine::redis_command::KeyId,
};

/// Further runs of one order teach little.
const SAMPLES_MAX: usize = 40;

/// One outcome of a serial order. Chance may give an order several.
#[derive(Clone)]
pub(crate) struct Reference {
    pub plan: Plan,
    pub samples: Vec<Outcome>,
    pub pattern: Pattern,
}

impl Reference {
    /// The order without any operation, which leaves the seed as it is.
    pub(super) fn empty() -> Self {
        Self {
            plan: Plan::serial(&[]),
            samples: vec![Outcome::default()],
            pattern: Pattern::default(),
        }
    }

    pub(crate) fn succeeded(&self) -> &BTreeSet<Role> {
        &self.samples[0].succeeded
    }

    /// What the values of a Redis key have in common. `None` if no run left the key.
    pub(crate) fn key_pattern(&self, key: &KeyId) -> Option<ValuePattern<'_>> {
        let samples =
            self.samples.iter().filter_map(|sample| Some((sample.keys.get(key)?, sample.clock)));
        ValuePattern::learn(&samples.collect::<Vec<_>>())
    }

    /// Whether both operations run.
    pub(crate) fn is_complete(&self) -> bool {
        [Role::A, Role::B].iter().all(|role| self.plan.order.contains(role))
    }
}

#[derive(Clone, Default)]
pub(crate) struct References {
    pub all: Vec<Reference>,
    pub errors: BTreeSet<(Role, UnhandledError)>,
}

impl References {
    /// Adds the outcome of a serial run. Returns whether its order has not had such an outcome.
    pub(crate) fn add(&mut self, plan: &Plan, outcome: &Outcome) -> bool {
        self.errors.extend(outcome.errors.clone());
        for reference in &mut self.all {
            if reference.plan != *plan || *reference.succeeded() != outcome.succeeded {
                continue;
            }
            let samples = reference.samples.iter().chain([outcome]).map(Outcome::sample);
            if let Some(pattern) = Pattern::learn(&samples.collect::<Vec<_>>()) {
                if reference.samples.len() < SAMPLES_MAX {
                    reference.pattern = pattern;
                    reference.samples.push(outcome.clone());
                }
                return false;
            }
        }
        let reference =
            |pattern| Reference { plan: plan.clone(), samples: vec![outcome.clone()], pattern };
        self.all.extend(Pattern::learn(&[outcome.sample()]).map(reference));
        true
    }

    /// Whether one serial order gives outcomes that differ in more than generated values.
    pub(crate) fn depends_on_chance(&self) -> bool {
        let plans: BTreeSet<&Plan> = self.all.iter().map(|it| &it.plan).collect();
        let is_random = |Reference { pattern, samples, .. }: &Reference| {
            pattern.has_random_key()
                || samples.iter().any(|it| it.random_members != samples[0].random_members)
        };
        plans.len() < self.all.len() || self.all.iter().any(is_random)
    }

    /// The references with the same successes. A serial run with one operation allows the other one
    /// to abort, as in optimistic locking, or to skip its turn.
    pub(super) fn peers<'a>(&'a self, outcome: &'a Outcome) -> impl Iterator<Item = &'a Reference> {
        let active = &outcome.succeeded - &outcome.skipped;
        let is_peer =
            move |it: &&Reference| [&outcome.succeeded, &active].contains(&it.succeeded());
        self.all.iter().filter(is_peer)
    }

    /// The serial orders that could match if their generated values were known.
    pub(crate) fn unlearned(&self, outcome: &Outcome) -> Vec<Plan> {
        let peers = self.peers(outcome).filter(|it| it.samples.len() < 2);
        let mut plans: Vec<Plan> = peers.map(|it| it.plan.clone()).collect();
        plans.dedup();
        // A report would otherwise take a generated id of the nearest order for a difference.
        if self.peers(outcome).next().is_none() {
            let nearest = self.nearest(outcome);
            let diffs = nearest.pattern.data_differences(outcome.sample());
            let may_be_id = self.has_unrepeated_outcome(&nearest.plan)
                && diffs.iter().any(RecordDiff::is_in_key);
            plans.extend(may_be_id.then(|| nearest.plan.clone()));
        }
        plans
    }

    /// Whether some outcome of this order has occurred only once, so that its generated values
    /// still look like constants.
    pub(crate) fn has_unrepeated_outcome(&self, plan: &Plan) -> bool {
        self.all.iter().any(|it| it.plan == *plan && it.samples.len() < 2)
    }

    /// The serial orders in which the same operations succeed.
    pub(crate) fn peer_plans(&self, outcome: &Outcome) -> BTreeSet<Plan> {
        self.peers(outcome).map(|it| it.plan.clone()).collect()
    }

    /// The references whose rows and calls an outcome has too.
    pub(crate) fn matching<'a>(&'a self, outcome: &'a Outcome) -> Vec<&'a Reference> {
        self.peers(outcome).filter(|it| it.pattern.matches_data(outcome.sample())).collect()
    }

    /// The references that update the seeded rows as an outcome does, whatever rows they add.
    pub(super) fn with_same_updates<'a>(&'a self, outcome: &'a Outcome) -> Vec<&'a Reference> {
        let updates = |outcome: &'a Outcome| {
            Vec::from_iter(outcome.effects().filter(|it| it.effect != Effect::Inserted))
        };
        let own = updates(outcome);
        self.peers(outcome).filter(|it| !own.is_empty() && updates(&it.samples[0]) == own).collect()
    }

    /// The reference from which an outcome that matches none differs least.
    pub(super) fn nearest(&self, outcome: &Outcome) -> &Reference {
        let has_same_successes = |it: &Reference| *it.succeeded() == outcome.succeeded;
        let distance = |reference: &&Reference| {
            let diffs = reference.pattern.data_differences(outcome.sample());
            let weight: usize = diffs.iter().map(RecordDiff::weight).sum();
            (!has_same_successes(reference), reference.samples.len() < 2, weight)
        };
        let eligible = self.all.iter().filter(|it| it.is_complete() || has_same_successes(it));
        eligible.min_by_key(distance).unwrap_or(&self.all[0])
    }
}
