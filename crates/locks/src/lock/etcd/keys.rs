//! The key layout and lease ids of the etcd lock, and range queries over its keys.

use etcd_client::{
    GetOptions, KeyValue, ResponseHeader, SortOrder, SortTarget, TxnOpResponse, TxnResponse,
};

use crate::{lock::Claim, name::Name, token::OwnerToken};

/// How many digits of a token make the id of a lease: 64 bits, less the sign.
const ID_DIGITS: usize = 16;

/// The key prefix of a lock.
pub fn prefix(name: &Name) -> String {
    format!("locklab/{name}/")
}

/// The id of a claim's lease. It derives from the token, so a lease can be revoked even if the
/// reply to its grant was lost.
pub fn lease_id(token: &OwnerToken) -> i64 {
    let bits = u64::from_str_radix(&token.as_str()[..ID_DIGITS], 16).unwrap_or_default();
    // With the id 0, etcd would choose one itself.
    ((bits >> 1) as i64).max(1)
}

pub fn key(claim: &Claim) -> String {
    format!("{}{:x}", prefix(&claim.name), lease_id(&claim.token))
}

pub fn is_of(claim: &Claim, found: &KeyValue) -> bool {
    found.key() == key(claim).as_bytes()
}

/// Selects the oldest key below a prefix.
pub fn oldest() -> GetOptions {
    GetOptions::new().with_prefix().with_sort(SortTarget::Create, SortOrder::Ascend).with_limit(1)
}

/// Selects the newest key below a prefix that is older than a revision: a waiter waits for its
/// deletion.
pub fn newest_before(revision: i64) -> GetOptions {
    GetOptions::new()
        .with_prefix()
        .with_max_create_revision(revision - 1)
        .with_sort(SortTarget::Create, SortOrder::Descend)
        .with_limit(1)
}

/// The key that a Range in a transaction returned, by the index of its response.
pub fn found(response: &TxnResponse, place: usize) -> Option<KeyValue> {
    match response.op_responses().into_iter().nth(place) {
        Some(TxnOpResponse::Get(mut found)) => found.take_kvs().pop(),
        _ => None,
    }
}

/// The store revision in the response header, which every response has.
pub fn revision(response: &TxnResponse) -> i64 {
    response.header().map_or(0, ResponseHeader::revision)
}

#[cfg(test)]
mod tests {
    use std::collections::HashSet;

    use super::*;

    #[test]
    fn lease_ids_are_unique_and_positive() {
        let ids: HashSet<i64> = (0..1_000).map(|_| lease_id(&OwnerToken::random())).collect();
        assert!(ids.len() == 1_000 && ids.iter().all(|id| *id > 0));
    }
}
