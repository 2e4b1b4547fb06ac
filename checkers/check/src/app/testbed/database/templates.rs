//! Restores the databases of an embedded PostgreSQL from templates, which takes a fraction of the
//! time that a restart from a copy of the server does.

use std::net::SocketAddr;

use crate::{
    app::{
        model::{login::Login, statement::dialect::Dialect},
        testbed::database::{connection::Connection, postgres::identifier},
    },
    engine::inconclusive::Fallible,
};

/// What belongs to the server and not to a database, so that no template has it.
const SHARED_STATE: &str = "
    SELECT a::text FROM pg_authid a
    UNION ALL SELECT m::text FROM pg_auth_members m
    UNION ALL SELECT (datname, datdba, datacl, datconnlimit, datallowconn)::text FROM pg_database
    UNION ALL SELECT (datname, setrole, setconfig)::text
      FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase
    UNION ALL SELECT (name, setting)::text FROM pg_file_settings
    UNION ALL SELECT spcname::text FROM pg_tablespace
    ORDER BY 1";

pub(crate) struct Templates {
    connection: Connection,
    /// The application's databases, as identifiers.
    databases: Vec<String>,
    shared_state: Vec<[String; 1]>,
}

impl Templates {
    /// Copies the databases of a server that nothing is connected to.
    pub(crate) async fn create(login: &Login, address: SocketAddr) -> Fallible<Self> {
        let mut connection =
            Connection::open(&login.url("postgres", address, "postgres"), Dialect::Postgres)
                .await?;
        let names = connection
            .texts(
                "SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'",
            )
            .await?;
        let databases: Vec<String> = names.iter().map(|[name]| identifier(name)).collect();
        for (number, database) in databases.iter().enumerate() {
            connection.query(&format!("CREATE DATABASE locklab_seed_{number} TEMPLATE {database} IS_TEMPLATE true ALLOW_CONNECTIONS false")).await?;
        }
        let shared_state = connection.texts(SHARED_STATE).await?;
        Ok(Self { connection, databases, shared_state })
    }

    /// Returns false if that has not brought the seed back, as when a run has created a role.
    pub(crate) async fn restore(&mut self) -> Fallible<bool> {
        for (number, database) in self.databases.iter().enumerate() {
            self.connection.query(&format!("DROP DATABASE {database} WITH (FORCE)")).await?;
            self.connection
                .query(&format!("CREATE DATABASE {database} TEMPLATE locklab_seed_{number}"))
                .await?;
        }
        Ok(self.connection.texts(SHARED_STATE).await? == self.shared_state)
    }
}
