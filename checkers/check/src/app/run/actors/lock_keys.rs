//! Watches the keys that may be locks, and decides when they expire.

use tokio::time::{self, Duration};

use super::Actors;
use crate::{
    app::{
        model::{
            history::Event,
            lock_watch::{KeyState, KeyTransition},
            step::{SessionId, StepIndex},
        },
        waits,
    },
    engine::{inconclusive::Fallible, timestamps},
};

impl Actors<'_, '_> {
    pub(super) async fn read_lock_keys(&mut self) -> Fallible<Vec<KeyState>> {
        let mut states = Vec::new();
        let Some(redis) = &mut self.testbed.redis else { return Ok(states) };
        for key in &self.conditions.locks.keys {
            states.push(match redis.ttl(key).await? {
                Some(ttl) => KeyState::Expiring(ttl.as_millis() as u64),
                None => match redis.read(key).await? {
                    None => KeyState::Absent,
                    Some(it) if timestamps::may_contain(&it.to_string()) => KeyState::Timestamped,
                    Some(_) => KeyState::Persistent,
                },
            });
        }
        Ok(states)
    }

    /// Records what a step has done to the keys. A short TTL that it has set is extended, so that
    /// only the plan expires a lock. At any other step, that could abort a `WATCH`.
    pub(super) async fn record_lock_keys(
        &mut self,
        index: StepIndex,
        before: Vec<KeyState>,
    ) -> Fallible<()> {
        if before.is_empty() {
            return Ok(());
        }
        let after = self.read_lock_keys().await?;
        let locks = &self.conditions.locks;
        let step = self.traffic.borrow().steps[index].clone();
        for (key, (old, new)) in locks.keys.iter().zip(before.iter().zip(&after)) {
            let is_written =
                !old.has_ttl() || step.has_effect() && step.statement.keys.contains(&key.1);
            if let (KeyState::Expiring(ttl), Some(redis)) = (new, &mut self.testbed.redis)
                && is_written
                && !locks.is_real_time
                && Duration::from_millis(*ttl) < waits::KEPT_LOCK
            {
                redis.set_ttl(key, waits::KEPT_LOCK).await?;
            }
        }
        self.lock_states.push(KeyTransition { before, after });
        Ok(())
    }

    /// Ends the blocking polls of a worker that has just paused. One of them could take the rival's
    /// job, which would then not run during the pause.
    pub(super) async fn end_polls_of_paused_worker(&mut self) -> Fallible<()> {
        let is_watched = !self.conditions.locks.keys.is_empty();
        let (Some(&Event::Paused(paused)), Some(redis)) =
            (self.events.last().filter(|_| is_watched), &mut self.testbed.redis)
        else {
            return Ok(());
        };
        let sessions = {
            let steps = &self.traffic.borrow().steps;
            let sent = self.in_flight.iter().map(|index| &steps[*index]);
            Vec::from_iter(
                sent.filter(|it| it.is_poll && it.slot == steps[paused].slot).map(|it| it.session),
            )
        };
        for session in sessions {
            if let Some(SessionId::Redis(client)) = session {
                redis.unblock(client).await?;
            }
        }
        Ok(())
    }

    /// Does nothing unless the first pause has just begun.
    pub(super) async fn expire_locks(&mut self) -> Fallible<()> {
        let locks = &self.conditions.locks;
        let (Some(&Event::Paused(step)), Some(redis)) =
            (self.events.last(), &mut self.testbed.redis)
        else {
            return Ok(());
        };
        let has_expired = self.events.iter().any(|it| matches!(it, Event::LockExpired(_)));
        if locks.expiring.is_empty() || has_expired {
            return Ok(());
        }
        for key in locks.expiring.iter().map(|index| &locks.keys[*index]) {
            if locks.is_real_time {
                let ttl = redis.ttl(key).await?.unwrap_or_default().min(waits::LEASE);
                self.deadline += ttl;
                time::sleep(ttl).await;
            }
            redis.delete(key).await?;
        }
        self.events.push(Event::LockExpired(self.traffic.borrow().steps[step].slot));
        Ok(())
    }
}
