//! Scratch tables of a scenario in the user's database. They need privileges that selling does not,
//! and must not be left behind.

use std::sync::Arc;

use super::STEP_TIMEOUT;
use crate::ScenarioError;
use locklab_locks::{
    clients::{
        metrics::Op,
        sql::{Dialect, SqlClient},
    },
    error::BackendError,
};

/// Runs `statements`, which create and fill `tables`. If one fails, the tables are dropped again.
///
/// # Errors
/// The user may not create or drop them, or the database failed.
pub async fn create(
    client: &Arc<SqlClient>,
    tables: &[String],
    statements: &[String],
) -> Result<(), ScenarioError> {
    let scope = match client.dialect() {
        Dialect::Postgres => "the schema",
        Dialect::MySql => "the database",
    };
    // MySQL checks the privilege even for tables that do not exist. In PostgreSQL, owners have it.
    let checked = drop_if_exists(client, tables).await;
    checked.map_err(|error| ScenarioError::needs(&format!("DROP on {scope}"), error))?;
    let created = async {
        let mut session = client.session_soon().await?;
        for statement in statements {
            session.run(Op::Reset, statement).await?;
        }
        Ok(())
    };
    let Err(error) = created.await else { return Ok(()) };
    // The first error is the cause. If the database is down, this fails for the same reason.
    drop_if_exists(client, tables).await.ok();
    Err(ScenarioError::needs(&format!("CREATE and INSERT on {scope}"), error))
}

/// Drops tables that [`create`] has created.
///
/// # Errors
/// The database failed. The error names the tables.
pub async fn remove(client: &Arc<SqlClient>, tables: &[String]) -> Result<(), ScenarioError> {
    drop_if_exists(client, tables).await.map_err(|error| {
        let tables = tables.join(" and ");
        ScenarioError::NotMeasured(format!("cannot drop {tables}: {error}. Drop them manually"))
    })
}

async fn drop_if_exists(client: &Arc<SqlClient>, tables: &[String]) -> Result<(), BackendError> {
    let sql = format!("DROP TABLE IF EXISTS {}", tables.join(", "));
    client.session_soon().await?.change(STEP_TIMEOUT, Op::Reset, &sql, &[]).await.map(drop)
}
