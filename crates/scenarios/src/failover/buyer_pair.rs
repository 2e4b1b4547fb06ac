//! The fixture of the failover experiments: two buyers, each with its own lab, compete for the last
//! unit. With a lock, the stock is in PostgreSQL, protected by that lock alone. A lock-free
//! strategy uses its own store.

use futures_util::future::{join_all, try_join_all};
use serde_json::Value;
use tokio::time::Duration;

use super::{Context, primary_timeline::PrimaryTimeline};
use crate::{
    FinalState, STEP_TIMEOUT, ScenarioError, StallMonitor,
    harness::{
        holder_process::fixed_retry,
        product,
        two_buyers::{self, BASE, FirstBuyer, TwoBuyerRun},
    },
    partition::testbed::{HISTORY, NODE_TIMEOUT},
    poll, record_versions, until,
};
use locklab_cli::Config;
use locklab_lab::Lab;
use locklab_locks::{step::Step, token::OwnerToken};
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::Product,
    strategy::{Family, StrategyId, server::Backend},
};

/// The TTL of a lease that must outlive the failover.
pub const TTL: Duration = Duration::from_secs(300);
/// How long the second buyer retries a held lock.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(1);

/// The second buyer's work, which makes two concurrent holders visible in the timeline.
const WORK: Duration = Duration::from_millis(400);

/// Two labs that sell one product.
pub struct Pair {
    /// The labs of the first and the second buyer.
    pub labs: Vec<Lab>,
    pub product: Product,
    /// The first buyer's order: one unit.
    pub order: Order,
    lock: StrategyId,
    monitor: StallMonitor,
}

impl Pair {
    /// Opens a lab per buyer with its lock service at this URL, and puts units on sale. A
    /// PostgreSQL lock service also holds the stock. `configure` applies to both labs.
    pub async fn open(
        context: &Context<'_>,
        (lock, units): (StrategyId, u64),
        urls: [&str; 2],
        configure: &dyn Fn(&mut Config),
    ) -> Result<Self, ScenarioError> {
        let configs = urls.map(|url| {
            // Of two servers of one kind, the first is used.
            let stock = (Backend::Postgres, context.postgres.url());
            let servers = [(lock.definition().backend, url.to_owned()), stock];
            let mut config = context.config.with_servers(&servers).keeping(HISTORY);
            config.stock = 0;
            configure(&mut config);
            config
        });
        let open = configs.iter().map(Lab::open);
        let labs = try_join_all(open).await?;
        record_versions(&labs[0], context.servers).await;
        let store_strategy = match lock.definition().family() {
            Family::Lock => StrategyId::PostgresRow,
            Family::LockFree => lock,
        };
        let product = product("failover", lock)?;
        let store_override = Some(store_strategy.definition().store);
        let order = Order { ttl: TTL, store_override, ..Order::of(lock, product.clone()) };
        let pair = Self { labs, product, order, lock, monitor: StallMonitor::start() };
        for buyer in 0..pair.labs.len() {
            pair.until_ready(buyer).await?;
        }
        pair.labs[0].shop().reset(&pair.product, units, Some(store_strategy)).await?;
        Ok(pair)
    }

    /// Waits until the lab of a buyer has its lock and its stock.
    pub async fn until_ready(&self, buyer: usize) -> Result<(), ScenarioError> {
        let backends = self.labs[buyer].backends();
        until("the lock backend is available", async || {
            backends.unavailable_reason(self.lock).is_none()
        })
        .await?;
        self.until_read(buyer).await
    }

    /// Waits until the lab of a buyer can read its stock. After a failover, it may not have noticed
    /// yet that its connections are dead.
    async fn until_read(&self, buyer: usize) -> Result<(), ScenarioError> {
        let shop = self.labs[buyer].shop();
        let store = self.order.store();
        let is_read = async || shop.tally(&self.product, store).await.is_ok();
        until("the stock is readable", is_read).await
    }

    /// Starts the first buyer, and pauses it at this step until [`FirstBuyer::end`].
    pub async fn first(&self, step: Step) -> Result<FirstBuyer, ScenarioError> {
        FirstBuyer::arrive(&self.labs[0], self.order.clone(), step, STEP_TIMEOUT).await
    }

    /// Retries the second buyer until its outcome is final. `busy` is final if the lock is held,
    /// but not if connecting to a new primary timed out.
    pub async fn second(&self) -> Result<Receipt, ScenarioError> {
        poll("the second buyer gets a response", async || {
            self.until_read(1).await?;
            let id = OwnerToken::random();
            let retry = fixed_retry(BASE, ACQUIRE_TIMEOUT);
            let order = Order { id, delay: WORK, patience: retry, ..self.order.clone() };
            let receipt = two_buyers::buy(&self.labs[1], 1, &order).await;
            let is_late = receipt.outcome == Outcome::Busy && receipt.failure.is_some();
            Ok((receipt.outcome.is_decided() && !is_late).then_some(receipt))
        })
        .await
    }

    /// Waits until the store has the record of the first buyer. If the record came only after the
    /// failover, the next primary would get it, and the audit would miss the sale there.
    pub async fn until_recorded(&self) -> Result<(), ScenarioError> {
        let shop = self.labs[0].shop();
        let store = self.order.store();
        until("the first purchase is in the history", async || shop.flush_to(store).await).await
    }

    /// Reads what was recorded, and closes both labs.
    pub async fn close(self) -> Result<FinalState, ScenarioError> {
        for buyer in 0..self.labs.len() {
            self.until_read(buyer).await?;
        }
        let Self { labs, product, order, .. } = self;
        let final_state = FinalState::of_store(&labs, &product, self.lock, order.store()).await?;
        join_all(labs.into_iter().map(|lab| lab.close())).await;
        Ok(final_state)
    }

    /// Closes both labs, and sums up what came of the purchases.
    pub async fn summarize(
        self,
        receipts: [Receipt; 2],
        roles: PrimaryTimeline,
        conditions: Value,
    ) -> Result<TwoBuyerRun, ScenarioError> {
        let first = self.order.id.clone();
        let margin = if self.lock == StrategyId::Redlock { NODE_TIMEOUT } else { ACQUIRE_TIMEOUT };
        let schedule = self.monitor.schedule(margin);
        let final_state = self.close().await?;
        let name = |id: &str| if id == first.as_str() { "first buyer" } else { "second buyer" };
        let timeline = final_state.timeline(|id| Some(name(id).to_owned()));
        let timeline = timeline.map(|timeline| roles.draw(timeline));
        let descriptions = receipts.each_ref().map(format_receipt);
        Ok(TwoBuyerRun { receipts, descriptions, final_state, timeline, conditions, schedule })
    }
}

/// Describes a purchase's outcome and fencing token.
pub fn format_receipt(receipt: &Receipt) -> String {
    let token = receipt.line().fencing_token;
    two_buyers::format_receipt(receipt, token.map(|token| format!("fencing token {token}")))
}
