//! A write that a network partition delays. When the partition heals, the writer's lease has
//! expired, and another buyer has bought the unit.

use serde_json::json;
use tokio::time::Duration;

use super::{Context, ended_early};
use crate::{
    FinalState, Progress, STEP_TIMEOUT, ScenarioError, StallMonitor,
    harness::{
        faults::{faulty_server::Node, proxy::LinkMode},
        holder_process::fixed_retry,
        two_buyers::{self, BASE, FirstBuyer, TwoBuyerRun},
    },
    record_versions, until,
};
use locklab_lab::Lab;
use locklab_locks::step::Step;
use locklab_report::{Claim, Part};
use locklab_shop::{
    order::Order,
    product::Product,
    strategy::{StrategyId, server::Backend},
};

/// The lease TTL, which is much shorter than the backend timeout.
const TTL: Duration = Duration::from_secs(1);

/// Shows that the delayed write is accepted, rejected, or never arrives, depending on the lock.
pub async fn run_delayed_write(
    context: &Context<'_>,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let safe = Claim::control(
        "stale-write-accepted.safe",
        "with `safe`, the stale write is accepted and oversells",
    );
    let watchdog = Claim::control(
        "stale-write-accepted.watchdog",
        "with `watchdog`, the stale write is accepted and oversells",
    );
    let fenced = Claim::new(
        "stale-write-rejected.fenced",
        "with `fenced`, the stale write is rejected, so there is no oversell",
    );
    let reset = Claim::new(
        "write-dropped",
        "with `watchdog` and a client timeout, the write never arrives, so there is no oversell",
    );
    for (claim, lock, gives_up, sold) in [
        (safe, StrategyId::Safe, false, 2),
        (watchdog, StrategyId::Watchdog, false, 2),
        (fenced, StrategyId::Fenced, false, 1),
        (reset, StrategyId::Watchdog, true, 1),
    ] {
        let _progress = Progress::spinner(format!("Delaying the `{}` holder's write", lock.name()));
        let mut observed = run_buyers(context, lock, gives_up).await?;
        observed.check(part, claim, observed.final_state.tally.sold == sold);
        if lock == StrategyId::Watchdog && !gives_up {
            observed.draw(part);
        }
    }
    Ok(())
}

/// Two buyers want the same unit, and a partition delays the first one's write. If it `gives_up`,
/// the partition heals only after it has closed its connection.
async fn run_buyers(
    context: &Context<'_>,
    lock: StrategyId,
    gives_up: bool,
) -> Result<TwoBuyerRun, ScenarioError> {
    let stock = Node::start(None, None).await?;
    let product = Product::default();
    let mut labs = Vec::new();
    for url in [stock.url.clone(), stock.server()?.url()] {
        let mut config = context.config.with_servers(&[(Backend::Redis, url)]);
        config.stock = 0;
        if !gives_up {
            config.command_timeout = STEP_TIMEOUT;
        }
        labs.push(Lab::open(&config).await?);
    }
    record_versions(&labs[0], context.servers).await;
    labs[1].shop().reset(&product, 1, Some(lock)).await?;
    let monitor = StallMonitor::start();
    // The first buyer has checked its lease, and pauses until the partition begins.
    let order = Order { ttl: TTL, ..Order::of(lock, product.clone()) };
    let first = FirstBuyer::arrive(&labs[0], order, Step::Write, STEP_TIMEOUT).await?;
    if !first.has_arrived {
        let (receipt, _) = first.end().await?;
        return Err(ended_early(&receipt, "write"));
    }
    stock.set_mode(LinkMode::Nothing).await?;
    labs[0].faults().end_pauses();
    let order =
        Order { patience: fixed_retry(BASE, STEP_TIMEOUT), ..Order::of(lock, product.clone()) };
    let second = two_buyers::buy(&labs[1], 1, &order).await;
    let redis = &labs[0].backends().redis;
    if !gives_up {
        stock.set_mode(LinkMode::All).await?;
    }
    let (first, _) = first.end().await?;
    if gives_up {
        until("the connection times out", async || !redis.health().is_up()).await?;
        stock.set_mode(LinkMode::All).await?;
    }
    until("Redis is reachable again", async || redis.health().is_up()).await?;
    let final_state = FinalState::of_all(&labs, &product, lock).await?;
    for lab in labs {
        lab.close().await;
    }
    let receipts = [first, second];
    let timeline = final_state.timeline(|_| None);
    let descriptions = receipts.each_ref().map(|receipt| two_buyers::format_receipt(receipt, None));
    let conditions = json!({ "lock": lock.name(), "given_up": gives_up });
    let schedule = monitor.schedule(TTL);
    Ok(TwoBuyerRun { receipts, descriptions, final_state, timeline, conditions, schedule })
}
