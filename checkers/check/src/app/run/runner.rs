//! Runs one schedule from the seed, and records what happened.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use enum_map::EnumMap;
use tokio::time::{self, Duration, Instant};

use crate::{
    app::{
        model::{
            clock::{self, Clock},
            exit::Exit,
            history::{self, Ending, FinalState, History, Violation},
            ids::{Role, Slot},
            lock_watch::LockWatch,
            plan::{FaultKind, Plan, TracedStep},
            redis_key::KeyChange,
            statement::parsed::{PLAIN_SETS, is_redis_read, is_redis_update},
            table,
        },
        project::{ignored_data::Ignored, operation_pair::OperationPair, settings::Project},
        proxy::{direct_access::Bypass, gate::Traffic},
        run::{
            actors::{Actors, Conditions, OperationState, Performed},
            calibration::Calibration,
            expiries::Expiries,
            probe_cache::ProbeCache,
        },
        testbed::{commands::Identity, servers::Testbed},
        waits,
    },
    engine::{
        flags::seconds,
        inconclusive::{Fallible, Inconclusive},
        process_group::Process,
        redis_command::KeyId,
        scheduler::{self, Change, Deviation, Trace},
        text::shorten,
    },
};

/// The most rows of an invariant's result that are kept.
const VIOLATIONS_MAX: usize = 10;
/// The most Redis keys of one run that are compared, and how many earlier runs add to those.
const KEYS_MAX: usize = 1_000;
const REMEMBERED_KEYS_MAX: usize = 200;

pub(crate) struct Runner<'a> {
    pub testbed: Testbed<'a>,
    pub ignored: Ignored,
    /// That of the pair which it runs.
    pub calibration: Calibration,
    /// How many runs it has made, and how long they took without their watches.
    pub runs: u32,
    pub busy: Duration,
    /// The part of that in which it waited for the polls of workers.
    pub poll_wait: Duration,
    /// The names of the recorded requests that A's application has not served yet.
    pub cold_requests: BTreeSet<Option<String>>,

    /// Whether the applications may hold values from a run, which a restore does not remove.
    has_cached_state: bool,
    pub probes: ProbeCache,
    pub expiries: Expiries,
}

impl<'a> Runner<'a> {
    pub(crate) fn new(testbed: Testbed<'a>) -> Self {
        let ignored = Ignored::new(&testbed.commands.project.ignore, testbed.heartbeats.clone());
        Self {
            testbed,
            ignored,
            calibration: Calibration::default(),
            runs: 0,
            busy: Duration::ZERO,
            poll_wait: Duration::ZERO,
            cold_requests: BTreeSet::new(),

            has_cached_state: false,
            probes: ProbeCache::default(),
            expiries: Expiries::default(),
        }
    }

    pub(crate) fn project(&self) -> &'a Project {
        self.testbed.commands.project
    }

    pub(crate) async fn reset(&mut self, operations: &OperationPair<'_>) -> Fallible<()> {
        self.testbed.gate().begin_restore();
        self.ignored.set_late(&self.calibration.background.late_tables);
        if let Some(request) = operations.get(Role::A).recorded() {
            self.testbed.go_to(request.checkpoint, &|table| self.ignored.has(table)).await?;
        }
        let caches = self.calibration.restart_reason.is_some();
        let restarts = mem::replace(&mut self.has_cached_state, caches) || caches;
        Box::pin(self.testbed.reset(&|table| self.ignored.has(table), restarts)).await
    }

    /// Runs a plan for its stacks, after a reset. The run has its output, but no final state.
    pub(crate) async fn probe(
        &mut self,
        operations: &OperationPair<'_>,
        plan: &Plan,
        conditions: &Conditions,
    ) -> Fallible<History> {
        let identities = self.prepare(operations).await?;
        let run = Box::pin(self.perform(operations, plan, conditions, &identities)).await?;
        self.recover_from_error(&run).await?;
        self.testbed.await_disconnects(&Slot::OPERATIONS).await?;
        self.testbed.end_file_writes()?;
        Ok(run)
    }

    /// Restarts the processes if an injected error has left them hanging, or holding locks.
    async fn recover_from_error(&mut self, run: &History) -> Fallible<()> {
        let has_open_transaction =
            self.testbed.gate().borrow().clients.values().any(|it| it.transactions > 0);
        let has_exited = self.testbed.processes.values().flatten().any(|it| it.status().is_some());
        if run.trace.is_empty() || has_open_transaction || has_exited {
            self.testbed.stop_all().await?;
        }
        Ok(())
    }

    pub(crate) async fn run(
        &mut self,
        operations: &OperationPair<'_>,
        plan: &Plan,
    ) -> Fallible<History> {
        self.run_under(operations, plan, &Conditions::default()).await
    }

    pub(crate) async fn run_under(
        &mut self,
        operations: &OperationPair<'_>,
        plan: &Plan,
        conditions: &Conditions,
    ) -> Fallible<History> {
        let started = Instant::now();

        self.reset(operations).await?;
        self.testbed.gate().set_key_forms(self.calibration.key_forms.clone());
        let start = clock::unix_now();
        let identities = self.prepare(operations).await?;
        let performed = Box::pin(self.perform(operations, plan, conditions, &identities)).await;
        // A statement that the undo log has broken may be why the run failed.
        let (steps, _) = self.testbed.gate().end_run();
        let steps = performed.as_ref().map_or(&steps, |run| &run.steps);
        if let Some(step) =
            steps.iter().find(|it| it.statement.defeats_undo_log && self.testbed.has_undo_log)
        {
            return self
                .testbed
                .context
                .require_copy(format!("the application runs `{}`", step.statement.text));
        }
        let mut run = performed?;
        self.testbed
            .context
            .files
            .borrow_mut()
            .check_outputs(run.endings.values().map(|it| &it.stderr))?;
        for store in &mut self.testbed.stores {
            store.gap_locked.extend(run.gap_locked_tables().cloned());
        }
        if conditions.fault.is_some_and(|fault| fault.kind == FaultKind::WriteError)
            || conditions.locks.sql_denial.is_some()
        {
            self.recover_from_error(&run).await?;
        }
        let clock = Clock { start, length: clock::unix_now() - start };
        self.runs += 1;
        self.busy += started.elapsed();
        if conditions.is_watched && !operations.has_workers && self.project().serve.is_some() {
            time::sleep(waits::LATE_WORK).await;
        }
        self.testbed.await_disconnects(&Slot::OPERATIONS).await?;
        self.testbed.end_file_writes()?;
        self.require_same_schema(&run, conditions).await?;
        run.state = Box::pin(self.read_state(&run, clock)).await?;
        if operations.iter().filter_map(|(_, it)| it.recorded()).any(|it| it.keeps_digests) {
            run.state.changes.iter_mut().for_each(table::Change::digest_long_values);
        }
        if !conditions.is_warm_up {
            self.calibration.background.check(&self.testbed, &self.ignored)?;
        }
        if plan.pauses.is_empty() || !self.testbed.has_undo_log {
            self.testbed.spread_sequences().await?;
        }
        Ok(run)
    }

    /// Runs the `prepare` of both operations, also if only one of them runs, so that all runs have
    /// the same rows of theirs.
    async fn prepare(
        &mut self,
        operations: &OperationPair<'_>,
    ) -> Fallible<BTreeMap<Role, Identity>> {
        let mut identities: BTreeMap<Role, Identity> = BTreeMap::new();
        for (role, operation) in operations.iter() {
            let slot = role.slot();
            let mut at = self.testbed.addresses[&slot];
            if self.calibration.is_relayed {
                at.app = self.testbed.relays[&slot];
            }
            let mut identity = Identity { at, buyer: operations.buyer(role), token: None };
            if role == Role::B && operations.is_retry {
                identity.token.clone_from(&identities[&Role::A].token);
                self.testbed.gate().copy_cookies(Slot::A, Slot::B);
            } else if let Some(script) = &operation.prepare {
                self.testbed.take_bypass();
                self.testbed.gate().set_preparing(slot, true);
                let process = self.testbed.commands.spawn_shell(script, &identity)?;
                identity.token = Some(self.await_token(&process, slot).await?);
                self.testbed.gate().set_preparing(slot, false);
                // Its statements are no steps of the run.
                if self.testbed.has_undo_log && self.testbed.take_bypass() == Bypass::Certain {
                    let reason = "`prepare` writes what triggers cannot log";
                    return self.testbed.context.require_copy(reason);
                }
            }
            identities.insert(role, identity);
        }
        Ok(identities)
    }

    async fn await_token(&mut self, prepare: &Process, slot: Slot) -> Fallible<String> {
        let patience = self.project().patience;
        self.testbed.commands.await_exit(prepare, patience).await;
        let reason = match prepare.status() {
            Some(status) if status.success() => {
                self.testbed.await_disconnects(&[slot]).await?;
                let [stdout, _] = prepare.streams().await;
                let token = stdout.lines().map(str::trim).rfind(|it| !it.is_empty());
                return Ok(token
                    .unwrap_or_default()
                    .replace('\0', "")
                    .chars()
                    .take(32 << 10)
                    .collect());
            }
            Some(status) => format!("the command of `prepare` failed ({status})"),
            None => format!("the command of `prepare` did not end in {}", seconds(patience)),
        };
        Err(self.testbed.explain(&reason, slot, Some(prepare)).await)
    }

    /// Everything of a run but its final state.
    async fn perform(
        &mut self,
        operations: &OperationPair<'_>,
        plan: &Plan,
        conditions: &Conditions,
        identities: &BTreeMap<Role, Identity>,
    ) -> Fallible<History> {
        let processes = &self.testbed.processes;
        let offsets = EnumMap::from_fn(|slot: Slot| {
            processes[slot].as_ref().map_or(0, Process::output_length)
        });
        let mut schedule = plan.schedule();
        let fault = conditions.fault;
        schedule
            .deviations
            .extend(fault.map(|it| Deviation { before: it.step, change: Change::Inject(it.kind) }));
        let timing = &mut self.calibration.timing;
        let mut actors =
            Actors::start(&mut self.testbed, timing, operations, plan, conditions, identities)?;
        let no_trace = || Trace { steps: Vec::new(), applied: 0, is_complete: false };
        let trace = if plan.order.is_empty() {
            Ok(no_trace())
        } else {
            scheduler::run(&mut actors, &schedule).await
        };
        // After an injected error, an application may never respond.
        let may_hang = conditions.sampler.is_some()
            || fault
                .is_some_and(|it| matches!(it.kind, FaultKind::Rejection | FaultKind::WriteError));
        let trace = trace.or_else(|error| if may_hang { Ok(no_trace()) } else { Err(error) })?;
        let Actors {
            states, exited, events, performed, lock_states, longest_sleep, poll_wait, ..
        } = actors;
        self.poll_wait += poll_wait;
        let (steps, exchanges) = self.testbed.gate().end_run();
        let mut endings = BTreeMap::new();
        for role in Role::OPERATIONS.into_iter().filter(|role| plan.order.contains(role)) {
            endings.insert(role, ending(&states[role.slot()]).await);
        }
        if fault.is_some() || exchanges.iter().any(|it| it.status == Some(500) || it.is_dropped) {
            time::sleep(waits::OUTPUT).await;
        }
        let log = |slot: Slot| {
            let exited = exited.iter().find(|(it, _)| *it == slot).map(|(_, process)| process);
            let process = exited.or(self.testbed.processes[slot].as_ref());
            Some((slot, process?.output_since(offsets[slot])))
        };
        let traced = |(Performed { index, position, is_uncontended }, (id, pauses_before))| {
            let footprint = history::footprint(&steps, index);
            (TracedStep { id, position, pauses_before, footprint, is_uncontended }, index)
        };
        Ok(History {
            plan: plan.clone(),
            fault,
            trace: performed.into_iter().zip(trace.steps).map(traced).collect(),
            steps,
            events,
            reached: trace.applied,
            exchanges,
            endings,
            logs: Slot::ALL.into_iter().filter_map(log).collect(),
            state: FinalState::default(),
            lock_watch: LockWatch { conditions: conditions.locks.clone(), states: lock_states },
            longest_sleep,
        })
    }

    /// The undo log would miss the rows of a new table, and could not remove it.
    async fn require_same_schema(
        &mut self,
        run: &History,
        conditions: &Conditions,
    ) -> Fallible<()> {
        let has_definition = run.steps.iter().any(|step| step.statement.facts.is_definition);
        if self.testbed.has_undo_log && (conditions.is_warm_up || has_definition) {
            for store in &mut self.testbed.stores {
                if store.has_changed_schema().await? {
                    return self.testbed.context.require_copy("an operation changes the schema");
                }
            }
        }
        Ok(())
    }

    async fn read_state(&mut self, run: &History, clock: Clock) -> Fallible<FinalState> {
        let calls = self.testbed.gate().borrow().calls.clone();
        let has_fetched_job = self.testbed.gate().borrow().has_fetched_job;
        let mut state = FinalState {
            has_fetched_job,
            clock,
            calls,
            ports: self.testbed.ports(),
            changes: self.testbed.changes().await?,
            violation: self.violation().await?,
            ..FinalState::default()
        };
        let Some(redis) = &mut self.testbed.redis else { return Ok(state) };
        state.expired_keys = redis.expired_keys().await?;
        if run.plan.order.contains(&Role::Worker) {
            state.delay_queues = redis.delay_queues().await?;
        }
        if !self.testbed.context.project.db.is_sql() {
            let mut changes = redis.changes(&self.ignored).await?;
            let traffic = self.testbed.gate().borrow();
            let heartbeats = traffic.application_idle.written_keys(&traffic.background);
            changes.retain(|KeyChange { key: (_, key), new, .. }| {
                let has_expired = new.is_none() && state.expired_keys.contains(key);
                !has_expired && !heartbeats.contains(key)
            });
            state.key_changes = Some(changes);
            state.queue_keys = traffic.worker_idle.keys(&traffic.polls.labels);
            return Ok(state);
        }

        let mut own = cache_keys(run, &self.testbed.commands.gate.borrow());
        own.retain(|(_, key)| !self.ignored.has_key(key));
        state.has_unread_keys = own.len() > KEYS_MAX;
        let known = &mut self.calibration.keys;
        known.extend(own.iter().take(REMEMBERED_KEYS_MAX.saturating_sub(known.len())).cloned());
        for key in own.iter().take(KEYS_MAX).chain(&*known).collect::<BTreeSet<_>>() {
            let Some(value) = redis.read(key).await? else { continue };
            state.keys.push((key.clone(), value));
            state.persistent_keys.extend(redis.ttl(key).await?.is_none().then(|| key.clone()));
        }
        Ok(state)
    }

    /// The first invariant that the present rows violate.
    pub(crate) async fn violation(&mut self) -> Fallible<Option<Violation>> {
        for query in &self.project().invariants {
            let mut rows = self.testbed.stores[0].read(query).await.map_err(|failure| {
                failure.explain(|error| format!("the query of --invariant failed: {error}"))
            })?;
            if !rows.is_empty() {
                rows.truncate(VIOLATIONS_MAX);
                return Ok(Some(Violation { query: query.clone(), rows }));
            }
        }
        Ok(None)
    }

    /// Adds the response and the output of an operation in this run to the reason for a failure.
    pub(crate) async fn explain(&self, reason: &str, run: &History, role: Role) -> Inconclusive {
        let Inconclusive { reason: mut text, .. } =
            self.testbed.explain(reason, role.slot(), None).await;
        let ending = run.endings.get(&role);
        let output = ending
            .map(|it| format!("{}\n{}", it.stdout.trim(), it.stderr.trim()))
            .unwrap_or_default();
        let output = self.testbed.context.project.secrets.mask_output(&output);
        let lines: Vec<String> =
            output.trim().lines().rev().take(25).map(|it| shorten(it, 300)).collect();
        if !lines.is_empty() {
            text += "\nOutput of the command:";
            lines.iter().rev().for_each(|line| text += &format!("\n  {line}"));
        } else if let Some(exchange) = run.exchanges_of(role).next_back() {
            let response = self.testbed.context.project.secrets.mask_output(&exchange.describe());
            text += &format!("\n{response}");
        }
        Inconclusive::new(text)
    }
}

async fn ending(operation: &OperationState) -> Ending {
    let execution = operation.execution.as_ref();
    let process = execution.and_then(|it| it.process());
    let [stdout, stderr] = match process {
        Some(process) => process.streams().await,
        None => Default::default(),
    };
    Ending {
        has_succeeded: execution.and_then(|it| it.has_succeeded()).unwrap_or(false),
        exit: process.and_then(Process::status).map(Exit::from),
        stdout,
        stderr,
        at: operation.ended,
    }
}

/// The Redis keys that operations overwrite, or read and then change.
fn cache_keys(run: &History, traffic: &Traffic) -> BTreeSet<KeyId> {
    let mut read: BTreeSet<(Slot, KeyId)> = BTreeSet::new();
    let mut keys = BTreeSet::new();

    for (_, step) in run.performed().filter(|(_, step)| !traffic.is_heartbeat(step)) {
        for (name, key) in &step.statement.commands {
            let key = (step.database, key.clone());
            if is_redis_read(name) {
                read.insert((step.slot, key));
            } else if PLAIN_SETS.contains(&name.as_str())
                || step.slot.is_operation() && is_redis_update(name)
                || step.statement.is_redis_claim()
                || read.contains(&(step.slot, key.clone()))
            {
                keys.insert(key);
            }
        }
    }
    keys
}
