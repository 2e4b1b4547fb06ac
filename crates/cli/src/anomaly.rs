//! The flags of `locklab anomaly`.

use clap::{Args, ValueEnum};

use super::output::OutputArgs;

/// The anomalies to show, and the flags of the report.
#[derive(Debug, Clone, Args)]
pub struct AnomalyArgs {
    /// The anomalies to show [default: all]
    #[arg(value_name = "NAME", value_enum, default_values_t = AnomalyName::value_variants(),
          hide_default_value = true)]
    pub names: Vec<AnomalyName>,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// A way in which locks of SQL databases fail.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum AnomalyName {
    /// PostgreSQL: a connection pooler keeps a disconnected client's session, and its advisory lock
    StrandedAdvisoryLock,
    /// MySQL: the connection that holds a GET_LOCK lock is killed, and its client keeps working
    LostGetLock,
    /// A count with SKIP LOCKED omits rows that other transactions have locked
    SkipLockedMiscount,
    /// MySQL: after waiting for a row lock, a plain SELECT still returns stale data
    StaleSnapshot,
    /// PostgreSQL: a transaction takes its snapshot before the advisory lock, and reads stale data
    LateAdvisoryLock,
}
