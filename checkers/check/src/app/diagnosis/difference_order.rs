//! Orders the differences of a harm, so that a report leads with the one that matters most.

use crate::app::{
    diagnosis::failed_run::{self, FailedRun},
    judge::{
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        impact::{self, Impact},
    },
    model::{statement::parsed::Statement, step::StepIndex, word_lists},
};

/// Two longer values, such as times, say less than two amounts or two states.
const PLAIN_MAX: usize = 28;

pub(super) fn gravest_first(run: FailedRun<'_>, culprits: &[StepIndex]) -> Vec<RecordDiff> {
    let statements = Vec::from_iter(culprits.iter().map(|step| &run.timeline[*step].statement));
    let mut differences = run.harm.differences.clone();
    for difference in &mut differences {
        if let DiffKind::Changed { cells } = &mut difference.kind {
            cells.sort_by_key(|cell| {
                (
                    impact::is_bookkeeping(cell),
                    !cell.path.is_empty(),
                    cell.value.len() + cell.serial_value.len() > PLAIN_MAX,
                )
            });
        }
    }
    differences.sort_by_cached_key(|difference| rank(difference, &statements));
    differences
}

/// The least one leads. `statements` are those that the explanation blames.
fn rank(difference: &RecordDiff, statements: &[&Statement]) -> impl Ord + use<> {
    let table = &difference.name;
    let is_written = statements.iter().any(|statement| statement.writes_table(table));
    let is_used = statements.iter().any(|statement| statement.uses_table(table));
    let is_trace = !is_used && word_lists::QUEUES.has_part_of(table)
        || difference.row.iter().any(|(_, value)| failed_run::marks_log_entry(value));
    let surplus = match difference.kind {
        DiffKind::Extra { count, serial_count } => Some(count.saturating_sub(serial_count)),
        _ => None,
    };

    (
        Impact::of(difference),
        difference.source == Source::Table,
        // Two new rows with different keys may have nothing to do with each other.
        difference.is_in_key(),
        !is_used,
        is_trace,
        // Several rows too many are more than the trace of one step.
        surplus <= Some(1),
        !is_written,
        // In Redis, a new field says less than a wrong value.
        surplus.is_none() != (difference.source == Source::Redis),
    )
}
