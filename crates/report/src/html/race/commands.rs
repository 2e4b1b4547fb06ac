//! What each strategy is, and the commands that one uncontended purchase of the product `item`
//! sends. Locklab's own bookkeeping (ledger, history, session settings) is left out.
//!
//! `tests/it/ui/race_commands.rs` compares the Redis commands with what `MONITOR` reports.

use maud::{Markup, html};

use locklab_shop::strategy::StrategyId;

/// A command and its purpose. `<names>` stand for values, and trailing arguments may be omitted.
type Command = (&'static str, &'static str);

pub struct Protocol {
    /// What the strategy is, for a reader who does not know its name.
    pub title: &'static str,
    commands: &'static [Command],
}

const SET: Command = ("SET lock:item <token> NX PX <ttl>", "acquire the lock, if it is free");
const READ: Command = ("GET inventory:item", "read the stock, then do the work");
const WRITE: Command = ("EVALSHA <write>", "write the stock that was read, minus 1");
const RELEASE: Command = ("EVALSHA <release>", "DEL the lock, if it is still ours");
const FENCE: Command = ("EVALSHA <fence>", "tell Redis to reject older tokens");
const FENCED_WRITE: Command = ("EVALSHA <write>", "write, unless Redis has seen a newer token");
const SELECT: Command = ("SELECT stock …", "read the stock, then do the work");
const LOCK_ROW: Command = ("SELECT … FOR UPDATE", "lock and read the row, then do the work");
const UPDATE: Command = ("UPDATE … SET stock = …", "write the new stock");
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

/// A row-lock strategy that skips its row lock.
pub const PLAIN_TRANSACTION: Protocol = Protocol {
    title: "Transaction without a row lock",
    commands: &[BEGIN, SELECT, UPDATE, ("COMMIT", "succeeds, even if the read was stale")],
};

pub fn of(strategy: StrategyId) -> Protocol {
    use StrategyId::*;
    let (title, commands): (_, &[Command]) = match strategy {
        None => ("No lock", &[READ, WRITE]),
        Mutex => ("In-process mutex", &[READ, WRITE]),
        Naive => (
            "Naive Redis lock",
            &[
                ("SETNX lock:item <token>", "acquire the lock, if it is free"),
                ("PEXPIRE lock:item <ttl>", "set the TTL in a second step"),
                READ,
                WRITE,
                ("EVALSHA <release>", "DEL the lock, regardless of its holder"),
            ],
        ),
        Safe => ("Redis lock", &[SET, READ, WRITE, RELEASE]),
        Watchdog => (
            "Redis lock with renewal",
            &[
                SET,
                READ,
                ("EVALSHA <renew>", "renew with PEXPIRE, three times per TTL"),
                WRITE,
                RELEASE,
            ],
        ),
        Fenced => (
            "Redis lock with fencing tokens",
            &[
                ("EVALSHA <acquire>", "INCR the fencing token, and SET the lock"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("EVALSHA <release>", "DEL the lock, if it is still ours"),
            ],
        ),
        Redlock => (
            "Lock on a majority of Redis nodes",
            &[
                ("EVALSHA <vote>", "on each node: SET the lock, if it is free"),
                READ,
                WRITE,
                ("EVALSHA <release>", "on each node: DEL the lock, if it is still ours"),
            ],
        ),
        Etcd => (
            "etcd lock",
            &[
                ("LeaseGrant, Txn (put)", "acquire the lock (the key's revision is the token)"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("Txn (delete), LeaseRevoke", "release the lock"),
            ],
        ),
        Zookeeper => (
            "ZooKeeper lock",
            &[
                ("create2, getChildren", "acquire the lock (the node's czxid is the token)"),
                FENCE,
                READ,
                FENCED_WRITE,
                ("delete", "release the lock"),
            ],
        ),
        PostgresAdvisory => (
            "PostgreSQL advisory lock",
            &[
                ("pg_try_advisory_lock(?)", "acquire the lock, if it is free"),
                SELECT,
                UPDATE,
                ("pg_advisory_unlock(?)", "release the lock"),
            ],
        ),
        MysqlLock => (
            "MySQL named lock",
            &[
                ("GET_LOCK(?, 0)", "acquire the lock, if it is free"),
                SELECT,
                UPDATE,
                ("RELEASE_LOCK(?)", "release the lock"),
            ],
        ),
        Layered => ("Redis lock plus row lock", &[SET, LOCK_ROW, UPDATE, COMMIT, RELEASE]),
        Optimistic => (
            "Optimistic locking in Redis",
            &[
                ("WATCH inventory:item", "detect concurrent writes"),
                READ,
                ("MULTI", "begin a transaction"),
                ("DECRBY inventory:item 1", "queue the write"),
                ("EXEC", "commit, or retry if the stock has changed"),
            ],
        ),
        Atomic => (
            "Atomic Redis script",
            &[("EVALSHA <take>", "GET the stock, and DECRBY if enough is left")],
        ),
        Queue => (
            "Redis queue with one consumer",
            &[
                ("EVALSHA <enqueue>", "RPUSH the order to the queue"),
                ("GET inventory:item", "the consumer reads the stock, then does the work"),
                FENCED_WRITE,
            ],
        ),
        PostgresRow => ("PostgreSQL row lock", &[BEGIN, LOCK_ROW, UPDATE, COMMIT]),
        MysqlRow => ("MySQL row lock", &[BEGIN, LOCK_ROW, UPDATE, COMMIT]),
        PostgresOptimistic => ("Optimistic locking in PostgreSQL", VERSIONED),
        MysqlOptimistic => ("Optimistic locking in MySQL", VERSIONED),
        PostgresAtomic => ("Atomic PostgreSQL update", CONDITIONAL),
        MysqlAtomic => ("Atomic MySQL update", CONDITIONAL),
    };
    Protocol { title, commands }
}

impl Protocol {
    pub fn draw(&self) -> Markup {
        html! {
            div.commands {
                h3 { "Main commands of one purchase" }
                dl {
                    @for (command, purpose) in self.commands {
                        dt { code { (command) } } dd { (purpose) }
                    }
                }
            }
        }
    }
}
