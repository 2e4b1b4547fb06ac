//! Example-based tests of the audit: its findings for fixed histories, and their wording.

mod cross_clock;
mod overlaps;
mod properties;
mod tested;

use super::*;
use crate::{
    history::{
        Event, EventKind,
        examples::{self, event, record},
        lease::FORCED,
    },
    outcome::Outcome,
};
use locklab_locks::step::Step;

/// Nanoseconds in a millisecond: the tests give times in ms, as the evidence does.
const MS: u64 = 1_000_000;

fn invoke(at: u64) -> Event {
    event(at * MS, EventKind::Invoke { quantity: 1 })
}

fn granted(at: u64, token: &str, until: Option<u64>) -> Event {
    examples::granted(at * MS, token, until.map(|until| until * MS))
}

fn read(at: u64, stock: i64, sold: i64) -> Event {
    event(at * MS, EventKind::Read { since_ns: at * MS, stock, sold })
}

fn written(at: u64, stock: i64, sold: i64) -> Event {
    fenced(at, stock, sold, None)
}

fn fenced(at: u64, stock: i64, sold: i64, fencing_token: Option<u64>) -> Event {
    let since_ns = at * MS;
    let quantity = 1;
    event(at * MS, EventKind::Written { since_ns, stock, quantity, sold, fencing_token })
}

fn released(at: u64, until: Option<u64>, how: &str) -> Event {
    let until_ns = until.map(|until| until * MS);
    let how = how.to_owned();
    event(at * MS, EventKind::Released { since_ns: at * MS, until_ns, how })
}

fn ok(at: u64) -> Event {
    event(at * MS, EventKind::Ok)
}

fn fail(at: u64, outcome: Outcome) -> Event {
    event(at * MS, EventKind::Fail { outcome })
}

fn unknown(at: u64, step: Step) -> Event {
    event(at * MS, EventKind::Unknown { step })
}

fn tally(initial: i64, stock: i64, sold: i64) -> Tally {
    Tally { initial, stock, sold }
}

fn audit_of(tally: &Tally, history: &[Record]) -> AuditResult {
    judge(tally, history, history.len() as u64)
}

#[test]
fn conservation() {
    let audit_of = |initial, stock, sold| {
        let verdict = judge(&tally(initial, stock, sold), &[], 0);
        assert_eq!(verdict.ok, verdict.evidence.is_empty());
        (verdict.ok, verdict.oversold, verdict.lost_updates)
    };
    assert_eq!(audit_of(10, 10, 0), (true, 0, 0), "nothing sold");
    assert_eq!(audit_of(10, 7, 3), (true, 0, 0), "three sold");
    assert_eq!(audit_of(10, 0, 10), (true, 0, 0), "sold out");
    assert_eq!(audit_of(1, 0, 7), (false, 6, 6), "the race that the stock hides");
    assert_eq!(audit_of(10, 8, 3), (false, 0, 1), "a lost update without oversell");
    assert_eq!(audit_of(10, 6, 3), (false, 0, 0), "another client took a unit");
    assert_eq!(audit_of(1, -1, 2), (false, 1, 0), "an oversell that the stock shows");
    assert_eq!(audit_of(i64::MIN, 0, i64::MAX), (false, i64::MAX, i64::MAX), "no shop's numbers");
}

/// Two buyers without a lock. The ledger shows the race, whatever the clocks say.
#[test]
fn lost_update_without_a_lock_is_detected() {
    let buyer = |name, server, read_at, written_at, sold| {
        let events = [invoke(0), read(read_at, 1, 0), written(written_at, 0, sold), ok(9)];
        record(name, server, &events)
    };
    let history = [buyer("3f2a9c01d4", "7-a", 1, 4, 2), buyer("b", "8-c", 2, 3, 1)];
    let verdict = audit_of(&tally(1, 0, 2), &history);
    let effects = Overlaps { effects: 1, ..Overlaps::default() };
    assert_eq!((verdict.ok, verdict.oversold, verdict.overlaps), (false, 1, effects));
    assert_eq!((verdict.events, verdict.unknown, verdict.fencing), (8, 0, None));
    assert_eq!(
        verdict.evidence,
        [
            "oversold: 2 units were sold from a stock of 1",
            "lost updates: 2 units were sold, but the stock only went from 1 to 0",
            "stale read: order 3f2a9c01… (server 7-a, lock=safe) read the stock at 1.000 ms, but \
             did not buy unit 2 until 4.000 ms. In between, the number of units sold went from 0 \
             to 1",
        ]
    );
    assert!(verdict.gaps.is_empty());
}

/// A holder sleeps until its lease has expired. The next buyer is correctly granted the lock, and
/// both write.
#[test]
fn expired_lease_is_a_stale_holder_not_a_double_grant() {
    let until = Some(10);
    let paused = [
        invoke(0),
        granted(1, "aa", until),
        read(2, 5, 0),
        written(30, 4, 2),
        released(31, until, "expired"),
        ok(32),
    ];
    let next = [
        invoke(0),
        granted(11, "bb", Some(20)),
        read(12, 5, 0),
        written(13, 4, 1),
        released(14, Some(20), "released"),
        ok(15),
    ];
    let history = [record("a", "s", &paused), record("b", "t", &next)];
    let verdict = audit_of(&tally(5, 4, 2), &history);
    assert_eq!(verdict.overlaps, Overlaps { grants: 0, beliefs: 1, effects: 1, unclear: 0 });
    let line = "stale holder: order a (server s, lock=safe) assumed that it held the lock from \
        1.000 ms to 31.000 ms. But order b (server t, lock=safe) also assumed that it held the \
        lock from 11.000 ms to 14.000 ms";
    assert!(verdict.evidence.iter().any(|it| it == line), "{:#?}", verdict.evidence);

    // If the store rejects the late write, nothing is wrong.
    let mut fenced = paused.to_vec();
    fenced.splice(3.., [released(31, until, "expired"), fail(32, Outcome::Fenced)]);
    let history = [record("a", "s", &fenced), record("b", "t", &next)];
    let verdict = audit_of(&tally(5, 4, 1), &history);
    assert!(verdict.ok);
    assert_eq!(verdict.overlaps, Overlaps { grants: 0, beliefs: 1, effects: 0, unclear: 0 });
}

/// The lock service lost a lease (FLUSHALL, or another client's DEL), and granted the lock to a
/// second holder. Revoking a lease has the same effect, but is not the lock service's fault.
#[test]
fn lost_lease_is_reported() {
    let first = [granted(0, "aa", Some(100)), released(30, Some(100), "stolen")];
    let second = [granted(20, "bb", Some(120)), released(40, Some(120), "released")];
    let third = [granted(30, "cc", Some(130)), released(50, Some(130), "released")];
    let [first, second] = [record("a", "s", &first), record("b", "t", &second)];
    let forced = record("a", "s", &[released(15, None, FORCED)]);
    let verdict = audit_of(&tally(1, 1, 0), &[first.clone(), second.clone(), forced]);
    assert_eq!(verdict.overlaps, Overlaps { grants: 0, beliefs: 1, effects: 0, unclear: 0 });
    assert_eq!(
        verdict.evidence[0],
        "lease revoked: a user revoked the lease of order a (server s, lock=safe) at 15.000 ms"
    );
    assert_eq!(verdict.evidence.len(), 2, "and both believed to be alone: {verdict:?}");

    let verdict = audit_of(&tally(1, 1, 0), &[first, second, record("c", "s", &third)]);
    // Order `c` was granted the lock just when `a` gave it up, so these two do not overlap.
    assert_eq!(verdict.overlaps, Overlaps { grants: 2, beliefs: 2, effects: 0, unclear: 0 });
    assert!(verdict.ok, "nothing was sold");
    assert_eq!(
        verdict.evidence[0],
        "double grant: order a (server s, lock=safe) held the lock from 0.000 ms to 30.000 ms. But \
         the same lock was also granted to order b (server t, lock=safe) at 20.000 ms"
    );
    assert_eq!(
        verdict.evidence[2],
        "lease lost: order a (server s, lock=safe) had a lease until 100.000 ms. But at 30.000 ms, \
         its lock was held by another client"
    );
    assert_eq!(verdict.evidence.len(), 5);
}

#[test]
fn lease_validity_is_inferred_from_events() {
    let other =
        record("b", "t", &[granted(50, "bb", Some(60)), released(55, Some(60), "released")]);
    let grants = |events: &[Event]| {
        let history = [record("a", "s", events), other.clone()];
        let Overlaps { grants, beliefs, effects, .. } =
            audit_of(&tally(9, 9, 0), &history).overlaps;
        assert_eq!(effects, 0);
        (grants, beliefs)
    };
    let renewed = [granted(1, "aa", Some(20)), released(90, Some(95), "released")];
    assert_eq!(grants(&renewed), (1, 1), "renewed: the release says until when");
    let dead = [granted(1, "aa", Some(20)), read(5, 9, 0)];
    assert_eq!(grants(&dead), (0, 0), "died: nothing says that it was renewed");
    let endless = [granted(1, "aa", None), read(70, 9, 0)];
    assert_eq!(grants(&endless), (1, 1), "never ends, and was still used");
    let broken = [granted(1, "aa", None), read(2, 9, 0), unknown(70, Step::Work)];
    assert_eq!(grants(&broken), (0, 1), "its process may have lost it before it said so");
    let handed = [granted(52, "bb", Some(60)), released(58, Some(60), "released")];
    assert_eq!(grants(&handed), (0, 0), "the same lease");
    let lost = [granted(1, "aa", Some(90)), released(40, Some(90), "unknown")];
    assert_eq!(grants(&lost), (0, 0), "the release may have had its effect at once");
    let twice = [granted(1, "aa", Some(90)), granted(30, "cc", Some(40)), read(70, 9, 0)];
    assert_eq!(grants(&twice), (0, 1), "who asks for another does not use the first any more");
    let mut shared = granted(1, "aa", Some(90));
    if let EventKind::Granted { exclusive, .. } = &mut shared.kind {
        *exclusive = false;
    }
    assert_eq!(grants(&[shared, read(70, 9, 0)]), (0, 0), "there is no guarantee");
}

/// A reply was lost. Nothing is wrong, whether the sale took effect or not. After a failure, the
/// sale would have to be missing from the ledger, and after a success, it would have to be there.
#[test]
fn an_unknown_sale_is_neither_a_sale_nor_a_failure() {
    let lost = [invoke(0), read(1, 5, 0), unknown(2, Step::Write)];
    let died = [invoke(0), read(1, 5, 0)];
    for events in [lost.as_slice(), died.as_slice()] {
        let history = [record("a", "s", events)];
        for sold in [0, 1] {
            let verdict = audit_of(&tally(5, 5 - sold, sold), &history);
            assert!(verdict.ok, "{verdict:#?}");
            assert_eq!((verdict.unknown, verdict.gaps.as_slice()), (1, [].as_slice()));
        }
        // An unknown sale explains no more units than it wanted.
        let verdict = audit_of(&tally(5, 2, 3), &history);
        assert!(verdict.ok);
        assert!(
            verdict.gaps[0].starts_with("2 units were sold without a matching order"),
            "{verdict:#?}"
        );
    }
    // An order that broke off before anything could be sold explains nothing.
    let history = [record("a", "s", &[invoke(0), unknown(2, Step::Acquire)])];
    let verdict = audit_of(&tally(5, 4, 1), &history);
    assert_eq!((verdict.unknown, verdict.gaps.len()), (1, 1));
}

/// The store has the sale, and the client was not told how the order ended: this counts as a sale.
#[test]
fn recorded_sale_with_unknown_outcome_counts_as_sold() {
    let events = [invoke(0), read(1, 5, 0), written(2, 4, 1), unknown(3, Step::AfterWrite)];
    let history = [record("a", "s", &events)];
    let verdict = audit_of(&tally(5, 4, 1), &history);
    assert!(verdict.ok && verdict.gaps.is_empty(), "{verdict:#?}");
    assert_eq!(verdict.unknown, 1);
    let verdict = audit_of(&tally(5, 5, 0), &history);
    assert!(verdict.evidence[0].starts_with("lost sales"), "it must be there: {verdict:#?}");
}

#[test]
fn dropped_records_are_reported_as_a_gap() {
    assert!(audit_of(&tally(9, 9, 0), &[]).gaps.is_empty(), "there was nothing to record");
    let history = [record("a", "s", &[written(5, 0, 9), ok(6)])];
    for dropped in [1, 11] {
        let verdict = judge(&tally(9, 0, 9), &history, 1 + dropped);
        assert!(verdict.ok);
        let gap = format!(
            "the history has dropped {dropped} of its records, so the audit could not check them"
        );
        assert_eq!(verdict.gaps, [gap]);
    }
    // The records that are left still show that the ledger went back.
    let verdict = judge(&tally(9, 1, 8), &history, 12);
    let lost = "lost sales: the data store confirmed the sale of 9 units, but now counts only 8 as \
        sold. The data store has lost writes";
    assert_eq!((verdict.ok, verdict.evidence.as_slice()), (false, [lost.to_owned()].as_slice()));
}

/// One server gave up waiting, and another one knows how the order ended: then the end is known.
#[test]
fn known_outcome_overrides_unknown() {
    let gave_up = record("a", "front", &[invoke(0), unknown(5, Step::Take)]);
    for end in [ok(9), fail(9, Outcome::SoldOut)] {
        let sold = i64::from(end.kind == EventKind::Ok);
        let tally = tally(5, 5 - sold, sold);
        let verdict = audit_of(&tally, &[gave_up.clone(), record("a", "consumer", &[end])]);
        assert!(verdict.ok && verdict.gaps.is_empty(), "{verdict:#?}");
        assert_eq!(verdict.unknown, 0);
    }
}

/// A client that was told of a sale has the units, even if the history no longer has the write.
#[test]
fn confirmed_sale_missing_from_the_ledger_is_lost() {
    let verdict = audit_of(&tally(5, 5, 0), &[record("a", "s", &[invoke(0), ok(9)])]);
    let lost = "lost sales: the data store confirmed the sale of 1 unit,";
    assert!(verdict.evidence[0].starts_with(lost));
    assert!(!verdict.ok);
}

/// An order that tries again reads again. Its write follows from the last read before it.
#[test]
fn retried_order_is_checked_against_its_last_read() {
    let rival = record("b", "s", &[invoke(0), written(2, 4, 1), ok(3)]);
    let mut events = vec![invoke(0), read(1, 5, 0), read(5, 4, 1), written(5, 3, 2), ok(6)];
    let tally = tally(5, 3, 2);
    assert!(audit_of(&tally, &[record("a", "s", &events), rival.clone()]).ok);
    // A read after the write makes no difference.
    events.insert(4, read(6, 3, 2));
    assert!(audit_of(&tally, &[record("a", "s", &events), rival.clone()]).ok);
    events.remove(2);
    let verdict = audit_of(&tally, &[record("a", "s", &events), rival]);
    assert_eq!(verdict.overlaps.effects, 1);
}

#[test]
fn duplicate_sales_are_detected() {
    let sale = |name, sold| record(name, "s", &[invoke(0), written(5, 5 - sold, sold), ok(6)]);
    // A replica that lacked the last sale took over, and sold that unit again.
    let verdict = audit_of(&tally(5, 3, 2), &[sale("a", 1), sale("b", 2), sale("c", 2)]);
    assert_eq!(
        verdict.evidence,
        [
            "lost sales: the data store confirmed the sale of 3 units, but now counts only 2 as \
             sold. The data store has lost writes",
            "duplicate sale: order b (server s, lock=safe) got unit 2, but order c (server s, \
             lock=safe) also got unit 2",
        ]
    );
    let twice = [invoke(0), read(1, 5, 0), written(2, 4, 1), written(3, 3, 2), ok(4)];
    let verdict = audit_of(&tally(5, 3, 2), &[record("a", "s", &twice)]);
    let line = "duplicate sale: order a was recorded 2 times, first as unit 1, then as unit 2";
    assert_eq!(verdict.evidence, [line]);
    assert!(!verdict.ok);
}

#[test]
fn fencing_token_regression_is_detected() {
    let sale = |name, sold, token| record(name, "s", &[fenced(5, 9 - sold, sold, Some(token))]);
    // A lease may write several times under its token, and tokens may be skipped.
    let history = [sale("a", 1, 3), sale("b", 2, 3), sale("c", 3, 7), sale("d", 4, 9)];
    assert_eq!(audit_of(&tally(9, 5, 4), &history).fencing, Some(0));
    // Both sales after token 7 are late, even the second, which is newer than the first.
    let history = [sale("a", 1, 7), sale("b", 2, 4), sale("c", 3, 5), sale("d", 4, 7)];
    let verdict = audit_of(&tally(9, 5, 4), &history);
    assert_eq!((verdict.ok, verdict.fencing), (false, Some(2)));
    assert_eq!(
        verdict.evidence[1],
        "fencing regression: order c (server s, lock=safe) bought unit 3 with fencing token 5. \
         Earlier, order a (server s, lock=safe) had bought unit 1 with the higher token 7"
    );
}

/// A replica took over that lacked units 2 and 3. The lock service is another server, and went on
/// counting. So no token went back, although unit 2 was sold again under a newer one than unit 3.
#[test]
fn token_of_a_lost_sale_is_not_a_regression() {
    let sale = |name, sold, token| record(name, "s", &[fenced(5, 9 - sold, sold, Some(token))]);
    let [one, two, three] = [sale("a", 1, 3), sale("b", 2, 4), sale("c", 3, 5)];
    let history = [one, two, three, sale("d", 2, 8), sale("e", 3, 9)];
    for sold in [2, 3] {
        let verdict = audit_of(&tally(9, 9 - sold, sold), &history[..2 + sold as usize]);
        assert_eq!((verdict.ok, verdict.fencing), (false, Some(0)), "{verdict:#?}");
    }
}

#[test]
fn sale_reported_as_a_failure_is_detected() {
    let events = [invoke(0), written(1, 4, 1), fail(2, Outcome::Error)];
    let verdict = audit_of(&tally(5, 4, 1), &[record("a", "s", &events)]);
    let line = "denied sale: order a (server s, lock=safe) bought unit 1, but the response \
        reported no sale (outcome: error)";
    assert_eq!((verdict.ok, verdict.evidence.as_slice()), (false, [line.to_owned()].as_slice()));
}
