//! Admission control for callers that occupy a pooled connection while they wait for a lock.
//!
//! One caller per name is always admitted. Further callers share a part of the pool, across all
//! names, and the rest wait in arrival order without a connection. So the waiters of a hot name
//! cannot starve other names.

use std::sync::Arc;

use futures_util::FutureExt;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::{self, Duration, Instant},
};
use tokio_util::sync::CancellationToken;

use super::{
    fifo::{FifoPermit, FifoQueues},
    stopwatch::Wait,
};
use crate::name::Name;

/// How long a caller with several names stays out of the queues after it found one of them taken.
/// Otherwise such callers could pass their turns to each other forever.
const RETRY_DELAY: Duration = Duration::from_millis(2);

/// Decides who may take a connection from one pool.
#[derive(Debug)]
pub struct Admission {
    first: FifoQueues<Name, (), ()>,
    further: Arc<Semaphore>,
}

/// The right to one connection, until it is dropped.
#[derive(Debug)]
pub struct Permit {
    _first: Vec<FifoPermit<Name, (), ()>>,
    _further: Option<OwnedSemaphorePermit>,
}

impl Admission {
    /// Admission to a pool of this size, of which the waiters of one name get half.
    #[must_use]
    pub fn new(pool_size: u32) -> Self {
        Self::with_further(pool_size.saturating_sub(1) / 2)
    }

    /// Admission for this many callers besides the first of each name.
    #[must_use]
    pub fn with_further(further: u32) -> Self {
        let further = Semaphore::new(further as usize);
        Self { first: FifoQueues::new(|(), ()| true), further: Arc::new(further) }
    }

    /// Waits for a permit to lock these names on one connection. `None`: the deadline has passed,
    /// or `cancel_token` was cancelled.
    ///
    /// # Cancellation
    /// Dropping the future leaves the queue.
    pub async fn admit(
        &self,
        names: Vec<Name>,
        until: Instant,
        cancel_token: &CancellationToken,
    ) -> Option<Permit> {
        let admitted = async {
            tokio::select! {
                biased;
                first = self.admit_first(names, until, cancel_token) => first,
                Ok(further) = Arc::clone(&self.further).acquire_owned() => {
                    Some(Permit { _first: Vec::new(), _further: Some(further) })
                }
            }
        };
        Wait::Lock.label(admitted).await
    }

    /// Counts a caller that does not wait as the first of its names, if there is none yet.
    #[must_use]
    pub fn try_admit(&self, names: Vec<Name>) -> Option<Permit> {
        self.admit_first(names, Instant::now(), &CancellationToken::new()).now_or_never().flatten()
    }

    async fn admit_first(
        &self,
        mut names: Vec<Name>,
        until: Instant,
        cancel_token: &CancellationToken,
    ) -> Option<Permit> {
        names.sort_unstable();
        names.dedup();
        // A caller never waits while it has a turn: that would block an unlocked name.
        loop {
            let mut turns = Vec::with_capacity(names.len());
            for name in &names {
                let turn = self.first.turn(name.clone(), (), until, cancel_token);
                if turns.is_empty() {
                    turns.push(turn.await?);
                } else if let Some(turn) = turn.now_or_never().flatten() {
                    turns.push(turn);
                } else {
                    break;
                }
            }
            if turns.len() == names.len() {
                return Some(Permit { _first: turns, _further: None });
            }
            // Wait for the name that was taken.
            names.swap(0, turns.len());
            drop(turns);
            if Instant::now() >= until {
                return None;
            }
            cancel_token.run_until_cancelled(time::sleep(RETRY_DELAY)).await?;
        }
    }
}
