//! Strategy metadata: name, guarantees and required backend.

#[doc(hidden)]
pub mod details;
pub mod id;
pub mod server;
pub mod table;

use std::fmt;
use tokio::time::Duration;

use strum::{Display, IntoStaticStr};

pub use self::id::StrategyId;
use self::server::{Backend, Store};
use locklab_locks::{lock::redlock, step::Step};

/// A named concurrency control strategy: one row of the table.
#[derive(Debug, Clone, Copy)]
#[allow(clippy::disallowed_fields, reason = "the derives read every field")]
pub struct Strategy {
    /// The id of the strategy. An added strategy has that of a stand-in with its store and family.
    pub id: StrategyId,
    /// The value of `lock=`.
    pub name: &'static str,
    /// Whether the strategy grants leases.
    pub family: Family,
    /// The kind of server that holds the stock.
    pub store: Store,
    /// The kind of server that grants the leases.
    pub backend: Backend,
    /// The protocol, in one line.
    pub summary: &'static str,
    /// The statements that do the same elsewhere, if they are few.
    pub code: &'static str,
    /// What the strategy promises, and the test suite demands.
    pub expected: Expected,
    /// How the strategy can be made to fail.
    pub fails: &'static str,
    /// The steps of a purchase, in their order. Faults can strike at each of them.
    pub steps: &'static [Step],
    /// Whether the strategy sells several products in one order, all or nothing.
    pub sells_carts: bool,
    /// Whether a purchase may ask for its leases to be extended a limited number of times.
    pub extends_leases: bool,
    /// Whether its leases are renewed while their holders work.
    pub renews_leases: bool,
}

impl Strategy {
    /// Whether its leases have fencing tokens, which the store compares.
    #[must_use]
    pub fn has_fencing_token(&self) -> bool {
        self.steps.contains(&Step::RaiseBar)
    }

    /// How long a lease is valid that was granted for `ttl`. Under Redlock that is less than the
    /// TTL, because the clocks of several nodes may drift.
    #[must_use]
    pub fn validity(&self, ttl: Duration) -> Duration {
        match self.backend {
            Backend::Redlock => redlock::validity(ttl),
            _ => ttl,
        }
    }

    /// The shortest usable TTL, and why a shorter one cannot work. `None`: every TTL is usable.
    #[doc(hidden)]
    #[must_use]
    pub fn ttl_min(&self) -> Option<(Duration, &'static str)> {
        if self.backend == Backend::Redlock {
            return Some((Duration::from_millis(3), "subtracts a margin for clock drift"));
        }
        // Timers have a resolution of 1 ms, so a lease of 1 ms expires before its first renewal.
        let reason = "must renew its lease before it expires";
        self.renews_leases.then_some((Duration::from_millis(2), reason))
    }

    /// Whether it promises to sell exactly from several servers, at least while leases last.
    #[must_use]
    pub fn is_safe_on_many(&self) -> bool {
        !matches!(
            self.expected,
            Expected::Oversells | Expected::OversellsOrSticks | Expected::ExactOnOneServer
        )
    }

    /// Whether clients retry under contention, so that `retry=` has an effect. Otherwise there is
    /// no exclusion, the sale is atomic, or the store blocks them.
    #[must_use]
    pub fn heeds_retry(&self) -> bool {
        let settles = |step: &Step| matches!(step, Step::Take | Step::Enqueue | Step::LockRow);
        self.has_lock() || self.family == Family::LockFree && !self.steps.iter().any(settles)
    }

    /// Whether a purchase can hold a lock that blocks others. False for `none`.
    #[must_use]
    pub fn has_lock(&self) -> bool {
        self.family == Family::Lock && self.expected != Expected::Oversells
    }

    /// [`Self::lock_place`], unless the strategy has a backend of its own.
    pub(crate) fn built_in_lock_place(&self) -> &'static str {
        match self.expected {
            // In the memory of the process.
            Expected::ExactOnOneServer => self.name,
            _ => self.backend.into(),
        }
    }

    /// Whether purchases keep the rows locked that they read.
    #[must_use]
    pub fn locks_rows(&self) -> bool {
        self.steps.contains(&Step::LockRow)
    }
}

/// Whether a strategy grants leases.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Display, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Family {
    /// Grants a lease around reading, working and writing.
    Lock,
    /// Sells without a lease, because the store itself decides who may buy.
    LockFree,
}

/// What a strategy promises, for as long as its store keeps the writes that it has confirmed. The
/// test suite fails if it breaks this promise, and also if one that is said to oversell is not seen
/// to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Expected {
    /// Oversells under any concurrency.
    Oversells,
    /// Oversells when the work takes longer than the TTL. A crash in the middle of its acquire
    /// leaves the product locked forever.
    OversellsOrSticks,
    /// Exact within one server process. Oversells with two.
    ExactOnOneServer,
    /// No oversell while the work takes less time than the TTL.
    ExactWithinTtl,
    /// Exact while the process runs, however long the work takes.
    ExactWhileRenewed,
    /// Exact while the connection lives whose session holds the lock.
    ExactWhileConnected,
    /// Exact, because there is no lease that could expire.
    Exact,
    /// No oversell, even when a lease has expired, because the store rejects stale writes.
    ExactAlways,
    /// Exact, also when the lock fails, because the layers behind it still hold.
    ExactInLayers,
}

impl Expected {
    /// The guarantee in plain terms, for pages and reports.
    #[must_use]
    pub fn description(self) -> &'static str {
        match self {
            Self::Oversells => "This strategy oversells when requests run concurrently.",
            Self::OversellsOrSticks => {
                "This strategy oversells if the work outlasts the TTL. A crash between SETNX and \
                 EXPIRE leaves the product locked."
            }
            Self::ExactOnOneServer => {
                "This strategy is correct with one process, but oversells with two."
            }
            Self::ExactWithinTtl => "This strategy is correct if the work ends within the TTL.",
            Self::ExactWhileRenewed => {
                "This strategy is correct even if the work outlasts the TTL."
            }
            Self::ExactWhileConnected => {
                "This strategy is correct while the connection that holds the lock stays open."
            }
            Self::Exact => "This strategy is correct.",
            Self::ExactAlways => {
                "This strategy is correct, because the data store rejects stale writes."
            }
            Self::ExactInLayers => "This strategy is correct even if the Redis lock fails.",
        }
    }
}

/// The `expected` member of `/strategies`. Load tests parse it, so the wording must not change.
impl fmt::Display for Expected {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Oversells => "oversells",
            Self::OversellsOrSticks => {
                "oversells when work > ttl; stuck for ever when it crashes between the two commands"
            }
            Self::ExactOnOneServer => "exact on 1 server, oversells on 2",
            Self::ExactWithinTtl => "exact while work < ttl",
            Self::ExactWhileRenewed => "exact, also when work > ttl",
            Self::ExactWhileConnected => "exact while the connection lives",
            Self::Exact => "exact",
            Self::ExactAlways => "exact: late writes are refused (`fenced`)",
            Self::ExactInLayers => "exact, even when the redis lock fails",
        })
    }
}
