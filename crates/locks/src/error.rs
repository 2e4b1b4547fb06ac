//! Backend errors, classified by whether the command may have been executed.

use crate::step::Step;

/// The underlying cause of an error, for display only.
pub type Cause = Box<dyn std::error::Error + Send + Sync>;

/// A failed backend command, classified by whether it may have been executed. `backend` is the name
/// of the server, and `cause` is the underlying error.
///
/// The enum is exhaustive, and a new variant would be a breaking change. Match it without `_`, so
/// that the compiler makes you handle the ambiguous case too.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "the names say it")]
pub enum BackendError {
    /// The command was not sent, or the server is temporarily unable to run it. It had no effect.
    #[error("{backend} is unavailable: {cause}")]
    Unavailable { backend: &'static str, cause: Cause },
    /// The command was sent, but its reply was lost: the command may have been executed.
    #[error("{backend} did not reply, so the outcome is unknown: {cause}")]
    Unknown { backend: &'static str, cause: Cause },
    /// The server rejected the command. It had no effect.
    #[error("{backend} rejected the command: {cause}")]
    Refused { backend: &'static str, cause: Cause },
    /// The command timed out waiting for a row, a lock or a pooled connection. It had no effect.
    #[error("the request timed out waiting for {backend}: {cause}")]
    Contended { backend: &'static str, cause: Cause },
    /// The database rolled the transaction back because of another transaction: a deadlock or a
    /// constraint violation. Nothing changed, and the database is healthy.
    #[error("{backend} rolled back the transaction: {cause}")]
    #[doc(alias = "RolledBack")]
    Undone { backend: &'static str, cause: Cause },
    /// An injected fault simulated a process crash, so no cleanup runs.
    #[error("an injected fault simulated a crash at the {} step", .step.name())]
    Crashed { step: Step },
}

/// The cause of a [`BackendError::Contended`] that says nothing about the lock or the backend.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct NoCapacity(Cause);

/// The cause of a [`BackendError::Undone`] whose transaction was the victim of a deadlock.
#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct Deadlock(Cause);

impl BackendError {
    /// The error of a command that was never sent, because a pool or a queue of this process was
    /// full. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn no_capacity(backend: &'static str, reason: impl Into<Cause>) -> Self {
        Self::Contended { backend, cause: Box::new(NoCapacity(reason.into())) }
    }

    /// Whether [`Self::no_capacity`] made this error. Internal to Locklab.
    #[doc(hidden)]
    #[must_use]
    pub fn is_no_capacity(&self) -> bool {
        matches!(self, Self::Contended { cause, .. } if cause.is::<NoCapacity>())
    }

    /// Turns the failure of a command into [`Self::Unknown`], because an earlier command of the
    /// same operation has already had an effect.
    #[must_use]
    pub fn into_unknown(self) -> Self {
        match self {
            Self::Unavailable { backend, cause }
            | Self::Unknown { backend, cause }
            | Self::Refused { backend, cause }
            | Self::Contended { backend, cause }
            | Self::Undone { backend, cause } => Self::Unknown { backend, cause },
            Self::Crashed { .. } => self,
        }
    }

    /// Turns a lost reply into [`Self::Unavailable`], for a statement whose transaction was not
    /// committed: that statement cannot have had an effect.
    #[must_use]
    pub fn into_not_executed(self) -> Self {
        match self {
            Self::Unknown { backend, cause } => Self::Unavailable { backend, cause },
            error => error,
        }
    }

    /// The error of a transaction that the database rolled back to end a deadlock.
    #[must_use]
    pub fn deadlock(backend: &'static str, cause: impl Into<Cause>) -> Self {
        Self::Undone { backend, cause: Box::new(Deadlock(cause.into())) }
    }

    /// Whether the database rolled the transaction back to end a deadlock.
    #[must_use]
    pub fn is_deadlock(&self) -> bool {
        matches!(self, Self::Undone { cause, .. } if cause.is::<Deadlock>())
    }

    /// Whether an injected fault ended the caller.
    #[must_use]
    pub fn is_crash(&self) -> bool {
        matches!(self, Self::Crashed { .. })
    }

    /// Whether the error is transient: a retry may succeed.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        !matches!(self, Self::Refused { .. } | Self::Crashed { .. })
    }

    /// Whether the error indicates an outage: the backend is unavailable or did not reply.
    #[must_use]
    pub fn is_outage(&self) -> bool {
        matches!(self, Self::Unavailable { .. } | Self::Unknown { .. })
    }

    /// Whether the command may have been executed although it failed.
    #[must_use]
    pub fn is_unknown(&self) -> bool {
        matches!(self, Self::Unknown { .. })
    }
}
