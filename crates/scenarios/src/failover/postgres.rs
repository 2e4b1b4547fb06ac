//! PostgreSQL failover, where the database has both the stock and the locks.

use serde_json::json;
use tokio::try_join;

use super::{Context, buyer_pair::Pair, primary_timeline::PrimaryTimeline};
use crate::{
    Progress, ScenarioError,
    harness::{
        faults::proxy::{LinkMode, Proxy},
        two_buyers::{self, TwoBuyerRun},
    },
    poll,
};
use locklab_embedded::{Embedded, postgres::standby};
use locklab_locks::step::Step;
use locklab_report::{Claim, LockOutcome, Part};
use locklab_shop::{outcome::Outcome, strategy::StrategyId};

/// A PostgreSQL primary with a standby.
struct Replicated {
    primary: Embedded,
    standby: Embedded,
    /// The proxy on the replication link.
    link: Proxy,
    /// Routes clients to the current primary.
    primary_proxy: Proxy,
    roles: PrimaryTimeline,
}

impl Replicated {
    /// Starts both servers. `waits` enables synchronous replication.
    async fn start(waits: bool) -> Result<Self, ScenarioError> {
        let primary = standby::start_primary(waits).await?;
        let address = primary.address();
        let (link, primary_proxy) = try_join!(Proxy::open(address), Proxy::open(address))?;
        let standby = standby::follow(&primary, link.address).await?;
        let roles = PrimaryTimeline::new(&["postgres 1", "postgres 2"], 0);
        let servers = Self { primary, standby, link, primary_proxy, roles };
        servers.until_replicated().await?;
        Ok(servers)
    }

    /// Waits until the standby has caught up.
    async fn until_replicated(&self) -> Result<(), ScenarioError> {
        poll("the standby has caught up", async || {
            Ok(standby::has_all(&self.standby, &self.primary).await?.then_some(()))
        })
        .await
    }

    /// Kills the primary, and promotes the standby.
    async fn fail_over(&mut self) -> Result<(), ScenarioError> {
        self.roles.kill(&[(0, &self.primary)]).await?;
        standby::promote(&self.standby).await?;
        self.primary_proxy.set_target(self.standby.address());
        self.roles.begin(1);
        Ok(())
    }
}

/// A sale is confirmed, and the primary dies.
pub async fn sale(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let progress = Progress::spinner("Killing the PostgreSQL primary after a sale");
    let (observed, replicated) =
        try_join!(sell(context, false, true), sell(context, false, false))?;
    progress.set_message("Repeating the failover with synchronous replication");
    let waited = sell(context, true, true).await?;
    let claim = Claim::new(
        "sale-lost",
        "the sale was not replicated, so the same unit is confirmed to two buyers",
    );
    let is_met = observed.is_sold_once([Outcome::Sold; 2]);
    observed.check(part, claim, is_met);
    if is_met {
        // The ledger has lost one of the two sales.
        part.record_outcome(StrategyId::PostgresRow.name(), Some(LockOutcome::Oversold));
    }
    let claim = Claim::new(
        "not-confirmed",
        "with synchronous_standby_names, an unreplicated sale is never confirmed",
    );
    waited.check(part, claim, waited.is_sold_once([Outcome::Unavailable, Outcome::Sold]));
    let claim = Claim::control(
        "control-sold-out",
        "the sale was replicated, so the second buyer gets `sold_out`",
    );
    replicated.check(part, claim, replicated.is_sold_once([Outcome::Sold, Outcome::SoldOut]));
    Ok(())
}

/// The first buyer buys the unit, the primary dies, and the second buyer comes.
async fn sell(
    context: &Context<'_>,
    waits: bool,
    is_cut: bool,
) -> Result<TwoBuyerRun, ScenarioError> {
    let mut postgres = Replicated::start(waits).await?;
    let lock = StrategyId::PostgresRow;
    let url = postgres.primary_proxy.url(&postgres.primary);
    let pair = Pair::open(context, (lock, 1), [&url; 2], &|_| ()).await?;
    postgres.until_replicated().await?;
    if is_cut {
        postgres.link.set_mode(LinkMode::Nothing);
    }
    let first = two_buyers::buy(&pair.labs[0], 0, &pair.order).await;
    if first.outcome == Outcome::Sold {
        // A primary that waits for its standby confirms neither the sale nor its record.
        pair.until_recorded().await?;
    }
    if !is_cut {
        postgres.until_replicated().await?;
    }
    postgres.fail_over().await?;
    let second = pair.second().await?;
    let conditions = json!({
        "lock": lock.name(), "synchronous": waits, "standby_cut_off": is_cut,
    });
    pair.summarize([first, second], postgres.roles, conditions).await
}

/// Database locks are lost with the primary.
pub async fn locks(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Killing the PostgreSQL primary while a lock is held");
    let advisory = StrategyId::PostgresAdvisory;
    let (observed, mut late) =
        try_join!(hold(context, advisory, Step::Work), hold(context, advisory, Step::Write))?;
    let row = hold(context, StrategyId::PostgresRow, Step::Work).await?;
    late.draw(part);
    let claim = Claim::new(
        "loss-detected",
        "before it writes, the holder detects that its advisory lock is lost",
    );
    observed.check(part, claim, observed.is_sold_once([Outcome::Lost, Outcome::Sold]));
    let claim = Claim::new(
        "oversell",
        "if the advisory lock is lost after the holder's last check, the product is oversold",
    );
    late.check(part, claim, late.is_oversold());
    let claim = Claim::control(
        "control-row-lock",
        "with a row lock, the write is lost with its transaction, so there is no oversell",
    );
    let is_met = row.receipts[1].outcome == Outcome::Sold && row.final_state.is_exact(1);
    row.check(part, claim, is_met);
    Ok(())
}

/// Fails over while the first buyer holds its lock and is paused at this step.
async fn hold(
    context: &Context<'_>,
    lock: StrategyId,
    step: Step,
) -> Result<TwoBuyerRun, ScenarioError> {
    let mut postgres = Replicated::start(false).await?;
    let url = postgres.primary_proxy.url(&postgres.primary);
    let pair = Pair::open(context, (lock, 1), [&url; 2], &|_| ()).await?;
    let first = pair.first(step).await?;
    postgres.until_replicated().await?;
    postgres.fail_over().await?;
    let second = pair.second().await?;
    pair.until_ready(0).await?;
    let (first, _) = first.end().await?;
    let conditions = json!({ "lock": lock.name(), "stands_at": step.name() });
    pair.summarize([first, second], postgres.roles, conditions).await
}
