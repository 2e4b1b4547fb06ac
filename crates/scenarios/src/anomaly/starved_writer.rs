//! The anomaly `starved-writer`. A read-write lock that admits a reader whenever no writer holds it
//! never becomes free while readers overlap, so a waiting writer starves.

use serde_json::json;

use super::private_redis::{LONG_TTL, PrivateRedis, granted};
use crate::{STEP_TIMEOUT, ScenarioError, poll};
use locklab_locks::{RwLock, lease::metrics::LeaseMetrics};
use locklab_report::{Claim, Part};

/// How many new readers may arrive while the writer waits.
const READERS: u32 = 100;
/// A read-preferring lock. KEYS: the number of readers, or -1 for a writer.
const READ: &str = "if redis.call('GET', KEYS[1]) == '-1' then return 0 end
    redis.call('INCR', KEYS[1]) return 1";
const WRITE: &str = "if (redis.call('GET', KEYS[1]) or '0') ~= '0' then return 0 end
    redis.call('SET', KEYS[1], -1) return 1";

/// What happened after the writer began to wait.
struct Wait {
    /// How many new readers got the lock before the writer.
    overtakers: u32,
    has_written: bool,
}

pub async fn reproduce(redis: &PrivateRedis, part: &mut Part) -> Result<(), ScenarioError> {
    let mut check = |claim: Claim, case: &str, wait: Wait, is_starved: bool| {
        let Wait { overtakers, has_written } = wait;
        let result = if has_written { "got the lock" } else { "was still waiting" };
        let expected = if is_starved { (READERS, false) } else { (0, true) };
        let seen = format!("the writer {result} after {overtakers} new readers");
        part.check(claim, seen, (overtakers, has_written) == expected);
        part.evidence.push(json!({ "case": case, "overtakers": overtakers, "wrote": has_written }));
    };
    check(
        Claim::new(
            "writer-starved",
            "if new readers may join current readers, overlapping readers starve a waiting writer",
        ),
        "overlapping readers",
        read_preferring(redis, "overlapping", true).await?,
        true,
    );
    check(
        Claim::control(
            "control-no-overlap",
            "if readers do not overlap, the writer gets the same lock",
        ),
        "consecutive readers",
        read_preferring(redis, "consecutive", false).await?,
        false,
    );
    check(
        Claim::control(
            "control-write-preferring",
            "if a waiting writer blocks new readers (`RwLock`), it is next",
        ),
        "rw-lock",
        write_preferring(redis).await?,
        false,
    );
    Ok(())
}

/// Each reader is replaced by a new one, and the writer retries after every release.
async fn read_preferring(
    redis: &PrivateRedis,
    key: &str,
    overlaps: bool,
) -> Result<Wait, ScenarioError> {
    let run = async |script: &str| redis.send::<u32>(&["EVAL", script, "1", key]).await;
    run(READ).await?;
    let mut wait = Wait { overtakers: 0, has_written: run(WRITE).await? == 1 };
    for _ in 0..READERS {
        if wait.has_written {
            break;
        }
        if overlaps {
            wait.overtakers += run(READ).await?;
        }
        redis.send::<i64>(&["DECR", key]).await?;
        wait.has_written = run(WRITE).await? == 1;
        if !overlaps {
            wait.overtakers += run(READ).await?;
        }
    }
    Ok(wait)
}

/// The same overlapping readers, for as long as the lock admits them.
async fn write_preferring(redis: &PrivateRedis) -> Result<Wait, ScenarioError> {
    let lock = RwLock::new(redis.client(), LeaseMetrics::noop());
    let mut reader = granted(lock.read("catalog", LONG_TTL).await)?;
    let readers = async {
        poll("the writer waits", async || {
            Ok(redis.send::<bool>(&["EXISTS", "rwlock-waiting:catalog"]).await?.then_some(()))
        })
        .await?;
        let mut overtakers = 0;
        while overtakers < READERS
            && let Some(next) = lock.try_read("catalog", LONG_TTL).await?
        {
            let _ = reader.release().await;
            reader = next;
            overtakers += 1;
        }
        let _ = reader.release().await;
        Ok::<_, ScenarioError>(overtakers)
    };
    let writer = async { Ok(lock.write_within("catalog", LONG_TTL, STEP_TIMEOUT).await?) };
    let (overtakers, writer) = tokio::try_join!(readers, writer)?;
    Ok(Wait { overtakers, has_written: writer.is_some() })
}
