//! Describes a finding without lines, ids and values, so that the user can accept it.

use std::collections::BTreeSet;

use crate::{
    app::{
        diagnosis::analysis::Diagnosis,
        judge::{
            baseline::Baseline, comparison::record::Source, former_harms, harm::Harm, outcome::Run,
            suspects, window::Symptoms,
        },
        model::{
            statement::{parsed::Statement, reply::Conflict},
            step::StepIndex,
        },
        project::accepted::Fingerprint,
    },
    engine::text::shorten,
};

pub(crate) fn of(
    harm: &Harm,
    run: &Run,
    diagnosis: &Diagnosis,
    baseline: &Baseline<'_>,
) -> Fingerprint {
    let summaries = |steps: &[StepIndex]| {
        steps.iter().map(|step| summary(&run.steps[*step].statement)).collect()
    };

    let former_harms = former_harms::of(harm, run, baseline);
    Fingerprint {
        operations: baseline.operations.routes(),
        other_operations: Vec::from_iter(baseline.operations.former_routes()),
        verdict: harm.verdict,
        differences: subjects(harm),
        former_harms: former_harms.iter().map(|harm| (harm.verdict, subjects(harm))).collect(),
        statements: summaries(&diagnosis.conflicting_steps),
        read: diagnosis.opener.map(|step| summary(&run.steps[step].statement)),
        stale_reads: summaries(&diagnosis.stale_reads),
        run_statements: run.steps.iter().map(|step| summary(&step.statement)).collect(),
        error: error(run),
    }
}

pub(crate) fn symptoms(run: &Run, baseline: &Baseline<'_>) -> Symptoms {
    let harms =
        suspects::harms(baseline, run).into_iter().map(|harm| (harm.verdict, harm.subjects()));
    Symptoms { harms: harms.collect(), error: error(run) }
}

fn subjects(harm: &Harm) -> BTreeSet<String> {
    let subjects = harm.differences.iter().flat_map(|difference| match difference.source {
        Source::Reply => vec!["reply".to_owned()],
        Source::Redis => vec![without_ids(&difference.name)],
        _ => difference.subjects(),
    });
    subjects.collect()
}

/// For example, `UPDATE orders` or `redis SET`.
fn summary(statement: &Statement) -> String {
    if let Some(name) = statement.call_name() {
        return name.to_owned();
    }
    if let Some((command, key)) = statement.commands.first() {
        // A client first sends a script, and later only its hash.
        let command = if statement.is_script() { "EVAL" } else { command };
        return format!("redis {command} {}", without_ids(&String::from_utf8_lossy(key)));
    }
    let verb = statement
        .text
        .split(|it: char| !it.is_alphabetic())
        .find(|word| !word.is_empty())
        .unwrap_or_default()
        .to_uppercase();
    let mut tables = match &statement.target {
        Some(target) => vec![target.clone()],
        None => Vec::from_iter(statement.table_like_names.clone()),
    };
    // Stored entries name a table with a dot only among their differences.
    tables.retain(|table| !table.contains('.'));
    format!("{verb} {}", tables.join(", ")).trim_end().to_owned()
}

/// A key with `*` for each part that has a digit.
fn without_ids(key: &str) -> String {
    let parts = key
        .split(':')
        .map(|part| if part.contains(|it: char| it.is_ascii_digit()) { "*" } else { part });
    shorten(&parts.collect::<Vec<_>>().join(":"), 100)
}

fn error(run: &Run) -> Option<String> {
    let (role, error) = run.outcome.errors.last_key_value()?;
    let cause = run.steps_of(*role).rev().find_map(|step| match &step.reply {
        reply if reply.conflict() == Some(Conflict::Constraint) => {
            Some(format!(" after a violation of {}", reply.constraint().unwrap_or("a constraint")))
        }
        reply => reply.conflict().map(|conflict| format!(" after {conflict}")),
    });
    Some(format!("{error}{}", cause.unwrap_or_default()))
}
