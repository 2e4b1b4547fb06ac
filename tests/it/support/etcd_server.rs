//! A real etcd with fault injection. Each test has a cluster to itself, so products do not collide.
//! A cluster that gets no faults is reused by the next test.

use locklab_embedded::Embedded;
use locklab_locks::clients::{
    etcd::{EtcdClient, EtcdOptions},
    metrics::BackendKind,
    tls::TlsFiles,
};
use locklab_shop::metrics::exporter::Exporter;
use std::sync::Arc;

use etcd_client::{Client, DeleteOptions, GetOptions};
use nix::sys::signal::Signal;

use crate::support::{
    polling::until,
    proxy::Proxy,
    server_pool::{PooledServer, ServerPool},
    timeouts::BACKEND_TIMEOUT,
};

type Members = Arc<Vec<Embedded>>;

/// Idle single-member clusters.
static POOL: ServerPool<Members> = ServerPool::new();

/// The members of an embedded cluster.
#[derive(Clone)]
pub struct Etcd {
    members: Members,
    /// Set if the members are borrowed from the pool.
    pooled: Option<Arc<PooledServer<Members>>>,
}

/// The client that Locklab's strategies use.
async fn client(endpoints: Vec<String>, metrics: &Exporter) -> Arc<EtcdClient> {
    let options = EtcdOptions {
        endpoints,
        user_file: None,
        tls: TlsFiles::default(),
        timeout: BACKEND_TIMEOUT,
    };
    Arc::new(
        EtcdClient::connect(&options, metrics.backend(BackendKind::Etcd, "etcd")).await.unwrap(),
    )
}

/// A client that connects through a proxy.
pub async fn client_via_proxy(proxy: &Proxy) -> Arc<EtcdClient> {
    client_at(&proxy.address).await
}

/// A client for this address.
pub async fn client_at(address: &str) -> Arc<EtcdClient> {
    client(vec![format!("http://{address}")], &Exporter::default()).await
}

impl Etcd {
    /// A dedicated cluster for fault injection. One member behaves like three, and starts faster.
    pub async fn start(members: usize) -> Self {
        let members = locklab_embedded::etcd::start(members).await;
        let members = members.expect("the tests need a real etcd; `make install-test` installs it");
        Self { members: Arc::new(members), pooled: None }
    }

    /// A pooled single-member cluster, cleared of leases and locks.
    pub async fn pooled() -> Self {
        let pooled = POOL.checkout(async || Self::start(1).await.members).await;
        let etcd = Self { members: Arc::clone(&pooled.server), pooled: Some(Arc::new(pooled)) };
        let mut client = etcd.connect().await;
        let leases = client.leases().await.unwrap();
        for lease in leases.leases() {
            // An error means that it has already expired.
            client.lease_revoke(lease.id()).await.ok();
        }
        let locks = DeleteOptions::new().with_prefix();
        client.delete("locklab/", Some(locks)).await.unwrap();
        etcd
    }

    /// None, for a test that needs none.
    pub fn absent() -> Self {
        Self { members: Arc::default(), pooled: None }
    }

    /// The members' endpoints, as a flag value.
    pub fn endpoints(&self) -> String {
        self.members.iter().map(Embedded::url).collect::<Vec<_>>().join(",")
    }

    /// Sends a member a signal: STOP hangs it, CONT ends that, KILL is a crash.
    pub fn signal(&self, member: usize, signal: Signal) {
        assert!(self.pooled.is_none(), "a pooled server must not be broken");
        self.members[member].signal(signal).expect("the member runs");
    }

    /// The index of the leader.
    pub async fn leader(&self) -> usize {
        let mut leader = None;
        // There is no leader during an election.
        until("a member leads", async || {
            for (index, member) in self.members.iter().enumerate() {
                if leader.is_none() && locklab_embedded::etcd::leads(member).await {
                    leader = Some(index);
                }
            }
            leader.is_some()
        })
        .await;
        leader.unwrap()
    }

    /// The client that Locklab's strategies use.
    pub async fn client(&self, metrics: &Exporter) -> Arc<EtcdClient> {
        client(self.members.iter().map(Embedded::url).collect(), metrics).await
    }

    /// A connection of our own, to the last member.
    pub async fn connect(&self) -> Client {
        Client::connect([self.members.last().unwrap().url()], None).await.unwrap()
    }

    /// The keys of those who hold or want the product's lock, the oldest first.
    pub async fn keys(&self, product: &str) -> Vec<String> {
        if self.members.is_empty() {
            return Vec::new();
        }
        let prefix = format!("locklab/{product}/");
        let mut entries = Vec::new();
        // The read fails during a leader change.
        until("etcd says who holds the lock", async || {
            let options = GetOptions::new().with_prefix();
            let response = self.connect().await.get(prefix.as_str(), Some(options)).await;
            response.map(|mut response| entries = response.take_kvs()).is_ok()
        })
        .await;
        entries.sort_by_key(|kv| kv.create_revision());
        entries.iter().map(|kv| kv.key_str().unwrap().to_owned()).collect()
    }

    /// How often a method of the API was called, by anybody, at the first member.
    pub async fn calls(&self, method: &str) -> f64 {
        let metrics = reqwest::get(format!("{}/metrics", self.members[0].url())).await.unwrap();
        let metrics = metrics.text().await.unwrap();
        let method = format!("\"{method}\"");
        let lines = metrics
            .lines()
            .filter(|line| line.starts_with("grpc_server_started_total") && line.contains(&method));
        lines.map(|line| line.rsplit(' ').next().unwrap().parse::<f64>().unwrap()).sum()
    }

    /// How many leases there are.
    pub async fn leases(&self) -> usize {
        self.connect().await.leases().await.unwrap().leases().len()
    }
}
