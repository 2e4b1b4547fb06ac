//! Starts the test database server, empty or from a snapshot.

use std::{collections::BTreeSet, fs, path::Path};

use locklab_embedded as embedded;
use locklab_embedded::{Embedded, snapshot};

use super::{connection::Connection, mysql, postgres};
use crate::{
    app::{model::statement::dialect::Dialect, testbed::database::mysql_dump},
    engine::inconclusive::Fallible,
};

/// In a snapshot, the statements that bring back what a restart loses, such as a `SET GLOBAL`.
const SETTINGS_FILE: &str = "settings.json";

pub(crate) struct Server {
    pub process: Embedded,
    dialect: Dialect,
    /// MySQL's variables before the setup.
    defaults: Vec<[String; 2]>,
}

pub(crate) fn installed_version(dialect: Dialect) -> Option<String> {
    match dialect {
        Dialect::Postgres => embedded::postgres::installed_version(),
        Dialect::Mysql => embedded::mysql::installed_version(),
    }
}

impl Server {
    /// Starts a server with the database `locklab`, and the `others`. Durability is off, because
    /// nothing outlives the check.
    pub(crate) async fn start(dialect: Dialect, others: &BTreeSet<String>) -> Fallible<Self> {
        let (process, identifier): (_, fn(&str) -> String) = match dialect {
            Dialect::Postgres => (
                embedded::postgres::start_with_superuser(&postgres::SETTINGS).await?,
                postgres::identifier,
            ),
            Dialect::Mysql => (
                embedded::mysql::start_with_superuser(&mysql::SETTINGS).await?,
                mysql_dump::identifier,
            ),
        };
        // A login takes as long as a short run.
        if dialect == Dialect::Postgres && others.is_empty() {
            return Ok(Self { process, dialect, defaults: Vec::new() });
        }
        let mut connection = Connection::open(&process.url(), dialect).await?;
        for name in others {
            connection.query(&format!("CREATE DATABASE {}", identifier(name))).await?;
        }
        let mut defaults = Vec::new();
        if dialect == Dialect::Mysql {
            // Locklab's shop compares with case. Applications expect the server's default.
            connection.query("ALTER DATABASE locklab CHARACTER SET utf8mb4").await?;
            defaults = connection.texts("SHOW GLOBAL VARIABLES").await?;
        }
        Ok(Self { process, dialect, defaults })
    }

    pub(crate) async fn start_from(dialect: Dialect, snapshot: &Path) -> Fallible<Self> {
        let process = match dialect {
            Dialect::Postgres => {
                embedded::postgres::start_from(snapshot, &postgres::SETTINGS).await?
            }
            Dialect::Mysql => embedded::mysql::start_from(snapshot, &mysql::SETTINGS).await?,
        };
        let settings: Vec<String> =
            serde_json::from_slice(&fs::read(snapshot.join(SETTINGS_FILE))?)?;
        if !settings.is_empty() {
            let mut connection = Connection::open(&process.url(), dialect).await?;
            for setting in settings {
                // A variable that changes on its own is read-only.
                connection.query(&setting).await.ok();
            }
        }
        Ok(Self { process, dialect, defaults: Vec::new() })
    }

    /// Stops the server, and saves its data in the new folder `snapshot`.
    pub(crate) async fn save(self, snapshot: &Path) -> Fallible<()> {
        let mut settings = Vec::new();
        if self.dialect == Dialect::Mysql {
            let mut connection = Connection::open(&self.process.url(), self.dialect).await?;
            let mut variables = connection.texts("SHOW GLOBAL VARIABLES").await?;
            variables.retain(|it| !self.defaults.contains(it));
            settings.extend(variables.into_iter().map(
                |[name, value]| match value.parse::<f64>() {
                    Ok(_) => format!("SET GLOBAL {name} = {value}"),
                    Err(_) => format!("SET GLOBAL {name} = '{}'", value.replace('\'', "''")),
                },
            ));
            settings.extend(persist_memory_tables(&mut connection).await?);
        }
        snapshot::save(self.process, snapshot).await?;
        Ok(fs::write(snapshot.join(SETTINGS_FILE), serde_json::to_vec(&settings)?)?)
    }
}

/// Moves the rows of MySQL's `MEMORY` tables to disk. Returns the statements that move them back.
async fn persist_memory_tables(connection: &mut Connection) -> Fallible<Vec<String>> {
    let tables = "SELECT table_schema, table_name FROM information_schema.tables \
        WHERE table_schema NOT IN ('information_schema', 'performance_schema', 'mysql', 'sys') \
        AND engine = 'MEMORY'";
    let mut statements = Vec::new();
    for names in connection.texts::<2>(tables).await? {
        let table = names.map(|name| mysql_dump::identifier(&name)).join(".");
        connection.query(&format!("ALTER TABLE {table} ENGINE = MyISAM")).await?;
        statements.push(format!("ALTER TABLE {table} ENGINE = MEMORY"));
    }
    Ok(statements)
}
