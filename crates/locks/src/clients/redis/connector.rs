//! Opens TCP, TLS and Unix socket connections to Redis, and runs the handshake on each.

use std::{io, path::PathBuf, sync::Arc};

use async_trait::async_trait;
use futures_util::future::{BoxFuture, select_ok};
use redis::{
    AsyncConnectionConfig, RedisConnectionInfo,
    aio::{MultiplexedConnection, PubSub},
};
use socket2::{SockRef, TcpKeepalive};
use tokio::{
    io::{AsyncRead, AsyncWrite},
    net::{self, TcpStream, UnixStream},
    sync::Mutex,
    task,
    time::{Duration, Instant},
};
use tokio_rustls::{
    TlsConnector,
    rustls::{ClientConfig, pki_types::ServerName},
};
use tokio_util::task::AbortOnDropHandle;

use super::{
    handshake::{ConnectError, ServerId, TLS_REQUIRED, perform_handshake},
    timed_connection::TimedConnection,
    write_coalescing::CoalescingStream,
};
use crate::clients::{
    backend_timeout::backend_timeout,
    tls::{self, InvalidFiles, TlsFiles},
};

/// The minimum timeout for connecting and the handshake.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);
/// The TCP connect timeout. Retrying finds a recovered server sooner than the kernel's SYN backoff
/// does.
const ACCEPT_TIMEOUT: Duration = Duration::from_secs(1);
/// `TCP_USER_TIMEOUT`: how long sent data may stay unacknowledged before the kernel closes the
/// connection.
#[cfg(target_os = "linux")]
const TCP_USER_TIMEOUT: Duration = Duration::from_secs(1);
/// The idle time before TCP keepalive probes start.
const TCP_KEEPALIVE: Duration = Duration::from_secs(30);
/// How long it may take to find out whether a server wants TLS.
const TLS_PROBE_TIMEOUT: Duration = Duration::from_millis(500);
/// The message for a timeout.
const TIMED_OUT: &str = "request timed out";
/// How many commands may wait until they are written together, and how many bytes one write may
/// have: with less, those of a hundred tasks would not leave in the same write; see
/// [`CoalescingStream`].
const BATCH_MAX: (usize, usize) = (1_024, 64 * 1_024);
/// How long the TLS files are cached, because many connections may be opened concurrently.
const TLS_FILES_TTL: Duration = Duration::from_secs(1);

/// How long it may take to reach a server and to greet it, which takes several round trips: at
/// least as long as the reply to a command.
fn connect_timeout(timeout: Duration) -> Duration {
    timeout.max(CONNECT_TIMEOUT)
}

/// The stream that commands and replies go over.
pub trait Stream: AsyncRead + AsyncWrite + Unpin + Send {}

impl<S: AsyncRead + AsyncWrite + Unpin + Send> Stream for S {}

/// A source of connections to one Redis: the network, or a test.
#[async_trait]
pub trait Connect: Send + Sync + 'static {
    /// Opens a stream to the server, on which nothing has been sent.
    ///
    /// # Errors
    /// The server cannot be reached.
    async fn connect(&self) -> io::Result<Box<dyn Stream>>;

    /// Who has named the server to which the last connection was to lead, and its address, for
    /// errors. `None`: our URL names it.
    fn named(&self) -> Option<String> {
        None
    }

    /// Resolves when new connections would reach a different server. Never resolves if the source
    /// has no failover notifications.
    async fn moved(&self) {
        std::future::pending::<()>().await;
    }
}

/// The host and the port of a server.
pub(super) type Host = (String, u16);

pub(super) struct Tcp {
    pub(super) host: Host,
    pub(super) tls: Option<Arc<TlsContext>>,
}

impl Tcp {
    async fn stream(&self) -> io::Result<TcpStream> {
        let mut addresses = net::lookup_host(&self.host).await?.peekable();
        if addresses.peek().is_none() {
            return Err(io::Error::other("the host name resolves to no address"));
        }
        // Use the first address that accepts: the others may be unreachable.
        let first = select_ok(addresses.map(|address| Box::pin(TcpStream::connect(address))));
        let on_timeout = |_| io::Error::new(io::ErrorKind::TimedOut, TIMED_OUT);
        let (stream, _) = backend_timeout(ACCEPT_TIMEOUT, first).await.map_err(on_timeout)??;
        // Nagle's algorithm would hold a lock's small commands back for the previous one's ACK.
        stream.set_nodelay(true)?;
        // An abandoned command must not arrive after its lease has expired. So closing the
        // connection discards undelivered data, and the kernel closes it if data stays
        // unacknowledged.
        stream.set_zero_linger()?;
        let socket = SockRef::from(&stream);
        #[cfg(target_os = "linux")]
        socket.set_tcp_user_timeout(Some(TCP_USER_TIMEOUT))?;
        // Keeps firewalls and NAT gateways from dropping an idle connection.
        socket.set_tcp_keepalive(&TcpKeepalive::new().with_time(TCP_KEEPALIVE))?;
        Ok(stream)
    }
}

#[async_trait]
impl Connect for Tcp {
    async fn connect(&self) -> io::Result<Box<dyn Stream>> {
        let Some(tls) = &self.tls else { return Ok(Box::new(self.stream().await?)) };
        let server = ServerName::try_from(self.host.0.clone())
            .map_err(|_| io::Error::other("the host is not a valid TLS server name"))?;
        let config = tls.config().await?;
        let stream = self.stream().await?;
        let handshake = TlsConnector::from(config).connect(server, stream);
        let on_timeout =
            |_| io::Error::other("the TLS handshake timed out; this port may not use TLS");
        Ok(Box::new(backend_timeout(tls.handshake, handshake).await.map_err(on_timeout)??))
    }
}

pub(super) struct TlsContext {
    files: TlsFiles,
    /// The hosts in our URL, if other servers direct us where to connect. They may report an
    /// address, and the server there may present a certificate for the name in the URL, as managed
    /// clusters do.
    names: Vec<ServerName<'static>>,
    skip_verify: bool,
    /// How long the handshake may take. This is less than connecting may take, so that there is
    /// time to say that the server may not speak TLS.
    handshake: Duration,
    /// The configuration that the files gave, and when they were read.
    known: Mutex<(Instant, Arc<ClientConfig>)>,
}

impl TlsContext {
    /// Loads the files up front, so that no request waits for that. `timeout` is the command
    /// timeout.
    ///
    /// # Errors
    /// The files cannot be used.
    pub(super) fn new(
        files: &TlsFiles,
        names: Vec<ServerName<'static>>,
        skip_verify: bool,
        timeout: Duration,
    ) -> Result<Self, InvalidFiles> {
        let known = Mutex::new((Instant::now(), files.read_for(&names, skip_verify)?));
        let handshake = connect_timeout(timeout) * 4 / 5;
        Ok(Self { files: files.clone(), names, skip_verify, handshake, known })
    }

    /// The configuration that the files give. They are read again soon, because certificates are
    /// renewed.
    async fn config(&self) -> io::Result<Arc<ClientConfig>> {
        let mut known = self.known.lock().await;
        if known.0.elapsed() >= TLS_FILES_TTL {
            let files = self.files.clone();
            let names = self.names.clone();
            let skip_verify = self.skip_verify;
            // Loading the system's CAs reads hundreds of files and takes milliseconds, which must
            // not block what may be the only worker thread.
            let read = task::spawn_blocking(move || files.read_for(&names, skip_verify)).await??;
            *known = (Instant::now(), read);
        }
        Ok(Arc::clone(&known.1))
    }
}

pub(super) struct Socket(pub(super) PathBuf);

#[async_trait]
impl Connect for Socket {
    async fn connect(&self) -> io::Result<Box<dyn Stream>> {
        Ok(Box::new(UnixStream::connect(&self.0).await?))
    }
}

/// Makes connections for commands and for messages.
#[derive(Clone)]
pub(super) struct Connector {
    pub(super) connect: Arc<dyn Connect>,
    /// The user, the password and the number of the database.
    pub(super) connection_info: RedisConnectionInfo,
    /// The longest wait for the reply to a command.
    pub(super) timeout: Duration,
}

impl Connector {
    /// Boxed, so that this package compiles the task that carries every command. An `async fn` is
    /// compiled by the package that polls it, which may not be optimized.
    pub(super) fn link(&self) -> BoxFuture<'_, Result<RedisConnection, ConnectError>> {
        Box::pin(async move {
            let started = Instant::now();
            let known = self.known();
            let connecting = async {
                let (stream, server) = self.open().await?;
                let (commands, bytes) = BATCH_MAX;
                let config = AsyncConnectionConfig::new()
                    .set_response_timeout(None)
                    .set_pipeline_buffer_size(commands)
                    .set_write_backpressure_boundary(bytes);
                let stream = CoalescingStream::new(stream);
                let connecting = MultiplexedConnection::new_with_config(&known, stream, config);
                Ok::<_, ConnectError>((connecting.await?, server))
            };
            let connecting = with_timeout(connect_timeout(self.timeout), connecting).await;
            let connecting = connecting.map_err(|reason| reason.at(self.connect.named()));
            let ((inner, driver), server) = connecting?;
            let connection = TimedConnection { inner, response_timeout: self.timeout };
            let task = AbortOnDropHandle::new(tokio::spawn(driver));
            let handshake = started.elapsed();
            let end =
                Arc::new(Driver { server, task, handshake, validated: Instant::now().into() });
            Ok(RedisConnection { connection, in_doubt: false, end })
        })
    }

    pub(super) async fn pubsub(&self) -> Result<(PubSub, ServerId), ConnectError> {
        let connecting = async {
            let (stream, server) = self.open().await?;
            Ok::<_, ConnectError>((PubSub::new(&self.known(), stream).await?, server))
        };
        with_timeout(connect_timeout(self.timeout), connecting).await
    }

    /// An authenticated stream, and the identity of its server.
    async fn open(&self) -> Result<(Box<dyn Stream>, ServerId), ConnectError> {
        let mut stream = self.connect.connect().await?;
        match perform_handshake(&mut stream, &self.connection_info).await {
            Ok(server) => Ok((stream, server)),
            // A TLS-only port closes a connection in this way.
            Err(ConnectError::Away(_)) if self.requires_tls().await => {
                Err(ConnectError::Refused(TLS_REQUIRED.into()))
            }
            Err(reason) => Err(reason),
        }
    }

    /// Whether the server expects TLS where we do not speak it.
    async fn requires_tls(&self) -> bool {
        let Ok(stream) = self.connect.connect().await else { return false };
        backend_timeout(TLS_PROBE_TIMEOUT, tls::server_speaks_tls(stream)).await.unwrap_or(false)
    }

    /// What redis-rs still has to send after authentication.
    fn known(&self) -> RedisConnectionInfo {
        RedisConnectionInfo::default().set_protocol(self.connection_info.protocol())
    }
}

pub(super) async fn with_timeout<T, E: Into<ConnectError>>(
    limit: Duration,
    future: impl Future<Output = Result<T, E>>,
) -> Result<T, ConnectError> {
    let on_timeout = |_| ConnectError::Away(TIMED_OUT.into());
    backend_timeout(limit, future).await.map_err(on_timeout)?.map_err(Into::into)
}

/// A connection for commands, which is closed when its last clone is dropped.
#[derive(Clone)]
pub(super) struct RedisConnection {
    pub(super) connection: TimedConnection,
    /// Whether a reply was lost, so that the server may be in the middle of something.
    pub(super) in_doubt: bool,
    /// One reference for both, because every command has a clone of the link.
    end: Arc<Driver>,
}

struct Driver {
    server: ServerId,
    /// The task that writes commands and reads replies.
    task: AbortOnDropHandle<()>,
    handshake: Duration,
    validated: parking_lot::Mutex<Instant>,
}

impl RedisConnection {
    pub(super) fn server(&self) -> &ServerId {
        &self.end.server
    }

    /// How long it took to open the connection.
    pub(super) fn handshake(&self) -> Duration {
        self.end.handshake
    }

    /// When the connection was opened, or last passed its pool's validation.
    pub(super) fn validated(&self) -> Instant {
        *self.end.validated.lock()
    }

    pub(super) fn mark_validated(&self) {
        *self.end.validated.lock() = Instant::now();
    }

    /// Closes the connection for all clones, and discards undelivered data.
    pub(super) fn reset(&self) {
        self.end.task.abort();
    }
}

#[cfg(test)]
mod tests {
    use tokio::time;

    use super::*;

    /// A server that is so far away that only those reach it who wait for long.
    struct SlowConnect;

    #[async_trait]
    impl Connect for SlowConnect {
        async fn connect(&self) -> io::Result<Box<dyn Stream>> {
            time::sleep(Duration::from_secs(3)).await;
            Err(io::Error::other("it was reached"))
        }
    }

    #[tokio::test(start_paused = true)]
    async fn connect_timeout_follows_response_timeout() {
        for (seconds, expected) in [(0, TIMED_OUT), (2, TIMED_OUT), (5, "it was reached")] {
            let connect = Arc::new(SlowConnect);
            let timeout = Duration::from_secs(seconds);
            let connector =
                Connector { connect, connection_info: RedisConnectionInfo::default(), timeout };
            let reason = connector.link().await.err().map(|reason| reason.to_string());
            assert_eq!(reason.as_deref(), Some(expected), "{seconds} s");
            let reason = connector.pubsub().await.err().map(|reason| reason.to_string());
            assert_eq!(reason.as_deref(), Some(expected), "{seconds} s");
        }
    }

    /// No other test would notice a missing option: these matter when the network fails.
    #[tokio::test]
    async fn tcp_keepalive_is_enabled() {
        let server = net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = server.local_addr().unwrap().port();
        let tcp = Tcp { host: ("127.0.0.1".to_owned(), port), tls: None };
        let stream = tcp.stream().await.unwrap();
        let socket = SockRef::from(&stream);
        assert!(socket.keepalive().unwrap());
        assert_eq!(socket.tcp_keepalive_time().unwrap(), TCP_KEEPALIVE);
        assert_eq!(socket.linger().unwrap(), Some(Duration::ZERO));
        #[cfg(target_os = "linux")]
        assert_eq!(socket.tcp_user_timeout().unwrap(), Some(TCP_USER_TIMEOUT));
    }
}
