//! Explains the purchases that misused their lock, so that the lock service is not blamed.

use std::collections::BTreeMap;

use crate::{
    audit::findings::{Findings, describe_order},
    history::{
        lease::HeldLease,
        trace::{ConfirmedSale, Trace, Traces},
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
        let order = describe_order(leases[0].origin);
        let others = match leases.len() - 1 {
            0 => String::new(),
            others => format!(" and {others} more"),
        };
        let name = mistake.name();
        let description = mistake.description();
        format!("{order}{others} ran with mistake={name}. Such a purchase {description}")
    });
    findings.add("misused lock", lines);
}

/// Why a sale with a mistake used a stale read, by the order of its events.
pub(super) fn stale_read_cause(
    trace: &Trace<'_>,
    sale: &ConfirmedSale<'_>,
) -> Option<&'static str> {
    trace.leases().find_map(|lease| lease.mistake())?;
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
