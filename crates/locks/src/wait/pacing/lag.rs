//! Event loop lag: how late a task runs that is ready.

use std::{
    future::poll_fn,
    sync::atomic::{AtomicBool, AtomicU64, Ordering},
    task::Poll,
};

use metrics::Histogram;
use tokio::time::{Duration, Instant};

use crate::wait::precise_timer;

const SAMPLE_INTERVAL: Duration = Duration::from_millis(10);
/// How long sampling goes on without any purchase.
const LINGER: Duration = Duration::from_secs(1);
/// How often a command passes through the run queue: to its connection's task, which then lets
/// other commands join the write.
const PASSES_PER_COMMAND: u32 = 2;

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

    /// Takes samples until the server has been idle for a while, so that it then never wakes.
    pub(super) async fn sample_while(&self, is_busy: impl Fn() -> bool) {
        let mut busy_at = Instant::now();
        while busy_at.elapsed() < LINGER {
            let lag = sample().await;
            self.histogram.record(lag);
            self.latest_ns.store(lag.as_nanos() as u64, Ordering::Relaxed);
            if is_busy() {
                busy_at = Instant::now();
            }
        }
        // A pause may have ended the loop, and says nothing about the next purchase.
        self.latest_ns.store(0, Ordering::Relaxed);
        self.is_sampling.store(false, Ordering::Relaxed);
    }
}

/// Takes the path of one round trip through the event loop, without a backend: an event wakes a
/// task, as a reply does, and the task passes through the run queue, as a command does.
async fn sample() -> Duration {
    let due = Instant::now() + SAMPLE_INTERVAL;
    precise_timer::sleep_until(due).await;
    // The rounding of Tokio's timer is not lag.
    let ready_at = if precise_timer::is_started() { due } else { Instant::now() };
    let mut passes = 0..PASSES_PER_COMMAND;
    let pass = poll_fn(|cx| match passes.next() {
        Some(_) => {
            cx.waker().wake_by_ref();
            Poll::Pending
        }
        None => Poll::Ready(()),
    });
    pass.await;
    ready_at.elapsed()
}
