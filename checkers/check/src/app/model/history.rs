//! What happened in one run.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::time::{Duration, Instant};

use crate::{
    app::model::{
        clock::Clock,
        exchange::{Call, Exchange},
        exit::Exit,
        ids::{Position, Role, Slot},
        lock_watch::LockWatch,
        plan::{Fault, Pause, Plan, TracedStep},
        redis_key::KeyChange,
        statement::{
            catalog::Catalog,
            dialect::Dialect,
            footprint::Footprint,
            parsed::{Label, MESSAGE_COMMANDS},
            sql_facts::Kind,
        },
        step::{Step, StepIndex, Tampering},
        table::{self, Change, Row},
    },
    engine::redis_command::KeyId,
};

/// What the scheduler saw during a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Event {
    Answered(StepIndex),
    /// The server reported that the step waits for a lock.
    Waited(StepIndex),
    Paused(StepIndex),
    /// Locklab expired the Redis locks of the paused actor.
    LockExpired(Slot),
    /// The actor kept repeating a statement, as it does to poll for a lock.
    Polled(Slot),
    /// The actor waited for something that no server reports.
    Stalled(Slot),
    Crashed(Slot),
    Ended(Slot),
}

/// How an operation ended.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Ending {
    pub has_succeeded: bool,
    /// `None` for a request, and after a crash.
    pub exit: Option<Exit>,
    pub stdout: String,
    pub stderr: String,
    #[serde(skip)]
    pub at: Option<Instant>,
}

/// The rows that a query of `--invariant` returned.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Violation {
    pub query: String,
    pub rows: Vec<Row>,
}

/// What the servers held after a run.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct FinalState {
    /// The steps may not show that, because a blocking fetch can begin before its run.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_fetched_job: bool,
    pub clock: Clock,
    pub changes: Vec<Change>,
    pub calls: Vec<Call>,
    pub violation: Option<Violation>,
    /// The values of the Redis keys that are compared, and that exist.
    pub keys: Vec<(KeyId, Value)>,
    /// Those of `keys` that have no TTL.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub persistent_keys: BTreeSet<KeyId>,
    /// Replaces `keys` if Redis is the only store.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub key_changes: Option<Vec<KeyChange>>,
    /// The keys that the idle workers use, if Redis is the only store.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub queue_keys: BTreeSet<Vec<u8>>,
    pub expired_keys: BTreeSet<Vec<u8>>,
    /// The ports of the applications and of their proxies.
    #[serde(default)]
    pub ports: BTreeSet<u16>,
    /// The Redis keys in which a job still waits for its time.
    #[serde(default)]
    pub delay_queues: BTreeSet<String>,
    /// Whether the run set Redis keys that could not be read back.
    #[serde(default)]
    pub has_unread_keys: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct History {
    pub plan: Plan,
    pub fault: Option<Fault>,
    pub steps: Vec<Step>,
    pub events: Vec<Event>,
    /// The steps that the scheduler chose, in order, each with its index in `steps`.
    pub trace: Vec<(TracedStep, StepIndex)>,
    /// How many of its pauses and faults occurred.
    pub reached: usize,
    pub exchanges: Vec<Exchange>,
    pub endings: BTreeMap<Role, Ending>,
    /// What each slot's application or worker printed during the run.
    pub logs: BTreeMap<Slot, String>,
    pub state: FinalState,
    #[serde(default, skip_serializing_if = "LockWatch::is_empty")]
    pub lock_watch: LockWatch,

    #[serde(skip)]
    pub longest_sleep: Duration,
}

impl History {
    /// The tables in which an insert may wait for the gap lock of a transaction.
    pub(crate) fn gap_locked_tables(&self) -> impl Iterator<Item = &String> {
        let locks = |step: &Step, table: &String| {
            let statement = &step.statement;
            step.transaction.is_some()
                && statement.tables.contains(table)
                && (statement.is_locking() || statement.may_change() && !statement.is_insert())
        };
        let inserts = self.steps.iter().filter(|step| step.statement.is_insert());
        inserts
            .filter_map(|step| step.statement.target.as_ref())
            .filter(move |table| self.steps.iter().any(|step| locks(step, table)))
    }

    /// A recorded request, as a run of A alone.
    pub(crate) fn of_recording(
        steps: Vec<Step>,
        exchanges: Vec<Exchange>,
        changes: Vec<Change>,
    ) -> Self {
        let mut occurrences: BTreeMap<Label, usize> = BTreeMap::new();
        let traced = |(index, step): (usize, &Step)| {
            let label = step.statement.label();
            let count = occurrences.entry(label).or_default();
            let id = Pause { actor: Role::A, label, occurrence: mem::replace(count, *count + 1) };
            (
                TracedStep {
                    id,
                    position: Position(0),
                    pauses_before: 0,
                    footprint: Footprint::default(),
                    is_uncontended: true,
                },
                StepIndex(index),
            )
        };
        Self {
            plan: Plan::serial(&[Role::A]),
            fault: None,
            trace: steps.iter().enumerate().map(traced).collect(),
            steps,
            events: Vec::new(),
            reached: 0,
            exchanges,
            endings: BTreeMap::new(),
            logs: BTreeMap::new(),
            state: FinalState { changes, ..FinalState::default() },
            lock_watch: LockWatch::default(),
            longest_sleep: Duration::ZERO,
        }
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.reached == self.plan.pauses.len() + usize::from(self.fault.is_some())
    }

    /// Derives the facts of its statements, which are not saved.
    pub(crate) fn parse_again(&mut self, dialect: Dialect, catalog: &Catalog) {
        for step in &mut self.steps {
            step.statement = step.statement.parsed_again(dialect, catalog);
        }
        for (traced, index) in &mut self.trace {
            traced.footprint = footprint(&self.steps, *index);
        }
    }

    /// The steps in the order in which their servers answered.
    pub(crate) fn answered(&self) -> impl Iterator<Item = StepIndex> {
        self.events.iter().filter_map(|event| match *event {
            Event::Answered(index) => Some(index),
            _ => None,
        })
    }

    /// Whether an operation exited with 0, or got a status below 400.
    pub(crate) fn has_ended_well(&self, role: Role) -> bool {
        self.endings.get(&role).is_some_and(|ending| ending.has_succeeded)
    }

    /// Whether a step's transaction ended without a commit.
    pub(crate) fn is_rolled_back(&self, step: &Step) -> bool {
        let siblings = || self.steps.iter().filter(|other| other.transaction == step.transaction);
        let commits = |other: &Step| {
            other.statement.is_commit()
                && !other.reply.is_error()
                && other.tampering != Some(Tampering::Discard)
        };
        // PostgreSQL answers the commit of a failed transaction with a rollback.
        let has_failed = siblings()
            .rfind(|other| !other.statement.is_commit())
            .is_some_and(|last| last.tampering == Some(Tampering::Reject));
        step.transaction.is_some()
            && (!siblings().any(commits) || has_failed && !self.has_changed(step))
    }

    fn has_changed(&self, step: &Step) -> bool {
        self.state.changes.iter().any(|change| step.statement.target == Some(change.table.word()))
    }

    /// Whether an operation has appended to a Redis key, or incremented it. Such a key is no cache.
    pub(crate) fn adds_to(&self, (database, key): &KeyId) -> bool {
        let steps =
            self.steps.iter().filter(|step| step.slot.is_operation() && step.database == *database);
        steps
            .flat_map(|step| &step.statement.commands)
            .any(|(name, own)| own == key && MESSAGE_COMMANDS.contains(&name.as_str()))
    }

    /// Two inserts of concurrent actors that list the same unique keys in opposite orders, and that no
    /// common lock keeps apart.
    pub(crate) fn opposite_inserts(&self) -> Option<[StepIndex; 2]> {
        let has_keys = |index: &StepIndex| !self.steps[*index].statement.inserted_keys.is_empty();
        let inserts = Vec::from_iter(self.answered().filter(has_keys));
        let locks = |insert: StepIndex| {
            let Step { session, transaction, .. } = self.steps[insert];
            let is_held = |step: &&Step| match step.transaction {
                Some(own) => {
                    Some(own) == transaction
                        && step.statement.kind == Kind::Write
                        && !step.statement.is_insert()
                }
                None => {
                    step.session == session
                        && step.statement.is_locking()
                        && step.statement.tables.is_empty()
                }
            };
            let held = self.steps[..insert.0].iter().filter(is_held).map(|step| &step.statement);
            BTreeSet::from_iter(held.map(|lock| (lock.label(), &lock.clauses.values)))
        };
        let may_deadlock = |pair: &[StepIndex; 2]| {
            let [one, other] = pair.map(|index| &self.steps[index]);
            one.slot != other.slot
                && one.statement.has_opposite_keys(&other.statement)
                && locks(pair[0]).is_disjoint(&locks(pair[1]))
        };
        let mut pairs = inserts.iter().flat_map(|one| inserts.iter().map(|other| [*one, *other]));
        pairs.find(may_deadlock).filter(|_| !self.plan.pauses.is_empty())
    }

    /// The values of the one-column primary keys that it has added.
    pub(crate) fn new_ids(&self) -> BTreeSet<&str> {
        let keys = self.inserted_rows().map(Change::key).filter(|key| key.len() == 1);
        keys.flatten().collect()
    }

    pub(crate) fn inserted_rows(&self) -> impl Iterator<Item = &Change> {
        table::inserted(&self.state.changes)
    }

    pub(crate) fn has_stalled(&self) -> bool {
        self.events.iter().any(|event| matches!(event, Event::Stalled(_)))
    }

    /// The steps in the order in which they were sent.
    pub(crate) fn performed(
        &self,
    ) -> impl DoubleEndedIterator<Item = (&TracedStep, &Step)> + Clone {
        self.trace.iter().map(|(traced, index)| (traced, &self.steps[*index]))
    }

    pub(crate) fn traced(&self) -> Vec<TracedStep> {
        self.trace.iter().map(|(traced, _)| traced.clone()).collect()
    }

    pub(crate) fn steps_of(&self, role: Role) -> impl DoubleEndedIterator<Item = &Step> + Clone {
        self.performed().filter(move |(it, _)| it.id.actor == role).map(|(_, step)| step)
    }

    /// The pause that would come before this step.
    pub(crate) fn id_of(&self, step: StepIndex) -> Option<Pause> {
        self.trace.iter().find(|(_, index)| *index == step).map(|(traced, _)| traced.id)
    }

    /// The step that this pause comes before.
    pub(crate) fn step_at(&self, pause: Pause) -> Option<&Step> {
        self.performed().find(|(it, _)| it.id == pause).map(|(_, step)| step)
    }

    /// What an operation's application printed during the run.
    pub(crate) fn log(&self, role: Role) -> &str {
        self.logs.get(&role.slot()).map_or("", String::as_str)
    }

    pub(crate) fn exchanges_of(&self, role: Role) -> impl DoubleEndedIterator<Item = &Exchange> {
        self.exchanges.iter().filter(move |it| it.slot.role() == role)
    }

    /// Whether a worker has done anything but look for a job.
    pub(crate) fn has_job(&self) -> bool {
        let is_work =
            |it: &Step| if it.is_poll { it.has_effect() } else { it.statement.kind != Kind::Redis };
        self.state.has_fetched_job || self.steps.iter().any(|it| it.slot.is_worker() && is_work(it))
    }
}

/// The footprint of a step, with what its place in a transaction adds.
pub(crate) fn footprint(steps: &[Step], StepIndex(index): StepIndex) -> Footprint {
    let step = &steps[index];
    let mut footprint = step.statement.footprint.clone();
    let is_sibling = |it: &&Step| it.transaction.is_some() && it.transaction == step.transaction;
    let mut earlier = steps[..index].iter().filter(is_sibling);
    if step.statement.kind == Kind::End {
        // A commit publishes every write, and releases every lock.
        earlier.for_each(|it| footprint.extend(&it.statement.footprint));
    } else if !earlier.any(|it| it.statement.kind == Kind::Read) {
        // It may take the snapshot from which the later statements read.
        for later in steps[index..].iter().filter(is_sibling).map(|it| &it.statement.footprint) {
            footprint.reads.extend(&later.reads);
            footprint.is_unknown |= later.is_unknown;
        }
    }
    footprint
}
