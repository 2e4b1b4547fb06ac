//! Node paths of the ZooKeeper lock, compatible with Curator.

use crate::{
    name::Name,
    token::{OwnerToken, Tag},
};

pub fn parent(name: &Name) -> String {
    // ZooKeeper rejects these two as node names. No lock name contains a percent sign.
    match name.as_str() {
        "." => "/locklab/%2E".to_owned(),
        ".." => "/locklab/%2E%2E".to_owned(),
        name => format!("/locklab/{name}"),
    }
}

/// The name prefix of a claim's node, derived from its token.
pub fn prefix(token: &OwnerToken) -> String {
    let digits = token.as_str();
    let parts = [&digits[..8], &digits[8..12], &digits[12..16], &digits[16..20], &digits[20..]];
    format!("_c_{}-lock-", parts.join("-"))
}

/// The tag of the claim that created a node, if it had one.
pub(super) fn tag(node: &str) -> Option<Tag> {
    Tag::from_token_suffix(node.rsplit_once("-lock-")?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nodes_are_named_as_curator_names_them() {
        let name = prefix(&OwnerToken::random());
        // This is what Curator's ProtectedUtils takes for a protected name.
        assert_eq!((name.len(), &name[..3], &name[39..]), (45, "_c_", "-lock-"));
        assert!([11, 16, 21, 26].iter().all(|at| name.as_bytes()[*at] == b'-'));
    }

    #[test]
    fn every_product_has_a_node_of_its_own() {
        let parent = |name: &str| parent(&name.parse().unwrap());
        assert_eq!(parent("p"), "/locklab/p");
        assert_eq!(parent("a.b:c-d_E"), "/locklab/a.b:c-d_E");
        assert_eq!((parent("."), parent("..")), ("/locklab/%2E".into(), "/locklab/%2E%2E".into()));
    }
}
