//! A watch channel that wakes waiters in FIFO order.
//!
//! Tokio's `watch` wakes them in random order, so a simulation seed could not reproduce what
//! happens after an outage.

use std::{mem, pin::pin, sync::Arc};

use parking_lot::{Mutex, MutexGuard};
use tokio::sync::Notify;

/// All clones show the same value.
pub(super) struct OrderedWatch<T>(Arc<Inner<T>>);

struct Inner<T> {
    /// The value, and the number of change notifications sent.
    versioned: Mutex<(T, u64)>,
    changed: Notify,
}

impl<T> Clone for OrderedWatch<T> {
    fn clone(&self) -> Self {
        Self(Arc::clone(&self.0))
    }
}

impl<T: Default> Default for OrderedWatch<T> {
    fn default() -> Self {
        Self::new(T::default())
    }
}

impl<T> OrderedWatch<T> {
    pub(super) fn new(value: T) -> Self {
        Self(Arc::new(Inner { versioned: Mutex::new((value, 0)), changed: Notify::new() }))
    }

    /// The value, locked until the result is dropped.
    pub(super) fn read(&self) -> impl std::ops::Deref<Target = T> {
        MutexGuard::map(self.0.versioned.lock(), |(value, _)| value)
    }

    /// Replaces the value and wakes the waiters. Returns the previous value.
    pub(super) fn set(&self, value: T) -> T {
        let mut versioned = self.0.versioned.lock();
        versioned.1 += 1;
        let before = mem::replace(&mut versioned.0, value);
        drop(versioned);
        self.0.changed.notify_waiters();
        before
    }

    /// Replaces the value without waking the waiters.
    pub(super) fn set_quietly(&self, value: T) {
        self.0.versioned.lock().0 = value;
    }

    /// Waits for a value that is wanted.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub(super) async fn until(&self, predicate: impl Fn(&T) -> bool) -> T
    where
        T: Clone,
    {
        loop {
            let mut changed = pin!(self.0.changed.notified());
            changed.as_mut().enable();
            if let Some(value) = Some(&*self.read()).filter(|value| predicate(value)) {
                return value.clone();
            }
            changed.await;
        }
    }

    /// Waits for the next change after this call.
    ///
    /// # Cancellation
    /// Safe: nothing is changed.
    pub(super) fn change(&self) -> impl Future<Output = ()> {
        let before = self.0.versioned.lock().1;
        async move {
            loop {
                let mut changed = pin!(self.0.changed.notified());
                changed.as_mut().enable();
                if self.0.versioned.lock().1 != before {
                    return;
                }
                changed.await;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::{self, Duration};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn waiters_wake_in_fifo_order() {
        let watch = OrderedWatch::new(0);
        let order = Arc::<Mutex<Vec<u32>>>::default();
        let waiting = (0..50).map(|number| {
            let watch = watch.clone();
            let order = Arc::clone(&order);
            tokio::spawn(async move {
                watch.until(|value| *value == 2).await;
                order.lock().push(number);
            })
        });
        let waiting: Vec<_> = waiting.collect();
        time::sleep(Duration::from_millis(1)).await;
        assert_eq!((watch.set(1), watch.set(2)), (0, 1));
        for task in waiting {
            task.await.unwrap();
        }
        assert_eq!(*order.lock(), (0..50).collect::<Vec<_>>());
    }

    #[tokio::test(start_paused = true)]
    async fn quiet_update_wakes_no_waiter() {
        let watch = OrderedWatch::new(0);
        let change = watch.change();
        watch.set_quietly(1);
        assert!(time::timeout(Duration::from_secs(1), change).await.is_err());
        let change = watch.change();
        watch.set(1);
        change.await;
        assert_eq!(*watch.read(), 1);
    }
}
