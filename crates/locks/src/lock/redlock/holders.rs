//! Lock inspection for Redlock: the holder is the owner that a majority of nodes reports.

use std::{cmp::Reverse, collections::HashMap, sync::Arc};

use async_trait::async_trait;
use tokio::time::Duration;

use super::RedlockLock;
use crate::{
    clients::redis::RedisClient,
    error::BackendError,
    lock::{
        holders::{Expiry, Holder, Holders, Owner},
        safe::{self, lock_key},
    },
    name::Name,
};

/// The holder that at least `quorum` nodes report for one lock.
fn majority_holder(votes: impl Iterator<Item = Holder>, quorum: usize) -> Option<Holder> {
    let mut by_owner: HashMap<Owner, Vec<Expiry>> = HashMap::new();
    for Holder { owner, ends, .. } in votes {
        by_owner.entry(owner).or_default().push(ends);
    }
    let (owner, mut ends) = by_owner.into_iter().find(|(_, votes)| votes.len() >= quorum)?;
    // The lock is free once the key has expired on enough nodes that the rest are no majority. A
    // key without a TTL never expires.
    ends.sort_unstable_by_key(|ends| match ends {
        Expiry::After(left) => Reverse(*left),
        Expiry::WithHolder | Expiry::Never => Reverse(Duration::MAX),
    });
    let ends = ends[quorum - 1];
    Some(Holder { owner, ends, queue: None })
}

#[async_trait]
impl Holders for RedlockLock {
    fn called(&self, name: &Name) -> String {
        let node = self.nodes.clients().first();
        node.map_or_else(String::new, |node| lock_key(node, name.as_str()).to_string())
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let query = |node: Arc<RedisClient>| async move {
            safe::held(&node, names.iter().map(Name::as_str)).await
        };
        let answers = self.majority(self.nodes.ask(query).await)?;
        let of_name = |index: usize| {
            let votes = answers.iter().filter_map(|held| held.get(index)?.clone());
            majority_holder(votes, self.nodes.quorum())
        };
        Ok((0..names.len()).map(of_name).collect())
    }

    async fn clear_command(
        &self,
        name: &Name,
        owner: &Owner,
    ) -> Result<Option<String>, BackendError> {
        let query = |node: Arc<RedisClient>| async move {
            safe::clear_command(&node, name.as_str(), owner).await
        };
        let command = self.majority(self.nodes.ask(query).await)?.into_iter().flatten().next();
        Ok(command.map(|command| format!("{command} # on every Redlock node")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn vote(owner: &str, ms: Option<u64>) -> Holder {
        let ends = ms.map_or(Expiry::Never, |ms| Expiry::After(Duration::from_millis(ms)));
        Holder { owner: Owner::Token(owner.to_owned()), ends, queue: None }
    }

    #[test]
    fn majority_determines_holder_and_expiry() {
        let of = |votes: &[Holder]| majority_holder(votes.iter().cloned(), 2);
        assert_eq!(of(&[vote("a", Some(5)), vote("b", Some(5))]), None, "the votes are split");
        let three = [vote("a", Some(1)), vote("a", Some(9)), vote("a", Some(5))];
        assert_eq!(of(&three), Some(vote("a", Some(5))), "then one node is left");
        let stuck = [vote("a", None), vote("a", Some(9)), vote("a", Some(5))];
        assert_eq!(of(&stuck), Some(vote("a", Some(9))));
        assert_eq!(of(&[vote("a", None), vote("a", None)]), Some(vote("a", None)));
    }
}
