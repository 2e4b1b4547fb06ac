//! Recognizes clock readings in values. A lock that stores one may end its lease by the clock,
//! which pinning cannot prevent.

use std::time::{Duration, UNIX_EPOCH};

/// Numbers that are further from the current time are no clock readings.
const RANGE_SECONDS: f64 = 86_400.0;

/// A Unix time that was found in a text.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) struct Timestamp {
    /// Seconds from now. Negative in the past.
    pub offset: f64,
    /// Whether it counts whole seconds.
    pub has_second_resolution: bool,
}

/// The Unix times in a text, in seconds, milliseconds, microseconds or nanoseconds.
pub(crate) fn find(text: &str) -> Vec<Timestamp> {
    let now = since_epoch().as_secs_f64();
    let numbers = text.split(|it: char| !it.is_ascii_alphanumeric() && !".+".contains(it));
    let timestamp = |number: &str| {
        let value: f64 = number.trim_matches('.').parse().ok()?;
        let unit =
            [1.0, 1e3, 1e6, 1e9].into_iter().find(|it| (value / it - now).abs() < RANGE_SECONDS)?;
        Some(Timestamp {
            offset: value / unit - now,
            has_second_resolution: unit == 1.0 && !number.contains('.'),
        })
    };
    numbers.filter_map(timestamp).collect()
}

/// Whether a value has a clock reading, or a form that could hide one: a time of day, or binary
/// data.
pub(crate) fn may_contain(text: &str) -> bool {
    let is_time_of_day = |bytes: &[u8]| {
        let is_expected = |(index, byte): (usize, &u8)| {
            if index % 3 == 2 { *byte == b':' } else { byte.is_ascii_digit() }
        };
        bytes.iter().enumerate().all(is_expected)
    };
    !find(text).is_empty()
        || text.as_bytes().windows("00:00:00".len()).any(is_time_of_day)
        || text.contains(['\0', char::REPLACEMENT_CHARACTER])
}

/// The wall clock, which workers and Redis read too.
pub(crate) fn since_epoch() -> Duration {
    UNIX_EPOCH.elapsed().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unix_times_are_found_in_every_unit() {
        let deadline = since_epoch() + Duration::from_secs(3_600);
        for (text, has_second_resolution) in [
            (deadline.as_secs().to_string(), true),
            (format!("{}:a1b2", deadline.as_secs_f64()), false),
            (format!("{{\"until\":{}}}", deadline.as_millis()), false),
            (format!("a1b2-{}", deadline.as_micros()), false),
            (deadline.as_nanos().to_string(), false),
        ] {
            let [timestamp] = find(&text)[..] else { panic!("{text}") };
            assert!((3_000.0..=3_600.1).contains(&timestamp.offset), "{text}");
            assert_eq!(timestamp.has_second_resolution, has_second_resolution, "{text}");
        }
    }

    #[test]
    fn tokens_and_counters_have_no_clock_reading() {
        for text in ["1", "2000", "9f86d081884c7d65", "host:4711", "inf", ""] {
            assert!(!may_contain(text), "{text}");
        }
        assert!(may_contain("2031-01-02T03:04:05Z") && may_contain("\u{fffd}\0"));
    }
}
