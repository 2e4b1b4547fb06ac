//! Reads hold times from a list, a table or JSON lines. Ambiguous input is rejected with its line
//! and a fix: a misread file would give a plausible, wrong TTL.
//!
//! This is a separate package so that `make binary` optimizes it, unlike the command that uses it.

mod column;
mod encoding;
mod failure;
mod heading;
mod json;
mod number;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod unit;

use std::collections::BTreeMap;

/// The size of the largest file that is read.
pub const BYTES_MAX: usize = 32 << 20;
const LINES_MAX: usize = 2_000_000;
const TOO_LARGE_HINT: &str = "Keep only the heading and a random sample of the rows. To shrink k6 output, \
                      filter it with `grep -E 'metric_name|http_req_duration'`";
/// The longest hold time: a day.
const MILLIS_MAX: f64 = 86_400_000.0;
/// Bounds the memory that the cells of one row take.
const LINE_BYTES_MAX: usize = 1 << 20;
/// How many rows are examined to find the delimiter, the heading and the column.
const SAMPLE_ROWS: usize = 200;

/// The values of `--column`, `--unit` and `--decimal-mark`.
#[derive(Debug, Default, Clone, Copy)]
pub struct Options<'a> {
    pub column: Option<&'a str>,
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
    pub column: String,
    /// The unit, and where it came from.
    pub unit: String,
    pub skipped: Skipped,
    /// What may have been misread, and how to correct it.
    pub warnings: Vec<String>,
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
    if bytes.len() > BYTES_MAX {
        return Err(format!("the file is larger than {} MiB. {TOO_LARGE_HINT}", BYTES_MAX >> 20));
    }
    let text = encoding::decode(bytes)?;
    if text.as_bytes().chunks_exact(LINE_BYTES_MAX).any(|chunk| !chunk.contains(&b'\n')) {
        return Err("a line is longer than 1 MiB. Put each row on its own line".to_owned());
    }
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
