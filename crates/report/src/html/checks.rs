//! Renders checks: the label, the expected result, and what was observed.

use std::cmp::Reverse;

use maud::{Markup, html};

use super::text::linked;
use crate::{Check, CheckResult, Report, sentence::sentence, subject::Subject};

/// An observation of up to this many characters, such as "3 schedules", fits beside its claim.
const INLINE_CHARS_MAX: usize = 16;

/// Renders the expected and observed result of each check of an experiment.
pub fn checks(checks: &[Check]) -> Markup {
    checks_about(checks, Subject::Experiment)
}

pub(super) fn checks_about(checks: &[Check], subject: Subject) -> Markup {
    let mut checks: Vec<&Check> = checks.iter().collect();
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
                        div { (describe(check, subject)) }
                    }
                }
            }
        }
    }
}

fn describe(check: &Check, subject: Subject) -> Markup {
    let claim = &check.statement();
    let seen = &check.seen;
    let is_name = |it: &str| it.chars().all(|c| c.is_ascii_lowercase() || c == '-');
    let named = claim.split_once(": ").filter(|it| subject == Subject::UserCode && is_name(it.0));
    let label = if seen.contains(" Likely fix: ") { "Likely fix:" } else { "Fix:" };
    let (seen, fix) = seen.rsplit_once(&format!(" {label} ")).unwrap_or((seen, ""));
    let is_beside = seen.chars().count() <= INLINE_CHARS_MAX;
    html! {
        @if is_beside { span.count { (linked(seen)) } }
        @match named {
            Some((trial, claim)) => { code.trial { (trial) } " " (linked(&sentence(claim))) }
            None => (linked(&sentence(claim))),
        }
        @if !is_beside { p.seen { (linked(&sentence(seen))) } }
        @if !fix.is_empty() { p.fix { b { (label) } " " (linked(fix)) } }
    }
}

/// How many checks passed.
pub(super) fn tally(report: &Report) -> Markup {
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
