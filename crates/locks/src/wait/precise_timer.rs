//! A timer for the simulated work. Tokio's rounds to whole milliseconds twice, so a sleep of 1 ms
//! takes 2 ms, and that would cap every figure for a hot key.
//!
//! All sleeps of the process share one `timerfd`, which is set to the earliest deadline. Until
//! [`start`] is called, and on other systems than Linux, sleeps use Tokio's timer, whose clock a
//! test can pause.
//!
//! Internal to Locklab: any version may change or remove these items.

#[cfg(target_os = "linux")]
mod timerfd;

use tokio::time::{self, Instant};

/// Makes sleeps precise for as long as the current runtime runs.
pub fn start() {
    #[cfg(target_os = "linux")]
    if let Err(error) = timerfd::start() {
        tracing::warn!(%error, "no precise timer, so work takes up to 2 ms longer than `delay`");
    }
}

/// Whether sleeps are precise.
pub(super) fn is_started() -> bool {
    #[cfg(target_os = "linux")]
    return timerfd::is_started();
    #[cfg(not(target_os = "linux"))]
    false
}

/// Sleeps until `deadline`, and never wakes early.
///
/// # Cancellation
/// Dropping the future removes its entry from the timer.
pub async fn sleep_until(deadline: Instant) {
    #[cfg(target_os = "linux")]
    if let Some(sleep) = timerfd::sleep_until(deadline) {
        sleep.await;
    }
    if Instant::now() < deadline {
        time::sleep_until(deadline).await;
    }
}
