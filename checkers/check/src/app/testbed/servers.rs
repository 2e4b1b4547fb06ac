//! One testbed: a database and a Redis, one application for each operation, and the workers.
//!
//! It starts once. Each run then begins with [`Testbed::reset`], and ends with [`Testbed::changes`].

mod copies;
mod startup;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
    rc::Rc,
};

use enum_map::EnumMap;
use futures_util::future::join_all;
use locklab_embedded::Embedded;
use tokio::{
    task::JoinSet,
    time::{self, Instant},
};

use crate::{
    app::{
        model::{
            ids::Slot,
            statement::catalog::Catalog,
            step::{SessionId, Step, StepIndex},
            table::Change,
        },
        proxy::{direct_access::Bypass, gate::Gate},
        testbed::{
            app_startup,
            checkpoints::Checkpoints,
            commands::{Commands, Identity},
            context::Context,
            database::{
                server::Server,
                store::{SequenceTargets, Store},
                templates::Templates,
            },
            environment::Addresses,
            files::FileSnapshot,
            redis_seed::RedisSeed,
            seed::Seed,
            worker_startup,
        },
        waits,
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        process_group::Process,
    },
};

/// Dropping it kills the processes and the servers.
pub(crate) struct Testbed<'a> {
    pub context: &'a Context<'a>,
    pub commands: Commands<'a>,
    /// The SQL databases, the main one first.
    pub stores: Vec<Store>,
    /// `None` if Redis is not installed.
    pub redis: Option<RedisSeed>,
    /// The addresses of each slot, and its application or worker.
    pub addresses: BTreeMap<Slot, Addresses>,
    pub processes: EnumMap<Slot, Option<Process>>,
    /// The relay in front of each application.
    pub relays: BTreeMap<Slot, SocketAddr>,
    pub seed: Option<Rc<Seed>>,
    /// Of the database, and of Redis if it is installed.
    pub versions: Vec<String>,
    /// The tables that the idle workers write.
    pub heartbeats: BTreeSet<String>,
    pub has_undo_log: bool,
    pub checkpoints: Checkpoints,
    /// What the folders of `files` hold in the seed.
    pub(super) file_seed: FileSnapshot,
    /// What they held before the application started.
    files_after_setup: FileSnapshot,
    /// Whether a run has used it since it was restored.
    is_used: bool,
    pub setup_addresses: Option<Addresses>,
    sequence_targets: Vec<SequenceTargets>,
    /// Whether two actors have inserted rows into tables that the seed lacks.
    shares_new_table: bool,
    proxies: JoinSet<()>,
    templates: Option<Templates>,
    may_use_templates: bool,
    server: Option<Server>,
    redis_server: Option<Embedded>,
}

impl Testbed<'_> {
    pub(super) async fn describe(&mut self) -> Fallible<()> {
        let mut catalog = Catalog { is_mutable: !self.has_undo_log, ..Catalog::default() };
        for store in &mut self.stores {
            store.describe(&mut catalog).await?;
            for table in &store.tables {
                let columns = table.columns.iter().map(|column| column.name.as_str());
                self.context.project.secrets.add_names(columns.chain([table.name.as_str()]));
            }
        }
        self.gate().set_catalog(catalog);
        Ok(())
    }

    /// Starts those that do not run. The workers come first, so that an application's own consumer
    /// is recognized before it takes a job.
    async fn start_processes(&mut self) -> Fallible<()> {
        let project = self.commands.project;
        if let Some(worker) =
            project.worker.as_ref().filter(|_| self.processes[Slot::Worker2].is_none())
        {
            let identities = Slot::WORKERS.map(|slot| self.identity(slot));
            let workers = worker_startup::start(&self.commands, worker, &identities).await?;
            for (slot, worker) in Slot::WORKERS.into_iter().zip(workers) {
                self.adopt(slot, worker);
            }
        }
        // One after the other, because both may write the same cache files or run migrations.
        for slot in Slot::OPERATIONS {
            if let Some(serve) = project.serve.as_ref().filter(|_| self.processes[slot].is_none()) {
                let app = app_startup::start(&self.commands, serve, &self.identity(slot)).await?;
                self.adopt(slot, app);
            }
        }
        Ok(())
    }

    fn adopt(&mut self, slot: Slot, process: Process) {
        self.gate().record_start(slot, process.ids().first().copied());
        self.processes[slot] = Some(process);
    }

    fn identity(&self, slot: Slot) -> Identity {
        Identity { at: self.addresses[&slot], buyer: slot.buyer(), token: None }
    }

    pub(crate) fn ports(&self) -> BTreeSet<u16> {
        let addresses = self
            .addresses
            .values()
            .flat_map(|at| [at.app, at.database, at.redis, at.smtp, at.stub]);
        addresses.chain(self.relays.values().copied()).map(|address| address.port()).collect()
    }

    /// Whether its setup has created a database on the user's server, which testbeds would share.
    pub(crate) fn has_named_databases(&self) -> bool {
        !self.commands.environment.login.created.is_empty()
    }

    pub(crate) fn gate(&self) -> &Gate {
        &self.commands.gate
    }

    /// Kills the processes of these slots, and waits until their locks are released.
    pub(crate) async fn stop(&mut self, slots: &[Slot]) -> Fallible<()> {
        self.kill(slots).await;
        self.await_disconnects(slots).await
    }

    async fn kill(&mut self, slots: &[Slot]) {
        let processes = slots.iter().filter_map(|slot| self.processes[*slot].take());
        join_all(processes.map(Process::end)).await;
        self.gate().record_stop(slots);
    }

    /// The next reset starts them again.
    pub(crate) async fn stop_all(&mut self) -> Fallible<()> {
        self.stop(&Slot::ALL).await
    }

    /// Clears what a run that failed halfway has left, so that another pair can be checked.
    pub(crate) async fn recover(&mut self) -> Fallible<()> {
        self.gate().end_run();
        self.stop_all().await?;
        self.gate().recover();
        for store in &mut self.stores {
            store.execute("ROLLBACK").await?;
        }
        self.end_file_writes()
    }

    /// Until the next run, a change in the folders of `files` may be another program's.
    pub(crate) fn end_file_writes(&self) -> Fallible<()> {
        /// Enough for an error and its stack trace.
        const TAIL: usize = 16 << 10;
        let mut files = self.context.files.borrow_mut();
        let tail =
            |process: &Process| process.output_since(process.output_length().saturating_sub(TAIL));
        files.check_outputs(self.processes.values().flatten().map(tail))?;
        files.end_run()
    }

    /// Brings back the seed. With `restarts`, the processes also lose what they have cached.
    pub(crate) async fn reset(
        &mut self,
        is_ignored: &dyn Fn(&str) -> bool,
        restarts: bool,
    ) -> Fallible<()> {
        let is_used = mem::replace(&mut self.is_used, true);
        // Without the undo log, the database is replaced, which breaks every connection.
        let needs_new_processes = restarts || !self.has_undo_log;
        if is_used && needs_new_processes {
            self.stop_all().await?;
        }

        if let Some(redis) = &mut self.redis {
            redis.restore().await?;
        }
        self.context.files.borrow_mut().begin_run(Some(&self.file_seed))?;
        if self.has_undo_log {
            for store in &mut self.stores {
                store.restore(is_ignored).await?;
            }
            if self.take_bypass() >= Bypass::Rows {
                self.raise_sequences().await?;
            }
            self.start_processes().await?;
        } else if is_used {
            self.restart_server().await?;
            self.open().await?;
        }

        for (store, targets) in self.stores.iter_mut().zip(mem::take(&mut self.sequence_targets)) {
            store.advance_sequences(targets).await?;
        }
        self.gate().begin_run();
        Ok(())
    }

    pub(crate) fn take_bypass(&self) -> Bypass {
        self.gate().update_direct(|direct| mem::take(&mut direct.bypass))
    }

    /// Undoes every restart of a sequence since the recording began.
    pub(super) async fn raise_sequences(&mut self) -> Fallible<()> {
        for (store, marks) in self.stores.iter_mut().zip(&mut self.checkpoints.sequences) {
            store.raise_sequences(marks).await?;
        }
        Ok(())
    }

    /// How the committed rows differ from the seed.
    pub(crate) async fn changes(&mut self) -> Fallible<Vec<Change>> {
        let mut changes = Vec::new();
        for store in &mut self.stores {
            changes.extend(store.changes().await?);
        }
        Ok(changes)
    }

    /// Makes the next run continue each sequence apart from the others.
    pub(crate) async fn spread_sequences(&mut self) -> Fallible<()> {
        self.sequence_targets.clear();
        for store in &mut self.stores {
            self.sequence_targets.push(store.sequence_targets(self.shares_new_table).await?);
        }
        Ok(())
    }

    /// Follows a step that the server has answered, and whose client still waits.
    ///
    /// A table that the application creates on first use would have the same ids in every run, and
    /// they would be compared as constants. So its sequence continues like any other. That of a
    /// migration does not: only one actor fills such a table, and may rely on its ids.
    pub(crate) async fn follow_new_tables(&mut self, index: StepIndex) -> Fallible<()> {
        if self.has_undo_log {
            return Ok(());
        }
        let is_definition = {
            let steps = &self.commands.gate.borrow().steps;
            let fills_new_table = |step: &Step| {
                step.statement.is_insert() && step.statement.target.is_none() && step.has_effect()
            };
            let step = &steps[index];
            self.shares_new_table |= fills_new_table(step)
                && steps.iter().any(|other| other.slot != step.slot && fills_new_table(other));
            step.statement.facts.is_definition
        };
        for store in self.stores.iter_mut().filter(|_| is_definition) {
            store.advance_new_sequences().await?;
        }
        Ok(())
    }

    /// Waits until the database has released the locks of the clients that have exited. Those of
    /// `slots` that have no process must have closed every connection.
    pub(crate) async fn await_disconnects(&mut self, slots: &[Slot]) -> Fallible<()> {
        let deadline = Instant::now() + waits::DISCONNECT;
        self.await_closed_connections(slots, deadline).await?;

        // The server notices a closed connection only when its statement has ended.
        let closed = self.gate().take_closed();
        while !closed.is_empty() && self.stores[0].has_any(&closed).await? {
            if Instant::now() > deadline {
                return inconclusive("a statement kept running after its client had disconnected");
            }
            time::sleep(waits::FIRST_TICK).await;
        }
        Ok(())
    }

    async fn await_closed_connections(&self, slots: &[Slot], deadline: Instant) -> Fallible<()> {
        let mut changes = self.gate().subscribe();
        let closed = changes.wait_for(|it| {
            slots
                .iter()
                .all(|slot| self.processes[*slot].is_some() || it.clients[*slot].connections == 0)
        });
        if time::timeout_at(deadline, closed).await.is_err() {
            return inconclusive(
                "a process outlived the command, and kept its connection. Start servers with --serve",
            );
        }
        Ok(())
    }

    /// Whether its server reports that a session waits for a lock.
    pub(crate) async fn is_waiting(&mut self, session: Option<SessionId>) -> Fallible<bool> {
        match (session, &mut self.redis) {
            (Some(SessionId::Sql(id)), _) => self.stores[0].is_waiting(id).await,
            (Some(SessionId::Redis(address)), Some(redis)) => redis.is_waiting(address).await,
            _ => Ok(false),
        }
    }

    /// Adds the output of a slot's command and process to the reason for a failure.
    pub(crate) async fn explain(
        &self,
        reason: &str,
        slot: Slot,
        command: Option<&Process>,
    ) -> Inconclusive {
        let programs = [("command", command), (slot.process_name(), self.processes[slot].as_ref())];
        let programs: Vec<_> =
            programs.into_iter().filter_map(|(name, it)| Some((name, it?))).collect();
        self.commands.explain(reason, &programs).await
    }
}
