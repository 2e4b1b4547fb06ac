//! The interleaved statements of two clients, and their text rendering in two columns.

use std::fmt::{self, Display};

use textwrap::core::display_width;

use super::word_wrap::{GAP, INDENT, line_width, options};

/// The columns that make a table a schedule.
pub(crate) const CLIENTS: [&str; 2] = ["A", "B"];

/// A table in which each row is a step of client A or B: a statement with its result, or a remark.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Schedule<'a>(&'a [Vec<String>]);

impl<'a> Schedule<'a> {
    pub(crate) fn of(columns: &[String], rows: &'a [Vec<String>]) -> Option<Self> {
        (columns == CLIENTS).then_some(Self(rows))
    }

    /// The cells of A and B in each row. The cell of a client that does nothing is empty.
    pub(crate) fn steps(self) -> impl Iterator<Item = [&'a str; 2]> {
        self.0.iter().map(|row| [0, 1].map(|it| row.get(it).map_or("", String::as_str)))
    }
}

/// Whether a cell is Locklab's remark, such as `-- paused`, and not the user's statement.
pub(crate) fn is_remark(cell: &str) -> bool {
    cell.starts_with("-- ")
}

/// Uses only spaces for the layout, so that it can be pasted into a ticket.
impl Display for Schedule<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = (line_width(f) - INDENT - GAP) / 2;
        let rule = "─".repeat(width);
        for cells in [CLIENTS, [rule.as_str(); 2]].into_iter().chain(self.steps()) {
            let [left, right] = cells.map(|cell| wrapped(cell, width));
            for number in 0..left.len().max(right.len()) {
                let [a, b] = [&left, &right].map(|it| it.get(number).map_or("", String::as_str));
                let padding = (width + GAP).saturating_sub(display_width(a));
                let line = format!("{:INDENT$}{a}{:padding$}{b}", "", "");
                writeln!(f, "{}", line.trim_end())?;
            }
        }
        Ok(())
    }
}

/// The lines of a cell. A hanging indent shows where the next statement begins.
fn wrapped(cell: &str, width: usize) -> Vec<String> {
    // Control characters could move the cursor. Other spaces stay: they may be in a literal.
    let lines = cell.split(char::is_control).map(str::trim).filter(|line| !line.is_empty());
    let text = lines.collect::<Vec<_>>().join(" ");
    let lines = textwrap::wrap(&text, options(width).subsequent_indent("  "));
    lines.into_iter().map(String::from).collect()
}

#[cfg(test)]
pub(crate) mod tests;
