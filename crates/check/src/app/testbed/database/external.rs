//! A server of the user's, on which Locklab creates its databases and drops them again.

use std::{
    cell::RefCell,
    io::{self, Write},
    net::SocketAddr,
};

use tokio::task::JoinSet;

use crate::{
    app::{
        model::{login::Login, statement::dialect::Dialect},
        project::server_url::ServerUrl,
        testbed::{database::connection::Connection, isolation},
    },
    engine::inconclusive::{Inconclusive, Measured, inconclusive},
};

pub(crate) struct ExternalServer {
    /// Where it is reached, also from inside the isolation.
    pub address: SocketAddr,
    pub version: String,
    dialect: Dialect,
    /// Its database is the one that the user named. Nothing is written there.
    login: Login,
    /// The databases that may exist.
    created: RefCell<Vec<String>>,
    _forwarder: JoinSet<()>,
}

impl ExternalServer {
    pub(crate) async fn connect(url: &ServerUrl) -> Measured<Self> {
        let ServerUrl { dialect, host, port, user, password, mut database } = url.clone();
        isolation::connect((host.clone(), port)).await.map_err(|error| {
            Inconclusive(format!(
                "cannot reach the server of --db-server, {url:?}: {error}. Check its address, and \
                 wait until it has started"
            ))
        })?;
        if database.is_empty() && dialect == Dialect::Postgres {
            "postgres".clone_into(&mut database);
        }
        let mut forwarder = JoinSet::new();
        let mut server = Self {
            address: isolation::forward(&mut forwarder, 0, (host, port)).await?,
            version: String::new(),
            dialect,
            login: Login { user, password, database, is_external: true },
            created: RefCell::default(),
            _forwarder: forwarder,
        };
        let mut connection = server.open().await?;
        let versions = connection.texts("SELECT version()").await?;
        let words = versions.iter().flat_map(|[it]| it.split(' ')).take(2);
        server.version = words.collect::<Vec<_>>().join(" ");
        let missing = server.missing_privileges(&mut connection).await;
        server.drop_all().await?;
        match missing? {
            missing if missing.is_empty() => Ok(server),
            missing => inconclusive(format!(
                "the user `{}` of --db-server lacks {}. Grant that, or use the server's superuser",
                url.user,
                missing.join("; and ")
            )),
        }
    }

    async fn open(&self) -> Measured<Connection> {
        let url = self.login.url(self.dialect.into(), self.address, &self.login.database);
        Connection::open(&url, self.dialect).await.map_err(|Inconclusive(error)| {
            Inconclusive(format!(
                "cannot log in to the server of --db-server: {error}. Check the user and the \
                 password, and that it accepts connections without TLS"
            ))
        })
    }

    /// Tries what a check needs.
    async fn missing_privileges(&self, connection: &mut Connection) -> Measured<Vec<&'static str>> {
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
            self.drop_database(&name).await.ok();
        }
        Ok(missing)
    }

    /// It is recorded first, so that an interrupted `CREATE DATABASE` is undone too.
    fn new_name(&self) -> String {
        let name = format!("locklab_{:016x}", rand::random::<u64>());
        self.created.borrow_mut().push(name.clone());
        name
    }

    pub(crate) async fn create_database(&self) -> Measured<Login> {
        let name = self.new_name();
        let mut connection = self.open().await?;
        connection.query(&format!("CREATE DATABASE {name}")).await?;
        if self.dialect == Dialect::Postgres {
            // They only save time, and the second needs a superuser.
            for setting in ["synchronous_commit = off", "deadlock_timeout = '10ms'"] {
                connection.query(&format!("ALTER DATABASE {name} SET {setting}")).await.ok();
            }
        }
        Ok(Login { database: name, ..self.login.clone() })
    }

    pub(crate) async fn drop_database(&self, name: &str) -> Measured<()> {
        let sql = match self.dialect {
            Dialect::Postgres => format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)"),
            Dialect::Mysql => format!(
                "SET lock_wait_timeout = 20; DROP DATABASE IF EXISTS {name}; \
                 DROP DATABASE IF EXISTS {name}_undo"
            ),
        };
        let dropped = async { self.open().await?.query(&sql).await };
        let dropped = dropped.await;
        self.created.borrow_mut().retain(|it| it != name);
        dropped.map(drop).map_err(|Inconclusive(error)| {
            Inconclusive(format!("cannot drop the database {name}: {error}. Drop it yourself"))
        })
    }

    pub(crate) async fn drop_all(&self) -> Measured<()> {
        let names = self.created.borrow().clone();
        let mut result = Ok(());
        for name in names {
            result = result.and(self.drop_database(&name).await);
        }
        result
    }
}

/// A second signal, or a slow `DROP DATABASE` after the first, ends the check before its clean-up.
impl Drop for ExternalServer {
    fn drop(&mut self) {
        for name in self.created.take() {
            writeln!(io::stderr(), "locklab: the database {name} may be left. Drop it yourself")
                .ok();
        }
    }
}
