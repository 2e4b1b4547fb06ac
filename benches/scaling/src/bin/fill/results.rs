//! Reads results back from the Markdown tables of a page.

use crate::page::{Block, END, MARK};

/// A row of a table with a "purchases/s" column.
pub struct Row<'a> {
    /// The strategy.
    pub name: &'a str,
    /// Whether the table marks the strategy as one that can oversell.
    pub is_unsafe: bool,
    /// The second cell, if it is a number.
    pub parameter: Option<f64>,
    /// The median throughput, as the table prints it.
    pub printed: &'a str,
    /// The median throughput, and the bounds of its range.
    pub throughput: [f64; 3],
}

/// The placeholders of a text.
pub fn blocks(text: &str) -> Vec<Block<'_>> {
    marked_blocks(text).map(|(name, table)| (name, format!("{table}\n"))).collect()
}

fn marked_blocks(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.split(MARK).skip(1).filter_map(|place| {
        let (name, rest) = place.split_once(" -->")?;
        Some((name, rest.split_once(END)?.0.trim()))
    })
}

/// The rows of the table in a placeholder. Empty if it was not measured.
pub fn rows<'a>(page: &'a str, place: &str) -> Vec<Row<'a>> {
    let table = marked_blocks(page).find(|(name, _)| *name == place).map_or("", |(_, table)| table);
    let mut lines = table.lines().map(|line| line.split('|').map(str::trim).collect::<Vec<_>>());
    let column =
        lines.next().and_then(|columns| columns.iter().position(|it| *it == "purchases/s"));
    let rows = lines.filter_map(|cells| {
        let (printed, range) = cells.get(column?)?.strip_suffix(')')?.split_once(" (")?;
        let (min, max) = range.split_once('–')?;
        Some(Row {
            name: cells.get(1)?.split('`').nth(1)?,
            is_unsafe: cells.get(1)?.ends_with('†'),
            parameter: number(cells.get(2)?),
            printed,
            throughput: [number(printed)?, number(min)?, number(max)?],
        })
    });
    rows.collect()
}

/// Parses a figure, which may have thousands separators.
pub fn number(figure: &str) -> Option<f64> {
    figure.replace(',', "").parse().ok()
}
