//! The interleaved statements of two clients, and their text rendering in two columns.

use std::fmt::{self, Display};

use textwrap::core::display_width;

use super::{
    table::{GAP, INDENT, Table},
    word_wrap::{line_width, options},
};

/// The columns that make a table a schedule.
pub(crate) const CLIENTS: [&str; 2] = ["A", "B"];

/// A table in which each row is a step of client A or B: a statement with its result, or a remark.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Schedule<'a>(&'a Table);

impl<'a> Schedule<'a> {
    pub(crate) fn of(table: &'a Table) -> Option<Self> {
        (table.columns == CLIENTS).then_some(Self(table))
    }

    /// The cells of A and B in each row. The cell of a client that does nothing is empty.
    pub(crate) fn steps(self) -> impl Iterator<Item = [&'a str; 2]> {
        self.0.rows.iter().map(|row| [0, 1].map(|it| row.get(it).map_or("", String::as_str)))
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
pub(crate) mod tests {
    use super::*;

    pub(crate) fn table(steps: &[[&str; 2]]) -> Table {
        let rows = steps.iter().map(|cells| cells.map(str::to_owned).to_vec()).collect();
        Table::new("A race", &CLIENTS, rows)
    }

    #[test]
    fn a_is_on_the_left_and_b_on_the_right() {
        let table = table(&[
            ["SELECT stock\n    FROM products WHERE name = 'a  b' -> (1)", ""],
            ["-- paused", ""],
            ["", "UPDATE products SET stock = 0 -> waits for a lock"],
            ["COMMIT", ""],
        ]);
        let expected = [
            "  A                             B",
            "  ────────────────────────────  ────────────────────────────",
            "  SELECT stock FROM products",
            "    WHERE name = 'a  b' -> (1)",
            "  -- paused",
            "                                UPDATE products SET stock =",
            "                                  0 -> waits for a lock",
            "  COMMIT",
        ];
        assert_eq!(format!("{table:60}").lines().collect::<Vec<_>>(), expected);
    }

    #[test]
    fn statements_stay_whole_and_in_their_column() {
        let columns = r#""shop_product"."available_stock","#.repeat(30);
        let left = format!("SELECT {columns} '日本語日本語'\x1b\t\r\nFROM t -> (1)");
        let right = "redis: SET lock:1 ".to_owned() + &"x".repeat(300);
        let visible = |text: &str| text.replace(|c: char| c == ' ' || c.is_control(), "");
        for width in 40..=80 {
            let text = format!("{:width$}", table(&[[&left, ""], ["", &right]]));
            assert!(!text.contains(['\x1b', '\t', '\r']), "{text:?}");
            let middle = " ".repeat(width / 2 + 1);
            let (b, a): (Vec<&str>, Vec<&str>) =
                text.lines().skip(2).partition(|line| line.starts_with(&middle));
            assert!(a.iter().all(|line| display_width(line) <= width / 2), "{text}");
            assert!(b.iter().all(|line| display_width(line) <= width), "{text}");
            assert_eq!(visible(&a.concat()), visible(&left));
            assert_eq!(visible(&b.concat()), visible(&right));
        }
    }

    #[test]
    fn other_tables_are_not_schedules() {
        for columns in [&["A"][..], &["B", "A"], &["A", "B", "C"], &["a", "b"]] {
            assert!(Schedule::of(&Table::new("", columns, Vec::new())).is_none(), "{columns:?}");
        }
    }
}
