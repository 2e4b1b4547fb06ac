//! When a run happened, and the times in its values.

use nix::time::{ClockId, clock_gettime};
use serde::{Deserialize, Serialize};

use crate::engine::calendar::unix_time;

pub(crate) const DAY: f64 = 86_400.0;
/// A number that is further than this from the run is no Unix time.
const EPOCH_RANGE: f64 = 20.0 * 365.0 * DAY;

/// In seconds. The start is a Unix time, because that is what the application stores.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) struct Clock {
    pub start: f64,
    pub length: f64,
}

pub(crate) fn unix_now() -> f64 {
    let now = clock_gettime(ClockId::CLOCK_REALTIME);
    now.map_or(0.0, |it| it.tv_sec() as f64 + it.tv_nsec() as f64 / 1e9)
}

/// The length of the date, with its optional time and zone, that begins `text`.
pub(crate) fn date_length(text: &str) -> Option<usize> {
    let skip = |at: usize, form: &str| {
        let bytes = text.as_bytes().get(at..at + form.len())?;
        let fits = |(byte, form): (&u8, u8)| match form {
            b'9' => byte.is_ascii_digit(),
            b'T' => b"T ".contains(byte),
            b'+' => b"+-".contains(byte),
            _ => *byte == form,
        };
        bytes.iter().zip(form.bytes()).all(fits).then_some(at + form.len())
    };
    let date = skip(0, "9999-99-99").filter(|end| skip(*end, "9").is_none())?;
    let Some(mut end) = skip(date, "T99:99") else { return Some(date) };
    end = skip(end, ":99").unwrap_or(end);
    end = skip(end, ".9").unwrap_or(end);
    while let Some(next) = skip(end, "9") {
        end = next;
    }
    Some(["Z", "+99:99", "+9999", "+99"].into_iter().find_map(|it| skip(end, it)).unwrap_or(end))
}

/// How many seconds after the start of its run a date or a Unix time is. A time zone would shift
/// every run alike, so it is ignored.
pub(crate) fn offset(text: &str, clock: Clock) -> Option<f64> {
    if date_length(text) == Some(text.len()) {
        let digits: String = text.chars().take(19).filter(char::is_ascii_digit).collect();
        return Some(unix_time(&digits)? as f64 - clock.start);
    }
    let number: f64 =
        text.parse().ok().filter(|_| text.starts_with(|it: char| it.is_ascii_digit()))?;
    let compact = unix_time(text).filter(|_| text.len() >= 12).map(|it| it as f64);
    let candidates = compact.into_iter().chain([1.0, 1e3, 1e6, 1e9].map(|scale| number / scale));
    candidates.map(|time| time - clock.start).find(|offset| offset.abs() < EPOCH_RANGE)
}

/// The coarsest unit, in seconds, that all these times are a multiple of.
pub(crate) fn precision(times: &[f64]) -> f64 {
    let divides = |unit: &f64| times.iter().all(|time| (time.round() % unit).abs() < 0.5);
    [DAY, 3_600.0, 60.0].into_iter().find(divides).unwrap_or(1.0)
}

/// For example, "now + 30 days".
pub(crate) fn describe(offset: f64) -> String {
    let units = [(2.0 * DAY, DAY, "days"), (7_200.0, 3_600.0, "h"), (120.0, 60.0, "min")];
    let (_, unit, name) =
        units.into_iter().find(|it| offset.abs() >= it.0).unwrap_or((0.0, 1.0, "s"));
    let sign = if offset < -0.5 { '-' } else { '+' };
    format!("now {sign} {} {name}", (offset.abs() / unit * 10.0).round() / 10.0)
}
