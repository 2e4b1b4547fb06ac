//! Reassembles the records of each order into a trace.
//!
//! Records arrive split, out of order and sometimes duplicated, because a batch whose reply was
//! lost is resent. A trace has each event of one order once. It consists of lanes: a lane is the
//! events that one server recorded, in time order. Timestamps cannot order the events of different
//! lanes.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    history::{Event, EventKind, Record, store_clock::StoreClock},
    outcome::{Outcome, precedes_sale},
};
use locklab_locks::step::Step;

/// The order that an event belongs to, and the server that recorded it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Origin<'a> {
    pub order_id: &'a str,
    pub server: &'a str,
    /// The name of the clock that the times are from.
    pub clock: &'a str,
    pub lock: &'a str,
}

/// An event, with its order and the server that recorded it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TracedEvent<'a> {
    pub origin: Origin<'a>,
    pub event: &'a Event,
    /// How the clock compared to that of the store, if that is known.
    pub store_clock: Option<StoreClock>,
}

/// All that the history has of one order.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trace<'a> {
    pub order_id: &'a str,
    /// Whether a fault made the order read its rows without `FOR UPDATE`.
    pub skips_row_lock: bool,
    /// Every event once, lane after lane.
    events: Vec<TracedEvent<'a>>,
}

/// All orders of a history, sorted by their ids.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Traces<'a> {
    orders: Vec<Trace<'a>>,
    clock_origins: BTreeMap<&'a str, u64>,
}

/// An order's outcome, as reported to the client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// The units were sold to the client.
    Sold,
    /// Nothing was sold, for certain.
    Fail(Outcome),
    /// The client was told that the outcome is unknown.
    Unknown(Step),
    /// The history has no end: the order is still in flight, or its server has died.
    Open,
}

/// A sale that the store has confirmed.
#[derive(Debug, Clone, Copy)]
pub struct ConfirmedSale<'a> {
    pub origin: Origin<'a>,
    /// When the reply of the store arrived.
    pub at_ns: u64,
    /// The last read before the write. Absent if one atomic step read and wrote, or if the history
    /// no longer has the read.
    pub read: Option<Read>,
    pub quantity: i64,
    /// Units sold since the last reset, including this sale, by the ledger.
    pub sold: i64,
    /// The stock after the write.
    pub stock: i64,
    pub fencing_token: Option<u64>,
}

impl<'a> Traces<'a> {
    /// Sorts a history into its orders.
    #[must_use]
    pub fn new(history: &'a [Record]) -> Self {
        let mut orders: BTreeMap<&str, Vec<TracedEvent<'_>>> = BTreeMap::new();
        let mut clock_origins: BTreeMap<&str, u64> = BTreeMap::new();
        for record in history {
            let Record { order_id, server, clock, lock, events, store_clock, .. } = record;
            let of_order = orders.entry(order_id).or_default();
            for event in events {
                let origin = Origin { order_id, server, clock, lock };
                of_order.push(TracedEvent { origin, event, store_clock: *store_clock });
                let first = clock_origins.entry(clock).or_insert(u64::MAX);
                *first = event.began_ns().min(*first);
            }
        }
        let skipping = history.iter().filter(|record| record.skips_row_lock);
        let skipping = BTreeSet::from_iter(skipping.map(|record| record.order_id.as_str()));
        let orders = orders.into_iter().map(|(order_id, mut events)| {
            events.sort_unstable_by_key(|it| (it.origin.clock, it.origin.server, it.event));
            events.dedup_by_key(|it| (it.origin, it.event));
            Trace { order_id, skips_row_lock: skipping.contains(order_id), events }
        });
        Self { orders: orders.collect(), clock_origins }
    }

    /// All orders.
    pub fn iter(&self) -> impl Iterator<Item = &Trace<'a>> {
        self.orders.iter()
    }

    /// How many events there are, each counted once.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.orders.iter().map(|trace| trace.events.len() as u64).sum()
    }

    /// The names of the clocks that the times are from.
    pub fn clocks(&self) -> impl Iterator<Item = &'a str> {
        self.clock_origins.keys().copied()
    }

    /// When the first event of a clock began.
    #[must_use]
    pub fn origin_ns(&self, clock: &str) -> Option<u64> {
        self.clock_origins.get(clock).copied()
    }

    /// Converts a time to nanoseconds since the first event of the same clock.
    #[must_use]
    pub fn since_first(&self, clock: &str, at_ns: u64) -> u64 {
        at_ns.saturating_sub(self.origin_ns(clock).unwrap_or_default())
    }
}

impl<'a> Trace<'a> {
    /// The events of the order, one slice for each server.
    pub fn lanes(&self) -> impl Iterator<Item = &[TracedEvent<'a>]> {
        self.events.chunk_by(|one, other| one.origin == other.origin)
    }

    /// The event that began the order, and the quantity, if the history still has them.
    #[must_use]
    pub fn invoked(&self) -> Option<(&TracedEvent<'a>, u32)> {
        self.events.iter().find_map(|traced| match traced.event.kind {
            EventKind::Invoke { quantity } => Some((traced, quantity)),
            _ => None,
        })
    }

    /// The event that says how the order ended. If servers disagree, a certain end counts more than
    /// an unknown one: one server may have given up waiting while another knows the end.
    #[must_use]
    pub fn ended(&self) -> Option<&TracedEvent<'a>> {
        let certainty = |traced: &&TracedEvent<'_>| match traced.event.kind {
            EventKind::Ok => 3,
            EventKind::Fail { .. } => 2,
            EventKind::Unknown { .. } => 1,
            _ => 0,
        };
        self.events.iter().filter(|traced| certainty(traced) > 0).max_by_key(certainty)
    }

    /// How the order ended.
    #[must_use]
    pub fn end(&self) -> End {
        match self.ended().map(|traced| &traced.event.kind) {
            Some(EventKind::Ok) => End::Sold,
            Some(EventKind::Fail { outcome }) => End::Fail(*outcome),
            Some(EventKind::Unknown { step }) => End::Unknown(*step),
            _ => End::Open,
        }
    }

    /// The outcome that the client was told, if it was told that nothing was sold.
    #[must_use]
    pub fn failure(&self) -> Option<Outcome> {
        self.events.iter().find_map(|traced| match traced.event.kind {
            EventKind::Fail { outcome } => Some(outcome),
            _ => None,
        })
    }

    /// The confirmed sales of the order: at most one, unless something went wrong.
    pub fn sales(&self) -> impl Iterator<Item = ConfirmedSale<'a>> {
        self.lanes().flat_map(|lane| {
            lane.iter().filter_map(|traced| {
                let EventKind::Written { since_ns, stock, quantity, sold, fencing_token } =
                    traced.event.kind
                else {
                    return None;
                };
                Some(ConfirmedSale {
                    origin: traced.origin,
                    at_ns: traced.event.at_ns,
                    read: last_read(lane, since_ns),
                    quantity: i64::from(quantity),
                    sold,
                    stock,
                    fencing_token,
                })
            })
        })
    }

    /// Whether the store may have recorded a sale that was never confirmed: the client was not told
    /// how the order ended, and the order had reached a step at which a sale can be sent.
    #[must_use]
    pub fn may_have_sold(&self) -> bool {
        let sent = match self.end() {
            End::Sold | End::Fail(_) => false,
            End::Open => true,
            End::Unknown(step) => !precedes_sale(step),
        };
        sent && self.sales().next().is_none()
    }
}

/// A read that the store has answered.
#[derive(Debug, Clone, Copy)]
pub struct Read {
    /// When the reply arrived.
    pub at_ns: u64,
    /// Units left, by the stock.
    pub stock: i64,
    /// Units sold until the same instant, by the ledger.
    pub sold: i64,
}

/// The last read of a lane that was answered by `by_ns`. An order that retries reads again, and its
/// write follows from the last read.
#[must_use]
pub fn last_read(lane: &[TracedEvent<'_>], by_ns: u64) -> Option<Read> {
    let known = lane.iter().rev().filter(|traced| traced.event.at_ns <= by_ns);
    known.into_iter().find_map(|traced| match traced.event.kind {
        EventKind::Read { stock, sold, .. } => {
            Some(Read { at_ns: traced.event.at_ns, stock, sold })
        }
        _ => None,
    })
}

impl Event {
    /// The earliest time at which the event can have had an effect.
    #[must_use]
    pub fn began_ns(&self) -> u64 {
        match self.kind {
            EventKind::Granted { since_ns, .. }
            | EventKind::Read { since_ns, .. }
            | EventKind::Written { since_ns, .. }
            | EventKind::Released { since_ns, .. } => since_ns.min(self.at_ns),
            EventKind::Invoke { .. }
            | EventKind::Ok
            | EventKind::Fail { .. }
            | EventKind::Unknown { .. } => self.at_ns,
        }
    }
}
