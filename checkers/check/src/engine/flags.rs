//! Parses and displays the durations and commands that both checkers take as flags.

use std::ffi::OsString;

use tokio::time::Duration;

use locklab_parsers::duration::parse_with_unit;

/// A command line, quoted for a shell.
pub(crate) fn shell_words(command: &[OsString]) -> String {
    let quoted = |word: &OsString| {
        let word = word.to_string_lossy().replace(char::is_control, " ");
        let is_plain = |it: char| it.is_alphanumeric() || "%+,-./:=@_".contains(it);
        if !word.is_empty() && word.chars().all(is_plain) {
            word
        } else {
            format!("'{}'", word.replace('\'', r"'\''"))
        }
    };
    command.iter().map(quoted).collect::<Vec<_>>().join(" ")
}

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
