//! In-process FIFO queues, one per key, for fair access to a lock.
//!
//! Only the head of a queue, which has the *turn*, contends at the backend; the others put no load
//! on it. Dropping the turn passes it to the next waiter. With [`FifoPermit::hand_over`], that
//! waiter also receives the lease, and need not acquire it.
//!
//! A turn is never lost, because it is passed on whenever it is dropped: in a panic, or on its way
//! to a waiter that has just been cancelled. So a cancelled waiter never blocks the queue, a known
//! bug of other fair locks (Redisson #1104, #3730, #4323, #4595).

use std::{
    collections::{BTreeMap, HashMap},
    fmt,
    hash::Hash,
    sync::Arc,
};

use parking_lot::Mutex;
use tokio::{
    sync::oneshot,
    time::{self, Instant},
};
use tokio_util::sync::CancellationToken;

/// One FIFO queue per key (`K`). A waiter states its requirements (`W`), and an item (`T`) may be
/// handed over with the turn.
///
/// Memory is bounded by the callers: a queue exists only while one of them has its turn.
pub struct FifoQueues<K: Clone + Eq + Hash, W, T>(Arc<Shared<K, W, T>>);

impl<K: Clone + Eq + Hash, W, T> fmt::Debug for FifoQueues<K, W, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FifoQueues").finish_non_exhaustive()
    }
}

struct Shared<K: Clone + Eq + Hash, W, T> {
    state: Mutex<State<K, W, T>>,
    /// Whether an item may go to a waiter who wants this.
    accepts: fn(&T, &W) -> bool,
}

struct State<K: Clone + Eq + Hash, W, T> {
    /// The waiters of each key whose turn is taken, in arrival order.
    queues: HashMap<K, BTreeMap<Ticket, Waiter<K, W, T>>>,
    /// Tickets are never reused, so an old one cannot match a waiter in a later queue.
    next_ticket: Ticket,
}

type Ticket = u64;

struct Waiter<K: Clone + Eq + Hash, W, T> {
    wants: W,
    sender: oneshot::Sender<FifoPermit<K, W, T>>,
}

impl<K: Clone + Eq + Hash, W, T> FifoQueues<K, W, T> {
    /// Creates empty queues. `accepts` decides whether an item may go to a waiter. It is called
    /// under a mutex, so it must not use these queues.
    #[must_use]
    pub fn new(accepts: fn(&T, &W) -> bool) -> Self {
        let state = State { queues: HashMap::new(), next_ticket: 0 };
        Self(Arc::new(Shared { state: Mutex::new(state), accepts }))
    }

    /// Waits for the turn, or takes it immediately if it is free. Returns `None` on timeout or
    /// cancellation.
    ///
    /// # Cancellation
    /// Dropping the future leaves the queue; a turn that it had already been given goes to the next
    /// waiter. The caller joins the queue when the future is first polled.
    pub async fn turn(
        &self,
        key: K,
        requirements: W,
        deadline: Instant,
        cancel_token: &CancellationToken,
    ) -> Option<FifoPermit<K, W, T>> {
        let (_entry, woken) = {
            let shared = Arc::clone(&self.0);
            let mut state = self.0.state.lock();
            let ticket = state.next_ticket;
            let Some(queue) = state.queues.get_mut(&key) else {
                state.queues.insert(key.clone(), BTreeMap::new());
                return Some(FifoPermit { shared, key, item: None, is_done: false });
            };
            let (sender, woken) = oneshot::channel();
            queue.insert(ticket, Waiter { wants: requirements, sender });
            state.next_ticket += 1;
            (QueueEntry { shared, key, ticket }, woken)
        };
        tokio::select! {
            biased;
            turn = woken => turn.ok(),
            () = cancel_token.cancelled() => None,
            () = time::sleep_until(deadline) => None,
        }
    }

    /// The number of waiters in all queues.
    #[cfg(test)]
    pub fn waiting(&self) -> usize {
        self.0.state.lock().queues.values().map(BTreeMap::len).sum()
    }

    /// The number of queues: one per turn that is taken.
    #[cfg(test)]
    pub fn turns(&self) -> usize {
        self.0.state.lock().queues.len()
    }
}

/// A position in a queue. Dropping it leaves the queue.
struct QueueEntry<K: Clone + Eq + Hash, W, T> {
    shared: Arc<Shared<K, W, T>>,
    key: K,
    ticket: Ticket,
}

impl<K: Clone + Eq + Hash, W, T> Drop for QueueEntry<K, W, T> {
    fn drop(&mut self) {
        let mut state = self.shared.state.lock();
        // A waiter that was given the turn is no longer queued.
        let left = state.queues.get_mut(&self.key).and_then(|queue| queue.remove(&self.ticket));
        drop(state);
        drop(left);
    }
}

/// The turn at the head of a queue. Dropping it passes it to the next waiter.
#[must_use = "dropping a turn ends it"]
pub struct FifoPermit<K: Clone + Eq + Hash, W, T> {
    shared: Arc<Shared<K, W, T>>,
    key: K,
    item: Option<T>,
    /// Whether the turn has been passed on.
    is_done: bool,
}

impl<K: Clone + Eq + Hash, W, T> FifoPermit<K, W, T> {
    /// Takes what the previous holder of the turn handed over. An item that is not taken passes to
    /// the next waiter with the turn, or is dropped.
    pub fn take(&mut self) -> Option<T> {
        self.item.take()
    }

    /// Passes the turn and the item to the next waiter.
    ///
    /// # Errors
    /// There is no waiter, or the item does not suit the first. Both are returned, so that the item
    /// can be disposed of before the turn is passed on.
    pub fn hand_over(mut self, item: T) -> Result<(), (Self, T)> {
        match self.shared.wake_next(&self.key, Some(item)) {
            Ok(()) => {
                self.is_done = true;
                Ok(())
            }
            Err(item) => Err((self, item)),
        }
    }
}

impl<K: Clone + Eq + Hash, W, T> Drop for FifoPermit<K, W, T> {
    fn drop(&mut self) {
        let mut item = self.item.take();
        while !self.is_done {
            let woken = self.shared.wake_next(&self.key, item.take());
            // An item that came back is dropped here, before anybody else has the turn.
            self.is_done = woken.is_ok();
        }
    }
}

impl<K: Clone + Eq + Hash, W, T: fmt::Debug> fmt::Debug for FifoPermit<K, W, T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("FifoPermit").field("item", &self.item).finish_non_exhaustive()
    }
}

impl<K: Clone + Eq + Hash, W, T> Shared<K, W, T> {
    /// Passes the turn to the first live waiter, or removes the queue if there is none. An item
    /// that cannot be delivered is returned, and the turn does not move.
    fn wake_next(self: &Arc<Self>, key: &K, mut item: Option<T>) -> Result<(), T> {
        loop {
            // Under the lock, no waker is called and nothing is dropped that belongs to others:
            // either could call this function again.
            let waiter = {
                let mut state = self.state.lock();
                let queue = state.queues.get_mut(key);
                match (queue.and_then(|queue| queue.first_entry()), item.take()) {
                    (None, Some(item)) => return Err(item),
                    (None, None) => {
                        state.queues.remove(key);
                        return Ok(());
                    }
                    (Some(next), Some(item)) if !(self.accepts)(&item, &next.get().wants) => {
                        return Err(item);
                    }
                    (Some(next), given) => {
                        item = given;
                        next.remove()
                    }
                }
            };
            let shared = Arc::clone(self);
            let key = key.clone();
            let turn = FifoPermit { shared, key, item: item.take(), is_done: false };
            match waiter.sender.send(turn) {
                Ok(()) => return Ok(()),
                Err(mut turn) => {
                    turn.is_done = true;
                    item = turn.item.take();
                }
            }
        }
    }
}

#[cfg(test)]
mod tests;
