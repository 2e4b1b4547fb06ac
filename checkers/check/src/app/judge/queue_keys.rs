//! Tells the application's Redis keys from a queue's bookkeeping.

use std::collections::BTreeSet;

use crate::app::{
    judge::outcome::Run,
    model::{history::History, redis_key::KeyChange},
};

/// The changed keys that are compared as rows are, if Redis is the only store.
pub(super) fn other_changes<'a>(
    run: &'a History,
    read_keys: &BTreeSet<Vec<u8>>,
) -> impl Iterator<Item = &'a KeyChange> {
    let queue_keys = &run.state.queue_keys;
    // A library keeps its keys under one prefix, as in `rq:job:…`. The application may share it.
    let is_bookkeeping = |key: &Vec<u8>| {
        let shares_prefix = queue_keys.iter().any(|other| prefix(other) == prefix(key));
        queue_keys.contains(key) || shares_prefix && !read_keys.contains(key)
    };
    run.state.key_changes.iter().flatten().filter(move |change| !is_bookkeeping(&change.key.1))
}

fn prefix(key: &[u8]) -> Option<&[u8]> {
    key.split(|byte| !byte.is_ascii_alphabetic()).find(|word| !word.is_empty())
}

/// The keys that every one of these runs reads, outside of a worker's polls.
pub(super) fn read_keys(serial: &[Run]) -> BTreeSet<Vec<u8>> {
    let keys = |run: &Run| {
        let reads = run.steps.iter().filter(|step| step.is_read() && !step.is_poll);
        BTreeSet::from_iter(reads.flat_map(|step| step.statement.keys.clone()))
    };
    serial.iter().map(keys).reduce(|shared, next| &shared & &next).unwrap_or_default()
}
