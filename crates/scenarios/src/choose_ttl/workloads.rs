//! The workloads of `choose-ttl`: uncontended purchases that measure hold times, and contended ones
//! that test a TTL.

use futures_util::future::try_join_all;
use parking_lot::Mutex;
use serde::Serialize;
use tokio::time::{self, Duration};

use crate::{AGAIN, FinalState, Harness, STEP_TIMEOUT, ScenarioError, harness::settings};
use locklab_locks::token::OwnerToken;
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    shop::Shop,
    strategy::StrategyId,
};

/// A TTL that is longer than any measured hold time.
const LONG_TTL: Duration = Duration::from_secs(60);
/// The number of products in a TTL test, and of clients per product.
const PRODUCTS: usize = 4;
const BUYERS: usize = 2;
/// The retry delay.
const RETRY_DELAY: Duration = Duration::from_millis(2);

/// A purchase that got the lock.
#[derive(Debug, Clone, Serialize)]
pub struct TimedPurchase {
    /// The work that was drawn for the purchase, in ms.
    pub work_ms: f64,
    /// Time from asking for the lock until its release, in ms. The TTL must be longer than this.
    pub held_ms: f64,
    pub outcome: Outcome,
    /// Whether the lease was seen to expire before the purchase was done.
    pub violated: bool,
}

pub fn millis(duration: Duration) -> f64 {
    duration.as_secs_f64() * 1e3
}

/// What happened to purchases under a TTL.
#[derive(Debug, Default, Serialize)]
pub struct TtlTrial {
    pub ttl_ms: f64,
    /// All purchases that got the lock.
    pub purchases: Vec<TimedPurchase>,
    /// How many units were on sale.
    pub units: i64,
    /// How many units were sold, by the ledger.
    pub sold: i64,
    /// How many more units were sold than were on sale.
    pub oversold: i64,
}

impl TtlTrial {
    /// How many purchases took longer than the TTL.
    pub fn violated(&self) -> usize {
        self.purchases.iter().filter(|purchase| purchase.violated).count()
    }
}

/// The queue of work samples that all clients share.
type WorkQueue<'a> = Mutex<std::slice::Iter<'a, Duration>>;

/// Buys in a loop until the work or the stock runs out.
async fn buy(
    shop: &Shop,
    order: &Order,
    queue: &WorkQueue<'_>,
) -> Result<Vec<TimedPurchase>, ScenarioError> {
    settings::note_sampled(order);
    let mut purchases = Vec::new();
    loop {
        let work = queue.lock().next().copied();
        let Some(work) = work else { return Ok(purchases) };
        let receipt = time::timeout(work + STEP_TIMEOUT, buy_when_free(shop, order, work)).await;
        let receipt = receipt.map_err(|_| {
            let seconds = (work + STEP_TIMEOUT).as_secs();
            ScenarioError::NotMeasured(format!(
                "a purchase did not finish within {seconds} s; {AGAIN}"
            ))
        })?;
        match receipt.outcome {
            Outcome::SoldOut => return Ok(purchases),
            Outcome::Unavailable | Outcome::Error => {
                let reason = receipt.error().unwrap_or_default();
                return Err(ScenarioError::NotMeasured(format!("a purchase failed: {reason}")));
            }
            outcome => purchases.push(TimedPurchase {
                work_ms: millis(work),
                // There was a single attempt, so this excludes lock contention.
                held_ms: millis(receipt.wait + receipt.hold),
                outcome,
                violated: receipt.violation.is_some(),
            }),
        }
    }
}

/// Retries until the lock is free. Each attempt is a separate order, so that the receipt excludes
/// time spent waiting.
async fn buy_when_free(shop: &Shop, order: &Order, delay: Duration) -> Receipt {
    loop {
        let order = Order { id: OwnerToken::random(), delay, ..order.clone() };
        let receipt = shop.purchase(&order).await;
        if receipt.outcome != Outcome::Busy {
            return receipt;
        }
        time::sleep(RETRY_DELAY).await;
    }
}

/// Runs all work uncontended (one product per client) under a very long TTL. On interruption,
/// purchases in flight finish and the rest is skipped.
pub async fn measure(
    harness: &Harness,
    lock: StrategyId,
    works: &[Duration],
    buyers: u32,
) -> Result<Vec<TimedPurchase>, ScenarioError> {
    let queue = Mutex::new(works.iter());
    let buys = (0..buyers).map(|_| async {
        let product = harness.create_product("choose-ttl", lock, works.len() as u64).await?;
        let order = Order { ttl: LONG_TTL, ..Order::of(lock, product) };
        buy(harness.lab.shop(), &order, &queue).await
    });
    let mut all = std::pin::pin!(try_join_all(buys));
    let purchases = match harness.until_stopped(&mut all).await {
        Some(purchases) => purchases?,
        None => {
            *queue.lock() = std::slice::Iter::default();
            all.await?
        }
    };
    Ok(purchases.concat())
}

/// Sells `units` units under a TTL, with contention.
pub async fn contend(
    harness: &Harness,
    lock: StrategyId,
    works: &[Duration],
    ttl: Duration,
    units: u32,
) -> Result<TtlTrial, ScenarioError> {
    let units = units.div_ceil(PRODUCTS as u32);
    let sales = works.chunks(works.len().div_ceil(PRODUCTS)).map(|works| async {
        let product = harness.create_product("choose-ttl", lock, units.into()).await?;
        let order = Order { ttl, ..Order::of(lock, product.clone()) };
        let queue = Mutex::new(works.iter());
        let buys = (0..BUYERS).map(|_| buy(harness.lab.shop(), &order, &queue));
        let purchases = try_join_all(buys).await?.concat();
        let final_state = FinalState::of(&harness.lab, &product, lock).await?;
        Ok::<_, ScenarioError>((purchases, final_state.tally))
    });
    let mut trial = TtlTrial { ttl_ms: millis(ttl), ..TtlTrial::default() };
    for (purchases, tally) in try_join_all(sales).await? {
        trial.purchases.extend(purchases);
        trial.units += tally.initial;
        trial.sold += tally.sold;
        trial.oversold += tally.oversold();
    }
    Ok(trial)
}
