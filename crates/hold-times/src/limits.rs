//! The limits on a file. Size and lines are checked on its bytes, so that a file beyond them is
//! rejected before any work is spent on it.

use std::io::BufRead;

/// The size of the largest file that is read.
pub const BYTES_MAX: usize = 32 << 20;
/// Also the most hold times that the counts of a file may add up to.
pub(super) const LINES_MAX: usize = 2_000_000;
pub(super) const LINE_BYTES_MAX: usize = 1 << 20;
/// The most cells in a row, or fields in a JSON object. A spreadsheet has as many columns.
pub(super) const COLUMNS_MAX: usize = 16_384;

const TOO_LARGE_HINT: &str = "Keep only the heading and a random sample of the rows. To shrink k6 \
                              output, filter it with `grep -E 'metric_name|http_req_duration'`";

pub(super) fn check_size(bytes: &[u8]) -> Result<(), String> {
    if bytes.len() > BYTES_MAX {
        let limit = BYTES_MAX >> 20;
        return Err(format!("the file is larger than the limit of {limit} MiB. {TOO_LARGE_HINT}"));
    }
    Ok(())
}

pub(super) fn check_lines(bytes: &[u8]) -> Result<(), String> {
    let ending = if bytes.contains(&b'\n') { b'\n' } else { b'\r' };
    let mut rest = bytes;
    let mut line = 0;
    // In UTF-16, a zero byte may follow the last line ending.
    while !matches!(rest, [] | [0]) {
        line += 1;
        if line > LINES_MAX {
            return Err(format!(
                "the file has more than the limit of {LINES_MAX} lines. {TOO_LARGE_HINT}"
            ));
        }
        if rest.skip_until(ending).map_err(|error| error.to_string())? > LINE_BYTES_MAX {
            return Err(format!(
                "line {line} is longer than the limit of {} MiB. Put each row on its own line, \
                 and keep only the columns that you need",
                LINE_BYTES_MAX >> 20
            ));
        }
    }
    Ok(())
}

pub(super) fn check_columns(line: usize, columns: usize) -> Result<(), String> {
    if columns > COLUMNS_MAX {
        return Err(format!(
            "line {line} has more than the limit of {COLUMNS_MAX} columns. Keep only the column \
             with the hold times, and put each hold time on its own line"
        ));
    }
    Ok(())
}
