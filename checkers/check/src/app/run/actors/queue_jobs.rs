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
            step::{SessionId, Stage, Step, StepIndex},
        },
        proxy::{gate::Traffic, idle_log::IdleStatement},
        run::enqueueing,
        waits::{self, JobPace},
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
        // Whether it has had a reply to work on, and no rest since.
        let mut is_active = false;
        let mut has_ended_job = false;
        loop {
            self.settle().await?;
            self.note_late_job(slot);
            for index in self.deliver(slot) {
                let traffic = self.traffic.borrow();
                let step = &traffic.steps[index];
                let label = step.statement.label();
                let has_job = traffic.polls.fetches.contains(&label) && !step.reply.is_empty();
                if step.is_poll && !has_job {
                    is_active |= step.statement.is_blocking() && !step.reply.is_empty();
                    polled.insert(label);
                    continue;
                }
                self.progress += 1;
                is_active = true;
                has_ended_job = false;
                since = Instant::now();
                sleep = Duration::ZERO;

                polled.clear();
            }
            self.traffic.mark_unchanged();
            if let Some(index) = self.find_step(slot, |it| it.stage == Stage::Held && !it.is_poll) {
                self.learn_gap(index, sleep, has_ended_job);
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
                has_ended_job = true;
                is_active = is_quiet;
                since = Instant::now();
                sleep = Duration::ZERO;
            }
            let is_done =
                !is_active && self.is_drained(slot).await? && self.is_prompt(slot, has_ended_job);
            // A job may have arrived meanwhile.
            has_job |= self.traffic.borrow().clients[slot].has_job;
            if is_done || !has_job && self.is_idle(slot, since.elapsed(), sleep, &polled) {
                self.idle_at[slot] = Some(self.progress);
                return Ok(State::Waiting);
            }
            let has_transaction = self.traffic.borrow().clients[slot].transactions > 0;
            if has_transaction && sleep > self.timing.stall() + self.timing.idle() {
                self.record_once(Event::Stalled(slot));
                return Ok(State::Waiting);
            }
            let is_logging_in = has_job && self.traffic.borrow().clients[slot].pending_logins > 0;
            let waited = Instant::now();
            if let Some(poll) =
                self.find_step(slot, |it| it.stage == Stage::Held && it.is_poll && !has_job)
            {
                self.send(poll);
                // The gate lets only one of its threads fetch at a time.
                let label = self.traffic.borrow().steps[poll].statement.label();
                while let Some(fetch) = self.find_step(slot, |it| {
                    it.stage == Stage::Held
                        && it.statement.is_blocking()
                        && it.statement.label() == label
                }) {
                    self.send(fetch);
                }
                self.await_change(slot, Duration::ZERO).await?;
            } else if self.find_step(slot, |it| it.stage == Stage::Answered).is_none() {
                // Without a job, a worker mostly falls asleep at once.
                let tick = if has_job {
                    self.timing.idle().saturating_sub(sleep)
                } else {
                    since.elapsed()
                };
                self.await_change(slot, tick.clamp(waits::FIRST_TICK, waits::TICK)).await?;
                if !has_job && self.polls_slowly() {
                    self.poll_wait += waited.elapsed();
                }
            }
            // Time spent waiting for a core or a login is no sleep, so a loaded machine does not end a job.
            if !is_logging_in && self.is_asleep(slot) {
                sleep += waited.elapsed().min(2 * waits::TICK);
            }
        }
    }

    /// Ends a run. Only one with a job can clear a doubt.
    pub(super) fn learn_pace(&mut self) {
        self.timing.job_pace = match self.timing.job_pace {
            JobPace::Late => JobPace::Late,
            JobPace::Doubtful if self.has_late_job => JobPace::Late,
            JobPace::Doubtful if !self.traffic.borrow().has_fetched_job => JobPace::Doubtful,
            _ if self.has_late_job || self.has_late_command => JobPace::Doubtful,
            _ => JobPace::Prompt,
        };
    }

    /// Learns from a step that follows this much sleep, since the last step or the job's seeming end.
    fn learn_gap(&mut self, index: StepIndex, sleep: Duration, has_ended_job: bool) {
        let Traffic { steps, clients, .. } = &*self.traffic.borrow();
        let Step { slot, statement, .. } = &steps[index];
        let is_in_job = has_ended_job || clients[*slot].has_job;
        // A library's rare Redis commands say nothing about the length of a job.
        let is_known_key = steps[..index.0].iter().any(|it| {
            let is_own = !it.is_poll && (it.slot == *slot || it.slot.is_operation());
            is_own && it.statement.keys.iter().any(|key| statement.keys.contains(key))
        });
        if statement.kind != Kind::Redis || is_in_job && is_known_key {
            self.has_late_job |= has_ended_job;
            let gap = self.watched_since.take().map_or(sleep, |it| it.elapsed());
            self.timing.job_gap = self.timing.job_gap.max(gap);
        } else if is_in_job
            && (self.timing.job_pace != JobPace::Prompt || self.conditions.is_watched)
        {
            // In another run, it might come just too late.
            self.has_late_command |= has_ended_job || sleep > self.timing.idle() / 2;
        }
    }

    /// Whether a worker has no job, and Redis reports that each of its fetches waits. Its queues are
    /// then empty, because Redis serves a blocked client before it runs another command.
    async fn is_drained(&mut self, slot: Slot) -> Fallible<bool> {
        let Some(fetches) = self.pending_fetches(slot) else { return Ok(false) };
        for session in &fetches {
            if !self.testbed.is_waiting(*session).await? {
                return Ok(false);
            }
        }
        if self.pending_fetches(slot) != Some(fetches) || !self.is_asleep(slot) {
            return Ok(false);
        }
        // Both workers wait at the same queues.
        for worker in Slot::WORKERS {
            let client = &self.traffic.borrow().clients[worker];
            if client.blocked > 0 && !client.has_job {
                self.drained_at[worker] = Some(self.progress);
            }
        }
        Ok(true)
    }

    /// The connections of a worker's blocking fetches, if it has nothing else in progress.
    fn pending_fetches(&self, slot: Slot) -> Option<Vec<Option<SessionId>>> {
        let step = self.find_step(slot, |it| matches!(it.stage, Stage::Held | Stage::Answered));
        let client = &self.traffic.borrow().clients[slot];
        let is_busy =
            step.is_some() || client.has_job || client.transactions + client.pending_logins > 0;
        let only_fetches = client.blocked > 0 && client.blocked == client.awaited_queues.len();
        (only_fetches && !is_busy).then(|| client.awaited_queues.values().copied().collect())
    }

    /// Whether a worker with empty queues needs no further wait.
    fn is_prompt(&self, slot: Slot, has_ended_job: bool) -> bool {
        let steps = &self.traffic.borrow().steps;
        // A job that lost a conflict may back off, which no serial run shows.
        let last = steps
            .iter()
            .rfind(|it| it.slot == slot && !it.is_poll && it.statement.kind != Kind::End);
        let may_retry =
            has_ended_job && last.is_some_and(|it| it.reply.is_error() || it.reply.is_empty());
        self.timing.job_pace == JobPace::Prompt && !self.conditions.is_watched && !may_retry
    }

    /// A Redis command does not count, because libraries send their own at any time.
    fn note_late_job(&mut self, slot: Slot) {
        let was_drained = |worker: Slot| self.drained_at[worker] == Some(self.progress);
        let has_job = |worker: Slot| self.traffic.borrow().clients[worker].has_job;
        let is_work = |step: &Step| {
            step.stage == Stage::Held && !step.is_poll && step.statement.kind != Kind::Redis
        };
        let has_new_job = Slot::WORKERS.into_iter().any(|it| was_drained(it) && has_job(it));
        self.has_late_job |=
            has_new_job || was_drained(slot) && self.find_step(slot, is_work).is_some();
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
