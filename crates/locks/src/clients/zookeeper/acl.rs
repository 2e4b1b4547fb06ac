//! The ACLs of lock nodes, and a check for the permission to create them.

use zookeeper_client::{Acl, Acls, Client, CreateMode, Error, Permission, Stat};

/// A node that every ensemble has.
const ROOT: &str = "/";
/// The parent of all locks.
const LOCKS: &str = "/locklab";
/// The ACL without a user: anyone may do anything, such as delete nodes in a reset.
pub const OPEN: &[Acl] = &[Acl::new_const(Permission::ALL, "world", "anyone")];
/// The ACL with a user: others can only read, which lets them see their place in the queue.
pub const CREATOR_ACL: &[Acl] = &[
    Acl::new_const(Permission::ALL, "auth", ""),
    Acl::new_const(Permission::READ, "world", "anyone"),
];
/// Why the ensemble denies access.
pub const PERMISSION_DENIED: &str = "the user cannot create nodes under /locklab (not authorized). Grant \
    access with `setAcl /locklab`, or use another user, as in user:password@host:port";

/// Whether a node exists, from the reply to `exists`. Since 3.8.4 and 3.9.2, it rejects that call
/// without read permission, but only if the node exists.
///
/// # Errors
/// ZooKeeper did not say whether the node exists.
pub fn node_exists(found: Result<Option<Stat>, Error>) -> Result<bool, Error> {
    match found {
        Err(Error::NoAuth) => Ok(true),
        found => Ok(found?.is_some()),
    }
}

/// Asks whether we may create nodes where locks are. Nothing is created.
///
/// # Errors
/// [`Error::NoAuth`]: we may not. Any other error: the ensemble did not say.
pub async fn may_create(session: &Client, acls: Acls<'_>) -> Result<(), Error> {
    let parent = if node_exists(session.check_stat(LOCKS).await)? { LOCKS } else { ROOT };
    let path = if parent == LOCKS { "/locklab/.locklab" } else { LOCKS };
    let options = CreateMode::Persistent.with_acls(acls);
    let mut writer = session.new_multi_writer();
    writer.add_create(path, &[], &options)?;
    // No node has this version, so the transaction fails as a whole.
    writer.add_check_version(path, i32::MAX)?;
    match writer.commit().await.map_err(Error::from) {
        Err(error @ (Error::NoAuth | Error::ConnectionLoss)) => Err(error),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Locks need no more than the right to create nodes, so other users' nodes are not read.
    #[test]
    fn a_node_that_may_not_be_read_exists() {
        assert_eq!(node_exists(Err(Error::NoAuth)), Ok(true));
        assert_eq!(node_exists(Ok(None)), Ok(false));
        assert_eq!(node_exists(Err(Error::ConnectionLoss)), Err(Error::ConnectionLoss));
    }
}
