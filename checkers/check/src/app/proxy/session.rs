//! One connection through a proxy, and how its statements pass the gate.

use std::{mem, net::SocketAddr};

use tokio::time::{Duration, Instant};

use crate::{
    app::{
        model::{
            ids::Slot,
            statement::{
                dialect::Dialect,
                parsed::{Label, Query, Statement},
                reply::Reply,
                sql_facts::{Interior, Kind, Lock},
                sql_tokenizer::Sql,
            },
            step::{SessionId, Stage, Step, StepIndex, Tampering},
        },
        proxy::{
            database_guard::ConnectionGuard,
            direct_access::Bypass,
            gate::{Admission, Gate, Queues, Rewrite, Ticket},
            trigger_filter,
        },
    },
    engine::resp::Closed,
};

const PREAMBLE_MAX: usize = 3;

pub(crate) struct Session {
    pub gate: Gate,
    /// `None` for the setup, and for the client of a recording.
    pub slot: Option<Slot>,
    /// The Redis database that it has selected.
    pub database: u8,
    pub client_port: Option<u16>,
    id: Option<SessionId>,
    /// Identifies the open transaction.
    transaction: Option<usize>,
    /// Whether the open transaction has steps other than polls.
    has_steps: bool,
    is_blocked: bool,
    is_logging_in: bool,
    /// Whether it may have taken an advisory lock since its last reset.
    may_have_lock: bool,
    preamble: Vec<String>,
    /// The step in progress.
    step: Option<Ticket<StepIndex>>,
    /// The label of the statement in progress, if that is in the idle log.
    idle_label: Option<Label>,
    /// The epoch in which that statement was sent.
    epoch: Option<usize>,
    /// Whether the statement in progress may give a worker a job.
    is_claim: bool,
    /// The hash of that statement, if it is a Redis script.
    script: Option<String>,
    /// The queues of its blocking fetch, while that is at Redis.
    fetch: Option<Queues>,
    /// That of the open transaction.
    bypass: Bypass,
    /// Whether a recording's client has a statement in progress, and may hold locks.
    is_direct: bool,
    has_direct_write: bool,
}

impl Session {
    pub(crate) fn open(gate: Gate, slot: Option<Slot>) -> Self {
        if let Some(slot) = slot {
            gate.record_connect(slot);
        }
        Self {
            gate,
            slot,
            database: 0,
            client_port: None,
            id: None,
            transaction: None,
            has_steps: false,
            is_blocked: false,
            is_logging_in: false,
            may_have_lock: false,
            preamble: Vec::new(),
            step: None,
            idle_label: None,
            epoch: None,
            is_claim: false,
            script: None,
            fetch: None,
            bypass: Bypass::None,
            is_direct: false,
            has_direct_write: false,
        }
    }

    pub(crate) fn identify(&mut self, id: SessionId) {
        self.id = Some(id);
    }

    pub(crate) fn database_server(&self) -> Option<SocketAddr> {
        self.gate.borrow().database
    }

    /// `None` on a server that Locklab has started.
    pub(super) fn guard(&self) -> Option<ConnectionGuard> {
        let client = match self.slot {
            None if self.gate.borrow().is_recording => "the client",
            None => "the setup",
            Some(slot) if slot.is_worker() => "the worker",
            Some(_) => "the application",
        };
        Some(ConnectionGuard::new(self.gate.borrow().guard.clone()?, client))
    }

    pub(crate) fn in_transaction(&self) -> bool {
        self.transaction.is_some()
    }

    /// `None` during the setup, whose statements are not looked at.
    pub(crate) fn parse(&self, batch: &[Query], dialect: Dialect) -> Option<Statement> {
        let traffic = self.gate.borrow();
        if self.slot.is_none() && !traffic.is_recording {
            return None;
        }
        Some(traffic.statements.lock().parse(batch, dialect, traffic.catalog.as_ref()?))
    }

    /// The user's deferrable triggers that a statement may have queued, quoted for SQL.
    pub(crate) fn deferred_triggers(&self, statement: &Statement) -> Vec<String> {
        let traffic = self.gate.borrow();
        let tables = traffic.catalog.iter().flat_map(|catalog| &catalog.deferred);
        let is_written =
            |table: &String| statement.footprint.is_unknown || statement.tables.contains(table);
        let written =
            tables.filter(|(table, _)| statement.kind == Kind::Write && is_written(table));
        written.flat_map(|(_, triggers)| triggers).cloned().collect()
    }

    pub(crate) fn rewrite(&self) -> Option<Rewrite> {
        self.gate.borrow().rewrite
    }

    /// The text to send instead of this one, for a dump or while a fix is tried.
    pub(crate) fn rewritten(&self, text: &[u8], dialect: Dialect) -> Option<String> {
        if let Some(query) = trigger_filter::filtered(text) {
            return Some(query);
        }
        let Rewrite::ForUpdate(label) = self.rewrite()? else { return None };
        let text = str::from_utf8(text).ok()?;
        let statement = self.parse(&[(text.to_owned(), Vec::new())], dialect)?;
        (statement.label() == label).then(|| Sql::parse(text, dialect).with_clause("FOR UPDATE"))
    }

    /// Waits until the statement may be sent.
    pub(crate) async fn hold(&mut self, statement: Option<Statement>) -> Result<(), Closed> {
        let Some(statement) = statement else { return Ok(()) };
        self.bypass = self.bypass.max(Bypass::of(&statement, self.slot.is_none()));
        if statement.facts.is_definition && statement.facts.mentions("database") {
            self.gate.update_direct(|direct| direct.needs_exclusive_database = true);
        }
        let Some(slot) = self.slot else {
            self.await_direct_turn(&statement).await;
            return Ok(());
        };
        if statement.is_pool_reset {
            // Without a lock to release, no other session can notice it.
            if !mem::take(&mut self.may_have_lock) {
                return Ok(());
            }
        } else {
            self.may_have_lock |= statement.facts.lock == Some(Lock::SessionAdvisory)
                || statement.footprint.is_unknown;
        }

        match statement.kind {
            Kind::Begin if self.preamble.len() < PREAMBLE_MAX => {
                self.preamble.push(statement.text);
                return Ok(());
            }
            Kind::Incidental | Kind::Begin => return Ok(()),
            Kind::End if !self.has_steps => {
                self.preamble.clear();
                return Ok(());
            }
            _ => {}
        }
        let label = statement.label();
        let is_blocking = statement.is_blocking();
        self.is_claim = slot.is_worker() && {
            let polls = &self.gate.borrow().polls;
            polls.claims.contains(&polls.label_of(&statement))
        };
        self.script.clone_from(&statement.script_hash);
        let queues = (is_blocking && slot.is_worker())
            .then(|| statement.clauses.values.iter().cloned().collect());
        let step = Step {
            slot,
            statement,
            preamble: mem::take(&mut self.preamble),
            session: self.id,
            stage: Stage::Held,
            reply: Reply::default(),
            transaction: self.transaction,
            request: None,
            database: self.database,
            is_poll: false,
            tampering: None,
            has_written: None,
            overlaps_job: false,
            follows_response: false,
            client_port: self.client_port,
            held_at: Some(Instant::now()),
            latency: Duration::ZERO,
        };
        match self.gate.hold(step) {
            Admission::Held(ticket) => self.step = Some(ticket),
            Admission::Idle => {
                self.idle_label = Some(label);
                self.epoch = self.gate.epoch();
            }
            Admission::Free => {}
            Admission::Parked(generation) => {
                self.gate.subscribe().wait_for(|it| it.generation != generation).await.ok();
                return Err(Closed::Disconnected);
            }
        }
        self.reach(Stage::Sent).await;
        if self.must(Tampering::Discard) {
            return Err(Closed::Disconnected);
        }
        // Until the workers' polls are known, every blocking command may be a fetch.
        let is_fetch = self.is_claim || self.gate.borrow().polls.labels.is_empty();
        if let Some(queues) = queues.filter(|_| is_fetch) {
            self.gate.begin_fetch(slot, &queues, self.id).await;
            self.fetch = Some(queues);
        }
        self.count_blocked(is_blocking);
        Ok(())
    }

    /// Holds a write of a recording's client, unless the present request may be waiting for its locks.
    async fn await_direct_turn(&mut self, statement: &Statement) {
        // PostgreSQL's `KILL` is a `SELECT`. It may hit the request's session, or Locklab's own.
        let is_kill = ["pg_terminate_backend", "pg_cancel_backend"]
            .iter()
            .any(|function| statement.facts.mentions(function));
        if statement.kind != Kind::Write && !is_kill && !self.has_direct_write {
            return;
        }
        if !mem::replace(&mut self.is_direct, true) {
            self.gate.update_direct(|direct| direct.pending += 1);
        }
        if !mem::replace(&mut self.has_direct_write, true) {
            self.gate.subscribe().wait_for(|traffic| !traffic.direct.is_held).await.ok();
        }
    }

    /// A bypass is reported until its transaction ends, because only then do others see its effect.
    fn report_direct_access(&mut self, in_transaction: bool) {
        let is_direct = mem::take(&mut self.is_direct);
        if is_direct || self.bypass > Bypass::None {
            self.gate.update_direct(|direct| {
                direct.bypass = direct.bypass.max(self.bypass);
                if is_direct {
                    direct.pending -= 1;
                    direct.active_at = Some(Instant::now());
                    if self.bypass > Bypass::None {
                        direct.bypassed_at = direct.active_at;
                    }
                }
            });
        }
        if !in_transaction {
            self.bypass = Bypass::None;
            self.has_direct_write = false;
        }
    }

    /// Gives up the statement of a [`Self::hold`] that was cancelled.
    pub(crate) fn withdraw(&mut self) {
        self.idle_label = None;
        self.is_claim = false;
        if let Some(ticket) = self.step.take() {
            self.gate.dismiss(ticket);
        }
    }

    /// Returns whether the statement in progress was a blocking fetch.
    fn end_fetch(&mut self) -> bool {
        let Some((slot, queues)) = self.slot.zip(self.fetch.take()) else { return false };
        self.gate.end_fetch(slot, &queues);
        true
    }

    /// Notes whether the Redis command in progress has changed a key.
    pub(crate) fn record_write(&self, has_written: bool) {
        if let Some(ticket) = self.step {
            self.gate.record_write(ticket, has_written);
        }
    }

    /// Whether its statements are steps at present.
    pub(crate) fn is_scheduled(&self) -> bool {
        self.slot.is_some_and(|slot| self.gate.borrow().clients[slot].is_scheduled)
    }

    /// Whether a message of several statements may become a step for each. A poll is known by the
    /// label of its whole message, so its parts would count as steps of the operation.
    pub(crate) fn may_split(&self, message: &Statement) -> bool {
        let is_poll = self.slot.is_some_and(Slot::is_operation)
            && self.gate.borrow().background.contains(&message.label());
        self.is_scheduled() && !is_poll
    }

    /// Whether the scheduler wants this done to the step in progress.
    pub(crate) fn must(&self, tampering: Tampering) -> bool {
        self.inspect(|step| step.tampering == Some(tampering))
    }

    /// Whether the statement in progress is a step at which a schedule can pause.
    pub(crate) fn is_pausable(&self) -> bool {
        self.inspect(|step| !step.is_poll)
    }

    /// Records the end of an exchange with the server, and waits until the client may see it.
    pub(crate) async fn finish(
        &mut self,
        reply: Reply,
        in_transaction: bool,
    ) -> Result<(), Closed> {
        self.report_direct_access(in_transaction);
        let is_lost = self.must(Tampering::LoseReply);
        // A fetch may have begun before the polls were known.
        let is_claim = mem::take(&mut self.is_claim) || self.fetch.is_some();
        if let Some(slot) = self.slot.filter(|_| is_claim && !reply.is_empty() && !reply.is_error())
        {
            self.gate.begin_job(slot, self.script.take());
            if self.fetch.is_some() {
                self.gate.record_fetched_job(slot);
            }
        }
        let has_found_no_job = self.end_fetch() && reply.is_empty();
        self.count_transaction(in_transaction && (self.has_steps || self.is_pausable()));
        self.count_blocked(false);
        if let Some((slot, label)) = self.slot.zip(self.idle_label.take()) {
            // A restore deletes rows and inserts them again, which looks like an empty queue.
            let overlaps_restore = self.epoch.is_none() || self.epoch != self.gate.epoch();
            if !(overlaps_restore && slot.is_operation() && reply.is_empty()) {
                self.gate.record_idle_reply(slot, label, &reply);
            }
        }
        let transaction =
            self.transaction.or_else(|| in_transaction.then(|| self.gate.new_transaction_id()));
        self.transaction = transaction.filter(|_| in_transaction);
        if has_found_no_job {
            self.withdraw();
        } else if let Some(ticket) = self.step {
            let has_committed =
                !in_transaction && self.inspect(|step| step.statement.interior == Interior::Closed);
            self.gate.answer(ticket, reply, transaction.filter(|_| !has_committed));
        }
        self.reach(Stage::Delivered).await;
        self.step = None;
        if is_lost { Err(Closed::Disconnected) } else { Ok(()) }
    }

    fn count_transaction(&mut self, has_steps: bool) {
        let had_steps = mem::replace(&mut self.has_steps, has_steps);
        if let Some(slot) = self.slot.filter(|_| had_steps != has_steps) {
            self.gate.count_transaction(slot, has_steps);
        }
    }

    pub(super) fn count_login(&mut self, is_pending: bool) {
        let was_pending = mem::replace(&mut self.is_logging_in, is_pending);
        if let Some(slot) = self.slot.filter(|_| was_pending != is_pending) {
            self.gate.count_login(slot, is_pending);
        }
    }

    pub(super) fn record_login(&mut self) {
        self.count_login(false);
        self.gate.record_login();
    }

    fn count_blocked(&mut self, is_blocked: bool) {
        let was_blocked = mem::replace(&mut self.is_blocked, is_blocked);
        if let Some(slot) = self.slot.filter(|_| was_blocked != is_blocked) {
            self.gate.count_blocked(slot, is_blocked);
        }
    }

    fn inspect(&self, test: impl FnOnce(&Step) -> bool) -> bool {
        let traffic = self.gate.borrow();
        self.step.and_then(|ticket| traffic.step(ticket)).is_some_and(test)
    }

    async fn reach(&self, stage: Stage) {
        if let Some(ticket) = self.step {
            self.gate.reach(ticket, stage).await;
        }
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.report_direct_access(false);
        if let Some(ticket) = self.step {
            self.gate.answer(
                ticket,
                Reply::error("the connection was closed", None),
                self.transaction,
            );
        }
        self.end_fetch();
        self.count_login(false);
        self.count_transaction(false);
        self.count_blocked(false);
        if let Some(slot) = self.slot {
            self.gate.record_disconnect(slot, self.id);
        }
    }
}
