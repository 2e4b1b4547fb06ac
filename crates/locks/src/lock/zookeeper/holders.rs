//! Lock inspection for ZooKeeper: the holder is the owner of the oldest node.

use async_trait::async_trait;
use futures_util::future::try_join_all;

use super::{
    paths::{parent, prefix},
    protocol::ZooKeeperLock,
};
use crate::{
    clients::metrics::Op,
    error::BackendError,
    lock::holders::{Expiry, Holder, Holders, Owner, shell_word},
    name::Name,
    token::OwnerToken,
};

/// The owner of a node, which is the node's name without its number. Curator's mark `_c_` is left
/// out too, because it says nothing about the owner.
fn owner(node: &str) -> Owner {
    let name = node.trim_prefix("_c_");
    Owner::Token(name.trim_end_matches(|it: char| it.is_ascii_digit() || it == '-').to_owned())
}

#[async_trait]
impl Holders for ZooKeeperLock {
    fn called(&self, name: &Name) -> String {
        parent(name)
    }

    fn owner(&self, token: &OwnerToken) -> Option<Owner> {
        Some(owner(&prefix(token)))
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let session = &self.zookeeper.session()?;
        let holder = |name| async move {
            let nodes = self.ordered_contenders(Op::Look, session, name).await?;
            let queue = Some((nodes.len() as u64).saturating_sub(1));
            let holder = |node| Holder { owner: owner(node), ends: Expiry::WithHolder, queue };
            Ok(nodes.first().map(String::as_str).map(holder))
        };
        try_join_all(names.iter().map(holder)).await
    }

    async fn clear_command(
        &self,
        name: &Name,
        owner: &Owner,
    ) -> Result<Option<String>, BackendError> {
        let session = self.zookeeper.session()?;
        let nodes = self.ordered_contenders(Op::Look, &session, name).await?;
        let node = nodes.first().filter(|node| self::owner(node) == *owner);
        let path = node.map(|node| format!("{}/{node}", parent(name)));
        Ok(path.map(|path| format!("zkCli.sh delete {}", shell_word(&path))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn node_name_identifies_owner() {
        let token = OwnerToken::random();
        let node = format!("{}0000000007", prefix(&token));
        assert_eq!(owner(&node), owner(&prefix(&token)));
        assert_ne!(owner(&node), owner(&prefix(&OwnerToken::random())));
        assert_eq!(owner("82a1ffe0__lock__0000000012").to_string(), "82a1ff…");
    }
}
