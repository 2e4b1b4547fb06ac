//! The supervisor's dedicated connection, used for health probes and permission checks.

use sqlx::{
    AssertSqlSafe, ConnectOptions, Connection as _, Executor, FromRow, MySqlConnection,
    PgConnection, mysql::MySqlRow, postgres::PgRow,
};
use tokio::time::Duration;

use super::{
    Dialect,
    connection_url::Target,
    error::{self, Phase},
    literals, session_settings,
};
use crate::clients::{backend_timeout::backend_timeout, status::ServerStatus};

/// Runs one step of a health check, for at most `limit`.
pub(super) async fn within<T>(
    limit: Duration,
    step: impl Future<Output = Result<T, ServerStatus>>,
) -> Result<T, ServerStatus> {
    let result = backend_timeout(limit, step).await;
    result.unwrap_or_else(|_| Err(ServerStatus::Away("request timed out".into())))
}

/// The limit of a step with several statements, for a client with this `timeout`. It outlasts a
/// wait for a locked table, so that the server can report that cause.
pub(super) fn step_timeout(timeout: Duration) -> Duration {
    2 * timeout + session_settings::GRACE
}

pub(super) enum Connection {
    Postgres(PgConnection),
    MySql(MySqlConnection),
}

impl Connection {
    pub(super) async fn open(target: &Target, timeout: Duration) -> Result<Self, sqlx::Error> {
        Ok(match target.reloaded() {
            Target::Postgres(target) => Self::Postgres(target.connect().await?),
            Target::MySql(target) => {
                let mut connection = target.connect().await?;
                session_settings::configure_mysql(&mut connection, timeout).await?;
                Self::MySql(connection)
            }
        })
    }

    pub(super) fn dialect(&self) -> Dialect {
        match self {
            Self::Postgres(_) => Dialect::Postgres,
            Self::MySql(_) => Dialect::MySql,
        }
    }

    pub(super) async fn ping(&mut self) -> Result<(), sqlx::Error> {
        match self {
            Self::Postgres(connection) => connection.ping().await,
            Self::MySql(connection) => connection.ping().await,
        }
    }

    /// Executes statements, and discards their results.
    pub(super) async fn run(&mut self, sql: &str) -> Result<(), sqlx::Error> {
        match self {
            Self::Postgres(connection) => connection.execute(AssertSqlSafe(sql)).await.map(|_| ()),
            Self::MySql(connection) => connection.execute(AssertSqlSafe(sql)).await.map(|_| ()),
        }
    }

    /// Sends a question, and reads the rows of its answer.
    pub(super) async fn rows<T>(&mut self, sql: &str) -> Result<Vec<T>, sqlx::Error>
    where
        T: for<'r> FromRow<'r, PgRow> + for<'r> FromRow<'r, MySqlRow>,
    {
        match self {
            Self::Postgres(connection) => literals::rows(connection, sql).await,
            Self::MySql(connection) => {
                connection.fetch_all(AssertSqlSafe(sql)).await?.iter().map(T::from_row).collect()
            }
        }
    }

    /// What an error means that this server has answered. If a right is missing, names the GRANT
    /// that gives it.
    pub(super) async fn explain(&mut self, error: &sqlx::Error, phase: Phase) -> ServerStatus {
        let status = error::server_status(error, phase);
        if !error::has_code(error, error::FORBIDDEN) {
            return status;
        }
        if phase == Phase::Probe {
            // The statement that has failed has left a transaction open.
            self.run("ROLLBACK").await.ok();
        }
        let identity_sql = match self {
            // If none of the user's schemas exists, this is the last one of the search path.
            Self::Postgres(_) => {
                "SELECT COALESCE(quote_ident(current_schema()), \
                 btrim(reverse(split_part(reverse(current_setting('search_path')), ',', 1)))), \
                 quote_ident(current_user)"
            }
            Self::MySql(_) => {
                "SELECT CAST(DATABASE() AS CHAR), \
                 CAST(REPLACE(CURRENT_USER(), '@', '''@''') AS CHAR)"
            }
        };
        let rows: Vec<(String, String)> = self.rows(identity_sql).await.unwrap_or_default();
        let Some((schema, user)) = rows.into_iter().next() else { return status };
        let grant = match (self.dialect(), phase) {
            (Dialect::Postgres, Phase::Migrate) => {
                format!("GRANT USAGE, CREATE ON SCHEMA {schema} TO {user}")
            }
            (Dialect::Postgres, _) => format!(
                "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA {schema} TO {user}"
            ),
            (Dialect::MySql, Phase::Migrate) => format!(
                "GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, INDEX ON `{schema}`.* TO '{user}'"
            ),
            (Dialect::MySql, _) => {
                format!("GRANT SELECT, INSERT, UPDATE, DELETE ON `{schema}`.* TO '{user}'")
            }
        };
        ServerStatus::Refusing(format!("{}: {grant}", error::error_message(error)).into())
    }
}
