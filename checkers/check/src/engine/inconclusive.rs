//! The error of both checkers: why there is no verdict.

use std::{error::Error, iter, panic::Location};

use locklab_embedded::EmbeddedError;
use tokio_util::sync::CancellationToken;

/// Why a case has no verdict.
#[derive(Debug)]
pub(crate) struct Inconclusive {
    pub reason: String,
    origin: Origin,
    source: Option<Box<dyn Error + Send + Sync>>,
}

#[derive(Debug)]
enum Origin {
    /// The user's code, settings or machine. The reason says what to change.
    User,
    /// An error that this line of Locklab did not expect.
    Locklab(&'static Location<'static>),
}

pub(crate) type Fallible<T> = Result<T, Inconclusive>;

impl Inconclusive {
    pub(crate) fn new(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), origin: Origin::User, source: None }
    }

    /// Says what the error means for the user, and keeps its source.
    pub(crate) fn explain(self, reason: impl FnOnce(&str) -> String) -> Self {
        Self { reason: reason(&self.reason), origin: Origin::User, ..self }
    }

    /// The reason, the causes that it does not name, and whether the fault is Locklab's.
    pub(crate) fn message(&self) -> String {
        let mut message = self.reason.clone();
        let first = self.source.as_ref().and_then(|source| source.source());
        for cause in iter::successors(first, |&cause| cause.source()).map(ToString::to_string) {
            if !message.contains(&cause) {
                message += &format!(" ({cause})");
            }
        }
        if let Origin::Locklab(location) = self.origin {
            message += &format!(
                ". This error is in Locklab ({location}), and not in your code. If it repeats, \
                 report it with the output of --log debug"
            );
        }
        message
    }
}

impl<E: Error + Send + Sync + 'static> From<E> for Inconclusive {
    #[track_caller]
    fn from(error: E) -> Self {
        let source: Box<dyn Error + Send + Sync> = Box::new(error);
        // A server that does not start says what the machine lacks.
        let origin = if source.is::<EmbeddedError>() {
            Origin::User
        } else {
            Origin::Locklab(Location::caller())
        };
        Self { reason: source.to_string(), origin, source: Some(source) }
    }
}

pub(crate) fn inconclusive<T>(reason: impl Into<String>) -> Fallible<T> {
    Err(Inconclusive::new(reason))
}

/// Runs `work`, unless the user interrupts it.
pub(crate) async fn unless_stopped<T>(
    stop: &CancellationToken,
    work: impl Future<Output = Fallible<T>>,
) -> Fallible<T> {
    stop.run_until_cancelled(work).await.unwrap_or_else(|| inconclusive("interrupted"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn unexpected() -> Fallible<u8> {
        Ok("x".parse()?)
    }

    #[test]
    fn an_unexpected_error_names_the_line_of_locklab() {
        let message = unexpected().unwrap_err().message();
        assert!(message.starts_with("invalid digit") && message.contains(file!()), "{message}");
    }

    #[test]
    fn an_explained_error_keeps_its_source_and_does_not_blame_locklab() {
        let error = unexpected().unwrap_err().explain(|cause| format!("bad port: {cause}"));
        assert_eq!(error.message(), "bad port: invalid digit found in string");
        assert!(error.source.unwrap().is::<std::num::ParseIntError>());
    }
}
