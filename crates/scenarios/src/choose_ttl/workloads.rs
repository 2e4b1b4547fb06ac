//! The workloads of `choose-ttl`: uncontended purchases that measure hold times, and contended ones
//! that test a TTL.

use futures_util::future::try_join_all;
use parking_lot::Mutex;
use serde::Serialize;
use tokio::time::{self, Duration};

use crate::{AGAIN, Harness, PATIENCE, Recorded, ScenarioError};
use locklab_locks::token::OwnerToken;
use locklab_shop::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    shop::Shop,
    strategy::StrategyId,
};

/// A ttl that is longer than any measured hold time.
const LONG_TTL: Duration = Duration::from_secs(60);
/// How many products are sold at once to try out a ttl, and how many buyers compete for each.
const PRODUCTS: usize = 4;
const BUYERS: usize = 2;
/// How long a buyer waits before it tries again to get the lock.
const AGAIN_AFTER: Duration = Duration::from_millis(2);

/// A purchase that got the lock.
#[derive(Debug, Clone, Serialize)]
pub struct TimedPurchase {
    /// The work that was drawn for the purchase, in ms.
    pub work_ms: f64,
    /// Time from asking for the lock until its release, in ms. The ttl must be longer than this.
    pub held_ms: f64,
    pub outcome: Outcome,
    /// Whether the lease was seen to expire before the purchase was done.
    pub violated: bool,
}

/// A duration in ms, with its fraction.
pub fn millis(duration: Duration) -> f64 {
    duration.as_secs_f64() * 1e3
}

/// What happened to purchases under a ttl.
#[derive(Debug, Default, Serialize)]
pub struct Tried {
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

impl Tried {
    /// How many purchases took longer than the ttl.
    pub fn violated(&self) -> usize {
        self.purchases.iter().filter(|purchase| purchase.violated).count()
    }
}

/// The pieces of work that were drawn, from which each buyer takes the next.
type WorkQueue<'a> = Mutex<std::slice::Iter<'a, Duration>>;

/// Buys again and again, until there is no more work or nothing left to sell.
async fn buy(
    shop: &Shop,
    order: &Order,
    queue: &WorkQueue<'_>,
) -> Result<Vec<TimedPurchase>, ScenarioError> {
    let mut purchases = Vec::new();
    loop {
        let work = queue.lock().next().copied();
        let Some(work) = work else { return Ok(purchases) };
        let receipt = time::timeout(work + PATIENCE, buy_when_free(shop, order, work)).await;
        let receipt = receipt.map_err(|_| {
            let seconds = (work + PATIENCE).as_secs();
            ScenarioError::NotMeasured(format!(
                "a purchase did not finish within {seconds} s; {AGAIN}"
            ))
        })?;
        match receipt.outcome {
            Outcome::SoldOut => return Ok(purchases),
            Outcome::Unavailable | Outcome::Error => {
                let why = receipt.error().unwrap_or_default();
                let text = format!("a purchase failed: {why}. Check that the backend is running");
                return Err(ScenarioError::NotMeasured(text));
            }
            outcome => purchases.push(TimedPurchase {
                work_ms: millis(work),
                // The buyer asked only once, so this has no waiting for others.
                held_ms: millis(receipt.wait + receipt.hold),
                outcome,
                violated: receipt.violation.is_some(),
            }),
        }
    }
}

/// Tries to buy until the lock is free. Each try is an order of its own, so that the receipt has no
/// time spent waiting for others.
async fn buy_when_free(shop: &Shop, order: &Order, delay: Duration) -> Receipt {
    loop {
        let order = Order { id: OwnerToken::random(), delay, ..order.clone() };
        let receipt = shop.purchase(&order).await;
        if receipt.outcome != Outcome::Busy {
            return receipt;
        }
        time::sleep(AGAIN_AFTER).await;
    }
}

/// Carries out all this work under a very long ttl. Each buyer has a product of its own, so that
/// none waits for another. If the user stops the scenario, each buyer ends the purchase that it has
/// begun, and the rest of the work is left.
pub async fn measure(
    harness: &Harness,
    lock: StrategyId,
    works: &[Duration],
    buyers: u32,
) -> Result<Vec<TimedPurchase>, ScenarioError> {
    let queue = Mutex::new(works.iter());
    let buys = (0..buyers).map(|_| async {
        let product = harness.put_on_sale("choose-ttl", lock, works.len() as u64).await?;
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

/// Sells `units` units under a ttl, to buyers who compete for them.
pub async fn contend(
    harness: &Harness,
    lock: StrategyId,
    works: &[Duration],
    ttl: Duration,
    units: u32,
) -> Result<Tried, ScenarioError> {
    let units = units.div_ceil(PRODUCTS as u32);
    let sales = works.chunks(works.len().div_ceil(PRODUCTS)).map(|works| async {
        let product = harness.put_on_sale("choose-ttl", lock, units.into()).await?;
        let order = Order { ttl, ..Order::of(lock, product.clone()) };
        let queue = Mutex::new(works.iter());
        let buys = (0..BUYERS).map(|_| buy(harness.lab.shop(), &order, &queue));
        let purchases = try_join_all(buys).await?.concat();
        let recorded = Recorded::of(&harness.lab, &product, lock).await?;
        Ok::<_, ScenarioError>((purchases, recorded.tally))
    });
    let mut tried = Tried { ttl_ms: millis(ttl), ..Tried::default() };
    for (purchases, tally) in try_join_all(sales).await? {
        tried.purchases.extend(purchases);
        tried.units += tally.initial;
        tried.sold += tally.sold;
        tried.oversold += tally.oversold();
    }
    Ok(tried)
}
