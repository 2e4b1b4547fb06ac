//! Builds a timeline from a product's history: lock holders, stale holders, atomic writes, the
//! stock that each buyer read, and how each purchase ended.

mod lock_free;
mod mistake_marks;
mod outcome_marks;

use std::collections::{BTreeMap, BTreeSet};

use self::{mistake_marks::MISTAKE_MARKS, outcome_marks::OUTCOME_MARKS};
use crate::strategy_names;
use locklab_report::timeline::{
    EXPIRY, Lane, Mark, Meaning, SOLD, Shade, Span, TOO_MUCH, Timeline, WAITING,
};
use locklab_shop::{
    history::{
        EventKind, Record,
        lease::HeldLease,
        trace::{ConfirmedSale, Trace, Traces, last_read},
    },
    outcome::Outcome,
    stock::ledger::Tally,
    strategy::{Exclusion, Family, StrategyId},
};

/// The title if no buyer held a lock.
const UNLOCKED_TITLE: &str = "Timeline without a lock";
/// The title if the store serializes purchases without a lock.
const ATOMIC_TITLE: &str = "Atomic writes";

const ROW_LOCK: Meaning = Meaning::event("holds the row lock", "{who} acquires the row lock{on}");
const UNIT_LOCK: Meaning =
    Meaning::event("holds the row of its unit", "{who} locks the row of a free unit{on}");
const ATOMIC: Meaning =
    Meaning::event("atomic operation", "{who} sends its purchase{of} to the data store");
const ATTEMPT: Meaning =
    Meaning::event("attempt, until its write or retry", "{who} begins an attempt{on}");
const LETTERS: [(char, Meaning); 6] = [
    (WAITING, Meaning::WAITING),
    (EXPIRY, Meaning::EXPIRY),
    (SOLD, Meaning::event("sold", "{who} completes its purchase{of}")),
    (
        TOO_MUCH,
        Meaning::event("oversold", "{who} completes its purchase{of} and oversells the product"),
    ),
    lock_free::RETRY,
    lock_free::ROLLBACK,
];

/// Builds a timeline with a lane for each order that had a lease or reached the store, and then for
/// each other named order that has ended. `None` if there is no lane. `name` maps an order id to
/// its name. Unnamed orders are numbered.
pub fn from_history(
    tally: &Tally,
    history: &[Record],
    name: impl Fn(&str) -> Option<String>,
) -> Option<Timeline> {
    let traces = Traces::new(history);
    let in_ledger_order = traces.iter().filter(|trace| !locks_units(trace));
    let sales =
        instants(in_ledger_order.flat_map(Trace::sales).map(|sale| (sale.sold, sale.at_ns)));
    let row_grants = lock_free::row_grants(&traces);
    let lane = |trace| {
        let mut lane = lease_lane(trace).unwrap_or_else(|| lock_free::lane(trace, &row_grants));
        if !locks_units(trace) {
            lane.marks.splice(0..0, read_marks(trace));
        }
        lane.marks.extend(sold(tally, &sales, trace));
        lane.marks.extend(outcome_marks::of(trace));
        (trace, lane)
    };
    let mut lanes: Vec<(&Trace<'_>, Lane)> = traces.iter().map(lane).collect();
    lanes.retain(|(trace, lane)| {
        !lane.spans.is_empty() || !lane.marks.is_empty() && name(trace.order_id).is_some()
    });
    lanes.sort_by_key(|(_, lane)| {
        let began_ns = lane.spans.iter().map(|span| span.from_ns).min();
        (began_ns.is_none(), began_ns.or(lane.marks.first().map(|mark| mark.at_ns)))
    });
    for (number, (trace, lane)) in lanes.iter_mut().enumerate() {
        lane.name = name(trace.order_id).unwrap_or_else(|| format!("buyer {}", number + 1));
    }
    let (orders, mut lanes): (Vec<&Trace<'_>>, Vec<Lane>) = lanes.into_iter().unzip();
    mark_overlaps(&mut lanes);
    let spans = || lanes.iter().flat_map(|lane| &lane.spans);
    let marks = || lanes.iter().flat_map(|lane| &lane.marks).map(|mark| mark.at_ns);
    // Without any span, the picture is about the waits.
    let starts = orders.iter().filter(|_| spans().next().is_none()).filter_map(|it| it.invoked());
    let starts = starts.map(|(invoked, _)| invoked.event.at_ns);
    let from_ns = spans().map(|span| span.from_ns).chain(marks()).chain(starts).min()?;
    let until_ns = spans().map(|span| span.until_ns).chain(marks()).max()?;
    for (trace, lane) in orders.into_iter().zip(&mut lanes) {
        let waits = waiting(trace, lane, from_ns, until_ns);
        lane.marks.extend(waits);
    }
    let leases = || traces.iter().flat_map(Trace::leases);
    let has_lock = leases().any(|it| it.exclusive || it.mistake().is_some());
    let excludes_by = |exclusion| {
        traces.iter().filter_map(strategy).any(|it| it.definition().exclusion == exclusion)
    };
    let is_lock_free = leases().next().is_none() && !excludes_by(Exclusion::Lease);
    let has_lock = has_lock || !is_lock_free && leases().next().is_none();
    let has_row_lock = is_lock_free && traces.iter().any(locks_rows);
    let skips_row_lock = is_lock_free && traces.iter().any(|trace| trace.skips_row_lock);
    let has_unlocked = excludes_by(Exclusion::Version) || excludes_by(Exclusion::Atomic);
    let (title, granted) = match (has_lock, has_row_lock) {
        (true, _) | (_, true) if has_unlocked => {
            ("Lock timeline", Meaning::label("holds the lock, or buys under a lock-free strategy"))
        }
        (true, _) => ("Lock timeline", Meaning::label("holds the lock")),
        _ if is_lock_free && traces.iter().any(is_custom) => {
            ("Sales timeline", Meaning::label("buying"))
        }
        (_, true) if traces.iter().all(locks_units) => ("Lock timeline", UNIT_LOCK),
        (_, true) => ("Lock timeline", ROW_LOCK),
        _ if skips_row_lock => (UNLOCKED_TITLE, ATOMIC),
        _ if is_lock_free && excludes_by(Exclusion::Version) => ("Optimistic attempts", ATTEMPT),
        _ if is_lock_free => (ATOMIC_TITLE, ATOMIC),
        _ => (UNLOCKED_TITLE, Meaning::label("holds the lock")),
    };
    let stale = match leases().any(|it| it.forced_ns.is_some()) {
        true => "lock lost, still running",
        false => "lock expired, still running",
    };
    let (believed, overlap) = match has_lock {
        true if leases().all(|it| it.exclusive) => (stale, "concurrent holders"),
        true => ("running without the product's lock", "concurrent read-modify-write"),
        false if skips_row_lock => ("in a transaction", "concurrent transactions"),
        false => ("running without a lock", "concurrent read-modify-write"),
    };
    let shades = [
        (Shade::Granted, granted),
        (Shade::Believed, Meaning::label(believed)),
        (Shade::Overlap, Meaning::label(overlap)),
    ];
    // A span that others cover completely is not visible. The legend explains only what is visible.
    let covers = |front: &Span, behind: &Span| {
        front.shade > behind.shade
            && front.from_ns <= behind.from_ns
            && front.until_ns >= behind.until_ns
    };
    let visible = lanes.iter().flat_map(|Lane { spans, .. }| {
        spans.iter().filter(move |behind| !spans.iter().any(|front| covers(front, behind)))
    });
    let visible: BTreeSet<Shade> = visible.map(|span| span.shade).collect();
    let marked: BTreeSet<char> =
        lanes.iter().flat_map(|lane| &lane.marks).map(|mark| mark.letter).collect();
    // One number explains the others.
    let max = marked.iter().rev().find(|letter| letter.is_ascii_digit());
    let seen_units = max.map(|letter| (*letter, Meaning::label("stock that the buyer read")));
    Some(Timeline {
        title: title.to_owned(),
        from_ns,
        until_ns,
        origin_ns: history.first().and_then(|record| traces.origin_ns(&record.clock)),
        legend: shades.into_iter().filter(|(shade, _)| visible.contains(shade)).collect(),
        letters: LETTERS
            .into_iter()
            .chain(OUTCOME_MARKS)
            .chain(MISTAKE_MARKS.map(|(_, letter, meaning)| (letter, meaning)))
            .filter(|(letter, _)| marked.contains(letter))
            .chain(seen_units)
            .collect(),
        lanes,
        identifiers: strategy_names(),
    })
}

/// Whether the order's only lock is a row lock.
fn locks_rows(trace: &Trace<'_>) -> bool {
    !trace.skips_row_lock
        && strategy(trace).is_some_and(|id| {
            id.definition().family() == Family::LockFree && id.definition().locks_rows()
        })
}

/// Whether the order claims unit rows. It reads no stock, and may commit before a lower unit.
fn locks_units(trace: &Trace<'_>) -> bool {
    strategy(trace).is_some_and(|id| id.definition().locks_units())
}

fn is_custom(trace: &Trace<'_>) -> bool {
    strategy(trace).is_some_and(|it: StrategyId| it.definition().is_custom)
}

fn strategy(trace: &Trace<'_>) -> Option<StrategyId> {
    trace.invoked()?.0.origin.lock.parse().ok()
}

/// Marks when an order began to wait for each of its leases or row locks, and for one that it never
/// got. Omits waits that are too short to see in a timeline with these ends.
fn waiting(trace: &Trace<'_>, lane: &Lane, from_ns: u64, until_ns: u64) -> Vec<Mark> {
    let Some((invoked, _)) = trace.invoked() else { return Vec::new() };
    let leases = trace.leases().filter(|lease| lease.exclusive);
    let mut held: Vec<(u64, u64)> = leases.map(|it| (it.at_ns, it.believed_until())).collect();
    if locks_rows(trace) {
        held.extend(lane.spans.iter().map(|span| (span.from_ns, span.until_ns)));
    }
    let was_blocked = match trace.failure() {
        Some(Outcome::Conflict) => locks_rows(trace),
        failure => failure == Some(Outcome::Busy),
    };
    held.extend(trace.ended().filter(|_| was_blocked).map(|it| (it.event.at_ns, it.event.at_ns)));
    let mut at_ns = invoked.event.at_ns.max(from_ns);
    let mut marks = Vec::new();
    for (granted_ns, ended_ns) in held {
        // A purchase that reads before it locks begins to wait after that read.
        let earlier_reads = trace.lanes().filter_map(|lane| last_read(lane, granted_ns));
        if let Some(read_ns) = earlier_reads.map(|read| read.at_ns).find(|ns| *ns < granted_ns) {
            at_ns = at_ns.max(read_ns);
        }
        if granted_ns.saturating_sub(at_ns) > until_ns.saturating_sub(from_ns) / 50 {
            marks.push(Mark { at_ns, letter: WAITING });
        }
        at_ns = at_ns.max(ended_ns);
    }
    marks
}

/// The latest time at which each unit can have been sold, by the number of the unit in the ledger.
/// Buyers may hear of their sales in another order, but the ledger numbers the units in the order
/// in which they were sold.
fn instants(reported: impl Iterator<Item = (i64, u64)>) -> BTreeMap<i64, u64> {
    let mut instants: BTreeMap<i64, u64> = reported.collect();
    let mut next_ns = u64::MAX;
    for at_ns in instants.values_mut().rev() {
        *at_ns = next_ns.saturating_sub(1).min(*at_ns);
        next_ns = *at_ns;
    }
    instants
}

/// Marks how many units an order saw, each time that it read the stock. There are no marks for more
/// than nine.
fn read_marks<'a>(trace: &'a Trace<'_>) -> impl Iterator<Item = Mark> + 'a {
    trace.lanes().flatten().filter_map(|traced| match traced.event.kind {
        EventKind::Read { stock, .. } => {
            let letter = u32::try_from(stock).ok().and_then(|stock| char::from_digit(stock, 10))?;
            Some(Mark { at_ns: traced.event.at_ns, letter })
        }
        _ => None,
    })
}

/// Marks the sales of an order.
fn sold(tally: &Tally, sales: &BTreeMap<i64, u64>, trace: &Trace<'_>) -> Vec<Mark> {
    let mark = |sale: ConfirmedSale<'_>| {
        let letter = if sale.sold > tally.initial { TOO_MUCH } else { SOLD };
        Mark { at_ns: sales.get(&sale.sold).copied().unwrap_or(sale.at_ns), letter }
    };
    trace.sales().map(mark).collect()
}

/// The leases of an order as a lane. `None` if it had none.
fn lease_lane(trace: &Trace<'_>) -> Option<Lane> {
    let leases: Vec<HeldLease<'_>> = trace.leases().collect();
    if leases.is_empty() {
        return None;
    }
    let mut spans = Vec::new();
    let mut marks = Vec::new();
    for lease in leases {
        let from_ns = lease.at_ns;
        let believed_ns = lease.believed_until().max(from_ns);
        spans.push(Span { from_ns, until_ns: believed_ns, shade: Shade::Believed });
        if lease.exclusive {
            let until_ns = lease.stood_until().max(from_ns);
            spans.push(Span { from_ns, until_ns, shade: Shade::Granted });
        }
        let mistake = MISTAKE_MARKS.iter().find(|(it, ..)| Some(*it) == lease.mistake());
        marks.extend(mistake.map(|&(_, letter, _)| Mark { at_ns: from_ns, letter }));
        // A lease expires unless a release, a revocation or a closed connection ended it first. Its
        // last renewed deadline is recorded with its release.
        let row = lease.origin.lock.parse::<StrategyId>().map(StrategyId::definition);
        let may_last = lease.released.is_none()
            && row.is_ok_and(|row| row.renews_leases || row.extends_leases);
        let over = lease.until_ns.filter(|at_ns| !may_last && *at_ns == lease.stood_until());
        marks.extend(over.map(|at_ns| Mark { at_ns, letter: EXPIRY }));
    }
    Some(Lane::new(String::new(), spans, marks))
}

/// Marks the intervals in which two holders both assumed that they held the lock.
fn mark_overlaps(lanes: &mut [Lane]) {
    let believed: Vec<(usize, Span)> = lanes
        .iter()
        .enumerate()
        .flat_map(|(lane, it)| it.spans.iter().map(move |span| (lane, *span)))
        .filter(|(_, span)| span.shade == Shade::Believed)
        .collect();
    for (index, lane) in lanes.iter_mut().enumerate() {
        let own = believed.iter().filter(|(lane, _)| *lane == index).map(|(_, span)| span);
        let overlaps: Vec<Span> = own
            .flat_map(|own| {
                let others = believed.iter().filter(|(lane, _)| *lane != index);
                let common = others.map(|(_, other)| Span {
                    from_ns: own.from_ns.max(other.from_ns),
                    until_ns: own.until_ns.min(other.until_ns),
                    shade: Shade::Overlap,
                });
                common.filter(|span| span.from_ns < span.until_ns)
            })
            .collect();
        lane.spans.extend(joined(overlaps));
    }
}

/// Joins spans that overlap or touch. All of them have the same shade.
fn joined(mut spans: Vec<Span>) -> Vec<Span> {
    spans.sort_by_key(|span| span.from_ns);
    let mut joined: Vec<Span> = Vec::new();
    for span in spans {
        match joined.last_mut() {
            Some(last) if span.from_ns <= last.until_ns => {
                last.until_ns = last.until_ns.max(span.until_ns);
            }
            _ => joined.push(span),
        }
    }
    joined
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::history::{
        Event,
        examples::{granted, record, released},
        lease::FORCED,
    };

    #[test]
    fn a_lease_ends_by_its_ttl_unless_it_has_ended_before() {
        let drawn = |lock: &'static str, events: &[Event]| {
            let tally = Tally { initial: 1, stock: 1, sold: 0 };
            let record = Record { lock: lock.into(), ..record("o", "a", events) };
            let drawn = from_history(&tally, &[record], |_| None).unwrap();
            (drawn.until_ns, drawn.letters.iter().map(|(letter, _)| *letter).collect::<Vec<_>>())
        };
        let died = [granted(10, "a", Some(900))];
        assert_eq!(drawn("safe", &died), (900, vec![EXPIRY]));
        assert_eq!(drawn("postgres-advisory", &died), (10, vec![]), "it ended with its connection");
        assert_eq!(drawn("watchdog", &died), (900, vec![]), "it may have been renewed");
        let long = [died[0].clone(), released(2_000, Some(900), "released")];
        assert_eq!(drawn("safe", &long), (2_000, vec![EXPIRY]));
        assert_eq!(drawn("postgres-advisory", &long), (2_000, vec![]), "its connection kept it");
        let [granted] = died;
        assert_eq!(drawn("safe", &[granted, released(50, None, FORCED)]), (50, vec![]));
    }

    #[test]
    fn a_revoked_lease_is_not_called_expired() {
        let label = |events: &[Event]| {
            let tally = Tally { initial: 1, stock: 1, sold: 0 };
            let record = Record { lock: "safe".into(), ..record("o", "a", events) };
            let legend = from_history(&tally, &[record], |_| None).unwrap().legend;
            legend.into_iter().find(|(shade, _)| *shade == Shade::Believed).unwrap().1.label
        };
        let grant = || granted(10, "a", Some(900));
        let expired = [grant(), released(2_000, None, "expired")];
        assert_eq!(label(&expired), "lock expired, still running");
        let revoked = [grant(), released(50, None, FORCED), released(500, None, "expired")];
        assert_eq!(label(&revoked), "lock lost, still running");
    }

    fn lane_of(believed: &[(u64, u64)]) -> Lane {
        let span = |&(from_ns, until_ns)| Span { from_ns, until_ns, shade: Shade::Believed };
        let spans = believed.iter().map(span).collect();
        Lane::new(String::new(), spans, Vec::new())
    }

    #[test]
    fn units_are_sold_in_the_order_of_the_ledger() {
        let instants = instants([(3, 50), (1, 70), (2, 60), (4, 90)].into_iter());
        assert_eq!(instants.into_iter().collect::<Vec<_>>(), [(1, 48), (2, 49), (3, 50), (4, 90)]);
    }

    #[test]
    fn overlaps_are_where_two_believed_at_once() {
        let mut lanes =
            vec![lane_of(&[(0, 10), (20, 30)]), lane_of(&[(5, 25)]), lane_of(&[(30, 40)])];
        mark_overlaps(&mut lanes);
        let overlaps = |lane: &Lane| {
            let spans = lane.spans.iter().filter(|span| span.shade == Shade::Overlap);
            spans.map(|span| (span.from_ns, span.until_ns)).collect::<Vec<_>>()
        };
        assert_eq!(overlaps(&lanes[0]), [(5, 10), (20, 25)]);
        assert_eq!(overlaps(&lanes[1]), [(5, 10), (20, 25)]);
        assert_eq!(overlaps(&lanes[2]), [], "one after the other is no overlap");
    }
}
