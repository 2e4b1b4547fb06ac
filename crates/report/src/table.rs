//! Tables, and their text rendering, which fits the terminal width.

use std::fmt::{self, Display};

use comfy_table::{
    CellAlignment, ColumnConstraint, ContentArrangement, LineStyle, TableStyle, Width,
};
use serde::Serialize;

use super::{
    Id,
    word_wrap::{GAP, INDENT, line_width},
};

/// Words that are longer than this may be broken, in characters.
const WORD_MAX: usize = 24;
/// A longer cell is a sentence, which is unreadable with one word in each line.
const PHRASE_MAX: usize = 48;

/// The stable id of a column, and its header with the unit.
pub type Column = (&'static str, &'static str);

/// A table of figures or words.
#[derive(Debug, Clone, Serialize)]
pub struct Table {
    /// Its stable id.
    pub id: Id,
    /// The stable ids of `columns`, in their order.
    pub column_ids: Vec<Id>,
    /// The title of the table.
    pub title: String,
    /// Whether a terminal does not show it: there is a summary, and pages have the rest.
    #[serde(skip)]
    pub is_detail: bool,
    /// How many of the first columns identify a row together.
    #[serde(skip)]
    pub keys: usize,
    /// Whether people do not see a column that has only zeros.
    #[serde(skip)]
    pub hides_zeros: bool,
    /// Whether a terminal moves columns below the others, instead of wrapping short cells.
    #[serde(skip)]
    pub keeps_cells_whole: bool,
    /// The column headers, with units.
    pub columns: Vec<String>,
    /// The rows. Each has a cell for each column.
    pub rows: Vec<Vec<String>>,
}

impl Table {
    /// A table with these headers, whose first column names the rows.
    #[must_use]
    pub fn new(
        id: &'static str,
        title: impl Into<String>,
        columns: &[Column],
        rows: Vec<Vec<String>>,
    ) -> Self {
        let (column_ids, columns) =
            columns.iter().map(|&(id, head)| (Id::from(id), head.to_owned())).unzip();
        Self {
            id: id.into(),
            column_ids,
            title: title.into(),
            is_detail: false,
            keys: 1,
            hides_zeros: false,
            keeps_cells_whole: false,
            columns,
            rows,
        }
    }

    /// Adds a column at the right, with the same cell in every row.
    pub fn add_column(&mut self, (id, head): Column, cell: &str) {
        self.column_ids.push(id.into());
        self.columns.push(head.to_owned());
        self.rows.iter_mut().for_each(|row| row.push(cell.to_owned()));
    }

    /// The same table, in which it takes the first `keys` columns to identify a row.
    #[must_use]
    pub fn with_keys(self, keys: usize) -> Self {
        Self { keys, ..self }
    }
}

/// Columns that do not fit are written below the others, again with the key columns.
/// A row is left out of the groups of columns in which it is empty.
impl Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let width = line_width(f);
        for columns in self.column_groups(width) {
            let mut table = comfy_table::Table::new();
            let line = LineStyle::none().fill('─').junction('─');
            table.load_style(TableStyle::new().header_separator(line));
            table.set_content_arrangement(ContentArrangement::Dynamic);
            table.set_width((width - INDENT) as u16);
            table.set_header(columns.iter().map(|&column| clean(&self.columns[column])));
            for row in self.rows.iter().filter(|row| !self.is_empty_in_group(row, &columns)) {
                let cell =
                    |&column: &usize| row.get(column).map_or_else(String::new, |it| clean(it));
                table.add_row(columns.iter().map(cell));
            }
            let minimums = self.minimum_widths(&columns, width);
            for (shown, minimum) in table.column_iter_mut().zip(minimums) {
                let padded = Width::Fixed(minimum as u16 + 1);
                shown.set_constraint(ColumnConstraint::LowerBoundary(padded));
            }
            for (shown, &column) in table.column_iter_mut().zip(&columns) {
                shown.set_padding((0, 1));
                if self.has_numbers(column) {
                    shown.set_cell_alignment(CellAlignment::Right);
                }
            }
            for line in table.lines() {
                writeln!(f, "{:INDENT$}{}", "", line.trim_end())?;
            }
        }
        Ok(())
    }
}

impl Table {
    /// Divides the columns into groups that fit, each beginning with the key columns.
    fn column_groups(&self, line: usize) -> Vec<Vec<usize>> {
        let width = |column: usize| match column > 0 && self.cell_width(column) > PHRASE_MAX {
            true => WORD_MAX + GAP,
            false => self.word_width(column) + GAP,
        };
        let shown = (0..self.columns.len()).filter(|it| self.is_shown(*it));
        let (keys, others): (Vec<usize>, Vec<usize>) = shown.partition(|it| *it < self.keys);
        let keys_width: usize = keys.iter().copied().map(width).sum();
        let mut column_groups: Vec<Vec<usize>> = Vec::new();
        let mut room = 0;
        for column in others {
            match column_groups.last_mut().filter(|_| room >= width(column)) {
                Some(group) => group.push(column),
                None => {
                    column_groups.push([&keys[..], &[column]].concat());
                    room = line.saturating_sub(INDENT + keys_width);
                }
            }
            room = room.saturating_sub(width(column));
        }
        if column_groups.is_empty() && !self.columns.is_empty() {
            column_groups.push(keys);
        }
        column_groups
    }

    /// The minimum widths of the first columns of a group. If there is room, they keep each figure
    /// with its range in one line. Otherwise they keep words whole, or at least the name of a row.
    fn minimum_widths(&self, group: &[usize], line: usize) -> Vec<usize> {
        let words = Vec::from_iter(group.iter().map(|&column| self.word_width(column)));
        let figure = |&column: &usize| {
            let widest = self.cell_width(column);
            if self.has_numbers(column) && widest <= WORD_MAX { widest } else { 0 }
        };
        let whole = Vec::from_iter(
            group.iter().map(figure).zip(&words).map(|(figure, word)| figure.max(*word)),
        );
        let fits = |widths: &&Vec<usize>| {
            INDENT + widths.iter().map(|width| width + GAP).sum::<usize>() <= line
        };
        match [&whole, &words].into_iter().find(fits) {
            Some(widths) => widths.clone(),
            None => words.iter().take(self.keys).map(|width| (*width).min(line / 3)).collect(),
        }
    }

    /// The width of a column's longest cell.
    fn cell_width(&self, column: usize) -> usize {
        let cells = self.rows.iter().filter_map(|row| row.get(column));
        cells.map(|it| it.chars().count()).max().unwrap_or(0)
    }

    /// The width that a column needs for what may not be broken.
    fn word_width(&self, column: usize) -> usize {
        let cells = self.rows.iter().filter_map(|row| row.get(column));
        let words = cells.chain([&self.columns[column]]).flat_map(|it| it.split_whitespace());
        let whole = if self.keeps_cells_whole { self.cell_width(column) } else { 0 };
        words.map(|word| word.chars().count()).fold(whole, usize::max).min(WORD_MAX)
    }

    /// Whether people see a column: one without any value is only in the JSON.
    pub(super) fn is_shown(&self, column: usize) -> bool {
        let hides_zeros = self.hides_zeros && column >= self.keys;
        let is_blank = |cell: &String| cell.is_empty() || hides_zeros && cell == "0";
        let has_value = |row: &Vec<String>| row.get(column).is_some_and(|it| !is_blank(it));
        column == 0 || self.rows.is_empty() || self.rows.iter().any(has_value)
    }

    /// Whether all cells of a column are figures, which are aligned to the right.
    pub(super) fn has_numbers(&self, column: usize) -> bool {
        let mut cells = self.rows.iter().filter_map(|row| row.get(column)).peekable();
        cells.peek().is_some()
            && cells.all(|it| it.starts_with(|c: char| c.is_ascii_digit() || "–-?".contains(c)))
    }

    /// Whether a row has values besides its keys, but none in this group of columns.
    fn is_empty_in_group(&self, row: &[String], group: &[usize]) -> bool {
        let mut filled = (self.keys..row.len()).filter(|&it| !row[it].is_empty()).peekable();
        filled.peek().is_some() && !filled.any(|column| group.contains(&column))
    }
}

/// Replaces control characters, which could move the cursor of a terminal.
fn clean(text: &str) -> String {
    text.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::word_wrap::WIDTH;

    fn with_heads(heads: &[&'static str], rows: Vec<Vec<String>>) -> Table {
        Table::new("test", "", &Vec::from_iter(heads.iter().map(|head| ("column", *head))), rows)
    }

    fn table(columns: usize, head: &str, cell: &str) -> Table {
        Table {
            columns: (0..columns).map(|column| format!("{head}{column}")).collect(),
            ..Table::new("test", "a table", &[], vec![vec![cell.to_owned(); columns]; 3])
        }
    }

    #[test]
    fn no_table_is_wider_than_a_terminal() {
        let long = "x".repeat(500);
        let words = "some words and more ".repeat(20);
        for columns in [0, 1, 2, 3, 12, 50] {
            for cell in ["1", "", "12345.6 ms", &long, &words, "日本語日本語日本語", "\x1b[31m\t\n"]
            {
                for head in ["c", "a rather long head of column ", &long] {
                    let text = table(columns, head, cell).to_string();
                    // A Japanese character is as wide as two others.
                    let width = |line: &str| {
                        line.chars()
                            .map(|c| 1 + usize::from(('\u{3000}'..'\u{a000}').contains(&c)))
                            .sum()
                    };
                    let widest: usize = text.lines().map(width).max().unwrap_or(0);
                    assert!(widest <= WIDTH, "{columns} columns of {cell:?}: {widest}\n{text}");
                    assert!(!text.contains('\x1b'), "{text:?}");
                }
            }
        }
    }

    #[test]
    fn rows_are_not_repeated_without_values() {
        let mut table = table(12, "a-long-column-", "");
        for (row, name) in table.rows.iter_mut().zip(["sparse", "blank", "full"]) {
            row[0] = name.to_owned();
        }
        table.rows[0][11] = "7.5".to_owned();
        table.rows[2][1..].fill("1".to_owned());
        let text = table.to_string();
        assert!(text.matches("full").count() > 1, "{text}");
        assert_eq!(text.matches("sparse").count(), 1, "{text}");
        assert!(text.contains("7.5") && text.contains("blank"), "{text}");
        table.rows.truncate(1);
        assert_eq!(table.to_string().matches("a-long-column-").count(), 2, "the others are empty");
    }

    #[test]
    fn names_stay_whole_while_other_cells_can_wrap() {
        let columns = ["strategy", "retry", "copes with", "p99 ms", "breaks at", "cause"];
        let row = "postgres-optimistic|jitter|200|47.4 (39.8 to 61.1)|400|the load generator";
        let text =
            with_heads(&columns, vec![row.split('|').map(str::to_owned).collect()]).to_string();
        assert!(text.contains("postgres-optimistic") && text.contains("generator"), "{text}");
    }

    #[test]
    fn figures_stay_whole_while_other_cells_can_wrap() {
        let columns = ["strategy", "retry", "copes with", "p99 ms", "breaks at", "cause"];
        for cause in ["the retry delay", "a connection pool, or a hot row"] {
            let row = ["safe-postgres", "fixed", "200", "830 (813 to 950)", "400", cause];
            let text = with_heads(&columns, vec![row.map(str::to_owned).into()]).to_string();
            let mut kept = cause.split(' ').chain(["830 (813 to 950)"]);
            assert!(kept.all(|it| text.contains(it)), "{text}");
            assert!(text.lines().all(|line| line.chars().count() <= WIDTH), "{text}");
        }
    }

    #[test]
    fn no_word_is_broken_at_any_width() {
        let columns = "strategy|retry|rate|sold/s|failed|contention|p50 ms|p99 ms|max ms|cause";
        let row = "safe-postgres|fixed|400|314|5.0%|84%|936|10015|10036|the retry delay";
        let rows = vec![row.split('|').map(str::to_owned).collect()];
        let table = with_heads(&Vec::from_iter(columns.split('|')), rows).with_keys(3);
        for width in 50..=120 {
            let text = format!("{table:width$}");
            let mut words = [columns, row].into_iter().flat_map(|it| it.split(['|', ' ']));
            assert!(words.all(|word| text.contains(word)), "{width}:\n{text}");
        }
    }

    #[test]
    fn a_sentence_goes_below_the_figures_that_leave_it_no_room() {
        let columns = "strategy|retry|rate|sold/s|failed|contention|p50 ms|p99 ms|note";
        let note = "At 200/s, the utilisation is 100%, so p99 is a lower bound";
        let row = ["optimistic", "fixed", "200", "143", "0%", "74%", "173", "1205", note];
        let columns = Vec::from_iter(columns.split('|'));
        let text = with_heads(&columns, vec![row.map(str::to_owned).into()]).to_string();
        assert!(text.contains("contention") && text.contains(note), "{text}");
    }

    #[test]
    fn every_group_of_columns_has_every_key() {
        let columns = "strategy|retry|rate|sold/s|failed|contention|p50 ms|p99 ms";
        let row = |rate, p99| {
            let row = format!("postgres-optimistic|decorrelated|{rate}|9.75|0%|12%|7.12|{p99}");
            row.split('|').map(str::to_owned).collect()
        };
        let rows = vec![row("200", "31.5"), row("400", "2652")];
        let table = with_heads(&Vec::from_iter(columns.split('|')), rows).with_keys(3);
        for width in [60, 80] {
            let text = format!("{table:width$}");
            assert!(text.matches("strategy").count() > 1, "{text}");
            let line = text.lines().find(|line| line.contains("2652")).unwrap();
            let keys = Vec::from_iter(line.split_whitespace().take(3));
            assert_eq!(keys, ["postgres-optimistic", "decorrelated", "400"], "{text}");
        }
    }

    #[test]
    fn every_cell_is_shown() {
        let mut table = table(12, "column-", "1");
        table.rows[1] = (0..12).map(|column| format!("cell-{column}-of-the-row")).collect();
        let text = table.to_string();
        for column in 0..12 {
            assert!(text.contains(&format!("column-{column}")), "{text}");
            assert!(text.contains(&format!("cell-{column}-of-the-row")), "{text}");
        }
        assert!(text.matches("cell-0-of-the-row").count() > 1, "rows are named again: {text}");
    }
}
