//! The anomaly `skip-locked-miscount`. SKIP LOCKED omits rows that other transactions have locked.
//! That is correct for picking one row of many, but not for counting: a sold unit whose row is
//! locked for packing is not counted, and is sold again (The-Leetcode-City 1654).

use super::{
    purchase_checks::{ExpectedResult, StockRead},
    scratch_tables::{Ledger, Writes},
};
use crate::ScenarioError;
use locklab_report::{Claim, Part};

const UNITS: i64 = 2;

/// Counts sales while one sale is locked. The control picks unlocked rows instead.
pub async fn reproduce(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let claim = Claim::new(
        "oversell",
        "if the buyer counts sales with SKIP LOCKED, it misses a locked row and oversells by 1",
    );
    let skips = " FOR UPDATE SKIP LOCKED";
    count(ledger, part, "counted", skips, (claim, ExpectedResult::Misread)).await?;
    let claim = Claim::control(
        "control-plain-count",
        "if the buyer counts sales without SKIP LOCKED, there is no oversell",
    );
    count(ledger, part, "counted-all", "", (claim, ExpectedResult::TurnedAway)).await?;
    pick(ledger, part).await
}

/// All units are sold, and a packer has locked one of the sales. Then another buyer comes, and
/// counts the sales with a SELECT that ends in `how`.
async fn count(
    ledger: &Ledger,
    part: &mut Part,
    item: &str,
    how: &str,
    claim: (Claim, ExpectedResult),
) -> Result<(), ScenarioError> {
    ledger.create_product(item, 1, UNITS).await?;
    let mut past = ledger.open_session("past").await?;
    let insert = format!("INSERT INTO {} (item, buyer) VALUES (?, ?)", ledger.sales);
    for buyer in ["one", "another"] {
        past.send(&insert, &[item.into(), buyer.into()]).await?;
    }
    let mut packer = ledger.open_session("packer").await?;
    packer.begin("BEGIN").await?;
    let lock = format!("SELECT 1 FROM {} WHERE item = ? AND buyer = ? FOR UPDATE", ledger.sales);
    packer.send(&lock, &[item.into(), "one".into()]).await?;
    let mut buyer = ledger.open_session("buyer").await?;
    buyer.begin("BEGIN").await?;
    // Buyers take turns with this lock, so that only the count can be wrong.
    let turn = format!("SELECT units FROM {} WHERE item = ? FOR UPDATE", ledger.stock);
    let units = buyer.number(&turn, &[item.into()]).await?.unwrap_or_default();
    let left = format!(
        "SELECT CAST(? AS BIGINT) - count(*) FROM (SELECT 1 FROM {} WHERE item = ?{how}) AS sold",
        ledger.sales
    );
    let stock_read = buyer.read_stock(item, &left, &[units.into(), item.into()]).await?;
    let bought = buyer.decide(item, stock_read, Writes::Sale).await;
    packer.run("COMMIT").await?;
    let narrative = format!(
        "all {UNITS} units were already sold. Session {} held a row lock on one of those sales",
        packer.id
    );
    ledger.judge(part, item, claim, narrative, &[bought]).await
}

/// Each unit is a row of its own, and each buyer picks an unlocked one.
async fn pick(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let item = "picked";
    let stock = &ledger.stock;
    ledger.create_product(item, UNITS, 1).await?;
    let pick = format!(
        "SELECT unit FROM {stock} WHERE item = ? AND stock > 0 ORDER BY unit \
         FOR UPDATE SKIP LOCKED LIMIT 1"
    );
    let take = format!("UPDATE {stock} SET stock = 0 WHERE item = ? AND unit = ?");
    let mut buyers = Vec::new();
    // All buyers pick before any of them commits.
    for name in ["first", "second", "third"] {
        let mut buyer = ledger.open_session(name).await?;
        buyer.begin("BEGIN").await?;
        let unit = buyer.number(&pick, &[item.into()]).await?;
        let free = ledger.tally(item).await?.expected();
        buyers.push((buyer, unit, StockRead { read: i64::from(unit.is_some()), free }));
    }
    let mut purchases = Vec::new();
    for (mut buyer, unit, stock_read) in buyers {
        if let Some(unit) = unit {
            buyer.send(&take, &[item.into(), unit.into()]).await?;
        }
        purchases.push(buyer.decide(item, stock_read, Writes::Sale).await);
    }
    let claim = Claim::control(
        "control-row-per-unit",
        "if each unit has its own row, buyers can claim rows with SKIP LOCKED. Each unit is sold \
         once",
    );
    let narrative =
        "every buyer tried to claim a row before the first buyer committed. Each buyer \
        counted only its claimed row as stock"
            .to_owned();
    ledger.judge(part, item, (claim, ExpectedResult::TurnedAway), narrative, &purchases).await
}
