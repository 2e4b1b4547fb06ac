//! The flags of `locklab compare`.

use clap::Args;
use tokio::time::Duration;

use super::{
    output::OutputArgs,
    parsers::{policy, positive_duration, processes, random, strategy, ttl, work_in_micros},
};
use locklab_locks::wait::RetryPolicy;
use locklab_shop::strategy::StrategyId;

/// The default retry policies: one of each kind. The other policies are variants of a back-off.
const POLICIES: &str = "none,fixed,jitter,notify,fifo";
/// The shortest and the longest time for which one combination is measured.
const MEASURED: std::ops::RangeInclusive<Duration> =
    Duration::from_millis(50)..=Duration::from_secs(20);
/// The maximum number of clients. Each sends purchases in a loop.
const BUYERS_MAX: i64 = 200;

/// What `locklab compare` measures, and under which load.
#[derive(Debug, Clone, Args)]
pub struct CompareArgs {
    /// The strategies to measure, separated by commas [default: all]
    #[arg(long, value_delimiter = ',', value_parser = strategy(),
          default_values = StrategyId::names(), hide_default_value = true)]
    pub lock: Vec<StrategyId>,

    /// Retry policies to measure with each strategy, separated by commas [default:
    /// none,fixed,jitter,notify,fifo]
    #[arg(long, value_delimiter = ',', value_parser = policy(), default_value = POLICIES,
          hide_default_value = true)]
    pub retry: Vec<RetryPolicy>,

    /// Number of concurrent clients, all buying one product. Each client sends its next request as
    /// soon as it has a response
    #[arg(long, default_value_t = 8, value_parser = clap::value_parser!(u32).range(1..=BUYERS_MAX))]
    pub concurrency: u32,

    /// How long to measure each pair of strategy and retry policy, per run (a bare number is in ms)
    #[arg(long, default_value = "500ms", value_parser = measured)]
    pub duration: Duration,

    /// Simulated work between reading and writing the stock (a bare number is in µs)
    #[arg(long, default_value = "1ms", value_parser = work_in_micros)]
    pub delay: Duration,

    /// Lock TTL (a bare number is in ms)
    #[arg(long, default_value = "2s", value_parser = ttl)]
    pub ttl: Duration,

    /// Initial backoff before a client retries a lock (a bare number is in ms)
    #[arg(long, default_value = "5ms", value_parser = positive_duration)]
    pub base: Duration,

    /// Maximum backoff between retries (a bare number is in ms)
    #[arg(long, default_value = "100ms", value_parser = positive_duration)]
    pub cap: Duration,

    /// Number of OS processes to spread the clients over
    #[arg(long, default_value_t = 1, value_parser = processes())]
    pub processes: u32,

    /// Number of runs for each strategy and retry policy
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub runs: u32,

    /// Random seed for the measurement order and for jitter. By default, a new seed is chosen and
    /// printed
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true)]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

fn measured(text: &str) -> Result<Duration, String> {
    let duration = positive_duration(text)?;
    let valid = || format!("expected from {:?} to {:?}", MEASURED.start(), MEASURED.end());
    MEASURED.contains(&duration).then_some(duration).ok_or_else(valid)
}
