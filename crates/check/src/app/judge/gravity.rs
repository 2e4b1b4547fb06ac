//! How much harm a finding does, as far as its differences show. It decides only the order of a report.

use std::{collections::BTreeSet, iter};

use serde::Serialize;

use crate::app::{
    judge::{
        comparison::{
            record::Source,
            record_diff::{Cell, DiffKind, RecordDiff},
        },
        harm::Harm,
    },
    model::{ids::Role, verdict::Verdict},
};

/// Parts of the names of tables and calls, and of columns, that only keep the books.
const LOG_WORDS: [&str; 14] = [
    "activities",
    "activity",
    "analytics",
    "audit",
    "audits",
    "histories",
    "history",
    "log",
    "logs",
    "metrics",
    "session",
    "sessions",
    "statistics",
    "stats",
];
const COUNTER_WORDS: [&str; 8] =
    ["attempts", "hits", "modified", "retries", "seen", "updated", "views", "visits"];

/// The worst comes first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, strum::Display)]
#[serde(rename_all = "lowercase")]
#[strum(serialize_all = "lowercase")]
pub(crate) enum Tier {
    /// Rows, keys or outside calls match no serial run.
    Data,
    /// An unhandled error or a deadlock, and the data is right.
    Error,
    /// Only a response differs, and the data is right.
    Answer,
}

impl Tier {
    pub(crate) fn of(harm: &Harm) -> Self {
        match harm.verdict {
            Verdict::Error | Verdict::Deadlock => Self::Error,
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
pub(crate) enum Gravity {
    /// A bypassed refusal, a negative number, or a second outside call.
    Grave,
    Usual,
    /// A time, a view counter, or a row of a log.
    Bookkeeping,
}

impl Gravity {
    pub(crate) fn of(difference: &RecordDiff) -> Self {
        let is_negative = |text: &str| text.parse::<f64>().is_ok_and(|number| number < 0.0);
        match (&difference.kind, difference.source) {
            _ if is_log(&difference.name) => Self::Bookkeeping,
            (DiffKind::Extra { .. }, Source::Call | Source::Email) => Self::Grave,
            (DiffKind::Changed { cells }, _)
                if cells
                    .iter()
                    .any(|cell| is_negative(&cell.value) && !is_negative(&cell.serial_value)) =>
            {
                Self::Grave
            }
            (DiffKind::Changed { cells }, Source::Table) if cells.iter().all(is_bookkeeping) => {
                Self::Bookkeeping
            }
            _ => Self::Usual,
        }
    }

    /// `succeeded` are the operations that succeeded in the harmful run.
    pub(crate) fn of_harm(harm: &Harm, succeeded: &BTreeSet<Role>) -> Self {
        let has_bypassed_refusal = succeeded.len() > harm.serial_successes.len();
        match harm.differences.iter().map(Self::of).min() {
            Some(Self::Usual) | None
                if has_bypassed_refusal || harm.verdict == Verdict::Invariant =>
            {
                Self::Grave
            }
            gravest => gravest.unwrap_or(Self::Usual),
        }
    }
}

/// Whether a table or a call only keeps the books, by its name.
pub(crate) fn is_log(name: &str) -> bool {
    has_word(name, &LOG_WORDS)
}

pub(crate) fn is_bookkeeping(cell: &Cell) -> bool {
    let is_present = |text: &str| text.starts_with("now ") && text.ends_with(" s");
    has_word(&cell.column, &COUNTER_WORDS)
        || is_present(&cell.value)
        || is_present(&cell.serial_value)
}

/// Whether a name in snake case or camel case has one of these words.
fn has_word(name: &str, words: &[&str]) -> bool {
    let mut spaced = String::new();
    for (previous, character) in iter::once(' ').chain(name.chars()).zip(name.chars()) {
        spaced.extend((character.is_uppercase() && previous.is_lowercase()).then_some(' '));
        spaced.extend(character.to_lowercase());
    }
    spaced.split(|character: char| !character.is_alphanumeric()).any(|word| words.contains(&word))
}
