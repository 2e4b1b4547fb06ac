//! Release notifications: every release is published, and a waiter retries only when the lock may
//! be free.

use std::{pin::pin, sync::Arc};

use futures_util::{FutureExt, future::join_all};
use locklab_locks::{
    error::BackendError,
    lock::{Attempt, Claim, Lock, ReleaseOutcome},
    wait::{self, RetryOptions, RetryPolicy},
};
use locklab_shop::product::Product;
use tokio::time::{self, Duration};

use crate::support::{
    polling::until,
    pubsub_harness::{LONG, claim, expect_wakeup, lock, publish, start, subscribe},
};

/// Every lock that can be busy tells when it is released, or cleared, and says how long that can
/// take.
#[tokio::test]
async fn a_release_wakes_a_waiter() {
    for name in ["mutex", "naive", "safe", "watchdog", "fenced"] {
        let (redis, client) = start().await;
        let lock = lock(name, client);
        let product = Product::default();
        let waiter = lock.subscribe(&product).await.unwrap().expect(name);
        assert_eq!(lock.time_left(&product).await.unwrap(), Some(Duration::ZERO), "{name}");
        for ended_by in ["release", "clear", "crash"] {
            if ended_by == "crash" && name != "mutex" {
                continue;
            }
            let mut woken = pin!(waiter.notified());
            let claim = claim(LONG);
            woken.as_mut().enable();
            assert!(matches!(lock.attempt(&claim).await, Ok(Attempt::Granted(_))), "{name}");
            let remaining = lock.time_left(&product).await.unwrap();
            match name {
                "mutex" => assert_eq!(remaining, None),
                _ => assert!(
                    remaining.is_some_and(|remaining| remaining.abs_diff(LONG) < LONG / 2),
                    "{remaining:?}"
                ),
            }
            assert!(woken.as_mut().now_or_never().is_none(), "{name} is held");
            match ended_by {
                "release" => {
                    assert_eq!(lock.release(&claim).await.unwrap(), ReleaseOutcome::Released);
                }
                "clear" => lock.clear(&product).await.unwrap(),
                _ => lock.crash(&claim),
            }
            expect_wakeup(woken).await;
        }
        if name != "mutex" {
            let () = redis.send(&["SET", "lock:default", "for ever"]).await;
            assert_eq!(lock.time_left(&product).await.unwrap(), None, "{name}");
        }
    }
}

/// A stranger's lock is not released, so no client is woken.
#[tokio::test]
async fn release_by_a_non_holder_wakes_no_waiter() {
    let (redis, client) = start().await;
    let waiter = subscribe(&client, "released:default").await;
    let mut woken = pin!(waiter.notified());
    woken.as_mut().enable();
    let lock = lock("safe", client);
    assert_eq!(lock.release(&claim(LONG)).await.unwrap(), ReleaseOutcome::Expired);
    let () = redis.send(&["SET", "lock:default", "a stranger"]).await;
    assert_eq!(lock.release(&claim(LONG)).await.unwrap(), ReleaseOutcome::Stolen);
    assert_eq!(publish(&redis, "released:default").await, 1);
    expect_wakeup(woken).await;
    assert!(waiter.notified().now_or_never().is_none(), "only that one came");
}

/// Waits for a lock until it has it, and says how often it tried.
async fn acquire(lock: &dyn Lock, claim: &Claim) -> u32 {
    let retry_options =
        RetryOptions { policy: RetryPolicy::Notify, wait: LONG, ..RetryOptions::default() };
    let attempt = || async {
        let attempt = lock.attempt(claim).await?;
        Ok::<_, BackendError>(matches!(attempt, Attempt::Granted(_)).then_some(()))
    };
    let attempts = wait::on_release(&retry_options, lock, &claim.name, attempt).await;
    assert!(matches!(attempts.result, Ok(Some(()))), "{:?}", attempts.result);
    attempts.retries
}

/// A waiter is woken by a release, by the end of a lease that no client releases, and by a reset;
/// it does not ask in between.
#[tokio::test]
async fn waiter_retries_only_when_notified() {
    let (redis, client) = start().await;
    let lock = lock("safe", client);
    for ended_by in ["release", "ttl", "clear"] {
        let held = claim(LONG);
        let waiter_claim = claim(LONG);
        assert!(matches!(lock.attempt(&held).await, Ok(Attempt::Granted(_))));
        let end = async {
            until("it waits", async || redis.subscriber_count("released:default").await == 1).await;
            match ended_by {
                "release" => {
                    assert_eq!(lock.release(&held).await.unwrap(), ReleaseOutcome::Released);
                }
                "clear" => lock.clear(&held.name).await.unwrap(),
                // Its time is over, and Redis tells no client.
                _ => redis.send::<()>(&["PEXPIRE", "lock:default", "1"]).await,
            }
        };
        let (retries, ()) = tokio::join!(acquire(&*lock, &waiter_claim), end);
        // One when it has subscribed, and one when it is woken, unless it was free by then.
        assert!((1..=2).contains(&retries), "{ended_by}: {retries}");
        assert_eq!(lock.release(&waiter_claim).await.unwrap(), ReleaseOutcome::Released);
    }
}

/// Many wait, each is woken in its turn, no client sleeps through: the leases last far longer than
/// the test may.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_waiter_eventually_acquires() {
    let (redis, client) = start().await;
    let lock = lock("safe", client);
    let held = claim(LONG);
    assert!(matches!(lock.attempt(&held).await, Ok(Attempt::Granted(_))));
    let waiters = (0..50).map(|_| {
        let lock = Arc::clone(&lock);
        tokio::spawn(async move {
            let waiter_claim = claim(LONG);
            let retries = acquire(&*lock, &waiter_claim).await;
            assert_eq!(lock.release(&waiter_claim).await.unwrap(), ReleaseOutcome::Released);
            retries
        })
    });
    let waiters = join_all(waiters);
    let release = async {
        until("they wait", async || redis.subscriber_count("released:default").await == 1).await;
        lock.release(&held).await.unwrap()
    };
    let (waiters, _) = time::timeout(LONG / 10, async { tokio::join!(waiters, release) })
        .await
        .expect("everybody was woken");
    let retries: u32 = waiters.into_iter().map(|waiter| waiter.unwrap()).sum();
    assert!(retries >= 50, "{retries}");
    until("no subscriber is left", async || redis.subscriber_count("released:default").await == 0)
        .await;
}
