//! Stops the clock of a test's runtime while real I/O goes on, so that a short timeout of a client
//! in the test's process expires only when the test advances the clock.

use std::{sync::mpsc, thread};

use tokio::{
    task,
    time::{self, Duration},
};

use crate::support::timeouts::DEADLINE;

/// The clock runs again when this is dropped. Meanwhile no sleep ends, so `until` would hang.
pub struct FrozenClock {
    _unblock: mpsc::Sender<()>,
}

impl FrozenClock {
    /// Needs a current-thread runtime.
    pub fn new() -> Self {
        let (sender, receiver) = mpsc::channel();
        time::pause();
        // A paused clock skips ahead while the runtime waits for I/O, unless a blocking task runs.
        // After the deadline it does, so that a test that hangs runs into its timeouts.
        task::spawn_blocking(move || receiver.recv_timeout(DEADLINE));
        Self { _unblock: sender }
    }

    /// Waits until a condition holds, without advancing the clock.
    pub async fn until(what: &str, condition: impl Fn() -> bool) {
        #[expect(clippy::disallowed_types, reason = "tokio's clock is paused")]
        let started = std::time::Instant::now();
        while !condition() {
            assert!(started.elapsed() < DEADLINE, "never came true: {what}");
            task::spawn_blocking(|| thread::sleep(Duration::from_millis(10))).await.unwrap();
        }
    }
}

impl Drop for FrozenClock {
    fn drop(&mut self) {
        time::resume();
    }
}
