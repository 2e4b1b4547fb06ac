//! The table of strategies: one row each, in the order in which documents and reports list them.

use strum::EnumCount;

use super::{
    Expected, Family, Strategy, StrategyId,
    server::{Backend, Store},
};
use locklab_locks::step::Step::{self, *};

/// The steps of a purchase under a lock, unless the lock has steps of its own.
const LOCK_STEPS: &[Step] =
    &[Acquire, AfterAcquire, Read, Work, BeforeWrite, Write, AfterWrite, Release];

/// The steps of a purchase under a lock with fencing tokens.
const FENCED_STEPS: &[Step] =
    &[Acquire, AfterAcquire, RaiseBar, Read, Work, BeforeWrite, Write, AfterWrite, Release];

/// The steps of a purchase without a lease that reads, works and then writes.
const PLAIN_STEPS: &[Step] = &[Read, Work, BeforeWrite, Write, AfterWrite];

/// The steps of a purchase that checks and reduces the stock in one step.
const TAKE_STEPS: &[Step] = &[Take, AfterTake, Work];

/// The only failure mode of the atomic strategies and `layered`.
const FAILOVER_LOSES_SALES: &str = "A failover of the data store can lose a confirmed sale.";

/// An atomic sale. If it updates no row, the product is sold out.
const ONE_STATEMENT: &str =
    "UPDATE stock SET units = units - 1 WHERE product = 'p' AND units >= 1;";

/// Defaults for locks.
const LOCK: Strategy = Strategy {
    id: StrategyId::None,
    name: "",
    family: Family::Lock,
    store: Store::Redis,
    backend: Backend::Redis,
    summary: "",
    code: "",
    expected: Expected::ExactWithinTtl,
    fails: "",
    steps: LOCK_STEPS,
    sells_carts: true,
    extends_leases: false,
    renews_leases: false,
};

/// Defaults for locks with fencing tokens.
const FENCED: Strategy = Strategy { expected: Expected::ExactAlways, steps: FENCED_STEPS, ..LOCK };

/// Defaults for lock-free strategies.
const LOCK_FREE: Strategy =
    Strategy { family: Family::LockFree, expected: Expected::Exact, steps: PLAIN_STEPS, ..LOCK };

/// Defaults for row locks.
const ROW: Strategy = Strategy {
    summary: "One transaction locks the row with SELECT … FOR UPDATE, does the work, and updates \
        the stock.",
    code: "BEGIN;\nSELECT units FROM stock WHERE product = 'p' FOR UPDATE;\n\
           /* if sold out, ROLLBACK; otherwise, do your work */\n\
           UPDATE stock SET units = units - 1 WHERE product = 'p';\nCOMMIT;",
    fails: "Waiting requests can exhaust the connection pool. Any code that reads the stock \
        without `FOR UPDATE` can oversell.",
    steps: &[LockRow, Read, Work, BeforeWrite, Write, AfterWrite],
    ..LOCK_FREE
};

/// Defaults for optimistic locking with a version column.
const VERSION: Strategy = Strategy {
    summary: "The UPDATE succeeds only if the row's version is unchanged. On a conflict, the \
        request retries.",
    fails: "When many requests conflict, their retries waste work.",
    ..LOCK_FREE
};

impl Strategy {
    /// These values as the row of a strategy, with its id and name.
    const fn named(self, id: StrategyId) -> Self {
        Self { id, name: id.into_str(), ..self }
    }

    /// These values for a strategy that sells from this database, and has no lock elsewhere.
    const fn within(self, store: Store, backend: Backend) -> Self {
        Self { store, backend, ..self }
    }
}

/// Every strategy. The rows are in the order of the variants of [`StrategyId`], so that an id finds
/// its row. The length of the array makes sure that no row is missing.
pub static STRATEGIES: &[Strategy; StrategyId::COUNT] = &[
    Strategy {
        summary: "The request takes no lock. It reads the stock with GET, does its work, and \
            writes the stock with SET.",
        expected: Expected::Oversells,
        fails: "Concurrent requests overwrite each other's sales.",
        steps: PLAIN_STEPS,
        ..LOCK.named(StrategyId::None)
    },
    Strategy {
        summary: "Each process has one in-memory mutex per product.",
        expected: Expected::ExactOnOneServer,
        fails: "Processes do not share the mutex, so two processes can sell the same unit.",
        ..LOCK.named(StrategyId::Mutex)
    },
    Strategy {
        summary: "This flawed Redis lock sends SETNX and EXPIRE as two commands. It releases the \
            lock without checking the owner.",
        expected: Expected::OversellsOrSticks,
        fails: "If the lock holder crashes before it sets the TTL, the lock never expires. To \
            inject that crash, use `fault=crash@between-setnx-and-expire`. If the work outlasts \
            the TTL, a second request gets the lock.",
        steps: &[
            Acquire,
            BetweenSetnxAndExpire,
            AfterAcquire,
            Read,
            Work,
            BeforeWrite,
            Write,
            AfterWrite,
            Release,
        ],
        ..LOCK.named(StrategyId::Naive)
    },
    Strategy {
        summary: "The request acquires a Redis lock with SET NX PX. To release the lock, the \
            request deletes the key only if it is still the owner.",
        expected: Expected::ExactWithinTtl,
        fails: "If slow work or a pause outlasts the TTL, a second request gets the lock.",
        ..LOCK.named(StrategyId::Safe)
    },
    Strategy {
        summary: "The request takes the same Redis lock as `lock=safe`. It renews the lock three \
            times per TTL, until the work ends or reaches a time limit. If the lock is lost, the \
            work is cancelled.",
        expected: Expected::ExactWhileRenewed,
        fails: "The lock can expire while the process is paused or its write is delayed. The late \
            write can then oversell.",
        renews_leases: true,
        ..LOCK.named(StrategyId::Watchdog)
    },
    Strategy {
        summary: "The Redis lock comes with a fencing token, which the data store checks on each \
            write. The lock is not renewed.",
        fails: "A Redis failover can roll back the counter that issues the fencing tokens.",
        ..FENCED.named(StrategyId::Fenced)
    },
    Strategy {
        backend: Backend::Redlock,
        summary: "The request locks a majority of independent Redis nodes. The lock is valid for \
            less than its TTL. Redlock subtracts the acquisition time and a margin for clock \
            drift.",
        expected: Expected::ExactWithinTtl,
        fails: "A second request can get the lock after a long pause, a clock jump, or data loss \
            on a node. Without a majority of nodes, requests fail with the outcome `unavailable`.",
        extends_leases: true,
        ..LOCK.named(StrategyId::Redlock)
    },
    Strategy {
        backend: Backend::Etcd,
        summary: "Each client creates an expiring key. The client with the oldest key holds the \
            lock. That key's revision (create_revision) is the fencing token.",
        fails: "If the holder pauses until its lease expires, its write is rejected with the \
            outcome `fenced`. Without a quorum, requests fail with the outcome `unavailable`.",
        renews_leases: true,
        ..FENCED.named(StrategyId::Etcd)
    },
    Strategy {
        backend: Backend::ZooKeeper,
        summary: "Each client creates an ephemeral sequential node. The client with the oldest \
            node holds the lock. That node's transaction ID (czxid) is the fencing token.",
        fails: "If the holder pauses until its session expires, its write is rejected with the \
            outcome `fenced`. Without a quorum, requests fail with the outcome `unavailable`.",
        renews_leases: true,
        ..FENCED.named(StrategyId::Zookeeper)
    },
    Strategy {
        summary: "The request takes a session-level advisory lock on a dedicated connection.",
        expected: Expected::ExactWhileConnected,
        fails: "If the connection that holds the lock drops during the write, a second request \
            gets the lock.",
        renews_leases: true,
        ..LOCK.within(Store::Postgres, Backend::Postgres).named(StrategyId::PostgresAdvisory)
    },
    Strategy {
        summary: "The request calls GET_LOCK on a dedicated connection.",
        expected: Expected::ExactWhileConnected,
        fails: "If the connection that holds the lock drops during the write, a second request \
            gets the lock.",
        renews_leases: true,
        ..LOCK.within(Store::MySql, Backend::MySql).named(StrategyId::MysqlLock)
    },
    Strategy {
        store: Store::Postgres,
        summary: "The request takes the same Redis lock as `lock=safe`. The database adds three \
            guards: a row lock, a CHECK constraint against negative stock, and idempotent orders.",
        expected: Expected::ExactInLayers,
        fails: FAILOVER_LOSES_SALES,
        steps: &[
            Acquire,
            AfterAcquire,
            LockRow,
            Read,
            Work,
            BeforeWrite,
            Write,
            AfterWrite,
            Release,
        ],
        ..LOCK.named(StrategyId::Layered)
    },
    Strategy {
        summary: "The request uses WATCH and MULTI/EXEC, and retries if the stock has changed.",
        fails: "When many requests conflict, their retries waste work.",
        ..LOCK_FREE.named(StrategyId::Optimistic)
    },
    Strategy {
        summary: "One Lua script checks and decrements the stock.",
        code: "EVAL \"if tonumber(redis.call('GET', KEYS[1]) or 0) < 1 then return 0 end \
               redis.call('DECR', KEYS[1]) return 1\" 1 stock:p",
        fails: FAILOVER_LOSES_SALES,
        steps: TAKE_STEPS,
        ..LOCK_FREE.named(StrategyId::Atomic)
    },
    Strategy {
        code: "each client: LPUSH orders ID\n\
               the consumer, under a fenced lock: BRPOP orders 0",
        summary: "Each product has a queue of orders and one elected consumer. If a new consumer \
            takes over, Redis rejects writes from the old consumer.",
        fails: "If the consumer crashes, orders stall until its lease expires.",
        steps: &[Enqueue, Read, Work, BeforeWrite, Write, AfterWrite],
        sells_carts: false,
        renews_leases: true,
        ..LOCK_FREE.named(StrategyId::Queue)
    },
    ROW.within(Store::Postgres, Backend::Postgres).named(StrategyId::PostgresRow),
    ROW.within(Store::MySql, Backend::MySql).named(StrategyId::MysqlRow),
    VERSION.within(Store::Postgres, Backend::Postgres).named(StrategyId::PostgresOptimistic),
    VERSION.within(Store::MySql, Backend::MySql).named(StrategyId::MysqlOptimistic),
    Strategy {
        summary: "A single conditional UPDATE checks and decrements the stock. A CHECK constraint \
            also keeps the stock from going negative.",
        code: ONE_STATEMENT,
        fails: FAILOVER_LOSES_SALES,
        steps: TAKE_STEPS,
        ..LOCK_FREE.within(Store::Postgres, Backend::Postgres).named(StrategyId::PostgresAtomic)
    },
    Strategy {
        code: ONE_STATEMENT,
        summary: "A conditional UPDATE checks and decrements the stock. The same transaction \
            inserts the order. A CHECK constraint also keeps the stock from going negative.",
        fails: FAILOVER_LOSES_SALES,
        steps: TAKE_STEPS,
        ..LOCK_FREE.within(Store::MySql, Backend::MySql).named(StrategyId::MysqlAtomic)
    },
];

impl StrategyId {
    /// The row of this strategy.
    #[must_use]
    pub fn row(self) -> &'static Strategy {
        &STRATEGIES[self as usize]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_are_in_id_order() {
        for id in StrategyId::all() {
            assert_eq!(id.row().name, id.into_str());
        }
    }

    #[test]
    fn strategies_without_retries_ignore_the_retry_policy() {
        let never = STRATEGIES.iter().filter(|row| !row.heeds_retry()).map(|row| row.name);
        let listed =
            "none atomic queue postgres-row mysql-row postgres-atomic mysql-atomic".split(' ');
        assert!(never.eq(listed));
    }
}
