//! What a schedule that has passed may have done wrong all the same, because the comparison cannot
//! see it. Each is a gap.

use crate::{
    app::{
        judge::{
            baseline::Baseline,
            comparison::pattern::LooseCell,
            gap::{self, Gap, Gaps},
            graph::{Dependency, DependencyKind, Graph},
            outcome::Run,
            references::Reference,
            timeline::Timeline,
        },
        model::{statement::reply::Reply, step::Step},
    },
    engine::redis_command::KeyId,
};

/// A read with at most this many columns wants each of them.
const NARROW_READ_MAX: usize = 3;

/// Adds what the comparison could not see in a schedule that has passed.
pub(crate) fn add(gaps: &mut Gaps, baseline: &Baseline<'_>, run: &Run) {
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

    let (reads, writes) = cyclic_steps(baseline, run);
    if has_generated_key && !reads.is_empty() {
        gap::add(gaps, Gap::UncomparedValue, ["a Redis key with a generated name".to_owned()]);
    }
    gap::add(gaps, Gap::StaleWrite, loose_cells(&matching, run, &reads, &writes));
}

/// The reads and the writes that may be part of a cycle.
fn cyclic_steps<'a>(baseline: &Baseline<'_>, run: &'a Run) -> (Vec<&'a Step>, Vec<&'a Step>) {
    let timeline = Timeline::new(run);
    let graph = Graph::new(&timeline, baseline);
    if graph.is_partial() {
        return run.steps.iter().partition(|step| !step.has_effect());
    }

    let mut reads = Vec::new();
    let mut writes = Vec::new();
    for Dependency { kind, from, to, .. } in graph.cyclic_edges() {
        match kind {
            DependencyKind::ReadWrite => reads.push(&run.steps[*from]),
            DependencyKind::WriteRead => reads.push(&run.steps[*to]),
            DependencyKind::WriteWrite => writes.extend([&run.steps[*from], &run.steps[*to]]),
        }
    }
    (reads, writes)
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
        write.statement.writes_table(cell.table)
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
