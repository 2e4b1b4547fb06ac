//! An adaptive limit on the concurrent attempts to acquire the locks of one strategy.
//!
//! If the backend is slower than Locklab, thousands of attempts would queue there. A holder's
//! commands would wait behind them, and time out although the backend is healthy. So the excess
//! waits here. The limit grows for as long as attempts do not get slower, so a backend that is
//! merely distant is not throttled. If attempts stay slow at the lowest limit, the cause is not a
//! queue of them, so their latency becomes the new baseline.
//!
//! A wait in the backend's own queue has no permit, which it would keep from other products.
//! Instead, only a few purchases wait there for each lock, as for the SQL locks, and each begins
//! with an attempt that does not wait.

use parking_lot::Mutex;
use tokio::{
    sync::{Semaphore, SemaphorePermit},
    time::{self, Duration, Instant},
};

use crate::{
    order::Order,
    strategy::{
        StrategyId,
        server::{Backend, Store},
    },
};
use locklab_locks::{
    error::BackendError,
    name::Name,
    step::Step,
    wait::{
        admission::{Admission, Permit},
        pacing,
        stopwatch::Wait,
    },
};

/// The initial and the lowest limit.
const LIMIT_MIN: usize = 8;
/// An attempt that takes more than this many times as long as the fastest one has queued.
const LATENCY_TOLERANCE: u32 = 2;
/// The minimum wait for a permit, because an order makes one attempt even at its deadline.
const WAIT_MIN: Duration = Duration::from_secs(1);

/// Whether the next attempt of this task must be admitted.
pub(super) fn applies_to(strategy: StrategyId) -> bool {
    let definition = strategy.definition();
    // Redis is faster than Locklab, so a wait here would report Locklab's delay as the lock's.
    let uses_only_redis = definition.backend == Backend::Redis
        && definition.store == Store::Redis
        && strategy.definition().own_backend.is_none();
    !uses_only_redis && pacing::is_active()
}

pub(super) struct AttemptLimit {
    permits: Semaphore,
    window: Mutex<Window>,
    backend_queues: Admission,
}

/// What an admitted attempt keeps while it runs.
pub(super) struct Admitted<'a> {
    pub(super) permit: Option<AttemptPermit<'a>>,
    /// The right to wait in the backend's queue.
    _place: Option<Permit>,
}

/// What is known since the last moment without any attempts.
struct Window {
    limit: usize,
    /// Attempts that wait for a permit, or have one.
    attempts: usize,
    fastest: Duration,
    /// The number of consecutive slow replies at the lowest limit, and the fastest of them.
    slow_streak: (usize, Duration),
}

const NO_STREAK: (usize, Duration) = (0, Duration::MAX);

impl Default for Window {
    fn default() -> Self {
        Self { limit: LIMIT_MIN, attempts: 0, fastest: Duration::MAX, slow_streak: NO_STREAK }
    }
}

impl Default for AttemptLimit {
    fn default() -> Self {
        let backend_queues = Admission::new(LIMIT_MIN as u32);
        Self { permits: Semaphore::new(LIMIT_MIN), window: Mutex::default(), backend_queues }
    }
}

impl AttemptLimit {
    /// Waits in FIFO order until an attempt of `order` may be sent. `queue` names the lock, if the
    /// attempt may wait in the backend's queue. `None`: the order gave up behind others that do, or
    /// before a retry, which it needs only because it `has_met_holder`.
    ///
    /// # Errors
    /// There was no capacity until `until`, or until the client disconnected.
    ///
    /// # Cancellation
    /// Dropping the future leaves the queue.
    pub(super) async fn admit(
        &self,
        order: &Order,
        queue: Option<&Name>,
        until: Instant,
        has_met_holder: bool,
    ) -> Result<Option<Box<Admitted<'_>>>, BackendError> {
        let gone = &order.patience.gone;
        let mut place = None;
        if let Some(name) = queue {
            place = self.backend_queues.admit(vec![name.clone()], until, gone).await;
            if place.is_none() {
                return Ok(None);
            }
        }
        // An attempt with an injected pause would keep its permit from the others.
        if order.faults.iter().any(|fault| fault.step == Step::Acquire) {
            return Ok(Some(Box::new(Admitted { permit: None, _place: place })));
        }
        let permit = time::timeout_at(until.max(Instant::now() + WAIT_MIN), self.acquire());
        let Some(Ok(permit)) = gone.run_until_cancelled(permit).await else {
            if has_met_holder {
                return Ok(None);
            }
            let reason =
                "too many lock requests are queued. Use fewer clients, or send a longer `wait`";
            return Err(BackendError::no_capacity(
                order.strategy.definition().backend_name(),
                reason,
            ));
        };
        Ok(Some(Box::new(Admitted { permit: Some(permit), _place: place })))
    }

    async fn acquire(&self) -> AttemptPermit<'_> {
        self.window.lock().attempts += 1;
        let mut attempt =
            AttemptPermit { limit: self, permit: None, started: Instant::now(), is_probe: false };
        attempt.permit = Wait::AttemptLimit.label(self.permits.acquire()).await.ok();
        attempt.started = Instant::now();
        attempt.is_probe = self.window.lock().limit == LIMIT_MIN;
        attempt
    }
}

/// The right to one attempt, until it is dropped.
pub(super) struct AttemptPermit<'a> {
    limit: &'a AttemptLimit,
    permit: Option<SemaphorePermit<'a>>,
    started: Instant,
    /// Whether it began at the lowest limit, and so behind no longer queue than that.
    is_probe: bool,
}

impl AttemptPermit<'_> {
    /// Adjusts the limit after the backend has replied. A failure says nothing about its latency.
    pub(super) fn replied(mut self) {
        let latency = self.started.elapsed();
        let mut window = self.limit.window.lock();
        window.fastest = window.fastest.min(latency);
        if latency <= window.fastest * LATENCY_TOLERANCE {
            window.slow_streak = NO_STREAK;
            if window.attempts > window.limit {
                window.limit += 1;
                self.limit.permits.add_permits(1);
            }
        } else if window.limit > LIMIT_MIN
            && let Some(permit) = self.permit.take()
        {
            window.limit -= 1;
            permit.forget();
        } else if self.is_probe {
            let (count, fastest) = window.slow_streak;
            window.slow_streak = (count + 1, fastest.min(latency));
            if count + 1 >= LIMIT_MIN {
                (window.fastest, window.slow_streak) = (fastest.min(latency), NO_STREAK);
            }
        }
    }
}

impl Drop for AttemptPermit<'_> {
    fn drop(&mut self) {
        drop(self.permit.take());
        let mut window = self.limit.window.lock();
        window.attempts -= 1;
        if window.attempts == 0 {
            self.limit.permits.forget_permits(window.limit - LIMIT_MIN);
            *window = Window::default();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use futures_util::{FutureExt, future::join_all};

    use super::*;
    use crate::{order::Order, strategy::StrategyId};

    const CLIENTS: usize = 1_000;
    const LATENCY: Duration = Duration::from_millis(20);

    /// The most attempts that are at the backend at once, while each client makes ten.
    async fn peak_concurrency(limit: &AttemptLimit, backend: impl AsyncFn()) -> usize {
        let concurrent = Cell::new(0);
        let peak = Cell::new(0);
        let client = async |_| {
            for _ in 0..10 {
                let permit = limit.acquire().await;
                concurrent.update(|count| count + 1);
                peak.update(|peak| peak.max(concurrent.get()));
                backend().await;
                concurrent.update(|count| count - 1);
                permit.replied();
            }
        };
        join_all((0..CLIENTS).map(client)).await;
        peak.get()
    }

    #[tokio::test(start_paused = true)]
    async fn distant_backend_is_not_throttled() {
        let limit = AttemptLimit::default();
        let peak = peak_concurrency(&limit, async || time::sleep(LATENCY).await).await;
        assert!(peak > CLIENTS * 9 / 10, "{peak}");
        assert_eq!(limit.permits.available_permits(), LIMIT_MIN, "it starts over when idle");
    }

    #[tokio::test(start_paused = true)]
    async fn backend_that_becomes_distant_is_not_throttled() {
        let limit = AttemptLimit::default();
        let _never_idle = limit.acquire().await;
        limit.acquire().await.replied();
        let peak = peak_concurrency(&limit, async || time::sleep(LATENCY).await).await;
        assert!(peak > CLIENTS * 9 / 10, "{peak}");
    }

    #[tokio::test(start_paused = true)]
    async fn saturated_backend_gets_a_short_queue() {
        for workers in [1, 4].map(Semaphore::new) {
            let backend = async || {
                let _worker = workers.acquire().await;
                time::sleep(LATENCY).await;
            };
            let peak = peak_concurrency(&AttemptLimit::default(), backend).await;
            assert!(peak <= 4 * LIMIT_MIN, "{peak}");
        }
    }

    #[tokio::test]
    async fn dropped_attempt_leaks_nothing() {
        let limit = AttemptLimit::default();
        let mut attempts: Vec<_> = (0..CLIENTS).map(|_| Box::pin(limit.acquire())).collect();
        let permits: Vec<_> = attempts.iter_mut().filter_map(FutureExt::now_or_never).collect();
        assert_eq!(permits.len(), LIMIT_MIN);
        // The permits go to attempts that are never polled again.
        drop(permits);
        drop(attempts);
        assert_eq!(limit.permits.available_permits(), LIMIT_MIN);
        assert_eq!(limit.window.lock().attempts, 0);
    }

    /// Other products pass the waiters of a hot one, and a disconnect is not mistaken for a holder.
    #[tokio::test(start_paused = true)]
    async fn backend_queue_stays_short() {
        let limit = AttemptLimit::default();
        let order = Order::of(StrategyId::Etcd, Name::default());
        let [hot, other]: [Name; 2] = ["hot", "other"].map(|name| name.parse().unwrap());
        let until = Instant::now() + WAIT_MIN;
        let admit = |name| limit.admit(&order, name, until, false);
        let mut queued = Vec::new();
        while let Some(mut admitted) = admit(Some(&hot)).await.unwrap() {
            admitted.permit.take().unwrap().replied();
            queued.push(admitted);
            assert!(queued.len() <= LIMIT_MIN);
        }
        assert!(admit(Some(&other)).await.unwrap().is_some());

        let _permits = join_all((0..LIMIT_MIN).map(|_| limit.acquire())).await;
        assert!(admit(None).await.is_err_and(|error| error.is_no_capacity()));
    }

    #[tokio::test(start_paused = true)]
    async fn limit_is_not_blamed_for_a_held_lock() {
        let limit = AttemptLimit::default();
        let order = Order::of(StrategyId::Redlock, Name::default());
        let _permits = join_all((0..LIMIT_MIN).map(|_| limit.acquire())).await;
        let retry = limit.admit(&order, None, Instant::now(), true).await;
        assert!(retry.is_ok_and(|admitted| admitted.is_none()));
    }
}
