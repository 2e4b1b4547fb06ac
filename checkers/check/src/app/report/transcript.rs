//! A run as lines in the columns of its actors: all of it, or only its conflict.

use std::collections::BTreeSet;

use crate::app::{
    judge::comparison::{
        record::{Effect, Source},
        record_diff::DiffKind,
    },
    model::{
        history::Event,
        ids::Slot,
        plan::FaultKind,
        statement::{
            dialect::Dialect, parsed::Statement, reply::Reply, sql_facts::Kind,
            sql_tokenizer::VALUE_MAX,
        },
        step::{Step, StepIndex, Tampering},
    },
    project::operation_pair::OperationPair,
    report::{
        content::Line,
        sql_outline::{self, Focus},
    },
    results::finding::Finding,
};

/// A shorter statement is shown whole.
const BRIEF_MAX: usize = 60;
const DECIDING_MAX: usize = 2;

pub(super) struct Transcript<'a> {
    finding: &'a Finding,
    /// The slots that have a column.
    slots: Vec<Slot>,
    focus: Focus,
    dialect: Dialect,
}

impl<'a> Transcript<'a> {
    pub(super) fn new(finding: &'a Finding, dialect: Dialect) -> Self {
        let run = &finding.run;
        let mut slots = BTreeSet::from(Slot::OPERATIONS);
        slots.extend(run.performed().map(|(_, step)| step.slot));
        Self { finding, slots: slots.into_iter().collect(), focus: focus(finding), dialect }
    }

    pub(super) fn actors(&self, operations: &OperationPair<'_>) -> Vec<String> {
        // The heading of a column has its request, which would repeat the name of a recorded one.
        self.slots
            .iter()
            .map(|slot| {
                if operations.project.recording.is_some() {
                    slot.to_string()
                } else {
                    operations.title(*slot)
                }
            })
            .collect()
    }

    pub(super) fn schedule(&self) -> Vec<Line> {
        self.finding.run.events.iter().filter_map(|event| self.line(*event)).collect()
    }

    pub(super) fn conflict(&self) -> Vec<Line> {
        let Finding { run, diagnosis, .. } = self.finding;
        let is_shown = |event: &&Event| match **event {
            Event::Answered(index) | Event::Waited(index) => diagnosis.steps.contains(&index),
            Event::Crashed(_) | Event::LockExpired(_) => true,
            // After a failed write, the success is the harm.
            Event::Ended(slot) => {
                !run.outcome.succeeded.contains(&slot.role())
                    || run.fault.is_some_and(|fault| fault.kind == FaultKind::WriteError)
            }
            Event::Paused(_) | Event::Polled(_) | Event::Stalled(_) => false,
        };
        // A `BEGIN` conflicts with nothing. The whole schedule has it.
        let without_begin = |line: Line| {
            let step =
                line.step.map(|index| &run.steps[index]).filter(|it| it.preamble == ["BEGIN"]);
            match step.filter(|_| line.statement.is_some()) {
                Some(step) => Line { statement: Some(step.statement.full_text.clone()), ..line },
                None => line,
            }
        };
        let lines = run.events.iter().filter(is_shown).filter_map(|event| self.line(*event));
        lines.map(without_begin).collect()
    }

    fn line(&self, event: Event) -> Option<Line> {
        let run = &self.finding.run;
        let remark = |slot: Slot, text: &str| {
            Some(Line {
                actor: self.column(slot)?,
                remark: Some(text.to_owned()),
                ..Line::default()
            })
        };
        match event {
            Event::Answered(index) | Event::Waited(index)
                if run.steps[index].is_poll && run.steps[index].reply.is_empty() =>
            {
                None
            }
            Event::Answered(index) if run.events.contains(&Event::Waited(index)) => {
                let step = &run.steps[index];
                Some(Line {
                    result: self.result(step),
                    step: Some(index),
                    ..remark(step.slot, "resumes")?
                })
            }
            Event::Answered(index) => self.step(index, self.result(&run.steps[index])),
            Event::Waited(index) => self.step(index, Some("waits for a lock".to_owned())),
            Event::Paused(index) => remark(run.steps[index].slot, "paused"),
            Event::LockExpired(slot) => remark(slot, "its lock expires"),
            Event::Polled(slot) => remark(slot, "keeps retrying"),
            Event::Stalled(slot) => remark(slot, "waits outside the database"),
            Event::Crashed(slot) => remark(slot, "killed"),
            Event::Ended(slot) if run.outcome.succeeded.contains(&slot.role()) => {
                remark(slot, "succeeds")
            }
            Event::Ended(slot) => remark(slot, "fails"),
        }
    }

    fn column(&self, slot: Slot) -> Option<usize> {
        self.slots.iter().position(|it| *it == slot)
    }

    fn step(&self, index: StepIndex, result: Option<String>) -> Option<Line> {
        let step = &self.finding.run.steps[index];
        let preamble: String = step.preamble.iter().map(|it| format!("{it}; ")).collect();
        Some(Line {
            actor: self.column(step.slot)?,
            remark: None,
            statement: Some(preamble + &step.statement.full_text),
            outlines: if self.finding.diagnosis.steps.contains(&index) {
                self.outlines(&step.statement)
            } else {
                Vec::new()
            },
            action: action(step),
            is_culprit: self.finding.diagnosis.culprits.contains(&index),
            result,
            request: step
                .request
                .and_then(|it| self.finding.run.exchanges.get(it))
                .map(|it| it.request.clone()),
            source: self.finding.follow_up.sources.with_caller(&self.finding.run, index),
            comment: step.statement.comment.clone(),
            step: Some(index),
        })
    }

    /// The columns of a reply that differ or change, each with its name without the prefix of an ORM.
    fn deciding<'c>(&self, step: &Step, columns: &'c [String]) -> Vec<(&'c str, &'c str)> {
        let letters = |name: &str| name.replace('_', "").to_lowercase();
        let tables = Vec::from_iter(
            step.statement.tables.intersection(&self.focus.tables).map(|table| letters(table)),
        );
        let find = |name: &String| {
            let splits = columns.iter().filter_map(|column| {
                let (prefix, own) =
                    column.split_at_checked(column.len().checked_sub(name.len())?)?;
                let is_of_table = prefix.is_empty()
                    || prefix.ends_with('_')
                        && tables.iter().any(|table| {
                            letters(prefix)
                                .trim_end_matches('s')
                                .ends_with(table.trim_end_matches('s'))
                        });
                (own.eq_ignore_ascii_case(name) && is_of_table).then_some((column.as_str(), own))
            });
            splits.min_by_key(|(column, _)| column.len())
        };
        self.focus.columns.iter().filter_map(find).take(DECIDING_MAX).collect()
    }

    fn result(&self, step: &Step) -> Option<String> {
        let summary = match &step.reply {
            Reply::Rows { columns, .. }
                if columns.len() <= DECIDING_MAX
                    && (step.reply.summary(|_| true).len() <= VALUE_MAX
                        || self.deciding(step, columns).is_empty()) =>
            {
                step.reply.summary(|it| it.chars().all(|it| it.is_alphanumeric() || it == '_'))
            }
            Reply::Rows { columns, first, count, later } => {
                let deciding = self.deciding(step, columns);
                let name = |column: &String| {
                    deciding.iter().find(|(own, _)| own == column).map_or("", |it| it.1).to_owned()
                };
                let renamed = Reply::Rows {
                    columns: columns.iter().map(name).collect(),
                    first: first.clone(),
                    count: *count,
                    later: *later,
                };
                renamed.summary(|name| !name.is_empty())
            }
            reply => reply.summary(|_| false),
        };
        match step.tampering {
            Some(Tampering::Reject) => Some("ERROR, injected by Locklab".to_owned()),
            Some(Tampering::LoseReply) => Some("done, but the reply is lost".to_owned()),
            _ => Some(summary).filter(|it| !it.is_empty()),
        }
    }

    fn outlines(&self, statement: &Statement) -> Vec<String> {
        match &statement.compact_text {
            text if text.chars().count() <= BRIEF_MAX
                && !text.contains("::")
                && !text.contains(" AS ") =>
            {
                vec![text.clone()]
            }
            _ => sql_outline::of(statement, self.dialect, &self.focus),
        }
    }
}

/// The columns that differ come first, and then those of the seed that the run has changed.
fn focus(Finding { run, diagnosis, .. }: &Finding) -> Focus {
    let statements = || diagnosis.steps.iter().map(|step| &run.steps[*step].statement);
    let cells = diagnosis.differences.iter().flat_map(|difference| match &difference.kind {
        DiffKind::Changed { cells } => &cells[..],
        _ => &[],
    });
    let updates = run
        .outcome
        .records
        .iter()
        .filter(|it| it.source == Source::Table && it.effect == Effect::Updated);
    let changed = updates
        .flat_map(|it| it.fields().map(|(name, _)| name).filter(|name| !it.key.contains(name)));
    let mut columns = Vec::from_iter(
        cells.map(|cell| &cell.column).chain(changed).map(|name| name.to_lowercase()),
    );
    // Bookkeeping decides nothing, unless it is all that changes.
    let is_bookkeeping = |name: &String| name.contains("updated") || name.contains("modified");
    let has_others = !columns.iter().all(is_bookkeeping);
    let mut seen = BTreeSet::new();
    columns.retain(|name| {
        !(name.is_empty() || has_others && is_bookkeeping(name)) && seen.insert(name.clone())
    });
    let misses = diagnosis
        .culprits
        .iter()
        .map(|step| &run.steps[*step])
        .filter(|step| step.reply.is_empty());
    Focus {
        sought: misses.flat_map(|step| step.statement.clauses.equalities.clone()).collect(),
        tables: statements().filter_map(|statement| statement.target.clone()).collect(),
        columns,
        keys: statements().flat_map(|statement| statement.clauses.equalities.clone()).collect(),
    }
}

fn action(step: &Step) -> String {
    let Statement { kind, target, main_table, .. } = &step.statement;
    match (target, main_table, kind) {
        (Some(table), ..) => format!("Write to {table}"),
        (_, Some(table), _) if step.is_read() => format!("Read of {table}"),
        (_, Some(table), _) => format!("Statement on {table}"),
        (.., Kind::Redis) => "Redis command".to_owned(),
        (.., Kind::Call) => "Call".to_owned(),
        _ => step
            .statement
            .routine()
            .map_or("Statement".to_owned(), |name| format!("Call of {name}")),
    }
}
