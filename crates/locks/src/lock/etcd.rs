//! `etcd`: each contender has a key attached to a lease, and the oldest key holds the lock.
//!
//! - Algorithm: the key layout of etcd's `clientv3/concurrency` package. A caller's key is
//!   locklab/{product}/ plus its lease id in hexadecimal, and the oldest key under that prefix
//!   holds the lock. So `etcdctl lock locklab/{product}` and every Mutex of that package contend
//!   with this lock. With `retry=notify` or `fifo`, a caller creates its key behind the others, and
//!   watches only its predecessor for deletion. It then checks again: the predecessor may have left
//!   the middle of the queue, and the caller's own lease may have expired, which other clients have
//!   overlooked (etcd #11456). A caller that gives up deletes its key. With any other policy, a
//!   caller does not queue: one transaction creates its key if there is no other. The lease is
//!   renewed while its owner works or waits, and is lost when the lease or the key is gone. The
//!   fencing token is the key's create revision.
//! - Guarantees: no oversell, even when work or a pause exceeds the lease: a stale writer is
//!   `fenced`. Tolerates a minority of members being down: a command without a reply is retried on
//!   another member, and again after a leader election. So every command must be idempotent.
//! - Does not guarantee: anything once the cluster is recreated, because revisions restart: every
//!   writer is `fenced` until the product is reset. Nor that a caller that does not queue ever gets
//!   the lock.
//! - Clock: deadline = monotonic clock before the lease was requested + ttl. etcd rounds up to
//!   whole seconds, with a minimum of 1.5 election timeouts (2 s by default). So it never expires a
//!   lease before our deadline, and a crashed holder blocks others until it does. A leader change
//!   restarts all leases.
//! - Cancellation: safe at every await. The lease id derives from the claim's token, so the release
//!   task can revoke the lease even if a reply was lost. The key is deleted with its lease, and a
//!   transaction that arrives later finds no lease.
//! - Commands sent: Range (the oldest key) if the lock is probably busy, LeaseGrant, Txn (create
//!   revision of the prefix = 0: put). To renew, every ttl/3: LeaseKeepAlive, Range. To release:
//!   Txn (create revision of the key > 0: delete), LeaseRevoke. By waiters: LeaseGrant, Txn (put;
//!   the oldest key). Then, until their key is the first: Txn (the own key; the newest before it)
//!   and Watch of the latter, in one stream for all waiters of a client, both again every 30 s, and
//!   LeaseKeepAlive every third of the lease. By a reset: Range, Txn (delete). To show holders: Txn
//!   (the oldest keys), LeaseTimeToLive.
//!
//! # Example
//!
//! ```no_run
//! # use std::time::Duration;
//! use locklab_locks::Locks;
//!
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let locks = Locks::etcd(["http://10.0.0.1:2379", "http://10.0.0.2:2379"]).await?;
//! if let Some(lease) = locks.acquire("leader", Duration::from_secs(5)).await? {
//!     println!("leads under {:?}", lease.fencing_token());
//!     lease.ended().await;
//!     println!("{:?}", lease.release().await);
//! }
//! # Ok(()) }
//! ```

mod holders;
mod keys;
mod protocol;

pub use self::protocol::EtcdLock;
