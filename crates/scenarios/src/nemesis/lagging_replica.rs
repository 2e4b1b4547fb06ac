//! A lagging replica of the stock's Redis. It is promoted for the duration of a fault, and lacks
//! the most recent sales and locks.

use std::net::SocketAddr;

use tokio::time::{self, Duration, Instant};

use crate::{
    AGAIN, ScenarioError,
    harness::faults::{
        faulty_server::Node,
        proxy::{LinkMode, Proxy},
    },
    poll, until,
};
use locklab_embedded::{
    Embedded,
    redis::{self as server, ask, takes_writes},
    sentinel::{self, SentinelGroup},
};

/// The replication lag at the time of the failover.
const LAG: Duration = Duration::from_millis(500);
/// Disables automatic failover, because other faults also make the primary unresponsive.
const NEVER_MS: &str = "86400000";

/// A replica, and the Sentinels that tell clients which server is the primary.
pub struct Standby {
    replica: Embedded,
    /// The proxy on the replication link.
    link: Proxy,
    sentinels: Vec<Embedded>,
    /// The URL that names the Sentinels.
    pub url: String,
}

impl Standby {
    /// Starts both for a Redis that is behind a proxy.
    pub async fn start(primary: &Node) -> Result<Self, ScenarioError> {
        let no_proxy =
            || ScenarioError::NotMeasured(format!("Redis is not behind a proxy; {AGAIN}"));
        let (front, spec) = primary.front().ok_or_else(no_proxy)?;
        let link = Proxy::open(spec.address).await?;
        let (replica, _) = server::start_beside(&spec).await?;
        sentinel::follow(&replica, link.address).await?;
        let watched = server::RedisSpec { address: front, ..spec };
        let SentinelGroup { servers: sentinels, url } = sentinel::watch(&watched).await?;
        for it in &sentinels {
            sentinel::set(it, "down-after-milliseconds", NEVER_MS).await?;
            sentinel::set(it, "failover-timeout", NEVER_MS).await?;
        }
        Ok(Self { replica, link, sentinels, url })
    }

    /// Promotes the replica, without the last sales, and fails back at `deadline`.
    pub async fn take_over(&self, primary: &Node, deadline: Instant) -> Result<(), ScenarioError> {
        let first = primary.server()?;
        if let Some((front, _)) = primary.front() {
            // As a replica, it must announce the address that clients use.
            let port = front.port().to_string();
            ask::<()>(first, &["CONFIG", "SET", "replica-announce-port", &port]).await?;
        }
        self.follow(&self.replica, self.link.address).await?;
        self.link.set_mode(LinkMode::Nothing);
        time::sleep(LAG).await;
        self.fail_over_to(&self.replica).await?;
        self.link.set_mode(LinkMode::All);
        time::sleep_until(deadline).await;
        self.follow(first, self.replica.address()).await?;
        self.fail_over_to(first).await?;
        self.follow(&self.replica, self.link.address).await
    }

    /// Makes a server a replica of this address, and waits until it has caught up.
    async fn follow(&self, server: &Embedded, primary: SocketAddr) -> Result<(), ScenarioError> {
        sentinel::follow(server, primary).await?;
        until("the replica has caught up", async || sentinel::has_data(server).await).await
    }

    /// Makes the Sentinels promote the only replica, once they have discovered it.
    async fn fail_over_to(&self, replica: &Embedded) -> Result<(), ScenarioError> {
        poll("the replica is promoted", async || {
            if takes_writes(replica).await {
                return Ok(Some(()));
            }
            // Rejected during the previous failover, or until the replica is discovered.
            sentinel::fail_over(&self.sentinels[0]).await.ok();
            Ok(None)
        })
        .await
    }
}
