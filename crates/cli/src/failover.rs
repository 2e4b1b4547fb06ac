//! The flags of `locklab failover`.

use clap::{Args, ValueEnum};

use super::output::OutputArgs;

/// Which parts `locklab failover` runs, and how often.
#[derive(Debug, Clone, Args)]
pub struct FailoverArgs {
    /// The failure cases to run, separated by commas [default: all]
    #[arg(long = "part", value_name = "PART", value_enum, value_delimiter = ',',
          default_values_t = FailoverPart::value_variants(), hide_default_value = true)]
    pub parts: Vec<FailoverPart>,

    /// Number of runs for each failure case
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=100))]
    pub runs: u32,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// A part of the scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum FailoverPart {
    /// The Redis primary crashes before a lock is replicated.
    LostLock,
    /// The Redis primary crashes, but a replica had to acknowledge the lock first (WAIT).
    Wait,
    /// The primary crashes, and so does the replica that acknowledged the lock.
    WaitLost,
    /// A holder renews its lock on a new primary that never received it.
    Watchdog,
    /// The new primary reissues fencing tokens that the old one already issued.
    Fenced,
    /// Split brain: the primary and half of the clients are partitioned from the rest.
    Split,
    /// The Redis Cluster primary that owns the lock crashes.
    Cluster,
    /// A Redlock node fails over to its replica.
    Redlock,
    /// The etcd leader crashes, and so does the ZooKeeper leader.
    Quorum,
    /// Redis crashes after it confirms an atomic sale, before the sale is replicated.
    Atomic,
    /// PostgreSQL crashes after it commits a sale, and its standby is promoted.
    Postgres,
    /// PostgreSQL crashes while a client holds one of its locks.
    PostgresLock,
}
