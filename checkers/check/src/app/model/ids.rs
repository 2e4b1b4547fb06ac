//! The ids of the actors of a run. Each kind has its own type, so that two cannot be confused.

use enum_map::Enum;
use serde::{Deserialize, Serialize};

/// Names an actor in a schedule.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    strum::IntoStaticStr,
    strum::EnumString,
    Serialize,
    Deserialize,
)]
pub(crate) enum Role {
    A,
    B,
    /// Both workers have this role, because either may get a job.
    #[strum(serialize = "W")]
    Worker,
}

impl Role {
    pub(crate) const OPERATIONS: [Self; 2] = [Self::A, Self::B];

    pub(crate) fn letter(self) -> &'static str {
        self.into()
    }

    /// The operation that runs against this one.
    pub(crate) fn other(self) -> Self {
        if self == Self::A { Self::B } else { Self::A }
    }

    /// The first slot with this role.
    pub(crate) fn slot(self) -> Slot {
        match self {
            Self::A => Slot::A,
            Self::B => Slot::B,
            Self::Worker => Slot::Worker1,
        }
    }
}

/// One instance of the application, or one worker. Each has proxies of its own.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Enum, strum::Display, Serialize, Deserialize,
)]
pub(crate) enum Slot {
    A,
    B,
    #[strum(to_string = "worker 1")]
    Worker1,
    #[strum(to_string = "worker 2")]
    Worker2,
}

impl Slot {
    pub(crate) const OPERATIONS: [Self; 2] = [Self::A, Self::B];
    pub(crate) const WORKERS: [Self; 2] = [Self::Worker1, Self::Worker2];
    pub(crate) const ALL: [Self; 4] = [Self::A, Self::B, Self::Worker1, Self::Worker2];

    pub(crate) fn role(self) -> Role {
        match self {
            Self::A => Role::A,
            Self::B => Role::B,
            Self::Worker1 | Self::Worker2 => Role::Worker,
        }
    }

    pub(crate) fn is_worker(self) -> bool {
        self.role() == Role::Worker
    }

    pub(crate) fn is_operation(self) -> bool {
        !self.is_worker()
    }

    /// What messages call its process.
    pub(crate) fn process_name(self) -> &'static str {
        if self.is_worker() { "worker" } else { "application" }
    }

    /// The value of `BUYER` for its process.
    pub(crate) fn buyer(self) -> u8 {
        if matches!(self, Self::A | Self::Worker1) { 1 } else { 2 }
    }
}

/// The place of an actor in the order of a plan.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Position(pub usize);
