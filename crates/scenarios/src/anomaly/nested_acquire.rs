//! The anomaly `nested-acquire`. Code that holds a lock calls a function that acquires the same
//! lock. Unless the lock is reentrant, the function waits for its own caller.

use serde_json::json;
use tokio::time::{Duration, Instant};

use super::private_redis::{LONG_TTL, PrivateRedis, granted};
use crate::ScenarioError;
use locklab_locks::{
    Locks, OwnerToken, ReentrantLock, lease::metrics::LeaseMetrics, lock::watchdog::WatchdogLock,
};
use locklab_report::{Claim, Part};

const NAME: &str = "order-7";
/// The timeout of the nested acquire.
const WAIT: Duration = Duration::from_secs(1);

pub async fn reproduce(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    plain(redis, part).await?;
    reentrant(redis, part).await
}

async fn plain(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    let locks = Locks::new(WatchdogLock::new(redis.client()), LeaseMetrics::noop());
    let outer = granted(locks.acquire(NAME, LONG_TTL).await)?;
    let started = Instant::now();
    let is_nested = locks.acquire_within(NAME, LONG_TTL, WAIT).await?.is_some();
    let waited_ms = started.elapsed().as_millis() as u64;
    let holder: Option<String> = redis.send(&["GET", &format!("lock:{NAME}")]).await?;
    let is_own = holder.as_deref() == Some(outer.token().as_str());
    part.check(
        Claim::new(
            "self-deadlock",
            "if a lock is not reentrant, a nested acquire waits for its own caller until it times \
             out",
        ),
        format!(
            "the nested acquire {} after {waited_ms} ms. The key had {} token",
            if is_nested { "succeeded" } else { "timed out" },
            if is_own { "its caller's" } else { "another" },
        ),
        !is_nested && is_own,
    );
    part.evidence.push(json!({ "case": "watchdog", "nested": is_nested, "waited_ms": waited_ms }));
    let _ = outer.release().await;
    Ok(())
}

async fn reentrant(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    let lock = ReentrantLock::new(redis.client(), LeaseMetrics::noop());
    let owner = OwnerToken::random();
    let other = OwnerToken::random();
    let outer = granted(lock.acquire(NAME, &owner, LONG_TTL).await)?;
    let inner = lock.try_acquire(NAME, &owner, LONG_TTL).await?;
    let is_nested = inner.is_some();
    let words = |is_granted| if is_granted { "got the lock" } else { "was rejected" };
    part.check(
        Claim::control(
            "control-same-owner",
            "if both acquires pass the same owner (`ReentrantLock`), the nested one succeeds",
        ),
        format!("the nested acquire {} at its first attempt", words(is_nested)),
        is_nested,
    );
    if let Some(inner) = inner {
        let _ = inner.release().await;
    }
    let after_inner = lock.try_acquire(NAME, &other, LONG_TTL).await?.is_some();
    let _ = outer.release().await;
    let after_outer = lock.try_acquire(NAME, &other, LONG_TTL).await?.is_some();
    part.check(
        Claim::control(
            "control-other-owner",
            "the reentrant lock excludes another owner until the last release",
        ),
        format!(
            "the other owner {} after the inner release, and {} after the outer one",
            words(after_inner),
            words(after_outer)
        ),
        !after_inner && after_outer,
    );
    part.evidence.push(json!({
        "case": "reentrant-lock",
        "nested": is_nested,
        "free_after_inner": after_inner,
        "free_after_outer": after_outer,
    }));
    Ok(())
}
