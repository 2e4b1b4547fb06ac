//! Renders the parts of a report, as cards or folded.

use maud::{Html, html};

use super::{
    card,
    checks::checks,
    colour,
    tables::{by_id, measured},
    text::{first_sentence, linked},
};
use crate::{Part, Picture, Report, Table, headline::quoted, sentence::sentence};

/// A part without a card around it.
pub fn section(report: &Report, part: &Part) -> Html {
    html! { section.part { (content(report, part)) } }
}

/// A part as a card. A part that is a detail is folded, unless one of its checks did not pass.
pub fn panel(report: &Report, part: &Part) -> Html {
    if part.is_detail && part.is_met() {
        return fold(first_sentence(&part.full_title()).0, &section(report, part));
    }
    html! { section.part.panel { (content(report, part)) } }
}

/// Content that is shown on a click.
pub fn fold(title: &str, content: &Html) -> Html {
    html! { details.fold { summary { (linked(title)) } (content) } }
}

/// Folds parts of an experiment under one title, unless one of their checks did not pass.
pub fn fold_all(report: &Report, title: &Html, parts: &[&Part]) -> Html {
    html! {
        @if !parts.is_empty() {
            details.fold open[!parts.iter().all(|part| part.is_met())] {
                summary { (title) }
                @for part in parts { (section(report, part)) }
            }
        }
    }
}

/// The title of a part and its outcomes. Further sentences of the title are a note.
pub fn header(part: &Part) -> Html {
    // Under "Mistakes", a check that passed would read as a mistake.
    let title = if part.id == "mistakes" { "Checks".to_owned() } else { part.full_title() };
    let (heading, note) = first_sentence(&title);
    html! {
        header {
            h2 { (linked(heading)) }
            div {
                @for (lock, outcome) in &part.locks {
                    span class={ "pill " (colour(*outcome)) } {
                        @if part.label.as_ref() != Some(lock) { (linked(&quoted(lock))) ": " }
                        (outcome.words())
                    }
                    " "
                }
            }
        }
        @if !note.is_empty() { p.seen { (linked(&sentence(note))) } }
    }
}

fn content(report: &Report, part: &Part) -> Html {
    let (timelines, charts): (Vec<&Picture>, Vec<&Picture>) =
        part.pictures.iter().partition(|it| matches!(it, Picture::Timeline(_)));
    let (charts, more_charts) = charts.split_at(charts.len().min(1));
    let (more_tables, tables): (Vec<&Table>, Vec<&Table>) =
        part.tables.iter().partition(|table| table.is_detail);

    html! {
        (header(part))
        @for picture in timelines.iter().chain(charts) { (card(picture)) }
        (checks(report, part))
        @for it in tables { (by_id(it)) }
        @if !(more_charts.is_empty() && more_tables.is_empty() && part.figures.is_empty()) {
            details {
                summary { "More results" }
                (measured(part.figures.iter()))
                @for it in more_tables { (by_id(it)) }
                @for picture in more_charts { (card(picture)) }
            }
        }
    }
}
