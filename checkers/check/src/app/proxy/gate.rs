//! Where the proxies hold statements and their replies, until the scheduler lets them through.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
    sync::Arc,
};

use enum_map::EnumMap;
use parking_lot::Mutex;
use tokio::{
    sync::watch,
    time::{Duration, Instant},
};

use crate::app::{
    model::{
        exchange::{Call, Exchange},
        ids::Slot,
        key_forms::KeyForms,
        statement::{
            catalog::Catalog,
            parsed::{Label, Statement},
            reply::Reply,
            sql_facts::Kind,
        },
        step::{SessionId, Stage, Step, StepIndex, Tampering},
    },
    project::secrets::Secrets,
    proxy::{
        cookie_jar::CookieJar, database_guard::DatabaseGuard, direct_access::DirectAccess,
        idle_log::IdleLog, statement_cache::StatementCache,
    },
};

/// The most statements of one run.
const STEPS_MAX: usize = 10_000;

/// A change that the proxies make to every run, to try a fix.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Rewrite {
    /// Adds `FOR UPDATE` to the statement with this label.
    ForUpdate(Label),
    Serializable,
}

/// The connections of one slot.
#[derive(Debug, Default)]
pub(crate) struct Client {
    /// Whether its statements are held.
    pub is_scheduled: bool,
    /// The id of its process.
    pub process: Option<i32>,
    /// How many transactions with steps it has open.
    pub transactions: usize,
    pub connections: usize,
    /// How many connections its present process has opened in all.
    pub accepted: usize,
    /// How many blocking Redis commands, such as `BRPOP`, await their reply.
    pub blocked: usize,
    /// Whether its worker has taken a job, and may still be running it. It fetches no other meanwhile.
    pub has_job: bool,
    /// The hash of the script that took that job, until the job sends its first step.
    unstarted_job: Option<String>,
    /// The queues on which its worker has a blocking fetch at Redis, each with its connection.
    pub awaited_queues: BTreeMap<Queues, Option<SessionId>>,
    /// How many of its connections are logging in to the database.
    pub pending_logins: usize,
    /// Whether its operation's `prepare` runs, whose statements are neither held nor idle.
    pub is_preparing: bool,
    /// Whether its application also consumes the workers' queue.
    pub has_consumer: bool,
    pub(super) cookies: CookieJar,
}

/// The arguments of a blocking fetch. Workers may shuffle them.
pub(crate) type Queues = BTreeSet<String>;

/// What a worker sends without a job.
#[derive(Debug, Clone, Default)]
pub(crate) struct Polls {
    pub labels: BTreeSet<Label>,
    /// Those that look for a job, and found none.
    pub fetches: BTreeSet<Label>,
    /// Those that may take a job: the fetches, and the rarer statements that found nothing.
    pub claims: BTreeSet<Label>,
    /// The label of each of its Redis scripts, by hash. A client first sends the script, and later
    /// only the hash, which has another label.
    pub scripts: BTreeMap<String, Label>,
    /// The labels that it repeats.
    pub periodic: BTreeSet<Label>,
    /// The longest time between two repeats.
    pub period: Duration,
}

impl Polls {
    /// The label under which a statement is known here.
    pub(crate) fn label_of(&self, statement: &Statement) -> Label {
        let script = statement.script_hash.as_ref().and_then(|hash| self.scripts.get(hash));
        script
            .copied()
            .filter(|_| !self.labels.contains(&statement.label()))
            .unwrap_or(statement.label())
    }
}

/// What the proxies and the scheduler share.
#[derive(Default)]
pub(crate) struct Traffic {
    /// `None` until the schema is known.
    pub catalog: Option<Arc<Catalog>>,
    pub(super) statements: Mutex<StatementCache>,
    /// The database server, which moves when it is restored from a copy.
    pub database: Option<SocketAddr>,
    /// Present if that server is the user's.
    pub(super) guard: Option<Arc<DatabaseGuard>>,
    /// Counts the runs. A step of an earlier run is no longer held.
    run: usize,
    /// Counts the restores of the seed.
    restores: usize,
    is_restoring: bool,
    /// Whether steps are only recorded, and pass at once.
    pub(super) is_recording: bool,
    pub direct: DirectAccess,
    /// Counts how often the applications were stopped.
    pub generation: usize,
    pub clients: EnumMap<Slot, Client>,
    pub steps: Vec<Step>,
    pub exchanges: Vec<Exchange>,
    pub calls: Vec<Call>,
    pub rewrite: Option<Rewrite>,
    key_forms: KeyForms,
    /// What the applications sent outside of an operation, and their background statements.
    pub application_idle: IdleLog,
    pub worker_idle: IdleLog,
    /// The labels that the idle applications repeat. They are never held.
    pub background: BTreeSet<Label>,
    pub polls: Polls,
    /// Whether a worker has fetched a job in this run.
    pub has_fetched_job: bool,
    /// What Redis answers to each of the workers' scripts if there is no job, by hash.
    empty_replies: BTreeMap<String, Vec<u8>>,
    /// Counts the transactions.
    transactions: usize,
    /// How many clients have logged in to the database.
    pub logins: usize,
    /// The database may still hold the locks of these sessions.
    closed: Vec<u32>,
    /// Whether a client has disconnected when it was offered no TLS.
    pub has_refused_plaintext: bool,
    /// Whether Redis has answered a client with NOAUTH.
    pub lacks_redis_password: bool,
    /// What a client did that cannot be checked.
    pub violation: Option<String>,
    secrets: Secrets,
}

/// Anyone may read the traffic, but only these methods change it. A step is *held*, *sent*,
/// *answered* and *delivered*, in that order.
#[derive(Clone)]
pub(crate) struct Gate(watch::Sender<Traffic>);

/// Refers to a step or a request, and is void once its run has ended.
#[derive(Clone, Copy)]
pub(super) struct Ticket<Index> {
    run: usize,
    index: Index,
}

/// What becomes of a statement at the gate.
#[derive(Default)]
pub(super) enum Admission {
    Held(Ticket<StepIndex>),
    /// It passes, and is in the idle log.
    Idle,
    #[default]
    Free,
    /// An application of this generation looks for a job that is meant for the workers.
    Parked(usize),
}

impl Gate {
    pub(crate) fn new(secrets: Secrets) -> Self {
        Self(watch::Sender::new(Traffic { secrets, ..Traffic::default() }))
    }

    /// Where the proxies note the secrets of the requests that they see.
    pub(super) fn secrets(&self) -> Secrets {
        self.borrow().secrets.clone()
    }

    pub(crate) fn borrow(&self) -> watch::Ref<'_, Traffic> {
        self.0.borrow()
    }

    pub(crate) fn subscribe(&self) -> watch::Receiver<Traffic> {
        self.0.subscribe()
    }

    /// Wakes the subscribers for a change elsewhere, such as the exit of a process.
    pub(crate) fn notify(&self) {
        self.update(|_| {});
    }

    fn update<T: Default>(&self, update: impl FnOnce(&mut Traffic) -> T) -> T {
        let mut result = T::default();
        self.0.send_modify(|traffic| result = update(traffic));
        result
    }

    /// For a change that no subscriber waits for.
    fn update_silently(&self, update: impl FnOnce(&mut Traffic)) {
        self.0.send_if_modified(|traffic| {
            update(traffic);
            false
        });
    }
}

/// The stages of a step.
impl Gate {
    pub(super) fn hold(&self, step: Step) -> Admission {
        self.update(|traffic| traffic.admit(step))
    }

    /// Lets the proxy send a held step to its server.
    pub(crate) fn send(&self, index: StepIndex) {
        self.update(|traffic| {
            let step = &mut traffic.steps[index];
            step.stage = step.stage.max(Stage::Sent);
        });
    }

    /// Records the server's reply, which stays held.
    pub(super) fn answer(
        &self,
        ticket: Ticket<StepIndex>,
        reply: Reply,
        transaction: Option<usize>,
    ) {
        self.update(|traffic| {
            let step = (traffic.run == ticket.run).then(|| &mut traffic.steps[ticket.index]);
            if let Some(step) = step.filter(|step| step.stage < Stage::Answered) {
                step.reply = reply;
                step.transaction = transaction;
                step.stage = if traffic.is_recording { Stage::Delivered } else { Stage::Answered };
                let request = step.request.and_then(|index| traffic.exchanges.get(index));
                step.follows_response = request.is_some_and(|exchange| exchange.status.is_some());
            }
        });
    }

    /// Lets a slot's clients see their replies, except those of the `unseen` steps. Returns the steps.
    pub(crate) fn deliver(&self, slot: Slot, unseen: &[StepIndex]) -> Vec<StepIndex> {
        let mut delivered = Vec::new();
        self.0.send_if_modified(|traffic| {
            for (index, step) in (0..).map(StepIndex).zip(&mut traffic.steps) {
                if step.slot == slot && step.stage == Stage::Answered && !unseen.contains(&index) {
                    step.stage = Stage::Delivered;
                    step.latency = step.held_at.map_or(Duration::ZERO, |held_at| held_at.elapsed());
                    delivered.push(index);
                }
            }
            !delivered.is_empty()
        });
        delivered
    }

    /// Ends a fetch that has found no job, without waiting for its worker's turn. Its client would
    /// otherwise time out during a long pause.
    pub(super) fn dismiss(&self, ticket: Ticket<StepIndex>) {
        self.update(|traffic| {
            if traffic.run == ticket.run {
                let step = &mut traffic.steps[ticket.index];
                step.reply = Reply::Value("nil".to_owned());
                step.stage = Stage::Delivered;
            }
        });
    }

    pub(super) fn record_write(&self, ticket: Ticket<StepIndex>, has_written: bool) {
        self.update_silently(|traffic| {
            if traffic.run == ticket.run {
                traffic.steps[ticket.index].has_written = Some(has_written);
            }
        });
    }

    pub(crate) fn tamper(&self, index: StepIndex, tampering: Tampering) {
        self.update(|traffic| traffic.steps[index].tampering = Some(tampering));
    }

    /// Ends the steps of a slot whose process was killed. The held ones are never sent.
    pub(crate) fn discard(&self, slot: Slot) {
        self.update(|traffic| {
            traffic.clients[slot].is_scheduled = false;
            let own = traffic.steps.iter_mut().filter(|step| step.slot == slot);
            for step in own.filter(|step| step.stage < Stage::Delivered) {
                step.tampering = Some(Tampering::Discard);
                step.stage = Stage::Delivered;
            }
        });
    }

    /// Waits until a step has come this far, or its run has ended.
    pub(super) async fn reach(&self, ticket: Ticket<StepIndex>, stage: Stage) {
        let is_reached =
            |traffic: &Traffic| traffic.step(ticket).is_none_or(|step| step.stage >= stage);
        self.subscribe().wait_for(is_reached).await.ok();
    }
}

/// A worker runs one job at a time, whatever its threads. Two jobs in one process could not be paused
/// apart, and would race even in the serial runs.
impl Gate {
    /// Waits until no other thread of the worker has a job, or waits at Redis for these queues.
    /// Cancel-safe.
    pub(super) async fn begin_fetch(
        &self,
        slot: Slot,
        queues: &Queues,
        session: Option<SessionId>,
    ) {
        let is_free = |client: &Client| {
            !(client.has_job && client.is_scheduled || client.awaited_queues.contains_key(queues))
        };
        let try_begin = |traffic: &mut Traffic| {
            let client = &mut traffic.clients[slot];
            is_free(client) && client.awaited_queues.insert(queues.clone(), session).is_none()
        };
        while !self.0.send_if_modified(try_begin) {
            self.subscribe().wait_for(|traffic| is_free(&traffic.clients[slot])).await.ok();
        }
    }

    pub(super) fn end_fetch(&self, slot: Slot, queues: &Queues) {
        self.update(|traffic| traffic.clients[slot].awaited_queues.remove(queues));
    }

    /// `script` is the hash of the script that has taken the job, if one did.
    pub(super) fn begin_job(&self, slot: Slot, script: Option<String>) {
        self.update(|traffic| {
            traffic.clients[slot].has_job = true;
            traffic.clients[slot].unstarted_job = script;
        });
    }

    pub(super) fn record_fetched_job(&self, slot: Slot) {
        self.update_silently(|traffic| {
            traffic.has_fetched_job |= traffic.clients[slot].is_scheduled;
        });
    }

    pub(crate) fn end_job(&self, slot: Slot) {
        self.update(|traffic| {
            traffic.clients[slot].has_job = false;
            traffic.clients[slot].unstarted_job = None;
        });
    }

    pub(super) fn keep_empty_reply(&self, script: &str, reply: &[u8]) {
        self.update_silently(|traffic| {
            if traffic.polls.labels.is_empty() {
                traffic.empty_replies.insert(script.to_owned(), reply.to_owned());
            }
        });
    }

    /// The reply to give instead of holding a script. BullMQ starts no job until it has fetched as
    /// many as it can run, or is told that there are no more.
    pub(super) fn empty_reply(&self, slot: Slot, script: &str) -> Option<Vec<u8>> {
        let traffic = self.borrow();
        let client = &traffic.clients[slot];
        let is_prefetch = client.is_scheduled && client.unstarted_job.as_deref() == Some(script);
        traffic.empty_replies.get(script).filter(|_| is_prefetch).cloned()
    }
}

/// The course of a run.
impl Gate {
    /// The restore lasts until [`Self::begin_run`].
    pub(crate) fn begin_restore(&self) {
        self.update_silently(|traffic| {
            traffic.restores += 1;
            traffic.is_restoring = true;
        });
    }

    /// Identifies the time between two restores. `None` during one.
    pub(super) fn epoch(&self) -> Option<usize> {
        let traffic = self.borrow();
        (!traffic.is_restoring).then_some(traffic.restores)
    }

    /// Forgets what the last run sent.
    pub(crate) fn begin_run(&self) {
        self.update(|traffic| {
            traffic.is_restoring = false;
            traffic.has_fetched_job = false;
            traffic.exchanges.clear();
            traffic.calls.clear();
            traffic.clients.values_mut().for_each(|client| client.cookies = CookieJar::default());
        });
    }

    pub(crate) fn set_preparing(&self, slot: Slot, is_preparing: bool) {
        self.update(|traffic| traffic.clients[slot].is_preparing = is_preparing);
    }

    pub(crate) fn copy_cookies(&self, from: Slot, to: Slot) {
        self.update(|traffic| traffic.clients[to].cookies = traffic.clients[from].cookies.clone());
    }

    /// Holds the statements of a slot from now on.
    pub(crate) fn schedule(&self, slot: Slot) {
        self.end_job(slot);
        self.update(|traffic| traffic.clients[slot].is_scheduled = true);
    }

    /// Stops holding the statements of a slot, unless it has a step in progress, or a transaction that
    /// is awaited. Returns whether it did.
    pub(crate) fn try_unschedule(&self, slot: Slot, awaits_transactions: bool) -> bool {
        self.0.send_if_modified(|traffic| {
            // A blocking command that outlives the request belongs to a consumer in the background.
            let is_pending =
                |step: &Step| step.stage < Stage::Delivered && !step.statement.is_blocking();
            let has_step = traffic.steps.iter().any(|step| step.slot == slot && is_pending(step));
            let client = &mut traffic.clients[slot];
            client.is_scheduled = has_step || awaits_transactions && client.transactions > 0;
            !client.is_scheduled
        })
    }

    /// Releases whatever is held, and returns the steps and the requests of the run.
    pub(crate) fn end_run(&self) -> (Vec<Step>, Vec<Exchange>) {
        self.update(|traffic| {
            traffic.run += 1;
            traffic.is_recording = false;
            traffic.clients.values_mut().for_each(|client| client.is_scheduled = false);
            (mem::take(&mut traffic.steps), mem::take(&mut traffic.exchanges))
        })
    }

    /// Records the steps of a slot from now on, without holding them.
    pub(crate) fn begin_recording(&self, slot: Slot) {
        self.update(|traffic| {
            traffic.is_recording = true;
            traffic.clients[slot].is_scheduled = true;
        });
    }

    pub(crate) fn update_direct<T: Default>(
        &self,
        update: impl FnOnce(&mut DirectAccess) -> T,
    ) -> T {
        self.update(|traffic| update(&mut traffic.direct))
    }

    /// What has been recorded since the last call.
    pub(crate) fn take_recorded(&self) -> (Vec<Step>, Vec<Exchange>, Option<String>) {
        self.update(|traffic| {
            traffic.run += 1;
            traffic.calls.clear();
            (
                mem::take(&mut traffic.steps),
                mem::take(&mut traffic.exchanges),
                traffic.violation.take(),
            )
        })
    }

    pub(crate) fn record_start(&self, slot: Slot, process: Option<i32>) {
        self.update(|traffic| traffic.clients[slot].process = process);
    }

    /// Notes that the processes of these slots were killed.
    pub(crate) fn record_stop(&self, slots: &[Slot]) {
        self.update(|traffic| {
            traffic.generation += 1;
            slots.iter().for_each(|slot| traffic.clients[*slot].accepted = 0);
        });
    }

    /// Clears what a run that failed halfway has left.
    pub(crate) fn recover(&self) {
        self.update(|traffic| {
            traffic.violation = None;
            traffic.clients.values_mut().for_each(|client| client.is_preparing = false);
        });
    }

    /// The database sessions that have closed since the last call.
    pub(crate) fn take_closed(&self) -> Vec<u32> {
        self.update(|traffic| mem::take(&mut traffic.closed))
    }
}

/// What the testbed learns or decides between runs.
impl Gate {
    pub(crate) fn set_database(&self, address: SocketAddr) {
        self.update(|traffic| traffic.database = Some(address));
    }

    pub(crate) fn set_guard(&self, guard: Arc<DatabaseGuard>) {
        self.update(|traffic| traffic.guard = Some(guard));
    }

    pub(crate) fn set_catalog(&self, catalog: Catalog) {
        self.update(|traffic| {
            traffic.catalog = Some(Arc::new(catalog));
            traffic.statements = Mutex::default();
        });
    }

    pub(crate) fn set_polls(&self, polls: Polls) {
        self.update(|traffic| traffic.polls = polls);
    }

    pub(crate) fn set_rewrite(&self, rewrite: Option<Rewrite>) {
        self.update(|traffic| traffic.rewrite = rewrite);
    }

    pub(crate) fn set_key_forms(&self, forms: KeyForms) {
        self.update(|traffic| traffic.key_forms = forms);
    }

    pub(crate) fn add_background(&self, labels: &BTreeSet<Label>) {
        self.update(|traffic| traffic.background.extend(labels));
    }

    /// Forgets what the applications have sent outside of an operation, except for their polls.
    pub(crate) fn forget_idle_statements(&self) {
        self.update(|traffic| {
            traffic.application_idle.0.retain(|label, _| traffic.background.contains(label));
        });
    }
}

/// What the proxies report.
impl Gate {
    pub(super) fn record_connect(&self, slot: Slot) {
        self.update(|traffic| {
            traffic.clients[slot].connections += 1;
            traffic.clients[slot].accepted += 1;
        });
    }

    pub(super) fn record_disconnect(&self, slot: Slot, session: Option<SessionId>) {
        self.update(|traffic| {
            traffic.clients[slot].connections -= 1;
            if let Some(SessionId::Sql(id)) = session.filter(|_| traffic.closed.len() < STEPS_MAX) {
                traffic.closed.push(id);
            }
        });
    }

    pub(super) fn record_login(&self) {
        self.update(|traffic| traffic.logins += 1);
    }

    pub(super) fn record_refused_plaintext(&self) {
        self.update(|traffic| traffic.has_refused_plaintext = true);
    }

    pub(super) fn record_missing_password(&self) {
        self.update(|traffic| traffic.lacks_redis_password = true);
    }

    /// `description` completes "the application …".
    pub(super) fn record_violation(&self, description: &str) {
        self.update(|traffic| {
            traffic.violation.get_or_insert_with(|| format!("the application {description}"));
        });
    }

    pub(super) fn record_idle_reply(&self, slot: Slot, label: Label, reply: &Reply) {
        self.update(|traffic| traffic.idle_log(slot).record_reply(label, reply));
    }

    pub(super) fn new_transaction_id(&self) -> usize {
        self.update_silently(|traffic| traffic.transactions += 1);
        self.borrow().transactions
    }

    pub(super) fn count_transaction(&self, slot: Slot, is_open: bool) {
        self.update(|traffic| count(&mut traffic.clients[slot].transactions, is_open));
    }

    pub(super) fn count_login(&self, slot: Slot, is_pending: bool) {
        self.update(|traffic| count(&mut traffic.clients[slot].pending_logins, is_pending));
    }

    pub(super) fn count_blocked(&self, slot: Slot, is_blocked: bool) {
        self.update(|traffic| count(&mut traffic.clients[slot].blocked, is_blocked));
    }

    /// `None` for a request of `prepare`, which is not recorded.
    pub(super) fn begin_exchange(&self, exchange: Exchange) -> Option<Ticket<usize>> {
        self.update(|traffic| {
            let ticket = Ticket { run: traffic.run, index: traffic.exchanges.len() };
            let is_recorded =
                !traffic.clients[exchange.slot].is_preparing && ticket.index < STEPS_MAX;
            if ticket.index == STEPS_MAX {
                traffic.violation = Some(format!("one run sent more than {STEPS_MAX} requests"));
            }
            traffic.exchanges.extend(is_recorded.then_some(exchange));
            is_recorded.then_some(ticket)
        })
    }

    pub(super) fn update_exchange(
        &self,
        ticket: Option<Ticket<usize>>,
        update: impl FnOnce(&mut Exchange),
    ) {
        self.update_silently(|traffic| {
            let ticket = ticket.filter(|ticket| ticket.run == traffic.run);
            ticket.and_then(|ticket| traffic.exchanges.get_mut(ticket.index)).map(update);
        });
    }

    /// Only `prepare` can fill an empty jar, so that a command without one behaves as it does
    /// without the relay.
    pub(super) fn update_cookies(&self, slot: Slot, update: impl FnOnce(&mut CookieJar)) {
        self.update_silently(|traffic| {
            let client = &mut traffic.clients[slot];
            if client.is_preparing || !client.cookies.is_empty() {
                update(&mut client.cookies);
            }
        });
    }

    /// Records an outside call, unless it repeats an idempotency key. It then returns the first call.
    pub(super) fn record_call(&self, call: &Call) -> Option<Call> {
        self.update(|traffic| {
            let first = traffic.calls.iter().find(|other| call.shares_key(other)).cloned();
            if first.is_none() && traffic.calls.len() < STEPS_MAX {
                traffic.calls.push(call.clone());
            }
            first
        })
    }
}

fn count(counter: &mut usize, is_up: bool) {
    *counter = if is_up { *counter + 1 } else { *counter - 1 };
}

impl Traffic {
    /// `None` once its run has ended.
    pub(super) fn step(&self, ticket: Ticket<StepIndex>) -> Option<&Step> {
        (self.run == ticket.run).then(|| &self.steps[ticket.index])
    }

    /// Whether a step is a Redis transaction that begins like one of an idle worker. A heartbeat
    /// has further commands, and so another label, while it lists a running job.
    pub(crate) fn is_heartbeat(&self, step: &Step) -> bool {
        let Some(start) = step.statement.commands.get(..2) else { return false };
        let mut polls = self.polls.labels.iter().filter_map(|label| self.worker_idle.0.get(label));
        step.slot.is_worker()
            && step.statement.is_redis_transaction()
            && polls.any(|poll| poll.statement.commands.starts_with(start))
    }

    fn admit(&mut self, mut step: Step) -> Admission {
        let label = step.statement.label();
        let client = &self.clients[step.slot];
        let is_worker = step.slot.is_worker();
        if client.is_preparing {
            return Admission::Free;
        }
        if !is_worker && self.is_consumer(&step) {
            self.clients[step.slot].has_consumer = true;
            return Admission::Parked(self.generation);
        }
        if !client.is_scheduled || !is_worker && self.background.contains(&label) {
            if step.statement.kind == Kind::End {
                return Admission::Free;
            }
            if !is_worker && step.statement.is_blocking() {
                self.background.insert(label);
            }
            if !self.idle_log(step.slot).record(step.slot, &step.statement, Instant::now())
                && !is_worker
            {
                self.violation = Some(
                    "the application sent too many different statements outside of its operations"
                        .to_owned(),
                );
            }
            return Admission::Idle;
        }
        if self.steps.len() == STEPS_MAX {
            self.violation = Some(format!("one run sent more than {STEPS_MAX} statements"));
            return Admission::Free;
        }
        step.is_poll = is_worker
            && (self.polls.labels.contains(&self.polls.label_of(&step.statement))
                || step.statement.is_blocking());
        let earlier = self.steps.iter().filter(|other| other.slot == step.slot && !step.is_poll);
        step.statement =
            step.statement.after_draws(earlier.flat_map(Step::random_members), &self.key_forms);
        step.request = self.exchanges.iter().rposition(|it| it.slot == step.slot);
        if !step.is_poll {
            self.clients[step.slot].unstarted_job = None;
        }
        let mut pending = self.steps.iter().filter(|other| other.stage < Stage::Delivered);
        step.overlaps_job = is_worker && pending.any(|other| step.collides_with(other));
        if self.is_recording {
            step.stage = Stage::Sent;
        }
        self.steps.push(step);
        Admission::Held(Ticket { run: self.run, index: StepIndex(self.steps.len() - 1) })
    }

    /// Whether an application's statement looks for a job that is meant for the workers.
    fn is_consumer(&self, Step { slot, statement, .. }: &Step) -> bool {
        let label = statement.label();
        let client = &self.clients[*slot];
        // Its consumer may connect only after the first operation has begun.
        let is_background =
            !client.is_scheduled || self.background.contains(&label) || statement.is_blocking();
        // BullMQ gives up a wait that gets no reply, and then takes a job with a script.
        let is_claim = client.has_consumer
            && statement.script_hash.as_ref().is_some_and(|it| self.polls.scripts.contains_key(it));
        is_claim
            || is_background && statement.kind != Kind::End && self.polls.fetches.contains(&label)
    }

    fn idle_log(&mut self, slot: Slot) -> &mut IdleLog {
        if slot.is_operation() { &mut self.application_idle } else { &mut self.worker_idle }
    }
}
