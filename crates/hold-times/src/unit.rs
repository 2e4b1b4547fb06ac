//! Units of time, as cells and headings spell them.

/// A unit of time. The discriminant is its length in nanoseconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
#[strum(serialize_all = "lowercase")]
#[repr(u64)]
pub(super) enum Unit {
    Ns = 1,
    Us = 1_000,
    Ms = 1_000_000,
    S = 1_000_000_000,
    Min = 60_000_000_000,
    H = 3_600_000_000_000,
}

impl Unit {
    pub fn parse(text: &str) -> Option<Self> {
        Some(match text {
            "ms" | "msec" | "msecs" | "millis" | "millisecond" | "milliseconds" => Self::Ms,
            "s" | "sec" | "secs" | "second" | "seconds" | "sek" | "sekunden" | "secondes"
            | "segundos" => Self::S,
            "us" | "µs" | "μs" | "usec" | "usecs" | "µsec" | "micros" | "microsecond"
            | "microseconds" => Self::Us,
            "ns" | "nsec" | "nsecs" | "nanos" | "nanosecond" | "nanoseconds" => Self::Ns,
            "m" | "min" | "mins" | "minute" | "minutes" | "minuten" => Self::Min,
            "h" | "hr" | "hrs" | "hour" | "hours" => Self::H,
            // Dashboards abbreviate a million as `M`.
            "M" => return None,
            _ => {
                let word = text.trim_end_matches('.').to_lowercase();
                return if word == text { None } else { Self::parse(&word) };
            }
        })
    }

    /// Rounds to nanoseconds: 2.007 s must not be 2007.0000000000002 ms, which would count as
    /// longer than a TTL of 2007 ms.
    pub fn to_millis(self, value: f64) -> f64 {
        (value * self as u64 as f64).round() / 1e6
    }
}
