//! The two buyers of one run, as actors of the scheduler.

use std::{collections::BTreeMap, convert::Infallible};

use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};

use crate::{
    app::{
        gate::{Stage, Traffic},
        plan::{Buyer, Plan},
        testbed::Testbed,
    },
    engine::{
        flags::seconds,
        inconclusive::{Inconclusive, Measured},
        process_group::Process,
        scheduler::{Actor, State, System},
    },
};

/// A buyer that sends a statement this much more often than in any serial run polls for a lock.
const POLLS: usize = 3;
const TICK: Duration = Duration::from_millis(25);
/// How long an application may keep a transaction open after its response.
const OPEN_TRANSACTION_MAX: Duration = Duration::from_secs(1);
/// How long an application that is busy after its response may take to send a statement.
const BUSY_MAX: Duration = Duration::from_millis(200);

/// How the operation behaves without concurrency.
#[derive(Debug, Default)]
pub(crate) struct Timing {
    /// The most times that one operation sends each statement, by label.
    pub occurrences: BTreeMap<u32, usize>,
    /// The longest that an operation sleeps between two statements.
    pub longest_sleep: Duration,
    /// How long the application goes on after its response.
    pub linger: Duration,
}

impl Timing {
    /// A buyer that sleeps this long waits for something that no server reports, such as a message
    /// or a file lock. A wrong guess changes the order of a run, but not how it is judged.
    fn stall(&self) -> Duration {
        Duration::from_millis(1_200) + 2 * self.longest_sleep
    }
}

/// What happened in a run. A number is the index of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Event {
    Answered(usize),
    /// The server reported that the step waits for a lock.
    Waited(usize),
    Paused(usize),
    Polled(Buyer),
    Stalled(Buyer),
    Ended(Buyer),
}

#[derive(Default)]
pub(crate) struct Operation {
    pub process: Option<Process>,
    pub ended: Option<Instant>,
    /// How often it has sent each statement since both buyers last waited.
    repeats: BTreeMap<u32, usize>,
    is_stalled: bool,
}

pub(crate) struct Buyers<'a, 'b> {
    testbed: &'a mut Testbed<'b>,
    timing: &'a Timing,
    order: &'a [Buyer],
    traffic: watch::Receiver<Traffic>,
    deadline: Instant,
    /// The step that [`System::state`] has just returned, and its actor.
    ready: Option<(Actor, usize)>,
    /// The steps that were sent, and have no answer yet.
    in_flight: Vec<usize>,
    pub operations: [Operation; 2],
    pub events: Vec<Event>,
    /// The index of each step that was performed, in order.
    pub performed: Vec<usize>,
    pub longest_sleep: Duration,
}

impl<'a, 'b> Buyers<'a, 'b> {
    pub(crate) fn start(
        testbed: &'a mut Testbed<'b>,
        timing: &'a Timing,
        plan: &'a Plan,
    ) -> Measured<Self> {
        let mut buyers = Self {
            timing,
            order: &plan.order,
            traffic: testbed.gate().subscribe(),
            deadline: Instant::now() + testbed.commands.args.patience,
            testbed,
            ready: None,
            in_flight: Vec::new(),
            operations: Default::default(),
            events: Vec::new(),
            performed: Vec::new(),
            longest_sleep: Duration::ZERO,
        };
        // Otherwise the second program would boot while the first holds a lease.
        if !plan.pauses.is_empty() && buyers.testbed.commands.args.serve.is_none() {
            plan.order.iter().try_for_each(|buyer| buyers.launch(*buyer))?;
        }
        Ok(buyers)
    }

    fn launch(&mut self, buyer: Buyer) -> Measured<()> {
        let index = buyer as usize;
        if self.operations[index].process.is_none() {
            self.testbed.gate().send_modify(|it| it.is_scheduled[index] = true);
            let process =
                self.testbed.commands.start_operation(self.testbed.addresses[index], buyer)?;
            self.operations[index].process = Some(process);
        }
        Ok(())
    }

    /// Waits until something changes, or for `timeout`. Fails if the run cannot go on.
    async fn await_change(&mut self, buyer: Buyer, timeout: Duration) -> Measured<()> {
        time::timeout(timeout, self.traffic.changed()).await.ok();
        let violation = self.traffic.borrow().violation.clone();
        let exited = Buyer::BOTH
            .into_iter()
            .find_map(|buyer| Some((buyer, self.testbed.apps[buyer as usize].as_ref()?.status()?)));
        let (buyer, reason) = match (violation, exited) {
            (Some(violation), _) => (buyer, violation),
            (_, Some((buyer, status))) => {
                (buyer, format!("the application exited during a run ({status})"))
            }
            _ if Instant::now() < self.deadline => return Ok(()),
            _ => (buyer, self.describe_timeout()),
        };
        let command = self.operations[buyer as usize].process.as_ref();
        Err(self.testbed.explain(&reason, buyer, command).await)
    }

    fn describe_timeout(&self) -> String {
        let traffic = self.traffic.borrow();
        let running = self.order.iter().filter(|buyer| self.is_running(**buyer)).map(|buyer| {
            match traffic.steps.iter().rfind(|it| it.buyer == *buyer && it.stage > Stage::Held) {
                Some(step) if step.stage == Stage::Sent => {
                    format!("{buyer} waits in `{}`", step.statement.text)
                }
                Some(step) => format!("{buyer} last sent `{}`", step.statement.text),
                None => format!("{buyer} has sent no statement"),
            }
        });
        format!(
            "a run did not end in {}: {}. If it is only slow, raise --patience",
            seconds(self.testbed.commands.args.patience),
            running.collect::<Vec<_>>().join(", and ")
        )
    }

    fn is_running(&self, buyer: Buyer) -> bool {
        let operation = &self.operations[buyer as usize];
        operation.process.is_some() && operation.ended.is_none()
    }

    fn is_asleep(&self, buyer: Buyer) -> bool {
        let index = buyer as usize;
        self.operations[index]
            .process
            .iter()
            .chain(&self.testbed.apps[index])
            .all(Process::is_asleep)
    }

    /// Waits until each statement in flight has its answer, or its server reports a lock wait. The
    /// newest is first, because it may release what the others wait for.
    async fn settle(&mut self) -> Measured<()> {
        for index in self.in_flight.clone().into_iter().rev() {
            let mut delay = Duration::from_millis(2);
            loop {
                let (buyer, stage, session) = {
                    let step = &self.traffic.borrow_and_update().steps[index];
                    (step.buyer, step.stage, step.session)
                };
                if stage > Stage::Sent {
                    self.in_flight.retain(|it| *it != index);
                    self.events.push(Event::Answered(index));
                    break;
                }
                self.await_change(buyer, delay).await?;
                delay = TICK.min(2 * delay);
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

    /// Lets a buyer see the replies that `settle` has recorded. Returns whether there were any.
    fn deliver(&mut self, buyer: Buyer) -> bool {
        self.testbed.gate().send_if_modified(|traffic| {
            let mut is_modified = false;
            for (index, step) in traffic.steps.iter_mut().enumerate() {
                if step.buyer == buyer
                    && step.stage == Stage::Answered
                    && !self.in_flight.contains(&index)
                {
                    step.stage = Stage::Delivered;
                    is_modified = true;
                }
            }
            is_modified
        })
    }

    /// The index and the label of a buyer's first step in this stage.
    fn first_step(&self, buyer: Buyer, stage: Stage) -> Option<(usize, u32)> {
        let traffic = self.traffic.borrow();
        let index = traffic.steps.iter().position(|it| it.buyer == buyer && it.stage == stage)?;
        Some((index, traffic.steps[index].statement.label()))
    }

    fn is_polling(&self, buyer: Buyer, label: u32) -> bool {
        let count = |counts: &BTreeMap<u32, usize>| counts.get(&label).copied().unwrap_or_default();
        count(&self.operations[buyer as usize].repeats) >= count(&self.timing.occurrences) + POLLS
    }

    /// Ends an operation whose command has exited, unless its application may still send a
    /// statement. It has sent none for `quiet`.
    fn try_end(&mut self, buyer: Buyer, quiet: Duration) -> bool {
        let index = buyer as usize;
        let has_exited =
            self.operations[index].process.as_ref().is_some_and(|it| it.status().is_some());
        if !has_exited || quiet < self.timing.linger || quiet < BUSY_MAX && !self.is_asleep(buyer) {
            return false;
        }
        let has_ended = self.testbed.gate().send_if_modified(|it| {
            let is_open =
                it.transactions[index] > 0 && quiet < self.timing.linger + OPEN_TRANSACTION_MAX;
            let has_step =
                it.steps.iter().any(|step| step.buyer == buyer && step.stage < Stage::Delivered);
            it.is_scheduled[index] = is_open || has_step;
            !it.is_scheduled[index]
        });
        if has_ended {
            self.operations[index].ended = Some(Instant::now());
            self.events.push(Event::Ended(buyer));
        }
        has_ended
    }
}

impl System for Buyers<'_, '_> {
    type Label = u32;
    type Action = Infallible;
    type Error = Inconclusive;

    async fn state(&mut self, actor: Actor) -> Measured<State<u32>> {
        let buyer = self.order[actor];
        if let Some((_, step)) = self.ready.take().filter(|(ready, _)| *ready != actor) {
            self.events.push(Event::Paused(step));
        }
        self.launch(buyer)?;
        // Only then is there a buyer to switch to.
        let can_wait = self.is_running(buyer.other());
        let mut quiet_since = Instant::now();
        let mut sleep = Duration::ZERO;
        while self.is_running(buyer) {
            self.settle().await?;
            if self.deliver(buyer) {
                self.operations[buyer as usize].is_stalled = false;
                quiet_since = Instant::now();
                sleep = Duration::ZERO;
            }
            self.traffic.mark_unchanged();
            if let Some((step, label)) = self.first_step(buyer, Stage::Held) {
                if can_wait && self.is_polling(buyer, label) {
                    self.record_once(Event::Polled(buyer));
                    return Ok(State::Waiting);
                }
                self.ready = Some((actor, step));
                return Ok(State::Ready(label));
            }
            let is_blocked = self.first_step(buyer, Stage::Sent).is_some();
            if self.try_end(buyer, quiet_since.elapsed()) {
                break;
            }
            if can_wait && sleep > self.timing.stall() {
                self.operations[buyer as usize].is_stalled = true;
                self.record_once(Event::Stalled(buyer));
            }
            if can_wait && (is_blocked || self.operations[buyer as usize].is_stalled) {
                return Ok(State::Waiting);
            }
            if self.first_step(buyer, Stage::Answered).is_some() {
                continue;
            }
            // Time spent waiting for a core is no sleep, so a loaded machine causes no stall.
            let since = Instant::now();
            self.await_change(buyer, TICK).await?;
            if quiet_since.elapsed() >= TICK && self.is_asleep(buyer) {
                sleep += since.elapsed().min(2 * TICK);
                self.longest_sleep = self.longest_sleep.max(sleep);
            }
        }
        Ok(State::Ended)
    }

    async fn perform(&mut self, actor: Actor) -> Measured<()> {
        let buyer = self.order[actor];
        let Some((_, index)) = self.ready.take() else { return Ok(()) };
        let mut label = 0;
        self.testbed.gate().send_modify(|it| {
            let step = &mut it.steps[index];
            step.stage = step.stage.max(Stage::Sent);
            label = step.statement.label();
        });
        self.in_flight.push(index);
        self.performed.push(index);
        let operation = &mut self.operations[buyer as usize];
        operation.is_stalled = false;
        *operation.repeats.entry(label).or_default() += 1;
        self.settle().await
    }

    async fn inject(&mut self, _: Actor, action: &Infallible) -> Measured<()> {
        match *action {}
    }

    async fn wake(&mut self, actors: &[Actor]) -> Measured<Option<Actor>> {
        // If both poll, they take turns.
        let last = self.performed.last().map(|index| self.traffic.borrow().steps[*index].buyer);
        let mut actors = actors.to_vec();
        actors.sort_by_key(|actor| Some(self.order[*actor]) == last);
        loop {
            for &actor in &actors {
                self.operations[self.order[actor] as usize].repeats.clear();
                if !matches!(self.state(actor).await?, State::Waiting) {
                    return Ok(Some(actor));
                }
            }
            self.await_change(self.order[actors[0]], TICK).await?;
        }
    }
}
