//! The flags of `locklab compare`.

use std::{ops::RangeInclusive, path::PathBuf};

use clap::{Arg, ArgMatches, Args, Command, parser::ValueSource, value_parser};
use tokio::time::Duration;

use super::{
    flag_checks::is_typed,
    lock_flag::StrategyFilter,
    output::OutputArgs,
    parsers::{policy, positive_duration, processes, random, seed, ttl, work},
};
use locklab_locks::{duration::parse_with_unit, wait::RetryPolicy};
use locklab_shop::{number, strategy::StrategyId};

pub(super) const NAME: &str = "compare";
/// The place of `--holds` in the help.
pub(super) const HOLDS_ORDER: usize = 20;
/// The flags that `--holds` replaces.
pub(super) const WORK_FLAGS: [&str; 2] = ["work", "delay"];
/// The default retry policies: one of each kind. The other policies are variants of a back-off.
const POLICIES: &str = "none,fixed,jitter,notify,fifo";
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
          default_values = StrategyId::standard().map(StrategyId::name), hide_default_value = true)]
    pub lock: Vec<StrategyId>,

    /// Retry policies to measure with each strategy that retries, separated by commas [default:
    /// none,fixed,jitter,notify,fifo, but without none after --wait. With --rate or a list: notify,
    /// or jitter if the strategy has no notifications, but fixed after --base, and for a Redis lock
    /// with --rate]
    #[arg(long, value_delimiter = ',', value_parser = policy(), default_value = POLICIES,
          hide_default_value = true)]
    pub retry: Vec<RetryPolicy>,

    /// Number of concurrent clients. Each client sends its next request as soon as it has a
    /// response
    #[arg(long, default_value_t = 8, value_parser = number::between::<u32>(1, BUYERS_MAX))]
    pub concurrency: u32,

    /// Duration of each run. A run measures one strategy with one retry policy.
    /// With --rate or a list, the default is long enough for a p99
    #[arg(long, default_value = "500ms", value_parser = measured)]
    pub duration: Duration,

    /// How long each purchase waits between reading and writing the stock
    #[arg(long, default_value = "1ms", value_parser = work)]
    pub delay: Duration,

    /// Lock TTL
    #[arg(long, default_value = "2s", value_parser = ttl)]
    pub ttl: Duration,

    /// Initial backoff between attempts to acquire the lock [default: 5ms, but with --rate, fixed
    /// polls every 100ms]
    #[arg(long, default_value = "5ms", hide_default_value = true, value_parser = positive_duration)]
    pub base: Duration,

    /// Maximum backoff between retries. The default is at least --base
    #[arg(long, default_value = "100ms", value_parser = positive_duration)]
    pub cap: Duration,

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

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// The flags of `compare` that [`CompareArgs`] lacks. Internal to Locklab.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct CompareOptions {
    /// The values of `--rate`, in purchases per second. Each list is empty without its flag.
    pub rates: Vec<f64>,
    /// The values of `--concurrency`.
    pub concurrencies: Vec<u32>,
    /// The values of `--work`.
    pub works: Vec<Duration>,
    /// The value of `--products`.
    pub products: Option<u32>,
    /// The value of `--wait`.
    pub wait: Option<Duration>,
    /// The value of `--max-retries`.
    pub max_retries: Option<u32>,
    /// The value of `--holds`.
    pub holds: Option<PathBuf>,
    /// The flags of the pools whose size the user has set, also by a variable.
    pub sized_pools: Vec<&'static str>,
    /// Whether `--retry` was given.
    pub has_retry: bool,
    /// Whether `--base` was given.
    pub has_base: bool,
    /// Whether `--duration` was given.
    pub has_duration: bool,
}

impl CompareOptions {
    /// The longest run without `--rate`. Nothing else limits how many purchases it records.
    pub const CLOSED_DURATION_MAX: Duration = Duration::from_secs(20);

    /// Adds the flags to a subcommand, if it is `compare`. It must have `--work` by now.
    pub(super) fn augment(subcommand: Command) -> Command {
        if subcommand.get_name() != NAME {
            return subcommand;
        }
        let flag = |name: &'static str| {
            let flag = Arg::new(name).long(name).allow_negative_numbers(true);
            flag.help_heading(None::<&str>).display_order(1)
        };
        let rate = flag("rate").value_name("PER_SECOND").value_parser(rate).help(
            "Purchases per second, instead of --concurrency. Clients arrive at random times (a \
             Poisson process), however slow the responses are. The report says which strategies \
             cope, and at what p99",
        );
        let products = flag("products")
            .value_name("PRODUCTS")
            .value_parser(number::between::<u32>(1, PRODUCTS_MAX))
            .default_value("1")
            .help("Number of products. Each purchase picks one at random");
        let wait = flag("wait").value_name("WAIT").value_parser(wait).help(
            "How long a client may wait for the lock in total. By default, this \
             is --duration plus --ttl. With --rate, it is --duration, but from 2s to 10s",
        );
        let max_retries = flag("max-retries")
            .value_name("MAX_RETRIES")
            .value_parser(number::between::<u32>(0, 100_000))
            .help(
                "Maximum number of retries per purchase. The first attempt does not count as a \
                 retry. By default, only --wait limits the retries",
            );
        let holds = flag("holds")
            .value_name("FILE")
            .value_parser(value_parser!(PathBuf))
            .conflicts_with_all(WORK_FLAGS)
            .help(
                "File with lock hold times from your own system, in any format that `locklab \
                 choose-ttl` reads, or `-` for standard input. Each purchase draws its work from \
                 this file, instead of --work. This flag needs --rate",
            );
        // The help shows these after `--cap`, and after the derived flags.
        let [wait, max_retries] = [wait, max_retries].map(|it| it.display_order(7));
        let holds = holds.display_order(HOLDS_ORDER);
        subcommand.args([rate, products, wait, max_retries, holds]).mut_args(|flag| {
            match flag.get_id().as_str() {
                "rate" | "concurrency" | "work" | "delay" => {
                    let help = flag.get_help().map(ToString::to_string).unwrap_or_default();
                    let help =
                        format!("{help}. To sweep several values, separate them with commas");
                    flag.value_delimiter(',').help(help)
                }
                _ => flag,
            }
        })
    }

    pub(super) fn from_matches(matches: &ArgMatches) -> Self {
        let Some(own) = matches.subcommand_matches(NAME) else { return Self::default() };
        let is_set = |flag| matches.value_source(flag) > Some(ValueSource::DefaultValue);
        let pools = [
            ("postgres_pool_size", "--postgres-pool-size"),
            ("mysql_pool_size", "--mysql-pool-size"),
            ("redis_pool_size", "--redis-pool-size"),
        ];
        Self {
            rates: given(own, "rate"),
            concurrencies: given(own, "concurrency"),
            works: [given(own, "work"), given(own, "delay")].concat(),
            products: own.get_one("products").copied(),
            wait: own.get_one("wait").copied(),
            max_retries: own.get_one("max-retries").copied(),
            holds: own.get_one("holds").cloned(),
            sized_pools: pools.into_iter().filter(|it| is_set(it.0)).map(|it| it.1).collect(),
            has_retry: is_typed(own, "retry"),
            has_base: is_typed(own, "base"),
            has_duration: is_typed(own, "duration"),
        }
    }
}

/// The values of a flag on the command line, without its default.
fn given<T: Copy + Send + Sync + 'static>(matches: &ArgMatches, flag: &str) -> Vec<T> {
    let values = matches.get_many(flag).filter(|_| is_typed(matches, flag));
    values.into_iter().flatten().copied().collect()
}

/// Parses a rate, also as reports print it: `400/s`.
fn rate(text: &str) -> Result<f64, String> {
    let text = text.strip_suffix("/s").unwrap_or(text);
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

fn measured(text: &str) -> Result<Duration, String> {
    let (min, max) = DURATION_RANGE.into_inner();
    let closed = CompareOptions::CLOSED_DURATION_MAX;
    let valid = format!("from {min:?} to {closed:?}, or to {max:?} with --rate");
    parse_with_unit(text, &valid, |it| DURATION_RANGE.contains(&it))
}
