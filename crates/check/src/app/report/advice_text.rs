//! Puts the advice of an explanation into words.

use crate::app::{
    diagnosis::explanation::{Advice, LockedRead, RowLock},
    model::statement::dialect::Dialect,
};

const RETRY: &str = "Also retry a transaction that fails with a deadlock.";
const SERIALIZABLE: &str = "run the transaction at `SERIALIZABLE`, and retry it when it fails";

pub(super) fn of(advice: &Advice, dialect: Dialect) -> String {
    let text: &str = match advice {
        Advice::AdvisoryLock => {
            "Take an advisory lock before you check whether it exists, and hold it until the change is committed. `IF NOT EXISTS` alone does not prevent this."
        }
        Advice::AtomicRedisCommand => {
            "Read and write the key in one command, such as `INCR`, `GETDEL` or `SET key token NX PX ttl`, or in a Lua script."
        }
        Advice::CallAfterWrite => {
            "Make the call only after the write that can be refused, or undo it when that fails."
        }
        Advice::CheckLockResult => {
            "Check the result of the lock call, and stop or retry if it failed."
        }
        Advice::CheckLockedRow => {
            "Repeat the check after you lock the row: stop if the locking read returns nothing."
        }
        Advice::CheckRowCount => {
            "Check the number of rows that the write changed. If it is 0, roll back, and stop or retry from the first read."
        }
        Advice::CommitBeforeRelease => "Commit first, and then release the lock.",
        Advice::CommitWithRecord => {
            "Commit the work and the record of it in one database transaction."
        }
        Advice::ComputeInUpsert => {
            "Compute the new value inside the upsert, from the stored column. `FOR UPDATE` cannot lock a row that does not exist."
        }
        Advice::ConstraintForCheck => &format!(
            "Add a unique or an exclusion constraint for the condition. Or {SERIALIZABLE}."
        ),
        Advice::EnqueueAfterCommit => {
            "Enqueue the job after the commit, as with Django's `on_commit`, Rails' `after_commit` or Laravel's `afterCommit`."
        }
        Advice::ExclusiveLock => {
            &format!("Read the row with `FOR UPDATE` instead of a shared lock. {RETRY}")
        }
        Advice::GuardLaterWrite => {
            "If that write only records the refusal, accept the finding. Otherwise, it must not change what the other operation has done: guard it with a condition in its `WHERE`."
        }
        Advice::HoldLockUntilCommit => "Hold the lock until the write is committed.",
        Advice::IdempotencyKey => {
            "Send an idempotency key that is the same in every attempt, such as the id of the order."
        }
        Advice::InsertOrRefuse => {
            "Let a unique key decide: use a plain `INSERT`, without a locking read before it, and refuse the request if it violates that key."
        }
        Advice::LockAcrossWrites => {
            "Hold one lock across both writes, for example the row's lock in an open transaction."
        }
        Advice::LockBeforeInsert => {
            &format!("Update that row, or lock it with `FOR UPDATE`, before the insert. {RETRY}")
        }
        Advice::LockBeforeSavepoint => "Take the lock before the savepoint.",
        Advice::LockInCheck => &format!(
            "Make the check lock a row that both need, with `FOR UPDATE`. Or {SERIALIZABLE}."
        ),
        Advice::LockInTransaction => "Take the lock and do the write in one transaction.",
        Advice::LockParentBeforeDelete => {
            "Lock the parent row with `FOR UPDATE` before the `DELETE`, in one transaction with the inserts."
        }
        Advice::LockParentOrConstrain => &format!(
            "Lock a parent row with `FOR UPDATE` before the check, in one transaction with the insert. Or add a constraint, if one can express that check. Or {SERIALIZABLE}."
        ),
        Advice::LockParentThenRead => {
            "Lock one row that both need, such as the parent row, and read with the next statement. For a number, use a sequence, or a counter row that one `UPDATE` increments."
        }
        Advice::LockUntilCached => {
            "Hold the row's lock from the SQL statement until the key is set, or put the row's version into the key. Otherwise, only the TTL bounds how long it is stale."
        }
        Advice::OneRedisTransaction => "Make both writes in one `MULTI` or Lua script.",
        Advice::OneTransaction => {
            "Make both writes in one transaction, so that the first one locks the other operation out until the commit."
        }
        Advice::PrepareOrOneTransaction => {
            "If these are two requests, and the first may stay as a cart does, move it to --prepare. Otherwise, do both writes in one transaction."
        }
        Advice::ReadCommitted => {
            "Run this transaction at `READ COMMITTED`, where each statement sees the latest commits."
        }
        Advice::ReadCommittedOrLock => {
            "Run this transaction at `READ COMMITTED`, where each statement sees the latest commits. In MySQL, `FOR UPDATE` on that read does so too."
        }
        Advice::ReadUnderLock => {
            "Repeat the read and the check once you hold the lock, and use those values."
        }
        Advice::RecordEventId => {
            "Insert the id of the request or event under a unique constraint, in one transaction with the work, and stop if it exists."
        }
        Advice::RefuseAfterViolation => {
            "Keep the constraint. Catch its violation, roll back, and refuse the request as you do when the check finds the row."
        }
        Advice::ReportFailure => {
            "If this write matters, report a failure after any database error except the duplicate key of an event that was already handled."
        }
        Advice::RetryTransaction => {
            "Retry the whole transaction, from its first read, when it fails with SQLSTATE 40001."
        }
        Advice::RollBackAttempt => {
            "The retry handles the conflict, so no lock is needed. If the first attempt may leave this trace, accept the finding. Otherwise, run each attempt in a transaction of its own, and roll it back on a conflict."
        }
        Advice::RollBackOnFailure => {
            "Do both writes in one transaction, and roll it back when the operation fails. Accept the finding only if the first write may stay."
        }
        Advice::RowLockForLease => {
            "A longer TTL only makes this rarer. Let the database decide: lock the row with `FOR UPDATE`, in one transaction with the write."
        }
        Advice::Sequence => {
            "Take the value from a sequence, or from a counter row that one `UPDATE` increments."
        }
        Advice::SortRows => {
            &format!("Sort the rows by their unique key before you insert them. {RETRY}")
        }
        Advice::SortLocks => {
            &format!("Take them in one order everywhere, for example sorted by id. {RETRY}")
        }
        Advice::StopAfterViolation => "After that error, skip the work that belongs to the write.",
        Advice::Upsert => &format!(
            "Insert in one statement, with `ON DUPLICATE KEY UPDATE` under a unique key. Or lock a parent row that exists first. {RETRY}"
        ),
        Advice::UseRedisReply => "Take the value from the reply of the write itself.",
        Advice::UseReturning => {
            "Take the value from the write itself: with `RETURNING`, or in MySQL with `LAST_INSERT_ID()`."
        }
        Advice::VersionedKey => {
            "Put the row's version into the key. Invalidating after the commit only narrows the window, because a slow reader can still cache the old value."
        }
        Advice::HandleViolation => &handle_violation(dialect),
        Advice::InsertBeforeCall { table } => &format!(
            "Insert the row into {table} before the call, under a unique constraint, and make the call only if that succeeded."
        ),
        Advice::LockCommonRow { is_transaction } => &format!(
            "{}, lock one row that both need with `FOR UPDATE`, such as the parent row. Or {SERIALIZABLE}.",
            if *is_transaction {
                "Before the check"
            } else {
                "In one transaction with the check and the write"
            }
        ),
        Advice::LockRow(lock) => &lock_row(lock, dialect),
        Advice::OneSnapshot { is_one_commit } => &format!(
            "{} both values in one statement, or in one transaction at `REPEATABLE READ`.",
            if *is_one_commit { "Read" } else { "Commit the writes in one transaction, and read" }
        ),
        Advice::RelativeTotal { table } => &format!(
            "Change the total relative to its stored value, as in `SET n = n + 1`. Or lock the row of {table} with `FOR UPDATE` first, and compute and store the total in that transaction."
        ),
        Advice::UniqueConstraint { table, columns } => &format!(
            "If only one such row may exist, add a unique constraint on {table} ({}), and handle its violation. Exempt any value that may repeat, such as an empty one.",
            columns.join(", ")
        ),
    };
    text.to_owned()
}

fn handle_violation(dialect: Dialect) -> String {
    let method = match dialect {
        Dialect::Postgres => {
            "insert with `ON CONFLICT DO NOTHING`, and then read the row again. The error itself would abort an open transaction."
        }
        Dialect::Mysql => {
            "insert with `ON DUPLICATE KEY UPDATE id = id`, and then read the row again with `FOR UPDATE`. At `REPEATABLE READ`, a plain read would still find no row."
        }
    };
    format!("Keep the constraint, and handle its conflict: {method}")
}

fn lock_row(advice: &RowLock, dialect: Dialect) -> String {
    let RowLock { read, is_transaction, has_call, joined_table, written_back } = advice;
    let lock = match read {
        LockedRead::Additional => "Before that read, lock a row that both need with `FOR UPDATE`",

        LockedRead::Stale => "Read the row with `FOR UPDATE`",
    };
    let scope = if *is_transaction { "" } else { ", in one transaction with the write" };
    let mut text = format!("{lock}{scope}.");
    // PostgreSQL rejects a plain `FOR UPDATE` on an outer join.
    if let Some(table) = joined_table.as_ref().filter(|_| dialect == Dialect::Postgres) {
        text += &format!(" Lock only {table}, with `FOR UPDATE OF` or a statement of its own.");
    }
    if let Some(column) = written_back {
        text +=
            &format!(" Or update only the columns that you change: {column} is just written back.");
    }
    if *has_call {
        text += " If the service accepts an idempotency key, also send one that is the same for both, such as the row's id.";
    }
    text
}
