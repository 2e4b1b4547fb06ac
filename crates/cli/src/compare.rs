//! The flags of `locklab compare`.

use clap::Args;
use tokio::time::Duration;

use super::{
    lock_flag::StrategyFilter,
    output::OutputArgs,
    parsers::{policy, positive_duration, processes, random, seed, ttl, work_in_micros},
};
use locklab_locks::wait::RetryPolicy;
use locklab_shop::{number, strategy::StrategyId};

/// The default retry policies: one of each kind. The other policies are variants of a back-off.
const POLICIES: &str = "none,fixed,jitter,notify,fifo";
/// The shortest and the longest time for which one combination is measured.
const DURATION_RANGE: std::ops::RangeInclusive<Duration> =
    Duration::from_millis(50)..=Duration::from_secs(20);
/// The maximum number of clients. Each sends purchases in a loop.
const BUYERS_MAX: u32 = 200;

/// What `locklab compare` measures, and under which load.
#[derive(Debug, Clone, Args)]
pub struct CompareArgs {
    /// Locking strategies to measure, separated by commas [default: all from none to mysql-atomic]
    #[arg(long, value_delimiter = ',', value_parser = StrategyFilter::Any.parser(),
          default_values = StrategyId::names(), hide_default_value = true)]
    pub lock: Vec<StrategyId>,

    /// Retry policies to measure with each strategy, separated by commas [default:
    /// none,fixed,jitter,notify,fifo]
    #[arg(long, value_delimiter = ',', value_parser = policy(), default_value = POLICIES,
          hide_default_value = true)]
    pub retry: Vec<RetryPolicy>,

    /// Number of concurrent clients. All clients buy the same product. Each client sends its next
    /// request as soon as it has a response
    #[arg(long, default_value_t = 8, value_parser = number::between::<u32>(1, BUYERS_MAX))]
    pub concurrency: u32,

    /// Duration of each run (default unit: ms). A run measures one strategy with one retry policy
    #[arg(long, default_value = "500ms", value_parser = measured)]
    pub duration: Duration,

    /// How long each purchase waits between reading and writing the stock (default unit: µs)
    #[arg(long, default_value = "1ms", value_parser = work_in_micros)]
    pub delay: Duration,

    /// Lock TTL (default unit: ms)
    #[arg(long, default_value = "2s", value_parser = ttl)]
    pub ttl: Duration,

    /// Initial backoff between attempts to acquire the lock (default unit: ms)
    #[arg(long, default_value = "5ms", value_parser = positive_duration)]
    pub base: Duration,

    /// Maximum backoff between retries (default unit: ms)
    #[arg(long, default_value = "100ms", value_parser = positive_duration)]
    pub cap: Duration,

    /// Number of OS processes that run the clients
    #[arg(long, default_value_t = 1, value_parser = processes())]
    pub processes: u32,

    /// Number of times to measure each combination of strategy and retry policy
    #[arg(long, default_value_t = 3, value_parser = number::between::<u32>(1, 100))]
    pub runs: u32,

    /// Random seed that determines the order of the measurements and the retry jitter. By default,
    /// Locklab picks a new seed and prints it
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed())]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

fn measured(text: &str) -> Result<Duration, String> {
    let duration = positive_duration(text)?;
    let valid = || {
        format!(
            "expected a duration from {:?} to {:?}",
            DURATION_RANGE.start(),
            DURATION_RANGE.end()
        )
    };
    DURATION_RANGE.contains(&duration).then_some(duration).ok_or_else(valid)
}
