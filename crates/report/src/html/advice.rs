//! The report of `locklab advise`: the card of `/which`, the user's answers, and the folded rest.

use std::ptr;

use maud::{Markup, html};

use super::{
    checks::tally,
    parts::{fold, fold_all},
    tables::{cell, code_block, facts, render_table},
    text::{is_guide, linked},
    verdict::{answer, command},
};
use crate::{Part, Report, Table};

pub(super) fn render(report: &Report) -> Markup {
    let recommendation = report.part("recommendation");
    let table = |id| recommendation.and_then(|part| report.table(part, id));
    let rulings: Vec<&Part> =
        ["fitting", "ruled-out"].into_iter().filter_map(|id| report.part(id)).collect();
    let is_test =
        |part: &&Part| !rulings.iter().chain(&recommendation).any(|it| ptr::eq(*it, *part));
    let mut tests: Vec<&Part> = report.parts.iter().filter(is_test).collect();
    // The comparison sums up the other tests.
    tests.sort_by_key(|part| !part.checks.is_empty());
    let advice = report.answer.as_deref().unwrap_or_default();
    let (advice, assumed) = advice.split_once(" Assumed: ").unwrap_or((advice, ""));
    html! {
        div.advice {
            section.panel.answer-card aria-label="Recommendation" {
                p.kicker { "Recommendation" }
                (answer(advice))
                @if let Some(code) = table("code") { (source(code)) }
                @if let Some(risks) = table("risks") { (notes(risks)) }
            }
            @if let Some(answers) = table("case") { (case(answers, assumed)) }
        }
        @for part in rulings.iter().filter(|part| !part.tables.is_empty()) {
            (fold(&part.title, &html! { @for it in &part.tables { (render_table(&merged(it))) } }))
        }
        (fold_all(&html! { "Tests of strategies " (tally(report)) }, &tests))
    }
}

/// The code, whose table has a row for each line, under the name of its language.
fn source(table: &Table) -> Markup {
    let lines: Vec<&str> = table.rows.iter().map(|row| cell(row, 0)).collect();
    code_block(cell(&table.columns, 0), &lines.join("\n"))
}

/// The limits and risks. A row that only names a guide is a button.
fn notes(table: &Table) -> Markup {
    let (guides, rows): (Vec<_>, Vec<_>) =
        table.rows.iter().partition(|row| is_guide(cell(row, 1)));
    html! {
        (facts(rows.into_iter()))
        @for row in guides {
            a.button.main href={ "/" (cell(row, 1)) } title=(cell(row, 1)) { "Read the guide" }
        }
    }
}

/// The user's answers, whose title ends with the flags that give them, and what was assumed.
fn case(table: &Table, assumed: &str) -> Markup {
    let (heading, flags) = table.title.split_once(": ").unwrap_or((&table.title, ""));
    let flags = flags.trim_start_matches("locklab advise ");
    html! {
        aside.case {
            h2 { (heading) }
            dl { @for row in &table.rows { dt { (cell(row, 0)) } dd { (cell(row, 1)) } } }
            @if !assumed.is_empty() { p.note { b { "Assumed. " } (linked(assumed)) } }
            (command("The same advice on the command line", &format!("locklab advise {flags}")))
        }
    }
}

/// Merges the rows that say the same about different strategies.
fn merged(table: &Table) -> Table {
    let mut rows: Vec<Vec<String>> = Vec::new();
    for row in &table.rows {
        let same = rows.iter_mut().find(|it| it.get(1..) == row.get(1..));
        match same.and_then(|it| it.first_mut()) {
            Some(names) => names.extend([", ", cell(row, 0)]),
            None => rows.push(row.clone()),
        }
    }
    Table {
        title: table.title.clone(),
        is_detail: false,
        keys: table.keys,
        columns: table.columns.clone(),
        rows,
    }
}
