//! Duration parsing (`250us`, `1.5s`, `1m30s`, or a bare number), formatting and upper bounds.

use std::time::Duration;

/// The accepted forms of a duration in words, for error messages.
pub const DURATION_VALID: &str = "a number with a unit (us, ms, s, m, h or d), such as 1.5s";
/// The sentence with which an error message lists the units.
pub const DURATION_UNITS: &str = "The units are us, ms, s, m, h and d";
/// The accepted forms of a duration as a regular expression, for an API description.
pub const DURATION_PATTERN: &str =
    r"^([0-9]+(\.[0-9]+)?|([0-9]+(\.[0-9]+)? ?([uUµμmM]?[sS]|m|[mM][iI][nN]|[hHdD]))+)$";

/// The upper bound of waits and TTLs: 100 years, which overflows no clock.
pub const TIME_MAX: Duration = Duration::from_secs(100 * 365 * 24 * 3_600);

/// Clamps a client timeout. Some libraries panic on zero, and [`Duration::MAX`] overflows clocks.
#[must_use]
pub fn timeout(requested: Duration) -> Duration {
    requested.clamp(Duration::from_micros(1), TIME_MAX)
}

/// The unit of a number that has none. This is milliseconds, except for `delay`: the command line
/// of Locklab's predecessor, a lab in PHP, took that in microseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BareUnit {
    /// A bare number counts microseconds.
    Micros,
    /// A bare number counts milliseconds.
    Millis,
}

/// Reads a duration. `None` if the text is not a duration, has parts of a microsecond, or is too
/// long to store.
#[must_use]
pub fn parse(text: &str, bare: BareUnit) -> Option<Duration> {
    let mut rest = text;
    let mut sum = 0_u64;
    loop {
        let is_of_number = |byte: &u8| byte.is_ascii_digit() || *byte == b'.';
        let (number, next) = rest.split_at(rest.bytes().take_while(is_of_number).count());
        let is_bare = number == text;
        let next = next.trim_prefix(' ');
        let (unit, next) = next.split_at(next.bytes().take_while(|it| !is_of_number(it)).count());
        let micros = match bare {
            BareUnit::Micros if is_bare => 1,
            BareUnit::Millis if is_bare => 1_000,
            _ => micros_per(unit)?,
        };
        sum = sum.checked_add(times(number, micros)?)?;
        if next.is_empty() {
            return Some(Duration::from_micros(sum));
        }
        rest = next;
    }
}

/// The length of a unit in microseconds. Case is ignored, except that `M` could mean a month.
fn micros_per(unit: &str) -> Option<u64> {
    const UNITS: [(&str, u64); 9] = [
        ("ms", 1_000),
        ("s", 1_000_000),
        ("us", 1),
        // The micro sign, and the Greek letter that looks the same.
        ("µs", 1),
        ("μs", 1),
        ("m", 60_000_000),
        ("min", 60_000_000),
        ("h", 3_600_000_000),
        ("d", 86_400_000_000),
    ];
    let known = UNITS.iter().find(|(name, _)| name.eq_ignore_ascii_case(unit));
    known.filter(|_| unit != "M").map(|(_, micros)| *micros)
}

/// Multiplies a number that may have a fraction. `None` if the product has one.
fn times(number: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let whole = whole.parse::<u64>().ok()?.checked_mul(factor)?;
    let parts = 10_u64.checked_pow(fraction.len().try_into().ok()?)?;
    let rest = fraction.parse::<u64>().ok()?.checked_mul(factor)?;
    rest.is_multiple_of(parts).then(|| whole.checked_add(rest / parts))?
}

/// Reads a duration that a person has typed, and that `is_valid` accepts. Only 0 needs no unit,
/// because tools disagree on whether a bare number counts seconds or milliseconds. `valid` says
/// what is accepted, and continues "expected a duration".
///
/// # Errors
/// The text has no unit, or is not a valid duration. The error says what to write.
pub fn parse_with_unit(
    text: &str,
    valid: &str,
    is_valid: impl Fn(Duration) -> bool,
) -> Result<Duration, String> {
    let read = |text: &str| parse(text, BareUnit::Millis).filter(|it| is_valid(*it));
    let expected = || format!("expected a duration {valid}. {DURATION_UNITS}");
    if !lacks_unit(text) {
        return read(text).ok_or_else(expected);
    }
    let spellings = ["s", "ms", "us"].map(|unit| format!("{text}{unit}"));
    let spellings = Vec::from_iter(spellings.into_iter().filter(|it| read(it).is_some()).take(2));
    Err(match spellings.is_empty() {
        true => format!("the number needs a unit: {}", expected()),
        false => format!("the number needs a unit, as in {}", spellings.join(" or ")),
    })
}

/// Whether the text is a number other than 0, without a unit.
#[must_use]
pub fn lacks_unit(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.')
        && text.parse().is_ok_and(|number: f64| number > 0.0)
}

/// Reads a duration in which a bare number counts milliseconds. Where seconds are as plausible, use
/// [`parse_with_unit`].
///
/// # Errors
/// The text is not a duration. The error says what is valid.
pub fn parse_flag(text: &str) -> Result<Duration, String> {
    parse(text, BareUnit::Millis).ok_or_else(|| format!("expected {DURATION_VALID}"))
}

/// Formats a setting for a message, in a form that [`parse`] reads: `500µs`, `1.5s` or `0`.
#[must_use]
pub fn format(duration: Duration) -> String {
    if duration.is_zero() { "0".to_owned() } else { format!("{duration:?}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_and_bare_numbers() {
        let cases = [
            ("250us", BareUnit::Millis, Some(250)),
            ("5ms", BareUnit::Micros, Some(5_000)),
            ("2s", BareUnit::Micros, Some(2_000_000)),
            ("7", BareUnit::Millis, Some(7_000)),
            ("7", BareUnit::Micros, Some(7)),
            ("0", BareUnit::Millis, Some(0)),
            ("", BareUnit::Millis, None),
            ("ms", BareUnit::Millis, None),
            ("-1ms", BareUnit::Millis, None),
            ("1.5s", BareUnit::Millis, Some(1_500_000)),
            ("0.25", BareUnit::Millis, Some(250)),
            ("500 ms", BareUnit::Millis, Some(500_000)),
            ("1m", BareUnit::Millis, Some(60_000_000)),
            ("1h30m", BareUnit::Micros, Some(5_400_000_000)),
            ("1d", BareUnit::Millis, Some(86_400_000_000)),
            ("0.5us", BareUnit::Millis, None),
            ("0.5", BareUnit::Micros, None),
            ("1.s", BareUnit::Millis, None),
            (".5s", BareUnit::Millis, None),
            ("1.2.3s", BareUnit::Millis, None),
            ("1s5", BareUnit::Millis, None),
            ("5 ", BareUnit::Millis, None),
            (" 5", BareUnit::Millis, None),
            ("1  s", BareUnit::Millis, None),
            ("1min", BareUnit::Millis, Some(60_000_000)),
            ("2MS", BareUnit::Micros, Some(2_000)),
            ("500µs", BareUnit::Millis, Some(500)),
            ("1ms500 μs", BareUnit::Millis, Some(1_500)),
            ("1M", BareUnit::Millis, None),
            ("1µ", BareUnit::Millis, None),
            ("1s ", BareUnit::Millis, None),
            ("18446744073709551615s", BareUnit::Millis, None),
            ("99999999999999999999", BareUnit::Millis, None),
        ];
        for (text, bare, micros) in cases {
            assert_eq!(parse(text, bare), micros.map(Duration::from_micros), "{text:?}");
        }
    }

    #[test]
    fn typed_duration_needs_a_unit_unless_it_is_zero() {
        let read = |text| parse_with_unit(text, "of at most 60s", |it| it.as_secs() <= 60);
        assert_eq!(read("1.5s"), Ok(Duration::from_millis(1_500)));
        assert_eq!([read("0"), read("0.0")], [Ok(Duration::ZERO), Ok(Duration::ZERO)]);
        for (text, error) in [
            ("60", "the number needs a unit, as in 60s or 60ms"),
            ("0.5", "the number needs a unit, as in 0.5s or 0.5ms"),
            ("3600", "the number needs a unit, as in 3600ms or 3600us"),
            ("99000000", "the number needs a unit: expected a duration of at most 60s"),
            ("2m", "expected a duration of at most 60s"),
            ("soon", "expected a duration of at most 60s"),
        ] {
            assert!(read(text).unwrap_err().starts_with(error), "{text}: {:?}", read(text));
        }
    }

    #[test]
    fn formatted_duration_is_read_back() {
        for micros in [0, 1, 500, 1_000, 1_001, 1_500_000, 90_000_001] {
            let duration = Duration::from_micros(micros);
            assert_eq!(parse(&format(duration), BareUnit::Millis), Some(duration));
        }
        assert_eq!(format(Duration::ZERO), "0");
    }
}
