//! The scenario subcommands and their flags.

use clap::{ArgMatches, Command, FromArgMatches, Subcommand, parser::ValueSource};

use super::{
    advise::AdviseArgs,
    anomaly::AnomalyArgs,
    charge::ChargeArgs,
    choose_ttl::ChooseTtlArgs,
    compare::CompareArgs,
    failover::FailoverArgs,
    leader::LeaderArgs,
    nemesis::NemesisArgs,
    partition::PartitionArgs,
    race::{CrashArgs, DeadlockArgs, OversellArgs, PauseArgs, RetryArgs},
    run_all::RunAllArgs,
};

/// The scenarios that inject faults, and so never use the user's servers.
const FAULT_INJECTING: [&str; 5] = ["check", "check-app", "failover", "nemesis", "partition"];

/// The scenarios that start whole Locklab servers, which send traces.
const TRACED: [&str; 2] = ["nemesis", "partition"];

/// The only flags of the configuration that `check-app` uses.
const PROCESS_FLAGS: [&str; 3] = ["log", "log_format", "workers"];

/// Whether a subcommand is a scenario.
pub(super) fn is_scenario(name: &str) -> bool {
    !["serve", "healthcheck", "completions", "man"].contains(&name)
}

/// Whether a scenario can use servers of the user.
pub(super) fn uses_external_backends(name: &str) -> bool {
    !FAULT_INJECTING.contains(&name)
}

/// Whether a subcommand accepts `--latency`.
pub(super) fn supports_latency(name: &str) -> bool {
    uses_external_backends(name) && name != "anomaly"
}

/// Warnings for server and tracing flags that have no effect on the scenario. Environment variables
/// are ignored, since they may be set for other programs.
pub(super) fn ignored_flags(command: &Command, matches: &ArgMatches) -> Vec<String> {
    let Some((name, own)) = matches.subcommand().filter(|(name, _)| is_scenario(name)) else {
        return Vec::new();
    };
    let urls = [
        "redis_url",
        "redlock_urls",
        "etcd_endpoints",
        "zookeeper_hosts",
        "postgres_url",
        "mysql_url",
    ];
    let urls = urls.into_iter().filter(|_| !uses_external_backends(name));
    let traces = ["otlp_endpoint"].into_iter().filter(|_| !TRACED.contains(&name));
    let is_typed = |flag: &&str| {
        let is_typed = matches.value_source(flag) == Some(ValueSource::CommandLine);
        // An empty text counts as missing.
        let mut texts = matches.get_raw(flag).into_iter().flatten();
        is_typed && texts.any(|text| !text.is_empty())
    };
    let ignored = Vec::from_iter(urls.chain(["embed"]).chain(traces).filter(is_typed));
    let inherited = command.get_arguments().filter(|it| name == "check-app" && it.is_global_set());
    let inherited = inherited.filter_map(|flag| {
        let id = flag.get_id().as_str();
        let is_unused = is_typed(&id) && !ignored.contains(&id) && !PROCESS_FLAGS.contains(&id);
        let flag = flag.get_long().filter(|_| is_unused)?;
        Some(format!("--{flag} has no effect, because it configures `locklab serve`"))
    });
    let ignored = ignored.iter().copied().map(|flag| {
        let reason = match flag {
            "otlp_endpoint" => "sends no traces",
            _ => "always chooses and starts its own servers",
        };
        format!("--{} has no effect, because `locklab {name}` {reason}", flag.replace('_', "-"))
    });
    let is_unused = name == "crash"
        && own.value_source("work") == Some(ValueSource::CommandLine)
        && !own.get_flag("ttl_edge");
    let unused =
        "--work has no effect without --ttl-edge, because Locklab kills the lock holder mid-work";
    ignored.chain(inherited).chain(is_unused.then(|| unused.to_owned())).collect()
}

/// A scenario, or a process that a scenario starts. `scenario::run` needs an arm for each variant.
#[derive(Debug, Clone, Subcommand)]
pub enum Scenario {
    /// Recommend a lock, or an alternative, for your use case
    Advise(AdviseArgs),
    /// Make clients race for limited stock, and count oversold units
    ///
    /// By default, the clients use no lock. The product is then oversold, so the check fails and the
    /// exit code is 1. To test a lock, set --lock. To count the oversell as a pass, add
    /// --expect=oversell.
    Oversell(OversellArgs),
    /// Pause a lock holder until its lock expires
    Pause(PauseArgs),
    /// Kill a lock holder, and measure how long recovery takes
    ///
    /// To let the lock holder work past its TTL instead of killing it, pass --ttl-edge.
    Crash(CrashArgs),
    /// Cause a deadlock by acquiring locks in opposite orders
    Deadlock(DeadlockArgs),
    /// Reserve stock, take payment, and restock if the payment fails
    Charge(ChargeArgs),
    /// Compare retry policies under contention
    Retry(RetryArgs),
    /// Measure the throughput and latency of every locking strategy
    ///
    /// To find out which strategy copes with your traffic, pass --rate and --products. See
    /// docs/capacity.md.
    Compare(CompareArgs),
    /// Recommend a TTL from measured lock hold times
    ///
    /// To use lock hold times from your own system, pass --holds FILE. Without --holds, Locklab
    /// measures hold times with simulated work. Measured hold times can miss rare events, such as
    /// GC pauses, SIGSTOP and network stalls. With a good TTL, a lock rarely expires before the
    /// work is done. You still need fencing tokens to protect your data when a lock expires too
    /// early.
    ChooseTtl(ChooseTtlArgs),
    /// Kill the primary server while a client holds a lock
    Failover(FailoverArgs),
    /// Test Redlock, etcd and ZooKeeper with node and network failures
    Partition(PartitionArgs),
    /// Test leader election when leaders crash, pause or resign
    Leader(LeaderArgs),
    /// Show SQL and Redis locking mistakes, and their fixes
    Anomaly(AnomalyArgs),
    /// Run a chaos test that injects faults under load
    ///
    /// After each fault, Locklab compares the clients' responses with the recorded sales.
    Nemesis(NemesisArgs),
    /// Run four commands: oversell, deadlock, crash and retry
    ///
    /// Locklab runs each of the four commands with preset parameters.
    RunAll(RunAllArgs),
    /// A client process that a scenario starts
    #[command(hide = true)]
    Buyers,
}

impl Scenario {
    /// Parses a command line, which begins with the name of the scenario.
    ///
    /// # Errors
    /// The command line is not valid. The error names the word that is wrong.
    pub fn parse(args: &[String]) -> Result<Self, String> {
        let command = Self::augment_subcommands(Command::new("locklab").no_binary_name(true));
        let matches = command.try_get_matches_from(args);
        matches.and_then(|it| Self::from_arg_matches(&it)).map_err(|error| error.to_string())
    }
}
