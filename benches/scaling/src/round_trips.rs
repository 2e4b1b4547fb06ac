//! Round trips per uncontended purchase: Locklab's, and those that the protocol needs.

use std::fs;

use locklab_locks::error::Cause;
use locklab_shop::strategy::{Strategy, StrategyId as Id};

/// The test that asserts Locklab's counts against real servers. Its table is their only source.
const TEST: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/it/shop/round_trips.rs");

/// The number of round trips that Locklab takes.
pub fn actual(row: &Strategy) -> Result<u32, Cause> {
    let test = fs::read_to_string(TEST).map_err(|error| format!("{TEST}: {error}"))?;
    let start = format!("({:?}, ", row.name);
    let count = |line: &str| line.trim().strip_prefix(&start)?.split_once(')')?.0.parse().ok();
    test.lines().find_map(count).ok_or_else(|| format!("{TEST} lacks `{}`", row.name).into())
}

/// The round trips that the protocol needs, with BEGIN in the same message as the next statement.
pub fn needed(row: &Strategy) -> u32 {
    match row.id {
        // One script or statement.
        Id::Atomic | Id::PostgresAtomic => 1,
        // UPDATE and INSERT, which MySQL cannot join in one statement, then COMMIT.
        Id::MysqlAtomic => 2,
        // Read, write.
        Id::None | Id::Mutex | Id::Optimistic | Id::PostgresOptimistic => 2,
        // Read, write, COMMIT.
        Id::PostgresRow | Id::MysqlRow | Id::MysqlOptimistic => 3,
        // Lock, read, write, unlock. Redlock asks its nodes in parallel.
        Id::Safe | Id::Watchdog | Id::Redlock | Id::PostgresAdvisory => 4,
        // Also EXPIRE, the registration of the fencing token, or COMMIT.
        Id::Naive | Id::Fenced | Id::MysqlLock | Id::Layered => 5,
        // Enqueue, dequeue, read, write, reply.
        Id::Queue => 5,
        // Curator's create, getChildren and delete; fencing token, read, write.
        Id::Zookeeper => 6,
        // LeaseGrant, Txn, delete and LeaseRevoke of etcd's own client; fencing token, read, write.
        Id::Etcd => 7,
    }
}
