//! Handles `NoAuth` errors on lock nodes that belong to another user.

use zookeeper_client::Error;

use super::paths::parent;
use crate::{error::BackendError, name::Name};

/// Maps `NoAuth` to `None`: the node's ACL denies access, which says nothing about the health of
/// the ensemble.
pub fn none_if_no_auth<T>(answer: Result<T, Error>) -> Result<Option<T>, Error> {
    match answer {
        Err(Error::NoAuth) => Ok(None),
        answer => answer.map(Some),
    }
}

/// The result for a lock's node, or an error if the node belongs to another user.
pub fn ours<T>(found: Option<Option<T>>, name: &Name) -> Result<Option<T>, BackendError> {
    if matches!(found, Some(None)) {
        let cause = format!(
            "the node {} belongs to another user (not authorized). Use the same user on all \
             clients of this lock, as in user:password@host:port. Alternatively, ask the node's \
             owner to delete it",
            parent(name)
        );
        return Err(BackendError::Refused { backend: "zookeeper", cause: cause.into() });
    }
    Ok(found.flatten())
}
