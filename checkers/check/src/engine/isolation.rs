//! Keeps the user's commands away from every server but Locklab's own.
//!
//! The whole process moves into a network namespace that has only a loopback interface. One thread
//! stays outside, and opens the connections that the user has allowed.

mod failure;
#[cfg(target_os = "linux")]
mod listeners;
#[cfg(target_os = "linux")]
mod namespace;
#[cfg(target_os = "linux")]
mod refusals;
pub(crate) mod settings;
#[cfg(target_os = "linux")]
mod unix_sockets;

use std::{
    collections::BTreeSet,
    io,
    net::{self, IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs},
    sync::OnceLock,
};

use tokio::{
    io::copy_bidirectional,
    net::{TcpListener, TcpStream},
    sync::{mpsc, oneshot},
    task::{self, JoinSet},
    time::Duration,
};

use self::failure::Failure;
use crate::engine::{inconclusive::Fallible, text::list};

/// No hint names that flag without its risk.
pub(crate) const OPT_OUT: &str = "pass --no-isolate, but only if every command uses Locklab's \
    variables: any other would change your real servers";

const FORWARDED_MAX: usize = 1_000;
const CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// Namespaces belong to the process, so this is global too. It is set once they are entered.
static OUTSIDE: OnceLock<mpsc::Sender<Request>> = OnceLock::new();

/// A host and a port.
pub(crate) type Target = (String, u16);
/// Opens a socket on the thread that is outside.
type Request = Box<dyn FnOnce() + Send>;

/// Isolates this process, which must have only one thread.
#[cfg(target_os = "linux")]
fn enter() -> Result<(), Failure> {
    namespace::enter_mount()?;
    let (sender, mut requests) = mpsc::channel::<Request>(1);
    let connector = move || {
        listeners::mark_outside_thread();
        while let Some(request) = requests.blocking_recv() {
            request();
        }
    };
    let rest = || {
        unix_sockets::hide();
        std::thread::Builder::new().spawn(connector)?;
        let ports = listeners::ports_of_this_thread();
        namespace::enter_network(&ports)
    };
    rest().map_err(|error| Failure::Incomplete(error.to_string()))?;
    // Without it, connections are still refused, but the report cannot name them.
    refusals::watch().ok();
    OUTSIDE.set(sender).ok();
    Ok(())
}

#[cfg(not(target_os = "linux"))]
fn enter() -> Result<(), Failure> {
    Err(Failure::Unavailable("it needs Linux".to_owned()))
}

pub(crate) fn is_active() -> bool {
    OUTSIDE.get().is_some()
}

/// The addresses that commands have tried to reach, and at which nothing ever listened.
pub(crate) fn refused() -> BTreeSet<SocketAddr> {
    #[cfg(target_os = "linux")]
    return refusals::addresses();
    #[cfg(not(target_os = "linux"))]
    BTreeSet::new()
}

/// Those of [`refused`] at which a service of this machine listens outside the isolation.
pub(crate) fn blocked_services() -> BTreeSet<SocketAddr> {
    #[cfg(target_os = "linux")]
    return listeners::among(refused());
    #[cfg(not(target_os = "linux"))]
    BTreeSet::new()
}

/// Why a check in which these services were blocked cannot pass.
pub(crate) fn blocked_reason(services: &BTreeSet<SocketAddr>) -> String {
    format!(
        "isolation refused a connection to {}, where a service listens, so the code that needs that \
         service was not tested",
        address_list(services)
    )
}

pub(crate) fn address_list(addresses: &BTreeSet<SocketAddr>) -> String {
    list(addresses.iter().map(ToString::to_string).collect())
}

/// How to allow the refused addresses, except for the ports in `replaced`: Locklab has its own server
/// in place of those. `other` describes a service that may be allowed.
pub(crate) fn allow_hint(
    refused: &BTreeSet<SocketAddr>,
    replaced: &[u16],
    other: &str,
) -> Option<String> {
    let mut allowable = refused.iter().filter(|it| !replaced.contains(&it.port())).peekable();
    allowable.peek()?;
    let local =
        BTreeSet::from_iter(allowable.filter(|it| it.ip().is_loopback()).map(SocketAddr::port));
    let ports = match Vec::from_iter(local.iter().map(u16::to_string)).join(",") {
        ports if ports.is_empty() => "with its port on 127.0.0.1".to_owned(),
        ports => ports,
    };
    Some(format!(
        "If it is a disposable service, and {other}, pass --allow-port {ports}: your code then \
         changes that service's real data"
    ))
}

/// Whether a command has tried to look up a host name, or sent any other datagram to nowhere.
pub(crate) fn has_refused_datagram() -> bool {
    #[cfg(target_os = "linux")]
    return is_active() && refusals::has_datagram();
    #[cfg(not(target_os = "linux"))]
    false
}

fn connect_here(target: &Target) -> io::Result<net::TcpStream> {
    let mut result = Err(io::ErrorKind::NotFound.into());
    for address in target.to_socket_addrs()? {
        result = result.or_else(|_| net::TcpStream::connect_timeout(&address, CONNECT_TIMEOUT));
    }
    result
}

/// Opens a socket outside the namespace, if there is one.
async fn open_outside<T: Send + 'static>(
    open: impl FnOnce() -> io::Result<T> + Send + 'static,
) -> io::Result<T> {
    let Some(outside) = OUTSIDE.get() else { return task::spawn_blocking(open).await? };
    let (reply, socket) = oneshot::channel();
    outside.send(Box::new(move || drop(reply.send(open())))).await.ok();
    socket.await.map_err(io::Error::other)?
}

/// Listens at one address for the user's commands, and for a browser outside the namespace.
pub(crate) async fn listen_on_both_sides(address: SocketAddr) -> io::Result<Vec<TcpListener>> {
    let mut listeners = vec![TcpListener::bind(address).await?];
    if is_active() {
        let outside = open_outside(move || net::TcpListener::bind(address)).await?;
        outside.set_nonblocking(true)?;
        listeners.push(TcpListener::from_std(outside)?);
    }
    Ok(listeners)
}

/// Connects from outside the namespace, if there is one.
pub(crate) async fn connect(target: Target) -> io::Result<TcpStream> {
    let stream = open_outside(move || connect_here(&target)).await?;
    stream.set_nonblocking(true)?;
    stream.set_nodelay(true)?;
    TcpStream::from_std(stream)
}

/// Opens the way to these ports of the real localhost, until the tasks are dropped.
pub(crate) async fn allow(ports: &BTreeSet<u16>) -> Fallible<JoinSet<()>> {
    let mut tasks = JoinSet::new();
    for &port in ports.iter().filter(|_| is_active()) {
        let target = ("localhost".to_owned(), port);
        let mut listen =
            async |ip: IpAddr| forward(&mut tasks, (ip, port).into(), target.clone()).await;
        listen(Ipv4Addr::LOCALHOST.into()).await?;
        // The machine may have no IPv6.
        listen(Ipv6Addr::LOCALHOST.into()).await.ok();
    }
    Ok(tasks)
}

/// Forwards a local address, whose port may be 0, to a server outside. Returns the bound address.
pub(crate) async fn forward(
    tasks: &mut JoinSet<()>,
    local: SocketAddr,
    target: Target,
) -> io::Result<SocketAddr> {
    let listener = TcpListener::bind(local).await?;
    let address = listener.local_addr()?;
    tasks.spawn(async move {
        let mut connections = JoinSet::new();
        while let Ok((mut client, _)) = listener.accept().await {
            while connections.try_join_next().is_some() {}
            let target = target.clone();
            if connections.len() < FORWARDED_MAX {
                connections.spawn(async move {
                    client.set_nodelay(true)?;
                    copy_bidirectional(&mut client, &mut connect(target).await?).await
                });
            }
        }
    });
    Ok(address)
}
