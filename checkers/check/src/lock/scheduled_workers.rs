//! The user's workers as the actors of a schedule.
//!
//! Whether a worker waits is inferred: it repeats a command although nothing has changed, or its
//! process sleeps. A wrong inference only changes the order of steps. Verdicts come from what was
//! recorded, and are right for any order.

use std::rc::Rc;

use nix::sys::signal::Signal;
use tokio::time::{Duration, Instant};

use crate::{
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        scheduler::{Actor, State, System},
    },
    lock::{
        deviations::{Action, Label, Schedule, StepFacts},
        keyspace_observer::{Effect, PINNED},
        trial_run::Case,
        worker::{SAMPLE_INTERVAL, Worker},
        worker_history::{Delivery, Fault, History, Phase, ReplyKind, Step},
    },
};

/// A refused worker that sleeps for this long is waiting for the lock.
const REFUSED_SLEEP: Duration = Duration::from_millis(200);
/// The same for any other worker, which may be backing off after an error.
const OTHER_SLEEP: Duration = Duration::from_millis(1_500);
/// A worker whose step is held for this long is stopped, so that its client does not time out.
const FREEZE_AFTER: Duration = Duration::from_millis(100);
/// The most time that stalls add to a wait. A worker that spins looks stalled too.
const STALLS_MAX: Duration = Duration::from_secs(12);
/// How many further tries a waiter gets when no other worker can run.
const EXTRA_TRIES: usize = 3;
/// A command that arrives this long after an HTTP call was sent because of that call's timeout.
const CONCURRENT_WITHIN: Duration = Duration::from_millis(250);

#[derive(Clone, Copy)]
enum Pending {
    Start,
    /// By its index in the worker's history.
    Command(usize),
    Read,
    Work,
    Write,
}

#[derive(Default)]
struct Slot {
    /// It may have been launched before its turn.
    worker: Option<Rc<Worker>>,
    has_started: bool,
    has_ended: bool,
    is_frozen: bool,
    pending: Option<Pending>,
    /// The fault of its next command.
    delivery: Option<Delivery>,
    /// Until when it runs alone, to show how it reacts to an action.
    patience: Option<(Action, Instant)>,
    /// Whether it outlasted that time, and cannot reach Redis.
    is_partitioned: bool,
    /// Until when its work lasts, unless it renews its lease before.
    works_until: Option<Instant>,
    extra_tries: usize,
    /// How long its process has slept since it last sent something.
    asleep: Duration,
    last_sent: Option<Instant>,
    /// For how long it was stopped or waited for a core, up to [`STALLS_MAX`].
    stalled: Duration,
}

impl Slot {
    /// Gives a stalled worker more time, so that a slow machine sees as much as a fast one.
    fn compensate_stall(&mut self, stall: Duration) {
        let stall = stall.min(STALLS_MAX - self.stalled);
        self.stalled += stall;
        self.patience = self.patience.map(|(action, until)| (action, until + stall));
        self.works_until = self.works_until.map(|until| until + stall);
    }
}

pub(crate) struct ScheduledWorkers<'a, 'c> {
    case: &'a mut Case<'c>,
    slots: Vec<Slot>,
    /// The last event after which a waiter may get another reply.
    changed_at: Instant,
    /// When the last step was taken. A waiter that only sends pings must not prolong the run.
    stepped_at: Instant,
    /// Whether there has been no fault, crash or expiry.
    pub is_clean: bool,
    /// One per step of the trace.
    pub facts: Vec<StepFacts>,
    /// The actions that a worker had not reacted to when `--patience` was over.
    pub timed_out_actions: Vec<Action>,
}

impl<'a, 'c> ScheduledWorkers<'a, 'c> {
    /// Launches the workers together if it can, so that none holds a lease while another boots.
    pub(crate) async fn start(case: &'a mut Case<'c>, schedule: &Schedule) -> Fallible<Self> {
        case.fill_permits().await?;
        // A worker that is launched early reads its clock early.
        let is_timed = case.profile.has_timestamps
            || case.profile.expires_by_wall_clock
            || schedule
                .actions()
                .any(|it| it.may_block_until_timeout() || *it == Action::WorkUntilRenewal);
        let mut slots = Vec::new();
        for _ in 0..schedule.all_actors() {
            let worker =
                if is_timed { None } else { Some(case.scheduled_worker(Fault::None).await?) };
            slots.push(Slot { worker, ..Slot::default() });
        }
        let changed_at = Instant::now();
        Ok(Self {
            case,
            slots,
            changed_at,
            stepped_at: changed_at,
            is_clean: true,
            facts: Vec::new(),
            timed_out_actions: Vec::new(),
        })
    }

    /// The workers that have started and not ended. Those that were stopped run again.
    pub(crate) async fn survivors(&mut self) -> Fallible<Vec<Rc<Worker>>> {
        let mut survivors = Vec::new();
        for actor in 0..self.slots.len() {
            self.thaw(actor);
            match &self.slots[actor] {
                Slot { worker: Some(worker), has_started: false, .. } => worker.kill().await?,
                Slot { worker: Some(worker), has_ended: false, .. } => {
                    survivors.push(Rc::clone(worker));
                }
                _ => {}
            }
        }
        Ok(survivors)
    }

    fn worker(&self, actor: Actor) -> Fallible<Rc<Worker>> {
        self.slots[actor]
            .worker
            .clone()
            .map_or_else(|| inconclusive("a worker has not started"), Ok)
    }

    /// The worker's next step, unless it has none or only repeats itself.
    fn next_step(&self, slot: &Slot, history: &History) -> Option<Pending> {
        let call = match (history.called_read, history.called_write) {
            (Some(at), _) if history.entered.is_none() => Some((Pending::Read, Some(at))),
            (_, Some(at)) if history.wrote.is_none() => Some((Pending::Write, Some(at))),
            (Some(_), None) if !history.is_work_done && history.left().is_none() => {
                let is_long = slot.works_until.is_some_and(|until| Instant::now() < until);
                (!is_long).then_some((Pending::Work, None))
            }
            _ => None,
        };
        let held = history.steps.iter().position(|step| step.delivery.is_none());
        let command = held.filter(|&index| {
            let step = &history.steps[index];
            // Of concurrent steps, the command goes first: it may be a release that is too early.
            let follows_call =
                call.and_then(|(_, at)| at).is_some_and(|at| step.arrived > at + CONCURRENT_WITHIN);
            !follows_call && !self.is_repeat(slot, history, step)
        });
        command.map(Pending::Command).or(call.map(|(pending, _)| pending))
    }

    /// Whether the worker has sent this command often enough since the last change.
    fn is_repeat(&self, slot: &Slot, history: &History, step: &Step) -> bool {
        if slot.patience.is_some() || slot.works_until.is_some() {
            return false;
        }
        let recent = history.steps.iter().rev().filter(|it| it.delivery.is_some());
        let recent: Vec<&Step> = recent.take_while(|it| it.finished() > self.changed_at).collect();
        let sent = recent.iter().filter(|it| it.label == step.label && it.was_executed()).count();
        let is_busy = step.phase != Phase::Acquire || recent.iter().any(|it| it.mutates());
        let allowed = self.case.profile.times_sent(&step.label).max(1) + 2 * usize::from(is_busy);
        sent >= allowed + slot.extra_tries
    }

    /// How long the worker must sleep to count as waiting. `None` if it is on its way.
    fn sleep_limit(&self, history: &History) -> Option<Duration> {
        let last = history.steps.last()?;
        if last.name.starts_with("WAIT") && !last.is_settled {
            return None;
        }
        let is_answered = last.was_executed() && last.reply_kind() != ReplyKind::Missing;
        if history.phase() != Phase::Acquire || !(is_answered || last.is_blocking) {
            return (!self.is_clean).then_some(OTHER_SLEEP);
        }
        (!self.case.profile.matches_uncontended_acquire(&history.steps)).then_some(REFUSED_SLEEP)
    }

    /// The state, if it is known by now.
    fn known_state(&mut self, actor: Actor, worker: &Worker) -> Option<State<Label>> {
        let history = worker.history.borrow();
        let slot = &self.slots[actor];
        if slot.has_ended {
            return Some(State::Ended);
        }
        if slot.is_partitioned {
            return Some(State::Waiting);
        }
        let now = Instant::now();
        if let Some((action, _)) = slot.patience.filter(|(_, until)| *until <= now) {
            let slot = &mut self.slots[actor];
            slot.patience = None;
            if history.called_read.is_none() && history.exited.is_none() {
                slot.is_partitioned = action.is_redis_fault();
                self.timed_out_actions.push(action);
                return Some(State::Waiting);
            }
        }
        if let Some(pending) = self.next_step(&self.slots[actor], &history) {
            self.slots[actor].pending = Some(pending);
            return Some(State::Ready(match pending {
                Pending::Start => Label::Start,
                Pending::Command(index) => {
                    Label::Command(history.steps[index].phase, history.steps[index].label.clone())
                }
                Pending::Read => Label::Read,
                Pending::Work => Label::Work,
                Pending::Write => Label::Write,
            }));
        }
        let slot = &self.slots[actor];
        let is_repeating = history.steps.iter().any(|step| step.delivery.is_none());
        if history.has_ended() || history.exited.is_some() && history.fault == Fault::Partition {
            self.slots[actor].has_ended = true;
            self.record_change();
            return Some(State::Ended);
        }
        let is_asleep = slot.patience.is_none()
            && slot.works_until.is_none()
            && slot.last_sent == Some(history.last_sent)
            && self.sleep_limit(&history).is_some_and(|limit| slot.asleep >= limit);
        (is_repeating || is_asleep).then_some(State::Waiting)
    }

    fn record_change(&mut self) {
        self.changed_at = Instant::now();
        for slot in &mut self.slots {
            slot.extra_tries = 0;
        }
    }

    /// Waits briefly for the worker to do something, and measures whether its process sleeps.
    async fn observe(&mut self, actor: Actor, worker: &Worker) -> Fallible<()> {
        self.thaw(actor);
        let events = |it: &History| {
            (it.last_sent, it.steps.len(), it.called_read, it.called_write, it.exited, it.open)
        };
        let before = worker.get(events);
        let sampled_at = Instant::now();
        let has_acted = worker.within(SAMPLE_INTERVAL, |it| events(it) != before).await?;
        let slot = &mut self.slots[actor];
        if has_acted || slot.last_sent != Some(before.0) {
            slot.last_sent = Some(worker.get(|it| it.last_sent));
            slot.asleep = Duration::ZERO;
        } else if worker.process.is_asleep() {
            slot.asleep += SAMPLE_INTERVAL;
        } else {
            slot.compensate_stall(sampled_at.elapsed());
        }
        if slot.asleep >= 2 * SAMPLE_INTERVAL || slot.patience.is_some() && before.1 > 1 {
            self.case.yield_cpu();
        }
        self.freeze_held(actor);
        Ok(())
    }

    fn freeze_held(&mut self, running: Actor) {
        let held_since = |it: &History| {
            let command =
                it.steps.iter().find(|step| step.delivery.is_none()).map(|step| step.arrived);
            command.or(it.called_write.filter(|_| it.wrote.is_none()))
        };
        for (actor, slot) in self.slots.iter_mut().enumerate() {
            let Some(worker) = slot.worker.as_ref().filter(|_| actor != running) else { continue };
            if !slot.is_frozen
                && worker.get(held_since).is_some_and(|at| at.elapsed() > FREEZE_AFTER)
            {
                worker.process.signal(Signal::SIGSTOP);
                slot.is_frozen = true;
            }
        }
    }

    fn thaw(&mut self, actor: Actor) {
        let slot = &mut self.slots[actor];
        if let Some(worker) = slot.worker.as_ref().filter(|_| slot.is_frozen) {
            worker.process.signal(Signal::SIGCONT);
            slot.is_frozen = false;
        }
    }

    fn step_facts(&self, actor: Actor) -> StepFacts {
        let last_expiry = self.case.expiries.last().copied();
        let others = self
            .slots
            .iter()
            .enumerate()
            .filter(|(other, slot)| *other != actor && slot.has_started && !slot.has_ended);
        let others: Vec<_> =
            others.filter_map(|(other, slot)| Some((other, slot.worker.as_ref()?))).collect();
        let holds = |it: &History| it.phase() == Phase::Work && it.entered > last_expiry;
        let waits = |it: &History| {
            it.phase() == Phase::Acquire
                && !self.case.profile.matches_uncontended_acquire(&it.steps)
        };
        StepFacts {
            holder: others.iter().find(|(_, worker)| worker.get(holds)).map(|(other, _)| *other),
            has_waiter: others.iter().any(|(_, worker)| worker.get(waits)),
            is_after_expiry: last_expiry.is_some(),
            ..StepFacts::default()
        }
    }

    /// Delivers a command, and adds its result to `facts`.
    async fn deliver(&mut self, actor: Actor, index: usize, facts: &mut StepFacts) -> Fallible<()> {
        let worker = self.worker(actor)?;
        facts.is_timer_driven = self.slots[actor].works_until.is_none()
            && worker.get(|it| self.case.profile.is_sent_by_timer(it, index));
        let delivery = self.slots[actor].delivery.take().unwrap_or(Delivery::Execute);
        worker.history.send_modify(|it| it.steps[index].delivery = Some(delivery));
        let (is_blocking, fault) = worker.get(|it| (it.steps[index].is_blocking, it.fault));
        let is_settled = |it: &History| {
            let step = &it.steps[index];
            step.is_settled || delivery == Delivery::DelayReply && step.reply.is_some()
        };
        if is_blocking || fault == Fault::Partition {
            worker.within(SAMPLE_INTERVAL, is_settled).await?;
        } else if !worker.within(worker.timeout, is_settled).await? {
            return inconclusive("the embedded Redis did not answer");
        }
        let step = worker.get(|it| it.steps[index].clone());
        facts.reply = Some(step.reply_kind());
        facts.mutates = step.mutates();
        facts.is_lock_command = self.case.profile.is_lock_command(&step);
        // That lease expires in real time, and the next worker must not race with it.
        if step.cuts_ttl(&self.case.profile.keys) {
            tokio::time::sleep(PINNED.start).await;
        }
        let is_deletion = step.effects().iter().any(|(_, effect)| *effect == Effect::Deleted);
        if step.phase == Phase::Release && step.mutates()
            || step.phase == Phase::Work && is_deletion
        {
            self.record_change();
        }
        if step.phase == Phase::Work && step.effect(&self.case.profile.keys).is_some() {
            self.slots[actor].works_until = None;
        }
        // It may see from the reply that its lease was lost. The write must not race with its undo.
        let Case { args, profile, expiries, .. } = &*self.case;
        if !expiries.is_empty() && !worker.get(|it| profile.restored_entries(it, &step)).is_empty()
        {
            self.slots[actor].works_until = Some(Instant::now() + profile.work_time(args.patience));
        }
        Ok(())
    }

    /// Ends every lease, on behalf of the worker whose step comes next.
    async fn expire(&mut self, worker: &Worker) -> Fallible<()> {
        if self.case.profile.expires_by_wall_clock {
            tokio::time::sleep(FREEZE_AFTER).await;
            self.freeze_held(Actor::MAX);
        }
        self.case.expire().await?;
        worker.history.send_modify(|it| it.note('T', "every lease expires"));
        self.record_change();
        self.case.fill_permits().await
    }
}

impl System for ScheduledWorkers<'_, '_> {
    type Label = Label;
    type Role = Actor;
    type Action = Action;
    type Error = Inconclusive;

    fn role(&self, actor: Actor) -> Actor {
        actor
    }

    async fn state(&mut self, actor: Actor) -> Fallible<State<Label>> {
        if !self.slots[actor].has_started {
            self.slots[actor].pending = Some(Pending::Start);
            return Ok(State::Ready(Label::Start));
        }
        let worker = self.worker(actor)?;
        let slot = &self.slots[actor];
        let busy_until = slot.patience.map(|(_, until)| until).max(slot.works_until);
        let deadline = busy_until.unwrap_or_else(Instant::now) + worker.timeout;
        loop {
            if let Some(violation) = worker.get(|it| it.violation.clone()) {
                return inconclusive(violation);
            }
            if let Some(state) = self.known_state(actor, &worker) {
                return Ok(state);
            }
            if Instant::now() > deadline {
                return Err(worker.timed_out("send a command, call $LOCKLAB or exit"));
            }
            self.observe(actor, &worker).await?;
        }
    }

    async fn perform(&mut self, actor: Actor) -> Fallible<()> {
        let mut facts = self.step_facts(actor);
        let now = Some(Instant::now());
        self.slots[actor].asleep = Duration::ZERO;
        match self.slots[actor].pending.take() {
            Some(Pending::Start) | None => {
                if self.slots[actor].worker.is_none() {
                    self.slots[actor].worker = Some(self.case.scheduled_worker(Fault::None).await?);
                }
                self.slots[actor].has_started = true;
            }
            Some(Pending::Command(index)) => self.deliver(actor, index, &mut facts).await?,
            Some(Pending::Read) => {
                self.slots[actor].patience = None;
                self.worker(actor)?.history.send_modify(|it| it.entered = now);
            }
            Some(Pending::Work) => {
                self.slots[actor].works_until = None;
                self.worker(actor)?.finish_work();
            }
            Some(Pending::Write) => {
                self.worker(actor)?.history.send_modify(|it| it.wrote = now);
                // Lets the reply go out before a stopped worker continues.
                tokio::task::yield_now().await;
            }
        }
        self.facts.push(facts);
        self.stepped_at = Instant::now();
        Ok(())
    }

    async fn inject(&mut self, actor: Actor, action: &Action) -> Fallible<()> {
        self.is_clean &= matches!(action, Action::AwaitAcquireResult | Action::WorkUntilRenewal);
        if self.slots[actor].worker.is_none() {
            let fault = match *action {
                Action::Refuse => Fault::Down,
                Action::DelaySetupReply(number) => Fault::DelaySetupReply(number),
                _ => Fault::None,
            };
            self.slots[actor].worker = Some(self.case.scheduled_worker(fault).await?);
        }
        let now = Instant::now();
        let timeout = self.case.args.patience;
        if action.may_block_until_timeout() {
            self.slots[actor].patience = Some((*action, now + timeout));
        }
        let worker = self.worker(actor)?;
        let inject = |fault, description| {
            worker.history.send_modify(|it| it.inject(fault, 'E', description));
        };
        match *action {
            Action::AwaitAcquireResult | Action::DelaySetupReply(_) => {}
            Action::WorkUntilRenewal => {
                self.slots[actor].works_until = Some(now + self.case.profile.work_time(timeout));
            }
            Action::Expire => self.expire(&worker).await?,
            Action::Crash => {
                worker.crash().await?;
                self.slots[actor].has_ended = true;
                self.case.record_blocking_time().await?;
                if self.slots.iter().any(|slot| !slot.has_ended) {
                    self.expire(&worker).await?;
                }
            }
            Action::Deliver(delivery) => {
                self.slots[actor].delivery = Some(delivery);
                // The relay notes a lost reply, and the log shows an error reply.
                if delivery == Delivery::Drop {
                    inject(Fault::None, "the connection is closed");
                }
            }
            Action::Refuse => inject(Fault::Down, "Redis refuses its connections"),
            Action::Blackhole => inject(Fault::Partition, "Redis stops answering it"),
            Action::Loading => inject(Fault::Loading, "Redis answers only -LOADING"),
        }
        Ok(())
    }

    async fn wake(&mut self, actors: &[Actor]) -> Fallible<Option<Actor>> {
        let timeout = self.case.args.patience;
        // After a fault, a waiter may never be notified, and the progress check takes over.
        let limit = if self.is_clean {
            timeout
        } else {
            self.case.profile.work_time(timeout).mul_f64(1.25)
        };
        let deadline = self.stepped_at.max(self.changed_at) + OTHER_SLEEP + limit;
        while Instant::now() < deadline {
            let mut sleepers = Vec::new();
            for &actor in actors {
                let worker = self.worker(actor)?;
                if self.slots[actor].is_partitioned {
                    continue;
                }
                let is_repeating =
                    worker.get(|it| it.steps.iter().any(|step| step.delivery.is_none()));
                if is_repeating && self.slots[actor].extra_tries < EXTRA_TRIES {
                    self.slots[actor].extra_tries += 1;
                    return Ok(Some(actor));
                }
                if !matches!(self.known_state(actor, &worker), Some(State::Waiting)) {
                    return Ok(Some(actor));
                }
                if !is_repeating && worker.get(History::phase) == Phase::Acquire {
                    sleepers.push((actor, worker));
                }
            }
            if sleepers.is_empty() {
                break;
            }
            for (actor, worker) in sleepers {
                self.observe(actor, &worker).await?;
            }
        }
        Ok(None)
    }
}
