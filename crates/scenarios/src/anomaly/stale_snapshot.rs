//! The anomaly `stale-snapshot`, in MySQL under REPEATABLE READ. A transaction reads, then waits
//! for a row lock. FOR UPDATE returns the current row, but nonlocking reads still return the old
//! snapshot (InnoDB documentation, "Consistent Nonlocking Reads"; it oversold in vendure, pull
//! request 4930).

use super::{
    purchase_checks::{ExpectedResult, PurchaseResult},
    scratch_tables::{Ledger, LockWait, Writes},
};
use crate::ScenarioError;
use locklab_locks::error::BackendError;
use locklab_report::{Claim, Part};

/// Which stock value the waiting buyer acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum DecisionBasis {
    /// The number in the row that FOR UPDATE returned.
    OnRow,
    /// The number that a plain SELECT returns afterwards.
    OnRead,
}

/// The setting that makes MariaDB reject FOR UPDATE if the row is newer than the snapshot. It
/// exists from 10.6.18 on, and is on by default from 11.6 on. MySQL has no such setting.
const SNAPSHOT_ISOLATION: &str = "innodb_snapshot_isolation";

/// Two buyers want the same unit, and the second waits for the row that the first has locked.
pub async fn reproduce(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let sql = "SELECT COUNT(*) FROM information_schema.system_variables WHERE variable_name = ?";
    // MySQL does not have this table either, and answers with an error.
    let has_snapshot_isolation = ledger
        .query_number(sql, &[SNAPSHOT_ISOLATION.into()])
        .await
        .is_ok_and(|count| count == Some(1));
    let begin = |refuses: &str, level: &str| {
        let set = format!("SET SESSION {SNAPSHOT_ISOLATION} = {refuses}; ");
        let set = if has_snapshot_isolation { set } else { String::new() };
        format!("{set}SET TRANSACTION ISOLATION LEVEL {level}; START TRANSACTION")
    };
    let arms = [
        (
            Claim::new(
                "oversell",
                "under REPEATABLE READ, a plain SELECT after FOR UPDATE returns stale stock, so \
                 the product is oversold",
            ),
            begin("OFF", "REPEATABLE READ"),
            DecisionBasis::OnRead,
            ExpectedResult::Misread,
        ),
        (
            Claim::control(
                "control-locked-row",
                "if the buyer uses the row that FOR UPDATE returned, there is no oversell",
            ),
            begin("OFF", "REPEATABLE READ"),
            DecisionBasis::OnRow,
            ExpectedResult::TurnedAway,
        ),
        (
            Claim::control(
                "control-read-committed",
                "under READ COMMITTED, a plain SELECT returns the current stock, so there is no \
                 oversell",
            ),
            begin("OFF", "READ COMMITTED"),
            DecisionBasis::OnRead,
            ExpectedResult::TurnedAway,
        ),
        (
            Claim::control(
                "control-snapshot-isolation",
                "with innodb_snapshot_isolation on, MariaDB rejects the second buyer's SELECT … \
                 FOR UPDATE",
            ),
            begin("ON", "REPEATABLE READ"),
            DecisionBasis::OnRead,
            ExpectedResult::Failed,
        ),
    ];
    let count = if has_snapshot_isolation { arms.len() } else { arms.len() - 1 };
    for (number, (claim, begin, basis, expected)) in arms.into_iter().take(count).enumerate() {
        race(ledger, part, &format!("unit-{number}"), (&begin, basis), (claim, expected)).await?;
    }
    Ok(())
}

async fn race(
    ledger: &Ledger,
    part: &mut Part,
    item: &str,
    (begin, basis): (&str, DecisionBasis),
    claim: (Claim, ExpectedResult),
) -> Result<(), ScenarioError> {
    ledger.create_product(item, 1, 1).await?;
    let plain = format!("SELECT stock FROM {} WHERE item = ?", ledger.stock);
    let locking = format!("{plain} FOR UPDATE");
    let values = [item.into()];
    let mut first = ledger.open_session("first").await?;
    let mut second = ledger.open_session("second").await?;
    first.begin(begin).await?;
    let first_read = first.read_stock(item, &locking, &values).await?;
    second.begin(begin).await?;
    // The second buyer looks at a page, and buys later. This read gives its transaction a snapshot.
    let snapshot_read = second.read_stock(item, &plain, &values).await?;
    let second_id = second.id;
    let sells = async {
        ledger.until_blocked(second_id, LockWait::Row).await?;
        Ok::<_, ScenarioError>(first.decide(item, first_read, Writes::StockToo).await)
    };
    let waits = async {
        match second.read_stock(item, &locking, &values).await {
            Ok(row) => Ok(Ok(row)),
            // The row has changed since the snapshot.
            Err(BackendError::Undone { cause, .. }) => Ok(Err(cause.to_string())),
            Err(error) => Err(error.into()),
        }
    };
    let (sold, row) = tokio::try_join!(sells, waits)?;
    let returned =
        row.as_ref().map_or("an error".to_owned(), |row| format!("a stock of {}", row.read));
    let bought = match row {
        Ok(row) => {
            let stock_read = match basis {
                DecisionBasis::OnRow => row,
                DecisionBasis::OnRead => second.read_stock(item, &plain, &values).await?,
            };
            second.decide(item, stock_read, Writes::StockToo).await
        }
        Err(refusal) => second.leave(snapshot_read, PurchaseResult::Failed(refusal)).await,
    };
    let narrative = format!(
        "the second buyer's SELECT … FOR UPDATE waited for the row lock, and then returned {returned}"
    );
    ledger.judge(part, item, claim, narrative, &[sold, bought]).await
}
