//! The tables, columns, keys and calls in which a finding has done harm, and the steps that wrote them.

use std::collections::BTreeSet;

use crate::app::{
    diagnosis::timeline::Timeline,
    judge::{
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        gravity,
        harm::Harm,
    },
    model::{
        statement::sql_facts::Verb,
        step::{Step, StepIndex},
        table,
    },
};

pub(super) struct Harmed {
    differences: Vec<RecordDiff>,
    /// The tables at which a statement failed with a conflict, as words of a statement.
    failed: BTreeSet<String>,
}

impl Harmed {
    pub(super) fn new(harm: &Harm, timeline: &Timeline<'_>) -> Self {
        let failed = timeline.all().filter(|step| timeline[*step].reply.conflict().is_some());
        Self {
            differences: harm.differences.clone(),
            failed: failed.filter_map(|step| timeline[step].statement.target.clone()).collect(),
        }
    }

    pub(super) fn has_table(&self, table: &String) -> bool {
        self.failed.contains(table)
            || self.differences.iter().any(|difference| {
                difference.source == Source::Table && table::word(&difference.name) == *table
            })
    }

    /// Whether the rows and the calls are right, and no statement has failed.
    pub(super) fn is_empty(&self) -> bool {
        self.failed.is_empty()
            && self
                .differences
                .iter()
                .all(|difference| matches!(difference.source, Source::Reply | Source::Redis))
    }

    /// Whether all of it is in logs or sessions.
    pub(super) fn is_bookkeeping(&self) -> bool {
        let names = self.differences.iter().map(|difference| &difference.name);
        names.chain(&self.failed).all(|name| gravity::is_log(name))
    }

    pub(super) fn is_written_by(&self, step: &Step) -> bool {
        step.statement.target.as_ref().is_some_and(|table| self.failed.contains(table))
            || self.differences.iter().any(|difference| writes(step, difference))
    }
}

/// The writes that left a difference: the last one of a wrong value, or each actor's last one of a
/// row or a call too many.
pub(super) fn damaging_writes(timeline: &Timeline<'_>, difference: &RecordDiff) -> Vec<StepIndex> {
    let candidates = timeline
        .all()
        .rev()
        .filter(|step| writes(&timeline[*step], difference) && timeline.is_lasting(*step));
    if let DiffKind::Extra { .. } = difference.kind {
        let mut slots = BTreeSet::new();
        return candidates.filter(|step| slots.insert(timeline[*step].slot)).collect();
    }
    let has_key = |step: &StepIndex| {
        if let (Source::Call, DiffKind::Changed { cells }) = (difference.source, &difference.kind) {
            let text = &timeline[*step].statement.text;
            return cells
                .iter()
                .any(|cell| text.contains(&format!("{}={}", cell.column, cell.value)));
        }
        difference
            .row
            .iter()
            .all(|(_, value)| timeline[*step].statement.clauses.values.contains(value))
    };
    Vec::from_iter(candidates.clone().find(has_key).or(candidates.clone().next()))
}

/// Whether a statement is of the kind that can have caused a difference.
fn writes(step: &Step, difference: &RecordDiff) -> bool {
    let statement = &step.statement;
    match difference.source {
        Source::Reply => false,
        Source::Redis => step.written_keys().any(|(_, key)| key == difference.name.as_bytes()),
        Source::Call | Source::Email => statement.call_name() == Some(&difference.name),
        Source::Table if statement.target != Some(table::word(&difference.name)) => false,
        Source::Table => match &difference.kind {
            DiffKind::Changed { cells } => {
                statement.is_insert()
                    || cells
                        .iter()
                        .any(|cell| statement.clauses.assigns(&cell.column.to_lowercase()))
            }
            DiffKind::Extra { .. } => {
                statement.is_insert()
                    || statement.clauses.assignments.is_empty()
                        && statement.facts.verb != Verb::Delete
            }
            DiffKind::Missing { .. } | DiffKind::Deleted | DiffKind::Kept => true,
        },
    }
}
