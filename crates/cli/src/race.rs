//! The flags of scenarios in which buyers race.

use std::path::PathBuf;

use clap::{Arg, ArgMatches, Args, ValueEnum, builder::ArgPredicate};
use strum::VariantArray;
use tokio::time::Duration;

use super::{
    lock_flag::StrategyFilter,
    output::OutputArgs,
    parsers::{each_once, mistake, policy, predecessor, random, seed, ttl},
    workload::{self, WorkloadArgs},
};
use locklab_locks::wait::RetryPolicy;
use locklab_parsers::number;
use locklab_shop::{mistake::Mistake, strategy::StrategyId};

/// The help that `oversell` and `retry` share.
const CONCURRENCY_NOTE: (&str, &str) = ("concurrency", "Give a number from 1 to 2000");
const DURATION_NOTE: (&str, &str) = (
    "duration",
    "If you omit this flag, each client buys once. With --rate, the run then lasts until two \
     clients have arrived for each unit of stock, but at least 1s and at most 60s",
);
const MAX_RETRIES_NOTE: (&str, &str) =
    ("max_retries", "If you pass --wait and omit this flag, only --wait limits the retries");

/// How often a scenario runs, with which random seed, and how its report is shown.
#[derive(Debug, Clone, Args)]
pub struct RunArgs {
    /// Number of times to run the test
    #[arg(long, default_value_t = 1, value_parser = number::between::<u32>(1, 100))]
    pub runs: u32,

    /// Random seed that determines the order of the clients and the retry jitter. By default,
    /// Locklab picks a new seed and prints it
    #[arg(long, value_name = "NUMBER", default_value_t = random(), hide_default_value = true,
          value_parser = seed())]
    pub seed: u64,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// The result that the check of a race demands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Expect {
    /// Pass if the product is not oversold
    Exact,
    /// Pass if Locklab's audit detects an oversell or a lost update
    Oversell,
    /// Pass if each strategy gives its documented result. For example, `--lock none` is expected to
    /// oversell
    Listed,
}

/// Which strategies and buyers take part in `locklab oversell`.
#[derive(Debug, Clone, Args)]
#[command(mut_args = adapt_to_oversell)]
pub struct OversellArgs {
    /// Locking strategies to test, one at a time, separated by commas. The default uses no lock, so
    /// it oversells and exits with 1
    #[arg(long, default_value = "none", value_delimiter = ',',
          value_parser = StrategyFilter::Any.parser(),
          conflicts_with = "all")]
    pub(crate) lock: Vec<StrategyId>,

    /// Test every built-in strategy, one at a time
    #[arg(long)]
    pub all: bool,

    /// The flags of the workload.
    #[command(flatten)]
    pub workload: WorkloadArgs,

    /// How long each purchase waits between reading and writing the stock
    // No alias of `--work`, because a number without a unit counts microseconds here.
    #[arg(long, hide = true, value_parser = predecessor::delay, conflicts_with = "work")]
    delay: Option<Duration>,

    /// Retry policy for a client that finds the lock already held. With --wait, the default is
    /// `jitter`. With `fifo`, a client hands the lock to the next client in its process without
    /// releasing it. One acquisition serves up to 17 clients
    #[arg(long, default_value = "none", value_parser = policy(),
          default_value_if("mistake", "read-before-lock", "notify"),
          default_value_if("mistake", "early-release", "notify"),
          default_value_if("wait", ArgPredicate::IsPresent, "jitter"))]
    pub retry: RetryPolicy,

    /// Make the clients use the lock incorrectly. docs/mistakes.md explains each mistake. This flag
    /// needs a lock, such as --lock safe. The mistakes `read-before-lock` and `early-release` do
    /// harm only if clients wait for the lock, so they change the default of --retry to `notify`
    #[arg(long, value_parser = mistake(), conflicts_with = "all")]
    pub mistake: Option<Mistake>,

    /// Read the stock without FOR UPDATE, to show that a transaction alone oversells. Needs --lock
    /// postgres-row or mysql-row
    #[arg(long, conflicts_with = "all")]
    pub skip_row_lock: bool,

    /// The result that counts as a pass. The default is `exact`, which passes if nothing is
    /// oversold. With --all, the default is `listed`
    #[arg(long, value_enum, default_value_t = Expect::Exact, hide_default_value = true,
          default_value_if("all", "true", "listed"))]
    pub expect: Expect,

    /// Write every purchase result to this file, as JSON. With several strategies or runs, Locklab
    /// writes one file per run. Locklab prefixes each of those file names with the strategy and the
    /// run number
    #[arg(long, value_name = "FILE")]
    pub output: Option<PathBuf>,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

impl OversellArgs {
    /// Moves defaults out of the way of typed flags, which they would cut or contradict.
    pub(super) fn fit_defaults(&mut self, matches: &ArgMatches) {
        self.workload.fit_defaults(matches);
        if let Some(delay) = self.delay {
            self.workload.work = vec![delay];
        }
    }

    /// The strategies to sell under, each once and in display order.
    #[must_use]
    pub fn strategies(&self) -> Vec<StrategyId> {
        let mut strategies =
            if self.all { StrategyId::built_in().collect() } else { each_once(&self.lock) };
        strategies
            .retain(|it| !self.all || self.workload.cart == 1 || it.definition().sells_carts());
        strategies.sort_by_key(|strategy| strategy.index());
        strategies
    }
}

fn adapt_to_oversell(flag: Arg) -> Arg {
    let defaults = [
        ("stock", "1"),
        ("concurrency", "50"),
        ("work", "5ms"),
        ("ttl", "5s"),
        ("base", "100ms"),
        ("cap", "2s"),
        ("max_retries", "15"),
    ];
    let wait = ("wait", "By default, this is 10s");
    workload::adapt(flag, &defaults, &[CONCURRENCY_NOTE, DURATION_NOTE, MAX_RETRIES_NOTE, wait])
}

/// Which processes and locks take part in `locklab deadlock`.
#[derive(Debug, Clone, Args)]
pub struct DeadlockArgs {
    /// Prevent deadlock by making every process acquire its locks in the same order
    #[arg(long)]
    pub mitigate: bool,

    /// Number of processes that deadlock. Each process waits for a lock that the next process holds
    #[arg(long, default_value_t = 2, value_parser = number::between::<u32>(2, 10))]
    pub processes: u32,

    /// Lock TTL
    #[arg(long, default_value = "3s", value_parser = predecessor::ttl)]
    pub ttl: Duration,

    /// Locking strategies to test, separated by commas. Locklab tests one strategy at a time
    #[arg(long, default_value = "safe", value_delimiter = ',',
          value_parser = StrategyFilter::SellsCarts.parser())]
    pub lock: Vec<StrategyId>,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

/// How the holder fails in `locklab crash`, and under which locks.
#[derive(Debug, Clone, Args)]
pub struct CrashArgs {
    /// Do not kill the lock holder. Instead, let the lock holder keep working after its lock
    /// expires
    #[arg(long)]
    pub ttl_edge: bool,

    /// Lock TTL
    #[arg(long, default_value = "2s", value_parser = predecessor::ttl_below_work)]
    pub ttl: Duration,

    /// How long the lock holder works. This flag needs --ttl-edge
    #[arg(long, default_value = "3s", value_parser = predecessor::work)]
    pub work: Duration,

    /// Locking strategies to test, separated by commas. Locklab tests one strategy at a time
    #[arg(long, default_value = "safe", value_delimiter = ',',
          value_parser = StrategyFilter::Any.parser())]
    pub lock: Vec<StrategyId>,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

/// Which buyers and retry policies take part in `locklab retry`.
#[derive(Debug, Clone, Args)]
#[command(mut_args = adapt_to_retry)]
pub struct RetryArgs {
    /// The flags of the workload.
    #[command(flatten)]
    pub workload: WorkloadArgs,

    /// Locking strategy to test
    #[arg(long, default_value = "safe", value_parser = StrategyFilter::Any.parser())]
    pub lock: StrategyId,

    /// Retry policies to compare, separated by commas. By default, Locklab tests every policy
    /// except `none`. With `fifo`, a client hands the lock to the next client in its process
    /// without releasing it. One acquisition serves up to 17 clients. `exponential` is stopped early
    /// once it has lost, so test it alone to see its whole race
    #[arg(long, value_delimiter = ',', value_parser = policy())]
    retry: Vec<RetryPolicy>,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}

impl RetryArgs {
    /// The retry policies to try, each once. Without a choice of the user, all but
    /// [`RetryPolicy::None`].
    pub fn policies(&self) -> impl Iterator<Item = RetryPolicy> {
        let all = RetryPolicy::VARIANTS
            .iter()
            .filter(|it| self.retry.is_empty() && **it != RetryPolicy::None);
        all.copied().chain(each_once(&self.retry))
    }
}

fn adapt_to_retry(flag: Arg) -> Arg {
    let defaults = [
        ("stock", "10"),
        ("concurrency", "20"),
        ("work", "1ms"),
        ("ttl", "2s"),
        ("base", "100ms"),
        ("cap", "5s"),
        ("max_retries", "15"),
    ];
    let wait = ("wait", "By default, this is --cap times --max-retries, plus 45s");
    workload::adapt(flag, &defaults, &[CONCURRENCY_NOTE, DURATION_NOTE, MAX_RETRIES_NOTE, wait])
}

/// Under which locks a holder is stopped in `locklab pause`.
#[derive(Debug, Clone, Args)]
pub struct PauseArgs {
    /// Lock TTL
    #[arg(long, default_value = "1s", value_parser = ttl)]
    pub ttl: Duration,

    /// Locking strategies to test, separated by commas. Locklab tests one strategy at a time
    #[arg(long, default_value = "safe,watchdog,fenced", value_delimiter = ',',
          value_parser = StrategyFilter::Any.parser())]
    pub lock: Vec<StrategyId>,

    /// The flags for runs, seed and report.
    #[command(flatten)]
    pub run: RunArgs,
}
