//! Waits for replicas to acknowledge a write (`WAIT`).
//!
//! Replication is asynchronous, so a failover loses unreplicated writes. WAIT makes that rarer but
//! does not prevent it: the replicas that acknowledged may fail too, or another may be promoted.
//!
//! WAIT applies to its own connection and blocks it. So a write and its WAIT use a dedicated
//! connection: on the shared one, they would delay reads and lock releases.

use futures_util::future::BoxFuture;
use redis::{Cmd, FromRedisValue, Value};
use tokio::time::Duration;

use super::{
    RedisClient,
    connection::{ClientRef, DedicatedConnection},
    probe::RequiredCommand,
    request::{Request, ScriptCall},
};
use crate::{clients::metrics::Op, error::BackendError};

pub(super) const WAIT: RequiredCommand = ("WAIT", 2);

/// How many replicas have to confirm a write, and how much time they have.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Acks {
    /// How many replicas have to confirm; with 0, none is waited for.
    pub replicas: u32,
    /// The longest wait for them.
    pub timeout: Duration,
}

impl RedisClient {
    /// How many replicas have to confirm a write.
    #[must_use]
    pub fn acks(&self) -> Acks {
        self.acks
    }

    /// Sends a command that may write. If `has_written` says that it did, waits until the replicas
    /// that [`Acks`] requires have acknowledged it.
    ///
    /// # Errors
    /// [`BackendError::Unknown`]: the reply was lost, or too few replicas have confirmed in time.
    /// The write is then not rolled back, but a failover may lose it. For the others, see
    /// [`BackendError`].
    pub async fn acked_command<T: FromRedisValue>(
        &self,
        op: Op,
        cmd: &Cmd,
        has_written: impl FnOnce(&T) -> bool,
    ) -> Result<T, BackendError> {
        self.acked(op, Request::Command(cmd), has_written).await
    }

    /// Runs a script that may write, in the way of [`Self::acked_command`].
    ///
    /// # Errors
    /// Those of [`Self::acked_command`].
    pub async fn acked_script<T: FromRedisValue>(
        &self,
        op: Op,
        call: &ScriptCall<'_>,
        has_written: impl FnOnce(&T) -> bool,
    ) -> Result<T, BackendError> {
        self.acked(op, Request::Script(call), has_written).await
    }

    async fn acked<T: FromRedisValue>(
        &self,
        op: Op,
        request: Request<'_>,
        has_written: impl FnOnce(&T) -> bool,
    ) -> Result<T, BackendError> {
        if self.acks.replicas == 0 {
            return self.read(self.send(op, request).await);
        }
        let (reply, conn) = self.send_dedicated(op, request).await?;
        let Some(mut conn) = conn else { return self.read(Ok(reply)) };
        let reply = conn.read(Ok(reply))?;
        if has_written(&reply) {
            conn.acked().await?;
        }
        Ok(reply)
    }

    /// Sends a request on a dedicated connection, and returns that too. The future is boxed,
    /// because most servers wait for no replica.
    fn send_dedicated<'a>(
        &'a self,
        op: Op,
        request: Request<'a>,
    ) -> BoxFuture<'a, Result<(Value, Option<DedicatedConnection<'a>>), BackendError>> {
        Box::pin(async move {
            if let Some(cluster) = &self.cluster {
                return self.route(cluster, op, request, true).await;
            }
            let mut conn = ClientRef::Only(self).dedicated_connection().await?;
            let reply = conn.send(op, request).await?;
            Ok((reply, Some(conn)))
        })
    }
}

impl DedicatedConnection<'_> {
    /// Waits until the replicas that [`Acks`] requires have everything that was written on this
    /// connection.
    ///
    /// # Errors
    /// [`BackendError::Unknown`]: too few have confirmed in time, so a failover may lose it.
    pub async fn acked(&mut self) -> Result<(), BackendError> {
        let Acks { replicas, timeout } = self.client.acks;
        if replicas == 0 {
            return Ok(());
        }
        let mut wait = redis::cmd(WAIT.0);
        // For Redis, 0 ms means no timeout.
        wait.arg(replicas).arg(timeout.as_millis().max(1) as u64);
        let response_timeout = self.client.manager.connector.timeout;
        // If this future is dropped, the connection is discarded.
        self.conn.connection.response_timeout = timeout.saturating_add(response_timeout);
        let confirmed = self.send(Op::Replicate, Request::Command(&wait)).await;
        self.conn.connection.response_timeout = response_timeout;
        let confirmed: u32 = self.read(confirmed).map_err(BackendError::into_unknown)?;
        if let Some(metrics) = &self.client.client_state.metrics.replication {
            metrics.acked(confirmed, replicas);
        }
        if confirmed >= replicas {
            return Ok(());
        }
        let ms = timeout.as_millis();
        let cause =
            format!("{confirmed} of {replicas} replicas acknowledged the write within {ms} ms")
                .into();
        Err(BackendError::Unknown { backend: "a Redis replica", cause })
    }
}
