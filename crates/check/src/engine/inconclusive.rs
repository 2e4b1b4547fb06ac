//! The error of both checkers: why there is no verdict.

use std::error::Error;

/// Why a case has no verdict.
#[derive(Debug)]
pub(crate) struct Inconclusive(pub String);

pub(crate) type Measured<T> = Result<T, Inconclusive>;

impl<E: Error> From<E> for Inconclusive {
    fn from(error: E) -> Self {
        Self(error.to_string())
    }
}

pub(crate) fn inconclusive<T>(reason: impl Into<String>) -> Measured<T> {
    Err(Inconclusive(reason.into()))
}
