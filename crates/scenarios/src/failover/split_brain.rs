//! Split brain: the primary stays up, but is partitioned from its replicas and Sentinels, together
//! with one buyer. The other buyer uses a new primary.

use serde_json::json;
use tokio::time::{Duration, Instant};
use tokio::try_join;

use super::{Context, buyer_pair::Pair, sentinel_deployment::Replicated};
use crate::{
    Progress, ScenarioError,
    harness::{faults::proxy::LinkMode, two_buyers::TwoBuyerRun},
};
use locklab_locks::step::Step;
use locklab_report::{Claim, Part};
use locklab_shop::{measure::clock::millis, outcome::Outcome, strategy::StrategyId};

/// The default of `min-replicas-max-lag`, in seconds.
const LAG_DEFAULT: u32 = 10;
/// A shorter lag, so that the old primary rejects writes before a new one is promoted.
const LAG: u32 = 1;
/// Sentinel's `down-after-milliseconds` when the old primary must reject writes first.
const DOWN_AFTER_MS: &str = "5000";

/// What should stop a partitioned primary from accepting writes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Guard {
    None,
    /// `min-replicas-to-write` takes effect before a new primary is promoted.
    InTime,
    /// `min-replicas-to-write` takes effect only after a new primary is promoted.
    TooLate,
}

/// The observations of a partitioned primary.
struct SplitBrainRun {
    two_buyer_run: TwoBuyerRun,
    /// How long both primaries accepted writes.
    dual_primary_time: Duration,
    /// The time from the partition until the old primary rejected writes, if it did so in time.
    refused: Duration,
}

/// Partitions the primary, once per guard.
pub async fn split(context: &Context<'_>, part: &mut Part) -> Result<(), ScenarioError> {
    let _progress = Progress::spinner("Partitioning the Redis primary");
    let (mut unguarded, late) = try_join!(cut(context, Guard::None), cut(context, Guard::TooLate))?;
    let guarded = cut(context, Guard::InTime).await?;
    unguarded.two_buyer_run.draw(part);
    part.measure(
        "split-brain-time",
        "split-brain duration",
        "ms",
        vec![millis(unguarded.dual_primary_time)],
    );
    let claim =
        Claim::new("oversell", "each primary grants the lock, so two buyers hold it and oversell");
    unguarded.two_buyer_run.check(part, claim, unguarded.two_buyer_run.is_oversold());
    let name = "time until the isolated primary rejects writes (min-replicas-max-lag 1)";
    part.measure("rejection-time", name, "ms", vec![millis(guarded.refused)]);
    let claim = Claim::new(
        "min-replicas-in-time",
        "with min-replicas-to-write 1, there is no oversell if the old primary starts rejecting \
         writes before a replica is promoted",
    );
    let is_met = guarded.two_buyer_run.is_sold_once([Outcome::Unavailable, Outcome::Sold]);
    guarded.two_buyer_run.check(part, claim, is_met);
    let claim = Claim::new(
        "min-replicas-too-late",
        "with min-replicas-to-write 1, the old primary can still grant a lock before it starts \
         rejecting writes. That lock causes an oversell",
    );
    late.two_buyer_run.check(part, claim, late.two_buyer_run.is_oversold());
    Ok(())
}

/// Runs the first buyer on the old primary's side of the partition, and the second on the other.
async fn cut(context: &Context<'_>, guard: Guard) -> Result<SplitBrainRun, ScenarioError> {
    let mut redis = Replicated::start().await?;
    let lag = if guard == Guard::InTime { LAG } else { LAG_DEFAULT };
    if guard != Guard::None {
        redis.configure_primary("min-replicas-max-lag", &lag.to_string()).await?;
        redis.configure_primary("min-replicas-to-write", "1").await?;
    }
    if guard == Guard::InTime {
        redis.configure_sentinels("down-after-milliseconds", DOWN_AFTER_MS).await?;
    }
    // The partitioned client reaches no Sentinel, so it stays with the old primary.
    let urls = [&*redis.primary.url(), &redis.url];
    let pair = Pair::open(context, (StrategyId::Safe, 1), urls, &|_| ()).await?;
    redis.cut_off();
    let cut = Instant::now();
    let mut dual_primary_time = Duration::ZERO;
    let mut refused = Duration::ZERO;
    let first = match guard {
        Guard::None => {
            redis.until_replaced(&[]).await?;
            pair.first(Step::Work).await?
        }
        Guard::InTime => {
            redis.until_refused().await?;
            refused = cut.elapsed();
            redis.until_replaced(&[]).await?;
            pair.first(Step::Work).await?
        }
        Guard::TooLate => {
            let first = pair.first(Step::Work).await?;
            redis.until_replaced(&[]).await?;
            first
        }
    };
    let replaced = Instant::now();
    let second = pair.second().await?;
    let (first, _) = first.end().await?;
    if guard == Guard::None {
        // The Sentinels reach the old primary again, and demote it to a replica.
        redis.front.set_mode(LinkMode::All);
        redis.until_refused().await?;
        dual_primary_time = replaced.elapsed().saturating_sub(second.work);
    }
    let conditions = json!({
        "lock": StrategyId::Safe.name(),
        "min_replicas_to_write": u8::from(guard != Guard::None),
        "min_replicas_max_lag_s": lag, "two_primaries_ms": dual_primary_time.as_millis() as u64,
    });
    let two_buyer_run = pair.summarize([first, second], redis.roles, conditions).await?;
    Ok(SplitBrainRun { two_buyer_run, dual_primary_time, refused })
}
