//! Checks that a MySQL server is writable, and is the only writer. After a planned switchover, the
//! old primary accepts writes only from administrators, while another server handles the sales.

use super::{
    Dialect,
    error::{Phase, server_status},
    probe::Connection,
};
use crate::clients::status::ServerStatus;

/// Why an old primary cannot be used, and what to do.
const READ_ONLY: &str =
    "the server is read-only (read_only is on). Connect to the primary, or enable writes";

/// Why a server of a group cannot grant locks, which are in the memory of one server.
const MULTI_PRIMARY: &str = "the cluster has several primaries (Galera, or multi-primary group \
    replication), so two of them could grant the same lock. Use a single-primary server";

/// Has a row if this server takes no writes, is a node of Galera, or is in a replication group with
/// several primaries. Most servers lack one of these variables, and to read one that is missing is
/// an error.
const MYSQL: &str = "SHOW VARIABLES WHERE Variable_name LIKE 'read_only' AND Value <> 'OFF' \
    OR Variable_name LIKE 'innodb_read_only' AND Value = 'ON' \
    OR Variable_name LIKE 'wsrep_on' AND Value = 'ON' \
    OR Variable_name LIKE 'group_replication_single_primary_mode' AND Value = 'OFF'";

/// Looks whether this server takes writes, and, if it is to grant locks, whether it alone does.
/// That may change while it runs.
///
/// # Errors
/// The check failed or got no reply; the status gives the reason.
pub(super) async fn check(
    connection: &mut Connection,
    grants_locks: bool,
) -> Result<(), ServerStatus> {
    if connection.dialect() == Dialect::Postgres {
        return Ok(());
    }
    let variables: Result<Vec<(String, String)>, _> = async {
        // A proxy may ask a replica, unless the question is part of a transaction that may write.
        connection.run("START TRANSACTION READ WRITE").await?;
        let variables = connection.rows(MYSQL).await?;
        connection.run("ROLLBACK").await.map(|()| variables)
    }
    .await;
    let variables = variables.map_err(|error| server_status(&error, Phase::Probe))?;
    if variables.iter().any(|(name, _)| name.ends_with("read_only")) {
        return Err(ServerStatus::Unfit(READ_ONLY.into()));
    }
    match grants_locks && !variables.is_empty() {
        true => Err(ServerStatus::Unfit(MULTI_PRIMARY.into())),
        false => Ok(()),
    }
}
