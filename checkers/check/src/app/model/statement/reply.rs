//! A server's answer to a step.

use std::hash::{DefaultHasher, Hash, Hasher};

use serde::{Deserialize, Serialize};

use crate::{app::model::statement::sql_tokenizer::VALUE_MAX, engine::text::shorten};

/// An error by which a database resolves a conflict.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display, Serialize, Deserialize,
)]
pub(crate) enum Conflict {
    #[strum(to_string = "a deadlock")]
    Deadlock,
    #[strum(to_string = "a serialization failure")]
    Serialization,
    #[strum(to_string = "a constraint violation")]
    Constraint,
    #[strum(to_string = "a lock timeout")]
    LockTimeout,
}

/// A hash of the rows after the first, whose values are not kept. Their order does not matter.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RowsDigest(u32);

impl RowsDigest {
    pub(crate) fn add(&mut self, row: &[u8]) {
        let mut hasher = DefaultHasher::new();
        row.hash(&mut hasher);
        self.0 = self.0.wrapping_add(hasher.finish() as u32);
    }

    fn is_empty(&self) -> bool {
        self.0 == 0
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Reply {
    /// There is nothing to say.
    #[default]
    Done,
    Rows {
        /// Empty if the client did not ask for them.
        columns: Vec<String>,
        first: Vec<String>,
        count: usize,
        #[serde(default, skip_serializing_if = "RowsDigest::is_empty")]
        later: RowsDigest,
    },
    Written {
        matched: u64,
        /// MySQL does not count a row that already had the new values.
        changed: u64,
    },
    /// The answer of Redis, or of the stub.
    Value(String),
    Error {
        message: String,
        conflict: Option<Conflict>,
    },
}

impl Reply {
    pub(crate) fn written(count: u64) -> Self {
        Self::Written { matched: count, changed: count }
    }

    pub(crate) fn error(message: &str, conflict: Option<Conflict>) -> Self {
        Self::Error { message: shorten(message, 200), conflict }
    }

    pub(crate) fn first_row(&self) -> &[String] {
        if let Self::Rows { first, .. } = self { first } else { &[] }
    }

    /// Whether two replies are equal, apart from the values of the rows after the first.
    pub(crate) fn begins_like(&self, other: &Self) -> bool {
        match (self, other) {
            (
                Self::Rows { columns, first, count, .. },
                Self::Rows { columns: names, first: row, count: rows, .. },
            ) => (columns, first, count) == (names, row, rows),
            _ => self == other,
        }
    }

    pub(crate) fn is_error(&self) -> bool {
        matches!(self, Self::Error { .. })
    }

    pub(crate) fn conflict(&self) -> Option<Conflict> {
        match self {
            Self::Error { conflict, .. } => *conflict,
            _ => None,
        }
    }

    /// The quoted name that follows the word `constraint` in an error, or in MySQL `key`.
    pub(crate) fn constraint(&self) -> Option<&str> {
        let Self::Error { message, .. } = self else { return None };
        let starts = ["constraint \"", "CONSTRAINT `", "for key '"];
        let (_, rest) = starts.iter().find_map(|start| message.rsplit_once(start))?;
        rest.split(['"', '`', '\'']).next()
    }

    /// Whether a text repeats the first words of this error. Drivers differ in codes and quotes.
    pub(crate) fn is_quoted_in(&self, text: &str) -> bool {
        let Self::Error { message, .. } = self else { return false };
        let letters = |text: &str| text.replace(|it: char| !it.is_alphabetic(), "");
        let words = message.split(' ').skip_while(|word| word.contains(char::is_numeric));
        let start = letters(&words.take(4).collect::<String>());
        !start.is_empty() && letters(text).contains(&start)
    }

    /// Whether it says that nothing was found, written or granted.
    pub(crate) fn is_empty(&self) -> bool {
        let is_nothing = |it: &str| ["", "0", "'f'", "nil", "false", "NULL"].contains(&it);
        match self {
            Self::Rows { first, count, .. } => {
                *count == 0 || matches!(&first[..], [only] if is_nothing(only))
            }
            Self::Written { matched, .. } => *matched == 0,
            Self::Value(value) => value.split(' ').all(is_nothing),
            Self::Done | Self::Error { .. } => false,
        }
    }

    /// For example, `stock=1` or `2 rows`. Of a row with several columns, it shows those that
    /// `is_deciding` selects, or else the first few.
    pub(crate) fn summary(&self, is_deciding: impl Fn(&str) -> bool) -> String {
        let rows = |count: u64| format!("{count} row{}", if count == 1 { "" } else { "s" });
        match self {
            Self::Done => String::new(),
            Self::Rows { count: 0, .. } => "no rows".to_owned(),
            Self::Rows { columns, first, count, .. } => {
                let named = columns.iter().zip(first).filter(|(name, _)| is_deciding(name));
                let named: Vec<String> = named.map(|(name, it)| format!("{name}={it}")).collect();
                let row = match named.len() {
                    0 => format!("({})", leading(first)),
                    _ => named.join(", "),
                };
                if *count == 1 { row } else { format!("{row} and {} more", count - 1) }
            }
            Self::Written { matched, changed: 0 } if *matched > 0 => {
                format!("{}, unchanged", rows(*matched))
            }
            Self::Written { matched, .. } => rows(*matched),
            Self::Value(value) => value.clone(),
            Self::Error { message, .. } => format!("ERROR {message}"),
        }
    }
}

/// A value of the wire protocols as a short SQL literal.
pub(crate) fn literal(bytes: &[u8]) -> String {
    match str::from_utf8(bytes) {
        Ok(text) if text.len() <= VALUE_MAX && text.parse::<f64>().is_ok() => text.to_owned(),
        Ok(text) if !text.contains('\0') => format!("'{}'", shorten(text, VALUE_MAX)),
        // A UUID, as MySQL stores it.
        _ if bytes.len() == 16 => format!("0x{}", hex::encode(bytes)),
        _ => {
            let digits = hex::encode(&bytes[..bytes.len().min(8)]);
            format!("0x{digits}{}", if bytes.len() > 8 { "…" } else { "" })
        }
    }
}

/// The first values of a row, each of them whole.
fn leading(row: &[String]) -> String {
    let mut length = 0;
    let fits = |value: &&String| {
        length += value.chars().count() + ", ".len();
        length <= VALUE_MAX
    };
    let count = row.iter().take_while(fits).count().max(1);
    if count < row.len() { row[..count].join(", ") + ", …" } else { row.join(", ") }
}
