//! Makes the acquire of a paused holder's rival fail. The holder waits before a write, and its lock
//! is kept from expiring.

use tokio::time::{self, Instant};

use super::Actors;
use crate::{
    app::{
        model::{
            history::Event,
            ids::Slot,
            lock_watch::{AcquireFailure, Denial, SqlDenial},
            step::{Stage, StepIndex, Tampering},
        },
        waits,
    },
    engine::inconclusive::Fallible,
};

/// A client that reconnects and sends its command again, as ioredis does, would never end.
const DISCONNECTS_MAX: usize = 25;

impl Actors<'_, '_> {
    /// Whether the holder must stay paused, although this actor polls or sleeps.
    pub(super) fn is_denied(&self, slot: Slot) -> bool {
        self.denied_until.is_some_and(|end| Instant::now() < end) && self.has_paused_rival(slot)
    }

    fn has_paused_rival(&self, slot: Slot) -> bool {
        let steps = &self.traffic.borrow().steps;
        slot.is_operation()
            && self.events.iter().any(|event| match *event {
                Event::Paused(step) => steps[step].stage == Stage::Held && steps[step].slot != slot,
                _ => false,
            })
    }

    /// Applies the run's denial to a step that is about to be sent.
    pub(super) async fn deny_lock(&mut self, slot: Slot, index: StepIndex) -> Fallible<()> {
        let locks = &self.conditions.locks;
        if let Some(denial) = locks.sql_denial {
            self.deny_sql_lock(denial, slot, index).await;
        }
        let Some(Denial { key, failure }) = locks.denial else { return Ok(()) };
        let names_key =
            self.traffic.borrow().steps[index].statement.keys.contains(&locks.keys[key].1);
        if !names_key || !self.has_paused_rival(slot) {
            return Ok(());
        }
        if let (None, Some(redis)) = (self.denied_until, &mut self.testbed.redis) {
            let limit = waits::acquire(&self.operations.project.required);
            self.denied_until = Some(Instant::now() + limit);
            self.deadline += limit;
            let kept = limit + waits::KEPT_LOCK;
            for key in &locks.keys {
                if redis.ttl(key).await?.is_some_and(|ttl| ttl < kept) {
                    redis.set_ttl(key, kept).await?;
                }
            }
        }
        time::sleep(waits::ACQUIRE_ATTEMPT).await;
        let tampered =
            self.traffic.borrow().steps.iter().filter(|it| it.tampering.is_some()).count();
        match failure {
            AcquireFailure::Timeout => {}
            AcquireFailure::Error => self.testbed.gate().tamper(index, Tampering::Reject),
            AcquireFailure::Disconnect if tampered >= DISCONNECTS_MAX => {}
            AcquireFailure::Disconnect => self.testbed.gate().tamper(index, Tampering::LoseReply),
        }
        Ok(())
    }

    async fn deny_sql_lock(&mut self, denial: SqlDenial, slot: Slot, index: StepIndex) {
        let statement = self.traffic.borrow().steps[index].statement.clone();
        if statement.label() != denial.acquire || !self.has_paused_rival(slot) {
            return;
        }
        let is_error = denial.failure == AcquireFailure::Error;
        if self.denied_until.is_none() {
            let required = &self.operations.project.required;
            let limit = waits::sql_acquire(&statement, required);
            let end = *self.denied_until.insert(Instant::now() + limit);
            self.deadline =
                if is_error { end + waits::AFTER_REJECTION } else { self.deadline + limit };
        }
        time::sleep(waits::ACQUIRE_ATTEMPT).await;
        if is_error {
            self.testbed.gate().tamper(index, Tampering::Reject);
        }
    }
}
