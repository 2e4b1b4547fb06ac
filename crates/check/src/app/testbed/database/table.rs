//! Tables and their rows, as text.

use std::{
    collections::{BTreeMap, btree_map},
    rc::Rc,
    sync::Arc,
};

use serde::{Deserialize, Serialize};

pub(crate) type Row = Vec<Option<String>>;

#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Column {
    pub name: String,
    pub is_key: bool,
    /// Only MySQL needs it.
    pub(super) data_type: String,
    pub(super) is_generated: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct Table {
    /// For display: without quotes, and without the default database and schema.
    pub name: String,
    pub columns: Vec<Column>,
    /// For SQL.
    pub(super) quoted: String,
    /// A materialized view, which cannot have triggers.
    pub(super) is_view: bool,
}

impl Table {
    /// A table whose first column is its key.
    pub(crate) fn with_key(name: &str, columns: &[&str]) -> Self {
        let column = |(index, name): (usize, &&str)| Column {
            name: (*name).to_owned(),
            is_key: index == 0,
            ..Column::default()
        };
        let columns = columns.iter().enumerate().map(column).collect();
        Self { name: name.to_owned(), columns, quoted: String::new(), is_view: false }
    }
}

/// A table's name as a word of a statement.
pub(crate) fn word(table: &str) -> String {
    table.rsplit('.').next().unwrap_or_default().to_lowercase()
}

/// A row that the database has more or less often than the seed.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Change {
    pub table: Arc<Table>,
    pub row: Row,
    /// Negative for a row of the seed that was updated or deleted.
    pub count: i64,
}

/// A change as the undo log has it.
pub(super) struct LogEntry {
    /// The number of its table in the log.
    pub relation: usize,
    pub change: Change,
    pub image: String,
}

/// How much more or less often each row occurs, by the number of its table and its image.
#[derive(Clone, Default)]
pub(crate) struct RowDelta {
    counts: BTreeMap<(usize, Rc<str>), i64>,
    size: usize,
}

impl RowDelta {
    pub(super) fn add_row(&mut self, relation: usize, image: Rc<str>, count: i64) {
        let size = image.len() + size_of::<(usize, Rc<str>, i64)>();
        match self.counts.entry((relation, image)) {
            btree_map::Entry::Vacant(entry) => {
                entry.insert(count);
                self.size += size;
            }
            btree_map::Entry::Occupied(entry) if *entry.get() == -count => {
                entry.remove();
                self.size -= size;
            }
            btree_map::Entry::Occupied(mut entry) => *entry.get_mut() += count,
        }
    }

    /// A `sign` of -1 subtracts.
    pub(crate) fn add(&mut self, other: &Self, sign: i64) {
        other.counts.iter().for_each(|((relation, image), count)| {
            self.add_row(*relation, Rc::clone(image), sign * count);
        });
    }

    /// In bytes.
    pub(crate) fn size(&self) -> usize {
        self.size
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = (usize, &str, i64)> {
        self.counts.iter().map(|((relation, image), count)| (*relation, &**image, *count))
    }
}

/// The condition that selects a row by its primary key, if its table has one.
pub(super) fn key_condition(
    table: &Table,
    row: &Row,
    equals: impl Fn(&Column, &Option<String>) -> String,
) -> Option<String> {
    let keys = table.columns.iter().zip(row).filter(|(column, _)| column.is_key);
    let conditions: Vec<String> = keys.map(|(column, value)| equals(column, value)).collect();
    (!conditions.is_empty()).then(|| conditions.join(" AND "))
}

/// The columns that can be inserted, and their values, as two SQL lists.
pub(super) fn insert_lists(
    table: &Table,
    row: &Row,
    identifier: fn(&str) -> String,
    literal: fn(&Column, &Option<String>) -> String,
) -> (String, String) {
    let stored = table.columns.iter().zip(row).filter(|(column, _)| !column.is_generated);
    let (names, values): (Vec<String>, Vec<String>) =
        stored.map(|(column, value)| (identifier(&column.name), literal(column, value))).unzip();
    (names.join(","), values.join(","))
}
