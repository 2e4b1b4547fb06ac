//! The anomaly `double-booking`, in PostgreSQL. Two transactions look for a conflicting booking
//! with FOR UPDATE. Neither finds a row, so neither locks anything, and both insert: write skew.
//!
//! A room is an item of the ledger with one unit, and a booking is a sale with dates.

use serde_json::json;

use super::scratch_tables::{Buyer, Ledger, LockWait};
use crate::ScenarioError;
use locklab_lab_report::lock_outcome;
use locklab_locks::error::BackendError;
use locklab_report::{Claim, Part, counted};
use locklab_shop::stock::ledger::Tally;

/// The days of arrival and departure.
type Stay = [&'static str; 2];

const STAY: Stay = ["2027-01-01", "2027-01-05"];
const OVERLAPPING_STAY: Stay = ["2027-01-03", "2027-01-07"];

/// What protects a room, in addition to the check with FOR UPDATE.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Protection {
    Nothing,
    Exclusion,
    Unique,
    ParentLock,
    Serializable,
}

/// How a guest's request ends.
#[derive(Debug)]
enum Outcome {
    Booked,
    /// The check found a conflicting booking.
    Taken,
    /// The database rejected the booking, with this message.
    Rejected(String),
}

fn experiments() -> [(Claim, Protection); 5] {
    [
        (
            Claim::new(
                "booked-twice",
                "if each guest checks for an overlap with FOR UPDATE, the room is booked twice",
            ),
            Protection::Nothing,
        ),
        (
            Claim::control(
                "control-exclusion-constraint",
                "an exclusion constraint rejects the overlapping booking",
            ),
            Protection::Exclusion,
        ),
        (
            Claim::control(
                "control-unique-constraint",
                "a unique constraint rejects a second booking of the same slot",
            ),
            Protection::Unique,
        ),
        (
            Claim::control(
                "control-parent-lock",
                "if each guest locks the room's own row first, the second finds the room taken",
            ),
            Protection::ParentLock,
        ),
        (
            Claim::control(
                "control-serializable",
                "under SERIALIZABLE, PostgreSQL rejects the second booking",
            ),
            Protection::Serializable,
        ),
    ]
}

impl Protection {
    /// The statement that adds the constraint. It covers one room, so it needs no `btree_gist`.
    fn constraint(self, table: &str, room: &str) -> Option<String> {
        let definition = match self {
            Self::Exclusion => {
                format!(
                    "ALTER TABLE {table} ADD EXCLUDE USING gist (daterange(starts, ends) WITH &&)"
                )
            }
            Self::Unique => format!("CREATE UNIQUE INDEX ON {table} (starts)"),
            Self::Nothing | Self::ParentLock | Self::Serializable => return None,
        };
        Some(format!("{definition} WHERE (item = '{room}')"))
    }

    /// Whether the second guest's request ended as it should, including the SQLSTATE.
    fn expects(self, second: &Outcome) -> bool {
        match (self, second) {
            (Self::Nothing, Outcome::Booked) | (Self::ParentLock, Outcome::Taken) => true,
            (Self::Exclusion, Outcome::Rejected(error)) => error.ends_with("(23P01)"),
            (Self::Unique, Outcome::Rejected(error)) => error.ends_with("(23505)"),
            (Self::Serializable, Outcome::Rejected(error)) => error.ends_with("(40001)"),
            _ => false,
        }
    }
}

impl Outcome {
    fn words(&self) -> String {
        match self {
            Self::Booked => "found the room free, and booked it".to_owned(),
            Self::Taken => "found the room taken".to_owned(),
            Self::Rejected(error) => format!("found the room free, but got an error ({error})"),
        }
    }
}

/// Two guests want the same room, and the second begins its check before the first has booked.
pub async fn reproduce(ledger: &Ledger, part: &mut Part) -> Result<(), ScenarioError> {
    let table = &ledger.sales;
    let mut setup = ledger.open_session("setup").await?;
    setup.run(&format!("ALTER TABLE {table} ADD starts DATE, ADD ends DATE")).await?;
    for (number, (claim, protection)) in experiments().into_iter().enumerate() {
        let room = format!("room-{number}");
        ledger.create_product(&room, 1, 1).await?;
        if let Some(sql) = protection.constraint(table, &room) {
            setup.run(&sql).await?;
        }
        let [first, second] = race(ledger, &room, protection).await?;
        let tally = ledger.tally(&room).await?;
        let expected = if protection == Protection::Nothing { 2 } else { 1 };
        let is_met = matches!(first, Outcome::Booked)
            && protection.expects(&second)
            && tally.sold == expected;
        let seen = format!(
            "the first guest {}. The second guest {}. The room has {} for the night of {}",
            first.words(),
            second.words(),
            counted(tally.sold.max(0) as u64, "booking", "bookings"),
            OVERLAPPING_STAY[0]
        );
        let initial = tally.initial;
        let totals = Tally { stock: tally.expected(), ..tally };
        part.record_outcome("double-booking", lock_outcome(&totals, true, false));
        part.check(claim.clone(), seen, is_met);
        part.evidence.push(json!({
            "claim": claim.to_string(), "steps": ledger.steps(),
            "ledger": { "initial": initial, "sold": tally.sold, "oversold": tally.oversold() },
        }));
    }
    Ok(())
}

async fn race(
    ledger: &Ledger,
    room: &str,
    protection: Protection,
) -> Result<[Outcome; 2], ScenarioError> {
    let guest = async |name: &'static str, stay: Stay| {
        let session = ledger.open_session(name).await?;
        Ok::<_, BackendError>(Guest { ledger, session, name, room, stay, protection })
    };
    // A unique constraint compares values, not ranges.
    let second_stay = if protection == Protection::Unique { STAY } else { OVERLAPPING_STAY };
    let mut first = guest("first", STAY).await?;
    let mut second = guest("second", second_stay).await?;
    let is_free_for_first = first.check().await?;
    let (first_outcome, is_free_for_second) = if protection == Protection::ParentLock {
        let waiter = second.session.id;
        let books = async {
            ledger.until_blocked(waiter, LockWait::Transaction).await?;
            Ok::<_, ScenarioError>(first.finish(is_free_for_first).await?)
        };
        tokio::try_join!(books, async { Ok(second.check().await?) })?
    } else {
        let is_free = second.check().await?;
        (first.finish(is_free_for_first).await?, is_free)
    };
    Ok([first_outcome, second.finish(is_free_for_second).await?])
}

struct Guest<'a> {
    ledger: &'a Ledger,
    session: Buyer<'a>,
    name: &'static str,
    room: &'a str,
    stay: Stay,
    protection: Protection,
}

impl Guest<'_> {
    /// Begins the transaction, and returns whether the room is free.
    async fn check(&mut self) -> Result<bool, BackendError> {
        let Ledger { stock, sales, .. } = self.ledger;
        let level = match self.protection {
            Protection::Serializable => "SERIALIZABLE",
            _ => "READ COMMITTED",
        };
        self.session.run(&format!("BEGIN ISOLATION LEVEL {level}")).await?;
        if self.protection == Protection::ParentLock {
            let sql = format!("SELECT unit FROM {stock} WHERE item = ? FOR UPDATE");
            self.session.number(&sql, &[self.room.into()]).await?;
        }
        let sql = format!(
            "SELECT CAST(1 AS BIGINT) FROM {sales} WHERE item = ? \
             AND ends > CAST(? AS DATE) AND starts < CAST(? AS DATE) FOR UPDATE"
        );
        let [starts, ends] = self.stay;
        let values = [self.room.into(), starts.into(), ends.into()];
        Ok(self.session.number(&sql, &values).await?.is_none())
    }

    /// Books the room if it was free, and ends the transaction.
    async fn finish(&mut self, is_free: bool) -> Result<Outcome, BackendError> {
        let outcome = match is_free {
            false => Outcome::Taken,
            true => match self.book().await {
                Ok(()) => return Ok(Outcome::Booked),
                Err(BackendError::Undone { cause, .. } | BackendError::Refused { cause, .. }) => {
                    Outcome::Rejected(cause.to_string())
                }
                Err(error) => return Err(error),
            },
        };
        self.session.run("ROLLBACK").await?;
        Ok(outcome)
    }

    async fn book(&mut self) -> Result<(), BackendError> {
        let sql = format!(
            "INSERT INTO {} (item, buyer, starts, ends) \
             VALUES (?, ?, CAST(? AS DATE), CAST(? AS DATE))",
            self.ledger.sales
        );
        let [starts, ends] = self.stay;
        let values = [self.room.into(), self.name.into(), starts.into(), ends.into()];
        self.session.send(&sql, &values).await?;
        self.session.run("COMMIT").await
    }
}
