//! Detects the anomalies of a cycle that begins with a stale read.
//!
//! In the examples, A is the victim and B is its rival. `anomalies.rs` tries the detectors in
//! order, so each one sees only the cycles that the earlier ones have not explained.

use std::{
    cmp::{self, Reverse},
    collections::BTreeSet,
};

use crate::app::{
    diagnosis::{
        blame::Cycle,
        explanation::{Advice, Candidate, Explanation},
        failed_run::FailedRun,
    },
    judge::{
        comparison::{
            record::{self, Record},
            record_diff::Cell,
        },
        graph::{Dependency, DependencyKind},
        timeline::{Time, Timeline},
    },
    model::{
        ids::Slot,
        overlap::{Access, Overlap, overlap},
        statement::{
            parsed::Statement,
            reply::{Conflict, Reply},
            sql_facts::{Aggregate, Kind, Verb},
            sql_tokenizer::Assignment,
        },
        step::{Step, StepIndex},
        verdict::Verdict,
    },
};

/// The most further writes that are shown, if it is unknown which one a read has missed.
const WRITES_MAX: usize = 2;

#[derive(Clone, Copy)]
pub(super) struct StaleRead<'a> {
    pub run: FailedRun<'a>,
    pub timeline: &'a Timeline<'a>,
    pub read: StepIndex,
    /// The victim's write that relied on the read. It equals `read` if no write followed, or if one
    /// statement both checks and writes.
    pub write: StepIndex,
    /// The rival's write that the read missed.
    pub missed: StepIndex,
    pub victim: Slot,
    pub rival: Slot,
    /// Whether `missed` was committed before the read returned.
    pub is_after_commit: bool,
    /// Whether the read is a check inside a write.
    is_hidden: bool,
    out: Dependency,
    /// The edge that closes the cycle. `back.to` is often `write`, but a failed write or a harmful
    /// outside call takes precedence as `write`.
    pub back: Dependency,
}

/// The statements of a [`StaleRead`]'s `read`, `write` and `missed` steps.
struct Statements<'a> {
    reader: &'a Statement,
    writer: &'a Statement,
    missed: &'a Statement,
}

impl<'a> StaleRead<'a> {
    pub(super) fn of(run: FailedRun<'a>, cycle: Cycle) -> Option<Self> {
        let Cycle { out, back } = cycle;
        let timeline = run.timeline;
        let read = out.from;
        // `INSERT … SELECT` counts as a plain read if the victim later overwrites the rival's
        // write. The race is then between two statements, not inside one.
        //   A: INSERT archive SELECT … FROM cart,             DELETE cart
        //   B:                                    INSERT cart
        let is_plain_read = timeline[read].statement.is_copy
            && back.kind == DependencyKind::WriteWrite
            && timeline.time(read) < timeline.time(back.to);
        let is_hidden = timeline[read].has_hidden_check() && !is_plain_read;

        (out.kind == DependencyKind::ReadWrite && !cycle.is_through_queue(timeline)).then(|| Self {
            run,
            timeline,
            read,
            write: run
                .failed_write(read)
                .or_else(|| decided_write(run, cycle))
                .filter(|_| !is_hidden)
                .unwrap_or(read),
            missed: out.to,
            victim: timeline.actor(read),
            rival: timeline.actor(out.to),
            is_after_commit: run.graph.is_after_commit(&out),
            is_hidden,
            out,
            back,
        })
    }

    /// Adds the steps that every explanation of a stale read shows.
    pub(super) fn complete(self, explanation: Explanation) -> Explanation {
        let Self { timeline, read, write, missed, .. } = self;
        let culprits = BTreeSet::from_iter(explanation.culprits.clone());
        let twins = [read, write].into_iter().filter_map(|step| timeline.twin(step));
        let is_alternative = |edge: &&Dependency| {
            let [own, other] = [missed, edge.to].map(|step| &timeline[step].statement);
            let is_other_write = other.target == own.target && other.label() != own.label();
            self.out.overlap == Overlap::Possible && edge.from == read && is_other_write
        };
        let other_writes =
            self.misses().filter(is_alternative).map(|edge| edge.to).take(WRITES_MAX);
        explanation.at(&Vec::from_iter(culprits)).beside(twins.chain(other_writes).chain([write]))
    }

    /// Where a read of the victim has missed a write of the rival.
    fn misses(self) -> impl Iterator<Item = &'a Dependency> {
        self.run.graph.edges.iter().filter(move |edge| {
            edge.kind == DependencyKind::ReadWrite
                && edge.overlap >= Overlap::Possible
                && [edge.from, edge.to].map(|step| self.timeline.actor(step))
                    == [self.victim, self.rival]
        })
    }

    fn statements(self) -> Statements<'a> {
        Statements {
            reader: &self.timeline[self.read].statement,
            writer: &self.timeline[self.write].statement,
            missed: &self.timeline[self.missed].statement,
        }
    }

    /// The table of the missed write, if the read names it. What a view or a routine reads is unknown.
    fn table(self) -> Option<&'a String> {
        let Statements { reader, missed, .. } = self.statements();
        missed.target.as_ref().filter(|table| reader.tables.contains(*table))
    }

    /// Whether the victim stores a value of its own in a column that the rival has set.
    fn overwrites(self) -> bool {
        let [earlier, later] =
            [self.back.from, self.back.to].map(|it| &self.timeline[it].statement);
        let table = later.target.as_deref().unwrap_or_default();
        let is_shared = |column: &str| {
            (earlier.is_insert() || earlier.clauses.assigns(column))
                && !self.run.is_timestamp(table, column)
        };
        self.back.kind == DependencyKind::WriteWrite
            && later.clauses.assignments.iter().any(|it| !it.is_relative && is_shared(&it.column))
            && !self.upserts_other_row()
    }

    /// Whether the victim's write is an upsert, and the rival's does not name the key of its row.
    fn upserts_other_row(self) -> bool {
        let [earlier, later] =
            [self.back.from, self.back.to].map(|it| &self.timeline[it].statement);
        let names = |statement: &Statement, row: &Record| {
            let mut key = row.fields().filter(|(name, _)| row.key.contains(name));
            key.all(|(_, value)| statement.full_text.contains(&*record::text(value)))
        };
        let is_written = |row: &&Record| later.writes_table(&row.name) && names(later, row);
        let mut rows = self.timeline.run.outcome.effects().filter(is_written);
        later.is_insert() && rows.any(|row| !names(earlier, row))
    }

    /// Whether the read has returned the row that the rival then changed, so that it could lock it.
    fn has_found_row(self) -> bool {
        let Statements { reader, missed, .. } = self.statements();
        let updates_it =
            !missed.clauses.assignments.is_empty() && self.out.overlap == Overlap::Certain;
        let returns_row = matches!(self.timeline[self.read].reply, Reply::Rows { count: 1.., .. })
            && reader.facts.aggregates.is_empty();
        returns_row && (!missed.is_insert() || updates_it)
    }

    /// For example, "A had read orders before B changed it".
    fn premise(self) -> String {
        let Self { timeline, victim, rival, .. } = self;
        let is_earlier = timeline.time(self.read) < timeline.time(self.missed);
        let moment = if is_earlier { "changed it" } else { "committed its change" };
        format!(
            "{victim} had read {} before {rival} {moment}",
            self.table().map_or("the data", |it| it)
        )
    }

    fn overwrite_cause(self) -> String {
        format!("{}, and then overwrote {}'s write.", self.premise(), self.rival)
    }

    fn explain(self, cause: String, advice: impl Into<Option<Advice>>) -> Explanation {
        Explanation::new(cause, advice).at(&[self.read, self.write])
    }

    fn serializable(self) -> Option<Candidate> {
        self.timeline.share_transaction(self.read, self.write).then_some(Candidate::Serializable)
    }
}

/// How well a write explains the harm. Fields are compared from top to bottom, and the greatest
/// rank wins.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct WriteRank {
    /// An outside call cannot be rolled back, so the fix has to take effect before it.
    is_harmful_call: bool,
    closes_cycle: bool,
    is_harmful: bool,
    time: Reverse<Time>,
}

/// The victim's later write that best explains the harm.
fn decided_write(run: FailedRun<'_>, Cycle { out, back }: Cycle) -> Option<StepIndex> {
    let timeline = run.timeline;
    let is_candidate = |write: &StepIndex| {
        let statement = &timeline[*write].statement;
        // A Redis write outside the cycle, such as a lock's release, explains no wrong row or call.
        let is_relevant =
            statement.kind != Kind::Redis || *write == back.to || run.has_right_data();
        let closes_cycle = *write == back.to && statement.may_change();
        (timeline[*write].has_effect() || closes_cycle) && is_relevant
    };
    timeline.after(out.from).filter(is_candidate).max_by_key(|write| {
        let is_harmful = run.is_harmful(*write);
        let is_call = timeline[*write].statement.kind == Kind::Call;
        WriteRank {
            is_harmful_call: is_harmful && is_call,
            closes_cycle: *write == back.to,
            is_harmful,
            time: Reverse(timeline.time(*write)),
        }
    })
}

/// One statement checks and writes, but its check cannot see an uncommitted write.
///
/// ```text
/// A: INSERT … WHERE NOT EXISTS,                                   COMMIT
/// B:                            INSERT … WHERE NOT EXISTS, COMMIT
/// ```
pub(super) fn check_inside_write(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { victim, rival, .. } = stale;
    let statement = stale.statements().reader;
    let subject =
        statement.routine().map_or("statement".to_owned(), |name| format!("call of {name}"));
    let cause = format!(
        "{victim}'s {subject} makes a check of its own, and began before {rival}'s write was committed."
    );
    stale
        .is_hidden
        .then(|| stale.explain(cause, Advice::Serializable).trying([Candidate::Serializable]))
}

/// Both actors replace a set of rows. A `DELETE` misses rows that appear later, so both sets stay.
///
/// ```text
/// A: DELETE tags,                          INSERT tags
/// B:              DELETE tags, INSERT tags
/// ```
pub(super) fn delete_missed_insert(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { victim, rival, .. } = stale;
    let Statements { reader, missed, .. } = stale.statements();
    let cause = format!("{victim}'s `DELETE` did not see the rows that {rival} inserted.");
    (reader.facts.verb == Verb::Delete && missed.is_insert())
        .then(|| stale.explain(cause, Advice::LockCommonRow))
}

/// A locking read waits for the rows that exist, and misses a row that is inserted meanwhile.
///
/// ```text
/// A:                    SELECT FOR UPDATE (waits),                -> only the old rows
/// B: SELECT FOR UPDATE,                            INSERT, COMMIT
/// ```
pub(super) fn insert_during_wait(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, victim, rival, .. } = stale;
    let cause = format!(
        "{victim}'s read waited for a lock, but did not see the row that {rival} inserted meanwhile. `FOR UPDATE` locks only rows that exist."
    );
    (stale.is_after_commit && timeline.has_waited(read))
        .then(|| stale.explain(cause, Advice::LockCommonRow))
}

/// The read follows the rival's commit, but uses the older snapshot of its transaction.
///
/// ```text
/// A: BEGIN, SELECT users,                          SELECT stock -> 1
/// B:                      UPDATE stock = 0, COMMIT
/// ```
pub(super) fn old_snapshot(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, victim, rival, .. } = stale;
    let first = timeline.before(read).find(|earlier| timeline.share_transaction(*earlier, read));
    let cause = format!(
        "{victim} read after {rival}'s commit, but from a snapshot that its transaction had taken before."
    );
    let lock = Candidate::ForUpdate(timeline[read].statement.label());
    let explanation = stale.explain(cause, Advice::ReadCommitted).beside(first);
    stale
        .is_after_commit
        .then(|| explanation.trying((timeline.occurrence(read) == 0).then_some(lock)))
}

/// The victim combines one value from before the rival's change with one from after it.
///
/// ```text
/// A: SELECT checking -> old,                                 SELECT savings -> new
/// B:                         UPDATE checking, UPDATE savings
/// ```
pub(super) fn read_skew(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, missed, back, victim, rival, .. } = stale;
    let is_one_commit = timeline.share_transaction(missed, back.from) || missed == back.from;
    let cause = format!(
        "One of {victim}'s reads saw a write of {rival}, and another one missed a write of {rival}."
    );
    if back.kind != DependencyKind::WriteRead || !timeline[back.to].is_read() {
        return None;
    }
    let reads = [stale.read, back.to].map(|step| &timeline[step].statement);
    // A snapshot only helps a victim that does not write what it reads. The serial runs show
    // whether it does, because in this run it may have failed before its write.
    let mut steps = stale.run.serial.iter().flat_map(|run| run.steps_of(victim.role()));
    let writes_read_table = steps.any(|step| {
        step.statement.target.iter().any(|table| reads.iter().any(|it| it.tables.contains(table)))
    });
    let is_redis = |read: &&Statement| read.kind == Kind::Redis;
    // Both reads use the same tables, and a single write came between them.
    let is_repeated_read = reads[0].tables == reads[1].tables && missed == back.from;
    let explanation = if reads.iter().all(is_redis) {
        stale.explain(cause, Advice::RedisScript)
    } else if reads.iter().any(is_redis) {
        // No snapshot or script covers both SQL and Redis.
        stale.explain(cause, None)
    } else if !writes_read_table {
        stale.explain(cause, Advice::OneSnapshot { is_one_commit })
    } else if is_repeated_read {
        with_row_lock(stale, cause)
    } else {
        stale.explain(cause, Advice::LockCommonRow)
    };
    Some(explanation.at(&[stale.read, back.to]))
}

/// The victim found no row, so its upsert replaces the rival's value. There was no row to lock.
///
/// ```text
/// A: SELECT -> no row,              INSERT … ON CONFLICT DO UPDATE SET n = 1
/// B:                   INSERT n = 1
/// ```
pub(super) fn overwriting_upsert(stale: StaleRead<'_>) -> Option<Explanation> {
    let Statements { writer, .. } = stale.statements();
    let advice = if stale.run.is_refused_serially(stale.write) {
        Advice::InsertOrRefuse
    } else {
        Advice::ComputeInUpsert
    };
    (stale.overwrites() && writer.is_insert() && !stale.has_found_row())
        .then(|| stale.explain(stale.overwrite_cause(), advice))
}

/// The victim stores a total of rows, of which the rival has added or changed one.
///
/// ```text
/// A: SELECT sum(lines) -> 5,                                UPDATE total = 5
/// B:                         INSERT lines, UPDATE total = 8
/// ```
pub(super) fn stale_total(stale: StaleRead<'_>) -> Option<Explanation> {
    let Statements { reader, writer, missed } = stale.statements();
    let is_total = missed.is_insert() || !reader.facts.aggregates.is_empty();
    let is_other_table = writer.target.is_some() && writer.target != missed.target;
    (stale.overwrites() && is_total && is_other_table && stale.run.is_harmful(stale.write))
        .then(|| stale.explain(stale.overwrite_cause(), Advice::LockCommonRow))
}

/// The victim acts on the absence of a row that the rival inserts. A row lock needs a row, so the
/// fix is usually a constraint, or a lock on another row.
///
/// ```text
/// A: SELECT users -> no row,              INSERT users
/// B:                         INSERT users
/// ```
pub(super) fn missing_row(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, write, victim, rival, .. } = stale;
    let Statements { reader, writer, missed } = stale.statements();
    let table = stale.table()?.clone();
    let has_found_nothing = reader.facts.aggregates.is_empty() && timeline[read].reply.is_empty();
    if !missed.is_insert() || !has_found_nothing {
        return None;
    }
    let mut cause = format!(
        "{victim} found no row in {table}, and acted on that, although {rival} inserted one."
    );
    if reader.is_locking() {
        cause += " `FOR UPDATE` locks only rows that exist.";
    }
    let mut seen = BTreeSet::new();
    let mut columns = reader.clauses.equalities.clone();
    columns.retain(|column| seen.insert(column.clone()));
    let is_retried = timeline.after(write).any(|later| {
        timeline[later].statement.label() == writer.label() && timeline.is_lasting(later)
    });
    let inserts_too = writer.target == missed.target && writer.is_insert();
    // If the victim also inserts when it runs second, a unique constraint would reject a valid row.
    let is_needed_row = victim.is_operation() && !stale.run.is_skipped_serially(write);

    Some(if timeline[write].reply.conflict() == Some(Conflict::Constraint) && !is_retried {
        let advice = if stale.run.is_needed_insert(write) {
            Advice::RetryFromRead
        } else if stale.run.is_refused_serially(write) {
            Advice::StopAfterViolation
        } else {
            Advice::InsertAndRead
        };
        stale.explain(cause, advice)
    } else if writer.kind == Kind::Call {
        stale.explain(cause, Advice::InsertBeforeCall { table })
    } else if inserts_too && is_needed_row
        || reader.is_by_unique_key
        || !seeks_one_row(&timeline[read], missed)
    {
        // A unique constraint would reject a valid row, exists already, or cannot express the check.
        stale.explain(cause, Advice::LockCommonRow).trying(stale.serializable())
    } else {
        let index = Candidate::UniqueIndex { table: table.clone(), columns: columns.clone() };
        let explanation = stale.explain(cause, Advice::UniqueConstraint { table, columns });
        explanation.trying([index]).trying(stale.serializable())
    })
}

/// Whether a read looks for one row by equal values, so that a unique index can enforce its check.
/// A read without a limit that returns another inserted column may leave part of the check to the
/// application. Here, a unique index on `ticket` would allow only one watcher:
///
/// ```text
/// read:   SELECT name FROM watchers WHERE ticket = 7
/// insert: INSERT INTO watchers (ticket, name) VALUES (7, 'ann')
/// ```
fn seeks_one_row(Step { statement, reply, .. }: &Step, insert: &Statement) -> bool {
    let Statement { clauses, tables, facts, .. } = statement;
    let is_by_equality =
        !clauses.equalities.is_empty() && !clauses.has_other_filter && tables.len() == 1;
    let is_limited = ["limit", "exists", "fetch"].iter().any(|word| facts.mentions(word));
    // A column after `RETURNING`, such as the id, is not one that the insert sets.
    let text = insert.full_text.to_lowercase();
    let inserted = text.split(" returning ").next().unwrap_or_default();
    let is_other_column = |column: &String| {
        let column = column.to_lowercase();
        let mut names = inserted.split(|it: char| !it.is_alphanumeric() && it != '_');
        names.any(|name| name == column) && !clauses.equalities.contains(&column)
    };
    let may_filter_in_code =
        matches!(reply, Reply::Rows { columns, .. } if columns.iter().any(is_other_column));
    is_by_equality && (is_limited || !may_filter_in_code)
}

/// Each actor misses the other's write. They write different rows, so no row lock makes one wait.
///
/// ```text
/// A: SELECT count -> 2,                                 UPDATE row 1
/// B:                    SELECT count -> 2, UPDATE row 2
/// ```
pub(super) fn write_skew(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, missed, back, victim, rival, .. } = stale;
    let Statements { reader, writer, .. } = stale.statements();
    let shared = overlap(Access::Write(&timeline[missed]), Access::Write(&timeline[back.to]));
    let is_rewritten = stale.run.graph.edges.iter().any(|edge| {
        (edge.kind, edge.overlap) == (DependencyKind::WriteWrite, Overlap::Certain)
            && [edge.from, edge.to].contains(&missed)
    });
    if back.kind != DependencyKind::ReadWrite || shared >= Overlap::Possible || is_rewritten {
        return None;
    }

    let subject = |read: StepIndex, write: StepIndex| {
        let table = timeline[write].statement.target.as_ref();
        let named = table.filter(|table| timeline[read].statement.tables.contains(*table));
        named.map(|table| format!(" of {table}")).unwrap_or_default()
    };
    let own = subject(stale.read, missed);
    let other = Some(subject(back.from, back.to)).filter(|other| *other != own).unwrap_or_default();
    let cause = format!(
        "{victim}'s read{own} missed {rival}'s write, and {rival}'s read{other} missed {victim}'s. They wrote different rows."
    );
    // A maximum that can refuse the insert, such as the highest bid, is no running number.
    let always_inserts = writer.is_insert() && !stale.run.is_skipped_serially(stale.write);
    if reader.facts.aggregates.contains(&Aggregate::Max) && always_inserts {
        return Some(stale.explain(cause, Advice::CounterRow));
    }
    Some(stale.explain(cause, Advice::LockCommonRow).trying(stale.serializable()))
}

/// The victim overwrites the rival's update with a value that is based on the stale read.
///
/// ```text
/// A: SELECT stock -> 5,                  UPDATE stock = 4
/// B:                    UPDATE stock = 4
/// ```
pub(super) fn lost_update(stale: StaleRead<'_>) -> Option<Explanation> {
    let StaleRead { timeline, read, write, back, .. } = stale;
    let [missed, last] = [stale.missed, back.to].map(|step| &timeline[step].statement);
    let is_read = |assignment: &Assignment| {
        let Reply::Rows { columns, .. } = &timeline[read].reply else { return false };
        columns.is_empty()
            || columns.iter().any(|name| name.to_lowercase().ends_with(&assignment.column))
    };
    // If both set the same state, such as 'shipped', nothing is lost: the harm is in what else they
    // do. The first value of an `UPDATE` is taken as that state, unless it is a number.
    let sets_same_state = missed.text == last.text
        && last.clauses.values.first().is_some_and(|value| value.parse::<f64>().is_err());
    // The victim writes back a column that it has read. If only a reply is wrong, the data matches
    // a serial order, so this alone shows no loss.
    let is_computed = stale.run.harm.verdict != Verdict::Reply
        && write == back.to
        && !sets_same_state
        && last.clauses.assignments.iter().any(is_read);
    // Both sold the last unit and stored 0. No cell differs, but there is one success too many.
    let has_data_of_one_success =
        stale.run.harm.verdict == Verdict::Race && stale.run.harm.differences.is_empty();
    let is_increment = |cell: &Cell| {
        let mut increments = last.clauses.assignments.iter().filter(|it| it.is_relative);
        increments.any(|it| it.column.eq_ignore_ascii_case(&cell.column))
    };
    // `SET n = n + 1` loses no update. If only such columns are wrong, both changes were applied.
    let mut cells = stale.run.wrong_cells().peekable();
    if cells.peek().is_some() && cells.all(is_increment) {
        return None;
    }
    let is_lost = stale.run.is_harmful(back.to) || is_computed || has_data_of_one_success;
    (stale.overwrites() && missed.target == last.target && is_lost)
        .then(|| with_row_lock(stale, stale.overwrite_cause()))
}

/// The fallback: the victim acts on a value that the rival has changed since.
///
/// ```text
/// A: SELECT status -> open,                           INSERT shipments
/// B:                        UPDATE status = cancelled
/// ```
pub(super) fn check_then_act(stale: StaleRead<'_>) -> Option<Explanation> {
    let cause = format!("{}, and acted on the old value.", stale.premise());
    let Statements { writer, missed, .. } = stale.statements();
    let is_duplicate = stale.timeline[stale.write].reply.conflict() == Some(Conflict::Constraint)
        && writer.is_insert()
        && missed.is_insert()
        && stale.timeline.has_failed(stale.write);
    Some(if is_duplicate && stale.run.is_refused_serially(stale.write) {
        stale.explain(cause, Advice::StopAfterViolation)
    } else {
        with_row_lock(stale, cause)
    })
}

/// Advises locking the row that was read, or a common row if the read has none to lock. A fix is
/// tried only inside a transaction, because a row lock ends with its transaction.
///
/// ```text
/// SELECT stock FROM products WHERE id = 1    => lock this row
/// SELECT count(*) FROM bookings              => lock a common row
/// ```
fn with_row_lock(stale: StaleRead<'_>, cause: String) -> Explanation {
    let StaleRead { timeline, read, write, back, .. } = stale;
    let Statements { reader, missed, .. } = stale.statements();
    let last = cmp::max_by_key(write, back.to, |step| timeline.time(*step));
    let is_transaction = timeline.share_transaction(read, last);
    // Unlike `has_found_row`, this also accepts a step whose reply is not a set of rows.
    let may_return_row = reader.facts.aggregates.is_empty()
        && !missed.is_insert()
        && !matches!(timeline[read].reply, Reply::Rows { count: 0, .. });
    let is_lockable = stale.has_found_row() || may_return_row;
    let can_try = is_lockable && is_transaction && reader.kind == Kind::Read;
    let lock = can_try.then(|| Candidate::ForUpdate(reader.label()));

    let advice = if is_lockable {
        let joined_table = stale.table().filter(|_| reader.tables.len() > 1).cloned();
        let has_lock = is_transaction && reader.is_locking() && !reader.facts.is_shared_lock;
        (!has_lock).then_some(Advice::LockRow { is_transaction, joined_table })
    } else {
        Some(Advice::LockCommonRow)
    };
    stale
        .explain(cause, advice)
        .trying(lock)
        .trying(is_transaction.then_some(Candidate::Serializable))
}
