//! The anomaly `leaked-permit`. A semaphore that is only a counter does not know its holders, so
//! the permit of a crashed holder never returns (redisson 4462, solid_queue 761).

use serde_json::json;
use tokio::time::{self, Instant};

use super::private_redis::{LONG_TTL, PrivateRedis, SHORT_TTL, granted};
use crate::{STEP_TIMEOUT, ScenarioError};
use locklab_locks::{Semaphore, lease::metrics::LeaseMetrics};
use locklab_report::{Claim, Part};

const PERMITS: u32 = 3;
/// Takes a permit from a counter. KEYS: counter. ARGV: permits.
const TAKE: &str = "if redis.call('INCR', KEYS[1]) <= tonumber(ARGV[1]) then return 1 end
    redis.call('DECR', KEYS[1]) return 0";

/// In each case, one worker keeps its permit, and a second one crashes or releases. Then new
/// workers take all the permits that they can get.
pub async fn reproduce(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    let (usable, ttl_ms) = with_counter(redis, "crashed", true).await?;
    let expiry = if ttl_ms < 0 { "has no TTL".to_owned() } else { format!("lasts {ttl_ms} ms") };
    part.check(
        Claim::new(
            "permit-leaked",
            "if permits are counted with INCR and DECR, a crashed worker's permit never returns",
        ),
        format!("{usable} of {PERMITS} permits can be used after the crash. The counter {expiry}"),
        usable == PERMITS - 1 && ttl_ms < 0,
    );
    part.evidence.push(json!({ "case": "counter, crash", "usable": usable, "pttl": ttl_ms }));

    let (usable, _) = with_counter(redis, "released", false).await?;
    part.check(
        Claim::control("control-no-crash", "if no worker crashes, the counter loses no permit"),
        format!("{usable} of {PERMITS} permits can be used"),
        usable == PERMITS,
    );
    part.evidence.push(json!({ "case": "counter, release", "usable": usable }));

    let (usable, waited_ms) = with_deadlines(redis).await?;
    part.check(
        Claim::control(
            "control-deadlines",
            "if each permit has its own deadline (`Semaphore`), it returns after its TTL",
        ),
        format!(
            "{usable} of {PERMITS} permits were in use {waited_ms} ms after the crash. The TTL was \
             {} ms",
            SHORT_TTL.as_millis()
        ),
        usable == PERMITS,
    );
    part.evidence.push(json!({ "case": "semaphore", "usable": usable, "waited_ms": waited_ms }));
    Ok(())
}

/// The number of live holders at the end, and the counter's PTTL.
async fn with_counter(
    redis: &PrivateRedis,
    key: &str,
    crashes: bool,
) -> Result<(u32, i64), ScenarioError> {
    let permits = PERMITS.to_string();
    let take = async || redis.send::<u32>(&["EVAL", TAKE, "1", key, &permits]).await;
    let mut holders = take().await?;
    take().await?;
    if crashes {
        time::sleep(SHORT_TTL).await;
    } else {
        redis.send::<i64>(&["DECR", key]).await?;
    }
    for _ in 0..PERMITS {
        holders += take().await?;
    }
    Ok((holders, redis.send(&["PTTL", key]).await?))
}

/// The number of live holders at the end, and the time from the crash to the last grant, in ms.
async fn with_deadlines(redis: &PrivateRedis) -> Result<(u32, u64), ScenarioError> {
    let semaphore = Semaphore::new(redis.client(), LeaseMetrics::noop());
    let take = async |ttl| semaphore.acquire_within("partner", PERMITS, ttl, STEP_TIMEOUT).await;
    let mut holders = vec![granted(take(LONG_TTL).await)?];
    granted(take(SHORT_TTL).await)?.crash();
    let crashed = Instant::now();
    for _ in 1..PERMITS {
        holders.extend(take(LONG_TTL).await?);
    }
    let waited_ms = crashed.elapsed().as_millis() as u64;
    // One more than the limit must fail.
    holders.extend(semaphore.try_acquire("partner", PERMITS, LONG_TTL).await?);
    Ok((holders.len() as u32, waited_ms))
}
