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
use locklab_locks::error::BackendError;
use locklab_report::{LockOutcome, Part, Report, counted};
use locklab_shop::{
    stock::ledger::Tally,
    strategy::{StrategyId, server::Store},
};

/// The strategies that need only a store, and no lock service.
const STORES: [StrategyId; 3] =
    [StrategyId::PostgresAtomic, StrategyId::MysqlAtomic, StrategyId::Atomic];
/// How long buyers retry while the product is sold out. Reservations expire much earlier.
const OPEN: Duration = Duration::from_secs(7);
/// The delay of a late payment.
const LATE: Duration = Duration::from_secs(4);
/// The interval between sweeps for expired reservations, and between buyers' retries.
const AGAIN: Duration = Duration::from_millis(100);

/// What a buyer does after reserving a unit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Fate {
    Pays,
    IsRefused,
    Vanishes,
    PaysLate,
}

/// The outcome of a buyer's order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum Ended {
    Paid,
    Refused,
    Vanished,
    Refunded,
    SoldOut,
}

pub async fn run(config: &Config, args: &ChargeArgs) -> Result<Report, ScenarioError> {
    let harness = Harness::open(config, &STORES, 0).await?;
    let mut report = harness.report("charge", Some(args.seed)).await;
    let bar = Progress::spinner("Reserving and charging");
    let parts = join_all(STORES.map(async |id| {
        let store = id.row().store;
        let stock = counted(args.stock, "unit", "units");
        let mut part = Part::new(format!(
            "{}: {} buyers reserve and then pay, {stock} in stock",
            store.name(),
            args.concurrency
        ));
        if harness.allows(id, &mut part, "every unit is paid for or back in stock")
            && let Err(error) = show(&harness, store, args, &mut part).await
        {
            part.unknown("the scenario runs to completion", error);
        }
        part
    }))
    .await;
    drop(bar);
    report.parts = parts;
    harness.close().await;
    Ok(report)
}

/// Runs two shops in one store. In the second, the control, abandoned reservations never expire.
async fn show(
    harness: &Harness,
    store: Store,
    args: &ChargeArgs,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    // Clamp to the maximum stock.
    let units = i64::try_from(args.stock).unwrap_or(i64::MAX);
    let sold = open(harness, store, units).await?;
    let kept = match open(harness, store, units).await {
        Ok(kept) => kept,
        Err(error) => return sold.close().await.and(Err(error)),
    };
    let both = async { tokio::join!(sell(&sold, args, true), sell(&kept, args, false)) };
    let both = harness.until_stopped(both).await;
    // Clean up after a signal too: nothing else knows of this data.
    sold.close().await.and(kept.close().await)?;
    let Some((sold, kept)) = both else { return Ok(()) };
    let (sold, kept) = (sold?, kept?);
    let (left, paid) = (sold.left, sold.paid);
    let tally = Tally { initial: units, stock: left, sold: paid };
    part.did(store.name(), LockOutcome::of(&tally, left + paid == units, false));
    let seen = format!("of {units} units, {paid} were paid for and {left} are in stock");
    part.check("every unit is paid for or back in stock", seen, left + paid == units);
    let charged = sold.count(Ended::Paid);
    let seen = format!("{charged} buyers were charged, and {paid} got a unit");
    part.check("every charged buyer gets either a unit or a refund", seen, charged == paid);
    let missing = units - kept.left - kept.paid;
    part.check(
        "control: if reservations never expire, abandoned orders leak units",
        format!("{missing} of {units} units are neither paid for nor in stock"),
        missing > 0,
    );
    let ends = [Ended::Paid, Ended::Refused, Ended::Vanished, Ended::Refunded, Ended::SoldOut];
    let row = |name: &str, shop: &Sold| {
        [name.to_owned()].into_iter().chain(ends.map(|end| shop.count(end).to_string())).collect()
    };
    let heads = ["reservations", "paid", "declined", "abandoned", "refunded", "sold out"];
    let rows = vec![row("expire", &sold), row("never expire", &kept)];
    part.table("Order outcomes", &heads, rows);
    part.evidence.push(json!({ "buyers": sold.buyers, "left": left, "paid": paid }));
    Ok(())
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
    let database = database.as_ref().map_err(|why| ScenarioError::NotMeasured(why.clone()))?;
    Ok(Arc::new(Tables::create(&database.stock, units).await?))
}

/// The result of one shop's run.
struct Sold {
    left: i64,
    paid: i64,
    buyers: Vec<(Fate, Ended)>,
}

impl Sold {
    fn count(&self, end: Ended) -> i64 {
        self.buyers.iter().filter(|(_, ended)| *ended == end).count() as i64
    }
}

/// Runs all buyers. If `ends`, expired reservations are released.
async fn sell(
    store: &Arc<dyn Inventory>,
    args: &ChargeArgs,
    ends: bool,
) -> Result<Sold, BackendError> {
    let closes = Instant::now() + OPEN;
    let buyers = (0..args.concurrency).map(async |number| {
        let mut rng = SmallRng::seed_from_u64(args.seed.wrapping_add(number.into()));
        let fate = fate(number);
        // Non-paying buyers go first, so that their units must be released.
        if fate == Fate::Pays {
            time::sleep(Duration::from_millis(rng.random_range(200..400))).await;
        }
        let ended = buy(store, &format!("order-{number}"), fate, rng, closes).await?;
        Ok::<_, BackendError>((fate, ended))
    });
    let all_expire = Cell::new(None);
    let buyers = async {
        let buyers = join_all(buyers).await;
        // A reservation that a stall delayed must still get the time to expire.
        all_expire.set(Some(Instant::now() + LATE));
        buyers
    };
    let give_back = async {
        let mut is_done = !ends;
        while !is_done {
            let began = Instant::now();
            let deadline = all_expire.get();
            for id in store.expired().await? {
                store.give_back(&id).await?;
            }
            if let Some(deadline) = deadline {
                let count = store.count().await?;
                is_done = began >= deadline || (count.left + count.paid) as u64 == args.stock;
            }
            time::sleep(AGAIN).await;
        }
        Ok::<_, BackendError>(())
    };
    let (buyers, given) = tokio::join!(buyers, give_back);
    given?;
    let count = store.count().await?;
    let buyers = buyers.into_iter().collect::<Result<_, _>>()?;
    Ok(Sold { left: count.left, paid: count.paid, buyers })
}

/// Of every ten buyers, one abandons the order, one pays too late, and one's card is declined.
fn fate(number: u32) -> Fate {
    match number % 10 {
        0 => Fate::Vanishes,
        1 => Fate::PaysLate,
        2 => Fate::IsRefused,
        _ => Fate::Pays,
    }
}

/// Reserves a unit, then pays or not according to the buyer's fate.
async fn buy(
    store: &Arc<dyn Inventory>,
    id: &str,
    fate: Fate,
    mut rng: SmallRng,
    closes: Instant,
) -> Result<Ended, BackendError> {
    while !store.take(id).await? {
        // Do not reserve a unit if the reservation could outlast the run.
        if Instant::now() + LATE > closes {
            return Ok(Ended::SoldOut);
        }
        time::sleep(AGAIN).await;
    }
    // Retry as if the reply had been lost: the order must still have only one unit.
    if rng.random_bool(0.5) {
        store.take(id).await?;
    }
    let payment = if fate == Fate::PaysLate { LATE } else { AGAIN };
    time::sleep(payment).await;
    Ok(match fate {
        Fate::Vanishes => Ended::Vanished,
        Fate::IsRefused => {
            store.give_back(id).await?;
            Ended::Refused
        }
        Fate::Pays | Fate::PaysLate if store.keep(id).await? => Ended::Paid,
        Fate::Pays | Fate::PaysLate => Ended::Refunded,
    })
}
