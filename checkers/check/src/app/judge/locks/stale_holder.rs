//! Judges a run in which a lock has expired. The usual judge would accuse safe code: a stale holder
//! may rightly fail, and a library may raise on release, after the commit.
//!
//! ```text
//! holder: SET lock NX, GET stock -> 1, (lock expires)                           SET stock 0
//! rival:                               SET lock NX, GET stock -> 1, SET stock 0
//! ```

use std::collections::BTreeSet;

use super::{Assessment, Obstacle, Proof, key_trace::KeyTrace, stampede};
use crate::app::{
    judge::{
        baseline::Baseline, comparison::record_diff::RecordDiff, harm::Harm, outcome::Run,
        suspects, writes,
    },
    model::{
        ids::{Role, Slot},
        lock_watch::KeyIndex,
        redis_key,
        statement::{parsed::Label, sql_facts::Kind},
        step::Step,
        verdict::Verdict,
    },
};

/// The worst way in which the data of a run matches no serial order.
pub(crate) fn data_harm(baseline: &Baseline<'_>, run: &Run) -> Option<Harm> {
    let mut harms = suspects::harms(baseline, run).into_iter();
    harms.find(|harm| {
        matches!(
            harm.verdict,
            Verdict::Race
                | Verdict::Invariant
                | Verdict::LeaseExpired
                | Verdict::Leftover
                | Verdict::Cache
        )
    })
}

impl Assessment<'_> {
    /// Like [`Self::double_work`], but only if a lock was acquired after the pause began.
    /// Otherwise, no client has taken over from the holder.
    pub(super) fn stale_work(
        &self,
        trace: KeyTrace<'_>,
        key: KeyIndex,
    ) -> Result<Option<Proof>, Obstacle> {
        let has_handover = (trace.during_pause(0).start..trace.steps().end)
            .any(|step| self.locks.iter().any(|lock| trace.creates(step, *lock)));
        if has_handover {
            self.double_work(trace, key, &self.credited(trace, key))
        } else {
            Ok(None)
        }
    }

    /// Proves that the lock failed to protect the data: the holder wrote after its pause, both
    /// actors did their work, and no serial order has that outcome. `run` comes from
    /// [`Self::credited`].
    pub(super) fn double_work(
        &self,
        trace: KeyTrace<'_>,
        key: KeyIndex,
        run: &Run,
    ) -> Result<Option<Proof>, Obstacle> {
        let stale = self.stale_writes(trace, key);
        if stale.is_empty() && trace.run.outcome.violation.is_none() {
            return Ok(None);
        }
        // A wrong key that may be a cache proves no double work. `leftover` still reports it.
        let Some(mut harm) = self.harm(trace, run)?.filter(|it| it.verdict != Verdict::Cache)
        else {
            return Ok(None);
        };
        let serial = self.serial;
        let held = (0..self.holder_steps).filter(|step| serial.before(*step, key).exists());
        let work = held.map(|step| serial.step(step)).filter(|it| self.is_work(serial.run, it));
        if stampede::is_stampede(serial.run, work.collect(), run, &harm) {
            return Ok(None);
        }

        // Writes that a failed holder never reached are missing work, not double work. If nothing
        // else differs, and both operations also succeed serially, nothing was done twice.
        //   serial:  UPDATE stock, release,           INSERT audit
        //   expired: UPDATE stock, release -> raises
        let had_differences = !harm.differences.is_empty();
        let skipped = self.skipped_work(trace);
        harm.differences.retain(|it| !skipped.iter().any(|step| writes_to(step, it)));
        let is_only_unfinished =
            had_differences && harm.differences.is_empty() && harm.serial_successes.len() >= 2;
        // A request succeeds by enqueuing its job, so only the job's writes show that it has worked.
        let is_job = stale.first().is_some_and(|step| trace.step(*step).slot.is_worker());
        let have_both_succeeded = run.outcome.succeeded.len() == 2
            && (!is_job || self.has_finished_critical_section(trace, key))
            && !self.has_rejected_job(trace.run);
        let is_harmful =
            |step: &usize| harm.differences.iter().any(|it| writes_to(trace.step(*step), it));
        let harmful = Vec::from_iter(stale.iter().copied().filter(is_harmful));
        let has_call = harmful.iter().any(|step| trace.step(*step).statement.kind == Kind::Call);

        // A wrong outside call or a violated invariant counts even if the holder was then refused,
        // because the refusal has not undone it.
        //   rival:  POST /charges, UPDATE orders
        //   holder:                               POST /charges, UPDATE orders -> 0 rows
        let is_fault = have_both_succeeded && !is_only_unfinished
            || has_call
            || run.outcome.violation.is_some();
        Ok(is_fault.then(|| self.proof(trace, key, harm)))
    }

    /// Data that matches no serial order, in a run without stale work. It may be an audit row.
    pub(super) fn leftover(
        &self,
        trace: KeyTrace<'_>,
        key: KeyIndex,
    ) -> Result<Option<Proof>, Obstacle> {
        let harm = self.harm(trace, &self.credited(trace, key))?;
        Ok(harm.filter(|it| !it.differences.is_empty()).map(|harm| self.proof(trace, key, harm)))
    }

    /// The [`data_harm`] of a run. A harm is trusted only once the serial runs that could explain
    /// it have been made, so until then this asks for them.
    pub(super) fn harm(&self, trace: KeyTrace<'_>, run: &Run) -> Result<Option<Harm>, Obstacle> {
        match data_harm(self.baseline, run) {
            Some(_) if !self.study.runs[trace.number].has_references => {
                Err(Obstacle::MissingReferences(trace.number, Box::new(run.clone())))
            }
            harm => Ok(harm),
        }
    }

    /// Blames the paused write, or the first one of its transaction.
    pub(super) fn proof(&self, trace: KeyTrace<'_>, key: KeyIndex, harm: Harm) -> Proof {
        let resumed = trace.during_pause(0).end.min(trace.steps().end - 1);
        let paused = trace.step(resumed);
        let work =
            Vec::from_iter(trace.steps().filter(|it| self.is_work(trace.run, trace.step(*it))));
        let is_sibling = |step: &&usize| {
            paused.transaction.is_some() && trace.step(**step).transaction == paused.transaction
        };
        let culprit = *work.iter().find(is_sibling).unwrap_or(&resumed);
        let is_shown = |step: &&usize| {
            trace.pause(**step).label == trace.pause(culprit).label
                || harm.differences.first().is_some_and(|it| writes_to(trace.step(**step), it))
        };
        // The culprit may precede the pause. The context must reach up to the resumed step, to show
        // the rival's acquire.
        let mut context = trace.proof(resumed, key).context;
        context.extend(work.iter().filter(is_shown).chain([&resumed]).map(|it| trace.index(*it)));
        Proof { context, harm: Some(harm), ..trace.proof(culprit, key) }
    }

    /// The writes of the paused actor, until it takes the lock again.
    pub(super) fn stale_writes(&self, trace: KeyTrace<'_>, key: KeyIndex) -> Vec<usize> {
        let resumed = trace.during_pause(0).end;
        (resumed..trace.steps().end)
            .filter(|step| trace.step(*step).slot == trace.step(resumed).slot)
            .take_while(|step| !trace.creates(*step, key))
            .filter(|step| self.is_work_or_commit(trace.run, trace.step(*step)))
            .collect()
    }

    /// A copy of the run that is marked as having an expired lock, and in which a holder that did
    /// its work counts as a success. Its response alone would call this sale a failure:
    ///
    /// ```text
    /// serial:  UPDATE stock, COMMIT, release,           responds 200
    /// expired: UPDATE stock, COMMIT, release -> raises, responds 500
    /// ```
    pub(super) fn credited(&self, trace: KeyTrace<'_>, key: KeyIndex) -> Run {
        let holder = self.study.holder;
        let own = self.work(trace.run, holder);
        // Writes that a refused request also makes, such as an audit row, show no success.
        let is_work_of_refusal = self.baseline.serial.iter().any(|serial| {
            serial.outcome.refusals.contains_key(&holder) && self.work(serial, holder) == own
        });
        // A write that the serial run lacks may have undone the work, as a refund does.
        let has_only_usual_work = own.is_subset(&self.work(self.serial.run, holder));
        let mut run = trace.run.clone();
        run.outcome.has_expired_lease = true;
        if self.serial.run.outcome.succeeded.contains(&holder)
            && self.has_finished_critical_section(trace, key)
            && has_only_usual_work
            && !is_work_of_refusal
        {
            run.outcome.succeeded.insert(holder);
            run.outcome.refusals.remove(&holder);
        }
        // `Verdict::Error` subsumes `Verdict::Cache`, so an error of either operation would hide a
        // wrong key.
        run.outcome.errors.clear();
        run
    }

    /// Whether the paused actor has made every write that it makes under the lock without a pause.
    fn has_finished_critical_section(&self, trace: KeyTrace<'_>, key: KeyIndex) -> bool {
        let serial = self.serial;
        let Some(resumed) = trace.steps().nth(trace.during_pause(0).end) else { return false };
        let slot = trace.step(resumed).slot;
        let usual = serial.labels((0..self.holder_steps).filter(|step| {
            let is_held = serial.before(*step, key).exists() && serial.after(*step, key).exists();
            let step = serial.step(*step);
            is_held && step.role() == slot.role() && self.is_work(serial.run, step)
        }));
        let own = trace.steps().filter(|step| trace.step(*step).slot == slot);
        let own = trace.labels(own.filter(|step| self.is_work(trace.run, trace.step(*step))));
        !usual.is_empty() && usual.is_subset(&own)
    }

    /// A job has no response, so it counts as refused if the database has turned down all its work.
    /// A statement that is also turned down in the serial run is no sign of that.
    ///
    /// ```text
    /// rival:  UPDATE … WHERE version = 1 -> 1 row
    /// holder:                                      UPDATE … WHERE version = 1 -> 0 rows
    /// ```
    fn has_rejected_job(&self, run: &Run) -> bool {
        let is_rejected = |step: &Step| step.is_void_write() || step.reply.conflict().is_some();
        let is_new = |step: &Step| {
            let mut usual = self.serial.run.steps.iter().filter(|it| is_rejected(it));
            usual.all(|it| it.statement.label() != step.statement.label())
        };
        Slot::WORKERS.into_iter().any(|slot| {
            let mut own = run.steps_of(Role::Worker).filter(|step| step.slot == slot);
            own.clone().any(|it| is_rejected(it) && is_new(it))
                && !own.any(|it| self.is_work(run, it))
        })
    }

    /// The writes that a holder has left out because it failed, as after a release that raises.
    fn skipped_work(&self, trace: KeyTrace<'_>) -> Vec<&Step> {
        let holder = self.study.holder;
        let serial = self.serial;
        let own = self.work(trace.run, holder);
        let is_complete = own == self.work(serial.run, holder);
        if is_complete || trace.run.outcome.succeeded.contains(&holder) {
            return Vec::new();
        }
        let steps = (0..self.holder_steps).map(|step| serial.step(step));
        steps
            .filter(|it| self.is_work(serial.run, it) && !own.contains(&it.statement.label()))
            .collect()
    }

    fn work(&self, run: &Run, role: Role) -> BTreeSet<Label> {
        let steps = run.steps_of(role).filter(|step| self.is_work(run, step));
        steps.map(|step| step.statement.label()).collect()
    }

    /// Whether a step has lastingly changed something other than a lock, or a worker's own keys.
    pub(super) fn is_work(&self, run: &Run, step: &Step) -> bool {
        let statement = &step.statement;
        let ignored = &self.baseline.observer.ignored;
        if statement.kind != Kind::Redis {
            return writes::is_lasting_work(run, step, ignored);
        }
        let is_data = |key: &Vec<u8>| {
            let id = (step.database, key.clone());
            let is_compared = || {
                self.baseline.has_fixed_name(&id)
                    || run.outcome.effects().any(|it| it.name == redis_key::pattern(key))
            };
            self.locks.iter().all(|lock| self.study.keys[*lock] != id)
                && (step.slot.is_operation() || is_compared())
        };
        writes::is_lasting(run, step, ignored)
            && !statement.only_sets_ttl()
            && statement.keys.iter().any(is_data)
    }

    /// Whether a step is work, or commits some.
    pub(super) fn is_work_or_commit(&self, run: &Run, step: &Step) -> bool {
        let is_committed = |other: &Step| {
            other.transaction.is_some()
                && other.transaction == step.transaction
                && self.is_work(run, other)
        };
        self.is_work(run, step) || step.statement.is_commit() && run.steps.iter().any(is_committed)
    }
}

fn writes_to(Step { statement, .. }: &Step, difference: &RecordDiff) -> bool {
    let name = &difference.name;
    statement.writes_table(name)
        || statement.call_name() == Some(name)
        || statement
            .keys
            .iter()
            .any(|key| key == name.as_bytes() || redis_key::pattern(key) == *name)
}
