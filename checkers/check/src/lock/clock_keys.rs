//! Recognizes key names that change with the clock, such as `lock:179853101` or `lock:2031-01-02`.
//! Such a lock gives no mutual exclusion when its name changes.

use crate::engine::{calendar::unix_time, redis_command::KeyId, timestamps};

const DAY: u64 = 86_400;

/// The part of a key's name that is the current period: its number, its start or its date.
pub(crate) fn period_in(name: &[u8]) -> Option<String> {
    period_at(&String::from_utf8_lossy(name), timestamps::since_epoch().as_secs())
}

/// Whether two names differ in their digits at most.
pub(crate) fn have_same_stem((_, a): &KeyId, (_, b): &KeyId) -> bool {
    let is_kept = |byte: &&u8| !byte.is_ascii_digit();
    a.iter().filter(is_kept).eq(b.iter().filter(is_kept))
}

fn period_at(name: &str, now: u64) -> Option<String> {
    let mut words = name.split(|it: char| !it.is_ascii_alphanumeric());
    let number = words.find(|word| word.parse().is_ok_and(|it| is_period(it, now)));
    let mut dates = name.split(|it: char| !it.is_ascii_digit() && !"-/._".contains(it));
    let date =
        || dates.find(|it| is_today(it, now)).map(|it| it.trim_matches(['-', '/', '.', '_']));
    number.or_else(date).map(str::to_owned)
}

/// Whether a number is the current time divided by a usual period, or rounded to a whole second.
fn is_period(number: u64, now: u64) -> bool {
    let mut periods = (1..=120).chain((121..=DAY).filter(|it| DAY.is_multiple_of(*it)));
    let is_start = number.is_multiple_of(1_000) && (number / 1_000).abs_diff(now) <= DAY;
    // The worker has read the clock a few seconds ago.
    let is_index = |period: u64| ((now - 30) / period..=now / period + 1).contains(&number);
    is_start || number.abs_diff(now) <= DAY || periods.any(is_index)
}

/// Whether a text has a year, month and day that is today in some time zone.
fn is_today(text: &str, now: u64) -> bool {
    let digits: String = text.chars().filter(char::is_ascii_digit).collect();
    let dates = (8..=digits.len()).filter_map(|end| unix_time(&digits[end - 8..end]));
    dates.flat_map(u64::try_from).any(|time| (time / DAY).abs_diff(now / DAY) <= 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// 2031-01-02 03:04:05 UTC.
    const NOW: u64 = 1_925_089_445;

    #[test]
    fn periods_and_dates_are_found() {
        for (name, period) in [
            ("lock:192508944", "192508944"),
            ("lock_32084824_stock", "32084824"),
            ("{job}:534747", "534747"),
            ("daily:22281", "22281"),
            ("lock:1925089440", "1925089440"),
            ("lock:1925089440000", "1925089440000"),
            ("report-2031-01-02", "2031-01-02"),
            ("report:2031-01-01T19:04", "2031-01-01"),
            ("report:203101020304", "203101020304"),
        ] {
            assert_eq!(period_at(name, NOW).as_deref(), Some(period), "{name}");
        }
    }

    #[test]
    fn ids_and_other_dates_are_no_periods() {
        for name in
            ["stock", "slot:0", "order:123456", "user:2031", "a192508944f", "day:2030-06-01"]
        {
            assert_eq!(period_at(name, NOW), None, "{name}");
        }
    }
}
