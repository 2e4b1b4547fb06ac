//! The fixes that depend on the situation. None recommends what a strategy already has.

use locklab_shop::{
    registry::Definition,
    strategy::server::{Backend, Store},
};

pub const SATURATION: &str = "That delay is Locklab's, and not the lock's. Raise `--servers`, give \
    Locklab more CPU, or use fewer clients.";
/// The fix for a symptom of long holds, while Locklab lengthens them.
pub const LAGGING_HOLDS: &str = "Locklab's own delay lengthens each hold. Remove that delay first, \
    with fewer clients or more CPU.";

pub const RETRY_DELAY: &str = "Purchases slept between their attempts while the lock was free, \
    unless another Locklab instance held it. The cause is the retry delay: lower `base` and `cap`, \
    or use `retry=notify`.";

/// The fix for leases that expire before their release.
pub fn expiry(strategy: &Definition) -> &'static str {
    let rejects_stale_writes = strategy.has_fencing_token() || strategy.locks_rows();
    match (strategy.renews_leases, rejects_stale_writes) {
        // Whether it renews its lease or issues fencing tokens is up to its code.
        _ if strategy.is_custom => "Raise the TTL, or shorten the hold.",
        (false, false) if strategy.store == Store::Postgres => {
            "This strategy is correct only within its TTL. Raise the TTL, or use \
             `lock=postgres-row`, whose row lock cannot expire before the write."
        }
        (false, false) if strategy.store == Store::MySql => {
            "This strategy is correct only within its TTL. Raise the TTL, or use \
             `lock=mysql-row`, whose row lock cannot expire before the write."
        }
        (false, false) => {
            "This strategy is correct only within its TTL. Raise the TTL, or use `lock=watchdog`, \
             which renews its lease, or `lock=fenced`, which rejects stale writes."
        }
        (false, true) => {
            "The data store keeps an expired lease from overselling, but purchases may fail or \
             wait. Raise the TTL, or shorten the hold."
        }
        (true, false) => {
            "Renewal does not cover a long pause, or a backend that loses the lease. Raise the TTL \
             above the longest pause, or use `lock=fenced`, which rejects stale writes."
        }
        (true, true) if strategy.backend == Backend::ZooKeeper => {
            "Renewal does not cover a long pause, or a backend that loses the lease. Raise the TTL \
             above the longest pause. The TTL is capped at two thirds of \
             `--zookeeper-session-timeout`, so raise that too."
        }
        (true, true) => {
            "Renewal does not cover a long pause, or a backend that loses the lease. Raise the TTL \
             above the longest pause."
        }
    }
}

/// The fix for a lock that most purchases find held. No retry policy changes that.
pub fn contention(strategy: &Definition) -> &'static str {
    match strategy.store {
        Store::Redis => {
            "Shorten the critical section, spread the load over more products, or use \
             `lock=atomic`, which needs no lock."
        }
        Store::Postgres => {
            "Shorten the critical section, spread the load over more products, or use \
             `lock=postgres-atomic`, which needs no separate lock."
        }
        Store::MySql => {
            "Shorten the critical section, spread the load over more products, or use \
             `lock=mysql-atomic`, which needs no separate lock."
        }
    }
}

/// The cause and the fix for a `reason` of `locklab_requests_shed_total`.
pub fn shedding(reason: &str) -> (&'static str, &'static str) {
    match reason {
        "queue_full" => (
            "the queue of `lock=queue` was too long",
            "Use fewer clients, send a longer `wait`, or raise `--queue-max`.",
        ),
        "forsaken" => (
            "it was overloaded, and their clients had disconnected",
            "Use fewer clients, or raise `--max-in-flight`.",
        ),
        _ => (
            "it was at a resource limit",
            "Use fewer clients, or raise the limit that the 503 names, such as `--max-in-flight`.",
        ),
    }
}
