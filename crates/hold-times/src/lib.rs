//! Reads hold times from a list, a table or JSON lines. Ambiguous input is rejected with its line
//! and a fix: a misread file would give a plausible, wrong TTL.
//!
//! This is a separate package so that `make binary` optimizes it, unlike the command that uses it.

mod column;
mod counts;
mod encoding;
mod failure;
mod heading;
mod json;
mod limits;
mod number;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod unit;

use std::collections::BTreeMap;

pub use self::limits::BYTES_MAX;

/// The longest hold time: a day.
const MILLIS_MAX: f64 = 86_400_000.0;
/// How many rows are examined to find the delimiter, the heading and the column.
const SAMPLE_ROWS: usize = 200;

/// The values of `--column`, `--count-column`, `--unit` and `--decimal-mark`.
#[derive(Debug, Default, Clone, Copy)]
pub struct Options<'a> {
    pub column: Option<&'a str>,
    pub count_column: Option<&'a str>,
    pub unit: Option<&'a str>,
    pub decimal_mark: Option<char>,
}

/// Hold times, and how they were read.
#[derive(Debug, PartialEq)]
pub struct HoldTimes {
    /// At least one, each above 0 and at most a day.
    pub millis: Vec<f64>,
    pub sorted: Vec<f64>,
    pub median: f64,
    /// The number of rows that have a hold time. With counts, each stands for several.
    pub rows: usize,
    pub column: String,
    /// The unit, and where it came from.
    pub unit: String,
    pub skipped: Skipped,
}

/// The number of skipped rows, by reason.
#[derive(Debug, Default, PartialEq)]
pub struct Skipped(BTreeMap<&'static str, usize>);

impl Skipped {
    fn add(&mut self, reason: &'static str, rows: usize) {
        if rows > 0 {
            *self.0.entry(reason).or_default() += rows;
        }
    }

    /// For example, `3 (no value: 2, summary: 1)`.
    #[must_use]
    pub fn describe(&self) -> String {
        let reasons: Vec<_> =
            self.0.iter().map(|(reason, count)| format!("{reason}: {count}")).collect();
        match self.0.values().sum::<usize>() {
            0 => "0".to_owned(),
            total => format!("{total} ({})", reasons.join(", ")),
        }
    }
}

/// Reads the contents of a file.
///
/// # Errors
/// The file is too large, invalid or ambiguous.
pub fn parse(bytes: &[u8], options: Options<'_>) -> Result<HoldTimes, String> {
    limits::check_size(bytes)?;
    encoding::reject_archives(bytes)?;
    limits::check_lines(bytes)?;
    let text = encoding::decode(bytes)?;
    let read = if json::is_json(&text) { json::read } else { table::read };
    read(&text, options)?.into_hold_times(options)
}

/// Quotes text from the file for a message, escaped and cut to length.
fn quote(text: &str) -> String {
    let start: String = text.chars().take(40).collect();
    format!("{:?}", if start == text { start } else { start + "…" })
}

fn cell_error(line: usize, cell: &str, problem: &str) -> String {
    format!("line {line} ({}): {problem}", quote(cell))
}
