//! The error for a Redis key that has a product's name, but is not Locklab's.

use super::idempotency::refused;
use locklab_locks::error::BackendError;

/// Keys that a reset would replace, although nothing shows that they are Locklab's.
#[derive(Debug, Clone, thiserror::Error)]
#[error(
    "Redis has keys with this product's name, and nothing shows that they are Locklab's. They may \
     be another application's, so nothing was changed. If they are leftovers, send Redis \
     `DEL {0}`"
)]
pub struct ForeignKey(String);

impl ForeignKey {
    /// The key that caused `error`, if one did.
    #[must_use]
    pub fn of(error: &BackendError) -> Option<&Self> {
        let BackendError::Refused { cause, .. } = error else { return None };
        cause.downcast_ref()
    }

    /// The result of a script that first looks for such a key.
    pub(super) fn check<T>((key, result): (Option<String>, T)) -> Result<T, BackendError> {
        key.map_or(Ok(result), |key| Err(refused(Self(key))))
    }
}
