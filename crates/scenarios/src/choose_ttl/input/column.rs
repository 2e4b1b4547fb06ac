//! Converts the cells of the selected column to milliseconds. The decimal mark and the unit are
//! decided once, for the whole column.

use std::collections::BTreeSet;

use super::{
    HoldTimes, Skipped, cell_error,
    heading::{self, Candidate, Rank, UnitHint},
    number::{MILLIS_MAX, Readings, Value, is_gap},
    quote,
    unit::{MILLIS, Unit},
};

/// The metric that k6 records for every request.
const K6_DEFAULT: &str = "http_req_duration";
const EXPECTED: &str = "expected a positive duration of at most a day, such as 250us, 12.5ms or 2s";

pub(super) struct Cell {
    pub line: usize,
    pub text: String,
}

/// What the format of the file implies about the decimal mark.
#[derive(Debug, Default, Clone, Copy, PartialEq)]
pub(super) enum DecimalMark {
    #[default]
    Unknown,
    /// JSON, and commas between columns.
    Point,
    /// Semicolons between columns.
    Comma,
}

#[derive(Default)]
pub(super) struct Column {
    /// The name for the report.
    pub name: String,
    /// The heading, and a row of units below it.
    pub heading: String,
    /// A title or comment that mentions a unit, which may or may not be that of the column.
    pub unit_note: Option<Cell>,
    /// The unit, if the format defines it.
    pub fixed_unit: Option<Unit>,
    pub decimal_mark: DecimalMark,
    pub cells: Vec<Cell>,
    pub skipped: Skipped,
}

impl Column {
    /// Keeps the cells of one metric of a file that has a row per metric and time, as k6 writes
    /// it. `metrics` has the name of each cell's metric.
    pub fn keep_metric(
        &mut self,
        metrics: &[String],
        requested: Option<&str>,
    ) -> Result<(), String> {
        let rank = |name: &str| match heading::rank(name) {
            _ if name == K6_DEFAULT => Rank::Duration,
            Rank::Duration => Rank::Unknown,
            rank => rank,
        };
        let names: BTreeSet<&str> = metrics.iter().map(String::as_str).collect();
        if names.is_empty() {
            return Ok(());
        }
        if let Some((cell, _)) = self.cells.iter().zip(metrics).find(|(_, name)| name.is_empty()) {
            let problem = "this value has no metric name. Add the metric name, or delete the line";
            return Err(cell_error(cell.line, &cell.text, problem));
        }
        let candidates: Vec<_> =
            names.into_iter().map(|name| Candidate { name, rank: rank(name) }).collect();
        let name = candidates[heading::select(&candidates, requested, "metric")?].name;
        let mut metrics = metrics.iter();
        self.cells.retain(|_| {
            let is_kept = metrics.next().is_some_and(|metric| metric == name);
            if !is_kept {
                self.skipped.add("other metric");
            }
            is_kept
        });
        self.name = quote(name);
        self.heading = format!("{name} {}", self.heading).trim_end().to_owned();
        Ok(())
    }

    pub fn into_hold_times(mut self, unit: Option<&str>) -> Result<HoldTimes, String> {
        self.cells.retain(|cell| {
            let is_gap = is_gap(&cell.text);
            if is_gap {
                self.skipped.add("no value");
            }
            !is_gap
        });
        let values = self.values()?;
        let bare = values.iter().filter(|value| matches!(value, Value::Bare(_))).count();
        let (unit, source) = if bare == 0 { (MILLIS, "") } else { self.unit(unit)? };
        let mut millis = Vec::new();
        for (cell, value) in self.cells.iter().zip(&values) {
            let ms = match *value {
                Value::Bare(number) => unit.to_millis(number),
                Value::Millis(ms) => ms,
            };
            if !(0.0..=MILLIS_MAX).contains(&ms) {
                let problem = format!("{EXPECTED}. Check that --column and --unit match the file");
                return Err(cell_error(cell.line, &cell.text, &problem));
            } else if ms == 0.0 {
                // k6 reports 0 for a failed connection, and Locklab for a lock that was not held.
                self.skipped.add("zero");
            } else {
                millis.push(ms);
            }
        }
        let (Some((last, others)), Some(cell)) = (millis.split_last(), self.cells.last()) else {
            let skipped = self.skipped.describe();
            return Err(format!("the file contains no hold times. Rows skipped: {skipped}"));
        };
        if others.len() >= 3 && (others.iter().sum::<f64>() - last).abs() <= last * 1e-6 {
            let problem = "this value equals the sum of the rows above it. If the value is a \
                           total, delete the line. If the value is a real hold time, move the \
                           line higher up in the file";
            return Err(cell_error(cell.line, &cell.text, problem));
        }
        let unit = match bare {
            0 => "given in each cell".to_owned(),
            _ if bare == values.len() => format!("{} ({source})", unit.symbol),
            _ => format!("given in the cell, otherwise {} ({source})", unit.symbol),
        };
        Ok(HoldTimes { millis, column: self.name, unit, skipped: self.skipped })
    }

    /// The unit of bare numbers, and where it came from.
    fn unit(&self, flag: Option<&str>) -> Result<(Unit, &'static str), String> {
        if let Some(unit) = self.fixed_unit {
            return Ok((unit, "from the format"));
        }
        if let Some(flag) = flag {
            let unit = Unit::parse(flag).ok_or_else(|| format!("unknown unit {}", quote(flag)))?;
            return Ok((unit, "from --unit"));
        }
        let fix = "Set --unit to ns, us, ms, s or min";
        match (heading::unit(&self.heading), &self.unit_note) {
            (UnitHint::Clear(unit), _) => Ok((unit, "from the heading")),
            (UnitHint::Unclear, _) => Err(format!(
                "the time unit in the heading {} is unclear. {fix}",
                quote(&self.heading)
            )),
            (UnitHint::Absent, Some(note)) => {
                let problem = format!(
                    "this line mentions a time unit that may not apply to the hold times. {fix}"
                );
                Err(cell_error(note.line, &note.text, &problem))
            }
            (UnitHint::Absent, None) => Ok((MILLIS, "default; --unit overrides it")),
        }
    }

    /// A cell such as `1,234` is read with the decimal mark that other cells have.
    fn values(&self) -> Result<Vec<Value>, String> {
        let readings: Vec<_> = self.cells.iter().map(|cell| Readings::of(&cell.text)).collect();
        let cells = || self.cells.iter().zip(&readings);
        let point = cells().find(|(_, it)| it.with_point.is_some() && it.with_comma.is_none());
        let comma = cells().find(|(_, it)| it.with_comma.is_some() && it.with_point.is_none());
        if let (Some((point, _)), Some((comma, _))) = (point, comma) {
            let line = point.line;
            let text = quote(&point.text);
            let problem = format!(
                "this number has a decimal comma, but {text} on line {line} has a decimal \
                 point. Use the same decimal mark in all rows"
            );
            return Err(cell_error(comma.line, &comma.text, &problem));
        }
        // In a column of `850` and `1.234`, the point probably separates thousands.
        let has_integers = self.cells.iter().any(|cell| !cell.text.contains(['.', ',']));
        let value = |(cell, readings): (&Cell, &Readings)| {
            let error = |problem| cell_error(cell.line, &cell.text, problem);
            let (Some(with_point), Some(with_comma)) = (readings.with_point, readings.with_comma)
            else {
                return readings.any().ok_or_else(|| error(EXPECTED));
            };
            match (self.decimal_mark, cell.text.contains('.')) {
                _ if with_point == with_comma || point.is_some() => Ok(with_point),
                _ if comma.is_some() => Ok(with_comma),
                (DecimalMark::Point, true) => Ok(with_point),
                (DecimalMark::Unknown, true) if !has_integers => Ok(with_point),
                (DecimalMark::Comma, false) if !has_integers => Ok(with_comma),
                _ => Err(error(
                    "the point or comma in this number could be a decimal mark or a thousands \
                     separator. Remove all thousands separators from the file. If the number is \
                     a decimal, write it with four decimal places",
                )),
            }
        };
        cells().map(value).collect()
    }
}
