//! Renders the body of the report's page. Only Locklab's own sentences are searched for code and links.

use std::{collections::BTreeSet, ffi::OsString};

use locklab_report::html::linked;
use maud::{Html, html};

use crate::{
    app::{
        judge::comparison::record_diff::DiffKind,
        model::verdict::Severity,
        report::{
            content::{
                Conclusion, Content, DifferenceContent, FindingContent, Line,
                locks::{CheckContent, LockContent, Status},
                only_request,
            },
            lock_content, overview,
            short_names::ShortNames,
        },
    },
    engine::{flags::shell_words, text::elide},
};

/// A longer statement of a conflict is shortened.
const STATEMENT_MAX: usize = 220;

pub(super) fn render(content: &Content) -> Html {
    let (first, rest) = content.headline.split_once(". ").unwrap_or((&content.headline, ""));
    let names = content.short_names();
    let (class, label) = match content.result {
        Conclusion::Pass if content.is_clean_pass() => ("pill right", "PASS"),
        Conclusion::Pass => ("pill", "NO FAILURE"),
        _ => ("pill not-passed", "INCONCLUSIVE"),
    };
    html! {
        style { (Html::from_already_escaped_const(include_str!("report.css"))) }
        @if content.result != Conclusion::Fail {
            section.panel.answer-card aria-label="Result" {
                p.kicker { "Result" span class=(class) { (label) } }
                h2 { (linked(first)) }
                @if !rest.is_empty() { p { (linked(rest)) } }
                @if let Some(reason) = &content.reason { pre.output { (reason) } }
            }
        }
        @if content.findings.len() >= overview::LISTED_MIN { (overview(content, &names)) }
        @for (index, it) in content.findings.iter().enumerate() { (finding(it, index + 1, &names)) }
        @if content.accepted_lines().next().is_some() {
            section.part.panel {
                h2 { "Accepted findings" }
                dl.facts { @for (heading, text) in content.accepted_lines() { dt { (heading) } dd { (text) } } }
            }
        }
        @if !content.locks.is_empty() { (locks(&content.locks)) }
        @if let Some(reason) = content.reason.as_ref().filter(|_| content.result == Conclusion::Fail) {
            section.part.panel { h2 { "Not everything was checked" } pre.output { (reason) } }
        }
        @if content.recording.is_some() {
            section.part.panel {
                h2 { "Recording" }
                dl.facts { @for (heading, text) in content.recording_lines() { dt { (heading) } dd { (text) } } }
            }
        }
        @if content.caveats.lines().next().is_some() {
            section.part.panel {
                h2 { "Gaps and excuses" }
                dl.facts { @for (heading, text) in content.caveats.lines() { dt { (heading) } dd { (text) } } }
            }
        }
        @if content.pairs.iter().any(|it| it.operations.is_some()) { (pairs(content)) }
        details.fold open[content.result == Conclusion::Pass] {
            summary { "Scope" }
            dl.facts { @for fact in &content.facts { dt { (fact.name) } dd { (fact.text) } } }
        }
    }
}

fn overview(content: &Content, names: &ShortNames) -> Html {
    html! {
        section.part.panel {
            h2 { "Findings" }
            p { (overview::heading(content.findings.iter())) }
            ol.overview {
                @for (index, finding) in content.findings.iter().enumerate() {
                    li {
                        a href={ "#finding-" (index + 1) } { (overview::entry(finding, names)) }
                        @if let Some(origin) = finding.culprit().and_then(Line::origin) { span.source { (origin) } }
                    }
                }
            }
        }
    }
}

fn finding(finding: &FindingContent, number: usize, names: &ShortNames) -> Html {
    let (class, label) = match finding.severity {
        Severity::Failure => ("pill wrong", "FAIL"),
        Severity::Warning => ("pill not-passed", "WARNING"),
        Severity::Note | Severity::Accepted => ("pill", "NOTE"),
    };
    html! {
        section.panel.answer-card.finding id={ "finding-" (number) } {
            p.kicker { span { (number) ". " code { (finding.label) } " · Tier: " (finding.tier) } span class=(class) { (label) } }
            h2 { (finding.title) }
            @if finding.differences.len() > 1 {
                ul.differences { @for it in &finding.differences[1..] { li { (it.text) "." } } }
            }
            @if let Some(order) = &finding.other_order { p { (order) } }
            @if let Some(relevance) = finding.relevance { p { (relevance) } }
            @if let Some(pairs) = finding.other_pairs(names, usize::MAX) { p { (pairs) } }
            @if !finding.other_harms.is_empty() {
                details { summary { "Other harms with this cause" } @for title in &finding.other_harms { p { (title) } } }
            }
            @if !finding.conflict.is_empty() { (steps(finding, &finding.conflict, false)) }
            @if let Some((anomaly, cause)) = finding.anomaly.zip(finding.cause.as_ref()) {
                p { b { (anomaly) ":" } " " (linked(cause)) }
            }
            @if let Some(basis) = finding.basis() { p { (linked(basis)) } }
            @if let Some(question) = &finding.question {
                p.fix { b { (question.text) } br; (linked(&question.if_broken)) br; (question.if_correct) }
            }
            @if let Some(fix) = &finding.fix {
                p.fix {
                    b { (fix.status) ":" } " " (linked(&fix.text))
                    @if let Some(guide) = finding.guide { " " (linked(&format!("See {guide}."))) }
                }
            }
            @if let Some(hint) = finding.source_hint { p.seen { (hint) } }
            dl.facts {
                @if let Some(ignore) = &finding.ignore {
                    dt { "If harmless" } dd { code { "--ignore " (shell_words(&[OsString::from(ignore)])) } }
                }
                @if let Some(flag) = finding.replay_flag() { dt { "Replay" } dd { code { (flag) } } }
            }
            @for excerpt in &finding.excerpts {
                details open { summary { (excerpt.title) } pre.output { (excerpt.lines.join("\n")) } }
            }
            @if !finding.differences.is_empty() {
                details { summary { "Values that differ" } @for it in &finding.differences { (values(it)) } }
            }
            details { summary { "Whole schedule" } (steps(finding, &finding.schedule, true)) }
        }
    }
}

fn locks(locks: &[LockContent]) -> Html {
    let class = |status| match status {
        Status::Fault => "pill wrong",
        Status::NotChecked | Status::Unclear => "pill not-passed",
        Status::Ok => "pill right",
        Status::NotApplicable => "pill",
    };
    html! {
        section.part.panel.finding.locks {
            h2 { (lock_content::HEADING) }
            @for lock in locks {
                h3 { code { (lock.key) } ", " (lock.description()) }
                dl.facts {
                    @for check in lock.checks.iter().flat_map(CheckContent::occurrences) {
                        dt { code { (check.id) } span class=(class(check.status)) { (check.status.to_string().to_uppercase()) } }
                        dd {
                            (check.text)
                            @if let Some(place) = check.place() { span.place { (place) } }
                            @if let Some(fix) = &check.fix { p.fix { b { "Fix:" } " " (linked(fix)) } }
                            @if let Some(finding) = &check.finding {
                                details { summary { "Whole schedule" } (steps(finding, &finding.schedule, true)) }
                            }
                        }
                    }
                }
            }
            @if let Some(hint) = lock_content::hint(locks) { p { (linked(&hint)) } }
        }
    }
}

fn values(DifferenceContent { difference, .. }: &DifferenceContent) -> Html {
    let row = difference
        .row
        .iter()
        .map(|(column, it)| format!("{column}={it}"))
        .collect::<Vec<_>>()
        .join(", ");
    let kind = match difference.kind {
        DiffKind::Extra { .. } => "extra",
        DiffKind::Missing { .. } => "missing",
        DiffKind::Deleted => "deleted",
        DiffKind::Kept => "not deleted",
        DiffKind::Changed { .. } => "changed",
    };
    html! {
        pre.output {
            (difference.name) ", " (kind) ": " (row)
            @if let DiffKind::Changed { cells } = &difference.kind {
                @for cell in cells {
                    "\n" (cell.column) (cell.path) "\n  this run: " (cell.value) "\n  serial:   " (cell.serial_value)
                }
            }
        }
    }
}

fn steps(finding: &FindingContent, lines: &[Line], is_whole: bool) -> Html {
    let actors: Vec<usize> =
        lines.iter().map(|it| it.actor).collect::<BTreeSet<_>>().into_iter().collect();
    let column = |actor: usize| actors.iter().position(|it| *it == actor).unwrap_or_default();
    let mut requests = vec![None; finding.actors.len()];
    html! {
        ol.steps style={ "--actors: " (actors.len()) } {
            li.actors aria-hidden="true" { @for actor in &actors { span { (finding.heading(*actor, lines)) } } }
            @for line in lines {
                @let is_new = line.request.is_some() && only_request(line.actor, lines).is_none() && std::mem::replace(&mut requests[line.actor], line.request.as_ref()) != line.request.as_ref();
                li class={ "actor-" (column(line.actor)) } style={ "--column: " (column(line.actor)) } {
                    span.who { (finding.actors[line.actor]) }
                    @if let Some(request) = line.request.as_ref().filter(|_| is_new) { span.request { (request) } }
                    @if let Some(remark) = &line.remark { span.remark { "-- " (remark) } }
                    @else if is_whole { (line.statement.as_deref().unwrap_or_default()) }
                    @else { (elide(line.outline(STATEMENT_MAX), 2 * STATEMENT_MAX)) }
                    @if let Some(result) = &line.result { " " b { span.arrow { "->" } " " (result) } }
                    @if let Some(origin) = line.origin() { span.source { (origin) } }
                }
            }
        }
    }
}

fn pairs(content: &Content) -> Html {
    html! {
        details.fold open[content.recording.is_none()] {
            summary { (content.pair_counts()) }
            div.wide {
                table {
                    thead { tr { th scope="col" { "Pair" } th.number scope="col" { "Schedules" } th scope="col" { "Result" } } }
                    tbody {
                        @for pair in &content.pairs {
                            tr {
                                th scope="row" { (pair.name()) }
                                td.number { (pair.schedules()) }
                                td class=[(pair.result == Conclusion::Fail).then_some("wrong")] { (pair.summary()) }
                            }
                        }
                    }
                }
            }
        }
    }
}
