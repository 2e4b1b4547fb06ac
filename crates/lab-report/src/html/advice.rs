//! The report of `locklab advise`: the card of `/which`, the user's answers, and the folded rest.

use maud::{Html, html};

use locklab_report::{
    Part, Report, Table,
    html::{
        fold, fold_all, is_guide, linked,
        tables::{cell, code_block, facts, render_table},
        tally,
        verdict::{answer, command},
    },
};

/// The ids of the parts that say why strategies fit, or do not.
const RULINGS: [&str; 2] = ["fitting", "ruled-out"];

/// The texts that the page shows in separate places.
#[derive(Debug, Default)]
pub struct Advice {
    /// The recommendation and its reason.
    pub answer: String,
    /// The assumptions that it rests on.
    pub assumed: Option<String>,
    /// The command line that gives the same advice.
    pub command: String,
}

pub(super) fn render(report: &Report, advice: &Advice) -> Html {
    let table = |id: &str| report.find_part("recommendation")?.find_table(id);
    let rulings = RULINGS.into_iter().filter_map(|id| report.find_part(id));
    let is_test =
        |part: &&Part| part.id != "recommendation" && !RULINGS.contains(&part.id.as_str());
    let mut tests: Vec<&Part> = report.parts.iter().filter(is_test).collect();
    // The comparison sums up the other tests.
    tests.sort_by_key(|part| !part.checks.is_empty());
    html! {
        div.advice {
            section.panel.answer-card aria-label="Recommendation" {
                p.kicker { "Recommendation" }
                (answer(&advice.answer))
                @if let Some(code) = table("code") { (source(code)) }
                @if let Some(risks) = table("risks") { (notes(risks)) }
            }
            @if let Some(answers) = table("case") { (case(answers, advice)) }
        }
        @for part in rulings.filter(|part| !part.tables.is_empty()) {
            (fold(&part.title, &html! { @for it in &part.tables { (render_table(&merged(it))) } }))
        }
        (fold_all(report, &html! { "Tests of strategies " (tally(report)) }, &tests))
    }
}

/// The code, whose table has a row for each line, under the name of its language.
fn source(table: &Table) -> Html {
    let lines: Vec<&str> = table.rows.iter().map(|row| cell(row, 0)).collect();
    code_block(cell(&table.columns, 0), &lines.join("\n"))
}

/// The limits and risks. A row that only names a guide is a button.
fn notes(table: &Table) -> Html {
    let (guides, rows): (Vec<_>, Vec<_>) =
        table.rows.iter().partition(|row| is_guide(cell(row, 1)));
    html! {
        (facts(rows.into_iter()))
        @for row in guides {
            a.button.main href={ "/" (cell(row, 1)) } title=(cell(row, 1)) { "Read the guide" }
        }
    }
}

/// The user's answers, what was assumed, and the command line.
fn case(table: &Table, advice: &Advice) -> Html {
    html! {
        aside.case {
            h2 { "Your case" }
            dl { @for row in &table.rows { dt { (cell(row, 0)) } dd { (cell(row, 1)) } } }
            @if let Some(assumed) = &advice.assumed {
                p.note { b { "Assumed. " } (linked(assumed)) }
            }
            (command("The same advice on the command line", &advice.command))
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
    Table { rows, ..table.clone() }
}
