//! The flags of `locklab pitfalls`.

use clap::{Args, ValueEnum};
use tokio::time::Duration;

use super::{lock_flag::StrategyFilter, parsers::ttl, race::RunArgs};
use locklab_shop::strategy::StrategyId;

/// Which bugs `locklab pitfalls` shows, and under which locks.
#[derive(Debug, Clone, Args)]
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

/// A bug of the `naive` lock.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Pitfall {
    /// The holder dies between SETNX and EXPIRE, so the lock never expires.
    MissingTtl,
    /// A late holder's DEL frees the next holder's lock.
    LateRelease,
}
