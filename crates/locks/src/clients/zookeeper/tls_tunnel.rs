//! A local TLS tunnel: the ZooKeeper client connects to a loopback port in plain text, and the
//! tunnel forwards to the server over TLS.
//!
//! The client's own TLS support needs a second cryptography library, which would double the build
//! time, and does not report why a certificate is invalid.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr},
    sync::Arc,
};

use parking_lot::Mutex;
use tokio::{
    io::{AsyncRead, AsyncWrite, copy, split},
    net::{TcpListener, TcpStream},
    task::{self, JoinSet},
    time::{self, Duration},
};
use tokio_rustls::{TlsConnector, rustls::pki_types::ServerName};
use tokio_util::task::AbortOnDropHandle;

use crate::clients::tls::{self, InvalidFiles, TlsFiles};

/// How long it may take to connect to a server, with the TLS handshake.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
/// The delay before the next accept, after the operating system ran out of sockets.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);

/// The last connection error; `None` if the last attempt succeeded.
pub(super) type LastError = Arc<Mutex<Option<String>>>;

/// A local port for each server. Dropping this closes all of them, with every connection.
pub(super) struct Tunnel {
    /// The local ports, in the form in which a client takes servers.
    pub(super) ports: String,
    _tasks: Vec<AbortOnDropHandle<()>>,
}

impl Tunnel {
    /// Opens a local port for each of these servers, which are separated by commas. Fails on a
    /// system that does not identify a connection's peer, so on any but Linux.
    pub(super) async fn open(
        servers: &str,
        files: &TlsFiles,
        tls_error: &LastError,
    ) -> io::Result<Self> {
        if !cfg!(target_os = "linux") {
            let why = "TLS for ZooKeeper requires Linux. Remove tls:// from the hosts";
            *tls_error.lock() = Some(why.to_owned());
            return Err(io::Error::new(io::ErrorKind::Unsupported, why));
        }
        let mut ports = Vec::new();
        let mut tasks = Vec::new();
        for server in servers.split(',') {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
            ports.push(listener.local_addr()?.to_string());
            let end = Forwarder {
                server: server.to_owned(),
                files: files.clone(),
                tls_error: Arc::clone(tls_error),
            };
            tasks.push(AbortOnDropHandle::new(tokio::spawn(end.serve(listener))));
        }
        Ok(Self { ports: ports.join(","), _tasks: tasks })
    }
}

/// What connects a local port to its server.
#[derive(Clone)]
struct Forwarder {
    /// The host and the port of the server.
    server: String,
    files: TlsFiles,
    tls_error: LastError,
}

impl Forwarder {
    async fn serve(self, listener: TcpListener) {
        let mut connections = JoinSet::new();
        loop {
            tokio::select! {
                accepted = listener.accept() => match accepted {
                    Ok((downstream, from)) if is_same_user(&listener, from) => {
                        connections.spawn(self.clone().forward(downstream));
                    }
                    Ok(_) => {}
                    Err(_) => time::sleep(ACCEPT_BACKOFF).await,
                },
                Some(_) = connections.join_next() => {}
            }
        }
    }

    /// Passes everything on between the client and the server, until either closes.
    async fn forward(self, downstream: TcpStream) {
        let connected = time::timeout(CONNECT_TIMEOUT, self.connect()).await;
        match connected.unwrap_or_else(|_| Err(io::ErrorKind::TimedOut.into())) {
            Ok(upstream) => {
                *self.tls_error.lock() = None;
                // A server may reject our certificate after we have accepted its own.
                if let Err(error) = copy_both_ways(downstream, upstream).await
                    && let Some(why) = tls::explain(&error)
                {
                    *self.tls_error.lock() = Some(why);
                }
            }
            Err(error) => {
                *self.tls_error.lock() = tls::explain(&error).or_else(|| unusable(&error));
            }
        }
    }

    async fn connect(&self) -> io::Result<tokio_rustls::client::TlsStream<TcpStream>> {
        let files = self.files.clone();
        // The files are read for each connection, so that renewed certificates are used. There may
        // be hundreds, which must not block other tasks.
        let config = task::spawn_blocking(move || files.read(false)).await??;
        let upstream = TcpStream::connect(&self.server).await?;
        upstream.set_nodelay(true)?;
        let host = self.server.rsplit_once(':').map_or(&*self.server, |(host, _)| host);
        let host = host.trim_matches(['[', ']']).to_owned();
        let name = ServerName::try_from(host).map_err(io::Error::other)?;
        TlsConnector::from(config).connect(name, upstream).await
    }
}

/// The problem with our TLS files, if that is why the connection failed. They were valid at
/// startup, but may have been rotated since.
fn unusable(error: &io::Error) -> Option<String> {
    error.get_ref()?.downcast_ref::<InvalidFiles>().map(ToString::to_string)
}

/// Passes everything on between two streams, until either closes. `copy_bidirectional` would wait
/// until both have closed, and a server that has vanished never does.
async fn copy_both_ways(
    downstream: impl AsyncRead + AsyncWrite,
    upstream: impl AsyncRead + AsyncWrite,
) -> io::Result<u64> {
    let (mut downstream_read, mut downstream_write) = split(downstream);
    let (mut upstream_read, mut upstream_write) = split(upstream);
    tokio::select! {
        copied = copy(&mut downstream_read, &mut upstream_write) => copied,
        copied = copy(&mut upstream_read, &mut downstream_write) => copied,
    }
}

/// Whether the process that connects runs as the same user as we do. Otherwise, other users of this
/// machine could reach the server as if they were us.
#[cfg(target_os = "linux")]
fn is_same_user(listener: &TcpListener, from: SocketAddr) -> bool {
    let (Ok(here), Ok(sockets)) = (listener.local_addr(), procfs::net::tcp()) else { return false };
    let owner = |address: SocketAddr| {
        // A socket that its owner has closed is shown without an inode, as if it were root's.
        let mut open = sockets.iter().filter(|socket| socket.inode != 0);
        open.find(|socket| socket.local_address == address).map(|socket| socket.uid)
    };
    owner(from).is_some() && owner(from) == owner(here)
}

/// Other systems do not identify the peer.
#[cfg(not(target_os = "linux"))]
fn is_same_user(_: &TcpListener, _: SocketAddr) -> bool {
    false
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;

    /// The client abandons a server that goes silent without closing the connection.
    #[tokio::test(start_paused = true)]
    async fn tunnel_closes_with_its_client() {
        let (mut client, downstream) = duplex(64);
        let (upstream, mut server) = duplex(64);
        client.write_all(b"ping").await.unwrap();
        drop(client);
        let copied = time::timeout(CONNECT_TIMEOUT, copy_both_ways(downstream, upstream)).await;
        assert_eq!(copied.expect("it ends with its client").unwrap(), 4);
        let mut received = String::new();
        server.read_to_string(&mut received).await.unwrap();
        assert_eq!(received, "ping", "what was sent before that arrives");
    }
}
