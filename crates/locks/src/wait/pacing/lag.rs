//! Event loop lag: how late a task runs that is ready.

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use metrics::Histogram;
use tokio::{
    task,
    time::{Duration, Instant},
};

use crate::wait::precise_timer;

const SAMPLE_INTERVAL: Duration = Duration::from_millis(10);

pub(super) struct EventLoopLag {
    histogram: Histogram,
    latest_ns: AtomicU64,
    is_sampling: AtomicBool,
}

impl EventLoopLag {
    pub(super) fn new(histogram: Histogram) -> Self {
        Self { histogram, latest_ns: AtomicU64::new(0), is_sampling: AtomicBool::new(false) }
    }

    pub(super) fn latest(&self) -> Duration {
        Duration::from_nanos(self.latest_ns.load(Ordering::Relaxed))
    }

    /// Whether the caller is to run [`Self::sample_while`], because no other task does.
    pub(super) fn claim_sampling(&self) -> bool {
        !self.is_sampling.swap(true, Ordering::Relaxed)
    }

    /// Takes samples for as long as the server is busy, so that an idle one never wakes for them.
    pub(super) async fn sample_while(&self, is_busy: impl Fn() -> bool) {
        loop {
            // The last sample is of the idle server, because the next purchase starts with it.
            let was_busy = is_busy();
            let lag = sample().await;
            self.histogram.record(lag);
            self.latest_ns.store(lag.as_nanos() as u64, Ordering::Relaxed);
            if !was_busy && !is_busy() {
                return self.is_sampling.store(false, Ordering::Relaxed);
            }
        }
    }
}

/// Takes the path of one round trip through the event loop, without a backend: an event wakes a
/// task, as a reply does, and the task waits for its next turn, as a command does.
async fn sample() -> Duration {
    let due = Instant::now() + SAMPLE_INTERVAL;
    precise_timer::sleep_until(due).await;
    // The rounding of Tokio's timer is not lag.
    let ready_at = if precise_timer::is_started() { due } else { Instant::now() };
    task::yield_now().await;
    ready_at.elapsed()
}
