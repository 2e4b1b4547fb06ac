//! One CPU budget for heavy tests. Most tests wait for servers, so more of them run at once than
//! there are cores. Those that keep a core busy take turns here.

use std::{num::NonZero, sync::LazyLock, thread};

use tokio::sync::{Semaphore, SemaphorePermit};

/// Two permits per core.
static BUDGET: LazyLock<Semaphore> = LazyLock::new(|| Semaphore::new(2 * cores() as usize));

/// The part of the budget that a test needs.
#[derive(Clone, Copy)]
pub enum Share {
    /// For `locklab check` and the fault scenarios, which wait half of the time.
    HalfCore,
    /// For k6, a browser, or a scenario with several processes.
    Core,
    /// For a test that a real lease or a scrape interval limits in time. No other heavy test runs.
    All,
}

/// Waits for a share, in order of arrival, and holds it until the permit is dropped.
///
/// Reserve before starting servers, and hold one permit at a time: two tests that each wait for a
/// second one would deadlock.
pub async fn reserve(share: Share) -> SemaphorePermit<'static> {
    let permits = match share {
        Share::HalfCore => 1,
        Share::Core => 2,
        Share::All => 2 * cores(),
    };
    BUDGET.acquire_many(permits).await.unwrap()
}

fn cores() -> u32 {
    thread::available_parallelism().map_or(1, NonZero::get).try_into().unwrap()
}
