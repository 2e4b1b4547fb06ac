//! The experiments on how a lock ends: by the wrong client, or not at all.

use super::{Assessment, Observation, Obstacle, Precondition, Safeguard};
use crate::app::model::lock_watch::{KeyIndex, KeyState};

impl Assessment<'_> {
    /// ```text
    /// A: SET lock NX, (expires),                        DEL lock
    /// B:                         SET lock NX, (paused)
    /// ```
    pub(super) fn late_release(
        &self,
        key: KeyIndex,
        acquire: usize,
    ) -> Result<Observation, Obstacle> {
        let kept = self.with_key(key, acquire)?;
        if let Some(release) = kept.during_pause(0).find(|step| kept.removes(*step, key)) {
            let mut proof = kept.proof(release, key);
            let refusal = (kept.during_pause(0).start..release).find(|it| kept.names(*it, key));
            proof.context.extend(refusal.map(|step| kept.index(step)));
            return Ok(Observation::Fault(proof));
        }
        if self.serial.ttl(key).is_none() {
            return self
                .require_no_deadline(key, acquire)
                .map(|()| Observation::Inapplicable(Precondition::Ttl));
        }

        let deleted = self.without_key(acquire)?;
        let holding = deleted.during_pause(0).find(|step| deleted.creates(*step, key));
        let holding = deleted.pause(deleted.after_acquire(holding.ok_or(Obstacle::PauseMissed)?));
        let first = self.serial.after_acquire(acquire);
        let mut leased =
            (first..self.holder_steps).filter(|step| self.leases(*step).contains(&key));
        // After the holder's work, the rival may be refused before it asks for the lock.
        for step in [leased.next_back(), leased.next()].into_iter().flatten() {
            let mut rival = holding;
            // The workers count their steps together.
            rival.occurrence += (first..step)
                .map(|earlier| self.serial.pause(earlier))
                .filter(|it| (it.actor, it.label) == (holding.actor, holding.label))
                .count();
            let trace = self.study.run(&self.trial(step, Some(rival), self.leases(step)))?;
            let resumed = trace.during_pause(0).end;
            if trace.during_pause(1).contains(&resumed) && trace.before(resumed, key).exists() {
                return Ok(match trace.during_pause(1).find(|step| trace.removes(*step, key)) {
                    Some(release) => Observation::Fault(trace.proof(release, key)),
                    None => Observation::Holds(Safeguard::default()),
                });
            }
        }
        Err(Obstacle::PauseMissed)
    }

    pub(super) fn missing_ttl(
        &self,
        key: KeyIndex,
        acquire: usize,
    ) -> Result<Observation, Obstacle> {
        let lacks_ttl = |step: &usize| {
            let state = self.serial.after(*step, key);
            state.exists() && !state.has_ttl()
        };
        self.require_no_deadline(key, acquire)?;
        Ok(match (0..self.holder_steps).find(lacks_ttl) {
            Some(step) => Observation::Fault(self.serial.proof(step, key)),
            None => Observation::Holds(Safeguard::default()),
        })
    }

    /// A time in the value may end the lock, unless a refused rival does not even read it.
    pub(super) fn require_no_deadline(
        &self,
        key: KeyIndex,
        acquire: usize,
    ) -> Result<(), Obstacle> {
        if (0..self.holder_steps).all(|it| self.serial.after(it, key) != KeyState::Timestamped) {
            return Ok(());
        }
        let kept = self.with_key(key, acquire)?;
        let attempts = kept.during_pause(0).filter(|step| kept.names(*step, key));
        let is_unread = attempts.map(|step| kept.step(step)).all(|it| it.is_refused_lock());
        if is_unread { Ok(()) } else { Err(Obstacle::Timestamp) }
    }
}
