//! Redis Cluster failover: the primary that has the lock's slot is killed, and its replica is
//! promoted.

use std::io;

use futures_util::future::join_all;
use nix::sys::signal::Signal;
use serde_json::json;
use tokio::try_join;

use super::{
    Context,
    buyer_pair::Pair,
    primary_timeline::{CUT_OFF, PrimaryTimeline},
};
use crate::{Progress, ScenarioError, harness::two_buyers::TwoBuyerRun, poll, until};
use locklab_cli::Config;
use locklab_embedded::{Embedded, cluster, redis::ask, sentinel::SentinelGroup};
use locklab_locks::step::Step;
use locklab_report::{Claim, Part};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

/// How many keys of a slot are scanned for the lock. There are few.
const KEYS_MAX: &str = "100";

/// Kills the primary before the lock is replicated, after it is, and before it is with `WAIT 1`.
pub async fn cluster(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Killing the Redis Cluster primary that has the lock");
    let (mut observed, control) =
        try_join!(run_buyers(context, false, 0), run_buyers(context, true, 0))?;
    let acked = run_buyers(context, false, 1).await?;
    observed.draw(part);
    let claim =
        Claim::new("oversell", "the lock was not replicated, so two buyers hold it and oversell");
    observed.check(part, claim, observed.is_oversold());
    let claim = Claim::new(
        "not-granted",
        "with WAIT 1, an unreplicated lock is not granted, so there is no oversell",
    );
    acked.check(part, claim, acked.is_sold_once([Outcome::Unavailable, Outcome::Sold]));
    let claim = Claim::control(
        "control-blocked",
        "the lock was replicated, so the second buyer cannot acquire it",
    );
    control.check(part, claim, control.is_second_blocked());
    Ok(())
}

/// Whether a node is the primary for a key's slot. Other nodes reply with a redirect.
async fn serves_key(node: &Embedded, key: &str) -> bool {
    ask::<Option<String>>(node, &["GET", key]).await.is_ok()
}

/// Runs both buyers, with a failover in between. `is_replicated`: the lock is replicated first.
/// `acked`: how many replicas must acknowledge the lock.
async fn run_buyers(
    context: &Context<'_>,
    is_replicated: bool,
    acked: u32,
) -> Result<TwoBuyerRun, ScenarioError> {
    let SentinelGroup { servers: nodes, url } = cluster::start().await?;
    let acks = |config: &mut Config| config.redis.redis_replicas_acked = acked;
    let pair = Pair::open(context, (StrategyId::Safe, 1), [&url; 2], &acks).await?;
    let key = format!("{}lock:{{{}}}", context.config.redis_prefix, pair.product);
    let at = poll("a primary serves the lock's hash slot", async || {
        let descriptions = join_all(nodes.iter().map(|node| serves_key(node, &key))).await;
        Ok(descriptions.into_iter().position(|serves_key| serves_key))
    })
    .await?;
    // The replicas follow in the order of their primaries.
    let primaries = nodes.len() / 2;
    let primary = &nodes[at];
    let replica = &nodes[at + primaries];
    let mut roles = PrimaryTimeline::new(&["primary", "replica"], 0);
    if !is_replicated {
        replica.signal(Signal::SIGSTOP).map_err(io::Error::from)?;
        // Close the replication link, or buffered writes would still arrive. A paused replica
        // cannot reconnect.
        let _: u64 = ask(primary, &["CLIENT", "KILL", "TYPE", "replica"]).await?;
        roles.mark(1, CUT_OFF);
    }
    let first = pair.first(Step::Work).await?;
    if is_replicated {
        let slot = ask::<u16>(replica, &["CLUSTER", "KEYSLOT", &key]).await?.to_string();
        poll("the lock is replicated", async || {
            let command = ["CLUSTER", "GETKEYSINSLOT", &slot, KEYS_MAX];
            let keys: Vec<String> = ask(replica, &command).await?;
            Ok(keys.contains(&key).then_some(()))
        })
        .await?;
    }

    roles.kill(&[(0, primary)]).await?;
    if !is_replicated {
        replica.signal(Signal::SIGCONT).map_err(io::Error::from)?;
    }
    until("the replica is promoted", async || serves_key(replica, &key).await).await?;
    roles.begin(1);
    if acked > 0 {
        // The new primary has no replica to acknowledge writes, so it gets another primary's.
        let other = &nodes[(at + 1) % primaries + primaries];
        let id: String = ask(replica, &["CLUSTER", "MYID"]).await?;
        // That replica rejects the command until it learns of the new primary.
        let follows = async || ask::<()>(other, &["CLUSTER", "REPLICATE", &id]).await.is_ok();
        until("the new primary has a replica", follows).await?;
    }
    let second = pair.second().await?;
    let (first, _) = first.end().await?;
    let conditions = json!({
        "lock": StrategyId::Safe.name(), "replicas_acked": acked, "replica_has_heard": is_replicated,
    });
    pair.summarize([first, second], roles, conditions).await
}
