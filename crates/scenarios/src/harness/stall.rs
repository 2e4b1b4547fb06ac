//! Measures how late this process is scheduled, so that a stall is observed instead of assumed.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::time::{self, Duration, Instant};
use tokio_util::task::AbortOnDropHandle;

use super::schedule::Schedule;

const TICK: Duration = Duration::from_millis(10);
/// Shorter delays are timer granularity.
const DELAY_MIN: Duration = Duration::from_millis(5);

/// Records the delays of a ticker until it is dropped.
pub struct StallMonitor {
    ticks: Arc<Mutex<Ticks>>,
    _ticker: AbortOnDropHandle<()>,
}

struct Ticks {
    next_due: Instant,
    /// When each late tick was due, and its delay.
    late: Vec<(Instant, Duration)>,
}

impl Ticks {
    /// Records the current tick's delay, and returns when the next one is due.
    fn tick(&mut self) -> Instant {
        let now = Instant::now();
        if now >= self.next_due {
            let delay = now - self.next_due;
            if delay >= DELAY_MIN {
                self.late.push((self.next_due, delay));
            }
            self.next_due = now + TICK;
        }
        self.next_due
    }

    /// The largest sum of delays that began within one `window`. Many short delays cost an
    /// experiment as much time as a long one.
    fn stall_within(&self, window: Duration) -> Duration {
        let mut first = 0;
        let mut sum = Duration::ZERO;
        let mut largest = Duration::ZERO;
        for &(due, delay) in &self.late {
            sum += delay;
            while due - self.late[first].0 > window {
                sum -= self.late[first].1;
                first += 1;
            }
            largest = largest.max(sum);
        }
        largest
    }
}

impl StallMonitor {
    /// The ticker is a task, not a thread, so that it waits for the same runtime as the purchases.
    pub fn start() -> Self {
        let ticks = Ticks { next_due: Instant::now() + TICK, late: Vec::new() };
        let ticks = Arc::new(Mutex::new(ticks));
        let shared = Arc::clone(&ticks);
        let ticker = tokio::spawn(async move {
            loop {
                let next_due = shared.lock().tick();
                time::sleep_until(next_due).await;
            }
        });
        Self { ticks, _ticker: AbortOnDropHandle::new(ticker) }
    }

    /// The timing so far of an experiment that tolerates delays up to `margin`.
    pub fn schedule(&self, margin: Duration) -> Schedule {
        let mut ticks = self.ticks.lock();
        // After a stall, the caller may run before the ticker.
        ticks.tick();
        Schedule { margin, stall: ticks.stall_within(margin) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MARGIN: Duration = Duration::from_secs(1);

    /// Lets `ms` pass from the next tick on, while no task runs.
    async fn stall(ms: u64) {
        time::advance(TICK + Duration::from_millis(ms)).await;
    }

    #[tokio::test(start_paused = true)]
    async fn waiting_is_no_stall() {
        let monitor = StallMonitor::start();
        time::sleep(10 * MARGIN).await;
        assert_eq!(monitor.schedule(MARGIN).stall, Duration::ZERO);
    }

    #[tokio::test(start_paused = true)]
    async fn stall_longer_than_the_margin_counts_in_full() {
        let monitor = StallMonitor::start();
        stall(3_000).await;
        assert_eq!(monitor.schedule(MARGIN).stall, Duration::from_secs(3));
    }

    #[tokio::test(start_paused = true)]
    async fn delays_add_up_only_within_the_margin() {
        for (gap, expected_ms) in [(10 * TICK, 400), (2 * MARGIN, 200)] {
            let monitor = StallMonitor::start();
            for _ in 0..2 {
                stall(200).await;
                time::sleep(gap).await;
            }
            let stall_ms = monitor.schedule(MARGIN).stall.as_millis();
            assert!(stall_ms.abs_diff(expected_ms) <= TICK.as_millis(), "{gap:?}: {stall_ms}");
        }
    }
}
