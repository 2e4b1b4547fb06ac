//! Converts the cells of the selected column to milliseconds. The decimal mark and the unit are
//! decided once, for the whole column.

use std::collections::BTreeSet;

use super::{
    HoldTimes, MILLIS_MAX, Options, Skipped, cell_error,
    heading::{self, Rank, UnitHint},
    number::{self, Mark, Value, is_missing_value},
    quote,
    rows::NO_DELIMITER,
    unit::Unit,
};

/// The metric that k6 records for every request.
const K6_DEFAULT: &str = "http_req_duration";
const ASSUMED: &str = "assumed; --unit overrides it";
const EXPECTED: &str = "expected a positive duration of at most a day, such as 12.5ms, 2s, \
                        0:01:05 (h:mm:ss) or PT1.5S";
/// From this share of failed rows on, they are worth a warning.
const FAILED_PERCENT_MIN: usize = 5;
const SET_UNIT: &str = "Set --unit to ns, us, ms, s or min";

#[derive(Default)]
pub(super) struct Column {
    /// The name for the report.
    pub name: String,
    /// The heading, and a row of units below it.
    pub heading: String,
    /// A title or comment that mentions a unit, which may or may not be that of the column.
    pub unit_note: Option<String>,
    /// The delimiter, which suggests the decimal mark. JSON has a comma.
    pub delimiter: u8,
    /// The line of each cell, and its value or else its text.
    pub cells: Vec<(usize, Result<Value, String>)>,
    /// The lines that the file marks as failed, in order.
    pub failed: Vec<usize>,
    pub skipped: Skipped,
    pub warnings: Vec<String>,
}

impl Column {
    pub fn push(&mut self, line: usize, text: String) {
        self.cells.push((line, number::parse(&text).ok_or(text)));
    }

    /// Keeps the cells of one metric of a file that has a row per metric and time, as k6 writes
    /// it. `metrics` has the name of each cell's metric.
    pub fn keep_metric(
        &mut self,
        metrics: &[String],
        requested: Option<&str>,
    ) -> Result<(), String> {
        let rank = |name: &str| match heading::rank(name) {
            _ if name == K6_DEFAULT => Rank::Duration,
            Rank::Hold => Rank::Hold,
            _ => Rank::Numeric,
        };
        let names: BTreeSet<&str> = metrics.iter().map(String::as_str).collect();
        let candidates: Vec<_> = names.into_iter().map(|name| (name, rank(name))).collect();
        if candidates.is_empty() {
            return Ok(());
        }
        let (name, _) = candidates[heading::select(&candidates, requested, "metric")?];
        let mut is_kept = metrics.iter().map(|metric| metric == name);
        self.cells.retain(|_| is_kept.next() == Some(true));
        self.skipped.add("other metric", metrics.len() - self.cells.len());
        self.name = quote(name);
        self.heading = format!("{name} {}", self.heading).trim_end().to_owned();
        Ok(())
    }

    pub fn into_hold_times(mut self, options: Options<'_>) -> Result<HoldTimes, String> {
        let decimal_mark = self.decimal_mark(options.decimal_mark)?;
        let has_unit = |has: bool| {
            self.cells.iter().any(|(_, cell)| matches!(cell, Ok(it) if it.unit.is_some() == has))
        };
        let (unit, source) =
            if has_unit(false) { self.unit(options.unit)? } else { (Unit::Ms, "") };
        let described = match source {
            "" => "given in each cell".to_owned(),
            _ if has_unit(true) => format!("given in the cell, otherwise {unit} ({source})"),
            _ => format!("{unit} ({source})"),
        };
        let mut millis = Vec::with_capacity(self.cells.len());
        for (line, cell) in &self.cells {
            let value = match cell {
                Ok(value) => value,
                Err(text) if is_missing_value(text) => {
                    self.skipped.add("no value", 1);
                    continue;
                }
                Err(text) => return Err(cell_error(*line, text, EXPECTED)),
            };
            let is_thousands = matches!(value.mark, Mark::Ambiguous(mark) if mark != decimal_mark);
            let number = if is_thousands { (value.number * 1e3).round() } else { value.number };
            let ms = value.unit.unwrap_or(unit).to_millis(number);
            if ms == 0.0 {
                // k6 reports 0 for a failed connection, and Locklab for a lock that was not held.
                self.skipped.add("zero", 1);
            } else if ms > 0.0 && ms <= MILLIS_MAX {
                millis.push(ms);
            } else {
                let text = format!("{number}{}", value.unit.unwrap_or(unit));
                let problem = format!("{EXPECTED}. Check that --column and --unit match the file");
                return Err(cell_error(*line, &text, &problem));
            }
        }
        let [others @ .., last] = &millis[..] else {
            let skipped = self.skipped.describe();
            return Err(format!("the file contains no hold times. Rows skipped: {skipped}"));
        };
        let mut sorted = millis.clone();
        sorted.sort_unstable_by(f64::total_cmp);
        let median = sorted[others.len() / 2].midpoint(sorted[sorted.len() / 2]);
        if source == ASSUMED && !(1.0..=Unit::H.to_millis(1.0)).contains(&median) {
            let size = if median < 1.0 { "below 1 ms" } else { "above an hour" };
            return Err(format!(
                "the hold times have no unit (column: {}). In milliseconds, their median of \
                 {median} would be {size}. {SET_UNIT}",
                self.name
            ));
        }
        if others.len() >= 3 && (others.iter().sum::<f64>() - last).abs() <= last * 1e-6 {
            let warning = "the last value is the sum of all others. If it is a total, delete it";
            self.warnings.push(warning.to_owned());
        }
        let doubts = [self.guess(options), self.failures()];
        self.warnings.splice(..0, doubts.into_iter().flatten());
        let Self { name: column, skipped, warnings, .. } = self;
        Ok(HoldTimes { millis, sorted, median, column, unit: described, skipped, warnings })
    }

    /// A warning if the column was chosen only because it has numbers.
    fn guess(&self, options: Options<'_>) -> Option<String> {
        let has_units =
            self.cells.iter().any(|(_, cell)| matches!(cell, Ok(it) if it.unit.is_some()));
        let is_guess = options.column.is_none() && !self.heading.is_empty() && !has_units;
        (is_guess && !heading::suggests_duration(&self.heading)).then(|| {
            format!(
                "Locklab guessed {}, whose name suggests no duration. Confirm or correct that with \
                 --column",
                self.name
            )
        })
    }

    fn failures(&self) -> Option<String> {
        let is_failed = |line: &usize| self.failed.binary_search(line).is_ok();
        let values = || self.cells.iter().filter(|(_, cell)| cell.is_ok());
        let failed = values().filter(|(line, _)| is_failed(line)).count();
        let rows = values().count();
        (100 * failed >= FAILED_PERCENT_MIN * rows).then(|| {
            format!(
                "the file marks {failed} of {rows} rows as failed. A failed request may never have \
                 held the lock, so remove those rows, or repeat the load test"
            )
        })
    }

    /// The unit of bare numbers, and where it came from.
    fn unit(&self, flag: Option<&str>) -> Result<(Unit, &'static str), String> {
        let problem = match (flag.and_then(Unit::parse), heading::unit(&self.heading)) {
            (Some(unit), _) => return Ok((unit, "from --unit")),
            (_, UnitHint::Clear(unit)) => return Ok((unit, "from the heading")),
            (_, UnitHint::Absent) => self.unit_note.clone(),
            _ => Some(format!("the time unit in the heading {} is unclear", quote(&self.heading))),
        };
        problem.map_or(Ok((Unit::Ms, ASSUMED)), |problem| Err(format!("{problem}. {SET_UNIT}")))
    }

    /// The decimal mark for cells such as `1,234`: that of the flag, that of the other cells, or
    /// the usual one beside this delimiter.
    fn decimal_mark(&mut self, flag: Option<char>) -> Result<char, String> {
        let usual = if self.delimiter == b';' { ',' } else { '.' };
        let mut point = None;
        let mut comma = None;
        let mut ambiguous = None;
        let mut unusual = None;
        let mut has_integers = false;
        for (line, cell) in &self.cells {
            let Ok(Value { number, mark, .. }) = cell else { continue };
            match *mark {
                Mark::Absent => has_integers = true,
                Mark::Decimal('.') => point = Some(line),
                Mark::Decimal(_) => comma = Some(line),
                Mark::Ambiguous(mark) if mark == usual => ambiguous = Some((line, number, mark)),
                Mark::Ambiguous(mark) => unusual = Some((line, number, mark)),
            }
        }
        let ambiguous = unusual.or(ambiguous);
        // In a list, `2,5` among decimal points may be two columns.
        let may_mix = ambiguous.is_none() && self.delimiter != NO_DELIMITER;
        let (line, number, mark) = match (flag, point, comma, ambiguous) {
            (Some(','), Some(line), None, _) | (Some('.'), None, Some(line), _) => {
                return Err(format!("the number on line {line} contradicts --decimal-mark"));
            }
            (Some(mark), ..) => return Ok(mark),
            (_, Some(point), Some(comma), _) if !may_mix => {
                let problem = format!("line {comma} has a decimal comma, but line {point} a point");
                return Err(format!("{problem}. Use the same decimal mark in all rows"));
            }
            (_, None, None, Some(ambiguous)) => ambiguous,
            _ => return Ok(if comma.is_some() { ',' } else { '.' }),
        };
        let text = format!("{number:.3}").replace('.', &mark.to_string());
        let [same, other] = if mark == '.' { ["point", "comma"] } else { ["comma", "point"] };
        let fix = format!("If the {same} separates thousands, pass `--decimal-mark {other}`");
        if mark != usual {
            let problem = format!("{fix}. If this is a decimal, pass `--decimal-mark {same}`");
            return Err(cell_error(*line, &text, &format!("this number is ambiguous. {problem}")));
        } else if has_integers && self.delimiter != b',' {
            self.warnings.push(format!("{text} on line {line} was read as a decimal. {fix}"));
        }
        Ok(usual)
    }
}
