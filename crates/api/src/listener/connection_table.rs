//! The connection limit: which connections are served, and which idle one is evicted for a new one.
//!
//! Above the limit, a few *overflow* connections are accepted, for health checks and rejections.
//! Further clients wait in the listen backlog, where they cost nothing.

use std::{
    collections::BTreeMap,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
};

use parking_lot::Mutex;
use tokio::{
    sync::Notify,
    time::{self, Duration, Instant},
};
use tokio_util::sync::CancellationToken;

/// How long a connection must have been idle before it is evicted. Until then, its next request is
/// probably on its way.
const IDLE_MIN: Duration = Duration::from_secs(1);
/// The least time between two searches for idle connections, each of which visits all of them.
const SCAN_INTERVAL: Duration = Duration::from_millis(50);
/// The value of `idle_since` while a request is in flight.
const BUSY: u64 = u64::MAX;

pub(super) struct ConnectionTable {
    max: usize,
    overflow_max: usize,
    since: Instant,
    state: Mutex<State>,
    /// Wakes the accept loop when a connection closes.
    closed: Notify,
}

#[derive(Default)]
struct State {
    next_id: u64,
    /// A tree, because a hash map would keep the memory of a spike.
    by_id: BTreeMap<u64, Arc<Connection>>,
    /// How many of them are within the limit.
    served: usize,
    /// The `idle_since` and id of the connections that the last scan found idle, the oldest last.
    idle: Vec<(u64, u64)>,
    scanned_at: Option<u64>,
}

pub(super) struct Connection {
    /// When the connection became idle, in µs since the server started, or [`BUSY`].
    idle_since: AtomicU64,
    is_overflow: AtomicBool,
    /// Cancelled when the connection is evicted, or the drain deadline has passed.
    pub(super) close_signal: CancellationToken,
}

impl ConnectionTable {
    pub(super) fn new(max: usize, overflow_max: usize) -> Arc<Self> {
        let since = Instant::now();
        Arc::new(Self { max, overflow_max, since, state: Mutex::default(), closed: Notify::new() })
    }

    /// Waits until one more connection may be accepted.
    pub(super) async fn wait_for_room(&self) {
        let is_full = || self.state.lock().by_id.len() >= self.max + self.overflow_max;
        while is_full() && !self.evict_idle() {
            time::timeout(SCAN_INTERVAL, self.closed.notified()).await.ok();
        }
    }

    /// Adds a connection. At the limit, it takes the place of an idle one, or else overflows.
    pub(super) fn insert(self: &Arc<Self>, close_signal: CancellationToken) -> Slot {
        let accepted_at = self.now();
        let connection = Arc::new(Connection {
            idle_since: AtomicU64::new(accepted_at),
            is_overflow: AtomicBool::new(true),
            close_signal,
        });
        let mut state = self.state.lock();
        let id = state.next_id;
        state.next_id += 1;
        state.by_id.insert(id, Arc::clone(&connection));
        state.promote(id, self.max, accepted_at);
        Slot { id, accepted_at, connection, table: Arc::clone(self) }
    }

    /// Closes the connection that has been idle for the longest time. False if none qualifies.
    pub(super) fn evict_idle(&self) -> bool {
        self.state.lock().evict_idle(self.now())
    }

    fn now(&self) -> u64 {
        micros(self.since.elapsed())
    }
}

impl State {
    /// Brings an overflow connection within the limit, if there is room or an eviction makes some.
    fn promote(&mut self, id: u64, max: usize, now: u64) -> bool {
        while self.served >= max {
            if !self.evict_idle(now) {
                return false;
            }
        }
        let Some(connection) = self.by_id.get(&id) else { return false };
        self.served += usize::from(connection.is_overflow.swap(false, Ordering::Relaxed));
        true
    }

    fn evict_idle(&mut self, now: u64) -> bool {
        let oldest = self.oldest_idle(now);
        let Some((_, id)) = oldest.filter(|(since, _)| since + micros(IDLE_MIN) <= now) else {
            return false;
        };
        self.remove(id).inspect(|connection| connection.close_signal.cancel()).is_some()
    }

    /// The connection that has been idle for the longest time, of those that a scan has found.
    fn oldest_idle(&mut self, now: u64) -> Option<(u64, u64)> {
        let idle_since = |connection: &Connection| connection.idle_since.load(Ordering::Relaxed);
        while let Some(&(since, id)) = self.idle.last() {
            if self.by_id.get(&id).is_some_and(|connection| idle_since(connection) == since) {
                return Some((since, id));
            }
            self.idle.pop();
        }
        if self.scanned_at.is_none_or(|at| at + micros(SCAN_INTERVAL) <= now) {
            self.scanned_at = Some(now);
            let all = self.by_id.iter().map(|(id, connection)| (idle_since(connection), *id));
            self.idle = all.filter(|(since, _)| *since != BUSY).collect();
            self.idle.sort_unstable_by(|one, other| other.cmp(one));
        }
        self.idle.last().copied()
    }

    fn remove(&mut self, id: u64) -> Option<Arc<Connection>> {
        let connection = self.by_id.remove(&id)?;
        self.served -= usize::from(!connection.is_overflow.load(Ordering::Relaxed));
        Some(connection)
    }
}

/// A connection's entry in the table, removed on drop.
pub(super) struct Slot {
    id: u64,
    accepted_at: u64,
    pub(super) connection: Arc<Connection>,
    table: Arc<ConnectionTable>,
}

impl Slot {
    pub(super) fn is_overflow(&self) -> bool {
        self.connection.is_overflow.load(Ordering::Relaxed)
    }

    /// Tries to bring this overflow connection within the limit. It waits while an older connection
    /// stays idle, so that a burst of idle connections cannot get a request rejected.
    pub(super) async fn promote(&self) -> bool {
        loop {
            {
                let now = self.table.now();
                let mut state = self.table.state.lock();
                if state.promote(self.id, self.table.max, now) {
                    return true;
                }
                let may_evict_soon = match state.oldest_idle(now) {
                    Some((since, _)) => since <= self.accepted_at,
                    None => state.scanned_at < Some(self.accepted_at),
                };
                if !may_evict_soon {
                    return false;
                }
            }
            time::sleep(SCAN_INTERVAL).await;
        }
    }

    pub(super) fn set_busy(&self) {
        self.connection.idle_since.store(BUSY, Ordering::Relaxed);
    }

    pub(super) fn set_idle(&self) {
        self.connection.idle_since.store(self.table.now(), Ordering::Relaxed);
    }

    /// How long the connection has been idle. Zero while a request is in flight.
    pub(super) fn idle_time(&self) -> Duration {
        let idle_since = self.connection.idle_since.load(Ordering::Relaxed);
        Duration::from_micros(self.table.now().saturating_sub(idle_since))
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        self.table.state.lock().remove(self.id);
        self.table.closed.notify_one();
    }
}

fn micros(duration: Duration) -> u64 {
    duration.as_micros() as u64
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;

    use super::*;

    fn busy(table: &Arc<ConnectionTable>) -> Slot {
        let slot = table.insert(CancellationToken::new());
        slot.set_busy();
        slot
    }

    fn is_evicted(slot: &Slot) -> bool {
        slot.connection.close_signal.is_cancelled()
    }

    #[tokio::test(start_paused = true)]
    async fn connection_is_not_evicted_before_its_first_request() {
        let table = ConnectionTable::new(1, 1);
        let first = table.insert(CancellationToken::new());
        let second = busy(&table);
        let request = async {
            time::sleep(IDLE_MIN / 2).await;
            first.set_busy();
        };
        let (is_promoted, ()) = tokio::join!(second.promote(), request);
        assert!(!is_promoted && second.is_overflow() && !is_evicted(&first));
    }

    #[tokio::test(start_paused = true)]
    async fn request_waits_for_the_eviction_of_the_oldest_idle_connection() {
        let table = ConnectionTable::new(2, 1);
        let [recent, oldest] = [busy(&table), busy(&table)];
        // This scan finds no idle connection, and is out of date at once.
        drop(busy(&table));
        for slot in [&oldest, &recent] {
            time::advance(Duration::from_millis(1)).await;
            slot.set_idle();
        }
        let new = busy(&table);
        assert!(new.is_overflow() && new.promote().await && !new.is_overflow());
        assert_eq!([&oldest, &recent].map(is_evicted), [true, false]);
    }

    #[tokio::test(start_paused = true)]
    async fn full_table_accepts_again_after_a_close_or_an_eviction() {
        let table = ConnectionTable::new(1, 1);
        let [served, overflow] = [busy(&table), busy(&table)];
        time::timeout(10 * IDLE_MIN, table.wait_for_room()).await.unwrap_err();
        drop(overflow);
        assert!(table.wait_for_room().now_or_never().is_some());
        let silent = table.insert(CancellationToken::new());
        table.wait_for_room().await;
        assert_eq!([&served, &silent].map(is_evicted), [false, true]);
    }
}
