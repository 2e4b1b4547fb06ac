//! Explains why the database aborted a transaction: a deadlock, or a serialization failure.

use crate::app::{
    diagnosis::{
        explanation::{Advice, Explanation},
        failed_run::FailedRun,
    },
    judge::timeline::Timeline,
    model::{
        history::Event,
        overlap::{Access, Overlap, overlap},
        statement::{
            parsed::Statement,
            reply::Conflict,
            sql_facts::{Aggregate, Kind},
        },
        step::StepIndex,
        verdict::Verdict,
    },
};

/// The steps of a deadlock: the one that the database aborted, and the one that waited for it.
pub(super) type Waits = [StepIndex; 2];

/// The steps that may have formed the deadlock.
pub(super) fn waits(timeline: &Timeline<'_>) -> Option<Vec<Waits>> {
    let victim =
        timeline.all().find(|it| timeline[*it].reply.conflict() == Some(Conflict::Deadlock))?;
    let waits = timeline.run.events.iter().filter_map(|event| match *event {
        Event::Waited(index) if timeline[index].slot != timeline[victim].slot => Some(index),
        _ => None,
    });
    let next = timeline
        .of_others(victim)
        .filter(|it| timeline.time(*it).abs_diff(timeline.time(victim)) == 1);
    Some(waits.chain(next).map(|waiter| [victim, waiter]).collect())
}

/// The values that identify the row of a statement.
fn row(statement: &Statement) -> &[String] {
    let clauses = &statement.clauses;
    if clauses.filter_values.is_empty() { &clauses.values } else { &clauses.filter_values }
}

/// For each step of the cycle, an earlier step of its transaction that `is_held` accepts.
fn held(
    timeline: &Timeline<'_>,
    cycle: Waits,
    is_held: impl Fn(StepIndex, StepIndex) -> bool,
) -> Option<[StepIndex; 2]> {
    let [one, other] = [0, 1].map(|side| {
        let mut earlier = timeline.before(cycle[side]);
        earlier.find(|it| {
            timeline.share_transaction(*it, cycle[side]) && is_held(*it, cycle[1 - side])
        })
    });
    Some([one?, other?])
}

/// Each waits for what the other one locked first.
///
/// ```text
/// A: UPDATE row 1,                                    UPDATE row 2
/// B:               UPDATE row 2, UPDATE row 1 (waits)
/// ```
pub(super) fn lock_order(
    FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    // A guard such as `AND stock >= 4` has another value in each.
    opposite_locks(timeline, cycle, |held, wanted| held == wanted)
        .or_else(|| opposite_locks(timeline, cycle, |held, wanted| held.first() == wanted.first()))
}

fn opposite_locks(
    timeline: &Timeline<'_>,
    cycle: Waits,
    is_same_row: fn(&[String], &[String]) -> bool,
) -> Option<Explanation> {
    let locks_row = |lock: StepIndex, wanted: StepIndex| {
        let [lock, wanted] = [lock, wanted].map(|it| &timeline[it].statement);
        let is_exclusive = lock.kind == Kind::Write && !lock.facts.is_shared_lock;
        is_exclusive && lock.tables == wanted.tables && is_same_row(row(lock), row(wanted))
    };
    // A session's lock needs no transaction.
    let [own, rival] =
        [0, 1].map(|side| timeline.before(cycle[side]).find(|it| locks_row(*it, cycle[1 - side])));
    Some(in_opposite_orders([own?, rival?], cycle))
}

/// Each has written the table at which the other one waits. A pattern or a join hides which rows.
/// Case: `explain-pattern_deadlock`.
pub(super) fn table_order(
    FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    let [own, rival] = [0, 1].map(|side| {
        let table = timeline[cycle[1 - side]].statement.target.as_ref()?;
        timeline.before(cycle[side]).rfind(|write| {
            timeline[*write].statement.target.as_ref() == Some(table)
                && timeline[*write].has_effect()
                && timeline.share_transaction(*write, cycle[side])
        })
    });
    Some(in_opposite_orders([own?, rival?], cycle))
}

fn in_opposite_orders([own, rival]: [StepIndex; 2], [aborted, waiter]: Waits) -> Explanation {
    let cause = "The two take the same locks in opposite orders, so each waits for the other.";
    Explanation::new(cause, Advice::SortLocks).at(&[own, aborted]).beside([rival, waiter])
}

/// Both lock a row that does not exist, and then insert it.
///
/// ```text
/// A: SELECT FOR UPDATE -> no row,                                             INSERT
/// B:                              SELECT FOR UPDATE -> no row, INSERT (waits)
/// ```
pub(super) fn gap_lock(
    run @ FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    let [own, rival] = held(timeline, cycle, |lock, wanted| {
        let wanted = &timeline[wanted].statement;
        let lock = &timeline[lock];
        let locks_gap = lock.statement.kind == Kind::Write
            && !lock.statement.is_insert()
            && lock.reply.is_empty();
        let is_same_table =
            wanted.target.as_ref().is_some_and(|it| lock.statement.tables.contains(it));
        locks_gap && wanted.is_insert() && is_same_table
    })?;
    // An upsert of two different rows loses neither.
    let is_same_row = timeline[own].statement.full_text == timeline[rival].statement.full_text;
    let advice = if is_same_row && run.is_needed_insert(cycle[0]) {
        Advice::RetryTransaction
    } else if run.is_refused_serially(own) {
        Advice::InsertOrRefuse
    } else {
        Advice::InsertAndRead
    };
    let explanation = Explanation::new(
        "Both locked a row that does not exist. MySQL gives both a lock on that gap, and each blocks \
         the other's insert.",
        advice,
    );
    Some(explanation.at(&[own, cycle[0]]).beside([rival, cycle[1]]))
}

/// Both hold a shared lock on one row, and then want it exclusively.
///
/// ```text
/// A: SELECT FOR SHARE,                                  UPDATE
/// B:                   SELECT FOR SHARE, UPDATE (waits)
/// ```
pub(super) fn lock_upgrade(
    FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    let [victim, waiter] = cycle.map(|it| &timeline[it].statement);
    let is_one_row = victim.tables == waiter.tables && row(victim) == row(waiter);
    let only_table = victim.tables.first().filter(|_| victim.tables.len() == 1);
    let table =
        victim.target.as_ref().or(only_table).filter(|_| is_one_row && !victim.is_insert())?;
    let [own, rival] = held(timeline, cycle, |lock, _| {
        let lock = &timeline[lock].statement;
        // An insert reads the tables that its foreign keys refer to.
        let is_key_check = lock.is_insert()
            && overlap(Access::Set(&lock.footprint.reads), Access::Set(&victim.footprint.writes))
                != Overlap::None;
        let is_shared_read =
            lock.is_locking() && lock.facts.is_shared_lock && lock.tables.contains(table);
        is_key_check || is_shared_read
    })?;

    let cause = if timeline[own].statement.is_insert() {
        format!(
            "Each insert took a shared lock on the row of {table} that it refers to, so neither can lock that row exclusively."
        )
    } else {
        format!(
            "Both hold a shared lock on the row of {table}, so neither can lock it exclusively."
        )
    };
    let explanation = Explanation::new(cause, Advice::LockFirst);
    Some(explanation.at(&[own, cycle[0]]).beside([rival, cycle[1]]))
}

/// Both lock a range of a table by reading it, and then insert into that range.
///
/// ```text
/// A: SELECT max FOR SHARE,                                      INSERT
/// B:                       SELECT max FOR SHARE, INSERT (waits)
/// ```
pub(super) fn range_lock(
    run @ FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    let are_inserts = cycle.iter().all(|it| timeline[*it].statement.is_insert());
    let [own, rival] = locking_reads(timeline, cycle, |_| are_inserts)?;
    let read = &timeline[own].statement;
    // `FOR UPDATE` is no fix, because exclusive locks on one gap do not exclude each other.
    let is_running_number =
        read.facts.aggregates.contains(&Aggregate::Max) && !run.is_skipped_serially(cycle[0]);
    let advice = if is_running_number { Advice::CounterRow } else { Advice::LockCommonRow };
    let cause = format!(
        "Each read locked a range of {}, with the gaps between its rows, and each blocks the other's insert.",
        timeline[cycle[0]].statement.target.as_ref()?
    );
    Some(Explanation::new(cause, advice).at(&[own, cycle[0]]).beside([rival, cycle[1]]))
}

/// Both hold shared locks on the rows that they have read, and each then writes one of them.
///
/// ```text
/// A: SELECT rows 1, 2 FOR SHARE,                                                  UPDATE row 1
/// B:                             SELECT rows 1, 2 FOR SHARE, UPDATE row 2 (waits)
/// ```
pub(super) fn shared_rows(
    FailedRun { timeline, .. }: FailedRun<'_>,
    cycle: Waits,
) -> Option<Explanation> {
    let [own, rival] =
        locking_reads(timeline, cycle, |read| read.facts.is_shared_lock || !read.is_locking())?;
    let cause = "Each holds a shared lock on the rows that it has read, so neither can write what the other one has read.";
    let explanation = Explanation::new(cause, Advice::LockCommonRow);
    Some(explanation.at(&[own, cycle[0]]).beside([rival, cycle[1]]))
}

/// For each step of the cycle, a read of its transaction that has locked the table at which the
/// other one waits. At MySQL's `SERIALIZABLE`, a plain read locks too. That shows if the transaction
/// has sent nothing else that could hold a lock.
fn locking_reads(
    timeline: &Timeline<'_>,
    cycle: Waits,
    is_eligible: impl Fn(&Statement) -> bool,
) -> Option<[StepIndex; 2]> {
    let has_only_read = |read: StepIndex| {
        let mut own = timeline.all().filter(|it| timeline.share_transaction(*it, read));
        own.all(|it| {
            timeline[it].statement.kind != Kind::Write || is_from_wait(timeline, cycle, it)
        })
    };
    held(timeline, cycle, |read, wanted| {
        let statement = &timeline[read].statement;
        let has_lock = statement.is_locking() || timeline[read].is_read() && has_only_read(read);
        let is_same_table = !statement.tables.is_disjoint(&timeline[wanted].statement.tables);
        has_lock && is_same_table && is_eligible(statement)
    })
}

/// Whether a step is one of the cycle, or follows the one of its actor.
fn is_from_wait(timeline: &Timeline<'_>, cycle: Waits, step: StepIndex) -> bool {
    cycle.iter().any(|wait| timeline[*wait].slot == timeline[step].slot && step >= *wait)
}

/// The isolation level has prevented the race, and the operation died of the error that says so.
///
/// ```text
/// A: BEGIN, SELECT,                UPDATE -> serialization failure, 500
/// B:                UPDATE, COMMIT
/// ```
pub(super) fn missing_retry(
    run @ FailedRun { timeline, .. }: FailedRun<'_>,
) -> Option<Explanation> {
    let is_leftover = run.harm.verdict == Verdict::Leftover;
    let is_abort = |it: &StepIndex| match timeline[*it].reply.conflict() {
        Some(Conflict::Deadlock) => is_leftover,
        conflict => conflict == Some(Conflict::Serialization),
    };
    let failure = timeline.all().find(is_abort)?;
    let is_fatal = if is_leftover {
        // A retry would not undo a write that the operation skips when it comes second.
        let stays =
            |it| timeline.is_lasting(it) && run.is_harmful(it) && run.is_skipped_serially(it);
        timeline.has_failed(failure) && !timeline.before(failure).any(stays)
    } else {
        timeline.run.outcome.errors.contains_key(&timeline[failure].role())
    };
    let first = timeline.before(failure).find(|it| timeline.share_transaction(*it, failure));
    let label = timeline[first.unwrap_or(failure)].statement.label();
    let has_retried = timeline.after(failure).any(|it| timeline[it].statement.label() == label);
    let cause = format!(
        "The database aborted {}'s transaction in a conflict, and the code did not run it again.",
        timeline.actor(failure)
    );
    let steps = [first.unwrap_or(failure), failure];
    let twins = steps.iter().filter_map(|step| timeline.twin(*step));
    let explanation = Explanation::new(cause, Advice::RetryTransaction).at(&steps).beside(twins);
    (is_fatal && !has_retried).then_some(Explanation { hides_cycle: true, ..explanation })
}

/// ```text
/// A: INSERT (1), (2)
/// B:                 INSERT (2), (1)
/// ```
pub(super) fn opposite_inserts(run: FailedRun<'_>) -> Option<Explanation> {
    let cause = "Each insert locks its rows in the order of its `VALUES`.";
    let explanation =
        Explanation::new(cause, Advice::SortRows).at(&run.timeline.run.opposite_inserts()?);
    Some(Explanation { hides_cycle: true, ..explanation })
}
