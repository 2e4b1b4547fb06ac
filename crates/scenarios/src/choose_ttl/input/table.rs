//! Finds the heading and the hold time column of delimited text, and skips titles, comments and
//! summary rows.

use std::collections::BTreeMap;

use super::{
    cell_error,
    column::{Cell, Column, DecimalMark},
    heading::{self, Candidate, Rank, UnitHint},
    number::{MILLIS_MAX, Readings, Value, is_gap, is_number},
    quote,
    rows::{self, DELIMITERS, NO_DELIMITER, Row},
    unit::{MILLIS, Unit},
};

/// Labels of summary rows, anywhere in the table.
const TOTALS: [&str; 6] = ["total", "totals", "subtotal", "summe", "gesamt", "gesamtergebnis"];
/// Labels of summary rows at the end of the table. Elsewhere, `max` or `count` may name a sample.
const STATISTICS: [&str; 14] = [
    "sum", "average", "avg", "mean", "median", "min", "minimum", "max", "maximum", "count",
    "stddev", "p90", "p95", "p99",
];

pub(super) fn read(text: &str, requested: Option<&str>) -> Result<Column, String> {
    let declared = rows::declared_delimiter(text);
    let by_number = requested.is_some_and(|requested| requested.parse::<usize>().is_ok());
    let delimiter = declared.map_or_else(|| rows::detect_delimiter(text, by_number), Ok)?;
    let mut sample = rows::sample(text, delimiter);
    sample.retain(|row| declared.is_none() || row.line > 1);
    let layout = Layout::detect(&sample, delimiter);
    let metric = layout.position("metric_name").or_else(|| layout.position("metric"));
    let value = layout.position("metric_value").or_else(|| layout.position("value"));
    let (metric, index) = match metric.zip(value) {
        Some((metric, value)) => (Some(metric), value),
        None if requested.is_none() && layout.position("metric_value").is_some() => {
            return Err("the file has no metric_name column, so its metric_value column may mix \
                        several metrics. Export the file again with the metric_name column. If \
                        all values are hold times, pass `--column metric_value` instead"
                .to_owned());
        }
        None => (None, layout.select(requested)?),
    };
    let mut column = layout.column(index)?;
    let units = layout.unit_column(index);
    let mut metrics = Vec::new();
    let mut statistics = 0;
    for row in rows::rows(text, delimiter) {
        let row = row?;
        if layout.heading.is_some_and(|heading| heading.line == row.line) {
            continue;
        }
        if let Some(reason) = layout.skip_reason(&row, index, &mut column) {
            column.skipped.add(reason);
            continue;
        }
        layout.check_width(&row)?;
        let is_statistic =
            metric.is_none() && (has_label(&row, &STATISTICS) || has_label(&row, &TOTALS));
        statistics = if is_statistic { statistics + 1 } else { 0 };
        metrics.extend(metric.map(|metric| row.cell(metric).to_owned()));
        let text = match (row.cell(index), units.map_or("", |units| row.cell(units))) {
            (cell, unit) if unit.is_empty() || !is_number(cell) => cell.to_owned(),
            (cell, unit) => format!("{cell} {unit}"),
        };
        column.cells.push(Cell { line: row.line, text });
    }
    for _ in 0..statistics {
        column.cells.pop();
        column.skipped.add("summary");
    }
    if metric.is_some() {
        column.keep_metric(
            &metrics,
            requested.filter(|requested| *requested != layout.name(index)),
        )?;
    }
    Ok(column)
}

/// Whether the first text of a row begins or ends with one of these words.
fn has_label(row: &Row<'_>, labels: &[&str]) -> bool {
    let label = row.filled().find(|cell| !is_number(cell)).unwrap_or_default();
    let mut words = label.split([' ', ':']).filter(|word| !word.is_empty());
    let ends = [words.next(), words.next_back()];
    ends.into_iter().flatten().any(|word| labels.iter().any(|it| word.eq_ignore_ascii_case(it)))
}

fn is_word(cell: &str) -> bool {
    let is_numeric = cell
        .trim_start_matches(['-', '+', '.', '<', '>', '~', '$', '('])
        .starts_with(char::is_numeric);
    !is_numeric && !is_gap(cell)
}

fn is_unit(cell: &str) -> bool {
    Unit::parse(cell.trim_matches(['(', ')', '[', ']'])).is_some()
}

/// The structure of a table, as its first rows show it.
struct Layout<'a> {
    delimiter: u8,
    heading: Option<&'a Row<'a>>,
    /// The sample rows below the heading.
    body: &'a [Row<'a>],
    /// The line of the first row of full width with a number.
    first_data_line: usize,
    /// The most common number of cells in a row.
    width: usize,
}

impl<'a> Layout<'a> {
    fn detect(sample: &'a [Row<'a>], delimiter: u8) -> Self {
        let mut widths = BTreeMap::<usize, usize>::new();
        for row in sample.iter().filter(|row| row.is_data()) {
            *widths.entry(row.len()).or_default() += 1;
        }
        let width = widths.into_iter().max_by_key(|(_, count)| *count).map(|(width, _)| width);
        let width = width.or_else(|| sample.first().map(Row::len)).unwrap_or(1);
        let first_data = sample.iter().position(|row| row.is_data() && row.len() >= width);
        let above = &sample[..first_data.unwrap_or(sample.len().min(1))];
        let is_heading = |row: &Row<'_>| {
            let is_wide = row.len() > 1 || width == 1;
            is_wide && !row.cells().any(is_number) && row.cells().any(is_word)
        };
        let likelihood = |row: &Row<'_>| {
            let is_named = |cell: &str| {
                heading::rank(cell) > Rank::Unknown || cell.eq_ignore_ascii_case("value")
            };
            let words = row.filled().filter(|cell| is_word(cell) && !is_unit(cell)).count();
            let is_comment = row.is_comment() && row.cell(0) != "#";
            (words.min(2).min(width), !is_comment, row.cells().any(is_named), words)
        };
        let headings = above.iter().enumerate().filter(|(_, row)| is_heading(row));
        let heading = headings.max_by_key(|(_, row)| likelihood(row));
        Self {
            delimiter,
            heading: heading.map(|(_, row)| row),
            body: &sample[heading.map_or(0, |(index, _)| index + 1)..],
            first_data_line: first_data.map_or(0, |index| sample[index].line),
            width,
        }
    }

    fn name(&self, index: usize) -> &str {
        let name = self.heading.map_or("", |heading| heading.cell(index));
        name.strip_prefix('#').filter(|rest| !rest.is_empty()).map_or(name, str::trim_start)
    }

    fn columns(&self) -> usize {
        self.heading.map_or(0, Row::len).max(self.width)
    }

    fn position(&self, name: &str) -> Option<usize> {
        (0..self.columns())
            .find(|index| self.name(*index).replace([' ', '-'], "_").eq_ignore_ascii_case(name))
    }

    fn select(&self, requested: Option<&str>) -> Result<usize, String> {
        // JMeter's `Latency` is the time to the first byte.
        let jmeter = self.position("timeStamp").and(self.position("label"));
        let jmeter = jmeter.and(self.position("elapsed"));
        let candidate = |index| {
            let rank = if jmeter == Some(index) { Rank::Hold } else { self.rank(index) };
            Candidate { name: self.name(index), rank }
        };
        let mut candidates: Vec<_> = (0..self.columns()).map(candidate).collect();
        while candidates.len() > 1
            && self.name(candidates.len() - 1).is_empty()
            && self.body.iter().all(|row| row.cell(candidates.len() - 1).is_empty())
        {
            candidates.pop();
        }
        let index = heading::select(&candidates, requested, "column");
        let line = self.heading.map_or(self.first_data_line, |heading| heading.line);
        let index = index.map_err(|problem| format!("line {}: {problem}", line.max(1)))?;
        let numbers = self.body.iter().map(|row| row.cell(index).parse::<usize>().ok());
        let counts_from = |first| numbers.clone().eq((first..).map(Some).take(self.body.len()));
        let is_guess = requested.is_none() && candidates[index].rank == Rank::Unknown;
        if is_guess && candidates.len() > 1 && self.body.len() > 1 && (0..2).any(counts_from) {
            let problem = "the only numeric column seems to contain row numbers. Select the \
                           column of hold times with --column";
            return Err(cell_error(self.body[0].line, self.body[0].raw, problem));
        }
        Ok(index)
    }

    /// A column that is named like a duration stays a candidate when its cells are empty or
    /// invalid, so that no other column takes its place.
    fn rank(&self, index: usize) -> Rank {
        let rows = self.body.iter().filter(|row| !row.is_comment() && !has_label(row, &TOTALS));
        let mut cells = rows.map(|row| row.cell(index)).filter(|cell| !is_gap(cell)).peekable();
        let is_duration = |cell| match Readings::of(cell).any() {
            // Larger numbers are timestamps, unless the heading has a unit.
            Some(Value::Bare(number)) => {
                number <= MILLIS_MAX || heading::unit(self.name(index)) != UnitHint::Absent
            }
            value => value.is_some(),
        };
        match heading::rank(self.name(index)) {
            Rank::Unknown if !cells.any(is_duration) => Rank::Excluded,
            Rank::Duration | Rank::Hold if cells.peek().is_some() && cells.all(is_word) => {
                Rank::Excluded
            }
            rank => rank,
        }
    }

    /// A column with the unit of each row: beside the values, or named `unit`.
    fn unit_column(&self, values: usize) -> Option<usize> {
        let data = || self.body.iter().filter(|row| row.is_data());
        let named = self.position("unit").filter(|it| data().any(|row| is_unit(row.cell(*it))));
        let is_beside = self.name(values + 1).is_empty()
            && data().next().is_some_and(|row| is_unit(row.cell(values + 1)));
        named.or(is_beside.then_some(values + 1))
    }

    /// The column, without its cells.
    fn column(&self, index: usize) -> Result<Column, String> {
        let name = self.name(index);
        // A spreadsheet that expects semicolons keeps each row of a comma-separated file whole.
        let is_joined = name.split(',').skip(1).any(|rest| rest.starts_with(char::is_alphabetic));
        if let Some(heading) = self.heading.filter(|row| is_joined && row.filled().count() == 1)
            && !name.rsplit(',').next().is_some_and(is_unit)
            && !name.contains('{')
        {
            let problem = "several columns are in one cell. Save the file with the same \
                           delimiter between all columns. Do not put quotes around whole rows";
            return Err(cell_error(heading.line, heading.raw, problem));
        }
        Ok(Column {
            name: match name {
                "" if self.delimiter == NO_DELIMITER => "the whole line".to_owned(),
                "" => (index + 1).to_string(),
                name => quote(name),
            },
            heading: name.to_owned(),
            decimal_mark: match self.delimiter {
                b',' => DecimalMark::Point,
                b';' => DecimalMark::Comma,
                _ => DecimalMark::Unknown,
            },
            ..Column::default()
        })
    }

    /// Why a row has no hold time. Records in `column` what the row says of the unit.
    fn skip_reason(
        &self,
        row: &Row<'_>,
        index: usize,
        column: &mut Column,
    ) -> Option<&'static str> {
        let is_above_data = row.line < self.first_data_line;
        let is_title = match self.heading {
            Some(heading) => row.line < heading.line,
            None => is_above_data && row.len() < self.width && is_word(row.cell(0)),
        };
        if is_above_data && is_unit(row.cell(index)) {
            column.heading = format!("{} ({})", column.heading, row.cell(index));
            return Some("units");
        }
        if is_title || row.is_comment() || (row.line == 1 && row.cell(0).starts_with("sep=")) {
            let is_other_unit = |it| matches!(it, UnitHint::Clear(unit) if unit != MILLIS);
            if row.cells().map(heading::unit).any(is_other_unit) {
                column.unit_note = Some(Cell { line: row.line, text: row.raw.to_owned() });
            }
            return Some("title or comment");
        }
        let is_rule = |cell: &str| cell.len() > 1 && cell.chars().all(|c| "-=+:".contains(c));
        // psql ends with `(3 rows)`.
        let is_count = row.raw.starts_with('(') && row.raw.trim_end_matches("s)").ends_with("row");
        let is_note = index > 0 && row.len() == 1 && is_word(row.raw) && row.raw.contains(' ');
        // A complete row with a label such as `Get total`.
        let is_sample = row.filled().count() >= self.width.max(3)
            && row.filled().find(|cell| !is_number(cell)).is_some_and(|label| label.contains(' '));
        if self.heading.is_some_and(|heading| heading.cells().eq(row.cells())) {
            Some("repeated heading")
        } else if has_label(row, &TOTALS) && !is_sample {
            Some("summary")
        } else {
            (is_count || is_note || row.filled().all(is_rule)).then_some("title or comment")
        }
    }

    /// An extra or missing delimiter moves another cell into the column.
    fn check_width(&self, row: &Row<'_>) -> Result<(), String> {
        let named = self.heading.map_or(self.width, Row::len);
        let is_long = row.cells().skip(named).any(|cell| !cell.is_empty())
            || (row.len() > self.columns() && row.cell(named - 1).parse::<u64>().is_ok());
        let has_other_delimiter = self.delimiter != NO_DELIMITER
            && self.width > 1
            && row.len() == 1
            && row.raw.bytes().any(|byte| DELIMITERS.contains(&byte));
        if is_long || has_other_delimiter {
            let problem = format!(
                "expected {named} cells, found {}. Use the same delimiter in all rows. Put \
                 quotes around any cell that contains the delimiter",
                row.len()
            );
            return Err(cell_error(row.line, row.raw, &problem));
        }
        Ok(())
    }
}
