//! Reads hold times from a list, a table or JSON lines. Ambiguous input is rejected with its line
//! and a fix: a misread file would give a plausible, wrong TTL.

mod column;
mod encoding;
mod heading;
mod json;
mod number;
mod rows;
mod table;
#[cfg(test)]
mod tests;
mod unit;

use std::collections::BTreeMap;

pub const BYTES_MAX: usize = 32 << 20;
const LINES_MAX: usize = 1_000_000;
/// Bounds the memory that the cells of one row take.
const LINE_BYTES_MAX: usize = 1 << 20;
/// How many rows are examined to find the delimiter, the heading and the column.
const SAMPLE_ROWS: usize = 200;

/// The values of `--column` and `--unit`.
#[derive(Debug, Default, Clone, Copy)]
pub struct Options<'a> {
    pub column: Option<&'a str>,
    pub unit: Option<&'a str>,
}

/// Hold times, and how they were read.
#[derive(Debug, PartialEq)]
pub struct HoldTimes {
    /// At least one, each above 0 and at most a day.
    pub millis: Vec<f64>,
    pub column: String,
    /// The unit, and where it came from.
    pub unit: String,
    pub skipped: Skipped,
}

/// The number of skipped rows, by reason.
#[derive(Debug, Default, PartialEq)]
pub struct Skipped(BTreeMap<&'static str, usize>);

impl Skipped {
    fn add(&mut self, reason: &'static str) {
        *self.0.entry(reason).or_default() += 1;
    }

    /// For example, `3 (no value: 2, summary: 1)`.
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
    let too_large = || {
        format!(
            "the file is too large. Locklab reads at most {LINES_MAX} lines and {} MiB. Keep \
             only the heading and a random sample of the rows. To shrink k6 output, filter it \
             with `grep -E 'metric_name|http_req_duration'`",
            BYTES_MAX >> 20
        )
    };
    if bytes.len() > BYTES_MAX {
        return Err(too_large());
    }
    let text = encoding::decode(bytes)?;
    if text.lines().nth(LINES_MAX).is_some() {
        return Err(too_large());
    }
    if let Some(index) = text.lines().position(|line| line.len() > LINE_BYTES_MAX) {
        return Err(format!(
            "line {} is longer than 1 MiB. Put each row on its own line",
            index + 1
        ));
    }
    let read = if json::is_json(&text) { json::read } else { table::read };
    read(&text, options.column)?.into_hold_times(options.unit)
}

/// Quotes text from the file for a message, escaped and cut to length.
fn quote(text: &str) -> String {
    match text.char_indices().nth(40) {
        Some((end, _)) => format!("{:?}", format!("{}…", &text[..end])),
        None => format!("{text:?}"),
    }
}

fn cell_error(line: usize, cell: &str, problem: &str) -> String {
    format!("line {line} ({}): {problem}", quote(cell))
}
