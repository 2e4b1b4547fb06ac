//! Tests that a server whose turn is over yields a free lock to other servers.

use async_trait::async_trait;

use super::*;
use locklab_locks::error::BackendError;

/// A lock that is free until a request on another instance takes it.
struct ReleasedLock {
    waiters: u64,
    taken: Instant,
}

#[async_trait]
impl Waitable for ReleasedLock {
    async fn waiters(&self, _: &Product) -> Result<u64, BackendError> {
        Ok(self.waiters)
    }

    async fn time_left(&self, _: &Product) -> Result<Option<Duration>, BackendError> {
        Ok(Some(self.taken.elapsed()))
    }
}

/// One waiter at another server is enough to leave the lock free until it is acquired.
#[tokio::test(start_paused = true)]
async fn release_yields_to_remote_waiters() {
    for (waiters, has_yielded) in [(0, false), (1, true)] {
        let taken = Instant::now() + YIELD_MAX / 2;
        yield_to_others(&ReleasedLock { waiters, taken }, &Product::default()).await;
        assert_eq!(Instant::now() > taken, has_yielded, "{waiters}");
    }
}
