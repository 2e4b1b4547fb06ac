//! The gaps that the serial runs of a pair show together.

use std::collections::BTreeSet;

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::pattern::Uncompared,
            gap::{self, Gap, Gaps},
            success,
        },
        model::{ids::Role, redis_key, statement::reply::Reply, step::Step, table},
    },
    engine::redis_command::KeyId,
};

/// Adds the gaps that the serial runs show together.
pub(crate) fn add(gaps: &mut Gaps, baseline: &Baseline<'_>, background_tables: &BTreeSet<String>) {
    add_uncompared_values(gaps, baseline);
    let steps = || baseline.serial.iter().flat_map(|run| &run.steps).filter(|step| !step.is_poll);
    let written: BTreeSet<&String> = steps()
        .filter(|step| step.has_effect())
        .filter_map(|step| step.statement.target.as_ref())
        .collect();
    let is_written = |table: &&String| written.iter().any(|word| table::is_called(table, word));
    gap::add(gaps, Gap::BackgroundStatement, background_tables.iter().filter(is_written).cloned());
    let heartbeats = baseline.observer.ignored.heartbeats().iter().filter(is_written);
    gap::add(
        gaps,
        Gap::UncomparedValue,
        heartbeats.map(|table| format!("{table}, which the idle worker writes too")),
    );

    let mut work = baseline.alone(Role::A).steps_of(Role::A).filter(|step| step.has_effect());
    let unacknowledged =
        work.next().filter(|first| baseline.operations.is_retry && first.follows_response);
    gap::add(gaps, Gap::WriteAfterResponse, unacknowledged.map(|step| step.statement.text.clone()));
    let has_responses = baseline.serial.iter().any(|run| !run.exchanges.is_empty());
    if baseline.operations.project.serve.is_some() && !has_responses {
        gaps.entry(Gap::UnseenResponses).or_default();
    }

    for (role, operation) in baseline.operations.iter() {
        let success = baseline.observer.success(role);
        let has_worked = |role| {
            baseline
                .serial
                .iter()
                .any(|run| success::has_worked(run, role, operation, &baseline.observer.ignored))
        };
        let places =
            success::unclear_places(success, &baseline.serial, role, &baseline.observer.ignored);
        gap::add(gaps, Gap::UnclearSuccess, places);
        if baseline.operations.has_one_operation() && !has_worked(role) && has_worked(role.other())
        {
            gap::add(gaps, Gap::IdleBuyer, [baseline.operations.buyer(role).to_string()]);
        }
    }
}

/// Adds the values that the operations read and write, and in which any value would pass.
fn add_uncompared_values(gaps: &mut Gaps, baseline: &Baseline<'_>) {
    let references = &baseline.references.all;
    let cells = references.iter().flat_map(|reference| reference.pattern.uncompared());
    gap::add(
        gaps,
        Gap::UncomparedValue,
        cells.filter(|cell| is_read_and_written(baseline, cell)).map(|cell| cell.to_string()),
    );
    for reference in references {
        let is_blind =
            |key: &&KeyId| reference.key_pattern(key).is_some_and(|pattern| !pattern.is_compared());
        let keys = reference.samples[0].keys.keys().filter(is_blind);
        gap::add(
            gaps,
            Gap::UncomparedValue,
            keys.filter(|key| baseline.has_fixed_name(key) && !is_lock(baseline, key))
                .map(gap::key_name),
        );
    }
}

fn is_read_and_written(baseline: &Baseline<'_>, cell: &Uncompared) -> bool {
    let column = cell.column.to_lowercase();
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let reads_key = |step: &Step| {
        step.is_read()
            && step.statement.keys.iter().any(|key| redis_key::pattern(key) == cell.table)
    };
    if cell.row.is_some() && steps.clone().any(reads_key) {
        return true;
    }

    let mut uses = steps.filter(|step| step.statement.uses_table(&cell.table));
    let is_assigned =
        |step: &Step| step.statement.clauses.assignments.iter().any(|it| it.column == column);
    let is_read = |step: &Step| match &step.reply {
        Reply::Rows { columns, count: 1.., .. } => {
            step.statement.facts.may_read(&column)
                || columns.iter().any(|name| name.to_lowercase().ends_with(&column))
        }
        _ => false,
    };
    (cell.row.is_some() || uses.clone().any(is_assigned)) && uses.any(is_read)
}

/// Whether a key is claimed and never read, so that its value is only a token.
fn is_lock(baseline: &Baseline<'_>, (_, key): &KeyId) -> bool {
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let mut uses = steps.filter(|step| step.statement.commands.iter().any(|(_, own)| own == key));
    uses.all(|step| {
        step.written_keys().next().is_some()
            && (step.statement.is_redis_claim() || !step.has_effect())
    })
}
