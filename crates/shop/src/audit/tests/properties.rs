//! Property tests of the audit on simulated shops. It finds nothing in the history of a correct
//! lock, whatever became of orders with an unknown outcome. In a corrupted history, it finds the
//! injected anomaly and nothing else.

use std::collections::BTreeSet;

use proptest::{prelude::*, sample::Index};

use crate::{
    audit::{AuditResult, Overlaps, judge},
    history::{
        Event, EventKind,
        examples::{event, granted, released},
        model::{Counts, Lane, SimulatedShop, shops},
        out_of_order::{drop_oldest, split_and_shuffle},
    },
    outcome::Outcome,
    stock::ledger::Tally,
};

/// What the store of a shop counts.
fn tally(shop: &SimulatedShop) -> Tally {
    let Counts { initial, stock, sold } = shop.counts;
    Tally { initial, stock, sold }
}

fn verdict(shop: &SimulatedShop) -> AuditResult {
    let records = shop.records();
    judge(&tally(shop), &records, records.len() as u64)
}

/// The kinds of findings in the evidence.
fn kinds(verdict: &AuditResult) -> BTreeSet<&str> {
    verdict.evidence.iter().filter_map(|line| line.split_once(": ")).map(|(kind, _)| kind).collect()
}

/// Checks that the audit finds this kind of anomaly, and nothing else but `also` and the findings
/// that paused holders cause.
fn find(shop: &SimulatedShop, kind: &str, also: &[&str]) -> Result<AuditResult, TestCaseError> {
    let verdict = verdict(shop);
    prop_assert!(!verdict.ok && kinds(&verdict).contains(kind), "{verdict:#?}");
    let may_be = |it: &&str| [kind, "stale holder"].contains(it) || also.contains(it);
    prop_assert!(kinds(&verdict).iter().all(may_be), "{verdict:#?}");
    Ok(verdict)
}

/// Every event of a shop, in the order of time, so that a test can change it.
fn events(shop: &mut SimulatedShop) -> Vec<&mut Event> {
    let mut events: Vec<&mut Event> =
        shop.lanes.iter_mut().flat_map(|lane| &mut lane.events).collect();
    events.sort_by_key(|event| event.at_ns);
    events
}

/// Every sale whose read was recorded: the ledger's count at its read, and after its write.
fn sales_with_reads(shop: &mut SimulatedShop) -> Vec<(&mut i64, i64)> {
    let mut found = Vec::new();
    for lane in &mut shop.lanes {
        let mut read = None;
        for event in &mut lane.events {
            match &mut event.kind {
                EventKind::Read { sold, .. } => read = Some(sold),
                EventKind::Written { sold, .. } => {
                    found.extend(read.take().map(|read| (read, *sold)));
                }
                _ => {}
            }
        }
    }
    found
}

/// Every exclusive lease: its server and lock, when it was granted, and a later time at which it
/// was certainly valid.
fn holds(shop: &SimulatedShop) -> Vec<(usize, &'static str, u64, u64)> {
    let mut found = Vec::new();
    for lane in &shop.lanes {
        let granted = lane.events.iter().find(|it| matches!(it.kind, EventKind::Granted { .. }));
        let read = lane.events.iter().find(|it| matches!(it.kind, EventKind::Read { .. }));
        let pair = granted.zip(read).filter(|(granted, read)| granted.at_ns + 1 < read.at_ns);
        let hold =
            |(granted, read): (&Event, &Event)| (lane.server, lane.lock, granted.at_ns, read.at_ns);
        found.extend(pair.map(hold));
    }
    found
}

proptest! {
    /// Replies were lost, servers died and holders slept, but no unit was sold wrongly.
    #[test]
    fn valid_history_has_no_findings(shop in shops()) {
        let verdict = verdict(&shop);
        prop_assert!(verdict.ok, "{verdict:#?}");
        prop_assert_eq!((verdict.oversold, verdict.lost_updates), (0, 0));
        prop_assert_eq!((verdict.overlaps.grants, verdict.overlaps.effects), (0, 0));
        prop_assert_eq!(verdict.fencing.unwrap_or(0), 0);
        prop_assert_eq!(verdict.unknown, shop.unknown);
        let has_paused_holder = BTreeSet::from(["stale holder"]);
        prop_assert!(kinds(&verdict).is_subset(&has_paused_holder), "{verdict:#?}");
        prop_assert!(shop.has_paused_holder || verdict.overlaps == Overlaps::default(), "{verdict:#?}");
        let unexplained = verdict.gaps.iter().any(|gap| gap.contains("without a matching order"));
        prop_assert!(!unexplained, "{verdict:#?}");
    }

    /// Records that were dropped cause no findings.
    #[test]
    fn trimmed_valid_history_has_no_findings(shop in shops(), seed: u64) {
        let (left, recorded) = drop_oldest(&shop.records(), seed);
        let verdict = judge(&tally(&shop), &split_and_shuffle(&left, seed), recorded);
        prop_assert!(verdict.ok, "{verdict:#?}");
        prop_assert_eq!((verdict.overlaps.grants, verdict.overlaps.effects), (0, 0));
        prop_assert_eq!(verdict.fencing.unwrap_or(0), 0);
    }

    /// The audit result does not depend on how records were split, repeated and shuffled, even if
    /// it finds something.
    #[test]
    fn audit_is_independent_of_record_delivery(
        mut shop in shops(),
        at: Index,
        shift in -3..3_i64,
        seed: u64,
    ) {
        let mut sales = sales_with_reads(&mut shop);
        if !sales.is_empty() {
            *at.get_mut(&mut sales).0 += shift;
        }
        let shuffled = split_and_shuffle(&shop.records(), seed);
        let recorded = shuffled.len() as u64;
        prop_assert_eq!(judge(&tally(&shop), &shuffled, recorded), verdict(&shop));
    }

    #[test]
    fn a_stale_read_is_found(
        mut shop in shops(),
        at: Index,
        stale in prop_oneof![-3..0_i64, 1..4_i64],
    ) {
        let mut sales = sales_with_reads(&mut shop);
        prop_assume!(!sales.is_empty());
        *at.get_mut(&mut sales).0 += stale;
        let verdict = find(&shop, "stale read", &[])?;
        prop_assert_eq!(verdict.overlaps.effects, 1, "{:#?}", verdict);
    }

    #[test]
    fn a_fencing_regression_is_found(mut shop in shops(), at: Index, by in 1..5_u64) {
        // Each sale gets a token of its own, so that exactly one can be older than the one before.
        let mut tokens: Vec<&mut u64> = Vec::new();
        for event in events(&mut shop) {
            if let EventKind::Written { fencing_token, sold, .. } = &mut event.kind {
                tokens.push(fencing_token.insert(sold.unsigned_abs() * 10));
            }
        }
        prop_assume!(tokens.len() > 1);
        let at = 1 + at.index(tokens.len() - 1);
        *tokens[at] = *tokens[at - 1] - by;
        let verdict = find(&shop, "fencing regression", &[])?;
        prop_assert_eq!(verdict.fencing, Some(1), "{:#?}", verdict);
    }

    /// The lock let in a second buyer, who did no harm. This is reported, but is no bug of the
    /// shop.
    #[test]
    fn overlapping_grants_are_found(mut shop in shops(), at: Index) {
        let holds = holds(&shop);
        prop_assume!(!holds.is_empty());
        let (server, lock, granted_ns, used_ns) = *at.get(&holds);
        let events = vec![
            event(granted_ns, EventKind::Invoke { quantity: 1 }),
            granted(granted_ns + 1, "intruder", Some(used_ns)),
            released(used_ns, Some(used_ns), "released"),
            event(used_ns + 2, EventKind::Fail { outcome: Outcome::Lost }),
        ];
        shop.lanes.push(Lane { order_id: "intruder".to_owned(), server, lock, events });
        let verdict = verdict(&shop);
        prop_assert!(verdict.ok, "{verdict:#?}");
        prop_assert_eq!(verdict.overlaps.grants, 1, "{:#?}", verdict);
        prop_assert!(verdict.overlaps.beliefs >= 1, "{verdict:#?}");
        let found = BTreeSet::from(["double grant", "stale holder"]);
        prop_assert_eq!(kinds(&verdict), found);
    }

    /// The store has lost sales: after a failover to a replica that lacked them, or a restart
    /// without persistence.
    #[test]
    fn a_lost_sale_is_found(mut shop in shops(), units in 1..4_i64) {
        let known = shop.counts.sold - shop.unconfirmed;
        prop_assume!(known > 0);
        let forgotten = shop.unconfirmed + units.min(known);
        shop.counts.sold -= forgotten;
        shop.counts.stock += forgotten;
        find(&shop, "lost sales", &[])?;
    }

    /// Two clients get the same units, and each is told that it has them.
    #[test]
    fn units_sold_to_two_buyers_are_found(mut shop in shops(), at: Index) {
        let sold: Vec<Event> = events(&mut shop)
            .into_iter()
            .filter(|event| matches!(event.kind, EventKind::Written { .. }))
            .map(|event| event.clone())
            .collect();
        prop_assume!(!sold.is_empty());
        let order_id = "again".to_owned();
        let events = vec![at.get(&sold).clone()];
        shop.lanes.push(Lane { order_id, server: 0, lock: "atomic", events });
        // The ledger counted these units once, so it lacks a sale; unless it has a sale that no
        // client was told of.
        find(&shop, "duplicate sale", &["lost sales"])?;
    }

    /// A write was sent again although the first one had taken effect.
    #[test]
    fn an_order_that_was_written_twice_is_found(mut shop in shops(), at: Index) {
        let now_ns = shop.now_ns;
        let counts = shop.counts;
        let mut sellers: Vec<(&mut Lane, u32)> = Vec::new();
        for lane in &mut shop.lanes {
            let sold = lane.events.iter().find_map(|event| match event.kind {
                EventKind::Written { quantity, .. } => Some(quantity),
                _ => None,
            });
            sellers.extend(sold.map(|quantity| (lane, quantity)));
        }
        prop_assume!(!sellers.is_empty());
        let (lane, quantity) = at.get_mut(&mut sellers);
        let again = EventKind::Written {
            since_ns: now_ns + 1,
            stock: counts.stock - i64::from(*quantity),
            quantity: *quantity,
            sold: counts.sold + i64::from(*quantity),
            fencing_token: None,
        };
        lane.events.push(event(now_ns + 2, again));
        let units = i64::from(*quantity);
        // There were more units from the start, so that nothing is oversold.
        let initial = counts.initial + units;
        let sold = counts.sold + units;
        shop.counts = Counts { initial, sold, ..counts };
        // Other requests may have sold between the read and the second write.
        find(&shop, "duplicate sale", &["stale read"])?;
    }

    #[test]
    fn conservation_violations_are_found(mut shop in shops(), units in 1..5_i64, which in 0..3) {
        let kind = match which {
            0 => {
                prop_assume!(shop.counts.sold >= units);
                shop.counts.initial = shop.counts.sold - units;
                shop.counts.stock = -units;
                "oversold"
            }
            1 => {
                shop.counts.stock += units;
                "lost updates"
            }
            _ => {
                shop.counts.stock -= units;
                "foreign write"
            }
        };
        let verdict = find(&shop, kind, &[])?;
        prop_assert_eq!(verdict.oversold, if which == 0 { units } else { 0 });
        prop_assert_eq!(verdict.lost_updates, if which == 1 { units } else { 0 });
    }

    /// Counting an unknown sale as a failure is a common mistake. Telling the client so is a bug.
    #[test]
    fn denied_sale_is_found(mut shop in shops(), at: Index) {
        let mut sold: Vec<&mut Event> =
            events(&mut shop).into_iter().filter(|event| event.kind == EventKind::Ok).collect();
        prop_assume!(!sold.is_empty());
        at.get_mut(&mut sold).kind = EventKind::Fail { outcome: Outcome::Unavailable };
        find(&shop, "denied sale", &[])?;
    }
}
