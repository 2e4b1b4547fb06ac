//! Renders the reports of the lab, for files and for served pages.

mod advice;
mod comparison;
mod race;

use maud::{Html, html};

pub use self::advice::Advice;
use self::race::View;
use crate::LabReport;
use locklab_report::{
    Part,
    html::{Frame, panel, prose, verdict},
};
use locklab_shop::strategy::StrategyId;

/// The page of a report: the verdict, then its evidence.
#[must_use]
pub fn page(results: &LabReport) -> String {
    let report = &results.report;
    let (raced, others) = partition(results);
    let body = match report.scenario {
        "compare" => comparison::render(results),
        _ if raced.is_empty() => html! {
            (verdict_card(results))
            @for part in others { (panel(report, part)) }
        },
        // Each strategy's card has its own verdict.
        _ => html! {
            @if report.answer.is_some() { (verdict_card(results)) }
            (race::summary(results, &raced, View::Report))
            (race::details(results, &raced, &others, false))
        },
    };
    let frame = Frame { has_tally: true, has_result_in_title: true, style: &strategy_colours() };
    frame.page(report, &html! { (scope(results)) (body) }, results)
}

/// The page of `locklab advise`. Its checks test strategies, not the recommended code, so the frame
/// does not show their result.
#[must_use]
pub fn advice_page(results: &LabReport, advice: &Advice) -> String {
    let body = html! { (scope(results)) (advice::render(&results.report, advice)) };
    let frame = Frame { has_tally: false, has_result_in_title: false, style: &strategy_colours() };
    frame.page(&results.report, &body, results)
}

/// Renders what a race's page shows first: each strategy's verdict, timeline, explanation and
/// commands.
#[must_use]
pub fn race_summary(results: &LabReport) -> Html {
    html! {
        @if let Some(answer) = &results.report.answer { p.verdict.not-passed { (prose(answer)) } }
        (scope(results))
        (race::summary(results, &partition(results).0, View::Page))
    }
}

/// The verdicts of [`race_summary`] as plain sentences, for screen readers.
#[must_use]
pub fn race_verdicts(results: &LabReport) -> String {
    race::verdicts(results, &partition(results).0)
}

/// Renders the numbers and evidence of a race, folded, for a served page.
#[must_use]
pub fn race_details(results: &LabReport) -> Html {
    let (raced, others) = partition(results);
    race::details(results, &raced, &others, true)
}

/// Renders a race without its commands and playback.
#[must_use]
pub fn race_preview(results: &LabReport) -> Html {
    race::summary(results, &partition(results).0, View::Preview)
}

/// The CSS rules that give each strategy its colour.
#[must_use]
pub fn strategy_colours() -> String {
    let rules = StrategyId::all().map(StrategyId::definition).map(|strategy| {
        format!("[data-strategy={}] {{ --strategy: {}; }}\n", strategy.name, strategy.colour)
    });
    rules.collect()
}

fn verdict_card(results: &LabReport) -> Html {
    // The cards of a race show the outcomes.
    let has_cards = partition(results).0.iter().any(|part| !part.is_detail);
    verdict::card(&results.report, &if has_cards { Vec::new() } else { results.headlines() })
}

fn scope(results: &LabReport) -> Html {
    html! { @if let Some(scope) = results.scope() { p.verdict.not-passed { (prose(&scope)) } } }
}

/// The per-strategy parts of a report, and the others.
fn partition(results: &LabReport) -> (Vec<&Part>, Vec<&Part>) {
    results.report.parts.iter().partition(|part| part.strategy.is_some())
}

#[cfg(test)]
mod tests;
