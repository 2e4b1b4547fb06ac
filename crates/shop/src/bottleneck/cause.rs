//! The causes that a finding can have.

use enum_map::Enum;
use strum::IntoStaticStr;

/// What limits a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Cause {
    /// Leases end before the write, so the work is lost.
    ExpiredLeases,
    /// Carts lock their products in different orders.
    Deadlocks,
    /// Purchases give up on a lock for which they could wait.
    ShortWait,
    /// Purchases sleep between their attempts while the lock is free.
    RetryDelay,
    /// Purchases poll several times during one hold.
    WastedAttempts,
    /// Optimistic purchases start over or fail.
    Conflicts,
    /// Purchases wait for each other, at a lock, a row lock or a queue.
    Lock,
    /// Purchases wait for connections that are doing useful work.
    Pool,
    /// Atomic updates wait for each other in the database.
    HotRow,
    /// Round trips are slow.
    Backend,
    /// A backend fails purchases.
    BackendErrors,
    /// A crashed purchase has left its lock behind.
    DeadHolder,
    /// Locklab turns requests away at one of its limits.
    Rejections,
    /// Requests fail for a reason that has nothing to do with the load, such as a reset.
    Failures,
    /// Locklab has more work than CPU.
    Cpu,
    /// The load generator has too few clients to send its rate.
    Generator,
}

impl Cause {
    /// Its value in JSON.
    #[must_use]
    pub fn id(self) -> &'static str {
        self.into()
    }

    /// Its name in "limited by …".
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::ExpiredLeases => "expired leases",
            Self::Deadlocks => "deadlocks",
            Self::ShortWait => "too short a wait for the lock",
            Self::RetryDelay => "the retry delay",
            Self::WastedAttempts => "wasted retries",
            Self::Conflicts => "version conflicts",
            Self::Lock => "the lock",
            Self::Pool => "a connection pool",
            Self::HotRow => "a hot row",
            Self::Backend => "the backend's latency",
            Self::BackendErrors => "backend errors",
            Self::DeadHolder => "a dead holder",
            Self::Rejections => "rejected requests",
            Self::Failures => "failed requests",
            Self::Cpu => "Locklab's CPU",
            Self::Generator => "the load generator",
        }
    }

    /// Whether a run with this cause measures its setup, and says little about the strategy.
    #[must_use]
    pub fn is_setup_limit(self) -> bool {
        matches!(
            self,
            Self::Pool | Self::BackendErrors | Self::Rejections | Self::Cpu | Self::Generator
        )
    }
}
