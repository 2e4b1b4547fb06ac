//! Renders tables: as a grid, or in the form that suits their content.

use maud::{Html, html};

use super::{
    highlight,
    text::{first_sentence, linked, strategies},
};
use crate::{
    Figure, Table,
    sentence::{capitalized, sentence},
    summary::{Summary, short},
};

/// A cell with more characters than this is a text. A phone shows such a table's rows as blocks.
const TEXT_MIN: usize = 40;

/// The results of a limit trial that `check --require` accepts.
const ACCEPTED_VERDICTS: [&str; 4] = ["holds", "fenced", "recovers", "released"];

/// Renders a table in the form for its stable id.
pub(super) fn by_id(table: &Table) -> Html {
    match table.id.as_str() {
        // The first row is the command, which the verdict shows.
        "scope" => facts(table.rows.iter().skip(1)),
        "warnings" => html! {
            p.seen { (linked(&table.title)) }
            ul.warnings { @for row in &table.rows { li { (linked(cell(row, 1))) } } }
        },
        "events" | "commands" => log(table),
        "limits" => limits(table),
        _ => render_table(table),
    }
}

/// The text of a cell. Empty if the row is too short.
pub fn cell(row: &[String], column: usize) -> &str {
    row.get(column).map_or("", String::as_str)
}

/// Renders a table as a grid.
pub fn render_table(table: &Table) -> Html {
    let is_text = |cell: &String| cell.chars().count() > TEXT_MIN;
    let has_texts = table.rows.iter().flatten().any(is_text);
    let class = |column: usize| {
        let has_texts = table.rows.iter().filter_map(|row| row.get(column)).any(is_text);
        (column > 0 && !has_texts && table.has_numbers(column)).then_some("number")
    };
    let classes: Vec<_> = (0..table.columns.len()).map(class).collect();
    let shown = || table.columns.iter().enumerate().filter(|(column, _)| table.is_shown(*column));
    let names_strategies = table.column_ids.first().is_some_and(|id| *id == "strategy");
    html! {
        figure {
            figcaption { (caption(&table.title)) }
            div.wide {
                table class=[has_texts.then_some("texts")] {
                    thead {
                        tr {
                            @for (column, head) in shown() {
                                th scope="col" class=[classes[column]] { (head) }
                            }
                        }
                    }
                    tbody {
                        @for row in &table.rows {
                            tr {
                                th scope="row" {
                                    @if names_strategies { (strategies(cell(row, 0))) }
                                    @else { (linked(cell(row, 0))) }
                                }
                                @for (column, head) in shown().skip(1) {
                                    td class=[classes[column]] data-label=[has_texts.then_some(head)] {
                                        (linked(cell(row, column)))
                                    }
                                }
                            }
                        }
                    }
                }
            }
        }
    }
}

/// The first sentence of a title names the table, and the others are a note.
fn caption(title: &str) -> Html {
    let (name, note) = first_sentence(title);
    html! { (linked(name)) @if !note.is_empty() { " " small { (linked(&sentence(note))) } } }
}

/// Rows of a label and a text.
pub fn facts<'a>(rows: impl Iterator<Item = &'a Vec<String>>) -> Html {
    html! { dl.facts { @for row in rows { dt { (cell(row, 0)) } dd { (linked(cell(row, 1))) } } } }
}

/// A code block. `language` is its name in Markdown.
pub fn code_block(language: &str, source: &str) -> Html {
    html! { div.code { pre tabindex="0" { code { (highlight(language, source)) } } } }
}

/// The user's commands, exactly as they were sent. Locklab's remarks are in parentheses.
fn log(table: &Table) -> Html {
    html! {
        figure.log {
            figcaption { (caption(&table.title)) }
            table {
                thead { tr { @for head in &table.columns { th scope="col" { (head) } } } }
                tbody {
                    @for row in &table.rows {
                        tr { @for text in row { td class=[text.starts_with('(').then_some("remark")] { (text) } } }
                    }
                }
            }
        }
    }
}

/// The limit trials of `check`. They are not red, because a correct lock loses some of them.
fn limits(table: &Table) -> Html {
    let class = |result: &str| match result {
        "n/a" => "pill",
        _ if ACCEPTED_VERDICTS.contains(&result) => "pill right",
        _ => "pill not-passed",
    };
    html! {
        ul.checks {
            @for row in &table.rows {
                li {
                    span class=(class(cell(row, 1))) { (cell(row, 1)) }
                    div { code.trial { (cell(row, 0)) } " " (linked(&capitalized(cell(row, 2)))) }
                }
            }
        }
        p.note { (linked(&table.title)) }
    }
}

/// A table of figures, one a row. Without any, there is no table.
pub fn measured<'a>(figures: impl Iterator<Item = &'a Figure>) -> Html {
    let row = |Figure { name, unit, samples, .. }: &Figure| {
        let numbers = match Summary::of(samples) {
            None => ["unknown", "unknown", "unknown", "0"].map(str::to_owned),
            Some(Summary { min, median, max, count }) => {
                [short(median), short(min), short(max), count.to_string()]
            }
        };
        [name.clone(), (*unit).to_owned()].into_iter().chain(numbers).collect()
    };
    let columns = ["metric", "unit", "median", "min", "max", "samples"].map(|it| (it, it));
    let table = Table::new("measurements", "Measurements", &columns, figures.map(row).collect());
    html! { @if !table.rows.is_empty() { (render_table(&table)) } }
}
