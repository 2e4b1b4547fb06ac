//! Selects the part of a product's history that its page draws.

use std::collections::HashSet;

use locklab_report::counted;
use locklab_shop::{
    history::{EventKind, Record},
    stock::ledger::Tally,
};

/// The most holders that are drawn, and the most other orders.
const HOLDERS_MAX: usize = 30;

/// Chooses the orders for the picture of a product, and says which they are: the holders around the
/// first sale of a unit that was not in stock, or else the last ones, and orders that failed
/// meanwhile. A buyer who reached the store without a lock counts as a holder, too. All of them are
/// from one clock, because times of different clocks cannot be compared.
pub fn holders(tally: &Tally, history: &[Record]) -> (Vec<Record>, String) {
    let events =
        || history.iter().flat_map(|record| record.events.iter().map(move |it| (record, it)));
    let oversells = events().filter_map(|(record, event)| match event.kind {
        EventKind::Written { sold, .. } if sold > tally.initial => Some((sold, record)),
        _ => None,
    });
    let first = oversells.min_by_key(|(sold, _)| *sold).map(|(_, record)| record);
    let granted = events().filter(|(_, event)| {
        use EventKind::{Granted, Read, Written};
        matches!(event.kind, Granted { .. } | Read { .. } | Written { .. })
    });
    let mut holders: Vec<(u64, &Record)> = granted.map(|(it, event)| (event.at_ns, it)).collect();
    // An order has several grants if it locks again, or continues without its lock.
    let mut seen = HashSet::new();
    holders.retain(|(_, record)| seen.insert(&record.order_id));
    let all = holders.len();
    // The history is in the order in which the store got it, so its last holder is the latest one.
    let clock = first.or_else(|| Some(holders.last()?.1)).or(history.last()).map(|it| &it.clock);
    holders.retain(|(_, record)| Some(&record.clock) == clock);
    let of_clock = holders.len();
    holders.sort_by_key(|(at_ns, _)| *at_ns);
    let index =
        first.and_then(|first| holders.iter().position(|(_, it)| it.order_id == first.order_id));
    let end = index.map_or(holders.len(), |index| holders.len().min(index + HOLDERS_MAX / 2));
    let start = end.saturating_sub(HOLDERS_MAX);
    let mut orders: HashSet<&str> =
        holders[start..end].iter().map(|(_, it)| it.order_id.as_str()).collect();
    let from_ns = holders.get(start).filter(|_| start > 0).map_or(0, |(at_ns, _)| *at_ns);
    let until_ns = holders.get(end).map_or(u64::MAX, |(at_ns, _)| *at_ns);
    let failed = Vec::from_iter(events().filter(|(record, event)| {
        matches!(event.kind, EventKind::Fail { .. } | EventKind::Unknown { .. })
            && !seen.contains(&record.order_id)
            && Some(&record.clock) == clock
            && (from_ns..until_ns).contains(&event.at_ns)
    }));
    orders.extend(failed.iter().take(HOLDERS_MAX).map(|(it, _)| it.order_id.as_str()));
    // Under `queue`, another machine than the buyer's may have sold, and each records its part.
    let is_shown = |record: &&Record| {
        orders.contains(record.order_id.as_str()) && Some(&record.clock) == clock
    };
    let count = end - start;
    let is_locked = events().any(|(_, event)| matches!(event.kind, EventKind::Granted { .. }));
    let who = if is_locked { "lock holders" } else { "purchases that read or wrote the stock" };
    let mut caption = match index {
        _ if count == all => format!("The timeline shows all {who}."),
        _ if count == of_clock => format!("The timeline shows {count} of {all} {who}."),
        Some(_) => {
            format!(
                "The timeline shows {count} of {all} {who}, around the time of the first oversell."
            )
        }
        None => format!("The timeline shows the last {count} of {all} {who}."),
    };
    if failed.len() > HOLDERS_MAX {
        let others = failed.len();
        caption += &format!(
            " Of {others} other purchases in that time, it shows the first {HOLDERS_MAX}."
        );
    }
    let caption = match all - of_clock {
        0 => caption,
        others => {
            let others = counted(others as u64, "holder was", "holders were");
            format!("{caption} {others} timed by other clocks, so their times cannot be compared.")
        }
    };
    (history.iter().filter(is_shown).cloned().collect(), caption)
}

#[cfg(test)]
mod tests {
    use super::*;
    use locklab_shop::{
        history::examples::{event, granted, record},
        outcome::Outcome,
    };

    /// The clock of a machine counts from its start, so a greater time is not a later one.
    #[test]
    fn the_latest_holder_is_shown_whatever_its_clock() {
        let held = |order: &str, clock: &'static str, at_ns| Record {
            clock: clock.into(),
            ..record(order, "a", &[granted(at_ns, order, None)])
        };
        let history = [held("1", "old", 900), held("2", "old", 950), held("3", "new", 5)];
        let (shown, caption) = holders(&Tally { initial: 1, stock: 1, sold: 0 }, &history);
        let orders: Vec<&str> = shown.iter().map(|it| it.order_id.as_str()).collect();
        assert_eq!(orders, ["3"]);
        let expected =
            "The timeline shows 1 of 3 lock holders. 2 holders were timed by other clocks";
        assert!(caption.starts_with(expected), "{caption}");
    }

    /// The buyer's server recorded how the order ended, and another machine who held the lock.
    #[test]
    fn timeline_uses_a_single_clock() {
        let fenced = event(9_000, EventKind::Fail { outcome: Outcome::Fenced });
        let front = Record { clock: "front".into(), ..record("1", "a", &[fenced]) };
        let seller = record("1", "b", &[granted(5, "t", None)]);
        let (shown, _) =
            holders(&Tally { initial: 1, stock: 1, sold: 0 }, &[front, seller.clone()]);
        assert_eq!(shown, [seller]);
    }
}
