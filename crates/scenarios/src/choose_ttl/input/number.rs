//! Parses the text of a cell as a duration, under either decimal mark.

use super::unit::Unit;

/// The longest hold time: a day.
pub(super) const MILLIS_MAX: f64 = 86_400_000.0;
/// Thousands separators that are never a decimal mark.
const GROUPING: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '’'];

#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) enum Value {
    /// A number without a unit.
    Bare(f64),
    /// A duration with its own unit, converted.
    Millis(f64),
}

/// The readings of a cell: `1,234` has two, `12.5` only the first.
#[derive(Debug, Clone, Copy)]
pub(super) struct Readings {
    pub with_point: Option<Value>,
    pub with_comma: Option<Value>,
}

impl Readings {
    pub fn of(cell: &str) -> Self {
        Self { with_point: value(cell, '.', ','), with_comma: value(cell, ',', '.') }
    }

    pub fn any(self) -> Option<Value> {
        self.with_point.or(self.with_comma)
    }
}

pub(super) fn is_number(cell: &str) -> bool {
    Readings::of(cell).any().is_some()
}

/// Whether a cell is empty, or a marker for a missing value.
pub(super) fn is_gap(cell: &str) -> bool {
    let markers =
        ["", "-", "–", "—", "nan", "na", "n/a", "#n/a", "null", "none", "nil", "undefined", "\\n"];
    markers.iter().any(|marker| cell.eq_ignore_ascii_case(marker))
}

/// Removes padding, and the quotes with which spreadsheets mark text: `="12"`, `'12`.
pub(super) fn trim(cell: &str) -> &str {
    let cell = cell.trim();
    let cell = if cell.starts_with("=\"") { &cell[1..] } else { cell };
    cell.trim_matches(|c: char| c.is_whitespace() || "\"'\u{200b}".contains(c))
}

/// Parses `12.5`, `1.25E+01`, `12.5 ms` or `1m30s`.
fn value(cell: &str, decimal: char, thousands: char) -> Option<Value> {
    let (sign, mut rest) = match cell.strip_prefix(['-', '−']) {
        Some(rest) => (-1.0, rest),
        None => (1.0, cell.strip_prefix('+').unwrap_or(cell)),
    };
    let mut millis = 0.0;
    let mut previous = None::<Unit>;
    loop {
        let (digits, tail) = rest.split_at(unit_start(rest));
        let number = sign * number(digits.trim_end(), decimal, thousands)?;
        if tail.is_empty() {
            return previous.is_none().then_some(Value::Bare(number));
        }
        let (unit, tail) = tail.split_at(tail.find(char::is_numeric).unwrap_or(tail.len()));
        let unit = Unit::parse(unit.trim_end())?;
        // `12ms 15ms` is two values, not their sum.
        if previous.is_some_and(|it| !matches!(it.symbol, "h" | "min"))
            || previous.is_some_and(|it| it.to_millis(1.0) <= unit.to_millis(1.0))
        {
            return None;
        }
        millis += unit.to_millis(number);
        if tail.is_empty() {
            return Some(Value::Millis(millis));
        }
        (rest, previous) = (tail, Some(unit));
    }
}

/// The position of the first letter that is not an exponent: no unit begins with `e`.
fn unit_start(text: &str) -> usize {
    text.find(|c: char| c.is_alphabetic() && !matches!(c, 'e' | 'E')).unwrap_or(text.len())
}

fn number(text: &str, decimal: char, thousands: char) -> Option<f64> {
    let (mantissa, exponent) = text.split_once(['e', 'E']).unwrap_or((text, "0"));
    let (whole, fraction) = mantissa.split_once(decimal).unwrap_or((mantissa, ""));
    let groups: Vec<&str> = whole.split(|c| c == thousands || GROUPING.contains(&c)).collect();
    if let [first, middle @ .., last] = &groups[..] {
        // India groups by two before the last three digits.
        let is_grouped = (1..=3).contains(&first.len())
            && !first.starts_with('0')
            && middle.iter().all(|group| matches!(group.len(), 2 | 3))
            && last.len() == 3
            && mantissa == text;
        is_grouped.then_some(())?;
    }
    let whole = groups.concat();
    whole.bytes().chain(fraction.bytes()).all(|byte| byte.is_ascii_digit()).then_some(())?;
    format!("{whole}.{fraction}e{exponent}").parse().ok()
}
