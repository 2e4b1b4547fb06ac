//! Where the time of a purchase went. At any moment, a purchase is in exactly one [`Part`].

use std::ops::Index;

use enum_map::{Enum, EnumMap};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};
use tokio::time::Duration;

/// What a purchase spends time on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(Enum, EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Part {
    /// Queued behind other purchases of its product, in Locklab or in a backend.
    Lock,
    /// Asleep before another attempt.
    Retry,
    /// Waiting for a connection.
    Pool,
    /// Held by Locklab's own gates and limits, or waiting for its CPU.
    Locklab,
    /// Waiting for a reply. That includes an atomic update's wait for its row.
    Backend,
    /// At its work.
    Work,
    /// Paused by an injected fault.
    Fault,
}

impl Part {
    /// Its name in `Server-Timing`, metrics and reports.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Its colour on pages and dashboards.
    #[must_use]
    pub fn colour(self) -> &'static str {
        match self {
            Self::Lock => "#d55e00",
            Self::Retry => "#e6b000",
            Self::Pool => "#cc79a7",
            Self::Locklab => "#9442f0",
            Self::Backend => "#3d9be0",
            Self::Work => "#009e73",
            Self::Fault => "#8a9c97",
        }
    }
}

/// The duration of a purchase, by part.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeSpent(EnumMap<Part, Duration>);

impl TimeSpent {
    /// Adds time to a part.
    pub fn add(&mut self, part: Part, time: Duration) {
        self.0[part] += time;
    }

    /// The sum of all parts.
    #[must_use]
    pub fn total(&self) -> Duration {
        self.0.values().sum()
    }

    /// The parts that are not zero.
    pub fn parts(&self) -> impl Iterator<Item = (Part, Duration)> {
        self.0.iter().map(|(part, time)| (part, *time)).filter(|(_, time)| !time.is_zero())
    }
}

impl From<EnumMap<Part, Duration>> for TimeSpent {
    fn from(parts: EnumMap<Part, Duration>) -> Self {
        Self(parts)
    }
}

impl Index<Part> for TimeSpent {
    type Output = Duration;

    fn index(&self, part: Part) -> &Duration {
        &self.0[part]
    }
}

/// A cause of waits that the parts do not tell apart. Its time is also in one of them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[derive(Enum, EnumString, IntoStaticStr)]
#[strum(serialize_all = "snake_case")]
pub enum Blocker {
    /// A lock in the database, for which the purchase waited on a pooled connection.
    Row,
    /// A lock that a crashed purchase of this process has left behind.
    DeadHolder,
    /// Locklab's limit on concurrent attempts, which holds them back while a backend is slow.
    AttemptLimit,
}
