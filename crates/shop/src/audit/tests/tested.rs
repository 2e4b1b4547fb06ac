//! What `tested` says of two purchases of one unit.

use locklab_locks::wait::RetryPolicy;

use crate::{
    audit::{Tested, judge},
    history::{
        Event, EventKind, Record,
        examples::{event, record},
        store_clock::StoreClock,
    },
    mistake::Mistake,
    outcome::Outcome,
    stock::ledger::Tally,
    strategy::StrategyId,
};

const SOLD_OUT: Tally = Tally { initial: 1, stock: 0, sold: 1 };

fn purchase(id: &str, lock: &'static str, events: &[Event]) -> Record {
    let has_waiters = lock.parse::<StrategyId>().unwrap().definition().has_waiters();
    Record { lock: lock.into(), contended: has_waiters.then_some(false), ..record(id, "a", events) }
}

/// Sends its write at 50, and ends at 60.
fn winner(lock: &'static str) -> Record {
    let fencing_token = None;
    let written =
        EventKind::Written { since_ns: 50, stock: 0, quantity: 1, sold: 1, fencing_token };
    let events = [
        event(10, EventKind::Invoke { quantity: 1 }),
        event(21, EventKind::Read { since_ns: 20, stock: 1, sold: 0 }),
        event(51, written),
        event(60, EventKind::Ok),
    ];
    purchase("winner", lock, &events)
}

/// Sends its read when it begins, and gets the reply after the winner's end.
fn loser(lock: &'static str, began_ns: u64, outcome: Outcome) -> Record {
    let events = [
        event(began_ns, EventKind::Invoke { quantity: 1 }),
        event(90, EventKind::Read { since_ns: began_ns + 1, stock: 0, sold: 1 }),
        event(99, EventKind::Fail { outcome }),
    ];
    purchase("loser", lock, &events)
}

fn later(lock: &'static str) -> Record {
    loser(lock, 70, Outcome::SoldOut)
}

fn meanwhile(lock: &'static str) -> Record {
    loser(lock, 30, Outcome::SoldOut)
}

fn contended(lock: &'static str) -> Record {
    Record { contended: Some(true), ..meanwhile(lock) }
}

fn in_another_process(record: Record) -> Record {
    Record { server: "b".into(), ..record }
}

/// The winner has the settings of the loser.
fn tested(lock: &'static str, loser: Record) -> Tested {
    let winner = Record { retry: loser.retry, mistake: loser.mistake, ..winner(lock) };
    judge(&SOLD_OUT, &[winner, loser], 2).tested
}

#[test]
fn a_lock_needs_a_contended_purchase() {
    for lock in ["safe", "etcd", "postgres-row", "queue"] {
        assert_eq!(tested(lock, later(lock)), Tested::NoOverlap, "{lock}");
        // It waited for something else, such as a connection.
        assert_eq!(tested(lock, meanwhile(lock)), Tested::NoOverlap, "{lock}");
        assert_eq!(tested(lock, contended(lock)), Tested::Yes, "{lock}");
        let after_the_last_sale = Record { contended: Some(true), ..later(lock) };
        assert_eq!(tested(lock, after_the_last_sale), Tested::NoOverlap, "{lock}");
    }
    assert_eq!(tested("fenced", loser("fenced", 30, Outcome::Fenced)), Tested::Yes);
}

#[test]
fn times_show_a_wait_in_a_backend_for_another_process() {
    let lock = "postgres-row";
    assert_eq!(tested(lock, in_another_process(meanwhile(lock))), Tested::Yes);
    assert_eq!(tested(lock, in_another_process(later(lock))), Tested::NoOverlap);
    assert_eq!(tested("safe", in_another_process(meanwhile("safe"))), Tested::NoOverlap);
    let mut killed = in_another_process(meanwhile(lock));
    killed.events.truncate(1);
    assert_eq!(tested(lock, killed), Tested::NoOverlap);
    let remote = Record { clock: "another".into(), ..in_another_process(meanwhile(lock)) };
    assert_eq!(tested(lock, remote), Tested::Unknown);
}

#[test]
fn stored_records_without_the_member_contended_are_judged_by_their_times() {
    for (loser, expected) in [(meanwhile("safe"), Tested::Yes), (later("safe"), Tested::NoOverlap)]
    {
        let stored = [winner("safe"), loser].map(|record| {
            let mut members = serde_json::to_value(record).unwrap();
            members.as_object_mut().unwrap().remove("contended").unwrap();
            serde_json::from_value(members).unwrap()
        });
        assert_eq!(judge(&SOLD_OUT, &stored, 2).tested, expected);
    }
}

#[test]
fn a_version_check_needs_a_conflict_and_an_atomic_write_nothing() {
    let lock = "optimistic";
    assert_eq!(tested(lock, meanwhile(lock)), Tested::NoOverlap);
    assert_eq!(tested(lock, loser(lock, 30, Outcome::Conflict)), Tested::Yes);
    let mut retried = meanwhile(lock);
    retried.events.insert(1, event(35, EventKind::Read { since_ns: 34, stock: 1, sold: 0 }));
    assert_eq!(tested(lock, retried), Tested::Yes);
    assert_eq!(tested("atomic", later("atomic")), Tested::Yes);
}

#[test]
fn unprotected_purchases_need_a_lost_update() {
    assert_eq!(tested("none", meanwhile("none")), Tested::RaceMissed);
    assert_eq!(tested("mutex", in_another_process(contended("mutex"))), Tested::RaceMissed);
    assert_eq!(tested("mutex", contended("mutex")), Tested::OneProcess);
    assert_eq!(tested("mutex", later("mutex")), Tested::NoOverlap);
    assert_eq!(judge(&Tally { sold: 2, ..SOLD_OUT }, &[], 0).tested, Tested::Yes);
}

#[test]
fn fifo_needs_a_second_process_unless_it_has_no_effect() {
    let queued = |lock| Record { retry: Some(RetryPolicy::Fifo), ..contended(lock) };
    assert_eq!(tested("safe", queued("safe")), Tested::TookTurns);
    assert_eq!(tested("safe", in_another_process(queued("safe"))), Tested::Yes);
    assert_eq!(tested("postgres-row", queued("postgres-row")), Tested::Yes);
    let mut without_start = queued("safe");
    without_start.events.remove(0);
    assert_eq!(judge(&SOLD_OUT, &[without_start], 9).tested, Tested::TookTurns);
}

#[test]
fn a_mistake_needs_an_overlap_that_another_defence_stopped() {
    let rejected = || loser("fenced", 30, Outcome::Fenced);
    for (lock, mistake, loser, expected) in [
        ("safe", Mistake::FailOpen, contended("safe"), Tested::MistakeNotExposed),
        ("fenced", Mistake::EarlyRelease, rejected(), Tested::Yes),
        ("fenced", Mistake::FailOpen, rejected(), Tested::MistakeNotExposed),
        ("layered", Mistake::WrongKey, meanwhile("layered"), Tested::Yes),
        ("layered", Mistake::WrongKey, later("layered"), Tested::MistakeNotExposed),
    ] {
        let loser = Record { mistake: Some(mistake), ..loser };
        assert_eq!(tested(lock, loser), expected, "{lock}, {mistake:?}");
    }
}

#[test]
fn an_incomplete_history_can_show_a_collision_but_not_its_absence() {
    assert_eq!(judge(&SOLD_OUT, &[], 0).tested, Tested::Unknown);
    assert_eq!(judge(&SOLD_OUT, &[later("safe")], 1).tested, Tested::Unknown);
    assert_eq!(judge(&SOLD_OUT, &[winner("safe"), later("safe")], 9).tested, Tested::Unknown);
    assert_eq!(judge(&SOLD_OUT, &[winner("safe"), contended("safe")], 9).tested, Tested::Yes);
}

#[test]
fn a_contended_purchase_needs_evidence_of_stock() {
    let alone = |tally, record| judge(&tally, &[record], 9).tested;
    assert_eq!(alone(SOLD_OUT, contended("safe")), Tested::Unknown);
    assert_eq!(alone(Tally { initial: 2, stock: 1, sold: 1 }, contended("safe")), Tested::Yes);
    assert_eq!(alone(SOLD_OUT, Record { contended: Some(true), ..winner("safe") }), Tested::Yes);
    assert_eq!(alone(SOLD_OUT, Record { follows_collision: true, ..later("safe") }), Tested::Yes);
    let mut too_large = contended("safe");
    too_large.events[0].kind = EventKind::Invoke { quantity: 2 };
    assert_eq!(alone(Tally { initial: 2, stock: 1, sold: 1 }, too_large), Tested::Unknown);
}

#[test]
fn the_clock_of_the_store_orders_a_collision_and_a_sale_on_two_machines() {
    let offset = |us| Some(StoreClock { since_us: 0, least_us: us, most_us: us });
    for (store_clock, expected) in
        [(offset(0), Tested::Yes), (offset(200), Tested::Unknown), (None, Tested::Unknown)]
    {
        let winner = Record { store_clock: offset(100), ..winner("safe") };
        let loser = Record { clock: "another".into(), store_clock, ..contended("safe") };
        assert_eq!(judge(&SOLD_OUT, &[winner, loser], 2).tested, expected, "{store_clock:?}");
    }
}

#[test]
fn a_longer_uptime_does_not_make_a_strategy_the_latest() {
    let before_reboot = Record { clock: "another".into(), ..later("none") };
    let history = [before_reboot, Record { contended: Some(true), ..winner("safe") }];
    assert_eq!(judge(&SOLD_OUT, &history, 2).tested, Tested::Unknown);
}

#[test]
fn a_collision_under_another_strategy_does_not_count() {
    let history = [Record { contended: Some(true), ..winner("etcd") }, later("safe")];
    assert_eq!(judge(&SOLD_OUT, &history, 2).tested, Tested::NoOverlap);
}
