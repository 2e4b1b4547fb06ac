//! The result of a backend health probe.

use std::sync::Arc;

/// The result of the last health probe. Every variant except [`Self::Fit`] carries a reason.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ServerStatus {
    /// Healthy: the server responds, and locks and stores can keep their guarantees on it.
    #[doc(alias = "Healthy")]
    Fit,
    /// Unreachable: the server does not respond. It may recover at any moment.
    #[doc(alias = "Unreachable")]
    Away(Arc<str>),
    /// Unusable: the server responds, but rejects writes or lacks something that the guarantees
    /// need. Carries the cause and a fix. May be transient, as during a failover.
    #[doc(alias = "Unusable")]
    Unfit(Arc<str>),
    /// Access denied: a wrong password, too many connections, or a missing permission. Carries the
    /// cause and a fix. Probes back off, because repeated attempts may lock the account.
    #[doc(alias = "AccessDenied")]
    Refusing(Arc<str>),
}

impl ServerStatus {
    /// Whether the server is healthy.
    #[must_use]
    pub fn is_healthy(&self) -> bool {
        *self == Self::Fit
    }

    /// Why the server is unhealthy, if it is.
    #[must_use]
    pub fn reason(&self) -> Option<&Arc<str>> {
        match self {
            Self::Fit => None,
            Self::Away(reason) | Self::Unfit(reason) | Self::Refusing(reason) => Some(reason),
        }
    }
}
