//! One testbed: a database and a Redis, one application for each operation, and the workers.

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
    net::SocketAddr,
    rc::Rc,
    sync::Arc,
};

use enum_map::EnumMap;
use futures_util::future::{join_all, try_join};
use locklab_embedded::{Embedded, EmbeddedError};
use tokio::{
    task::JoinSet,
    time::{self, Instant},
};

use crate::{
    app::{
        model::{
            ids::Slot,
            login::Login,
            statement::{catalog::Catalog, dialect::Dialect},
            step::{SessionId, Step, StepIndex},
            table::Change,
        },
        project::prerequisites::{self, Package},
        proxy::{self, Protocol, RedisServer, direct_access::Bypass, gate::Gate},
        testbed::{
            app_startup,
            checkpoints::Checkpoints,
            commands::{Commands, Identity, announcing_refusals, pid_folder, reserve_port},
            context::Context,
            database::{
                server::Server,
                store::{SequenceTargets, Store},
                templates::Templates,
            },
            environment::{Addresses, Environment},
            files::FileSnapshot,
            isolation,
            redis_dump::RedisDump,
            redis_seed::RedisSeed,
            seed::{Seed, SeedCache},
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

impl<'a> Testbed<'a> {
    /// Starts the servers from `seed`, or else runs the setup. Then it starts the user's processes.
    pub(crate) async fn start(context: &'a Context<'a>, seed: Option<Rc<Seed>>) -> Fallible<Self> {
        let project = context.project;
        let cache = if seed.is_some() { None } else { SeedCache::of(project)? };
        let seed = seed.or_else(|| cache.as_ref()?.find().map(Rc::new));
        let mut testbed = Self::start_servers(context, seed).await?;
        if testbed.seed.is_none() {
            context.progress("Running the setup");
            testbed.run_setup().await?;
            if cache.is_some() || project.jobs > 1 || !testbed.has_undo_log {
                testbed.save_seed(cache.as_ref()).await?;
            }
        }
        context.progress("Starting the application");
        context.files.borrow_mut().begin_run(None)?;
        announcing_refusals(context, Box::pin(testbed.open())).await?;
        testbed.end_file_writes()?;
        testbed.file_seed = context.files.borrow_mut().snapshot()?;
        let heartbeats = worker_startup::heartbeat_tables(&testbed.gate().borrow().worker_idle);
        testbed.heartbeats = heartbeats;
        Ok(testbed)
    }

    async fn start_servers(context: &'a Context<'a>, seed: Option<Rc<Seed>>) -> Fallible<Self> {
        let project = context.project;
        let mut environment = Environment::new(project.db.dialect());
        environment.public_address = context.public_address;
        let start_database = async {
            let server = match &seed {
                _ if context.external.is_some() || !project.db.is_sql() => return Ok(None),
                Some(seed) => Server::start_from(project.db.dialect(), &seed.database())
                    .await
                    .map_err(|it| seed.explain(it)),
                None => Server::start(project.db.dialect(), &environment.other_databases()).await,
            };
            server
                .map(Some)
                .map_err(|it| prerequisites::missing(project).map_or(it, Inconclusive::new))
        };
        let start_redis = async {
            match locklab_embedded::redis::start().await {
                Err(EmbeddedError::NotInstalled(_)) if project.db.is_sql() => Ok(None),
                Err(EmbeddedError::NotInstalled(_)) => inconclusive(format!(
                    "Redis is not installed. {}",
                    prerequisites::hint(&[Package::Redis])
                )),
                started => Ok(Some(started?)),
            }
        };
        let (server, redis_server) =
            try_join(Box::pin(start_database), Box::pin(start_redis)).await?;
        let version = |version: Option<&str>| version.unwrap_or("unknown").to_owned();
        let external = context.external.as_ref().map(|it| it.version.as_str());
        let database = external.or_else(|| server.as_ref()?.process.version());
        let mut versions = Vec::from_iter(project.db.is_sql().then(|| version(database)));
        let mut redis = None;
        if let Some(server) = &redis_server {
            server.password().clone_into(&mut environment.redis_password);
            versions.push(version(server.version()));
            let redis = redis.insert(RedisSeed::connect(server, project.worker.is_some()).await?);
            if let Some(seed) = &seed {
                redis.load(&seed.redis()?).await?;
            }
        }
        let mut testbed = Self {
            context,
            commands: Commands {
                project,
                environment,
                hooks: None,
                temp_folder: None,
                pid_folder: pid_folder(project)?,
                gate: Gate::new(project.secrets.clone()),
            },
            stores: Vec::new(),
            redis,
            addresses: BTreeMap::new(),
            processes: Default::default(),
            relays: BTreeMap::new(),
            seed,
            versions,
            heartbeats: BTreeSet::new(),
            has_undo_log: context.copy_reason().is_none(),
            checkpoints: Checkpoints::default(),
            file_seed: FileSnapshot::default(),
            is_used: false,
            setup_addresses: None,
            sequence_targets: Vec::new(),
            shares_new_table: false,
            proxies: JoinSet::new(),
            templates: None,
            may_use_templates: true,
            server: None,
            redis_server,
        };
        match server {
            Some(server) => testbed.use_server(server),
            None => testbed.use_new_database().await?,
        }
        context.gates.add(testbed.gate());
        let at = testbed.listen(None).await?;
        testbed.setup_addresses = Some(at);
        for slot in Slot::ALL {
            let at = testbed.listen(Some(slot)).await?;
            testbed.addresses.insert(slot, at);
        }
        for slot in Slot::OPERATIONS {
            let relay = Protocol::Http(testbed.addresses[&slot].app);
            let gate = &testbed.commands.gate;
            testbed
                .relays
                .insert(slot, proxy::start(&mut testbed.proxies, relay, gate, Some(slot)).await?);
        }
        Ok(testbed)
    }

    fn use_server(&mut self, server: Server) {
        self.gate().set_database(server.process.address());
        self.commands.environment.login = Login::embedded(server.process.password());
        self.server = Some(server);
    }

    /// Replaces its database on the user's server with an empty one.
    async fn use_new_database(&mut self) -> Fallible<()> {
        let Some(server) = &self.context.external else { return Ok(()) };
        self.stores.clear();
        // The setup may create its own databases again. Those of other jobs are still in use.
        let is_alone = self.context.project.jobs == 1 || self.has_named_databases();
        if is_alone {
            server.drop_all().await?;
        }
        let login = server.create_database().await?;
        let old = mem::replace(&mut self.commands.environment.login, login);
        self.gate().set_guard(Arc::clone(&server.guard));
        self.gate().set_database(server.address);
        if old.is_external && !is_alone {
            server.drop_database(&old.database).await
        } else {
            Ok(())
        }
    }

    async fn run_setup(&mut self) -> Fallible<()> {
        self.context.files.borrow_mut().begin_setup()?;
        self.commands.temp_folder = self.context.files.borrow().temp_folder();
        let owned =
            || self.context.external.as_ref().map(|it| it.guard.owned()).unwrap_or_default();
        let before = owned();
        if let Some(at) = self.setup_addresses {
            self.commands.run_setup(at, self.context).await?;
        }
        self.commands.environment.login.created = &owned() - &before;
        self.context.files.borrow_mut().end_setup()
    }

    /// Starts the proxies of a slot, or of the setup.
    async fn listen(&mut self, slot: Option<Slot>) -> Fallible<Addresses> {
        let Commands { project, gate, .. } = &self.commands;
        let redis = self.redis_server.as_ref().map(|server| RedisServer {
            address: server.address(),
            // With isolation, only the user's commands can reach the proxy.
            password: isolation::is_active().then(|| server.password().to_owned()),
        });
        let mut start =
            async |protocol| proxy::start(&mut self.proxies, protocol, gate, slot).await;
        Ok(Addresses {
            database: start(Protocol::Sql(project.db.dialect())).await?,
            redis: start(Protocol::Redis(redis)).await?,
            stub: start(Protocol::Stub(
                Arc::clone(&project.stub_replies),
                self.context.gates.clone(),
            ))
            .await?,
            smtp: start(Protocol::Smtp(self.context.gates.clone())).await?,
            app: reserve_port()?,
        })
    }

    async fn save_seed(&mut self, cache: Option<&SeedCache>) -> Fallible<()> {
        let Some(server) = self.server.take() else { return Ok(()) };
        let dump = match &mut self.redis {
            Some(redis) => redis.dump().await?,
            None => RedisDump::default(),
        };
        self.seed = Some(Rc::new(Seed::save(server, &dump, cache).await?));
        self.restart_server().await
    }

    async fn restart_server(&mut self) -> Fallible<()> {
        // The user's server cannot be copied, so the setup runs again.
        let Some(seed) = self.seed.clone() else {
            self.use_new_database().await?;
            if let Some(redis) = &mut self.redis {
                redis.load(&RedisDump::default()).await?;
            }
            return self.run_setup().await;
        };
        self.stores.clear();
        let dialect = self.commands.project.db.dialect();
        let had_templates = self.templates.is_some();
        if let Some(templates) = &mut self.templates
            && templates.restore().await.unwrap_or(false)
        {
            return Ok(());
        }
        self.templates = None;
        self.server = None;
        let server = Server::start_from(dialect, &seed.database()).await?;
        let address = server.process.address();
        self.use_server(server);
        // Templates that have failed once would fail in every run.
        self.may_use_templates &= !had_templates;
        if self.may_use_templates && dialect == Dialect::Postgres && !self.has_undo_log {
            self.templates =
                Templates::create(&self.commands.environment.login, address).await.ok();
        }
        Ok(())
    }

    /// Starts the user's processes, and makes what the servers then contain the seed.
    async fn open(&mut self) -> Fallible<()> {
        let address = self.gate().borrow().database;
        if let Some(address) = address {
            let login = &self.commands.environment.login;
            self.stores =
                Store::open_all(login, address, self.commands.project.db.dialect()).await?;
        }
        if self.commands.project.worker.is_some() {
            self.describe().await?;
        }
        self.start_processes().await?;
        // An application may migrate when it starts.
        self.describe().await?;
        // The client of a recording may migrate too.
        let project = self.commands.project;
        let lacks_tables = project.db.is_sql() && self.stores.iter().all(|it| it.tables.is_empty());
        if lacks_tables && self.has_undo_log && project.recording.is_none() {
            return self.context.require_copy("the setup created no table");
        }
        for store in &mut self.stores {
            match store.track(self.has_undo_log).await {
                Err(Inconclusive { reason, .. }) if self.has_undo_log => {
                    return self.context.require_copy(format!(
                        "Locklab cannot add its triggers, perhaps because of an open transaction \
                         of the application ({reason})"
                    ));
                }
                tracked => tracked?,
            }
        }
        match &mut self.redis {
            Some(redis) => redis.save().await,
            None => Ok(()),
        }
    }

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
        let processes = slots.iter().filter_map(|slot| self.processes[*slot].take());
        join_all(processes.map(Process::end)).await;
        self.gate().record_stop(slots);
        self.await_disconnects(slots).await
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
        if is_used && (restarts || !self.has_undo_log) {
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
        let closed = self.gate().take_closed();
        while !closed.is_empty() && self.stores[0].has_any(&closed).await? {
            if Instant::now() > deadline {
                return inconclusive("a statement kept running after its client had disconnected");
            }
            time::sleep(waits::FIRST_TICK).await;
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
