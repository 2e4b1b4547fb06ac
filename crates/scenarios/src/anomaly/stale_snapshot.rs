//! The anomaly `stale-snapshot`, in MySQL under REPEATABLE READ. A transaction reads, then waits
//! for a row lock. FOR UPDATE returns the current row, but nonlocking reads still return the old
//! snapshot (InnoDB documentation, "Consistent Nonlocking Reads"; it oversold in vendure, pull
//! request 4930).

use super::{
    purchase_checks::{ExpectedResult, PurchaseResult},
    scratch_tables::{Awaited, Ledger, Writes},
};
use crate::ScenarioError;
use locklab_locks::error::BackendError;
use locklab_report::Part;

/// Which stock value the waiting buyer acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Acts {
    /// The number in the row that FOR UPDATE returned.
    OnRow,
    /// The number that a plain SELECT returns afterwards.
    OnRead,
}

/// The setting that makes MariaDB reject FOR UPDATE if the row is newer than the snapshot. It
/// exists from 10.6.18 on, and is on by default from 11.6 on. MySQL has no such setting.
const REFUSES: &str = "innodb_snapshot_isolation";

/// Two buyers want the same unit, and the second waits for the row that the first has locked.
pub async fn show(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let sql = "SELECT COUNT(*) FROM information_schema.system_variables WHERE variable_name = ?";
    // MySQL does not have this table either, and answers with an error.
    let can_refuse = ledger.ask(sql, &[REFUSES.into()]).await.is_ok_and(|count| count == Some(1));
    let begin = |refuses: &str, level: &str| {
        let set = format!("SET SESSION {REFUSES} = {refuses}; ");
        let set = if can_refuse { set } else { String::new() };
        format!("{set}SET TRANSACTION ISOLATION LEVEL {level}; START TRANSACTION")
    };
    let arms = [
        (
            "under REPEATABLE READ, a plain SELECT after FOR UPDATE returns stale stock, so the \
             product is oversold",
            begin("OFF", "REPEATABLE READ"),
            Acts::OnRead,
            ExpectedResult::Misread,
        ),
        (
            "control: if the buyer uses the row that FOR UPDATE returned, there is no oversell",
            begin("OFF", "REPEATABLE READ"),
            Acts::OnRow,
            ExpectedResult::TurnedAway,
        ),
        (
            "control: under READ COMMITTED, a plain SELECT returns the current stock, so there is \
             no oversell",
            begin("OFF", "READ COMMITTED"),
            Acts::OnRead,
            ExpectedResult::TurnedAway,
        ),
        (
            "control: with innodb_snapshot_isolation on, MariaDB rejects the second buyer's SELECT \
             … FOR UPDATE",
            begin("ON", "REPEATABLE READ"),
            Acts::OnRead,
            ExpectedResult::Failed,
        ),
    ];
    let count = if can_refuse { arms.len() } else { arms.len() - 1 };
    for (number, (claim, begin, acts, ends)) in arms.iter().take(count).enumerate() {
        race(ledger, part, &format!("unit-{number}"), (begin, *acts), (claim, *ends)).await?;
    }
    Ok(())
}

async fn race(
    ledger: &Ledger,
    part: &mut Part,
    item: &str,
    (begin, acts): (&str, Acts),
    claim: (&str, ExpectedResult),
) -> Result<(), ScenarioError> {
    ledger.put_on_sale(item, 1, 1).await?;
    let plain = format!("SELECT stock FROM {} WHERE item = ?", ledger.stock);
    let locking = format!("{plain} FOR UPDATE");
    let values = [item.into()];
    let (mut first, mut second) = (ledger.enter("first").await?, ledger.enter("second").await?);
    first.begin(begin).await?;
    let seen = first.look(item, &locking, &values).await?;
    second.begin(begin).await?;
    // The second buyer looks at a page, and buys later. This read gives its transaction a snapshot.
    let shown = second.look(item, &plain, &values).await?;
    let second_id = second.id;
    let sells = async {
        ledger.until_waits(second_id, Awaited::Row).await?;
        Ok::<_, ScenarioError>(first.decide(item, seen, Writes::StockToo).await)
    };
    let waits = async {
        match second.look(item, &locking, &values).await {
            Ok(row) => Ok(Ok(row)),
            // The row has changed since the snapshot.
            Err(BackendError::Undone { cause, .. }) => Ok(Err(cause.to_string())),
            Err(error) => Err(error.into()),
        }
    };
    let (sold, row) = tokio::try_join!(sells, waits)?;
    let gave = row.as_ref().map_or("an error".to_owned(), |row| format!("a stock of {}", row.read));
    let bought = match row {
        Ok(row) => {
            let look = match acts {
                Acts::OnRow => row,
                Acts::OnRead => second.look(item, &plain, &values).await?,
            };
            second.decide(item, look, Writes::StockToo).await
        }
        Err(refusal) => second.leave(shown, PurchaseResult::Failed(refusal)).await,
    };
    let story = format!(
        "the second buyer's SELECT … FOR UPDATE waited for the row lock, and then returned {gave}"
    );
    ledger.judge(part, item, claim, story, &[sold, bought]).await
}
