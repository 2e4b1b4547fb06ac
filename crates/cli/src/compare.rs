//! The flags of `locklab compare`.

use std::{ffi::OsString, ops::RangeInclusive, path::PathBuf};

use clap::{ArgAction, ArgMatches, Args, builder::ArgPredicate, parser::ValueSource};
use tokio::time::Duration;

use super::{
    holds_format::HoldsFormat,
    lock_flag::StrategyFilter,
    output::OutputArgs,
    parsers::{each_once, policy, positive_duration, processes, random, seed, ttl, work},
};
use locklab_locks::{duration::parse_with_unit, wait::RetryPolicy};
use locklab_shop::{
    number,
    strategy::{StrategyId, server::Backend},
};

/// The default retry policies: one of each kind. The other policies are variants of a back-off.
const POLICIES: [RetryPolicy; 5] = [
    RetryPolicy::None,
    RetryPolicy::Fixed,
    RetryPolicy::Jitter,
    RetryPolicy::Notify,
    RetryPolicy::Fifo,
];
/// The default of `--base`.
const BASE: Duration = Duration::from_millis(5);
/// The default of `--concurrency`.
const CONCURRENCY: u32 = 8;
/// The shortest and the longest time for which one combination is measured.
const DURATION_RANGE: RangeInclusive<Duration> =
    Duration::from_millis(50)..=Duration::from_secs(300);
/// The lowest and the highest arrival rate, in purchases per second.
const RATES: RangeInclusive<f64> = 0.1..=100_000.0;
/// The longest `--wait`, which bounds how long a run outlasts its duration.
const WAIT_MAX: Duration = Duration::from_secs(600);
/// A store keeps the histories of this many products, and each audit needs one.
const PRODUCTS_MAX: u32 = 100;
/// The maximum number of clients. Each sends purchases in a loop.
const BUYERS_MAX: u32 = 200;

/// What `locklab compare` measures, and under which load.
#[derive(Debug, Clone, Args)]
pub struct CompareArgs {
    /// Locking strategies to measure, separated by commas [default: all from none to mysql-atomic]
    #[arg(long, value_delimiter = ',', value_parser = StrategyFilter::Any.parser(),
          default_values = StrategyId::built_in().map(StrategyId::name), hide_default_value = true)]
    pub lock: Vec<StrategyId>,

    /// Number of products. Each purchase picks one at random
    #[arg(long, default_value_t = 1, allow_negative_numbers = true,
          value_parser = number::between::<u32>(1, PRODUCTS_MAX))]
    pub products: u32,

    /// Purchases per second, instead of --concurrency. Clients arrive at random times (a Poisson
    /// process), however slow the responses are. The report says which strategies cope, and at what
    /// p99. To sweep several values, separate them with commas
    #[arg(long, value_name = "PER_SECOND", value_delimiter = ',', action = ArgAction::Set,
          allow_negative_numbers = true, value_parser = rate)]
    pub rate: Vec<f64>,

    /// Highest p99 latency with which a strategy copes, such as 300ms. This flag needs --rate, and
    /// makes the run a test: the exit code is 1 unless every strategy copes with every rate, and 2
    /// if a limit of the setup hides the answer
    #[arg(long, value_name = "DURATION", allow_negative_numbers = true, value_parser = p99)]
    pub p99: Option<Duration>,

    /// Retry policies to measure with each strategy that retries, separated by commas [default:
    /// none,fixed,jitter,notify,fifo, but without none after --wait. With --rate or a list: notify,
    /// or jitter if the strategy has no notifications, but fixed after --base, and for a Redis lock
    /// with --rate]
    #[arg(long, value_delimiter = ',', value_parser = policy())]
    pub retry: Option<Vec<RetryPolicy>>,

    /// Number of concurrent clients. Each client sends its next request as soon as it has a
    /// response. To sweep several values, separate them with commas
    #[arg(long, default_values_t = [CONCURRENCY], value_delimiter = ',', action = ArgAction::Set,
          default_value_if("rate", ArgPredicate::IsPresent, None),
          value_parser = number::between::<u32>(1, BUYERS_MAX))]
    pub concurrency: Vec<u32>,

    /// Duration of each run. A run measures one strategy with one retry policy.
    /// With --rate or a list, the default is long enough for a p99
    #[arg(long, default_value = "500ms", value_parser = measured)]
    pub duration: Option<Duration>,

    /// How long each purchase works between reading and writing the stock. This is `delay` in the
    /// HTTP API. To sweep several values, separate them with commas
    #[arg(long, default_value = "1ms", value_delimiter = ',', action = ArgAction::Set,
          conflicts_with_all = HoldsFormat::FLAGS, value_parser = work)]
    pub work: Vec<Duration>,

    /// Lock TTL. To compare several values at one --rate, separate them with commas
    #[arg(long, default_value = "2s", value_delimiter = ',', action = ArgAction::Set,
          value_parser = ttl)]
    pub ttl: Vec<Duration>,

    /// Initial backoff between attempts to acquire the lock. To compare several values at one
    /// --rate, separate them with commas [default: 5ms, but with --rate, fixed polls every 100ms]
    #[arg(long, value_delimiter = ',', action = ArgAction::Set, value_parser = positive_duration)]
    pub base: Vec<Duration>,

    /// Maximum backoff between retries. The default is at least --base
    #[arg(long, default_value = "100ms", value_parser = positive_duration)]
    pub cap: Duration,

    /// Maximum number of retries per purchase. The first attempt does not count as a retry. By
    /// default, only --wait limits the retries
    #[arg(long, allow_negative_numbers = true, value_parser = number::between::<u32>(0, 100_000))]
    pub max_retries: Option<u32>,

    /// How long a client may wait for the lock in total. By default, this is --duration plus --ttl.
    /// With --rate, it is --duration, but from 2s to 10s
    #[arg(long, allow_negative_numbers = true, value_parser = wait)]
    pub wait: Option<Duration>,

    /// Number of OS processes that run the clients
    #[arg(long, default_value_t = 1, value_parser = processes())]
    pub processes: u32,

    /// Number of times to measure each combination of strategy and retry policy
    #[arg(long, default_value_t = 3, value_parser = number::between::<u32>(1, 100))]
    pub runs: u32,

    /// Random seed that determines the order of the measurements, the arrivals and the retry
    /// jitter. By default, Locklab picks a new seed and prints it
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed())]
    pub seed: u64,

    /// File with lock hold times from your own system, in any format that `locklab choose-ttl`
    /// reads, or `-` for standard input. Each purchase draws its work from this file, instead of
    /// --work. This flag needs --rate
    #[arg(long, value_name = "FILE", allow_negative_numbers = true, conflicts_with = "work")]
    pub holds: Option<PathBuf>,

    /// How to read that file.
    #[command(flatten)]
    pub holds_format: HoldsFormat,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,

    /// The backends whose pool size the user has set, also by a variable.
    #[arg(skip)]
    pub sized_pools: Vec<Backend>,

    /// The command line that repeats this run, without secrets.
    #[arg(skip)]
    pub invocation: Vec<OsString>,
}

impl CompareArgs {
    /// The longest run without `--rate`. Nothing else limits how many purchases it records.
    pub const CLOSED_DURATION_MAX: Duration = Duration::from_secs(20);

    /// Whether there is a rate or a list. Its loads then have no common default `duration`.
    #[must_use]
    pub fn is_sweep(&self) -> bool {
        !self.rate.is_empty() || self.concurrency.len() > 1 || self.work.len() > 1
    }

    /// The first number of clients. With a rate, they only run the warm-up.
    #[must_use]
    pub fn clients(&self) -> u32 {
        self.concurrency.first().copied().unwrap_or(CONCURRENCY)
    }

    /// The first delay before a retry. Of a list, the longest.
    #[must_use]
    pub fn base(&self) -> Duration {
        self.base.iter().copied().max().unwrap_or(BASE.min(self.cap))
    }

    /// The policies of `--retry`, each once. The default has only those that heed a `--wait`.
    #[must_use]
    pub fn policies(&self) -> Vec<RetryPolicy> {
        let is_default = |it: &RetryPolicy| self.wait.is_none() || *it != RetryPolicy::None;
        match &self.retry {
            Some(policies) => each_once(policies),
            None => POLICIES.into_iter().filter(is_default).collect(),
        }
    }
}

/// The value of [`CompareArgs::sized_pools`].
pub(super) fn sized_pools(matches: &ArgMatches) -> Vec<Backend> {
    let pools = [
        ("postgres_pool_size", Backend::Postgres),
        ("mysql_pool_size", Backend::MySql),
        ("redis_pool_size", Backend::Redis),
    ];
    let is_set = |id: &str| matches.value_source(id) > Some(ValueSource::DefaultValue);
    pools.into_iter().filter(|(id, _)| is_set(id)).map(|(_, backend)| backend).collect()
}

/// Parses a rate, also as reports print it: `400/s`.
fn rate(text: &str) -> Result<f64, String> {
    let text = text.trim_suffix("/s");
    // A decimal rate is rarely padded to three digits, but many locales write 1500 as 1.500.
    if let Some((whole, fraction)) = text.split_once('.')
        && !whole.is_empty()
        && !whole.starts_with('0')
        && matches!(fraction.as_bytes(), [b'0'..=b'9', b'0'..=b'9', b'0'])
    {
        let decimal = text.trim_end_matches('0').trim_end_matches('.');
        return Err(format!("the point is ambiguous. Write {whole}{fraction}, or {decimal}"));
    }
    let rate = text.parse().ok();
    rate.filter(|rate| RATES.contains(rate)).ok_or_else(|| {
        let (min, max) = RATES.into_inner();
        format!("expected purchases per second, from {min} to {max}, such as 400 or 100,200,400")
    })
}

fn wait(text: &str) -> Result<Duration, String> {
    let valid = format!("above 0 and of at most {WAIT_MAX:?}, such as 10s");
    parse_with_unit(text, &valid, |wait| !wait.is_zero() && wait <= WAIT_MAX)
}

fn p99(text: &str) -> Result<Duration, String> {
    parse_with_unit(text, "above 0, such as 300ms", |it| !it.is_zero())
}

fn measured(text: &str) -> Result<Duration, String> {
    let (min, max) = DURATION_RANGE.into_inner();
    let closed = CompareArgs::CLOSED_DURATION_MAX;
    let valid = format!("from {min:?} to {closed:?}, or to {max:?} with --rate");
    parse_with_unit(text, &valid, |it| DURATION_RANGE.contains(&it))
}
