//! Leader failover in etcd and ZooKeeper. A quorum commits each grant before it is acknowledged, so
//! locks survive the loss of the leader.

use serde_json::json;
use tokio::{join, time::Duration};

use super::{
    Context,
    buyer_pair::Pair,
    primary_timeline::{KILLED, PrimaryTimeline},
};
use crate::{
    Progress, ScenarioError,
    harness::{
        faults::faulty_server::{ensemble, leader},
        two_buyers::TwoBuyerRun,
    },
};
use locklab_cli::{Config, FailureMode};
use locklab_locks::step::Step;
use locklab_report::{Claim, Part};
use locklab_shop::strategy::StrategyId;

/// The longest that the embedded ZooKeeper grants. The session must outlive the election.
const SESSION_TIMEOUT: Duration = Duration::from_secs(10);

/// Kills the leader of etcd, and that of ZooKeeper.
pub async fn quorum(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Killing the etcd and ZooKeeper leaders");
    let observed =
        join!(run_buyers(context, StrategyId::Etcd), run_buyers(context, StrategyId::Zookeeper));
    for (lock, observed) in [(StrategyId::Etcd, observed.0), (StrategyId::Zookeeper, observed.1)] {
        let name = lock.name();
        let claim =
            Claim::new(format!("no-oversell.{name}"), format!("`{name}` does not oversell"));
        match observed {
            Ok(mut observed) => {
                observed.check(part, claim, observed.final_state.is_exact(1));
                observed.draw(part);
            }
            Err(error) => part.unknown(claim, error),
        }
    }
    Ok(())
}

/// The leader dies while the first buyer holds the lock.
async fn run_buyers(context: &Context<'_>, lock: StrategyId) -> Result<TwoBuyerRun, ScenarioError> {
    let backend = lock.definition().backend;
    let (mut nodes, spec) = ensemble(backend).await?;
    let session = |config: &mut Config| config.zookeeper_session_timeout = SESSION_TIMEOUT;
    let pair = Pair::open(context, (lock, 1), [&spec; 2], &session).await?;
    let first = pair.first(Step::Work).await?;
    let old = leader(&nodes, backend).await?;
    let names = [1, 2, 3].map(|number| format!("{} {number}", <&str>::from(backend)));
    let mut roles = PrimaryTimeline::new(&names.each_ref().map(String::as_str), old);
    nodes[old].take_down(FailureMode::Kill).await?;
    roles.end(old);
    roles.mark(old, KILLED);
    roles.begin(leader(&nodes, backend).await?);
    let second = pair.second().await?;
    let (first, _) = first.end().await?;
    let conditions = json!({ "lock": lock.name(), "killed": "the leader" });
    pair.summarize([first, second], roles, conditions).await
}
