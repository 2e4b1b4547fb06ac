//! The flags of `locklab anomaly`.

use clap::{Args, ValueEnum};

use super::output::OutputArgs;

/// The anomalies to show, and the flags of the report.
#[derive(Debug, Clone, Args)]
pub struct AnomalyArgs {
    /// The database locking mistakes to show [default: all]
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
    /// A PostgreSQL client disconnects, but the connection pooler keeps its session open. The
    /// session's advisory lock is not released
    StrandedAdvisoryLock,
    /// A MySQL client loses its GET_LOCK lock when its connection is killed. The client keeps
    /// working without the lock
    LostGetLock,
    /// A query that counts rows with SKIP LOCKED misses rows that other transactions have locked
    SkipLockedMiscount,
    /// A MySQL transaction waits for a row lock. Afterwards, a plain SELECT still returns stale
    /// data
    StaleSnapshot,
    /// A PostgreSQL transaction reads stale data, because it takes its snapshot before it gets the
    /// advisory lock
    LateAdvisoryLock,
}
