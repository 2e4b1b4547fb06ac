//! The intervals during which leases were held.
//!
//! A lease is identified by its token, which it keeps when it is handed over. An interval is the
//! uninterrupted time for which its holders had it. Two intervals of the same token never overlap.

use crate::history::{lease::HeldLease, store_clock::StoreClock};

/// A time without a break during which a lease was valid, or its holders relied on it.
#[derive(Debug, Clone, Copy)]
pub(super) struct Interval<'a> {
    pub(super) from_ns: u64,
    pub(super) to_ns: u64,
    /// How the clock compared to that of the store all the time, if that is known.
    pub(super) store_clock: Option<StoreClock>,
    /// The lease, for as long as the first holder of this interval had it.
    pub(super) lease: HeldLease<'a>,
}

/// Joins leases to intervals, sorted by when they began. A lease is left out if it ended before its
/// holder knew of it.
pub(super) fn intervals<'a>(
    leases: impl Iterator<Item = (HeldLease<'a>, u64)>,
) -> Vec<Interval<'a>> {
    let mut segments: Vec<Interval<'_>> = leases
        .map(|(lease, to_ns)| {
            let from_ns = lease.at_ns;
            let store_clock = lease.store_clock;
            Interval { from_ns, to_ns, store_clock, lease }
        })
        .filter(|segment| segment.from_ns < segment.to_ns)
        .collect();
    let identity =
        |segment: &Interval<'a>| (segment.from_ns, segment.to_ns, segment.lease.origin.order_id);
    segments.sort_unstable_by_key(|segment| (segment.lease.token, identity(segment)));
    let mut intervals: Vec<Interval<'_>> = Vec::new();
    for segment in segments {
        match intervals.last_mut() {
            Some(last)
                if last.lease.token == segment.lease.token && segment.from_ns <= last.to_ns =>
            {
                last.to_ns = last.to_ns.max(segment.to_ns);
                last.store_clock =
                    last.store_clock.zip(segment.store_clock).map(|(one, next)| one.or(next));
            }
            _ => intervals.push(segment),
        }
    }
    intervals.sort_unstable_by_key(identity);
    intervals
}

/// Counts the pairs that overlap, of spans that are sorted by when they began: all pairs, less
/// those of which one ended before the other began, or just then. This takes no longer than
/// sorting, however many pairs there are.
pub(super) fn count<T: Copy + Ord>(spans: &[(T, T)]) -> u64 {
    let mut ends: Vec<T> = spans.iter().map(|(_, to)| *to).collect();
    ends.sort_unstable();
    let mut ended = 0;
    let mut disjoint = 0;
    for (from, _) in spans {
        while ends.get(ended).is_some_and(|end| end <= from) {
            ended += 1;
        }
        disjoint += ended as u64;
    }
    let all = spans.len() as u64;
    all * all.saturating_sub(1) / 2 - disjoint
}

/// The overlapping pairs, one by one, in the order in which the first interval of each began.
pub(super) fn first_pairs<'s, 'a>(
    intervals: &'s [Interval<'a>],
) -> impl Iterator<Item = (Interval<'a>, Interval<'a>)> + use<'s, 'a> {
    intervals.iter().enumerate().flat_map(|(at, first)| {
        let later = intervals[at + 1..].iter();
        later.take_while(|second| second.from_ns < first.to_ns).map(move |second| (*first, *second))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::{
        Record,
        examples::{granted, record, released},
        trace::Traces,
    };

    /// The record of an order that had the lease `t` for ten nanoseconds.
    fn holder(order_id: &str, from_ns: u64, store_clock: Option<StoreClock>) -> Record {
        let events = [granted(from_ns, "t", None), released(from_ns + 10, None, "handed_over")];
        Record { store_clock, ..record(order_id, "s", &events) }
    }

    /// The clock may be known less well, or not at all, while the next holder has the lease.
    #[test]
    fn handed_over_lease_merges_clock_bounds() {
        let first = StoreClock { since_us: 1, least_us: -5, most_us: 4 };
        let next = StoreClock { since_us: 2, least_us: -3, most_us: 9 };
        for (next, both) in [(Some(next), Some(first.or(next))), (None, None)] {
            let history = [holder("a", 0, Some(first)), holder("b", 10, next)];
            let traces = Traces::new(&history);
            let leases = traces.exclusive_leases().map(|lease| (lease, lease.believed_until()));
            let clocks: Vec<_> = intervals(leases).iter().map(|it| it.store_clock).collect();
            assert_eq!(clocks, [both]);
        }
    }
}
