//! The Git revision of this build. The binary sets it at startup: compiling it into the packages
//! would rebuild them on every commit.

use std::sync::OnceLock;

static REVISION: OnceLock<&'static str> = OnceLock::new();

/// Sets the commit id. Only the first call counts.
pub fn set(revision: &'static str) {
    REVISION.set(revision).ok();
}

/// The commit, or `unknown`.
#[must_use]
pub fn get() -> &'static str {
    REVISION.get().copied().unwrap_or("unknown")
}
