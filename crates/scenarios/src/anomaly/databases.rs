//! Database connections for `locklab anomaly`: to the configured servers, or to embedded ones that
//! start on first use.

use std::sync::Arc;

use futures_util::future::join_all;
use parking_lot::Mutex;
use tokio::sync::OnceCell;

use crate::ScenarioError;
use locklab_cli::Config;
use locklab_embedded::Embedded;
use locklab_lab::error::LabError;
use locklab_locks::clients::{
    metrics::BackendKind,
    sql::{Dialect, Requirements, SqlClient, SqlOptions},
};
use locklab_shop::{
    backends::version::{self, ServerVersion},
    metrics::exporter::Exporter,
};

/// The pool size: three buyers, plus monitoring sessions.
const POOL_SIZE: u32 = 10;

pub struct Databases {
    pub config: Config,
    /// The clients require metrics, but a command does not export them.
    exporter: Exporter,
    postgres: OnceCell<Embedded>,
    mysql: OnceCell<Embedded>,
    versions: Mutex<Vec<ServerVersion>>,
}

impl Databases {
    /// The databases that the configuration names. None is started yet.
    pub fn new(config: &Config) -> Self {
        Self {
            config: config.clone(),
            exporter: Exporter::default(),
            postgres: OnceCell::new(),
            mysql: OnceCell::new(),
            versions: Mutex::default(),
        }
    }

    /// The embedded PostgreSQL, started on first use.
    pub async fn private_postgres(&self) -> Result<&Embedded, ScenarioError> {
        Ok(self.postgres.get_or_try_init(locklab_embedded::postgres::start).await?)
    }

    /// The URL of the configured database, or of an embedded one.
    pub async fn url(&self, dialect: Dialect) -> Result<String, ScenarioError> {
        let configured = match dialect {
            Dialect::Postgres => &self.config.databases.postgres_url,
            Dialect::MySql => &self.config.databases.mysql_url,
        };
        if let Some(url) = configured {
            return Ok(url.expose().to_owned());
        }
        let private = match dialect {
            Dialect::Postgres => self.private_postgres().await?,
            Dialect::MySql => self.mysql.get_or_try_init(locklab_embedded::mysql::start).await?,
        };
        Ok(private.url())
    }

    /// Connects to a database.
    ///
    /// # Errors
    /// The URL is not valid, or the database is unreachable.
    pub async fn connect(
        &self,
        dialect: Dialect,
        url: String,
    ) -> Result<Arc<SqlClient>, ScenarioError> {
        let timeout = self.config.databases.sql_timeout;
        let options =
            SqlOptions { url, pool_size: POOL_SIZE, timeout, needs: Requirements::Nothing };
        let metrics = self.exporter.backend(BackendKind::SqlStock, dialect.into());
        let client = SqlClient::connect(dialect, &options, metrics).await;
        let client = Arc::new(client.map_err(|error| match dialect {
            Dialect::Postgres => LabError::PostgresUrl(error),
            Dialect::MySql => LabError::MySqlUrl(error),
        })?);
        if let Some(reason) = client.health().status().reason() {
            let text = format!("{} is down: {reason}", client.name());
            return Err(ScenarioError::NotMeasured(text));
        }
        self.record(version::of_client(&client).await);
        Ok(client)
    }

    /// Records the version of a server that was used.
    pub fn record(&self, version: ServerVersion) {
        let mut versions = self.versions.lock();
        if !versions.contains(&version) {
            versions.push(version);
        }
    }

    /// Stops the embedded databases, and returns the versions of all that were used.
    pub async fn close(self) -> Vec<ServerVersion> {
        let private = [self.postgres, self.mysql].into_iter().filter_map(OnceCell::into_inner);
        join_all(private.map(Embedded::stop)).await;
        self.versions.into_inner()
    }
}
