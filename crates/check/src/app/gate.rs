//! Where the proxies hold statements and their replies, until the scheduler lets them through.

use std::{collections::BTreeSet, mem, net::SocketAddr, sync::Arc};

use tokio::{sync::watch, time::Instant};

use crate::app::{
    args::Dialect,
    plan::Buyer,
    statement::{Catalog, Kind, Reply, Statement},
};

/// The most statements of one run.
const STEPS_MAX: usize = 10_000;
/// The most statements that are kept while no buyer runs.
const IDLE_MAX: usize = 1_000;
const PREAMBLE_MAX: usize = 3;

/// How its server names a connection.
#[derive(Debug, Clone, Copy)]
pub(crate) enum SessionId {
    Sql(u32),
    Redis(SocketAddr),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    Held,
    Sent,
    /// The reply is held, so that only one buyer runs at a time.
    Answered,
    Delivered,
}

#[derive(Debug, Clone)]
pub(crate) struct Step {
    pub buyer: Buyer,
    pub statement: Statement,
    /// The statements that opened its transaction, if it is the first of it.
    pub preamble: Vec<String>,
    pub session: Option<SessionId>,
    pub stage: Stage,
    pub reply: Reply,
    pub in_transaction: bool,
    /// Whether its transaction has not read before.
    pub may_take_snapshot: bool,
}

/// What the proxies and the scheduler share.
#[derive(Default)]
pub(crate) struct Traffic {
    /// `None` during the setup.
    pub catalog: Option<Arc<Catalog>>,
    /// Counts the runs. A step of an earlier run is no longer held.
    pub run: usize,
    /// Whether each buyer's statements are held.
    pub is_scheduled: [bool; 2],
    pub steps: Vec<Step>,
    /// What the applications sent outside of an operation.
    pub idle: Vec<(Buyer, Statement, Instant)>,
    /// The labels of background statements, which are never held.
    pub background: BTreeSet<u32>,
    /// How many transactions with steps each buyer has open.
    pub transactions: [usize; 2],
    /// How many connections each buyer has open.
    pub connections: [usize; 2],
    /// How many clients have logged in to the database.
    pub logins: usize,
    /// The database may still hold the locks of these sessions.
    pub closed: Vec<u32>,
    /// Whether a client has disconnected when it was offered no TLS.
    pub has_refused_plaintext: bool,
    /// What a client did that cannot be checked.
    pub violation: Option<String>,
}

pub(crate) type Gate = watch::Sender<Traffic>;

/// One connection through a proxy.
pub(crate) struct Session {
    gate: Gate,
    /// `None` for the setup.
    buyer: Option<Buyer>,
    id: Option<SessionId>,
    in_transaction: bool,
    /// Whether the open transaction has steps, and whether one of them was a read.
    has_steps: bool,
    has_read: bool,
    preamble: Vec<String>,
    /// The run and the index of the step in progress.
    step: Option<(usize, usize)>,
}

impl Session {
    pub(crate) fn open(gate: Gate, buyer: Option<Buyer>) -> Self {
        if let Some(buyer) = buyer {
            gate.send_modify(|it| it.connections[buyer as usize] += 1);
        }
        Self {
            gate,
            buyer,
            id: None,
            in_transaction: false,
            has_steps: false,
            has_read: false,
            preamble: Vec::new(),
            step: None,
        }
    }

    pub(crate) fn identify(&mut self, id: SessionId) {
        self.id = Some(id);
    }

    pub(crate) fn record_login(&self) {
        self.gate.send_modify(|it| it.logins += 1);
    }

    pub(crate) fn record_refused_plaintext(&self) {
        self.gate.send_modify(|it| it.has_refused_plaintext = true);
    }

    pub(crate) fn record_violation(&self, description: &str) {
        self.gate.send_modify(|it| {
            it.violation.get_or_insert_with(|| format!("the application {description}"));
        });
    }

    pub(crate) fn in_transaction(&self) -> bool {
        self.in_transaction
    }

    /// `None` during the setup, whose statements are not looked at.
    pub(crate) fn parse(
        &self,
        batch: &[(String, Vec<String>)],
        dialect: Dialect,
    ) -> Option<Statement> {
        let catalog = self.gate.borrow().catalog.clone().filter(|_| self.buyer.is_some())?;
        Some(Statement::sql(batch, dialect, &catalog))
    }

    /// Waits until the statement may be sent. Returns whether it is a step of the schedule.
    pub(crate) async fn hold(&mut self, statement: Option<Statement>) -> bool {
        let Some((buyer, statement)) = self.buyer.zip(statement) else { return false };
        match statement.kind {
            Kind::Begin if self.preamble.len() < PREAMBLE_MAX => {
                self.preamble.push(statement.text);
                return false;
            }
            Kind::Incidental | Kind::Begin => return false,
            Kind::End if !self.has_steps => {
                self.preamble.clear();
                return false;
            }
            _ => {}
        }
        let step = Step {
            buyer,
            statement,
            preamble: mem::take(&mut self.preamble),
            session: self.id,
            stage: Stage::Held,
            reply: Reply::default(),
            in_transaction: self.in_transaction,
            may_take_snapshot: !self.has_read,
        };
        let is_read = step.statement.kind == Kind::Read;
        let mut admitted = None;
        self.gate.send_modify(|it| admitted = it.admit(step));
        self.step = admitted;
        self.has_read |= is_read;
        self.reach(Stage::Sent).await;
        self.step.is_some()
    }

    /// Records the end of an exchange with the server, and waits until the client may see it.
    pub(crate) async fn finish(&mut self, reply: Reply, in_transaction: bool) {
        let has_steps = in_transaction && (self.has_steps || self.step.is_some());
        self.count_transaction(has_steps);
        self.has_read &= in_transaction;
        self.in_transaction = in_transaction;
        self.update_step(|step| {
            step.in_transaction |= in_transaction;
            step.reply = reply;
            step.stage = Stage::Answered;
        });
        self.reach(Stage::Delivered).await;
        self.step = None;
    }

    fn count_transaction(&mut self, has_steps: bool) {
        let had_steps = mem::replace(&mut self.has_steps, has_steps);
        if let Some(buyer) = self.buyer.filter(|_| had_steps != has_steps) {
            self.gate.send_modify(|it| {
                let count = &mut it.transactions[buyer as usize];
                *count = if has_steps { *count + 1 } else { *count - 1 };
            });
        }
    }

    fn update_step(&self, update: impl FnOnce(&mut Step)) {
        if let Some((run, index)) = self.step {
            self.gate.send_modify(|it| {
                if it.run == run {
                    update(&mut it.steps[index]);
                }
            });
        }
    }

    async fn reach(&self, stage: Stage) {
        if let Some((run, index)) = self.step {
            let is_reached = |it: &Traffic| it.run != run || it.steps[index].stage >= stage;
            self.gate.subscribe().wait_for(is_reached).await.ok();
        }
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        self.update_step(|step| {
            step.reply = Reply::error("the connection was closed", None);
            step.stage = Stage::Answered;
        });
        self.count_transaction(false);
        let Some(buyer) = self.buyer else { return };
        self.gate.send_modify(|it| {
            it.connections[buyer as usize] -= 1;
            if let Some(SessionId::Sql(id)) = self.id.filter(|_| it.closed.len() < STEPS_MAX) {
                it.closed.push(id);
            }
        });
    }
}

impl Traffic {
    /// Records a step, and returns its run and index unless it passes freely.
    fn admit(&mut self, step: Step) -> Option<(usize, usize)> {
        if self.background.contains(&step.statement.label()) {
            return None;
        }
        if !self.is_scheduled[step.buyer as usize] {
            if self.idle.len() < IDLE_MAX && step.statement.kind != Kind::End {
                self.idle.push((step.buyer, step.statement, Instant::now()));
            }
            return None;
        }
        if self.steps.len() == STEPS_MAX {
            self.violation = Some(format!("one run sent more than {STEPS_MAX} statements"));
            return None;
        }
        self.steps.push(step);
        Some((self.run, self.steps.len() - 1))
    }

    /// Releases whatever is held, and returns the steps of the run.
    pub(crate) fn end_run(&mut self) -> Vec<Step> {
        self.run += 1;
        self.is_scheduled = [false; 2];
        mem::take(&mut self.steps)
    }
}
