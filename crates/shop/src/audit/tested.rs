//! Whether a product's purchases put its strategy to the test. A broken lock passes the audit too
//! if no two purchases overlap.

use std::collections::{BTreeMap, BTreeSet};

use locklab_locks::wait::RetryPolicy;
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    history::{
        EventKind, Record,
        collisions::Observed,
        trace::{Trace, TracedEvent, Traces},
    },
    mistake::Mistake,
    outcome::Outcome,
    registry::Definition,
    strategy::{Exclusion, Expected, StrategyId},
};

/// Whether the purchases put their strategy to the test, or why they did not.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Tested {
    /// Purchases collided while there was stock, or an atomic write has no lock to test.
    Yes,
    /// No purchase met another while there was stock.
    NoOverlap,
    /// Nothing kept the purchases apart, and yet no update was lost.
    RaceMissed,
    /// With `retry=fifo`, the purchases of the only process took turns before they asked for the
    /// lock.
    TookTurns,
    /// Purchases collided, but within the one process that their lock covers.
    OneProcess,
    /// No overlap put the purchases' mistake to the test.
    MistakeNotExposed,
    /// The evidence is incomplete, and shows no collision, or not which strategy ran last.
    Unknown,
}

/// Judges the purchases under the strategy of the latest event. `has_raced`: an update was lost,
/// or a sale used a stale read. `is_whole`: the history lacks no record.
pub(super) fn judge(
    stock: i64,
    history: &[Record],
    traces: &Traces<'_>,
    observed: Option<Observed>,
    has_raced: bool,
    is_whole: bool,
) -> Tested {
    if has_raced {
        return Tested::Yes;
    }
    if history.is_empty() {
        return observed.map_or(Tested::Unknown, judge_without_history);
    }
    let Some(Ok(strategy)) = latest_strategy(traces).map(str::parse::<StrategyId>) else {
        return Tested::Unknown;
    };
    let trial = Trial::of(strategy.definition(), history, traces);
    let Definition { exclusion, expected, .. } = *trial.strategy;
    let is_local = expected == Expected::ExactOnOneServer;
    let mistake = trial.records.iter().filter_map(|record| record.mistake).min();
    let is_queued = exclusion == Exclusion::Lease
        && trial.processes <= 1
        && trial.records.iter().all(|record| record.retry == Some(RetryPolicy::Fifo));
    let has_seen_contention = observed
        == Some(Observed { strategy, has_contention_for_stock: true })
        || trial.records.iter().any(|record| record.follows_collision);
    let has_collision =
        || if has_seen_contention { Some(true) } else { trial.has_collision(stock) };
    match mistake {
        Some(mistake) if trial.has_survived(mistake) => Tested::Yes,
        Some(_) => Tested::MistakeNotExposed,
        None if exclusion == Exclusion::Atomic => Tested::Yes,
        None if exclusion == Exclusion::None || is_local && trial.processes > 1 => {
            Tested::RaceMissed
        }
        None if is_queued => Tested::TookTurns,
        None => match has_collision() {
            Some(true) if is_local => Tested::OneProcess,
            Some(true) => Tested::Yes,
            Some(false) if is_whole => Tested::NoOverlap,
            _ => Tested::Unknown,
        },
    }
}

/// One process cannot tell whether others sold too, which a lock of one process depends on.
fn judge_without_history(observed: Observed) -> Tested {
    let Definition { exclusion, expected, .. } = *observed.strategy.definition();
    match exclusion {
        Exclusion::Atomic => Tested::Yes,
        Exclusion::None => Tested::RaceMissed,
        _ if observed.has_contention_for_stock && expected != Expected::ExactOnOneServer => {
            Tested::Yes
        }
        _ => Tested::Unknown,
    }
}

/// `None` unless all clocks agree: times of other machines, or of another boot, are not comparable.
fn latest_strategy<'a>(traces: &Traces<'a>) -> Option<&'a str> {
    let mut latest = BTreeMap::new();
    for TracedEvent { origin, event, .. } in traces.iter().flat_map(events) {
        let seen = (event.at_ns, origin.lock);
        let known = latest.entry(origin.clock).or_insert(seen);
        *known = seen.max(*known);
    }
    let mut locks = latest.into_values().map(|(_, lock)| lock);
    locks.next().filter(|first| locks.all(|lock| lock == *first))
}

/// The purchases under one strategy.
struct Trial<'t, 'a> {
    strategy: &'static Definition,
    records: Vec<&'t Record>,
    orders: Vec<&'t Trace<'a>>,
    /// How many processes received them, as far as the history still has their starts. The consumer
    /// of a queue does not count.
    processes: usize,
}

impl<'t, 'a> Trial<'t, 'a> {
    fn of(strategy: &'static Definition, history: &'t [Record], traces: &'t Traces<'a>) -> Self {
        let is_own = |order: &&Trace<'_>| events(order).any(|it| it.origin.lock == strategy.name);
        let orders: Vec<_> = traces.iter().filter(is_own).collect();
        let invoked = orders.iter().filter_map(|order| order.invoked());
        let processes = BTreeSet::from_iter(invoked.map(|(it, _)| it.origin.server)).len();
        let records = history.iter().filter(|record| record.lock == strategy.name).collect();
        Self { strategy, records, orders, processes }
    }

    fn has_outcome(&self, outcome: Outcome) -> bool {
        self.orders.iter().any(|order| order.failure() == Some(outcome))
    }

    /// Whether a purchase met another. `None` if only times could tell, and they are not comparable.
    fn has_collision(&self, stock: i64) -> Option<bool> {
        let Self { strategy, records, orders, processes } = self;
        let is_versioned = strategy.exclusion == Exclusion::Version;
        let reads = |order: &Trace<'_>| {
            events(order).filter(|it| matches!(it.event.kind, EventKind::Read { .. })).count()
        };
        let has_conflict =
            || self.has_outcome(Outcome::Conflict) || orders.iter().any(|it| reads(it) > 1);
        let contention = self.has_contention_for_stock(stock);
        if contention == Some(true)
            || self.has_outcome(Outcome::Fenced)
            || is_versioned && has_conflict()
        {
            return Some(true);
        }
        let reports_collisions = is_versioned && !strategy.is_custom
            || records.iter().any(|record| record.contended.is_some());
        // A purchase cannot see that it waits in a backend for one of another process.
        let waits_unseen = *processes > 1
            && strategy.has_waiters()
            && (!strategy.has_redis_lock() || strategy.locks_rows());
        if reports_collisions && !waits_unseen {
            return contention;
        }
        let has_overlap = self.has_write_during_another_order();
        let has_one_clock = records.iter().all(|record| record.clock == records[0].clock);
        (has_overlap || has_one_clock).then_some(has_overlap)
    }

    /// Whether an order was contended while there was enough stock for it. Later ones write nothing,
    /// even under a broken lock. `left` is the stock by now. `None` if the clocks leave it open.
    fn has_contention_for_stock(&self, left: i64) -> Option<bool> {
        // For each clock, the last sale, and the earliest that it can have been by the store's clock.
        let mut last_sales = BTreeMap::new();
        let mut last_sale_us = None;
        for record in &self.records {
            for sale in
                record.events.iter().filter(|it| matches!(it.kind, EventKind::Written { .. }))
            {
                let last = last_sales.entry(&*record.clock).or_default();
                *last = sale.at_ns.max(*last);
                last_sale_us =
                    last_sale_us.max(record.store_clock.map(|it| it.bounds(sale.at_ns).0));
            }
        }
        let contended = self.records.iter().filter(|record| record.contended == Some(true));
        let contended = BTreeMap::from_iter(contended.map(|record| (&*record.order_id, record)));
        let mut has_contention = Some(false);
        for order in &self.orders {
            let Some(record) = contended.get(order.order_id) else { continue };
            let quantity = order.invoked().map_or(1, |(_, quantity)| i64::from(quantity));
            let has_found_stock = events(order).any(|it| match it.event.kind {
                EventKind::Read { stock, .. } => stock >= quantity,
                _ => sold_by_write(it).is_some(),
            });
            let precedes_sale = order.invoked().is_some_and(|(start, _)| {
                let at_ns = start.event.at_ns;
                let latest_us = record.store_clock.map(|it| it.bounds(at_ns).1);
                last_sales.get(start.origin.clock).is_some_and(|sale_ns| at_ns <= *sale_ns)
                    || latest_us.zip(last_sale_us).is_some_and(|(start, sale)| start <= sale)
            });
            if left >= quantity || has_found_stock || precedes_sale {
                return Some(true);
            }
            if last_sales.keys().any(|clock| *clock != record.clock) {
                has_contention = None;
            }
        }
        has_contention
    }

    /// Whether a write was sent between the start and the end of another order on its machine. An
    /// order without an end may be that of a process that had died.
    fn has_write_during_another_order(&self) -> bool {
        // At one instant, a write comes before a start, and after an end.
        #[derive(PartialEq, Eq, PartialOrd, Ord)]
        enum Point {
            End,
            Write,
            Start,
        }
        let mut points = Vec::new();
        for order in &self.orders {
            let id = order.order_id;
            if let Some(((start, _), end)) = order.invoked().zip(order.ended())
                && start.origin.clock == end.origin.clock
                && start.event.at_ns < end.event.at_ns
            {
                points.push((start.origin.clock, start.event.at_ns, Point::Start, id));
                points.push((end.origin.clock, end.event.at_ns, Point::End, id));
            }
            let writes = events(order).filter(|it| sold_by_write(it).is_some());
            points
                .extend(writes.map(|it| (it.origin.clock, it.event.began_ns(), Point::Write, id)));
        }
        points.sort_unstable();
        let mut open = BTreeSet::new();
        for (_, _, point, id) in points {
            match point {
                Point::Start => _ = open.insert(id),
                Point::End => _ = open.remove(id),
                Point::Write if open.iter().any(|other| *other != id) => return true,
                Point::Write => {}
            }
        }
        false
    }

    /// Whether the mistake let purchases overlap, and another defence kept the stock correct.
    fn has_survived(&self, mistake: Mistake) -> bool {
        // Under the other mistakes, a rejection depends on the order of the writes.
        let is_stopped_by_fencing = matches!(mistake, Mistake::EarlyRelease | Mistake::GetThenSet);
        is_stopped_by_fencing && self.has_outcome(Outcome::Fenced)
            || self.strategy.locks_rows() && self.has_blocked_read()
    }

    /// Whether a read waited for a row lock: it saw a write that was sent after it.
    fn has_blocked_read(&self) -> bool {
        let all = || self.orders.iter().flat_map(|order| events(order));
        let writes = BTreeMap::from_iter(all().filter_map(|it| Some((sold_by_write(it)?, it))));
        all().any(|read| {
            let EventKind::Read { since_ns, sold, .. } = read.event.kind else { return false };
            writes.get(&sold).is_some_and(|write| {
                write.origin.clock == read.origin.clock && since_ns < write.event.began_ns()
            })
        })
    }
}

fn events<'t, 'a>(order: &'t Trace<'a>) -> impl Iterator<Item = &'t TracedEvent<'a>> {
    order.lanes().flatten()
}

/// The ledger's count after this event, if it is a write.
fn sold_by_write(traced: &TracedEvent<'_>) -> Option<i64> {
    match traced.event.kind {
        EventKind::Written { sold, .. } => Some(sold),
        _ => None,
    }
}
