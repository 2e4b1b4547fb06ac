//! Starts the servers and the proxies of a testbed, and makes the seed.

use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
    sync::Arc,
};

use futures_util::future::try_join;
use locklab_embedded::{Embedded, EmbeddedError};
use tokio::task::JoinSet;

use crate::{
    app::{
        model::{ids::Slot, login::Login},
        project::{
            prerequisites::{self, Package},
            settings::Project,
        },
        proxy::{self, Protocol, RedisServer, gate::Gate},
        testbed::{
            app_ports::reserve_port,
            checkpoints::Checkpoints,
            commands::{Commands, announcing_refusals, pid_folder},
            context::Context,
            database::{server::Server, store::Store},
            environment::{Addresses, Environment},
            files::FileSnapshot,
            hooks::TraceId,
            redis_seed::RedisSeed,
            seed::{Seed, SeedCache},
            servers::Testbed,
            worker_startup,
        },
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        isolation,
    },
};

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
            // By the next check, by another job, or by every run if the check has to start over.
            let may_start_over = project.db.is_sql() && project.recording.is_none();
            if cache.is_some() || project.jobs > 1 || may_start_over {
                testbed.files_after_setup = context.files.borrow_mut().snapshot()?;
                testbed.save_seed(cache.as_ref()).await?;
            }
        }

        match testbed.start_application().await {
            Err(_) if testbed.needs_copies() => Box::pin(testbed.switch_to_copies()).await?,
            started => started?,
        }
        Ok(testbed)
    }

    pub(super) async fn start_application(&mut self) -> Fallible<()> {
        let context = self.context;
        context.progress("Starting the application");
        context.files.borrow_mut().begin_run(None)?;
        announcing_refusals(context, Box::pin(self.open())).await?;
        self.end_file_writes()?;
        self.file_seed = context.files.borrow_mut().snapshot()?;
        let heartbeats = worker_startup::heartbeat_tables(&self.gate().borrow().worker_idle);
        self.heartbeats = heartbeats;
        Ok(())
    }

    async fn start_servers(context: &'a Context<'a>, seed: Option<Rc<Seed>>) -> Fallible<Self> {
        let project = context.project;
        let mut environment = Environment::new(project.db.dialect());
        environment.public_address = context.public_address;
        let database = Box::pin(start_database(context, seed.as_deref(), &environment));
        let (server, redis_server) = try_join(database, Box::pin(start_redis(project))).await?;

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
                redis.load(&seed.redis.keys).await?;
                redis.load_functions(seed.redis.functions.as_deref()).await?;
            }
        }

        let mut testbed = Self {
            context,
            commands: Commands {
                project,
                environment,
                redis_router: &context.redis_router,
                hooks: None,
                trace_id: TraceId::random(),
                earlier_logins: 0.into(),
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
            files_after_setup: FileSnapshot::default(),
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
        testbed.start_proxies().await?;
        Ok(testbed)
    }

    /// Each slot has proxies of its own, so the port of a connection tells whose statements it has.
    async fn start_proxies(&mut self) -> Fallible<()> {
        self.setup_addresses = Some(self.listen(None).await?);
        for slot in Slot::ALL {
            let at = self.listen(Some(slot)).await?;
            self.addresses.insert(slot, at);
        }

        for slot in Slot::OPERATIONS {
            let relay = Protocol::Http(self.addresses[&slot].app);
            let address =
                proxy::start(&mut self.proxies, relay, &self.commands.gate, Some(slot)).await?;
            self.relays.insert(slot, address);
        }
        Ok(())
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
            redis: start(Protocol::Redis(redis, self.context.redis_router.clone())).await?,
            stub: start(Protocol::Stub(
                Arc::clone(&project.stub_replies),
                self.context.gates.clone(),
            ))
            .await?,
            smtp: start(Protocol::Smtp(self.context.gates.clone())).await?,
            app: reserve_port()?,
        })
    }

    pub(super) fn use_server(&mut self, server: Server) {
        self.gate().set_database(server.process.address());
        self.commands.environment.login = Login::embedded(server.process.password());
        self.server = Some(server);
    }

    /// Creates its database on the user's server, empty or from the seed.
    async fn use_new_database(&mut self) -> Fallible<()> {
        let Some(server) = &self.context.external else { return Ok(()) };
        self.commands.environment.login = match &self.seed {
            Some(seed) => server.restore(seed.backup()?, &server.new_name()).await?,
            None => server.create_database().await?,
        };
        self.gate().set_guard(Arc::clone(&server.guard));
        self.gate().set_database(server.address);
        Ok(())
    }

    async fn run_setup(&mut self) -> Fallible<()> {
        self.context.files.borrow_mut().begin_setup()?;
        self.commands.temp_folder = self.context.files.borrow().temp_folder();
        let owned =
            || self.context.external.as_ref().map(|it| it.guard.owned()).unwrap_or_default();
        let before = owned();
        let result = match self.setup_addresses {
            Some(at) => self.commands.run_setup(at, self.context).await,
            None => Ok(()),
        };
        self.commands.environment.login.created = &owned() - &before;
        self.context.files.borrow_mut().end_setup(result)
    }

    /// Starts the user's processes, and makes what the servers then contain the seed.
    pub(super) async fn open(&mut self) -> Fallible<()> {
        let address = self.gate().borrow().database;
        if let Some(address) = address {
            let login = &self.commands.environment.login;
            self.stores =
                Store::open_all(login, address, self.commands.project.db.dialect()).await?;
        }

        // A worker polls at once, and the catalog tells what its statements do.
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
}

/// `None` if the user provides the server, or if there is only Redis.
async fn start_database(
    context: &Context<'_>,
    seed: Option<&Seed>,
    environment: &Environment,
) -> Fallible<Option<Server>> {
    let project = context.project;
    if context.external.is_some() || !project.db.is_sql() {
        return Ok(None);
    }

    let dialect = project.db.dialect();
    let server = match seed {
        Some(seed) => {
            Server::start_from(dialect, &seed.database()).await.map_err(|it| seed.explain(it))
        }
        None => Server::start(dialect, &environment.other_databases()).await,
    };
    server.map(Some).map_err(|it| prerequisites::missing(project).map_or(it, Inconclusive::new))
}

/// `None` if Redis is not installed, and the application may do without it.
async fn start_redis(project: &Project) -> Fallible<Option<Embedded>> {
    match locklab_embedded::redis::start().await {
        Err(EmbeddedError::NotInstalled(_)) if project.db.is_sql() => Ok(None),
        Err(EmbeddedError::NotInstalled(_)) => inconclusive(format!(
            "Redis is not installed. {}",
            prerequisites::hint(&[Package::Redis])
        )),
        started => Ok(Some(started?)),
    }
}
