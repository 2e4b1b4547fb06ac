//! An embedded server that can be paused, killed or partitioned, and then restored.

use std::{io, net::SocketAddr};

use futures_util::future::{join_all, try_join_all};
use nix::sys::signal::Signal;
use tokio::time;

use super::{
    netns::Namespace,
    proxy::{LinkMode, Proxy},
};
use crate::{STEP_TIMEOUT, ScenarioError, poll};
use locklab_cli::FailureMode;
use locklab_embedded::{Embedded, fake_clock::Clock, redis as server};
use locklab_shop::strategy::server::Backend;

/// The size of an etcd cluster or ZooKeeper ensemble.
pub const SERVERS: usize = 3;
/// The port of a Redis that has a network namespace of its own.
const PORT: u16 = 6379;

/// An embedded server with fault injection.
pub struct Node {
    link: Link,
    pub url: String,
    /// How to restart the server after a kill; `None` if it stays down.
    spec: Option<server::RedisSpec>,
    server: Option<Embedded>,
    /// The clock of the server, if it can be stepped.
    pub clock: Option<Clock>,
}

/// Starts an etcd cluster or ZooKeeper ensemble, each server behind a proxy. Also returns the
/// address for Locklab, including credentials.
pub async fn ensemble(backend: Backend) -> Result<(Vec<Node>, String), ScenarioError> {
    let (servers, login) = start(backend).await?;
    let nodes = try_join_all(servers.into_iter().map(Node::of)).await?;
    let urls = nodes.iter().map(|node| node.url.as_str()).collect::<Vec<_>>().join(",");
    let url = match backend {
        Backend::ZooKeeper => format!("{login}@{}", urls.replace("zookeeper://", "")),
        _ => urls.replace("http://", &format!("http://{login}@")),
    };
    Ok((nodes, url))
}

/// Starts the servers of [`ensemble`], and returns them with their `user:password`.
async fn start(backend: Backend) -> Result<(Vec<Embedded>, String), ScenarioError> {
    match backend {
        #[cfg(feature = "etcd")]
        Backend::Etcd => {
            let members = locklab_embedded::etcd::start(SERVERS).await?;
            let login = locklab_embedded::etcd::close(&members).await?;
            Ok((members, login))
        }
        #[cfg(feature = "zookeeper")]
        Backend::ZooKeeper => {
            let servers = locklab_embedded::zookeeper::start(SERVERS).await?;
            let login = locklab_embedded::zookeeper::close(&servers).await?;
            Ok((servers, login))
        }
        _ => {
            let name = <&str>::from(backend);
            let reason = format!(
                "this needs {SERVERS} {name} servers, but this build has no {name} support"
            );
            Err(ScenarioError::NotMeasured(reason))
        }
    }
}

/// The leader among these etcd or ZooKeeper servers.
pub async fn leader(servers: &[Node], backend: Backend) -> Result<usize, ScenarioError> {
    poll("a leader is elected", async || {
        let leads = join_all(servers.iter().map(|server| server.leads(backend))).await;
        Ok(leads.into_iter().position(|leads| leads))
    })
    .await
}

/// The means of partitioning a node.
enum Link {
    Namespace(Namespace),
    Proxy(Proxy),
}

impl Node {
    /// Starts a Redis, in a network namespace or behind a proxy.
    pub async fn start(
        namespace: Option<Namespace>,
        clock: Option<Clock>,
    ) -> Result<Self, ScenarioError> {
        let spec = match &namespace {
            Some(namespace) => server::RedisSpec::at(
                SocketAddr::from((namespace.address, PORT)),
                namespace.through(),
            ),
            None => server::RedisSpec::free()?,
        };
        Self::start_at(spec, namespace, clock).await
    }

    /// Starts a Redis with this spec in the namespace, or on a free port if there is none.
    pub async fn start_at(
        mut spec: server::RedisSpec,
        namespace: Option<Namespace>,
        clock: Option<Clock>,
    ) -> Result<Self, ScenarioError> {
        spec.through.extend(clock.iter().flat_map(Clock::through));
        let node = match namespace {
            Some(namespace) => {
                let server = server::start_at(&spec).await?;
                let url = server.url();
                let link = Link::Namespace(namespace);
                Self { link, url, spec: None, server: Some(server), clock: None }
            }
            None => {
                let (server, bound_spec) = server::start_beside(&spec).await?;
                spec = bound_spec;
                Self::of(server).await?
            }
        };
        Ok(Self { spec: Some(spec), clock, ..node })
    }

    /// Puts a server behind a proxy. If it is killed, it stays down.
    pub async fn of(server: Embedded) -> io::Result<Self> {
        let proxy = Proxy::open(server.address()).await?;
        let url = proxy.url(&server);
        let link = Link::Proxy(proxy);
        Ok(Self { link, url, spec: None, server: Some(server), clock: None })
    }

    /// The proxy address that clients use, and the spec of the server behind it.
    pub fn front(&self) -> Option<(SocketAddr, server::RedisSpec)> {
        match (&self.link, &self.spec) {
            (Link::Proxy(proxy), Some(spec)) => Some((proxy.address, spec.clone())),
            _ => None,
        }
    }

    /// The server itself.
    ///
    /// # Errors
    /// The server was killed, and not restarted.
    pub fn server(&self) -> io::Result<&Embedded> {
        Ok(self.server.as_ref().ok_or(io::ErrorKind::NotFound)?)
    }

    /// Whether a client is connected through the proxy.
    pub fn is_used(&self) -> bool {
        matches!(&self.link, Link::Proxy(proxy) if proxy.is_used())
    }

    /// Whether this etcd or ZooKeeper server is the leader.
    async fn leads(&self, backend: Backend) -> bool {
        match (backend, self.server()) {
            #[cfg(feature = "etcd")]
            (Backend::Etcd, Ok(server)) => locklab_embedded::etcd::leads(server).await,
            #[cfg(feature = "zookeeper")]
            (Backend::ZooKeeper, Ok(server)) => locklab_embedded::zookeeper::leads(server).await,
            _ => false,
        }
    }

    pub async fn take_down(&mut self, how: FailureMode) -> io::Result<()> {
        match how {
            FailureMode::Stop => self.signal(Signal::SIGSTOP),
            FailureMode::Kill => {
                self.signal(Signal::SIGKILL)?;
                if let Some(server) = self.server.take() {
                    time::timeout(STEP_TIMEOUT, server.ended()).await?;
                }
                Ok(())
            }
            FailureMode::Cut => self.set_mode(LinkMode::Nothing).await,
        }
    }

    /// Heals this kind of fault.
    pub async fn recover(&mut self, how: FailureMode) -> Result<(), ScenarioError> {
        match (how, &self.spec) {
            (FailureMode::Stop, _) => self.signal(Signal::SIGCONT)?,
            (FailureMode::Kill, Some(spec)) => self.server = Some(server::start_at(spec).await?),
            (FailureMode::Kill, None) => {}
            (FailureMode::Cut, _) => self.set_mode(LinkMode::All).await?,
        }
        Ok(())
    }

    fn signal(&self, signal: Signal) -> io::Result<()> {
        Ok(self.server()?.signal(signal)?)
    }

    /// Chooses what the network lets through. With a namespace, that is everything or nothing.
    pub async fn set_mode(&self, mode: LinkMode) -> io::Result<()> {
        match &self.link {
            Link::Namespace(namespace) => namespace.connect(mode == LinkMode::All).await,
            Link::Proxy(proxy) => {
                proxy.set_mode(mode);
                Ok(())
            }
        }
    }
}
