//! Monitors each member's database size against its quota. The cluster rejects writes as soon as
//! one member is full, so operators need advance warning.

use etcd_client::Client;
use futures_util::future::join_all;
use tokio::time::{self, Duration};

use crate::clients::metrics::BackendMetrics;

/// The poll interval, and the timeout of a poll. Members fill up slowly.
const POLL_INTERVAL: Duration = Duration::from_secs(10);
/// etcd's default backend quota, in bytes.
const DEFAULT_QUOTA: i64 = 2 << 30;

/// Periodically records the quota usage of the fullest member. Never returns.
pub(super) async fn watch(members: &[Client], metrics: &BackendMetrics) {
    loop {
        let usages = join_all(members.iter().cloned().map(read_usage)).await;
        metrics.full(usages.into_iter().flatten().reduce(f64::max));
        time::sleep(POLL_INTERVAL).await;
    }
}

/// How full a member is. `None` if it does not say so.
async fn read_usage(mut member: Client) -> Option<f64> {
    let status = time::timeout(POLL_INTERVAL, member.status()).await.ok()?.ok()?;
    fullness(status.db_size(), status.db_size_quota(), status.storage_version())
}

/// How full a member is that holds so many bytes. `None` if it does not say how many it may hold,
/// or may hold any number.
fn fullness(size: i64, quota: i64, storage_version: &str) -> Option<f64> {
    let quota = match quota {
        // Versions before 3.6 report neither a quota nor this version. Later ones report 0 for the
        // default.
        0 if !storage_version.is_empty() => DEFAULT_QUOTA,
        quota => quota,
    };
    (quota > 0).then(|| size as f64 / quota as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn usage_needs_a_known_quota() {
        assert_eq!(fullness(1 << 30, 4 << 30, "3.6.0"), Some(0.25));
        assert_eq!(fullness(1 << 30, 0, "3.6.0"), Some(0.5), "the default");
        assert_eq!(fullness(1 << 30, 0, ""), None, "before 3.6");
        assert_eq!(fullness(1 << 30, -1, "3.6.0"), None, "no quota");
    }
}
