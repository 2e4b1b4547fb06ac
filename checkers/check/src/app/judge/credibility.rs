//! Whether runs show what they seem to. A refusal that the data does not explain, or a write that
//! left no trace, could hide a race.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::record::{self, Effect, Record},
            gap::{self, Gap, Gaps},
            outcome::Run,
            refusal, writes,
        },
        model::{
            behavior::ReplyDistance,
            exchange::Exchange,
            ids::Role,
            statement::{
                parsed::Statement,
                reply::Reply,
                sql_facts::{IfLocked, Verb},
            },
            step::Step,
        },
    },
    engine::text::shorten,
};

/// Adds a gap for each operation of a run that failed for a reason outside the data.
pub(crate) fn add_gaps(gaps: &mut Gaps, baseline: &Baseline<'_>, run: &Run) {
    for (&role, (status, _)) in run.outcome.refusals.iter().filter(|_| run.fault.is_none()) {
        let Some(status) = status else { continue };
        let cause = if fails_in_own_state(baseline, run, role) {
            "in the state in which it was recorded, as after a rate limit or an expired token"
        } else if run.steps_of(role).next().is_none() {
            "before its first statement, as from a rate limit in memory or an expired token"
        } else if reuses_generated_key(baseline, run, role) {
            "because both instances generated the same key, as from a block of ids in memory"
        } else {
            // Responses differ from run to run, so one is enough.
            let is_named = gaps.contains_key(&Gap::UnexplainedRefusal);
            let is_unexplained = !is_named && *status < 300 && is_new_refusal(baseline, run, role);
            gap::add(
                gaps,
                Gap::UnexplainedRefusal,
                is_unexplained.then(|| response(baseline, run, role)),
            );
            continue;
        };
        let name = baseline.operations.get(role).name.as_deref().unwrap_or("the operation");
        gap::add(gaps, Gap::UnreliableBaseline, [format!("{name} got {status} {cause}")]);
    }
}

/// Whether no conflict explains a refusal, and no serial run has its words.
fn is_new_refusal(baseline: &Baseline<'_>, run: &Run, role: Role) -> bool {
    let may_lack_lock =
        run.steps_of(role).any(|step| step.statement.facts.if_locked == IfLocked::Refuse);
    if run.plan.pauses.is_empty() || run.outcome.contended.contains(&role) || may_lack_lock {
        return false;
    }
    let reply = |run: &Run, role: Role| refusal::reply(run, role, &baseline.observer.generated);
    let serial = baseline
        .serial
        .iter()
        .flat_map(|run| run.outcome.refusals.keys().map(|role| reply(run, *role)));
    let serial = Vec::from_iter(serial);
    serial.is_empty() || reply(run, role).distance(&serial) == ReplyDistance::Wording
}

pub(super) fn response(baseline: &Baseline<'_>, run: &Run, role: Role) -> String {
    let text = run.exchanges_of(role).next_back().map(Exchange::describe).unwrap_or_default();
    shorten(&baseline.operations.project.secrets.mask_output(&text), 160)
}

/// A pair of recorded requests runs in the state before A's.
fn fails_in_own_state(Baseline { operations, .. }: &Baseline<'_>, run: &Run, role: Role) -> bool {
    let owns_state = role == Role::A || operations.has_one_operation();
    let runs_first = run.plan.pauses.is_empty() && run.plan.order.first() == Some(&role);
    operations.get(role).recorded().is_some() && owns_state && runs_first
}

/// Whether an insert collided on a primary key that no statement had returned, and that the other
/// serial order does not use.
fn reuses_generated_key(baseline: &Baseline<'_>, run: &Run, role: Role) -> bool {
    let Some(Step { statement, .. }) = run.fatal_violation(role) else { return false };
    let is_returned = |key: &String| {
        run.steps_of(role)
            .any(|step| matches!(&step.reply, Reply::Rows { first, .. } if first.contains(key)))
    };
    let mirrored = keys(baseline.starting_with(role), statement);
    let is_generated = |key: &String| statement.clauses.values.contains(key) && !is_returned(key);
    let has_other_key =
        !mirrored.is_empty() && keys(run, statement).difference(&mirrored).any(is_generated);
    run.plan.pauses.is_empty() && statement.is_insert() && has_other_key
}

/// The primary keys of the new rows in the table of an insert, if the insert sets them.
fn keys(run: &Run, insert: &Statement) -> BTreeSet<String> {
    let rows = run
        .outcome
        .effects()
        .filter(|row| row.effect == Effect::Inserted && insert.writes_table(&row.name));
    // Without a list of columns, an insert sets all of them.
    let sets = |row: &Record, key: &String| {
        let is_listed = |column: &String| insert.facts.mentions(&column.to_lowercase());
        is_listed(key) || !row.fields().any(|(column, _)| is_listed(column))
    };
    let key = |row: &Record| match &row.key[..] {
        [column] if sets(row, column) => Some(record::text(&row.fields[column])),
        _ => None,
    };
    rows.filter_map(key).collect()
}

/// In a pair that has left no trace, a committed write that should have left one.
pub(crate) fn unobserved_write<'b>(baseline: &'b Baseline<'_>) -> Option<&'b Statement> {
    let run = baseline.starting_with(Role::A);
    // A temporary table or a lock's row is gone by the end.
    let may_undo = |step: &Step| {
        step.statement.facts.is_definition || step.statement.facts.verb == Verb::Delete
    };
    let is_missing = |step: &&Step| {
        let statement = &step.statement;
        let adds_row = statement.is_insert() && statement.clauses.assignments.is_empty();
        let updates_unknown_table =
            statement.target.is_none() && !statement.clauses.assignments.is_empty();
        (adds_row || updates_unknown_table)
            && writes::is_lasting_work(run, step, &baseline.observer.ignored)
    };
    let write = run.steps.iter().find(is_missing)?;
    (!baseline.has_effects() && !run.steps.iter().any(may_undo)).then_some(&write.statement)
}
