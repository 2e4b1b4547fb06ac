//! The member `parts` of the JSON, whose checks also decide the exit code. Scripts select its items
//! by their ids.

use locklab_report::{Claim, Part, counted};
use serde_json::json;

use crate::app::{
    model::verdict::{Severity, Verdict},
    project::settings::Project,
    report::{
        content::{Conclusion, Content, Fact, FindingContent, FixStatus, Line},
        finding_title, masking,
    },
    results::{check_result::CheckResult, finding::Finding},
};

pub(super) fn of(check: &CheckResult<'_>, content: &Content) -> Vec<Part> {
    let findings = check.causes().into_iter().map(|cause| cause[0].1).zip(&content.findings);
    let failures: Vec<(&Finding, &FindingContent)> =
        findings.filter(|(it, _)| it.severity == Severity::Failure).collect();
    let project = check.project;
    let mut verdict = Part::new("verdict", "Verdict");
    for (finding, content) in &failures {
        let fix = content.fix.as_ref().filter(|it| it.status != FixStatus::Refuted);
        let fix = fix.map(|it| format!(" {}: {}", it.status, it.text)).unwrap_or_default();
        verdict.check(
            claim(content.id),
            format!("{}.{fix}", finding_title::successes(&finding.run)),
            false,
        );
    }
    match (content.result, &content.reason) {
        (Conclusion::Inconclusive, Some(reason)) => verdict.unknown(checkable(), reason),
        (Conclusion::Pass, _) => add_passes(&mut verdict, project, content),
        _ => {}
    }
    let mut parts = vec![verdict];
    parts.extend(
        failures
            .into_iter()
            .map(|(finding, content)| failure(&masking::finding(finding, project), content)),
    );
    parts.push(scope(project, &content.facts));
    parts
}

pub(super) fn unchecked(project: &Project, reason: &str, facts: &[Fact]) -> Vec<Part> {
    let mut verdict = Part::new("verdict", "Verdict");
    verdict.unknown(checkable(), reason);
    vec![verdict, scope(project, facts)]
}

/// What a Redis lock has passed is in the member `locks`.
fn add_passes(part: &mut Part, project: &Project, content: &Content) {
    let schedules = counted(
        content.pairs.iter().map(|it| it.schedules()).sum::<usize>() as u64,
        "schedule",
        "schedules",
    );
    let tested = [
        (Verdict::Race, true),
        (Verdict::Invariant, !project.invariants.is_empty()),
        (Verdict::Leftover, true),
        (Verdict::Deadlock, true),
        (Verdict::Retry, content.pairs.iter().any(|it| it.faults.run > 0)),
        (Verdict::LostEvent, content.pairs.iter().any(|it| it.faults.run > 0)),
        (Verdict::Error, true),
    ];
    let is_found = |verdict: Verdict| {
        content.findings.iter().any(|finding| finding.id == verdict)
            || content.accepted.iter().any(|finding| finding.id == verdict.to_string())
    };
    for (verdict, _) in
        tested.into_iter().filter(|(verdict, is_tested)| *is_tested && !is_found(*verdict))
    {
        part.check(claim(verdict), &schedules, true);
    }
    if part.checks.is_empty() {
        part.check(checkable(), schedules, true);
    }
}

pub(super) fn checkable() -> Claim {
    Claim::new("checkable", "the application can be checked")
}

fn claim(verdict: Verdict) -> Claim {
    let property = match verdict {
        Verdict::Race => "if both succeed, the result is that of a serial run",
        Verdict::Invariant => "no query of --invariant returns a row",
        Verdict::LeaseExpired => "the rows are right if a Redis key expires in a schedule",
        Verdict::Leftover => "an operation that fails leaves the rows of a serial run",
        Verdict::Deadlock => "no operation fails with a deadlock",
        Verdict::Retry => "an operation that runs twice leaves the result of one run",
        Verdict::LateRelease => "no client deletes the Redis lock of another",
        Verdict::NoTtl => "a Redis lock always has a TTL",
        Verdict::LockLeak => "a refused client releases its Redis lock",
        Verdict::FailOpen => "a client that does not get a lock does no harm",
        Verdict::Error => "no operation ends with an error that no serial run has",
        Verdict::Procedure => "every round trip can be paused",
        Verdict::Constraint => {
            "no constraint fails an operation that succeeds in every serial order"
        }
        Verdict::DoubleDelete => "only one of two deletes of a row succeeds",
        Verdict::InsertOrder => "inserts list their unique keys in one order",
        Verdict::Duplicate => "no side effect occurs more often than in a serial run",
        Verdict::Reply => "the replies are those of a serial run",
        Verdict::Cache => "the Redis values are those of a serial run",
        Verdict::Repeat => "a retry neither repeats nor loses an email or a call",
        Verdict::LostEvent => "an operation whose write fails does not report success",
        Verdict::PartialLoss => "an operation that reports success has done all of its writes",
        Verdict::Order => "both serial orders leave the same values",
    };
    Claim::named(verdict, property)
}

fn failure(finding: &Finding, content: &FindingContent) -> Part {
    let run = &finding.run;
    let mut part =
        Part::new(format!("failure.{}", content.id), format!("How {} failed", content.id));
    part.table(
        "schedule",
        "Schedule",
        &[("a", "A"), ("b", "B")],
        content.schedule.iter().map(|it| cells(it, content)).collect(),
    );
    let opener = run.performed().rfind(|(it, _)| it.pauses_before == 0).map(|(_, step)| step);
    let paused = run.plan.pauses.first().and_then(|pause| run.step_at(*pause));
    if let Some(((opener, paused), replay)) = opener.zip(paused).zip(content.replay.as_ref()) {
        let end = match &finding.follow_up.window_end {
            Some(end) => ["Closes with", end],
            None => ["Is still open before", &paused.statement.text],
        };
        let replay = format!("--replay {replay}");
        let rows = [["Opens after", &opener.statement.text], end, ["To run it again", &replay]];
        let rows = rows.iter().map(|row| row.map(str::to_owned).to_vec()).collect();
        part.table(
            "window",
            "The window in which the other buyer must run",
            &[("property", "property"), ("value", "value")],
            rows,
        );
    }
    if !content.differences.is_empty() {
        let rows =
            content.differences.iter().map(|it| vec![it.difference.name.clone(), it.text.clone()]);
        part.table(
            "differences",
            "Rows that differ from the nearest serial run",
            &[("table", "table"), ("difference", "difference")],
            rows.collect(),
        );
    }
    if let Some(excerpt) = content.excerpts.first().filter(|_| run.outcome.violation.is_some()) {
        let rows = excerpt.lines.iter().map(|row| vec![excerpt.title.clone(), row.clone()]);
        part.table(
            "violations",
            "Rows that violate the invariant",
            &[("query", "query"), ("row", "row")],
            rows.collect(),
        );
    }
    let succeeded: Vec<&str> = run.outcome.succeeded.iter().map(|it| it.letter()).collect();
    part.evidence
        .push(json!({ "verdict": content.id, "replay": content.replay, "succeeded": succeeded }));
    part
}

/// A worker's lines are in the second column, after its name.
fn cells(line: &Line, content: &FindingContent) -> Vec<String> {
    let mut text = line
        .remark
        .as_ref()
        .map_or_else(|| line.statement.clone().unwrap_or_default(), |it| format!("-- {it}"));
    text.extend(line.result.iter().map(|it| format!(" -> {it}")));
    match line.actor {
        0 => vec![text, String::new()],
        1 => vec![String::new(), text],
        worker => vec![String::new(), format!("{}: {text}", content.actors[worker])],
    }
}

fn scope(project: &Project, facts: &[Fact]) -> Part {
    let rows = facts.iter().map(|it| vec![it.name.to_owned(), it.text.clone()]);
    let mut part = Part::new("scope", "Scope");
    part.table(
        "scope",
        "What was checked",
        &[("property", "property"), ("value", "value")],
        rows.collect(),
    );
    let command =
        project.operations().first().map(|it| project.secrets.mask_message(&it.action.display()));
    part.evidence.push(json!({ "command": command.unwrap_or_default() }));
    part
}
