//! The Redis client. All its connections lead to the same server; for a cluster, there is one such
//! client per primary, and commands are routed by key.
//!
//! A supervisor maintains one multiplexed connection, on which redis-rs pipelines the commands of
//! all tasks, and probes the server's identity and writability every second. Connections for
//! transactions, for pub/sub and of [`RedisMode::Pooled`] must lead to that same server. The pooled
//! mode is kept as a demonstration: bb8 wakes waiters in no fair order, which under load looks like
//! an unfair lock.

mod cluster;
mod connection;
mod connection_pool;
mod connection_url;
mod connector;
mod errors;
mod handshake;
mod key_names;
mod options;
mod pool;
mod probe;
mod pubsub;
mod replica_acks;
mod request;
mod sentinel;
mod supervisor;
mod timed_connection;
mod write_coalescing;

use std::{
    fmt,
    sync::{Arc, atomic::Ordering},
};

use parking_lot::Mutex;
use redis::{Cmd, FromRedisValue, Pipeline, RedisConnectionInfo, RedisError, RedisResult, Value};
use tokio::time::Instant;

#[cfg(fuzzing)]
pub use self::connection_url::is_url;
use self::{
    cluster::{Cluster, Role},
    connection_pool::ConnectionPool,
    connection_url::Address,
    connector::Connector,
    errors::ServerErrorClass,
    pool::ConnectionManager,
    request::Request,
    supervisor::Supervisor,
};
pub use self::{
    connection::DedicatedConnection,
    connection_url::InvalidUrl,
    connector::{Connect, Stream},
    key_names::{InvalidPrefix, Prefix, RedisKey},
    options::{RedisMode, RedisOptions},
    probe::RequiredCommand,
    pubsub::Subscriber,
    replica_acks::Acks,
    request::ScriptCall,
};
use crate::{
    clients::{
        client_state::ClientState,
        health::Health,
        metrics::{BackendMetrics, ErrorKind as Kind, Op},
    },
    error::BackendError,
};

/// Maximum connections for transactions. Callers wait when all are in use.
const DEDICATED_POOL_SIZE: u32 = 1_024;

/// A server's reply.
type Reply = Result<Value, BackendError>;

/// The client of a Redis. It connects lazily, and again after every loss. Dropping the future of a
/// command, of a pipeline or of a script does not recall what has been sent.
///
/// In a cluster, all keys of a command, of a script and of a transaction have to be in one slot;
/// see [`Self::can_join`].
pub struct RedisClient {
    manager: ConnectionManager,
    /// Exists only in [`RedisMode::Pooled`].
    pool: Option<ConnectionPool>,
    /// Connections for transactions, each for one user at a time.
    dedicated_pool: ConnectionPool,
    acks: Acks,
    prefix: Prefix,
    /// The key of an unused lock. Any user with permission to lock may try to write it.
    probe_key: Arc<Mutex<String>>,
    subscriber: Subscriber,
    health: Health,
    client_state: Arc<ClientState>,
    /// Routes commands by their key, if this is the client of a cluster.
    cluster: Option<Arc<Cluster>>,
}

impl RedisClient {
    /// Starts a client of `options.url`, and its supervisor. Returns after the first probe, even if
    /// the server does not respond.
    ///
    /// # Errors
    /// The URL is not valid, or the TLS files cannot be used.
    pub async fn connect(
        options: &RedisOptions,
        metrics: Arc<BackendMetrics>,
    ) -> Result<Self, InvalidUrl> {
        let address = Address::parse(&options.url)?;
        let options = &options.in_bounds();
        let role = match address.nodes[..] {
            [] => Role::Standalone,
            _ => Role::ClusterEntry(Cluster::new(&address, options, &metrics)?),
        };
        let connect: Arc<dyn Connect> = match &role {
            Role::ClusterEntry(cluster) => Arc::<Cluster>::clone(cluster),
            _ => address.connector(&options.tls, options.timeout)?,
        };
        Ok(Self::open(connect, address.connection_info, options, metrics, role).await)
    }

    /// Starts a client whose connections come from `connect`. The URL only names the user and the
    /// database.
    ///
    /// # Errors
    /// The URL is not valid.
    pub async fn connect_through(
        connect: Arc<dyn Connect>,
        options: &RedisOptions,
        metrics: Arc<BackendMetrics>,
    ) -> Result<Self, InvalidUrl> {
        let connection_info = Address::parse(&options.url)?.connection_info;
        Ok(Self::open(connect, connection_info, &options.in_bounds(), metrics, Role::Standalone)
            .await)
    }

    async fn open(
        connect: Arc<dyn Connect>,
        connection_info: RedisConnectionInfo,
        options: &RedisOptions,
        metrics: Arc<BackendMetrics>,
        role: Role,
    ) -> Self {
        let connector = Connector { connect, connection_info, timeout: options.timeout };
        // Every name has at least one character.
        let probe_key = format!("{}lock:", options.prefix);
        let (client, mut supervisor) = Self::new(connector, options, metrics, role, probe_key);
        supervisor.probe().await;
        tokio::spawn(supervisor.run());
        client
    }

    /// A client that has not connected yet, and the supervisor that has to run for it.
    fn new(
        connector: Connector,
        options: &RedisOptions,
        metrics: Arc<BackendMetrics>,
        role: Role,
        probe_key: String,
    ) -> (Self, Supervisor) {
        let client_state = ClientState::new(metrics);
        let manager = ConnectionManager::new(connector, Arc::clone(&client_state));
        let dedicated_pool = ConnectionPool::new(&manager, DEDICATED_POOL_SIZE);
        let pool = (options.mode == RedisMode::Pooled)
            .then(|| ConnectionPool::new(&manager, options.pool_size));
        let cluster = if let Role::ClusterEntry(it) = &role { Some(Arc::clone(it)) } else { None };
        let replicas = options.acks.replicas;
        let wait_commands: &[RequiredCommand] =
            if replicas > 0 { &[replica_acks::WAIT] } else { &[] };
        let cluster_commands: &[RequiredCommand] =
            if let Role::Standalone = role { &[] } else { cluster::REQUIRED_COMMANDS };
        let probe_key = Arc::new(Mutex::new(probe_key));
        let supervisor = Supervisor {
            pools: pool.iter().chain([&dedicated_pool]).map(|it| it.inner.clone()).collect(),
            probe_key: Arc::clone(&probe_key),
            rights: [options.rights, wait_commands, cluster_commands].concat(),
            optional_commands: options.wishes,
            replicas,
            manager: manager.clone(),
            resolved_at: Instant::now(),
            role,
        };
        let client = Self {
            subscriber: Subscriber::new(manager.clone()),
            manager,
            pool,
            dedicated_pool,
            acks: options.acks,
            prefix: options.prefix.clone(),
            probe_key,
            health: Health::new(&client_state),
            client_state,
            cluster,
        };
        (client, supervisor)
    }

    /// The name of the server in errors and metrics.
    #[must_use]
    pub fn name(&self) -> &'static str {
        self.client_state.name()
    }

    /// The server's health state.
    #[must_use]
    pub fn health(&self) -> &Health {
        &self.health
    }

    /// Wakes those who wait for a message.
    #[must_use]
    pub fn subscriber(&self) -> &Subscriber {
        &self.subscriber
    }

    /// Sends one command.
    ///
    /// # Errors
    /// See [`BackendError`]: not sent, reply lost, or rejected.
    pub async fn command<T: FromRedisValue>(&self, op: Op, cmd: &Cmd) -> Result<T, BackendError> {
        self.read(self.send(op, Request::Command(cmd)).await)
    }

    /// Sends several commands in one round trip.
    ///
    /// # Errors
    /// See [`BackendError`]: not sent, reply lost, or rejected.
    pub async fn pipeline<T: FromRedisValue>(
        &self,
        op: Op,
        pipeline: &Pipeline,
    ) -> Result<T, BackendError> {
        self.read(self.send(op, Request::Pipeline(pipeline)).await)
    }

    /// Runs a script by its hash. Loads the script first if the server does not know it, as after a
    /// restart or a failover.
    ///
    /// # Errors
    /// See [`BackendError`]: not sent, reply lost, or rejected.
    pub async fn script<T: FromRedisValue>(
        &self,
        op: Op,
        call: &ScriptCall<'_>,
    ) -> Result<T, BackendError> {
        self.read(self.send(op, Request::Script(call)).await)
    }

    /// Sends a request. The reply is not read yet, so that each package compiles this once, and not
    /// for each type of reply.
    async fn send(&self, op: Op, request: Request<'_>) -> Reply {
        if let Some(cluster) = &self.cluster
            && request.has_keys()
        {
            let routed = self.route(cluster, op, request, false).await;
            return routed.map(|(reply, _)| reply);
        }
        let started = Instant::now();
        let mut conn = self.get_connection(op, started).await?;
        let link = conn.link();
        let reply = request.send(&mut link.connection).await;
        link.in_doubt = errors::is_reply_lost(&reply);
        self.record_reply(op, started, reply)
    }

    /// Reads a reply. One that makes no sense may belong to a request that was carried out.
    fn read<T: FromRedisValue>(&self, reply: Reply) -> Result<T, BackendError> {
        redis::from_redis_value(reply?).map_err(|error| self.classify(error.into()))
    }

    /// Records a request that was handed to redis-rs, and returns its reply.
    fn record_reply(&self, op: Op, started: Instant, reply: RedisResult<Value>) -> Reply {
        let result = reply.map_err(|error| self.classify(error));
        self.client_state.metrics.request(op, started.elapsed(), result.is_ok());
        // An error reply is still a response, and other commands may succeed.
        self.client_state.circuit.record(!result.as_ref().is_err_and(BackendError::is_unknown));
        result
    }

    /// Decides whether a request that has failed may have been carried out.
    fn classify(&self, error: RedisError) -> BackendError {
        // A rejection within a transaction may look like a missing or malformed reply.
        let request_acl_check =
            || self.client_state.needs_full_check.store(true, Ordering::Relaxed);
        if let Some((class, reason)) = errors::of_error(&error) {
            if class == ServerErrorClass::AccessDenied {
                request_acl_check();
            }
            // The server cannot serve any command, so the supervisor probes immediately.
            if self.health.is_up() {
                self.client_state.probe_trigger.notify_one();
            }
            return self.client_state.unavailable(reason);
        }
        if errors::is_server_reply(&error) {
            return self.client_state.refused(error);
        }
        request_acl_check();
        // A broken connection, a timeout, or a reply that makes no sense: the command was sent.
        let kind = if error.is_timeout() { Kind::Timeout } else { Kind::Io };
        self.client_state.unknown(kind, error)
    }
}

/// A command with room for a few short arguments, so that it does not grow with each of them.
#[must_use]
pub fn short_command(name: &str) -> Cmd {
    let mut command = Cmd::with_capacity(6, 128);
    command.arg(name);
    command
}

impl fmt::Debug for RedisClient {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisClient").field("health", &self.health).finish()
    }
}
