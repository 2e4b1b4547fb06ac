//! Mutual exclusion checks: finds leases that were valid at the same time (double grants), and
//! clients that assumed at the same time that they held the lock (stale holders).
//!
//! Only locks that promise exclusion count: a client without a lock assumes nothing. A lock breaks
//! its guarantee only if it admits two clients itself. If a product is sold under two locks at
//! once, such as `safe` and `etcd`, the holders overlap although neither lock failed.

use std::collections::{BTreeMap, BTreeSet};

use crate::{
    audit::{
        cross_clock::{self, CrossClockOverlaps},
        findings::{EXAMPLES_MAX, Findings, describe_order, ms},
        intervals::{Interval, count, first_pairs, intervals},
        mistakes::double_grant_cause,
    },
    history::{
        lease::{HeldLease, Released},
        trace::Traces,
    },
    strategy::StrategyId,
};

/// The counts of double grants and stale holders.
pub(super) struct LeaseOverlaps {
    pub(super) grants: u64,
    pub(super) beliefs: u64,
    /// Pairs of leases of different machines that may have overlapped.
    pub(super) unclear: u64,
    /// Whether all leases could be compared with each other.
    pub(super) is_complete: bool,
}

/// Counts double grants and stale holders, and adds them to the findings.
pub(super) fn judge(traces: &Traces<'_>, findings: &mut Findings) -> LeaseOverlaps {
    let leases: Vec<HeldLease<'_>> = traces.exclusive_leases().collect();
    let at = |lease: &HeldLease<'_>, at_ns| ms(traces, lease.origin.clock, at_ns);
    // The holder of an interval, its beginning and its end, in words.
    let describe = |Interval { from_ns, to_ns, lease, .. }: &Interval<'_>| {
        (describe_order(lease.origin), at(lease, *from_ns), at(lease, *to_ns))
    };
    let (grants, examples, cross) = overlaps_of_each_lock(traces, &leases, findings);
    let examples = examples.iter().map(|(first, second)| {
        let (one, granted, ended) = describe(first);
        let (other, other_granted, _) = describe(second);
        let cause = double_grant_cause(&first.lease, &second.lease);
        format!(
            "{one} held the lock from {granted} to {ended}. But the same lock was also granted to \
             {other} at {other_granted}{cause}"
        )
    });
    let examples = examples.chain(cross.examples.iter().map(|overlap @ (first, second, _)| {
        let (one, other, ms) = describe_overlap(overlap);
        let cause = double_grant_cause(&first.lease, &second.lease);
        format!(
            "{one} and {other} both held a valid lease for {ms}. They ran on different \
             machines{cause}"
        )
    }));
    let grants = grants + cross.certain;
    let unclear = cross.unclear;
    let is_complete = cross.is_complete;
    findings.add_examples("double grant", examples.take(EXAMPLES_MAX).collect(), grants);
    let lost = leases.iter().filter(|lease| lease.was_lost());
    let lost = lost.filter_map(|lease| {
        let Released { at_ns, how, .. } = lease.released?;
        let until = lease.until_ns.map_or_else(
            || "with no expiry".to_owned(),
            |until| format!("until {}", at(lease, until)),
        );
        let detected_at = at(lease, at_ns);
        let holder = describe_order(lease.origin);
        let state = if how == "stolen" { "held by another client" } else { "already gone" };
        Some(format!("{holder} had a lease {until}. But at {detected_at}, its lock was {state}"))
    });
    findings.add("lease lost", lost);
    let forced = leases.iter().filter_map(|lease| {
        let at = at(lease, lease.forced_ns?);
        Some(format!("a user revoked the lease of {} at {at}", describe_order(lease.origin)))
    });
    findings.add("lease revoked", forced);
    let (beliefs, examples, cross) = overlaps(traces, &leases, HeldLease::believed_until);
    let examples = examples.iter().map(|(first, second)| {
        let (one, from, to) = describe(first);
        let (other, since, until) = describe(second);
        format!(
            "{one} assumed that it held the lock from {from} to {to}. But {other} also assumed \
             that it held the lock from {since} to {until}"
        )
    });
    let examples =
        examples.chain(cross.examples.iter().map(describe_overlap).map(|(one, other, ms)| {
            format!(
                "{one} and {other} both assumed that they held the lock for {ms}. They ran on \
             different machines"
            )
        }));
    let beliefs = beliefs + cross.certain;
    findings.add_examples("stale holder", examples.take(EXAMPLES_MAX).collect(), beliefs);
    LeaseOverlaps { grants, beliefs, unclear, is_complete }
}

/// How many clocks recorded exclusive leases.
pub(super) fn clocks(traces: &Traces<'_>) -> usize {
    traces.exclusive_leases().map(|lease| lease.origin.clock).collect::<BTreeSet<_>>().len()
}

/// Two holders on different machines, and for how long both were it at least, in words.
fn describe_overlap(
    (first, second, us): &(Interval<'_>, Interval<'_>, i64),
) -> (String, String, String) {
    let ms = format!("at least {}.{:03} ms", us / 1_000, us % 1_000);
    (describe_order(first.lease.origin), describe_order(second.lease.origin), ms)
}

/// Where the lock of a lease is: leases of the same place keep each other out.
fn lock_backend<'a>(lease: &HeldLease<'a>) -> &'a str {
    let lock = lease.origin.lock;
    let strategy = lock.parse::<StrategyId>().ok().filter(|it| !it.definition().has_own_layout);
    strategy.map_or(lock, |it| it.definition().lock_place())
}

/// Does the same as [`overlaps`] for the validity periods of leases, but only counts pairs of the
/// same lock. If there are others, that is a separate finding.
fn overlaps_of_each_lock<'a>(
    traces: &Traces<'a>,
    leases: &[HeldLease<'a>],
    findings: &mut Findings,
) -> (u64, Vec<(Interval<'a>, Interval<'a>)>, CrossClockOverlaps<'a>) {
    let mut by_backend: BTreeMap<&str, Vec<HeldLease<'a>>> = BTreeMap::new();
    for lease in leases {
        by_backend.entry(lock_backend(lease)).or_default().push(*lease);
    }
    let all = overlaps(traces, leases, HeldLease::stood_until);
    if by_backend.len() <= 1 {
        return all;
    }
    let (all, _, CrossClockOverlaps { certain: all_cross, unclear, is_complete, .. }) = all;
    let mut grants = 0;
    let mut examples = Vec::new();
    let mut cross = CrossClockOverlaps { unclear, is_complete, ..CrossClockOverlaps::default() };
    for leases in by_backend.values() {
        let (pairs, first, across) = overlaps(traces, leases, HeldLease::stood_until);
        grants += pairs;
        examples.extend(first);
        cross.certain += across.certain;
        cross.examples.extend(across.examples);
    }
    let mixed = (all + all_cross).saturating_sub(grants + cross.certain);
    if mixed > 0 {
        let by_backend = by_backend.into_keys().collect::<Vec<_>>().join(" and ");
        let line = format!(
            "this product was sold with different locks ({by_backend}), which do not exclude each \
             other. The number of overlapping lease pairs is {mixed}"
        );
        findings.add("different locks", [line]);
    }
    (grants, examples, cross)
}

/// Counts the pairs of intervals of one clock that overlap, and gives the first of them. Then
/// compares those of different clocks.
fn overlaps<'a>(
    traces: &Traces<'a>,
    leases: &[HeldLease<'a>],
    until: impl Fn(&HeldLease<'a>) -> u64,
) -> (u64, Vec<(Interval<'a>, Interval<'a>)>, CrossClockOverlaps<'a>) {
    let mut pairs = 0;
    let mut first = Vec::new();
    let mut all = Vec::new();
    for clock in traces.clocks() {
        let leases = leases.iter().filter(|lease| lease.origin.clock == clock);
        let intervals = intervals(leases.map(|lease| (*lease, until(lease))));
        let ends: Vec<_> = intervals.iter().map(|it| (it.from_ns, it.to_ns)).collect();
        pairs += count(&ends);
        let more = EXAMPLES_MAX - first.len();
        first.extend(first_pairs(&intervals).take(more));
        all.extend(intervals);
    }
    (pairs, first, cross_clock::compare(&all))
}

#[cfg(test)]
mod tests {
    use crate::{
        audit::judge,
        history::{
            Record,
            examples::{granted, record, released},
        },
        stock::ledger::Tally,
    };

    /// Holders of two different locks may overlap without a double grant by either.
    #[test]
    fn double_grants_are_counted_per_lock() {
        let holder = |order_id: &str, lock: &'static str| {
            let events = [granted(5, order_id, None), released(20, None, "released")];
            Record { lock: lock.into(), ..record(order_id, "s", &events) }
        };
        // `watchdog` has the same lock as `safe`.
        for (other, grants) in [("safe", 1), ("watchdog", 1), ("etcd", 0), ("mutex", 0)] {
            let history = [holder("a", "safe"), holder("b", other)];
            let verdict = judge(&Tally { initial: 0, stock: 0, sold: 0 }, &history, 2);
            let overlaps = verdict.overlaps;
            assert_eq!((overlaps.grants, overlaps.beliefs), (grants, 1), "{other}: {verdict:?}");
            let is_mixed = verdict.evidence[0].starts_with("different locks: ");
            assert_eq!((is_mixed, verdict.ok), (grants == 0, true), "{other}: {verdict:?}");
        }
    }
}
