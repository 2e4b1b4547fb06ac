//! The operations and workers of one run, as actors of the scheduler.

mod lock_denial;
mod lock_keys;
mod queue_jobs;
pub(crate) mod request_or_command;

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use enum_map::EnumMap;
use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};

use self::request_or_command::Execution;
use crate::{
    app::{
        model::{
            clock::{self, Clock},
            exchange::Exchange,
            history::Event,
            ids::{Position, Role, Slot},
            lock_watch::{KeyTransition, LockConditions},
            plan::{Fault, FaultKind, Pause, Plan},
            statement::{parsed::Label, sql_facts::Kind},
            step::{Stage, Step, StepIndex, Tampering},
        },
        project::{operation::Action, operation_pair::OperationPair},
        proxy::gate::Traffic,
        run::stack_sampler::StackSampler,
        testbed::{commands::Identity, servers::Testbed},
        waits::{self, Timing},
    },
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive},
        process_group::Process,
        redis_command::KeyId,
        scheduler::{Actor, State, System},
    },
};

/// An actor that sends a statement this much more often than in any serial run polls for a lock.
const POLLS: usize = 3;

/// In the reason why a run did not end.
pub(crate) const WAITS_FOR_ADVISORY_LOCK: &str = "waits for an advisory lock";
pub(crate) const RAISE_PATIENCE: &str = "If it is only slow, raise --patience";

/// How soon the second operation of a serial run follows the first.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Pace {
    #[default]
    Usual,
    /// It has already started, and waits at its first statement.
    BackToBack,
    Spaced,
}

/// How to run a plan.
#[derive(Debug, Clone, Default)]
pub(crate) struct Conditions {
    pub pace: Pace,
    pub fault: Option<Fault>,
    /// Whether the run ends only after [`waits::LATE_WORK`] without work.
    pub is_watched: bool,
    /// Whether it is the first run, from which background work is learned.
    pub is_warm_up: bool,
    /// The keys with a TTL that a whole operation leaves. A fault leaves the others as leases.
    pub lasting_keys: BTreeSet<KeyId>,
    /// How long these steps are held before they are sent.
    pub delays: BTreeMap<Pause, Duration>,
    /// Collects the stacks at each step.
    pub sampler: Option<Rc<RefCell<StackSampler>>>,
    pub locks: LockConditions,
}

/// A step that the scheduler chose to perform.
pub(crate) struct Performed {
    pub index: StepIndex,
    pub position: Position,
    /// Whether every other actor had ended, or waited for a lock.
    pub is_uncontended: bool,
}

#[derive(Default)]
pub(crate) struct OperationState {
    pub execution: Option<Execution>,
    pub ended: Option<Instant>,
    is_stalled: bool,
}

pub(crate) struct Actors<'a, 'b> {
    testbed: &'a mut Testbed<'b>,
    timing: &'a mut Timing,
    operations: &'a OperationPair<'a>,
    plan: &'a Plan,
    conditions: &'a Conditions,
    identities: &'a BTreeMap<Role, Identity>,
    traffic: watch::Receiver<Traffic>,
    deadline: Instant,
    /// The step that [`System::state`] has just returned, and its slot.
    ready: Option<(Slot, StepIndex)>,
    /// The steps that were sent, and have no answer yet.
    in_flight: Vec<StepIndex>,
    /// How often each slot has sent each statement since all last waited.
    repeats: EnumMap<Slot, BTreeMap<Label, usize>>,
    /// Counts the steps that may give a worker something to do.
    progress: usize,
    /// For each worker, the value of `progress` at which it was found idle.
    idle_at: EnumMap<Slot, Option<usize>>,
    /// Likewise, at which Redis showed that it had no job.
    drained_at: EnumMap<Slot, Option<usize>>,
    /// Whether a worker has had work after that, which no step explains.
    has_late_job: bool,
    /// Whether a Redis command came late that may be a job's, or else its library's.
    has_late_command: bool,
    /// When everything seemed done, in a watched run.
    watched_since: Option<Instant>,
    /// When Locklab stops waiting for a rival that is denied a lock. Set at its first attempt.
    denied_until: Option<Instant>,
    /// A worker's entry stays empty.
    pub states: EnumMap<Slot, OperationState>,
    /// The applications that have exited on their own, each with its slot.
    pub exited: Vec<(Slot, Process)>,
    pub events: Vec<Event>,
    pub performed: Vec<Performed>,
    /// Those of the watched keys, before and after each performed step.
    pub lock_states: Vec<KeyTransition>,
    pub longest_sleep: Duration,
    /// How long it has waited for the polls of workers.
    pub poll_wait: Duration,
}

impl<'a, 'b> Actors<'a, 'b> {
    pub(crate) fn start(
        testbed: &'a mut Testbed<'b>,
        timing: &'a mut Timing,
        operations: &'a OperationPair<'a>,
        plan: &'a Plan,
        conditions: &'a Conditions,
        identities: &'a BTreeMap<Role, Identity>,
    ) -> Fallible<Self> {
        if operations.has_workers {
            Slot::WORKERS.into_iter().for_each(|slot| testbed.gate().schedule(slot));
        }
        let watch = if conditions.is_watched { waits::LATE_WORK } else { Duration::ZERO };
        let mut actors = Self {
            timing,
            operations,
            plan,
            conditions,
            identities,
            traffic: testbed.gate().subscribe(),
            deadline: Instant::now() + testbed.commands.project.patience + watch,
            testbed,
            ready: None,
            in_flight: Vec::new(),
            repeats: Default::default(),
            progress: 0,
            idle_at: EnumMap::from_fn(|_| Some(0)),
            drained_at: EnumMap::default(),
            has_late_job: false,
            has_late_command: false,
            watched_since: None,
            denied_until: None,
            states: Default::default(),
            exited: Vec::new(),
            events: Vec::new(),
            performed: Vec::new(),
            lock_states: Vec::new(),
            longest_sleep: Duration::ZERO,
            poll_wait: Duration::ZERO,
        };
        // Otherwise the second program would boot while the first holds a lease.
        let boots = !plan.pauses.is_empty() && actors.testbed.commands.project.serve.is_none();
        if boots || conditions.pace == Pace::BackToBack && !operations.follows_job {
            let mut states = plan.slots().filter(|slot| slot.is_operation());
            states.try_for_each(|slot| actors.launch(slot, None))?;
        }
        Ok(actors)
    }

    /// `action` replaces that of the slot's operation.
    fn launch(&mut self, slot: Slot, action: Option<&Action>) -> Fallible<()> {
        let action = action.unwrap_or(&self.operations.get(slot.role()).action);
        self.testbed.gate().schedule(slot);
        let Testbed { commands, addresses, .. } = &*self.testbed;
        let identity = &self.identities[&slot.role()];
        let execution = Execution::start(commands, action, identity, slot, addresses[&slot].app)?;
        if let Some(process) = execution.process().filter(|_| commands.project.serve.is_none()) {
            commands.gate.record_start(slot, process.ids().first().copied());
        }
        self.states[slot].execution = Some(execution);
        Ok(())
    }

    /// Whether an operation may take steps: after those before it, or once one of them has paused.
    async fn may_start(&mut self, slot: Slot) -> Fallible<bool> {
        let earlier = self.plan.slots().take_while(|other| *other != slot);
        let earlier: Vec<Slot> = earlier.filter(|other| other.is_operation()).collect();
        let has_paused = self.events.iter().any(|it| matches!(it, Event::Paused(_)));
        if !has_paused && earlier.iter().any(|it| self.states[*it].ended.is_none()) {
            return Ok(false);
        }
        let operation = &self.states[slot];
        if operation.execution.is_none() && operation.ended.is_none() {
            if self.conditions.pace == Pace::Spaced && !earlier.is_empty() {
                time::sleep(waits::NEXT_SECOND).await;
            }
            if slot == Slot::B
                && self.conditions.fault.is_some_and(|it| it.kind != FaultKind::Rejection)
            {
                self.expire_leases().await?;
            }
            let action = self.action_for_new_rows(slot).await?;
            self.launch(slot, action.as_ref())?;
        }
        Ok(true)
    }

    /// B's request with the ids of the rows that A has created, if it needs those.
    async fn action_for_new_rows(&mut self, slot: Slot) -> Fallible<Option<Action>> {
        let is_due =
            self.operations.follows_job && slot == Slot::B && self.states[Slot::A].ended.is_some();
        let [creator, request] = Role::OPERATIONS.map(|role| self.operations.get(role).recorded());
        let Some((creator, request)) = creator.zip(request).filter(|_| is_due) else {
            return Ok(None);
        };
        let changes = self.testbed.changes().await?;
        Ok(Some(Action::Recorded(Box::new(request.with_new_ids(creator, &changes)))))
    }

    /// Waits for the leases in rows to expire, and deletes those in Redis.
    async fn expire_leases(&mut self) -> Fallible<()> {
        let changes = self.testbed.changes().await?;
        let now = Clock { start: clock::unix_now(), length: 0.0 };
        let values =
            changes.iter().filter(|it| it.count > 0).flat_map(|it| it.row.iter().flatten());
        let waits =
            values.filter_map(|it| Duration::try_from_secs_f64(clock::offset(it, now)?).ok());
        if let Some(wait) = waits.filter(|it| *it <= waits::LEASE).max() {
            self.deadline += wait + waits::NEXT_SECOND;
            time::sleep(wait + waits::NEXT_SECOND).await;
        }
        let keys: BTreeSet<KeyId> = self
            .traffic
            .borrow()
            .steps
            .iter()
            .filter(|it| it.slot == Slot::A)
            .flat_map(Step::written_keys)
            .collect();
        let Some(redis) = &mut self.testbed.redis else { return Ok(()) };
        for key in keys {
            let is_lease =
                |ttl| ttl <= waits::LEASE || !self.conditions.lasting_keys.contains(&key);
            if redis.ttl(&key).await?.is_some_and(is_lease) {
                redis.delete(&key).await?;
            }
        }
        Ok(())
    }

    fn command(&self, slot: Slot) -> Option<&Process> {
        self.states[slot].execution.as_ref()?.process()
    }

    /// Waits until something changes, or for `timeout`. Fails if the run cannot go on.
    async fn await_change(&mut self, slot: Slot, timeout: Duration) -> Fallible<()> {
        time::timeout(timeout, self.traffic.changed()).await.ok();
        let violation = self.traffic.borrow().violation.clone();
        let mut processes = self.testbed.processes.iter();
        let exited = processes.find_map(|(slot, it)| Some((slot, it.as_ref()?.status()?)));
        let is_disturbed = !self.plan.pauses.is_empty()
            || self.conditions.fault.is_some()
            || !self.conditions.delays.is_empty();
        let (slot, reason) = match (violation, exited) {
            (Some(violation), _) => (slot, violation),
            // Its request fails too, which is judged. It starts again for the next run.
            (_, Some((slot, _))) if slot.is_operation() && is_disturbed => {
                self.exited.extend(self.testbed.processes[slot].take().map(|it| (slot, it)));
                return Ok(());
            }
            (_, Some((slot, status))) => {
                (slot, format!("the {} exited during a run ({status})", slot.process_name()))
            }
            _ if Instant::now() < self.deadline => return Ok(()),
            _ => (slot, self.describe_timeout()),
        };
        Err(self.testbed.explain(&reason, slot, self.command(slot)).await)
    }

    fn describe_timeout(&self) -> String {
        let traffic = self.traffic.borrow();
        let slots = self.plan.slots();
        let busy =
            slots.filter(|slot| self.is_running(*slot) || self.is_busy_worker(*slot)).map(|slot| {
                let name = self.operations.title(slot);
                match traffic.steps.iter().rfind(|it| it.slot == slot && it.stage > Stage::Held) {
                    Some(step) if step.stage == Stage::Sent => {
                        let waits = if step.statement.is_advisory_lock() {
                            WAITS_FOR_ADVISORY_LOCK
                        } else {
                            "waits"
                        };
                        format!("{name} {waits} in `{}`", step.statement.text)
                    }
                    Some(step) => format!("{name} last sent `{}`", step.statement.text),
                    None => format!("{name} has sent no statement"),
                }
            });
        format!(
            "a run did not end in {}: {}. {RAISE_PATIENCE}",
            seconds(waits::missed(self.testbed.commands.project.patience)),
            busy.collect::<Vec<_>>().join(", and ")
        )
    }

    fn is_running(&self, slot: Slot) -> bool {
        let operation = &self.states[slot];
        operation.execution.is_some() && operation.ended.is_none()
    }

    fn has_exited(&self, slot: Slot) -> bool {
        self.states[slot].execution.as_ref().and_then(Execution::has_succeeded).is_some()
    }

    fn is_busy_worker(&self, slot: Slot) -> bool {
        slot.is_worker() && self.idle_at[slot] != Some(self.progress)
    }

    fn is_asleep(&self, slot: Slot) -> bool {
        self.command(slot).into_iter().chain(&self.testbed.processes[slot]).all(Process::is_asleep)
    }

    /// Waits until each statement in flight has its answer, or its server reports a lock wait. The
    /// newest is first, because it may release what the others wait for.
    async fn settle(&mut self) -> Fallible<()> {
        for index in self.in_flight.clone().into_iter().rev() {
            let mut delay = waits::FIRST_TICK;
            loop {
                let (slot, stage, session, is_poll) = {
                    let step = &self.traffic.borrow_and_update().steps[index];
                    (
                        step.slot,
                        step.stage,
                        step.session,
                        step.is_poll && step.statement.is_blocking(),
                    )
                };
                if stage > Stage::Sent {
                    self.in_flight.retain(|it| *it != index);
                    self.events.push(Event::Answered(index));
                    self.testbed.follow_new_tables(index).await?;
                    break;
                }
                // A worker that waits for a job holds nothing that another actor could need.
                if is_poll {
                    break;
                }
                self.await_change(slot, delay).await?;
                delay = waits::TICK.min(2 * delay);
                let is_sent = self.traffic.borrow().steps[index].stage == Stage::Sent;
                if is_sent && self.testbed.is_waiting(session).await? {
                    self.record_once(Event::Waited(index));
                    break;
                }
            }
        }
        Ok(())
    }

    fn record_once(&mut self, event: Event) {
        if !self.events.contains(&event) {
            self.events.push(event);
        }
    }

    /// Lets an actor see the replies that `settle` has recorded, and returns their steps.
    fn deliver(&self, slot: Slot) -> Vec<StepIndex> {
        self.testbed.gate().deliver(slot, &self.in_flight)
    }

    fn find_step(&self, slot: Slot, is_wanted: impl Fn(&Step) -> bool) -> Option<StepIndex> {
        self.traffic
            .borrow()
            .steps
            .iter()
            .position(|it| it.slot == slot && is_wanted(it))
            .map(StepIndex)
    }

    /// The state of an actor whose next step is held.
    fn offer(&mut self, slot: Slot, index: StepIndex, can_wait: bool) -> State<Label> {
        let label = self.traffic.borrow().steps[index].statement.label();
        let count =
            |counts: &BTreeMap<Label, usize>| counts.get(&label).copied().unwrap_or_default();
        let can_wait = can_wait && !self.is_denied(slot);
        if can_wait && count(&self.repeats[slot]) >= count(&self.timing.occurrences) + POLLS {
            self.record_once(Event::Polled(slot));
            return State::Waiting;
        }
        self.ready = Some((slot, index));
        State::Ready(label)
    }

    async fn delay(&mut self, index: StepIndex) {
        if self.conditions.delays.is_empty() {
            return;
        }
        let delay = {
            let steps = &self.traffic.borrow().steps;
            let id = |step: &Step| (step.role(), step.statement.label());
            let (actor, label) = id(&steps[index]);
            let earlier = self
                .performed
                .iter()
                .filter(|performed| id(&steps[performed.index]) == (actor, label));
            self.conditions.delays.get(&Pause { actor, label, occurrence: earlier.count() })
        };
        if let Some(delay) = delay {
            self.deadline += *delay;
            time::sleep(*delay).await;
        }
    }

    async fn sample(&mut self, slot: Slot, index: StepIndex) {
        let Some(shared) = &self.conditions.sampler else { return };
        let port = self.traffic.borrow().steps[index].client_port;
        let Some((hooks, port)) = self.testbed.commands.hooks.zip(port) else { return };
        let programs =
            Vec::from_iter(self.command(slot).into_iter().chain(&self.testbed.processes[slot]));
        let mut sampler = shared.take();
        let spent = sampler.sample(hooks, &programs, port, index).await;
        shared.replace(sampler);
        self.deadline += spent;
    }

    fn send(&mut self, index: StepIndex) {
        self.testbed.gate().send(index);
        self.in_flight.push(index);
    }

    /// Ends an operation whose command has exited, unless its application may still send a
    /// statement. It has sent none for `quiet`.
    fn try_end(&mut self, slot: Slot, quiet: Duration) -> bool {
        let linger = self.timing.linger;
        if !self.has_exited(slot)
            || quiet < linger
            || quiet < waits::BUSY_AFTER_RESPONSE && !self.is_asleep(slot)
        {
            return false;
        }
        let has_ended =
            self.testbed.gate().try_unschedule(slot, quiet < linger + waits::OPEN_TRANSACTION);
        if has_ended {
            self.states[slot].ended = Some(Instant::now());
            self.events.push(Event::Ended(slot));
        }
        has_ended
    }

    async fn operation_state(&mut self, slot: Slot) -> Fallible<State<Label>> {
        if !self.may_start(slot).await? {
            return Ok(State::Waiting);
        }
        // An operation may count as waiting only if another actor can run in the meantime.
        let can_wait = self.is_running(slot.role().other().slot()) && !self.plan.pauses.is_empty()
            || self.operations.has_workers;
        let mut quiet_since = Instant::now();
        let mut sleep = Duration::ZERO;
        while self.is_running(slot) {
            self.settle().await?;
            if !self.deliver(slot).is_empty() {
                self.states[slot].is_stalled = false;
                quiet_since = Instant::now();
                sleep = Duration::ZERO;
            }
            self.traffic.mark_unchanged();
            if let Some(index) = self.find_step(slot, |it| it.stage == Stage::Held) {
                return Ok(self.offer(slot, index, can_wait));
            }
            let is_blocked = self.find_step(slot, |it| it.stage == Stage::Sent).is_some();
            if self.try_end(slot, quiet_since.elapsed()) {
                self.require_traffic(slot).await?;
                break;
            }
            // Any other wait in the database is for the holder's row, and no longer for its lock.
            let acquire = self.conditions.locks.sql_denial.map(|denial| denial.acquire);
            let is_in_database = |Step { stage, statement, .. }: &Step| {
                *stage == Stage::Sent
                    && statement.kind != Kind::Redis
                    && Some(statement.label()) != acquire
            };
            let can_wait = can_wait
                && (!self.is_denied(slot) || self.find_step(slot, is_in_database).is_some());
            if can_wait && sleep > self.timing.stall() + self.timing.linger {
                self.states[slot].is_stalled = true;
                self.record_once(Event::Stalled(slot));
            }
            if can_wait && (is_blocked || self.states[slot].is_stalled) {
                return Ok(State::Waiting);
            }
            if self.find_step(slot, |it| it.stage == Stage::Answered).is_some() {
                continue;
            }
            // Time spent waiting for a core is no sleep, so a loaded machine causes no stall.
            let since = Instant::now();
            // An application mostly falls asleep right after its response.
            let tick = if self.has_exited(slot) { quiet_since.elapsed() } else { waits::TICK };
            self.await_change(slot, tick.clamp(waits::FIRST_TICK, waits::TICK)).await?;
            if quiet_since.elapsed() >= waits::TICK && self.is_asleep(slot) {
                sleep += since.elapsed().min(2 * waits::TICK);
                self.longest_sleep = self.longest_sleep.max(sleep);
            }
        }
        Ok(State::Ended)
    }

    /// Stops at the very first operation if it may be using the user's real database.
    async fn require_traffic(&mut self, slot: Slot) -> Fallible<()> {
        let has_sql = self.operations.project.db.is_sql();
        let is_evidence = |it: &Step| match it.statement.kind {
            _ if self.operations.has_workers => true,
            Kind::Redis => !has_sql,
            kind => kind < Kind::Redis,
        };
        if !self.timing.occurrences.is_empty()
            || self.traffic.borrow().steps.iter().any(|it| !it.is_poll && is_evidence(it))
        {
            return Ok(());
        }
        let has_succeeded = self.states[slot].execution.as_ref().and_then(Execution::has_succeeded);
        let outcome = if has_succeeded == Some(true) { "" } else { "failed, and " };
        let response = self.traffic.borrow().exchanges.last().map(Exchange::describe);
        let (what, variable) = if has_sql {
            ("SQL statement", "DATABASE_URL")
        } else {
            ("Redis command", "REDIS_URL")
        };
        let has_used_redis =
            self.traffic.borrow().steps.iter().any(|it| it.statement.kind == Kind::Redis);
        let hint = if has_used_redis { ". If its data is in Redis, pass --db redis" } else { "" };
        let reason = match response {
            Some(response) => format!(
                "the application sent no {what} to the test database: {response}. Check the \
 request's login, its CSRF token and its fields. If the application used another \
 database, it may have changed that one: make it use {variable}. If it only enqueues \
 a job, pass --worker{hint}"
            ),
            None => format!(
                "the command {outcome}sent no {what} to the test database. If it used \
 another database, it may have changed that one. Make it use {variable}, or with \
 --serve, send its request to $APP_URL, in single quotes. If it only enqueues a job, \
 pass --worker{hint}"
            ),
        };
        Err(self.testbed.explain(&reason, slot, self.command(slot)).await)
    }

    /// Kills an operation and its application, whose held statements are never sent.
    async fn crash(&mut self, slot: Slot) -> Fallible<()> {
        self.states[slot] =
            OperationState { ended: Some(Instant::now()), ..OperationState::default() };
        if let Some(process) = self.testbed.processes[slot].take() {
            process.end().await;
        }
        self.testbed.gate().discard(slot);
        self.events.push(Event::Crashed(slot));
        self.testbed.stop(&[slot]).await
    }
}

impl System for Actors<'_, '_> {
    type Label = Label;
    type Role = Role;
    type Action = FaultKind;
    type Error = Inconclusive;

    fn role(&self, actor: Actor) -> Role {
        self.plan.order[actor]
    }

    async fn state(&mut self, actor: Actor) -> Fallible<State<Label>> {
        let slot = self.plan.slot(Position(actor));
        self.ready = None;
        self.end_polls_of_paused_worker().await?;
        self.expire_locks().await?;
        if slot.is_operation() {
            self.operation_state(slot).await
        } else {
            self.worker_state(slot).await
        }
    }

    fn on_yield(&mut self) {
        self.events.extend(self.ready.map(|(_, index)| Event::Paused(index)));
    }

    async fn perform(&mut self, actor: Actor) -> Fallible<()> {
        let Some((slot, index)) = self.ready.take() else { return Ok(()) };
        let is_stuck = |other: Slot| {
            other.is_operation()
                && (self.states[other].ended.is_some()
                    || self.find_step(other, |it| it.stage == Stage::Sent).is_some())
        };
        // A client can send B only once it has A's response.
        let awaits_response = self.operations.follows_job && self.states[Slot::A].ended.is_none();
        let is_uncontended =
            awaits_response || self.plan.slots().filter(|other| *other != slot).all(is_stuck);
        self.delay(index).await;
        self.sample(slot, index).await;
        self.performed.push(Performed { index, position: Position(actor), is_uncontended });
        *self.repeats[slot]
            .entry(self.traffic.borrow().steps[index].statement.label())
            .or_default() += 1;
        self.states[slot].is_stalled = false;
        self.deny_lock(slot, index).await?;
        let keys = self.read_lock_keys().await?;
        self.send(index);
        self.progress += usize::from(self.may_wake_worker(index));
        self.settle().await?;
        self.record_lock_keys(index, keys).await
    }

    async fn inject(&mut self, _: Actor, fault: &FaultKind) -> Fallible<()> {
        let Some((slot, index)) = self.ready.take() else { return Ok(()) };
        let tampering = match fault {
            FaultKind::Crash => return self.crash(slot).await,
            FaultKind::LostReply => Tampering::LoseReply,
            FaultKind::WriteError => {
                let jobs =
                    if self.operations.has_workers { 2 * waits::LATE_WORK } else { Duration::ZERO };
                self.deadline =
                    Instant::now() + waits::AFTER_REJECTION + self.timing.stall() + jobs;
                Tampering::Reject
            }
            FaultKind::Rejection => {
                self.deadline = Instant::now() + waits::AFTER_REJECTION;
                Tampering::Reject
            }
        };
        self.testbed.gate().tamper(index, tampering);
        Ok(())
    }

    async fn wake(&mut self, actors: &[Actor]) -> Fallible<Option<Actor>> {
        // If several poll, they take turns.
        let last = self.performed.last().map(|it| it.position);
        let mut actors = actors.to_vec();
        actors.sort_by_key(|actor| Some(Position(*actor)) == last);
        let slots: Vec<Slot> =
            actors.iter().map(|actor| self.plan.slot(Position(*actor))).collect();
        loop {
            if slots.iter().all(|slot| slot.is_worker() && !self.is_busy_worker(*slot)) {
                let since = *self.watched_since.get_or_insert_with(Instant::now);
                let is_watched =
                    self.conditions.is_watched && (self.progress > 0 || self.conditions.is_warm_up);
                if !is_watched || since.elapsed() >= waits::LATE_WORK {
                    self.learn_pace();
                    return Ok(None);
                }
            }
            for (&actor, &slot) in actors.iter().zip(&slots) {
                self.repeats[slot].clear();
                // An idle worker's polls are held, so it gets another turn.
                self.idle_at[slot] = None;
                if !matches!(self.state(actor).await?, State::Waiting) {
                    return Ok(Some(actor));
                }
            }
            self.await_change(slots[0], waits::TICK).await?;
        }
    }
}
