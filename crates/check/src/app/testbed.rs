//! The private servers, their proxies, and one instance of the application per buyer.

use std::{collections::BTreeSet, mem, sync::Arc};

use futures_util::future::try_join;
use tokio::{
    task::JoinSet,
    time::{self, Duration, Instant},
};

use crate::{
    app::{
        args::{CheckAppArgs, Dialect},
        commands::{Commands, reserve_port},
        database::{self, Database},
        environment::{Addresses, Environment},
        gate::{Gate, SessionId},
        plan::Buyer,
        proxy::{self, Protocol},
        redis_seed::RedisSeed,
    },
    engine::{
        inconclusive::{Inconclusive, Measured, inconclusive},
        process_group::Process,
    },
};
use locklab_embedded::Embedded;
use locklab_shop::backends::version::ServerVersion;

/// How long the servers may take to notice that a client is gone.
const DISCONNECT_TIMEOUT: Duration = Duration::from_secs(20);

/// Dropping it kills the applications and the servers.
pub(crate) struct Testbed<'a> {
    pub commands: Commands<'a>,
    pub database: Database,
    pub redis: RedisSeed,
    pub addresses: [Addresses; 2],
    pub apps: [Option<Process>; 2],
    pub versions: Vec<ServerVersion>,
    _proxies: JoinSet<()>,
    _servers: [Embedded; 2],
}

impl<'a> Testbed<'a> {
    /// Starts the servers, runs the setup, starts the applications, and saves the seed.
    pub(crate) async fn start(args: &'a CheckAppArgs, progress: &dyn Fn(String)) -> Measured<Self> {
        let start_redis = async { Ok(locklab_embedded::redis::start().await?) };
        let (sql, redis) =
            try_join(Box::pin(database::start_server(args.db)), Box::pin(start_redis)).await?;
        let gate = Gate::default();
        let mut proxies = JoinSet::new();
        let mut ports = Vec::new();
        let mut listen = async |buyer| -> Measured<Addresses> {
            let (port, app) = reserve_port()?;
            ports.push(port);
            Ok(Addresses {
                database: proxy::start(
                    &mut proxies,
                    Protocol::Sql(args.db),
                    sql.address(),
                    &gate,
                    buyer,
                )
                .await?,
                redis: proxy::start(&mut proxies, Protocol::Redis, redis.address(), &gate, buyer)
                    .await?,
                app,
            })
        };
        let setup = listen(None).await?;
        let addresses = [listen(Some(Buyer::A)).await?, listen(Some(Buyer::B)).await?];
        drop(ports);
        let environment = Environment::new(args.db, sql.password(), redis.password());
        let commands = Commands { args, environment, gate };

        progress("Running the setup".to_owned());
        commands.run_setup(setup).await?;
        progress("Starting the application".to_owned());
        let apps = start_apps(&commands, addresses).await?;
        let (database, catalog) = Database::track(&sql, args.db).await?;
        if database.tables.is_empty() {
            return inconclusive(
                "the setup command created no table in the database `locklab`. Make it run your \
                 migrations against DATABASE_URL",
            );
        }
        commands.gate.send_modify(|it| it.catalog = Some(Arc::new(catalog)));
        let backend = if args.db == Dialect::Mysql { "mysql" } else { "postgres" };
        let version = |backend, server: &Embedded| ServerVersion {
            backend,
            version: server.version().unwrap_or("unknown").to_owned(),
        };
        Ok(Self {
            commands,
            database,
            redis: RedisSeed::save(&redis).await?,
            addresses,
            apps,
            versions: vec![version(backend, &sql), version("redis", &redis)],
            _proxies: proxies,
            _servers: [sql, redis],
        })
    }

    pub(crate) fn gate(&self) -> &Gate {
        &self.commands.gate
    }

    /// Brings back the seed. With `restarts_apps`, the applications also forget what they have
    /// cached.
    pub(crate) async fn reset(
        &mut self,
        ignored: &BTreeSet<usize>,
        restarts_apps: bool,
    ) -> Measured<()> {
        if restarts_apps {
            self.apps = [None, None];
            self.await_disconnects().await?;
        }
        self.database.restore(ignored).await?;
        self.redis.restore().await?;
        if restarts_apps {
            self.apps = start_apps(&self.commands, self.addresses).await?;
        }
        self.gate().send_modify(|it| it.idle.clear());
        Ok(())
    }

    /// Waits until the database has released the locks of the clients that have exited.
    pub(crate) async fn await_disconnects(&mut self) -> Measured<()> {
        let deadline = Instant::now() + DISCONNECT_TIMEOUT;
        if self.apps.iter().all(Option::is_none) {
            let mut changes = self.gate().subscribe();
            if time::timeout_at(deadline, changes.wait_for(|it| it.connections == [0; 2]))
                .await
                .is_err()
            {
                return inconclusive(
                    "a process outlived the command, and kept its connection. Start servers with --serve",
                );
            }
        }
        let mut closed = Vec::new();
        self.gate().send_modify(|it| closed = mem::take(&mut it.closed));
        while !closed.is_empty() && self.database.has_any(&closed).await? {
            if Instant::now() > deadline {
                return inconclusive("a statement kept running after its client had disconnected");
            }
            time::sleep(Duration::from_millis(2)).await;
        }
        Ok(())
    }

    /// Whether its server reports that a session waits for a lock.
    pub(crate) async fn is_waiting(&mut self, session: Option<SessionId>) -> Measured<bool> {
        match session {
            Some(SessionId::Sql(id)) => self.database.is_waiting(id).await,
            Some(SessionId::Redis(address)) => self.redis.is_waiting(address).await,
            None => Ok(false),
        }
    }

    /// Adds the output of a buyer's command and application to the reason for a failure.
    pub(crate) async fn explain(
        &self,
        reason: &str,
        buyer: Buyer,
        command: Option<&Process>,
    ) -> Inconclusive {
        let programs = [("command", command), ("application", self.apps[buyer as usize].as_ref())];
        let programs: Vec<_> =
            programs.into_iter().filter_map(|(name, it)| Some((name, it?))).collect();
        self.commands.explain(reason, &programs).await
    }
}

/// One after the other, because both may write the same cache files or run migrations.
async fn start_apps(
    commands: &Commands<'_>,
    addresses: [Addresses; 2],
) -> Measured<[Option<Process>; 2]> {
    let first = commands.start_app(addresses[0], Buyer::A).await?;
    Ok([first, commands.start_app(addresses[1], Buyer::B).await?])
}
