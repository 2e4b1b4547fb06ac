//! The anomaly `late-advisory-lock`, in PostgreSQL under REPEATABLE READ. The statement that
//! acquires an advisory lock takes its snapshot before it waits. The second buyer thus gets the
//! lock after the first has sold, but still reads stale data (PostgreSQL documentation,
//! "Transaction Isolation").

use super::{
    purchase_checks::ExpectedResult,
    scratch_tables::{Buyer, Ledger, LockWait, Writes},
};
use crate::ScenarioError;
use locklab_locks::error::BackendError;
use locklab_report::{Claim, Part};

const REPEATABLE_READ: &str = "BEGIN ISOLATION LEVEL REPEATABLE READ";
const READ_COMMITTED: &str = "BEGIN ISOLATION LEVEL READ COMMITTED";
/// Takes a transaction-level advisory lock.
const LOCK_WITHIN: &str = "SELECT pg_advisory_xact_lock(?)";
/// Takes a session-level advisory lock.
const LOCK_BEFORE: &str = "SELECT pg_advisory_lock(?)";

/// One experiment: its claim, each buyer's opening statements, its writes and the expected result.
type Arm = (Claim, [&'static str; 2], Writes, ExpectedResult);

fn arms() -> [Arm; 4] {
    [
        (
            Claim::new(
                "oversell",
                "under REPEATABLE READ, the product is oversold if the transaction's first \
                 statement takes the lock",
            ),
            [REPEATABLE_READ, LOCK_WITHIN],
            Writes::Sale,
            ExpectedResult::Misread,
        ),
        (
            Claim::control(
                "control-lock-first",
                "if the lock is taken before BEGIN, there is no oversell",
            ),
            [LOCK_BEFORE, REPEATABLE_READ],
            Writes::Sale,
            ExpectedResult::TurnedAway,
        ),
        (
            Claim::control(
                "control-read-committed",
                "READ COMMITTED takes a new snapshot per statement, so there is no oversell",
            ),
            [READ_COMMITTED, LOCK_WITHIN],
            Writes::Sale,
            ExpectedResult::TurnedAway,
        ),
        (
            Claim::control(
                "control-same-row",
                "if both transactions update the same row, PostgreSQL rejects the second update",
            ),
            [REPEATABLE_READ, LOCK_WITHIN],
            Writes::StockToo,
            ExpectedResult::Failed,
        ),
    ]
}

/// Two buyers want the same unit, and the second waits for the lock of the first.
pub async fn reproduce(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let left = format!(
        "SELECT (SELECT units FROM {} WHERE item = ?) - (SELECT count(*) FROM {} WHERE item = ?)",
        ledger.stock, ledger.sales
    );
    for (number, (claim, statements, writes, expected)) in arms().into_iter().enumerate() {
        let item = &*format!("unit-{number}");
        ledger.create_product(item, 1, 1).await?;
        // The key is random, because advisory locks are shared by all users of the database.
        let key = i64::from(rand::random::<u32>());
        let values = [item.into(), item.into()];
        let mut first = ledger.open_session("first").await?;
        let mut second = ledger.open_session("second").await?;
        open_session(&mut first, statements, key).await?;
        let first_read = first.read_stock(item, &left, &values).await?;
        let second_id = second.id;
        let sells = async {
            ledger.until_blocked(second_id, LockWait::Advisory).await?;
            let sold = first.decide(item, first_read, writes).await;
            if statements.contains(&LOCK_BEFORE) {
                first.send("SELECT pg_advisory_unlock(?)", &[key.into()]).await?;
            }
            Ok::<_, ScenarioError>(sold)
        };
        let waits = async { Ok(open_session(&mut second, statements, key).await?) };
        let (sold, ()) = tokio::try_join!(sells, waits)?;
        let stock_read = second.read_stock(item, &left, &values).await?;
        let bought = second.decide(item, stock_read, writes).await;
        let narrative =
            "the second buyer waited for the first buyer to release the lock".to_owned();
        ledger.judge(part, item, (claim, expected), narrative, &[sold, bought]).await?;
    }
    Ok(())
}

/// Sends the statements that take the lock and begin the transaction, in their order.
async fn open_session(buyer: &mut Buyer<'_>, by: [&str; 2], key: i64) -> Result<(), BackendError> {
    for sql in by {
        if sql.starts_with("BEGIN") {
            buyer.begin(sql).await?;
        } else {
            buyer.send(sql, &[key.into()]).await?;
        }
    }
    Ok(())
}
