//! Tests that a server whose turn is over yields a free lock to other servers.

use async_trait::async_trait;

use super::*;

/// A lock that is free until a request on another instance takes it.
struct Free {
    waiters: u64,
    taken: Instant,
}

#[async_trait]
impl Waitable for Free {
    async fn waiters(&self, _: &Product) -> Result<u64, BackendError> {
        Ok(self.waiters)
    }

    async fn time_left(&self, _: &Product) -> Result<Option<Duration>, BackendError> {
        Ok(Some(self.taken.elapsed()))
    }
}

/// One waiter at another server is enough to leave the lock free until it is acquired.
#[tokio::test(start_paused = true)]
async fn others_get_a_released_lock() {
    for (waiters, is_left) in [(0, false), (1, true)] {
        let taken = Instant::now() + YIELD_MAX / 2;
        yield_to_others(&Free { waiters, taken }, &Product::default()).await;
        assert_eq!(Instant::now() > taken, is_left, "{waiters}");
    }
}
