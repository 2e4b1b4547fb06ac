//! The SQL supervisor: probes whether the database responds and meets the client's requirements. It
//! has its own connection, because an exhausted pool does not mean that the database is down.
//! The probes keep a serverless database from scaling to zero.

use std::sync::Arc;

use tokio::time::{Duration, Instant};

use super::{
    Requirements,
    connection_url::Target,
    error::{Phase, login_failure, server_status},
    pool::Pool,
    pooler_check,
    probe::{Connection, step_timeout, within},
    schema,
    session_settings::{Settings, unsupported_version},
    single_writer,
};
use crate::clients::{
    backend_timeout::backend_timeout, client_state::ClientState, status::ServerStatus,
};

/// The backoff after a failed check for a pooler.
const POOLER_RETRY: Duration = Duration::from_secs(30);

pub(super) struct Supervisor {
    pub(super) target: Target,
    pub(super) connection: Option<Connection>,
    pub(super) needs: Requirements,
    pub(super) settings: Arc<Settings>,
    pub(super) pool: Pool,
    /// When to check for a pooler again, if the last check failed.
    pub(super) pooler_retry: Option<Instant>,
    pub(super) timeout: Duration,
    pub(super) client_state: Arc<ClientState>,
}

impl Supervisor {
    /// Runs until every client is gone.
    pub(super) async fn run(mut self) {
        while self.client_state.wait_for_next_probe().await {
            self.probe().await;
        }
    }

    /// Probes the database, reconnecting if needed, and publishes the result. After a failed probe,
    /// the address may lead to another server, so existing pooled connections are discarded.
    pub(super) async fn probe(&mut self) {
        let result = match self.check_server().await {
            Ok(connection) => {
                self.connection = Some(connection);
                self.client_state.status_when_reachable()
            }
            Err(result) => {
                self.pool.renew();
                result
            }
        };
        self.client_state.publish_status(result);
        self.pool.close_expired();
        self.pool.count(&self.client_state.metrics);
        self.pool.restore_timeouts();
    }

    async fn check_server(&mut self) -> Result<Connection, ServerStatus> {
        let on_timeout = |_| ServerStatus::Away("request timed out".into());
        // In MySQL, only a new session has the privileges that were granted meanwhile.
        let is_outdated = schema::is_migration_due(&self.settings);
        let mut existing = self.connection.take().filter(|_| !is_outdated);
        if let Some(connection) = &mut existing {
            let started = Instant::now();
            let pong =
                backend_timeout(self.timeout, connection.ping()).await.map_err(on_timeout)?;
            *self.client_state.round_trip.lock() = started.elapsed();
            // That this session has ended says nothing of others: it may have been idle for too
            // long.
            existing = existing.filter(|_| pong.is_ok());
        }
        let (mut connection, is_new) = match existing {
            Some(connection) => (connection, false),
            None => {
                let opened = Connection::open(&self.target, self.timeout);
                let opened = backend_timeout(self.timeout, opened).await.map_err(on_timeout)?;
                (opened.map_err(|error| login_failure(&error, &self.target))?, true)
            }
        };
        if let (Connection::Postgres(connection), true) = (&mut connection, is_new) {
            let learned =
                backend_timeout(self.timeout, self.settings.detect_supported(connection)).await;
            learned.map_err(on_timeout)?.map_err(|error| server_status(&error, Phase::Probe))?;
        }
        let limit = step_timeout(self.timeout);
        match self.needs {
            Requirements::Tables(tables) => {
                if let Connection::Postgres(connection) = &connection
                    && let Some(reason) = unsupported_version(connection)
                {
                    return Err(ServerStatus::Unfit(reason.into()));
                }
                within(limit, single_writer::check(&mut connection, false)).await?;
                tables.check(&mut connection, &self.settings, self.timeout).await?;
                let is_due = self.pooler_retry.is_some_and(|at| Instant::now() >= at);
                if is_new || is_due {
                    self.detect_pooler(&mut connection).await;
                }
            }
            Requirements::Locks => {
                if is_new {
                    // It waits for a notification, and then for a lock to be freed.
                    let target = self.target.reloaded();
                    let check = pooler_check::check(&mut connection, &target, self.timeout);
                    within(limit + self.timeout, check).await?;
                }
                within(limit, single_writer::check(&mut connection, true)).await?;
            }
            Requirements::Nothing => {}
        }
        Ok(connection)
    }

    /// Tells the pool whether a pooler shares its sessions. If the check itself fails, the pool
    /// assumes so until a retry succeeds, which is slower but safe.
    async fn detect_pooler(&mut self, connection: &mut Connection) {
        let (Connection::Postgres(connection), Target::Postgres(target)) =
            (connection, &self.target.reloaded())
        else {
            return;
        };
        // The check connects, waits for a notification, and then stops listening.
        let check = pooler_check::shares_sessions(connection, target, self.timeout);
        let result = backend_timeout(3 * self.timeout, check).await;
        let is_dedicated = matches!(result, Ok(Ok(false)));
        let is_known = matches!(result, Ok(Ok(_)));
        self.pooler_retry = (!is_known).then(|| Instant::now() + POOLER_RETRY);
        if self.pool.set_shares_sessions(!is_dedicated) {
            let mode = match (is_dedicated, is_known) {
                (true, _) => "no transaction pooler; preparing statements",
                (false, true) => "transaction pooler; not preparing statements",
                (false, false) => "pooler check failed; not preparing statements",
            };
            tracing::info!(backend = self.client_state.name(), "{mode}");
        }
    }
}
