//! Detects endpoints that belong to different clusters. Each cluster would grant the same lock, and
//! a client could reach either.

use etcd_client::{Client, GetOptions};
use tokio::time::{self, Duration};

/// How often the members are compared.
pub(super) const CHECK_INTERVAL: Duration = Duration::from_secs(10);
/// Why such endpoints cannot be used, and what to do.
pub(super) const SEPARATE_CLUSTERS: &str = "the endpoints hold different data, so two endpoints could grant the \
    same lock at once. List only members of one cluster, as shown by `etcdctl member list`";

/// The id of a member's cluster, and the revision of the data that the member has answered with.
type ClusterRevision = (u64, i64);

/// Whether two answers, of which the second was asked for after the first had arrived, are from
/// different clusters. Clusters may have the same id: it follows from the addresses by which
/// members know each other, and many are left at their default. But within a cluster, no answer is
/// older than the one before.
fn is_other_cluster((cluster, revision): ClusterRevision, next: ClusterRevision) -> bool {
    next.0 != cluster || next.1 < revision
}

/// Whether any members have different data. Those that do not answer in time are left out.
pub(super) async fn are_separate(members: &[Client], keys: &str, timeout: Duration) -> bool {
    if members.len() < 2 {
        return false;
    }
    let mut last = None;
    // The first member is queried again at the end, because it may be the one that is behind.
    for member in members.iter().chain(members.first()) {
        let Some(current) = read_revision(member.clone(), keys, timeout).await else { continue };
        if last.is_some_and(|last| is_other_cluster(last, current)) {
            return true;
        }
        last = Some(current);
    }
    false
}

/// Sends a linearizable read. `None` if the member does not reply, or returns an error.
async fn read_revision(
    mut member: Client,
    keys: &str,
    timeout: Duration,
) -> Option<ClusterRevision> {
    let request = member.get(keys, Some(GetOptions::new().with_count_only()));
    let response = time::timeout(timeout, request).await.ok()?.ok()?;
    response.header().map(|header| (header.cluster_id(), header.revision()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clusters_differ_by_their_id_or_by_their_data() {
        assert!(!is_other_cluster((1, 7), (1, 7)));
        assert!(!is_other_cluster((1, 7), (1, 8)), "another client has written meanwhile");
        assert!(is_other_cluster((1, 7), (2, 8)));
        assert!(is_other_cluster((1, 7), (1, 6)), "they have the same id, as by default");
    }
}
