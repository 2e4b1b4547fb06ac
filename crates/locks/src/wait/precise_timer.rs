//! A timer for the simulated work. Tokio's rounds to whole milliseconds twice, so a sleep of 1 ms
//! takes 2 ms, and that would cap every figure for a hot key.
//!
//! All sleeps of a timer share one `timerfd`, which is set to the earliest deadline. Until [`start`]
//! is called, and on other systems than Linux, sleeps use Tokio's timer, whose clock a test can
//! pause.
//!
//! Internal to Locklab: any version may change or remove these items.

#[cfg(target_os = "linux")]
mod timerfd;

use std::io;

use tokio::time::{self, Instant};

/// A timer for a runtime of its own, whose sleeps must not depend on the process's main one.
#[derive(Clone)]
pub struct Timer(#[cfg(target_os = "linux")] std::sync::Arc<timerfd::Timer>);

impl Timer {
    /// Starts a timer on the current runtime.
    ///
    /// # Errors
    /// The operating system has no descriptor for it.
    pub fn start() -> io::Result<Self> {
        #[cfg(target_os = "linux")]
        return timerfd::Timer::spawn().map(Self);
        #[cfg(not(target_os = "linux"))]
        {
            tracing::warn!("only Linux has a precise timer, so each delay takes up to 2 ms longer");
            Ok(Self())
        }
    }

    /// Like [`sleep_until`], on this timer.
    pub async fn sleep_until(&self, deadline: Instant) {
        #[cfg(target_os = "linux")]
        std::sync::Arc::clone(&self.0).sleep_until(deadline).await;
        if Instant::now() < deadline {
            time::sleep_until(deadline).await;
        }
    }
}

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
