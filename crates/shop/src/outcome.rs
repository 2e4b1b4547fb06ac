//! Purchase outcomes, and the points at which an overrun lease deadline is detected.

use enum_map::Enum;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};
use utoipa::ToSchema;

use locklab_locks::step::Step;

/// The outcome of a purchase.
#[derive(
    Enum,
    Debug,
    Clone,
    Copy,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    IntoStaticStr,
    VariantArray,
    Serialize,
    Deserialize,
    ToSchema,
)]
#[strum(serialize_all = "snake_case")]
#[serde(rename_all = "snake_case")]
pub enum Outcome {
    /// The units were sold.
    Sold,
    /// The stock was lower than the requested quantity.
    SoldOut,
    /// The lock was still held when the request gave up.
    Busy,
    /// The store rejected a stale write: it has seen a newer lock holder.
    Fenced,
    /// The lease was lost during the work, and nothing was written.
    Lost,
    /// The product changed between read and write.
    Conflict,
    /// A backend is down, or did not reply.
    Unavailable,
    /// A backend rejected a command, or the purchase was aborted.
    #[default]
    Error,
}

impl Outcome {
    /// Whether this outcome is final. With an idempotency key, a final outcome is replayed on
    /// retries.
    #[must_use]
    pub fn is_decided(self) -> bool {
        !matches!(self, Self::Unavailable | Self::Error)
    }
}

/// Whether a purchase that fails at this step has not sent its sale yet.
pub(crate) fn precedes_sale(step: Step) -> bool {
    matches!(
        step,
        Step::Acquire
            | Step::BetweenSetnxAndExpire
            | Step::AfterAcquire
            | Step::RaiseBar
            | Step::Read
    )
}

/// Where it was first noticed that a lease had outlived its deadline.
#[derive(Enum, Debug, Clone, Copy, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "snake_case")]
pub enum Violation {
    /// While a cart still waited for another lock.
    Acquire,
    /// During the work.
    Work,
    /// Just before the write, or just after it.
    Write,
    /// At the release.
    Release,
}
