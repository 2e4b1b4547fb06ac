//! Lock inspection for etcd: the holder is the owner of the oldest key.

use async_trait::async_trait;
use etcd_client::{Client, KeyValue, Txn, TxnOp, TxnOpResponse};
use futures_util::future::join_all;
use tokio::time::Duration;

use super::{
    keys::{found, lease_id, oldest, prefix},
    protocol::EtcdLock,
};
use crate::{
    clients::metrics::Op,
    error::BackendError,
    lock::holders::{Expiry, Holder, Holders, Owner, shell_word},
    name::Name,
    token::OwnerToken,
};

impl EtcdLock {
    /// The holder of a lock, who owns its oldest key `first`. `keys` is how many keys the lock has.
    async fn holder_of(&self, first: KeyValue, keys: i64) -> Result<Holder, BackendError> {
        let id = first.lease();
        // This crate and `etcdctl lock` name a key by its lease. Keys of other clients may have no
        // lease.
        let ends = if id == 0 {
            Expiry::Never
        } else {
            let request =
                |mut client: Client| async move { client.lease_time_to_live(id, None).await };
            let left = self
                .etcd
                .command_or_not_found(Op::Look, request)
                .await?
                .map_or(0, |lease| lease.ttl());
            Expiry::After(Duration::from_secs(left.max(0).unsigned_abs()))
        };
        let queue = Some(keys.max(1).unsigned_abs() - 1);
        Ok(Holder { owner: Owner::Token(format!("{id:x}")), ends, queue })
    }
}

/// A key as a string literal of Go, which is what `etcdctl txn` reads.
fn quoted(key: &[u8]) -> String {
    let escaped = key.iter().map(|&byte| match byte {
        _ if byte.is_ascii_alphanumeric() || b"/_-.:".contains(&byte) => char::from(byte).into(),
        _ => format!(r"\x{byte:02x}"),
    });
    format!("\"{}\"", escaped.collect::<String>())
}

#[async_trait]
impl Holders for EtcdLock {
    fn called(&self, name: &Name) -> String {
        prefix(name)
    }

    fn owner(&self, token: &OwnerToken) -> Option<Owner> {
        Some(Owner::Token(format!("{:x}", lease_id(token))))
    }

    async fn held(&self, names: &[Name]) -> Result<Vec<Option<Holder>>, BackendError> {
        let firsts: Vec<TxnOp> =
            names.iter().map(|name| TxnOp::get(prefix(name), Some(oldest()))).collect();
        let found = self.transact(Op::Look, &Txn::new().and_then(firsts)).await?;
        let holder = |found: TxnOpResponse| async move {
            let TxnOpResponse::Get(mut found) = found else { return Ok(None) };
            let keys = found.count();
            match found.take_kvs().pop() {
                Some(first) => self.holder_of(first, keys).await.map(Some),
                None => Ok(None),
            }
        };
        join_all(found.op_responses().into_iter().map(holder)).await.into_iter().collect()
    }

    async fn clear_command(
        &self,
        name: &Name,
        owner: &Owner,
    ) -> Result<Option<String>, BackendError> {
        let first = Txn::new().and_then([TxnOp::get(prefix(name), Some(oldest()))]);
        let first = found(&self.transact(Op::Look, &first).await?, 0);
        let first = first.filter(|it| *owner == Owner::Token(format!("{:x}", it.lease())));
        Ok(first.map(|first| {
            // A session uses the same key for each of its holds, so only the revision names one.
            let key = quoted(first.key());
            let condition = shell_word(&format!("create({key}) = \"{}\"", first.create_revision()));
            let delete = shell_word(&format!("del {key}"));
            format!(r"printf '%s\n\n%s\n\n\n' {condition} {delete} | etcdctl txn")
        }))
    }
}
