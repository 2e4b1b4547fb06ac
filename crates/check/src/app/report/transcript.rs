//! A run as lines in the columns of its actors: all of it, or only its conflict.

use std::collections::BTreeSet;

use crate::app::{
    judge::comparison::record::{Effect, Source},
    model::{
        history::Event,
        ids::Slot,
        plan::FaultKind,
        statement::{parsed::Statement, reply::Reply, sql_facts::Kind},
        step::{Step, StepIndex, Tampering},
    },
    project::operation_pair::OperationPair,
    report::content::Line,
    results::finding::Finding,
};

/// A shorter statement is shown whole.
const BRIEF_MAX: usize = 60;
const DECIDING_MAX: usize = 2;

pub(super) struct Transcript<'a> {
    finding: &'a Finding,
    /// The slots that have a column.
    slots: Vec<Slot>,
    /// The lower-case columns of seeded rows that the run changed, or that differ.
    changed: BTreeSet<String>,
}

impl<'a> Transcript<'a> {
    pub(super) fn new(finding: &'a Finding) -> Self {
        let run = &finding.run;
        let mut slots = BTreeSet::from(Slot::OPERATIONS);
        slots.extend(run.performed().map(|(_, step)| step.slot));
        let updates = run
            .outcome
            .records
            .iter()
            .filter(|it| it.source == Source::Table && it.effect == Effect::Updated);
        let columns = updates.flat_map(|it| it.fields().filter(|(name, _)| !it.key.contains(name)));
        let mut changed: BTreeSet<String> = columns.map(|(name, _)| name.to_lowercase()).collect();
        let subjects = finding.harm.subjects().into_iter();
        changed.extend(subjects.filter_map(|it| Some(it.rsplit_once('.')?.1.to_lowercase())));
        // Bookkeeping decides nothing, unless it is all that changes.
        let is_bookkeeping = |it: &String| it.starts_with("updated") || it.contains("modified");
        if !changed.iter().all(is_bookkeeping) {
            changed.retain(|it| !is_bookkeeping(it));
        }
        Self { finding, slots: slots.into_iter().collect(), changed }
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
            Event::Crashed(_) => true,
            // After a failed write, the success is the harm.
            Event::Ended(slot) => {
                !run.outcome.succeeded.contains(&slot.role())
                    || run.fault.is_some_and(|fault| fault.kind == FaultKind::WriteError)
            }
            Event::Paused(_) | Event::Polled(_) | Event::Stalled(_) => false,
        };
        run.events.iter().filter(is_shown).filter_map(|event| self.line(*event)).collect()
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
            brief: self.brief(&step.statement),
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

    /// An ORM may prefix a column with its table.
    fn is_changed(&self, column: &str) -> bool {
        let column = column.to_lowercase();
        self.changed.iter().any(|it| column == *it || column.ends_with(&format!("_{it}")))
    }

    fn result(&self, step: &Step) -> Option<String> {
        let summary = match &step.reply {
            Reply::Rows { columns, .. } if columns.len() <= DECIDING_MAX => {
                step.reply.summary(|it| it.chars().all(|it| it.is_alphanumeric() || it == '_'))
            }
            Reply::Rows { columns, .. } => {
                let deciding: Vec<&String> =
                    columns.iter().filter(|it| self.is_changed(it)).take(DECIDING_MAX).collect();
                step.reply.summary(|name| deciding.iter().any(|it| *it == name))
            }
            reply => reply.summary(|_| false),
        };
        match step.tampering {
            Some(Tampering::Reject) => Some("ERROR, injected by Locklab".to_owned()),
            Some(Tampering::LoseReply) => Some("done, but the reply is lost".to_owned()),
            _ => Some(summary).filter(|it| !it.is_empty()),
        }
    }

    /// A long statement without its joins, and without the columns that stay as they are.
    fn brief(&self, statement: &Statement) -> String {
        let text = &statement.compact_text;
        let upper = text.to_ascii_uppercase();
        if text.chars().count() <= BRIEF_MAX || statement.kind > Kind::Write {
            return text.clone();
        }
        let filter = upper.rfind(" WHERE ").unwrap_or(text.len());
        let clause = |keyword: &str| {
            upper.find(keyword).filter(|at| *at < filter).map(|at| at + keyword.len())
        };
        match (upper.split(' ').next(), clause(" SET "), clause(" JOIN ")) {
            (Some("UPDATE"), Some(start), _) if start <= filter => {
                let all: Vec<&str> = text[start..filter].split(", ").collect();
                let is_deciding =
                    |it: &&str| self.is_changed(it.split('=').next().unwrap_or_default().trim());
                let kept: Vec<&str> = all.iter().copied().filter(is_deciding).collect();
                if kept.is_empty() || kept.len() == all.len() {
                    return text.clone();
                }
                format!("{}{}, …{}", &text[..start], kept.join(", "), &text[filter..])
            }
            (Some("SELECT"), _, Some(join)) => {
                let head = text[..join - " JOIN ".len()]
                    .trim_end_matches(" OUTER")
                    .trim_end_matches(" INNER")
                    .trim_end_matches(" LEFT");
                format!("{head} …{}", &text[filter..])
            }
            _ => text.clone(),
        }
    }
}
