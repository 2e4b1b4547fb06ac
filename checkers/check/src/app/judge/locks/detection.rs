//! Tells locks from other keys by what they do, and not by their names or commands.

use std::{
    collections::{BTreeMap, BTreeSet},
    ops::Range,
};

use super::{Assessment, LockStudy, Obstacle, key_trace::KeyTrace};
use crate::{
    app::{
        judge::{baseline::Baseline, outcome::Run},
        model::{
            ids::Role, lock_name::lock_name, lock_watch::KeyIndex, statement::parsed::Label,
            step::Step,
        },
    },
    engine::redis_command::KeyId,
};

/// The keys that an operation and its jobs write twice, as they would to take and release a lock.
pub(crate) struct Candidates {
    /// Those that the other operation uses too.
    pub shared: Vec<KeyId>,
    /// Those that only this buyer uses, under the same name in each run.
    pub private: Vec<KeyId>,
}

pub(crate) fn candidates(baseline: &Baseline<'_>, holder: Role) -> Candidates {
    let [own, later_rival] = turns(baseline.starting_with(holder)).map(write_counts);
    let [rival, later_own] = turns(baseline.starting_with(holder.other())).map(write_counts);
    let keys = own.into_iter().filter(|(key, count)| {
        *count > 1 && !key.1.is_empty() && !baseline.observer.ignored.has_key(&key.1)
    });
    let (shared, mut private): (Vec<_>, Vec<_>) = keys
        .map(|(key, _)| key)
        .partition(|key| rival.contains_key(key) || later_rival.contains_key(key));
    private.retain(|key| later_own.contains_key(key));
    Candidates { shared, private }
}

/// The steps of each operation of a serial run, with those of its jobs.
pub(super) fn turns(run: &Run) -> [Vec<&Step>; 2] {
    let mut first = Vec::from_iter(run.performed().map(|(_, step)| step));
    let start = first.iter().position(|step| step.role() == run.plan.order[0].other());
    let second = first.split_off(start.unwrap_or(first.len()));
    [first, second]
}

fn write_counts(steps: Vec<&Step>) -> BTreeMap<KeyId, usize> {
    let mut counts = BTreeMap::new();
    for step in steps.into_iter().filter(|step| step.statement.may_change()) {
        for key in &step.statement.keys {
            *counts.entry((step.database, key.clone())).or_default() += 1;
        }
    }
    counts
}

impl<'a> Assessment<'a> {
    pub(super) fn detect(
        study: &'a LockStudy,
        baseline: &'a Baseline<'a>,
    ) -> Result<Self, Obstacle> {
        let earlier = baseline.starting_with(study.holder);
        let serial = study.run(&study.trial(earlier.plan.clone(), BTreeSet::new()))?;
        let succeeds = |run: &Run| run.outcome.succeeded.contains(&study.holder);
        let holder_steps = turns(serial.run)[0].len();
        if holder_steps == 0 || succeeds(serial.run) != succeeds(earlier) {
            return Err(Obstacle::Unrepeatable);
        }
        let mut assessment = Self { study, baseline, serial, holder_steps, locks: BTreeSet::new() };
        for (key, acquire) in assessment.transient_keys() {
            if study.are_known || assessment.stops_rival(key, acquire)? {
                assessment.locks.extend(assessment.namesakes(key));
            }
        }
        Ok(assessment)
    }

    /// The step of the holder that creates a key, if it later removes it.
    fn acquire(&self, key: KeyIndex) -> Option<usize> {
        let serial = self.serial;
        let acquire = (0..self.holder_steps).find(|step| serial.creates(*step, key))?;
        let is_transient = !serial.before(0, key).exists()
            && !serial.after(self.holder_steps - 1, key).exists()
            && (acquire..self.holder_steps).any(|step| serial.removes(step, key));
        is_transient.then_some(acquire)
    }

    /// The first key of each name, with its acquire, in the order of those.
    pub(super) fn transient_keys(&self) -> Vec<(KeyIndex, usize)> {
        let keys = (0..self.study.keys.len()).filter_map(|key| Some((key, self.acquire(key)?)));
        let mut keys = Vec::from_iter(keys);
        keys.sort_by_key(|(_, acquire)| *acquire);
        let mut names = BTreeSet::new();
        keys.retain(|(key, _)| names.insert(lock_name(&self.study.keys[*key])));
        keys
    }

    /// The transient keys that differ from this one at most in their ids.
    pub(super) fn namesakes(&self, key: KeyIndex) -> BTreeSet<KeyIndex> {
        let name = |key: KeyIndex| lock_name(&self.study.keys[key]);
        let keys = (0..self.study.keys.len()).filter(|other| name(*other) == name(key));
        keys.filter(|other| self.acquire(*other).is_some()).collect()
    }

    /// Whatever may stop the rival right after this acquire.
    fn held_keys(&self, acquire: usize) -> BTreeSet<KeyIndex> {
        let is_held = |key: &KeyIndex| {
            self.acquire(*key) == Some(acquire)
                || self.locks.contains(key) && self.serial.after(acquire, *key).exists()
        };
        (0..self.study.keys.len()).filter(is_held).collect()
    }

    /// The run in which the holder pauses after its acquire, and keeps only this key.
    pub(super) fn with_key(&self, key: KeyIndex, acquire: usize) -> Result<KeyTrace<'a>, Obstacle> {
        let mut others = self.held_keys(acquire);
        others.remove(&key);
        self.study.run(&self.trial(self.serial.after_acquire(acquire), None, others))
    }

    /// The run in which it keeps none.
    pub(super) fn without_key(&self, acquire: usize) -> Result<KeyTrace<'a>, Obstacle> {
        self.study.run(&self.trial(
            self.serial.after_acquire(acquire),
            None,
            self.held_keys(acquire),
        ))
    }

    fn stops_rival(&self, key: KeyIndex, acquire: usize) -> Result<bool, Obstacle> {
        let kept = self.with_key(key, acquire)?;
        let reached = kept.labels(kept.during_pause(0));
        let is_kept_out = |trace, steps| {
            critical_section(trace, steps, key).difference(&reached).any(|it| self.is_steady(*it))
        };
        let replies = |trace: KeyTrace<'a>, steps: Range<usize>| {
            steps.filter(move |it| trace.names(*it, key)).map(move |it| &trace.step(it).reply)
        };
        // If Redis answers the rival as it did the holder, something else has stopped it.
        let is_noticed = replies(kept, kept.during_pause(0))
            .zip(replies(self.serial, 0..self.holder_steps))
            .any(|(rival, own)| rival != own);
        if !is_noticed || !is_kept_out(self.serial, 0..self.holder_steps) {
            return Ok(false);
        }
        let deleted = self.without_key(acquire)?;
        Ok(is_kept_out(deleted, deleted.during_pause(0)))
    }

    /// Whether a statement was also sent before this study, unlike a library's rare commands.
    fn is_steady(&self, label: Label) -> bool {
        self.baseline.serial.iter().flat_map(|run| &run.trace).any(|(it, _)| it.id.label == label)
    }
}

/// The steps that need a key, and its release. A cache also saves steps, but only those that fill it.
fn critical_section(trace: KeyTrace<'_>, steps: Range<usize>, key: KeyIndex) -> BTreeSet<Label> {
    let held = steps.filter(|step| trace.before(*step, key).exists());
    trace.labels(held.filter(|step| !trace.names(*step, key) || trace.removes(*step, key)))
}
