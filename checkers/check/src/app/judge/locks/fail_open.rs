//! The experiment on a client that does not get a lock, and goes on without it.
//!
//! ```text
//! A: SET lock NX, SELECT stock, (paused),                                              UPDATE
//! B:                                      SET lock NX -> nil, …, SELECT stock, UPDATE
//! ```

use std::collections::BTreeSet;

use strum::VariantArray;

use super::{
    Assessment, Observation, Obstacle, Precondition, Proof, Safeguard, Trial, key_trace::KeyTrace,
};
use crate::app::{
    judge::{
        comparison::{key_records, record::Source},
        outcome::Run,
    },
    model::{
        encoding,
        history::Event,
        ids::Role,
        lock_watch::{AcquireFailure, Denial, KeyIndex, KeyState},
        statement::{parsed::is_redis_update, sql_facts::Kind},
    },
};

struct Experiment<'a> {
    assessment: &'a Assessment<'a>,
    key: KeyIndex,
    rival: Role,
    /// The holder's acquire and its protected writes, as steps of the serial run.
    acquire: usize,
    writes: Vec<usize>,
}

impl Assessment<'_> {
    pub(super) fn fail_open(&self, key: KeyIndex, acquire: usize) -> Result<Observation, Obstacle> {
        let mut writes = self.protected_writes(key, KeyState::exists);
        writes.retain(|step| self.serial.before(*step, key).exists());
        if writes.is_empty() {
            return Ok(Observation::Inapplicable(Precondition::ProtectedWrite));
        }
        let has_job =
            writes.iter().chain([&acquire]).any(|it| self.serial.step(*it).slot.is_worker());
        if has_job || !self.baseline.operations.has_one_operation() {
            return Err(Obstacle::UnequalRivals);
        }

        let rival = self.study.holder.other();
        let experiment = Experiment { assessment: self, key, rival, acquire, writes };
        let mut safeguard = Safeguard::default();
        // A later kind of failure may still show the fault.
        let mut doubt = None;
        for &failure in AcquireFailure::VARIANTS {
            match experiment.try_failure(failure) {
                Ok(Observation::Holds(own)) => safeguard.works_unlocked |= own.works_unlocked,
                result @ (Ok(Observation::Leftover(_))
                | Err(Obstacle::StillWaiting(_) | Obstacle::FailedRun(_))) => {
                    doubt.get_or_insert(result);
                }
                result => return result,
            }
        }
        doubt.unwrap_or(Ok(Observation::Holds(safeguard)))
    }
}

impl Experiment<'_> {
    fn try_failure(&self, failure: AcquireFailure) -> Result<Observation, Obstacle> {
        let Self { assessment, key, .. } = *self;
        let mut safeguard = Safeguard::default();
        let mut leftover = None;
        for &write in &self.writes {
            let mut trial = assessment.trial(write, None, BTreeSet::new());
            trial.conditions.denial = Some(Denial { key, failure });
            let trace = assessment.study.run(&trial)?;
            let Some(attempt) = trace.during_pause(0).find(|step| trace.names(*step, key)) else {
                if safeguard.works_unlocked {
                    break;
                }
                return Ok(Observation::Inapplicable(Precondition::Contention));
            };
            if !self.has_worked_unlocked(trace) {
                if self.is_still_waiting(trace) {
                    return Err(Obstacle::StillWaiting(failure));
                }
                break;
            }
            safeguard.works_unlocked = true;
            if let Some(mut proof) = self.double_work(trace)? {
                self.confirm(&proof, trial)?;
                proof.context.insert(proof.culprit);
                return Ok(Observation::Fault(Proof { culprit: trace.index(attempt), ..proof }));
            }
            let harm = assessment
                .harm(trace, &self.credited(trace))?
                .filter(|it| !it.differences.is_empty());
            leftover = leftover.or_else(|| Some(assessment.proof(trace, key, harm?)));
        }
        Ok(leftover.map_or(Observation::Holds(safeguard), Observation::Leftover))
    }

    /// A fault needs a control without the denial that passes, and a replay.
    fn confirm(&self, proof: &Proof, trial: Trial) -> Result<(), Obstacle> {
        let study = self.assessment.study;
        let control = study.run(&study.trial(trial.plan.clone(), BTreeSet::new()))?;
        let plain = self.double_work(control)?.and_then(|proof| proof.harm);
        if proof.harm.iter().all(|harm| harm.is_covered_by(plain.iter())) {
            return Err(Obstacle::PlainRace);
        }
        let replay = study.run(&Trial { is_replay: true, ..trial })?;
        let is_repeated = self.has_worked_unlocked(replay) && self.double_work(replay)?.is_some();
        if is_repeated { Ok(()) } else { Err(Obstacle::Unrepeated) }
    }

    fn double_work(&self, trace: KeyTrace<'_>) -> Result<Option<Proof>, Obstacle> {
        self.assessment.double_work(trace, self.key, &self.credited(trace))
    }

    /// A client that only logs its failure, or defers its work, makes some writes but not all.
    fn has_worked_unlocked(&self, trace: KeyTrace<'_>) -> bool {
        let serial = self.assessment.serial;
        let is_work =
            |trace: KeyTrace<'_>, step: usize| self.assessment.is_work(trace.run, trace.step(step));
        let protected =
            serial.labels(self.writes.iter().copied().filter(|step| is_work(serial, *step)));
        let own = trace.steps().filter(|step| trace.step(*step).role() == self.rival);
        let unlocked = own.take_while(|step| !self.acquires(trace, *step));
        !protected.is_empty()
            && protected.is_subset(&trace.labels(unlocked.filter(|step| is_work(trace, *step))))
    }

    /// A client may also overwrite a lock whose value shows that it has expired.
    fn acquires(&self, trace: KeyTrace<'_>, position: usize) -> bool {
        let step = trace.step(position);
        let grant = self.assessment.serial.step(self.acquire);
        let is_grant = step.statement.commands.iter().any(|(name, _)| is_redis_update(name))
            || step.statement.label() == grant.statement.label() && step.reply == grant.reply;
        trace.creates(position, self.key)
            || trace.names(position, self.key) && step.has_effect() && is_grant
    }

    /// Whether the holder resumed before the rival had ended, or had come to wait in the database.
    fn is_still_waiting(&self, trace: KeyTrace<'_>) -> bool {
        let resumed =
            trace.steps().nth(trace.during_pause(0).end).map(|it| Event::Answered(trace.index(it)));
        let mut events = trace.run.events.iter().take_while(|event| Some(**event) != resumed);
        !events.any(|event| match *event {
            Event::Ended(slot) => slot.role() == self.rival,
            Event::Waited(step) => trace.run.steps[step].statement.kind != Kind::Redis,
            _ => false,
        })
    }

    /// The run without the locks, which a holder leaves behind if its socket times out. A rival that
    /// did its work counts as a success, even if its release then fails.
    fn credited(&self, trace: KeyTrace<'_>) -> Run {
        let Assessment { study, locks, .. } = self.assessment;
        let mut run = self.assessment.credited(trace, self.key);
        let outcome = &mut run.outcome;
        if self.has_worked_unlocked(trace) && trace.run.outcome.errors.contains_key(&self.rival) {
            outcome.succeeded.insert(self.rival);
            outcome.refusals.remove(&self.rival);
        }
        for lock in locks.iter().map(|index| &study.keys[*index]) {
            let name = encoding::text(&lock.1);
            outcome.keys.remove(lock);
            outcome
                .records
                .retain(|it| it.source != Source::Redis || it.fields[key_records::KEY] != name);
        }
        run
    }
}
