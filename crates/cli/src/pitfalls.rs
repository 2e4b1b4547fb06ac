//! The flags of `locklab pitfalls`.

use clap::{Parser, ValueEnum};
use tokio::time::Duration;

use super::{lock_flag::StrategyFilter, parsers::ttl, race::RunArgs};
use locklab_shop::strategy::StrategyId;

/// Show the two bugs of a lock made of SETNX, EXPIRE and DEL
///
/// `naive` has both bugs. `safe` fixes them: it sets the key and its TTL in one command, and
/// deletes the key only if it still has the holder's token.
#[derive(Debug, Clone, Parser)]
#[command(name = Self::NAME)]
#[non_exhaustive]
pub struct PitfallsArgs {
    /// The bugs to run, separated by commas [default: both]
    #[arg(long = "part", value_name = "PART", value_enum, value_delimiter = ',',
          default_values_t = Pitfall::value_variants(), hide_default_value = true)]
    pub parts: Vec<Pitfall>,

    /// Redis locks to test, separated by commas. Locklab tests one lock at a time
    #[arg(long, default_value = "naive,safe", value_delimiter = ',',
          value_parser = StrategyFilter::RedisLock.parser())]
    pub lock: Vec<StrategyId>,

    /// TTL of the first buyer's lock
    #[arg(long, default_value = "500ms", value_parser = ttl)]
    pub ttl: Duration,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

impl PitfallsArgs {
    /// The name of the subcommand.
    pub const NAME: &str = "pitfalls";

    /// Whether the strategy's lock is a key in Redis.
    #[must_use]
    pub fn supports(strategy: StrategyId) -> bool {
        strategy.definition().has_redis_lock()
    }
}

/// A bug of the `naive` lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Pitfall {
    /// The holder dies between SETNX and EXPIRE, so the lock never expires.
    MissingTtl,
    /// A late holder's DEL frees the next holder's lock.
    LateRelease,
}
