//! Duration parsing (`250us`, `1.5s`, `1m30s`, or a bare number) and upper bounds.

use std::time::Duration;

/// The accepted forms of a duration in words, for error messages.
pub const DURATION_VALID: &str = "a number with a unit, such as 250us, 5ms, 1.5s or 2m";
/// The accepted forms of a duration as a regular expression, for an API description.
pub const DURATION_PATTERN: &str = r"^([0-9]+(\.[0-9]+)?|([0-9]+(\.[0-9]+)? ?(us|ms|s|m|h|d))+)$";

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
        let next = next.strip_prefix(' ').unwrap_or(next);
        let (unit, next) = next.split_at(next.bytes().take_while(u8::is_ascii_lowercase).count());
        let micros = match (unit, bare) {
            ("us", _) => 1,
            ("ms", _) => 1_000,
            ("s", _) => 1_000_000,
            ("m", _) => 60_000_000,
            ("h", _) => 3_600_000_000,
            ("d", _) => 86_400_000_000,
            ("", BareUnit::Micros) if is_bare => 1,
            ("", BareUnit::Millis) if is_bare => 1_000,
            _ => return None,
        };
        sum = sum.checked_add(times(number, micros)?)?;
        if next.is_empty() {
            return Some(Duration::from_micros(sum));
        }
        rest = next;
    }
}

/// Multiplies a number that may have a fraction. `None` if the product has one.
fn times(number: &str, factor: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, "0"));
    let whole = whole.parse::<u64>().ok()?.checked_mul(factor)?;
    let parts = 10_u64.checked_pow(fraction.len().try_into().ok()?)?;
    let rest = fraction.parse::<u64>().ok()?.checked_mul(factor)?;
    rest.is_multiple_of(parts).then(|| whole.checked_add(rest / parts))?
}

/// Reads a duration from the command line, where a bare number counts milliseconds.
///
/// # Errors
/// The text is not a duration. The error says what is valid.
pub fn parse_flag(text: &str) -> Result<Duration, String> {
    parse(text, BareUnit::Millis).ok_or_else(|| format!("expected {DURATION_VALID}"))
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
            ("1min", BareUnit::Millis, None),
            ("1S", BareUnit::Millis, None),
            ("18446744073709551615s", BareUnit::Millis, None),
            ("99999999999999999999", BareUnit::Millis, None),
        ];
        for (text, bare, micros) in cases {
            assert_eq!(parse(text, bare), micros.map(Duration::from_micros), "{text:?}");
        }
    }
}
