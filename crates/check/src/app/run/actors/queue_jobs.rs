//! A worker's turn. Its polls run only then, so that no job starts while another actor runs.

use std::collections::BTreeSet;

use tokio::time::{Duration, Instant};

use super::Actors;
use crate::{
    app::{
        model::{
            history::Event,
            ids::Slot,
            statement::{parsed::Label, sql_facts::Kind},
            step::Stage,
        },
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
            }
            // Time spent waiting for a core is no sleep, so a loaded machine does not end a job.
            if self.is_asleep(slot) {
                sleep += waited.elapsed().min(2 * waits::TICK);
            }
        }
    }

    fn is_idle(
        &self,
        slot: Slot,
        quiet: Duration,
        sleep: Duration,
        polled: &BTreeSet<Label>,
    ) -> bool {
        let traffic = self.traffic.borrow();
        let client = &traffic.clients[slot];
        let polls = &traffic.polls;
        let has_looked = client.blocked > 0
            || polls.periodic.is_subset(polled)
            || sleep > 2 * polls.period + self.timing.idle();
        let has_rested = sleep >= self.timing.idle()
            || !polled.is_empty() && quiet >= self.timing.idle() + waits::BUSY_POLLING;
        client.transactions == 0 && has_looked && has_rested
    }
}
