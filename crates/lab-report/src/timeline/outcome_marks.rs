//! How a timeline shows the end of a purchase that sold nothing.

use locklab_report::timeline::{Mark, Meaning, REFUSED, SOLD_OUT};
use locklab_shop::{
    history::{
        EventKind,
        trace::{End, Trace},
    },
    outcome::Outcome,
};

const GAVE_UP: char = 'Q';
const CONFLICT: char = '#';
const LOST: char = '/';
const TOO_FEW: char = '-';
const FAILED: char = '!';
const UNKNOWN: char = '?';

pub const OUTCOME_MARKS: [(char, Meaning); 7] = [
    (
        REFUSED,
        Meaning::event("write rejected", "the data store rejects the stale write from {who}"),
    ),
    (GAVE_UP, Meaning::event("gives up", "{who} gives up")),
    (CONFLICT, Meaning::event("conflict", "{who} gives up after a conflict")),
    (LOST, Meaning::event("lock lost", "{who} has lost its lock, and cancels its purchase")),
    (TOO_FEW, Meaning::event("too few left", "{who} finds too few units in stock")),
    (FAILED, Meaning::event("error", "{who} gets an error")),
    (UNKNOWN, Meaning::event("outcome unknown", "{who} ends without knowing its outcome")),
];

/// The mark at the end of an order. `None` if it is still open, or another mark says how it ended.
pub fn of(trace: &Trace<'_>) -> Option<Mark> {
    let last_stock = trace.lanes().flatten().filter_map(|traced| match traced.event.kind {
        EventKind::Read { stock, .. } => Some(stock),
        _ => None,
    });
    let letter = match trace.end() {
        End::Sold | End::Open | End::Fail(Outcome::Sold) => return None,
        End::Fail(Outcome::SoldOut) => match last_stock.last() {
            Some(0) => return None,
            Some(_) => TOO_FEW,
            // An atomic write reports no read.
            None => SOLD_OUT,
        },
        End::Fail(Outcome::Busy) => GAVE_UP,
        End::Fail(Outcome::Conflict) => CONFLICT,
        End::Fail(Outcome::Fenced) => REFUSED,
        End::Fail(Outcome::Lost) => LOST,
        End::Fail(Outcome::Unavailable | Outcome::Error) => FAILED,
        End::Unknown(_) => UNKNOWN,
    };
    Some(Mark { at_ns: trace.ended()?.event.at_ns, letter })
}
