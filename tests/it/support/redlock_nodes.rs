//! Inspects the nodes of Redlock.

use futures_util::future::join_all;

use crate::support::{locklab_server::Server, redis_server::Redis};

/// How many nodes hold the product's lock.
pub async fn nodes_holding(nodes: &[Redis], product: &str) -> usize {
    let held = join_all(nodes.iter().map(|node| node.is_locked(product))).await;
    held.into_iter().filter(|held| *held).count()
}

pub async fn votes(server: &Server, vote: &str) -> f64 {
    server.metric(&format!("locklab_redlock_votes_total{{vote=\"{vote}\"}}")).await
}
