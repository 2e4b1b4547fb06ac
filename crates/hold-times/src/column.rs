//! Converts the cells of the selected column to milliseconds. The decimal mark and the unit are
//! decided once, for the whole column.

use std::{collections::BTreeSet, iter};

use super::{
    HoldTimes, MILLIS_MAX, Options, Skipped, cell_error, counts,
    heading::{self, Rank, UnitHint},
    number::{self, Mark, Value, is_missing_value},
    quote,
    rows::NO_DELIMITER,
    unit::Unit,
};

/// The metric that k6 records for every request.
const K6_DEFAULT: &str = "http_req_duration";
/// How the names of k6's own time metrics begin. They are in milliseconds.
const K6_TIMES: [&str; 5] = [
    "http_req_",
    "iteration_duration",
    "group_duration",
    "grpc_req_duration",
    "ws_session_duration",
];
pub(super) const K6_UNIT: &str = "as k6 writes it";
const EXPECTED: &str = "expected a positive duration of at most a day, such as 12.5ms, 2s, \
                        0:01:05 (h:mm:ss) or PT1.5S";
/// From this share of failed rows on, they would distort the hold times.
const FAILED_PERCENT_MIN: usize = 5;
/// The end of an error for statistics, whose slow holds are averaged away or missing.
pub(super) const SINGLE_HOLDS: &str = "Averages and percentiles hide the slow holds. Export one \
                                       row for each single hold, or select such a column with \
                                       --column";
const SET_UNIT: &str = "Set --unit to ns, us, ms, s or min";

#[derive(Default)]
pub(super) struct Column {
    /// The name for the report.
    pub name: String,
    /// The heading, and a row of units below it.
    pub heading: String,
    /// Why the column is in milliseconds, if the file's format defines that.
    pub millis_by: Option<&'static str>,
    /// A title or comment that mentions a unit, which may or may not be that of the column.
    pub unit_note: Option<String>,
    /// The delimiter, which suggests the decimal mark. JSON has a comma.
    pub delimiter: u8,
    /// The line of each cell, and its value or else its text.
    pub cells: Vec<(usize, Result<Value, String>)>,
    /// The lines that the file marks as failed, in order.
    pub failed: Vec<usize>,
    /// The line and the count of each row, in order. Empty without `--count-column`.
    pub counts: Vec<(usize, Value)>,
    /// Whether the file has nothing but this column, so that its name does not matter.
    pub is_alone: bool,
    pub skipped: Skipped,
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
        if K6_TIMES.iter().any(|start| name.starts_with(start)) && name != "http_req_failed" {
            self.millis_by = Some(K6_UNIT);
        }
        self.name = quote(name);
        self.heading = format!("{name} {}", self.heading).trim_end().to_owned();
        Ok(())
    }

    pub fn into_hold_times(mut self, options: Options<'_>) -> Result<HoldTimes, String> {
        self.reject_statistic()?;
        let decimal_mark = self.decimal_mark(options.decimal_mark)?;
        for (line, cell) in &self.cells {
            if let Err(text) = cell
                && !is_missing_value(text)
            {
                return Err(cell_error(*line, text, EXPECTED));
            }
        }
        // Zero is the same in every unit.
        let has_unit = |has: bool| {
            let mut values = self.cells.iter().filter_map(|(_, cell)| cell.as_ref().ok());
            values.any(|it| it.unit.is_some() == has && it.number != 0.0)
        };
        if has_unit(false) {
            self.reject_guess(options)?;
        }
        let (unit, source) =
            if has_unit(false) { self.unit(options.unit)? } else { (Unit::Ms, "") };
        let described = match source {
            "" => "given in each cell".to_owned(),
            _ if has_unit(true) => format!("given in the cell, otherwise {unit} ({source})"),
            _ => format!("{unit} ({source})"),
        };
        let mut millis = Vec::with_capacity(self.cells.len());
        let mut rows = 0;
        let mut failed = 0;
        for (line, cell) in &self.cells {
            let Ok(value) = cell else {
                self.skipped.add("no value", 1);
                continue;
            };
            let number = value.resolve(decimal_mark);
            let ms = value.unit.unwrap_or(unit).to_millis(number);
            if ms == 0.0 {
                // k6 reports 0 for a failed connection, and Locklab for a lock that was not held.
                self.skipped.add("zero", 1);
            } else if ms > 0.0 && ms <= MILLIS_MAX {
                let repeats = self.repeats(*line, decimal_mark, millis.len())?;
                millis.extend(iter::repeat_n(ms, repeats));
                rows += 1;
                failed += if self.failed.binary_search(line).is_ok() { repeats } else { 0 };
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
        self.reject_failures(failed, millis.len())?;
        let mut sorted = millis.clone();
        sorted.sort_unstable_by(f64::total_cmp);
        let median = sorted[others.len() / 2].midpoint(sorted[sorted.len() / 2]);
        if others.len() >= 3 && (others.iter().sum::<f64>() - last).abs() <= last * 1e-6 {
            let problem = "the last value is the sum of all others";
            return Err(format!(
                "{problem}. If it is a total, delete it. If not, move it up a row"
            ));
        }
        let Self { name: column, skipped, .. } = self;
        Ok(HoldTimes { millis, sorted, median, rows, column, unit: described, skipped })
    }

    pub fn reject_statistic(&self) -> Result<(), String> {
        if heading::is_statistic(&self.heading) {
            return Err(format!("{} is a statistic of many holds. {SINGLE_HOLDS}", self.name));
        }
        Ok(())
    }

    /// How many holds a line stands for.
    fn repeats(&self, line: usize, decimal_mark: char, earlier: usize) -> Result<usize, String> {
        let Ok(at) = self.counts.binary_search_by_key(&line, |(line, _)| *line) else {
            return Ok(1);
        };
        counts::repeats(line, self.counts[at].1.resolve(decimal_mark), earlier)
    }

    /// Rejects a column that was chosen only because it has numbers, as one of user IDs would be.
    fn reject_guess(&self, options: Options<'_>) -> Result<(), String> {
        let has_unit =
            |(_, cell): &(_, Result<Value, _>)| matches!(cell, Ok(it) if it.unit.is_some());
        let is_known = options.column.is_some()
            || self.is_alone
            || heading::suggests_duration(&self.heading)
            || self.cells.iter().any(has_unit);
        if is_known {
            return Ok(());
        }
        let name = &self.name;
        Err(format!(
            "no heading names a duration. If the numbers in column {name} are the hold times, pass \
             `--column {name}`"
        ))
    }

    /// A column of hold times has only requests that held the lock, however they ended.
    fn reject_failures(&self, failed: usize, all: usize) -> Result<(), String> {
        if 100 * failed < FAILED_PERCENT_MIN * all || heading::rank(&self.heading) == Rank::Hold {
            return Ok(());
        }
        Err(format!(
            "the file marks {failed} of {all} requests as failed, and they may never have held the \
             lock. Remove those rows or, if they did hold it, the column that marks them"
        ))
    }

    /// The unit of bare numbers, and where it came from.
    fn unit(&self, flag: Option<&str>) -> Result<(Unit, &'static str), String> {
        let problem = match (flag.and_then(Unit::parse), heading::unit(&self.heading)) {
            (Some(unit), _) => return Ok((unit, "from --unit")),
            (_, UnitHint::Clear(unit)) => return Ok((unit, "from the heading")),
            (_, UnitHint::Absent) => match (&self.unit_note, self.millis_by) {
                (Some(note), _) => note.clone(),
                (None, Some(source)) => return Ok((Unit::Ms, source)),
                (None, None) => format!("the hold times have no unit (column: {})", self.name),
            },
            _ => format!("the time unit in the heading {} is unclear", quote(&self.heading)),
        };
        Err(format!("{problem}. {SET_UNIT}"))
    }

    /// The decimal mark for cells such as `1,234`: that of the flag, that of the other cells, or
    /// the usual one beside this delimiter.
    fn decimal_mark(&self, flag: Option<char>) -> Result<char, String> {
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
        // Among integers, `1.234` may be one of them, unless a comma separates the columns.
        if mark != usual || has_integers && self.delimiter != b',' {
            let problem = format!("{fix}. If this is a decimal, pass `--decimal-mark {same}`");
            return Err(cell_error(*line, &text, &format!("this number is ambiguous. {problem}")));
        }
        Ok(usual)
    }
}
