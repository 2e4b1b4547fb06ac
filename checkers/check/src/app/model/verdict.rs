//! What can be wrong with a run, and whether that fails the check.

use clap::ValueEnum;
use serde::{Deserialize, Serialize};

/// The worst comes first. Those after `Procedure` are no failures.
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
    LateRelease,
    NoTtl,
    LockLeak,
    FailOpen,
    Error,
    Procedure,
    Constraint,
    DoubleDelete,
    InsertOrder,
    Duplicate,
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

/// What can be wrong with a lock.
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
    enum_map::Enum,
    strum::Display,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum LockFault {
    LeaseExpired,
    LateRelease,
    NoTtl,
    LockLeak,
    FailOpen,
}

impl From<LockFault> for Verdict {
    fn from(fault: LockFault) -> Self {
        match fault {
            LockFault::LeaseExpired => Self::LeaseExpired,
            LockFault::LateRelease => Self::LateRelease,
            LockFault::NoTtl => Self::NoTtl,
            LockFault::LockLeak => Self::LockLeak,
            LockFault::FailOpen => Self::FailOpen,
        }
    }
}

impl Verdict {
    /// Whether allowing or accepting this verdict covers `other`. A double delete is a kind of race.
    pub(crate) fn includes(self, other: Self) -> bool {
        self == other || (self, other) == (Self::Race, Self::DoubleDelete)
    }

    /// Whether `other` needs no finding of its own in a run with this verdict. Wrong rows do not hide
    /// an error, because the user may allow or accept only them.
    pub(crate) fn subsumes(self, other: Self) -> bool {
        match other {
            Self::Invariant => {
                matches!(self, Self::Race | Self::LeaseExpired | Self::Retry | Self::LostEvent)
            }
            Self::Leftover => self == Self::Invariant,
            Self::Error => self == Self::Deadlock,
            Self::Constraint | Self::InsertOrder | Self::Duplicate | Self::Reply | Self::Cache => {
                self <= Self::Error
            }
            _ => false,
        }
    }

    pub(crate) fn severity(self, is_strict: bool, allowed: &[Self]) -> Severity {
        let usual = match self {
            Self::Order => Severity::Note,
            _ if self > Self::Procedure => Severity::Warning,
            _ => Severity::Failure,
        };
        match (allowed.iter().any(|verdict| verdict.includes(self)), is_strict) {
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
