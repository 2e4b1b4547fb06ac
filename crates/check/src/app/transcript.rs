//! A run as two columns of the user's statements.

use std::collections::BTreeSet;

use crate::app::{buyers::Event, gate::Step, plan::Buyer, run::Run};
use locklab_report::counted;

/// A longer run shows only the tables of its window.
const UNFOLDED_MAX: usize = 30;
const ROWS_MAX: usize = 150;

#[derive(PartialEq)]
enum Line {
    Text(String),
    Folded,
}

/// One row per event, with a cell for each buyer. `written` has the tables that the operation
/// writes, and `window` those of them that the statements at the pause use.
pub(crate) fn rows(
    run: &Run,
    written: &BTreeSet<String>,
    window: &BTreeSet<String>,
) -> Vec<Vec<String>> {
    let shown = if run.steps.len() > UNFOLDED_MAX && !window.is_empty() { window } else { written };
    let lines: Vec<(Buyer, Line)> =
        run.events.iter().map(|event| line(run, *event, shown)).collect();
    let mut rows = Vec::new();
    for group in lines.chunk_by(|one, next| one == next) {
        let count = group.len() as u64;
        let (buyer, line) = &group[0];
        let text = match line {
            Line::Folded => {
                format!("-- {} on other tables", counted(count, "statement", "statements"))
            }
            Line::Text(text) if count == 1 => text.clone(),
            Line::Text(text) => format!("{text} ({count} times)"),
        };
        let mut row = vec![String::new(); 2];
        row[*buyer as usize] = text;
        rows.push(row);
    }
    if rows.len() > ROWS_MAX {
        let remark = format!("-- {} more lines", rows.len() - ROWS_MAX);
        rows.truncate(ROWS_MAX);
        rows.push(vec![remark, String::new()]);
    }
    rows
}

fn line(run: &Run, event: Event, shown: &BTreeSet<String>) -> (Buyer, Line) {
    let (buyer, text) = match event {
        Event::Answered(index) => {
            let step = &run.steps[index];
            let tables = &step.statement.tables;
            let is_unrelated =
                !tables.is_empty() && tables.is_disjoint(shown) && !step.statement.is_opaque;
            let has_waited = run.events.contains(&Event::Waited(index));
            if is_unrelated && !has_waited && !step.reply.is_error {
                return match step.preamble.join("; ") {
                    begin if begin.is_empty() => (step.buyer, Line::Folded),
                    begin => (step.buyer, Line::Text(format!("{begin}; …"))),
                };
            }
            let text = if has_waited { "-- resumes".to_owned() } else { statement(step) };
            match step.reply.summary.as_str() {
                "" => (step.buyer, text),
                summary => (step.buyer, format!("{text} -> {summary}")),
            }
        }
        Event::Waited(index) => {
            let step = &run.steps[index];
            (step.buyer, format!("{} -> waits for a lock", statement(step)))
        }
        Event::Paused(index) => (run.steps[index].buyer, "-- paused".to_owned()),
        Event::Polled(buyer) => (buyer, "-- keeps retrying".to_owned()),
        Event::Stalled(buyer) => (buyer, "-- waits outside the database".to_owned()),
        Event::Ended(buyer) => (buyer, format!("-- {}", run.result_of(buyer))),
    };
    (buyer, Line::Text(text))
}

fn statement(step: &Step) -> String {
    step.preamble.iter().map(|it| format!("{it}; ")).collect::<String>() + &step.statement.text
}
