//! The error of both checkers: why there is no verdict.

use std::error::Error;

use tokio_util::sync::CancellationToken;

/// Why a case has no verdict.
#[derive(Debug)]
pub(crate) struct Inconclusive(pub String);

pub(crate) type Fallible<T> = Result<T, Inconclusive>;

impl<E: Error> From<E> for Inconclusive {
    fn from(error: E) -> Self {
        Self(error.to_string())
    }
}

pub(crate) fn inconclusive<T>(reason: impl Into<String>) -> Fallible<T> {
    Err(Inconclusive(reason.into()))
}

/// Runs `work`, unless the user interrupts it.
pub(crate) async fn unless_stopped<T>(
    stop: &CancellationToken,
    work: impl Future<Output = Fallible<T>>,
) -> Fallible<T> {
    stop.run_until_cancelled(work).await.unwrap_or_else(|| inconclusive("interrupted"))
}
