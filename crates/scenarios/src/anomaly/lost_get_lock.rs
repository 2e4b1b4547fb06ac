//! The anomaly `lost-get-lock`. MySQL releases a `GET_LOCK` lock when its connection closes,
//! without notifying the holder. A holder that works on another connection then runs concurrently
//! with the next holder.

use serde_json::json;
use tokio::time::Duration;

use super::{
    databases::Databases,
    purchase_checks::{ExpectedResult, totals},
    scratch_tables::{Ledger, LockWait, Writes},
};
use crate::{
    AGAIN, STEP_TIMEOUT, ScenarioError,
    harness::{self, two_buyers},
    poll,
};
use locklab_lab::Lab;
use locklab_locks::clients::sql::Dialect;
use locklab_report::{Claim, Part};
use locklab_shop::{
    order::Order,
    outcome::Outcome,
    strategy::{
        StrategyId,
        server::{Backend, Store},
    },
};

/// The connection over which the first buyer works.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum WorkConnection {
    /// Another connection than the one that holds the lock.
    Other,
    /// The connection that holds the lock.
    LockHolder,
}

/// Asks which session holds a named lock.
const HOLDER: &str = "SELECT CAST(IS_USED_LOCK(?) AS SIGNED)";
/// How long the first buyer works, unless it learns that its lock is lost.
const WORK: Duration = STEP_TIMEOUT;
/// The TTL of the lease. The strategy checks its lock every third of this time.
const TTL: Duration = Duration::from_secs(3);

/// Two buyers want the same unit. The connection with which the first holds the lock is killed
/// while it works.
pub async fn reproduce(
    databases: &Databases,
    ledger: &Ledger,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let claim = Claim::new(
        "oversell",
        "if the buyer locks on one connection and writes on another connection, the product is \
         oversold",
    );
    race(ledger, part, "elsewhere", WorkConnection::Other, (claim, ExpectedResult::Overlap))
        .await?;
    let claim = Claim::control(
        "control-same-connection",
        "if the buyer locks and writes on the same connection, its write fails. There is no \
         oversell",
    );
    race(ledger, part, "there", WorkConnection::LockHolder, (claim, ExpectedResult::Failed))
        .await?;
    // The strategy is tried in a lab that sells from the same MySQL.
    let servers = [(Backend::MySql, databases.url(Dialect::MySql).await?)];
    let config = databases.config.with_servers(&servers).for_run(rand::random());
    let claim = Claim::control(
        "control-ownership-check",
        "`mysql-lock` checks its lock before it writes. The purchase ends with the outcome `lost`, \
         so there is no oversell",
    );
    let result = async {
        let lab = Lab::open(&config).await?;
        let result = check_ownership_first(&lab, ledger, claim.clone(), part).await;
        lab.close().await;
        result
    };
    if let Err(error) = result.await {
        part.unknown(claim, error);
    }
    Ok(())
}

async fn race(
    ledger: &Ledger,
    part: &mut Part,
    item: &str,
    works: WorkConnection,
    claim: (Claim, ExpectedResult),
) -> Result<(), ScenarioError> {
    ledger.create_product(item, 1, 1).await?;
    // Named locks are server-wide, so the name includes the table's name.
    let lock = format!("{}_{item}", ledger.stock);
    let left = format!("SELECT stock FROM {} WHERE item = ?", ledger.stock);
    let mut holder = ledger.open_session("first").await?;
    let holder_id = holder.id;
    let mut other = ledger.open_session("first").await?;
    holder.number("SELECT CAST(GET_LOCK(?, 0) AS SIGNED)", &[lock.as_str().into()]).await?;
    let first = if works == WorkConnection::LockHolder { &mut holder } else { &mut other };
    let first_read = first.read_stock(item, &left, &[item.into()]).await?;
    let mut second = ledger.open_session("second").await?;
    let second_id = second.id;
    let kill_holder = async {
        ledger.until_blocked(second_id, LockWait::Named).await?;
        let before = ledger.query_number(HOLDER, &[lock.as_str().into()]).await?;
        ledger.open_session("operator").await?.run(&format!("KILL {holder_id}")).await?;
        Ok::<_, ScenarioError>(before)
    };
    let waits = async {
        let values = [lock.as_str().into(), (STEP_TIMEOUT.as_secs() as i64).into()];
        Ok(second.number("SELECT CAST(GET_LOCK(?, ?) AS SIGNED)", &values).await?)
    };
    let (before, granted) = tokio::try_join!(kill_holder, waits)?;
    let after = ledger.query_number(HOLDER, &[lock.as_str().into()]).await?;
    if granted != Some(1) || (before, after) != (Some(holder_id), Some(second_id)) {
        let text = format!(
            "the lock did not pass to the second buyer (session before: {before:?}, after: \
             {after:?}); {AGAIN}"
        );
        return Err(ScenarioError::NotMeasured(text));
    }
    let second_read = second.read_stock(item, &left, &[item.into()]).await?;
    let sold = first.decide(item, first_read, Writes::StockToo).await;
    let bought = second.decide(item, second_read, Writes::StockToo).await;
    let narrative = format!(
        "the connection that held the first buyer's lock (session {holder_id}) was killed. The \
         second buyer then acquired the lock"
    );
    ledger.judge(part, item, claim, narrative, &[sold, bought]).await
}

/// Two buyers compete for one unit under `mysql-lock`.
async fn check_ownership_first(
    lab: &Lab,
    ledger: &Ledger,
    claim: Claim,
    part: &mut Part,
) -> Result<(), ScenarioError> {
    let strategy = StrategyId::MysqlLock;
    if let Some(reason) = lab.backends().unavailable_reason(strategy) {
        return Err(ScenarioError::NotMeasured(reason));
    }
    let product = harness::product("anomaly", strategy)?;
    let shop = lab.shop();
    shop.reset(&product, 1, Some(strategy)).await?;
    let lock = format!("locklab:{product}");
    let holder = async || Ok(ledger.query_number(HOLDER, &[lock.as_str().into()]).await?);
    let order = || Order { ttl: TTL, ..Order::of(strategy, product.clone()) };
    let first = Order { delay: WORK, ..order() };
    let second = Order { delay: Duration::ZERO, ..order() };
    let kill_holder = async {
        let killed = poll("the first buyer holds the lock", holder).await?;
        ledger.open_session("operator").await?.run(&format!("KILL {killed}")).await?;
        let is_free = async || Ok(holder().await?.is_none().then_some(()));
        poll("the lock is free", is_free).await?;
        Ok::<_, ScenarioError>((killed, two_buyers::buy(lab, 1, &second).await))
    };
    let (first, struck) = tokio::join!(two_buyers::buy(lab, 0, &first), kill_holder);
    let (killed, second) = struck?;
    let tally = shop
        .tally(&product, Store::MySql)
        .await?
        .ok_or_else(|| harness::missing_product(&product))?;
    let initial = tally.initial;
    let sold = tally.sold;
    let oversold = tally.oversold();
    let outcomes = [first.outcome, second.outcome];
    let [of_first, of_second] = outcomes.map(<&str>::from);
    let observed = format!(
        "the connection that held the first buyer's lock (session {killed}) was killed. The first \
         buyer's outcome was `{of_first}`. The second buyer's outcome was `{of_second}`. {}",
        totals(&tally)
    );
    let is_met = outcomes == [Outcome::Lost, Outcome::Sold] && (initial, sold) == (1, 1);
    part.check(claim.clone(), observed, is_met);
    part.evidence.push(json!({
        "claim": claim.to_string(), "killed": killed, "outcomes": outcomes, "steps": ledger.steps(),
        "ledger": { "initial": initial, "sold": sold, "oversold": oversold },
    }));
    Ok(())
}
