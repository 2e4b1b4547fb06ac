//! The flags of `locklab anomaly`.

use clap::{ArgMatches, Args, Command, FromArgMatches, ValueEnum};

use super::output::OutputArgs;

/// The anomalies to show, and the flags of the report.
#[doc(hidden)]
#[derive(Debug, Clone, Args)]
pub struct AnomalySelection {
    /// Names of the locking mistakes to demonstrate [default: all]
    #[arg(value_name = "NAME", value_enum, default_values_t = Anomaly::value_variants(),
          hide_default_value = true)]
    pub names: Vec<Anomaly>,

    /// The flags of the report.
    #[command(flatten)]
    pub report: OutputArgs,
}

/// A known locking mistake. It gains variants, so it is not part of the stable interface.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Anomaly {
    /// A PostgreSQL client disconnects, but the connection pooler keeps its session open. The
    /// session's advisory lock is not released
    StrandedAdvisoryLock,
    /// A MySQL client takes a lock with GET_LOCK, and loses the lock when its connection is killed.
    /// The client keeps working without the lock
    LostGetLock,
    /// A query with SKIP LOCKED counts too few rows, because other transactions have locked some of
    /// them
    SkipLockedMiscount,
    /// A MySQL transaction waits for a row lock. Even after the transaction gets the lock, a plain
    /// SELECT returns stale data
    StaleSnapshot,
    /// A PostgreSQL transaction takes its snapshot before it gets an advisory lock. The transaction
    /// therefore reads stale data while it holds the lock
    LateAdvisoryLock,
    /// Two PostgreSQL transactions check with FOR UPDATE that a room is free. No row exists yet, so
    /// nothing is locked, and both book the room
    DoubleBooking,
    /// A semaphore on Redis is only a counter. A worker crashes, and its permit never returns
    LeakedPermit,
    /// A semaphore's permit expires during a slow call. The partner sees more calls than the limit
    ExpiredPermit,
    /// A read-write lock keeps admitting new readers, so a waiting writer never gets it
    StarvedWriter,
    /// Code that holds a lock acquires it again, and waits for itself
    NestedAcquire,
}

/// The flags of `locklab anomaly`, as far as [`AnomalyName`] can express them.
#[derive(Debug, Clone)]
pub struct AnomalyArgs {
    /// The anomalies to show.
    pub names: Vec<AnomalyName>,
    /// The flags of the report.
    pub report: OutputArgs,
}

/// A way in which locks of SQL databases fail. The command has further anomalies: a new variant
/// would break programs that match on this enum.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum AnomalyName {
    /// A connection pooler keeps the advisory lock of a client that has disconnected
    StrandedAdvisoryLock,
    /// A MySQL client loses its `GET_LOCK` lock with its connection
    LostGetLock,
    /// `SKIP LOCKED` hides rows from a count
    SkipLockedMiscount,
    /// A transaction reads from a snapshot that is older than its lock
    StaleSnapshot,
    /// A transaction takes its snapshot before it gets an advisory lock
    LateAdvisoryLock,
}

impl From<AnomalyName> for Anomaly {
    fn from(name: AnomalyName) -> Self {
        match name {
            AnomalyName::StrandedAdvisoryLock => Self::StrandedAdvisoryLock,
            AnomalyName::LostGetLock => Self::LostGetLock,
            AnomalyName::SkipLockedMiscount => Self::SkipLockedMiscount,
            AnomalyName::StaleSnapshot => Self::StaleSnapshot,
            AnomalyName::LateAdvisoryLock => Self::LateAdvisoryLock,
        }
    }
}

impl FromArgMatches for AnomalyArgs {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let AnomalySelection { names, report } = AnomalySelection::from_arg_matches(matches)?;
        let name = |anomaly: Anomaly| {
            AnomalyName::value_variants().iter().copied().find(|name| anomaly == (*name).into())
        };
        Ok(Self { names: names.into_iter().filter_map(name).collect(), report })
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

impl Args for AnomalyArgs {
    fn augment_args(command: Command) -> Command {
        AnomalySelection::augment_args(command)
    }

    fn augment_args_for_update(command: Command) -> Command {
        AnomalySelection::augment_args_for_update(command)
    }
}
