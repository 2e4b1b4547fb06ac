//! Samples the event loop lag of this process, which shows whether Locklab lacks CPU.

use std::sync::Arc;

use parking_lot::Mutex;
use tokio::time::{Duration, Instant};
use tokio_util::task::AbortOnDropHandle;

use locklab_locks::wait::precise_timer;
use locklab_shop::bottleneck::Totals;

const TICK: Duration = Duration::from_millis(5);
/// How late a timer fires on an idle machine. Only Linux has a precise one.
const TIMER_SLACK: Duration = Duration::from_millis(if cfg!(target_os = "linux") { 0 } else { 2 });

/// Awaits `run`, and also returns the lag in that time.
pub async fn sampled<T>(run: impl Future<Output = T>) -> (T, Totals) {
    let totals = Arc::new(Mutex::new(Totals::default()));
    let shared = Arc::clone(&totals);
    // A task, so that it waits for the same threads as the purchases.
    let _ticker = AbortOnDropHandle::new(tokio::spawn(async move {
        let mut due = Instant::now() + TICK;
        loop {
            precise_timer::sleep_until(due).await;
            // Every tick that a stall has covered counts, or the worst times would weigh the least.
            let now = Instant::now();
            while due <= now {
                shared.lock().record_lag((now - due).saturating_sub(TIMER_SLACK));
                due += TICK;
            }
        }
    }));
    let result = run.await;
    let totals = totals.lock().clone();
    (result, totals)
}
