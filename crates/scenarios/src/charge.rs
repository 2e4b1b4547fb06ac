//! `locklab charge`: the reserve-then-pay pattern. Some cards are declined, some buyers abandon
//! their reservation, and some pay after it has expired. In the end, every unit must be paid for or
//! back in stock.

mod inventory;

use std::{cell::Cell, sync::Arc};

use futures_util::future::join_all;
use rand::{RngExt, SeedableRng, rngs::SmallRng};
use serde::Serialize;
use serde_json::json;
use tokio::time::{self, Duration, Instant};

use self::inventory::{Inventory, Keys, Tables};
use crate::{Harness, Progress, ScenarioError};
use locklab_cli::{ChargeArgs, Config};
use locklab_lab_report::{LabReport, lock_outcome};
use locklab_locks::error::BackendError;
use locklab_report::{Claim, Part, counted};
use locklab_shop::{
    stock::ledger::Tally,
    strategy::{StrategyId, server::Store},
};

/// The strategies that need only a store, and no lock service.
const STORES: [StrategyId; 3] =
    [StrategyId::PostgresAtomic, StrategyId::MysqlAtomic, StrategyId::Atomic];
/// How long buyers retry while the product is sold out. Reservations expire much earlier.
const SALE_DURATION: Duration = Duration::from_secs(7);
/// The delay of a late payment.
const LATE_PAYMENT_DELAY: Duration = Duration::from_secs(4);
/// The interval between sweeps for expired reservations, and between buyers' retries.
const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// What a buyer does after reserving a unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum BuyerBehavior {
    Pays,
    IsRefused,
    Vanishes,
    PaysLate,
}

/// The outcome of a buyer's order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum OrderOutcome {
    Paid,
    Refused,
    Vanished,
    Refunded,
    SoldOut,
}

pub async fn run(config: &Config, args: &ChargeArgs) -> Result<LabReport, ScenarioError> {
    let harness = Harness::open(config, &STORES.map(Into::into), 0).await?;
    let mut report = harness.report("charge", Some(args.seed)).await;
    let bar = Progress::spinner("Reserving and charging");
    let parts = join_all(STORES.map(async |id| {
        let store = id.definition().store;
        let stock = counted(args.stock, "unit", "units");
        let mut part = Part::named(
            store.name(),
            format!("{} buyers reserve and then pay, {stock} in stock", args.concurrency),
        );
        if harness.allows(
            id,
            &mut part,
            Claim::new("units-accounted", "every unit is paid for or back in stock"),
        ) && let Err(error) = run_store(&harness, store, args, &mut part).await
        {
            part.unknown(Claim::completed(), error);
        }
        part
    }))
    .await;
    drop(bar);
    report.parts = parts;
    harness.close().await;
    Ok(report.into())
}

/// Runs two shops in one store. In the second, the control, abandoned reservations never expire.
async fn run_store(
    harness: &Harness,
    store: Store,
    args: &ChargeArgs,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    // Clamp to the maximum stock.
    let units = i64::try_from(args.stock).unwrap_or(i64::MAX);
    let sold = open(harness, store, units).await?;
    let unexpiring = match open(harness, store, units).await {
        Ok(unexpiring) => unexpiring,
        Err(error) => return sold.close().await.and(Err(error)),
    };
    let both = async { tokio::join!(sell(&sold, args, true), sell(&unexpiring, args, false)) };
    let both = harness.until_stopped(both).await;
    // Clean up after a signal too: nothing else knows of this data.
    sold.close().await.and(unexpiring.close().await)?;
    let Some((sold, unexpiring)) = both else { return Ok(()) };
    let sold = sold?;
    let unexpiring = unexpiring?;
    let left = sold.left;
    let paid = sold.paid;
    let tally = Tally { initial: units, stock: left, sold: paid };
    part.record_outcome(store.name(), lock_outcome(&tally, left + paid == units, false));
    judge(part, units, &sold, &unexpiring);
    let outcomes = [
        OrderOutcome::Paid,
        OrderOutcome::Refused,
        OrderOutcome::Vanished,
        OrderOutcome::Refunded,
        OrderOutcome::SoldOut,
    ];
    let row = |name: &str, shop: &SaleResult| {
        [name.to_owned()]
            .into_iter()
            .chain(outcomes.map(|end| shop.count(end).to_string()))
            .collect()
    };
    let columns = [
        ("reservations", "reservations"),
        ("paid", "paid"),
        ("declined", "declined"),
        ("abandoned", "abandoned"),
        ("refunded", "refunded"),
        ("sold-out", "sold out"),
    ];
    let rows = vec![row("expire", &sold), row("never expire", &unexpiring)];
    part.table("outcomes", "Order outcomes", &columns, rows);
    part.evidence.push(json!({ "buyers": sold.buyers, "left": left, "paid": paid }));
    Ok(())
}

/// Reconciles the store's counts with the payments that the buyers saw.
fn judge(part: &mut Part, units: i64, sold: &SaleResult, unexpiring: &SaleResult) {
    let SaleResult { left, paid, .. } = *sold;
    let observed = format!(
        "of {}, {} paid for and {} in stock",
        signed(units, "unit", "units"),
        signed(paid, "was", "were"),
        signed(left, "is", "are")
    );
    part.check(
        Claim::new("units-accounted", "every unit is paid for or back in stock"),
        observed,
        left + paid == units,
    );
    let refunded = sold.count(OrderOutcome::Refunded);
    let charged = sold.count(OrderOutcome::Paid) + refunded;
    part.check(
        Claim::new("unit-or-refund", "every charged buyer gets either a unit or a refund"),
        format!(
            "{} charged: {paid} got a unit, and {refunded} got a refund",
            signed(charged, "buyer was", "buyers were")
        ),
        charged == paid + refunded,
    );
    let missing = units - unexpiring.left - unexpiring.paid;
    let claim =
        Claim::control("control-leak", "if reservations never expire, abandoned orders leak units");
    let observed = format!(
        "of {}, {} neither paid for nor in stock",
        signed(units, "unit", "units"),
        signed(missing, "is", "are")
    );
    if missing == 0 && unexpiring.count(OrderOutcome::Vanished) == 0 {
        part.unknown(claim, format!("{observed}. No order was abandoned. Raise --stock"));
    } else {
        part.check(claim, observed, missing > 0);
    }
}

/// Like [`counted`], for a count that a broken store can make negative.
fn signed(count: i64, one: &str, many: &str) -> String {
    u64::try_from(count).map_or_else(|_| format!("{count} {many}"), |it| counted(it, one, many))
}

async fn open(
    harness: &Harness,
    store: Store,
    units: i64,
) -> Result<Arc<dyn Inventory>, ScenarioError> {
    let backends = harness.lab.backends();
    let database = match store {
        Store::Redis => return Ok(Arc::new(Keys::create(&backends.redis, units).await?)),
        Store::Postgres => &backends.postgres,
        Store::MySql => &backends.mysql,
    };
    let database =
        database.as_ref().map_err(|reason| ScenarioError::NotMeasured(reason.clone()))?;
    Ok(Arc::new(Tables::create(&database.stock, units).await?))
}

/// The result of one shop's run.
struct SaleResult {
    left: i64,
    paid: i64,
    buyers: Vec<(BuyerBehavior, OrderOutcome)>,
}

impl SaleResult {
    fn count(&self, end: OrderOutcome) -> i64 {
        self.buyers.iter().filter(|(_, outcome)| *outcome == end).count() as i64
    }
}

/// Runs all buyers. If `expires`, expired reservations are released.
async fn sell(
    store: &Arc<dyn Inventory>,
    args: &ChargeArgs,
    expires: bool,
) -> Result<SaleResult, BackendError> {
    let closes = Instant::now() + SALE_DURATION;
    let buyers = (0..args.concurrency).map(async |number| {
        let mut rng = SmallRng::seed_from_u64(args.seed.wrapping_add(number.into()));
        let behavior = behavior(number);
        // Non-paying buyers go first, so that their units must be released.
        if behavior == BuyerBehavior::Pays {
            time::sleep(Duration::from_millis(rng.random_range(200..400))).await;
        }
        let outcome = buy(store, &format!("order-{number}"), behavior, rng, closes).await?;
        Ok::<_, BackendError>((behavior, outcome))
    });
    let all_expire = Cell::new(None);
    let buyers = async {
        let buyers = join_all(buyers).await;
        // A reservation that a stall delayed must still get the time to expire.
        all_expire.set(Some(Instant::now() + LATE_PAYMENT_DELAY));
        buyers
    };
    let release = async {
        let mut is_done = !expires;
        while !is_done {
            let began = Instant::now();
            let deadline = all_expire.get();
            for id in store.expired().await? {
                store.release(&id).await?;
            }
            if let Some(deadline) = deadline {
                let count = store.count().await?;
                is_done = began >= deadline || (count.left + count.paid) as u64 == args.stock;
            }
            time::sleep(POLL_INTERVAL).await;
        }
        Ok::<_, BackendError>(())
    };
    let (buyers, released) = tokio::join!(buyers, release);
    released?;
    let count = store.count().await?;
    let buyers = buyers.into_iter().collect::<Result<_, _>>()?;
    Ok(SaleResult { left: count.left, paid: count.paid, buyers })
}

/// Of every ten buyers, one abandons the order, one pays too late, and one's card is declined.
fn behavior(number: u32) -> BuyerBehavior {
    match number % 10 {
        0 => BuyerBehavior::Vanishes,
        1 => BuyerBehavior::PaysLate,
        2 => BuyerBehavior::IsRefused,
        _ => BuyerBehavior::Pays,
    }
}

/// Reserves a unit, then pays or not according to the buyer's fate.
async fn buy(
    store: &Arc<dyn Inventory>,
    id: &str,
    behavior: BuyerBehavior,
    mut rng: SmallRng,
    deadline: Instant,
) -> Result<OrderOutcome, BackendError> {
    while !store.reserve(id).await? {
        // Do not reserve a unit if the reservation could outlast the run.
        if Instant::now() + LATE_PAYMENT_DELAY > deadline {
            return Ok(OrderOutcome::SoldOut);
        }
        time::sleep(POLL_INTERVAL).await;
    }
    // Retry as if the reply had been lost: the order must still have only one unit.
    if rng.random_bool(0.5) {
        store.reserve(id).await?;
    }
    let payment =
        if behavior == BuyerBehavior::PaysLate { LATE_PAYMENT_DELAY } else { POLL_INTERVAL };
    time::sleep(payment).await;
    Ok(match behavior {
        BuyerBehavior::Vanishes => OrderOutcome::Vanished,
        BuyerBehavior::IsRefused => {
            store.release(id).await?;
            OrderOutcome::Refused
        }
        BuyerBehavior::Pays | BuyerBehavior::PaysLate if store.confirm(id).await? => {
            OrderOutcome::Paid
        }
        BuyerBehavior::Pays | BuyerBehavior::PaysLate => OrderOutcome::Refunded,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_report::CheckResult;

    /// The checks of a sale of 2 units, in which one buyer got a unit and two got refunds.
    fn checks(left: i64, paid: i64) -> Vec<(String, CheckResult)> {
        let late = (BuyerBehavior::PaysLate, OrderOutcome::Refunded);
        let buyers = vec![(BuyerBehavior::Pays, OrderOutcome::Paid), late, late];
        let unexpiring = SaleResult { left: 0, paid: 1, buyers: Vec::new() };
        let mut part = Part::new("test", "a store");
        judge(&mut part, 2, &SaleResult { left, paid, buyers }, &unexpiring);
        part.checks.into_iter().map(|check| (check.seen, check.result)).collect()
    }

    #[test]
    fn refunded_buyers_count_as_charged() {
        let expected = [
            "of 2 units, 1 was paid for and 1 is in stock",
            "3 buyers were charged: 1 got a unit, and 2 got a refund",
            "of 2 units, 1 is neither paid for nor in stock",
        ];
        assert_eq!(checks(1, 1), expected.map(|seen| (seen.to_owned(), CheckResult::Passed)));
    }

    #[test]
    fn control_without_an_abandoned_order_is_unknown() {
        for (outcome, expected) in [
            (OrderOutcome::SoldOut, CheckResult::Inconclusive),
            (OrderOutcome::Vanished, CheckResult::Failed),
        ] {
            let buyers = vec![(BuyerBehavior::Vanishes, outcome)];
            let sale = SaleResult { left: 0, paid: 1, buyers };
            let mut part = Part::new("test", "a store");
            judge(&mut part, 1, &sale, &sale);
            assert_eq!(part.checks[2].result, expected);
        }
    }

    #[test]
    fn charge_with_neither_or_both_fails() {
        assert_eq!(checks(2, 0)[1].1, CheckResult::Failed, "neither a unit nor a refund");
        assert_eq!(checks(0, 2)[1].1, CheckResult::Failed, "both a unit and a refund");
    }
}
