//! Names the anomaly of a cycle that begins with a stale read, and chooses the advice.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        conflicting::{Conflicting, StaleRead},
        explanation::{Anomaly, Candidate, Explanation},
        graph::{Cycle, DependencyKind},
        locks,
        overlap::{self, Overlap},
        timeline::Timeline,
    },
    model::{
        statement::{
            dialect::Dialect,
            reply::{Conflict, Reply},
            sql_facts::{Aggregate, Kind, Verb},
            sql_tokenizer::Assignment,
        },
        step::{Step, StepIndex},
    },
};

const SERIALIZABLE: &str = "run the transaction at `SERIALIZABLE`, and retry it when it fails";

/// The most further reads that are shown, and tried with `FOR UPDATE`.
const READS_MAX: usize = 3;
/// The most further writes that are shown, if it is unknown which one a read has missed.
const WRITES_MAX: usize = 2;

pub(super) fn explain(conflicting: Conflicting<'_>) -> Option<Explanation> {
    let Conflicting { timeline, graph, cycle, .. } = conflicting;
    let read = cycle.out.from;
    // A copy that a later write of its source relies on is a read like any other.
    let is_plain_read = timeline[read].statement.is_copy
        && cycle.back.kind == DependencyKind::WriteWrite
        && timeline.time(read) < timeline.time(cycle.back.to);
    let is_hidden = overlap::has_hidden_check(&timeline[read]) && !is_plain_read;
    let write = decided_write(conflicting).filter(|_| !is_hidden).unwrap_or(read);
    let stale = StaleRead { read, write, missed: cycle.out.to };
    let explanation = match locks::explain(timeline, stale, graph.is_after_commit(&cycle.out)) {
        Some(explanation) => explanation,
        None if is_hidden => one_statement(timeline, stale).at(&[read]),
        None => locks::note_different_keys(
            timeline,
            stale,
            without_lock(conflicting, stale)?.at(&[read, write]),
        ),
    };
    let twins = [read, write].into_iter().filter_map(|step| timeline.twin(step));
    let other_reads: Vec<StepIndex> =
        graph.stale_reads(cycle.out, write).into_iter().take(READS_MAX).collect();
    let culprits: BTreeSet<StepIndex> =
        explanation.culprits.iter().chain(&other_reads).copied().collect();
    let other_writes = graph.alternative_writes(cycle.out).take(WRITES_MAX);
    Some(explanation.at(&Vec::from_iter(culprits)).beside(twins).beside(other_writes))
}

/// The victim's later write that best explains the harm.
fn decided_write(
    Conflicting { timeline, harmed, cycle: Cycle { out, back }, .. }: Conflicting<'_>,
) -> Option<StepIndex> {
    let is_candidate = |write: &StepIndex| {
        let statement = &timeline[*write].statement;
        let is_own_key = statement.kind != Kind::Redis || *write == back.to || harmed.is_empty();
        (timeline[*write].has_effect() || *write == back.to && statement.may_change()) && is_own_key
    };
    timeline.after(out.from).filter(is_candidate).min_by_key(|write| {
        let is_harmful = harmed.is_written_by(&timeline[*write]);
        let is_call = timeline[*write].statement.kind == Kind::Call;
        (!(is_harmful && is_call), *write != back.to, !is_harmful, timeline.time(*write))
    })
}

fn without_lock(conflicting: Conflicting<'_>, stale: StaleRead) -> Option<Explanation> {
    let Conflicting { timeline, graph, cycle: Cycle { out, back }, .. } = conflicting;
    let StaleRead { read, write, missed } = stale;
    let [reader, writer, rival_write] = [read, write, missed].map(|step| &timeline[step].statement);
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    let table = read_table(timeline, stale).unwrap_or("the data");
    let moment = moment(timeline, stale);
    let is_aggregate = !reader.facts.aggregates.is_empty();
    let overwrites = back.kind == DependencyKind::WriteWrite
        && overwrites(&timeline[back.from], &timeline[back.to]);
    let explanation = if reader.facts.verb == Verb::Delete && rival_write.is_insert() {
        Explanation::new(
            Anomaly::WriteSkew,
            format!("{victim}'s `DELETE` did not see the rows that {rival} inserted."),
            "Lock the parent row with `FOR UPDATE` before the `DELETE`, in one transaction with the inserts.",
        )
    } else if graph.is_after_commit(&out) {
        after_commit(timeline, stale)
    } else if back.kind == DependencyKind::WriteRead && overlap::is_read(&timeline[back.to]) {
        let start = if timeline.share_transaction(missed, back.from) || missed == back.from {
            "Read"
        } else {
            "Commit the writes in one transaction, and read"
        };
        let advice = format!(
            "{start} both values in one statement, or in one transaction at `REPEATABLE READ`."
        );
        Explanation::new(
            Anomaly::ReadSkew,
            format!(
                "One of {victim}'s reads saw a write of {rival}, and another one missed a write of {rival}."
            ),
            advice,
        )
    } else if read == write {
        return None;
    } else if reader.kind == Kind::Redis {
        let advice = "Read and write the key in one command, such as `INCR`, `GETDEL` or `SET key token NX PX ttl`, or in a Lua script.";
        Explanation::new(
            Anomaly::CheckThenAct,
            format!(
                "{victim} had read the key before {rival} changed it, and acted on the old value."
            ),
            advice,
        )
        .beside([back.to])
    } else if overwrites && writer.is_insert() {
        let advice = "Compute the new value inside the upsert, from the stored column. `FOR UPDATE` cannot lock a row that does not exist.";
        Explanation::new(
            Anomaly::LostUpdate,
            format!(
                "{victim} had read {table} before {rival} {moment}, and then overwrote {rival}'s write."
            ),
            advice,
        )
    } else if overwrites
        && rival_write.is_insert()
        && writer.target != rival_write.target
        && conflicting.harmed.is_written_by(&timeline[write])
    {
        let advice = format!(
            "Change the total relative to its stored value, as in `SET n = n + 1`. Or lock the row of {} with `FOR UPDATE` first, and compute and store the total in that transaction.",
            writer.target.as_deref()?
        );
        Explanation::new(
            Anomaly::LostUpdate,
            format!(
                "{victim} had read {table} before {rival} {moment}, and then overwrote {rival}'s write."
            ),
            advice,
        )
    } else if rival_write.is_insert()
        && !is_aggregate
        && timeline[read].reply.is_empty()
        && read_table(timeline, stale).is_some()
    {
        missing_row(conflicting, stale)
    } else if back.kind == DependencyKind::ReadWrite
        && overlap::of_writes(&timeline[missed], &timeline[back.to]) == Overlap::None
    {
        write_skew(timeline, stale)
    } else {
        one_row(conflicting, stale, overwrites)
    };
    Some(explanation)
}

/// The table of the missed write, if the read names it. What a view or a routine reads is unknown.
fn read_table<'t>(
    timeline: &'t Timeline<'_>,
    StaleRead { read, missed, .. }: StaleRead,
) -> Option<&'t str> {
    timeline[missed]
        .statement
        .target
        .as_deref()
        .filter(|table| timeline[read].statement.tables.contains(*table))
}

/// What the other actor did only after the stale read.
fn moment(timeline: &Timeline<'_>, StaleRead { read, missed, .. }: StaleRead) -> &'static str {
    if timeline.time(read) < timeline.time(missed) { "changed it" } else { "committed its change" }
}

/// Whether `later` stores a value of its client in a column that `earlier` has set.
fn overwrites(earlier: &Step, later: &Step) -> bool {
    let is_shared =
        |column: &str| earlier.statement.is_insert() || earlier.statement.clauses.assigns(column);
    later.statement.clauses.assignments.iter().any(|it| !it.is_relative && is_shared(&it.column))
}

fn after_commit(timeline: &Timeline<'_>, StaleRead { read, missed, .. }: StaleRead) -> Explanation {
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    if timeline.has_waited(read) {
        return Explanation::new(
            Anomaly::WriteSkew,
            format!(
                "{victim}'s read waited for a lock, but did not see the row that {rival} inserted meanwhile. `FOR UPDATE` locks only rows that exist."
            ),
            "Lock one row that both need, such as the parent row, and read with the next statement. For a number, use a sequence, or a counter row that one `UPDATE` increments.",
        );
    }
    let first = timeline.before(read).find(|earlier| timeline.share_transaction(*earlier, read));
    Explanation::new(
        Anomaly::OldSnapshot,
        format!("{victim} read after {rival}'s commit, but from a snapshot that its transaction had taken before."),
        "Run this transaction at `READ COMMITTED`, where each statement sees the latest commits. In MySQL, `FOR UPDATE` on that read does so too.",
    ).beside(first).trying((timeline.occurrence(read) == 0).then(|| Candidate::ForUpdate(timeline[read].statement.label())))
}

fn write_skew(
    timeline: &Timeline<'_>,
    StaleRead { read, write, missed }: StaleRead,
) -> Explanation {
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    let cause = format!(
        "{victim}'s read missed {rival}'s write, and {rival}'s read missed {victim}'s. They wrote different rows."
    );
    if timeline[read].statement.facts.aggregates.contains(&Aggregate::Max)
        && timeline[write].statement.is_insert()
    {
        return Explanation::new(
            Anomaly::WriteSkew,
            cause,
            "Take the value from a sequence, or from a counter row that one `UPDATE` increments.",
        );
    }
    let is_transaction = timeline.share_transaction(read, write);
    let scope = if is_transaction {
        "Before the check"
    } else {
        "In one transaction with the check and the write"
    };
    let advice = format!(
        "{scope}, lock one row that both need with `FOR UPDATE`, such as the parent row. Or {SERIALIZABLE}."
    );
    Explanation::new(Anomaly::WriteSkew, cause, advice)
        .trying(is_transaction.then_some(Candidate::Serializable))
}

fn one_statement(
    timeline: &Timeline<'_>,
    StaleRead { read, missed, .. }: StaleRead,
) -> Explanation {
    let statement = &timeline[read].statement;
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    let advice = if statement.is_insert() && statement.facts.has_not_exists {
        format!("Add a unique or an exclusion constraint for the condition. Or {SERIALIZABLE}.")
    } else {
        format!("Make the check lock a row that both need, with `FOR UPDATE`. Or {SERIALIZABLE}.")
    };
    let cause = format!(
        "{victim}'s statement makes a check of its own, and began before {rival}'s write was committed."
    );
    Explanation::new(Anomaly::WriteSkew, cause, advice).trying([Candidate::Serializable])
}

fn missing_row(
    Conflicting { timeline, baseline, .. }: Conflicting<'_>,
    StaleRead { read, write, missed }: StaleRead,
) -> Explanation {
    let [reader, writer] = [read, write].map(|step| &timeline[step].statement);
    let table = timeline[missed].statement.target.clone().unwrap_or_default();
    let mut cause = format!(
        "{} found no row in {table}, and acted on that, although {} inserted one.",
        timeline.actor(read),
        timeline.actor(missed)
    );
    if reader.is_locking() {
        cause += " `FOR UPDATE` locks only rows that exist.";
    }
    let explanation = |advice: String| Explanation::new(Anomaly::MissingRow, cause.clone(), advice);
    let mut seen = BTreeSet::new();
    let columns = Vec::from_iter(
        reader.clauses.equalities.iter().filter(|column| seen.insert(*column)).cloned(),
    );
    let serializable = timeline.share_transaction(read, write).then_some(Candidate::Serializable);
    if timeline[write].reply.conflict() == Some(Conflict::Constraint) {
        let method = match baseline.cast.project.db {
            Dialect::Postgres => {
                "insert with `ON CONFLICT DO NOTHING`, and then read the row again. The error itself would abort an open transaction."
            }
            Dialect::Mysql => {
                "insert with `ON DUPLICATE KEY UPDATE id = id`, and then read the row again with `FOR UPDATE`. At `REPEATABLE READ`, a plain read would still find no row."
            }
        };
        return explanation(format!("Keep the constraint, and handle its conflict: {method}"));
    }
    if writer.kind == Kind::Call {
        return explanation(format!(
            "Insert the row into {table} before the call, under a unique constraint, and make the call only if that succeeded."
        ));
    }
    if columns.is_empty() || reader.clauses.has_other_filter || reader.tables.len() > 1 {
        return explanation(format!("Lock a parent row with `FOR UPDATE` before the check, in one transaction with the insert. Or add a constraint that rejects the second row. Or {SERIALIZABLE}.")).trying(serializable);
    }
    explanation(format!("If only one such row may exist, add a unique constraint on {table} ({}), and handle its violation.", columns.join(", "))).trying([Candidate::UniqueIndex { table, columns }]).trying(serializable)
}

fn one_row(
    Conflicting { timeline, graph, harmed, cycle: Cycle { out, back }, .. }: Conflicting<'_>,
    StaleRead { read, write, missed }: StaleRead,
    overwrites: bool,
) -> Explanation {
    let [victim, rival] = [read, missed].map(|step| timeline.actor(step));
    let reader = &timeline[read].statement;
    let moment = moment(timeline, StaleRead { read, write, missed });
    let table = read_table(timeline, StaleRead { read, write, missed }).unwrap_or("the data");
    let last =
        [write, back.to].into_iter().max_by_key(|step| timeline.time(*step)).unwrap_or(write);
    let is_transaction = timeline.share_transaction(read, last);
    let other_reads: Vec<StepIndex> =
        graph.stale_reads(out, write).into_iter().take(READS_MAX).collect();
    let is_lockable = reader.facts.aggregates.is_empty() && !timeline[missed].statement.is_insert();
    let mut advice = match (is_lockable, other_reads.iter().any(|other| *other != read)) {
        (false, _) => "Before that read, lock a row that both need with `FOR UPDATE`",
        (true, true) => "Lock the row with `FOR UPDATE` at its first read",
        (true, false) => "Read the row with `FOR UPDATE`",
    }
    .to_owned();
    advice += if is_transaction { "." } else { ", in one transaction with the write." };
    if timeline[write].statement.kind == Kind::Call {
        advice += " If the service accepts an idempotency key, also send one that is the same for both, such as the row's id.";
    }
    let returns_it = |assignment: &Assignment| matches!(&timeline[read].reply, Reply::Rows { columns, .. } if columns.is_empty() || columns.iter().any(|name| name.to_lowercase().ends_with(&assignment.column)));
    // If both set the same state, such as 'shipped', the harm is in what they do besides.
    let sets_same_state = timeline[missed].statement.text == timeline[back.to].statement.text
        && !harmed.is_written_by(&timeline[back.to])
        && timeline[back.to]
            .statement
            .clauses
            .values
            .first()
            .is_some_and(|it| it.parse::<f64>().is_err());
    let is_lost = overwrites
        && !sets_same_state
        && timeline[missed].statement.target == timeline[back.to].statement.target
        && (harmed.is_written_by(&timeline[back.to])
            || write == back.to
                && timeline[write].statement.clauses.assignments.iter().any(returns_it));
    let explanation = if is_lost {
        Explanation::new(
            Anomaly::LostUpdate,
            format!(
                "{victim} had read {table} before {rival} {moment}, and then overwrote {rival}'s write."
            ),
            advice,
        )
    } else {
        Explanation::new(
            Anomaly::CheckThenAct,
            format!(
                "{victim} had read {table} before {rival} {moment}, and acted on the old value."
            ),
            advice,
        )
    };
    let mut reads = Vec::from_iter(
        other_reads
            .into_iter()
            .chain([read])
            .filter(|step| {
                is_lockable
                    && timeline[*step].statement.kind == Kind::Read
                    && timeline.share_transaction(*step, last)
            })
            .map(|step| timeline[step].statement.label()),
    );
    reads.dedup();
    explanation
        .trying(reads.into_iter().map(Candidate::ForUpdate))
        .trying(is_transaction.then_some(Candidate::Serializable))
}
