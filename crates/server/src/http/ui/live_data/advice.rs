//! The fixes for expired leases and shed requests. None recommends what a strategy already has.

use locklab_shop::{
    registry::Definition,
    strategy::server::{Backend, Store},
};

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
