//! A worker's turn. Its polls run only then, so that no job starts while another actor runs.

use std::collections::BTreeSet;

use tokio::time::{Duration, Instant};

use super::Actors;
use crate::{
    app::{
        model::{
            history::Event,
            ids::Slot,
            overlap,
            statement::{parsed::Label, sql_facts::Kind},
            step::{Stage, Step, StepIndex},
        },
        proxy::{gate::Traffic, idle_log::IdleStatement},
        run::enqueueing,
        waits,
    },
    engine::{inconclusive::Fallible, scheduler::State},
};

impl Actors<'_, '_> {
    /// `Waiting` if it is idle, or waits for a lock.
    pub(super) async fn worker_state(&mut self, slot: Slot) -> Fallible<State<Label>> {
        let mut since = Instant::now();
        let mut sleep = Duration::ZERO;

        // The polls that have found nothing since the last progress.
        let mut polled = BTreeSet::new();
        loop {
            self.settle().await?;
            for index in self.deliver(slot) {
                let traffic = self.traffic.borrow();
                let step = &traffic.steps[index];
                let label = step.statement.label();
                let has_job = traffic.polls.fetches.contains(&label) && !step.reply.is_empty();
                if step.is_poll && !has_job {
                    polled.insert(label);
                    continue;
                }
                self.progress += 1;
                since = Instant::now();
                sleep = Duration::ZERO;

                polled.clear();
            }
            self.traffic.mark_unchanged();
            if let Some(index) = self.find_step(slot, |it| it.stage == Stage::Held && !it.is_poll) {
                // A library's rare Redis commands say nothing about the length of a job.
                if self.traffic.borrow().steps[index].statement.kind != Kind::Redis {
                    let gap = self.watched_since.take().map_or(sleep, |it| it.elapsed());
                    self.timing.job_gap = self.timing.job_gap.max(gap);
                }
                return Ok(self.offer(slot, index, true));
            }
            let is_blocked =
                self.find_step(slot, |it| it.stage == Stage::Sent && !it.statement.is_blocking());
            if is_blocked.is_some() || !self.is_busy_worker(slot) {
                return Ok(State::Waiting);
            }
            let mut has_job = self.traffic.borrow().clients[slot].has_job;
            let is_quiet = since.elapsed() >= self.timing.idle() + waits::BUSY_POLLING;
            if has_job && (sleep >= self.timing.idle() || is_quiet) {
                // Its job has ended. It is idle only if it now finds no other.
                self.testbed.gate().end_job(slot);
                has_job = false;
                since = Instant::now();
                sleep = Duration::ZERO;
            }
            if !has_job && self.is_idle(slot, since.elapsed(), sleep, &polled) {
                self.idle_at[slot] = Some(self.progress);
                return Ok(State::Waiting);
            }
            let has_transaction = self.traffic.borrow().clients[slot].transactions > 0;
            if has_transaction && sleep > self.timing.stall() + self.timing.idle() {
                self.record_once(Event::Stalled(slot));
                return Ok(State::Waiting);
            }
            let waited = Instant::now();
            if let Some(poll) =
                self.find_step(slot, |it| it.stage == Stage::Held && it.is_poll && !has_job)
            {
                self.send(poll);
                self.await_change(slot, Duration::ZERO).await?;
            } else if self.find_step(slot, |it| it.stage == Stage::Answered).is_none() {
                self.await_change(slot, waits::TICK).await?;
                if !has_job && self.polls_slowly() {
                    self.poll_wait += waited.elapsed();
                }
            }
            // Time spent waiting for a core is no sleep, so a loaded machine does not end a job.
            if self.is_asleep(slot) {
                sleep += waited.elapsed().min(2 * waits::TICK);
            }
        }
    }

    fn polls_slowly(&self) -> bool {
        let traffic = self.traffic.borrow();
        traffic.polls.period >= waits::SLOW_POLL
            && Slot::WORKERS.iter().all(|slot| traffic.clients[*slot].blocked == 0)
    }

    /// Whether a step may change what a poll finds. If polls are frequent, every step is taken to.
    pub(super) fn may_wake_worker(&self, index: StepIndex) -> bool {
        // `prepare` may have enqueued a job too.
        if !self.polls_slowly() || self.operations.has_prepare() && self.progress == 0 {
            return true;
        }
        let Traffic { steps, worker_idle, polls, .. } = &*self.traffic.borrow();
        let step = &steps[index];
        let fetches = || polls.labels.iter().filter_map(|label| worker_idle.0.get(label));
        let enqueues = |step: &Step| {
            let is_seen = |poll: &IdleStatement| {
                overlap::conflict(&step.statement.footprint, &poll.statement.footprint)
            };
            enqueueing::may_enqueue(step, worker_idle)
                || step.statement.may_change() && fetches().any(is_seen)
        };
        let mut own = steps.iter().filter(|other| other.slot == step.slot);
        step.slot.is_worker()
            || enqueues(step)
            || step.statement.kind == Kind::End && own.any(enqueues)
    }

    fn is_idle(
        &self,
        slot: Slot,
        quiet: Duration,
        sleep: Duration,
        polled: &BTreeSet<Label>,
    ) -> bool {
        // Both workers poll the same queue.
        let is_queue_empty = self.polls_slowly()
            && Slot::WORKERS.into_iter().any(|other| !self.is_busy_worker(other));
        let traffic = self.traffic.borrow();
        let client = &traffic.clients[slot];
        let polls = &traffic.polls;
        let has_looked = client.blocked > 0
            || is_queue_empty
            || polls.periodic.is_subset(polled)
            || sleep > 2 * polls.period + self.timing.idle();
        let has_rested = sleep >= self.timing.idle()
            || !polled.is_empty() && quiet >= self.timing.idle() + waits::BUSY_POLLING;
        client.transactions == 0 && has_looked && has_rested
    }
}
