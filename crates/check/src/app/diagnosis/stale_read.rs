//! Finds the read whose outdated result decided a write, and names that anomaly.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::{
        explanation::{Anomaly, Candidate, Explanation},
        timeline::Timeline,
    },
    judge::baseline::Baseline,
    run::{
        ids::Slot,
        step::{Step, StepIndex},
    },
    statement::{
        parsed::Statement,
        reply::{Conflict, Reply},
        sql_facts::{Aggregate, Interior, Kind, Verb},
    },
    testbed::database::table,
};

const SERIALIZABLE: &str = "run the transaction at `SERIALIZABLE`, and retry it when it fails";

#[derive(Debug, Clone, Copy)]
pub(super) struct StaleRead {
    pub read: StepIndex,
    /// What the same actor then did.
    pub write: StepIndex,
    /// The other actor's write that the read missed.
    pub missed: StepIndex,
}

/// The best candidate. `harmed` has the tables that differ.
pub(super) fn find(
    timeline: &Timeline<'_>,
    harmed: &BTreeSet<String>,
    baseline: &Baseline<'_>,
    is_ignored: &dyn Fn(&Step) -> bool,
) -> Option<StaleRead> {
    let paused = timeline.paused();
    let candidates = timeline.all().filter(|it| !is_ignored(&timeline[*it])).filter_map(|read| {
        let step = &timeline[read];
        let footprint = &step.statement.footprint;
        let is_hidden = step.statement.interior == Interior::HiddenCheck
            || step.statement.interior == Interior::CheckedWrite;
        if footprint.reads.is_empty() && !is_hidden
            || step.statement.kind == Kind::Write && !is_hidden && !step.statement.facts.has_select
        {
            return None;
        }
        let is_stale = staleness(timeline, read, baseline);
        let rivals = timeline.of_others(read).filter(|it| {
            let writes = &timeline[*it].statement.footprint.writes;
            let is_unseen = timeline.visible_at(*it).is_some_and(|at| {
                at > timeline.time(read) || step.transaction.is_some() && is_stale == Some(true)
            });
            let is_twin = is_hidden && timeline[*it].statement.label() == step.statement.label();
            timeline[*it].has_effect()
                && (is_twin || is_unseen && footprint.reads.shares_resource(writes))
        });
        let shares_key =
            |it: &StepIndex| footprint.reads.shares_key(&timeline[*it].statement.footprint.writes);
        // The other actor has run the same code, and made the same decision.
        let is_mirrored =
            |it: &StepIndex| timeline.twin(*it).is_some_and(|it| timeline[it].slot == step.slot);
        let missed = rivals
            .clone()
            .find(|it| is_mirrored(it) && (shares_key(it) || step.slot.is_worker()))
            .or_else(|| rivals.clone().find(shares_key))
            .or(rivals.clone().next().filter(|_| is_stale == Some(true) || is_hidden))?;
        let write = decided_write(timeline, read, harmed).or(is_hidden.then_some(read))?;
        let is_harmed = !step.statement.tables.is_disjoint(harmed);
        let is_paused = paused.is_some_and(|it| {
            timeline[it].slot == step.slot && timeline.time(read) <= timeline.time(it)
        });
        let is_later = timeline.time(missed) < timeline.time(write);
        let is_stored = stores_total(step, &timeline[write]);
        let score = (
            is_stale == Some(true),
            is_stored,
            is_harmed,
            is_later,
            is_paused,
            timeline.time(read),
        );
        (is_stale != Some(false)).then_some((score, StaleRead { read, write, missed }))
    });
    candidates.max_by_key(|(score, _)| *score).map(|(_, it)| it)
}

fn is_aggregate(statement: &Statement) -> bool {
    !statement.facts.aggregates.is_empty()
}

/// Whether an `UPDATE` stores the very total that a read has computed.
fn stores_total(read: &Step, write: &Step) -> bool {
    let Reply::Rows { first, .. } = &read.reply else { return false };
    let clauses = &write.statement.clauses;
    is_aggregate(&read.statement)
        && clauses.assignments.iter().any(|it| !it.is_relative)
        && clauses.values.iter().any(|it| first.contains(it) && !clauses.filter_values.contains(it))
}

/// Whether the read gets another result when its operation runs second. `None` if that is unknown.
fn staleness(timeline: &Timeline<'_>, read: StepIndex, baseline: &Baseline<'_>) -> Option<bool> {
    let step = &timeline[read];
    let label = step.statement.label();
    let occurrence =
        timeline.before(read).filter(|it| timeline[*it].statement.label() == label).count();
    let second = step.slot.is_operation().then(|| baseline.starting_with(step.role().other()))?;
    let same =
        second.steps_of(step.role()).filter(|it| it.statement.label() == label).nth(occurrence)?;
    // The rest of a long value, or of many rows, may differ unseen.
    let is_whole = match &step.reply {
        Reply::Rows { first, count, .. } => *count <= 1 && !first.iter().any(|it| it.contains('…')),
        _ => step.statement.kind == Kind::Redis,
    };
    (same.reply != step.reply || is_whole).then(|| same.reply != step.reply)
}

/// The later write that best explains the harm.
fn decided_write(
    timeline: &Timeline<'_>,
    read: StepIndex,
    harmed: &BTreeSet<String>,
) -> Option<StepIndex> {
    let step = &timeline[read].statement;
    let writes = timeline.after(read).filter(|it| {
        let write = &timeline[*it].statement;
        write.may_change()
            && (write.kind != Kind::Redis
                || write.footprint.writes.shares_key(&step.footprint.reads)
                || harmed.is_empty())
    });
    writes.min_by_key(|it| {
        let write = &timeline[*it].statement;
        let is_harmed = write.target.as_ref().is_some_and(|it| harmed.contains(it));
        let is_same = write.footprint.writes.shares_key(&step.footprint.reads);
        let is_call = write.call_name().is_some_and(|name| harmed.contains(&table::word(name)));
        (!is_call, !is_same, !is_harmed, timeline.time(*it))
    })
}

pub(super) fn explain(timeline: &Timeline<'_>, stale: StaleRead) -> Option<Explanation> {
    let StaleRead { read, write, missed } = stale;
    let [reader, writer, rival] = [read, write, missed].map(|it| &timeline[it].statement);
    let actor = timeline.actor(read);
    let other = timeline.actor(missed);
    let is_aggregate = is_aggregate(reader);
    let is_transaction = timeline.share_transaction(read, write);
    let serializable = is_transaction.then_some(Candidate::Serializable);
    let is_insert = |it: StepIndex| timeline[it].statement.is_insert();
    let overwrites = writer.clauses.assignments.iter().any(|it| !it.is_relative);
    let is_same_table = writer.target.as_ref().is_some_and(|it| reader.tables.contains(it));
    let explanation = if reader.kind == Kind::Redis {
        (writer.kind == Kind::Redis).then(|| redis_update(actor, other))?
    } else if read == write {
        one_statement(timeline, read)
    } else if is_aggregate && overwrites && !is_same_table && is_insert(missed) {
        let table = writer.target.as_deref()?;
        Explanation::new(
            Anomaly::LostUpdate,
            format!("{actor} stored a total that it had computed before {other}'s row existed."),
            format!(
                "Change the total relative to its stored value, as in `SET n = n + 1`. Or lock the row of \
                 {table} with `FOR UPDATE` first, and compute and store the total in that transaction."
            ),
        )
    } else if is_aggregate && reader.facts.aggregates.contains(&Aggregate::Max) && is_insert(write)
    {
        Explanation::new(
            Anomaly::WriteSkew,
            "Both read the same maximum, and derived their new value from it.",
            "Take the value from a sequence, or from a counter row that one `UPDATE` increments.",
        )
    } else if timeline[read].reply.is_empty() && !is_aggregate && is_insert(missed) {
        missing_row(timeline, stale)
    } else if is_aggregate || is_insert(missed) || is_other_row(timeline, stale) {
        let scope = if is_transaction {
            "Before the check"
        } else {
            "In one transaction with the check and the write"
        };
        Explanation::new(
            Anomaly::WriteSkew,
            format!("{actor}'s check covered a row that {other} wrote, but each wrote another row, so neither waited."),
            format!("{scope}, lock one row that both need with `FOR UPDATE`, such as the parent row. Or {SERIALIZABLE}."),
        )
        .trying(serializable)
    } else if reader.is_locking()
        || reader.tables.is_disjoint(&rival.tables)
        || matches!(timeline[read].reply, Reply::Rows { count: 0, .. })
    {
        return None;
    } else {
        let is_lost = is_same_table
            && overwrites
            && writer.clauses.assignments.iter().any(|own| {
                !own.is_relative
                    && rival.clauses.assignments.iter().any(|it| it.column == own.column)
            });
        one_row(timeline, stale, is_lost)
    };
    let twins = [read, write].into_iter().filter_map(|it| timeline.twin(it));
    Some(explanation.at(&[read, write]).beside(twins).beside([missed]))
}

/// Whether the two actors updated different rows of one table.
fn is_other_row(timeline: &Timeline<'_>, StaleRead { read, write, missed }: StaleRead) -> bool {
    let [own, rival] = [write, missed].map(|it| &timeline[it].statement);
    own.target == rival.target
        && own.clauses.filter_values != rival.clauses.filter_values
        && (own.label() == rival.label()
            || matches!(timeline[read].reply, Reply::Rows { count: 2.., .. }))
}

fn redis_update(actor: Slot, other: Slot) -> Explanation {
    Explanation::new(
        Anomaly::CheckThenAct,
        format!("{other} changed the key between {actor}'s read and {actor}'s write."),
        "Read and write the key in one command, such as `INCR`, `GETDEL` or `SET key token NX PX ttl`, or in a Lua script.",
    )
}

fn one_statement(timeline: &Timeline<'_>, step: StepIndex) -> Explanation {
    let statement = &timeline[step].statement;
    if statement.facts.verb == Verb::Create {
        return Explanation::new(
            Anomaly::CheckThenAct,
            "Both found that the object did not exist, and both created it.",
            "Take an advisory lock before that check, and hold it until the change is committed. `IF NOT EXISTS` alone does not prevent this.",
        );
    }
    let advice = if statement.is_insert() && statement.facts.has_not_exists {
        format!("Add a unique or an exclusion constraint for the condition. Or {SERIALIZABLE}.")
    } else {
        format!("Make the check lock a row that both need, with `FOR UPDATE`. Or {SERIALIZABLE}.")
    };
    Explanation::new(
        Anomaly::WriteSkew,
        "This one statement checks and then writes, and both copies checked before either committed.",
        advice,
    )
    .trying([Candidate::Serializable])
}

fn missing_row(
    timeline: &Timeline<'_>,
    StaleRead { read, write, missed }: StaleRead,
) -> Explanation {
    let [reader, writer] = [read, write].map(|it| &timeline[it].statement);
    let table = timeline[missed].statement.target.clone().unwrap_or_default();
    let mut cause = format!(
        "{} found no row in {table}, and {} inserted one before that was acted on.",
        timeline.actor(read),
        timeline.actor(missed)
    );
    if reader.is_locking() {
        cause += " `FOR UPDATE` locks only rows that exist.";
    }
    let explanation = |advice: String| Explanation::new(Anomaly::MissingRow, cause.clone(), advice);
    let mut columns = reader.clauses.equalities.clone();
    columns.dedup();
    let serializable = timeline.share_transaction(read, write).then_some(Candidate::Serializable);
    if timeline[write].reply.conflict() == Some(Conflict::Constraint) {
        return explanation(
            "Keep the constraint, and handle its conflict: insert with `ON CONFLICT DO NOTHING` (MySQL: `ON \
             DUPLICATE KEY UPDATE id = id`), and then read the row again. In PostgreSQL, the error would abort \
             the transaction."
                .to_owned(),
        );
    }
    if writer.kind == Kind::Call {
        return explanation(format!(
            "Insert the row into {table} before the call, under a unique constraint, and make the call only if that succeeded."
        ));
    }
    if !writer.clauses.assignments.is_empty() && writer.is_insert() {
        return Explanation::new(
            Anomaly::LostUpdate,
            "Both found no row, so the second upsert overwrote the first with a value from that read.",
            "Compute the new value inside the upsert, from the stored column. `FOR UPDATE` cannot lock a row that does not exist.",
        );
    }
    if columns.is_empty() || reader.clauses.has_other_filter || reader.tables.len() > 1 {
        return explanation(format!(
            "Lock a parent row with `FOR UPDATE` before the check, in one transaction with the insert. Or add a \
             constraint that rejects the second row. Or {SERIALIZABLE}."
        ))
        .trying(serializable);
    }
    explanation(format!(
        "If only one such row may exist, add a unique constraint on {table} ({}), and handle its violation.",
        columns.join(", ")
    ))
    .trying([Candidate::UniqueIndex { table, columns }])
    .trying(serializable)
}

fn one_row(
    timeline: &Timeline<'_>,
    StaleRead { read, write, missed }: StaleRead,
    is_lost: bool,
) -> Explanation {
    let actor = timeline.actor(read);
    let other = timeline.actor(missed);
    let [reader, writer] = [read, write].map(|it| &timeline[it].statement);
    let last = timeline
        .twin(missed)
        .filter(|it| timeline[*it].slot == timeline[read].slot)
        .unwrap_or(write);
    let is_transaction = timeline.share_transaction(read, last);
    let mut advice = match is_transaction {
        true => "Read the row with `FOR UPDATE`.",
        false => "Read the row with `FOR UPDATE`, in one transaction with the write.",
    }
    .to_owned();
    if writer.kind == Kind::Call {
        advice += " If the service accepts an idempotency key, also send one that is the same for both, such as the row's id.";
    }
    let explanation = match is_lost {
        true => Explanation::new(
            Anomaly::LostUpdate,
            format!("{actor} overwrote {other}'s change, based on a read from before it."),
            advice,
        ),
        false => Explanation::new(
            Anomaly::CheckThenAct,
            format!("{actor} acted on a row that {other} changed after {actor} had read it."),
            advice,
        ),
    };
    let for_update = (reader.kind == Kind::Read).then(|| Candidate::ForUpdate(reader.label()));
    explanation
        .trying(for_update.into_iter().chain([Candidate::Serializable]).filter(|_| is_transaction))
}
