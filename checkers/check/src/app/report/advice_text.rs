//! Puts the advice of an explanation into words.

use crate::app::{diagnosis::explanation::Advice, model::statement::dialect::Dialect};

/// Each operation has its own process during a check, so a shared connection would pass it.
const WATCH_LIMIT: &str =
    "`WATCH` protects a request only on a connection that no other request shares.";

pub(super) fn of(advice: &Advice, dialect: Dialect) -> String {
    let text: &str = match advice {
        Advice::AdvisoryLock => {
            "Take an advisory lock before you check whether it exists, and hold it until the change is committed. Use one connection for all of that, which no other request shares."
        }
        Advice::CallAfterWrite => {
            "Make the write that can be refused first, and the call only if it succeeded."
        }
        Advice::CheckLockResult => {
            "Check the result of the lock call, and stop if the acquire fails."
        }
        Advice::CheckRowCount => {
            "Check the number of rows that the write changed. If it is 0, roll back and stop."
        }
        Advice::CommitWithRecord => {
            "Commit the work and the record of it in one database transaction."
        }
        Advice::ComputeInUpsert => {
            "Compute the new value inside the upsert, from the stored column."
        }
        Advice::CounterRow => "Take the number from a counter row that one `UPDATE` increments.",
        Advice::EnqueueAfterCommit => {
            "Enqueue the job after the commit, as with Django's `on_commit`, Rails' `after_commit` or Laravel's `afterCommit`."
        }
        Advice::HandleBusyLock => {
            "Handle the busy lock: refuse the request, for example with 409, so that the client can retry."
        }
        Advice::HoldLockUntilCommit => "Hold the lock until the write is committed.",
        Advice::IdempotencyKey => {
            "Send an idempotency key that is the same in every attempt, such as the id of the order. Check that the real service supports such keys, as Locklab's stub does."
        }
        Advice::InsertAndRead if dialect == Dialect::Postgres => {
            "Insert with `ON CONFLICT DO NOTHING`, and then read the row."
        }
        Advice::InsertAndRead => {
            "Insert with `ON DUPLICATE KEY UPDATE id = id` under a unique key, and only then read the row with `FOR UPDATE`."
        }
        Advice::InsertBeforeCall { table } => &format!(
            "Insert the row into {table} before the call, under a unique constraint, and make the call only if that succeeded."
        ),
        Advice::InsertOrRefuse => {
            "Let a unique key decide: use a plain `INSERT`, without a locking read before it, and refuse the request if it violates that key."
        }
        Advice::LockAcross { step } => &format!(
            "In each operation, first lock one row that both need with `FOR UPDATE`, and commit only after the {step}."
        ),
        Advice::LockCommonRow => {
            "In each operation, use one transaction that first locks a row that both need with `FOR UPDATE`, such as the parent row."
        }
        Advice::LockFirst => "Lock that row with `FOR UPDATE` at the start of the transaction.",
        Advice::LockInTransaction => "Take the lock and do the write in one transaction.",
        Advice::LockRow { is_transaction, joined_table } => {
            let scope = if *is_transaction { "" } else { ", in one transaction with the write" };
            // PostgreSQL rejects a plain `FOR UPDATE` on an outer join.
            &match joined_table.as_ref().filter(|_| dialect == Dialect::Postgres) {
                Some(table) => {
                    format!("Before that read, lock the row of {table} with `FOR UPDATE`{scope}.")
                }
                None => format!("Read the row with `FOR UPDATE`{scope}."),
            }
        }
        Advice::LockWhatChanges => {
            "Lock what is changed: build the key from the id of that data, such as the product, and use it in every operation that writes there."
        }
        Advice::OneSnapshot { is_one_commit } => &format!(
            "{} both values in one transaction at `REPEATABLE READ`.",
            if *is_one_commit { "Read" } else { "Commit the writes together, and read" }
        ),
        Advice::OneTransaction => {
            "Make both writes in one transaction, and roll it back if the operation fails."
        }
        Advice::ReadCommitted => {
            "Run this transaction at `READ COMMITTED`, where each statement sees the latest commits."
        }
        Advice::ReadUnderLock => {
            "Repeat the read and the check once you hold the lock, and use those values."
        }
        Advice::RecordEventId => {
            "Insert the id of the request or event under a unique constraint, in one transaction with the work, and stop if it exists."
        }
        Advice::RedisScript => {
            "Move each operation's reads and writes of these keys into one Lua script, which Redis runs atomically."
        }
        Advice::ReportFailure => {
            "If this write matters, report a failure after any database error except the duplicate key of an event that was already handled."
        }
        Advice::RetryFromRead => {
            "Keep the constraint. Both rows are needed, so if the insert conflicts, roll back and retry from the read."
        }
        Advice::RetryTransaction => {
            "Retry the whole transaction, from its first statement, when the database aborts it."
        }
        Advice::RetryWatch => {
            &format!("Start again from `WATCH` if `EXEC` returns nil. {WATCH_LIMIT}")
        }
        Advice::RowLockForLease => {
            "A longer TTL only makes this rarer. Replace the Redis lock with a transaction that first locks a row that both need, with `FOR UPDATE`."
        }
        Advice::ScriptBeforeWork => &format!(
            "Check and write the key in one Lua script, and do the work outside Redis only if the script succeeded. {WATCH_LIMIT}"
        ),
        Advice::ScriptForCheck => &format!(
            "Move the read, the check and the writes into one Lua script, which Redis runs atomically. {WATCH_LIMIT}"
        ),
        Advice::ScriptForLease => {
            "A longer TTL only makes this rarer. Replace the lock with one Lua script that checks and writes."
        }
        Advice::Serializable => {
            "Run the transaction at `SERIALIZABLE`, and retry it when the database aborts it."
        }
        Advice::SetIfAbsent => {
            "Check and set the key in one command before the work, `SET key value NX`, and stop if that returns nil. Keep any TTL. Cache libraries call this `add`."
        }
        Advice::SortLocks => "Take them in one order everywhere, for example sorted by id.",
        Advice::SortRows => "Sort the rows by their unique key before you insert them.",
        Advice::StopAfterViolation => {
            "Keep the constraint. Catch its violation, roll back, and stop as you do when the check finds the row."
        }
        Advice::UniqueConstraint { table, columns } => &format!(
            "If only one such row may exist, add a unique constraint on {table} ({}), and handle its violation. Exempt any value that may repeat, such as an empty one.",
            columns.join(", ")
        ),
        Advice::UseReturning if dialect == Dialect::Postgres => {
            "Take the value from the write itself, with `RETURNING`."
        }
        Advice::UseReturning => {
            "Take the value from the write itself, with `LAST_INSERT_ID(value)` and the insert id that your driver returns for that statement."
        }
    };
    text.to_owned()
}

/// The page of the manual that shows the fix as code.
pub(super) fn guide(advice: &Advice) -> Option<&'static str> {
    Some(match advice {
        Advice::CheckRowCount => "docs/symptoms.md#two-status-changes-at-once",
        Advice::CommitWithRecord | Advice::RecordEventId => {
            "docs/symptoms.md#a-webhook-arrives-twice"
        }
        Advice::EnqueueAfterCommit => "docs/symptoms.md#a-job-cannot-find-its-row",
        Advice::InsertAndRead | Advice::RetryFromRead => {
            "docs/symptoms.md#a-500-from-a-unique-constraint"
        }
        Advice::LockCommonRow | Advice::UniqueConstraint { .. } => "docs/bookings.md",
        Advice::LockFirst | Advice::SortLocks | Advice::SortRows => {
            "docs/symptoms.md#deadlock-detected"
        }
        Advice::LockRow { .. } | Advice::RowLockForLease => "docs/transactions.md",
        Advice::RedisScript
        | Advice::ScriptBeforeWork
        | Advice::ScriptForCheck
        | Advice::ScriptForLease => "docs/redis-fixes.md#lua-script",
        Advice::RetryTransaction | Advice::Serializable => "docs/transactions.md#isolation-levels",
        Advice::RetryWatch => "docs/redis-fixes.md#watch",
        _ => return None,
    })
}
