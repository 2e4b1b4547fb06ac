//! `locklab advise`: walks the decision tree, prints the advice, and tests its code if a strategy
//! runs the same. The detailed report also rules on all strategies, and tests those that fit.

mod advice;
mod assumptions;
mod case;
pub mod decision;
mod flags;
mod measurements;
mod menu;
mod prompts;
mod questions;
mod rules;
mod snippets;
mod summary;
mod workload;

use std::io::{self, Write};

use serde::Serialize;

use self::{
    decision::Decision,
    measurements::Measurement,
    rules::{Fit, assessments, is_lock},
};
use super::{
    Harness, Progress, ScenarioError,
    compare::benchmark_run::Sample,
    harness::{
        output::{Document, print_report_with, stopped_early},
        settings::Settings,
    },
};
use locklab_cli::{AdviseArgs, Config, EXIT_USAGE};
use locklab_lab_report::{LabReport, html};
use locklab_report::{CheckResult, Claim, Part, Report, Table};
use locklab_shop::{
    measure::sample,
    strategy::{Family, StrategyId},
};

/// The detailed report measures at most this many strategies.
const MEASURED_MAX: usize = 6;
/// At least this many of them are locks, if so many fit.
const LOCKS_MEASURED: usize = 2;

/// The report, and what the terminal summary needs besides it. Only the report is serialized.
#[derive(Serialize)]
#[serde(transparent)]
struct AdviceReport {
    report: LabReport,
    #[serde(skip)]
    decision: Decision,
    /// The test result of the recommended code, if Locklab can test that code.
    #[serde(skip)]
    test_result: Option<String>,
    #[serde(skip)]
    is_detailed: bool,
}

impl Document for AdviceReport {
    fn report(&self) -> &Report {
        &self.report.report
    }

    fn result(&self) -> CheckResult {
        if runs_tests(&self.decision, self.is_detailed) {
            self.report.result()
        } else {
            CheckResult::Passed
        }
    }

    fn page(&self) -> String {
        let answer = recommended(&self.decision);
        let answer = if self.report.is_partial { stopped_early(&answer) } else { answer };
        let advice = html::Advice {
            answer,
            assumed: self.decision.assumed(),
            command: self.decision.command(),
        };
        html::advice_page(&self.report, &advice)
    }

    fn mark_stopped(&mut self) {
        self.report.mark_stopped();
    }
}

/// Runs the command, and returns its exit code.
pub async fn run(config: &Config, args: &AdviseArgs) -> Result<u8, ScenarioError> {
    let output = &args.report;
    let render = |AdviceReport { report, decision, test_result, .. }, width| {
        if output.quiet {
            return report.text(true, width);
        }
        let summary = summary::render(&decision, test_result.as_deref(), width);
        if args.details {
            let details =
                LabReport::from(Report { answer: None, ..report.report }).text(false, width);
            return format!("{summary}\n{details}");
        }
        explain_failures(&report.report);
        summary
    };
    print_report_with(config, output, Box::pin(advise(config, args)), render).await
}

/// Asks the questions that the flags leave open, and tests the advice.
async fn advise(config: &Config, args: &AdviseArgs) -> Result<AdviceReport, ScenarioError> {
    let is_detailed = args.details || args.report.json || args.report.html.is_some();
    let decision = prompts::decide(args, &config.stop).await?;
    let (report, test_result) = report(config, args, &decision, is_detailed).await?;
    let not_measured = || decision.advice.measured_as.map(|_| "Not measured.".to_owned());
    let test_result = test_result.or_else(not_measured);
    Ok(AdviceReport { report: report.into(), decision, test_result, is_detailed })
}

/// Whether any strategy is tested. If none is, the advice alone is a success.
fn runs_tests(decision: &Decision, is_detailed: bool) -> bool {
    is_detailed && decision.case.has_strategies() || decision.advice.measured_as.is_some()
}

/// Says on standard error why checks failed or were not measured, which the summary omits.
fn explain_failures(report: &Report) {
    let checks = report.parts.iter().flat_map(|part| &part.checks);
    for check in checks.filter(|check| check.result != CheckResult::Passed) {
        writeln!(
            io::stderr(),
            "locklab: {} ({}): {}",
            check.result.words(),
            check.claim,
            check.seen
        )
        .ok();
    }
}

/// The report, and the test result of the recommended code, if it was measured.
async fn report(
    config: &Config,
    args: &AdviseArgs,
    decision: &Decision,
    is_detailed: bool,
) -> Result<(Report, Option<String>), ScenarioError> {
    let case = &decision.case;
    let seed = args.seed;
    let assessments = assessments(decision);
    let strategies = if is_detailed {
        to_measure(&assessments)
    } else {
        Vec::from_iter(decision.advice.measured_as)
    };
    // If no strategy fits, the default lock is shown failing.
    let control = StrategyId::default();
    let needed = if strategies.is_empty() { &[control][..] } else { &strategies };
    let mut parts = vec![
        recommendation(decision),
        suitable_strategies_part(&assessments),
        rejected_strategies_part(&assessments),
    ];
    let assumed = decision.assumed().map(|it| format!(" Assumed: {it}")).unwrap_or_default();
    let advice = &decision.advice;
    let answer = Some(recommended(decision) + &assumed);
    let needed = if runs_tests(decision, is_detailed) { needed } else { &[] };
    let needed = Vec::from_iter(needed.iter().copied());
    if needed.is_empty() {
        flags::reject_lab_flag(args, decision).map_err(ScenarioError::Usage)?;
        return Ok((Report { answer, parts, ..Report::new("advise") }, None));
    }

    let harness = match Harness::open(config, &needed, measurements::load(case).records()).await {
        Ok(harness) => harness,
        Err(error) if error.exit() == EXIT_USAGE => return Err(error),
        // The advice does not depend on the tests.
        Err(error) => {
            let mut part = Part::new("tests", "Tests");
            part.unknown(Claim::new("backends-start", "the backends start"), error);
            parts.push(part);
            let report = Report { seed: Some(seed), answer, parts, ..Report::new("advise") };
            return Ok((report, None));
        }
    };
    let mut report = Report { answer, parts, ..harness.report("advise", Some(seed)).await };
    let progress = Progress::bar(needed.len() as u64, "Testing");
    let mut results = Vec::new();
    let mut tested = None;
    for &lock in &strategies {
        progress.set_message(format!("Testing `{}`", lock.name()));
        let settings = Settings::default();
        let measure = settings.record(measurements::measure(&harness, case, lock, seed));
        let Some((mut part, measurement)) = harness.until_stopped(measure).await else { break };
        settings.show(&mut part);
        if advice.measured_as == Some(lock) {
            tested = test_result(lock, &part, &measurement);
        }
        results.push((lock, measurement));
        report.parts.push(part);
        progress.tick();
    }
    if strategies.is_empty() {
        progress.set_message(format!("Pausing the `{}` holder", control.name()));
        report.parts.extend(harness.until_stopped(measurements::control(&harness, control)).await);
    } else {
        let fits = assessments.iter().filter(|(_, assessment)| assessment.is_ok()).count();
        report.parts.push(comparison(&results, fits, advice.measured_as.is_some()));
    }
    harness.close().await;
    Ok((report, tested))
}

/// The tests of a strategy in one sentence. `None` if one of them could not be measured.
fn test_result(lock: StrategyId, part: &Part, measurement: &Measurement) -> Option<String> {
    let name = lock.name();
    let has = |result| part.checks.iter().any(|check| check.result == result);
    if has(CheckResult::Failed) {
        return Some(format!("FAIL: `{name}` did not behave as expected."));
    }
    let race = measurement.race.as_ref().filter(|_| !has(CheckResult::Inconclusive))?;
    Some(format!("No oversell in {} sales with `{name}`.", race.sold))
}

/// The first strategies that fit, including [`LOCKS_MEASURED`] locks if so many fit.
fn to_measure(assessments: &[(StrategyId, Fit)]) -> Vec<StrategyId> {
    let fits = assessments.iter().filter(|(_, assessment)| assessment.is_ok()).map(|(id, _)| *id);
    let (locks, mut chosen): (Vec<_>, Vec<_>) = fits.partition(|id| is_lock(*id));
    chosen.truncate(MEASURED_MAX - locks.len().min(LOCKS_MEASURED));
    chosen.extend(locks);
    chosen.truncate(MEASURED_MAX);
    chosen
}

/// The advice and its reason.
fn recommended(Decision { advice, .. }: &Decision) -> String {
    format!("{} {}", advice.sentence(), advice.reason)
}

fn recommendation(decision: &Decision) -> Part {
    let Decision { advice, case, steps, .. } = decision;
    let mut part = Part::new("recommendation", "Recommendation");
    part.evidence.extend(serde_json::to_value(case));
    part.evidence.extend(serde_json::to_value(advice));
    part.evidence.push(serde_json::json!({ "assumptions": decision.assumptions }));
    let answers = steps.iter().map(|(question, answer)| [question.text, answer.label]);
    let answers = answers.map(|row| row.map(str::to_owned).to_vec()).collect();
    part.table(
        "case",
        format!("Your case: {}", decision.flags()),
        &[("question", "question"), ("answer", "answer")],
        answers,
    );

    let code = advice.code.lines().map(|line| vec![line.to_owned()]).collect();
    let notes = [
        ("Limit", advice.limit.clone()),
        ("Run ID", advice.run_id.map(str::to_owned)),
        ("Note", advice.note.map(str::to_owned)),
        ("Main risk", Some(format!("{} See docs/{}", advice.risk, advice.risk_page))),
        ("Your app", advice.app_check.map(str::to_owned)),
        ("More", Some(format!("docs/{}", advice.guide_page))),
    ];
    let notes = notes.into_iter().filter_map(|(label, text)| Some(vec![label.to_owned(), text?]));
    let tables = [
        Table::new("code", "Code", &[("code", advice.language)], code),
        Table::new(
            "risks",
            "Limits and risks",
            &[("topic", "topic"), ("advice", "advice")],
            notes.collect(),
        ),
    ];
    // On a terminal, the summary has these.
    part.tables.extend(tables.map(|table| Table { is_detail: true, ..table }));
    part
}

fn suitable_strategies_part(assessments: &[(StrategyId, Fit)]) -> Part {
    let mut reasons = Vec::new();
    let mut guarantees = Vec::new();
    for (id, assessment) in assessments {
        let Ok(reason) = assessment else { continue };
        let definition = id.definition();
        let kind = match definition.family() {
            Family::Lock => "lock",
            Family::LockFree if definition.locks_rows() => "row lock",
            Family::LockFree => "no lock",
        };
        reasons.push([definition.name, kind, reason].map(str::to_owned).to_vec());
        let expected = definition.expected.description();
        guarantees.push([definition.name, expected, definition.fails].map(str::to_owned).to_vec());
    }
    if reasons.is_empty() {
        return Part::new("fitting", "No strategy fits");
    }
    let mut part = Part::new("fitting", "Strategies that fit, best first");
    let title = "Reasons. To choose a TTL, run `locklab choose-ttl`";
    part.table(
        "fitting",
        title,
        &[("strategy", "strategy"), ("kind", "kind"), ("reason", "why it fits")],
        reasons,
    );
    part.table(
        "guarantees",
        "Guarantees",
        &[("strategy", "strategy"), ("expected", "expected"), ("failure", "how it fails")],
        guarantees,
    );
    part
}

fn rejected_strategies_part(assessments: &[(StrategyId, Fit)]) -> Part {
    let rows = assessments.iter().filter_map(|(id, assessment)| {
        let reason = assessment.as_ref().err()?;
        Some(vec![id.name().to_owned(), reason.clone()])
    });
    let mut part = Part::new("ruled-out", "Strategies that do not fit");
    part.table(
        "ruled-out",
        "Reasons",
        &[("strategy", "strategy"), ("reason", "why it does not fit")],
        rows.collect(),
    );
    part
}

fn comparison(results: &[(StrategyId, Measurement)], fits: usize, has_code: bool) -> Part {
    let measured = results.iter().filter(|(_, it)| it.race.is_some()).count();
    let mut part = Part::new("comparison", format!("Comparison ({measured} measured, {fits} fit)"));
    let columns = [
        ("strategy", "strategy"),
        ("sold", "sold"),
        ("oversold", "oversold"),
        ("throughput", "sold/s"),
        ("p99-ms", "p99 ms"),
        ("after-pause", "after a pause"),
    ];
    let scope = match has_code {
        true => "",
        false => ". The recommended code was not run: each strategy sold sample stock instead",
    };
    let title = format!(
        "Results of a race, and of pausing a lock holder past its TTL. p99 is the latency \
         excluding work. With fewer than 100 sales, it is the maximum{scope}"
    );
    part.table(
        "comparison",
        title,
        &columns,
        results.iter().map(|(lock, it)| row(*lock, it)).collect(),
    );
    part
}

/// The row of a measured strategy. "–" stands for what could not be measured.
fn row(lock: StrategyId, measurement: &Measurement) -> Vec<String> {
    let unknown = || "–".to_owned();
    let number = |of: fn(&Sample) -> String| measurement.race.as_ref().map_or_else(unknown, of);
    let p99 = |it: &Sample| match sample::quantile(&it.waits_ms, 0.99) {
        it if it.is_finite() => format!("{it:.1}"),
        _ => "–".to_owned(),
    };
    vec![
        lock.name().to_owned(),
        number(|it| it.sold.to_string()),
        number(|it| (it.oversold + it.lost_updates).to_string()),
        number(|it| format!("{:.0}", it.sold_per_s)),
        number(p99),
        match measurement.paused {
            Some(CheckResult::Passed) => "no oversell",
            Some(CheckResult::Failed) => "FAIL",
            Some(CheckResult::Inconclusive) => "not measured",
            None => "no guarantee",
        }
        .to_owned(),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_strategy_without_any_lock_is_of_the_kind_no_lock() {
        let ids = [StrategyId::Mutex, StrategyId::PostgresRow, StrategyId::PostgresAtomic];
        let part = suitable_strategies_part(&ids.map(|id| (id, Ok(String::new()))));
        let kinds = Vec::from_iter(part.tables[0].rows.iter().map(|row| &*row[1]));
        assert_eq!(kinds, ["lock", "row lock", "no lock"]);
    }
}
