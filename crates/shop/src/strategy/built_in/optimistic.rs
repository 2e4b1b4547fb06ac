//! `optimistic`: optimistic locking in Redis, with WATCH.
//!
//! [`crate::lock_free::optimistic`] has the algorithm and its guarantees.

use std::sync::Arc;

use crate::{
    backends::redis_acl::OPTIMISTIC_COMMAND,
    lock_free::optimistic::Optimistic,
    strategy::{
        Exclusion,
        definition::{Constructor, Definition},
    },
};

pub(super) fn definition() -> Definition {
    let build = Constructor::LockFree(|backends| {
        Ok(Arc::new(Optimistic::new(Arc::clone(&backends.redis))))
    });
    Definition::new("optimistic", Exclusion::Version, build)
        .needs(OPTIMISTIC_COMMAND)
        .title("Optimistic locking in Redis")
        .summary("The request uses WATCH and MULTI/EXEC, and retries if the stock has changed.")
        .fails("When many requests conflict, their retries waste work.")
        .colour("#009874")
        .commands(&[
            ("WATCH inventory:item", "detect concurrent writes"),
            ("GET inventory:item", "read the stock, then do the work"),
            ("MULTI", "begin a transaction"),
            ("DECRBY inventory:item 1", "queue the write"),
            ("EXEC", "commit, or retry if the stock has changed"),
        ])
        // PING, WATCH and read, MULTI to EXEC.
        // Needed: read, write.
        .round_trips(3, 2)
}
