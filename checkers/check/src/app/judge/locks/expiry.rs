//! The experiment on a lock that expires under its holder.
//!
//! ```text
//! A: SET lock NX, SELECT stock, (expires),                                   UPDATE stock
//! B:                                       SET lock NX, SELECT stock, UPDATE
//! ```

use std::collections::BTreeSet;

use super::{Assessment, Observation, Obstacle, Precondition, Proof, Safeguard, Trial, detection};
use crate::app::{
    model::{
        lock_watch::{KeyIndex, KeyState},
        plan::Pause,
        step::Step,
        verdict::LockFault,
    },
    project::accepted::Fingerprint,
    waits,
};

/// Of a write in a loop, only so many rounds get a pause, and the last one.
const ROUNDS_MAX: usize = 2;

/// What the schedules without a fault have shown.
#[derive(Default)]
struct Passes {
    safeguard: Safeguard,
    leftover: Option<Proof>,
}

impl Assessment<'_> {
    pub(super) fn expiry(&self, key: KeyIndex, acquire: usize) -> Result<Observation, Obstacle> {
        let serial = self.serial;
        if serial.ttl(key).is_none() {
            return self
                .require_no_deadline(key, acquire)
                .map(|()| Observation::Inapplicable(Precondition::Ttl));
        }
        let writes = self.protected_writes(key, KeyState::has_ttl);
        if writes.is_empty() {
            return Ok(Observation::Inapplicable(Precondition::ProtectedWrite));
        }
        let last = writes.iter().rfind(|step| !serial.step(**step).statement.is_commit());
        let mut passes = Passes::default();

        // A write that is rejected after the rival's may still be accepted before it.
        let mut contested = BTreeSet::from_iter(last.copied());
        for &write in writes.iter().rev() {
            let trial = self.trial(write, None, self.leases(write));
            if let Some(proof) = self.try_expiry(&trial, key, &mut passes)? {
                return Ok(Observation::Fault(proof));
            }
            let trace = self.study.run(&trial)?;
            let resumed = trace.steps().nth(trace.during_pause(0).end).map(|it| trace.step(it));
            if resumed.is_some_and(Step::may_report_conflict) {
                passes.safeguard.rejects_stale_write = true;
                contested.insert(write);
            }
        }
        for write in contested {
            let trial = self.trial(write, self.rival_write(write), self.leases(write));
            if let Some(proof) = self.try_expiry(&trial, key, &mut passes)? {
                return Ok(Observation::Fault(proof));
            }
        }
        Ok(passes.leftover.map_or(Observation::Holds(passes.safeguard), Observation::Leftover))
    }

    /// The writes to pause before, while the lock is in a state that `is_held` selects.
    pub(super) fn protected_writes(
        &self,
        key: KeyIndex,
        is_held: fn(KeyState) -> bool,
    ) -> Vec<usize> {
        let serial = self.serial;
        let keys = self.namesakes(key);
        let held = (0..self.holder_steps)
            .filter(|step| keys.iter().any(|key| is_held(serial.before(*step, *key))));
        let mut writes =
            Vec::from_iter(held.filter(|it| self.is_work_or_commit(serial.run, serial.step(*it))));
        let last = writes.last().copied();
        writes.retain(|step| serial.pause(*step).occurrence < ROUNDS_MAX || Some(*step) == last);
        writes
    }

    /// The rival's write that is most like this one of the holder.
    fn rival_write(&self, write: usize) -> Option<Pause> {
        let own = self.serial.pause(write);
        let statement = &self.serial.step(write).statement;
        let run = self.baseline.starting_with(self.study.holder.other());
        let steps = run.performed().take(detection::turns(run)[0].len());
        let writes = steps.filter(|(_, step)| self.is_work(run, step));
        let closest = writes.max_by_key(|(traced, Step { statement: other, .. })| {
            let is_same = (traced.id.label, traced.id.occurrence) == (own.label, own.occurrence);
            (is_same, (&other.target, &other.keys) == (&statement.target, &statement.keys))
        });
        closest.map(|(traced, _)| traced.id)
    }

    /// A fault needs a control that keeps the lock and passes, and a replay.
    fn try_expiry(
        &self,
        trial: &Trial,
        key: KeyIndex,
        passes: &mut Passes,
    ) -> Result<Option<Proof>, Obstacle> {
        let trace = self.study.run(trial)?;
        let Some(mut proof) = self.stale_work(trace, key)? else {
            if passes.leftover.is_none() {
                passes.leftover = self.leftover(trace, key)?;
            }
            let error = trace.run.outcome.errors.get(&self.study.holder);
            passes.safeguard.error = passes.safeguard.error.take().or(error.cloned());
            return Ok(None);
        };

        let control = self.study.run(&self.study.trial(trial.plan.clone(), BTreeSet::new()))?;
        let plain = self.stale_work(control, key)?.and_then(|proof| proof.harm);
        if proof.harm.iter().all(|harm| harm.is_covered_by(plain.iter())) {
            return Err(Obstacle::PlainRace);
        }

        proof.is_real_time = self.needs_real_time(trial, key);
        let mut replay = Trial { is_replay: true, ..trial.clone() };
        replay.conditions.is_real_time = proof.is_real_time;
        let replay = self.study.run(&replay)?;
        match self.stale_work(replay, key)? {
            Some(_) => Ok(Some(proof)),
            // A client that has timed out cannot take back a write that it has sent.
            None if proof.is_real_time
                && !self.stale_writes(replay, key).is_empty()
                && self.leftover(replay, key)?.is_some() =>
            {
                Ok(Some(proof))
            }
            None if proof.is_real_time => {
                passes.safeguard.needs_timeout = true;
                Ok(None)
            }
            None => Err(Obstacle::Unrepeated),
        }
    }

    /// Deleting a key fires no timeout, so that alone does not fail a check.
    fn needs_real_time(&self, trial: &Trial, key: KeyIndex) -> bool {
        let operations = &self.baseline.operations;
        let fault = LockFault::LeaseExpired;
        let fingerprint = Fingerprint::of_lock(
            operations.routes(),
            fault,
            &self.study.keys[key],
            &operations.project.secrets,
        );
        operations.project.required.contains(&fault)
            && operations.project.accepted_entry(&fingerprint).is_none()
            && trial.conditions.expiring.iter().all(|it| self.serial.ttl(*it) <= Some(waits::LEASE))
    }
}
