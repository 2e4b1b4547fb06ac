//! Changed rows as the undo log has them, and the SQL that restores one.

use std::{
    collections::{BTreeMap, btree_map},
    rc::Rc,
};

use crate::app::model::table::{Change, Column, Row, Table};

/// A change as the undo log has it.
pub(super) struct LogEntry {
    /// The number of its table in the log.
    pub relation: usize,
    pub change: Change,
    pub image: String,
}

/// About what a row takes in memory beside its image.
pub(super) const ROW_OVERHEAD: usize = 80;

/// How much more or less often each row occurs, by the name of its table and its image.
#[derive(Clone, Default)]
pub(crate) struct RowDelta {
    tables: BTreeMap<String, BTreeMap<Rc<str>, i64>>,
    size: usize,
}

impl RowDelta {
    pub(super) fn add_row(&mut self, table: &str, image: Rc<str>, count: i64) {
        let size = image.len() + ROW_OVERHEAD;
        match self.tables.entry(table.to_owned()).or_default().entry(image) {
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
        for (table, rows) in &other.tables {
            for (image, count) in rows {
                self.add_row(table, Rc::clone(image), sign * count);
            }
        }
    }

    /// In bytes.
    pub(crate) fn size(&self) -> usize {
        self.size
    }

    pub(super) fn rows(&self, table: &Table) -> impl Iterator<Item = (&str, i64)> {
        self.tables.get(&table.name).into_iter().flatten().map(|(image, count)| (&**image, *count))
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
