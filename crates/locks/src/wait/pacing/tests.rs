use std::{future::ready, pin::pin};

use futures_util::{FutureExt, future::join_all};
use metrics::HistogramFn;
use parking_lot::Mutex;
use tokio::time::Duration;

use super::*;
use crate::wait::{RetryOptions, RetryPolicy, retry};

const CLIENTS: usize = 5_000;
/// The round trips of a holder.
const STEPS: usize = 10;

#[derive(Default)]
struct Samples(Mutex<Vec<f64>>);

impl HistogramFn for Samples {
    fn record(&self, value: f64) {
        self.0.lock().push(value);
    }
}

fn pacer() -> Arc<Pacer> {
    Pacer::new(PacerMetrics::noop())
}

/// The tickets that bypass the gate. While they exist, all further requests are paced.
fn fill(pacer: &Arc<Pacer>) -> Vec<Ticket> {
    (0..UNPACED_MAX).map(|_| pacer.admit().now_or_never().expect("it bypasses the gate")).collect()
}

fn fixed_delay() -> RetryOptions {
    RetryOptions { policy: RetryPolicy::Fixed, ..RetryOptions::default() }
}

/// How much `work` grows while a holder passes through the run queue once for each step.
async fn work_during_hold(work: &Arc<AtomicUsize>) -> usize {
    let work = Arc::clone(work);
    let holder = tokio::spawn(async move {
        for _ in 0..STEPS {
            task::yield_now().await;
        }
        work.load(Ordering::Relaxed)
    });
    holder.await.unwrap()
}

#[tokio::test]
async fn holder_does_not_wait_behind_ready_requests() {
    let pacer = pacer();
    let _tickets = fill(&pacer);
    let started = Arc::new(AtomicUsize::new(0));
    let request = |_| {
        let pacer = Arc::clone(&pacer);
        let started = Arc::clone(&started);
        tokio::spawn(async move {
            let _ticket = pacer.admit().await;
            started.fetch_add(1, Ordering::Relaxed);
        })
    };
    let requests: Vec<_> = (0..CLIENTS).map(request).collect();
    let overtaken_by = work_during_hold(&started).await;
    assert!(overtaken_by <= (STEPS + 1) * GATE_PERMITS, "{overtaken_by}");
    join_all(requests).await;
    assert_eq!(started.load(Ordering::Relaxed), CLIENTS, "every request gets its turn");
}

#[tokio::test(start_paused = true)]
async fn holder_does_not_wait_behind_due_retries() {
    let pacer = pacer();
    let retries = Arc::new(AtomicUsize::new(0));
    let mut waiters = Vec::new();
    for _ in 0..CLIENTS {
        let retries = Arc::clone(&retries);
        waiters.push(tokio::spawn(pacer.admit().await.scope(async move {
            let options = fixed_delay();
            let mut is_retry = false;
            let attempt = || {
                let granted = is_retry.then(|| retries.fetch_add(1, Ordering::Relaxed));
                is_retry = true;
                ready(Ok::<_, ()>(granted))
            };
            retry(&options, &mut options.rng(), attempt).await.retries
        })));
    }
    // The paused clock moves on when all of them have begun their backoff.
    time::sleep(fixed_delay().base / 2).await;
    time::advance(fixed_delay().base).await;
    let overtaken_by = work_during_hold(&retries).await;
    assert!(overtaken_by <= (STEPS + 2) * GATE_PERMITS, "{overtaken_by}");
    assert!(join_all(waiters).await.into_iter().all(|retries| retries.unwrap() == 1));
}

/// One request is dropped while it has a permit, and others while they wait for one.
#[tokio::test(start_paused = true)]
async fn dropped_request_leaks_nothing() {
    let samples = Arc::<Samples>::default();
    let request_wait = Histogram::from_arc(samples.clone());
    let pacer = Pacer::new(PacerMetrics { request_wait, ..PacerMetrics::noop() });
    let tickets = fill(&pacer);
    let mut waiting: Vec<_> = (0..3 * GATE_PERMITS).map(|_| Box::pin(pacer.admit())).collect();
    assert!(waiting.iter_mut().all(|request| request.now_or_never().is_none()));
    time::advance(Duration::from_secs(2)).await;
    drop((waiting, tickets));
    assert_eq!(pacer.tickets.load(Ordering::Relaxed), 0);
    assert_eq!(pacer.requests.permits.available_permits(), GATE_PERMITS);
    let expected = [vec![0.0; UNPACED_MAX], vec![2.0; 3 * GATE_PERMITS]].concat();
    assert_eq!(*samples.0.lock(), expected);
}

/// The retries of a waiter for a lock that stays held, and how long it waits.
async fn wait_for_held_lock(options: &RetryOptions) -> (u32, Duration) {
    let started = Instant::now();
    let outcome = retry(options, &mut options.rng(), || ready(Ok::<Option<()>, ()>(None))).await;
    (outcome.retries, started.elapsed())
}

#[tokio::test(start_paused = true)]
async fn blocked_retry_gate_delays_only_paced_tasks() {
    let pacer = pacer();
    let _tickets = fill(&pacer);
    let _blocked = pacer.retries.permits.acquire_many(GATE_PERMITS as u32).await.unwrap();
    let options = fixed_delay();
    let unpaced = (options.max_retries, options.base * options.max_retries);
    assert_eq!(wait_for_held_lock(&options).await, unpaced, "a user of the library");
    let holder = pacer.admit().await.scope(async {
        let _priority = prioritize();
        wait_for_held_lock(&options).await
    });
    assert_eq!(holder.await, unpaced, "a holder of another lock");
    let paced = pacer.admit().await.scope(async {
        drop(prioritize());
        wait_for_held_lock(&options).await
    });
    assert_eq!(paced.await, (1, options.wait), "the last attempt is at the deadline");

    let mut disconnecting = pin!(pacer.admit().await.scope(wait_for_held_lock(&options)));
    time::timeout(options.wait / 2, &mut disconnecting).await.unwrap_err();
    options.gone.cancel();
    assert_eq!(disconnecting.await, (0, options.wait / 2), "its client has disconnected");
}

/// A task that moves the clock at each poll keeps the thread busy.
#[tokio::test(start_paused = true)]
async fn lag_is_sampled_below_the_gates_and_charged_to_holders() {
    const LAG: Duration = Duration::from_millis(3);
    let samples = Arc::<Samples>::default();
    let lag = Histogram::from_arc(samples.clone());
    let pacer = Pacer::new(PacerMetrics { lag, ..PacerMetrics::noop() });
    let ticket = pacer.admit().await;
    let mut polls = 0;
    let busy = tokio::spawn(poll_fn(move |cx| {
        time::advance(LAG).now_or_never();
        cx.waker().wake_by_ref();
        polls += 1;
        assert!(polls < 1_000, "no sample was taken");
        if samples.0.lock().is_empty() { Poll::Pending } else { Poll::Ready(()) }
    }));
    busy.await.unwrap();
    let lag = pacer.lag.latest();
    assert!(lag >= LAG, "{lag:?}");
    let holder = ticket.scope(async {
        time::advance(lag / 4).await;
        let priority = prioritize();
        time::advance(lag / 2).await;
        priority.lag()
    });
    assert_eq!(holder.await, Some(lag / 2), "only during the hold, and at most the whole step");

    time::sleep(Duration::from_secs(2)).await;
    assert_eq!(pacer.lag.latest(), Duration::ZERO);
    assert!(pacer.lag.claim_sampling(), "an idle server takes no samples");
}
