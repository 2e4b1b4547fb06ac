//! What can be wrong with a run, and whether that fails the check.

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

/// The worst comes first.
#[derive(
    Debug,
    Clone,
    Copy,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    ValueEnum,
    Serialize,
    Deserialize,
    strum::Display,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Verdict {
    Race,
    Invariant,
    LeaseExpired,
    Leftover,
    Deadlock,
    Retry,
    LostEvent,
    Error,
    Procedure,
    Reply,
    Cache,
    Repeat,
    PartialLoss,
    Order,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Severity {
    Failure,
    Warning,
    Note,
    /// The user knows of it.
    Accepted,
}

impl Verdict {
    /// Whether `other` needs no finding of its own in a run with this verdict. Wrong rows do not hide
    /// an error, because the user may allow or accept only them.
    pub(crate) fn subsumes(self, other: Self) -> bool {
        match other {
            Self::Invariant => matches!(self, Self::Race | Self::LeaseExpired | Self::Retry),
            Self::Leftover => self == Self::Invariant,
            Self::Error => self == Self::Deadlock,
            Self::Reply | Self::Cache => !matches!(self, Self::Reply | Self::Cache),
            _ => false,
        }
    }

    pub(crate) fn severity(self, is_strict: bool, allowed: &[Self]) -> Severity {
        let usual = match self {
            Self::Order => Severity::Note,
            Self::Reply | Self::Cache | Self::Repeat | Self::PartialLoss => Severity::Warning,
            _ => Severity::Failure,
        };
        match (allowed.contains(&self), is_strict) {
            (true, _) => usual.max(Severity::Warning),
            (false, true) => Severity::Failure,
            (false, false) => usual,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn allow_outranks_strict() {
        let severities = |is_strict, allowed: &[Verdict]| {
            [Verdict::Error, Verdict::Reply, Verdict::Order]
                .map(|it| it.severity(is_strict, allowed))
        };
        let [failure, warning, note] = [Severity::Failure, Severity::Warning, Severity::Note];
        assert_eq!(severities(false, &[]), [failure, warning, note]);
        assert_eq!(severities(true, &[]), [failure; 3]);
        assert_eq!(severities(true, &[Verdict::Error, Verdict::Order]), [warning, failure, note]);
    }
}
