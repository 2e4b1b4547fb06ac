//! Tests that the FIFO queues never lose, duplicate or reorder a turn, or lose an item, under
//! cancellation.

use std::{
    collections::VecDeque,
    pin::Pin,
    sync::atomic::{AtomicBool, AtomicUsize, Ordering},
};

use futures_util::{FutureExt, future::join_all};
use rand::{RngExt, SeedableRng, rngs::StdRng};
use tokio::{task, time::Duration};

use super::*;

/// An item that suits waiters of its kind. `alive` counts all items that exist.
#[derive(Debug)]
struct Item {
    alive: Arc<AtomicUsize>,
    kind: u32,
}

impl Item {
    fn new(alive: &Arc<AtomicUsize>, kind: u32) -> Self {
        alive.fetch_add(1, Ordering::SeqCst);
        Self { alive: Arc::clone(alive), kind }
    }
}

impl Drop for Item {
    fn drop(&mut self) {
        self.alive.fetch_sub(1, Ordering::SeqCst);
    }
}

type TestQueues = FifoQueues<&'static str, u32, Item>;
type TestTurn = FifoPermit<&'static str, u32, Item>;
type Waiting<'a> = Pin<Box<dyn Future<Output = Option<TestTurn>> + 'a>>;

fn queues() -> TestQueues {
    FifoQueues::new(|item, wanted| item.kind == *wanted)
}

/// A waiter in the queue for "p", with more time than it needs.
fn waiter<'a>(queues: &'a TestQueues, requirements: u32) -> Waiting<'a> {
    // The tests poll by hand, far more often than tokio lets a task do.
    Box::pin(task::unconstrained(async move {
        let later = Instant::now() + Duration::from_secs(600);
        let cancel_token = CancellationToken::new();
        queues.turn("p", requirements, later, &cancel_token).await
    }))
}

/// The turn, if it has been given by now.
fn now(waiting: &mut Waiting<'_>) -> Option<TestTurn> {
    waiting.now_or_never().map(|turn| turn.expect("long before its deadline"))
}

#[tokio::test(start_paused = true)]
async fn waiter_leaves_on_timeout_or_cancellation() {
    let queues = queues();
    let cancel_token = CancellationToken::new();
    let mut first = waiter(&queues, 0);
    let turn = now(&mut first).unwrap();
    let deadline = Instant::now() + Duration::from_secs(1);
    assert!(queues.turn("q", 0, deadline, &cancel_token).await.is_some(), "that is another line");
    assert!(queues.turn("p", 0, deadline, &cancel_token).await.is_none());
    assert_eq!(Instant::now(), deadline);
    cancel_token.cancel();
    assert!(queues.turn("p", 0, deadline + Duration::from_secs(1), &cancel_token).await.is_none());
    assert_eq!((Instant::now(), queues.waiting()), (deadline, 0));
    let mut next = waiter(&queues, 0);
    assert!(now(&mut next).is_none());
    drop(turn);
    assert!(now(&mut next).is_some());
}

/// A cancelled waiter closes its channel just before it leaves the queue. An item sent in between
/// goes to the next waiter.
#[tokio::test(start_paused = true)]
async fn item_skips_a_cancelled_waiter() {
    let queues = queues();
    let alive = Arc::default();
    let turn = now(&mut waiter(&queues, 0)).unwrap();
    {
        // The head of the queue, which has closed its channel but is still queued.
        let (sender, _) = oneshot::channel();
        let mut state = queues.0.state.lock();
        state.next_ticket = 1;
        state.queues.get_mut("p").unwrap().insert(0, Waiter { wants: 1, sender });
    }
    let mut next = waiter(&queues, 1);
    assert!(now(&mut next).is_none());
    turn.hand_over(Item::new(&alive, 1)).unwrap();
    assert!(now(&mut next).unwrap().take().is_some());
}

/// Random arrivals, departures and turns, compared with a queue that is simple enough to be right.
#[tokio::test(start_paused = true)]
async fn waiters_are_served_in_fifo_order() {
    for seed in 0..300 {
        let mut rng = StdRng::seed_from_u64(seed);
        let queues = queues();
        let alive = Arc::default();
        let mut queue: VecDeque<(u32, Waiting)> = VecDeque::new();
        // The model knows that the turn is taken before the woken waiter is polled.
        let mut turn: Option<TestTurn> = None;
        let mut is_taken = false;
        // The item that was handed over to the waiter who was called.
        let mut given: Option<u32> = None;
        for step in 0..200 {
            match rng.random_range(0..4) {
                0 | 1 => {
                    let requirements = rng.random_range(0..2);
                    let mut arrival = waiter(&queues, requirements);
                    let at_once = now(&mut arrival);
                    assert_eq!(at_once.is_some(), !is_taken, "seed {seed}, step {step}");
                    match at_once {
                        Some(first) => turn = Some(first),
                        None => queue.push_back((requirements, arrival)),
                    }
                    is_taken = true;
                }
                2 if !queue.is_empty() => {
                    let place = rng.random_range(0..queue.len());
                    drop(queue.remove(place));
                    // This may have been a woken waiter that was not polled yet. Then the item goes
                    // to the next, if it suits.
                    let next = queue.front().map(|(requirements, _)| *requirements);
                    given = given.filter(|kind| place > 0 || next == Some(*kind));
                    is_taken = turn.is_some() || !queue.is_empty();
                }
                3 => {
                    let kind = rng.random_range(0..2);
                    match turn.take() {
                        Some(held) if rng.random_bool(0.5) => {
                            let next = queue.front().map(|(requirements, _)| *requirements);
                            match held.hand_over(Item::new(&alive, kind)) {
                                Ok(()) => {
                                    assert_eq!(next, Some(kind));
                                    given = next;
                                }
                                Err(_both) => {
                                    assert_ne!(next, Some(kind));
                                    let first = queue.front_mut();
                                    assert!(first.is_none_or(|(_, first)| now(first).is_none()));
                                }
                            }
                        }
                        held => drop(held),
                    }
                    is_taken = !queue.is_empty();
                }
                _ => {}
            }
            // The first waiter is sometimes polled. The others always are, and must find nothing.
            if turn.is_none()
                && rng.random_bool(0.7)
                && let Some((_, mut first)) = queue.pop_front()
            {
                let mut woken = now(&mut first).expect("the first has the turn");
                assert_eq!(woken.take().map(|item| item.kind), given.take(), "seed {seed}");
                turn = Some(woken);
            }
            assert_eq!(alive.load(Ordering::SeqCst), usize::from(given.is_some()), "seed {seed}");
            let others = usize::from(turn.is_none());
            for (_, other) in queue.iter_mut().skip(others) {
                assert!(now(other).is_none(), "seed {seed}, step {step}: not its turn");
            }
            assert_eq!(queues.turns(), usize::from(is_taken), "seed {seed}, step {step}");
        }
        drop((turn, queue));
        assert_eq!(queues.turns(), 0);
        assert_eq!(alive.load(Ordering::SeqCst), 0, "seed {seed}");
    }
}

/// Queues on two threads, for real concurrency.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nothing_is_lost_between_threads() {
    const KEYS: [&str; 2] = ["p", "q"];
    let queues = Arc::new(queues());
    let alive = Arc::<AtomicUsize>::default();
    let inside: Arc<[AtomicBool; 2]> = Arc::default();
    let tasks = (0..16).map(|seed| {
        let queues = Arc::clone(&queues);
        let alive = Arc::clone(&alive);
        let inside = Arc::clone(&inside);
        tokio::spawn(async move {
            let mut rng = StdRng::seed_from_u64(seed);
            let mut turns = 0;
            for _ in 0..2_000 {
                let at = rng.random_range(0..2);
                let requirements = rng.random_range(0..2);
                let now = Instant::now();
                let max_wait = match rng.random_range(0..3) {
                    0 => Duration::ZERO,
                    1 => Duration::from_micros(rng.random_range(0..2_000)),
                    _ => Duration::from_secs(600),
                };
                let cancel_token = CancellationToken::new();
                let turn = queues.turn(KEYS[at], requirements, now + max_wait, &cancel_token);
                let yields = rng.random_range(0..40);
                let given = if rng.random_bool(0.3) {
                    let leave = async {
                        for _ in 0..yields {
                            task::yield_now().await;
                        }
                    };
                    tokio::select! { biased; () = leave => None, turn = turn => turn }
                } else {
                    turn.await
                };
                let Some(mut given) = given else { continue };
                turns += 1;
                assert!(!inside[at].swap(true, Ordering::SeqCst), "two have the turn");
                if rng.random_bool(0.2) {
                    task::yield_now().await;
                }
                if rng.random_bool(0.1) {
                    // The turn is dropped with the item that it may carry.
                    inside[at].store(false, Ordering::SeqCst);
                    continue;
                }
                let item = given.take().unwrap_or_else(|| Item::new(&alive, requirements));
                assert_eq!(item.kind, requirements, "it does not suit");
                inside[at].store(false, Ordering::SeqCst);
                if rng.random_bool(0.7)
                    && let Err((turn, item)) = given.hand_over(item)
                {
                    drop(item);
                    drop(turn);
                }
            }
            turns
        })
    });
    let turns = time::timeout(Duration::from_secs(300), join_all(tasks)).await;
    let turns: u32 = turns.expect("a turn was lost").into_iter().map(Result::unwrap).sum();
    assert!(turns > 5_000, "{turns}");
    assert_eq!(queues.turns(), 0);
    assert_eq!((queues.waiting(), alive.load(Ordering::SeqCst)), (0, 0));
}
