//! The run that is to be explained, and which of its steps have done the harm.

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        comparison::{
            record::Source,
            record_diff::{DiffKind, RecordDiff},
        },
        graph::Graph,
        harm::Harm,
        timeline::Timeline,
    },
    model::{
        statement::sql_facts::Verb,
        step::{Step, StepIndex},
        table,
    },
};

#[derive(Clone, Copy)]
pub(super) struct FailedRun<'a> {
    pub harm: &'a Harm,
    pub timeline: &'a Timeline<'a>,
    pub graph: &'a Graph<'a>,
    /// The tables at which a statement failed with a conflict, as words of a statement.
    pub conflict_tables: &'a BTreeSet<String>,
}

impl FailedRun<'_> {
    pub(super) fn harms_table(&self, table: &String) -> bool {
        let is_in_it =
            |diff: &RecordDiff| diff.source == Source::Table && table::word(&diff.name) == *table;
        self.conflict_tables.contains(table) || self.harm.differences.iter().any(is_in_it)
    }

    /// Whether the rows and the calls are right, and no statement has failed.
    pub(super) fn has_right_data(&self) -> bool {
        let mut sources = self.harm.differences.iter().map(|diff| diff.source);
        self.conflict_tables.is_empty()
            && sources.all(|it| matches!(it, Source::Reply | Source::Redis))
    }

    /// Whether a step writes what differs, or a table at which a statement failed.
    pub(super) fn is_harmful(&self, step: StepIndex) -> bool {
        let step = &self.timeline[step];
        step.statement.target.as_ref().is_some_and(|table| self.conflict_tables.contains(table))
            || self.harm.differences.iter().any(|difference| writes(step, difference))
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
