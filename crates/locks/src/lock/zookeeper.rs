//! `zookeeper`: each contender has an ephemeral sequential node, and the lowest sequence number
//! holds the lock.
//!
//! - Algorithm: the layout of Curator's InterProcessMutex. Under /locklab/{product}, each contender
//!   has an ephemeral sequential node `_c_{GUID}-lock-{number}`. Only the number counts, so clients
//!   that name their nodes differently, such as kazoo, contend with this lock. A caller that does
//!   not wait does not queue: it deletes its node again if it is not the first. A renewal checks
//!   that the node exists and belongs to the current session. The fencing token is the transaction
//!   that created the node (czxid): under a new parent, sequence numbers restart, and the czxid
//!   does not. Near 2³¹, where ZooKeeper's counter stops, contenders are ordered by czxid too,
//!   which takes one exists for each.
//! - Guarantees: no oversell, even when work or a pause exceeds the session: a stale writer is
//!   `fenced`. Recovers while a majority of the servers is up: a request that a reconnect loses is
//!   sent again.
//! - Does not guarantee: a reply within the timeout. While the connected server or the leader is
//!   silent, purchases fail as `unavailable`. Nor anything once the ensemble is recreated, because
//!   transaction ids restart: every writer is `fenced` until the product is reset. Nor that a
//!   crashed holder blocks others for at most `ttl`: the session timeout decides that. Nor that
//!   others acquire the lock while a holder ignores that its lease is lost: the node lasts as long
//!   as the session.
//! - Clock: all nodes of this process belong to one session. It expires when ZooKeeper's leader has
//!   seen no heartbeat for the session timeout, and followers forward heartbeats with a delay. So a
//!   lease lasts for `ttl` or two thirds of the session timeout, whichever is shorter. Its deadline
//!   counts from our monotonic clock before the node was created or last seen. While disconnected,
//!   the node cannot be checked, and the deadline stops the work.
//! - Cancellation: safe at every await. The GUID is the claim's token, so the release task finds
//!   the node even if a reply was lost. A create without a reply is retried only if a lookup finds
//!   no node, which works because requests of one session are processed in order. A claim with a
//!   crash fault has its own session, which the crash abandons as a real one would.
//! - Commands sent: getChildren if the lock is probably busy, create2, getChildren, and delete if
//!   the node was not the first; createContainer if the product has no parent node yet. To renew,
//!   every ttl/3: sync, exists. To release: delete. After a command without an answer, the node is
//!   looked for with sync and getChildren. By waiters: create2; then getChildren, and getData with
//!   a watch of the node just before, until theirs is the first. By a reset: sync, getChildren,
//!   delete of each. To show holders: getChildren.
//!
//! # Example
//!
//! ```no_run
//! # use std::time::Duration;
//! use locklab_locks::Locks;
//!
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! let locks = Locks::zookeeper("10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181").await?;
//! if let Some(lease) = locks.acquire("leader", Duration::from_secs(5)).await? {
//!     println!("leads under {:?}", lease.fencing_token());
//!     lease.ended().await;
//!     println!("{:?}", lease.release().await);
//! }
//! # Ok(()) }
//! ```

mod holders;
mod no_auth;
mod paths;
mod protocol;
mod sequence_numbers;

pub use self::protocol::ZooKeeperLock;
