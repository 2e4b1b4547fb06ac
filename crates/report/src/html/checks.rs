//! Renders checks: the label, the expected result, and what was observed.

use std::cmp::Reverse;

use maud::{Html, html};

use super::text::linked;
use crate::{Check, CheckResult, Part, Report, sentence::sentence_keeping, subject::Subject};

/// An observation of up to this many characters, such as "3 schedules", fits beside its claim.
const INLINE_CHARS_MAX: usize = 16;

/// Renders the expected and observed result of each check of a part.
pub fn checks(report: &Report, part: &Part) -> Html {
    let subject = report.subject();
    let mut checks: Vec<&Check> = part.checks.iter().collect();
    // The checks of an experiment tell its story in order.
    if subject == Subject::UserCode {
        checks.sort_by_key(|check| Reverse(check.result));
    }
    html! {
        @if !checks.is_empty() {
            ul.checks {
                @for check in checks {
                    li {
                        span class=(class(check.result, subject)) { (subject.badge(check.result)) }
                        div { (describe(report, check)) }
                    }
                }
            }
        }
    }
}

fn describe(report: &Report, check: &Check) -> Html {
    let Check { claim, seen, fix, .. } = check;
    let sentence = |text: &str| linked(&sentence_keeping(&report.identifiers, text));
    let trial = claim.label.as_ref().filter(|_| report.subject() == Subject::UserCode);
    let is_beside = seen.chars().count() <= INLINE_CHARS_MAX;
    html! {
        @if is_beside { span.count { (linked(seen)) } }
        @match trial {
            Some(trial) => { code.trial { (trial) } " " (sentence(&check.clause())) }
            None => (sentence(&check.statement())),
        }
        @if !is_beside { p.seen { (sentence(seen)) } }
        @if let Some(fix) = fix { p.fix { b { "Fix:" } " " (linked(fix)) } }
    }
}

/// How many checks passed.
pub fn tally(report: &Report) -> Html {
    html! { span class=(class(report.result(), report.subject())) { (report.passed()) } }
}

/// The CSS classes of a check's label. Only the user's code is green or red: an experiment may
/// expect an oversell.
pub(super) fn class(result: CheckResult, subject: Subject) -> &'static str {
    match (result, subject) {
        (CheckResult::Passed, Subject::UserCode) => "pill right",
        (CheckResult::Passed, Subject::Experiment) => "pill",
        (CheckResult::Failed, Subject::UserCode) => "pill wrong",
        _ => "pill not-passed",
    }
}
