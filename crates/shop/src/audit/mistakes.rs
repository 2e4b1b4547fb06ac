//! Explains the purchases that misused or skipped their lock, so that the lock service is not blamed.

use std::collections::BTreeMap;

use crate::{
    audit::findings::{Findings, describe_order},
    history::{
        lease::HeldLease,
        trace::{ConfirmedSale, Origin, Trace, Traces},
    },
    mistake::Mistake,
};

/// Adds one finding for each kind of mistake. The stale read may be another order's: a correct
/// holder also oversells if a purchase ignores its lock.
pub(super) fn report(traces: &Traces<'_>, findings: &mut Findings) {
    let mut by_mistake: BTreeMap<Mistake, Vec<HeldLease<'_>>> = BTreeMap::new();
    for lease in traces.iter().flat_map(Trace::leases) {
        if let Some(mistake) = lease.mistake() {
            by_mistake.entry(mistake).or_default().push(lease);
        }
    }
    let lines = by_mistake.iter().map(|(mistake, leases)| {
        let orders = describe_orders(leases[0].origin, leases.len());
        let name = mistake.name();
        let description = mistake.description();
        format!("{orders} ran with mistake={name}. Such a purchase {description}")
    });
    findings.add("misused lock", lines);
    let skipping = traces.iter().filter(|trace| trace.skips_row_lock).filter_map(Trace::invoked);
    let skipping = Vec::from_iter(skipping);
    let line = skipping.first().map(|(invoked, _)| {
        let orders = describe_orders(invoked.origin, skipping.len());
        format!("{orders} ran with fault=skip@lock-row. Such a purchase reads without FOR UPDATE")
    });
    findings.add("skipped row lock", line);
}

/// The first of `count` orders, and the number of the others.
fn describe_orders(first: Origin<'_>, count: usize) -> String {
    match count - 1 {
        0 => describe_order(first),
        others => format!("{} and {others} more", describe_order(first)),
    }
}

/// Why a sale with a mistake or without its row lock used a stale read, by the order of its events.
pub(super) fn stale_read_cause(
    trace: &Trace<'_>,
    sale: &ConfirmedSale<'_>,
) -> Option<&'static str> {
    if trace.leases().all(|lease| lease.mistake().is_none()) {
        return trace.skips_row_lock.then_some("It read without FOR UPDATE");
    }
    let read_ns = sale.read?.at_ns;
    // A cart may have released leases before it read, to try again.
    let lease = trace.leases().filter(|it| it.exclusive && it.believed_until() >= read_ns).last();
    match lease {
        None => Some("It did not hold this product's lock"),
        Some(lease) if read_ns < lease.at_ns => Some("It read before it had the lock"),
        Some(lease) if lease.believed_until() < sale.at_ns => {
            Some("It released the lock before it wrote")
        }
        // The lease may have expired. If `get-then-set` overwrote it, a double grant says so.
        Some(_) => None,
    }
}

/// A sentence to append to a double grant that a client caused. Empty for any other.
pub(super) fn double_grant_cause(one: &HeldLease<'_>, other: &HeldLease<'_>) -> &'static str {
    match [one.mistake(), other.mistake()].contains(&Some(Mistake::GetThenSet)) {
        true => ". A client overwrote the lock with a SET that lacks NX",
        false => "",
    }
}
