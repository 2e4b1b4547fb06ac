//! Failover of a single Redlock node to its replica, with and without a restart delay.

use serde_json::json;
use tokio::{time::Duration, try_join};

use super::{
    Context,
    buyer_pair::{Pair, TTL},
    primary_timeline::PrimaryTimeline,
    sentinel_deployment::Replica,
};
use crate::{
    Progress, ScenarioError,
    harness::{
        faults::proxy::{LinkMode, Proxy},
        two_buyers::TwoBuyerRun,
    },
    partition::testbed::{NODE_TIMEOUT, is_node_up, voters},
    until,
};
use locklab_cli::Config;
use locklab_embedded::redis::{self as server, RedisSpec, ask};
use locklab_locks::step::Step;
use locklab_report::{Claim, Part};
use locklab_shop::strategy::StrategyId;

/// The node that fails over.
const SECOND: usize = 1;

/// Runs without a restart delay, then with one that outlasts all leases.
pub async fn redlock(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Failing over one of three Redlock nodes");
    let (mut observed, guarded) =
        try_join!(run_buyers(context, Duration::ZERO), run_buyers(context, TTL))?;
    observed.draw(part);
    let claim = Claim::new(
        "oversell",
        "the promoted replica does not have the lock, and grants it again. Two buyers then hold \
         the lock and oversell",
    );
    observed.check(part, claim, observed.is_oversold());
    let claim = Claim::new(
        "restart-delay",
        "with a restart delay, the replica grants no locks yet, so the second buyer cannot acquire \
         the lock",
    );
    guarded.check(part, claim, guarded.is_second_blocked());
    Ok(())
}

/// The first buyer has the votes of two nodes out of three, and one of them fails over.
async fn run_buyers(
    context: &Context<'_>,
    restart_delay: Duration,
) -> Result<TwoBuyerRun, ScenarioError> {
    let free = RedisSpec::free()?;
    let nodes = try_join!(server::start(), server::start_beside(&free), server::start());
    let (one, (two, spec), three) = nodes?;
    let replica = Replica::start(&spec).await?;
    replica.link.set_mode(LinkMode::Nothing);
    let (front, away) = try_join!(Proxy::open(spec.address), Proxy::open(three.address()))?;
    // The first buyer does not reach the third node.
    away.set_mode(LinkMode::Nothing);
    let urls = |third: String| [one.url(), front.url(&two), third].join(",");
    let here = urls(away.url(&three));
    let there = urls(three.url());
    let configure = |config: &mut Config| {
        (config.redlock_timeout, config.redlock_new) = (NODE_TIMEOUT, true);
        config.redlock_restart_delay = restart_delay;
    };
    let pair = Pair::open(context, (StrategyId::Redlock, 1), [&here, &there], &configure).await?;
    let mut roles = PrimaryTimeline::new(&["node 2", "its replica"], 0);
    let lab = &pair.labs[1];
    until("all nodes vote", async || voters(lab) == 3).await?;
    let first = pair.first(Step::Work).await?;

    roles.kill(&[(0, &two)]).await?;
    until("the node is marked down", async || !is_node_up(lab, SECOND)).await?;
    let () = ask(&replica.server, &["REPLICAOF", "NO", "ONE"]).await?;
    front.set_target(replica.server.address());
    roles.begin(1);
    let votes = if restart_delay.is_zero() { 3 } else { 2 };
    let is_back = async || is_node_up(lab, SECOND) && voters(lab) == votes;
    until("the promoted replica is reachable", is_back).await?;
    let second = pair.second().await?;
    let (first, _) = first.end().await?;
    let lock = StrategyId::Redlock.name();
    let conditions = json!({ "lock": lock, "restart_delay_ms": restart_delay.as_millis() as u64 });
    pair.summarize([first, second], roles, conditions).await
}
