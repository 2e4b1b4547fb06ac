//! An embedded Redis Cluster: three primaries, each with a third of the slots and one replica.
//! Requires Redis 7.0 or later.

use std::io;

use futures_util::future::try_join_all;

use super::{
    Embedded, EmbeddedError, free_address, on_free_ports,
    redis::{self, RedisSpec, ask, major_version, program},
    sentinel::{SentinelGroup, has_data},
};

/// How many nodes have slots. Most of them have to agree that one of them has died, so with fewer,
/// none could be replaced.
const PRIMARIES: usize = 3;
/// How many nodes there are, the replicas included.
const NODES: usize = 2 * PRIMARIES;
/// How many slots the primaries share.
const SLOTS: usize = 16_384;
/// `cluster-node-timeout`, in ms. Long, because a live primary on a busy machine may be slow, and a
/// failover would lose its last writes.
const NODE_TIMEOUT_MS: &str = "5000";

const TOO_OLD: &str = "an embedded Redis Cluster needs Redis 7.0 or later. Upgrade Redis";

/// Starts the nodes on free loopback ports, and makes them a cluster. Returns the primaries first.
///
/// # Errors
/// No Redis is installed, a node did not start, or it is too old.
pub async fn start() -> Result<SentinelGroup, EmbeddedError> {
    if major_version(program()?).is_some_and(|it| it < 7) {
        return Err(EmbeddedError::NotInstalled(TOO_OLD));
    }
    let spec = RedisSpec::free()?;
    let nodes = try_join_all((0..NODES).map(|_| on_free_ports(|| node(&spec)))).await?;
    let program = nodes[0].program();
    let ids = form_cluster(&nodes).await;
    let ids = ids.map_err(|source| EmbeddedError::Start { program, source })?;
    let hosts: Vec<String> = nodes.iter().map(|node| node.address().to_string()).collect();
    let mut configured = Vec::with_capacity(NODES);
    for (index, mut node) in nodes.into_iter().enumerate() {
        if let Some(followed) = index.checked_sub(PRIMARIES) {
            let follow = ["CLUSTER", "REPLICATE", &ids[followed]];
            // A node is rejected until it has discovered the primary.
            node =
                node.wait_until_ready(async |node| ask::<()>(node, &follow).await.is_ok()).await?;
            // A replica without the data could become the primary, and products would be gone.
            node = node.wait_until_ready(has_data).await?;
        }
        configured.push(node);
    }
    let mut servers = Vec::with_capacity(NODES);
    for node in configured {
        servers.push(node.wait_until_ready(is_ready).await?);
    }
    let password = spec.password.as_str();
    let hosts = hosts.join(",");
    Ok(SentinelGroup { servers, url: format!("redis+cluster://default:{password}@{hosts}") })
}

/// Starts a node that knows no other.
async fn node(spec: &RedisSpec) -> Result<Embedded, EmbeddedError> {
    // By default, nodes talk to each other on a port that is higher by 10,000, which may not exist.
    let bus = free_address(program()?)?.port().to_string();
    let cluster = [
        ["--cluster-enabled", "yes"],
        ["--cluster-port", &bus],
        ["--cluster-node-timeout", NODE_TIMEOUT_MS],
        // While one primary is down, the others keep serving.
        ["--cluster-require-full-coverage", "no"],
    ];
    redis::start_with(&spec.beside()?, cluster.as_flattened()).await
}

/// Assigns slots to the primaries, and has all nodes meet the first one. Returns the ids of the
/// primaries.
async fn form_cluster(nodes: &[Embedded]) -> io::Result<Vec<String>> {
    let (_, bus): (String, String) = ask(&nodes[0], &["CONFIG", "GET", "cluster-port"]).await?;
    let first = nodes[0].address();
    let ip = first.ip().to_string();
    let port = first.port().to_string();
    let meet = ["CLUSTER", "MEET", &ip, &port, &bus];
    let mut ids = Vec::with_capacity(PRIMARIES);
    for (index, node) in nodes.iter().enumerate() {
        // Of two nodes that claim the same slot, the one with the higher epoch has it.
        let epoch = (index + 1).to_string();
        let () = ask(node, &["CLUSTER", "SET-CONFIG-EPOCH", &epoch]).await?;
        if index < PRIMARIES {
            let begin = |index: usize| SLOTS * index / PRIMARIES;
            let [begin, end] = [begin(index), begin(index + 1) - 1].map(|slot| slot.to_string());
            let () = ask(node, &["CLUSTER", "ADDSLOTSRANGE", &begin, &end]).await?;
            ids.push(ask(node, &["CLUSTER", "MYID"]).await?);
        }
        if index > 0 {
            let () = ask(node, &meet).await?;
        }
    }
    Ok(ids)
}

/// Whether a node knows what all others are, and who has each slot.
async fn is_ready(node: &Embedded) -> bool {
    let Ok(info) = ask::<::redis::InfoDict>(node, &["CLUSTER", "INFO"]).await else {
        return false;
    };
    let Ok(nodes) = ask::<String>(node, &["CLUSTER", "NODES"]).await else { return false };
    let has_field = |field, value: &str| info.get::<String>(field).is_some_and(|it| it == value);
    has_field("cluster_state", "ok")
        && has_field("cluster_slots_ok", &SLOTS.to_string())
        // A node that has just become a replica is still a primary to nodes that lack the update.
        && nodes.matches("slave ").count() == NODES - PRIMARIES
}
