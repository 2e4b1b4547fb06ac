//! etcd members or ZooKeeper servers fail while purchases run: the connected one, the leader, and,
//! as the control, a majority.

use std::sync::Arc;

use serde_json::json;
use tokio::time::Duration;

use super::{
    Context,
    node_loss::{outcomes, past, state},
    testbed::HISTORY,
    workload::{Attempt, Clients, sold},
};
use crate::{
    AGAIN, Progress, Recorded, STEP_TIMEOUT, ScenarioError, StallMonitor,
    harness::faults::faulty_server::{Node, SERVERS, ensemble, leader},
    note_versions, poll, until,
};
use locklab_cli::How;
use locklab_lab::Lab;
use locklab_locks::wait::{RetryOptions, RetryPolicy};
use locklab_report::Part;
use locklab_shop::{
    measure::clock::millis, outcome::Outcome, product::Product, strategy::StrategyId,
};

/// The delay that purchases tolerate on top of an election.
const ELECTION_MARGIN: Duration = Duration::from_secs(1);

/// Which servers fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Target {
    /// The server to which Locklab is connected.
    Used,
    Leader,
    /// Enough servers to lose the quorum.
    Majority,
}

impl Target {
    /// The name for reports.
    fn label(self, how: How) -> &'static str {
        if self == Self::Used { "the connected server" } else { self.name(how) }
    }

    /// The value of `who` in JSON evidence, which must stay stable.
    fn name(self, how: How) -> &'static str {
        match self {
            // Cut-off servers still reach each other, so all of them must be cut off from Locklab.
            Self::Majority if how == How::Cut => "every server",
            Self::Used => "the server that is used",
            Self::Leader => "the leader",
            Self::Majority => "a majority",
        }
    }
}

/// The servers, each behind a proxy, and a lab that uses them.
struct Ensemble {
    servers: Vec<Node>,
    lab: Lab,
    lock: StrategyId,
}

/// Injects each of the requested kinds of failure.
pub async fn away(
    context: &Context<'_>,
    lock: StrategyId,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let told = json!({ "cut_by": "a proxy before each server: they still reach each other" });
    if !part.evidence.contains(&told) {
        part.evidence.push(told);
    }
    for how in &context.args.hows {
        // Killed servers stay down, so the leader is killed in a new ensemble.
        let rounds: &[&[Target]] = match how {
            How::Kill => &[&[Target::Used, Target::Majority], &[Target::Leader]],
            How::Stop | How::Cut => &[&[Target::Used, Target::Leader, Target::Majority]],
        };
        for round in rounds {
            let mut ensemble = Ensemble::open(context, lock).await?;
            for who in *round {
                ensemble.lose(context, *who, *how, part).await?;
            }
            ensemble.lab.close().await;
        }
    }
    Ok(())
}

impl Ensemble {
    async fn open(context: &Context<'_>, lock: StrategyId) -> Result<Self, ScenarioError> {
        let (name, backend) = (lock.row().name, lock.row().backend);
        let _progress = Progress::spinner(format!("Starting {SERVERS} servers for `{name}`"));
        let (servers, place) = ensemble(backend).await?;
        // The lab starts the Redis of the stock.
        let mut config = context.config.with_servers(&[(backend, place)]).keeping(HISTORY);
        config.stock = 0;
        let lab = Lab::open(&config).await?;
        note_versions(&lab, context.servers).await;
        let ensemble = Self { servers, lab, lock };
        ensemble.until_available().await?;
        Ok(ensemble)
    }

    async fn until_available(&self) -> Result<(), ScenarioError> {
        let (backends, lock) = (self.lab.backends(), self.lock.row());
        until("the servers are available", async || backends.unavailable_reason(lock).is_none())
            .await
    }

    /// The indices of the targeted servers, among those still alive.
    async fn find(&self, who: Target, how: How) -> Result<Vec<usize>, ScenarioError> {
        let is_living = |at: &usize| self.servers[*at].server().is_ok();
        let mut living: Vec<usize> = (0..SERVERS).filter(is_living).collect();
        let found = match who {
            Target::Majority => {
                if how != How::Cut {
                    // The remaining server has no quorum.
                    living.pop();
                }
                return Ok(living);
            }
            Target::Leader => Some(leader(&self.servers, self.lock.row().backend).await?),
            Target::Used => match &self.lab.backends().etcd {
                Ok(etcd) => etcd.member(),
                Err(_) => living.into_iter().find(|&at| self.servers[at].is_used()),
            },
        };
        let missing = || {
            ScenarioError::NotMeasured(format!("Locklab is not connected to any server; {AGAIN}"))
        };
        Ok(vec![found.ok_or_else(missing)?])
    }

    /// Sells a product until it is sold out, while servers fail and recover.
    async fn lose(
        &mut self,
        context: &Context<'_>,
        who: Target,
        how: How,
        part: &mut Part,
    ) -> Result<(), ScenarioError> {
        let (args, lock, product) = (context.args, self.lock, Product::default());
        let what = format!("{} is {}", who.label(how), state(how));
        let _progress =
            Progress::spinner(format!("Selling with `{}` while {what}", lock.row().name));
        self.until_available().await?;
        let shop = Arc::clone(self.lab.shop());
        // Servers that have just recovered may still have to elect a leader.
        let reset = async || Ok(shop.reset(&product, args.purchases, Some(lock)).await.ok());
        poll("the product can be reset", reset).await?;
        let patience = || RetryOptions {
            policy: RetryPolicy::Notify,
            wait: STEP_TIMEOUT,
            ..RetryOptions::default()
        };
        let monitor = StallMonitor::start();
        let mut clients = Clients::send(&[shop], args, lock, patience).await?;
        let gone = self.find(who, how).await?;
        for &at in &gone {
            self.servers[at].go(how).await?;
        }
        let broken = clients.fault_injected();
        if who == Target::Majority {
            let tried = clients.tried_since(broken).await?;
            let claim = format!("control: when {what}, nothing is sold");
            part.check(claim, outcomes(&tried), sold(&tried).count() == 0);
            if how == How::Kill {
                return Ok(());
            }
        } else {
            let mut tried = clients.leave().await?;
            tried.retain(|it| it.ended >= broken);
            // A ZooKeeper session must first reconnect to another server. Purchases fail until
            // then.
            let may_fail = lock == StrategyId::Zookeeper;
            let claim = if may_fail { "purchases continue" } else { "no purchase fails" };
            let is_well = |it: &Attempt| {
                may_fail || matches!(it.outcome, Outcome::Sold | Outcome::SoldOut | Outcome::Busy)
            };
            let is_met = tried.iter().all(is_well) && sold(&tried).count() > 0;
            let claim = format!("when {what}, {claim}");
            // No lock outlives its lease, so a TTL shorter than the election leaves no margin.
            let is_outlived = |it: &Attempt| {
                it.outcome == Outcome::Lost && it.ended.duration_since(it.began) >= args.ttl
            };
            let has_outlived = tried.iter().any(is_outlived);
            if has_outlived && tried.iter().all(|it| is_well(it) || is_outlived(it)) {
                let why = "the election took longer than the TTL; increase --ttl";
                part.unknown(claim, why);
            } else {
                monitor.schedule(ELECTION_MARGIN).check(part, claim, outcomes(&tried), is_met);
            }
            let first = sold(&tried).filter(|it| it.began >= broken).map(|it| it.ended).min();
            let ms = first.map(|first| millis(first.duration_since(broken)));
            part.measure(format!("time to next sale when {what}"), "ms", ms.into_iter().collect());
        }
        for &at in &gone {
            self.servers[at].come_back(how).await?;
        }
        // The remaining stock could not be sold without a quorum.
        clients.leave().await?;
        let recorded = Recorded::of(&self.lab, &product, lock).await?;
        let claim = format!("when {what}, every unit is sold exactly once");
        part.check(claim, recorded.numbers(), recorded.is_exact(args.purchases));
        let conditions = json!({ "away": gone.len(), "who": who.name(how), "how": past(how) });
        recorded.show(part, conditions);
        Ok(())
    }
}
