//! How much harm a finding does, as far as its differences show. It decides only the order of a report.

use std::collections::BTreeSet;

use serde::Serialize;

use crate::app::{
    judge::{
        comparison::{
            record::Source,
            record_diff::{Cell, DiffKind, RecordDiff},
        },
        harm::Harm,
    },
    model::{ids::Role, verdict::Verdict, word_lists},
};

/// The worst comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Tier {
    /// Rows, keys or outside calls match no serial run.
    Data,
    /// An unhandled error, a deadlock or a lock that ends wrongly, and the data is right.
    Error,
    /// Only a response differs.
    Answer,
}

impl Tier {
    pub(crate) fn of(harm: &Harm) -> Self {
        match harm.verdict {
            Verdict::Error | Verdict::Deadlock | Verdict::Constraint | Verdict::InsertOrder => {
                Self::Error
            }
            Verdict::LateRelease | Verdict::NoTtl | Verdict::LockLeak => Self::Error,
            Verdict::Invariant => Self::Data,
            _ if harm.differences.iter().all(|difference| difference.source == Source::Reply) => {
                Self::Answer
            }
            _ => Self::Data,
        }
    }
}

/// The order within the tier `data`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Impact {
    /// A bypassed refusal, a negative number, or a second outside call.
    High,
    Normal,
    /// A time, a view counter, or a row of a log.
    Low,
}

impl Impact {
    pub(crate) fn of(difference: &RecordDiff) -> Self {
        let is_negative = |text: &str| text.parse::<f64>().is_ok_and(|number| number < 0.0);
        match (&difference.kind, difference.source) {
            _ if word_lists::LOGS.has_word_of(&difference.name) => Self::Low,
            (DiffKind::Extra { .. }, Source::Call | Source::Email) => Self::High,
            (DiffKind::Changed { cells }, _)
                if cells
                    .iter()
                    .any(|cell| is_negative(&cell.value) && !is_negative(&cell.serial_value)) =>
            {
                Self::High
            }
            (DiffKind::Changed { cells }, Source::Table) if cells.iter().all(is_bookkeeping) => {
                Self::Low
            }
            _ => Self::Normal,
        }
    }

    /// `succeeded` are the operations that succeeded in the harmful run.
    pub(crate) fn of_harm(harm: &Harm, succeeded: &BTreeSet<Role>) -> Self {
        let has_bypassed_refusal = succeeded.len() > harm.serial_successes.len();
        match harm.differences.iter().map(Self::of).min() {
            Some(Self::Normal) | None
                if has_bypassed_refusal || harm.verdict == Verdict::Invariant =>
            {
                Self::High
            }
            gravest => gravest.unwrap_or(Self::Normal),
        }
    }
}

pub(crate) fn is_bookkeeping(cell: &Cell) -> bool {
    cell.is_present_time || word_lists::COUNTERS.has_word_of(&cell.column)
}
