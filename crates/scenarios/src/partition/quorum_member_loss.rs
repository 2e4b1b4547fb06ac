//! etcd members or ZooKeeper servers fail while purchases run: the connected one, the leader, and,
//! as the control, a majority.

use std::sync::Arc;

use serde_json::json;
use tokio::time::Duration;

use super::{
    Context,
    node_loss::{self, outcomes, past, state},
    testbed::HISTORY,
    workload::{Attempt, Clients, sold},
};
use crate::{
    AGAIN, FinalState, Progress, STEP_TIMEOUT, ScenarioError, StallMonitor,
    harness::faults::faulty_server::{Node, SERVERS, ensemble, leader},
    poll, record_versions, until,
};
use locklab_cli::FailureMode;
use locklab_lab::Lab;
use locklab_locks::wait::{RetryOptions, RetryPolicy};
use locklab_report::{Claim, Part};
use locklab_shop::{
    measure::clock::millis, outcome::Outcome, product::Product, strategy::StrategyId,
};

/// The delay that purchases tolerate on top of an election.
const ELECTION_MARGIN: Duration = Duration::from_secs(1);

/// Which servers fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Target {
    /// The server to which Locklab is connected.
    Connected,
    Leader,
    /// Enough servers to lose the quorum.
    Majority,
}

impl Target {
    fn id(self) -> &'static str {
        match self {
            Self::Connected => "connected",
            Self::Leader => "leader",
            Self::Majority => "majority",
        }
    }

    /// The name for reports.
    fn label(self, how: FailureMode) -> &'static str {
        if self == Self::Connected { "the connected server" } else { self.name(how) }
    }

    /// The value of `who` in JSON evidence, which must stay stable.
    fn name(self, how: FailureMode) -> &'static str {
        match self {
            // Cut-off servers still reach each other, so all of them must be cut off from Locklab.
            Self::Majority if how == FailureMode::Cut => "every server",
            Self::Connected => "the server that is used",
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
pub async fn unavailable(
    context: &Context<'_>,
    lock: StrategyId,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let evidence = json!({ "cut_by": "a proxy before each server: they still reach each other" });
    if !part.evidence.contains(&evidence) {
        part.evidence.push(evidence);
    }
    for how in &context.args.hows {
        // Killed servers stay down, so the leader is killed in a new ensemble.
        let rounds: &[&[Target]] = match how {
            FailureMode::Kill => &[&[Target::Connected, Target::Majority], &[Target::Leader]],
            FailureMode::Stop | FailureMode::Cut => {
                &[&[Target::Connected, Target::Leader, Target::Majority]]
            }
        };
        for round in rounds {
            let mut ensemble = Ensemble::open(context, lock).await?;
            for target in *round {
                ensemble.run_member_loss(context, *target, *how, part).await?;
            }
            ensemble.lab.close().await;
        }
    }
    Ok(())
}

impl Ensemble {
    async fn open(context: &Context<'_>, lock: StrategyId) -> Result<Self, ScenarioError> {
        let name = lock.name();
        let backend = lock.definition().backend;
        let _progress = Progress::spinner(format!("Starting {SERVERS} servers for `{name}`"));
        let (servers, spec) = ensemble(backend).await?;
        // The lab starts the Redis of the stock.
        let mut config = context.config.with_servers(&[(backend, spec)]).keeping(HISTORY);
        config.stock = 0;
        let lab = Lab::open(&config).await?;
        record_versions(&lab, context.servers).await;
        let ensemble = Self { servers, lab, lock };
        ensemble.until_available().await?;
        Ok(ensemble)
    }

    async fn until_available(&self) -> Result<(), ScenarioError> {
        let backends = self.lab.backends();
        until("the servers are available", async || {
            backends.unavailable_reason(self.lock).is_none()
        })
        .await
    }

    /// Waits until the last victim has rejoined. If the leader is paused while a ZooKeeper server
    /// is joining it, two servers are out rather than one, and the election takes about a minute.
    #[cfg(feature = "zookeeper")]
    async fn until_in_sync(&self) -> Result<(), ScenarioError> {
        let living: Vec<_> = self.servers.iter().filter_map(|it| it.server().ok()).collect();
        let are_in_sync = async || locklab_embedded::zookeeper::are_in_sync(&living).await;
        until("the servers are in sync", are_in_sync).await
    }

    /// The indices of the targeted servers, among those still alive.
    async fn find(&self, target: Target, how: FailureMode) -> Result<Vec<usize>, ScenarioError> {
        let is_living = |at: &usize| self.servers[*at].server().is_ok();
        let mut living: Vec<usize> = (0..SERVERS).filter(is_living).collect();
        let found = match target {
            Target::Majority => {
                if how != FailureMode::Cut {
                    // The remaining server has no quorum.
                    living.pop();
                }
                return Ok(living);
            }
            Target::Leader => Some(leader(&self.servers, self.lock.definition().backend).await?),
            Target::Connected => match &self.lab.backends().etcd {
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
    async fn run_member_loss(
        &mut self,
        context: &Context<'_>,
        target: Target,
        how: FailureMode,
        part: &mut Part,
    ) -> Result<(), ScenarioError> {
        let args = context.args;
        let lock = self.lock;
        let product = Product::default();
        let what = format!("{} is {}", target.label(how), state(how));
        let id = |prefix: &str| node_loss::id(&format!("{prefix}.{}", target.id()), how);
        let _progress = Progress::spinner(format!("Selling with `{}` while {what}", lock.name()));
        #[cfg(feature = "zookeeper")]
        if lock == StrategyId::Zookeeper {
            self.until_in_sync().await?;
        }
        self.until_available().await?;
        let shop = Arc::clone(self.lab.shop());
        // Servers that have just recovered may still have to elect a leader.
        let reset = async || Ok(shop.reset(&product, args.purchases, Some(lock)).await.ok());
        poll("the product can be reset", reset).await?;
        let retry = || RetryOptions {
            policy: RetryPolicy::Notify,
            wait: STEP_TIMEOUT,
            ..RetryOptions::default()
        };
        let monitor = StallMonitor::start();
        let mut clients = Clients::send(&[shop], args, lock, retry).await?;
        let victims = self.find(target, how).await?;
        for &at in &victims {
            self.servers[at].take_down(how).await?;
        }
        let failed_at = clients.fault_injected();
        if target == Target::Majority {
            let attempts = clients.attempts_since(failed_at).await?;
            let claim =
                Claim::control(id("control-no-sales"), format!("when {what}, nothing is sold"));
            part.check(claim, outcomes(&attempts), sold(&attempts).count() == 0);
            if how == FailureMode::Kill {
                return Ok(());
            }
        } else {
            let mut attempts = clients.until_sold_out().await?;
            attempts.retain(|it| it.ended >= failed_at);
            // A ZooKeeper session must first reconnect to another server. Purchases fail until
            // then.
            let may_fail = lock == StrategyId::Zookeeper;
            let claim = if may_fail { "purchases continue" } else { "no purchase fails" };
            let is_ok = |it: &Attempt| {
                may_fail || matches!(it.outcome, Outcome::Sold | Outcome::SoldOut | Outcome::Busy)
            };
            let is_met = attempts.iter().all(is_ok) && sold(&attempts).count() > 0;
            let claim = Claim::new(id("available"), format!("when {what}, {claim}"));
            // No lock outlives its lease, so a TTL shorter than the election leaves no margin.
            let is_outlived = |it: &Attempt| {
                it.outcome == Outcome::Lost && it.ended.duration_since(it.began) >= args.ttl
            };
            let has_outlived = attempts.iter().any(is_outlived);
            if has_outlived && attempts.iter().all(|it| is_ok(it) || is_outlived(it)) {
                let reason =
                    "a purchase took longer than the TTL, and lost its lock; increase --ttl";
                part.unknown(claim, reason);
            } else {
                monitor.schedule(ELECTION_MARGIN).check(part, claim, outcomes(&attempts), is_met);
            }
            let first = sold(&attempts).filter(|it| it.began >= failed_at).map(|it| it.ended).min();
            let ms = first.map(|first| millis(first.duration_since(failed_at)));
            part.measure(
                id("recovery-time"),
                format!("time to next sale when {what}"),
                "ms",
                ms.into_iter().collect(),
            );
        }
        for &at in &victims {
            self.servers[at].recover(how).await?;
        }
        // The remaining stock could not be sold without a quorum.
        clients.until_sold_out().await?;
        let final_state = FinalState::of(&self.lab, &product, lock).await?;
        let claim =
            Claim::new(id("sold-once"), format!("when {what}, every unit is sold exactly once"));
        part.check(claim, final_state.numbers(), final_state.is_exact(args.purchases));
        let conditions =
            json!({ "away": victims.len(), "who": target.name(how), "how": past(how) });
        final_state.show(part, conditions);
        Ok(())
    }
}
