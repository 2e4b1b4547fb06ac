//! Parses and displays the durations and commands that both checkers take as flags.

use tokio::time::Duration;

use locklab_parsers::duration::parse_with_unit;
pub(crate) use locklab_report::shell_words;

/// A parser for a duration in this range.
pub(crate) fn between(
    min: Duration,
    max: Duration,
) -> impl Fn(&str) -> Result<Duration, String> + Clone {
    let valid = format!("from {} to {}, such as 5s", seconds(min), seconds(max));
    move |text| parse_with_unit(text, &valid, |duration| (min..=max).contains(&duration))
}

/// Formats a duration for a report: `30 ms`, `2 s`, `2.5 s`.
pub(crate) fn seconds(duration: Duration) -> String {
    match duration.as_millis() {
        millis @ ..1_000 => format!("{millis} ms"),
        millis => format!("{} s", (millis as f64 / 100.0).round() / 10.0),
    }
}
