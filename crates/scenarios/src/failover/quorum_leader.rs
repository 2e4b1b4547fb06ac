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
        two_buyers::Meeting,
    },
};
use locklab_cli::{Config, How};
use locklab_locks::step::Step;
use locklab_report::Part;
use locklab_shop::strategy::StrategyId;

/// The longest that the embedded ZooKeeper grants. The session must outlive the election.
const SESSION_TIMEOUT: Duration = Duration::from_secs(10);

/// Kills the leader of etcd, and that of ZooKeeper.
pub async fn quorum(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Killing the etcd and ZooKeeper leaders");
    let seen = join!(meet(context, StrategyId::Etcd), meet(context, StrategyId::Zookeeper));
    for (lock, seen) in [(StrategyId::Etcd, seen.0), (StrategyId::Zookeeper, seen.1)] {
        let claim = format!("`{}` does not oversell", lock.row().name);
        match seen {
            Ok(mut seen) => {
                seen.check(part, claim, seen.recorded.is_exact(1));
                seen.draw(part);
            }
            Err(error) => part.unknown(claim, error),
        }
    }
    Ok(())
}

/// The leader dies while the first buyer holds the lock.
async fn meet(context: &Context<'_>, lock: StrategyId) -> Result<Meeting, ScenarioError> {
    let backend = lock.row().backend;
    let (mut nodes, place) = ensemble(backend).await?;
    let session = |config: &mut Config| config.zookeeper_session_timeout = SESSION_TIMEOUT;
    let pair = Pair::open(context, (lock, 1), [&place; 2], &session).await?;
    let first = pair.first(Step::Work).await?;
    let old = leader(&nodes, backend).await?;
    let names = [1, 2, 3].map(|number| format!("{} {number}", <&str>::from(backend)));
    let mut roles = PrimaryTimeline::new(&names.each_ref().map(String::as_str), old);
    nodes[old].go(How::Kill).await?;
    roles.end(old);
    roles.mark(old, KILLED);
    roles.begin(leader(&nodes, backend).await?);
    let second = pair.second().await?;
    let (first, _) = first.end().await?;
    let conditions = json!({ "lock": lock.row().name, "killed": "the leader" });
    pair.sum_up([first, second], roles, conditions).await
}
