//! The lane of an order without a lease: its attempts at the data store.

use std::collections::BTreeSet;

use super::{locks_rows, strategy};
use locklab_report::timeline::{Lane, Mark, Meaning, Shade, Span};
use locklab_shop::{
    history::{
        Event, EventKind,
        trace::{Trace, Traces},
    },
    outcome::Outcome,
    strategy::Exclusion,
};

pub const RETRY: (char, Meaning) = ('R', Meaning::event("retries", "{who} retries{on}"));
pub const ROLLBACK: (char, Meaning) =
    ('<', Meaning::event("rolled back", "{who} is rolled back, and loses its row lock{on}"));

fn is_read(event: &Event) -> bool {
    matches!(event.kind, EventKind::Read { .. })
}

/// The instants at which an order got the product's row lock.
pub fn row_grants(traces: &Traces<'_>) -> BTreeSet<u64> {
    let events = traces.iter().filter(|it| locks_rows(it)).flat_map(|it| it.lanes().flatten());
    events.filter(|traced| is_read(traced.event)).map(|traced| traced.event.at_ns).collect()
}

/// An attempt lasts from its read until its write, its retry or the end of the order. An atomic
/// write lasts from its request until its reply.
pub fn lane(trace: &Trace<'_>, row_grants: &BTreeSet<u64>) -> Lane {
    let is_atomic =
        strategy(trace).is_some_and(|it| it.definition().exclusion == Exclusion::Atomic);
    let shade = if trace.skips_row_lock { Shade::Believed } else { Shade::Granted };
    let mut spans = Vec::new();
    let mut marks = Vec::new();
    for pair in trace.lanes().flat_map(|lane| lane.windows(2)) {
        let [this, next] = [pair[0].event, pair[1].event];
        let (from_ns, until_ns) = match next.kind {
            // A rollback has no event. It came before the retry, and before the next row lock.
            EventKind::Read { .. } if is_read(this) && locks_rows(trace) => {
                let granted_ns = row_grants.range(this.at_ns.saturating_add(1)..).next();
                let at_ns = next.began_ns().min(*granted_ns.unwrap_or(&u64::MAX));
                marks.push(Mark { at_ns, letter: ROLLBACK.0 });
                (this.at_ns, at_ns)
            }
            EventKind::Read { stock, .. } if is_read(this) => {
                // The last retry of a sold-out purchase has that mark instead.
                marks
                    .extend((stock != 0).then(|| Mark { at_ns: next.began_ns(), letter: RETRY.0 }));
                (this.at_ns, next.began_ns())
            }
            _ if is_read(this) => (this.at_ns, next.at_ns),
            EventKind::Written { .. } => (next.began_ns(), next.at_ns),
            EventKind::Fail { outcome: Outcome::SoldOut } if is_atomic => (this.at_ns, next.at_ns),
            _ => continue,
        };
        spans.push(Span { from_ns, until_ns: until_ns.max(from_ns), shade });
    }
    Lane::new(String::new(), spans, marks)
}
