//! Splits the duration of a future by what it waits for.
//!
//! Code that waits [labels](Wait::label) its future. Each time the measured future is polled, a
//! [`Stopwatch`] reads the clock once, and charges the time since the previous poll to the innermost
//! label that was pending. No state outlives a poll, so a dropped future needs no cleanup.
//!
//! Internal to Locklab: any version may change or remove these items.

use std::{
    cell::Cell,
    future::poll_fn,
    pin::Pin,
    task::{Context, Poll},
};

use enum_map::{Enum, EnumMap};
use pin_project_lite::pin_project;
use tokio::time::{Duration, Instant};

/// What a future waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Enum)]
pub enum Wait {
    /// Others that want the same lock.
    Lock,
    /// The delay before another attempt.
    Retry,
    /// A connection.
    Pool,
    /// A backend's reply.
    Backend,
    /// The reply to an SQL statement that blocks while another session has its lock.
    LockingStatement,
    /// Earlier attempts, which a slow backend has not answered yet.
    AttemptLimit,
    /// The result from the consumer of a queue.
    Consumer,
    /// The work of a purchase.
    Work,
    /// The end of an injected pause.
    Fault,
    /// Anything else, so that a new queue cannot hide.
    Unlabelled,
}

thread_local! {
    /// The label of the future that is being polled, or that was the last to return `Pending`.
    static PENDING: Cell<Wait> = const { Cell::new(Wait::Unlabelled) };
}

impl Wait {
    /// Charges the waits of `future` to this label, except those that have a label of their own.
    pub fn label<F: Future>(self, future: F) -> Labelled<F> {
        Labelled { wait: self, future }
    }
}

pin_project! {
    /// The future of [`Wait::label`].
    #[must_use = "futures do nothing unless awaited"]
    pub struct Labelled<F> {
        wait: Wait,
        #[pin]
        future: F,
    }
}

impl<F: Future> Future for Labelled<F> {
    type Output = F::Output;

    fn poll(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<F::Output> {
        let this = self.project();
        let outer = PENDING.replace(*this.wait);
        let poll = this.future.poll(cx);
        if poll.is_ready() {
            PENDING.set(outer);
        }
        poll
    }
}

/// The time that has passed, by label.
pub struct Stopwatch {
    polled_at: Instant,
    pending: Wait,
    elapsed: EnumMap<Wait, Duration>,
}

impl Stopwatch {
    /// A stopwatch that has run since `start`.
    #[must_use]
    pub fn since(start: Instant) -> Self {
        Self { polled_at: start, pending: Wait::Unlabelled, elapsed: EnumMap::default() }
    }

    /// Runs `future`, and measures its waits.
    pub fn measure<F: Future>(
        &mut self,
        mut future: Pin<&mut F>,
    ) -> impl Future<Output = F::Output> {
        poll_fn(move |cx| {
            self.lap();
            PENDING.set(Wait::Unlabelled);
            let poll = future.as_mut().poll(cx);
            self.pending = if poll.is_ready() { Wait::Unlabelled } else { PENDING.get() };
            poll
        })
    }

    /// The times until now. They add up to the time since the start.
    pub fn read(&mut self) -> &EnumMap<Wait, Duration> {
        self.lap();
        &self.elapsed
    }

    fn lap(&mut self) {
        let now = Instant::now();
        self.elapsed[self.pending] += now - self.polled_at;
        self.polled_at = now;
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use tokio::time::{sleep, timeout};

    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    async fn seconds_of(future: impl Future) -> Vec<(Wait, u64)> {
        let mut stopwatch = Stopwatch::since(Instant::now());
        stopwatch.measure(pin!(future)).await;
        let seconds = stopwatch.read().iter().map(|(wait, time)| (wait, time.as_secs()));
        seconds.filter(|(_, seconds)| *seconds > 0).collect()
    }

    #[tokio::test(start_paused = true)]
    async fn the_innermost_label_gets_the_time() {
        let purchase = async {
            let acquire = async {
                Wait::Pool.label(sleep(SECOND)).await;
                sleep(2 * SECOND).await;
            };
            Wait::Backend.label(acquire).await;
            sleep(4 * SECOND).await;
        };
        let expected = [(Wait::Pool, 1), (Wait::Backend, 2), (Wait::Unlabelled, 4)];
        assert_eq!(seconds_of(purchase).await, expected);
    }

    #[tokio::test(start_paused = true)]
    async fn a_wait_that_timed_out_gets_no_later_time() {
        let purchase = async {
            timeout(SECOND, Wait::Pool.label(sleep(60 * SECOND))).await.unwrap_err();
            Wait::Retry.label(sleep(2 * SECOND)).await;
        };
        assert_eq!(seconds_of(purchase).await, [(Wait::Retry, 2), (Wait::Pool, 1)]);
    }

    #[tokio::test(start_paused = true)]
    async fn stopwatches_in_one_task_do_not_mix() {
        let work = seconds_of(Wait::Work.label(sleep(SECOND)));
        let (work, other) = tokio::join!(work, seconds_of(sleep(2 * SECOND)));
        assert_eq!((work, other), (vec![(Wait::Work, 1)], vec![(Wait::Unlabelled, 2)]));
    }
}
