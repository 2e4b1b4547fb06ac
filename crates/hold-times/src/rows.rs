//! Splits delimited text into rows, and detects the delimiter.
//!
//! The `csv` crate reports no error for an unclosed quote. It would join the following rows into one
//! cell, and their hold times would be lost silently.

use super::{
    Options, SAMPLE_ROWS, cell_error,
    heading::{self, Rank},
    limits::{COLUMNS_MAX, LINE_BYTES_MAX},
    number::{self, is_missing_value, is_number, trim},
    unit::Unit,
};

/// In order of preference: beside the first three, a comma may be part of a number.
pub(super) const DELIMITERS: [u8; 4] = *b"\t;|,";
/// The delimiter of a list with one value per line. Decoded text never contains it.
pub(super) const NO_DELIMITER: u8 = 0;
/// The sample ends after about this many cells or bytes, which bounds its memory and time.
const SAMPLE_CELLS: usize = 100_000;
const SAMPLE_BYTES: usize = LINE_BYTES_MAX;

#[derive(Clone)]
pub(super) struct Row<'a> {
    pub line: usize,
    /// The text of the row, without its line ending.
    pub raw: &'a str,
    /// Without padding and outer quotes. A row that is too wide is cut one cell past the limit.
    pub cells: Vec<&'a str>,
}

impl<'a> Row<'a> {
    /// Missing cells are empty.
    pub fn cell(&self, index: usize) -> &'a str {
        self.cells.get(index).copied().unwrap_or_default()
    }

    pub fn filled(&self) -> impl Iterator<Item = &'a str> {
        self.cells.iter().copied().filter(|cell| !cell.is_empty())
    }

    /// `#N/A` and `#DIV/0!` are cells of a spreadsheet, and `#17` is an ID.
    pub fn is_comment(&self) -> bool {
        let first = self.cell(0);
        let is_id = self.cells.len() > 1 && first.strip_prefix('#').is_some_and(is_number);
        let is_error = !first.contains(' ') && first.ends_with(['!', '?']);
        first.starts_with('#') && !is_missing_value(first) && !is_id && !is_error
    }

    pub fn is_data(&self) -> bool {
        !self.is_comment() && self.filled().any(is_number)
    }
}

/// Visits the rows of RFC 4180 text until `visit` returns false.
pub(super) fn for_each<'a>(
    text: &'a str,
    delimiter: u8,
    mut visit: impl FnMut(&Row<'a>) -> Result<bool, String>,
) -> Result<(), String> {
    let bytes = text.as_bytes();
    let mut row = Row { line: 1, raw: "", cells: Vec::new() };
    let mut line = 1;
    let mut row_start = 0;
    let mut cell_start = 0;
    let mut is_quoted = false;
    let mut rest = bytes;
    while let [byte, tail @ ..] = rest {
        rest = tail;
        if *byte == b'"' && bytes[cell_start] == b'"' {
            // A stray quote would join the following rows into one cell.
            let is_end = matches!(tail, [b'"' | b'\n', ..]) || tail.first() == Some(&delimiter);
            if is_quoted && line > row.line && !is_end {
                break;
            }
            is_quoted = !is_quoted;
        } else if *byte == b'\n' && is_quoted {
            line += 1;
        } else if (*byte == b'\n' || *byte == delimiter) && !is_quoted {
            let end = bytes.len() - tail.len() - 1;
            if row.cells.len() <= COLUMNS_MAX {
                row.cells.push(trim(&text[cell_start..end]));
            }
            cell_start = end + 1;
            if *byte == b'\n' {
                row.raw = &text[row_start..end];
                if !visit(&row)? {
                    return Ok(());
                }
                line += 1;
                row.line = line;
                row.cells.clear();
                row_start = cell_start;
            }
        }
    }
    let Some(unclosed) = text[row_start..].lines().next() else { return Ok(()) };
    let problem = "a quotation mark is not closed. Close or remove the quotation mark";
    Err(cell_error(row.line, unclosed, problem))
}

/// The first rows that are not blank. Errors are left to the pass over all rows.
pub(super) fn sample(text: &str, delimiter: u8) -> Vec<Row<'_>> {
    let mut sample = Vec::new();
    let mut cells = 0;
    let mut bytes = 0;
    let _ = for_each(text, delimiter, |row| {
        if row.filled().next().is_some() && !row.cell(0).starts_with("sep=") {
            cells += row.cells.len();
            bytes += row.raw.len();
            sample.push(row.clone());
        }
        Ok(sample.len() < SAMPLE_ROWS && cells < SAMPLE_CELLS && bytes <= SAMPLE_BYTES)
    });
    sample
}

/// The delimiter that Excel's first line `sep=;` declares, or else the one that splits the most
/// rows into cells with a number among them.
pub(super) fn delimiter(text: &str, options: Options<'_>) -> Result<u8, String> {
    if let [b's', b'e', b'p', b'=', declared @ (b'\t' | b' '..=b'~'), ..] =
        text.trim_start_matches('"').as_bytes()
    {
        return Ok(*declared);
    }
    let score = |delimiter: &u8| {
        let mut rows = sample(text, *delimiter);
        // A tab at the end of a line is padding.
        rows.retain(|row| row.cells.len() > 1 && row.raw.trim_end().as_bytes().contains(delimiter));
        rows.retain(|row| !row.is_comment());
        (rows.iter().filter(|row| row.is_data()).count(), rows.len().min(2))
    };
    let lines = sample(text, NO_DELIMITER);
    let lines: Vec<&Row<'_>> = lines.iter().filter(|row| !row.is_comment()).collect();
    let whole = lines.iter().filter(|row| row.is_data()).count();
    let best = DELIMITERS.into_iter().rev().map(|it| (score(&it), it)).max_by_key(|it| it.0);
    let delimiter = match best {
        Some(((split, _), b',')) if whole > 0 && whole >= split && is_list(&lines, options)? => {
            NO_DELIMITER
        }
        Some((_, b',')) if whole > 0 => b',',
        Some(((split, any), delimiter)) if split >= whole && any > 0 => delimiter,
        _ => NO_DELIMITER,
    };
    let mut data = lines.iter().filter(|row| row.is_data());
    let is_bare = |text: &&str| number::parse(text).is_some_and(|value| value.unit.is_none());
    let is_spaced = |row: &&Row<'_>| row.raw.split(' ').filter(is_bare).count() > 1;
    if let Some(row) = data.clone().next().filter(|_| delimiter == NO_DELIMITER)
        && data.all(is_spaced)
    {
        let problem = "a space in this line could be a column separator or a thousands separator. \
                       Separate columns with commas, and remove spaces from numbers";
        return Err(cell_error(row.line, row.raw, problem));
    }
    Ok(delimiter)
}

/// Whether lines such as `12,5` are one number each, and not two columns.
fn is_list(lines: &[&Row<'_>], options: Options<'_>) -> Result<bool, String> {
    let data: Vec<_> = lines.iter().filter(|row| row.is_data()).collect();
    let pairs: Vec<_> = data.iter().filter_map(|row| row.raw.trim().split_once(',')).collect();
    let is_quoted = data.iter().any(|row| row.raw.starts_with('"'));
    if pairs.is_empty() || is_quoted || options.decimal_mark == Some(',') {
        return Ok(true);
    }
    let above = lines.iter().take_while(|row| !row.is_data());
    let above = above.filter(|row| row.cell(0).starts_with(|c: char| !c.is_numeric())).last();
    if let Some(heading) = above {
        // `hold time, ms` is one heading.
        let is_one = |(name, unit): (&str, &str)| {
            heading::rank(name) > Rank::Numeric && Unit::parse(trim(unit)).is_some()
        };
        let is_quoted = heading.raw.starts_with('"') && !heading.cell(0).contains('"');
        match heading.raw.split_once(',') {
            Some(parts) if !is_one(parts) && !is_quoted => return Ok(false),
            _ if heading::rank(heading.raw) > Rank::Numeric => return Ok(true),
            _ => {}
        }
    }
    if options.column.is_some_and(|column| column.parse::<usize>().is_ok()) {
        return Ok(false);
    }
    // IDs and timestamps ascend, and a status column repeats.
    let firsts: Vec<u64> = pairs.iter().filter_map(|(first, _)| first.parse().ok()).collect();
    let is_ascending = match firsts[..] {
        [] | [_] => false,
        [first, second] => second.checked_sub(first) == Some(1),
        _ => firsts.is_sorted_by(|a, b| a < b) || firsts.is_sorted_by(|a, b| a > b),
    };
    let is_status = |(_, second): &(&str, &str)| matches!(second.parse(), Ok(200..=599));
    // `12,200,512` and `7,200.5` are numbers, too.
    let has_two_marks = |(_, rest): &(&str, &str)| rest.contains([',', '.']);
    let is_tabular = is_ascending || pairs.iter().all(is_status) || pairs.iter().all(has_two_marks);
    if pairs.len() == data.len() && is_tabular {
        let problem = "this line could be one number or several columns. Pass `--decimal-mark \
                       comma`, or select a column with --column NUMBER";
        return Err(cell_error(data[0].line, data[0].raw, problem));
    }
    Ok(true)
}
