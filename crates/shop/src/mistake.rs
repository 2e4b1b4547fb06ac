//! Common ways to misuse a correct lock, which a purchase can be told to demonstrate.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};
use utoipa::ToSchema;

/// A bug in the code that uses a lock. The lock service itself works correctly.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[derive(EnumString, IntoStaticStr, VariantArray, ToSchema)]
#[strum(serialize_all = "kebab-case")]
pub enum Mistake {
    FailOpen,
    ReadBeforeLock,
    EarlyRelease,
    WrongKey,
    GetThenSet,
}

impl Mistake {
    /// The value of `mistake=`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// What the purchase does wrong, as the predicate of a sentence.
    #[must_use]
    pub fn description(self) -> &'static str {
        match self {
            Self::FailOpen => "continues without the lock if it cannot acquire it",
            Self::ReadBeforeLock => "reads the stock before it acquires the lock",
            Self::EarlyRelease => "releases the lock before it writes",
            Self::WrongKey => "locks the buyer instead of the product",
            Self::GetThenSet => "acquires the lock with GET and then SET, which is not atomic",
        }
    }

    /// How to correct the mistake, as a sentence.
    #[must_use]
    pub fn fix(self) -> &'static str {
        match self {
            Self::FailOpen => "Stop if the acquire fails.",
            Self::ReadBeforeLock => "Read the stock after you acquire the lock.",
            Self::EarlyRelease => "Release the lock after the write has committed.",
            Self::WrongKey => "Lock the data that you change.",
            Self::GetThenSet => "Acquire the lock with one SET NX PX.",
        }
    }
}
