//! Puts a finding together: its harm, its steps, and what to do about it.

use std::collections::BTreeSet;

use locklab_report::counted;

use crate::{
    app::{
        diagnosis::{
            explanation::{Candidate, FixResult, Trial},
            source_files::SourceLine,
        },
        judge::{
            comparison::{
                record::Source,
                record_diff::{Cell, DiffKind, RecordDiff},
            },
            graph::Dependency,
            impact::{Impact, Tier},
            outcome::Run,
        },
        model::{
            statement::{reply::Conflict, sql_facts::Kind},
            step::{Step, StepIndex},
            verdict::{Severity, Verdict},
            word_lists,
        },
        project::{operation::Operation, operation_pair::OperationPair},
        report::{
            advice_text,
            content::{DependencyContent, FindingContent, Fix, FixStatus, Line, Measurement},
            finding_title, lock_wording, masking, question,
            transcript::Transcript,
        },
        results::finding::{Finding, FollowUp},
    },
    engine::text::shorten,
};

const SOURCE_HINT: &str = "For source lines, make the application print the stack trace of an unexpected database error, \
    with the frames of your own code.";

const SHORT_ID_MAX: usize = 12;

pub(super) fn finding(finding: &Finding, operations: &OperationPair<'_>) -> FindingContent {
    let finding = &masking::finding(finding, operations.project);
    let Finding { harm, run, diagnosis, follow_up: FollowUp { sources, .. }, .. } = finding;
    let differences = finding_title::differences(finding);
    let transcript = Transcript::new(finding, operations.project.db.dialect());
    let explanation = diagnosis.explanation.as_ref();
    // No --ignore hides that other operations succeed than in any serial run.
    let can_ignore = !matches!(harm.verdict, Verdict::LostEvent | Verdict::Duplicate)
        && harm.differences.iter().all(|difference| Impact::of(difference) == Impact::Low)
        && harm.serial_successes == run.outcome.succeeded
        && harm.differences.iter().all(|it| !matches!(it.source, Source::Reply | Source::Redis));
    let subjects = harm.subjects();
    // A whole table includes its columns.
    let is_needed =
        |it: &&String| it.rsplit_once('.').is_none_or(|(table, _)| !subjects.contains(table));
    let ignore = subjects.iter().filter(is_needed).cloned().collect::<Vec<_>>().join(",");
    let conflict = if harm.verdict == Verdict::Order { Vec::new() } else { transcript.conflict() };
    let line = |step: StepIndex| conflict.iter().rposition(|line| line.step == Some(step));
    let dependency = |edge: &Dependency| {
        Some(DependencyContent { kind: edge.kind, from: line(edge.from)?, to: line(edge.to)? })
    };
    let measurement = diagnosis.opener.and_then(|opener| {
        let step = conflict.iter().position(|line| line.step == Some(opener))?;
        Some(Measurement { step, text: measured(finding, opener, &conflict[step]) })
    });
    let content = FindingContent {
        id: harm.verdict,
        label: finding_title::label(finding),
        relevance: finding_title::relevance(finding),
        measurement,
        severity: finding.severity,
        tier: Tier::of(harm),
        operations: operations.names(),
        pairs: Vec::from_iter(operations.names()),
        other_harms: Vec::new(),
        other_summaries: Vec::new(),
        dependencies: diagnosis.cycle.iter().filter_map(dependency).collect(),
        is_notable: is_notable(finding),
        title: finding_title::title(finding, operations, &differences),
        summary: finding_title::summary(finding, operations),
        differences,
        other_order: finding_title::other_order(finding),
        excerpts: if harm.verdict == Verdict::Order {
            Vec::new()
        } else {
            finding_title::evidence(run, operations)
        },
        actors: transcript.actors(operations),
        routes: operations.iter().map(|(_, operation)| telling_route(operation)).collect(),
        conflict,
        schedule: transcript.schedule(),
        anomaly: diagnosis.anomaly,
        cause: explanation.map(|it| it.cause.clone()),
        fix: fix(finding, operations),
        question: harm.ambiguity.as_ref().map(|it| question::of(it, operations.project)),
        advice: diagnosis.advice().map(Into::into),
        ignore: Some(ignore).filter(|it| !it.is_empty() && can_ignore),
        replay: replay(run, operations),
        only: operations
            .project
            .recording
            .as_ref()
            .map(|_| Vec::from_iter(operations.routes()).join(",")),
        schedule_number: finding.schedule_number,
        source_hint: (sources.was_tried && sources.is_empty()).then_some(SOURCE_HINT),
        guide: diagnosis.advice().and_then(advice_text::guide),
        is_fix_pending: finding.follow_up.is_fix_pending,
        lock_remark: None,
    };
    let Some(lock) = &finding.lock else { return content };
    let text = lock_wording::fix(lock.fix, operations.project.db.dialect()).to_owned();
    FindingContent {
        lock_remark: lock_wording::remark(lock, operations.project),
        fix: Some(Fix { status: FixStatus::Likely, tried: None, text }),
        guide: Some(lock_wording::GUIDE),
        only: operations.names().map(|_| Vec::from_iter(operations.routes()).join(",")),
        ..content
    }
}

/// `None` for an experiment on a lock, which a value of `--replay` does not describe.
pub(super) fn replay(run: &Run, operations: &OperationPair<'_>) -> Option<String> {
    let replay = operations.replay(&run.plan, run.fault).filter(|_| run.lock_watch.is_empty());
    replay.map(|it| it.to_string())
}

/// For example, "Measured: if B runs before A's read of orders, this does not happen."
fn measured(Finding { run, diagnosis, .. }: &Finding, opener: StepIndex, line: &Line) -> String {
    let Step { slot: victim, statement, .. } = &run.steps[opener];
    let rival = if run.has_job() {
        "the others run".to_owned()
    } else {
        format!("{} runs", victim.role().other().letter())
    };
    // Of the tables of a join, the one that the rival wrote.
    let missed = diagnosis.cycle.iter().find(|edge| edge.from == opener);
    let table = missed.and_then(|edge| run.steps[edge.to].statement.target.as_ref());
    let table = table.filter(|table| statement.tables.contains(*table));
    let step = match (statement.kind, table, line.action.split_once(' ')) {
        (Kind::Read, Some(table), _) => format!("read of {table}"),
        (Kind::Read | Kind::Write, _, Some((verb, object))) => {
            format!("{} {object}", verb.to_lowercase())
        }
        _ => format!("`{}`", shorten(statement.text.trim_start_matches("redis: "), 40)),
    };
    format!("Measured: if {rival} before {victim}'s {step}, this does not happen.")
}

/// `None` if the route only has `*` for a short id of the request line.
fn telling_route(operation: &Operation) -> Option<String> {
    let request = operation.recorded()?;
    let line = request.line();
    let parts = request.route.split('/').zip(line.split('/'));
    let is_plain = parts
        .into_iter()
        .all(|(own, sent)| own == sent || own == "*" && sent.len() <= SHORT_ID_MAX);
    (!is_plain).then(|| request.route.clone())
}

/// Two orders mostly leave different values for good reason, unless a status goes backwards.
pub(super) fn is_notable(finding: &Finding) -> bool {
    let stage = |status: &str| word_lists::STATUSES.group_of(status);
    let goes_backwards = |cell: &Cell| {
        stage(&cell.value).zip(stage(&cell.serial_value)).is_some_and(|(one, other)| one != other)
    };
    let has_status = |difference: &RecordDiff| matches!(&difference.kind, DiffKind::Changed { cells } if cells.iter().any(goes_backwards));
    finding.severity != Severity::Note || finding.harm.differences.iter().any(has_status)
}

fn fix(finding: &Finding, operations: &OperationPair<'_>) -> Option<Fix> {
    let dialect = operations.project.db.dialect();
    let advice = finding.diagnosis.advice().map(|advice| advice_text::of(advice, dialect));
    let FixResult::Tried(candidate, trial) = &finding.follow_up.fix else {
        let is_abandoned = finding.follow_up.fix == FixResult::Abandoned;
        let note =
            if is_abandoned { " The check ended before Locklab had tried a fix." } else { "" };
        return Some(Fix { status: FixStatus::Likely, tried: None, text: advice? + note });
    };
    let (tried, change) = match candidate {
        Candidate::ForUpdate(label) => {
            let steps = finding
                .diagnosis
                .culprits
                .iter()
                .filter(|step| finding.run.steps[**step].statement.label() == *label);
            // After a helper of the project comes the line that has the statement.
            let own = |lines: Vec<SourceLine>| {
                if lines.first()?.is_package {
                    lines.first().cloned()
                } else {
                    lines.last().cloned()
                }
            };
            let line =
                steps.map(|step| finding.follow_up.sources.of(&finding.run, *step)).find_map(own);
            let read = finding.run.steps.iter().find(|it| it.statement.label() == *label);
            let table = read
                .and_then(|it| it.statement.tables.first())
                .map(|it| format!(" of {it}"))
                .unwrap_or_default();
            let place = line.map_or(table, |it| format!(" at {}:{}", it.file, it.line));
            // The trial has rewritten every statement with that text.
            let copies =
                finding.run.performed().filter(|(traced, _)| traced.id.label == *label).map(
                    |(traced, step)| {
                        let operation =
                            step.slot.is_operation().then(|| &operations.get(step.role()).name);
                        (operation, traced.id.occurrence)
                    },
                );
            let others = if copies.collect::<BTreeSet<_>>().len() > 1 {
                ", and wherever else the same statement is sent"
            } else {
                ""
            };
            ("for-update", format!("`FOR UPDATE` on the read{place}{others}"))
        }
        Candidate::UniqueIndex { table, columns } => {
            ("unique-index", format!("a unique index on {table} ({})", columns.join(", ")))
        }
        Candidate::Serializable => {
            ("serializable", "the isolation level `SERIALIZABLE`".to_owned())
        }
    };
    let count = |schedules: &usize| counted(*schedules as u64, "schedule", "schedules");
    let (status, mut text) = match trial {
        Trial::Verified { schedules, errors } => {
            let result = match schedules {
                1 => "the only schedule ends with the right data".to_owned(),
                _ => format!("all {schedules} schedules end with the right data"),
            };
            let text = if !errors.is_empty() {
                format!(
                    "{change}. With it, the loser gets {}, and {result}.",
                    duty(errors, candidate)
                )
            } else if *schedules == 1 {
                format!("{change}. With it, the only schedule passes.")
            } else {
                format!("{change}. With it, none of {} fails.", count(schedules))
            };
            (FixStatus::Verified, text)
        }
        Trial::Unfinished { schedules, left, errors } => {
            let loser = if errors.is_empty() {
                String::new()
            } else {
                format!(" The loser gets {}.", duty(errors, candidate))
            };
            let rest = if *left == 0 { "the others".to_owned() } else { format!("{left} more") };
            let passed = count(schedules);
            (
                FixStatus::Likely,
                format!(
                    "{change}. With it, {passed} passed, including this one, and {rest} did not run.{loser}"
                ),
            )
        }
        Trial::Partial(verdict) => (
            FixStatus::Likely,
            format!("{} With only {change}, a schedule has the verdict `{verdict}`.", advice?),
        ),
        Trial::StillFails => {
            (FixStatus::Refuted, format!("Locklab tried {change}, and the same harm remains."))
        }
        Trial::ChangesSerialRuns | Trial::Inapplicable => (
            FixStatus::Refuted,
            format!(
                "Locklab tried {change}, but that changes the outcome even without concurrency."
            ),
        ),
    };
    // A trial runs two operations, but an index constrains all of them.
    if matches!(candidate, Candidate::UniqueIndex { .. }) && trial.errors_of_pass().is_some() {
        text += " Add it only if no other feature allows two such rows.";
    }
    Some(Fix { status, tried: Some(tried), text })
}

/// The errors that a fix causes, and what the code must do about them.
fn duty(errors: &BTreeSet<Conflict>, candidate: &Candidate) -> String {
    let errors = errors.iter().map(ToString::to_string).collect::<Vec<_>>().join(" or ");
    let verb = if matches!(candidate, Candidate::UniqueIndex { .. }) { "handle" } else { "retry" };
    format!("{errors}, which your code must {verb}")
}
