//! How a row, a call, a reply or a Redis key differs from the one of a serial run.

use serde::Serialize;

use crate::app::judge::comparison::{key_records, record::Source};

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct RecordDiff {
    pub source: Source,
    /// The table, the kind of call, the actor that got the reply, or the Redis key.
    pub name: String,
    /// The key of a changed row, or the values of an extra or missing one.
    pub row: Vec<(String, String)>,
    #[serde(flatten)]
    pub kind: DiffKind,
    /// Whether it is an email, or a call that a receiver could not recognize as a repeat.
    #[serde(skip)]
    pub is_unkeyed_call: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(crate) enum DiffKind {
    /// Each has the number of new rows in the run, and in the serial run.
    Extra {
        count: usize,
        serial_count: usize,
    },
    Missing {
        count: usize,
        serial_count: usize,
    },
    /// Only the run deleted this row of the seed.
    Deleted,
    /// Only the serial run did.
    Kept,
    Changed {
        cells: Vec<Cell>,
    },
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize)]
pub(crate) struct Cell {
    pub column: String,
    /// The path inside a JSON value, such as `.items[0]`.
    pub path: String,
    pub value: String,
    pub serial_value: String,
    /// Whether the serial runs store the time of the run there.
    #[serde(skip)]
    pub is_present_time: bool,
}

/// Stands for the value of a Redis key that does not exist.
pub(crate) const MISSING: &str = "missing";

impl RecordDiff {
    /// In a Redis key beside an SQL database.
    pub(crate) fn of_key(key: &[u8], value: String, serial_value: String) -> Self {
        Self {
            source: Source::Redis,
            name: String::from_utf8_lossy(key).into_owned(),
            row: Vec::new(),
            kind: DiffKind::Changed {
                cells: vec![Cell { value, serial_value, ..Cell::default() }],
            },
            is_unkeyed_call: false,
        }
    }

    /// The values of `--ignore` that hide it.
    pub(crate) fn subjects(&self) -> Vec<String> {
        match &self.kind {
            DiffKind::Changed { cells }
                if !matches!(self.source, Source::Reply | Source::Redis) =>
            {
                cells.iter().map(|cell| format!("{}.{}", self.name, cell.column)).collect()
            }
            _ => vec![self.name.clone()],
        }
    }

    /// The Redis key that differs, if one does. `name` may be only its pattern.
    pub(crate) fn redis_key(&self) -> Option<&str> {
        (self.source == Source::Redis).then(|| self.column(key_records::KEY).unwrap_or(&self.name))
    }

    pub(crate) fn column(&self, name: &str) -> Option<&str> {
        self.row.iter().find(|(own, _)| own == name).map(|(_, value)| value.as_str())
    }

    /// Whether a new row has another key than its counterpart.
    pub(crate) fn is_in_key(&self) -> bool {
        let is_key = |cell: &Cell| self.row.iter().any(|(name, _)| *name == cell.column);
        matches!(&self.kind, DiffKind::Changed { cells } if cells.iter().any(is_key))
    }

    /// How much it counts when the nearest serial run is chosen.
    pub(crate) fn weight(&self) -> usize {
        match &self.kind {
            DiffKind::Changed { cells } => cells.len().min(2),
            _ => 2,
        }
    }
}
