//! The ZooKeeper client: one session, shared by all locks of this process.
//!
//! An ensemble limits connections per address (60 by default), which rules out a session per
//! request. A supervisor probes the session, and opens a new one when it expires. The old session's
//! ephemeral nodes are gone by then, so its locks are lost. Commands are sent only while the
//! session is connected and responsive. They are never queued for a reconnect, because they could
//! execute after the caller has given up.

mod acl;
mod connection_string;
mod options;
mod same_ensemble;
mod tls_tunnel;
mod version;

use std::sync::{Arc, atomic::Ordering};

use parking_lot::Mutex;
use tokio::{
    sync::watch,
    time::{self, Duration, Instant},
};
use zookeeper_client::{Acls, Client, Connector, Error, SessionState};

use self::options::EnsembleConnector;
pub use self::{
    connection_string::{Hosts, InvalidHosts},
    options::ZooKeeperOptions,
};
use crate::{
    clients::{
        backend_timeout::backend_timeout,
        client_state::{ClientState, RECONNECT_INTERVAL},
        health::Health,
        metrics::{BackendMetrics, ErrorKind as Kind, Op},
        status::ServerStatus,
    },
    error::BackendError,
};

/// Why there is no new session.
const NO_SESSION: &str =
    "no server has accepted a session. Either none is reachable, or they have no majority";
/// Why the current session cannot be used.
const DISCONNECTED: &str = "the session has lost its connection";
/// Why the ensemble denies access.
const AUTH_FAILED: &str =
    "authentication failed. Check the user name and password, as in user:password@host:port";
/// The node to probe. It exists, unless it is a chroot that has been deleted.
const PROBE_NODE: &str = "/";

/// The client of a ZooKeeper ensemble. It connects lazily, with a new session after every one that
/// has ended.
///
/// # Cancellation
/// Dropping the future of a command does not recall a command that has been sent.
pub struct ZooKeeperClient {
    connector: Arc<EnsembleConnector>,
    /// The shared session, while it answers.
    session: watch::Receiver<Option<Client>>,
    /// When it last stopped answering.
    lost_at: Arc<Mutex<Option<Instant>>>,
    health: Health,
    client_state: Arc<ClientState>,
}

impl ZooKeeperClient {
    /// Starts the client and its supervisor. Waits up to `options.timeout` for a session. An
    /// unreachable ensemble is not an error, because it may recover.
    pub async fn connect(options: ZooKeeperOptions, metrics: Arc<BackendMetrics>) -> Self {
        let client_state = ClientState::new(metrics);
        let health = Health::new(&client_state);
        let (sender, session) = watch::channel(None);
        let timeout = options.timeout;
        let connector = Arc::new(EnsembleConnector::new(options));
        let lost_at = Arc::default();
        let supervisor = Supervisor {
            lost_at: Arc::clone(&lost_at),
            connector: Arc::clone(&connector),
            session: sender,
            client_state: Arc::clone(&client_state),
        };
        let watched = Arc::clone(&connector);
        tokio::spawn(async move {
            tokio::select! {
                () = supervisor.run() => {}
                () = watched.watch() => {}
            }
        });
        time::timeout(timeout, health.until(true)).await.ok();
        Self { connector, session, lost_at, health, client_state }
    }

    /// The health of the ensemble.
    #[must_use]
    pub fn health(&self) -> &Health {
        &self.health
    }

    /// The ACLs of the nodes that this client creates.
    #[must_use]
    pub fn acls(&self) -> Acls<'static> {
        self.connector.options.acls()
    }

    /// How long the session outlives its last sign of life. The ensemble decides this when it
    /// grants a session.
    #[must_use]
    pub fn session_timeout(&self) -> Duration {
        let session = self.session.borrow();
        session.as_ref().map_or(self.connector.options.session_timeout, Client::session_timeout)
    }

    /// The session that all locks share.
    ///
    /// # Errors
    /// No session answers.
    pub fn session(&self) -> Result<Client, BackendError> {
        let session = self.session.borrow().clone();
        session.ok_or_else(|| self.client_state.not_sent(&*self.client_state.reason()))
    }

    /// Like [`Self::session`], but waits for a session that is moving to another server.
    pub(crate) async fn connected_session(&self) -> Result<Client, BackendError> {
        self.recovered().await;
        self.session()
    }

    /// Waits until the shared session answers again, and the circuit is closed. Once an outage has
    /// lasted for the timeout of a command, this returns at once.
    async fn recovered(&self) {
        let lost_at = *self.lost_at.lock();
        let left = lost_at.and_then(|at| self.connector.options.timeout.checked_sub(at.elapsed()));
        if let Some(left) = left {
            backend_timeout(left, self.session.clone().wait_for(Option::is_some)).await.ok();
        }
    }

    /// Opens a dedicated session that is never closed. Once dropped, it expires after the session
    /// timeout, like that of a crashed process.
    ///
    /// # Errors
    /// No session could be opened in time.
    ///
    /// # Cancellation
    /// If a session is opened for a future that was dropped, it expires.
    pub async fn session_apart(&self) -> Result<Client, BackendError> {
        let opened = self.connector.open(Connector::with_detached);
        match backend_timeout(self.connector.options.timeout, opened).await {
            Ok(Ok(session)) => Ok(session),
            Ok(Err(error)) => Err(self.client_state.not_sent(error)),
            Err(elapsed) => Err(self.client_state.not_sent(elapsed)),
        }
    }

    /// Sends one command about a node. `None`: there is no such node any more.
    ///
    /// # Errors
    /// See [`BackendError`]: not sent, reply lost, or rejected.
    pub async fn command_or_not_found<T>(
        &self,
        op: Op,
        session: &Client,
        send: impl AsyncFnOnce(&Client) -> Result<T, Error>,
    ) -> Result<Option<T>, BackendError> {
        self.recovered().await;
        self.client_state.check_circuit()?;
        // The session may have lost its server, and be about to find another.
        self.reconnected(session).await;
        if session.state() != SessionState::SyncConnected {
            return Err(self.client_state.not_sent("the session is not connected"));
        }
        let reply = async { send(session).await.map(Some) };
        self.client_state
            .observe(op, self.connector.options.timeout, reply, |error| self.classify(error))
            .await
    }

    /// Like [`Self::command_or_not_found`], for a command that is safe to repeat. Whenever the
    /// connection is lost before the reply, it is sent again to the session's next server, until the
    /// timeout.
    pub(crate) async fn idempotent_command<T>(
        &self,
        op: Op,
        session: &Client,
        send: impl AsyncFnOnce(&Client) -> Result<T, Error> + Copy,
    ) -> Result<Option<T>, BackendError> {
        let send_until_replied = async move |session: &Client| loop {
            match send(session).await {
                Err(Error::ConnectionLoss | Error::Custom(_))
                    if !session.state().is_terminated() =>
                {
                    self.reconnected(session).await;
                }
                reply => return reply,
            }
        };
        self.command_or_not_found(op, session, send_until_replied).await
    }

    /// Decides whether a command that failed may have been executed.
    fn classify<T>(&self, error: Error) -> Result<Option<T>, BackendError> {
        match error {
            Error::NoNode => Ok(None),
            Error::NoAuth => {
                // The supervisor finds out whether other commands would be rejected as well.
                self.client_state.needs_full_check.store(true, Ordering::Relaxed);
                self.client_state.probe_trigger.notify_one();
                Err(self.client_state.unavailable(acl::PERMISSION_DENIED))
            }
            // The server was too busy for the command, and may be less so soon.
            error @ Error::Throttled => Err(self.client_state.unavailable(error)),
            error if is_refusal(&error) => Err(self.client_state.refused(error)),
            error => Err(self.client_state.unknown(Kind::Io, error)),
        }
    }

    /// Waits until a node is deleted or changes, or until the watch has failed. Either way, the
    /// caller has to check again.
    ///
    /// # Cancellation
    /// Dropping the future cancels the watch.
    pub async fn until_deleted(&self, session: &Client, path: &str) {
        // `exists` would leave a watch at a node that is gone already.
        let watch = async |session: &Client| match session.get_and_watch_data(path).await {
            // The node's ACL denies reads. That says nothing about the ensemble.
            Err(Error::NoAuth) => Ok(None),
            watched => watched.map(|(_, _, watcher)| Some(watcher)),
        };
        match self.command_or_not_found(Op::Acquire, session, watch).await {
            Ok(Some(Some(watcher))) => drop(watcher.changed().await),
            Ok(None) => {}
            // The watch would fail again immediately.
            Ok(Some(None)) | Err(_) => time::sleep(RECONNECT_INTERVAL).await,
        }
    }

    /// Waits for the session that follows one that has ended, at most for the timeout of a command.
    pub async fn another_session(&self) {
        let mut session = self.session.clone();
        let is_alive = |session: &Option<Client>| {
            session.as_ref().is_some_and(|session| !session.state().is_terminated())
        };
        backend_timeout(self.connector.options.timeout, session.wait_for(is_alive)).await.ok();
    }

    /// Waits until a session that has lost its connection has another one, at most for the timeout
    /// of a command.
    pub async fn reconnected(&self, session: &Client) {
        let mut states = session.state_watcher();
        let reconnected = async {
            let mut state = session.state();
            while state == SessionState::Disconnected {
                state = states.changed().await;
            }
        };
        backend_timeout(self.connector.options.timeout, reconnected).await.ok();
    }
}

/// Whether the ensemble has understood the command, and will not do it.
fn is_refusal(error: &Error) -> bool {
    matches!(
        error,
        Error::BadArguments(_)
            | Error::BadVersion
            | Error::NoChildrenForEphemerals
            | Error::NodeExists
            | Error::NotEmpty
            | Error::InvalidAcl
            | Error::NotReadOnly
            | Error::NoWatcher
            | Error::QuotaExceeded
            | Error::MarshallingError
            | Error::Unimplemented
            | Error::UnexpectedErrorCode(_)
    )
}

/// Keeps a session open, and opens another one when that has ended.
struct Supervisor {
    connector: Arc<EnsembleConnector>,
    session: watch::Sender<Option<Client>>,
    lost_at: Arc<Mutex<Option<Instant>>>,
    client_state: Arc<ClientState>,
}

impl Supervisor {
    /// Runs until every client is dropped.
    async fn run(self) {
        loop {
            let status = tokio::select! {
                opened = self.connector.open(|connector| connector) => match opened {
                    Ok(session) => {
                        self.monitor_session(&session).await;
                        ServerStatus::Away("the session has ended".into())
                    }
                    Err(Error::AuthFailed) => ServerStatus::Refusing(AUTH_FAILED.into()),
                    Err(Error::NoAuth) => ServerStatus::Refusing(acl::PERMISSION_DENIED.into()),
                    Err(error) => {
                        tracing::debug!(backend = self.client_state.name(), %error, "no session");
                        match self.connector.tls_error.lock().take() {
                            Some(why) => ServerStatus::Refusing(why.into()),
                            None => ServerStatus::Away(NO_SESSION.into()),
                        }
                    }
                },
                () = self.session.closed() => return,
            };
            self.publish(None, status);
            if !self.client_state.wait_for_next_probe().await {
                return;
            }
        }
    }

    /// Checks that a session responds and, unless already known, that we may create locks.
    async fn probe_session(&self, session: &Client) -> ServerStatus {
        let needs_full_check = self.client_state.needs_full_check.swap(false, Ordering::Relaxed);
        let is_known = self.client_state.status.borrow().is_healthy() && !needs_full_check;
        let query = async {
            if !acl::node_exists(session.check_stat(PROBE_NODE).await)? {
                // The chroot node has been deleted.
                self.connector.make_root(session).await?;
            }
            if is_known {
                Ok(())
            } else {
                acl::may_create(session, self.connector.options.acls()).await
            }
        };
        match backend_timeout(self.connector.options.timeout, query).await {
            Ok(Ok(())) => self.connector.status(),
            Ok(Err(Error::NoAuth)) => ServerStatus::Refusing(acl::PERMISSION_DENIED.into()),
            Ok(Err(error)) => ServerStatus::Away(error.to_string().into()),
            Err(_) => ServerStatus::Away("request timed out".into()),
        }
    }

    /// Probes a session periodically until it expires.
    async fn monitor_session(&self, session: &Client) {
        self.connector.check_ensemble().await;
        let mut states = session.state_watcher();
        loop {
            // Without a connection, the question would wait for one.
            let status = match session.state() {
                SessionState::SyncConnected => self.probe_session(session).await,
                _ => ServerStatus::Away(DISCONNECTED.into()),
            };
            self.publish(status.is_healthy().then(|| session.clone()), status);
            let state = tokio::select! {
                state = states.changed() => state,
                is_due = self.client_state.wait_for_next_probe() => match is_due {
                    true => session.state(),
                    false => return,
                },
            };
            if state.is_terminated() {
                let backend = self.client_state.name();
                let id = session.session_id();
                tracing::warn!(
                    backend, %id, %state,
                    "session ended; all its locks are lost"
                );
                return;
            }
        }
    }

    /// Publishes which session answers, if one does, and what was found.
    fn publish(&self, session: Option<Client>, status: ServerStatus) {
        let id = |session: &Option<Client>| session.as_ref().map(Client::session_id);
        self.session.send_if_modified(|current| {
            let is_new = id(current) != id(&session);
            if is_new && session.is_none() {
                *self.lost_at.lock() = Some(Instant::now());
            }
            *current = session;
            is_new
        });
        self.client_state.publish_status(status);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::clients::{metrics::BackendKind, tls::TlsFiles};

    /// An election candidate gives up for good on a permanent error.
    #[tokio::test]
    async fn throttling_is_a_transient_error() {
        let options = ZooKeeperOptions {
            hosts: "127.0.0.1:1".parse().unwrap(),
            tls: TlsFiles::default(),
            timeout: Duration::from_millis(1),
            session_timeout: Duration::from_secs(1),
        };
        let metrics = BackendMetrics::noop(BackendKind::ZooKeeper, "zookeeper");
        let client = ZooKeeperClient::connect(options, metrics).await;
        let error = client.classify::<()>(Error::Throttled).unwrap_err();
        assert!(error.is_transient() && !error.is_unknown(), "{error}");
    }
}
