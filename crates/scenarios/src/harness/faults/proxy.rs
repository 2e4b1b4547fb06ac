//! A TCP proxy for fault injection. It can stop forwarding while it keeps connections open, like a
//! network partition. Data in flight is delivered when the partition heals, unless the sender has
//! reset the connection.

use std::{io, net::SocketAddr};

use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{
        TcpListener, TcpStream,
        tcp::{OwnedReadHalf, OwnedWriteHalf},
    },
    sync::watch,
    time::{self, Duration},
};
use tokio_util::task::AbortOnDropHandle;

use locklab_embedded::Embedded;

/// The delay of lost data: the minimum TCP retransmission timeout of Linux.
const RETRANSMIT_DELAY: Duration = Duration::from_millis(200);
/// The fraction of the data that is lost under [`LinkMode::Lossy`].
const LOSS_RATE: f64 = 0.2;

/// What a proxy lets through.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkMode {
    All,
    /// Requests only. The client does not learn what happened.
    Requests,
    /// Everything, but a fifth of the data is lost at first, and arrives later.
    Lossy,
    Nothing,
}

/// A running proxy. It stops on drop.
#[derive(Debug)]
pub struct Proxy {
    /// The address on which the proxy listens.
    pub address: SocketAddr,
    mode: watch::Sender<LinkMode>,
    target: watch::Sender<SocketAddr>,
    _task: AbortOnDropHandle<()>,
}

impl Proxy {
    /// Listens on a free loopback port, and passes everything on to `target`.
    pub async fn open(target: SocketAddr) -> io::Result<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await?;
        let address = listener.local_addr()?;
        let (mode, modes) = watch::channel(LinkMode::All);
        let (target, targets) = watch::channel(target);
        let task = AbortOnDropHandle::new(tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(proxy_connection(client, *targets.borrow(), modes.clone()));
            }
        }));
        Ok(Self { address, mode, target, _task: task })
    }

    /// The URL of a server, through this proxy.
    pub fn url(&self, server: &Embedded) -> String {
        server.url().replace(&server.address().to_string(), &self.address.to_string())
    }

    /// Whether a client is connected. Each connection subscribes to the mode, as does the proxy.
    pub fn is_used(&self) -> bool {
        self.mode.receiver_count() > 1
    }

    /// Routes new connections to another server. Existing ones are unaffected.
    pub fn set_target(&self, target: SocketAddr) {
        self.target.send_replace(target);
    }

    pub fn set_mode(&self, mode: LinkMode) {
        self.mode.send_replace(mode);
    }
}

/// Connects a client to the server, until one of them disconnects.
async fn proxy_connection(
    client: TcpStream,
    target: SocketAddr,
    mut modes: watch::Receiver<LinkMode>,
) {
    if modes.wait_for(|mode| *mode != LinkMode::Nothing).await.is_err() {
        return;
    }
    let Ok(server) = TcpStream::connect(target).await else { return };
    // Small commands must be sent at once. Sockets that reject this setting work too.
    client.set_nodelay(true).ok();
    server.set_nodelay(true).ok();
    let (from_client, to_client) = client.into_split();
    let (from_server, to_server) = server.into_split();
    let requests = modes.clone();
    let replies = modes;
    let forwards_requests = |mode: &LinkMode| *mode != LinkMode::Nothing;
    let forwards_replies =
        |mode: &LinkMode| !matches!(mode, LinkMode::Nothing | LinkMode::Requests);
    tokio::select! {
        () = copy_gated(from_client, to_server, requests, forwards_requests) => {}
        () = copy_gated(from_server, to_client, replies, forwards_replies) => {}
    }
}

async fn copy_gated(
    mut from: OwnedReadHalf,
    mut to: OwnedWriteHalf,
    mut modes: watch::Receiver<LinkMode>,
    forwards: impl Fn(&LinkMode) -> bool,
) {
    let mut chunk = vec![0; 16 * 1024];
    while let Ok(length @ 1..) = from.read(&mut chunk).await {
        if !forwards(&modes.borrow()) {
            let is_open = modes.wait_for(&forwards).await.is_ok();
            // An error means that the sender has reset the connection in the meantime.
            if !is_open || !matches!(from.as_ref().take_error(), Ok(None)) {
                return;
            }
        }
        let is_lossy = *modes.borrow() == LinkMode::Lossy;
        if is_lossy && rand::random_bool(LOSS_RATE) {
            time::sleep(RETRANSMIT_DELAY).await;
        }
        if to.write_all(&chunk[..length]).await.is_err() {
            return;
        }
    }
}
