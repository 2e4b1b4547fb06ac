//! Splits delimited text into rows, and detects the delimiter.

use csv::{ReaderBuilder, StringRecord};

use super::{
    SAMPLE_ROWS, cell_error,
    heading::{self, Rank},
    number::{is_gap, is_number, trim},
    unit::Unit,
};

/// In order of preference: beside the first three, a comma may be part of a number.
pub(super) const DELIMITERS: [u8; 4] = [b'\t', b';', b'|', b','];
/// The delimiter of a list with one value per line. Decoded text never contains it.
pub(super) const NO_DELIMITER: u8 = 0;
/// The sample ends after this many cells, which bounds its memory.
const SAMPLE_CELLS: usize = 100_000;

pub(super) struct Row<'a> {
    pub line: usize,
    /// The text of the row, for messages.
    pub raw: &'a str,
    record: StringRecord,
}

impl Row<'_> {
    pub fn len(&self) -> usize {
        self.record.len()
    }

    /// Missing cells are empty.
    pub fn cell(&self, index: usize) -> &str {
        self.record.get(index).map_or("", trim)
    }

    pub fn cells(&self) -> impl Iterator<Item = &str> {
        self.record.iter().map(trim)
    }

    pub fn filled(&self) -> impl Iterator<Item = &str> {
        self.cells().filter(|cell| !cell.is_empty())
    }

    /// `#N/A` and `#DIV/0!` are cells of a spreadsheet, and `#17` is an ID.
    pub fn is_comment(&self) -> bool {
        let first = self.cell(0);
        let is_id = self.len() > 1 && first.strip_prefix('#').is_some_and(is_number);
        let is_error = !first.contains(' ') && first.ends_with(['!', '?']);
        first.starts_with('#') && !is_gap(first) && !is_id && !is_error
    }

    pub fn is_data(&self) -> bool {
        !self.is_comment() && self.cells().any(is_number)
    }
}

/// The rows that are not blank.
pub(super) fn rows(text: &str, delimiter: u8) -> impl Iterator<Item = Result<Row<'_>, String>> {
    let mut builder = ReaderBuilder::new();
    builder.has_headers(false).flexible(true).delimiter(delimiter);
    let mut reader = builder.from_reader(text.as_bytes());
    let mut end = 0;
    let mut next_line = 1;
    let next = move || {
        let mut record = StringRecord::new();
        match reader.read_record(&mut record) {
            Ok(true) => {}
            Ok(false) => return None,
            Err(error) => return Some(Err(error.to_string())),
        }
        // The reader's own line numbers point at the blank lines before a record.
        let start = std::mem::replace(&mut end, reader.position().byte() as usize);
        let consumed = text.get(start..end).unwrap_or_default();
        let raw = consumed.trim_start_matches('\n');
        let line = next_line + consumed.len() - raw.len();
        next_line = line + raw.matches('\n').count();
        // The reader accepts a stray quote, and joins the rows that follow it into one cell.
        let is_quoted = |cell: &str| raw.contains(&format!("\"{}\"", cell.replace('"', "\"\"")));
        if record.iter().find(|cell| cell.contains('\n')).is_some_and(|cell| !is_quoted(cell)) {
            return Some(Err(cell_error(
                line,
                raw,
                "a quotation mark is not closed. Close or remove the quotation mark",
            )));
        }
        Some(Ok(Row { line, raw: raw.trim_end(), record }))
    };
    std::iter::from_fn(next).filter(|row| !matches!(row, Ok(row) if row.filled().next().is_none()))
}

/// The first rows. Errors are left to the pass over all rows.
pub(super) fn sample(text: &str, delimiter: u8) -> Vec<Row<'_>> {
    let mut cells = 0;
    let has_room = |row: &Row<'_>| {
        let has_room = cells < SAMPLE_CELLS;
        cells += row.len();
        has_room
    };
    rows(text, delimiter).flatten().take(SAMPLE_ROWS).take_while(has_room).collect()
}

/// The delimiter that Excel's first line `sep=;` declares.
pub(super) fn declared_delimiter(text: &str) -> Option<u8> {
    let first = trim(text.lines().next()?);
    match first.strip_prefix("sep=")?.as_bytes() {
        // Trailing whitespace has been trimmed.
        [] => Some(b'\t'),
        [delimiter, ..] => delimiter.is_ascii().then_some(*delimiter),
    }
}

/// The delimiter that splits the most rows into cells with a number among them.
pub(super) fn detect_delimiter(text: &str, has_column_flag: bool) -> Result<u8, String> {
    let score = |delimiter: &u8| {
        let rows = sample(text, *delimiter);
        let split = || rows.iter().filter(|row| row.len() > 1 && !row.is_comment());
        (split().filter(|row| row.is_data()).count(), split().count().min(2))
    };
    let lines = sample(text, NO_DELIMITER);
    let lines: Vec<&Row<'_>> = lines.iter().filter(|row| !row.is_comment()).collect();
    let whole = lines.iter().filter(|row| row.is_data()).count();
    let best = DELIMITERS.into_iter().rev().map(|it| (score(&it), it)).max_by_key(|it| it.0);
    let delimiter = match best {
        Some(((split, _), b',')) if whole > 0 && whole >= split => {
            if is_list(&lines, has_column_flag)? { NO_DELIMITER } else { b',' }
        }
        Some(((split, any), delimiter)) if split >= whole && any > 0 => delimiter,
        _ => NO_DELIMITER,
    };
    let mut data = lines.iter().filter(|row| row.is_data());
    let is_spaced = |row: &&Row<'_>| row.raw.split(' ').filter(|it| is_number(it)).count() > 1;
    match data.clone().next() {
        Some(row) if delimiter == NO_DELIMITER && data.all(is_spaced) => Err(cell_error(
            row.line,
            row.raw,
            "a space in this line could be a column separator or a thousands separator. Separate \
             columns with commas, and remove spaces from numbers",
        )),
        _ => Ok(delimiter),
    }
}

/// Whether lines such as `12,5` are one number each, and not two columns.
fn is_list(lines: &[&Row<'_>], has_column_flag: bool) -> Result<bool, String> {
    let data: Vec<_> = lines.iter().filter(|row| row.is_data()).collect();
    let pairs: Vec<_> = data.iter().filter_map(|row| row.raw.split_once(',')).collect();
    if pairs.is_empty() || data.iter().any(|row| row.raw.starts_with('"')) {
        return Ok(true);
    }
    let above = lines.iter().take_while(|row| !row.is_data());
    let above = above.filter(|row| row.cell(0).starts_with(|c: char| !c.is_numeric())).last();
    if let Some(heading) = above {
        // `hold time, ms` is one heading.
        let is_one = |(name, unit): (&str, &str)| {
            heading::rank(name) > Rank::Unknown && Unit::parse(trim(unit)).is_some()
        };
        let is_quoted = matches!(heading.raw.split('"').collect::<Vec<_>>()[..], ["", _, ""]);
        match heading.raw.split_once(',') {
            Some(parts) if !is_one(parts) && !is_quoted => return Ok(false),
            _ if heading::rank(heading.raw) > Rank::Unknown => return Ok(true),
            _ => {}
        }
    }
    if has_column_flag {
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
        let problem = "this line could be one number or several columns. Add a heading such as \
                       hold_ms, or select a column with --column NUMBER";
        return Err(cell_error(data[0].line, data[0].raw, problem));
    }
    Ok(true)
}
