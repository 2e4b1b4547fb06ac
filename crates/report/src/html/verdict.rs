//! The card at the top of a report: its answer, each lock's outcome, and the tested command.

use maud::{Html, html};

use super::{
    checks::class,
    colour,
    tables::code_block,
    text::{first_sentence, linked},
};
use crate::{CheckResult, Headline, Report, sentence::capitalized, subject::Subject};

/// The card of a report with these headlines.
pub fn card(report: &Report, headlines: &[Headline]) -> Html {
    let subject = report.subject();
    let result = report.result();

    let (heading, others) = match (&report.answer, headlines.split_first()) {
        (Some(text), _) => (answer(text), headlines),
        (None, Some((Headline { outcome, first, rest }, others))) => {
            let first = linked(&capitalized(first));
            (
                html! { h2 { span class=(colour(*outcome)) { (first) ":" } " " (linked(rest)) } },
                others,
            )
        }
        (None, None) => (html! { h2 { (capitalized(&report.passed())) } }, headlines),
    };
    html! {
        section.panel.answer-card aria-label="Result" {
            p.kicker {
                "Result"
                @if subject == Subject::UserCode {
                    span class=(class(result, subject)) {
                        @if result == CheckResult::Inconclusive { "INCONCLUSIVE" }
                        @else { (subject.badge(result)) }
                    }
                }
            }
            (heading)
            @if !others.is_empty() {
                ul.outcomes {
                    @for Headline { outcome, first, rest } in others {
                        li { span class={ "pill " (colour(*outcome)) } { (linked(first)) } " " (linked(rest)) }
                    }
                }
            }
            @if let Some(line) = tested_command(report) { (command("Tested command", line)) }
            @if let Some(line) = report.command_line() { (command("Command", &line)) }
        }
    }
}

/// An answer's first sentence as a heading, and the others below it.
pub fn answer(text: &str) -> Html {
    let (first, rest) = first_sentence(text);
    html! { h2 { (linked(first)) } @if !rest.is_empty() { p { (linked(rest)) } } }
}

/// A shell command with a label.
pub fn command(label: &str, line: &str) -> Html {
    html! { div.command { h3 { (label) } (code_block("sh", line)) } }
}

/// The user's command, which a report on their code records as evidence.
fn tested_command(report: &Report) -> Option<&str> {
    let mut evidence = report.parts.iter().flat_map(|part| &part.evidence);
    evidence.find_map(|it| it["command"].as_str()).filter(|_| report.subject() == Subject::UserCode)
}
