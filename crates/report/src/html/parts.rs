//! Renders the parts of a report, as cards or folded.

use maud::{Markup, html};

use super::{
    card,
    checks::checks_about,
    colour,
    tables::{by_id, measured},
    text::{first_sentence, linked},
};
use crate::{
    Part, Picture, Report, Table, headline::quoted, ids::Ids, sentence::sentence, subject::Subject,
};

/// A part of an experiment's report.
pub fn section(part: &Part) -> Markup {
    html! { section.part { (content(part, &Ids::of(""), Subject::Experiment)) } }
}

/// A part as a card. A part that is a detail is folded, unless one of its checks did not pass.
pub(super) fn panel(report: &Report, part: &Part) -> Markup {
    let ids = Ids::of(report.scenario);
    let content = content(part, &ids, report.subject());
    if part.is_detail && part.is_met() {
        return fold(first_sentence(&part.title).0, &html! { section.part { (content) } });
    }
    html! { section.part.panel { (content) } }
}

/// Content that is shown on a click.
pub(super) fn fold(title: &str, content: &Markup) -> Markup {
    html! { details.fold { summary { (linked(title)) } (content) } }
}

/// Folds parts of an experiment under one title, unless one of their checks did not pass.
pub(super) fn fold_all(title: &Markup, parts: &[&Part]) -> Markup {
    html! {
        @if !parts.is_empty() {
            details.fold open[!parts.iter().all(|part| part.is_met())] {
                summary { (title) }
                @for part in parts { (section(part)) }
            }
        }
    }
}

/// The title of a part and its outcomes. Further sentences of the title are a note.
pub(super) fn header(title: &str, part: &Part) -> Markup {
    let (heading, note) = first_sentence(title);
    html! {
        header {
            h2 { (linked(heading)) }
            div {
                @for (lock, outcome) in &part.locks {
                    span class={ "pill " (colour(*outcome)) } {
                        @if !heading.starts_with(&format!("{lock}: ")) { (linked(&quoted(lock))) ": " }
                        (outcome.words())
                    }
                    " "
                }
            }
        }
        @if !note.is_empty() { p.seen { (linked(&sentence(note))) } }
    }
}

fn content(part: &Part, ids: &Ids, subject: Subject) -> Markup {
    // Under "Mistakes", a check that passed would read as a mistake.
    let title = match ids.part(&part.title).as_deref() {
        Some("mistakes") => "Checks",
        _ => &part.title,
    };
    let (timelines, charts): (Vec<&Picture>, Vec<&Picture>) =
        part.pictures.iter().partition(|it| matches!(it, Picture::Timeline(_)));
    let (charts, more_charts) = charts.split_at(charts.len().min(1));
    let (more_tables, tables): (Vec<&Table>, Vec<&Table>) =
        part.tables.iter().partition(|table| table.is_detail);
    let table = |table: &Table| by_id(ids.table(&table.title).as_deref(), table);
    html! {
        (header(title, part))
        @for picture in timelines.iter().chain(charts) { (card(picture)) }
        (checks_about(&part.checks, subject))
        @for it in tables { (table(it)) }
        @if !(more_charts.is_empty() && more_tables.is_empty() && part.figures.is_empty()) {
            details {
                summary { "More results" }
                (measured(part.figures.iter()))
                @for it in more_tables { (table(it)) }
                @for picture in more_charts { (card(picture)) }
            }
        }
    }
}
