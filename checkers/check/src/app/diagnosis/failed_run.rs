//! The run that is to be explained, and which of its steps have done the harm.

use std::collections::BTreeSet;

use crate::app::{
    judge::{
        comparison::{
            record::Source,
            record_diff::{Cell, DiffKind, RecordDiff},
        },
        data_keys,
        graph::Graph,
        harm::Harm,
        outcome::Run,
        timeline::Timeline,
    },
    model::{
        clock,
        ids::Role,
        redis_key,
        statement::{reply::Conflict, sql_facts::Verb},
        step::{Step, StepIndex},
        table::{self, Change},
        word_lists,
    },
};

#[derive(Clone, Copy)]
pub(super) struct FailedRun<'a> {
    pub harm: &'a Harm,
    pub timeline: &'a Timeline<'a>,
    pub graph: &'a Graph<'a>,
    /// The step that opens the race window, if that was measured.
    pub opener: Option<StepIndex>,
    /// The serial runs that start with A, and with B.
    pub serial: [&'a Run; 2],
    /// The tables at which a statement failed with a conflict, as words of a statement.
    pub conflict_tables: &'a BTreeSet<String>,
}

impl FailedRun<'_> {
    /// The serial run in which the operation of a step comes second. A worker has none.
    fn as_second(&self, step: StepIndex) -> Option<&Run> {
        let step = &self.timeline[step];
        step.slot.is_operation().then(|| self.serial[usize::from(step.role() == Role::A)])
    }

    /// Whether the operation of a step is refused when it comes second.
    pub(super) fn is_refused_serially(&self, step: StepIndex) -> bool {
        self.as_second(step)
            .is_some_and(|run| !run.outcome.succeeded.contains(&self.timeline[step].role()))
    }

    /// Whether its operation does not make this write when it comes second.
    pub(super) fn is_skipped_serially(&self, write: StepIndex) -> bool {
        let own = &self.timeline[write];
        let is_same =
            |step: &Step| step.statement.label() == own.statement.label() && step.has_effect();
        self.as_second(write).is_some_and(|run| !run.steps_of(own.role()).any(is_same))
    }

    /// Whether every serial run makes this insert more often than this run did. Skipping the insert
    /// would then lose a row, as with the first free slug. Case: `fix-free_slug`.
    pub(super) fn is_needed_insert(&self, write: StepIndex) -> bool {
        let own = &self.timeline[write].statement;
        let is_same = |step: &&Step| step.statement.label() == own.label() && step.has_effect();
        let count = |run: &Run| run.steps.iter().filter(is_same).count();
        own.is_insert() && self.serial.iter().all(|run| count(run) > count(self.timeline.run))
    }

    pub(super) fn is_cache(&self, key: &[u8]) -> bool {
        data_keys::is_cache(&[self.timeline.run, self.serial[0], self.serial[1]], key)
    }

    /// Whether a column holds a time that is no part of the harm, as an ORM's `updated_at` does.
    pub(super) fn is_timestamp(&self, table: &str, column: &str) -> bool {
        let state = &self.timeline.run.state;
        let rows = state.changes.iter().filter(|it| it.table.word() == table);
        let is_time = rows.flat_map(Change::cells).any(|(own, value)| {
            own.name.eq_ignore_ascii_case(column) && clock::offset(value, state.clock).is_some()
        });
        is_time && !self.wrong_cells().any(|cell| cell.column.eq_ignore_ascii_case(column))
    }

    pub(super) fn wrong_cells(&self) -> impl Iterator<Item = &Cell> {
        self.harm.differences.iter().flat_map(|difference| match &difference.kind {
            DiffKind::Changed { cells } => &cells[..],
            _ => &[],
        })
    }

    /// Whether a write that was turned down is so in a serial run too, where its operation goes on and
    /// succeeds. It then tells of no conflict.
    pub(super) fn is_routine_refusal(&self, write: StepIndex) -> bool {
        let own = &self.timeline[write];
        let goes_on = |run: &&Run| {
            let mut steps = run.steps_of(own.role());
            let twin = steps
                .by_ref()
                .filter(|step| step.statement.label() == own.statement.label())
                .nth(self.timeline.occurrence(write));
            twin.is_some_and(Step::is_turned_down)
                && steps.any(Step::has_effect)
                && run.outcome.succeeded.contains(&own.role())
        };
        own.is_turned_down() && self.serial.iter().any(goes_on)
    }

    /// The write after a step at which its operation failed for a constraint. If that was the commit, it is
    /// the last write before it.
    pub(super) fn failed_write(&self, step: StepIndex) -> Option<StepIndex> {
        let timeline = self.timeline;
        let violates =
            |later: &StepIndex| timeline[*later].reply.conflict() == Some(Conflict::Constraint);
        let failed = timeline.after(step).rfind(violates).filter(|_| timeline.has_failed(step))?;
        let writes = timeline.after(step).filter(|it| timeline[*it].statement.target.is_some());
        writes.take_while(|write| timeline.time(*write) <= timeline.time(failed)).last()
    }

    pub(super) fn harms_table(&self, table: &String) -> bool {
        let is_in_it =
            |diff: &RecordDiff| diff.source == Source::Table && table::is_called(&diff.name, table);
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
    let mut candidates = Vec::from_iter(
        timeline
            .all()
            .rev()
            .filter(|step| writes(&timeline[*step], difference) && timeline.is_lasting(*step)),
    );
    candidates.sort_by_key(|step| writes_log_entry(&timeline[*step]));
    let candidates = candidates.into_iter();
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
    Vec::from_iter(candidates.clone().find(has_key).or(candidates.as_slice().first().copied()))
}

/// One table may hold a log as well as the data. A type or a path then tells them apart.
pub(super) fn marks_log_entry(value: &str) -> bool {
    value.split('/').any(|word| word_lists::LOGS.has(word))
}

fn writes_log_entry(step: &Step) -> bool {
    step.statement.target.is_some()
        && step.statement.clauses.values.iter().any(|value| marks_log_entry(value))
}

/// Whether a statement is of the kind that can have caused a difference.
pub(super) fn writes(step: &Step, difference: &RecordDiff) -> bool {
    let statement = &step.statement;
    match difference.source {
        Source::Reply => false,
        Source::Redis => {
            let is_it = |key: &Vec<u8>| {
                difference.redis_key().is_some_and(|own| key == own.as_bytes())
                    || redis_key::pattern(key) == difference.name
            };
            !step.is_read() && statement.keys.iter().any(is_it)
        }
        Source::Call | Source::Email => statement.call_name() == Some(&difference.name),
        Source::Table if !statement.writes_table(&difference.name) => false,
        Source::Table => match &difference.kind {
            DiffKind::Changed { cells } => {
                statement.is_insert()
                    || cells
                        .iter()
                        .any(|cell| statement.clauses.assigns(&cell.column.to_lowercase()))
            }
            DiffKind::Extra { .. } => {
                let is_update_or_delete = !statement.clauses.assignments.is_empty()
                    || statement.facts.verb == Verb::Delete;
                statement.is_insert() || !is_update_or_delete
            }
            DiffKind::Missing { .. } | DiffKind::Deleted | DiffKind::Kept => true,
        },
    }
}
