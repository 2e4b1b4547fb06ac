//! What a report is about, which decides how its checks are worded and coloured.

use super::CheckResult;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    /// One of Locklab's experiments. It may expect an oversell, so its checks never say "pass".
    Experiment,
    /// The user's own code, in which a failed check is a bug.
    UserCode,
}

impl Subject {
    /// The label of a check with this result.
    pub(crate) fn label(self, result: CheckResult) -> &'static str {
        match (self, result) {
            (Self::UserCode, CheckResult::Passed) => "pass",
            _ => result.words(),
        }
    }

    /// The same on a page, where it stands alone.
    pub(crate) fn badge(self, result: CheckResult) -> &'static str {
        match (self, result) {
            (Self::UserCode, CheckResult::Passed) => "PASS",
            _ => result.words(),
        }
    }
}
