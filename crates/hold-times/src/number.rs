//! Parses the text of a cell as a duration.

use super::unit::Unit;

const THOUSANDS_SEPARATORS: &str = ".,'’ \u{a0}\u{202f}\u{2009}";

/// No duration is written in more bytes.
const CELL_BYTES_MAX: usize = 100;

#[derive(Debug, Clone, Copy)]
pub(super) struct Value {
    pub number: f64,
    pub unit: Option<Unit>,
    pub mark: Mark,
}

impl Value {
    /// The number, in a file with this decimal mark.
    pub fn resolve(self, decimal_mark: char) -> f64 {
        let is_thousands = matches!(self.mark, Mark::Ambiguous(mark) if mark != decimal_mark);
        if is_thousands { (self.number * 1e3).round() } else { self.number }
    }
}

/// What a number shows of the file's decimal mark.
#[derive(Debug, Clone, Copy)]
pub(super) enum Mark {
    Absent,
    Decimal(char),
    /// `1,234` was read as a decimal, but the mark may separate thousands.
    Ambiguous(char),
}

/// Parses `12.5`, `1.25E+01`, `12.5 ms`, `1m30s`, `0:14:46` or `PT1.5S`.
pub(super) fn parse(cell: &str) -> Option<Value> {
    match cell.as_bytes() {
        long if long.len() > CELL_BYTES_MAX => None,
        [b'P', ..] => iso_8601(cell),
        [b'0'..=b'9' | b'.' | b',' | b'+' | b'-', ..] => with_units(cell).or_else(|| clock(cell)),
        _ => None,
    }
}

pub(super) fn is_number(cell: &str) -> bool {
    parse(cell).is_some()
}

/// Whether a cell is empty, or a marker for a missing value.
pub(super) fn is_missing_value(cell: &str) -> bool {
    let markers =
        ["", "-", "–", "—", "nan", "na", "n/a", "#n/a", "null", "none", "nil", "undefined", "\\n"];
    markers.iter().any(|marker| cell.eq_ignore_ascii_case(marker))
}

/// Removes padding, and the quotes with which spreadsheets mark text: `="12"`, `'12`.
pub(super) fn trim(cell: &str) -> &str {
    if let [b'0'..=b'9' | b'A'..=b'z', .., b'0'..=b'9' | b'A'..=b'z'] = cell.as_bytes() {
        return cell;
    }
    let cell = cell.trim();
    let cell = if cell.starts_with("=\"") { &cell[1..] } else { cell };
    cell.trim_matches(|c: char| c.is_whitespace() || "\"'\u{200b}".contains(c))
}

fn millis(number: f64) -> Value {
    Value { number, unit: Some(Unit::Ms), mark: Mark::Absent }
}

/// A bare number, or numbers with descending units.
fn with_units(text: &str) -> Option<Value> {
    let mut tail = text.as_bytes();
    // No unit begins with the `e` of an exponent. The two byte pairs are `µ` and `μ`.
    while let [first, rest @ ..] = tail
        && !matches!(first, b'a'..=b'd' | b'f'..=b'z' | b'A'..=b'D' | b'F'..=b'Z')
        && !matches!(tail, [0xC2, 0xB5, ..] | [0xCE, 0xBC, ..])
    {
        tail = rest;
    }
    if tail.is_empty() {
        return number(text);
    }
    let (digits, tail) = text.split_at(text.len() - tail.len());
    let value = number(digits.trim_end())?;
    let Some(next) = tail.bytes().position(|byte| byte.is_ascii_digit()) else {
        return Some(Value { unit: Some(Unit::parse(tail)?), ..value });
    };
    // `12ms 15ms` is two values, not their sum.
    let unit = Unit::parse(tail[..next].trim_end()).filter(|unit| *unit >= Unit::Min)?;
    let rest = with_units(Some(&tail[next..]).filter(|rest| rest.len() < 40)?)?;
    let rest = rest.unit?.to_millis(rest.number);
    (rest < unit.to_millis(1.0)).then(|| millis(unit.to_millis(value.number) + rest))
}

fn number(text: &str) -> Option<Value> {
    let Ok(number) = text.parse().or_else(|_| text.replace(',', ".").parse()) else {
        return with_thousands(text);
    };
    let mut tail = text.as_bytes();
    while let [b'0'..=b'9', rest @ ..] = tail {
        tail = rest;
    }
    let is_short = text.len() <= 7 && matches!(text.as_bytes(), [b'1'..=b'9', ..]);
    let mark = match tail {
        [mark @ (b'.' | b','), _, b'0'..=b'9', _] if is_short => Mark::Ambiguous(*mark as char),
        [mark @ (b'.' | b','), ..] => Mark::Decimal(*mark as char),
        _ => Mark::Absent,
    };
    Some(Value { number, unit: None, mark })
}

fn with_thousands(text: &str) -> Option<Value> {
    let separator = text.chars().find(|c| THOUSANDS_SEPARATORS.contains(*c))?;
    let has_comma = separator == '.' || (separator != ',' && text.contains(','));
    let decimal = if has_comma { ',' } else { '.' };
    let (whole, fraction) = text.split_once(decimal).unwrap_or((text, ""));
    let groups: Vec<&str> = whole.split(separator).collect();
    let [first, middle @ .., last] = &groups[..] else { return None };
    // India groups by two before the last three digits.
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && middle.iter().all(|group| matches!(group.len(), 2 | 3))
        && last.len() == 3;
    let number = format!("{}.{fraction}", groups.concat()).parse().ok().filter(|_| is_grouped)?;
    let mark = if text.contains(['.', ',']) { Mark::Decimal(decimal) } else { Mark::Absent };
    Some(Value { number, unit: None, mark })
}

/// `0:14:46`, `0 days 00:00:02` or `14:46.5`. `01:05` could be hours or minutes, and is rejected.
fn clock(text: &str) -> Option<Value> {
    let (days, time) = text.split_once(" day").unwrap_or(("0", text));
    let (rest, seconds) = time.trim_start_matches(['s', ',', ' ']).rsplit_once(':')?;
    let has_fraction = seconds.contains(['.', ',']);
    let (hours, minutes) = rest.split_once(':').or(has_fraction.then_some(("0", rest)))?;
    let whole = |text: &str| text.parse::<u32>().ok().map(f64::from);
    let minutes = whole(minutes).filter(|minutes| *minutes < 60.0)?;
    let seconds = number(seconds).filter(|seconds| (0.0..60.0).contains(&seconds.number))?;
    let minutes = (whole(days)? * 24.0 + whole(hours)?) * 60.0 + minutes;
    Some(millis(Unit::S.to_millis(minutes * 60.0 + seconds.number)))
}

/// `PT1.5S` or `P0DT0H14M46S`.
fn iso_8601(text: &str) -> Option<Value> {
    let (days, mut time) = text[1..].split_once('T').filter(|(_, time)| !time.is_empty())?;
    let days: u32 = if days.is_empty() { 0 } else { days.strip_suffix('D')?.parse().ok()? };
    let mut total = Unit::H.to_millis(f64::from(days) * 24.0);
    for (letter, unit) in [('H', Unit::H), ('M', Unit::Min), ('S', Unit::S)] {
        if let Some((digits, rest)) = time.split_once(letter) {
            total += unit.to_millis(number(digits)?.number);
            time = rest;
        }
    }
    time.is_empty().then(|| millis(total))
}
