//! A Redis Sentinel deployment: a primary, two replicas, and Sentinels that fail over when the
//! primary dies or is partitioned.

use std::net::SocketAddr;

use futures_util::future::try_join_all;

use super::primary_timeline::{CUT_OFF, PrimaryTimeline};
use crate::{
    AGAIN, ScenarioError,
    harness::faults::proxy::{LinkMode, Proxy},
    poll, until,
};
use locklab_embedded::{
    Embedded,
    redis::{self as server, RedisSpec, ask, takes_writes},
    sentinel::{self, SentinelGroup},
};

const REPLICAS: usize = 2;
/// Sentinel's `failover-timeout` in ms, before and after the primary is lost. It is longer before,
/// or the Sentinels would reconfigure replicas that replicate through a proxy.
const FAILOVER_MS: [&str; 2] = ["600000", "10000"];

/// A Redis with replicas and Sentinels. All of them stop on drop.
pub struct Replicated {
    /// The first primary. Clients on its side of a partition use its direct URL.
    pub primary: Embedded,
    /// The proxy through which Sentinels and their clients reach the primary.
    pub front: Proxy,
    replicas: Vec<Replica>,
    sentinels: Vec<Embedded>,
    /// The URL that names the Sentinels.
    pub url: String,
    /// Which server was primary, and when: the first primary, then the replicas.
    pub roles: PrimaryTimeline,
}

pub struct Replica {
    spec: RedisSpec,
    pub server: Embedded,
    /// The proxy on the replication link.
    pub link: Proxy,
}

impl Replica {
    /// Starts a replica, and waits until it has caught up.
    pub async fn start(primary: &RedisSpec) -> Result<Self, ScenarioError> {
        let (server, spec) = server::start_beside(primary).await?;
        let link = Proxy::open(primary.address).await?;
        sentinel::follow(&server, link.address).await?;
        until("the replica has caught up", async || sentinel::has_data(&server).await).await?;
        Ok(Self { spec, server, link })
    }

    async fn has(&self, key: &str) -> Result<bool, ScenarioError> {
        Ok(ask(&self.server, &["EXISTS", key]).await?)
    }
}

impl Replicated {
    /// Starts all servers, and waits until the Sentinels could replace the primary.
    pub async fn start() -> Result<Self, ScenarioError> {
        let (primary, spec) = server::start_beside(&RedisSpec::free()?).await?;
        let front = Proxy::open(spec.address).await?;
        let replicas = try_join_all((0..REPLICAS).map(|_| Replica::start(&spec))).await?;
        let watched = RedisSpec { address: front.address, ..spec };
        let SentinelGroup { servers: sentinels, url } = sentinel::watch(&watched).await?;
        let roles = PrimaryTimeline::new(&["redis 1", "redis 2", "redis 3"], 0);
        let servers = Self { primary, front, replicas, sentinels, url, roles };
        servers.configure_sentinels("failover-timeout", FAILOVER_MS[0]).await?;
        let others = (servers.sentinels.len() - 1).to_string();
        poll("the Sentinels have discovered each other and the replicas", async || {
            let all = try_join_all(servers.sentinels.iter().map(sentinel::about)).await?;
            let is_complete = all.iter().all(|about| {
                about.get("num-other-sentinels") == Some(&others)
                    && about.get("num-slaves") == Some(&REPLICAS.to_string())
            });
            Ok(is_complete.then_some(()))
        })
        .await?;
        Ok(servers)
    }

    /// Changes a setting of all Sentinels.
    pub async fn configure_sentinels(&self, setting: &str, to: &str) -> Result<(), ScenarioError> {
        try_join_all(self.sentinels.iter().map(|it| sentinel::set(it, setting, to))).await?;
        Ok(())
    }

    /// Changes a setting of the first primary.
    pub async fn configure_primary(&self, setting: &str, to: &str) -> Result<(), ScenarioError> {
        Ok(ask(&self.primary, &["CONFIG", "SET", setting, to]).await?)
    }

    /// Partitions a replica from the primary.
    pub fn cut(&self, replica: usize) {
        self.replicas[replica].link.set_mode(LinkMode::Nothing);
    }

    /// Waits until all replicas have a key, except those that were cut off.
    ///
    /// # Errors
    /// A replica that was cut off has the key.
    pub async fn until_replicated(&self, key: &str, cut: &[usize]) -> Result<(), ScenarioError> {
        for (at, replica) in self.replicas.iter().enumerate() {
            if !cut.contains(&at) {
                let replicated = async || Ok(replica.has(key).await?.then_some(()));
                poll("the write is replicated", replicated).await?;
            } else if replica.has(key).await? {
                let reason =
                    format!("the write was replicated before the partition began; {AGAIN}");
                return Err(ScenarioError::NotMeasured(reason));
            }
        }
        Ok(())
    }

    /// Kills the primary and the `lost` replicas, and waits for the Sentinels to promote another.
    /// The killed servers then rejoin as empty replicas.
    pub async fn fail_over(&mut self, lost: &[usize]) -> Result<(), ScenarioError> {
        let killed = lost.iter().map(|&at| (at + 1, &self.replicas[at].server));
        let killed: Vec<_> = killed.chain([(0, &self.primary)]).collect();
        self.roles.kill(&killed).await?;
        let next = self.until_replaced(lost).await?;
        for &at in lost {
            let replica = &mut self.replicas[at];
            replica.server = server::start_at(&replica.spec).await?;
            sentinel::follow(&replica.server, next).await?;
        }
        Ok(())
    }

    /// Partitions the primary from its replicas and the Sentinels. Its direct address stays
    /// reachable.
    pub fn cut_off(&mut self) {
        self.front.set_mode(LinkMode::Nothing);
        (0..REPLICAS).for_each(|replica| self.cut(replica));
        self.roles.mark(0, CUT_OFF);
    }

    /// Waits until a replica other than `lost` is promoted, and returns its address.
    pub async fn until_replaced(&mut self, lost: &[usize]) -> Result<SocketAddr, ScenarioError> {
        self.configure_sentinels("failover-timeout", FAILOVER_MS[1]).await?;
        let next = poll("a replica is promoted", async || {
            for at in (0..REPLICAS).filter(|at| !lost.contains(at)) {
                if takes_writes(&self.replicas[at].server).await {
                    return Ok(Some(at));
                }
            }
            Ok(None)
        })
        .await?;
        self.roles.begin(next + 1);
        Ok(self.replicas[next].server.address())
    }

    /// Waits until the first primary rejects writes.
    pub async fn until_refused(&mut self) -> Result<(), ScenarioError> {
        let refuses = async || !takes_writes(&self.primary).await;
        until("the old primary rejects writes", refuses).await?;
        self.roles.end(0);
        Ok(())
    }
}
