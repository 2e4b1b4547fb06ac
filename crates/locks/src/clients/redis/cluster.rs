//! Redis Cluster support: the slot map, and a client for each primary.
//!
//! The cluster's own client connects to the home node, the primary that owns the slot of the probe
//! key (`probe_key`). It carries keyless commands and pub/sub. One connection is enough, because
//! nodes broadcast every message. All clients subscribe on that same node, because `PUBSUB NUMSUB`
//! counts only local subscribers.
//!
//! A running client keeps using its cluster, even if the URL's hosts come to point to another one.
//!
//! The cluster client of the `redis` crate (1.8) sends a command again after its connection breaks,
//! which can sell a unit twice. Setting its retries to 0 also stops it from following redirects.

mod routing;
pub(super) mod slots;
pub(super) mod topology;

use std::{collections::BTreeMap, io, mem, sync::Arc};

use async_trait::async_trait;
use bb8_redis::bb8::Pool;
use futures_util::{future::join_all, stream::FuturesUnordered};
use parking_lot::{Mutex, RwLock};
use redis::RedisConnectionInfo;
use tokio::{
    sync::Notify,
    time::{self, Duration, Instant},
};

use self::{
    slots::SLOTS,
    topology::{Range, Topology},
};
use super::{
    Prefix, RedisClient, RedisOptions, RequiredCommand,
    connection_url::{Address, InvalidUrl},
    connector::{Connect, Connector, Host, Stream, Tcp, TlsContext},
    handshake::ConnectError,
    pool::ConnectionManager,
};
use crate::clients::{metrics::BackendMetrics, status::ServerStatus};

/// How long new clients may take to reach their nodes, before the cluster is judged without them.
const NODE_READY_TIMEOUT: Duration = Duration::from_millis(300);
/// The periodic refresh interval of the slot map.
const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// The minimum interval between refreshes: many commands may fail concurrently.
const REFRESH_INTERVAL_MIN: Duration = Duration::from_millis(50);
/// The commands that are sent to a cluster alone. ASKING is the last one, because not all clusters
/// know it.
pub(super) const REQUIRED_COMMANDS: &[RequiredCommand] =
    &[("CLUSTER INFO", 0), ("CLUSTER SLOTS", 0), ("ASKING", 0)];

/// What the server of a client is.
pub(super) enum Role {
    /// A server of its own.
    Standalone,
    /// The primary that owns the slot of the probe key. Its client supervises the whole cluster.
    ClusterEntry(Arc<Cluster>),
    /// One of the primaries. Holds its host and port, for people.
    Primary(String),
}

impl Role {
    /// Adds to what was found which server it was found of.
    pub(super) fn prefix_status(&self, mut status: ServerStatus) -> ServerStatus {
        use ServerStatus::{Away, Refusing, Unfit};
        if let Self::Primary(address) = self
            && let Away(reason) | Unfit(reason) | Refusing(reason) = &mut status
        {
            *reason = format!("{address}: {reason}").into();
        }
        status
    }
}

pub(super) struct Node {
    pub(super) host: Host,
    pub(super) client: RedisClient,
}

/// The nodes as of the last refresh.
#[derive(Default)]
struct Nodes {
    /// The primaries that have slots, and those that were named since.
    primaries: BTreeMap<Host, Arc<Node>>,
    /// All nodes, replicas included.
    known: Vec<Host>,
    /// When the slot map was fetched; `None` if it needs a refresh.
    refreshed: Option<Instant>,
}

pub(super) struct Cluster {
    /// The nodes that the URL names.
    seeds: Vec<Host>,
    tls: Option<Arc<TlsContext>>,
    connection_info: RedisConnectionInfo,
    options: RedisOptions,
    metrics: Arc<BackendMetrics>,
    nodes: Mutex<Nodes>,
    /// The primary of each slot.
    owners: RwLock<Vec<Option<Arc<Node>>>>,
    /// The node that others have named for the last connection of the cluster's own client.
    named: Mutex<Option<Host>>,
    /// Wakes the supervisor, because a slot may have moved.
    refresh_trigger: Notify,
}

impl Cluster {
    /// # Errors
    /// The files of TLS cannot be used.
    pub(super) fn new(
        address: &Address,
        options: &RedisOptions,
        metrics: &Arc<BackendMetrics>,
    ) -> Result<Arc<Self>, InvalidUrl> {
        Ok(Arc::new(Self {
            seeds: address.nodes.clone(),
            tls: address.encryption(&options.tls, options.timeout)?,
            connection_info: address.connection_info.clone(),
            options: options.clone(),
            metrics: Arc::clone(metrics),
            nodes: Mutex::default(),
            owners: RwLock::new(vec![None; usize::from(SLOTS)]),
            named: Mutex::default(),
            refresh_trigger: Notify::new(),
        }))
    }

    pub(super) fn owner(&self, slot: u16) -> Option<Arc<Node>> {
        self.owners.read().get(usize::from(slot)).cloned().flatten()
    }

    pub(super) fn primaries(&self) -> Vec<Arc<Node>> {
        self.nodes.lock().primaries.values().cloned().collect()
    }

    pub(super) fn pools(&self) -> Vec<Pool<ConnectionManager>> {
        let primaries = self.primaries();
        let clients = primaries.iter().map(|node| &node.client);
        let pools = clients.flat_map(|client| client.pool.iter().chain([&client.dedicated_pool]));
        pools.map(|pool| pool.inner.clone()).collect()
    }

    /// The client of a node that was named as the one that has this slot, or will have it.
    pub(super) fn node(&self, host: Host, slot: u16) -> Arc<Node> {
        let mut nodes = self.nodes.lock();
        let node = nodes.primaries.entry(host.clone()).or_insert_with(|| self.start(host, slot));
        Arc::clone(node)
    }

    /// Records that a slot has moved, and triggers a topology refresh.
    pub(super) fn follow(&self, slot: u16, host: Host) {
        let node = self.node(host, slot);
        if let Some(owner) = self.owners.write().get_mut(usize::from(slot)) {
            *owner = Some(node);
        }
        self.request_refresh();
    }

    /// Makes the supervisor refresh the slot map, after a node failure or a redirect.
    pub(super) fn request_refresh(&self) {
        self.nodes.lock().refreshed = None;
        self.refresh_trigger.notify_one();
    }

    /// Starts the client of a node. It connects in the background.
    fn start(&self, host: Host, slot: u16) -> Arc<Node> {
        let role = Role::Primary(format!("{}:{}", host.0, host.1));
        let connector = self.connector(&host);
        let metrics = self.metrics.of_node();
        let key = probe_key(&self.options.prefix, slot);
        let (client, mut supervisor) =
            RedisClient::new(connector, &self.options, metrics, role, key);
        tokio::spawn(async move {
            supervisor.probe().await;
            supervisor.run().await;
        });
        Arc::new(Node { host, client })
    }

    fn connector(&self, host: &Host) -> Connector {
        Connector {
            connect: Arc::new(Tcp { host: host.clone(), tls: self.tls.clone() }),
            connection_info: self.connection_info.clone(),
            timeout: self.options.timeout,
        }
    }

    /// Refreshes the slot map from all known nodes, falling back to the seed nodes.
    async fn refresh_topology(&self) -> Result<(), ConnectError> {
        let known = {
            let nodes = self.nodes.lock();
            if nodes.refreshed.is_some_and(|at| at.elapsed() < REFRESH_INTERVAL_MIN) {
                return Ok(());
            }
            nodes.known.clone()
        };
        let mut refreshed = Ok(());
        for hosts in [&known, &self.seeds] {
            let queries: FuturesUnordered<_> =
                hosts.iter().map(|host| self.fetch_topology(host)).collect();
            match topology::latest(queries, self.options.timeout).await {
                Ok(reply) => {
                    self.apply_topology(reply);
                    return Ok(());
                }
                Err(reason) => refreshed = Err(reason),
            }
        }
        refreshed
    }

    async fn fetch_topology(&self, host: &Host) -> Result<Topology, ConnectError> {
        topology::fetch_topology(&self.connector(host), &host.0).await
    }

    /// Records the slot map. Keeps the clients of primaries that have slots, and starts those that
    /// are missing.
    fn apply_topology(&self, reply: Topology) {
        let mut owners = vec![None; usize::from(SLOTS)];
        let mut primaries = BTreeMap::new();
        let mut known = Vec::new();
        let mut nodes = self.nodes.lock();
        for Range { slots, hosts } in reply.ranges {
            let Some(host) = hosts.first() else { continue };
            let node: &mut Arc<Node> = primaries.entry(host.clone()).or_insert_with(|| {
                let slot = *slots.start();
                match nodes.primaries.get(host) {
                    Some(node) => {
                        node.move_probe_key(slot);
                        Arc::clone(node)
                    }
                    None => self.start(host.clone(), slot),
                }
            });
            for slot in slots {
                if let Some(owner) = owners.get_mut(usize::from(slot)) {
                    *owner = Some(Arc::clone(node));
                }
            }
            known.extend(hosts);
        }
        known.sort_unstable();
        known.dedup();
        let refreshed = Some(Instant::now());
        // Drop the old clients only after the locks are released.
        let _before = mem::replace(&mut *nodes, Nodes { primaries, known, refreshed });
        drop(nodes);
        let _owners = mem::replace(&mut *self.owners.write(), owners);
    }

    /// Probes the cluster. It is healthy if every slot has a healthy primary.
    pub(super) async fn check_primaries(&self) -> ServerStatus {
        let refreshed = self.nodes.lock().refreshed;
        let is_due = refreshed.is_none_or(|at| at.elapsed() >= REFRESH_INTERVAL);
        if is_due || !self.status().is_healthy() {
            // If no node replies, keep the cached slot map.
            self.refresh_topology().await.ok();
        }
        let primaries = self.primaries();
        let ready = primaries.iter().map(|node| node.client.health().until(true));
        time::timeout(NODE_READY_TIMEOUT, join_all(ready)).await.ok();
        let full = primaries.iter().filter_map(|node| node.client.health().fullness());
        self.metrics.full(full.max_by(f64::total_cmp));
        self.status()
    }

    fn status(&self) -> ServerStatus {
        let missing = self.owners.read().iter().filter(|owner| owner.is_none()).count();
        if missing > 0 {
            return ServerStatus::Away(format!("{missing} hash slots have no primary").into());
        }
        let primaries = self.primaries();
        let mut statuses = primaries.iter().map(|node| node.client.health().status());
        statuses.find(|status| !status.is_healthy()).unwrap_or(ServerStatus::Fit)
    }
}

impl Node {
    /// Moves the supervisor's probe write to this slot, because other slots may have migrated.
    fn move_probe_key(&self, slot: u16) {
        let mut key = self.client.probe_key.lock();
        if slots::of_key(key.as_bytes()) != slot {
            *key = probe_key(&self.client.prefix, slot);
        }
    }
}

/// A probe key in this slot. No lock uses it, because no name begins with a slash.
fn probe_key(prefix: &Prefix, slot: u16) -> String {
    let mut tags = (0_u32..).map(|number| number.to_string());
    let tag = tags.find(|tag| slots::of_key(tag.as_bytes()) == slot).unwrap_or_default();
    format!("{prefix}lock:/{{{tag}}}")
}

/// Connects to the home node, which is looked up for every connection.
#[async_trait]
impl Connect for Cluster {
    async fn connect(&self) -> io::Result<Box<dyn Stream>> {
        *self.named.lock() = None;
        self.refresh_topology().await.map_err(io::Error::other)?;
        let slot = slots::of_key(format!("{}lock:", self.options.prefix).as_bytes());
        match self.owner(slot) {
            Some(node) => {
                *self.named.lock() = Some(node.host.clone());
                self.connector(&node.host).connect.connect().await
            }
            None => Err(io::Error::other(format!("slot {slot} has no primary"))),
        }
    }

    fn named(&self) -> Option<String> {
        let named = self.named.lock();
        named.as_ref().map(|(host, port)| format!("the cluster announces {host}:{port}"))
    }

    async fn moved(&self) {
        self.refresh_trigger.notified().await;
        time::sleep(REFRESH_INTERVAL_MIN).await;
    }
}
