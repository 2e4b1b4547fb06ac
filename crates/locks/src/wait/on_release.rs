//! The retry loop of the `notify` policy, driven by release notifications and lease expiry.

use std::{mem, pin::pin};

use tokio::time::{self, Duration, Instant};

use super::{RetryOptions, RetryOutcome, Waitable, pacing, stopwatch::Wait};
use crate::{clients::subscription::Subscription, name::Name};

/// The minimum interval between checks of the holder's remaining TTL.
const POLL_INTERVAL_MIN: Duration = Duration::from_millis(1);

/// Attempts to acquire whenever the lock may be free: immediately, after each release, and when the
/// holder's lease expires. Stops under the same conditions as [`super::retry`].
///
/// The first attempt precedes the subscription, which a free lock does not need. The second follows
/// it immediately, to catch a release in between. While notifications are unavailable, the lock is
/// polled every `base`.
///
/// Every `cap`, one waiter per process checks the remaining TTL, because the lease may be released
/// without a notification, or be followed by a shorter one. While the subscription's connection is
/// down, that check runs every `base`.
///
/// A notified waiter has the priority of a holder: the lock is free until it has made its attempt,
/// and each release wakes only one.
///
/// # Cancellation
/// Dropping the future drops the running `attempt`, and is as safe as dropping that. An unused
/// wake-up passes to the next waiter.
pub async fn on_release<T, E, F: Future<Output = Result<Option<T>, E>>>(
    retry_options: &RetryOptions,
    lock: &dyn Waitable,
    name: &Name,
    mut attempt: impl FnMut() -> F,
) -> RetryOutcome<T, E> {
    let deadline = retry_options.until();
    let interval = retry_options.base.min(retry_options.cap);
    let is_finished = |outcome: &RetryOutcome<T, E>| {
        let is_busy = matches!(outcome.result, Ok(None));
        !is_busy || outcome.retries >= retry_options.retries() || Instant::now() >= deadline
    };
    let mut outcome = RetryOutcome { result: attempt().await, retries: 0 };
    let subscription = loop {
        if is_finished(&outcome) {
            return outcome;
        }
        let subscribe = time::timeout_at(deadline, Wait::Backend.label(lock.subscribe(name)));
        match retry_options.gone.run_until_cancelled(subscribe).await {
            None => return outcome,
            Some(Ok(Ok(Some(subscription)))) => break subscription,
            Some(Ok(Err(error))) => {
                tracing::debug!(%name, %error, "subscribe failed");
            }
            Some(_) => {}
        }
        let remaining = deadline.saturating_duration_since(Instant::now());
        if retry_options.back_off(interval.min(remaining), deadline).await.is_none() {
            return outcome;
        }
        outcome = RetryOutcome { result: attempt().await, retries: outcome.retries + 1 };
    };
    let mut wakeup = Wakeup { subscription: &subscription, is_unused: false };
    let mut was_seen_free = false;
    loop {
        let mut release = pin!(subscription.notified());
        release.as_mut().enable();
        let priority = (wakeup.is_unused && Instant::now() < deadline).then(pacing::prioritize);
        outcome = RetryOutcome { result: attempt().await, retries: outcome.retries + 1 };
        drop(priority);
        // Whether this attempt won or lost, the current holder's release wakes the next waiter.
        // After an error, or a grant of a shared lock, there may be room for that waiter already,
        // so the wake-up is passed on.
        let may_have_room = match &outcome.result {
            Ok(granted) => granted.is_some() && lock.is_shared(),
            Err(_) => true,
        };
        let was_woken = mem::replace(&mut wakeup.is_unused, may_have_room);
        if was_seen_free && matches!(outcome.result, Ok(Some(_))) {
            // The previous lease ended without a notification, and this one may too.
            subscription.watch().note(Duration::ZERO);
        }
        if is_finished(&outcome) {
            return outcome;
        }
        let is_free = async {
            let watch = subscription.watch();
            let mut is_due = was_woken;
            loop {
                let poll_interval =
                    if watch.is_disconnected() { interval } else { retry_options.cap };
                if !mem::take(&mut is_due) {
                    watch.wait_for_next_poll(poll_interval.max(POLL_INTERVAL_MIN)).await;
                }
                match lock.time_left(name).await {
                    Ok(Some(Duration::ZERO)) => return,
                    Ok(left) => watch.note(left.unwrap_or(Duration::MAX)),
                    Err(_) => {
                        watch.note(interval);
                        return time::sleep(interval).await;
                    }
                }
            }
        };
        was_seen_free = tokio::select! {
            biased;
            () = retry_options.gone.cancelled() => return outcome,
            () = release => false,
            () = is_free => true,
            // Polled last, so that its label covers the whole wait.
            () = Wait::Lock.label(time::sleep_until(deadline)) => false,
        };
        wakeup.is_unused = true;
    }
}

/// Passes a wake-up on to the next waiter, if it was not used.
struct Wakeup<'a> {
    subscription: &'a Subscription,
    is_unused: bool,
}

impl Drop for Wakeup<'_> {
    fn drop(&mut self) {
        if self.is_unused {
            self.subscription.pass_on();
        }
    }
}

#[cfg(test)]
mod tests {
    use std::{
        cell::Cell,
        future,
        sync::{
            Arc,
            atomic::{AtomicUsize, Ordering},
        },
    };

    use async_trait::async_trait;
    use futures_util::future::{join_all, select_all};
    use parking_lot::Mutex;
    use tokio::sync::Notify;

    use super::*;
    use crate::{clients::subscription::Watch, error::BackendError, wait::RetryPolicy};

    const SECOND: Duration = Duration::from_secs(1);

    /// A lock whose lease expires at a given time, and which sends notifications on demand.
    struct Stub {
        releases: Arc<Notify>,
        watch: Arc<Watch>,
        /// When the lock is free. `None`: it is held forever.
        free_at: Mutex<Option<Instant>>,
        /// How many times subscribing fails.
        refusals: Mutex<u32>,
        /// Whether `time_left` fails.
        ttl_fails: bool,
    }

    impl Stub {
        fn held_for(time: Option<Duration>) -> Self {
            let free_at = Mutex::new(time.map(|time| Instant::now() + time));
            let (releases, watch) = Default::default();
            Self { releases, watch, free_at, refusals: Mutex::new(0), ttl_fails: false }
        }

        /// Frees the lock, and wakes at most one waiter.
        fn free(&self, notifies: bool) {
            *self.free_at.lock() = Some(Instant::now());
            if notifies {
                self.releases.notify_one();
            }
        }

        /// Takes the lock forever, if it is free.
        fn attempt(&self) -> future::Ready<Result<Option<Instant>, &'static str>> {
            let mut free_at = self.free_at.lock();
            let now = Instant::now();
            let won = free_at.is_some_and(|free_at| free_at <= now);
            if won {
                *free_at = None;
            }
            future::ready(Ok(won.then_some(now)))
        }

        async fn run(&self, retry_options: &RetryOptions) -> RetryOutcome<Instant, &'static str> {
            on_release(retry_options, self, &Name::default(), || self.attempt()).await
        }
    }

    #[async_trait]
    impl Waitable for Stub {
        async fn subscribe(&self, _: &Name) -> Result<Option<Subscription>, BackendError> {
            let mut refusals = self.refusals.lock();
            if *refusals > 0 {
                *refusals -= 1;
                return Err(BackendError::Unavailable { backend: "stub", cause: "".into() });
            }
            let subscription = Subscription::new(Arc::clone(&self.releases), ());
            Ok(Some(subscription.with_watch(Arc::clone(&self.watch))))
        }

        async fn time_left(&self, _: &Name) -> Result<Option<Duration>, BackendError> {
            if self.ttl_fails {
                return Err(BackendError::Unavailable { backend: "stub", cause: "".into() });
            }
            let free_at = *self.free_at.lock();
            Ok(free_at.map(|at| at.saturating_duration_since(Instant::now())))
        }
    }

    fn notify_options() -> RetryOptions {
        RetryOptions { policy: RetryPolicy::Notify, wait: 100 * SECOND, ..RetryOptions::default() }
    }

    #[tokio::test(start_paused = true)]
    async fn free_lock_needs_no_subscription() {
        let stub = Stub::held_for(Some(Duration::ZERO));
        *stub.refusals.lock() = 1;
        let outcome = stub.run(&notify_options()).await;
        assert_eq!((outcome.result.unwrap().is_some(), outcome.retries), (true, 0));
        assert_eq!(*stub.refusals.lock(), 1, "nobody asked");
    }

    #[tokio::test(start_paused = true)]
    async fn waiter_retries_on_release_or_expiry() {
        let nothing: fn(&Stub) = |_| {};
        let release: fn(&Stub) = |stub| stub.free(true);
        let successor: fn(&Stub) = |stub| *stub.free_at.lock() = Some(Instant::now() + 2 * SECOND);
        for (case, held_for, refusals, after_three_seconds, ends_after, retries) in [
            // The first try, one after the subscription, one after the release.
            ("a release wakes at once", None, 0, release, 3, 2),
            ("nobody tells of the end of a lease", Some(5), 0, nothing, 5, 2),
            ("a holder that came later can end sooner", Some(60), 0, successor, 5, 2),
            // Three tries after `base` each, and then as if subscribing had worked at once.
            ("who is not told asks again", None, 3, release, 3, 5),
        ] {
            let stub = Stub::held_for(held_for.map(Duration::from_secs));
            *stub.refusals.lock() = refusals;
            let retry_options = notify_options();
            let started = Instant::now();
            let event = async {
                time::sleep(3 * SECOND).await;
                after_three_seconds(&stub);
            };
            let (outcome, ()) = tokio::join!(stub.run(&retry_options), event);
            let expected = (Ok(Some(started + Duration::from_secs(ends_after))), retries);
            assert_eq!((outcome.result, outcome.retries), expected, "{case}");
        }
    }

    /// When a lease expires without a notification, only one waiter retries.
    #[tokio::test(start_paused = true)]
    async fn one_waiter_watches_the_lease() {
        let stub = Stub::held_for(Some(5 * SECOND));
        let retry_options = notify_options();
        let tries = Cell::new(0);
        let attempt = || {
            tries.set(tries.get() + 1);
            stub.attempt()
        };
        let name = Name::default();
        let wait = || Box::pin(on_release(&retry_options, &stub, &name, attempt));
        let (first, _, others) = select_all([wait(), wait(), wait()]).await;
        assert_eq!((first.result.unwrap().is_some(), tries.get()), (true, 3 * 2 + 1));
        // The next one to watch sees that the lock is held, forever.
        assert!(time::timeout(20 * SECOND, join_all(others)).await.is_err());
        assert_eq!(tries.get(), 3 * 2 + 1);
    }

    /// Neither a lost attempt nor an expiring lease wakes the waiters that have nothing to do.
    #[tokio::test(start_paused = true)]
    async fn idle_waiters_stay_asleep() {
        const WAITERS: usize = 100;
        let stub = Arc::new(Stub::held_for(Some(SECOND / 10)));
        let polls = Arc::new(AtomicUsize::new(0));
        for _ in 0..WAITERS {
            let stub = Arc::clone(&stub);
            let polls = Arc::clone(&polls);
            tokio::spawn(async move {
                let retry_options = notify_options();
                let mut waiter = pin!(stub.run(&retry_options));
                let counted = future::poll_fn(|cx| {
                    polls.fetch_add(1, Ordering::Relaxed);
                    waiter.as_mut().poll(cx)
                });
                counted.await.retries
            });
        }
        time::sleep(SECOND / 20).await;
        polls.store(0, Ordering::Relaxed);
        for _ in 0..10 {
            // A new client has taken the lock before the waiter that the release woke.
            *stub.free_at.lock() = Some(Instant::now() + SECOND / 10);
            stub.releases.notify_one();
            time::sleep(SECOND / 20).await;
        }
        let polls = polls.load(Ordering::Relaxed);
        assert!((10..WAITERS).contains(&polls), "{polls}");
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_notified_attempt_has_priority() {
        let stub = Stub::held_for(None);
        let retry_options = notify_options();
        let name = Name::default();
        let mut is_new_work = Vec::new();
        let attempt = || {
            is_new_work.push(pacing::is_new_work());
            future::ready(Ok::<Option<()>, ()>(None))
        };
        let ticket = pacing::Pacer::new(pacing::PacerMetrics::noop()).admit().await;
        let release = async {
            time::sleep(SECOND).await;
            stub.releases.notify_one();
        };
        tokio::join!(ticket.scope(on_release(&retry_options, &stub, &name, attempt)), release);
        assert_eq!(is_new_work, [true, true, false, true], "the last is at the deadline");
    }

    /// Each holder outlasts its lease, so there are no notifications.
    #[tokio::test(start_paused = true)]
    async fn every_expiry_is_noticed_in_time() {
        let stub = Stub::held_for(Some(SECOND));
        let retry_options = notify_options();
        let ttl = SECOND / 25;
        let attempt = || {
            let mut free_at = stub.free_at.lock();
            let now = Instant::now();
            let won = free_at.is_some_and(|free_at| free_at <= now);
            if won {
                *free_at = Some(now + ttl);
            }
            future::ready(Ok::<_, ()>(won.then_some(now)))
        };
        let started = Instant::now();
        let name = Name::default();
        let wait = || on_release(&retry_options, &stub, &name, attempt);
        let all = join_all([wait(), wait(), wait()]).await;
        let mut won: Vec<_> =
            all.into_iter().map(|outcome| outcome.result.unwrap().unwrap()).collect();
        won.sort_unstable();
        assert_eq!(won, [0, 1, 2].map(|before| started + SECOND + ttl * before));
    }

    /// A task may keep a waiter and do something else. The others get the lock all the same.
    #[tokio::test(start_paused = true)]
    async fn unpolled_waiter_blocks_no_other() {
        let stub = Stub::held_for(None);
        let retry_options = notify_options();
        let mut first = Box::pin(stub.run(&retry_options));
        assert!(time::timeout(SECOND, &mut first).await.is_err(), "it is held");
        let release = async {
            time::sleep(SECOND).await;
            stub.free(true);
            Instant::now()
        };
        let (second, released) = tokio::join!(stub.run(&retry_options), release);
        assert!(second.result.unwrap().unwrap() <= released + retry_options.cap);
    }

    #[tokio::test(start_paused = true)]
    async fn spurious_wakeup_rechecks_ttl_immediately() {
        let stub = Stub::held_for(None);
        let retry_options = notify_options();
        let event = async {
            time::sleep(3 * SECOND).await;
            *stub.free_at.lock() = Some(Instant::now() + SECOND / 2);
            stub.releases.notify_one();
            Instant::now()
        };
        let (outcome, woken) = tokio::join!(stub.run(&retry_options), event);
        assert_eq!(outcome.result, Ok(Some(woken + SECOND / 2)));
    }

    #[tokio::test(start_paused = true)]
    async fn lost_subscription_polls_more_often() {
        let stub = Stub::held_for(None);
        let retry_options = notify_options();
        stub.watch.set_connected(false);
        let release = async {
            time::sleep(3 * SECOND + POLL_INTERVAL_MIN).await;
            stub.free(false);
            Instant::now()
        };
        let (outcome, released) = tokio::join!(stub.run(&retry_options), release);
        assert!(outcome.result.unwrap().unwrap() <= released + retry_options.base);
    }

    /// A waiter that cannot read the remaining TTL polls every `base`.
    #[tokio::test(start_paused = true)]
    async fn unknown_ttl_falls_back_to_polling() {
        let stub = Stub { ttl_fails: true, ..Stub::held_for(Some(SECOND)) };
        let retry_options = notify_options();
        let started = Instant::now();
        let outcome = stub.run(&retry_options).await;
        assert_eq!(outcome.result, Ok(Some(started + SECOND)));
        assert_eq!(retry_options.base * (outcome.retries - 1), SECOND, "the first is at once");
    }

    #[tokio::test(start_paused = true)]
    async fn a_release_during_a_try_is_not_missed() {
        let stub = Stub::held_for(None);
        let started = Instant::now();
        let mut tries = 0;
        let attempt = || {
            tries += 1;
            let is_busy = stub.attempt();
            let at_try = tries;
            let stub = &stub;
            async move {
                if at_try == 2 {
                    // After this attempt was decided, before its reply arrived.
                    stub.free(true);
                    time::sleep(SECOND).await;
                }
                is_busy.await
            }
        };
        let outcome = on_release(&notify_options(), &stub, &Name::default(), attempt).await;
        assert_eq!((outcome.result, outcome.retries), (Ok(Some(started + SECOND)), 2));
    }

    #[tokio::test(start_paused = true)]
    async fn a_release_before_the_subscription_is_found() {
        let stub = Stub::held_for(None);
        let started = Instant::now();
        let mut tries = 0;
        let attempt = || {
            tries += 1;
            let result = stub.attempt();
            if tries == 1 {
                stub.free(false);
            }
            result
        };
        let outcome = on_release(&notify_options(), &stub, &Name::default(), attempt).await;
        assert_eq!((outcome.result, outcome.retries), (Ok(Some(started)), 1));
    }

    #[tokio::test(start_paused = true)]
    async fn wait_ends_on_timeout_retry_limit_or_cancellation() {
        let stub = Stub::held_for(None);
        let started = Instant::now();
        let outcome = stub.run(&notify_options()).await;
        assert_eq!((outcome.result, outcome.retries), (Ok(None), 2), "one last try");
        assert_eq!(started.elapsed(), 100 * SECOND);

        let outcome = stub.run(&RetryOptions { max_retries: 1, ..notify_options() }).await;
        assert_eq!((outcome.result, outcome.retries), (Ok(None), 1));
        assert_eq!(started.elapsed(), 100 * SECOND, "no pause after the last try");

        let cancelled = notify_options();
        let cancellation = async { cancelled.gone.cancel() };
        let (outcome, ()) = tokio::join!(stub.run(&cancelled), cancellation);
        assert_eq!((outcome.result, outcome.retries), (Ok(None), 1));
        assert_eq!(started.elapsed(), 100 * SECOND, "nobody is waited for");

        *stub.refusals.lock() = u32::MAX;
        let base = 9 * SECOND;
        let capped = RetryOptions { wait: SECOND, cap: cancelled.base, base, ..notify_options() };
        let outcome = stub.run(&capped).await;
        assert_eq!(
            (outcome.result, outcome.retries),
            (Ok(None), 10),
            "it tries at least every `cap`"
        );
        assert_eq!(started.elapsed(), 101 * SECOND);
    }

    /// However a woken waiter ends without having used its wake-up, the next one is woken.
    #[tokio::test(start_paused = true)]
    async fn an_unused_wakeup_is_passed_on() {
        for end in ["dropped while it waits", "dropped while it tries", "fails", "gone"] {
            let stub = Stub::held_for(None);
            let name = Name::default();
            let leaving = notify_options();
            let staying = notify_options();
            let mut tries = 0;
            let attempt = || {
                tries += 1;
                let is_woken = tries == 3;
                async move {
                    match end {
                        "fails" if is_woken => Err("broken"),
                        _ if is_woken => future::pending().await,
                        _ => Ok(None::<()>),
                    }
                }
            };
            let mut first = Box::pin(on_release(&leaving, &stub, &name, attempt));
            let mut second = Box::pin(stub.run(&staying));
            tokio::select! {
                biased;
                _ = &mut first => panic!("it is held"),
                _ = &mut second => panic!("it is held"),
                () = time::sleep(SECOND) => {}
            }
            stub.free(true);
            match end {
                "dropped while it waits" => {}
                "dropped while it tries" => {
                    assert!(time::timeout(SECOND, &mut first).await.is_err(), "it still tries");
                }
                "fails" => assert_eq!(first.as_mut().await.result, Err("broken")),
                _ => {
                    leaving.gone.cancel();
                    assert_eq!(first.as_mut().await.result, Ok(None));
                }
            }
            drop(first);
            let freed = Instant::now();
            assert_eq!(second.await.result, Ok(Some(freed)), "{end}");
        }
    }
}
