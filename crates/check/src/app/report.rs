//! The report: the verdict, the schedule of each finding, and what was explored.

use std::{collections::BTreeSet, ffi::OsString};

use serde_json::json;
use strum::VariantArray;

use crate::{
    app::{
        args::CheckAppArgs,
        baseline::Verdict,
        comparison,
        gate::Step,
        likely_fix,
        plan::Buyer,
        run::Run,
        search::{Finding, Results, Search},
        statement::Kind,
        transcript,
    },
    engine::{inconclusive::Inconclusive, resp::shorten},
};
use locklab_report::{Part, Report, counted};

pub(crate) const NAME: &str = "check-app";
const CHECKABLE: &str = "the application can be checked";
const DIFFERENCES_MAX: usize = 16;
const NOT_COMPARED: &str = "payments, email, queues, files, and the contents of Redis";
const NOT_CHECKED: &str = "a third buyer, a third pause, crashes, your production settings";

/// The report on an application that cannot be checked, for `--json` and `--html`.
#[must_use]
pub fn unchecked_report(args: &CheckAppArgs, reason: &str) -> Report {
    let mut part = Part::new("Verdict");
    part.unknown(CHECKABLE, reason);
    let answer = Some("Inconclusive. The application cannot be checked.".to_owned());
    Report { answer, parts: vec![part, scope(args, Vec::new())], ..Report::new(NAME) }
}

pub(crate) fn fill(report: &mut Report, search: &Search<'_>) {
    report.servers.clone_from(&search.runner.testbed.versions);
    report.answer = Some(answer(search));
    report.parts.push(verdicts(search));
    let findings = search.results.findings.iter();
    report.parts.extend(findings.map(|(verdict, finding)| evidence(search, *verdict, finding)));
    report.parts.push(scope(search.runner.args(), facts(search)));
}

fn schedules(results: &Results) -> String {
    counted(results.schedules.iter().sum::<usize>() as u64, "schedule", "schedules")
}

fn answer(search: &Search<'_>) -> String {
    let Search { results, baseline, .. } = search;
    let serial = format!("One after the other: {}.", baseline.serial[0].successes());
    if let Some((verdict, Finding { run, .. })) = results.findings.first_key_value() {
        let found = match verdict {
            Verdict::Invariant if run.plan.pauses.is_empty() => {
                return format!("The invariant fails even without concurrency. {serial}");
            }
            Verdict::Race => "Found a race",
            Verdict::Invariant => "Found a race that violates the invariant",
            Verdict::LeaseExpired => "Found a race after a Redis key expired",
            Verdict::Leftover => "Found a failed operation that leaves rows changed",
            Verdict::Deadlock => "Found a deadlock",
        };
        return format!("{found}. At the same time: {}. {serial}", run.successes());
    }
    if doubt(results).is_some() {
        return format!("Inconclusive. No race was confirmed in {}. {serial}", schedules(results));
    }
    let mut answer = match results.left_out {
        _ if results.is_replay => {
            "No race in the replayed schedule. To search all schedules, omit --replay.".to_owned()
        }
        0 => format!("No race in {}.", schedules(results)),
        more => format!(
            "No race in {}, but {more} more were left out (raise --budget).",
            schedules(results)
        ),
    };
    answer += &format!(" {serial}");
    if baseline.serial[0].succeeded.len() == 2 && search.runner.args().invariant.is_empty() {
        answer += " If B should fail there, the code is wrong even without concurrency: --invariant tests that.";
    }
    answer
}

/// Why a search without findings is no pass.
fn doubt(results: &Results) -> Option<String> {
    if let Some(Inconclusive(reason)) = &results.aborted {
        return Some(reason.clone());
    }
    if let Some((verdict, plan)) = results.unreplayed.first_key_value() {
        return Some(format!(
            "the schedule {plan} had the verdict `{verdict}` once, but not when it was replayed. The \
             operation may depend on timing or chance. Try --replay {plan}"
        ));
    }
    (results.missed == results.schedules.iter().sum::<usize>()).then(|| {
        "no pause was reached, because the operation sends other statements in each run".to_owned()
    })
}

fn claim(verdict: Verdict) -> String {
    let property = match verdict {
        Verdict::Race => "if both succeed, the result is that of a serial run",
        Verdict::Invariant => "no query of --invariant returns a row",
        Verdict::LeaseExpired => "the rows are right if a Redis key expires in a schedule",
        Verdict::Leftover => "an operation that fails leaves the rows of a serial run",
        Verdict::Deadlock => "no operation fails with a deadlock",
    };
    format!("{verdict}: {property}")
}

fn verdicts(search: &Search<'_>) -> Part {
    let results = &search.results;
    let mut part = Part::new("Verdict");
    for (&verdict, Finding { run, .. }) in &results.findings {
        let fix = likely_fix::of(verdict, run, opener(search, run));
        part.check(claim(verdict), format!("{}. Likely fix: {fix}", run.successes()), false);
    }
    if !results.findings.is_empty() {
        return part;
    }
    if let Some(reason) = doubt(results) {
        part.unknown(CHECKABLE, reason);
        return part;
    }
    // No schedule makes a key expire, so that is never reported as passed.
    let is_tested = |verdict: &&Verdict| match verdict {
        Verdict::Invariant => !search.runner.args().invariant.is_empty(),
        Verdict::LeaseExpired => false,
        _ => true,
    };
    for verdict in Verdict::VARIANTS.iter().filter(is_tested) {
        part.check(claim(*verdict), schedules(results), true);
    }
    part
}

/// The last statement before the first pause that the other buyer can affect.
fn opener<'a>(search: &Search<'_>, run: &'a Run) -> Option<&'a Step> {
    run.plan.pauses.first()?;
    let mut before = run.performed().filter(|(it, _)| it.pauses_before == 0).map(|(_, step)| step);
    before.rfind(|step| search.baseline.matters(step))
}

fn evidence(search: &Search<'_>, verdict: Verdict, finding: &Finding) -> Part {
    let Search { baseline, runner, .. } = search;
    let Finding { run, window_end } = finding;
    let mut part = Part::new(format!("How {verdict} failed"));
    let opener = opener(search, run);
    let paused = run.plan.pauses.first().and_then(|pause| run.step_at(*pause));
    let tables = opener.into_iter().chain(paused).flat_map(|step| &step.statement.tables);
    let window: BTreeSet<String> =
        tables.filter(|it| baseline.written.contains(*it)).cloned().collect();
    part.table("Schedule", &["A", "B"], transcript::rows(run, &baseline.written, &window));

    if let Some((opener, paused)) = opener.zip(paused) {
        let end = match window_end {
            Some(end) => ["Closes with", end],
            None => ["Is still open before", &paused.statement.text],
        };
        let replay = format!("--replay {}", run.plan);
        let rows = [["Opens after", &opener.statement.text], end, ["To run it again", &replay]];
        let rows = rows.iter().map(|row| row.map(str::to_owned).to_vec()).collect();
        part.table("The window in which the other buyer must run", &["property", "value"], rows);
    }

    let nearest = &baseline.serial[baseline.nearest(run, &runner.comparison)];
    let mut difference = runner.comparison.difference(&run.changes, &nearest.changes);
    let count = difference.len();
    while difference.len() > 2 * DIFFERENCES_MAX {
        difference.pop_last();
    }
    let left_out = count - difference.len();
    let mut rows: Vec<Vec<String>> =
        runner.comparison.describe(difference).into_iter().map(Vec::from).collect();
    if left_out > 0 {
        rows.push(vec!["…".to_owned(), format!("{left_out} more rows")]);
    }
    if !rows.is_empty() {
        let title = format!(
            "Rows that differ from the nearest serial run ({}). If they are harmless, use --ignore \
             TABLE or --ignore TABLE.COLUMN",
            nearest.successes()
        );
        part.table(title, &["table", "difference"], rows);
    }
    if let Some(violation) = &run.violation {
        let rows = violation.rows.iter().map(|row| {
            let values = row.iter().map(|value| shorten(value.as_deref().unwrap_or("NULL"), 40));
            vec![violation.query.clone(), comparison::list(values.collect())]
        });
        part.table("Rows that violate the invariant", &["query", "row"], rows.collect());
    }
    let replay = (!run.plan.pauses.is_empty()).then(|| run.plan.to_string());
    part.evidence.push(json!({
        "verdict": verdict.to_string(),
        "replay": replay,
        "succeeded": run.succeeded,
    }));
    part
}

/// What was explored and compared, and what was not.
fn facts(search: &Search<'_>) -> Vec<(&'static str, String)> {
    let Search { runner, baseline, results, .. } = search;
    let args = runner.args();
    let steps: Vec<&Step> = baseline.serial[0].steps_of(Buyer::A).collect();
    let redis = steps.iter().filter(|step| step.statement.kind == Kind::Redis).count();
    let operation = format!(
        "{} and {}",
        counted((steps.len() - redis) as u64, "SQL statement", "SQL statements"),
        counted(redis as u64, "Redis command", "Redis commands")
    );
    let serial: Vec<String> = baseline.serial.iter().map(Run::successes).collect();
    let [single, double] = results.schedules;
    let mut explored = format!("{single} with one pause, {double} with two");
    if !results.findings.is_empty() {
        explored += ". The search ends early after a finding";
    }
    let mut facts = vec![
        ("One operation", operation),
        ("Serial runs", serial.join("; ")),
        ("Schedules", explored),
    ];
    let mut add = |name, applies: bool, text: String| facts.extend(applies.then_some((name, text)));
    add(
        "Replay",
        args.replay.is_some() && !results.is_replay && single > 0,
        "the statements have changed since that schedule, so Locklab searched all schedules"
            .to_owned(),
    );
    add(
        "Pause not reached",
        results.missed > 0,
        format!(
            "in {} of the schedules, because the operation sent other statements",
            results.missed
        ),
    );
    add(
        "Other waits",
        results.stalled > 0,
        format!(
            "in {} of the schedules, a buyer waited outside the database, so the other one went on",
            results.stalled
        ),
    );
    let conflicts: Vec<String> = results.conflicts.iter().map(ToString::to_string).collect();
    add(
        "Errors",
        !conflicts.is_empty(),
        format!(
            "an operation failed with {}, and left the rows correct. Unless your code handles that, \
             the user sees an error",
            conflicts.join(" or ")
        ),
    );
    add(
        "Restarts",
        runner.restarts_apps,
        "the application keeps state in memory, so it was restarted for each run".to_owned(),
    );
    let background = runner.testbed.gate().borrow().background.len() as u64;
    add(
        "Never paused",
        background > 0,
        format!(
            "{} that the idle application repeats",
            counted(background, "statement", "statements")
        ),
    );
    let volatile = runner.comparison.volatile_columns();
    add("Differs in every run", !volatile.is_empty(), comparison::list(volatile));
    add("Ignored", !args.ignore.is_empty(), args.ignore.join(", "));
    add("Not compared", true, NOT_COMPARED.to_owned());
    let expiry =
        if redis > 0 { ", a pause that outlasts a Redis TTL (see `locklab check`)" } else { "" };
    add("Not checked", true, format!("{NOT_CHECKED}{expiry}"));
    facts
}

fn scope(args: &CheckAppArgs, facts: Vec<(&str, String)>) -> Part {
    let script = |name, script: &Option<OsString>| {
        Some((name, script.as_ref()?.to_string_lossy().replace(char::is_control, " ")))
    };
    let commands = [
        Some(("Command", args.command_line())),
        script("Setup", &args.setup),
        script("Application", &args.serve),
    ];
    let rows =
        commands.into_iter().flatten().chain(facts).map(|(name, it)| vec![name.to_owned(), it]);
    let mut part = Part::new("Scope");
    part.table("What was checked", &["property", "value"], rows.collect());
    part.evidence.push(json!({ "command": args.command_line() }));
    part
}
