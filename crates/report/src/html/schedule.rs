//! Renders the interleaved statements of two clients in two columns.

use maud::{Markup, html};

use crate::schedule::{CLIENTS, Schedule, is_remark};

pub(super) fn render(title: &Markup, schedule: Schedule<'_>) -> Markup {
    html! {
        figure.schedule {
            figcaption { (title) }
            table {
                thead { tr { @for client in CLIENTS { th scope="col" { (client) } } } }
                tbody {
                    @for cells in schedule.steps() {
                        tr { @for text in cells { (cell(text)) } }
                    }
                }
            }
        }
    }
}

/// A statement is shown as it was sent: backticks quote names in MySQL.
fn cell(text: &str) -> Markup {
    html! {
        @if is_remark(text) { td.remark { (text) } }
        @else if let Some((statement, result)) = text.rsplit_once(" -> ") {
            td { (statement) " " b { "-> " (result) } }
        }
        @else { td { (text) } }
    }
}
