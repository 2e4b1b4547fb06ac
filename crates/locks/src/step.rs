//! The steps of a purchase: fault injection points, to which errors are also attributed.

use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

/// A step of a purchase. An injected fault triggers each time its step is reached, including on
/// retries. If the step calls a backend, the fault triggers just before the request is sent. The
/// exception is `drop-reply`, which discards the backend's reply.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "utoipa", derive(utoipa::ToSchema))]
#[serde(rename_all = "kebab-case")]
#[derive(EnumString, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Step {
    Acquire,
    BetweenSetnxAndExpire,
    AfterAcquire,
    #[doc(alias = "register_fencing_token")]
    RaiseBar,
    LockRow,
    Read,
    Work,
    BeforeWrite,
    Write,
    AfterWrite,
    Take,
    AfterTake,
    Enqueue,
    Release,
}

impl Step {
    /// The name of the step, as in the API.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }

    /// Whether the step changes state on a server, and has a reply that can be lost.
    #[must_use]
    pub fn has_reply(self) -> bool {
        matches!(
            self,
            Self::Acquire
                | Self::RaiseBar
                | Self::Write
                | Self::Take
                | Self::Enqueue
                | Self::Release
        )
    }
}
