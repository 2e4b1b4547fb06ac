//! What a schedule that has passed may have done wrong all the same, because the comparison cannot
//! see it. Each is a gap.

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::pattern::{LooseCell, Uncompared},
            gap::{self, Gap, Gaps},
            graph::{Dependency, DependencyKind, Graph},
            outcome::Run,
            references::Reference,
            timeline::Timeline,
        },
        model::{statement::reply::Reply, step::Step, table},
    },
    engine::{redis_command::KeyId, text::shorten},
};

/// A read with at most this many columns wants each of them.
const NARROW_READ_MAX: usize = 3;

/// Adds what the comparison could not see in a schedule that has passed.
pub(crate) fn add_of_pass(gaps: &mut Gaps, baseline: &Baseline<'_>, run: &Run) {
    let matching = baseline.references.matching(&run.outcome);
    if matching.is_empty() {
        return;
    }
    if matching.iter().all(|reference| reference.pattern.is_ambiguous(run.outcome.sample())) {
        gaps.entry(Gap::AmbiguousRows).or_default();
    }
    let is_generated = |key: KeyId| {
        run.outcome.keys.contains_key(&key)
            && !baseline.has_fixed_name(&key)
            && matching.iter().all(|reference| reference.key_pattern(&key).is_none())
    };
    let own_steps = run.steps.iter().filter(|step| step.slot.is_operation());
    let has_generated_key = own_steps.flat_map(Step::written_keys).any(is_generated);
    let has_loose_cell = matching.iter().any(|it| it.pattern.loose_cells().next().is_some());
    if run.plan.pauses.is_empty() || !has_generated_key && !has_loose_cell {
        return;
    }
    let timeline = Timeline::new(run);
    let mut reads = Vec::new();
    let mut writes = Vec::new();
    for Dependency { kind, from, to, .. } in Graph::new(&timeline, baseline).cyclic_edges() {
        match kind {
            DependencyKind::ReadWrite => reads.push(&run.steps[*from]),
            DependencyKind::WriteRead => reads.push(&run.steps[*to]),
            DependencyKind::WriteWrite => writes.extend([&run.steps[*from], &run.steps[*to]]),
        }
    }
    if has_generated_key && !reads.is_empty() {
        gap::add(gaps, Gap::UncomparedValue, ["a Redis key with a generated name".to_owned()]);
    }
    gap::add(gaps, Gap::StaleWrite, loose_cells(&matching, run, &reads, &writes));
}

/// Adds the values that the operations read and write, and in which any value would pass.
pub(crate) fn add_of_baseline(gaps: &mut Gaps, baseline: &Baseline<'_>) {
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
                .map(key_name),
        );
    }
}

fn is_read_and_written(baseline: &Baseline<'_>, cell: &Uncompared) -> bool {
    let table = table::word(&cell.table);
    let column = cell.column.to_lowercase();
    let steps = baseline.serial.iter().flat_map(|run| &run.steps);
    let mut uses = steps.filter(|step| step.statement.tables.contains(&table));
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

pub(super) fn key_name((_, key): &KeyId) -> String {
    format!("the Redis key {}", shorten(&String::from_utf8_lossy(key), 60))
}

/// The cells in which the `reads` and `writes` of a cycle could have left a wrong value that matches:
/// a hash, a short random code, a measured amount, or a time that is more than the time of the write.
fn loose_cells(
    matching: &[&Reference],
    run: &Run,
    reads: &[&Step],
    writes: &[&Step],
) -> Vec<String> {
    let sets = |write: &Step, cell: &LooseCell<'_>| {
        let column = cell.column.to_lowercase();
        write.statement.target == Some(table::word(cell.table))
            && write
                .statement
                .clauses
                .assignments
                .iter()
                .any(|it| it.column == column && !it.is_relative)
    };
    let is_derived_time = |cell: &LooseCell<'_>| {
        let column = cell.column.to_lowercase();
        // An ORM reads every column, and sets `updated_at` whatever it has read.
        let asks_for_it = |read: &Step| {
            read.statement.facts.may_read(&column)
                && matches!(&read.reply, Reply::Rows { first, .. } if first.len() <= NARROW_READ_MAX)
        };
        reads.iter().any(|read| {
            (read.statement.clauses.has_range || asks_for_it(read))
                && run.steps.iter().any(|write| write.slot == read.slot && sets(write, cell))
        })
    };
    let cells = matching.iter().flat_map(|reference| reference.pattern.loose_cells());
    cells
        .filter(|cell| match cell.is_present_time {
            true => is_derived_time(cell),
            false => !reads.is_empty() || writes.iter().any(|write| sets(write, cell)),
        })
        .map(|cell| format!("{}.{}", cell.table, cell.column))
        .collect()
}
