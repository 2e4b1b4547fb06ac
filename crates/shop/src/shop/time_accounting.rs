//! Turns the waits that a purchase's stopwatch has measured into the parts of its receipt, and finds
//! what it waited behind.

use std::collections::{HashMap, hash_map::Entry};

use enum_map::{EnumMap, enum_map};
use parking_lot::Mutex;
use tokio::time::{Duration, Instant};

use super::{
    Shop,
    ending::{self, Circumstances},
    stuck_locks::lacks_ttl,
};
use crate::{
    order::{Order, receipt::Receipt},
    outcome::Outcome,
    product::{Item, Product},
    strategy::{Exclusion, server::Store},
    time::{Blocker, Part},
};
use locklab_locks::wait::stopwatch::{Stopwatch, Wait};

/// How many locks that were left behind are remembered.
const LEFT_BEHIND_MAX: usize = 64;
/// For how long after their end: a purchase that has met one may wait for this long.
const WAIT_MAX: Duration = Duration::from_secs(60);
/// Stands for the TTL of a lock that has none.
const NO_TTL: Duration = Duration::from_hours(24 * 365);

/// What one purchase needs to know of the others, to explain its waits.
#[derive(Default)]
pub(super) struct Accounts {
    /// The rows that atomic updates are using.
    busy_rows: Mutex<HashMap<(Store, Product), BusyRow>>,
    left_behind: Mutex<Vec<LeftBehind>>,
}

/// A row whose atomic updates have overlapped without a break.
struct BusyRow {
    since: Instant,
    purchases: u32,
    sales: u32,
    /// The backend time of the fastest sale. The first one finds the row free, so the others have
    /// waited for as long as they took longer.
    fastest: Option<Duration>,
}

impl Default for BusyRow {
    fn default() -> Self {
        Self { since: Instant::now(), purchases: 0, sales: 0, fastest: None }
    }
}

/// The lock of a purchase that has crashed.
struct LeftBehind {
    place: &'static str,
    product: Product,
    since: Instant,
    /// When it expires, or when it was found free.
    until: Instant,
}

/// The measurement of a purchase in flight.
pub(super) struct Account<'a> {
    pub(super) stopwatch: Stopwatch,
    accounts: &'a Accounts,
    /// Its key in [`Accounts::busy_rows`].
    row: Option<(Store, Product)>,
}

impl Accounts {
    pub(super) fn open(&self, order: &Order) -> Account<'_> {
        let is_atomic_sql = order.store() != Store::Redis
            && order.strategy.definition().exclusion == Exclusion::Atomic;
        let row = is_atomic_sql.then(|| (order.store(), order.items[0].product.clone()));
        if let Some(row) = &row {
            self.busy_rows.lock().entry(row.clone()).or_default().purchases += 1;
        }
        let stopwatch = Stopwatch::since(order.arrived.unwrap_or_else(Instant::now));
        Account { stopwatch, accounts: self, row }
    }

    /// Records that a reset has freed the locks of a product.
    pub(super) fn note_reset(&self, product: &Product) {
        self.left_behind.lock().retain(|lock| lock.product != *product);
    }

    fn note_crash(&self, order: &Order, ttl: Duration) {
        let now = Instant::now();
        let place = order.strategy.definition().lock_place();
        let mut locks = self.left_behind.lock();
        for Item { product, .. } in &order.items {
            if locks.len() >= LEFT_BEHIND_MAX {
                locks.remove(0);
            }
            let product = product.clone();
            locks.push(LeftBehind { place, product, since: now, until: now + ttl });
        }
    }

    /// For how long a purchase that has just ended waited behind locks that were left behind, and
    /// whether one of them is still there.
    fn behind_dead_holders(&self, order: &Order, receipt: &Receipt) -> (Duration, bool) {
        let mut locks = self.left_behind.lock();
        if locks.is_empty() {
            return (Duration::ZERO, false);
        }
        let now = Instant::now();
        locks.retain(|lock| now < lock.until + WAIT_MAX);
        let (arrived, wait_ended) = (now - receipt.duration, now - receipt.hold);
        let place = order.strategy.definition().lock_place();
        let is_wanted = |product: &Product| order.items.iter().any(|item| item.product == *product);
        let (mut waited, mut is_there) = (Duration::ZERO, false);
        for lock in locks.iter_mut().filter(|it| it.place == place && is_wanted(&it.product)) {
            if receipt.lock_acquired && wait_ended > lock.since {
                lock.until = lock.until.min(wait_ended);
            }
            waited += lock.until.min(wait_ended).saturating_duration_since(lock.since.max(arrived));
            is_there |= now < lock.until;
        }
        (waited.min(receipt.time[Part::Lock] + receipt.time[Part::Retry]), is_there)
    }
}

impl Account<'_> {
    /// How long an atomic update has waited for its row. `None` under other strategies.
    fn row_wait(&self, receipt: &Receipt, round_trip: Duration) -> Option<Duration> {
        let key = self.row.as_ref()?;
        let mut rows = self.accounts.busy_rows.lock();
        let row = rows.get_mut(key)?;
        let backend = receipt.time[Part::Backend];
        if receipt.outcome == Outcome::Sold {
            row.sales = row.sales.saturating_add(1);
            row.fastest = Some(row.fastest.map_or(backend, |fastest| fastest.min(backend)));
        }
        // Updates that take no longer than the time between two sales have no need to queue, and
        // the network may have become slower since the fastest one.
        let interval = row.since.elapsed().checked_div(row.sales);
        let unblocked = row.fastest.max(interval).unwrap_or_default().max(round_trip);
        let may_have_waited = matches!(receipt.outcome, Outcome::Sold | Outcome::Busy);
        Some(if may_have_waited { backend.saturating_sub(unblocked) } else { Duration::ZERO })
    }
}

impl Drop for Account<'_> {
    fn drop(&mut self) {
        if let Some(key) = self.row.take()
            && let Entry::Occupied(mut row) = self.accounts.busy_rows.lock().entry(key)
        {
            row.get_mut().purchases -= 1;
            if row.get().purchases == 0 {
                row.remove();
            }
        }
    }
}

impl Shop {
    /// Writes the duration, its parts and their causes on the receipt of an order that has ended.
    pub(super) fn close_account(
        &self,
        account: &mut Account<'_>,
        order: &Order,
        receipt: &mut Receipt,
        is_contended: bool,
    ) {
        let round_trip = || self.sql_round_trip(order);
        let waits = account.stopwatch.read();
        let in_database = match waits[Wait::LockingStatement] {
            Duration::ZERO => Duration::ZERO,
            time => time.saturating_sub(round_trip() * order.items.len() as u32),
        };
        receipt.blocked[Blocker::AttemptLimit] = waits[Wait::AttemptLimit];
        receipt.time = parts(waits, in_database, receipt, is_contended).into();
        receipt.duration = receipt.time.total();

        let atomic_wait =
            account.row.as_ref().and_then(|_| account.row_wait(receipt, round_trip()));
        receipt.blocked[Blocker::Row] = atomic_wait.unwrap_or(in_database);
        let (waited, has_dead_holder) = self.accounts.behind_dead_holders(order, receipt);
        receipt.blocked[Blocker::DeadHolder] = waited;
        let is_client_gone = order.patience.gone.is_cancelled();
        let met = Circumstances { is_contended, has_dead_holder, is_client_gone };
        receipt.reason = ending::reason(receipt, met).filter(|_| !receipt.repeated);
        if receipt.has_crashed() && self.lock_outlives_holder(order) {
            self.accounts.note_crash(order, if lacks_ttl(receipt) { NO_TTL } else { order.ttl });
        }
    }

    /// The latest round trip to the database in which an order waits for locks.
    fn sql_round_trip(&self, order: &Order) -> Duration {
        let places = [order.strategy.definition().backend, order.store().into()];
        let database = places.into_iter().find_map(|backend| self.backends.database(backend));
        database.map_or(Duration::ZERO, |database| database.stock.round_trip())
    }

    /// A crash frees a lock in memory, and one that a database session holds.
    fn lock_outlives_holder(&self, order: &Order) -> bool {
        order.strategy.definition().lock_service().is_some()
            && self.lock_manager_of(order.strategy).is_some_and(|it| !it.lock().shares_sessions())
    }
}

/// A database and a queue's consumer do not say when a wait ends and the service begins. Their time
/// counts as `lock` only if another purchase is known to have been ahead.
fn parts(
    waits: &EnumMap<Wait, Duration>,
    in_database: Duration,
    receipt: &Receipt,
    is_contended: bool,
) -> EnumMap<Part, Duration> {
    let consumer_work = receipt.work.min(waits[Wait::Consumer]);
    let in_queue = waits[Wait::Consumer].saturating_sub(receipt.hold.max(consumer_work));
    let queued = if is_contended { in_database + in_queue } else { Duration::ZERO };
    let remote = waits[Wait::Backend] + waits[Wait::LockingStatement] + waits[Wait::Consumer];
    enum_map! {
        Part::Lock => waits[Wait::Lock] + queued,
        Part::Retry => waits[Wait::Retry],
        Part::Pool => waits[Wait::Pool],
        Part::Locklab => waits[Wait::Unlabelled] + waits[Wait::AttemptLimit],
        Part::Backend => remote - queued - consumer_work,
        Part::Work => waits[Wait::Work] + consumer_work,
        Part::Fault => waits[Wait::Fault],
    }
}
