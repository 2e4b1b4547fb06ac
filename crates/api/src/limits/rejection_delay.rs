//! Delays the rejections of an overloaded server. Load generators ignore `Retry-After`, so instant
//! rejections would be a busy loop that takes the CPU from the admitted purchases.

use std::sync::atomic::{AtomicU32, Ordering};

use tokio::time::{self, Duration};

/// What each pending rejection adds to the delay. A single one is thus almost instant.
const DELAY_PER_REJECTION: Duration = Duration::from_micros(500);
/// Half of `Retry-After`.
const DELAY_MAX: Duration = Duration::from_millis(500);

#[derive(Default)]
pub struct RejectionDelay {
    pending: AtomicU32,
}

impl RejectionDelay {
    /// Waits until a rejection may be sent.
    pub(crate) async fn wait(&self) {
        let pending = self.pending.fetch_add(1, Ordering::Relaxed) + 1;
        let _guard = PendingGuard(&self.pending);
        time::sleep((DELAY_PER_REJECTION * pending).min(DELAY_MAX)).await;
    }
}

struct PendingGuard<'a>(&'a AtomicU32);

impl Drop for PendingGuard<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use futures_util::{FutureExt, future::join_all};
    use tokio::time::Instant;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn delay_grows_with_the_pending_rejections() {
        let delay = RejectionDelay::default();
        let timed = || async {
            let started = Instant::now();
            delay.wait().await;
            started.elapsed()
        };
        let mut disconnected: Vec<_> = (0..100).map(|_| Box::pin(delay.wait())).collect();
        disconnected.iter_mut().for_each(|rejection| _ = rejection.now_or_never());
        assert!(timed().await > 100 * DELAY_PER_REJECTION);
        drop(disconnected);
        assert_eq!(timed().await, Duration::from_millis(1), "the resolution of timers");
        let flood = join_all((0..5_000).map(|_| timed())).await;
        assert_eq!(flood.into_iter().max(), Some(DELAY_MAX));
    }
}
