//! A server of the user's, on which Locklab creates its databases and drops them again.

use std::{
    io::{self, Write},
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use tokio::task::JoinSet;

use crate::{
    app::{
        model::{login::Login, statement::dialect::Dialect},
        project::server_url::ServerUrl,
        proxy::database_guard::{DatabaseGuard, Inventory},
        testbed::database::{connection::Connection, mysql_dump, postgres},
    },
    engine::{
        inconclusive::{Fallible, Inconclusive, inconclusive},
        isolation,
    },
};

pub(crate) struct ExternalServer {
    /// Where it is reached, also from inside the isolation.
    pub address: SocketAddr,
    pub version: String,
    pub(super) dialect: Dialect,
    /// Its database is the one that the user named. Nothing is written there.
    pub(super) login: Login,
    pub guard: Arc<DatabaseGuard>,
    _forwarder: JoinSet<()>,
}

impl ExternalServer {
    pub(crate) async fn connect(url: &ServerUrl) -> Fallible<Self> {
        let ServerUrl { dialect, host, port, user, password, mut database } = url.clone();
        isolation::connect((host.clone(), port)).await.map_err(|error| {
            Inconclusive::new(format!(
                "cannot reach the server of --db-server, {url:?}: {error}. Check its address, and \
                 wait until it has started"
            ))
        })?;
        if database.is_empty() && dialect == Dialect::Postgres {
            "postgres".clone_into(&mut database);
        }
        let mut forwarder = JoinSet::new();
        let address =
            isolation::forward(&mut forwarder, (Ipv4Addr::LOCALHOST, 0).into(), (host, port))
                .await?;
        let login = Login { user, password, database, is_external: true, ..Login::default() };
        let inventory = inventory(login.url(dialect.into(), address, &login.database), dialect);
        let mut server = Self {
            address,
            version: String::new(),
            dialect,
            guard: Arc::new(DatabaseGuard::new(dialect, login.database.clone(), inventory)),
            login,
            _forwarder: forwarder,
        };
        let mut connection = server.open().await?;
        server.guard.refresh().await?;
        let versions = connection.texts("SELECT version()").await?;
        let words = versions.iter().flat_map(|[it]| it.split(' ')).take(2);
        server.version = words.collect::<Vec<_>>().join(" ");
        let missing = server.missing_privileges(&mut connection).await;
        server.drop_all().await?;
        match missing? {
            missing if missing.is_empty() => Ok(server),
            missing => inconclusive(format!(
                "the user `{}` of --db-server lacks {}. Your commands get that user's \
                 rights, so grant that, or use the superuser, only on a disposable server",
                url.user,
                missing.join("; and ")
            )),
        }
    }

    pub(super) async fn open(&self) -> Fallible<Connection> {
        let url = self.login.url(self.dialect.into(), self.address, &self.login.database);
        Connection::open(&url, self.dialect).await.map_err(|failure| {
            failure.explain(|error| {
                format!(
                    "cannot log in to the server of --db-server: {error}. Check the user and the \
                 password, and that it accepts connections without TLS"
                )
            })
        })
    }

    /// Tries what a check needs.
    async fn missing_privileges(&self, connection: &mut Connection) -> Fallible<Vec<&'static str>> {
        let name = self.new_name();
        let needs = match self.dialect {
            Dialect::Postgres => vec![
                (format!("CREATE DATABASE {name}"), "CREATEDB"),
                (
                    "SET session_replication_role = replica".to_owned(),
                    "SET ON PARAMETER session_replication_role, which restores the seed",
                ),
            ],
            Dialect::Mysql => vec![
                ("SHOW ENGINE INNODB STATUS".to_owned(), "PROCESS, which shows lock waits"),
                (
                    format!(
                        "CREATE DATABASE {name}; CREATE TABLE {name}.t (a int); CREATE TRIGGER \
                         {name}.t AFTER INSERT ON {name}.t FOR EACH ROW BEGIN END"
                    ),
                    "ALL on the databases `locklab\\_%`, and with a binary log SUPER, for triggers",
                ),
            ],
        };
        let mut missing = Vec::new();
        for (statement, privilege) in needs {
            if connection.query(&statement).await.is_err() {
                missing.push(privilege);
            }
        }
        if missing.iter().any(|it| it.starts_with("CREATEDB") || it.starts_with("ALL")) {
            // Without the privilege to create it, there may be none to drop it.
            self.drop_one(&name).await.ok();
        }
        Ok(missing)
    }

    /// It is recorded first, so that an interrupted `CREATE DATABASE` is undone too.
    pub(crate) fn new_name(&self) -> String {
        let name = format!("locklab_{:016x}", rand::random::<u64>());
        self.guard.own(&name);
        name
    }

    pub(crate) async fn create_database(&self) -> Fallible<Login> {
        let name = self.new_name();
        let mut connection = self.open().await?;
        connection.query(&format!("CREATE DATABASE {name}")).await?;
        if self.dialect == Dialect::Postgres {
            // They only save time, and the second needs a superuser.
            for setting in ["synchronous_commit = off", "deadlock_timeout = '10ms'"] {
                connection.query(&format!("ALTER DATABASE {name} SET {setting}")).await.ok();
            }
        } else {
            self.guard.own(&format!("{name}_undo"));
        }
        Ok(Login { database: name, ..self.login.clone() })
    }

    /// Drops a database of [`Self::create_database`].
    pub(crate) async fn drop_database(&self, name: &str) -> Fallible<()> {
        self.drop_one(name).await?;
        match self.dialect {
            Dialect::Postgres => Ok(()),
            Dialect::Mysql => self.drop_one(&format!("{name}_undo")).await,
        }
    }

    pub(super) async fn drop_one(&self, name: &str) -> Fallible<()> {
        let sql = match self.dialect {
            Dialect::Postgres => {
                format!("DROP DATABASE IF EXISTS {} WITH (FORCE)", postgres::identifier(name))
            }
            // One of the check's databases may have a foreign key into another.
            Dialect::Mysql => format!(
                "SET lock_wait_timeout = 20, foreign_key_checks = 0; DROP DATABASE IF EXISTS {}",
                mysql_dump::identifier(name)
            ),
        };
        let dropped = async { self.open().await?.query(&sql).await };
        let dropped = dropped.await;
        self.guard.release(name);
        dropped.map(drop).map_err(|failure| {
            failure.explain(|error| {
                format!("cannot drop the database {name}: {error}. Drop it yourself")
            })
        })
    }

    /// Drops Locklab's databases, and those that the user's commands have created.
    pub(crate) async fn drop_all(&self) -> Fallible<()> {
        let mut result = Ok(());
        for name in self.guard.owned() {
            result = result.and(self.drop_one(&name).await);
        }
        result
    }
}

fn inventory(url: String, dialect: Dialect) -> Inventory {
    let query = match dialect {
        Dialect::Postgres => "SELECT datname FROM pg_database",
        Dialect::Mysql => "SHOW DATABASES",
    };
    Box::new(move || {
        let url = url.clone();
        Box::pin(async move {
            Ok(Connection::open(&url, dialect).await?.texts::<1>(query).await?.into_flattened())
        })
    })
}

/// A second signal, or a slow `DROP DATABASE` after the first, ends the check before its clean-up.
impl Drop for ExternalServer {
    fn drop(&mut self) {
        for name in self.guard.owned() {
            writeln!(io::stderr(), "locklab: the database {name} may be left. Drop it yourself")
                .ok();
        }
    }
}
