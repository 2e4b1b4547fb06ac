//! Selects the shared, a pooled or a dedicated connection for a command, and checks that the server
//! can accept new work.
//!
//! Futures that wait for a connection are boxed, which keeps the common case small. Pooled
//! connections are boxed too, so that other packages need not compile the connection setup.

use std::{ops::Deref, sync::Arc};

use bb8_redis::bb8::RunError;
use futures_util::future::BoxFuture;
use redis::{FromRedisValue, Pipeline};
use tokio::time::Instant;

use super::{
    RedisClient, Reply,
    cluster::{Cluster, Node, slots, topology::Redirect},
    connection_pool::{ConnectionPool, PooledRedisConnection},
    connector::RedisConnection,
    request::Request,
};
use crate::{
    clients::{backend_timeout::backend_timeout, file_limit, metrics::Op, status::ServerStatus},
    error::BackendError,
    wait::stopwatch::Wait,
};

impl RedisClient {
    /// Checks that the server with the keys of `name` can accept new work. Work in progress can
    /// still read and release on a server that is reachable but unhealthy.
    ///
    /// # Errors
    /// The server is unhealthy; the error gives the reason.
    pub fn ensure_healthy(&self, name: &str) -> Result<(), BackendError> {
        if let Some(cluster) = &self.cluster
            && let Some(node) = cluster.owner(slots::of_name(name))
        {
            return node.client.ensure_healthy(name);
        }
        if self.health.is_up() || self.manager.shared.read().is_none() {
            return Ok(());
        }
        self.client_state.check_circuit()?;
        Err(self.client_state.unavailable(&*self.client_state.reason()))
    }

    /// [`Health::check`](crate::clients::health::Health::check) of the server with the keys of
    /// `name`. Internal to Locklab.
    #[doc(hidden)]
    pub async fn check_health(&self, name: &str) -> Result<(), BackendError> {
        match self.cluster.as_ref().and_then(|cluster| cluster.owner(slots::of_name(name))) {
            Some(node) => node.client.health.check().await,
            None => self.health.check().await,
        }
    }

    /// Why transactions are unavailable while other commands may work: the server rejects new
    /// connections.
    #[must_use]
    pub fn reason_against_transactions(&self) -> Option<Arc<str>> {
        let reason =
            self.manager.refusal().filter(|_| self.dedicated_pool.inner.state().connections == 0);
        reason.or_else(|| {
            let primaries = self.cluster.as_ref()?.primaries();
            primaries.iter().find_map(|node| node.client.reason_against_transactions())
        })
    }

    /// Why this user may not send an optional command
    /// ([`RedisOptions::wishes`](super::RedisOptions)). `None` if it is allowed, or has not been
    /// checked yet.
    #[must_use]
    pub fn reason_against_sending(&self, command: &str) -> Option<Arc<str>> {
        let denied = self.manager.denied.lock();
        let found = denied.iter().find(|(name, _)| *name == command);
        found.map(|(_, reason)| Arc::clone(reason)).or_else(|| {
            let primaries = self.cluster.as_ref()?.primaries();
            primaries.iter().find_map(|node| node.client.reason_against_sending(command))
        })
    }

    /// A connection for a command that may be sent now.
    pub(super) async fn get_connection(
        &self,
        op: Op,
        started: Instant,
    ) -> Result<Connection, BackendError> {
        self.client_state.check_circuit()?;
        let connected = match &self.pool {
            Some(pool) => self.check_out(pool).await.map(Connection::Pooled),
            None => self.shared().await.map(Connection::Shared),
        };
        connected.inspect_err(|_| {
            self.client_state.metrics.request(op, started.elapsed(), false);
            if !self.health.is_up() {
                // Otherwise, the pool is busy although the backend is healthy.
                self.client_state.circuit.record(false);
            }
        })
    }

    /// The shared connection, which determines the server of all others.
    async fn shared(&self) -> Result<RedisConnection, BackendError> {
        if let Some(link) = &*self.manager.shared.read() {
            return Ok(link.clone());
        }
        if let ServerStatus::Unfit(_) = self.health.status() {
            // The server may recover, but not soon enough to wait for it.
            return Err(self.client_state.unavailable(&*self.client_state.reason()));
        }
        let connected = Wait::Backend.label(self.manager.shared.until(Option::is_some));
        let link = Box::pin(backend_timeout(self.manager.connector.timeout, connected))
            .await
            .ok()
            .flatten();
        link.ok_or_else(|| self.client_state.unavailable(&*self.client_state.reason()))
    }

    /// Checks out a dedicated connection. In a cluster, it goes to the node with the keys of
    /// `name`.
    ///
    /// # Errors
    /// [`BackendError::Contended`]: no connection was free within the command timeout.
    /// [`BackendError::Unavailable`]: none could be made.
    pub async fn exclusive(&self, name: &str) -> Result<DedicatedConnection<'_>, BackendError> {
        let Some(cluster) = &self.cluster else {
            return ClientRef::Only(self).dedicated_connection().await;
        };
        let node = self.primary(cluster, slots::of_name(name))?;
        let dedicated = ClientRef::Node(node).dedicated_connection().await?;
        Ok(DedicatedConnection { cluster: self.cluster.as_deref(), ..dedicated })
    }

    fn check_out<'a>(
        &'a self,
        pool: &'a ConnectionPool,
    ) -> BoxFuture<'a, Result<PooledRedisConnection, BackendError>> {
        Box::pin(async move {
            let started = Instant::now();
            self.shared().await?;
            let checked_out = Wait::Pool.label(pool.check_out());
            let checked_out = backend_timeout(self.manager.connector.timeout, checked_out);
            let checked_out = checked_out.await.unwrap_or(Err(RunError::TimedOut));
            self.client_state.metrics.pool_wait.record(started.elapsed());
            match checked_out {
                Ok(conn) => Ok(conn),
                Err(RunError::User(error)) => Err(self.client_state.unavailable(error)),
                Err(RunError::TimedOut) => {
                    Err(self.pool_timeout_error(pool.was_full_since(started)))
                }
            }
        })
    }

    /// Why a pool has lent no connection in time. `was_full`: at any time during the wait.
    fn pool_timeout_error(&self, was_full: bool) -> BackendError {
        if let Some(reason) = self.manager.refusal() {
            return self.client_state.unavailable(&*reason);
        }
        if self.health.is_up() && !was_full {
            if let Some(error) = file_limit::error(self.name()) {
                self.client_state.metrics.pool_timeouts.increment(1);
                return error;
            }
            // The supervisor finds out whether the server answers at all.
            self.client_state.probe_trigger.notify_one();
            return self.client_state.unavailable("request timed out");
        }
        if self.health.is_up() {
            self.client_state.metrics.pool_timeouts.increment(1);
            // The backend is healthy, and only our own pool is busy.
            let reason = self.client_state.with_hint("the connection pool is exhausted");
            return BackendError::no_capacity(self.name(), reason);
        }
        self.client_state.unavailable(&*self.client_state.reason())
    }
}

/// The client of the target server.
pub(super) enum ClientRef<'a> {
    Only(&'a RedisClient),
    Node(Arc<Node>),
}

impl Deref for ClientRef<'_> {
    type Target = RedisClient;

    fn deref(&self) -> &RedisClient {
        match self {
            Self::Only(client) => client,
            Self::Node(node) => &node.client,
        }
    }
}

impl<'a> ClientRef<'a> {
    /// Checks out a dedicated connection.
    pub(super) async fn dedicated_connection(
        self,
    ) -> Result<DedicatedConnection<'a>, BackendError> {
        self.client_state.check_circuit()?;
        let conn = self.check_out(&self.dedicated_pool).await.inspect_err(|_| {
            // While others have a connection, the backend may be well, and let no more in.
            if self.manager.shared.read().is_none() {
                self.client_state.circuit.record(false);
            }
        })?;
        Ok(DedicatedConnection { client: self, cluster: None, conn, has_moved: false })
    }
}

/// A connection for the exclusive use of one caller.
pub struct DedicatedConnection<'a> {
    pub(super) client: ClientRef<'a>,
    /// Learns from redirects.
    cluster: Option<&'a Cluster>,
    pub(super) conn: PooledRedisConnection,
    has_moved: bool,
}

impl DedicatedConnection<'_> {
    /// Whether the last command was rejected because another node of the cluster has its keys now.
    /// Nothing was done then, and the next exclusive connection leads there.
    #[must_use]
    pub fn has_moved(&self) -> bool {
        self.has_moved
    }

    /// Sends several commands in one round trip, on this connection.
    ///
    /// # Errors
    /// See [`BackendError`]: not sent, reply lost, or rejected.
    pub async fn pipeline<T: FromRedisValue>(
        &mut self,
        op: Op,
        pipeline: &Pipeline,
    ) -> Result<T, BackendError> {
        let reply = self.send(op, Request::Pipeline(pipeline)).await;
        let result = self.read(reply);
        // Before version 6.0.6, a Redis that rejects EXEC may leave the transaction open.
        self.conn.in_doubt |= pipeline.is_transaction() && result.is_err();
        result
    }

    /// Sends a request, whose reply is not read yet.
    pub(super) async fn send(&mut self, op: Op, request: Request<'_>) -> Reply {
        // The address may lead to another server by now: what was read at one must not be written
        // at another.
        let admitted = self.client.manager.admit(self.conn.server());
        admitted.map_err(|error| self.client.client_state.unavailable(error))?;
        let started = Instant::now();
        // If this future is dropped, the reply is still pending, and must not reach the next user.
        self.conn.in_doubt = true;
        let reply = request.send(&mut self.conn.connection).await;
        self.has_moved = false;
        if let (Some(cluster), ClientRef::Node(node), Err(error)) =
            (self.cluster, &self.client, &reply)
            && let Some(Redirect::Moved(slot, host)) = Redirect::of_error(error, &node.host)
        {
            cluster.follow(slot, host);
            self.has_moved = true;
        }
        let result = self.client.record_reply(op, started, reply);
        self.conn.in_doubt = result.as_ref().is_err_and(BackendError::is_unknown);
        result
    }

    /// Decodes a reply. After a malformed one, the connection is discarded.
    pub(super) fn read<T: FromRedisValue>(&mut self, reply: Reply) -> Result<T, BackendError> {
        let result = self.client.read(reply);
        self.conn.in_doubt |= result.as_ref().is_err_and(BackendError::is_unknown);
        result
    }
}

pub(super) enum Connection {
    Shared(RedisConnection),
    Pooled(PooledRedisConnection),
}

impl Connection {
    pub(super) fn link(&mut self) -> &mut RedisConnection {
        match self {
            Self::Shared(link) => link,
            Self::Pooled(link) => link,
        }
    }
}
