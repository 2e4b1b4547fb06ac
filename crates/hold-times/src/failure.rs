//! Recognizes the rows that a load test marks as failed. A failed request often ends before it
//! takes the lock, so many of them make the hold times look short.

/// What a column, a tag or a JSON member says about its request.
#[derive(Debug, Clone, Copy)]
pub(super) enum Marker {
    /// True if it succeeded, as JMeter's `success` and k6's `expected_response`.
    Success,
    /// A flag or a message, if it failed.
    Error,
    /// An HTTP status, or a word such as Gatling's `KO`.
    Status,
}

impl Marker {
    fn of(name: &str) -> Option<Self> {
        let name: String = name.chars().take(40).filter(char::is_ascii_alphabetic).collect();
        match &*name.to_lowercase() {
            "success" | "successful" | "succeeded" | "issuccess" | "ok" | "passed"
            | "expectedresponse" | "erfolg" => Some(Self::Success),
            "error" | "errors" | "errorcount" | "errorcode" | "errormessage" | "iserror"
            | "failed" | "failure" | "failuremessage" | "exception" | "fehler" => Some(Self::Error),
            "status" | "statuscode" | "httpstatus" | "httpcode" | "responsecode" | "code"
            | "responsestatus" | "result" | "outcome" => Some(Self::Status),
            _ => None,
        }
    }

    /// The markers among `columns`. A test's own verdict outranks the status, which it may expect.
    pub fn among<'a, T>(columns: impl Iterator<Item = (&'a str, T)>) -> Vec<(Self, T)> {
        let mut markers: Vec<_> =
            columns.filter_map(|(name, column)| Some((Self::of(name)?, column))).collect();
        if markers.iter().any(|(marker, _)| matches!(marker, Self::Success)) {
            markers.retain(|(marker, _)| matches!(marker, Self::Success));
        }
        markers
    }

    pub fn is_failure(self, cell: &str) -> bool {
        let is_among = |words: &[&str]| words.iter().any(|it| cell.eq_ignore_ascii_case(it));
        let is_false = || is_among(&["false", "f", "no", "n", "0", "0.0", "falsch"]);
        let names_failure = || is_among(&["ko", "fail", "failed", "failure", "error", "timeout"]);
        match self {
            Self::Success => is_false() || names_failure(),
            Self::Error => !is_false() && !is_among(&["", "-", "null", "none", "nan", "n/a", "ok"]),
            Self::Status => {
                cell.parse().is_ok_and(|status: u16| (400..600).contains(&status))
                    || cell.starts_with("Non HTTP")
                    || names_failure()
            }
        }
    }
}
