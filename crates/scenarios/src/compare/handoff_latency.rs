//! Computes the lock handoff latency: the time from a release to the next grant.

use locklab_shop::history::{Record, lease::HeldLease, trace::Traces};

/// The handoff latencies in ms: from a holder sending its release to the next holder receiving its
/// grant. Only exclusive leases count. A pair is skipped if the release was not recorded, or came
/// after the next grant.
pub fn hand_offs(history: &[Record]) -> Vec<f64> {
    let traces = Traces::new(history);
    let mut leases: Vec<HeldLease<'_>> = traces.exclusive_leases().collect();
    leases.sort_by_key(|lease| (lease.origin.clock, lease.at_ns));
    let pairs = leases.windows(2).filter_map(|pair| {
        let [one, next] = pair else { return None };
        let took_ns = next.at_ns.checked_sub(one.released?.since_ns)?;
        (one.origin.clock == next.origin.clock).then_some(took_ns as f64 / 1e6)
    });
    pairs.collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::history::{
        Event, EventKind,
        examples::{granted, record, released},
    };

    /// The record of an order that had a lease from one time to another, or without an end.
    fn held(order: &str, from_ms: u64, until_ms: Option<u64>) -> Record {
        let mut events = vec![granted(from_ms * 1_000_000, order, None)];
        // The reply to a release may arrive after the next client has the lock.
        let late = |event: Event| Event { at_ns: event.at_ns + 50_000_000, ..event };
        events.extend(until_ms.map(|ms| late(released(ms * 1_000_000, None, "released"))));
        record(order, &format!("server of {order}"), &events)
    }

    #[test]
    fn is_the_time_from_a_release_to_the_next_grant() {
        // The records are in no order, as in a store.
        let history = [held("c", 30, Some(40)), held("a", 1, Some(10)), held("b", 12, Some(25))];
        assert_eq!(hand_offs(&history), [2.0, 5.0]);
    }

    #[test]
    fn incomplete_handoffs_are_skipped() {
        let first = held("a", 1, Some(10));
        let next = held("b", 12, Some(25));
        let elsewhere = Record { clock: "of another machine".into(), ..next.clone() };
        let mut shared = first.clone();
        if let EventKind::Granted { exclusive, .. } = &mut shared.events[0].kind {
            *exclusive = false;
        }
        for (history, reason) in [
            (vec![], "no client came"),
            (vec![first.clone()], "no client came after"),
            (vec![held("a", 1, None), next.clone()], "it is unknown when it was released"),
            (vec![held("a", 1, Some(20)), next.clone()], "the next was granted before"),
            (vec![first, elsewhere], "clocks cannot be compared"),
            (vec![shared, next], "a lock that excludes no client is handed to no client"),
        ] {
            assert!(hand_offs(&history).is_empty(), "{reason}");
        }
    }
}
