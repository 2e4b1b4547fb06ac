//! Pacing: under overload, work in progress runs before new work.
//!
//! Tokio runs ready tasks in FIFO order. Behind thousands of new requests and retries, each round
//! trip of a lock holder would wait for all of them, so the hold time would grow with the number of
//! clients. Instead, new requests and retries wait at a *gate*, which lets a few of them into the
//! run queue at a time. No permit is held across I/O, so a distant backend is not throttled.
//!
//! A purchase that holds a lock has [`Priority`]: it passes no gate, and pools serve it before new
//! work.
//!
//! Only a task within [`Ticket::scope`] is paced. Users of the library and the simulator are not.
//!
//! Internal to Locklab: any version may change or remove these items.

mod lag;

use std::{
    cell::Cell,
    future::poll_fn,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    task::Poll,
};

use futures_lite::future::or;
use metrics::Histogram;
use tokio::{
    sync::Semaphore,
    task,
    time::{self, Duration, Instant},
};

use self::lag::EventLoopLag;

/// Up to this many concurrent requests bypass the gates: they cannot make the run queue long.
const UNPACED_MAX: usize = 64;
/// How many tasks a gate admits in one round of the scheduler. More would lengthen each round, and
/// fewer would leave too few commands to pipeline.
const GATE_PERMITS: usize = 8;

tokio::task_local! {
    /// The ticket of the request that this task serves.
    static TICKET: Ticket;
}

/// The gates of one server.
pub struct Pacer {
    /// The number of tickets: requests that wait at a gate, or have been admitted.
    tickets: AtomicUsize,
    requests: Gate,
    /// A gate of their own, so that neither retries nor new requests can starve the other.
    retries: Gate,
    lag: EventLoopLag,
}

/// What a [`Pacer`] records.
pub struct PacerMetrics {
    /// The wait of each new request at its gate.
    pub request_wait: Histogram,
    /// The wait of each retry at its gate.
    pub retry_wait: Histogram,
    /// The samples of the event loop's lag.
    pub lag: Histogram,
}

#[cfg(test)]
impl PacerMetrics {
    pub(crate) fn noop() -> Self {
        let noop = Histogram::noop;
        Self { request_wait: noop(), retry_wait: noop(), lag: noop() }
    }
}

impl Pacer {
    /// Creates the gates.
    #[must_use]
    pub fn new(PacerMetrics { request_wait, retry_wait, lag }: PacerMetrics) -> Arc<Self> {
        Arc::new(Self {
            tickets: AtomicUsize::new(0),
            requests: Gate::new(request_wait),
            retries: Gate::new(retry_wait),
            lag: EventLoopLag::new(lag),
        })
    }

    /// Waits until a new request may start.
    ///
    /// # Cancellation
    /// Dropping the future leaves the gate.
    pub async fn admit(self: &Arc<Self>) -> Ticket {
        self.tickets.fetch_add(1, Ordering::Relaxed);
        let pacer = Arc::clone(self);
        let ticket = Ticket { pacer, progress: Cell::new(None), lag: Cell::default() };
        if self.lag.claim_sampling() {
            let pacer = Arc::clone(self);
            tokio::spawn(async move {
                pacer.lag.sample_while(|| pacer.tickets.load(Ordering::Relaxed) > 0).await;
            });
        }
        match self.is_active() {
            true => self.requests.pass().await,
            false => self.requests.wait.record(0.0),
        }
        ticket
    }

    fn is_active(&self) -> bool {
        self.tickets.load(Ordering::Relaxed) > UNPACED_MAX
    }
}

/// Counts a request as concurrent, until it is dropped.
#[must_use]
pub struct Ticket {
    pacer: Arc<Pacer>,
    /// Set while the request has priority.
    progress: Cell<Option<Progress>>,
    /// The event loop lag that the request has met while it had priority.
    lag: Cell<Duration>,
}

#[derive(Clone, Copy)]
struct Progress {
    /// How many guards of [`Priority`] exist.
    guards: u32,
    polled_at: Instant,
}

impl Ticket {
    /// Paces the retries of `future`.
    pub fn scope<F: Future>(self, future: F) -> impl Future<Output = F::Output> {
        let step = poll_fn(|_| {
            TICKET.with(Self::add_lag);
            Poll::Pending
        });
        // Unlike an async function, `or` stores `future` only once. It polls in order.
        TICKET.scope(self, or(step, future))
    }

    /// Adds the lag of a step that has just ended, which cannot exceed the duration of the step.
    fn add_lag(&self) {
        let Some(progress) = self.progress.get() else { return };
        let polled_at = Instant::now();
        self.lag.update(|lag| lag + self.pacer.lag.latest().min(polled_at - progress.polled_at));
        self.progress.set(Some(Progress { polled_at, ..progress }));
    }

    fn is_new_work(&self) -> bool {
        self.progress.get().is_none()
    }
}

impl Drop for Ticket {
    fn drop(&mut self) {
        self.pacer.tickets.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Marks the purchase of this task as work in progress, until it is dropped.
#[must_use = "dropping this ends the priority"]
pub struct Priority {
    /// The ticket's lag at the start. `None` if the task has no ticket.
    initial_lag: Option<Duration>,
}

/// Gives this task priority over new work.
pub fn prioritize() -> Priority {
    let initial_lag = TICKET.try_with(|ticket| {
        let start = || Progress { guards: 0, polled_at: Instant::now() };
        let progress = ticket.progress.get().unwrap_or_else(start);
        ticket.progress.set(Some(Progress { guards: progress.guards + 1, ..progress }));
        ticket.lag.get()
    });
    Priority { initial_lag: initial_lag.ok() }
}

impl Priority {
    /// An estimate of how long the event loop has delayed this task since it got the priority.
    /// `None` outside a server.
    #[must_use]
    pub fn lag(&self) -> Option<Duration> {
        let lag = TICKET.try_with(|ticket| ticket.lag.get()).ok()?;
        Some(lag.saturating_sub(self.initial_lag?))
    }
}

impl Drop for Priority {
    fn drop(&mut self) {
        let end = |progress: Option<Progress>| {
            progress.filter(|it| it.guards > 1).map(|it| Progress { guards: it.guards - 1, ..it })
        };
        if self.initial_lag.is_some() {
            TICKET.try_with(|ticket| ticket.progress.update(end)).ok();
        }
    }
}

/// Whether this task serves a purchase without [`Priority`]. Shared queues serve it last.
#[must_use]
pub fn is_new_work() -> bool {
    TICKET.try_with(Ticket::is_new_work).unwrap_or(false)
}

/// Whether this task is paced now, because its server has too many concurrent requests.
#[must_use]
pub fn is_active() -> bool {
    TICKET.try_with(|ticket| ticket.is_new_work() && ticket.pacer.is_active()).unwrap_or(false)
}

/// Waits until this task may retry, but no longer than `deadline`.
pub(super) async fn admit_retry(deadline: Instant) {
    let pacer = TICKET.try_with(|ticket| ticket.is_new_work().then(|| Arc::clone(&ticket.pacer)));
    let Ok(Some(pacer)) = pacer else { return };
    match pacer.is_active() {
        // Boxed, so that the future of an acquire needs no room for it.
        true => Box::pin(time::timeout_at(deadline, pacer.retries.pass())).await.unwrap_or(()),
        false => pacer.retries.wait.record(0.0),
    }
}

/// A FIFO queue in front of the run queue.
struct Gate {
    permits: Semaphore,
    wait: Histogram,
}

impl Gate {
    fn new(wait: Histogram) -> Self {
        Self { permits: Semaphore::new(GATE_PERMITS), wait }
    }

    async fn pass(&self) {
        let _timer = WaitTimer { histogram: &self.wait, started: Instant::now() };
        let _permit = self.permits.acquire().await;
        // Tokio polls for I/O and runs all ready tasks before it resumes this one.
        task::yield_now().await;
    }
}

/// Records a wait on drop, because the longest waits end by a deadline or a disconnect.
struct WaitTimer<'a> {
    histogram: &'a Histogram,
    started: Instant,
}

impl Drop for WaitTimer<'_> {
    fn drop(&mut self) {
        self.histogram.record(self.started.elapsed());
    }
}

#[cfg(test)]
mod tests;
