//! Finds the heading and the hold time column of delimited text, and skips titles, comments and
//! summary rows.

use super::{
    MILLIS_MAX, Options, cell_error,
    column::{Column, SINGLE_HOLDS},
    counts::CountColumns,
    failure::Marker,
    heading::{self, Rank, UnitHint},
    limits,
    number::{self, is_missing_value, is_number},
    quote,
    rows::{self, DELIMITERS, NO_DELIMITER, Row},
    unit::Unit,
};

const FIX_WIDTH: &str = "Use the same delimiter between all columns. Put quotes around cells that \
                         contain the delimiter, and not around whole rows";
const TOTALS: &[&str] = &["total", "totals", "subtotal", "summe", "gesamt", "gesamtergebnis"];
const STATISTICS: &[&str] = &[
    "sum", "average", "avg", "mean", "median", "min", "minimum", "max", "maximum", "count",
    "stddev",
];

pub(super) fn read(text: &str, options: Options<'_>) -> Result<Column, String> {
    let delimiter = rows::delimiter(text, options)?;
    let sample = rows::sample(text, delimiter);
    sample.iter().try_for_each(|row| limits::check_columns(row.line, row.cells.len()))?;
    let layout = Layout::detect(&sample, delimiter);
    let names = Vec::from_iter((0..layout.columns()).map(|it| layout.name(it)));
    if let Some(key) = names.iter().find(|name| heading::is_distribution_key(name)) {
        let key = quote(key);
        return Err(format!("the column {key} makes each row a statistic. {SINGLE_HOLDS}"));
    }
    let value = layout.position("metric_value").or_else(|| layout.position("value"));
    // `--column value` reads the rows of all metrics.
    let metric = layout.position("metric_name").or_else(|| layout.position("metric"));
    let metric = metric.filter(|_| value.is_some() && options.column != Some("value"));
    let index = metric.and(value).map_or_else(|| layout.select(options), Ok)?;
    let mut column = layout.column(index)?;
    let position = |name| names.iter().position(|it| it.eq_ignore_ascii_case(name));
    let is_jmeter = ["timeStamp", "elapsed", "label"].map(position).iter().all(Option::is_some);
    if is_jmeter && ["elapsed", "Latency", "Connect"].map(position).contains(&Some(index)) {
        column.millis_by = Some("as JMeter writes it");
    }
    // Before the rows, so that no other flag is requested needlessly.
    column.reject_statistic()?;
    let units = layout.unit_column(index);
    let markers = Marker::among(names.iter().copied().zip(0..));
    let counts =
        CountColumns::find(&names, |it| it != index && !layout.is_row_number(it), options)?;
    let mut metrics = Vec::new();
    let mut statistics = 0;
    rows::for_each(text, delimiter, |row| {
        limits::check_columns(row.line, row.cells.len())?;
        let cell = match units {
            Some(units) if row.cell(index).ends_with(char::is_numeric) => {
                &[row.cell(index), row.cell(units)].concat()
            }
            _ => row.cell(index),
        };
        let value = number::parse(cell);
        let is_unusual = value.is_none() || matches!(row.raw.as_bytes(), [b'#', ..]);
        if (is_unusual || row.line < layout.first_data_line) && layout.skip(row, index, &mut column)
        {
            return Ok(true);
        }
        let label = layout.label(row);
        if matches!(label, Label::Total) {
            column.skipped.add("summary", 1);
            return Ok(true);
        }
        layout.check_width(row)?;
        match metric {
            Some(metric) => metrics.push(row.cell(metric).to_owned()),
            None if matches!(label, Label::Statistic) => statistics += 1,
            None => statistics = 0,
        }
        if value.is_some() {
            let count = counts.read(row.line, row.cells.len(), |it| row.cell(it))?;
            column.counts.extend(count.map(|count| (row.line, count)));
        }
        let mut present = markers.iter().take_while(|(_, it)| *it < row.cells.len());
        if present.any(|(marker, it)| marker.is_failure(row.cell(*it))) {
            column.failed.push(row.line);
        }
        column.cells.push((row.line, value.ok_or_else(|| cell.to_owned())));
        Ok(true)
    })?;
    if statistics > 0 && statistics == column.cells.len() {
        return Err(format!("every row is a statistic of many holds. {SINGLE_HOLDS}"));
    }
    column.cells.truncate(column.cells.len() - statistics);
    column.skipped.add("summary", statistics);
    if metric.is_some() {
        column.keep_metric(&metrics, options.column.filter(|it| *it != layout.name(index)))?;
    }
    Ok(column)
}

/// What the first text of a row says of it.
enum Label {
    Sample,
    /// A summary row, anywhere in the table.
    Total,
    /// A summary row at the end of the table. Elsewhere, `max` or `count` may name a sample.
    Statistic,
}

impl Label {
    fn of(word: &str) -> Self {
        let is_among = |words: &[&str]| words.iter().any(|it| word.eq_ignore_ascii_case(it));
        if is_among(TOTALS) {
            Self::Total
        } else if is_among(STATISTICS) || heading::is_percentile(word) {
            Self::Statistic
        } else {
            Self::Sample
        }
    }
}

fn is_word(cell: &str) -> bool {
    let is_numeric = cell
        .trim_start_matches(['-', '−', '+', '.', '<', '>', '~', '$', '('])
        .starts_with(char::is_numeric);
    // `99th pct` is a heading.
    let is_value = is_numeric && !heading::is_statistic(cell);
    !is_value && !is_missing_value(cell) && !is_number(cell)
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
    /// Those of them that are neither comments nor totals.
    records: Vec<&'a Row<'a>>,
    /// The cells of the heading that are not empty.
    headings: Vec<&'a str>,
    /// The line of the first row of full width with a number.
    first_data_line: usize,
    /// The most common number of cells in a row.
    width: usize,
}

impl<'a> Layout<'a> {
    fn detect(sample: &'a [Row<'a>], delimiter: u8) -> Self {
        let data = sample.iter().filter(|row| row.is_data());
        let widths: Vec<_> = data.map(|row| row.cells.len()).collect();
        let width = widths.iter().max_by_key(|it| (widths.iter().filter(|w| w == it).count(), *it));
        let width = width.copied().or(sample.first().map(|row| row.cells.len())).unwrap_or(1);
        let first_data = sample.iter().position(|row| row.is_data() && row.cells.len() >= width);
        let above = &sample[..first_data.unwrap_or(sample.len().min(1))];
        let is_heading = |row: &Row<'_>| {
            let is_wide = row.cells.len() > 1 || width == 1;
            is_wide && !row.filled().any(is_number) && row.filled().any(is_word)
        };
        let likelihood = |row: &Row<'_>| {
            let is_named = |cell: &str| {
                heading::rank(cell) > Rank::Numeric || cell.eq_ignore_ascii_case("value")
            };
            let words = row.filled().filter(|cell| is_word(cell) && !is_unit(cell)).count();
            let is_comment = row.is_comment() && row.cell(0) != "#";
            // A first row with `inf`, `about 12` or `#DIV/0!` must not replace the heading.
            let last = row.raw.trim().rsplit([' ', delimiter as char]).next().unwrap_or_default();
            let is_value = last.parse::<f64>().is_ok() || last.ends_with('!');
            (words.min(2).min(width), !is_comment, row.filled().any(is_named), words, !is_value)
        };
        let headings = above.iter().enumerate().filter(|(_, row)| is_heading(row));
        let heading = headings.max_by_key(|(_, row)| likelihood(row));
        let layout = Self {
            delimiter,
            heading: heading.map(|(_, row)| row),
            body: &sample[heading.map_or(0, |(index, _)| index + 1)..],
            records: Vec::new(),
            headings: heading.iter().flat_map(|(_, row)| row.filled()).collect(),
            first_data_line: first_data.map_or(0, |index| sample[index].line),
            width,
        };
        let is_record =
            |row: &&Row<'_>| !row.is_comment() && !matches!(layout.label(row), Label::Total);
        Self { records: layout.body.iter().filter(is_record).collect(), ..layout }
    }

    fn name(&self, index: usize) -> &str {
        let name = self.heading.map_or("", |heading| heading.cell(index));
        name.strip_prefix('#').filter(|rest| !rest.is_empty()).map_or(name, str::trim_start)
    }

    fn columns(&self) -> usize {
        self.heading.map_or(0, |row| row.cells.len()).max(self.width)
    }

    fn position(&self, name: &str) -> Option<usize> {
        (0..self.columns())
            .find(|index| self.name(*index).replace([' ', '-'], "_").eq_ignore_ascii_case(name))
    }

    fn select(&self, options: Options<'_>) -> Result<usize, String> {
        let names: Vec<_> =
            (0..self.columns()).map(|it| self.name(it).replace("\"\"", "\"")).collect();
        let candidate = |index: usize| (&*names[index], self.rank(index, options));
        let mut candidates: Vec<_> = (0..self.columns()).map(candidate).collect();
        // JMeter's `Latency` is the time to the first byte.
        let jmeter = self.position("timeStamp").and(self.position("label"));
        if let Some(index) = jmeter.and(self.position("elapsed")) {
            candidates[index].1 = Rank::Hold;
        }
        let line = self.heading.map_or(self.first_data_line, |heading| heading.line).max(1);
        let index = heading::select(&candidates, options.column, "column");
        index.map_err(|problem| format!("line {line}: {problem}"))
    }

    /// The first values of a column.
    fn sample_of(&self, index: usize) -> Vec<&str> {
        self.records.iter().map(|row| row.cell(index)).filter(|it| !is_missing_value(it)).collect()
    }

    fn is_row_number(&self, index: usize) -> bool {
        let cells = self.sample_of(index);
        let counts_from = |first| cells.iter().zip(first..).all(|(it, n)| it.parse() == Ok(n));
        cells.len() > 1 && (0..2).any(counts_from)
    }

    /// A column that is named like a duration stays a candidate when its cells are empty or
    /// invalid, so that no other column takes its place.
    fn rank(&self, index: usize, options: Options<'_>) -> Rank {
        let name = self.name(index);
        let cells = self.sample_of(index);
        let is_clock = |cell: &&str| cell.contains(':') && cell.split(':').all(is_number);
        // The times of day in a log ascend.
        let is_time_of_day = ["", "time", "timestamp", "zeit"].contains(&&*name.to_lowercase())
            && cells.iter().all(|it| is_clock(it) && it.find(':') == Some(2) && *it >= "01")
            && cells.is_sorted();
        let unit = options.unit.and_then(Unit::parse).unwrap_or(Unit::Ms);
        let is_duration = |cell: &&&str| match number::parse(cell) {
            // Larger numbers are timestamps.
            Some(value) => value.number > 0.0 && unit.to_millis(value.number) <= MILLIS_MAX,
            None => is_clock(cell),
        };
        let is_numeric = 2 * cells.iter().filter(is_duration).count() >= cells.len().max(1);
        match heading::rank(name) {
            Rank::Label | Rank::Numeric if is_time_of_day || !is_numeric => Rank::Excluded,
            // Beside a column of values, `time_s` may count the seconds of a test.
            Rank::Numeric | Rank::Unit if self.is_row_number(index) => Rank::Label,
            Rank::Statistic if !is_numeric => Rank::Excluded,
            _ if !cells.is_empty() && cells.iter().all(|it| is_word(it)) => Rank::Excluded,
            rank => rank,
        }
    }

    /// Classifies a row by the first and the last word of its first text.
    fn label(&self, row: &Row<'_>) -> Label {
        let is_text = |cell: &&&str| cell.as_bytes().first().is_some_and(u8::is_ascii_alphabetic);
        let Some(text) = row.cells.iter().find(is_text) else { return Label::Sample };
        let mut words = text.trim_suffix(':').split([' ', ':']);
        let first = words.next().map_or(Label::Sample, Label::of);
        let Some(last) = words.next_back() else { return first };
        match if let Label::Sample = first { Label::of(last) } else { first } {
            // A complete row with a label such as `Get total` may be a sample.
            Label::Total if row.filled().count() >= self.width.max(3) => Label::Statistic,
            label => label,
        }
    }

    /// A column with the unit of each row: beside the values, or named `unit`.
    fn unit_column(&self, values: usize) -> Option<usize> {
        let data = || self.body.iter().filter(|row| row.is_data());
        let is_unit = |cell| is_unit(cell) || heading::has_damaged_unit(cell);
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
            let problem = format!("several columns are in one cell. {FIX_WIDTH}");
            return Err(cell_error(heading.line, heading.raw, &problem));
        }
        let shown = match name {
            "" if self.delimiter == NO_DELIMITER => "the whole line".to_owned(),
            "" => (index + 1).to_string(),
            name => quote(&name.replace("\"\"", "\"")),
        };
        let heading = name.to_owned();
        let is_filled = |it: usize| {
            !self.name(it).is_empty() || self.records.iter().any(|row| !row.cell(it).is_empty())
        };
        let is_alone = !(0..self.columns()).any(|it| it != index && is_filled(it));
        Ok(Column {
            name: shown,
            heading,
            is_alone,
            delimiter: self.delimiter,
            ..Column::default()
        })
    }

    /// Whether a row is not data. Records in `column` why, and what the row says of the unit.
    fn skip(&self, row: &Row<'_>, index: usize, column: &mut Column) -> bool {
        if row.filled().next().is_none() || self.heading.is_some_and(|it| it.line == row.line) {
            return true;
        }
        let is_above_data = row.line < self.first_data_line;
        let is_title = match self.heading {
            Some(heading) => row.line < heading.line,
            None => is_above_data && row.cells.len() < self.width && is_word(row.cell(0)),
        };
        let is_rule = |cell: &str| cell.len() > 1 && cell.chars().all(|c| "-=+:".contains(c));
        let raw = row.raw.trim();
        // psql ends with `(3 rows)`.
        let is_count = raw.starts_with('(') && raw.trim_end_matches("s)").ends_with("row");
        let is_note = index > 0 && row.cells.len() == 1 && is_word(raw) && raw.contains(' ');
        let reason = if is_above_data && is_unit(row.cell(index)) {
            column.heading = format!("{} ({})", column.heading, row.cell(index));
            "units"
        } else if is_title || row.is_comment() || row.cell(0).starts_with("sep=") {
            let is_other_unit = |it| matches!(it, UnitHint::Clear(unit) if unit != Unit::Ms);
            if row
                .filled()
                .any(|it| is_other_unit(heading::unit(it)) || heading::has_damaged_unit(it))
            {
                let problem = "this line mentions a time unit that may not apply to the hold times";
                column.unit_note = Some(cell_error(row.line, raw, problem));
            }
            "title or comment"
        } else if self.headings.iter().copied().eq(row.filled()) {
            "repeated heading"
        } else if is_count || is_note || row.filled().all(is_rule) {
            "title or comment"
        } else {
            return false;
        };
        column.skipped.add(reason, 1);
        true
    }

    /// An extra or missing delimiter moves another cell into the column.
    fn check_width(&self, row: &Row<'_>) -> Result<(), String> {
        let named = self.heading.map_or(self.width, |row| row.cells.len());
        if row.cells.len() == named {
            return Ok(());
        }
        let is_split = self.delimiter == b',' && row.cell(named - 1).parse::<u64>().is_ok();
        let is_long = row.cells.iter().skip(named).any(|cell| !cell.is_empty())
            || (row.cells.len() > self.columns() && is_split);
        let is_unsplit = self.width > 1 && row.cells.len() == 1;
        let has_other_delimiter = is_unsplit && row.raw.bytes().any(|it| DELIMITERS.contains(&it));
        if is_long || has_other_delimiter {
            let problem = format!("expected {named} cells, found {}. {FIX_WIDTH}", row.cells.len());
            return Err(cell_error(row.line, row.raw, &problem));
        }
        Ok(())
    }
}
