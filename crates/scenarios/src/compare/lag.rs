//! Measures whether Locklab and its embedded servers lack CPU: the event loop lag of this process,
//! and how long the kernel kept their threads waiting for a core.

use std::sync::Arc;

use nix::unistd::Pid;
use parking_lot::Mutex;
use serde::Serialize;
use tokio::time::{Duration, Instant};
use tokio_util::task::AbortOnDropHandle;

use locklab_locks::wait::precise_timer;
use locklab_report::summary::short;
use locklab_shop::{
    bottleneck::{Cause, Finding, Totals},
    measure::{clock::millis, proc},
};

const TICK: Duration = Duration::from_millis(5);
/// How late a timer fires on an idle machine. Only Linux has a precise one.
const TIMER_SLACK: Duration = Duration::from_millis(if cfg!(target_os = "linux") { 0 } else { 2 });
/// On a machine with a free core, a thread waits less than this for one, in ms.
const CPU_WAIT_MIN_MS: f64 = 0.25;
/// Waits for a core matter if they take this share of the time that the lock would have to spare.
const DENIED_SHARE: f64 = 0.25;

/// How long a thread that was ready waited for a core on average, in ms. 0 if it is not known.
#[derive(Debug, Clone, Copy, Default, Serialize)]
pub struct CpuWait {
    pub locklab_ms: f64,
    pub servers_ms: f64,
}

impl CpuWait {
    /// The finding that these waits hide what the lock can do, if they made a hold of `hold_ms` so
    /// much longer.
    pub fn finding(self, round_trips: u32, hold_ms: f64, utilisation: f64) -> Option<Finding> {
        let Self { locklab_ms, servers_ms } = self;
        // Each round trip wakes a server and then Locklab. So does the end of the work.
        let denied_ms = f64::from(round_trips) * (servers_ms + locklab_ms) + locklab_ms;
        let denied = (denied_ms / hold_ms).min(1.0);
        let spare = 1.0 - (utilisation * (1.0 - denied)).max(0.0);
        let is_busy = locklab_ms.max(servers_ms) >= CPU_WAIT_MIN_MS;
        let [locklab_ms, servers_ms] = [locklab_ms, servers_ms].map(short);
        let evidence = format!(
            "Each time that it was ready to run, Locklab waited {locklab_ms} ms on average for a \
             core, and an embedded server {servers_ms} ms."
        );
        let advice = "Lower the load, stop other programs, or use more cores.".to_owned();
        (is_busy && spare > 0.0 && denied >= DENIED_SHARE * spare).then_some(Finding {
            cause: Cause::Cpu,
            evidence,
            advice,
            change: None,
        })
    }
}

/// Awaits `run`, and also returns the lag and the wait for a core in that time.
pub async fn sampled<T>(run: impl Future<Output = T>) -> (T, Totals, CpuWait) {
    let before = proc::run_queues(Pid::this());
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
    let waits = proc::run_queues(Pid::this()).mean_waits_since(&before);
    let [locklab_ms, servers_ms] = waits.map(millis);
    (result, totals, CpuWait { locklab_ms, servers_ms })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn waits_for_a_core_count_if_they_use_up_what_the_lock_has_to_spare() {
        for (servers_ms, hold_ms, utilisation, expected) in [
            (0.1, 1.0, 0.9, false),
            (0.5, 10.0, 0.3, false),
            (0.5, 10.0, 0.9, true),
            (4.0, 21.0, 1.2, true),
            (4.0, 21.0, 3.0, false),
            (4.0, 21.0, f64::NAN, true),
        ] {
            let wait = CpuWait { locklab_ms: 0.0, servers_ms };
            let found = wait.finding(3, hold_ms, utilisation);
            assert_eq!(found.is_some(), expected, "{servers_ms} {hold_ms} {utilisation}");
        }
    }
}
