//! Remembers that this process has run out of file descriptors, so that a connection that fails
//! for that reason is not reported as its backend's failure.
//!
//! The state is global, as the limit is: the client may see only a timeout or a reset, while a
//! relay in the same process gets the error.
//!
//! Internal to Locklab: any version may change or remove these items.

use std::io;

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use crate::error::BackendError;

/// `ENFILE` and `EMFILE`, on Linux, macOS and the BSDs.
const OUT_OF_DESCRIPTORS: [i32; 2] = [23, 24];
/// For how long such an error explains failed connections.
const ERROR_TTL: Duration = Duration::from_secs(3);

static REACHED_AT: Mutex<Option<Instant>> = Mutex::new(None);

/// Records the error of a connect or an accept. Returns whether it is a lack of descriptors.
pub fn record(error: &io::Error) -> bool {
    let is_reached = error.raw_os_error().is_some_and(|code| OUT_OF_DESCRIPTORS.contains(&code));
    if is_reached {
        *REACHED_AT.lock() = Some(Instant::now());
    }
    is_reached
}

/// The error for a caller that got no new connection, if the limit has just been reached.
pub(super) fn error(backend: &'static str) -> Option<BackendError> {
    let reason = "Locklab has reached its limit of open files, and cannot open another connection. \
        Use fewer clients, or raise the hard limit (ulimit -Hn)";
    let is_reached = REACHED_AT.lock().is_some_and(|at| at.elapsed() < ERROR_TTL);
    is_reached.then(|| BackendError::no_capacity(backend, reason))
}
