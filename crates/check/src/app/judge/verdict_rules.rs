//! Judges the outcome of a run against the serial runs, which define the correct ones.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::{
    app::{
        judge::{
            comparison::{
                difference::{Cell, Difference, DifferenceKind},
                pattern::{Pattern, Sample},
                record::{Effect, Record, Source, text},
                shape::ValuePattern,
            },
            outcome::{Outcome, UnhandledError},
        },
        model::{ids::Role, plan::Plan, verdict::Verdict},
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

/// What is wrong with a run.
#[derive(Debug, Clone)]
pub(crate) struct Harm {
    pub verdict: Verdict,
    pub differences: Vec<Difference>,
    /// The serial order that the differences are relative to, and which operations succeed in it.
    pub nearest: Plan,
    pub serial_successes: BTreeSet<Role>,
}

impl Harm {
    fn new(verdict: Verdict, differences: Vec<Difference>, nearest: &Reference) -> Self {
        let serial_successes = nearest.succeeded().clone();
        Self { verdict, differences, nearest: nearest.plan.clone(), serial_successes }
    }

    /// What differs, as values of `--ignore`.
    pub(crate) fn subjects(&self) -> BTreeSet<String> {
        let named = self.differences.iter().filter(|it| it.source != Source::Reply);
        named.flat_map(Difference::subjects).collect()
    }

    /// Whether the harm of another run has the same verdict, and shares a subject with this one.
    pub(crate) fn recurs_in(&self, other: &Self) -> bool {
        let subjects = self.subjects();
        other.verdict == self.verdict
            && (subjects.is_empty() || !other.subjects().is_disjoint(&subjects))
    }

    /// Whether these earlier harms include all of this one.
    pub(crate) fn is_covered_by<'a>(&self, earlier: impl Iterator<Item = &'a Self>) -> bool {
        let same: Vec<&Self> = earlier.filter(|it| it.verdict == self.verdict).collect();
        let known: BTreeSet<String> = same.iter().flat_map(|it| it.subjects()).collect();
        let is_known = |it: &String| {
            known.contains(it)
                || it.rsplit_once('.').is_some_and(|(table, _)| known.contains(table))
        };
        !same.is_empty() && self.subjects().iter().all(is_known)
    }
}

#[derive(Clone, Default)]
pub(crate) struct Judge {
    pub references: Vec<Reference>,
    errors: BTreeSet<UnhandledError>,
}

impl Judge {
    /// Adds the outcome of a serial run. Returns whether its order has not had such an outcome.
    pub(crate) fn add(&mut self, plan: &Plan, outcome: &Outcome) -> bool {
        self.errors.extend(outcome.errors.values().cloned());
        for reference in &mut self.references {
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
        self.references.extend(Pattern::learn(&[outcome.sample()]).map(reference));
        true
    }

    /// Whether one serial order gives outcomes that differ in more than generated values.
    pub(crate) fn depends_on_chance(&self) -> bool {
        let plans: BTreeSet<&Plan> = self.references.iter().map(|it| &it.plan).collect();
        plans.len() < self.references.len()
            || self.references.iter().any(|it| it.pattern.has_random_key())
    }

    /// Whether a harm is only in cells that vary by chance. Their serial values may share a part by
    /// accident, as compressed sessions do.
    pub(crate) fn is_in_uncompared_cells(&self, harm: &Harm) -> bool {
        let references = self.references.iter().filter(|it| it.plan == harm.nearest);
        let uncompared: Vec<_> = references.flat_map(|it| it.pattern.uncompared()).collect();
        let is_uncompared = |difference: &Difference| match &difference.kind {
            DifferenceKind::Changed { cells } => {
                cells.iter().all(|cell| uncompared.iter().any(|it| it.is(difference, cell)))
            }
            _ => false,
        };
        !harm.differences.is_empty() && harm.differences.iter().all(is_uncompared)
    }

    /// The references with the same successes. A serial run with one operation allows the other one
    /// to abort, as in optimistic locking, or to skip its turn.
    fn peers<'a>(&'a self, outcome: &'a Outcome) -> impl Iterator<Item = &'a Reference> {
        let active = &outcome.succeeded - &outcome.skipped;
        let is_peer =
            move |it: &&Reference| [&outcome.succeeded, &active].contains(&it.succeeded());
        self.references.iter().filter(is_peer)
    }

    /// The serial orders that could match if their generated values were known.
    pub(crate) fn unlearned(&self, outcome: &Outcome) -> Vec<Plan> {
        let peers = self.peers(outcome).filter(|it| it.samples.len() < 2);
        let mut plans: Vec<Plan> = peers.map(|it| it.plan.clone()).collect();
        plans.dedup();
        // A report would otherwise take a generated id of the nearest order for a difference.
        if let Some(any) = self.references.first().filter(|_| self.peers(outcome).next().is_none())
        {
            let Harm { nearest, differences, .. } = self.nearest(Verdict::Race, outcome, any);
            let may_be_id =
                self.has_single_sample(&nearest) && differences.iter().any(Difference::is_in_key);
            plans.extend(may_be_id.then_some(nearest));
        }
        plans
    }

    /// Whether an outcome of this order has occurred once, so that its generated values look like
    /// constants.
    pub(crate) fn has_single_sample(&self, plan: &Plan) -> bool {
        self.references.iter().any(|it| it.plan == *plan && it.samples.len() < 2)
    }

    /// The serial orders in which the same operations succeed.
    pub(crate) fn peer_plans(&self, outcome: &Outcome) -> BTreeSet<Plan> {
        self.peers(outcome).map(|it| it.plan.clone()).collect()
    }

    /// The references whose rows and calls an outcome has too.
    pub(crate) fn matching<'a>(&'a self, outcome: &'a Outcome) -> Vec<&'a Reference> {
        self.peers(outcome).filter(|it| it.pattern.matches(outcome.sample(), false)).collect()
    }

    /// The references that update the seeded rows as an outcome does, whatever rows they add.
    fn with_same_updates<'a>(&'a self, outcome: &'a Outcome) -> Vec<&'a Reference> {
        let updates = |outcome: &'a Outcome| {
            Vec::from_iter(outcome.effects().filter(|it| it.effect != Effect::Inserted))
        };
        let own = updates(outcome);
        self.peers(outcome).filter(|it| !own.is_empty() && updates(&it.samples[0]) == own).collect()
    }

    /// The names of the messages in which an outcome differs from every serial run with its rows.
    pub(crate) fn unusual_messages(&self, outcome: &Outcome) -> Vec<String> {
        let differences = self.matching(outcome).into_iter().map(|reference| {
            let samples: Vec<Sample<'_>> =
                reference.samples.iter().map(Outcome::message_sample).collect();
            // Without a pattern, their number varies even without concurrency.
            let pattern =
                Pattern::learn(&samples).filter(|it| !it.matches(outcome.message_sample(), true));
            pattern.map(|it| it.differences(outcome.message_sample(), false)).unwrap_or_default()
        });
        differences
            .min_by_key(Vec::len)
            .into_iter()
            .flatten()
            .map(|difference| difference.name)
            .collect()
    }

    /// The errors of an outcome that no serial run has.
    pub(crate) fn new_errors(&self, outcome: &Outcome) -> BTreeMap<Role, UnhandledError> {
        let mut errors = outcome.errors.clone();
        errors.retain(|_, error| !self.errors.contains(error));
        errors
    }

    /// The worst comes first.
    pub(crate) fn judge(&self, outcome: &Outcome) -> Vec<Harm> {
        let matching = self.matching(outcome);
        let did_nothing =
            outcome.succeeded.is_subset(&outcome.skipped) && outcome.effects().next().is_none();
        let is_serial = did_nothing || !matching.is_empty();
        let Some(any) = matching.first().copied().or(self.references.first()) else {
            return Vec::new();
        };
        let has_new_error = !self.new_errors(outcome).is_empty();
        let verdict = if !is_serial && outcome.has_expired_lease {
            Verdict::LeaseExpired
        } else if !is_serial && outcome.succeeded.len() == 2 {
            Verdict::Race
        } else if outcome.violation.is_some() {
            Verdict::Invariant
        } else if !is_serial {
            Verdict::Leftover
        } else if outcome.has_deadlock {
            Verdict::Deadlock
        } else if has_new_error {
            Verdict::Error
        } else {
            // The keys must be those of the order that the replies tell of.
            let mut answering = matching.clone();
            answering.retain(|reference| reference.pattern.matches(outcome.sample(), true));
            let orders = if answering.is_empty() { &matching } else { &answering };
            return self
                .wrong_reply(outcome, &matching)
                .into_iter()
                .chain(stale_cache(outcome, orders, &self.with_same_updates(outcome)))
                .collect();
        };
        if is_serial {
            return vec![self.without_differences(verdict, any)];
        }
        // Wrong rows must not hide an error, because the user may allow or accept only them.
        [self.nearest(verdict, outcome, any)].into_iter().chain(self.unhandled(outcome)).collect()
    }

    /// The deadlock or the error of an outcome, whatever its rows.
    pub(super) fn unhandled(&self, outcome: &Outcome) -> Option<Harm> {
        let has_new_error = !self.new_errors(outcome).is_empty();
        let verdict = if outcome.has_deadlock {
            Verdict::Deadlock
        } else {
            has_new_error.then_some(Verdict::Error)?
        };
        Some(self.without_differences(verdict, self.references.first()?))
    }

    fn without_differences(&self, verdict: Verdict, any: &Reference) -> Harm {
        let complete = self.references.iter().find(|reference| reference.is_complete());
        Harm::new(verdict, Vec::new(), complete.unwrap_or(any))
    }

    fn nearest(&self, verdict: Verdict, outcome: &Outcome, any: &Reference) -> Harm {
        let is_eligible =
            |it: &&Reference| it.is_complete() || *it.succeeded() == outcome.succeeded;
        let harms = self.references.iter().filter(is_eligible).map(|reference| {
            let differences = reference.pattern.differences(outcome.sample(), false);
            let weight: usize = differences.iter().map(Difference::weight).sum();
            let distance =
                (*reference.succeeded() != outcome.succeeded, reference.samples.len() < 2, weight);
            (distance, Harm::new(verdict, differences, reference))
        });
        let nearest = harms.min_by_key(|(distance, _)| *distance);
        nearest.map_or_else(|| Harm::new(verdict, Vec::new(), any), |(_, harm)| harm)
    }

    fn wrong_reply(&self, outcome: &Outcome, matching: &[&Reference]) -> Option<Harm> {
        let is_of = |reply: &Record, roles: &BTreeSet<Role>| {
            roles.iter().any(|it| it.letter() == reply.name)
        };
        let mut replies = outcome.records.iter().filter(|it| it.source == Source::Reply);
        // Code that sees a conflict may say so, in words that no serial run needs.
        let is_aware = |reply: &Record| {
            is_of(reply, &outcome.contended)
                && !self.references.iter().any(|it| it.pattern.knows_reply(reply, outcome.clock))
        };
        if !outcome.skipped.is_empty()
            || replies.any(is_aware)
            || matching.iter().any(|it| it.pattern.matches(outcome.sample(), true))
        {
            return None;
        }
        let harms = matching.iter().map(|it| {
            Harm::new(Verdict::Reply, it.pattern.differences(outcome.sample(), true), it)
        });
        harms.filter(|it| !it.differences.is_empty()).min_by_key(|it| it.differences.len())
    }

    /// Judges an operation that ran twice, against the runs of A alone. After a fault, no code can
    /// prevent both the loss and the repetition of a call without an idempotency key.
    pub(crate) fn judge_retry(&self, outcome: &Outcome, has_fault: bool) -> Option<Harm> {
        let once = || {
            self.references
                .iter()
                .filter(|it| it.plan.order.contains(&Role::A) && !it.is_complete())
        };
        let matching: Vec<&Reference> =
            once().filter(|it| it.pattern.matches(outcome.sample(), false)).collect();
        if !matching.is_empty() {
            return stale_cache(outcome, &matching, &[]).filter(|_| has_fault);
        }
        let harms = once().map(|reference| {
            let mut differences = reference.pattern.differences(outcome.sample(), false);
            let is_unavoidable = |it: &Difference| has_fault && it.is_unkeyed_call;
            if differences.iter().all(is_unavoidable) && !differences.is_empty() {
                return Harm::new(Verdict::Repeat, differences, reference);
            }
            differences.sort_by_key(is_unavoidable);
            Harm::new(Verdict::Retry, differences, reference)
        });
        harms.min_by_key(|it| it.differences.len())
    }

    /// Judges A alone, after one of its writes has failed. If it reports success, no retry will come.
    /// `has_left_work` is whether any work of a clean run was done all the same.
    pub(crate) fn judge_failed_write(
        &self,
        outcome: &Outcome,
        has_left_work: bool,
    ) -> Option<Harm> {
        let verdict = if has_left_work { Verdict::PartialLoss } else { Verdict::LostEvent };
        let alone =
            self.peers(outcome).filter(|it| !it.is_complete() && it.succeeded().contains(&Role::A));
        let harms = alone.map(|reference| {
            let mut differences = reference.pattern.differences(outcome.sample(), false);
            // A record of the error is no loss.
            differences.retain(|it| !matches!(it.kind, DifferenceKind::Extra { .. }));
            Harm::new(verdict, differences, reference)
        });
        harms.min_by_key(|harm| harm.differences.len()).filter(|harm| !harm.differences.is_empty())
    }

    /// The seeded values that the two serial orders leave different, although all operations succeed.
    pub(crate) fn order_dependence(&self) -> Option<Harm> {
        let first = |role: Role| {
            let starts = |it: &&Reference| {
                it.plan.order.iter().find(|it| **it != Role::Worker) == Some(&role)
            };
            self.references.iter().filter(|it| it.succeeded().len() == 2).find(starts)
        };
        let (one, other) =
            first(Role::A).zip(first(Role::B)).filter(|_| !self.depends_on_chance())?;
        let run = &other.samples[0];
        let updates: Vec<&Record> = one.samples[0]
            .effects()
            .chain(run.effects())
            .filter(|it| it.effect == Effect::Updated)
            .collect();
        let is_seeded = |difference: &Difference| {
            let has_key = |it: &Record| {
                difference.row.iter().all(|(name, value)| text(&it.fields[name]) == *value)
            };
            matches!(difference.kind, DifferenceKind::Changed { .. })
                && updates.iter().any(|it| it.name == difference.name && has_key(it))
        };
        let sample: Sample<'_> = run.sample();
        let mut differences = one.pattern.differences(sample, false);
        differences.retain(is_seeded);
        let differs = !differences.is_empty() && !one.pattern.matches(sample, false);
        differs.then(|| Harm::new(Verdict::Order, differences, one))
    }
}

/// The keys must be those of one serial order. A key that is missing is a cache miss, so an order
/// that leaves it out says nothing about its value, and another order has to:
/// one with the same rows, or else a `similar` one.
fn stale_cache(outcome: &Outcome, matching: &[&Reference], similar: &[&Reference]) -> Option<Harm> {
    let mismatch = |reference: &Reference, key: &KeyId, value: &Value| {
        let patterns: Vec<ValuePattern<'_>> = match reference.key_pattern(key) {
            Some(own) => vec![own],
            None => [matching, similar]
                .into_iter()
                .map(|others| Vec::from_iter(others.iter().filter_map(|it| it.key_pattern(key))))
                .find(|patterns| !patterns.is_empty())?,
        };
        let texts: Option<Vec<_>> =
            patterns.iter().map(|it| it.mismatch(value, outcome.clock)).collect();
        let [value, serial_value] = texts?.into_iter().next()?;
        let cell = Cell { column: String::new(), path: String::new(), value, serial_value };
        Some(Difference {
            source: Source::Redis,
            name: String::from_utf8_lossy(&key.1).into_owned(),
            row: Vec::new(),
            kind: DifferenceKind::Changed { cells: vec![cell] },
            is_unkeyed_call: false,
        })
    };
    let harms = matching.iter().map(|reference| {
        let differences =
            outcome.keys.iter().filter_map(|(key, value)| mismatch(reference, key, value));
        Harm::new(Verdict::Cache, differences.collect(), reference)
    });
    harms.min_by_key(|harm| harm.differences.len()).filter(|harm| !harm.differences.is_empty())
}
