//! ZooKeeper connection options, and the connector that opens sessions.

use std::sync::atomic::AtomicBool;

use tokio::{sync::OnceCell, time::Duration};
use zookeeper_client::{Acls, Client, Connector, CreateMode, Error};

use super::{
    acl,
    connection_string::Hosts,
    tls_tunnel::{LastError, Tunnel},
};
use crate::clients::tls::{InvalidFiles, TlsFiles};

/// The longest session timeout: it is sent as signed 32-bit milliseconds.
const SESSION_MAX: Duration = Duration::from_millis(i32::MAX as u64);

/// Hosts, credentials and timeouts of a ZooKeeper ensemble.
#[derive(Debug, Clone)]
pub struct ZooKeeperOptions {
    /// The servers, the user, and the node below which all of our nodes are.
    pub hosts: Hosts,
    /// The files of TLS, for servers that speak it.
    pub tls: TlsFiles,
    /// The longest wait for a connection, and for an answer.
    pub timeout: Duration,
    /// How long a session is to outlive its last sign of life. The ensemble may decide otherwise.
    pub session_timeout: Duration,
}

pub(super) struct EnsembleConnector {
    pub(super) options: ZooKeeperOptions,
    /// The way to servers that speak TLS, which is opened when it is first needed.
    tunnel: OnceCell<Tunnel>,
    /// The last connection error for these servers, if any.
    pub(super) tls_error: LastError,
    /// Whether the servers were found to be no ensemble.
    pub(super) are_separate: AtomicBool,
}

impl EnsembleConnector {
    pub(super) fn new(options: ZooKeeperOptions) -> Self {
        let session_timeout = options.session_timeout.min(SESSION_MAX);
        let options = ZooKeeperOptions { session_timeout, ..options };
        let tls_error = LastError::default();
        let are_separate = AtomicBool::default();
        Self { options, tunnel: OnceCell::new(), tls_error, are_separate }
    }

    /// Where a client that speaks no TLS finds the servers.
    pub(super) async fn servers(&self) -> Result<&str, Error> {
        let ZooKeeperOptions { hosts, tls, .. } = &self.options;
        self.options.check_encryption().map_err(|it| Error::UnexpectedError(it.to_string()))?;
        if !hosts.is_tls {
            return Ok(&hosts.servers);
        }
        let open = || Tunnel::open(&hosts.servers, tls, &self.tls_error);
        let tunnel = self.tunnel.get_or_try_init(open).await;
        Ok(&tunnel.map_err(|error| Error::UnexpectedError(error.to_string()))?.ports)
    }

    /// Opens a new session, below the node that the hosts name.
    pub(super) async fn open(
        &self,
        how: impl FnOnce(Connector) -> Connector,
    ) -> Result<Client, Error> {
        let options = &self.options;
        // The library would replace a longer timeout by two fifths of the session's.
        let timeout = options.timeout.min(options.session_timeout * 3 / 5);
        let connector = Client::connector()
            .with_session_timeout(options.session_timeout)
            .with_connection_timeout(timeout)
            .with_fail_eagerly();
        let connector = match &options.hosts.user {
            Some(user) => connector.with_auth("digest", user.as_bytes()),
            None => connector,
        };
        let session = how(connector).connect(self.servers().await?).await?;
        let Some(root) = options.hosts.root.as_deref() else { return Ok(session) };
        self.make_root(&session).await?;
        session.chroot(root).map_err(|_| Error::BadArguments(&"the root is not a valid path"))
    }

    /// Makes the node that the hosts name, if they name one, unless it exists. Below a node that
    /// does not, every command would find nothing.
    pub(super) async fn make_root(&self, session: &Client) -> Result<(), Error> {
        let Some(root) = self.options.hosts.root.as_deref() else { return Ok(()) };
        // The session may be below that node already.
        let whole = session.clone().chroot("/").unwrap_or_else(|session| session);
        let options = CreateMode::Persistent.with_acls(self.options.acls());
        let made = whole.mkdir(root, &options).await;
        // Without the create permission, this is denied even if the node already exists.
        if made == Err(Error::NoAuth) && acl::node_exists(whole.check_stat(root).await)? {
            return Ok(());
        }
        made
    }
}

impl ZooKeeperOptions {
    /// Creates options for these hosts. The request timeout is 2 s, which allows for a quorum to
    /// write to disk. The session timeout is 6 s: the locks of a crashed process last that long.
    #[must_use]
    pub fn new(hosts: Hosts) -> Self {
        Self {
            hosts,
            tls: TlsFiles::default(),
            timeout: Duration::from_secs(2),
            session_timeout: Duration::from_secs(6),
        }
    }

    /// Checks that the hosts use TLS if there are files for it. Otherwise, no client connects.
    ///
    /// # Errors
    /// They do not.
    pub fn check_encryption(&self) -> Result<(), InvalidFiles> {
        if self.hosts.is_tls || self.tls.is_empty() {
            return Ok(());
        }
        let reason = "TLS files are set, but the connection would not be encrypted. Put tls:// \
            before the hosts, or unset the files";
        Err(InvalidFiles(reason.to_owned()))
    }

    /// Who may do what with the nodes that we create.
    pub(super) fn acls(&self) -> Acls<'static> {
        Acls::new(if self.hosts.user.is_some() { acl::CREATOR_ACL } else { acl::OPEN })
    }
}
