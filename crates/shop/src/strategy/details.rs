//! What pages, reports and benchmarks show of each strategy. It is not in the table, because a new
//! field of `Strategy` would break its users.
//!
//! Internal to Locklab: any version may change or remove these items.

use super::StrategyId;

#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Details {
    /// The caption of its card in a race, for a reader who does not know its name.
    pub title: &'static str,
    /// Its caption in the catalog, and in `docs/strategies.md`.
    pub mechanism: &'static str,
    /// Its colour on pages and dashboards. `safe`, `watchdog` and `fenced` are compared most often,
    /// so they stand apart from all others, also with red-green colour blindness.
    pub colour: &'static str,
    /// What one uncontended purchase of the product `item` sends, without Locklab's bookkeeping.
    /// `tests/it/ui/race_commands.rs` compares the Redis commands with what `MONITOR` reports.
    pub commands: &'static [Command],
    /// The requests of that purchase, pings included, as `tests/it/shop/round_trips.rs` counts them.
    /// Under a lock, it first reads the product's generation, so that a reset can reject its write.
    pub round_trips: u32,
    /// Those that the protocol needs, with BEGIN in the same message as the next statement.
    pub round_trips_needed: u32,
}

/// A command and its purpose. `<names>` stand for values, and trailing arguments may be omitted.
pub type Command = (&'static str, &'static str);

pub(crate) const SET: Command =
    ("SET lock:item <token> NX PX <ttl>", "acquire the lock, if it is free");
pub(crate) const READ: Command = ("GET inventory:item", "read the stock, then do the work");
pub(crate) const WRITE: Command = ("EVALSHA <write>", "write the stock that was read, minus 1");
pub(crate) const RELEASE: Command = ("EVALSHA <release>", "DEL the lock, if it is still ours");
pub(crate) const FENCE: Command = ("EVALSHA <fence>", "tell Redis to reject older tokens");
pub(crate) const FENCED_WRITE: Command =
    ("EVALSHA <write>", "write, unless Redis has seen a newer token");
pub(crate) const SELECT: Command = ("SELECT stock …", "read the stock, then do the work");
const LOCK_ROW: Command = ("SELECT … FOR UPDATE", "lock and read the row, then do the work");
pub(crate) const UPDATE: Command = ("UPDATE … SET stock = …", "write the new stock");
const BEGIN: Command = ("BEGIN", "start a transaction");
const COMMIT: Command = ("COMMIT", "release the row lock");
const VERSIONED: &[Command] = &[
    ("SELECT … stock, version …", "read the stock and its version, then do the work"),
    ("UPDATE … WHERE version = ?", "write the stock, or retry if the version has changed"),
];
const CONDITIONAL: &[Command] = &[(
    "UPDATE … SET stock = stock - ? WHERE stock >= ?",
    "if no row matches, the product is sold out",
)];

/// The commands of a row-lock strategy that skips its row lock.
pub const PLAIN_TRANSACTION: &[Command] =
    &[BEGIN, SELECT, UPDATE, ("COMMIT", "succeeds, even if the read was stale")];

#[must_use]
pub fn of(strategy: StrategyId) -> Details {
    match strategy {
        StrategyId::None => Details {
            title: "No lock",
            mechanism: "No lock",
            colour: "#e23532",
            commands: &[READ, WRITE],
            // Generation, read, write.
            round_trips: 3,
            round_trips_needed: 2,
        },
        StrategyId::Mutex => Details {
            title: "In-process mutex",
            mechanism: "In-process mutex",
            colour: "#a36120",
            commands: &[READ, WRITE],
            round_trips: 3,
            round_trips_needed: 2,
        },
        StrategyId::Naive => Details {
            title: "Naive Redis lock",
            mechanism: "Redis lock with SETNX and EXPIRE",
            colour: "#d65f00",
            commands: &[
                ("SETNX lock:item <token>", "acquire the lock, if it is free"),
                ("PEXPIRE lock:item <ttl>", "set the TTL in a second step"),
                READ,
                WRITE,
                ("EVALSHA <release>", "DEL the lock, regardless of its holder"),
            ],
            // Generation, SETNX, PEXPIRE, read, write, DEL.
            round_trips: 6,
            round_trips_needed: 5,
        },
        StrategyId::Safe => Details {
            title: "Redis lock",
            mechanism: "Redis lock",
            colour: "#0072b2",
            commands: &[SET, READ, WRITE, RELEASE],
            // Generation, lock, read, write, unlock.
            round_trips: 5,
            round_trips_needed: 4,
        },
        StrategyId::Watchdog => Details {
            title: "Redis lock with renewal",
            mechanism: "Redis lock with renewal",
            colour: "#e69f00",
            commands: &[
                SET,
                READ,
                ("EVALSHA <renew>", "renew with PEXPIRE, three times per TTL"),
                WRITE,
                RELEASE,
            ],
            round_trips: 5,
            round_trips_needed: 4,
        },
        StrategyId::Fenced => Details {
            title: "Redis lock with fencing tokens",
            mechanism: "Redis lock with fencing tokens",
            colour: "#cc79a7",
            commands: &[
                ("EVALSHA <acquire>", "INCR the fencing token, and SET the lock"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("EVALSHA <release>", "DEL the lock, if it is still ours"),
            ],
            // Those of `safe`, and the registration of its fencing token.
            round_trips: 6,
            round_trips_needed: 5,
        },
        StrategyId::Redlock => Details {
            title: "Lock on a majority of Redis nodes",
            mechanism: "Majority of independent Redis servers",
            colour: "#988311",
            commands: &[
                ("EVALSHA <vote>", "on each node: SET the lock, if it is free"),
                READ,
                WRITE,
                ("EVALSHA <release>", "on each node: DEL the lock, if it is still ours"),
            ],
            // Like `safe`. Its nodes are asked in parallel, so one of them is counted.
            round_trips: 5,
            round_trips_needed: 4,
        },
        StrategyId::Etcd => Details {
            title: "etcd lock",
            mechanism: "etcd lock with fencing tokens",
            colour: "#008618",
            commands: &[
                ("LeaseGrant, Txn (put)", "acquire the lock (the key's revision is the token)"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("Txn (delete), LeaseRevoke", "release the lock"),
            ],
            // Generation, LeaseGrant, put, fencing token, read, write, delete, LeaseRevoke.
            round_trips: 8,
            // etcd's own LeaseGrant, Txn, delete and LeaseRevoke; fencing token, read, write.
            round_trips_needed: 7,
        },
        StrategyId::Zookeeper => Details {
            title: "ZooKeeper lock",
            mechanism: "ZooKeeper lock with fencing tokens",
            colour: "#047651",
            commands: &[
                ("create2, getChildren", "acquire the lock (the node's czxid is the token)"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("delete", "release the lock"),
            ],
            // Generation, create, getChildren, fencing token, read, write, delete.
            round_trips: 7,
            // Curator's create, getChildren and delete; fencing token, read, write.
            round_trips_needed: 6,
        },
        StrategyId::PostgresAdvisory => Details {
            title: "PostgreSQL advisory lock",
            mechanism: "PostgreSQL advisory lock",
            colour: "#3fa0ff",
            commands: &[
                ("pg_try_advisory_lock(?)", "acquire the lock, if it is free"),
                SELECT,
                UPDATE,
                ("pg_advisory_unlock(?)", "release the lock"),
            ],
            // Generation, lock, read, check of the lock's session, write, unlock.
            round_trips: 6,
            // Lock, read, write, unlock.
            round_trips_needed: 4,
        },
        StrategyId::MysqlLock => Details {
            title: "MySQL named lock",
            mechanism: "MySQL named lock",
            colour: "#b030f0",
            commands: &[
                ("GET_LOCK(?, 0)", "acquire the lock, if it is free"),
                SELECT,
                UPDATE,
                ("RELEASE_LOCK(?)", "release the lock"),
            ],
            // Those of `postgres-advisory`, and COMMIT.
            round_trips: 7,
            round_trips_needed: 4,
        },
        StrategyId::Layered => Details {
            title: "Redis lock plus row lock",
            mechanism: "Redis lock plus PostgreSQL row lock",
            colour: "#74705a",
            commands: &[SET, LOCK_ROW, UPDATE, COMMIT, RELEASE],
            // Generation, lock, those of `postgres-row`, unlock.
            round_trips: 6,
            round_trips_needed: 5,
        },
        StrategyId::Optimistic => Details {
            title: "Optimistic locking in Redis",
            mechanism: "Optimistic locking in Redis",
            colour: "#009874",
            commands: &[
                ("WATCH inventory:item", "detect concurrent writes"),
                READ,
                ("MULTI", "begin a transaction"),
                ("DECRBY inventory:item 1", "queue the write"),
                ("EXEC", "commit, or retry if the stock has changed"),
            ],
            // PING, WATCH and read, MULTI to EXEC.
            round_trips: 3,
            // Read, write.
            round_trips_needed: 2,
        },
        StrategyId::Atomic => Details {
            title: "Atomic Redis script",
            mechanism: "Atomic script in Redis",
            colour: "#659517",
            commands: &[("EVALSHA <take>", "GET the stock, and DECRBY if enough is left")],
            round_trips: 1,
            round_trips_needed: 1,
        },
        StrategyId::Queue => Details {
            title: "Redis queue with one consumer",
            mechanism: "Single-consumer queue in Redis",
            colour: "#657100",
            commands: &[
                ("EVALSHA <enqueue>", "RPUSH the order to the queue"),
                ("GET inventory:item", "the consumer reads the stock, then does the work"),
                FENCED_WRITE,
            ],
            // The client's and the consumer's, which is elected again for a solitary purchase.
            round_trips: 13,
            // Enqueue, dequeue, read, write, reply.
            round_trips_needed: 5,
        },
        StrategyId::PostgresRow => Details {
            title: "PostgreSQL row lock",
            mechanism: "Row lock in PostgreSQL",
            colour: "#5452ff",
            commands: &[BEGIN, LOCK_ROW, UPDATE, COMMIT],
            // BEGIN and SELECT … FOR UPDATE, write, COMMIT.
            round_trips: 3,
            round_trips_needed: 3,
        },
        StrategyId::MysqlRow => Details {
            title: "MySQL row lock",
            mechanism: "Row lock in MySQL",
            colour: "#d400cd",
            commands: &[BEGIN, LOCK_ROW, UPDATE, COMMIT],
            round_trips: 3,
            round_trips_needed: 3,
        },
        StrategyId::PostgresOptimistic => Details {
            title: "Optimistic locking in PostgreSQL",
            mechanism: "Optimistic locking in PostgreSQL",
            colour: "#8381ff",
            commands: VERSIONED,
            // Read, write.
            round_trips: 2,
            round_trips_needed: 2,
        },
        StrategyId::MysqlOptimistic => Details {
            title: "Optimistic locking in MySQL",
            mechanism: "Optimistic locking in MySQL",
            colour: "#b667ff",
            commands: VERSIONED,
            round_trips: 2,
            round_trips_needed: 2,
        },
        StrategyId::PostgresAtomic => Details {
            title: "Atomic PostgreSQL update",
            mechanism: "Atomic update in PostgreSQL",
            colour: "#8137e7",
            commands: CONDITIONAL,
            round_trips: 1,
            round_trips_needed: 1,
        },
        StrategyId::MysqlAtomic => Details {
            title: "Atomic MySQL update",
            mechanism: "Atomic update in MySQL",
            colour: "#c8106a",
            commands: CONDITIONAL,
            round_trips: 1,
            round_trips_needed: 1,
        },
    }
}
